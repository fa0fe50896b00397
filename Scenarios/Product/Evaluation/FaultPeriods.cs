using FlowSim.Analysis.Result;
using FlowSim.Faults;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>Finds the conditions whose faults end within their runs.</summary>
internal static class FaultPeriods
{
    /// <summary>The period of each such condition; null for none.</summary>
    /// <param name="byCondition">The runs under each condition.</param>
    public static FaultPeriod[]? FindAll(IEnumerable<(string Condition, ScenarioRuns Runs)> byCondition) =>
        byCondition.Select(entry => FindAll(entry.Condition, entry.Runs))
            .OfType<FaultPeriod>().ToArray() is [_, ..] periods
            ? periods
            : null;

    private static FaultPeriod? FindAll(string condition, ScenarioRuns variant)
    {
        Window[] ended =
        [
            .. from run in variant.Completed
               from during in run.Run.Spec.NodeFaults.Select(fault => fault.During)
                   .Concat(run.Run.Spec.LinkFaults.Select(fault => fault.During))
               where during.Until.Nanoseconds < run.Record.EndedAtNanoseconds
               select during,
        ];
        if (ended.Length == 0) return null;
        long[] lengths = [.. variant.Completed.Select(run => run.Record.EndedAtNanoseconds).Order()];
        return new FaultPeriod(condition, Math.Round(new SimTime(lengths[lengths.Length / 2]).TotalSeconds),
            ended.Min(window => window.From.TotalSeconds), ended.Max(window => window.Until.TotalSeconds));
    }
}
