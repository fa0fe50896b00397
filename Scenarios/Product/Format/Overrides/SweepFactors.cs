using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// Combines the cells of a <c>sweep</c> with a scenario's sets, and describes their levels for reports. A factor is a
/// swept input, a level is one of its values, and a cell has one level of each factor.
/// </summary>
internal static class SweepFactors
{
    /// <summary>Whether every set of a scenario runs at every cell. Otherwise each cell is a further set.</summary>
    public static bool AreCrossed(YamlMapping scenario) => MustCross(scenario)
        || (scenario.Find(SweepFormat.EachSet.Key) is { } word
            && Scalars.Truth.Accepts(word) && Scalars.Truth.Read(word));

    /// <summary>Whether crossing is implied: in an upgrade study, and by a sweep of the network, faults or list
    /// entries.</summary>
    public static bool MustCross(YamlMapping scenario) =>
        scenario.Find(StudyFormat.Key.Key) is not null || FactorsIn(scenario).Any(factor => factor.Input.IsExternal);

    /// <summary>The known inputs that a scenario sweeps.</summary>
    public static IEnumerable<(YamlEntry Entry, InputPath Input)> FactorsIn(YamlMapping scenario) =>
        from entry in (scenario.Find(SweepFormat.Sweep.Key) as YamlMapping)?.Entries ?? []
        let name = InputList.CanonicalName(entry.Key.Text)
        where name is not null
        select (entry, InputList.FindByName(name)!);

    /// <summary>
    /// Combines every parameter set with every sweep cell. Cells are sorted by their first factor if it is numeric.
    /// </summary>
    /// <exception cref="ScenarioException">A set has a key that the sweep would replace.</exception>
    public static WrittenSet[] CrossSetsWithCells(IReadOnlyList<WrittenSet> sets, IReadOnlyList<WrittenSet> cells)
    {
        if (cells.Count == 0) return [.. sets];
        if (cells.All(cell => LevelOf(cell.Levels[0]).Value is not null))
            cells = [.. cells.OrderBy(cell => SortKey(LevelOf(cell.Levels[0])))];
        return sets.Count == 0 ? [.. cells]
            : [.. from set in sets from cell in cells select SetAtCell(set, cell, "sweep")];

        // Reports measure changes from the first level, so the mildest one comes first.
        static double? SortKey(FactorLevel level) =>
            level is { IsExternal: true, IsHigherMilder: true } ? -level.Value : level.Value;
    }

    /// <summary>A set's levels, after the listed set that it comes from; empty outside a sweep.</summary>
    public static FactorLevel[] LevelsOf(ParameterSet set) =>
    [
        .. set.Written?.Series is { } series ? [FactorLevel.OfSeries(series)] : (FactorLevel[])[],
        .. set.SweptLevels.Select(LevelOf),
    ];

    /// <summary>The parts of each generated set's name, such as <c>hcu</c> and <c>backup-age=6m</c>.</summary>
    public static ILookup<string, string> NamePartsIn(Scenario scenario)
    {
        IEnumerable<(string Name, IReadOnlyList<string> Parts)> sets = scenario.ReportedArms is []
            ? scenario.Sets.Select(set => (set.Name, PartsOf(set)))
            : scenario.ReportedArms.Select(arm => (arm.Set, arm.NameParts));
        return sets.SelectMany(set => set.Parts, (set, part) => (set.Name, part))
            .ToLookup(entry => entry.Name, entry => entry.part);

        static IReadOnlyList<string> PartsOf(ParameterSet set) =>
            set.Cell is [] ? SweepFormat.NameParts(set.Name, [set.Written?.Series], set.SweptLevels) : set.Cell;
    }

    public static FactorLevel LevelOf(YamlEntry level)
    {
        InputPath input = InputList.FindByName(level.Key.Text)!;
        InputNumber? written = InputNumber.Of(level.Value);
        // Only external inputs get a size or bandwidth as a number. For the others it stays text, as in the tables of
        // earlier releases.
        double? number = input.IsExternal ? written?.InBaseUnit : null;
        return new FactorLevel(level.Key.Text, FlowText.Format(level.Value), number ?? NumberOf(level.Value))
        {
            Label = input.Label,
            IsPercent = written?.Unit is "%",
            // An age may also be a range.
            IsDuration = written?.IsDuration ?? RestoreFormat.Ages.Accepts(level.Value),
            Number = written?.InBaseUnit ?? NumberOf(level.Value),
            Kind = KindOf(input),
            IsExternal = input.IsExternal,
            IsHigherMilder = input.IsHigherValueMilder,
        };
    }

    /// <summary>A plain number, or a duration in seconds; null for any other value.</summary>
    public static double? NumberOf(YamlNode value)
    {
        ScalarShape<double> anyNumber = Scalars.Real(double.MinValue, double.MaxValue);
        if (anyNumber.Accepts(value)) return anyNumber.Read(value);
        if (!RestoreFormat.Ages.Accepts(value)) return null;
        (SimDuration from, SimDuration to) = RestoreFormat.Ages.Read(value);
        return from == to ? from.TotalSeconds : null;
    }

    /// <summary>A set at the levels of a cell.</summary>
    /// <param name="sourceKey">The scenario key that gives the levels, <c>sweep</c> or <c>map</c>, for
    /// messages.</param>
    public static WrittenSet SetAtCell(WrittenSet set, WrittenSet cell, string sourceKey)
    {
        foreach (string factor in cell.Levels.Select(level => level.Key.Text))
        {
            InputPath input = InputList.FindByName(factor)!;
            YamlEntry? edit = OverrideLayer.EntryEdits(set.Environment).Entries
                .FirstOrDefault(entry => input.Overlaps(InputList.FindByName(entry.Key.Text)!));
            if ((input.FixedIn(set.Keys) ?? edit?.Value) is { } node)
                throw node.At
                    .Error($"set '{set.Name}' fixes '{factor}', which '{sourceKey}' varies in every set; remove "
                    + "it from one of them");
        }

        return set.OverriddenBy(cell.Keys) with
        {
            Series = set.Name,
            Name = $"{set.Name}+{cell.Name}",
            WrittenName = cell.WrittenName with { Text = $"{set.Name}+{cell.Name}" },
            Levels = cell.Levels,
        };
    }

    private static FactorKind KindOf(InputPath input)
    {
        // How many nodes take a live change or a rollout is a choice, but its sweep is drawn as a curve.
        if (input.IsEnvironment || input.Entry is { IsSelectorSize: true }) return FactorKind.Environment;
        return input.NodeCountKey is null ? FactorKind.Choice : FactorKind.Size;
    }
}
