using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The scripts that are saved beside a runbook, and the commands that its steps send to a node.</summary>
/// <remarks>The admin commands are in flow-go's admin/commands, and the metrics in its module/metrics.</remarks>
internal static class NodeScripts
{
    public const string Check = "check-node.sh", Compare = "compare-result.sh", Watch = "watch-height.sh";

    /// <summary>The flag that turns a node's admin server on, for its own machine only.</summary>
    public const string AdminFlag = $"--admin-addr {AdminAddress}";

    public const string State = $"sh {Check} state http://{AdminAddress} {Metrics}";
    public const string Result = $"sh {Check} result http://{AdminAddress} RESULT";

    /// <summary>Saves the live settings. If that fails, those saved earlier remain.</summary>
    public const string Settings =
        $"sh {Check} settings http://{AdminAddress} > settings.new && mv settings.new settings.sh";

    public const string Passed = $"{Check} prints HEALTHY";
    public const string Untried = $"{Check} only reads. It was tested against mocks, and no real node has run it.";

    private const string AdminAddress = "localhost:9002", Metrics = "http://localhost:8080/metrics";

    /// <summary>The section that explains the script's answers.</summary>
    public static SheetPart Answers => new("What do the script's answers mean?", Untried)
    {
        Table =
        [
            ["Answer", "Meaning", "Unless your step says otherwise"],
            ["HEALTHY", "The node has caught up, and sealing is live. An execution node matches the seal", "Go on"],
            ["LAGGING", "The node or sealing is behind", "Repeat the check. Call if it does not improve"],
            ["DIVERGED", "The node's result differs from the seal", "Call at once"],
            ["STALLED", "Nothing is sealed. The node may have diverged after the last seal", "Call at once"],
            ["STUCK", "The node finalizes no block", "Call"],
            ["UNREACHABLE or UNKNOWN", "The node was not checked", "Correct the command, or call. Do not restart"],
        ],
    };

    /// <summary>The scripts that a runbook's steps call.</summary>
    public static string[] CalledBy(BriefOrder order) => order.Playbook is ByHeight ? [Check, Watch] : [Check];

    /// <summary>A script's text. It includes what it sources, so that operators can copy it alone.</summary>
    public static string TextOf(string name) => InputFile.BuiltIn("Briefing", name).Text.Replace(
        $". \"$(dirname \"$0\")/{Check}\"", InputFile.BuiltIn("Briefing", Check).Text.Split('\n', 2)[1]);

    public static string Watching(string arguments) => $"sh {Watch} {Metrics} {arguments}";

    /// <summary>The command that sets a stop at which the process stays up.</summary>
    public static string StopAt(string height) =>
        Admin("stop-at-height", $$"""{"height": {{height}}, "crash": false}""");

    public static string Admin(string command, string data) => $"curl {AdminAddress}/admin/run_command -H "
        + $$"""'Content-Type: application/json' -d '{"commandName": "{{command}}", "data": {{data}}}'""";
}
