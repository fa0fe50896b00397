using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the finding <c>overload</c>.</summary>
internal static class OverloadFindings
{
    public static Occurrence Describe(Finding found, ScenarioResult result) => new(found)
    { Detail = found.Overload is { } median ? OverloadText.Rates(median) : DescribeTrend(found, result) };

    public static RichText Say(FindingText text)
    {
        List<RichText> sentences =
        [
            .. from stage in text.Occurrences.Where(occurrence => !occurrence.IsTrendOnly)
                   .GroupBy(occurrence => OverloadText.Clause([occurrence.Overload!]))
               let advice = stage.Any(occurrence => occurrence.IsLowerBound)
                   ? "latencies that grow with the length of the run are lower bounds"
                   : null
               select text.ForOnly(stage).SentenceWithRuns(MetricFormatter.Capitalized(stage.Key), advice),
        ];
        Occurrence[] trends = [.. text.Occurrences.Where(occurrence => occurrence.IsTrendOnly)];
        if (trends.Length > 0) sentences.Insert(0, text.ForOnly(trends).JoinDetailSentences());
        return RichText.Join(" ", sentences);
    }

    /// <summary>Names each set's main stage; null if only a growing latency shows some overload.</summary>
    public static string? NameStages(Occurrence[] occurrences) =>
        occurrences.Any(found => found.Overload is null)
            ? null : OverloadText.Clause(MainOf(occurrences).Select(found => found.Overload!));

    /// <summary>The cause at the main stages. Slow execution is the overload itself, and so no reason for it.</summary>
    public static string Reason(Occurrence[] occurrences)
    {
        Occurrence[] main = MainOf(occurrences);
        bool isSlowExecution = main.SelectMany(found => found.Runs)
            .All(run => run.Blocker?.Cause is StallCause.SlowExecution);
        return isSlowExecution ? "" : AffectedRuns.CauseClause(main) ?? "";
    }

    /// <summary>Names the main stages, with their capacity if all have the same.</summary>
    public static RichText? Clause(Occurrence[] occurrences)
    {
        if (NameStages(occurrences) is not { } stages) return null;
        occurrences = MainOf(occurrences);
        if (occurrences.All(occurrence => occurrence.Overload!.Stage is LoadedStage.Gossip))
        {
            Overload worst = occurrences.MaxBy(occurrence => occurrence.Overload!.LoadFactor)!.Overload!;
            return RichText.Say($"{OverloadText.Clause([worst])} ({OverloadText.Rates(worst)})");
        }

        RichText[] capacities =
            [.. occurrences.Select(occurrence => (RichText)OverloadText.Capacity(occurrence.Overload!)).Distinct()];
        return stages + (capacities is [var only] ? RichText.Say($" (capacity {only})") : "");
    }

    /// <summary>Leaves out the stages that are not the furthest over their capacity in any run, unless there is no
    /// other. A row of a table is about one stage.</summary>
    private static Occurrence[] MainOf(Occurrence[] occurrences) =>
        Array.FindAll(occurrences, found => !found.IsLesserStage) is [_, ..] main ? main : occurrences;

    /// <summary>A sentence on an overload that a growing latency shows. A problem with a metric names the stage's
    /// load; one without has its own text.</summary>
    private static RichText DescribeTrend(Finding found, ScenarioResult result)
    {
        (ResultProblem problem, string runs) = (found.Problem!, FindingText.DescribeRuns(result, found));
        if (problem.Metric is not null)
        {
            return $"The {MetricCatalogue.Named(problem.Metric).DisplayName} exceeds capacity {runs}"
                + FormattableString.Invariant($" (median {100 * problem.Value:0.#}%), so later stages' latencies ")
                + "grow with the length of the run and are lower bounds.";
        }

        bool hasDiverged =
            result.Divergence?.Arms.Any(arm => arm.Set == problem.Set && arm.Impact?.DivergedRuns > 0) is true;
        return $"{MetricFormatter.Capitalized(problem.Detail!.TrimEnd('.'))} {runs}"
            + (hasDiverged ? "; diverged nodes may be the cause." : ".");
    }
}
