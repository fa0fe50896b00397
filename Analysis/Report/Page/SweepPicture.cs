using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report.Page;

/// <summary>Chooses the main picture of a sweep: what its Answer opens with, against the factor.</summary>
internal static class SweepPicture
{
    /// <summary>Null unless some factor is a number, and something that was measured can be drawn.</summary>
    /// <param name="curves">Those of the deciding metrics, and of the others that the report has.</param>
    public static Panel? Choose(ScenarioResult result, JudgedStudy? judged, Curves[] curves)
    {
        if (curves is [] || !result.Levels.Any(one => one.Level.IsNumber)) return null;
        if (new LimitRange(result) is { Applies: true, Binding: var limit })
        {
            // A limit on a difference is no range of the values themselves.
            if (limit.Than is not null && LimitChart.Of(result, judged, result.Sets) is { } differences)
                return differences;
            curves = [.. SweepCurves.Of(result, judged, [limit.Metric]), .. curves];
        }

        Curves? ofMetric = Array.Find(curves, chart => !chart.IsZeroByConstruction);
        if (result.NamesMetric && ofMetric is not null) return ofMetric;
        return OfOutcomes(result, ofMetric) ?? ofMetric;
    }

    private static Curves? OfOutcomes(ScenarioResult result, Curves? ofMetric)
    {
        if (CurveLine.NumericFactor(result) is null || !AnswerForm.IsOfOutcomes(result)) return null;
        Outcomes outcomes = new(result, FindingCatalogue.Of(result, isShort: true));
        if (LeadingOutcome.Find(outcomes) is { } common) return OfOutcome(result, common, ofMetric);
        if (LeadingOutcome.Times(result) is var (called, times)) return OfTimes(result, called, times);
        if (LeadingOutcome.FindRare(outcomes) is { } rare) return OfOutcome(result, rare, ofMetric);
        if (new OutcomeAnswer(outcomes).Differing is { } metric) return SweepCurves.Of(result, null, [metric])[0];
        // Nothing differs, which the flat curve of the wait shows.
        return WaitQuantile.Find(result) is [.., var tail]
            ? OfTimes(result, tail.Latency.Called, [.. tail.Each.Select(wait => wait.Worst)])
            : null;
    }

    private static Curves? OfOutcome(ScenarioResult result, LeadingOutcome outcome, Curves? ofMetric)
    {
        FindingRule rule = outcome.Kinds[0].Rule;
        if (outcome.DiffersInSize && rule.Tally == Tally.DivergedRuns) return ofMetric;
        if (rule.Size is not { } size)
        {
            return SweepCurves.Of(result, $"{rule.Label}, share of runs", "runs (%)", sample =>
            {
                RunCount count =
                    outcome.Levels.GetValueOrDefault(sample.Scope)?.Count ?? new(0, sample.Runs.Count, null);
                return MarkOf(sample, 100 * count.Share, Invariant($"{count.Runs} of {count.OfRuns} runs"));
            });
        }

        bool isOfStalls = size.Row is null;
        string title = isOfStalls ? "Longest stall or pause over 10 s, in the worst run" : rule.Label!;
        return SweepCurves.Of(result, title, size.Row ?? "stall or pause (s)", sample =>
            outcome.Levels.GetValueOrDefault(sample.Scope)?.Size is { } own
                ? Sized(own)
                : MarkOf(sample, 0, SymptomText.None));

        // A halt, or a record that lacks the outcome, says nothing about it.
        Mark? MarkOf(ScopedRuns sample, double value, string text) =>
            value > 0 || sample.Runs.All(run => rule.CanShow(run) && !RunStalls.HasHalt(run))
                ? new(0, value, text)
                : null;
    }

    private static Curves? OfTimes(ScenarioResult result, string called, TypicalTime[] times) =>
        SweepCurves.Of(result, $"{MetricFormatter.Capitalized(called)}, median of the runs", $"{called} (s)", sample =>
            Array.Find(times, one => one.Sample.Scope == sample.Scope) is { Median: { Never: null } time }
                ? Sized(time)
                : null);

    private static Mark Sized(Figure size) => new(0, size.Value, size.Words.Text)
    {
        IsCensored = size.Bound is not Bound.None,
        Sign = Bounded.Sign(size.Bound).Trim(),
    };
}
