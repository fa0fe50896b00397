using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Comparison;

/// <summary>
/// The assumed length of an outage that the sampled runs missed. Confidence intervals of expected downtime allow for
/// one.
/// </summary>
/// <remarks>The longest observed outage is not used, as one slow diagnosis would then hide every difference.</remarks>
internal static class OutageLength
{
    /// <summary>
    /// The assumed outage length in seconds: the observed mean or, without any outage, the length that the runbook
    /// implies.
    /// </summary>
    public static double Unseen(IReadOnlyList<Measurement> runs) =>
        Seen(runs) ?? runs.Max(run => run.PlannedOutage) ?? Planned(runbook: null, OperatorSpec.Assumed);

    /// <summary>
    /// The mean length in seconds of repaired outages; null without any. It includes the runs under adverse conditions
    /// to which the scenario assigns a probability.
    /// </summary>
    public static double? Seen(IReadOnlyList<Measurement> runs) =>
        runs.SelectMany(WeightedDowntime.TermsOf, (_, term) => term.Run).Where(RecoveryMetrics.HasRecovered)
            .Average(run => run[RecoveryMetrics.OutageTime.Name]);

    /// <summary>
    /// The largest downtime that confidence intervals assume for a run: the sample's mean, plus the larger of
    /// <c>unseen</c> and the sample's maximum.
    /// </summary>
    /// <remarks>
    /// Without the mean term, confidence intervals have only 90% coverage at 10 seeds if lognormal outages are
    /// frequent.
    /// </remarks>
    /// <param name="downtimes">The sample of one arm.</param>
    /// <param name="unseen">The length of an unseen outage.</param>
    public static double Ceiling(IReadOnlyList<double> downtimes, double unseen) =>
        downtimes.Append(unseen).Max() + downtimes.DefaultIfEmpty().Average();

    /// <summary>The expected seconds for the alert, one diagnosis and one recovery step; defaults apply without a
    /// runbook.</summary>
    public static double Planned(Runbook? runbook, OperatorSpec operators)
    {
        RecoveryPlan alert = (runbook ?? new Runbook(Release: 0)).Alert;
        return alert.For.TotalSeconds + Mean(alert.Diagnosis) + Mean(operators.SwapDelay) + Mean(operators.Downtime);
    }

    private static double Mean(Quantiles time) => time.Body.ToArray().Average() / SimDuration.NanosecondsPerSecond;
}
