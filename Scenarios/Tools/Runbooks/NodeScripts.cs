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

    /// <summary>The flag that turns a node's admin server on, for its own machine only.</summary>
    public const string AdminFlag = $"--admin-addr {AdminAddress}";

    public const string StateCommand = $"sh {CheckScript} state http://{AdminAddress} {MetricsUrl}";
    public const string ResultCommand = $"sh {CheckScript} result http://{AdminAddress} RESULT";

    /// <summary>Saves the live settings. If that fails, those saved earlier remain.</summary>
    public const string SaveSettingsCommand =
        $"sh {CheckScript} settings http://{AdminAddress} > settings.new && mv settings.new settings.sh";

    /// <summary>The last argument of <see cref="StateCommand"/> for a node that neither votes nor verifies.</summary>
    public const string ChainOnly = "chain-only";

    /// <summary>What follows LAGGING if a consensus node has caught up, but does not vote.</summary>
    public const string NotVotingPhrase = "fails at its job";

    /// <summary>What follows LAGGING if a verifier is either busy or has rejected chunks. Its counters are the same in
    /// both cases, so only its log can tell.</summary>
    public const string UnapprovedPhrase = "has unapproved chunks";

    /// <summary>What a verifier logs if it does not approve a chunk.</summary>
    /// <remarks>See flow-go's engine/verification/verifier/engine.go. The first is a warning or an error, by the kind
    /// of fault. The second also covers a chunk that the node cannot execute, and is then logged at level info.
    /// </remarks>
    public const string FaultLines = "'chunk fault' or 'could not verify chunk'";

    /// <summary>The flag under which a log has all <see cref="FaultLines"/>. It is flow-go's default, but the units in
    /// its deploy/systemd-docker log only errors.</summary>
    public const string LogFlag = "--loglevel info";

    /// <summary>The kind of node on which the coordinator checks the whole network. It is no verifier, whose answer
    /// also reflects its earlier chunks.</summary>
    public const string WitnessNode = "a node with --admin-addr that is no verification node";

    public const string HealthyCondition = $"{CheckScript} prints HEALTHY";
    public const string UntriedNotice =
        $"{CheckScript} only reads. It was tested against mocks, and no real node has run it.";

    public const string FetchToolStep = "Fetch the tool";

    /// <summary>The caution at the top of every runbook.</summary>
    public const string Caution = "This runbook is a draft: rehearse it on a test network first. FlowSim's runbooks "
        + "have not been used on a real network.";

    /// <summary>What the conditions of <see cref="StopText"/> mean by a node that works.</summary>
    private const string MeaningOfWorks =
        "A node 'works' if it is HEALTHY. While nothing is sealed, STALLED counts too, but "
        + "for a consensus node only if the line 'votes' covers most of the new blocks.";

    private const string ScriptLimit =
        "It cannot see whether other nodes accept a node's work, so the chain's progress "
        + "decides whether a rollout continues.";

    private const string AdminAddress = "localhost:9002", MetricsUrl = "http://localhost:8080/metrics";

    /// <summary>The section that explains the script's answers.</summary>
    public static SheetPart AnswersSection =>
        new("What do the script's answers mean?", $"{UntriedNotice} {ScriptLimit} {MeaningOfWorks}")
        {
            Table =
            [
                ["Answer", "Meaning", "Unless your step says otherwise"],
                [
                    "HEALTHY", "The node has caught up, and sealing is live. A consensus node sent votes, a collection "
                        + "node's cluster advanced, an execution node matches the seal, and a verification node sent "
                        + "an approval for every chunk that it received", "Continue",
                ],
                [
                    $"LAGGING: the node {NotVotingPhrase}", "A consensus node does not vote",
                    "Call at once, even where a step says to wait for LAGGING",
                ],
                [
                    $"LAGGING: the node {UnapprovedPhrase}", "A verification node is busy, or has rejected chunks",
                    $"Search its log since its start for {FaultLines}. If it has either, report a chunk fault at once. "
                        + $"If it has neither under {LogFlag}, the node counts as HEALTHY in every step, unless the "
                        + "answer says to repeat the check",
                ],
                [
                    "Any other LAGGING", "The node or sealing is behind, or the node has shown no work yet",
                    "Repeat the check. Call if it does not improve",
                ],
                ["DIVERGED", "The node's result differs from the seal", "Call at once"],
                ["STALLED", "Nothing is sealed. The node may have diverged after the last seal", "Call at once"],
                ["STUCK", "The node finalizes no block", "Call"],
                ["UNREACHABLE or UNKNOWN", "The node was not checked", "Correct the command, or call. Do not restart"],
            ],
        };

    /// <summary>The step that gets flow-go's tool for repairs.</summary>
    /// <remarks>See flow-go's cmd/Dockerfile, Makefile and .github/workflows/tools.yml.</remarks>
    /// <param name="versions">The versions whose tool is needed, as a phrase.</param>
    public static SheetStep FetchTool(string actor, string versions, string otherwise) => new(FetchToolStep, actor,
        $"Node images do not contain flow-go's 'util'. Get it for {versions}. On amd64, unpack "
            + "gs://flow-genesis-bootstrap/tools/TAG/util.tar, where TAG is the release's tag. If that is missing, or "
            + "on other processors, run 'make cmd/util/util' in the release's source. Put it on the PATH of the "
            + "machine that needs it.", "util --help",
        "A list of commands.", otherwise);

    /// <summary>The scripts that a runbook's steps call.</summary>
    public static string[] CalledBy(RunbookRequest request) =>
        request.Strategy is ByHeight ? [CheckScript, WatchScript] : [CheckScript];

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
