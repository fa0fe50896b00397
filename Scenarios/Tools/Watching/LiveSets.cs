using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Watching;

/// <summary>The parameter sets of a watched scenario. It adds the live page's sets to them, and keeps the baseline
/// that <c>run</c> has for the file.</summary>
internal sealed class LiveSets
{
    private const string SetsKey = "sets";

    private readonly Scenario scenario;
    private readonly bool isSweepCrossed;
    private readonly string baseline;

    /// <summary>The cells of a sweep that applies to every set, if its baseline is not the first cell; otherwise empty.
    /// Only a list of sets can keep such a baseline beside further sets, so each set is then written out at each cell.
    /// </summary>
    private readonly NamedSet[] cellsToList = [];

    /// <param name="keys">The scenario's YAML, with flags written as keys.</param>
    public LiveSets(Scenario scenario, YamlMapping keys)
    {
        this.scenario = scenario;
        (isSweepCrossed, baseline) = (SweepFactors.AreCrossed(keys), SweepRules.BaselineOf(scenario));
        // If the sweep applies to every set, do not offer the swept values as starting sets.
        OfFile = SetsIn(isSweepCrossed ? keys.With(SweepFormat.Sweep.Key, null) : keys);
        if (isSweepCrossed && baseline != scenario.Sets[0].Name) cellsToList = WithValidNames(SetsIn(keys));
    }

    /// <summary>The file's sets, the baseline first.</summary>
    public NamedSet[] OfFile { get; }

    /// <summary>The axis of the scenario's map that lists parameter sets; null for none.</summary>
    public string? MapAxis => scenario.Map?.Map switch
    {
        { X.IsSets: true } => "x",
        { Y.IsSets: true } => "y",
        _ => null,
    };

    /// <summary>Gives a scenario one set instead of its own.</summary>
    public static YamlMapping Replace(YamlMapping keys, NamedSet set) =>
        keys.With(SweepFormat.Sweep.Key, null).With(SetsKey, ToYaml([set]));

    /// <summary>The names of the sets whose own values an edit of their scenario changes.</summary>
    public static IEnumerable<string> ChangedBetween(YamlMapping before, YamlMapping after) =>
        from pair in ListedIn(before).Zip(ListedIn(after))
        where pair.First.CountDifferences(pair.Second) > 0
        select pair.First.Name;

    /// <summary>Appends sets to the scenario. The baseline stays first.</summary>
    public YamlMapping Append(YamlMapping keys, IReadOnlyList<NamedSet> added)
    {
        if (added.Count == 0) return keys;
        if (MapAxis is { } axis)
        {
            YamlNode? levels = ((YamlMapping)((YamlMapping)keys.Find("map")!).Find(axis)!).Find(SetsKey);
            keys = keys.Put(
                Yaml.List([.. LiveControl.Entries(levels), .. added.Select(set => Yaml.Word(set.Name))]),
                "map", axis, SetsKey);
        }

        if (LiveControl.Entries(keys.Find(SetsKey)) is { Count: > 0 } listed)
            return keys.With(SetsKey, Yaml.List([.. listed, .. added.Select(set => set.YamlWithName)]));
        if (isSweepCrossed && cellsToList is [])
            return keys.MapScalars(QualifyWithFirstSet).With(SetsKey, ToYaml([.. OfFile, .. added]));
        // Sets from `sweep` would come after those under `sets`. So list the swept sets there, ahead of the added ones.
        IEnumerable<NamedSet> sets = !isSweepCrossed ? OfFile.Concat(added)
            : cellsToList.Concat(
                from set in added
                from cell in cellsToList
                select new NamedSet(NameAt(cell, set.Name), Overrides.Merged(set.Keys, cell.Keys)));
        return SweepLines.ExpandBoundsPerSet(keys, scenario).With(SweepFormat.Sweep.Key, null)
            .With(SweepFormat.EachSet.Key, null).With(SetsKey, ToYaml(sets));
    }

    /// <summary>
    /// Finds a set by name in the scenario or a draft of it. With <c>map</c>, <c>grid</c> or a sweep of every set,
    /// returns its first cell (combination of factors); in an upgrade study, the first arm (compared alternative).
    /// </summary>
    public ParameterSet? Find(Scenario current, string set)
    {
        if (current.Grid is not null || current.IsArmStudy) return current.Sets[0];
        if (current.Map?.Map is { } map)
        {
            if (LevelOf(map.X) is not { } x || LevelOf(map.Y) is not { } y) return null;
            set = ScenarioMap.CellName(x, y);
        }
        else if (cellsToList is [var baselineCell, ..])
        {
            set = OfFile[0].HasName(set) ? baseline : NameAt(baselineCell, set);
        }
        else if (isSweepCrossed && current.SweptInputs.Any())
        {
            return current.Sets.FirstOrDefault(
                parameterSet => set == (parameterSet.Written!.Series ?? SetFormat.DefaultName));
        }

        return current.Sets.FirstOrDefault(parameterSet => parameterSet.Name == set);

        WrittenLevel? LevelOf(WrittenAxis axis) =>
            axis.Levels.FirstOrDefault(level => level.Set?.Text.Equals(set) ?? true);
    }

    /// <summary>The file's set from which a pin or candidate descends; for a set of the file, that set.</summary>
    /// <remarks>It is found by its keys, which survive a renaming, or else by its name. If the file has neither, the
    /// most similar set takes its place.</remarks>
    public NamedSet OriginOf(NamedSet set) => OfFile.Contains(set) ? set : OfFile
        .OrderByDescending(other => (other.KeysText == set.Origin?.KeysText, other.HasName(set.Origin?.Name)))
        .ThenBy(set.CountDifferences).First();

    private static string NameAt(NamedSet cell, string set) => Scalars.GeneratedName($"{set}+{cell.Name}");

    private static IEnumerable<NamedSet> ListedIn(YamlMapping keys) => LiveControl.Entries(keys.Find(SetsKey))
        .OfType<YamlMapping>().Select(set => new NamedSet(EnvironmentEdit.NameOf(set), set));

    private static YamlList ToYaml(IEnumerable<NamedSet> sets) =>
        Yaml.List(WithValidNames(sets).Select(set => set.YamlWithName));

    /// <summary>Renames the swept sets whose names are invalid under <c>sets</c>.</summary>
    private static NamedSet[] WithValidNames(IEnumerable<NamedSet> sets) => [.. sets.Select((set, i) =>
        Scalars.SetName.Accepts(Yaml.Word(set.Name)) ? set
            : set with { Name = FormattableString.Invariant($"swept-{i + 1}") })];

    private NamedSet[] SetsIn(YamlMapping keys) =>
    [
        .. ScenarioFormat.Section.Read(keys).Sets.OrderByDescending(set => set.Name == baseline)
            .Select(set => new NamedSet(set.Name, set.Parameters.With(set.Sections).With("flags", null))),
    ];

    /// <summary>
    /// Prefixes the first parameter set's name to the name of a study arm (compared alternative) under <c>expect</c> or
    /// <c>limits</c>. An upgrade study requires this form once it has <c>sets</c>.
    /// </summary>
    private string QualifyWithFirstSet(string path, string word)
    {
        if (path.Split('/') is not [_, "expect" or "expect[]" or "limits" or "limits[]", "set" or "than"]) return word;
        string first = OfFile[0].Name;
        if (!scenario.IsStudy) return scenario.SweptInputs.Any() ? $"{first}+{word}" : word;
        string set = StudyArms.FindSet(word, scenario.Arms);
        if (scenario.Arms is [{ Factors: [] }]) return first;
        if (scenario.Arms.FirstOrDefault(arm => arm.Set == set) is { } named) return $"{first}+{named.Label}";

        // The word names a line of the sweep, which has its strategy only if there are several.
        return SweepLines.Of(scenario.Arms).Names.Skip(1).Any() ? $"{first}+{word}" : first;
    }
}
