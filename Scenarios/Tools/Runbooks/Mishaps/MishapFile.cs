using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The scenario file with the mishaps that were tried, and the node lists beside it.</summary>
/// <param name="command">The command line, for the file's header.</param>
internal sealed class MishapFile(string path, string command)
{
    public const string ScaledList = "scaled", JoinerList = "joiner";

    public string Location => path;

    public IEnumerable<string> Paths => [path, PathOfList(ScaledList), PathOfList(JoinerList)];

    /// <summary>Plans a scenario as if the file had it.</summary>
    public ScenarioFile Parse(YamlMapping scenario) => ScenarioFile.Of(new SourceFiles(path, TextOf([scenario])));

    public ScenarioFile Write(IEnumerable<YamlMapping> scenarios)
    {
        NewFile.ReplaceText(path, TextOf(scenarios));
        return ScenarioFile.Load(path);
    }

    /// <summary>Writes a node list, and returns the value of <c>nodes</c> that reads it.</summary>
    public YamlScalar WriteNodes(string list, IEnumerable<NodeSpec> nodes, IReadOnlyList<string> regions)
    {
        NewFile.ReplaceText(PathOfList(list), string.Concat(nodes.Select(RowOf).Prepend(NodeListHeader)));
        return Yaml.Quoted(Path.GetFileName(PathOfList(list)));

        string RowOf(NodeSpec node) =>
            FormattableString.Invariant($"{Quote.Csv(node.Name)},{NodesFormat.NameOf(node.Role)},{node.Weight},")
            + $"{Quote.Csv(regions[node.Region])},{Quote.Csv(node.Operator)}\n";
    }

    private static string NodeListHeader => "id,role,weight,region,operator\n";

    private string PathOfList(string list) => $"{Path.ChangeExtension(path, null)}-{list}.csv";

    private string TextOf(IEnumerable<YamlMapping> scenarios) => BlockText.FormatGeneratedFile(command,
        RunbookScenario.HeaderAdvice, scenarios, "protocol", "upgrade", "images", "rollouts", "conditions",
        "conditions[]");
}
