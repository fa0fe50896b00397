using System.Diagnostics;
using System.Text.Json.Serialization;
using System.Threading;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Workers;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Benchmarks;

/// <summary>Parallel efficiency benchmark: the same work on each of two cores alone, and on both at once.</summary>
/// <remarks>
/// Two cores of a shared machine may differ in speed by half, and swap ranks within minutes. So each worker is pinned
/// to a core, and compared with its own solo speed on that core. Cores may also share caches, memory or execution
/// units. For comparison, the event queue benchmark runs in the same way. It shares and allocates nothing, so its
/// slowdown is due to the machine.
/// </remarks>
internal static class ParallelRuns
{
    private const int Workers = 2;

    /// <summary>The length of the event queue benchmark, as a multiple of <c>BenchPlan.HoldEvents</c>.</summary>
    private const int QueueLengthFactor = 4;

    /// <summary>Measures parallel efficiency in wall-clock time, so other load affects the result.</summary>
    /// <exception cref="WorkerLostException">A worker ended.</exception>
    public static BenchTable Measure(BenchPlan plan, CancellationToken cancel)
    {
        Worker[] workers = [.. Enumerable.Range(0, Workers).Select(_ => new Worker(BenchWork.Order))];
        try
        {
            string pinning = PinToCores(workers);
            Rounds runs = new(workers, new BenchJob(plan.WeekViews, HoldEvents: 0, Seed: 1), cancel);
            Rounds queues =
                new(workers, new BenchJob(RunViews: 0, QueueLengthFactor * plan.QueueEvents, Seed: 1), cancel);
            for (int round = 0; round < plan.Rounds; round++)
            {
                runs.RunRound();
                queues.RunRound();
            }

            string setup = FormattableString.Invariant($"a run has {plan.WeekViews} views; {pinning}, both warm; ");
            return new BenchTable("parallel", "Two parallel runs (94 nodes, checks on), and two bare event loops",
                ["unit", "worker", "1000 units/s alone", "in parallel", "CPU ns/unit alone", "in parallel"],
                [.. runs.RowsOf("message of a run"), .. queues.RowsOf("event of a bare loop")],
                [
                    setup + "seconds are of wall-clock time; rounds: one alone, both, the other alone",
                    "two workers at once do, of what each does alone on its core (median of n rounds, 95 % interval): "
                        + $"{runs.Efficiency}; two bare loops {queues.Efficiency}",
                    "starting a worker and compiling, once per batch, and writing reports are left out",
                ])
            {
                TerminalNotes =
                [
                    setup + "rates use wall-clock time and exclude start-up",
                    $"parallel efficiency (median, 95 % CI): runs {runs.Efficiency}; event loops {queues.Efficiency}",
                ],
            };
        }
        finally
        {
            foreach (Worker worker in workers) worker.Dispose();
        }
    }

    /// <summary>Pins each worker to its own core, if possible, and returns what was done, in words.</summary>
    private static string PinToCores(Worker[] workers)
    {
        if (Cores.Usable.Count < Workers)
            return Cores.CanPin ? "only one core may be used" : "workers go where the system puts them";
        for (int i = 0; i < Workers; i++) Cores.Pin(workers[i], Cores.Usable[i]);
        return FormattableString.Invariant($"workers are kept to cores {Cores.Usable[0]} and {Cores.Usable[1]}");
    }

    /// <summary>Repeats one job on each worker alone and on all at once.</summary>
    private sealed class Rounds
    {
        private readonly Worker[] workers;
        private readonly BenchJob job;
        private readonly CancellationToken cancel;
        private readonly List<Speed>[] alone = [.. Enumerable.Range(0, Workers).Select(_ => new List<Speed>())];
        private readonly List<Speed>[] inParallel = [.. Enumerable.Range(0, Workers).Select(_ => new List<Speed>())];

        /// <summary>Warms up every worker, to exclude JIT compilation.</summary>
        public Rounds(Worker[] workers, BenchJob job, CancellationToken cancel)
        {
            (this.workers, this.job, this.cancel) = (workers, job, cancel);
            RunTogether();
        }

        /// <summary>Parallel throughput as a percentage of the summed solo throughputs; the median over
        /// rounds.</summary>
        public string Efficiency =>
            FormatPercent(Median.Compute([.. Enumerable.Range(0, alone[0].Count).Select(EfficiencyIn)], "%")!);

        public IEnumerable<IReadOnlyList<object>> RowsOf(string unit) => Enumerable.Range(0, Workers).Select(
            i => new object[]
            {
                unit, (i + 1).ToString(CultureInfo.InvariantCulture),
                Rates(alone[i]), Rates(inParallel[i]), Costs(alone[i]), Costs(inParallel[i]),
            });

        /// <summary>
        /// Runs one round. The workers take turns to go first, so that drift in machine speed favours neither.
        /// </summary>
        public void RunRound()
        {
            int first = alone[0].Count % Workers;
            RunAlone(first);
            Speed[] speeds = RunTogether();
            for (int i = 0; i < Workers; i++) inParallel[i].Add(speeds[i]);
            RunAlone(Workers - 1 - first);
        }

        private double EfficiencyIn(int round) =>
            100 * inParallel.Sum(speeds => speeds[round].Rate) / alone.Sum(speeds => speeds[round].Rate);

        private void RunAlone(int i) => alone[i].Add(BenchWork.RunOn(workers[i], job, cancel));

        private Speed[] RunTogether()
        {
            Speed[] speeds = new Speed[Workers];
            WorkerPool.Distribute([.. Enumerable.Range(0, Workers)], Workers, (slot, _, stop) =>
            {
                speeds[slot] = BenchWork.RunOn(workers[slot], job, stop);
                // Retires the slot, so that each worker gets exactly one job.
                return false;
            }, cancel);
            return speeds;
        }

        private static string FormatPercent(Estimate share)
        {
            string interval = share.HasInterval
                ? FormattableString.Invariant($"[{share.Low:F1}, {share.High:F1}]")
                : "[no interval]";
            return FormattableString.Invariant($"{share.Value:F1} % {interval} (n={share.N})");
        }

        private static Spread Rates(List<Speed> speeds) => Spread.Of(speeds.Select(speed => speed.Rate / 1e3));

        private static Spread Costs(List<Speed> speeds) => Spread.Of(speeds.Select(speed => speed.Cost));
    }
}

/// <summary>CPU affinity: the cores that this process may use, if the system reports them.</summary>
internal static class Cores
{
    private const int AffinityMaskBits = 64;

    /// <summary>Whether this system can pin a process to a core.</summary>
    public static bool CanPin { get; } = OperatingSystem.IsLinux() || OperatingSystem.IsWindows();

    /// <summary>The usable core numbers, ascending; empty if pinning is unsupported.</summary>
    public static IReadOnlyList<int> Usable { get; } = ReadAffinity();

    /// <summary>Pins a worker to one of <see cref="Usable"/>.</summary>
    /// <param name="worker">A newly started worker: its existing threads may stay on other cores.</param>
    public static void Pin(Worker worker, int core)
    {
        using var process = Process.GetProcessById(worker.Id);
        if (OperatingSystem.IsLinux() || OperatingSystem.IsWindows()) process.ProcessorAffinity = (nint)(1UL << core);
    }

    private static int[] ReadAffinity()
    {
        if (!OperatingSystem.IsLinux() && !OperatingSystem.IsWindows()) return [];
        using var self = Process.GetCurrentProcess();
        ulong mask = (ulong)self.ProcessorAffinity;
        return [.. Enumerable.Range(0, AffinityMaskBits).Where(core => (mask >> core & 1) == 1)];
    }
}

/// <summary>A repeatable benchmark job of a few seconds.</summary>
/// <param name="RunViews">The number of views to simulate with mainnet's committee and oracles on; 0 runs the event
/// queue benchmark instead.</param>
/// <param name="HoldEvents">The number of events in the event queue benchmark.</param>
internal sealed record BenchJob(long RunViews, long HoldEvents, ulong Seed)
{
    private const int PendingEvents = 1000;

    public Speed Do(CancellationToken cancel)
    {
        GC.Collect();
        TimeSpan cpu = Environment.CpuUsage.TotalTime;
        long start = Stopwatch.GetTimestamp();
        long units = RunViews > 0 ? SimulateMessages(cancel) : ProcessEvents();
        return new Speed(units, Stopwatch.GetElapsedTime(start).TotalSeconds,
            (Environment.CpuUsage.TotalTime - cpu).TotalSeconds);
    }

    private long SimulateMessages(CancellationToken cancel)
    {
        RunSpec spec = BenchNetwork.Build(BenchPlan.MainnetNodes, RunViews, Seed);
        return MeasuredRun.Run(spec, checksInvariants: true, extraProbe: null, cancel).ByKind.Sum();
    }

    private long ProcessEvents()
    {
        HoldLoop.EventsPerSecond(PendingEvents, HoldEvents, Seed);
        return HoldEvents;
    }
}

/// <summary>A job's throughput, timed by the worker.</summary>
/// <param name="Units">Messages or events.</param>
/// <param name="CpuSeconds">Processor time of the worker's process.</param>
internal sealed record Speed(long Units, double WallSeconds, double CpuSeconds)
{
    /// <summary>Units per second of wall-clock time.</summary>
    public double Rate => Units / WallSeconds;

    /// <summary>Processor time per unit, in nanoseconds.</summary>
    public double Cost => CpuSeconds * 1e9 / Units;
}

/// <summary>Worker task for benchmarks: each item is a job, and its result a speed.</summary>
internal sealed partial class BenchWork : IWork
{
    public const string Kind = "jobs";

    /// <summary>The work order that configures a worker process for benchmark jobs.</summary>
    public static WorkOrder Order { get; } = WorkOrder.Of(Kind, "");

    /// <summary>Runs a job on a worker.</summary>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    /// <exception cref="WorkerLostException">The worker ended.</exception>
    /// <exception cref="WorkFailedException">The job failed.</exception>
    public static Speed RunOn(Worker worker, BenchJob job, CancellationToken cancel)
    {
        Reply reply = worker.RunTask(JsonSerializer.Serialize(job, WorkJson.Default.BenchJob), cancel);
        return JsonSerializer.Deserialize(
            reply.Result ?? throw new WorkFailedException(reply.Failure!), WorkJson.Default.Speed)!;
    }

    public string Do(string piece, CancellationToken cancel) => JsonSerializer.Serialize(
        JsonSerializer.Deserialize(piece, WorkJson.Default.BenchJob)!.Do(cancel), WorkJson.Default.Speed);

    [JsonSerializable(typeof(BenchJob))]
    [JsonSerializable(typeof(Speed))]
    private sealed partial class WorkJson : JsonSerializerContext;
}
