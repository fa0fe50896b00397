using FlowSim.Network;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim;

/// <summary>Passes each notice of a run to all that read it: the digest, the stop conditions, the simulated operators
/// and the probes. Also says when the run ends.</summary>
internal sealed class RunObservers(IReadOnlyList<IProbe> probes, RunSpec spec, DigestListener? digestListener)
{
    /// <summary>Views between two checkpoints of the digest.</summary>
    private const ulong CheckpointViews = 1000;

    private readonly IProbe[] probes = [.. probes];
    private readonly INetworkProbe[] networkProbes = [.. probes.OfType<INetworkProbe>()];
    private readonly StallTimeout? stallTimeout = spec.Stop.Time == SimTime.Never ? new StallTimeout(spec) : null;
    private readonly ExecutionWait? executionWait =
        spec.Stop.Awaited is { } blocks ? new ExecutionWait(spec, blocks) : null;
    private readonly List<Checkpoint> checkpoints = [];
    private readonly View stopView = spec.Stop.View;
    private View highestView;

    public TraceDigest Digest { get; } = new();

    /// <summary>Receives every input to the digest; null if unused, to avoid the cost.</summary>
    public DigestListener? DigestListener { get; } = digestListener;

    public IReadOnlyList<Checkpoint> Checkpoints => checkpoints;

    public bool HasReachedStopView => highestView >= stopView;

    /// <summary>When the run ends, unless it reaches its stop view first, or <see cref="TryContinue"/> extends it.
    /// </summary>
    public SimTime End => spec.Stop.FixedEnd ?? Outcome?.NextCheck ?? AwaitedUntil;

    /// <summary>Decides when a run with an open end is over; null for any other run.</summary>
    public OutcomeWait? Outcome { get; set; }

    /// <summary>The users' procedures, which extend the run while they act.</summary>
    public ProcedureRun[] Procedures { get; set; } = [];

    /// <summary>The operators who read the nodes' logs; their repairs extend the run. Null for none.</summary>
    public RunbookRun? Runbook { get; set; }

    /// <summary>The operators of scripted recoveries, who read the nodes' logs; null for none.</summary>
    public Incidents? Recoveries { get; set; }

    /// <summary>The operators of a drain, who read the version beacons; null for none.</summary>
    public DrainRun? Drain { get; set; }

    /// <summary>The late operators, whose return extends the run; null for none.</summary>
    public LateOperators? LateOperators { get; set; }

    /// <summary>The restarts of selected nodes, which may wait for a height; null for none.</summary>
    public SelectedRestarts? Restarts { get; set; }

    /// <summary>The earliest end that the stop condition, the runbook and the procedures allow.</summary>
    private SimTime AwaitedUntil
    {
        get
        {
            SimTime stopTime = stallTimeout?.End ?? executionWait?.End ?? spec.Stop.Open?.Earliest ?? spec.Stop.Time;
            SimTime end = SimTime.Max(stopTime, Runbook?.RunUntil ?? SimTime.Zero);
            foreach (ProcedureRun run in Procedures) end = SimTime.Max(end, run.RunUntil);
            return end;
        }
    }

    /// <summary>Moves <see cref="End"/> on if the run's outcome is not known by then.</summary>
    /// <returns>False if the run is over.</returns>
    public bool TryContinue() => Outcome?.TryContinue(AwaitedUntil) is true;

    /// <summary>Adds a notice to the digest and passes it to the observers. The digest already has its node and
    /// time.</summary>
    public void Report(in TraceEvent entry)
    {
        DigestListener?.Invoke(new DigestEntry(entry.At, entry.Node.Index, -1, entry.Notice), Digest);
        entry.Notice.Into(Digest);
        if (entry.Notice is Notice.EnteredView { View: var view } && view > highestView) AdvanceHighestView(view);
        stallTimeout?.On(entry);
        executionWait?.On(entry);
        Outcome?.On(entry);
        Runbook?.On(entry);
        Recoveries?.On(entry);
        Restarts?.On(entry);

        // Operators who are still at work extend the wait for execution.
        if (LateOperators is { } late) executionWait?.ExtendForPause(late.BusyUntil);
        if (Drain is { } drain)
        {
            drain.On(entry.Notice);
            executionWait?.ExtendForPause(drain.BusyUntil);
        }

        foreach (IProbe probe in probes) probe.On(entry);
    }

    /// <summary>Reports a notice that affects no node, and so stays out of the digest.</summary>
    public void ReportToProbes(in TraceEvent entry)
    {
        foreach (IProbe probe in probes) probe.On(entry);
    }

    /// <summary>Passes the events of message deliveries to the network probes; null without any, to avoid the
    /// cost.</summary>
    public DeliveryListener? NetworkListener => networkProbes.Length == 0 ? null : Report;

    public void Conclude(SimTime at)
    {
        foreach (IProbe probe in probes) probe.End(at);
    }

    private void Report(in DeliveryEvent delivery)
    {
        foreach (INetworkProbe probe in networkProbes) probe.On(delivery);
    }

    private void AdvanceHighestView(View view)
    {
        ulong checkpointNumber = view.Value / CheckpointViews;
        if (highestView.Value > 0 && checkpointNumber > highestView.Value / CheckpointViews)
            checkpoints.Add(new Checkpoint(new View(checkpointNumber * CheckpointViews), Digest.Text));
        highestView = view;
    }
}
