using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of a scenario with one parameter set.</summary>
internal static class SingleSetText
{
    public static Statement Of(ScenarioResult result)
    {
        LimitResult? limit = result.Limits.FirstOrDefault(one => one.State is not LimitState.Met);
        string? halted = Halted(result);
        return new Statement(halted ?? Limits(result, limit) ?? ExpectationText.Answer(result) ?? Value(result))
        {
            Details = [.. ExpectationText.Tally(result)],
            Tables = ResultTables.Of(result, isShort: true),
        }.WithCaveat(ContrastText.Evidence(null, result.Seeds));
    }

    /// <summary>
    /// The report's conclusion on the limits, or null. A broken limit is always stated. Met or unconfirmed limits are
    /// stated only if the scenario has no <c>decides</c> key and no run halted.
    /// </summary>
    private static string? Limits(ScenarioResult result, LimitResult? unmet) =>
        unmet is { State: LimitState.Broken }
            ? $"{unmet.Set} breaks the limit {unmet.Limit}{Digits.Under(unmet.Condition, result, unmet.Metric)}."
        : !result.HasDefaultMetric || result.Problems.Any(problem => problem.IsHalt) ? null
        : unmet is not null ? $"Inconclusive: {unmet.Set} is not shown to meet the limits; {LimitText.Advice(result)}."
        : LimitText.RarelyBroken(result, result.Sets[0]).FirstOrDefault() is { } rare
            ? Invariant($"{rare.Set} meets the limits in typical runs, but breaks one in {rare.Runs} of {rare.OfRuns} ")
                + $"runs{Digits.Under(rare.Condition, result)}."
        : $"{result.Sets[0]} meets the limits.";

    /// <summary>
    /// The report's conclusion if the base case halted, since estimates then cover only the time before; else null.
    /// </summary>
    private static string? Halted(ScenarioResult result)
    {
        ResultProblem[] halts = [.. result.Problems.Where(problem => problem is { IsHalt: true, Condition: null })];
        if (halts.Length == 0) return null;
        string what = halts[0].Kind switch
        {
            ProblemKind.ProtocolViolation => "The protocol broke",
            ProblemKind.Fork => "The chain forked",
            ProblemKind.SealingStall => "Sealing stalled",
            ProblemKind.Stall => "Finalization stalled",
            _ => "The chain halted",
        };
        string start = Invariant($"{what} in {halts[0].Runs} of {Count(halts[0].OfRuns, "run")}");
        if (halts[0].UnreadableMessages is not null) return $"{start}, {HaltFindings.FormatChange}.";
        if (MainOf(result) is not { Estimate: { } estimate } main) return $"{start}.";
        Digits amounts = new(main.Metric, [estimate.Value]);
        return estimate.Censoring is Bound.None && halts[0].Kind is not ProblemKind.Fork
            ? $"{start}; in the median run, {amounts.Subject} {amounts.Text(estimate)}."
            : $"{start}, so {amounts.Called} cannot be estimated.";
    }

    private static string Value(ScenarioResult result)
    {
        if (MainOf(result) is not { } main) return "No headline metric was measured.";
        MetricEstimate[] others = [.. result.Estimates.Where(one => one != main && one.Estimate is not null
            && one.Metric.Equals(main.Metric, StringComparison.Ordinal))];
        if (main.Estimate is not { } estimate)
        {
            return others is [{ Estimate: { } only } there, ..] && new Digits(main.Metric, [only.Value]) is var alone
                ? $"{Digits.Capitalized(alone.Subject)} {alone.Text(only)}{Digits.Under(there.Condition, result)}."
                : $"No run measured {main.Metric}; name another metric under 'decides'.";
        }

        Digits amounts = new(main.Metric, [estimate.Value]);
        string start = $"{Digits.Capitalized(amounts.Subject)} {amounts.Text(estimate)}";
        string remark = main.RunsWithAny is { } any ? Invariant($" (any in {any.Events} of {Count(any.Total, "run")})")
            : estimate.Censoring is not Bound.None ? " (censored)"
            : main.SkewedMean is { } mean ? $" in the median run, but {amounts.Text(mean)} on average"
            : amounts.Interval(estimate) is { } interval ? $" ({interval})"
            : "";
        ResultProblem? halt = result.Problems.FirstOrDefault(problem => problem.IsHalt);
        MetricEstimate? furthest = others.MaxBy(one => Math.Abs(one.Estimate!.Value - estimate.Value));
        string under = halt is not null
            ? Invariant($";{Digits.Under(halt.Condition, result)}, {halt.Runs} of {Count(halt.OfRuns, "run")} halted")
            : furthest is null ? ""
            : $", and {amounts.Text(furthest.Estimate!)}{Digits.Under(furthest.Condition, result)}";
        return Statement.Fitting($"{start}{remark}{under}.", $"{start}{under}.");
    }

    /// <summary>The first primary metric, or else the latency that users of the network notice.</summary>
    public static MetricEstimate? MainOf(ScenarioResult result) => result.PrimaryMetrics is [var first, ..]
        ? result.Find(first, result.Sets[0])
        : result.Find(ArrivalObserver.FinalP50.Name, result.Sets[0]) ?? result.Estimates.FirstOrDefault();
}
