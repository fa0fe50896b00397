using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Detects the harms of a network that keeps finalizing and sealing blocks.</summary>
internal static class HarmFindings
{
    /// <summary>The length of mainnet's epochs.</summary>
    private const double WeekSeconds = 7 * 24 * 3600;

    public static IEnumerable<Occurrence> CollectionOutages(ScenarioResult result) =>
        from sample in result.Samples
        let stalls = sample.Runs.SelectMany(StallSymptoms.OfCollection).ToArray()
        where stalls.Length > 0
        let isOpen = stalls.Any(stall => stall.Stall.IsOpen)
        let one = HaltFindings.OfStalls(sample, stalls, isOpen ? "to-the-end" : "resumed")
        let starts = stalls.GroupBy(stall => stall.Run.Key).Select(run => run.Min(stall =>
            (stall.Stall.From?.TotalSeconds ?? stall.Run[CollectionWatch.Start.Name]) * (stall.Run.Clock?.Factor ?? 1)))
        select one with
        {
            Evidence = one.Evidence with
            {
                Metric = CollectionWatch.Longest.Name,
                FirstSeconds = starts.Min(),
                LastSeconds = starts.Max(),
            },
            Detail = HaltFindings.For(one) + (isOpen ? ", and still at the end" : ""),
        };

    /// <summary>Finds the sets that cannot hold the target view time, or do not return to their schedule.</summary>
    /// <remarks>Near a set's limit only some runs drift, and short runs give no estimate.</remarks>
    public static IEnumerable<Occurrence> OffSchedule(ScenarioResult result) =>
        from found in SymptomFindings.In(result, SymptomKind.OffSchedule)
        let drift = ScheduleDrift.Of(found.Sample.Runs)
        where drift is not null || !found.Symptom.IsConsequence
        select drift is { } mean ? Drifting(found.Sample, mean) : Unrecovered(found.Sample, found.Symptom);

    /// <summary>Whether most runs drift in the direction of their pooled drift.</summary>
    public static bool IsTypical(double drift, IReadOnlyList<Measurement> runs) =>
        2 * runs.Count(run => run[ScheduleDrift.Drift.Name] * drift > 0) > runs.Count;

    private static Occurrence Drifting(ScopedRuns sample, double mean)
    {
        (bool isTypical, string side) = (IsTypical(mean, sample.Runs), mean < 0 ? "early" : "late");
        int runs = sample.Runs.Count(Harm.OffSchedule.IsIn);
        return new Occurrence(sample.Scope, new FindingEvidence(runs, sample.Runs.Count)
        {
            Cause = side,
            Metric = ScheduleDrift.Drift.Name,
            Value = isTypical ? mean : null,
        })
        {
            Detail = !isTypical ? $"epochs may end {side}; longer runs would tell"
                : $"at this rate, epochs end {Digits.Percent(Math.Abs(mean))} {side}: "
                    + $"{HaltFindings.Length(Math.Abs(mean) * WeekSeconds)} in a week",
        };
    }

    private static Occurrence Unrecovered(ScopedRuns sample, SharedSymptom symptom)
    {
        (Occurrence one, double error) = (SymptomFindings.Of(sample, symptom), symptom.Worst.Size!.Value.Value);
        string side = error < 0 ? "early" : "late";
        return one with
        {
            Evidence = one.Evidence with { Cause = side, Value = error },
            Detail = $"the run ends {Digits.Percent(Math.Abs(error))} {side}, and has not recovered",
        };
    }
}
