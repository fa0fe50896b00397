using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Output;

/// <summary>The reports of <c>check</c>. They cover several scenarios, and are outdated once one of those changes.
/// </summary>
internal static class CheckReports
{
    public const string Json = "check.json";

    /// <summary>JUnit XML, for test viewers.</summary>
    public const string Xml = "check.xml";

    /// <summary>The Markdown report, for a CI job summary.</summary>
    public const string Markdown = "check.md";

    public static readonly string[] All = [Json, Xml, Markdown];

    /// <summary>Lists the inputs of the checked scenarios, for <see cref="RecordedHash.Source"/>.</summary>
    public static string SourceOf(ScenarioFile file) => string.Join(',', file.Scenarios
        .Select(scenario => scenario.NameInFile).Distinct().Select(name => EntryOf(file, name)));

    /// <summary>Removes the reports if they checked other inputs of one of these scenarios.</summary>
    public static void RemoveOutdated(ReportPlace? place, ScenarioFile file, IEnumerable<string> names)
    {
        Lazy<Dictionary<string, string>> entries = new(() => names.ToDictionary(KeyOf, name => EntryOf(file, name)));
        foreach (string folder in place?.Folders ?? [])
        {
            OwnFiles.Delete(folder, All, isCurrent: source => source.Split(',')
                .All(entry => entries.Value.GetValueOrDefault(entry.Split('=')[0], entry) == entry));
        }
    }

    private static string KeyOf(string name) => Uri.EscapeDataString(name);

    private static string EntryOf(ScenarioFile file, string name) =>
        $"{KeyOf(name)}={ReportSources.HashInputs(file, name)}";
}
