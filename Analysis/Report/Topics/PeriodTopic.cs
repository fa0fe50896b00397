using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words what the Answer says about the periods of disturbed runs (before, during and after a fault): those
/// that do not rank the sets, and those that runs lack.</summary>
internal static class PeriodTopic
{
    public static AnswerContent Describe(ScenarioResult result)
    {
        AnswerContent content = new() { Details = [DescribeUnjudgedSchedule(result)] };
        if (FindPeriodMetricsWithoutDisturbance(result) is [_, ..] periodMetrics)
        {
            string have = periodMetrics is [_] ? "has" : "have";
            return content with
            {
                Reasons = [$"No set is disturbed, so {Joined(periodMetrics, "and")} {have} the whole run's value."],
            };
        }

        if (SamplePeriods.FindAll(result) is not [_, ..] samples) return content;
        if (!result.AsksVerdict || !MissingPeriods.AreNeeded(result))
            return content with { Tables = result.Subject.IsUpgrade() ? PeriodTable.Build(result, samples) : [] };
        return content + new AnswerContent
        {
            Evidence = [DescribeLatencyDuring(result, samples)],

            // These explain a ranking, for which a file with only limits does not ask.
            Reasons = result.HasDefaultMetric ? [] : [ExplainWorstPeriod(result, samples), ShortRuns.Sentence(result)],
            Details = [.. samples.GroupBy(sample => sample.Condition).Select(same => DescribeTimes(result, [.. same]))],
        };
    }

    /// <summary>The metrics with a period that the scenario names, although no set is disturbed.</summary>
    public static string[] FindPeriodMetricsWithoutDisturbance(ScenarioResult result) =>
    [
        .. result.PrimaryMetrics.Union(result.Bounds.Select(bound => bound.Metric))
            .Where(metric => PeriodMetrics.Find(metric) is not null && SamplePeriods.AreWholeRuns(result)),
    ];

    /// <summary>A latency in all its periods, as a sentence; none if it was not measured.</summary>
    public static RichText[] DescribeByPeriod(SamplePeriods sample, string latency, string where = "")
    {
        RichText[] values =
            [.. RunPeriods.ConsecutivePeriods.Where(period => sample.MedianIn(latency, period) is not null)
            .Select(period =>
                Say($"{Value(latency, sample.MedianIn(latency, period)!)} {PeriodMetrics.PeriodPhrase(period)}"))];
        string name = MetricFormatter.Capitalized(MetricCatalogue.Named(latency).DisplayName);
        return values is [] ? [] : [Say($"{name}{where}: {Joined(values, "and")}.")];
    }

    public static RichText Value(string metric, IntervalEstimate value) =>
        new MetricFormatter(metric, [value.Value]).Text(value);

    /// <summary>The only set's highest deciding latency during a disturbance, unless that is its conclusion.</summary>
    private static RichText? DescribeLatencyDuring(ScenarioResult result, SamplePeriods[] samples)
    {
        if (result is not { Sets.Count: 1, Curve: null, Subject: not AnswerSubject.Impact }) return null;
        var highestFirst =
            from latency in LatencySubject.PrimaryLatencies(result)
            let metric = PeriodMetrics.In(latency, Period.During).Name
            where !result.PrimaryMetrics.Contains(metric)
            from sample in samples
            let cell = new ResultCells(result).Format(metric, sample.Set, sample.Condition)
            where cell is not null
            orderby cell.Value!.Value descending
            select Say($"During the {NameOf(sample.Disturbances)}{MetricFormatter.Under(sample.Condition, result)}, "
                + $"{MetricFormatter.SubjectOf(MetricCatalogue.Named(latency))} {cell.Words}.");
        return highestFirst.FirstOrDefault();
    }

    /// <summary>Why the worst two minutes rank the sets; null unless their disturbances differ in length.</summary>
    private static RichText? ExplainWorstPeriod(ScenarioResult result, SamplePeriods[] samples)
    {
        if (!result.RankingMetrics.Any(PeriodMetrics.IsWorstPeriod)) return null;
        return (
            from sets in samples.Where(sample => sample.DisturbedTime is not null).GroupBy(sample => sample.Condition)
            let shortest = sets.MinBy(sample => sample.DisturbedTime!.Value.Seconds)
            let longest = sets.MaxBy(sample => sample.DisturbedTime!.Value.Seconds)
            where UnequalDisturbances.DifferInLength(shortest.DisturbedTime, longest.DisturbedTime)
            select Say($"The disturbance lasts {Length(shortest)} with {shortest.Set} and {Length(longest)} with "
                + $"{longest.Set}, so their worst two minutes are compared.")).FirstOrDefault();

        static RichText Length(SamplePeriods sample) => Notation.Seconds.Text(sample.DisturbedTime!.Value.Seconds);
    }

    /// <summary>The kind of the temporary disturbances, or just "disturbances" unless there is exactly one
    /// kind.</summary>
    private static string NameOf(IEnumerable<Disturbance> all)
    {
        var kinds = all.Where(entry => entry.IsTemporary).Select(entry => entry.Kind).Distinct().ToArray();
        return kinds is [var only] ? Strings.NameOf(only).Replace('-', ' ') : "disturbances";
    }

    /// <summary>Says when the runs of one condition are disturbed, and how long the period after that is.</summary>
    private static RichText DescribeTimes(ScenarioResult result, SamplePeriods[] sets)
    {
        double from = sets.Min(sample => sample.DisturbedFrom)!.Value,
            until = sets.Max(sample => sample.DisturbedUntil)!.Value;
        RichText disturbed = $"Runs{MetricFormatter.Under(sets[0].Condition, result)} are disturbed "
            + $"{(until - from < 1 ? "at" : "from")} {Notation.Seconds.Range(from, until)}";
        double[] lengths = [.. sets.Select(sample => sample.End - sample.AfterFrom).OfType<double>()];
        return lengths is [] ? Say($"{disturbed}.")
            : Say($"{disturbed}; after covers their last {Notation.Seconds.Range(lengths.Min(), lengths.Max())}.");
    }

    private static RichText? DescribeUnjudgedSchedule(ScenarioResult result)
    {
        (string[] sets, bool areAll) = result.UnjudgedSchedules;
        if (sets is []) return null;
        string ofSets = result.Sets.Count > 1 ? $" of {OverrideText.JoinAtMostFour(sets)}" : "";
        return $"{(areAll ? "The" : "Some")} runs{ofSets} "
            + "end too soon after the last change of parameters to judge the schedule. Give them a longer 'duration'.";
    }
}
