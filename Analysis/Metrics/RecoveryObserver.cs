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
        { Needs = Requirement.Runbook, NeededFrequentNotices = [typeof(Notice.Finalized)] };

    /// <summary>How long sealing stalls before operators are alerted.</summary>
    private readonly SimDuration alertDelay = spec.Upgrade!.Runbook!.Alert.For;

    /// <summary>When operators found a cause that does not end with a fault, or sporked.</summary>
    private readonly List<SimTime> lastingCauseTimes = [];

    private readonly StageGaps sealing = new();

    /// <summary>The times at which an operators' diagnosis found the network down.</summary>
    private readonly List<SimTime> diagnosisTimes = [];

    /// <summary>When operators took a step of the runbook, including a spork as the last resort.</summary>
    private readonly List<SimTime> stepTimes = [];

    private readonly HashSet<int> rolledBackNodes = [];
    private bool hasDecidedToSpork;
    private bool isCalledOff;

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block.Payload: Payload.Main payload }:
                sealing.Reach(payload.LastSeal.Height, entry.At);
                break;
            case Notice.Diagnosed diagnosis:
                hasDecidedToSpork |= diagnosis.Cause == IncidentCause.RepairFailed;
                if (diagnosis.IsOutage) diagnosisTimes.Add(entry.At);
                if (diagnosis.Cause is not (IncidentCause.OfflineNodes or IncidentCause.Unknown))
                    lastingCauseTimes.Add(entry.At);
                break;
            case Notice.Mended { What: Remedy.RollBack }:
                rolledBackNodes.Add(entry.Node.Index);
                break;
            case Notice.StepTaken:
            case Notice.Sporked when hasDecidedToSpork:
                stepTimes.Add(entry.At);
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
    public Outage[] RepairedStalls(SimTime end) =>
        [.. sealing.Stalls(end).Where(stall => NeededSteps(stall) && !EndedWithFault(stall))];

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        Outage[] outages = RepairedStalls(end);
        sheet.Put(RecoveryMetrics.Outages, outages.Length);
        sheet.Put(OutageTime, Outage.Total(outages, end));
        sheet.Put(RepairedNodes, rolledBackNodes.Count);
        sheet.Put(Sporks, hasDecidedToSpork ? 1 : 0);
        sheet.Put(CalledOff, isCalledOff ? 1 : 0);
    }

    /// <summary>Whether a stall began and ended with a temporary fault, so that the steps meanwhile were futile.
    /// </summary>
    private bool EndedWithFault(Outage stall)
    {
        IEnumerable<Window> faults = spec.LinkFaults.Where(fault => fault.MayLose).Select(fault => fault.During)
            .Concat(spec.NodeFaults.Where(fault => fault.Effect.IsOffline).Select(fault => fault.During));
        bool hasLastingCause = lastingCauseTimes.Exists(at => stall.From < at && at < stall.Until);
        return !hasLastingCause && faults.Any(fault => Explains(fault) && !HasStepAfter(fault));

        bool Explains(Window fault) => fault.From <= stall.From + StageGaps.Tolerance
            && stall.From < fault.Until && fault.Until <= stall.Until;
        bool HasStepAfter(Window fault) => stepTimes.Exists(step => fault.Until <= step && step < stall.Until);
    }

    /// <summary>
    /// Whether operators acted during a stall, after an alert or diagnosis. A stall that ends before any runbook step,
    /// or that a runbook step caused, needed no recovery.
    /// </summary>
    private bool NeededSteps(Outage stall)
    {
        return stepTimes.Exists(step => (stall.Until is null || step < stall.Until) && WasNoticedBy(step));

        bool WasNoticedBy(SimTime step) => stall.From + alertDelay < step
            || diagnosisTimes.Exists(diagnosedAt => stall.From + StageGaps.Tolerance < diagnosedAt
                && diagnosedAt <= step);
    }
}
