using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The assumptions on what the counts of symptoms leave out: planned pauses, and stalls that time compression
/// shortens or hides.</summary>
internal static class SymptomTopic
{
    public static AnswerContent Describe(ScenarioResult result) => new()
    {
        Assumptions = [("pause", NoteOnPlannedPauses(result)), ("time", DescribeUnderstatedStalls(result))],
    };

    /// <summary>Says how to measure the stalls that compression may shorten or hide, on the run that needs it most.
    /// </summary>
    private static string? DescribeUnderstatedStalls(ScenarioResult result)
    {
        var symptoms =
            result.Samples.SelectMany(scope => scope.Symptoms).SelectMany(symptom => symptom.ByRun).ToArray();
        Measurement[] candidates =
        [
            .. symptoms.Where(symptom => symptom.IsUnderstated).Select(symptom => symptom.Run)
                .OrderByDescending(run => run[WindowMetrics.FinalizationStall.Name]),
            .. LivenessRow.List(result).SelectMany(row => row.Runs)
                .Where(LivenessRow.MayHaveUnseenStall)
                .OrderByDescending(run => run[WindowMetrics.LateWeight.Name]),
            .. symptoms
                // The stalls of the four stages, which are adjacent in the enum.
                .Where(symptom => symptom.Kind is >= SymptomKind.FinalizationStall and <= SymptomKind.CollectionStall)
                .Select(symptom => symptom.Run).Where(RealLengths.MayHideBackOff),
        ];
        // Prefer a run that does not just wait for a late quorum, as that wait has its real length already.
        Measurement? example =
            candidates.OrderBy(run => run.Health is not null && LivenessValues.AwaitsLateQuorum(run)).FirstOrDefault();
        if (example is not { Key: var key }) return null;
        const string Caveat =
            "Compression understates timeout back-off and overlapping downtimes, so real stalls may be much longer.";
        return !result.IsArmStudy ? Caveat
            : $"{Caveat} To measure them, write 'time-compression: 1' under 'upgrade-study'. That is slow, so run it "
                + $"with --scenario {Quote.Argument(key.Scenario)} --set {Quote.Argument(key.Set)} "
                + FormattableString.Invariant($"--seed {key.Seed}");
    }

    /// <summary>Null without a planned pause of over a minute.</summary>
    private static string? NoteOnPlannedPauses(ScenarioResult result) =>
        result.Samples.SelectMany(sample => sample.Runs).All(run => Symptoms.PlannedPause(run) is null) ? null
            : "A planned pause counts as no symptom.";
}
