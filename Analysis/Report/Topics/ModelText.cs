using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Lists the model's assumptions and simplifications that limit a conclusion, such as time
/// compression.</summary>
internal static class ModelText
{
    public static AnswerContent Describe(ScenarioResult result)
    {
        ILookup<bool, JoinerShare> joinersByIsFarOff = (result.Joiners ?? []).ToLookup(JoinerText.IsFarOff);
        bool needsRelease = result is { Sets: [var only], RareCause: null, RuleRollouts: null }
            && !result.IsInFlowGo(only);

        // Only sensitivity and robustness need this row. The other kinds of study name the period above their Results.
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
                .. JoinerText.Lines(joinersByIsFarOff[false]),
                ResultTables.IsAboutTransactions(result) ? ResultTables.TimeVersusLatencyNote : null,
            ],
            Assumptions =
            [
                .. result.AssumptionRows.Where(assumption => !assumption.IsStatedInFile)
                    .Select(assumption => (assumption.Label, (RichText?)assumption.Text)),
                ("network",
                    result.IsConsensusOnly && result.AssumptionRows is [] ? "Only consensus was simulated." : null),
                ("release", result is { AssumptionRows: [], Divergence.Assumptions: [var rules] } ? rules : null),
                ("load", !result.HasNoTransactions ? null
                    : "No transaction was measured, so the outcomes cover only blocks."),
                ("period", periods is [] ? null : $"Latencies hold only for runs of {PeriodText.Length(periods)}."),
                ("time", CompressionText.Assumption(result)),
                ("capacity", !result.DependsOnCapacity ? null
                    : "Capacities follow from assumed processing times; put measured ones under 'processing'."),
                .. JoinerText.Lines(joinersByIsFarOff[true]).Select(text => ("nodes", (RichText?)text)),
            ],
            Notes =
            [
                // The file states these itself.
                .. result.AssumptionRows.Where(assumption => assumption.IsStatedInFile)
                    .Select(assumption => $"{assumption.Label}: {assumption.Text}"),
                .. PeriodText.Notes(result, result.Estimates.Select(estimate => estimate.Metric)),
            ],
        };
    }

    private static bool MayCompressionBias(ScenarioResult result) => result.TimeCompression is { } compression
        && (compression.ExceedsRule || (result.Divergence is { } rates && AnswerSubjects.HasOnlyImpact(rates))
            || result.PrimaryMetrics.Any(metric => !result.LeavesUnmeasured(metric)
                && Qualification.IsBiased(compression, MetricCatalogue.Named(metric))));
}
