using FlowSim.Tests.Scenarios;
using static System.FormattableString;
using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>The same loss fails the same gate.</summary>
public sealed class LossGateTests
{
    private const string NoSymptoms = "expect: [ { metric: symptoms, max: 0, set: own } ]", Own = "{ name: own }";
    private const string Network = "nodes: { consensus: 4, collection: 2, execution: 2, verification: 3, access: 1 }";
    private const string Quick = "processing: { execute-transaction: 1ms }";

    private static IEnumerable<int> Seeds => GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(4, full: 24));

    /// <remarks>One transaction is submitted in each second, and those of one period fail.</remarks>
    [TestCase(600, 0, 13, 13, 120)]
    [TestCase(600, 300, 313, 13, 120)]
    [TestCase(600, 587, 600, 13, 120)]
    [TestCase(600, 100, 400, 120, 120)]
    [TestCase(600, 300, 310, 10, 120)]
    [TestCase(600, 300, 309, 0, 120)]
    [TestCase(90, 70, 90, 20, 90)]
    [TestCase(90, 20, 40, 20, 120)]
    public void The_worst_window_is_as_long_wherever_it_lies(int end, int from, int until, int failed, int submitted)
    {
        TimedShares calls = new();
        foreach (int second in Enumerable.Range(0, end).Reverse())
            calls.Count(SimTime.FromSeconds(second), isPart: second >= from && second < until);
        Assert.That(LossWindows.FindWorst(calls, SimTime.FromSeconds(end)).Share,
            Is.EqualTo(failed / (double)submitted).Within(1e-12));
    }

    /// <remarks>A call every 20 s gives two minutes only six.</remarks>
    [TestCase(1, 1.0)]
    [TestCase(2, 0.5)]
    [TestCase(4, 0)]
    public void A_window_grows_until_it_has_30_calls(int everyNthFails, double share)
    {
        TimedShares calls = new();
        foreach (int call in Enumerable.Range(0, 100))
            calls.Count(SimTime.FromSeconds(20 * call), isPart: call % everyNthFails == 0);
        Assert.That(LossWindows.FindWorst(calls, SimTime.FromSeconds(2_000)).Share, Is.EqualTo(share).Within(0.03),
            "the run's last windows have fewer calls");
    }

    [TestCase(12, 0.2, false)]
    [TestCase(13, 0.01, true)]
    public void Only_the_worst_window_counts_whatever_the_other_runs(int failedOf120, double ofRun, bool isSymptom)
    {
        Measurement healthy = Measured("duration: 50s");
        Measurement run = With(ofRun, failedOf120);
        foreach (Measurement[] set in (Measurement[][])[[run], [run, healthy, healthy], [run, With(0.9, 100)]])
            Assert.That(Symptoms.Detect(set).Any(symptom => symptom.Runs.Contains(run)), Is.EqualTo(isSymptom));

        Measurement With(double unsealed, int failed) => healthy with
        {
            Health = healthy.Health! with { UnsealedShare = unsealed, WorstTransactionLoss = new(failed / 120.0) },
        };
    }

    [TestCase("decides: [tx-seal-p99]"), TestCase("warmup-views: 250"), TestCase("duration: 50m"), Long]
    public void Late_transactions_are_a_symptom_however_long_the_run_or_its_warm_up(string key)
    {
        using Tiny tiny = new(Script(key, $"sets: [ {Own} ]", Network.Replace("access: 1", "access: 2"),
            Rollout(from: 30, downtime: 240).Replace("role: collection", "role: access, count: 1")));
        Assert.That(tiny.AsTyped("run").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.LastResult!.Samples[0].Runs[0].Health!.LateShare, Is.Positive);
    }

    [TestCase("150s"), TestCase("6m")]
    public void A_few_refusals_are_no_symptom_in_a_short_run_either(string duration)
    {
        Measurement run = Measured(Network, Quick, Load("rate: 0.5"), $"duration: {duration}", "seeds: [3]",
            "faults: [ { crash: { role: collection }, during: 50s..59s } ]");
        Assert.That(run.Health!.Fates!.Failed, Is.InRange(1, 9));
        Assert.That(run["symptoms"], Is.Zero);
    }

    [TestCase("60s..100s", ExitCode.ExpectationMissed), TestCase("60s..64s", ExitCode.Ok)]
    public void Failed_scripts_are_a_symptom_by_the_same_rule(string during, int code)
    {
        using Tiny tiny = new(Text(Quick, Load("rate: 2, scripts: 0.5"), $"sets: [ {Own} ]", NoSymptoms, "duration: 8m",
            $"faults: [ {{ partition: [ {{ role: access }}, {{ role: execution }} ], during: {during} }} ]"));
        Assert.That(tiny.AsTyped("run").Code, Is.EqualTo(code));
        Assert.That(tiny.LastResult!.Findings.Any(finding => finding.Code is "failed-scripts"),
            Is.EqualTo(code is not ExitCode.Ok));
    }

    [TestCase("crash: { role: access }, during: 60s..100s", 0), TestCase("crash: { role: access }, during: 60s..4m", 1)]
    public void A_script_that_waits_for_its_access_node_is_harmed_only_after_two_minutes(string fault, int symptoms)
    {
        Measurement run = Measured(Quick, Load("rate: 1, scripts: 1"), "duration: 6m", $"faults: [ {{ {fault} }} ]");
        Assert.That(Symptoms.Detect(run).Count(symptom => symptom.Kind is SymptomKind.FailedScripts),
            Is.EqualTo(symptoms));
    }

    [Test]
    public void The_scripts_of_a_spork_s_pause_count_once_and_are_excused()
    {
        Measurement run = Measured(Quick, Load("rate: 1, scripts: 1, arrivals: constant"), "duration: 6m",
            "epoch: { views: 3000, target-view-time: 800ms }",
            "protocol: { staking-views: 2900, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100 }",
            "upgrade: { images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0 } ], "
            + "strategy: { name: spork, image: new, at: 60s, preparation: 100s }, "
            + "operators: { downtime: 10s, swap-delay: 5s } }");
        Assert.That(run["scripts-refused"], Is.InRange(100, 120));
        Assert.That(run["symptoms"], Is.Zero);
    }

    [Test, Long]
    public void A_rollout_that_a_deciding_latency_lengthens_still_fails()
    {
        using Tiny tiny = new(Script("decides: [tx-seal-p99]", $"sets: [ {Own} ]", Rollout(from: 30, downtime: 30)));
        Assert.That(tiny.AsTyped("run").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        RunSymptom symptom = tiny.LastResult!.Samples[0].Symptoms.Single().Worst;
        Assert.That(symptom.Size!.Value.Value, Is.InRange(0.01, 0.1));
        Assert.That(symptom.Cause!.Cause, Is.EqualTo(StallCause.RefusedSubmissions));
        Assert.That(tiny.LastResult.Findings.Single(finding => finding.Code is "unsealed-transactions").Message,
            Does.Match(@"\(\d\d% in the worst two minutes\)"));
    }

    [Test, Long]
    public void A_release_that_is_lengthened_to_judge_its_schedule_still_fails()
    {
        using Tiny tiny = new(Script($"sets: [ {Own} ]", "upgrade: { images: [ { name: old, version: 0.42.0 }, "
            + "{ name: new, version: 0.42.1, parameters: { hotstuff-min-timeout: 1100ms } } ], "
            + "operators: { downtime: 15s }, rollouts: [ { image: new, of: { role: collection }, from: 30s }, "
            + "{ image: new, of: { role: consensus, count: 1 }, from: 60s } ] }"));
        Assert.That(tiny.AsTyped("run").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.LastResult!.Samples[0].Runs[0].Health!.UnsealedShare,
            Is.LessThan(LossSymptom.MaxToleratedShare));
    }

    [Test, Long]
    public void Other_cached_seeds_change_no_exit_code()
    {
        using Tiny tiny = new(Text(Quick, Load("rate: 1.6"), "seeds: 1..8", "duration: 3m", $"sets: [ {Own} ]",
            "faults: [ { crash: { role: collection }, during: 60s..70s } ]", NoSymptoms));
        int[] alone = [.. Enumerable.Range(1, 8).Select(CodeOf)];
        Assert.That(alone.Distinct(), Is.EquivalentTo([ExitCode.Ok, ExitCode.ExpectationMissed]));
        Assert.That(Enumerable.Range(1, 8).Select(CodeOf), Is.EqualTo(alone));

        int CodeOf(int seed) => tiny.AsTyped("run", "--seed", Invariant($"{seed}")).Code;
    }

    [TestCaseSource(nameof(Seeds)), Long]
    public void No_longer_run_deciding_metric_or_other_set_removes_the_symptom(int seed)
    {
        Random random = new(seed);
        int from = random.Next(1, 90), length = random.Next(18, 50);
        string fault = seed % 4 == 1 ? "crash: { role: collection }"
            : "partition: [ { role: access }, { role: collection } ]";
        bool isRollout = seed % 2 == 0;
        string harm = isRollout ? Rollout(from, length)
            : Invariant($"faults: [ {{ {fault}, during: {from}s..{from + length}s }} ]");
        string later = isRollout ? "upgrade.rollouts.from: 6m" : "faults: []";
        string[] keys = [harm, Invariant($"seeds: [{seed + 1}]"), $"sets: [ {Own} ]", isRollout ? "" : "duration: 3m"];

        double shortest = WorstShare(Script(keys));
        Assert.That(shortest, Is.GreaterThan(LossSymptom.MaxToleratedShare), Script(keys));
        string[] edits = ["duration: 8m", "decides: [tx-seal-p99]", $"sets: [ {Own}, {{ name: other, {later} }} ]"];
        foreach (string yaml in edits.Select(edit => Script([edit, .. keys])))
            Assert.That(WorstShare(yaml), Is.AtLeast(shortest), yaml);

        static double WorstShare(string yaml)
        {
            ScenarioResult result = Simulate.Yaml(yaml).Scenarios.Single();
            ScopedRuns scope = result.SamplesOf("own").Single();
            Assert.That(scope.Symptoms.Select(symptom => symptom.Kind),
                Has.Member(SymptomKind.UnsealedTransactions), yaml);
            return scope.Runs[0].Health!.WorstTransactionLoss!.Value.Share;
        }
    }

    [TestCase("2s..12s"), TestCase("122s..145s"), Long]
    public void A_refusal_in_the_first_or_last_seconds_misses_a_bound_of_0(string during)
    {
        using Tiny tiny = new(Text(CutOff(during), "warmup-views: 40", "expect: [ { metric: tx-lost, max: 0 } ]"));
        Assert.That(tiny.AsTyped("run").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Measurement run = tiny.LastResult!.Samples[0].Runs[0];
        Assert.That(run["tx-refused"], Is.EqualTo(run.Health!.Fates!.FailedShare).And.Positive);
        Assert.That(run["tx-lost"], Is.EqualTo(run["tx-refused"]));
    }

    /// <remarks>Here all unfinished transactions are refused, and <c>tx-unfinished</c> has the latencies' sample.
    /// </remarks>
    [Test, Long]
    public void The_whole_run_does_not_dilute_the_share_of_refusals()
    {
        Measurement run = Measured(CutOff("70s..90s"));
        Assert.That(run["tx-refused"],
            Is.AtLeast(run["tx-unfinished"]!.Value).And.GreaterThan(run.Health!.Fates!.FailedShare));
    }

    private static string CutOff(string during) =>
        $"faults: [ {{ partition: [ {{ role: access }}, {{ role: collection }} ], during: {during} }} ]";

    private static string Rollout(int from, int downtime) =>
        "upgrade: { images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.1 } ], "
        + Invariant($"operators: {{ downtime: {downtime}s }}, ")
        + Invariant($"rollouts: [ {{ image: new, of: {{ role: collection }}, from: {from}s }} ] }}");

    /// <summary>Without a duration of its own, the planner chooses the length.</summary>
    private static string Script(params string[] keys) =>
        Text([.. keys.Where(key => key is not ""), Network, Quick, Load("rate: 1.6"), NoSymptoms])
            .Replace("\n    duration: 150s", "");
}
