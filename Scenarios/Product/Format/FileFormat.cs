using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>What the number behind <c>format</c> promises: how a file is judged, and what its reports look like.
/// </summary>
/// <remarks>All that differs between the formats stands here, but for names: <see cref="OldNames"/>.</remarks>
/// <param name="Number">The number.</param>
public sealed record FileFormat(int Number)
{
    /// <summary>A chain that stops is an answer, unless the file says otherwise.</summary>
    public required bool MayHalt { get; init; }

    /// <summary>Of what the end of a run cut short, 'expect' takes the figure as it was then. Otherwise it must hold
    /// whatever would have come.</summary>
    public required bool TakesUnfinished { get; init; }

    /// <summary>A run that is over before its time, or before a fault, is a note and no miss.</summary>
    public required bool MayEndEarly { get; init; }

    /// <summary>An expectation on a metric that no run can have is missed, where it is a mistake otherwise.</summary>
    public required bool MayExpectAnything { get; init; }

    /// <summary>Figures are drawn without being asked for.</summary>
    public required bool HasFigures { get; init; }

    /// <summary>The CSV files of a scenario.</summary>
    public required Func<Scenario, CsvFiles> CsvFiles { get; init; }

    /// <summary>All that can be read, oldest first.</summary>
    public static readonly IReadOnlyList<FileFormat> All =
    [
        new(1)
        {
            MayHalt = true,
            TakesUnfinished = true,
            MayEndEarly = true,
            MayExpectAnything = true,
            HasFigures = true,
            CsvFiles = scenario => new FirstCsvFiles([.. scenario.Nodes.Select(node => node.Name)],
                [
                    .. scenario.Sets.Select(set => set.Upgrade).Prepend(scenario.Upgrade).OfType<WrittenUpgrade>()
                        .Take(1).SelectMany(upgrade => upgrade.Images).Select(image => image.Name),
                ]),
        },
        new(2)
        {
            MayHalt = false,
            TakesUnfinished = false,
            MayEndEarly = false,
            MayExpectAnything = false,
            HasFigures = false,
            CsvFiles = _ => Analysis.Report.CsvFiles.Today,
        },
    ];

    /// <summary>The format that a file says it has.</summary>
    /// <remarks>Before anything else of it is read: a newer file may have keys that would seem to be slips.</remarks>
    /// <exception cref="ScenarioException">It is written for another version of FlowSim.</exception>
    public static FileFormat Of(YamlNode file)
    {
        if ((file as YamlMapping)?.Find("format") is not YamlScalar { Text: var text } at
            || !decimal.TryParse(text, NumberStyles.Number, CultureInfo.InvariantCulture, out decimal number))
            return All[^1];
        if (number > All.Count)
            throw at.At.Error($"this file has format {text}, but this version of FlowSim reads formats 1 to "
                + $"{All[^1].Number}; update FlowSim, and leave the file as it is");
        return All.FirstOrDefault(format => format.Number == number, All[^1]);
    }
}

/// <summary>Reads a file of format 1 as if it had today's names; in a file of format 2 an old name is a mistake.
/// </summary>
public static class OldNames
{
    /// <summary>The whole file under today's names.</summary>
    /// <exception cref="ScenarioException">A file of format 2 has an old name.</exception>
    public static YamlNode Replaced(YamlNode file) => new Walk(FileFormat.Of(file).Number == 1).Of(file);

    /// <summary>Looks only where names of FlowSim stand, as a set or a case may be called <c>rj2</c> by its user.
    /// </summary>
    private sealed class Walk(bool isOld)
    {
        /// <summary>Aliases make one node stand in many places; it is looked at once.</summary>
        private readonly Dictionary<YamlNode, YamlNode> done = new(ReferenceEqualityComparer.Instance);

        public YamlNode Of(YamlNode node)
        {
            if (node is YamlScalar) return node;
            if (!done.TryGetValue(node, out YamlNode? now)) done.Add(node, now = Inside(node));
            return now;
        }

        private YamlNode Inside(YamlNode node) => node switch
        {
            YamlList list => list with { Items = [.. list.Items.Select(Of)] },
            YamlMapping mapping => mapping with { Entries = [.. mapping.Entries.Select(Entry)] },
            _ => node,
        };

        private YamlEntry Entry(YamlEntry entry) => (entry.Key.Text, entry.Value) switch
        {
            ("metric", YamlScalar name) => entry with { Value = Named(name, FirstNames.MetricNow) },
            ("class", YamlScalar name) => entry with { Value = Named(name, FirstNames.ClassNow) },
            ("margins", YamlMapping margins) => entry with
            {
                Value = margins with
                {
                    Entries = [.. margins.Entries.Select(one => one with
                    {
                        Key = Named(one.Key, FirstNames.MetricNow),
                    })],
                },
            },
            _ => entry with { Value = Of(entry.Value) },
        };

        private YamlScalar Named(YamlScalar name, Func<string, string?> now)
        {
            if (now(name.Text) is not { } today) return name;
            return isOld
                ? name with { Text = today }
                : throw name.At.Error($"'{name.Text}' is the name in format 1; write '{today}'");
        }
    }
}
