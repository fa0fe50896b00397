using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Comparison;

/// <summary>Finds the errors on which a run's nodes exited again after a restart.</summary>
internal static class CrashLoops
{
    /// <summary>The crashes of all nodes on the errors that came back at any node.</summary>
    public static NodeCrashes[] FindAll(Measurement run) =>
        [.. (run.Health?.Crashes ?? []).GroupBy(crashes => crashes.Cause)
            .Where(cause => cause.Any(crashes => crashes.IsLoop)).SelectMany(cause => cause)];

    /// <summary>The most frequent cause in a run that has a crash loop.</summary>
    public static CrashCause MainCause(Measurement run) =>
        FindAll(run).GroupBy(crashes => crashes.Cause, crashes => crashes.Count).MaxBy(counts => counts.Sum())!.Key;

    /// <summary>A run's symptom; null without a crash loop.</summary>
    public static RunSymptom? SymptomOf(Measurement run)
    {
        NodeCrashes[] crashes = FindAll(run);
        if (crashes is []) return null;
        return new RunSymptom(SymptomKind.CrashLoop, run, crashes.Sum(nodeCrashes => nodeCrashes.Count))
        {
            Nodes = [.. crashes.Select(nodeCrashes => nodeCrashes.Node).Distinct()],
            IsConsequence = crashes.All(nodeCrashes => IsExplained(nodeCrashes.Cause)),
            FollowsDivergence = crashes.All(nodeCrashes => nodeCrashes.Cause is CrashCause.DivergedState),
        };

        // In epoch fallback mode, the epoch that a new node joins never begins.
        bool IsExplained(CrashCause cause) => cause is CrashCause.DivergedState
            || (cause is CrashCause.NotInSnapshot && run.Health?.FallbackSeconds is not null);
    }
}
