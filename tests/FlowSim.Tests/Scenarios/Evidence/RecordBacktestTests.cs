using System.Threading;

namespace FlowSim.Tests.Scenarios;

/// <summary>The backtest against mainnet's record: its tests and its verdicts.</summary>
internal sealed class RecordBacktestTests
{
    private static readonly IReadOnlyList<PlannedRun> Planned = RecordBacktest.PlanRuns();

    // The first is Fisher's tea tasting, 2 × 17/70. The second is 2 × C(36, 5) / C(68, 5).
    [TestCase(3, 4, 1, 4, 34.0 / 70)]
    [TestCase(5, 36, 0, 32, 2 * 376_992.0 / 10_424_128)]
    [TestCase(0, 32, 5, 36, 2 * 376_992.0 / 10_424_128)]
    [TestCase(20, 20, 0, 3, 2.0 / 1771)]
    [TestCase(0, 20, 0, 32, 1)]
    public void Fishers_test(int events, int trials, int others, int otherTrials, double p) =>
        Assert.That(SmallSamples.Fisher(events, trials, others, otherTrials), Is.EqualTo(p).Within(1e-12));

    /// <summary>The logarithms to base 2 have mean 1 and standard deviation 1, and t is 4.3027.</summary>
    [Test]
    public void A_prediction_interval_covers_the_spread_and_the_error_of_the_mean()
    {
        (double low, double high) = SmallSamples.PredictionInterval([1, 2, 4])!.Value;
        double half = 4.3027 * Math.Sqrt(1 + 1.0 / 3);
        Assert.That(new[] { Math.Log2(low), Math.Log2(high) }, Is.EqualTo(new[] { 1 - half, 1 + half }).Within(1e-3));
        Assert.That(SmallSamples.PredictionInterval([1]), Is.Null);
    }

    [TestCase(5, 200, FigureVerdict.Undecided)]
    [TestCase(6, 50, FigureVerdict.Differs)]
    public void The_record_can_reject_a_study_but_not_confirm_it(int halts, double outageMinutes, FigureVerdict verdict)
    {
        // Even seeds have a fork. The others' outages are of another kind, and must not count.
        RunFigures Of(PlannedRun run) => new(new Dictionary<string, double>()
        {
            ["halted"] = run.Key is { Scenario: "spread", Set: "1%" } && (int)run.Key.Seed <= halts ? 1 : 0,
            ["execution-pause"] = 10,
            ["execution-forks"] = 1 - run.Key.Seed % 2,
            ["outage-time"] = run.Key.Seed % 2 == 0 ? 60 * (outageMinutes + 2.5 * run.Key.Seed) : 1,
        });
        var rows = RecordBacktest.Compare([.. Planned.GroupBy(run => (run.Key.Scenario, run.Key.Set), Of)
                .Select(runs => new BacktestArm(runs.Key.Scenario, runs.Key.Set, [.. runs]))])
            .Findings.ToDictionary(finding => finding.Target.Id);
        Assert.That((rows["halts-planned"].Verdict, rows["outage-length"].Verdict), Is.EqualTo((verdict, verdict)));
        Assert.That(rows["outage-length"].Simulated.Value, Is.EqualTo(outageMinutes + 42.5).Within(1e-9));
        Assert.That(rows.Values.Select(row => row.Target.Source), Is.EquivalentTo((string[])[
            "mainnet, 0 of 32", "mainnet, 1 of 37", "mainnet, 0 of 32", "agendas of onflow/flow, mean of 22",
            "agendas of onflow/flow, mean of 5", "mainnet, 2026-02-23"]));
        Assert.That(rows["halts-all"].Simulated.Value, Is.EqualTo(halts / 36.0 * 35 / 37).Within(1e-9));
        foreach (string id in (string[])["halts-all", "pause-study-in-process", "pause-study-service"])
            Assert.That(rows[id].Verdict, Is.EqualTo(FigureVerdict.Fit), id);
    }

    [Test]
    public void Halts_that_need_approvals_on_all_nodes_have_their_own_verdict()
    {
        static RunFigures Of(PlannedRun run) => new(new Dictionary<string, double>()
        {
            ["halted"] = run.Key.Scenario is "all-require" ? 1 : 0,
            ["execution-pause"] = 10,
            ["execution-forks"] = 0,
        });
        var rows = RecordBacktest.Compare([.. Planned.GroupBy(run => (run.Key.Scenario, run.Key.Set), Of)
                .Select(runs => new BacktestArm(runs.Key.Scenario, runs.Key.Set, [.. runs]))])
            .Findings.ToDictionary(finding => finding.Target.Id);
        (ValidationResult reported, ValidationResult required) = (rows["halts-planned"], rows["halts-all-require"]);
        Assert.That((reported.Verdict, required.Verdict), Is.EqualTo((FigureVerdict.Undecided, FigureVerdict.Differs)));
        Assert.That(required.Quantity, Is.Not.EqualTo(reported.Quantity));
    }

    [Test]
    public void Every_run_is_flow_gos_upgrade_with_the_share_that_names_its_set()
    {
        foreach (PlannedRun run in Planned)
        {
            Assert.That(run.Spec.Upgrade!.Strategy, Is.EqualTo(new HeightCoordinatedUpgrade()));
            Assert.That(run.Spec.Upgrade.Images[1].ForEveryBlock.SensitivityPerBillion / 1e7,
                Is.EqualTo(double.Parse(run.Key.Set.TrimEnd('%'), CultureInfo.InvariantCulture)).Within(1e-9));
        }
    }

    [Test]
    [Long]
    public void A_long_pause_is_no_halt_and_a_repaired_outage_is_one()
    {
        ValidationQueue bench = new();
        Func<RunFigures> Ask(string scenario) => RecordBacktest.ScheduleRun(
            bench, Planned.First(run => run.Key.Scenario == scenario));
        (Func<RunFigures> planned, Func<RunFigures> outage) = (Ask("spread"), Ask("outage"));
        bench.RunAll("hcu-record", 1, CancellationToken.None);
        Assert.That((planned().Values["halted"], outage().Values["halted"]), Is.EqualTo((0, 1)));
        Assert.That(planned().Values["execution-pause"], Is.InRange(480, 495));
        Assert.That(outage().Values["outage-time"], Is.GreaterThan(300), "the alert alone takes 5 min");
    }
}
