using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Names the sets and metrics of one Answer, and remembers which sets it has named.</summary>
/// <param name="marksNotInFlowGo">False if an earlier line has said which sets flow-go lacks.</param>
internal sealed class DisplayNames(ScenarioResult result, bool marksNotInFlowGo = true)
{
    private readonly HashSet<string> namedSets = [];

    private LevelNames Levels => field ??= new(result);

    /// <summary>Whether a sweep's factor is still to be named. After that, levels are called by their values.</summary>
    public bool MustNameFactor { get; set; }

    /// <summary>A set's name. On its first mention, "(not in flow-go)" follows if that applies.</summary>
    public string Set(string set) =>
        NameWithoutMark(set)
            + (marksNotInFlowGo && namedSets.Add(set) && !result.IsInFlowGo(set) ? ArmLabels.NotInFlowGo : "");

    /// <summary>The names of some sets, in the result's order.</summary>
    public string Sets(IEnumerable<string> sets) =>
        OverrideText.JoinAtMostFour(result.Sets.Intersect(sets).Union(sets), Set);

    /// <summary>Lists sets by name, or three or more consecutive levels of a sweep as <c>5% to 15%</c>.</summary>
    public string NameSpan(string[] sets)
    {
        bool isRange = sets.Length >= 3 && Levels.LevelOf(sets[0]) is not null
            && result.Sets.SkipWhile(set => set != sets[0]).Take(sets.Length).SequenceEqual(sets);
        return isRange ? $"{Set(sets[0])} to {Set(sets[^1])}" : Strings.Capped(sets.Select(Set), "and");
    }

    /// <summary>Where something happened, after a space: with which sets, or at which levels of a sweep.</summary>
    public string Locate(string[] sets)
    {
        if (Levels.NameLevels(sets, MustNameFactor) is not { } levels)
            return sets.Length == result.Sets.Count ? " with every set" : $" with {Sets(sets)}";
        MustNameFactor = false;
        // A phrase that names lines of the sweep has marked them as not in flow-go. One that holds for all names none.
        if (!Levels.AreSameOnEveryLine(sets)) namedSets.UnionWith(sets);
        return levels;
    }

    /// <summary>A sentence on the sets that flow-go lacks, and that no line has named; null for none.</summary>
    public string? DescribeUnmarkedSets()
    {
        string[] sets = [.. result.Sets.Where(set => !namedSets.Contains(set) && !result.IsInFlowGo(set))];
        if (sets is [] || result.Sets.Count <= 1) return null;
        return $"Not in flow-go: {OverrideText.JoinAtMostFour(sets.Select(set => SweepLabels.InFull(result, set)))}.";
    }

    /// <summary>A metric's name in a sentence, with the prefix of a metric that is compared by its absolute
    /// value.</summary>
    public string Metric(string metric)
    {
        MetricFormatter names = new(result.LabelledMetric(ExposureValues.ForDisplay(result, metric)), []);
        return (metric == ScheduleDrift.Drift.Name ? "" : names.AbsolutePrefix) + names.DisplayName;
    }

    private string NameWithoutMark(string set)
    {
        if (Levels.LevelOf(set) is not { } level) return Levels.NameCell(set) ?? SweepLabels.InFull(result, set);
        if (!MustNameFactor) return SweepLabels.Brief(level);
        MustNameFactor = false;
        return Levels.NameWithFactor(level);
    }
}
