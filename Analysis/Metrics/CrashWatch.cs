using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Counts each node's exits on an error by cause, and keeps the last one for a node that gets stuck.</summary>
/// <remarks>Stops that the scenario orders and exits for a newer version do not count. Exits over conflicting seals or
/// a full seal pool do not count in a run that halts or stalls, as answers report the halt or stall instead.</remarks>
internal sealed class CrashWatch(RunSpec spec)
{
    /// <summary>The cause to which each node's next exit would be attributed. Null stands for conflicting seals or a
    /// full seal pool.</summary>
    private readonly CrashCause?[] pendingCauses = new CrashCause?[spec.Nodes.Count];

    private readonly SortedDictionary<(int Node, CrashCause? Cause), int> exitCounts = [];

    /// <summary>Each node's last exit or refused start.</summary>
    private readonly (SimTime At, StuckCause Cause)?[] lastFailures = new (SimTime, StuckCause)?[spec.Nodes.Count];

    /// <summary>Each exit that repeats an earlier one of its node.</summary>
    private SampleLog? repeatedExits;

    public void SampleInto(PeriodSamples samples) =>
        repeatedExits = samples.Open(SymptomSigns.RepeatedCrashes, (log, period) => log.Sum(period));

    /// <summary>Why a node is stuck: its last failure since it stopped working.</summary>
    public StuckNode Diagnose(string name, DivergenceLog? log)
    {
        var failure = lastFailures[Enumerable.Range(0, spec.Nodes.Count).First(node => spec.Nodes[node].Name == name)];
        DivergenceCase? start = log?.Cases.FirstOrDefault(nodeCase => nodeCase.IsStuck && nodeCase.Node == name);
        StuckCause cause = failure is null || failure.Value.At < start?.Idle?.From
            ? StuckCause.NoProgress : failure.Value.Cause;
        // A refused start opens no case.
        if (cause is StuckCause.SchemaTooNew or StuckCause.BrokenImage)
            start = log?.NextStarts.FirstOrDefault(next => next.Node == name) ?? start;
        return new StuckNode(name, cause, start?.Kind, start?.Image);
    }

    /// <param name="hasStalls">Whether the run's health has a stall or a repair.</param>
    public IEnumerable<NodeCrashes> Summarize(Measurement run, bool hasStalls)
    {
        bool hasChainStopped = hasStalls || run.Halted is not null || run.UnsealedSince is not null
            || run.Disruptions!
                .Any(disruption => disruption.Obstacle.Cause is StallCause.ExecutionFork or StallCause.LostQuorum);
        return exitCounts.Where(count => count.Key.Cause is not null || !hasChainStopped)
            .GroupBy(count => (count.Key.Node, Cause: count.Key.Cause ?? CrashCause.OtherError), count => count.Value)
            .Select(exits => new NodeCrashes(spec.Nodes[exits.Key.Node].Name, exits.Key.Cause, exits.Sum()));
    }

    public void On(int node, Notice notice, SimTime at)
    {
        if (FindFailure(node, notice) is { } failure) lastFailures[node] = (at, failure);
        // Only a run with an upgrade reports why a process ends, but a node without a beacon key exits in any run.
        if (notice is Notice.BeaconKeyMissing) Count(node, CrashCause.NoBeaconKey, at);
        if (notice is Notice.Ending { Cause: StopCause.Failure } && pendingCauses[node] is not CrashCause.NoBeaconKey)
            Count(node, pendingCauses[node], at);
        pendingCauses[node] = notice switch
        {
            Notice.Started => CrashCause.OtherError,
            Notice.ChunkCrashed => CrashCause.Bug,
            Notice.BeaconKeyMissing => CrashCause.NoBeaconKey,
            Notice.NotInSnapshot => CrashCause.NotInSnapshot,
            Notice.Diverged or Notice.StateMismatch => CrashCause.DivergedState,
            Notice.ExecutionFork or Notice.SealPoolOverflow => null,
            _ => pendingCauses[node],
        };
    }

    private StuckCause? FindFailure(int node, Notice notice) => notice switch
    {
        Notice.RefusedToStart start => start.IsBroken ? StuckCause.BrokenImage : StuckCause.SchemaTooNew,
        Notice.Ending { Cause: StopCause.Outdated } => StuckCause.Outdated,
        Notice.Ending { Cause: StopCause.Failure } => ErrorOf(node),
        // Without an upgrade, nothing restarts a node, so one that is stuck has exited at its last stop.
        Notice.Stopped when spec.Upgrade is null => ErrorOf(node),
        _ => null,
    };

    private StuckCause ErrorOf(int node) => (StuckCause)(pendingCauses[node] ?? CrashCause.OtherError);

    private void Count(int node, CrashCause? cause, SimTime at)
    {
        int count = exitCounts[(node, cause)] = exitCounts.GetValueOrDefault((node, cause)) + 1;
        if (count > 1) repeatedExits?.Add(at, value: 1);
    }
}
