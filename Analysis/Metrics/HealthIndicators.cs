using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Derives those indicators of a run's <see cref="Health"/> that follow from its other measurements.</summary>
internal static class HealthIndicators
{
    /// <summary>A run's stored health. A run from a baseline file has only metric values, so its health is derived from
    /// those.</summary>
    public static Health HealthOf(Measurement run) => run.Health ?? FromMetrics(run);

    /// <summary>The indicators that follow from a run's metrics, disruptions and divergence cases.</summary>
    public static Health FromMetrics(Measurement run) => new()
    {
        HasIncorrectSeal = run.Divergence?.WrongSealAt is not null || run[WindowMetrics.IncorrectSeal.Name] > 0
            || run[IncorrectSeals.Count.Name] > 0 || run[ConsistentButWrong.Kind.Name] > 0,
        IncorrectSeals = (int?)run[IncorrectSeals.Count.Name],
        UnverifiedSeals =
            (int)(run[PipelineMetrics.UnverifiedSeals.Name] ?? run[PipelineMetrics.EmergencySeals.Name] ?? 0),
        UnsealedShare = run[PipelineMetrics.Unsealed.Name],
        // The unsealed share of the whole run is a lower bound for the share in the worst two minutes.
        WorstTransactionLoss = run[PipelineMetrics.Unsealed.Name] is { } share ? new LossWindow(share) : null,
        FallbackSeconds = FallbackSecondsOf(run),
        StuckNodes =
            [.. (run.Divergence?.Cases ?? []).Where(nodeCase => nodeCase.IsStuck).Select(nodeCase => nodeCase.Node)
            .Distinct()],
        Drift = ScheduleDrift.DriftOf(run),
    };

    /// <summary>Whether a run began in fallback mode and never left it. Only entering that mode is a symptom.</summary>
    internal static bool StaysInFallback(Measurement run) => run.Health is { FallbackSeconds: null }
        && run.Find(EpochMetrics.FallbackTime.Name) is { Value: > 0, Censoring: CensoringKind.AtLeast };

    /// <summary>The time in epoch fallback mode; null unless the run entered it. It is read from the disruptions, as
    /// the metric also counts a run that begins in that mode.</summary>
    private static CensoredValue? FallbackSecondsOf(Measurement run)
    {
        Disruption[] periods =
            [.. (run.Disruptions ?? []).Where(disruption => disruption.Stage is StalledStage.Epochs)];
        if (periods.Length == 0) return null;
        bool lastsToEnd = periods.Any(disruption => disruption.During.Until is null);
        return new CensoredValue(periods.Sum(disruption => disruption.Held.TotalSeconds),
            lastsToEnd ? CensoringKind.AtLeast : CensoringKind.None);
    }
}
