using System.Text.Json;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Upgrade studies at real durations: what is compressed, by how much, and on which clock it is reported.
/// </summary>
public sealed class TimeCompressionTests
{
    private const string Days = "change: { chunks-affected: 1e-6, bug: { chunks-affected: 0.001% } }, "
        + "rollout: { over: 2d, staged: 3d, across: epoch-switchover }, restarts: { every: 10d }, "
        + "restores: { every: 30d, backup-age: 1d }, joiners: {}";

    private const string Slow = "operators: { downtime: { lognormal: { median: 2m, sigma: 0.5 } }, swap-delay: 5m }, "
        + StoppingVerifiers;

    [TestCase(0, 100, 0)]
    [TestCase(1_000, 1, 1_000)]
    [TestCase(500_000_000, 3, 875_000_000)]
    [TestCase(1_000_000_000, 7, 1_000_000_000)]
    public void A_chunk_stands_for_several(long perBillion, int factor, long raised) =>
        Assert.That(CompressionFormat.ScaledForCompression(perBillion, factor), Is.EqualTo(raised));

    [Test]
    public void The_raised_share_is_accurate_to_the_last_digit(
        [Values(1, 1_000, 3_000_000)] long perBillion, [Values(2, 97, 10_000)] int factor) => Assert.That(
        CompressionFormat.ScaledForCompression(perBillion, factor),
        Is.EqualTo(1e9 * (1 - Math.Pow(1 - perBillion / 1e9, factor))).Within(0.51));

    /// <summary>Each interval allows itself over the separation times 60 s of detection.</summary>
    [TestCase("rollout: { over: 2d }", 16 * 60)]
    [TestCase("rollout: { over: 2d, waves: 8 }", 6 * 60)]
    [TestCase("rollout: { over: 2d }, restarts: { every: 5h }", 5 * 60)]
    [TestCase("rollout: { over: 2d }, restores: { every: 4h, backup-age: 1d }", 4 * 60)]
    [TestCase("rollout: { over: 2d }, restores: { every: 30d, backup-age: 0s..3h }", 3 * 60)]
    [TestCase("rollout: { over: 2d, staged: 2h }", 2 * 60)]
    public void The_shortest_interval_sets_the_factor(string study, int minutes) => Assert.That(
        Runs($"{study}, {StoppingVerifiers}")[0].Scenario.Compression,
        Is.EqualTo(new TimeCompression(minutes / StudyClock.Separation)));

    [Test]
    public void A_slow_restart_lowers_the_factor() => Assert.That(
        Runs("rollout: { over: 2d }", "pipeline: { switches: { ledger: in-process } }")[0].Scenario.Compression!.Factor,
        Is.EqualTo(16 * 3_600 / (StudyClock.Separation * (600 + 20))));

    [TestCase("")]
    [TestCase("rollout: { over: 59m, waves: 1 }")]
    [TestCase("rollout: { over: 2d }, restarts: { every: 5m }")]
    public void A_study_that_needs_or_allows_no_compression_has_the_runs_of_factor_1(string study)
    {
        IReadOnlyList<PlannedRun> runs = Runs(study);
        Assert.That(runs[0].Scenario.Compression, Is.Null);
        Assert.That(runs.Select(run => run.InputHash),
            Is.EqualTo(Runs($"time-compression: 1, {study}").Select(run => run.InputHash)));
    }

    [TestCase("faults: [ { crash: { role: access, count: 1 }, during: 1h..2h } ]")]
    [TestCase("outages: { of: { role: execution }, every: 1d, for: 10s }")]
    public void Faults_keep_the_factor_at_1(string fault)
    {
        Assert.That(Runs("rollout: { over: 2d }", fault)[0].Scenario.Compression, Is.Null);
        Assert.That(Mistake("rollout: { over: 2d }, time-compression: 5", fault), Does.Contain("cannot be compressed"));
    }

    [TestCase(StoppingVerifiers, "simulated as 10 s and 25 s, which stand for 4 min and 10 min")]
    [TestCase("verifiers: by-operator", "Downtimes and the verifiers' restarts around the height are not compressed")]
    public void The_assumptions_say_what_the_simulated_downtimes_stand_for(string verifiers, string words) =>
        Assert.That(Runs("rollout: { over: 2d }, operators: { downtime: 2m, swap-delay: 10m }, time-compression: 24, "
            + verifiers)[0].Scenario.Study!.Assumptions, Has.Some.Contain(words));

    [Test]
    public void An_uncompressed_study_has_one_shard_per_run_and_states_its_length()
    {
        using Tiny tiny = new(Text("strategies: hcu, rollout: { over: 20d }, time-compression: 1", "seeds: 1..3"));
        using StringWriter script = new();
        CommandLine.Run(["shards", "slurm", tiny.Scenario, "--out", tiny.Results], script, TextWriter.Null);
        Assert.That(script.ToString(), Does.Contain("3 runs in 3 shards").And.Match(@"Allow about \d+ min per shard"));
    }

    [TestCase("6mo", "180d")]
    [TestCase("1 year", "365d")]
    [TestCase("10", "10d")]
    public void A_long_interval_without_a_valid_unit_is_answered_in_days(string every, string hint) =>
        Assert.That(Mistake($"restores: {{ every: {every} }}"), Does.EndWith(hint));

    [TestCase("divergence-window: 0s..20h", true)]
    [TestCase("", false)]
    [Long]
    public void A_study_warns_if_all_restores_precede_activation(string window, bool warns)
    {
        string study = Text("strategies: hcu, rollout: { waves: 1, over: 1d }, restores: { every: 1d, backup-age: 1d }",
            Sizes.Of("pipeline: { workload: { rate: 0 } }", full: LightLoad), window);
        Assert.That(Simulate.Yaml(study).Scenarios[0].Divergence!.LacksLateRestores, Is.EqualTo(warns));
    }

    [Test]
    public void Compression_keeps_the_ratios_that_decide_divergence()
    {
        PlannedRun real = Runs($"{Days}, {Slow}, time-compression: 1")[2];
        PlannedRun run = Runs($"{Days}, {Slow}, time-compression: 10")[2];
        Assert.That(run.Key, Is.EqualTo(real.Key), "a set is named by the real share");
        Assert.That(Invariants(run, 10), Is.EqualTo(Invariants(real, 1)).Within(1).Percent);

        static double[] Invariants(PlannedRun run, int factor)
        {
            UpgradeSpec upgrade = run.Spec.Upgrade!;
            RestoreRate restores = upgrade.Operators.Restores!;
            DivergenceWindow window = run.Scenario.DivergenceWindow!;
            SimTime activation = PlannedLength.TimeOf(ActivationOf(run), run.Set);
            SimTime staged = upgrade.Rollouts.First(rollout => !rollout.Restarts).From;
            Assert.That(staged - SimTime.Zero, Is.AtLeast(restores.OldestBackup), "the history of a backup");
            Assert.That(window.From, Is.AtMost(staged));
            Assert.That(window.LatestCountedStart, Is.AtLeast(
                PlannedLength.TimeOf(ActivationOf(run) - 1, run.Set) + restores.OldestBackup));
            double lead = (activation - staged).TotalSeconds;
            return
            [
                lead * factor, lead / upgrade.Operators.Crashes[0].MeanBetween.TotalSeconds,
                lead / upgrade.Operators.Downtime.Value(ulong.MaxValue / 2),
                lead / upgrade.Operators.SwapDelay.Value(0),
                lead * upgrade.Images[1].Behaviours[0].Behaviour.SensitivityPerBillion,
                lead * upgrade.Images[1].Bugs[0].ChancePerBillion,
                restores.OldestBackup.TotalSeconds / restores.MeanBetween.TotalSeconds,
                (window.LatestCountedStart - window.From).TotalSeconds / restores.MeanBetween.TotalSeconds,
                run.Spec.Protocol!.DkgPhaseViews * (double)factor,
            ];
        }
    }

    [Test]
    public void Downtimes_and_DKG_phases_shrink_only_to_their_minimum()
    {
        PlannedRun run = Runs($"{Days}, {Slow}, time-compression: 200")[0];
        OperatorSpec operators = run.Spec.Upgrade!.Operators;
        Assert.That(operators.Downtime.Value(ulong.MaxValue / 2), Is.EqualTo(10e9).Within(0.1).Percent);
        Assert.That(operators.SwapDelay.Value(0), Is.EqualTo(20e9));
        Assert.That(run.Spec.Protocol!.DkgPhaseViews, Is.EqualTo(40));
        Assert.That(Runs($"{Days}, time-compression: 1")[0].Spec.Protocol!.DkgPhaseViews, Is.EqualTo(3_000));
        Assert.That(run.Scenario.Compression!.Withheld, Is.EqualTo([TimedEstimate.Stalls]));
        Assert.That(Runs(Days)[0].Scenario.Compression!.Withheld, Is.Empty);
    }

    [Test]
    public void A_factor_beyond_the_rule_is_used_with_a_warning()
    {
        int most = Runs("rollout: { over: 2d }")[0].Scenario.Compression!.Factor;
        Assert.That(Warnings(Runs($"rollout: {{ over: 2d }}, time-compression: {most}x")), Is.Empty);
        IReadOnlyList<PlannedRun> runs = Runs($"rollout: {{ over: 2d }}, time-compression: {most + 1}");
        Assert.That(runs[0].Scenario.Compression, Is.EqualTo(new TimeCompression(most + 1) { ExceedsRule = true }));
        Assert.That(Warnings(runs).Single(), Does.Contain($"allows {most};"));
    }

    [TestCase("rollout: { over: 2d }, time-compression: 10000", "for the rollout, whose restarts take 1m")]
    [TestCase("rollout: { over: 2d }, restarts: { every: 1m }, time-compression: 100", "only 600ms")]
    [TestCase("time-compression: off", "or 1 for none")]
    [TestCase("time-compression: 0", "")]
    [TestCase("time-compression: 2.5", "")]
    public void A_factor_that_cannot_work_is_refused_in_its_line(string study, string words) =>
        Assert.That(Mistake(study), Does.StartWith("s.yaml:6:").And.Contain(words));

    [Test]
    public void The_window_and_the_duration_are_written_in_real_time()
    {
        const string Study = "rollout: { over: 2d }, time-compression: 24";
        PlannedRun run = Runs(Study, "divergence-window: 12h..72h", "duration: 4d")[0];
        Assert.That(run.Scenario.DivergenceWindow,
            Is.EqualTo(new DivergenceWindow(SimTime.FromSeconds(1_800), SimTime.FromSeconds(10_800))
            {
                LastHeight = 13_500,
            }));
        Assert.That(run.Spec.Stop.Time, Is.EqualTo(SimTime.FromSeconds(14_400)));
        Assert.That(Mistake(Study, "duration: 1d"), Does.Contain("this study needs 77h"));
    }

    [Test]
    public void The_expanded_file_has_the_same_runs_and_clock()
    {
        var file = ScenarioFile.Of("s.yaml", Text($"{Days}, {Slow}"));
        IReadOnlyList<PlannedRun> expanded =
            Plan.Of(ScenarioFile.Of("e.yaml", ExpandedFile.TextOf(file, file.Scenarios)));
        Assert.That(expanded.Select(run => (run.Key, run.InputHash, run.Scenario.Compression)),
            Is.EqualTo(Plan.Of(file).Select(run => (run.Key, run.InputHash, run.Scenario.Compression))));
    }

    [Test]
    public void The_probability_of_a_rare_cause_is_that_of_real_time()
    {
        const string Study = "strategies: hcu, rollout: { over: 2d }, restores: { every: 900d, backup-age: 1d }, "
            + "rare-cause: { event: restore, role: execution }";
        Assert.That(Runs(Study)[0].Scenario.Study!.Strata!.Probability,
            Is.EqualTo(1 - Math.Exp(-4 * 3 / 900d)).Within(3).Percent);
    }

    /// <summary>A factor far beyond the rule keeps the run short, and has DKG phases of the least length.</summary>
    [Test]
    public void A_compressed_study_completes_its_DKG_and_reports_real_times()
    {
        const int Factor = 1_000;
        using Written files = new Written().With("s.yaml", Text("strategies: hcu, change: { chunks-affected: 0.1% }, "
            + "rollout: { over: 2d, staged: 2d, across: epoch-switchover }, restarts: { every: 2d }, "
            + $"operators: {{ downtime: 2m }}, time-compression: {Factor}, {StoppingVerifiers}"));
        string Command(string verb, params string[] more)
        {
            using StringWriter output = new();
            Assert.That(CommandLine.Run([verb, files.PathOf("s.yaml"), "--out", files.PathOf("out"), .. more],
                output, output),
                Is.Zero, output.ToString);
            return output.ToString();
        }

        Assert.That(Command("run", "--details"), Does.Contain("[compression-bias]").And.Contain("time to detection")
            .And.Contain("1 epoch switchover").And.Contain("The table omits stalls")
            .And.Contain("stalled for at least"));
        PlannedRun run = Plan.Of(files.Load())[0];
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        Measurement measured = RunCompletion.CompleteAlone(run, observer.Measure(Simulation.Run(run.Spec, [observer])));
        DivergenceLog log = measured.Divergence!;
        Assert.That((log.Switchovers.Count, log.FallbackAt), Is.EqualTo((1, (SimTime?)null)));

        string folder = files.PathOf("out/s/study");
        JsonElement result = JsonDocument.Parse(File.ReadAllText($"{folder}/result.json")).RootElement
            .GetProperty("scenarios")[0];
        Assert.That(result.GetProperty("timeCompression").GetProperty("withheld")[0].GetString(), Is.EqualTo("stalls"));
        Assert.That(result.GetProperty("divergenceRates").GetProperty("untilSeconds").GetDouble(),
            Is.EqualTo(Factor * run.Scenario.DivergenceWindow!.Until.TotalSeconds).Within(1e-3));

        // A staged image starts early, which only a restart can cause under hcu.
        DivergenceCase early = log.Cases.First(nodeCase => nodeCase.Divergence?.DetectedAt is not null);
        Assert.That(early.Kind, Is.EqualTo(CaseKind.Restart));
        string[][] rows = [.. File.ReadLines($"{folder}/divergence-cases.csv").Select(line => line.Split(','))];
        string[] row = rows.First(texts => Cell(texts, "node") == early.Node && Cell(texts, "diverged") is "1");
        // The node diverges around a stall, which keeps its real length. So the factor does not give the story's time.
        Assert.That(Number("diverged-at [s]"),
            Is.EqualTo(RunClock.RealTime(measured, early.Divergence!.At).TotalSeconds).Within(1e-3)
                .And.LessThan((Factor * early.Divergence.At.TotalSeconds) - 1));
        Assert.That(Number("detected-at [s]") - Number("diverged-at [s]"),
            Is.EqualTo((early.Divergence.DetectedAt!.Value - early.Divergence.At).TotalSeconds).Within(1e-3));
        Assert.That(Number("time-compression"), Is.EqualTo(Factor));
        Assert.That(File.ReadLines($"{folder}/runs.csv").First().Split(','), Does.Contain("time-compression"));
        Assert.That($"{folder}/grid.md", Does.Not.Exist);
        Assert.That(Command("replay"), Does.Contain($"Multiply a time by {Factor}"));

        string Cell(string[] of, string column) => of[Array.IndexOf(rows[0], column)];
        double Number(string column) => double.Parse(Cell(row, column), CultureInfo.InvariantCulture);
    }

    private static string Mistake(string study, params string[] keys) =>
        Assert.Throws<ScenarioException>(() => Runs(study, keys))!.Message;
}
