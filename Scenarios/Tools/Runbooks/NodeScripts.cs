using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The scripts that are saved beside a runbook, and the commands that its steps send to a node. The main
/// script checks a node, and answers with a word such as HEALTHY, LAGGING or DIVERGED.</summary>
/// <remarks>The admin commands are in flow-go's admin/commands, and the metrics in its module/metrics.</remarks>
internal static class NodeScripts
{
    public const string CheckScript = "check-node.sh", CompareScript = "compare-result.sh", WatchScript =
        "watch-height.sh";

    /// <summary>The fixed page of checks and repairs.</summary>
    public const string RepairsPage = "repairs.md";

    /// <summary>The flag that turns a node's admin server on, for its own machine only.</summary>
    public const string AdminFlag = $"--admin-addr {AdminAddress}";

    public const string StateCommand = $"sh {CheckScript} state http://{AdminAddress} {MetricsUrl}";
    /// <summary>Saves the live settings. If that fails, those saved earlier remain.</summary>
    public const string SaveSettingsCommand =
        $"sh {CheckScript} settings http://{AdminAddress} > settings.new && mv settings.new settings.sh";

    /// <summary>The kind of node on which the coordinator checks the whole network. It is no verifier, whose answer
    /// also reflects its earlier chunks.</summary>
    public const string WitnessNode = "a node with --admin-addr that is no verification node";

    public const string UntriedNotice =
        $"{CheckScript} only reads. It was tested against mocks, and no real node has run it.";

    /// <summary>The caution at the top of every runbook.</summary>
    public const string Caution = "This runbook is a draft: rehearse it on a test network first. FlowSim's runbooks "
        + "have not been used on a real network.";

    private const string AdminAddress = "localhost:9002", MetricsUrl = "http://localhost:8080/metrics";

    /// <summary>The step that gets flow-go's tool for repairs.</summary>
    /// <remarks>See flow-go's cmd/Dockerfile, Makefile and .github/workflows/tools.yml.</remarks>
    /// <param name="versions">The versions whose tool is needed, as a phrase.</param>
    public static SheetStep FetchTool(string actor, string versions, string otherwise) => new("Fetch the tool", actor,
        $"Node images do not contain flow-go's 'util'. Get it for {versions}. On amd64, unpack "
            + "gs://flow-genesis-bootstrap/tools/TAG/util.tar, where TAG is the release's tag. If that is missing, or "
            + "on other processors, run 'make cmd/util/util' in the release's source. Put it on the PATH of the "
            + "machine that needs it.", "util --help",
        "A list of commands.", otherwise);

    public static string[] AllFiles => [CheckScript, CompareScript, WatchScript, RepairsPage];

    /// <summary>The files that operators need beside a plan's runbook.</summary>
    public static string[] FilesFor(TestedPlan plan) =>
        plan.Boundary is null ? [RepairsPage, CheckScript] : [RepairsPage, CheckScript, WatchScript];

    /// <summary>A script's text. It includes what it sources, so that operators can copy it alone.</summary>
    public static string TextOf(string name)
    {
        string sourceLine = $". \"$(dirname \"$0\")/{CheckScript}\"";
        string checkWithoutShebang = Read(CheckScript).Split('\n', 2)[1];
        return Read(name).Replace(sourceLine, checkWithoutShebang);

        static string Read(string file) => InputFile.BuiltIn("Runbooks", file, typeof(NodeScripts)).Text;
    }

    public static string WatchCommand(string arguments) => $"sh {WatchScript} {MetricsUrl} {arguments}";

    /// <summary>The command that sets a stop at which the process stays up.</summary>
    public static string StopAtCommand(string height) =>
        AdminCommand("stop-at-height", $$"""{"height": {{height}}, "crash": false}""");

    public static string AdminCommand(string command, string data) => $"curl {AdminAddress}/admin/run_command -H "
        + $$"""'Content-Type: application/json' -d '{"commandName": "{{command}}", "data": {{data}}}'""";
}
