using FlowSim.Tests.Golden;
using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Oracles;

/// <summary>Runs in which every node keeps to the protocol as far as faults let it: every oracle is silent.</summary>
/// <remarks>Whoever finds a correct run that an oracle breaks adds it here.</remarks>
internal static class CorrectRuns
{
    private static readonly Dictionary<string, Func<RunSpec>> Specs = new(StringComparer.Ordinal)
    {
        ["crashes and restarts"] = () => Some.World(7, views: 200) with
        {
            NodeFaults = [Crash(10, 40, 0), Crash(20, 21, 1), Crash(60, 80, 2, 3, 4), Crash(100, null, 5)],
        },
        ["all restart at once"] = () => Some.World(7, views: 200) with
        {
            NodeFaults = [Crash(30, 40, 0, 1, 2, 3, 4, 5, 6)],
        },
        ["a third down for ever"] = () => Some.World(7, views: 300) with { NodeFaults = [Crash(0, null, 3, 5)] },
        ["a return after a long crash"] = () => Some.World(7, views: 1_200) with
        {
            NodeFaults = [Crash(10, 600, 3)],
        },
        ["outages now and then"] = () => Some.World(20, views: 1_000) with
        {
            Outages = new Outages(Of(20, 0, 1, 2, 3, 4, 5), SimDuration.FromSeconds(60), SimDuration.FromSeconds(20)),
        },
        ["a disk lost for good"] = () => Some.World(7, views: 200) with
        {
            NodeFaults = [new NodeFault.Crash(During(20, 40), Of(7, 4), DiskLoss.Everything)],
        },
        ["a partition that heals"] = () => Some.World(7, views: 200) with
        {
            LinkFaults =
            [
                new LinkFault.Cut(During(20, 60), Of(7, 0, 1, 2), Of(7, 3, 4, 5, 6)),
                new LinkFault.Cut(During(20, 60), Of(7, 3, 4, 5, 6), Of(7, 0, 1, 2)),
            ],
        },
        ["a node cut off and back"] = () => Some.World(7, views: 200) with
        {
            LinkFaults = [new LinkFault.Cut(During(20, 60), Of(7, 0, 1, 2, 3, 4, 5, 6), Of(7, 6))],
        },
        ["loss, slow links and duplicates"] = RoughLinks,
        ["pauses, wrong clocks and slow nodes"] = () => Some.Mainnet(views: 150) with
        {
            NodeFaults =
            [
                new NodeFault.Pause(During(20, 35), Of(94, [.. Enumerable.Range(0, 40)])),
                new NodeFault.Skew(During(10, 90), Of(94, 50, 51), SimDuration.FromSeconds(3)),
                new NodeFault.Skew(From(0), Of(94, 52), SimDuration.FromSeconds(-30)),
                new NodeFault.Slow(During(50, 70), Of(94, 60, 61, 62), 20_000_000),
            ],
        },
        ["twins below a third"] = Twins,
        ["mainnet"] = () => Some.Mainnet(views: 200, followers: 10),
        ["a spork"] = () => Spork(),
        ["a spork, and backups of before"] = () => Spork(new OperatorAct.Restore(
            StrategyWorld.Only(8, 12, 18), SimTime.FromSeconds(80), SimTime.FromSeconds(10), 1)),
        ["a joiner"] = () => StrategyWorld.Spec(new HeightCoordinatedUpgrade(), StrategyWorld.TheBoundary).WithJoiner(),
        ["restored and copied disks"] = () => UpgradeWorldTests.Spec(SomeUpgrade.Spec with
        {
            Acts =
            [
                new OperatorAct.Restore(SomeUpgrade.Only(8, 12, 18), SimTime.FromSeconds(50), SimTime.FromSeconds(20),
                    1),
                new OperatorAct.CopyDisk(SomeUpgrade.Only(10), SimTime.FromSeconds(52), 11, 1),
            ],
        }),
    };

    /// <summary>All names: those above and the golden worlds'.</summary>
    public static IEnumerable<string> Names => Specs.Keys.Concat(GoldenDigestTests.Names);

    /// <summary>The run of a name.</summary>
    public static RunSpec Spec(string name) =>
        Specs.TryGetValue(name, out Func<RunSpec>? spec) ? spec() : GoldenDigestTests.Spec(name);

    internal static Window During(long from, long until) => new(SimTime.FromSeconds(from), SimTime.FromSeconds(until));

    internal static Window From(long from) => new(SimTime.FromSeconds(from), SimTime.Never);

    internal static NodeSet Of(int population, params int[] members) => new(population, members);

    private static NodeFault.Crash Crash(long from, long? until, params int[] nodes) =>
        new(until is { } end ? During(from, end) : From(from), Of(7, nodes));

    private static RunSpec RoughLinks()
    {
        NodeSet all = Of(10, [.. Enumerable.Range(0, 10)]);
        return Some.World(10, views: 200) with
        {
            LinkFaults =
            [
                new LinkFault.Loss(During(5, 100), all, all, 200_000),
                new LinkFault.Duplicate(During(0, 120), all, all, 300_000, SimDuration.FromMilliseconds(70)),
                new LinkFault.Slow(During(40, 60), all, Of(10, 1, 2, 3), 8_000_000, SimDuration.FromMilliseconds(900)),
            ],
        };
    }

    private static RunSpec Twins()
    {
        RunSpec spec = Some.World(7, views: 200);
        return spec with
        {
            Nodes = [.. spec.Nodes, spec.Nodes[0] with { Name = "twin", TwinOf = spec.Nodes[0].Name }],
        };
    }

    private static RunSpec Spork(params OperatorAct[] acts) => StrategyWorld.Spec(
        new SporkUpgrade(new SporkPlan(1, SimTime.FromSeconds(30), SimDuration.Zero)),
        new ContractCall.SetFreezePeriod(10), StrategyWorld.Upgrade with { Releases = [], Acts = acts });
}
