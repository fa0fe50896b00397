using FlowSim.Network;

namespace FlowSim.Scenarios.Evidence.Validation;

/// <summary>Hop counts in the simulator's gossip mesh, compared with two measurements of real GossipSub nodes.
/// </summary>
internal sealed class GossipHops : IPublishedFigures
{
    private const string Whiteblock = "Whiteblock, 2019";
    private const string Waku = "Waku, 2024";
    private const int Seeds = 20;
    private const int WhiteblockNodes = 95;
    private const int WakuNodes = 1000;

    /// <summary>
    /// In the measurement of the Waku network, the sender flood-publishes: 53 of the 999 receivers (5.3 %) got its
    /// messages directly.
    /// </summary>
    private const int FloodedPeers = 53;

    /// <summary>Shares of Waku's receivers by hop count.</summary>
    private static readonly (int Hops, double Share)[] WakuShares = [(2, 0.281), (3, 0.563), (4, 0.103)];

    /// <summary>The mesh parameters of both measurements; flow-go's <c>LowDegree</c> is 5 instead.</summary>
    private static readonly GossipSpec MeasuredMesh = new() { Degree = 6, LowDegree = 4, HighDegree = 12 };

    private static readonly MeasuredQuantity LastHop = new("Whiteblock's testbed", "last delivery hop");
    private static readonly MeasuredQuantity Degree = new("Waku's testbed", "mesh degree");
    private static readonly MeasuredQuantity ByHop = Degree with { Name = "share of receivers" };

    public string Id => "gossip";

    public string Title => "Hop counts in a GossipSub mesh";

    public ReferenceKind ReferenceKind => ReferenceKind.Measurements;

    public string Setup =>
        "The simulator's mesh with the measured clients' parameters (D 6, bounds 4 and 12), 20 seeds; nothing is "
        + "fitted. Neither testbed builds its mesh as Flow does, and no measurement of Flow's own gossip "
        + "was found. Whiteblock (whiteblock/gossipsub-testing, README, series 2b to 2d) ran 95 go-libp2p-pubsub "
        + "nodes and reports a last delivery hop of 4 for almost all messages. The margins are half a hop, and 90 to "
        + "100 % for \"almost all\". Waku (waku-org/research, `rln-delay-simulations/raw/paper_latency_2kb_v2.txt`) "
        + "ran 1,000 nwaku nodes on an emulated network with equal latencies, so arrival times form one step per "
        + "hop. Its one sender flood-published to 53 peers, which is an input here. The margins are the 95 % "
        + "binomial sampling errors of its 999 receivers. The mesh degree is from the same testbed (nwaku pull "
        + "request 2168; 6.124 with an upper bound of 8), with a margin of 5 %.";

    public Func<FamilyResult> Prepare(ValidationQueue queue) => () =>
    {
        // Per seed, the hops from each sender to its farthest receiver.
        int[][] lastHops = [.. Meshes(WhiteblockNodes).Select(hops => hops.Select(from => from.Max()).ToArray())];
        (double Degree, int[] Hops)[] wakuMeshes =
            [.. Meshes(WakuNodes).Select(hops => (MeanDegree(hops), AfterFloodPublish(hops, FloodedPeers)))];
        return new FamilyResult(
        [
            ValidationResult.Of(new Target("hops-95-last", "last delivery hop, 95 nodes, mean over senders", Whiteblock,
                Expected: 4, Margin: 0.5, Decimals: 2),
                [.. lastHops.Select(senders => senders.Average())]).AsUnlike(WhySparse).AsValueOf(LastHop, "mean"),
            ValidationResult.Of(
                new Target("hops-95-last-4", "share of senders whose last delivery hop is 4", Whiteblock,
                Expected: 0.95, Margin: 0.05), [.. lastHops.Select(senders => ShareWithHops(senders, 4))])
                    .AsUnlike(WhySparse)
                .AsValueOf(LastHop, "share of 4"),
            ValidationResult.Of(
                new Target("mesh-degree-1000", "mean mesh degree, 1,000 nodes", "Waku, 2023", Expected: 6.129,
                    Margin: 0.31, Decimals: 2),
                [.. wakuMeshes.Select(mesh => mesh.Degree)]).AsUnlike(WhyOutbound).AsValueOf(Degree),
            .. WakuShares.Select(step => ValidationResult.Of(
                new Target(FormattableString.Invariant($"hops-1000-{step.Hops}"),
                    FormattableString.Invariant($"share of 999 receivers reached in exactly {step.Hops} hops"), Waku,
                    step.Share, Margin: SamplingError(step.Share)),
                [.. wakuMeshes.Select(mesh => ShareWithHops(mesh.Hops, step.Hops))]).AsUnlike(WhyOutbound)
                .AsValueOf(ByHop, FormattableString.Invariant($"hop {step.Hops}"))),
        ], []);
    };

    /// <summary>The mean number of a node's mesh peers, which are one hop away.</summary>
    private static double MeanDegree(int[][] hops) => hops.Average(from => from.Count(count => count == 1));

    /// <summary>Half the 95 % binomial CI of a share of Waku's receivers.</summary>
    private static double SamplingError(double share) =>
        Math.Round(1.96 * Math.Sqrt(share * (1 - share) / (WakuNodes - 1)), 3);

    /// <summary>
    /// Hop counts to each receiver when node 0 flood-publishes and the direct receivers relay through the mesh.
    /// </summary>
    /// <param name="hops">Hops in the mesh from every node to every node.</param>
    /// <param name="peers">How many nodes get the message directly.</param>
    private static int[] AfterFloodPublish(int[][] hops, int peers)
    {
        int[] receivers = [.. Enumerable.Range(1, hops.Length - 1)];
        // The sender's mesh peers are always among the direct receivers.
        int[] direct = [.. receivers.OrderBy(node => hops[0][node] != 1).Take(peers)];
        return [.. receivers.Select(node => 1 + direct.Min(relay => hops[relay][node]))];
    }

    private const string WhySparse =
        "Whiteblock connected each node to only some peers, in Barabási–Albert graphs. The model, like flow-go, "
        + "connects all";

    private const string WhyOutbound =
        "nwaku keeps at least three outbound peers in its mesh (`dOut`), and its testbed connected each node to only "
        + "some peers. The model has no outbound quota, and connects all";

    /// <summary>Per seed, the hop counts from every node to every node.</summary>
    private static IEnumerable<int[][]> Meshes(int nodes) =>
        Enumerable.Range(1, Seeds).Select(seed => GossipMesh.HopCounts(nodes, MeasuredMesh, (ulong)seed));

    private static double ShareWithHops(int[] hops, int hopCount) =>
        (double)hops.Count(hop => hop == hopCount) / hops.Length;
}
