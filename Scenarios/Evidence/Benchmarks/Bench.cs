using System.Threading;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;
using static FlowSim.Scenarios.Evidence.Benchmarks.Bench;

namespace FlowSim.Scenarios.Evidence.Benchmarks;

/// <summary>The single-threaded benchmarks: the speed of consensus by committee size, memory by run length, the event
/// queue alone, an extrapolated week of mainnet, all five roles, and whole commands. Each gives one table.</summary>
/// <remarks>Repeats are interleaved, so that a temporary slowdown of the machine affects all values equally.</remarks>
/// <param name="reportProgress">Receives progress messages.</param>
internal sealed class Bench(BenchPlan plan, Action<string> reportProgress, CancellationToken cancel)
{
    private const int MemoryNodes = 64;

    private static readonly int[] QueueLengths = [100, 1_000, 10_000];

    private readonly Dictionary<Configuration, List<RunCost>> costs = [];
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
        reportProgress("warming up");
        foreach (bool checksInvariants in (bool[])[true, false])
        {
            foreach (bool withFaults in (bool[])[false, true])
            {
                double offline = withFaults ? BenchPlan.OfflineShare : 0;
                RunSpec spec = BenchNetwork.Build(nodes: 64, plan.ViewsOf(nodes: 64, withFaults), seed: 1, offline);
                MeasuredRun.Measure(spec, checksInvariants, cancel);
            }
        }

        HoldLoop.EventsPerSecond(pending: 100, plan.QueueEvents / 4, seed: 1);
        Configuration[] configurations = [.. ListConfigurations()];
        for (int repeat = 1; repeat <= plan.Repeats; repeat++)
        {
            reportProgress(string.Create(CultureInfo.InvariantCulture, $"repeat {repeat} of {plan.Repeats}"));
            foreach (Configuration configuration in configurations) Measure(configuration, (ulong)repeat);
            foreach (int pending in QueueLengths)
                GetOrAddList(queueRates, pending)
                    .Add(HoldLoop.EventsPerSecond(pending, plan.QueueEvents, (ulong)repeat));
        }

        reportProgress("memory");
        foreach (Setup kind in (Setup[])[Setup.Short, Setup.Long]) Measure(MemoryConfiguration(kind), seed: 1);
        reportProgress("all five roles");
        BenchTable roles = new RolesBench(plan, cancel).Table();
        reportProgress("end-to-end runs");
        BenchTable answers = new Answers(plan, cancel).Measure();
        return
        [
            SpeedTable(Setup.Healthy), SpeedTable(Setup.Offline), SpeedTable(Setup.Shipped),
            MemoryTable(), QueueTable(), WeekTable(), roles, answers,
        ];
    }

    private IEnumerable<Configuration> ListConfigurations()
    {
        (Setup Setup, IReadOnlyList<int> Nodes)[] sizesBySetup =
        [
            (Setup.Healthy, plan.Sizes), (Setup.Offline, plan.OfflineSizes), (Setup.Shipped, plan.ShippedSizes),
            (Setup.Mainnet, [BenchPlan.MainnetNodes]),
        ];
        return from sizes in sizesBySetup
               from nodes in sizes.Nodes
               from checksInvariants in (bool[])[true, false]
               select new Configuration(sizes.Setup, nodes, checksInvariants);
    }

    private static Configuration MemoryConfiguration(Setup kind) => new(kind, MemoryNodes, ChecksInvariants: true);

    private void Measure(Configuration configuration, ulong seed)
    {
        long views = configuration.Setup switch
        {
            Setup.Mainnet => plan.WeekViews,
            Setup.Short => plan.MemoryViews,
            Setup.Long => 2 * plan.MemoryViews,
            _ => plan.ViewsOf(configuration.Nodes, configuration.Setup == Setup.Offline),
        };
        double offline = configuration.Setup == Setup.Offline ? BenchPlan.OfflineShare : 0;
        bool hasLongTimeout = configuration.Setup is not (Setup.Offline or Setup.Shipped or Setup.Mainnet);
        RunSpec spec = BenchNetwork.Build(configuration.Nodes, views, seed, offline, hasLongTimeout);
        GetOrAddList(costs, configuration).Add(MeasuredRun.Measure(spec, configuration.ChecksInvariants, cancel));
    }

    private BenchTable SpeedTable(Setup kind)
    {
        (string name, string title) = kind switch
        {
            Setup.Healthy => ("healthy", "Consensus nodes only, no faults"),
            Setup.Offline => ("offline", "Consensus nodes only, 15 % offline"),
            _ => ("shipped", "No faults, flow-go's default flags: some distant nodes time out in the longest views"),
        };
        List<IReadOnlyList<object>> rows = [.. ConfigurationsOf(kind).Select(Row)];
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

    private object[] Row(Configuration configuration)
    {
        List<RunCost> runs = costs[configuration];
        long views = plan.ViewsOf(configuration.Nodes, configuration.Setup == Setup.Offline);
        return
        [
            configuration.Nodes, OnOff(configuration), views,
            SpreadOf(runs, run => run.MessagesPerSecond / 1e3), SpreadOf(runs, run => run.EventsPerSecond / 1e3),
            SpreadOf(runs, run => run.MicrosecondsPerBlock), SpreadOf(runs, run => run.SimulatedPerSecond),
            SpreadOf(runs, run => run.Memory.ManagedPeak / 1e6), SpreadOf(runs, run => run.Memory.Live / 1e6),
            SpreadOf(runs, run => run.Memory.ResidentPeak / 1e6), SpreadOf(runs, run => run.CpuSeconds * 1e6 / views),
        ];
    }

    /// <summary>The exponent of a power law fitted to the CPU time per block over the committee size, as
    /// text.</summary>
    private string? GrowthExponent(Setup kind, bool checksInvariants)
    {
        IEnumerable<(double, double)> costBySize =
            from configuration in ConfigurationsOf(kind)
            where configuration.ChecksInvariants == checksInvariants
            from run in costs[configuration]
            select ((double)configuration.Nodes, run.MicrosecondsPerBlock);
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
                MemoryNodes, run.FinalizedBlocks, SpreadOf([run], cost => cost.Memory.ManagedPeak / 1e6),
                SpreadOf([run], cost => cost.Memory.Live / 1e6),
                SpreadOf([run], cost => cost.Memory.ResidentPeak / 1e6),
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
        List<IReadOnlyList<object>> rows = [.. QueueLengths.Select(object[] (pending) =>
            [pending, Spread.Of(queueRates[pending].Select(rate => rate / 1e3))])];
        double queueOnlyRate = Spread.Of(queueRates[1_000]).Median;
        List<string> notes = [], terminalNotes = [];
        foreach (Configuration configuration in ConfigurationsOf(Setup.Healthy))
        {
            double ratio = queueOnlyRate / SpreadOf(costs[configuration], run => run.EventsPerSecond).Median;
            notes.Add(FormattableString.Invariant(
                $"{configuration.Nodes} nodes, oracles {OnOff(configuration)}: an event costs {ratio:F1} bare ones"));
            terminalNotes.Add(FormattableString.Invariant(
                $"{configuration.Nodes} nodes, checks {OnOff(configuration)}: ")
                + FormattableString.Invariant($"a simulated event takes {ratio:F1} times as long"));
        }

        return new BenchTable("hold",
            "Event queue only (one dequeue and one enqueue per event); ratios are to 1,000 pending events",
            ["pending events", "1000 events/CPU-s"], rows, notes)
        {
            TerminalNotes = terminalNotes,
        };
    }

    private BenchTable WeekTable()
    {
        List<IReadOnlyList<object>> rows = [];
        foreach (Configuration configuration in ConfigurationsOf(Setup.Mainnet))
        {
            List<RunCost> runs = costs[configuration];
            double factor = (double)BenchPlan.MainnetViewsPerWeek / plan.WeekViews;
            rows.Add(
            [
                configuration.Nodes, OnOff(configuration), plan.WeekViews,
                SpreadOf(runs, run => run.MessagesPerSecond / 1e3),
                SpreadOf(runs, run => run.CpuSeconds * factor / 60),
            ]);
        }

        return new BenchTable("week", "A week of mainnet (756,000 views, 94 nodes), extrapolated by views",
            ["nodes", "checks", "views simulated", "1000 messages/CPU-s", "CPU minutes/week"], rows, []);
    }

    private IEnumerable<Configuration> ConfigurationsOf(Setup kind) =>
        ListConfigurations().Where(configuration => configuration.Setup == kind);

    private static string OnOff(Configuration configuration) => configuration.ChecksInvariants ? "on" : "off";

    internal static Spread SpreadOf(IEnumerable<RunCost> runs, Func<RunCost, double> valueOf) =>
        Spread.Of(runs.Select(valueOf));

    private static List<TValue> GetOrAddList<TKey, TValue>(Dictionary<TKey, List<TValue>> lists, TKey key)
        where TKey : notnull
    {
        if (!lists.TryGetValue(key, out List<TValue>? list)) lists.Add(key, list = []);
        return list;
    }

    private readonly record struct Configuration(Setup Setup, int Nodes, bool ChecksInvariants);
}

/// <summary>Benchmarks whole networks: all five roles with transactions, oracles on.</summary>
internal sealed class RolesBench(BenchPlan plan, CancellationToken cancel)
{
    private const int ListedMessageKinds = 5;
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
            profile, spec.Nodes.Count, views, SpreadOf(runs, run => (double)run.Messages / run.FinalizedBlocks),
            SpreadOf(runs, run => run.MessagesPerSecond / 1e3), SpreadOf(runs, run => run.SimulatedPerSecond),
            SpreadOf(runs, run => run.Memory.ManagedPeak / 1e6), SpreadOf(runs, run => run.Memory.Live / 1e6),
            SpreadOf(runs, run => run.Memory.ResidentPeak / 1e6), SpreadOf(runs, run => run.CpuSeconds * 1e6 / views),
        ];
    }

    /// <summary>The most frequent message kinds.</summary>
    private static string DescribeMessageMix(RunCost run) => string.Join(", ",
        Enum.GetValues<MessageKind>().OrderByDescending(kind => run.ByKind[(int)kind]).Take(ListedMessageKinds)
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
    private const long MeanDelayNanoseconds = 100 * SimDuration.NanosecondsPerMillisecond;

    /// <summary>Events per CPU-second of the timing wheel.</summary>
    /// <param name="pending">The constant queue length.</param>
    /// <param name="events">Events to dequeue; delays are exponential with a mean of 100 ms.</param>
    /// <param name="seed">Seeds the delays.</param>
    public static double EventsPerSecond(int pending, long events, ulong seed)
    {
        var delays = Quantiles.Exponential(MeanDelayNanoseconds);
        KeyedRandom.Purpose draws = new KeyedRandom(seed).For("hold");
        var scheduler = new EventScheduler(new TimingWheel());
        for (int i = 0; i < pending; i++) Push(scheduler, delays, draws);
        TimeSpan start = Environment.CpuUsage.TotalTime;
        for (long i = 0; i < events; i++)
        {
            scheduler.TryPop(SimTime.Never, out _);
            Push(scheduler, delays, draws);
        }

        return events / (Environment.CpuUsage.TotalTime - start).TotalSeconds;
    }

    private static void Push(EventScheduler scheduler, Quantiles delays, KeyedRandom.Purpose draws)
    {
        SimTime at = scheduler.Now + new SimDuration(delays.Value(draws.Draw((ulong)scheduler.Pushed)));
        scheduler.Push(at, EventClass.Arrival, node: 0, from: 0, payload: null);
    }
}
