using System.Text.Json.Nodes;
using System.Threading.Tasks;
using static System.FormattableString;

namespace FlowSim.Tests.Scenarios;

/// <summary>A mock of a node's admin commands and metrics. Its chain advances each time that its latest seal is read.
/// </summary>
internal sealed class ScriptedNode(Role role)
{
    public const long FirstSealed = 140_000_000;
    public const string Limiter = "collection-builder-rate-limiter";

    private const long Now = 1_800_000_000;

    private int polls;

    public int Finalizes { get; init; } = 6;

    public int Seals { get; init; } = 6;

    /// <summary>The cluster's blocks, or the node's approvals or votes, per poll.</summary>
    public int Works { get; init; } = 20;

    /// <summary>The chunks that the node rejects, per poll.</summary>
    public int Rejects { get; init; }

    /// <summary>The chunks without an approval at each poll, beyond those that <see cref="Rejects"/> adds.</summary>
    public Func<int, int> Unapproved { get; init; } = _ => 0;

    /// <summary>The node's proposals, per poll.</summary>
    public int Proposes { get; init; }

    /// <summary>How many polls pass before the node works.</summary>
    public int Idles { get; init; }

    /// <summary>From which poll on protocol version 3 is active.</summary>
    public int ActivatesAt { get; init; } = int.MaxValue;

    /// <summary>The age of the latest block, in seconds.</summary>
    public int Age { get; init; } = 3;

    /// <summary>The role of the node whose metrics the mock serves.</summary>
    public Role? MetricsOf { get; init; }

    /// <summary>By how many blocks that node is ahead.</summary>
    public int MetricsLead { get; init; }

    public long DivergesAt { get; init; } = long.MaxValue;

    public long LastExecuted { get; init; } = long.MaxValue;

    /// <summary>From which poll on the node closes each connection without an answer.</summary>
    public int ExitsAt { get; init; } = int.MaxValue;

    public JsonObject Settings { get; private set; } = [];

    /// <summary>The settings after the command <c>restart</c>, which only this mock has.</summary>
    public JsonObject Defaults { get; init; } = [];

    /// <summary>How many settings were sent before any restart.</summary>
    public int EarlyWrites { get; private set; }

    private long Finalized => FirstSealed + 7 + (polls * Finalizes);

    private long Sealed => FirstSealed + (polls * Seals);

    private int Work => Math.Max(0, polls - Idles) * Works;

    public static string CommandsOf(Role role) => role switch
    {
        Role.Execution => """["read-results", "stop-at-height"]""",
        Role.Collection => """["read-results", "ingest-tx-rate-limit"]""",
        Role.Access => """["read-results", "get-transactions"]""",
        _ => """["read-results"]""",
    };

    /// <summary>The names of the settings that every node of a role has.</summary>
    public static IEnumerable<string> SettingsOf(Role role) =>
        role == Role.Consensus ? ["consensus-required-approvals-for-sealing"] : [];

    public static string ListOf(IEnumerable<string> settings) =>
        $"{{{string.Join(',', settings.Select(name => $"\"{name}\": {{\"type\": \"x\"}}"))}}}";

    /// <summary>A labelled counter appears only with its first count.</summary>
    public static string VotingMetrics(int votes, int proposals) => string.Concat(
        from sent in ((string Kind, int Count)[])[("proposal", proposals), ("range", 900), ("vote", votes)]
        where sent.Count > 0
        select "network_engine_messages_sent_total"
            + Invariant($"{{engine=\"consensus_message_hub\",message=\"{sent.Kind}\"}} {sent.Count}\n"))
        + "consensus_hotstuff_cur_view{chain=\"flow-mainnet\"} 9\n";

    public static string ChunkMetrics(int approved, int others) =>
        Invariant($"verification_verifier_result_approvals_total {approved}\n")
        + Invariant($"verification_verifier_verifiable_chunk_received_total {approved + others}\n");

    public static string SealAt(long height, long last) => Invariant($$"""
        [{"BlockHeight": {{height}}, "LastSeal": {"BlockHeight": {{last}}, "SealID": "{{IdOf(last)}}"} }]
        """);

    /// <summary>The ID of the correct result, which is also that of its block and seal.</summary>
    public static string IdOf(long height) => Invariant($"{height:D64}");

    /// <summary>The exit code and output of check-node.sh, and of any commands that follow its arguments.</summary>
    /// <remarks>Its clock stands still, and it polls less often, which saves time.</remarks>
    public async Task<string> Check(string arguments = "state $NODE $NODE/metrics", string script =
        NodeScripts.CheckScript)
    {
        (int code, string output) = await MockNode.Shell(script, $"sh {script} {arguments}", Answer,
            edit: text => Invariant($"date() {{ echo {Now}; }}\n")
                + text.Replace("INTERVAL=5", "INTERVAL=20"));
        return Invariant($"{code} {output}");
    }

    private string Answer(string body)
    {
        if (polls >= ExitsAt) return "\n";
        if (body is "") return MockNode.Response(Metrics());
        if (body is "restart")
        {
            Settings = Defaults;
            return MockNode.Response("");
        }

        JsonNode request = JsonNode.Parse(body)!;
        return Output((string)request["commandName"]!, request["data"]!) is { } output
            ? MockNode.Response($$"""{"output": {{output}}}""")
            : MockNode.Response("{}", status: 500);
    }

    private string? Output(string command, JsonNode data) => command switch
    {
        "list-commands" => CommandsOf(role),
        "read-blocks" => Invariant($$"""[{"Timestamp": {{1000 * (Now - Age)}}}]"""),
        "read-seals" when data["seal"] is { } seal => $$"""{"BlockID": "{{seal}}", "ResultID": "{{seal}}"}""",
        "read-seals" when long.TryParse(data["block"]!.ToString(), null, out long height) =>
            height < FirstSealed - 1_000 ? null : SealAt(height, Math.Min(height - 7, Sealed)),
        "read-seals" => NextSeal(),
        "read-results" => ResultOf(long.Parse(data["block"]!.ToString(), null)),
        "list-configs" => ListOf(SettingsOf(role).Union(Settings.Select(setting => setting.Key))),
        "get-config" => System.Text.RegularExpressions.Regex.Unescape(Settings[(string)data!]!.ToJsonString()),
        "set-config" => Set(data.AsObject().Single()),
        _ => throw new InvalidOperationException($"the script sent {command}"),
    };

    private string NextSeal()
    {
        polls++;
        return SealAt(Finalized, Sealed);
    }

    private string? ResultOf(long height) => height > Math.Min(Finalized, LastExecuted) ? null
        : $$"""[{"ID": "{{IdOf(height < DivergesAt ? height : 2 * height)}}"}]""";

    private string? Set(KeyValuePair<string, JsonNode?> setting)
    {
        if (Settings != Defaults) EarlyWrites++;
        Settings[setting.Key] = setting.Value!.DeepClone();
        return (int?)Settings[$"{Limiter}-min-sealing-lag"] > (int?)Settings[$"{Limiter}-max-sealing-lag"]
            ? null : "{}";
    }

    private string Metrics() => Invariant($$"""
        # TYPE consensus_compliance_finalized_height gauge
        consensus_compliance_finalized_height {{Finalized + MetricsLead:0.########e+00}}
        consensus_compliance_protocol_state_version {{(polls < ActivatesAt ? 2 : 3)}}
        consensus_compliance_current_epoch_phase 3
        consensus_compliance_finalized_payload_total{resource="emergency_seal"} 4
        consensus_compliance_finalized_payload_total{resource="seal"} 900
        general_node_info{key="commit",value="dd885b28"} 0
        general_node_info{key="version",value="v0.50.0"} 0

        """) + (MetricsOf ?? role) switch
    {
        Role.Collection => "collection_proposal_finalized_height{chain=\"old\"} 2.4e+06\n"
            + Invariant($"collection_proposal_finalized_height{{chain=\"new\"}} {Work}\n"),
        Role.Consensus => VotingMetrics(Work, polls * Proposes),
        Role.Verification => ChunkMetrics(Work, (polls * Rejects) + Unapproved(polls)),
        _ => "",
    };
}
