using static FlowSim.Tests.Periods.Disturbed;
using Choices = FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Periods;

/// <summary>Generated disturbed studies, each against one four times as long and an undisturbed one.</summary>
[Long]
public sealed class SettledLatencyTests
{
    private static IEnumerable<int> Numbers =>
        GeneratedCases.Selected ?? Sizes.Of([5], full: Enumerable.Range(0, 30));

    [TestCaseSource(nameof(Numbers))]
    public void Neither_a_verdict_nor_a_settled_latency_depends_on_the_length(int number)
    {
        (string disturbed, string final, int minutes) = Generate(number);
        ScenarioResult brief = Result($"{disturbed}; duration: {Choices.Text(minutes)}m");
        ScenarioResult longer = Result($"{disturbed}; duration: {Choices.Text(4 * minutes)}m");
        ScenarioResult calm = Result($"{final}; duration: 6m; warmup-views: 100");

        Contrast[] verdicts = [.. brief.Estimates
            .Where(estimate => RunPeriods.IsMetricByPeriod(estimate.Metric) && IsJudged(brief, estimate))
            .Select(estimate => estimate.VersusBaseline).OfType<Contrast>()
            .Where(contrast => contrast.IsGain || contrast.IsCost)];
        MetricEstimate[] settled = [.. Settled(brief), .. Settled(longer)];
        string[] exceptions =
        [
            .. verdicts
                .Where(contrast => longer.Change(contrast.Metric, contrast.Set).Verdict == contrast.Reversed.Verdict)
                .Select(contrast => $"{contrast.Metric} is reversed"),
            .. settled.Where(estimate => !Agrees(estimate, calm)).Select(metricEstimate => FormattableString.Invariant(
                $"{metricEstimate.Metric} of {metricEstimate.Set} is {metricEstimate.Estimate!.Value}, not ")
                    + FormattableString.Invariant($"{UsualOf(metricEstimate, calm).Value}")),
        ];
        TestContext.Out.WriteLine(
            FormattableString.Invariant($"{verdicts.Length} verdicts and {settled.Length} settled values"));
        Assert.That(exceptions, Is.Empty, Text(disturbed));
        Assert.That(longer.Periods!.Where(sample => sample.LacksPeriodAfterRecovery), Is.Empty, Text(disturbed));
    }

    /// <summary>The answer tells no verdict on a recovery that the runs cut short.</summary>
    private static bool IsJudged(ScenarioResult result, MetricEstimate estimate) =>
        result.RankingMetrics.Contains(estimate.Metric)
            || result.Periods!.All(sample => !sample.LacksPeriodAfterRecovery);

    private static IEnumerable<MetricEstimate> Settled(ScenarioResult result) =>
        from sample in result.Periods!
        where sample.Runs - sample.UnsteadyRuns - sample.TooShortRuns - sample.HaltedRuns >= Median.MinRuns
        from latency in result.PrimaryMetrics
        select result.Find($"{latency}:after", sample.Set);

    private static IntervalEstimate UsualOf(MetricEstimate after, ScenarioResult calm) =>
        calm.Find(PeriodMetrics.WithoutPeriod(after.Metric), after.Set)!.Estimate!;

    /// <summary>Whether the two confidence intervals are at most the margin apart.</summary>
    private static bool Agrees(MetricEstimate after, ScenarioResult calm)
    {
        double margin = MetricCatalogue.Named(after.Metric).Criterion.Margin.Width;
        IntervalEstimate estimate = after.Estimate!, usual = UsualOf(after, calm);
        return estimate.Low - margin <= usual.High && usual.Low - margin <= estimate.High;
    }

    /// <summary>The keys of a study, and those of its final settings.</summary>
    private static (string Disturbed, string Final, int Minutes) Generate(int number)
    {
        Choices choose = new(number);
        string setting = choose.Pick(LowGains, "constants: { KI: 0.06 }", "constants: { KP: 0.75, KI: 0 }",
            "cruise-ctl-max-view-duration: 1200ms, hotstuff-min-timeout: 1335ms", "hotstuff-min-timeout: 2s");
        string shared = Sets(setting), during = choose.Pick("40s..60s", "30s..90s", "1m..2m");
        string max = choose.Pick("700ms", "780ms", "850ms"), lasting = "faults: [ { slow-link: { extra: 60ms }, during";
        string load = $"{AllRoles}; decides: [tx-seal-p50, tx-seal-p90]; {shared}; "
            + "pipeline: { clusters: 1, workload: ";
        (string disturbed, string final) = (number % 10) switch
        {
            0 => ($"epoch: {{ behind-schedule: {choose.Pick("5s", "20s", "40s")} }}; {shared}", shared),
            1 => ($"upgrade: {{ {Images(setting)} }}; {Sets($"upgrade: {{ {Rollout()} }}")}", shared),
            2 => ($"faults: [ {Crash(during)} ]; {shared}", shared),
            3 => ($"faults: [ {Crash(during, "share: 50%")} ]; {shared}", shared),
            4 => (Sets($"set-config: [ {Live("1m", max)} ]"), Sets($"set-config: [ {Live("0s", max)} ]")),
            5 => ($"set-config: [ {Live("40s", "600ms")}, {Live("80s", "910ms")} ]; {Sets(LowGains)}", Sets(LowGains)),
            6 => ($"{lasting}: 1m.. }} ]; {shared}", $"{lasting}: 0s.. }} ]; {shared}"),
            7 => ($"faults: [ {Crash("1m..")} ]; {shared}", $"faults: [ {Crash("0s..")} ]; {shared}"),
            8 => ($"faults: [ {{ loss: 20%, during: {during} }} ]; {shared}", shared),
            _ => ($"{load}{{ rate: 2, steps: [ {{ rate: 80, during: 40s..60s }} ] }} }}", $"{load}{{ rate: 2 }} }}"),
        };
        string common = $"{Nodes(choose.Pick(5, 7, 10))}; {choose.Seeds(9)}; decides: [{P50}, {P99}]";
        return ($"{disturbed}; {common}", $"{final}; {common}", number % 10 == 9 ? 3 : choose.Pick(4, 6, 7));

        static string Sets(string second) => $"sets: [ {{ name: a }}, {{ name: b, {second} }} ]";
    }
}
