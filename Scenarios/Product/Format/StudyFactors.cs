using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Crosses the cells of an upgrade study's <c>sweep</c> with its sets.</summary>
internal static class StudyFactors
{
    /// <summary>
    /// Combines every parameter set with every sweep cell. Cells are sorted by their first factor if it is numeric.
    /// </summary>
    /// <exception cref="ScenarioException">A set has a key that the sweep would replace.</exception>
    public static WrittenSet[] Crossed(IReadOnlyList<WrittenSet> sets, IReadOnlyList<WrittenSet> cells)
    {
        if (cells.Count == 0) return [.. sets];
        if (cells.All(cell => LevelOf(cell.Levels[0]).Value is not null))
            cells = [.. cells.OrderBy(cell => LevelOf(cell.Levels[0]).Value)];
        return sets.Count == 0 ? [.. cells] : [.. from set in sets from cell in cells select At(set, cell)];
    }

    public static FactorLevel LevelOf(YamlEntry level) =>
        new(level.Key.Text, FlowText.Of(level.Value), NumberOf(level.Value))
        { Label = InputPath.Called(level.Key.Text)!.Label };

    /// <inheritdoc cref="FactorLevel.Value"/>
    public static double? NumberOf(YamlNode value) =>
        Scalars.Real(double.MinValue, double.MaxValue) is var number && number.Takes(value) ? number.Read(value)
        : RestoreFormat.Ages.Takes(value) && RestoreFormat.Ages.Read(value) is var (from, to) && from == to
            ? from.TotalSeconds
        : null;

    private static WrittenSet At(WrittenSet set, WrittenSet cell)
    {
        foreach (string factor in cell.Levels.Select(level => level.Key.Text))
        {
            // A penalty does not conflict with another leader rule, which ignores it.
            InputPath input = InputPath.Called(factor)!;
            if ((input.IsRule ? input.WrittenIn(set.Parameters) : input.FixedIn(set.Parameters.With(set.Sections)))
                is { } own)
                throw own.At.Error($"set '{set.Name}' fixes '{factor}', which 'sweep' varies in every set; remove it "
                    + "from one of them");
        }

        return set.With(Overrides.Merged(set.Sections, cell.Sections)) with
        {
            Name = $"{set.Name}+{cell.Name}",
            NameAt = cell.NameAt with { Text = $"{set.Name}+{cell.Name}" },
            Parameters = Overrides.Merged(set.Parameters, cell.Parameters),
            Levels = cell.Levels,
        };
    }
}
