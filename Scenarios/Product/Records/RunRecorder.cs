using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.HotStuff;
using FlowSim.Oracles;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Records;

/// <summary>Produces a run's record using only the inputs that its id hashes.</summary>
/// <remarks>
/// This class is the root of the code that <see cref="Build.Hash"/> covers. It must not depend on a planned run, whose
/// other fields could change a record without changing its id.
/// </remarks>
/// <param name="id">The run id.</param>
/// <param name="spec">The simulator's input.</param>
/// <param name="warmupViews">Initial views excluded from the measurement.</param>
internal sealed class RunRecorder(string id, RunSpec spec, ulong warmupViews)
{
    /// <summary>Simulates and measures the run.</summary>
    /// <param name="key">The run's label; not stored in the record.</param>
    /// <param name="checksInvariants">Whether invariants are checked.</param>
    /// <param name="extraProbes">Additional probes.</param>
    /// <param name="hooks">Injection points, such as the event queue.</param>
    public RunRecord Simulate(
        RunKey key, bool checksInvariants, IReadOnlyList<IProbe> extraProbes, TestHooks hooks, CancellationToken cancel)
    {
        var observer = new RunObserver(key, spec, warmupViews) { Cancel = cancel };
        IReadOnlyList<IProbe> oracles = checksInvariants ? OracleCatalogue.All(spec) : [];
        try
        {
            return CreateRecord(id, Simulation.Run(spec, [observer, .. oracles, .. extraProbes], hooks, cancel),
                observer);
        }
        catch (InvariantViolation violation) when (IsExpectedOutcome(violation, observer))
        {
            violation.IsResult = true;
            throw;
        }
    }

    /// <summary>Whether a violation is a legitimate result and no bug in FlowSim: more nodes were faulty than the
    /// protocol tolerates, and no unrelated exception caused it.</summary>
    public static bool IsExpectedOutcome(InvariantViolation violation, RunObserver observer) =>
        (violation.InnerException is null or ByzantineThresholdExceededException) && !observer.ToleratesFaults;

    public static RunRecord CreateRecord(string id, RunResult result, RunObserver observer) => new(
        id, Build.Hash, result.Digest, result.Checkpoints, result.EndedAt.Nanoseconds, observer.HighestView,
        result.Deliveries, result.Events, observer.Measure(result) with { Digest = result.Digest });
}
