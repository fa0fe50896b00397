using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Faults;
using FlowSim.Specs;
using static FlowSim.Analysis.Metrics.RecoveryMetrics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures the outages that needed the runbook, and the repairs, sporks and cancelled upgrades.</summary>
internal sealed class RecoveryObserver(RunSpec spec) : IMeter
{
    public static readonly MeterKind Kind =
        new(All, (spec, _) => new RecoveryObserver(spec))
        { Needs = Requirement.Runbook, Frequent = [typeof(Notice.Finalized)] };

    /// <summary>How long sealing stalls before operators are alerted.</summary>
    private readonly SimDuration alertDelay = spec.Upgrade!.Runbook!.Alert.For;

    /// <summary>When operators found a cause that does not end with a fault, or sporked.</summary>
    private readonly List<SimTime> lastingCausesAt = [];

    private readonly StageProgress sealing = new();

    /// <summary>The times at which an operators' diagnosis found the network down.</summary>
    private readonly List<SimTime> diagnosesAt = [];

    /// <summary>When operators took a step of the runbook, including a spork as the last resort.</summary>
    private readonly List<SimTime> stepsAt = [];

    private readonly HashSet<int> repaired = [];
    private bool isSporked;
    private bool isCalledOff;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block.Payload: Payload.Main payload }:
                sealing.Reach(payload.LastSeal.Height, entry.At);
                break;
            case Notice.Diagnosed found:
                isSporked |= found.Cause == IncidentCause.RepairFailed;
                if (found.IsOutage) diagnosesAt.Add(entry.At);
                if (found.Cause is not (IncidentCause.OfflineNodes or IncidentCause.Unknown))
                    lastingCausesAt.Add(entry.At);
                break;
            case Notice.Mended { What: Remedy.RollBack }:
                repaired.Add(entry.Node.Index);
                break;
            case Notice.StepTaken:
            case Notice.Sporked when isSporked:
                stepsAt.Add(entry.At);
                break;
            case Notice.CalledOff or Notice.Draining { Step: DrainStep.Unannounced or DrainStep.Cancelled }:
                isCalledOff = true;
                break;
            // An upgrade that is moved to another height is on again.
            case Notice.Draining { Step: DrainStep.Moved }:
                isCalledOff = false;
                break;
        }
    }

    /// <summary>The stalls of sealing that needed the runbook.</summary>
    public Outage[] Repairs(SimTime end) =>
        [.. sealing.Standstills(end).Where(stall => NeededSteps(stall) && !EndedWithFault(stall))];

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        Outage[] outages = Repairs(end);
        sheet.Put(RecoveryMetrics.Outages, outages.Length);
        sheet.Put(OutageTime, Outage.Total(outages, end));
        sheet.Put(RepairedNodes, repaired.Count);
        sheet.Put(Sporks, isSporked ? 1 : 0);
        sheet.Put(CalledOff, isCalledOff ? 1 : 0);
    }

    /// <summary>Whether a stall began and ended with a temporary fault, so that the steps meanwhile were futile.
    /// </summary>
    private bool EndedWithFault(Outage stall)
    {
        IEnumerable<Window> faults = spec.LinkFaults.Where(fault => fault.MayLose).Select(fault => fault.During)
            .Concat(spec.NodeFaults.Where(fault => fault.Effect.KeepsAway).Select(fault => fault.During));
        bool hasLastingCause = lastingCausesAt.Exists(at => stall.From < at && at < stall.Until);
        return !hasLastingCause && faults.Any(fault => Explains(fault) && !HasStepAfter(fault));

        bool Explains(Window fault) => fault.From <= stall.From + StageProgress.Tolerance
            && stall.From < fault.Until && fault.Until <= stall.Until;
        bool HasStepAfter(Window fault) => stepsAt.Exists(step => fault.Until <= step && step < stall.Until);
    }

    /// <summary>
    /// Whether operators acted during a stall, after an alert or diagnosis. A stall that ends before any runbook step,
    /// or that a runbook step caused, needed no recovery.
    /// </summary>
    private bool NeededSteps(Outage stall)
    {
        return stepsAt.Exists(step => (stall.Until is null || step < stall.Until) && WasNoticedBy(step));

        bool WasNoticedBy(SimTime step) => stall.From + alertDelay < step
            || diagnosesAt.Exists(found => stall.From + StageProgress.Tolerance < found && found <= step);
    }
}
