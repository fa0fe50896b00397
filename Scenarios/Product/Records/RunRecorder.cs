using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.HotStuff;
using FlowSim.Oracles;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Records;

/// <summary>Makes the record of a run from nothing but what its id is a hash of.</summary>
/// <remarks>This is the root of the code that <see cref="Build.Hash"/> covers. It must not see a planned run: whatever
/// it read there beyond these parameters could change a record without changing its id.</remarks>
/// <param name="id">The run's name on record.</param>
/// <param name="spec">What the simulator is given.</param>
/// <param name="warmupViews">First views that the measurement leaves out.</param>
internal sealed class RunRecorder(string id, RunSpec spec, ulong warmupViews)
{
    /// <summary>Simulates and measures the run.</summary>
    /// <param name="key">What the caller calls it; no part of the record's bytes.</param>
    /// <param name="isWatched">Whether the oracles watch.</param>
    /// <param name="others">Who else watches.</param>
    /// <param name="seams">What orders its events.</param>
    /// <param name="cancel">Stops soon.</param>
    public RunRecord Simulate(
        RunKey key, bool isWatched, IReadOnlyList<IProbe> others, Seams seams, CancellationToken cancel)
    {
        var observer = new RunObserver(key, spec, warmupViews);
        IReadOnlyList<IProbe> oracles = isWatched ? OracleCatalogue.All(spec) : [];
        try
        {
            return RecordOf(id, Simulation.Run(spec, [observer, .. oracles, .. others], seams, cancel), observer);
        }
        catch (InvariantViolation broken)
            when (broken.InnerException is null or ByzantineThresholdExceededException && !observer.ToleratesFaults)
        {
            broken.IsResult = true;
            throw;
        }
    }

    /// <summary>The record of a finished run.</summary>
    public static RunRecord RecordOf(string id, RunResult result, RunObserver observer) => new(
        id, Build.Hash, result.Digest, result.Checkpoints, result.EndedAt.Nanoseconds, observer.HighestView,
        result.Deliveries, result.Events, observer.Measure(result) with { Digest = result.Digest });
}
