using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios;

/// <summary>Reads a scenario file of format 1 as one of format 2. Its nodes keep their positions, for errors.</summary>
internal static class ScenarioMigration
{
    private const int FirstFormat = 1, CurrentFormat = 2;

    /// <summary>The format that a file declares.</summary>
    /// <remarks>Call this first: a newer file's keys would otherwise be reported as typos.</remarks>
    /// <exception cref="ScenarioException">The file needs a newer FlowSim.</exception>
    public static int FormatOf(YamlNode file)
    {
        if ((file as YamlMapping)?.Find("format") is not YamlScalar { Text: var text } formatValue
            || !decimal.TryParse(text, NumberStyles.Number, CultureInfo.InvariantCulture, out decimal number))
            return CurrentFormat;
        if (number > CurrentFormat)
            throw formatValue.At
                .Error($"this file has format {text}, but this version of FlowSim reads formats {FirstFormat} to "
                + $"{CurrentFormat}; update FlowSim, and leave the file as it is");
        return number == FirstFormat ? FirstFormat : CurrentFormat;
    }

    /// <summary>The file with today's names.</summary>
    public static YamlNode Migrate(YamlNode file) =>
        FormatOf(file) is FirstFormat ? new Renamer(isFirstFormat: true).Migrate(file) : file;

    /// <summary>The file with today's names. In a file of today's format, an old name is an error that gives the new
    /// one.</summary>
    public static YamlNode MigrateOrThrow(YamlNode file) => new Renamer(FormatOf(file) is FirstFormat).Migrate(file);

    /// <summary>Format 1 accepted an expectation on a metric that the runs cannot measure. Such a file must still open,
    /// so the expectation is unknown, which fails.</summary>
    public static bool MayExpectUnmeasuredMetrics(Scenario scenario) => scenario.Format is FirstFormat;

    /// <summary>
    /// Walks the YAML and replaces old names of metrics and of node-start classes. Other text stays, since a user may
    /// have given a parameter set one of those names, such as <c>rj2</c>.
    /// </summary>
    private sealed class Renamer(bool isFirstFormat)
    {
        /// <summary>Caches the renamed nodes, because YAML aliases share nodes.</summary>
        private readonly Dictionary<YamlNode, YamlNode> migrated = new(ReferenceEqualityComparer.Instance);

        public YamlNode Migrate(YamlNode node)
        {
            if (node is YamlScalar) return node;
            if (!migrated.TryGetValue(node, out YamlNode? result)) migrated.Add(node, result = MigrateChildren(node));
            return result;
        }

        private YamlNode MigrateChildren(YamlNode node) => node switch
        {
            YamlList list => list with { Items = [.. list.Items.Select(Migrate)] },
            YamlMapping mapping => mapping with { Entries = [.. mapping.Entries.Select(MigrateEntry)] },
            _ => node,
        };

        private YamlEntry MigrateEntry(YamlEntry entry) => (entry.Key.Text, entry.Value) switch
        {
            ("metric", YamlScalar name) => entry with { Value = Rename(name, FirstNames.CurrentMetricName) },
            ("class", YamlScalar name) => entry with { Value = Rename(name, FirstNames.CurrentClassName) },
            ("margins", YamlMapping margins) => entry with { Value = RenameMetricKeys(margins) },
            _ => entry with { Value = Migrate(entry.Value) },
        };

        private YamlMapping RenameMetricKeys(YamlMapping margins) => margins with
        {
            Entries =
                [.. margins.Entries.Select(row => row with { Key = Rename(row.Key, FirstNames.CurrentMetricName) })],
        };

        private YamlScalar Rename(YamlScalar name, Func<string, string?> findCurrentName)
        {
            if (findCurrentName(name.Text) is not { } currentName) return name;
            return isFirstFormat
                ? name with { Text = currentName }
                : throw name.At.Error($"'{name.Text}' is the name in format 1; write '{currentName}'");
        }
    }
}
