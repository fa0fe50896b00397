using FlowSim.Analysis.Result;
using FlowSim.Faults;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds, for each condition of a scenario, the period that its temporary faults span.</summary>
internal static class FaultPeriods
{
    /// <summary>The period of each condition that has a fault which ends within a run; null if none has.</summary>
    public static FaultPeriod[]? FindAll(IEnumerable<(string Condition, ScenarioRuns Runs)> byCondition)
    {
        FaultPeriod[] periods =
            [.. byCondition.Select(entry => Find(entry.Condition, entry.Runs)).OfType<FaultPeriod>()];
        return periods.Length > 0 ? periods : null;
    }

    private static FaultPeriod? Find(string condition, ScenarioRuns variant)
    {
        Window[] endedFaults =
        [
            .. from run in variant.Completed
               from during in run.Run.Spec.NodeFaults.Select(fault => fault.During)
                   .Concat(run.Run.Spec.LinkFaults.Select(fault => fault.During))
               where during.Until.Nanoseconds < run.Record.EndedAtNanoseconds
               select during,
        ];
        if (endedFaults.Length == 0) return null;
        long[] lengths = [.. variant.Completed.Select(run => run.Record.EndedAtNanoseconds).Order()];
        double medianRunSeconds = Math.Round(new SimTime(lengths[lengths.Length / 2]).TotalSeconds);
        return new FaultPeriod(condition, medianRunSeconds,
            endedFaults.Min(window => window.From.TotalSeconds), endedFaults.Max(window => window.Until.TotalSeconds));
    }
}
