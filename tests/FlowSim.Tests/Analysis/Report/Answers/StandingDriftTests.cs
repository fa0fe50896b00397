using FlowSim.Tests.Exporting;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Inputs;

namespace FlowSim.Tests.Answers;

/// <summary>A drift outlasts changes, and a schedule that was not judged is never on time.</summary>
public sealed class StandingDriftTests
{
    private const string Drift = "schedule-drift", Off = "off-schedule";
    private const string Early = "cruise-ctl-max-view-duration: 700ms", Usual = "cruise-ctl-max-view-duration: 910ms";
    private const string Late = "cruise-ctl-min-view-duration: 900ms", Other = "cruise-ctl-min-view-duration: 130ms";
    private const string Halts = "may-halt: true; faults: [ { crash: { role: consensus, count: 3 }, during: ";

    [TestCase(Early, -1)]
    [TestCase(Late, 1)]
    public void A_late_flag_on_one_node_erases_no_drift(string parameters, int sign)
    {
        Measurement run = Run($"parameters: {{ {parameters} }}; upgrade: {{ images: [ {{ name: a, version: 0.41.0 }}, "
            + "{ name: b, version: 0.41.1, flags: --hotstuff-min-timeout=1100ms } ], operators: { downtime: 5s }, "
            + "rollouts: [ { image: b, from: 80s, of: { role: consensus, count: 1 } } ] }");

        Assert.That(sign * run[Drift], Is.Positive);
        Assert.That(run[Drift], Is.EqualTo(Run($"parameters: {{ {parameters} }}")[Drift]).Within(0.01));
        Assert.That(run[Off], Is.EqualTo(1));
    }

    [Test, Long]
    public void Restarts_that_undo_a_value_hide_no_drift() => Assert.That(
        Result($"{Live((10, "cruise-ctl-max-view-duration: 600ms"))}; duration: 200s; seeds: 1..3; {Nodes(16)}; "
            + "outages: { of: { role: consensus }, every: 15m, for: 2s }").Samples[0].Runs.Select(run => run[Off]),
        Is.All.EqualTo(1));

    [TestCase(Early, 1)]
    [TestCase(Usual, null)]
    public void Frequent_changes_can_show_a_drift_but_not_its_absence(string value, double? off) =>
        Assert.That(Run($"{Live([(95, value), .. Frequent(200)])}; duration: 200s")[Off], Is.EqualTo(off));

    [TestCase("100s", 1)]
    [TestCase("240s", 0)]
    public void A_cure_takes_enough_views(string duration, double off) => Assert.That(
        Run($"parameters: {{ {Early} }}; {Live((80, Usual))}; duration: {duration}")[Off], Is.EqualTo(off));

    [Test]
    public void A_cured_drift_ends_although_changes_keep_coming() => Assert.That(ScheduleDrift.IsUnjudged(
        Run($"parameters: {{ {Early} }}; {Live([(85, Usual), .. Frequent(300)])}; duration: 300s")));

    [Test]
    public void A_late_change_erases_no_error_against_true_time() => Assert.That(
        Run($"parameters: {{ cruise-ctl-enabled: false }}; {Live((97, Other))}").Health!.ScheduleError, Is.Negative);

    [TestCase($"set-config: [ {{ at: 90s, values: {{ {Other} }} }} ]")]
    [TestCase("duration: 12s")]
    [TestCase("duration: 25s; parameters: { cruise-ctl-max-view-duration: 500ms }")]
    public void An_unjudged_schedule_has_empty_cells(string keys)
    {
        using Tiny study = new(Text(keys));
        study.AsTyped("run", "--workers", "1");

        CsvRow row = CsvRow.Read(Path.Combine(study.Results, "s", "s0"), "all-runs.csv").Single();

        Assert.That((row[Drift], row[Off], row["symptom-off-schedule"]), Is.EqualTo(("", "", "")));
    }

    [Test]
    public void An_unjudged_run_is_censored_in_the_share_of_runs_off_schedule()
    {
        using Tiny study = new(Text($"sets: [ {{ name: a, {Live((90, Other))} }}, {{ name: b, {Early} }} ]"));
        study.AsTyped("run", "--workers", "1");

        Assert.That(CsvRow.Read(Path.Combine(study.Results, "s", "s0"), "estimates.csv")
                .Where(row => row["metric"] is "symptom-off-schedule").Select(row => (row["events"], row["censored"])),
            Is.EqualTo([("0", "1"), ("1", "0")]));
    }

    [TestCase("0s")]
    [TestCase("60s")]
    public void A_halted_run_meets_no_bound_on_its_schedule(string at) => Assert.That(
        Result($"{Halts}{at}.. }} ]; duration: 150s; expect: [ {{ metric: {Off}, max: 0 }}, "
            + $"{{ metric: {Drift}, min: -0.01, max: 0.01 }} ]").Expectations.Select(expectation => expectation.Missed),
        Is.EqualTo([1, 1]));

    [Test]
    public void A_halt_erases_no_drift() => Assert.That(
        Run($"{Halts}70s.. }} ]; duration: 150s; parameters: {{ {Early} }}")[Drift], Is.Negative);

    [Test]
    public void A_halt_hides_collection_outages() => Assert.That(
        Run($"{Halts}0s.. }} ]; nodes: {{ consensus: 5, collection: 1, execution: 2, verification: 3, access: 1 }}")
            .Find("collection-outage"), Is.EqualTo(new CensoredValue(0, CensoringKind.AtLeast)));

    [Test]
    public void A_second_step_does_not_bring_a_set_within_the_limit() => Assert.That(
        Result($"seeds: 1..10; limits: [ {{ metric: {Off}, max: 0 }} ]; sets: [ {{ name: control }}, "
            + $"{{ name: steps, {Live((10, Early), (90, "cruise-ctl-max-view-duration: 680ms"))} }} ]")
            .Limits.Where(limit => limit.State is LimitState.Broken).Select(limit => limit.Set), Is.EqualTo(["steps"]));

    [Test]
    public void An_unmeasured_set_does_not_rank_first() => Assert.That(
        Result($"decides: [{Drift}]; sets: [ {{ name: unjudged, {Live((90, Other))} }}, {{ name: control }}, "
            + $"{{ name: early, {Early} }} ]").Decision!.Ranking[0].Set, Is.EqualTo("control"));

    [Test, Long]
    public void A_search_recommends_no_drift_before_a_late_change() => Assert.That(
        Result($"{Live((90, Other))}; seeds: 1..8; decides: [wait-to-finality-p50]; sets: [ {{ name: shipped }} ]; "
            + "tune: { runs: 700, ranges: { cruise-ctl-max-view-duration: 700ms..1000ms } }").Tune!.Chosen
            .Select(set => set.Flags), Has.None.Match(@"=7[0-3]\dms"));

    [Test]
    public void A_stored_zero_without_a_drift_is_unmeasured()
    {
        Measurement stored = Run("duration: 12s") with { Values = [new(Off, 0)] };

        Assert.That(RecordMigration.Complete(stored, stored.Health!.End!.Value).Values, Is.Empty);
    }

    [TestCase("0", "-", true)]
    [TestCase("0", "≥0", true)]
    [TestCase("0", "1", false)]
    [TestCase("1", "-", false)]
    [TestCase("-", "1", false)]
    public void A_check_overlooks_only_a_zero_that_became_unknown(string before, string now, bool isOverlooked)
    {
        Assert.That(RedefinedMetrics.WasRedefined(Off, Line(before), Line(now)), Is.EqualTo(isOverlooked));

        static BaselineRun Line(string word)
        {
            Dictionary<string, CensoredValue> values = [];
            if (MetricToken.Parse(word) is { } value) values[Off] = value;
            return new BaselineRun(default, "", "", [], [], values, []) { Release = new(0, 8, 0) };
        }
    }

    /// <summary>A harmless change every ten seconds.</summary>
    private static IEnumerable<(int At, string Value)> Frequent(int until) => Enumerable.Range(1, until / 10 - 1)
        .Select(step => (10 * step, FormattableString.Invariant($"cruise-ctl-min-view-duration: {130 + step}ms")));

    private static string Live(params (int At, string Value)[] changes) => "set-config: [ " + string.Join(", ",
        changes.OrderBy(change => change.At)
            .Select(change => FormattableString.Invariant($"{{ at: {change.At}s, values: {{ {change.Value} }} }}")))
            + " ]";

    private static string Nodes(int count) => FormattableString.Invariant(
        $"nodes: {{ consensus: {count}, collection: 0, execution: 0, verification: 0, access: 0 }}");

    private static string Text(string keys) => ConditionCases.File(
        $"{keys}; {Nodes(5)}; duration: 100s; epoch: {{ views: 2000, target-view-time: 800ms }}; warmup-views: 10");

    private static ScenarioResult Result(string keys) => Simulate.Yaml(Text(keys)).Scenarios[0];

    private static Measurement Run(string keys) => Result(keys).Samples[0].Runs[0];
}
