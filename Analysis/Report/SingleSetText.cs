using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Report.DivergenceText;

namespace FlowSim.Analysis.Report;

/// <summary>The statement of a scenario with one parameter set.</summary>
internal static class SingleSetText
{
    public static Statement Of(ScenarioResult result)
    {
        bool isAboutExpectations = result is { PrimaryMetrics.Count: 0, Expectations.Count: > 0 };
        LimitResult? limit = result.Limits.FirstOrDefault(one => one.State is not LimitState.Met);
        string? failure = Halted(result) ?? (limit is { State: LimitState.Broken }
            ? $"{limit.Set} breaks the limit {limit.Limit}{Digits.Under(limit.Condition, result)}."
            : null);
        return new Statement(failure ?? (isAboutExpectations ? Tally(result).Single() : Value(result)))
        {
            Details =
            [
                .. limit is null ? (string[])[] : [$"Limits: {LimitText.Sentence(result, limit)}"],
                .. isAboutExpectations && failure is null ? [] : Tally(result),
            ],
            Tables = ResultTables.Of(result, isShort: true),
            Drawbacks = [.. LimitText.RareBreaches(result, result.Sets)],
            Notes = [ContrastText.Evidence(null, result.Seeds)],
        };
    }

    /// <summary>Whether the expectations hold; nothing without any.</summary>
    public static IEnumerable<string> Tally(ScenarioResult result)
    {
        IReadOnlyList<ExpectationResult> all = result.Expectations;
        if (all.Count == 0) yield break;
        int missed = all.Count(one => one.Missed > 0), runs = all.Max(one => one.Runs);
        string where = (runs == 1 ? "the one run" : Invariant($"all {runs} runs")) + " checked"
            + (result.Conditions.Count > 1 ? " (base case only)" : "");
        yield return missed > 0 ? Invariant($"Expectations missed: {missed} of {all.Count}.")
            : runs == 0 ? "No expectation applies to the runs that were asked for."
            : all is [var only] ? $"As expected, {LimitText.Outcome(only.Metric, only.Min, only.Max)} in {where}."
            : Invariant($"{all.Count(one => one.Runs > 0)} of {all.Count} expectations hold in {where}.");
    }

    /// <summary>A halt in the base case is the answer: the estimates describe only the time before it.</summary>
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
                ? $"{Digits.Capitalized(alone.Subject)} {alone.Text(only)} under {there.Condition}."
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
            ? Invariant($"; under {halt.Condition}, {halt.Runs} of {Count(halt.OfRuns, "run")} halted")
            : furthest is null ? ""
            : $", and {amounts.Text(furthest.Estimate!)} under {furthest.Condition}";
        return Statement.Fitting($"{start}{remark}{under}.", $"{start}{under}.");
    }

    /// <summary>The first primary metric, or else the latency that users of the network notice.</summary>
    public static MetricEstimate? MainOf(ScenarioResult result) => result.PrimaryMetrics is [var first, ..]
        ? result.Find(first, result.Sets[0])
        : result.Find(ArrivalObserver.FinalP50.Name, result.Sets[0]) ?? result.Estimates.FirstOrDefault();
}
