using FlowSim.Tests.Architecture;
using static System.FormattableString;

namespace FlowSim.Tests.Networking;

/// <summary>Compares the network with recordings of Linux's TCP and of GossipSub, and checks the manual's tables.
/// </summary>
public sealed class RecordedNetworkTests
{
    private const int Meshes = 10, LinkMs = 50;

    [Test]
    public void Packet_loss_delays_messages_as_Linux_did([Values] bool hasGossip)
    {
        Cell[] cells = Cells(hasGossip);
        Cell[] misses = [.. cells.Where(cell => cell.IsMiss)];
        Assert.That(cells, Has.Length.EqualTo(48));
        Assert.That(misses, Has.Length.AtMost(12));
        Assert.That(misses.Where(cell => cell.Loss <= 0.01), Is.Empty);
    }

    [Test]
    public void The_manual_gives_every_miss()
    {
        Cell[] cells = Cells(hasGossip: false);
        AssertIsInManual(
        [
            Invariant($"{cells.Count(cell => !cell.IsMiss)} of 48"),
            .. from cell in cells
               where cell.IsMiss || cell is { Bytes: >= 20_000, RoundTrip: 80, Loss: 0.01 or 0.05 }
               select Invariant($"| {cell.Bytes / 1e3} kB | {cell.RoundTrip} ms | {cell.Loss:0%} | ")
                   + Invariant($"{cell.Recorded:N0} ms | {cell.Simulated:N0} ms | {(cell.IsMiss ? "Miss" : "")}"),
        ]);
    }

    [Test]
    public void Gossip_spreads_as_GossipSub_did([Values(20, 94, 260)] int peers)
    {
        double[] recorded = Rows("gossipsub.csv", Invariant($"{peers},")).Single()[3..];
        int[][] hops = [.. Enumerable.Range(1, Meshes)
            .SelectMany(seed => GossipMesh.HopCounts(peers, GossipSpec.FlowGo, (ulong)seed))];
        foreach (int[] ofPublisher in hops) Array.Sort(ofPublisher);
        double copies = hops.Average(row => row.Count(hop => hop == 1)) - 1 + (1.0 / peers);
        double[] simulated = [TimeToReach(0.5), TimeToReach(0.67), TimeToReach(1), copies];
        Assert.That(simulated, Is.EqualTo(recorded).Within(15).Percent);
        IEnumerable<string> times =
            recorded[..3].Zip(simulated, (real, value) => Invariant($"{real:0} / {value:0} ms"));
        AssertIsInManual([Invariant($"| {peers} | {string.Join(" | ", times)} | {recorded[3]:0.0} / {copies:0.0} |")]);

        double TimeToReach(double share) => LinkMs * hops.Average(row => row[(int)Math.Ceiling(share * peers) - 1]);
    }

    private static void AssertIsInManual(string[] phrases)
    {
        string page = Repository.Text("docs/evidence.md");
        Assert.That(phrases.All(page.Contains), $"docs/evidence.md must have:\n{string.Join('\n', phrases)}");
    }

    private static Cell[] Cells(bool hasGossip) =>
    [
        .. from row in Rows("tcp-delivery.csv", "open-window,")
           where row[2] > 0
           let link = new OneLink((long)row[0], (long)row[1]) { Messages = 4_000, HasGossip = hasGossip }
           select new Cell(row[0], row[1], row[2], row[4], link.Times(OneLink.PacketLoss(row[2])).Average()),
    ];

    /// <summary>The numbers that follow a first column.</summary>
    private static IEnumerable<double[]> Rows(string file, string first) =>
        from line in Repository.Text($"Scenarios/Data/{file}").Split('\n')
        where line.StartsWith(first, StringComparison.Ordinal)
        select line.Split(',')[1..].Select(cell => double.Parse(cell, CultureInfo.InvariantCulture)).ToArray();

    private sealed record Cell(double Bytes, double RoundTrip, double Loss, double Recorded, double Simulated)
    {
        public bool IsMiss => Math.Abs(Simulated - Recorded) > Math.Max(10, 0.3 * Recorded);
    }
}
