using static FlowSim.Tests.Periods.Disturbed;

namespace FlowSim.Tests.Periods;

/// <summary>Comparisons of disturbed sets.</summary>
[Long]
public sealed class PeriodVerdictTests
{
    private const string Wide = $"{Late}; seeds: 1..10; sets: [ {{ name: defaults }}, {{ name: wide, {WideLimit} }} ]";

    [Test]
    public void A_rollout_is_ranked_after_it_and_its_restarts_are_a_cost()
    {
        ScenarioResult result = Result($"upgrade: {{ {Images(LowGains)} }}; {Nodes(7)}; duration: 8m; seeds: 1..10; "
            + $"decides: [{P99}]; sets: [ {{ name: same }}, {{ name: new, upgrade: {{ {Rollout()} }} }} ]");

        Assert.That(result.Decision!.Winners, Is.EqualTo(["new"]));
        Assert.That(result.Decision.Gains.Single().Metric, Is.EqualTo($"{P99}:after"));
        Assert.That(result.Change(P99, "new").Difference!.Value, Is.Positive);
        Assert.That(result.PrimaryMetrics, Is.EqualTo([P99]));
        Assert.That(result.Parts().Answer, Has.One.StartsWith("Against new: p99 finality latency during"));
        Assert.That(result.Screen().Metrics()[0], Is.EqualTo($"{P99}:after"));
        Assert.That(result.Whole().Rows.Select(row => row.Code),
            Is.SupersetOf([$"{P99}:before", $"{P99}:during", $"{P99}:recovery", P99, RunPeriods.RecoveryLength]));
        Assert.That(result.Charts().Latency!.Conditions[0].Lines.Select(line => line.Name).Distinct(),
            Is.EqualTo(["same", "new"]));
    }

    [Test]
    public void A_live_change_has_its_whole_effect_whenever_it_is_made()
    {
        ScenarioResult result = Result($"seeds: 1..5; duration: 6m; decides: [{P99}]; sets: [ {{ name: same }}, "
            + $"{{ name: early, set-config: [ {Live("0s", "700ms")} ] }}, "
            + $"{{ name: late, set-config: [ {Live("3m", "700ms")} ] }} ]");
        Assert.That(result.Value($"{P99}:after", "late"), Is.EqualTo(result.Value(P99, "early")).Within(0.1));
        Assert.That(result.Value(P99, "late"), Is.GreaterThan(result.Value(P99, "early") + 0.3));
    }

    [Test]
    public void A_change_in_a_network_that_never_settles_is_marked()
    {
        ScenarioResult result = Result($"faults: [ {Crash("0s..")} ]; {Nodes(10)}; seeds: 1..5; duration: 5m; "
            + $"decides: [{P50}]; sets: [ {{ name: same }}, {{ name: new, set-config: [ {Live("1m", "900ms")} ] }} ]");
        Assert.That(result.Whole().Rows[0].Cells[1].Remark, Does.Match(@"^\d never settle$|^runs too short$"));
    }

    [Test]
    public void Runs_that_end_in_the_recovery_name_no_winner()
    {
        ScenarioResult result = Result($"{Wide}; duration: 2m; decides: [{P50}]");
        string duration = NextSteps.Hints(result, ResultText.Of(result)).First().Split('\'')[1];

        Assert.That(result.Decision!.Outcome, Is.EqualTo(DecisionOutcome.Inconclusive));
        Assert.That(result.Titles(), Has.One.StartsWith("Median finality latency over"));
        ScenarioResult longer = Result($"{Wide}; {duration}; decides: [{P50}]");
        Assert.That(longer.Periods!.Select(sample => sample.TooShortRuns), Has.All.Zero);
        Assert.That(longer.Titles(),
            Has.None.StartsWith("Median finality latency over"));
    }

    [Test]
    public void The_whole_run_decides_if_the_scenario_asks_for_it()
    {
        ScenarioResult pooled = Result($"{Wide}; duration: 2m; decides: [{P50}:run]");
        ScenarioResult divided = Result($"{Wide}; duration: 2m; decides: [{P50}]");
        Assert.That(pooled.Decision!.Winners, Is.EqualTo(["defaults"]));
        Assert.That(PValues(divided), Is.EqualTo(PValues(pooled)));

        static (string, double?)[] PValues(ScenarioResult result) => [.. result.Estimates
            .Where(estimate => !RunPeriods.IsMetricByPeriod(estimate.Metric))
            .Select(estimate => (estimate.Metric, estimate.VersusBaseline?.AdjustedP))];
    }

    [Test]
    public void A_shared_outage_ranks_the_sets()
    {
        ScenarioResult result = Result($"faults: [ {Crash("30s..150s")} ]; seeds: 1..12; decides: [{P50}]; "
            + $"{Nodes(7)}; duration: 3m; sets: [ {{ name: a }}, {{ name: b, flags: --hotstuff-min-timeout=3s }} ]");
        Assert.That(result.Decision!.Winners, Is.EqualTo(["a"]));
        Assert.That(result.Decision.Gains.Single().Metric, Is.EqualTo($"{P50}:during"));
    }

    [Test]
    public void A_set_does_not_win_by_lacking_a_period()
    {
        // Under the second set, the epoch catches up with its schedule at full speed until the run ends.
        ScenarioResult result = Result($"seeds: 1..10; duration: 2m; decides: [{P50}, block-rate]; "
            + "sets: [ { name: a }, { name: b, epoch: { behind-schedule: 20m } } ]");
        Assert.That(result.Change("block-rate", "b").Verdict, Is.EqualTo(VerdictKind.Better));
        Assert.That(result.Decision!.Winners, Is.Empty);
    }

    [Test]
    public void A_short_period_does_not_win_by_missing_the_rare_waits()
    {
        ScenarioResult result = Result($"faults: [ {Crash("0s..")} ]; {Nodes(8)}; seeds: 1..40; duration: 8m; "
            + $"decides: [{P99}]; sets: [ {{ name: a }}, {{ name: b, set-config: [ {Live("320s", "910ms")} ] }} ]");
        Assert.That(result.Change($"{P99}:after", "b").MeanDifference, Is.LessThan(-0.5));
        Assert.That(result.Decision!.Winners, Is.Empty);
    }

    [Test]
    public void A_trial_is_compared_with_a_control_that_has_nothing_to_recover_from()
    {
        ScenarioResult result = Result("seeds: 1..8; decides: [recovery-time]; sets: [ { name: same }, "
            + $"{{ name: trial, set-config: [ {Live("30s", "600ms")}, {Live("70s", "910ms")} ] }} ]");
        Assert.That(result.Change("recovery-time", "trial").Verdict, Is.EqualTo(VerdictKind.Worse));
    }

    [Test]
    public void A_study_of_flags_compares_its_sets_in_the_primary_latency()
    {
        ScenarioResult result = Simulate.Yaml(Text($"{AllRoles}; seeds: 1..2; decides: [{P99}]; upgrade-study: "
            + "{ change: { switches: {} }, rollout: { roles: [consensus], over: 1m } }; duration: 10m; sets: [ "
            + $"{{ name: control }}, {{ name: wide, upgrade-study: {{ change: {{ {WideLimit} }} }} }} ]")).Scenarios[0];
        Assert.That(result.RankingMetrics, Is.EqualTo([$"{P99}:after", $"{P99}:during"]));
        Assert.That(result.Titles(), Has.Member("p99 finality latency after the recovery"));
        Assert.That(result.Screen().Metrics(), Is.SupersetOf(result.RankingMetrics));
        Assert.That(result.Answer, Does.Contain("control"));
    }

    [Test]
    public void Robustness_has_the_periods_of_a_disturbed_condition()
    {
        var file = ScenarioFile.Of("s.yaml", Text($"decides: [{P50}]; conditions: [ {{ name: late, {Late} }} ]; "
            + $"sets: [ {{ name: a }}, {{ name: b, {LowGains} }} ]"));
        ScenarioRuns on = ScenarioRuns.Simulate(file, file.Scenarios[0], new MemoryRuns(), default);
        RobustnessResult robustness = RobustnessResult.Of(on.Robustness.Variants, null);
        Assert.That(robustness.WorstCases.Select(worstCase => worstCase.Metric), Has.All.EqualTo($"{P50}:after"));
        Assert.That(robustness.Cases[0].Estimates.Select(estimate => estimate.Estimate), Has.None.Null);
    }

    [Test]
    public void An_audit_covers_the_verdicts_by_period()
    {
        Measurement[] runs = [.. Result($"{Wide}; decides: [{P50}]").Samples.SelectMany(sample => sample.Runs)];
        Criteria criteria = Criteria.Default.WithDefaultPrimary;
        Audit divided = Audit.Of(runs, criteria, studies: 2, maxSeeds: 5);
        Audit pooled = Audit.Of([.. runs.Select(run => run with { Periods = null })], criteria, 2, 5);
        // Four latencies in three periods and the recovery's length, for each set and for their difference.
        Assert.That(divided.Coverages[0].IntervalCount - pooled.Coverages[0].IntervalCount,
            Is.EqualTo((4 * 3 + 1) * 3));
    }
}
