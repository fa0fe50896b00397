using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Oracles;
using FlowSim.Scenarios.Planning;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Evidence.Benchmarks;

/// <summary>Simulates one run as <c>flowsim run</c> would, and measures its CPU time and memory.</summary>
internal static class MeasuredRun
{
    /// <summary>Simulates on this thread; nothing else may run meanwhile.</summary>
    /// <param name="checksInvariants">Whether the oracles are on; metrics are collected either way.</param>
    public static RunCost Measure(RunSpec spec, bool checksInvariants, CancellationToken cancel)
    {
        GC.Collect(2, GCCollectionMode.Aggressive, blocking: true, compacting: true);
        var memoryProbe = new MemoryProbe();
        TimeSpan start = Environment.CpuUsage.TotalTime;
        RunResult result = Run(spec, checksInvariants, memoryProbe, cancel);
        double cpu = (Environment.CpuUsage.TotalTime - start - memoryProbe.CollectionTime).TotalSeconds;
        return new RunCost(cpu, result.ByKind, result.Events, memoryProbe.FinalizedBlocks, result.EndedAt.TotalSeconds,
            memoryProbe.Memory);
    }

    /// <summary>Simulates a run without measuring its cost; the parallel benchmark times it itself.</summary>
    public static RunResult Run(RunSpec spec, bool checksInvariants, IProbe? extraProbe, CancellationToken cancel)
    {
        var observer = new RunObserver(new RunKey("bench", "bench", spec.Seed), spec, warmupViews: 0);
        List<IProbe> probes = [observer];
        if (checksInvariants) probes.AddRange(OracleCatalogue.All(spec));
        if (extraProbe is not null) probes.Add(extraProbe);
        RunResult result = Simulation.Run(spec, probes, cancel: cancel);
        observer.Measure(result);
        return result;
    }

    /// <summary>Counts finalized blocks and samples memory use.</summary>
    private sealed class MemoryProbe : IProbe
    {
        private const long BlocksPerSample = 64;

        private long managedPeakBytes;
        private long residentPeakBytes;
        private long liveBytes;

        public long FinalizedBlocks { get; private set; }

        /// <summary>CPU time of the final garbage collection, excluded from the run's.</summary>
        public TimeSpan CollectionTime { get; private set; }

        public MemoryReading Memory => new(managedPeakBytes, liveBytes, residentPeakBytes);

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is not Notice.Finalized { Block.Height.Value: var height }
                || (long)height <= FinalizedBlocks) return;
            FinalizedBlocks = (long)height;
            if (FinalizedBlocks % BlocksPerSample == 0) SampleMemory();
        }

        public void End(SimTime at)
        {
            SampleMemory();
            TimeSpan start = Environment.CpuUsage.TotalTime;
            liveBytes = GC.GetTotalMemory(forceFullCollection: true);
            CollectionTime = Environment.CpuUsage.TotalTime - start;
        }

        private void SampleMemory()
        {
            managedPeakBytes = Math.Max(managedPeakBytes, GC.GetTotalMemory(forceFullCollection: false));
            residentPeakBytes = Math.Max(residentPeakBytes, Environment.WorkingSet);
        }
    }
}

/// <summary>The resource use of one run.</summary>
/// <param name="CpuSeconds">User and system time of the process, including JIT compilation and garbage
/// collection.</param>
/// <param name="ByKind">Deliveries by kind: one message handed to one node.</param>
/// <param name="Events">Events taken from the queue.</param>
/// <param name="FinalizedBlocks">Blocks finalized by any node.</param>
internal sealed record RunCost(
    double CpuSeconds, IReadOnlyList<long> ByKind, long Events, long FinalizedBlocks, double SimulatedSeconds,
    MemoryReading Memory)
{
    public long Messages { get; } = ByKind.Sum();

    public double MessagesPerSecond => Messages / CpuSeconds;

    public double EventsPerSecond => Events / CpuSeconds;

    public double MicrosecondsPerBlock => CpuSeconds * 1e6 / FinalizedBlocks;

    public double SimulatedPerSecond => SimulatedSeconds / CpuSeconds;
}

/// <summary>Memory of a run, bytes.</summary>
/// <param name="ManagedPeak">Largest managed heap seen, garbage included.</param>
/// <param name="Live">Managed heap after a full collection at the end of the run.</param>
/// <param name="ResidentPeak">Largest resident set of the process seen.</param>
internal readonly record struct MemoryReading(long ManagedPeak, long Live, long ResidentPeak);

/// <summary>The benchmark scenarios: mainnet-2024, consensus nodes only.</summary>
/// <remarks>Without faults the timeout is 2.5 s. With flow-go's default of 1,045 ms, a large committee's farthest nodes
/// time out in some of the longest views; their broadcasts would distort the measured scaling.</remarks>
internal static class BenchNetwork
{
    /// <summary>A run of a given committee size and length. Its epoch is slightly longer than the run.</summary>
    /// <param name="nodes">Consensus nodes.</param>
    /// <param name="offlineShare">Share of permanently offline nodes.</param>
    /// <param name="hasLongTimeout">Whether the timeout is 2.5 s, instead of flow-go's default.</param>
    public static RunSpec Build(
        int nodes, long views, ulong seed, double offlineShare = 0, bool hasLongTimeout = false) =>
        Plan.Of(ScenarioWith(nodes, views, FormattableString.Invariant($"[{seed}]"), offlineShare,
            hasLongTimeout))[0].Spec;

    /// <summary>A benchmark scenario of a given committee size and length, with several seeds.</summary>
    /// <param name="seeds">Seeds in scenario syntax.</param>
    public static ScenarioFile ScenarioWith(
        int nodes, long views, string seeds, double offlineShare = 0, bool hasLongTimeout = false)
    {
        string faults = offlineShare == 0
            ? ""
            : string.Create(CultureInfo.InvariantCulture,
                $"\n    faults: [ {{ crash: {{ role: consensus, share: {offlineShare:P0} }}, "
                + $"during: 0s..100000000s }} ]")
                .Replace(" %", "%");
        string text = string.Create(CultureInfo.InvariantCulture, $$"""
            format: 2
            scenarios:
              - name: bench
                question: How fast?
                profile: mainnet-2024
                network: { broadcast: direct }
                nodes: { consensus: {{nodes}}, collection: 0, execution: 0, verification: 0, access: 0 }
                parameters: { hotstuff-min-timeout: {{(hasLongTimeout ? 2500 : 1045)}}ms }
                epoch: { views: {{5 * (views / 5 + 20)}}, target-view-time: 800ms }
                seeds: {{seeds}}
                duration: { views: {{views}} }
                sets: [ { name: shipped } ]
            """) + faults;
        return ScenarioFile.Of("bench", text);
    }
}

/// <summary>Benchmarks a full week of mainnet on one thread with oracles on.</summary>
internal static class WholeWeek
{
    public static BenchTable Measure(CancellationToken cancel)
    {
        RunCost run = MeasuredRun.Measure(
            BenchNetwork.Build(BenchPlan.MainnetNodes, BenchPlan.MainnetViewsPerWeek, seed: 1), checksInvariants: true,
            cancel);
        string days = (run.SimulatedSeconds / 86_400).ToString("F3", CultureInfo.InvariantCulture);
        return new BenchTable("whole-week", "A full week of mainnet, checks on",
            ["simulated days", "messages", "blocks", "CPU minutes", "1000 messages/CPU-s", "peak heap MB",
                "live heap MB", "peak RSS MB"],
            [
                [
                    days, run.Messages, run.FinalizedBlocks, SingleValue(run.CpuSeconds / 60),
                    SingleValue(run.MessagesPerSecond / 1e3),
                    SingleValue(run.Memory.ManagedPeak / 1e6), SingleValue(run.Memory.Live / 1e6),
                    SingleValue(run.Memory.ResidentPeak / 1e6),
                ],
            ], []);
    }

    private static Spread SingleValue(double value) => new(value, value, value, 1);
}
