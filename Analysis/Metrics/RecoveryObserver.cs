using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using static FlowSim.Analysis.Metrics.RecoveryMetrics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures the outages that needed the runbook, and the repairs, sporks and cancelled upgrades.</summary>
/// <param name="alert">How long sealing stalls before operators are alerted.</param>
internal sealed class RecoveryObserver(SimDuration alert) : IMeter
{
    public static readonly MeterKind Kind =
        new(All, (spec, _) => new RecoveryObserver(spec.Upgrade!.Runbook!.Alert.For))
        { Needs = Requirement.Runbook, Frequent = [typeof(Notice.Finalized)] };

    private readonly Layer sealing = new();

    /// <summary>The times at which an operators' diagnosis found the network down.</summary>
    private readonly List<SimTime> diagnoses = [];

    private readonly List<SimTime> steps = [];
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
                if (found.IsOutage) diagnoses.Add(entry.At);
                break;
            case Notice.Mended { What: Remedy.RollBack }:
                repaired.Add(entry.Node.Index);
                break;
            case Notice.StepTaken:
            case Notice.Sporked when isSporked:
                steps.Add(entry.At);
                break;
            case Notice.CalledOff:
                isCalledOff = true;
                break;
        }
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        Outage[] outages = [.. sealing.Standstills(end).Where(NeededSteps)];
        sheet.Put(Outages, outages.Length);
        sheet.Put(OutageTime, Outage.Total(outages, end));
        sheet.Put(RepairedNodes, repaired.Count);
        sheet.Put(Sporks, isSporked ? 1 : 0);
        sheet.Put(CalledOff, isCalledOff ? 1 : 0);
    }

    /// <summary>
    /// Whether operators acted during a stall, after an alert or diagnosis. A stall that ends before any runbook step,
    /// or that a runbook step caused, needed no recovery.
    /// </summary>
    private bool NeededSteps(Outage stall) => steps.Exists(step => !(stall.Until <= step) && (stall.From + alert < step
        || diagnoses.Exists(found => stall.From + Layer.Tolerance < found && found <= step)));
}
