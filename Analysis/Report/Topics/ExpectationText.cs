using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>
/// Reports the scenario's <c>expect</c> entries. Without a primary metric they form the report's conclusion.
/// </summary>
internal static class ExpectationText
{
    /// <summary>
    /// A sentence on the first missed expectation, or on all if they hold. Null if the scenario
    /// has a primary metric, or the expectations hold only until a halt.
    /// </summary>
    public static Prose? Answer(ScenarioResult result)
    {
        ExpectationResult[] all = [.. result.Expectations.Where(one => one.Runs > 0)];
        if (result.PrimaryMetrics.Count > 0 || all.Length == 0) return null;
        if (result.Problems.Where(problem => problem.Kind is ProblemKind.ExpectationMissed)
            .MaxBy(problem => problem.Bound?.Verdict) is { } miss)
        {
            if (miss.Bound is { } bound && (bound.Cause is not null || !result.Expectations[bound.Entry].IsPlain))
                return Unmet(result, bound);
            string held = Clause(result, [new ExpectationResult(miss.Metric!, null, miss.Min, miss.Max, 0, 0)]);
            string with = result.Sets.Count > 1 ? $"with {miss.Set}, " : "", runs = Count(miss.OfRuns, "run");
            return Invariant($"Not as expected: {with}{miss.Runs} of {runs} missed the expectation that {held}.");
        }

        if (result.Problems.Any(problem => problem is { IsHalt: true, Condition: null })) return null;
        if (!all.All(one => one.IsPlain)) return Met(result, all.Length);
        string[] clauses = [.. all.GroupBy(one => one.Metric).Select(same => Clause(result, [.. same]))];
        return $"In {Checked(result)}, {Joined(clauses, "and")}, as expected.";
    }

    /// <summary>The tally, which is a detail if the conclusion is about the expectations.</summary>
    public static Claims Of(ScenarioResult result) => AreTheQuestion(result)
        ? new(Topic.Expectations) { Explanations = [.. Tally(result)] }
        : new(Topic.Expectations) { Details = [.. Tally(result)], Finding = "missed-expectation" };

    public static bool AreTheQuestion(ScenarioResult result) =>
        result is { Divergence: null, Map: null, Limits.Count: 0 } && !LoadText.Leads(result)
        && Answer(result) is not null;

    /// <summary>
    /// A sentence on whether the expectations hold; omitted if there are none, or if the report's conclusion already
    /// states the only expectation.
    /// </summary>
    public static IEnumerable<string> Tally(ScenarioResult result)
    {
        IReadOnlyList<ExpectationResult> all = result.Expectations;
        if (all.Count == 0 || (all.Count == 1 && result.Divergence is null && Answer(result) is not null)) yield break;
        string[] missed = [.. all.Where(one => one.Missed > 0).Select(one => result.Labelled(one.Metric).Called)
            .Distinct()];
        int held = all.Count(one => one.Runs > 0);
        string others = all.All(one => one.IsPlain) ? "sets" : "sets or conditions";
        string skipped = held < all.Count ? Invariant($"; not checked: {all.Count - held} about other {others}") : "";
        // Without a curve, the sentence on the problem names the sets.
        string[] points = [.. result.Problems.Where(one => one.Kind is ProblemKind.ExpectationMissed)
            .Select(one => one.Set).OfType<string>().Distinct()];
        string whose = result.Curve is null || points is [] ? "" : $" with {new ReadoutNames(result).Sets(points)}";
        yield return missed is not [] ? $"Expectations not met{whose}: {Joined(missed, "and")}."
            : all.All(one => one.Runs == 0) ? "No expectation applies to the runs that were asked for."
            : !all.All(one => one.IsPlain) ? Invariant($"Expectations met: {held} of {held}{skipped}.")
            : all.Count == 1 ? $"As expected, {Clause(result, [all[0]])} in {Checked(result)}."
            : Invariant($"{held} of {held} expectations hold in {Checked(result)}{skipped}.");
    }

    private static string Met(ScenarioResult result, int met)
    {
        if (!result.Caveats.Any(one => one.Cause is PlanCaveat.SkippedExpectation))
            return met == 1 ? "The expectation is met." : Invariant($"All {met} expectations are met.");
        int skipped = result.Expectations.Count - met;
        return Invariant($"{Count(met, "expectation")} {(met == 1 ? "is" : "are")} met, and {skipped} ")
            + $"{(skipped == 1 ? "was" : "were")} skipped.";
    }

    private static string Unmet(ScenarioResult result, BoundResult bound)
    {
        string where =
            (result.Sets.Count > 1 ? $" with {bound.Set}" : "") + MetricFormatter.Under(bound.Condition, result);
        return bound.Verdict is BoundVerdict.Unknown
            ? $"Not confirmed: the expectation {bound.Bound} could not be judged{where}."
            : $"Not as expected: {bound.Bound} was missed{where} ({BoundText.Evidence(bound)}).";
    }

    private static string Checked(ScenarioResult result) => result.Expectations.Max(one => one.Runs) switch
    {
        1 => "the one run",
        2 => "both runs",
        var runs => Invariant($"all {runs} runs"),
    } + (result.Conditions.Count > 1 ? " (base case)" : "");

    /// <summary>The expectations on one metric, for instance <c>epoch end error is within 1 s</c>.</summary>
    private static string Clause(ScenarioResult result, ExpectationResult[] same)
    {
        MetricDefinition metric = MetricCatalogue.Named(same[0].Metric), labelled = result.Labelled(metric.Name);
        string subject = MetricFormatter.SubjectOf(labelled);
        bool isPlural = MetricFormatter.IsPlural(metric);
        bool isOfWindow = metric.IsOfWindow && metric != WindowMetrics.Downtime && metric != WindowMetrics.Actions
            && !new Limit(metric, same[0].Min, same[0].Max).CoversWholeRun();
        if (isPlural && same is [{ Max: 0, Min: null or 0 } none])
            return $"there are no {labelled.Called}{(isOfWindow ? " in the divergence window" : "")}{With(none)}";
        bool isCount = isPlural && metric.Unit is not ("s" or "share" or "1/s" or "per 1000");
        return $"{(isCount ? $"the number of {labelled.Called} is" : subject)} "
            + Joined(same.Select(one => Bounds(one) + With(one)), "and");

        // Write "within a..b", since a plain range would read as the measured one.
        string Bounds(ExpectationResult one) => LimitText.Range(metric, one.Min, one.Max, !isCount, isSpan: true);

        string With(ExpectationResult one) => one.Set is null || result.Sets.Count == 1 ? "" : $" with {one.Set}";
    }
}
