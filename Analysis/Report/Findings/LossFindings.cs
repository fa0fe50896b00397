using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Reports refused and lost transactions, however few they are.</summary>
internal static class LossFindings
{
    public const string Code = "lost-transactions", Label = "Transactions were refused or lost";

    public static IEnumerable<Occurrence> Detect(ScenarioResult result) =>
        result.Samples.Where(sample => sample.Runs.Any(LossText.HasLoss)).Select(OccurrenceIn);

    /// <summary>Whether a run's lack of losses is evidence. It is not under time compression, which shortens the pauses
    /// in which transactions expire, nor in a stall that outlasts the run, as their fate is still open.</summary>
    public static bool CanRecordShowLosses(Measurement run) => run is { Health.Fates.Submitted: > 0, Clock: null }
        && !RunStalls.Outages(run).Any(stall => stall.IsOpen)
        && run.Find(LossMetrics.Lost.Name) is not { Censoring: CensoringKind.AtLeast };

    /// <summary>Whether each run's unsealed transactions are nearly all refused or lost, and hardly any were sealed
    /// late. This finding then covers the one on unsealed transactions.</summary>
    public static bool HasNoLateSeals(Occurrence occurrence) => occurrence.Runs.All(run =>
        LossText.HasLoss(run) && run.Health!.LateShare < UnsealedText.NegligibleShare);

    public static RichText Say(FindingText text) =>
        text.SentenceWithRuns(
            $"{MetricFormatter.Capitalized(LossText.Clause(
                text.Occurrences.SelectMany(occurrence => occurrence.Runs)))},");

    private static Occurrence OccurrenceIn(ScopedRuns sample)
    {
        TransactionFates[] fates = [.. sample.Runs.Where(LossText.HasLoss).Select(run => run.Health!.Fates!)];
        FindingEvidence evidence = new(fates.Length, sample.Runs.Count)
        {
            Count = int.CreateSaturating(fates.Sum(run => run.Failed)),
            Value = fates.Max(run => run.FailedShare),
            Cause = Strings.NameOf(LossText.RankReasons(fates)[0]),
        };
        return new(sample.Scope, evidence)
        {
            AffectsRun = LossText.HasLoss,
            Size = FormattedValue.Largest(
                fates.Select(run => new FormattedValue(run.Failed, Notation.Count))),
        };
    }
}
