using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Names the sets and metrics of one Answer, and remembers which sets it has named.</summary>
/// <param name="isMarked">False if an earlier line has said which sets flow-go lacks.</param>
internal sealed class DisplayNames(ScenarioResult result, bool isMarked = true)
{
    private readonly HashSet<string> named = [];

    private LevelNames Levels => field ??= new(result);

    /// <summary>Whether a sweep's factor is still to be named. After that, levels are called by their values.</summary>
    public bool LacksKey { get; set; }

    /// <summary>A set. The first mention says if flow-go lacks it.</summary>
    public string Set(string set) =>
        Name(set) + (isMarked && named.Add(set) && !result.IsInFlowGo(set) ? ArmLabels.NotInFlowGo : "");

    public string Sets(IEnumerable<string> sets) => OverrideText.Named(result.Sets.Intersect(sets).Union(sets), Set);

    /// <summary>Every one of some neighbouring sets. The levels of a sweep are named by their ends.</summary>
    public string Span(string[] sets) => sets is [var first, _, .., var last] && Levels.LevelOf(first) is not null
        && result.Sets.SkipWhile(set => set != first).Take(sets.Length).SequenceEqual(sets)
            ? $"{Set(first)} to {Set(last)}"
            : Strings.Capped(sets.Select(Set), "and");

    /// <summary>Where something happened, after a space: with which sets, or at which levels of a sweep.</summary>
    public string With(string[] sets)
    {
        if (Levels.Where(sets, LacksKey) is not { } levels)
            return sets.Length == result.Sets.Count ? " with every set" : $" with {Sets(sets)}";
        LacksKey = false;
        // The name of a line has its mark, but a phrase on all lines names none.
        if (!Levels.AreAllAlike(sets)) named.UnionWith(sets);
        return levels;
    }

    /// <summary>A sentence on the sets that flow-go lacks, and that no line has named; null for none.</summary>
    public string? Unmarked() =>
        result.Sets.Where(set => !named.Contains(set) && !result.IsInFlowGo(set)).ToArray() is [_, ..] sets
        && result.Sets.Count > 1
            ? $"Not in flow-go: {OverrideText.Named(sets.Select(set => SweepLabels.InFull(result, set)))}."
            : null;

    public string Metric(string metric)
    {
        MetricFormatter names = new(result.Labelled(ExposureValues.ForDisplay(result, metric)), []);
        return (metric == ScheduleDrift.Drift.Name ? "" : names.Absolute) + names.DisplayName;
    }

    private string Name(string set)
    {
        if (Levels.LevelOf(set) is not { } level) return Levels.NameCell(set) ?? SweepLabels.InFull(result, set);
        if (!LacksKey) return SweepLabels.Brief(level);
        LacksKey = false;
        return Levels.WithKey(level);
    }
}
