using System.Text.Json.Nodes;
using static System.FormattableString;

namespace FlowSim.Tests.Scenarios;

/// <summary>A mock of a node's admin commands and metrics that follows a simulated node's own events.</summary>
/// <param name="builtAt">When each block of the run was built, which is its timestamp.</param>
internal sealed class ReplayedNode(Role role, IReadOnlyDictionary<BlockId, SimTime> builtAt)
{
    /// <summary>The script's clock, which stands still. Blocks get older instead.</summary>
    public const long Clock = 1_800_000_000;

    private readonly Dictionary<ulong, Block> finalized = [];
    private readonly Dictionary<ulong, Seal> seals = [];
    private readonly Dictionary<BlockId, ResultId> results = [];
    private ulong height, clusterHeight, ledView;
    private Counters counters = new();
    private bool isDown;

    /// <summary>How many chunks a verifier is still working on at every reading.</summary>
    public int BusyWith { get; init; }

    /// <summary>Whether the process has rejected a chunk.</summary>
    public bool HasRejected => counters.Rejections > 0;

    public void On(Notice notice)
    {
        switch (notice)
        {
            case Notice.Stopped or Notice.Started:
                (isDown, counters, clusterHeight) = (notice is Notice.Stopped, new(), 0);
                break;
            case Notice.Finalized { Block: { Payload: Payload.Main payload } block }:
                height = block.Height.Value;
                (finalized[height], seals[payload.LastSeal.Height.Value]) = (block, payload.LastSeal);
                break;
            case Notice.OfCluster { Inner: Notice.Finalized final }:
                clusterHeight = final.Block.Height.Value;
                break;
            case Notice.Executed executed:
                results[executed.Result.BlockId] = executed.Result.Id;
                break;
            case Notice.Approved:
                counters.Approvals++;
                break;
            case Notice.ChunkFault:
                counters.Rejections++;
                break;
            case Notice.Built built:
                ledView = built.Block.View.Value;
                if (counters.LastVote + 1 == ledView) counters.LastVote = null;
                break;
            case Notice.Published:
                counters.Proposals++;
                break;
            case Notice.Voted voted when voted.Vote.View.Value != ledView:
                if (counters.LastVote is not null) counters.Votes++;
                counters.LastVote = voted.Vote.View.Value;
                break;
        }
    }

    /// <summary>The HTTP response to a request's body.</summary>
    public string Answer(string body, SimTime now)
    {
        if (isDown) return "\n";
        if (body is "") return MockNode.Response(Metrics());
        JsonNode request = JsonNode.Parse(body)!;
        return Output((string)request["commandName"]!, request["data"]!, now) is { } output
            ? MockNode.Response($$"""{"output": {{output}}}""")
            : MockNode.Response("{}", status: 500);
    }

    /// <summary>Blocks and seals have their height as ID.</summary>
    private static string IdOf(ulong value) => Invariant($"{value:D64}");

    private ulong HeightIn(JsonNode key) => key.ToString() is "final" ? height : ulong.Parse(key.ToString(), null);

    private string? Output(string command, JsonNode data, SimTime now) => command switch
    {
        "list-commands" => ScriptedNode.CommandsOf(role),
        "list-configs" => ScriptedNode.ListOf(ScriptedNode.SettingsOf(role)),
        "read-blocks" => Invariant($$"""[{"Timestamp": {{TimestampAt(now)}}}]"""),
        "read-seals" when data["seal"] is { } seal =>
            $$"""{"BlockID": "{{seal}}", "ResultID": "{{IdOf(seals[HeightIn(seal)].Result.Id.Value)}}"}""",
        "read-seals" => LastSealAt(HeightIn(data["block"]!)),
        "read-results" => ResultAt(HeightIn(data["block"]!)),
        _ => throw new InvalidOperationException($"the script sent {command}"),
    };

    private long TimestampAt(SimTime now) =>
        (long)(1000 * (Clock - (now - builtAt[finalized[height].Id]).TotalSeconds));

    private string? LastSealAt(ulong at) => finalized.GetValueOrDefault(at)?.Payload is Payload.Main payload
        ? ScriptedNode.SealAt((long)at, (long)payload.LastSeal.Height.Value)
        : null;

    private string? ResultAt(ulong at) =>
        finalized.TryGetValue(at, out Block? block) && results.TryGetValue(block.Id, out ResultId result)
            ? $$"""[{"ID": "{{IdOf(result.Value)}}"}]"""
            : null;

    private string Metrics() => Invariant($"consensus_compliance_finalized_height {height}\n") + role switch
    {
        Role.Consensus => ScriptedNode.VotingMetrics(counters.Votes, counters.Proposals),
        Role.Collection => Invariant($"collection_proposal_finalized_height{{chain=\"cluster\"}} {clusterHeight}\n"),
        Role.Verification => ScriptedNode.ChunkMetrics(counters.Approvals, counters.Rejections + BusyWith),
        _ => "",
    };

    /// <summary>What a process has counted since its start.</summary>
    private sealed class Counters
    {
        public int Votes { get; set; }

        /// <summary>The view of a vote that is not counted yet. A node that leads the next view does not send it.
        /// </summary>
        public ulong? LastVote { get; set; }

        public int Proposals { get; set; }

        public int Approvals { get; set; }

        public int Rejections { get; set; }
    }
}
