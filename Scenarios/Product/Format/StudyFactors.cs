using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// The <c>sweep</c> of an upgrade study: maps factors to study keys, and crosses sweep cells with sets.
/// </summary>
internal static class StudyFactors
{
    /// <summary>Each sweep factor with the <c>upgrade-study</c> key that it sets.</summary>
    private static readonly (string Name, string Section, string Key)[] All =
    [
        ("backup-age", "restores", "backup-age"), ("chunks-affected", "change", "chunks-affected"),
        ("staged", "rollout", "staged"), ("over", "rollout", "over"), ("restarts-every", "restarts", "every"),
        ("restores-every", "restores", "every"),
    ];

    public static IEnumerable<string> Names => All.Select(factor => factor.Name);

    /// <summary>Converts sweep values to <c>upgrade-study</c> overrides; null if none sets a study key.</summary>
    public static YamlMapping? Override(IEnumerable<YamlEntry> levels)
    {
        YamlMapping? study = null;
        foreach ((YamlScalar name, YamlNode value) in levels)
        {
            if (PathOf(name.Text) is not ({ } section, { } key)) continue;
            study ??= new YamlMapping(name.At, []);
            if (key is "every" && Nearest.Same(FlowText.Of(value), ["none"]) is not null)
                study = study.With(section, value);
            else if ((study.Find(section) ?? new YamlMapping(value.At, [])) is YamlMapping keys)
                study = study.With(section, keys.With(key, value));
        }

        return study;
    }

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
        { Label = Analysis.Report.FactorLabels.Of(level.Key.Text) };

    /// <inheritdoc cref="FactorLevel.Value"/>
    public static double? NumberOf(YamlNode value) =>
        Scalars.Real(double.MinValue, double.MaxValue) is var number && number.Takes(value) ? number.Read(value)
        : RestoreFormat.Ages.Takes(value) && RestoreFormat.Ages.Read(value) is var (from, to) && from == to
            ? from.TotalSeconds
        : null;

    private static (string? Section, string? Key) PathOf(string factor) =>
        Array.Find(All, one => one.Name.Equals(factor, StringComparison.Ordinal)) is var (_, section, key)
            ? (section, key)
            : default;

    private static WrittenSet At(WrittenSet set, WrittenSet cell)
    {
        foreach (string factor in cell.Levels.Select(level => level.Key.Text))
        {
            if (Written(set, factor) is { } own)
                throw own.At.Error($"set '{set.Name}' fixes '{factor}', which 'sweep' varies in every set; remove it "
                    + "from one of them");
        }

        YamlNode? Both(Shape shape, YamlNode? lower, YamlNode? upper) =>
            (lower ?? upper) is null ? null : Layers.Merged(shape, set.NameAt.At, lower, upper);
        return set with
        {
            Name = $"{set.Name}+{cell.Name}",
            NameAt = cell.NameAt with { Text = $"{set.Name}+{cell.Name}" },
            Protocol = Both(ProtocolFormat.Section, set.Protocol, cell.Protocol),
            Parameters = (YamlMapping)Both(ParameterFormat.Section, set.Parameters, cell.Parameters)!,
            Study = Both(StudyFormat.Key.Shape, set.Study, cell.Study),
            Levels = cell.Levels,
        };
    }

    /// <summary>
    /// The value that a parameter set itself gives to a swept key. If the set turns off the key's whole section with
    /// <c>none</c>, returns that <c>none</c>.
    /// </summary>
    private static YamlNode? Written(WrittenSet set, string factor)
    {
        static YamlNode? Under(YamlNode? node, string key) => node is YamlMapping keys ? keys.Find(key) : node;
        return PathOf(factor) is ({ } section, { } key) ? Under(Under(set.Study, section), key)
            : set.Parameters.Find(factor) ?? Under(set.Parameters.Find(ParameterFormat.Constants.Key), factor)
                ?? RulesFormat.Find(set.Parameters, factor) ?? Under(set.Protocol, factor);
    }
}
