using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Lists as facts what became of nodes that were offline, restored, late or new, such as that they caught up.
/// A <see cref="FateText"/> is a group of nodes with the same kind of event and the same ending.</summary>
internal static class FateFacts
{
    /// <summary>Times to catch up are alike within this factor, as they vary much with when a node asks for
    /// blocks.</summary>
    private const double CatchUpFactor = 2;

    /// <summary>With more distinct endings of one kind of event, chance decides among them, so only the worst is
    /// reported.</summary>
    private const int MaxEndings = 2;

    /// <summary>The fates in each set and condition, the most severe first.</summary>
    public static IEnumerable<Fact> List(ScenarioResult result) =>
        from sample in result.Outcomes
        from nodes in SelectFates(sample)
        group (sample, nodes) by nodes.Key into same
        orderby same.Key descending
        let fatesByScope = same.ToDictionary(entry => entry.sample.Scope, entry => entry.nodes)
        from fact in Fact.AssignGrades(same.Select(entry => Describe(entry.sample, entry.nodes)), CatchUpFactor)
        let catchUp = fatesByScope[fact.Scope].LongestCatchUp
        select fact with { Size = catchUp is { } seconds ? FormattedValue.Duration(seconds) : null };

    /// <summary>The groups of nodes to report for one set and condition.</summary>
    private static IEnumerable<FateText> SelectFates(SampleOutcomes sample)
    {
        FateText[] allFates = FateText.Find(sample.Fates);
        foreach (FateText nodes in allFates.Where(fate => IsReported(fate, allFates) && !WouldMislead(fate, allFates)))
        {
            FateText[] ofKind =
                Array.FindAll(allFates, other => other.Key.Kind == nodes.Key.Kind && IsReported(other, allFates));
            if (ofKind.Length <= MaxEndings) yield return nodes;
            else if (nodes == ofKind[0]) yield return nodes.WithoutTimes();
        }
    }

    /// <summary>Whether a group is reported. Findings already cover stuck nodes, and those that diverged after random
    /// events. Nodes that a fault keeps offline are reported only beside some that returned, or it would seem that all
    /// did.</summary>
    private static bool IsReported(FateText nodes, FateText[] allFates) => nodes.Key switch
    {
        { Ending: FateEnding.Stuck } or { IsRandom: true, Ending: >= FateEnding.Repaired } => false,
        { Kind: FateKind.Offline, Ending: FateEnding.Offline, IsBack: false } =>
            !nodes.Key.IsRandom && allFates.Any(other => other.Key is { Kind: FateKind.Offline, IsBack: true }),
        _ => true,
    };

    /// <summary>Whether a group of random nodes that caught up would mislead, because others that fared worse are not
    /// reported.</summary>
    private static bool WouldMislead(FateText nodes, FateText[] allFates) =>
        nodes.Key is { IsRandom: true, Ending: FateEnding.CaughtUp }
        && allFates.Any(other => other.Key.Kind == nodes.Key.Kind && other.Key.IsRandom
            && !IsReported(other, allFates));

    private static Fact Describe(SampleOutcomes sample, FateText text)
    {
        bool hasCaughtUp = text.Key.Ending is FateEnding.CaughtUp;
        return new(sample.Scope, text.Topic, text.Clause())
        {
            IsFate = true,

            // This size serves only for grading. It has a floor, as shorter times do not differ in any way that
            // matters.
            Size = text.LongestCatchUp is { } seconds
                ? FormattedValue.Duration(Math.Max(seconds, Stall.ShortestReported.TotalSeconds / CatchUpFactor))
                : null,
            RunsPhrase =
                text.RunCount == sample.Runs ? "" : Invariant($" in {text.RunCount} of {sample.Runs} runs"),
            Metric = hasCaughtUp && text.LongestCatchUp is not null ? FateObserver.CatchUpTime.Name : null,
            IsRequested = !text.Key.IsRandom,
            IsQuickReturn = hasCaughtUp && text.Key.Kind is FateKind.Offline or FateKind.CutOff
                && text.LongestCatchUp < Stall.OutageSeconds && text.RunCount == sample.Runs,
        };
    }
}
