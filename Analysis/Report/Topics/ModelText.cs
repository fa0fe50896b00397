using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Lists the model's assumptions and simplifications that limit a conclusion, such as time
/// compression.</summary>
internal static class ModelText
{
    public static AnswerContent Describe(ScenarioResult result)
    {
        bool needsRelease = result is { Sets: [var only], RareCause: null, RuleRollouts: null }
            && !result.IsInFlowGo(only);

        // Only sensitivity and robustness need this sentence. Other tables name the period.
        FaultPeriod[] periods = result is { Sensitivity: null, Robustness: null } ? []
            : [.. result.RankingMetrics.SelectMany(metric => PeriodText.FindFaultPeriods(result, metric))];
        return new AnswerContent
        {
            Reasons =
            [
                needsRelease ? $"This assumes a change to the software{ArmLabels.NotInFlowGo}." : null,
                result.VariantsNotInFlowGo is [] ? null
                    : $"With {OverrideText.JoinAtMostFour(result.VariantsNotInFlowGo)}, this assumes a change to the "
                        + $"software{ArmLabels.NotInFlowGo}.",
                MayCompressionBias(result) ? "Compression may bias this." : null,
                ReportedMetrics.AreLoweredBySlowness(result) ? NetworkText.SlowerIsNoGain : null,
            ],
            Details =
            [
                .. JoinerText.Lines(result.Joiners ?? []),
                ResultTables.IsAboutTransactions(result) ? ResultTables.TimeVersusLatencyNote : null,
                result.HasNoTransactions ? "No transaction was measured, so the outcomes cover only blocks." : null,
                periods is [] ? null : $"Latencies hold only for runs of {PeriodText.Length(periods)}.",
            ],
            Notes =
            [
                .. PeriodText.Notes(result, result.Estimates.Select(estimate => estimate.Metric)),
            ],
        };
    }

    private static bool MayCompressionBias(ScenarioResult result) => result.TimeCompression is { } compression
        && (compression.ExceedsRule || (result.Divergence is { } rates && AnswerSubjects.HasOnlyImpact(rates))
            || result.PrimaryMetrics.Any(metric => !result.LeavesUnmeasured(metric)
                && Qualification.IsBiased(compression, MetricCatalogue.Named(metric))));
}
