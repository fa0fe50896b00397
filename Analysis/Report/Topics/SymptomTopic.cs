using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The notes on what the counts of symptoms leave out: planned pauses, and stalls that time compression
/// shortens or hides.</summary>
internal static class SymptomTopic
{
    public static AnswerContent Describe(ScenarioResult result) => new()
    {
        Details = [NoteOnPlannedPauses(result), DescribeUnderstatedStalls(result)],
    };

    /// <summary>Says how to measure the stalls that compression may shorten or hide, on the run that needs it most.
    /// </summary>
    private static string? DescribeUnderstatedStalls(ScenarioResult result)
    {
        if (result.RunWithUnderstatedStall is not { } key) return null;
        const string Caveat =
            "Compression understates timeout back-off and overlapping downtimes, so real stalls may be much longer.";
        return !result.IsArmStudy ? Caveat
            : $"{Caveat} To measure them, write 'time-compression: 1' under 'upgrade-study'. That is slow, so run it "
                + $"with --scenario {Quote.Argument(key.Scenario)} --set {Quote.Argument(key.Set)} "
                + FormattableString.Invariant($"--seed {key.Seed}");
    }

    /// <summary>Null without a planned pause of over a minute.</summary>
    private static string? NoteOnPlannedPauses(ScenarioResult result) =>
        result.Outcomes.SelectMany(sample => sample.Stalls)
            .Any(stalls => stalls.IsPlanned && stalls.Longest.Seconds > Stall.OutageSeconds)
            ? "A planned pause counts as no symptom."
            : null;
}
