using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Says how far the rollouts got that wait for a node which does not return.</summary>
internal static class HeldRolloutText
{
    public static Claims Describe(ScenarioResult result) =>
        new(Topic.Divergence) { MayLead = false, Details = [.. Sentences(result)] };

    /// <summary>One for each rollout and fate.</summary>
    public static IEnumerable<string> Sentences(ScenarioResult result) =>
        from sample in result.Samples
        from run in sample.Runs
        from rollout in run.HeldRollouts
        group new Hold(sample.Scope.Set!, run, rollout) by rollout with { Restarted = 0 } into same
        select Sentence(result, [.. same]);

    private static string Sentence(ScenarioResult result, Hold[] same)
    {
        HeldRollout rollout = same[0].Rollout;
        string[] sets = [.. same.Select(one => one.Set).Distinct()];
        int runs = same.DistinctBy(one => one.Run.Key).Count();
        int all = sets.SelectMany(result.SamplesOf).Sum(sample => sample.Runs.Count);
        string whose = result.Sets.Count > 1 ? $" of {OverrideText.Named(sets)}" : "";
        string subject = result.Runs == 1 ? "The" : Invariant($"In {runs} of {Count(all, "run")}{whose}, the");
        string fate = rollout.IsOver ? "ended at a node that is stuck for good"
            : "waits for a node that falls further behind";
        (int least, int most) = (same.Min(one => one.Rollout.Restarted), same.Max(one => one.Rollout.Restarted));
        string reached = least == most ? Invariant($"{most}") : Invariant($"{least} to {most}");
        return $"{subject} rollout of {rollout.Image} reached {reached} of "
            + $"{Count(rollout.Planned, "node")}, and {fate}.";
    }

    private sealed record Hold(string Set, Measurement Run, HeldRollout Rollout);
}
