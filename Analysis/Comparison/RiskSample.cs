using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The inputs of the formula for a rejoining node's risk, without time compression: what the release of a
/// height-coordinated upgrade changes, and the chain's rate and load.</summary>
/// <param name="Share">The share of changed chunks.</param>
/// <param name="SystemShare">The same for the system chunk, of which every block has one.</param>
/// <param name="BlockSeconds">The target view time.</param>
/// <param name="Load">Transactions per thousand seconds, which set the number of chunks.</param>
internal sealed record RealChange(double Share, double SystemShare, double BlockSeconds, long Load);

/// <summary>A start at which a node ran the new image on blocks from before the activation, and how far behind it
/// was.</summary>
/// <param name="SecondsBehind">The blocks up to the activation height that the node had not yet executed with this
/// image, in real seconds at the target view time.</param>
internal sealed record ExposedStart(WindowedCase Start, double SecondsBehind)
{
    public bool HasDiverged => Start.Outcome is CaseOutcome.Diverged;

    /// <summary>The label of the arm's point in a sweep; empty without a sweep.</summary>
    public string SweepCell { get; init; } = "";

    /// <summary>The time offline, if the start ends an outage that lasts until the activation.</summary>
    public SimDuration? Offline { get; init; }
}

/// <summary>An arm's exposed starts, to which the formula for the risk is applied.</summary>
/// <param name="Blocks">The blocks that exposed processes executed under the wrong rules.</param>
/// <param name="Chunks">The chunks of these blocks. Only the ratio of chunks to blocks is used.</param>
internal sealed record RiskSample(RealChange Change, IReadOnlyList<ExposedStart> Starts, long Blocks, long Chunks)
{
    /// <summary>Collects the starts; null without any, or without a formula for them.</summary>
    /// <param name="counted">For each of the runs, its cases (occasions to diverge) as classified by the observation
    /// window: which of them count, and which diverged.</param>
    public static RiskSample? Of(ArmRuns arm, Measurement[] runs, CountedRun[] counted)
    {
        if (arm.Change is not { } change) return null;
        ExposedStart[] starts = [.. runs.Zip(counted).SelectMany(run => StartsOf(run.First, run.Second, arm))];
        // The starts above are only the cases that the window counts. Chunks per block come from the records of all
        // exposed processes, except one that inherited a diverged state: it records its blocks, but not their chunks.
        ProcessStart[] processes = [.. runs.SelectMany(run => run.Starts)
            .Where(start => start is { Role: Role.Execution, IsExposed: true }
                && start.ExposedChunks >= start.ExposedBlocks)];
        if (starts.Length == 0 || processes.Length == 0) return null;
        return new RiskSample(
            change, starts, processes.Sum(start => start.ExposedBlocks), processes.Sum(start => start.ExposedChunks));
    }

    /// <summary>The simulated blocks up to the activation that a node had not yet executed with the image that it
    /// starts; null unless it starts before the run's only activation.</summary>
    public static long? BlocksBehind(DivergenceCase start, Measurement run)
    {
        if (run.Upgrade!.Changes is not [{ Height: { } activation }]) return null;
        if (start.StateHeight is not { } stateHeight || stateHeight + 1 >= activation) return null;
        ulong nextHeight = stateHeight + 1;
        // Blocks that the node has executed with this image before add no risk. The sum is null if there are none.
        ulong? firstAlreadyExecuted = CountedRun.AlreadyExecutedAbove(start, run) + 1;
        ulong until = ulong.Min(activation, firstAlreadyExecuted ?? activation);
        return long.Max(0, (long)until - (long)nextHeight);
    }

    private static IEnumerable<ExposedStart> StartsOf(Measurement run, CountedRun counted, ArmRuns arm)
    {
        double secondsPerBlock = arm.Change!.BlockSeconds * (run.Clock?.Factor ?? 1);
        // Restarts without a mean uptime are a single planned outage.
        SimDuration? offline =
            arm.Plans is [{ Upgrade.Operators.Restarts: { MeanUptime: null } singleOutage }, ..] ? singleOutage.Lasting
                : null;
        return from start in counted.CasesOf(ExposureMetrics.Risk)
               where start is { IsCounted: true, Case.Exposure: not null }
               // A backup that is older than the simulated chain lacks further blocks. A null count stays null.
               let blocks = BlocksBehind(start.Case, run) + (counted.Backups?.CountMissingBlocks(start.Case) ?? 0)
               where blocks is not null
               select new ExposedStart(start, blocks.Value * secondsPerBlock)
               {
                   SweepCell = arm.SweepCell,
                   Offline = start.Case.Kind is CaseKind.Restart ? offline : null,
               };
    }
}
