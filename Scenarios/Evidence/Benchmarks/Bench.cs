using System.Threading;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;
using static FlowSim.Scenarios.Evidence.Benchmarks.Bench;

namespace FlowSim.Scenarios.Evidence.Benchmarks;

/// <summary>The single-threaded benchmarks: the speed of consensus by committee size, memory by run length, the event
/// queue alone, an extrapolated week of mainnet, all five roles, and whole commands. Each gives one table.</summary>
/// <remarks>Repeats are interleaved, so that a temporary slowdown of the machine affects all values equally.</remarks>
/// <param name="report">Receives progress messages.</param>
internal sealed class Bench(BenchPlan plan, Action<string> report, CancellationToken cancel)
{
    private const int MemoryNodes = 64;

    private static readonly int[] HoldSizes = [100, 1_000, 10_000];

    private readonly Dictionary<Point, List<RunCost>> costs = [];
    private readonly Dictionary<int, List<double>> queueRates = [];

    /// <summary>What is simulated.</summary>
    private enum Setup
    {
        /// <summary>No faults, and a timeout so long that no node times out.</summary>
        Healthy,

        Offline,

        /// <summary>No faults, with flow-go's default flags.</summary>
        Shipped,

        Mainnet,

        /// <summary>The shorter of the two runs whose memory use is compared.</summary>
        Short,

        Long,
    }

    /// <summary>Measures everything, and returns the tables of the report.</summary>
    public IReadOnlyList<BenchTable> Run()
    {
        report("warming up");
        foreach (bool checksInvariants in (bool[])[true, false])
        {
            foreach (bool withFaults in (bool[])[false, true])
            {
                double offline = withFaults ? BenchPlan.OfflineShare : 0;
                RunSpec spec = BenchNetwork.Build(nodes: 64, plan.ViewsOf(nodes: 64, withFaults), seed: 1, offline);
                MeasuredRun.Measure(spec, checksInvariants, cancel);
            }
        }

        HoldLoop.EventsPerSecond(pending: 100, plan.HoldEvents / 4, seed: 1);
        Point[] points = [.. Points()];
        for (int repeat = 1; repeat <= plan.Repeats; repeat++)
        {
            report(string.Create(CultureInfo.InvariantCulture, $"repeat {repeat} of {plan.Repeats}"));
            foreach (Point point in points) Measure(point, (ulong)repeat);
            foreach (int pending in HoldSizes)
                ListOf(queueRates, pending).Add(HoldLoop.EventsPerSecond(pending, plan.HoldEvents, (ulong)repeat));
        }

        report("memory");
        foreach (Setup kind in (Setup[])[Setup.Short, Setup.Long]) Measure(MemoryConfiguration(kind), seed: 1);
        report("all five roles");
        BenchTable roles = new RolesBench(plan, cancel).Table();
        report("end-to-end runs");
        BenchTable answers = new Answers(plan, cancel).Table();
        return
        [
            SpeedTable(Setup.Healthy), SpeedTable(Setup.Offline), SpeedTable(Setup.Shipped),
            MemoryTable(), QueueTable(), WeekTable(), roles, answers,
        ];
    }

    private IEnumerable<Point> Points()
    {
        (Setup Setup, IReadOnlyList<int> Nodes)[] sizesBySetup =
        [
            (Setup.Healthy, plan.Sizes), (Setup.Offline, plan.OfflineSizes), (Setup.Shipped, plan.ShippedSizes),
            (Setup.Mainnet, [BenchPlan.MainnetNodes]),
        ];
        return from sizes in sizesBySetup
               from nodes in sizes.Nodes
               from checksInvariants in (bool[])[true, false]
               select new Point(sizes.Setup, nodes, checksInvariants);
    }

    private static Point MemoryConfiguration(Setup kind) => new(kind, MemoryNodes, ChecksInvariants: true);

    private void Measure(Point point, ulong seed)
    {
        long views = point.Setup switch
        {
            Setup.Mainnet => plan.WeekViews,
            Setup.Short => plan.MemoryViews,
            Setup.Long => 2 * plan.MemoryViews,
            _ => plan.ViewsOf(point.Nodes, point.Setup == Setup.Offline),
        };
        double offline = point.Setup == Setup.Offline ? BenchPlan.OfflineShare : 0;
        bool isPatient = point.Setup is not (Setup.Offline or Setup.Shipped or Setup.Mainnet);
        RunSpec spec = BenchNetwork.Build(point.Nodes, views, seed, offline, isPatient);
        ListOf(costs, point).Add(MeasuredRun.Measure(spec, point.ChecksInvariants, cancel));
    }

    private BenchTable SpeedTable(Setup kind)
    {
        (string name, string title) = kind switch
        {
            Setup.Healthy => ("healthy", "Consensus nodes only, no faults"),
            Setup.Offline => ("offline", "Consensus nodes only, 15 % offline"),
            _ => ("shipped", "No faults, flow-go's default flags: some distant nodes time out in the longest views"),
        };
        List<IReadOnlyList<object>> rows = [.. PointsOf(kind).Select(Row)];
        (string Checks, string? Exponent)[] growth = kind == Setup.Shipped ? [] :
        [
            ("on", GrowthExponent(kind, checksInvariants: true)),
            ("off", GrowthExponent(kind, checksInvariants: false)),
        ];
        return new BenchTable(name, title,
            [
                "nodes", "checks", "views", "1000 messages/CPU-s", "1000 events/CPU-s", "CPU us/block",
                "simulated s/CPU-s", "peak heap MB", "live heap MB", "peak RSS MB", "CPU us/view",
            ],
            rows, [.. growth.Select(
                entry => $"CPU per decision grows as nodes^{entry.Exponent} with oracles {entry.Checks}")])
        {
            TerminalNotes =
                [.. growth.Select(
                    entry => $"CPU time per block grows as nodes^{entry.Exponent} with checks {entry.Checks}")],
        };
    }

    private object[] Row(Point point)
    {
        List<RunCost> runs = costs[point];
        long views = plan.ViewsOf(point.Nodes, point.Setup == Setup.Offline);
        return
        [
            point.Nodes, OnOff(point), views,
            Over(runs, run => run.MessagesPerSecond / 1e3), Over(runs, run => run.EventsPerSecond / 1e3),
            Over(runs, run => run.MicrosecondsPerDecision), Over(runs, run => run.SimulatedPerSecond),
            Over(runs, run => run.Memory.ManagedPeak / 1e6), Over(runs, run => run.Memory.Live / 1e6),
            Over(runs, run => run.Memory.ResidentPeak / 1e6), Over(runs, run => run.CpuSeconds * 1e6 / views),
        ];
    }

    /// <summary>The exponent of a power law fitted to the CPU time per block over the committee size, as
    /// text.</summary>
    private string? GrowthExponent(Setup kind, bool checksInvariants)
    {
        IEnumerable<(double, double)> costBySize =
            from point in PointsOf(kind)
            where point.ChecksInvariants == checksInvariants
            from run in costs[point]
            select ((double)point.Nodes, run.MicrosecondsPerDecision);
        return PowerLaw.Exponent([.. costBySize])?.ToText(3);
    }

    private BenchTable MemoryTable()
    {
        List<IReadOnlyList<object>> rows = [];
        foreach (Setup kind in (Setup[])[Setup.Short, Setup.Long])
        {
            RunCost run = OnlyRunOf(kind);
            rows.Add(
            [
                MemoryNodes, run.Decisions, Over([run], r => r.Memory.ManagedPeak / 1e6),
                Over([run], r => r.Memory.Live / 1e6), Over([run], r => r.Memory.ResidentPeak / 1e6),
            ]);
        }

        long heapGrowth = OnlyRunOf(Setup.Long).Memory.Live - OnlyRunOf(Setup.Short).Memory.Live;
        string megabytes = FormattableString.Invariant($"{heapGrowth / 1e6:+0.00;-0.00} MB");
        return new BenchTable("memory", "Memory use by run length, checks on",
            ["nodes", "blocks", "peak heap MB", "live heap MB", "peak RSS MB"], rows,
            [
                $"live heap of the longer run less the shorter: {megabytes} "
                + "(a run keeps 4,096 finalized heights and up to 20,000 rows of its course)",
            ])
        {
            TerminalNotes =
                [$"live heap growth: {megabytes} (a run retains 4,096 finalized heights and up to 20,000 view rows)"],
        };

        RunCost OnlyRunOf(Setup kind) => costs[MemoryConfiguration(kind)][0];
    }

    private BenchTable QueueTable()
    {
        List<IReadOnlyList<object>> rows = [.. HoldSizes.Select(object[] (pending) =>
            [pending, Spread.Of(queueRates[pending].Select(rate => rate / 1e3))])];
        double queueOnlyRate = Spread.Of(queueRates[1_000]).Median;
        List<string> notes = [], terminal = [];
        foreach (Point point in PointsOf(Setup.Healthy))
        {
            double ratio = queueOnlyRate / Over(costs[point], run => run.EventsPerSecond).Median;
            notes.Add(FormattableString.Invariant(
                $"{point.Nodes} nodes, oracles {OnOff(point)}: an event costs {ratio:F1} bare ones"));
            terminal.Add(FormattableString.Invariant(
                $"{point.Nodes} nodes, checks {OnOff(point)}: a simulated event takes {ratio:F1} times as long"));
        }

        return new BenchTable("hold",
            "Event queue only (one dequeue and one enqueue per event); ratios are to 1,000 pending events",
            ["pending events", "1000 events/CPU-s"], rows, notes)
        {
            TerminalNotes = terminal,
        };
    }

    private BenchTable WeekTable()
    {
        List<IReadOnlyList<object>> rows = [];
        foreach (Point point in PointsOf(Setup.Mainnet))
        {
            List<RunCost> runs = costs[point];
            double factor = (double)BenchPlan.WeekOfViews / plan.WeekViews;
            rows.Add(
            [
                point.Nodes, OnOff(point), plan.WeekViews, Over(runs, run => run.MessagesPerSecond / 1e3),
                Over(runs, run => run.CpuSeconds * factor / 60),
            ]);
        }

        return new BenchTable("week", "A week of mainnet (756,000 views, 94 nodes), extrapolated by views",
            ["nodes", "checks", "views simulated", "1000 messages/CPU-s", "CPU minutes/week"], rows, []);
    }

    private IEnumerable<Point> PointsOf(Setup kind) => Points().Where(point => point.Setup == kind);

    private static string OnOff(Point point) => point.ChecksInvariants ? "on" : "off";

    internal static Spread Over(IEnumerable<RunCost> runs, Func<RunCost, double> figure) =>
        Spread.Of(runs.Select(figure));

    private static List<TValue> ListOf<TKey, TValue>(Dictionary<TKey, List<TValue>> lists, TKey key)
        where TKey : notnull
    {
        if (!lists.TryGetValue(key, out List<TValue>? list)) lists.Add(key, list = []);
        return list;
    }

    private readonly record struct Point(Setup Setup, int Nodes, bool ChecksInvariants);
}

/// <summary>Benchmarks whole networks: all five roles with transactions, oracles on.</summary>
internal sealed class RolesBench(BenchPlan plan, CancellationToken cancel)
{
    private const int LargestKinds = 5;
    private const long WarmupViews = 50;

    private readonly List<string> notes = [];

    /// <summary>Measures each profile at two run lengths, to expose growth with simulated time.</summary>
    public BenchTable Table()
    {
        // Warm up, or the first row would include JIT compilation of the non-consensus roles.
        RunSpec warmup = Spec("mainnet-2025", Math.Min(plan.RolesViews, WarmupViews), seed: 1);
        MeasuredRun.Measure(warmup, checksInvariants: true, cancel);
        List<IReadOnlyList<object>> rows = [];
        foreach (string profile in (string[])["mainnet-2025", "hundreds-each"])
        {
            foreach (long views in (long[])[plan.RolesViews, 2 * plan.RolesViews])
                rows.Add(Row(profile, views));
        }

        return new BenchTable("roles", "All five roles with each profile's transaction load, checks on",
            [
                "profile", "nodes", "views", "messages/block", "1000 messages/CPU-s", "simulated s/CPU-s",
                "peak heap MB", "live heap MB", "peak RSS MB", "CPU us/view",
            ],
            rows, notes)
        {
            TerminalNotes = [.. notes.Select(note =>
                note.Replace(nameof(MessageKind.Pledge), "Guarantee"))],
        };
    }

    private object[] Row(string profile, long views)
    {
        List<RunCost> runs = [];
        RunSpec spec = null!;
        for (int repeat = 1; repeat <= plan.LongRepeats; repeat++)
        {
            spec = Spec(profile, views, repeat);
            runs.Add(MeasuredRun.Measure(spec, checksInvariants: true, cancel));
        }

        if (views == plan.RolesViews) notes.Add($"{profile}: {DescribeMessageMix(runs[^1])}");
        return
        [
            profile, spec.Nodes.Count, views, Over(runs, run => (double)run.Messages / run.Decisions),
            Over(runs, run => run.MessagesPerSecond / 1e3), Over(runs, run => run.SimulatedPerSecond),
            Over(runs, run => run.Memory.ManagedPeak / 1e6), Over(runs, run => run.Memory.Live / 1e6),
            Over(runs, run => run.Memory.ResidentPeak / 1e6), Over(runs, run => run.CpuSeconds * 1e6 / views),
        ];
    }

    /// <summary>The most frequent message kinds.</summary>
    private static string DescribeMessageMix(RunCost run) => string.Join(", ",
        Enum.GetValues<MessageKind>().OrderByDescending(kind => run.ByKind[(int)kind]).Take(LargestKinds)
            .Select(kind => string.Create(CultureInfo.InvariantCulture,
                $"{kind} {100.0 * run.ByKind[(int)kind] / run.Messages:F0} %")));

    private static RunSpec Spec(string profile, long views, int seed)
    {
        string text = string.Create(CultureInfo.InvariantCulture, $$"""
            format: 2
            scenarios:
              - name: bench
                question: How fast?
                profile: {{profile}}
                network: { broadcast: direct }
                epoch: { views: {{5 * (views / 5 + 20)}}, target-view-time: 800ms }
                seeds: [{{seed}}]
                duration: { views: {{views}} }
                sets: [ { name: shipped } ]
            """);
        return Plan.Of(ScenarioFile.Of("bench", text))[0].Spec;
    }
}

/// <summary>Event queue benchmark: one dequeue and one enqueue per event (the HOLD model).</summary>
internal static class HoldLoop
{
    private const long MeanDelay = 100 * SimDuration.NanosecondsPerMillisecond;

    /// <summary>Events per CPU-second of the timing wheel.</summary>
    /// <param name="pending">The constant queue length.</param>
    /// <param name="events">Events to dequeue; delays are exponential with a mean of 100 ms.</param>
    /// <param name="seed">Seeds the delays.</param>
    public static double EventsPerSecond(int pending, long events, ulong seed)
    {
        var delays = Quantiles.Exponential(MeanDelay);
        KeyedRandom.Purpose delay = new KeyedRandom(seed).For("hold");
        var scheduler = new EventScheduler(new TimingWheel());
        for (int i = 0; i < pending; i++) Push(scheduler, delays, delay);
        TimeSpan start = Environment.CpuUsage.TotalTime;
        for (long i = 0; i < events; i++)
        {
            scheduler.TryPop(SimTime.Never, out _);
            Push(scheduler, delays, delay);
        }

        return events / (Environment.CpuUsage.TotalTime - start).TotalSeconds;
    }

    private static void Push(EventScheduler scheduler, Quantiles delays, KeyedRandom.Purpose delay)
    {
        SimTime at = scheduler.Now + new SimDuration(delays.Value(delay.Draw((ulong)scheduler.Pushed)));
        scheduler.Push(at, EventClass.Arrival, node: 0, from: 0, payload: null);
    }
}
