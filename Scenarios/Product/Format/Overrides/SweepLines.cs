using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Lets a bound name a line of a sweep under <c>set</c> or <c>than</c>, and so apply at each level. A line is the
/// series of sets that one listed set yields, such as <c>base</c> for <c>base+1s</c> and <c>base+2s</c>.
/// </summary>
internal sealed class SweepLines
{
    private const string SetKey = "set", ThanKey = "than";

    private readonly Point[] points;

    /// <summary>Drops each line that has no name or is named like a set, since such a name refers to the set.</summary>
    private SweepLines(IEnumerable<Point> allPoints, IEnumerable<string> sets)
    {
        HashSet<string> setNames = new(sets.Append(""));
        points = [.. allPoints.Where(point => !setNames.Contains(point.Line)).Distinct()];
    }

    public IEnumerable<string> Names => points.Select(point => point.Line).Distinct();

    public static SweepLines Of(IReadOnlyList<WrittenSet> sets) =>
        new(sets.SelectMany(PointsOf), sets.Select(set => set.Name));

    public static SweepLines Of(IReadOnlyList<StudyArm> arms) => new(
        arms.Where(arm => arm.Factors.Count > 0)
            .Select(arm => new Point(arm.Set, arm.Series, string.Join('\n', arm.Factors.Select(level => level.Text)))),
        arms.Select(arm => arm.Set));

    /// <summary>A bound with the sets that it judges, if it names a line.</summary>
    /// <exception cref="ScenarioException">It would judge none.</exception>
    public WrittenBound WithPairs(WrittenBound bound)
    {
        if (FindPairs(bound.Set, bound.Than) is not { } pairs) return bound;
        if (pairs is [])
            throw bound.ThanAt!.Value.Error($"no other set is compared with '{bound.Than}' at a level of the sweep; "
                + "name another under 'set' or 'than'");
        return bound with { ReferenceBySet = pairs.ToDictionary() };
    }

    /// <summary>
    /// Replaces each bound that names a line by one entry per set, for a file that no longer has the sweep.
    /// </summary>
    public static YamlMapping ExpandBoundsPerSet(YamlMapping keys, Scenario scenario)
    {
        SweepLines lines = scenario.IsArmStudy ? Of(scenario.Arms)
            : Of(scenario.Sets.Select(set => set.Written).OfType<WrittenSet>().ToArray());
        foreach (string key in (string[])["expect", "limits"])
        {
            if (keys.Find(key) is { } list && lines.points.Length > 0)
                keys = keys.With(key, list.ItemsOrSelf.OfType<YamlMapping>().SelectMany(lines.ExpandBoundsPerSet));
        }

        return keys;
    }

    private IEnumerable<YamlMapping> ExpandBoundsPerSet(YamlMapping entry)
    {
        return FindPairs(NameUnder(SetKey), NameUnder(ThanKey))
            ?.Select(pair => entry.With(SetKey, pair.Set).With(ThanKey, pair.Than)) ?? [entry];

        string? NameUnder(string key) =>
            entry.Find(key) is YamlScalar name ? Scalars.CanonicalSetName(name.Text) : null;
    }

    /// <summary>Each judged set with its reference; null unless one of the names is a line.</summary>
    private (string Set, string? Than)[]? FindPairs(string? set, string? than)
    {
        var referenceByLevel = PointsOn(than).ToDictionary(point => point.Level, point => point.Set);
        string[] setsOnLine = [.. PointsOn(set).Select(point => point.Set)];
        if (referenceByLevel.Count == 0)
            return setsOnLine is [] ? null : [.. setsOnLine.Where(name => name != than).Select(name => (name, than))];
        return
        [
            .. from point in points
               where set is null || setsOnLine.Append(set).Contains(point.Set)
               let reference = referenceByLevel.GetValueOrDefault(point.Level)
               where reference is not null && point.Set != reference
               select (point.Set, reference),
        ];
    }

    private IEnumerable<Point> PointsOn(string? line) => points.Where(point => point.Line == line);

    /// <summary>
    /// The lines that a swept set lies on. One joins the sets swept from the same listed set. If the sweep varies both
    /// choices and other factors, another joins the sets with the same choices.
    /// </summary>
    private static IEnumerable<Point> PointsOf(WrittenSet set)
    {
        if (set.Levels.Count == 0) yield break;
        yield return new Point(set.Name, set.Series ?? "", SweepFormat.NameOf(set.Levels));

        var levelsByIsChoice = set.Levels.ToLookup(level => SweepFactors.LevelOf(level).Kind is FactorKind.Choice);
        if (levelsByIsChoice.Count < 2) yield break;
        string line = (set.Series is null ? "" : $"{set.Series}+") + SweepFormat.NameOf(levelsByIsChoice[true]);
        yield return new Point(set.Name, line, SweepFormat.NameOf(levelsByIsChoice[false]));
    }

    /// <summary>A set's place in a sweep: the line that it lies on, and its level there.</summary>
    private sealed record Point(string Set, string Line, string Level);
}
