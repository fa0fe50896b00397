using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Names the sets and metrics of one Answer, and remembers which sets it has named.</summary>
/// <param name="marksNotInFlowGo">False if an earlier line has said which sets flow-go lacks.</param>
internal sealed class DisplayNames(ScenarioResult result, bool marksNotInFlowGo = true)
{
    /// <summary>Where something happened, sets are only counted if their names would fill over two lines.</summary>
    private const int MaxNamesLength = 180;

    private readonly HashSet<string> namedSets = [];

    private LevelNames Levels => field ??= new(result);

    /// <summary>Whether a sweep's factor is still to be named. After that, levels are called by their values.</summary>
    public bool MustNameFactor { get; set; }

    /// <summary>A set's name. On its first mention, "(not in flow-go)" follows if that applies.</summary>
    public string Set(string set) => NameWithoutMark(set) + MarkOnce(set);

    /// <summary>The names of some sets as the label of a line. A bare number says nothing without its factor.</summary>
    public string Label(string[] sets) =>
        sets is [var only] && Levels.LevelOf(only) is { } level && char.IsAsciiDigit(SweepLabels.Brief(level)[^1])
            ? Levels.NameWithFactor(level.ForDisplay with { Label = LevelNames.NameFactor(level) }) + MarkOnce(only)
            : List(sets, "and");

    /// <summary>The names of some sets, in the result's order.</summary>
    public string Sets(IEnumerable<string> sets) =>
        OverrideText.JoinAtMostFour(result.Sets.Intersect(sets).Union(sets), Set);

    /// <summary>Lists sets by name, or three or more consecutive levels of a sweep as <c>5% to 15%</c>.</summary>
    public string NameSpan(string[] sets)
    {
        // A set of a sweep with several lines has a long name.
        if (Levels.LevelOf(sets[0]) is null && Levels.NameLevels(sets, mustNameFactor: false) is not null)
            return Locate(sets).TrimStart();
        bool isRange = sets.Length >= 3 && Levels.LevelOf(sets[0]) is not null
            && result.Sets.SkipWhile(set => set != sets[0]).Take(sets.Length).SequenceEqual(sets);
        return isRange ? $"{Set(sets[0])} to {Set(sets[^1])}" : Label(sets);
    }

    /// <summary>Where something happened, after a space: with which sets, or at which levels of a sweep.</summary>
    public string Locate(string[] sets, string conjunction = "and")
    {
        if (Levels.NameLevels(sets, MustNameFactor) is not { } levels)
            return sets.Length == result.Sets.Count ? " with every set" : $" with {List(sets, conjunction)}";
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

    private string MarkOnce(string set) =>
        marksNotInFlowGo && namedSets.Add(set) && !result.IsInFlowGo(set) ? ArmLabels.NotInFlowGo : "";

    private string List(string[] sets, string conjunction) =>
        sets.Sum(set => SweepLabels.InFull(result, set).Length + ", ".Length) > MaxNamesLength ? Sets(sets)
            : Strings.Joined(result.Sets.Intersect(sets).Union(sets).Select(Set), conjunction);

    private string NameWithoutMark(string set)
    {
        if (result.RareCause?.Risks.FirstOrDefault(own => own.Set == set) is { } risk) return risk.Strategy;
        if (Levels.LevelOf(set) is not { } level) return Levels.NameCell(set) ?? SweepLabels.InFull(result, set);
        if (!MustNameFactor) return SweepLabels.Brief(level);
        MustNameFactor = false;
        return Levels.NameWithFactor(level);
    }
}
