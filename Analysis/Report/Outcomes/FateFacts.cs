using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>What became of the nodes that a file singles out, by group, in each set and condition.</summary>
internal static class FateFacts
{
    /// <summary>A node's time to catch up varies much with when it happens to ask for blocks.</summary>
    private const double Factor = 2;

    /// <summary>With more endings of one kind of event, chance decides among them. Only the gravest is then told.
    /// </summary>
    private const int MaxEndings = 2;

    /// <summary>The gravest first.</summary>
    public static IEnumerable<Fact> List(ScenarioResult result) =>
        from sample in result.Samples
        let all = FateText.Find(sample.Runs)
        from nodes in all
        where IsNews(nodes, all) && !Flatters(nodes, all)
        let ofKind = Array.FindAll(all, other => other.Key.Kind == nodes.Key.Kind && IsNews(other, all))
        where ofKind.Length <= MaxEndings || nodes == ofKind[0]
        group (sample, nodes: ofKind.Length <= MaxEndings ? nodes : nodes.WithoutTimes()) by nodes.Key into same
        orderby same.Key descending
        let groups = same.ToDictionary(entry => entry.sample.Scope, entry => entry.nodes)
        from fact in Fact.Graded(same.Select(entry => Describe(entry.sample, groups)), Factor)
        select fact with
        { Size = groups[fact.Scope].LongestCatchUp is { } seconds ? FormattedValue.Duration(seconds) : null };

    /// <summary>The longest time to catch up in a set's runs; null if none measured one.</summary>
    public static FormattedValue? ReadCatchUp(ScopedRuns sample)
    {
        FormattedValue[] each = [.. sample.Runs.Where(run => run.ForkedSince is null)
            .Select(run => run.Find(FateObserver.CatchUpTime.Name)).Where(time => time is not null)
            .Select(time => FormattedValue.Duration(time!.Value))];
        return each is [] ? null : FormattedValue.Largest(each);
    }

    /// <summary>The findings name stuck nodes, and count those that diverged after random events. That a fault outlasts
    /// the run is the file's own input, but beside nodes that came back, it would seem that all did.</summary>
    private static bool IsNews(FateText nodes, FateText[] all) => nodes.Key switch
    {
        { Ending: FateEnding.Stuck } or { IsRandom: true, Ending: >= FateEnding.Repaired } => false,
        { Kind: FateKind.Offline, Ending: FateEnding.Offline, IsBack: false } =>
            !nodes.Key.IsRandom && all.Any(other => other.Key is { Kind: FateKind.Offline, IsBack: true }),
        _ => true,
    };

    /// <summary>Nobody chose the nodes of random events, so those that caught up would pass for all of them.</summary>
    private static bool Flatters(FateText nodes, FateText[] all) =>
        nodes.Key is { IsRandom: true, Ending: FateEnding.CaughtUp }
        && all.Any(other => other.Key.Kind == nodes.Key.Kind && other.Key.IsRandom && !IsNews(other, all));

    private static Fact Describe(ScopedRuns sample, Dictionary<FindingScope, FateText> groups)
    {
        FateText text = groups[sample.Scope];
        bool hasCaughtUp = text.Key.Ending is FateEnding.CaughtUp;
        return new(sample.Scope, text.Topic, alike => FateText.Merge(alike.Select(fact => groups[fact.Scope])).Clause())
        {
            Most = " last",

            // Shorter times do not differ in any way that matters.
            Size = text.LongestCatchUp is { } seconds
                ? FormattedValue.Duration(Math.Max(seconds, Stall.ShortestReported.TotalSeconds / Factor))
                : null,
            Runs = text.Runs == sample.Runs.Count ? "" : Invariant($" in {text.Runs} of {sample.Runs.Count} runs"),
            Metric = hasCaughtUp && text.LongestCatchUp is not null ? FateObserver.CatchUpTime.Name : null,
            IsRequested = !text.Key.IsRandom,
            IsQuickReturn = hasCaughtUp && text.Key.Kind is FateKind.Offline or FateKind.CutOff
                && text.LongestCatchUp < RunStall.Minute && text.Runs == sample.Runs.Count,
        };
    }
}
