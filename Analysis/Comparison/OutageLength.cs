using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>How long an outage lasts that no run has shown. The intervals of expected downtime allow for one.</summary>
/// <remarks>The longest outage seen would do for a bound, but one slow diagnosis would then hide every difference.
/// </remarks>
internal static class OutageLength
{
    /// <summary>The mean outage of some runs, or else that of their plans, in seconds.</summary>
    public static double Unseen(IReadOnlyList<Measurement> runs) =>
        runs.Where(RecoveryMetrics.HasRecovered).Average(run => run[RecoveryMetrics.OutageTime.Name])
        ?? runs.Max(run => run.PlannedOutage) ?? Planned(null, OperatorSpec.Assumed);

    /// <summary>The alert, one diagnosis and one step; without a runbook, by the default times.</summary>
    public static double Planned(Runbook? runbook, OperatorSpec operators)
    {
        RecoveryPlan alert = (runbook ?? new Runbook(0)).Alert;
        return alert.For.TotalSeconds + Mean(alert.Diagnosis) + Mean(operators.SwapDelay) + Mean(operators.Downtime);
    }

    private static double Mean(Quantiles time) => time.Body.ToArray().Average() / SimDuration.NanosecondsPerSecond;
}
