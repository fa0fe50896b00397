using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Nodes;

namespace FlowSim.Tests.Scenarios;

/// <summary>The layouts that flow-go's snapshots have had.</summary>
public enum SnapshotLayout
{
    /// <summary>Blocks with a header, text timestamps, and the threshold under <c>Params</c>.</summary>
    Mid2024,

    /// <summary>Blocks wrapped in proposals, with timestamps in milliseconds.</summary>
    Early2025,

    /// <summary>The same with the header's fields in the block.</summary>
    Late2025,
}

/// <summary>A made-up protocol snapshot in flow-go's encoding; by default testnet after two extensions.</summary>
internal sealed record SomeSnapshot
{
    public const ulong First = 7_560_000;
    public const long PlannedEnd = 1_800_000_000;

    public static readonly SomeSnapshot Testnet = new();

    public static readonly SomeSnapshot Mainnet = new()
    {
        Chain = "flow-mainnet",
        Views = 756_000,
        Seconds = 604_800,
        Staking = 720_000,
        Dkg = 3_000,
    };

    public static readonly SomeSnapshot Small = new()
    {
        Chain = "flow-localnet",
        Views = 400,
        Seconds = 200,
        Staking = 150,
        Dkg = 30,
        Threshold = 40,
        Extension = 600,
        Extensions = [300, 300],
        ViewsLeft = 200,
    };

    public string Chain { get; init; } = "flow-testnet";

    public ulong Views { get; init; } = 86_400;

    public ulong Seconds { get; init; } = 43_200;

    public ulong Staking { get; init; } = 78_000;

    public ulong Dkg { get; init; } = 2_000;

    public ulong Threshold { get; init; } = 1_000;

    public ulong Extension { get; init; } = 100_000;

    /// <summary>The lengths of the extensions so far.</summary>
    public ulong[] Extensions { get; init; } = [100_000, 100_000];

    /// <summary>Views from the newest block to the final view.</summary>
    public ulong ViewsLeft { get; init; } = 60_000;

    public long SecondsBehind { get; init; }

    public bool IsFallback { get; init; } = true;

    public bool IsSetUp { get; init; }

    public bool IsCommitted { get; init; }

    /// <summary>Nodes per role: collection, consensus, execution, verification, access.</summary>
    public int[] Counts { get; init; } = [1, 4, 2, 3, 1];

    public string[] Ejected { get; init; } = [];

    public SnapshotLayout Layout { get; init; } = SnapshotLayout.Late2025;

    public ulong FinalView => First + Views - 1 + Extensions.Aggregate(0UL, (sum, views) => sum + views);

    public ulong View => FinalView - ViewsLeft;

    public long TargetEnd => PlannedEnd + (long)((FinalView + 1 - First - Views) * Seconds / Views);

    public long Now => TargetEnd - (long)((ViewsLeft + 1) * Seconds / Views) + SecondsBehind;

    public SomeSnapshot Healthy => this with { IsFallback = false, Extensions = [] };

    public InputFile File => InputFile.Of("snapshot.json", Encoding.UTF8.GetBytes(Json));

    public string Json
    {
        get
        {
            ulong next = First + Views;
            JsonObject epochs = new()
            {
                ["CurrentEpoch"] = new JsonObject
                {
                    ["ActiveIdentities"] = List(Nodes.Select(node => new JsonObject
                    {
                        ["NodeID"] = node.Id,
                        ["Ejected"] = Ejected.Contains(node.Id),
                    })),
                    ["EpochExtensions"] = Extensions.Length == 0 ? null : List(Extensions.Select(
                        views => new JsonObject { ["FirstView"] = next, ["FinalView"] = (next += views) - 1 })),
                },
                ["EpochFallbackTriggered"] = IsFallback,
                ["PreviousEpochSetup"] = Setup(199, First - Views, PlannedEnd - (long)Seconds),
                ["CurrentEpochSetup"] = Setup(200, First, PlannedEnd),
                ["CurrentEpochCommit"] = new JsonObject
                {
                    ["DKGIndexMap"] = new JsonObject(Nodes.Where(node => node.Role is "consensus")
                        .Select((node, i) => KeyValuePair.Create(node.Id, (JsonNode?)i))),
                },
                ["NextEpochSetup"] = IsSetUp || IsCommitted ? Setup(201, next, TargetEnd + (long)Seconds) : null,
                ["NextEpochCommit"] = IsCommitted ? new JsonObject { ["Counter"] = 201 } : null,
            };
            bool isOld = Layout == SnapshotLayout.Mid2024;
            byte[] store = isOld ? Store() : Store(("EpochExtensionViewCount", Extension),
                ("FinalizationSafetyThreshold", Threshold));
            return new JsonObject
            {
                ["SealingSegment"] = new JsonObject
                {
                    ["Blocks"] = List([Block(View - 1, Now - 1, "aa"), Block(View, Now, "bb")]),
                    ["ExecutionResults"] = JsonNode.Parse("""[{"ServiceEvents":[{"Type":"setup","ID":"1"}]}]"""),
                    ["ProtocolStateEntries"] = new JsonObject
                    {
                        ["aa"] = new JsonObject(),
                        ["bb"] = new JsonObject
                        {
                            ["KVStore"] = new JsonObject { ["Version"] = 2, ["Data"] = Convert.ToBase64String(store) },
                            ["EpochEntry"] = epochs,
                        },
                    },
                },
                ["Params"] = isOld ? new JsonObject { ["EpochCommitSafetyThreshold"] = Threshold } : new JsonObject(),
            }.ToJsonString();
        }
    }

    private IEnumerable<(string Id, string Role)> Nodes => NodesFormat.Roles.SelectMany(
        (role, i) => Enumerable.Range(1, Counts[i]).Select(n => (FormattableString.Invariant($"{i}a{n}"), role.Name)));

    /// <summary>A MessagePack map with a nil, a binary ID and some 64-bit integers.</summary>
    public static byte[] Store(params (string Name, ulong Value)[] fields)
    {
        List<byte> data = [(byte)(0x82 + fields.Length), .. Key("VersionUpgrade"), 0xc0, .. Key("EpochStateID"), 0xc4,
            32, .. new byte[32]];
        foreach ((string name, ulong value) in fields)
        {
            byte[] number = new byte[8];
            BinaryPrimitives.WriteUInt64BigEndian(number, value);
            data.AddRange([.. Key(name), 0xcf, .. number]);
        }

        return [.. data];

        static byte[] Key(string name) => [(byte)(0xa0 + name.Length), .. Encoding.ASCII.GetBytes(name)];
    }

    private static JsonArray List(IEnumerable<JsonNode> items) => new([.. items]);

    private JsonObject Setup(ulong counter, ulong first, long end) => new()
    {
        ["Counter"] = counter,
        ["FirstView"] = first,
        ["DKGPhase1FinalView"] = first + Staking + Dkg - 1,
        ["DKGPhase2FinalView"] = first + Staking + 2 * Dkg - 1,
        ["DKGPhase3FinalView"] = first + Staking + 3 * Dkg - 1,
        ["FinalView"] = first + Views - 1,
        ["Participants"] = List(Nodes.Select(node => new JsonObject
        {
            ["NodeID"] = node.Id,
            ["Address"] = $"{node.Id}.example.org:3569",
            ["Role"] = node.Role,
            ["InitialWeight"] = 100,
        })),
        ["Assignments"] = JsonNode.Parse("""[["0a1"]]"""),
        ["TargetDuration"] = Seconds,
        ["TargetEndTime"] = end,
    };

    private JsonObject Block(ulong view, long seconds, string state)
    {
        JsonObject header = new()
        {
            ["ChainID"] = Chain,
            ["View"] = view,
            ["Timestamp"] = Layout == SnapshotLayout.Mid2024
                ? JsonValue.Create(DateTime.UnixEpoch.AddSeconds(seconds)
                    .ToString("yyyy-MM-dd'T'HH:mm:ss'.000000042Z'", CultureInfo.InvariantCulture))
                : JsonValue.Create(seconds * 1000 + 42),
        };
        JsonObject block = Layout == SnapshotLayout.Late2025 ? header : new JsonObject { ["Header"] = header };
        block["Payload"] = new JsonObject { ["ProtocolStateID"] = state };
        return Layout == SnapshotLayout.Mid2024 ? block : new JsonObject { ["Block"] = block };
    }
}
