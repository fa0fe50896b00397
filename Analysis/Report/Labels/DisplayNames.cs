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

    /// <summary>A set's name. On its first mention, "(not in flow-go)" follows if that applies.</summary>
    public string Set(string set) =>
        Name(set) + (isMarked && named.Add(set) && !result.IsInFlowGo(set) ? ArmLabels.NotInFlowGo : "");

    /// <summary>The names of some sets, in the result's order.</summary>
    public string Sets(IEnumerable<string> sets) => OverrideText.Named(result.Sets.Intersect(sets).Union(sets), Set);

    /// <summary>Lists sets by name, or three or more consecutive levels of a sweep as <c>5% to 15%</c>.</summary>
    public string Span(string[] sets)
    {
        bool isRange = sets.Length >= 3 && Levels.LevelOf(sets[0]) is not null
            && result.Sets.SkipWhile(set => set != sets[0]).Take(sets.Length).SequenceEqual(sets);
        return isRange ? $"{Set(sets[0])} to {Set(sets[^1])}" : Strings.Capped(sets.Select(Set), "and");
    }

    /// <summary>Where something happened, after a space: with which sets, or at which levels of a sweep.</summary>
    public string With(string[] sets)
    {
        if (Levels.Where(sets, LacksKey) is not { } levels)
            return sets.Length == result.Sets.Count ? " with every set" : $" with {Sets(sets)}";
        LacksKey = false;
        // A phrase that names lines of the sweep has marked them as not in flow-go. One that holds for all names none.
        if (!Levels.AreAllAlike(sets)) named.UnionWith(sets);
        return levels;
    }

    /// <summary>A sentence on the sets that flow-go lacks, and that no line has named; null for none.</summary>
    public string? Unmarked()
    {
        string[] sets = [.. result.Sets.Where(set => !named.Contains(set) && !result.IsInFlowGo(set))];
        if (sets is [] || result.Sets.Count <= 1) return null;
        return $"Not in flow-go: {OverrideText.Named(sets.Select(set => SweepLabels.InFull(result, set)))}.";
    }

    /// <summary>A metric's name in a sentence, with the prefix of a metric that is compared by its absolute
    /// value.</summary>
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
