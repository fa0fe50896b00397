using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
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

        // Only a run without execution and sealing stores FinalizedBlocks.
        bool isConsensusOnly = result.Samples.Count > 0
            && result.Samples.All(sample => sample.Runs.All(run => run.FinalizedBlocks is not null));
        bool hasNoTransactions = result.Samples.Count > 0 && result.Samples.All(sample => sample.Runs.All(run =>
            run is { FinalizedBlocks: null, Health.UnsealedShare: null }
            && Symptoms.CanShow(run, SymptomKind.UnsealedTransactions) && !LossText.HasLoss(run)));

        bool dependsOnCapacity = result.Samples.SelectMany(sample => sample.Runs).Any(DependsOnCapacity);

        // Only sensitivity and robustness need this row. The other kinds of study name the period above their Results.
        FaultPeriod[] periods = result is { Sensitivity: null, Robustness: null } ? []
            : [.. result.RankingMetrics.SelectMany(metric => PeriodText.FindFaultPeriods(result, metric))];
        bool skipsDkg =
            !isConsensusOnly && result.Samples.Take(1).SelectMany(scope => scope.Runs.Take(1)).Any(SkipsDkg);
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
                ("network", isConsensusOnly && result.AssumptionRows is [] ? "Only consensus was simulated." : null),
                ("release", result is { AssumptionRows: [], Divergence.Assumptions: [var rules] } ? rules : null),
                ("epochs", !skipsDkg ? null
                    : "Epochs switch without a DKG, and so cannot fail; 'protocol' simulates it."),
                ("load", hasNoTransactions ? "No transaction was measured, so the outcomes cover only blocks." : null),
                ("period", periods is [] ? null : $"Latencies hold only for runs of {PeriodText.Length(periods)}."),
                ("time", CompressionText.Assumption(result)),
                ("capacity", !dependsOnCapacity ? null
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

    /// <summary>Whether a run has a switchover, but no protocol state with epoch phases.</summary>
    private static bool SkipsDkg(Measurement run) => RecordedTimeline.Of(run.PackedTimeline)?.Events is { } events
        && events.Exists(entry => entry.Kind is TimelineEventKind.Switchover)
        && !events.Exists(entry => entry.Kind is TimelineEventKind.Phase);

    private static bool DependsOnCapacity(Measurement run) => run.Health is { } health && (health.Load is not null
        || health.PoolDrops is not null
        || health.Overloads.Any(overload => overload.Cause is StallCause.SlowExecution or StallCause.SlowVerification));

    private static bool MayCompressionBias(ScenarioResult result) => result.TimeCompression is { } compression
        && (compression.ExceedsRule || (result.Divergence is { } rates && AnswerSubjects.HasOnlyImpact(rates))
            || result.PrimaryMetrics.Any(metric => !CompressionText.LeavesUnmeasured(result, metric)
                && Qualification.IsBiased(compression, MetricCatalogue.Named(metric))));
}
