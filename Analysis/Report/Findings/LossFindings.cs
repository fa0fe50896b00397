using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the findings on refused and lost transactions, and on failed scripts.</summary>
internal static class LossFindings
{
    public const string Code = FindingCodes.LostTransactions, Label = "Transactions were refused or lost";

    /// <summary>Gives a finding the worst run's count as its size.</summary>
    public static Occurrence Describe(Finding found) => new(found)
    { Size = FormattedValue.Largest(found.Runs.Select(run => FormattedValue.Count(run.Size!.Value))) };

    /// <summary>Whether each run's unsealed transactions are nearly all refused or lost, and hardly any were sealed
    /// late. This finding then covers the one on unsealed transactions.</summary>
    public static bool HasNoLateSeals(Occurrence occurrence) =>
        occurrence.Runs.All(run => run is { Losses: not null, Unsealed.HasNoLateSeals: true });

    public static RichText Say(FindingText text) =>
        text.SentenceWithRuns(
            $"{MetricFormatter.Capitalized(LossText.Clause(
                text.Occurrences.SelectMany(occurrence => occurrence.Runs)))},");

    public static RichText ScriptsClause(IReadOnlyList<Occurrence> occurrences) =>
        LossText.SayScripts(FormattedValue.Largest(occurrences.Select(occurrence => occurrence.Size!)))
        + (occurrences.Sum(occurrence => occurrence.Evidence.Runs) > 1 ? " per run failed" : " failed");
}
