using System.Text.RegularExpressions;
using static System.FormattableString;
using static FlowSim.Tests.Generated.LoadedNetwork;

namespace FlowSim.Tests.Generated;

/// <summary>A job with a worse harm never meets a bound that a milder harm misses. The worse one contains the milder:
/// it lasts longer, or for good, begins with the run, recurs, or strikes all nodes of a role.</summary>
public sealed partial class LadderTests
{
    /// <summary>Another fault also means other leaders and assignments, so a smaller gap may be chance.</summary>
    private const double ChanceShare = 0.25;

    private static readonly (string Role, int Size)[] Roles =
        [("collection", 4), ("consensus", 4), ("execution", 3), ("access", 2), ("verification", 3)];

    private static readonly string[] Network =
    [
        $"nodes: {{ {string.Join(", ", Roles.Select(role => Invariant($"{role.Role}: {role.Size}")))} }}",
        "processing: ~", "epoch:", "may-halt:", Load("rate: 0.5"),
    ];

    private static IEnumerable<int> Cases(int usual, int full) =>
        GeneratedCases.Selected ?? Enumerable.Range(0, Sizes.Of(usual, full));

    /// <remarks>The role and the way of worsening come in turn, so that 25 cases have every combination.</remarks>
    [TestCaseSource(nameof(Cases), new object[] { 10, 100 })]
    public void A_worse_fault_meets_no_bound_that_a_milder_one_misses(int seed)
    {
        Random random = new(seed);
        (string role, int size) = Roles[seed % Roles.Length];
        int count = seed < Roles.Length || random.Next(2) == 0 ? size / 2 + 1 : 1;
        int from = random.Next(20, 40), length = DrawLength(random), until = from + length;
        string kind = random.Next(2) == 0 ? "crash" : "pause", mild = Fault(count, from, until);
        string worse = ((seed + seed / Roles.Length) % 5) switch
        {
            0 => Fault(size, from, until),
            1 => Fault(count, 0, until),
            2 => Fault(count, from, until + 60),
            3 => Fault(count, from, end: null),
            _ => $"{mild}, {Fault(count, until + 12, until + 12 + length)}",
        };
        AssertNoInversion(seed, ["duration: 5m", $"faults: [ {mild} ]"], ["duration: 5m", $"faults: [ {worse} ]"]);

        string Fault(int nodes, int start, int? end) => Invariant(
            $"{{ {kind}: {{ nodes: [{NamesOf(role, nodes)}] }}, during: {start}s..{end}{(end is null ? "" : "s")} }}");
    }

    [TestCaseSource(nameof(Cases), new object[] { 5, 60 })]
    public void A_worse_rollout_meets_no_bound_that_a_milder_one_misses(int seed)
    {
        Random random = new(seed);
        (string role, int size) = Roles[seed % Roles.Length];
        int count = size / 2 + 1, from = random.Next(20, 40), downtime = DrawLength(random);
        AssertNoInversion(seed, Rollout(count, from, downtime), ((seed + seed / Roles.Length) % 3) switch
        {
            0 => Rollout(size, from, downtime),
            1 => Rollout(count, 0, from + downtime),
            _ => Rollout(count, from, downtime + 90),
        });

        string[] Rollout(int nodes, int start, int seconds) =>
        [
            "duration: 5m",
            "upgrade: { images: [ { name: old, version: 0.42.0 }, { name: new, version: 0.42.1 } ], "
            + Invariant($"operators: {{ downtime: {seconds}s }}, ")
            + $"rollouts: [ {{ image: new, of: {{ nodes: [{NamesOf(role, nodes)}] }}, "
            + Invariant($"from: {start}s }} ] }}"),
        ];
    }

    /// <remarks>The harm is the same, so compression must not make it look milder.</remarks>
    [TestCaseSource(nameof(Cases), new object[] { 5, 25 }), Long]
    public void A_compressed_study_meets_no_bound_that_it_misses_in_real_time(int seed)
    {
        Random random = new(seed);
        int downtime = random.Next(3, 7);
        AssertNoInversion(seed, Study("time-compression: 1, "), Study(""));

        string[] Study(string compression) =>
        [
            "duration:", Load("rate: 0.2"),
            $"upgrade-study: {{ {compression}strategies: [rolling], change: {{ chunks-affected: 0% }}, "
            + Invariant($"operators: {{ downtime: {downtime}m }}, ")
            + Invariant($"rollout: {{ roles: [{Roles[seed % Roles.Length].Role}], over: 1h, waves: 2 }} }}"),
        ];
    }

    /// <summary>Metrics of the controller, or of the views and blocks that did happen. A chain with less work rightly
    /// scores better in them, and the fastest transactions gain while the controller catches up.</summary>
    [GeneratedRegex("-load$|^controller-|^at-m..-view|^undelayed|^protocol-runtime|^unverified|^emergency|^overshoot"
        + "|^recovery-time|^local-timeouts|^lost-views|^views-left|^(first-)?finality-(p|lag)|^first-finality"
        + "|^seal-after|^sealing-lag|^wait-to-(execution|seal)|-p10$")]
    private static partial Regex NoHarm { get; }

    /// <summary>Clearly over a minute. Near that threshold, a few seconds of back-off decide what is an outage.
    /// </summary>
    private static int DrawLength(Random random) => random.Next(70, 85);

    private static string NamesOf(string role, int count) =>
        string.Join(", ", Enumerable.Range(1, count).Select(number => Invariant($"{role}-{number:000}")));

    private static void AssertNoInversion(int seed, string[] mildKeys, string[] worseKeys)
    {
        string[] common = [Invariant($"seeds: [{seed + 1}]"), .. Network];
        ScenarioResult mild = Simulated([.. mildKeys, .. common]), worse = Simulated([.. worseKeys, .. common]);
        // A halt fails the job whatever its bounds.
        if (worse.Status is not ResultStatus.Ok) return;
        Assert.That(mild.Status, Is.EqualTo(ResultStatus.Ok), "only the milder job fails");
        (Measurement mildRun, Measurement worseRun) = (mild.Samples[0].Runs[0], worse.Samples[0].Runs[0]);
        Assert.That(
            from metric in MetricCatalogue.All.Append(PeriodMetrics.RecoveryLength).Distinct()
            where !NoHarm.IsMatch(metric.Name)
            from bound in BoundsJustMissed(metric, mildRun)
            where Judge(bound, mildRun) is BoundVerdict.Missed && Judge(bound, worseRun) is BoundVerdict.Met
            select bound.TextOf(inPercent: false),
            Is.Empty, $"Milder:\n{string.Join('\n', mildKeys)}\nWorse:\n{Text([.. worseKeys, .. common])}");
    }

    /// <summary>The bounds that a run misses by more than chance, on the plain name and the whole run.
    /// </summary>
    private static IEnumerable<Bound> BoundsJustMissed(MetricDefinition metric, Measurement run)
    {
        if (metric.Criterion.IsHigherGood is not { } isHigherGood) yield break;
        if (metric.Criterion.Preferred is PreferredDirection.Zero) yield break;
        if (run[metric.Name] is not { } value) yield break;

        double least = metric.Unit switch { "share" => 0.05, "1/s" => 0.1, "kinds" => 0, _ => 5 };
        double gap = Math.Max(least, ChanceShare * Math.Abs(value));
        // A worse harm may turn one kind of symptom into another, but not into none.
        if (metric == HealthObserver.Symptoms) gap = value;
        Limit limit = isHigherGood ? new(metric, value + gap, null) : new(metric, null, value - gap);
        Bound bound = new(limit, Than: null, Conditions: []);
        yield return bound;
        if (PeriodMetrics.HasPeriods(metric.Name))
            yield return bound with { Limit = limit with { CoversWholeRun = true } };
    }

    private static BoundVerdict Judge(Bound bound, Measurement run) =>
        new BoundJudge(IsExpectation: true).Judge(bound, run.Key, run).Verdict;
}
