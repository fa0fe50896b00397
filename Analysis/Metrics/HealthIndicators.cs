using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Reads the indicators of a run's health that its other measurements hold.</summary>
internal static class HealthIndicators
{
    /// <summary>A run's health, or what its values show if it has nothing else, as a baseline's run.</summary>
    public static Health Compute(Measurement run) => run.Health ?? Count(run);

    /// <summary>The indicators that follow from a run's metrics, disruptions and divergence cases.</summary>
    public static Health Count(Measurement run) => new()
    {
        HasIncorrectSeal = run.Divergence?.WrongSealAt is not null || run[WindowMetrics.IncorrectSeal.Name] > 0
            || run[IncorrectSeals.Count.Name] > 0 || run[ConsistentButWrong.Kind.Name] > 0,
        IncorrectSeals = (int?)run[IncorrectSeals.Count.Name],
        UnverifiedSeals =
            (int)(run[PipelineMetrics.UnverifiedSeals.Name] ?? run[PipelineMetrics.EmergencySeals.Name] ?? 0),
        UnsealedShare = run[PipelineMetrics.Unsealed.Name],
        // Some two minutes are at least as bad as the whole run.
        WorstLoss = run[PipelineMetrics.Unsealed.Name] is { } share ? new LossWindow(share) : null,
        Fallback = FallbackOf(run),
        Stuck = [.. (run.Divergence?.Cases ?? []).Where(nodeCase => nodeCase.IsStuck).Select(nodeCase => nodeCase.Node)
            .Distinct()],
        Drift = ScheduleDrift.In(run),
    };

    /// <summary>Whether a run began in fallback mode and never left it. Only entering that mode is a symptom.</summary>
    internal static bool StaysInFallback(Measurement run) => run.Health is { Fallback: null }
        && run.Find(EpochMetrics.FallbackTime.Name) is { Value: > 0, Censoring: CensoringKind.AtLeast };

    /// <summary>The time in fallback mode that a run entered. Only disruptions tell it from a run's initial mode.
    /// </summary>
    private static CensoredValue? FallbackOf(Measurement run)
    {
        Disruption[] periods =
            [.. (run.Disruptions ?? []).Where(disruption => disruption.Stage is StalledStage.Epochs)];
        return periods.Length == 0 ? null : new CensoredValue(periods.Sum(disruption => disruption.Held.TotalSeconds),
            periods.Any(disruption => disruption.During.Until is null) ? CensoringKind.AtLeast : CensoringKind.None);
    }
}
