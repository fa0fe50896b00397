using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Network;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The parsed <c>network</c> section, before the RTT matrix is loaded. Shares, chances and fractions are in
/// millionths, and the uplink in bits per second.</summary>
internal sealed record WrittenNetwork(
    YamlScalar Rtt, IReadOnlyList<(YamlScalar Region, long Share)> Placement, Quantiles Jitter,
    long SpikeChance, long SpikeExtra, long Uplink, MessageSizes Sizes)
{
    /// <summary>Extra round-trip time between a region and all others.</summary>
    public IReadOnlyList<(YamlScalar Region, SimDuration Extra)> ExtraRtt { get; init; } = [];

    /// <summary>Shares of a role's nodes per region, in millionths. The rest follow the placement.</summary>
    internal IReadOnlyList<(Role Role, YamlScalar Region, long Share)> RolePlacement { get; init; } = [];

    /// <summary>Whether broadcasts are relayed through GossipSub meshes.</summary>
    internal bool HasGossip { get; init; }

    /// <summary>The processing time per gossip hop; null for the default.</summary>
    internal SimDuration? GossipHop { get; init; }

    public NetworkSpec ToSpec(RttMatrix matrix) => new()
    {
        Regions = matrix.Regions,
        OneWay = matrix.OneWay,
        JitterPerMillion = Jitter,
        SpikeChancePerMillion = SpikeChance,
        SpikeExtraPerMillion = SpikeExtra,
        UplinkBitsPerSecond = Uplink,
        Sizes = Sizes,
        Gossip = HasGossip ? GossipSpec.FlowGo with { HopCost = GossipHop ?? GossipSpec.FlowGo.HopCost } : null,
    };
}

/// <summary>The keys of the <c>network</c> section. Each <see cref="Field"/> declares a key: its name, when it takes
/// effect, its parser and its description in the reference.</summary>
internal static class NetworkFormat
{
    private static readonly Field<YamlScalar> Rtt = new("rtt", Applies.Always, Scalars.WithPosition(MatrixName.Shape),
        "Round-trip times between regions: 'aws', or the path of your own CSV in milliseconds.", isRequired: true);

    public static readonly Field<IReadOnlyList<(YamlScalar Region, long Share)>> Placement = new("placement",
        Applies.WithUnplacedNodes,
        new MappedShape<IReadOnlyList<(YamlScalar Region, long Share)>, IReadOnlyList<(YamlScalar Region, long Share)>>(
            new TableShape<long>("a mapping of regions to shares", Scalars.Millionths(1_000_000)), RejectMixed),
        "Share of nodes per region, applied to each role. With a node list, used only for nodes without a "
        + "region.", isRequired: true);

    internal static readonly Field<IReadOnlyList<(YamlScalar Role, IReadOnlyList<(YamlScalar, long)> Shares)>>
        RolePlacement = new("role-placement", Applies.WithUnplacedNodes,
            new TableShape<IReadOnlyList<(YamlScalar, long)>>("a mapping of roles to their regions",
                new TableShape<long>("a mapping of regions to percentages", Scalars.Percent),
                Scalars.OneOf("a role", [.. NodesFormat.Roles.Select(role => role.Name)])),
            "Share of a role's nodes per region, as in { collection: { us-east-2: 89% } }. The rest follow "
            + "'placement'. With a node list, used only for nodes without a region.", defaultText: "none");

    private static readonly ScalarShape<SimDuration> ExtraTime =
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(60));

    private static readonly Field<IReadOnlyList<(YamlScalar Region, SimDuration Extra)>> ExtraRtt = new("extra-rtt",
        Applies.InOccupiedRegion,
        new TableShape<SimDuration>("a mapping of regions to durations", ExtraTime, mergesKeys: true),
        "Extra round-trip time between a region and every other region, as in { eu-central-1: 150ms }. A message takes "
        + "half of it; latency within the region is unchanged.", defaultText: "none")
    {
        Rows = ("eu-central-1", region =>
            new Field<SimDuration>(region, Applies.Always, ExtraTime, "") { Label = $"Extra RTT of {region}" }),
    };

    private static readonly Field<Quantiles> Jitter = new("jitter", Applies.Always, Distributions.OfRatios,
        "Random extra delay per message, as a fraction of the link's base latency.", isRequired: true);

    private static readonly Field<long> Chance = new("chance", Applies.Always, Scalars.Millionths(1),
        "Share of messages that are delayed.", isRequired: true);

    private static readonly Field<long> Extra = new("extra", Applies.Always, Scalars.Millionths(1_000),
        "Delay of a spike, as a fraction of the base latency; 1.0 doubles the latency.", isRequired: true);

    private static readonly Field<(long Chance, long Extra)> Spike = new("spike", Applies.Always,
        new Section<(long, long)>(
        "spike", [Chance, Extra], reader => (reader.Get(Chance), reader.Get(Extra))), "Rare latency spikes.",
        isRequired: true);

    private static readonly Field<long> Uplink = new("uplink", Applies.Always, Scalars.Rate,
        "Outgoing bandwidth per node. The copies of a broadcast are sent sequentially.", isRequired: true);

    internal static readonly Field<bool> Broadcast = new("broadcast", Applies.Always,
        Choices.Define("a delivery mode", [("direct", false), ("gossip", true)]),
        "How published messages travel. 'gossip': through one GossipSub mesh per topic, as in flow-go. 'direct': the "
        + "sender sends every copy itself. Default: the profile's mode, or gossip.");

    private static readonly Field<SimDuration> GossipHop = new("gossip-hop", Applies.WithGossip,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(10)),
        "With gossip, the time that a node takes to check a message's envelope before it reads or forwards it.")
    { DefaultInWords = "1ms, an assumption" };

    private static readonly Field<long> Proposal = new("proposal", Applies.WithBandwidth, Scalars.Size,
        "Size of a proposal, including header, certificates and payload.", isRequired: true)
    { Assumption = Assumes.ProposalSize };

    private static readonly Field<long> Vote = new("vote", Applies.WithBandwidth,
        Scalars.Size, "Size of a vote.", isRequired: true);

    private static readonly Field<long> Timeout = new("timeout", Applies.WithBandwidth, Scalars.Size,
        "Size of a timeout object, including its certificates.", isRequired: true);

    private static readonly Field<MessageSizes> Sizes = new("sizes", Applies.Always, new Section<MessageSizes>(
        "sizes", [Proposal, Vote, Timeout],
        reader => new MessageSizes(reader.Get(Proposal), reader.Get(Vote), reader.Get(Timeout))),
        "Wire size per message type.", isRequired: true);

    /// <summary>Rejects shares that mix percentages and plain numbers, whose common scale would be ambiguous.</summary>
    private static IReadOnlyList<(YamlScalar, long)> RejectMixed(
        IReadOnlyList<(YamlScalar Region, long Share)> shares, YamlNode node)
    {
        YamlScalar[] written = [.. ((YamlMapping)node).Entries.Select(entry => (YamlScalar)entry.Value)];
        YamlScalar? plainNumber = written.FirstOrDefault(share => !share.Text.EndsWith('%'));
        return plainNumber is null || written.All(share => !share.Text.EndsWith('%'))
            ? shares
            : throw plainNumber.At.Error(
                $"{plainNumber.Text} is a plain number among percentages; write all shares as percentages, or none");
    }

    private static List<(Role, YamlScalar, long)> ReadRolePlacement(SectionReader reader)
    {
        List<(Role Role, YamlScalar Region, long Share)> placements = [];
        foreach ((YamlScalar name, IReadOnlyList<(YamlScalar Region, long Share)> shares) in reader
            .GetOrDefault(RolePlacement, []))
        {
            Role role = Choices.Define("a role", NodesFormat.Roles).Read(name);
            placements.AddRange(shares.Select(placed => (role, placed.Region, placed.Share)));
            long sum = placements.Where(placed => placed.Role == role).Sum(placed => placed.Share);
            if (sum > StudyFormat.OneInMillionths)
                throw name.At.Error(
                    $"the shares of {name.Text} nodes add up to {Scalars.Percent.TextOf(sum)}; write at most 100%");
        }

        return placements;
    }

    public static readonly Section<WrittenNetwork> Section = new(
        "network", [Rtt, ExtraRtt, Placement, RolePlacement, Jitter, Spike, Uplink, Sizes, Broadcast, GossipHop],
        reader => new WrittenNetwork(reader.Get(Rtt), reader.Get(Placement), reader.Get(Jitter),
            reader.Get(Spike).Chance, reader.Get(Spike).Extra, reader.Get(Uplink), reader.Get(Sizes))
        {
            ExtraRtt = reader.GetOrDefault(ExtraRtt, []),
            RolePlacement = ReadRolePlacement(reader),
            HasGossip = reader.GetOrDefault(Broadcast, true),
            GossipHop = reader.Has(GossipHop) ? reader.Get(GossipHop) : null,
        });
}

/// <summary>The name of a built-in RTT matrix, or the path of a table.</summary>
internal static class MatrixName
{
    /// <summary>File extensions of tables.</summary>
    public const string PathPattern = @"\.(csv|tsv|txt|md|json|cdc|xlsx?|ods)$";

    /// <summary>The names of the built-in RTT matrices, from the Data folder.</summary>
    public static readonly string[] BuiltIn = ["aws"];

    public static readonly ScalarShape<string> Shape = new(
        "a built-in RTT matrix or the path of a table", Parse,
        () => new JsonObject
        {
            ["anyOf"] = new JsonArray(
                new JsonObject { ["enum"] = new JsonArray("aws") },
                PathSchema()),
        });

    /// <summary>
    /// Whether the text is a table's path. Spreadsheet files count too, so that they get a helpful error.
    /// </summary>
    public static bool IsPath(string text) =>
        Regex.IsMatch(text, PathPattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant);

    private static string Parse(string text)
    {
        if (IsPath(text)) return text;
        return Suggestions.FindSame(text, BuiltIn) ?? throw new FormatException($"'{text}' is not an RTT matrix; "
            + Suggestions.ListAllowed(text, [.. BuiltIn, "the path of a file ending in .csv"]));
    }

    internal static JsonObject PathSchema() => new JsonObject { ["type"] = "string", ["pattern"] = PathPattern }
        .Also(new JsonObject { ["type"] = "string", ["pattern"] = Spellings.AnyCase(PathPattern) });
}

/// <summary>Round-trip times between regions.</summary>
/// <param name="Name">Its name in messages.</param>
/// <param name="Regions">The regions, in the order of the file.</param>
/// <param name="OneWay">Half the round trips, nanoseconds; row = sender's region. Negative if the file has no time for
/// a pair.</param>
/// <param name="Notes">Assumptions made for what the file omits.</param>
internal sealed record RttMatrix(string Name, IReadOnlyList<string> Regions, IReadOnlyList<IReadOnlyList<long>> OneWay,
    IReadOnlyList<string> Notes)
{
    /// <summary>
    /// A run that uses the built-in RTT matrix always includes its first 14 regions. Later regions are included only up
    /// to the last one that has nodes.
    /// </summary>
    private const int MinRegions = 14;

    private readonly NameIndex index = new(Regions);

    /// <summary>Where the file first names each region.</summary>
    internal IReadOnlyList<SourcePosition> RegionPositions { get; init; } = [];

    public static RttMatrix Aws { get; } = Read(InputFile.BuiltIn("Data", "aws.csv"));

    /// <summary>Reads a table of round trips: a matrix, or a pair of regions in each row.</summary>
    public static RttMatrix Read(InputFile file) => new RttTable(file).ReadMatrixOfFile();

    /// <summary>The index of a region, or -1. Also accepts an availability zone, such as <c>us-east-1a</c>.</summary>
    public int IndexOf(string region) => IndexOf(index, region);

    /// <summary>Finds a region or availability zone among the given names; -1 if absent.</summary>
    public static int IndexOf(NameIndex index, string region)
    {
        int found = index.IndexOf(region);
        if (found < 0) found = index.IndexOf(region.Replace('_', '-').Replace(' ', '-'));
        bool isZone = region is [.., >= '0' and <= '9', (>= 'a' and <= 'f') or (>= 'A' and <= 'F')];
        return found < 0 && isZone ? index.IndexOf(region[..^1]) : found;
    }

    /// <summary>The index of a region.</summary>
    /// <exception cref="ScenarioException">There is no such region.</exception>
    public int IndexOf(YamlScalar region)
    {
        int found = IndexOf(region.Text);
        return found >= 0 ? found : throw region.At.Error(Placement.UnknownRegion(region.Text, this));
    }

    /// <summary>A copy with extra round-trip time between some regions and all others.</summary>
    public RttMatrix WithExtraRtt(IReadOnlyList<(YamlScalar Region, SimDuration Extra)> extra)
    {
        if (extra.Count == 0) return this;
        long[] extraOneWay = new long[Regions.Count];
        foreach ((YamlScalar region, SimDuration added) in extra) extraOneWay[IndexOf(region)] += added.Nanoseconds / 2;
        return this with
        {
            OneWay = [.. OneWay.Select((row, from) =>
                row.Select((time, to) => from == to || time < 0 ? time : time + extraOneWay[from] + extraOneWay[to])
                    .ToArray())],
        };
    }

    /// <summary>
    /// Drops unused trailing regions of the built-in matrix. Do not call it on a matrix from a user's file.
    /// </summary>
    /// <param name="lastUsedRegion">The highest index of a region with nodes.</param>
    public RttMatrix TrimAfter(int lastUsedRegion)
    {
        int count = Math.Max(MinRegions, lastUsedRegion + 1);
        return count >= Regions.Count
            ? this
            : new RttMatrix(Name, [.. Regions.Take(count)],
                [.. OneWay.Take(count).Select(row => row.Take(count).ToArray())], Notes);
    }
}
