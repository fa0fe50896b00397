using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Words how a release changes the latencies, by comparing the periods before, during and after its
/// rollout.</summary>
internal static class ImpactText
{
    private const string CsvHint = "rollout-impact.csv has the mean latencies before and after the rollout.";

    /// <summary>The rollout's performance impact; null without an upgrade.</summary>
    public static AnswerContent? Describe(ScenarioResult scenario)
    {
        if (scenario.Divergence is not { } result) return null;
        DivergenceArm[] arms = ArmsOf(scenario);
        bool namesArms = result.Arms.Count > 1;
        // A verdict on latency compares the sets itself.
        bool hasLatencyVerdict = scenario.Subject is not AnswerSubject.Impact && MissingPeriods.AreNeeded(scenario);
        DivergenceArm[] measured = hasLatencyVerdict ? [] : [.. arms.Where(arm => arm.Impact!.Measures.Count > 0)];
        string[] latencies = measured is [] ? [] : LatencySubject.ImpactLatencies(scenario);

        // The last of the latencies chooses the sets, and the sentences give them all.
        SetPeriod[] reported = latencies is [] ? [] : SelectPeriods(scenario, measured, latencies[^1]);
        RichText[] summary = reported is [] && measured is not [] ? [CsvHint]
            : [.. reported.Select(entry => Sentence(entry, latencies)).OfType<RichText>()];
        bool isVerdict = scenario.Subject is AnswerSubject.Impact;
        return new AnswerContent
        {
            Verdict = isVerdict ? summary : [],
            Extras = isVerdict || !scenario.AsksVerdict ? [] : summary,
            Details = scenario.AsksVerdict ? [] : summary,
            Notes = [.. DescribeOmittedRuns(arms, namesArms)],
            Tables = PeriodChanges.BuildTable(scenario),
            Values = isVerdict ? [] : [.. reported.SelectMany(CoursesOf).Distinct()],
        };

        IEnumerable<RichText> CoursesOf(SetPeriod entry) =>
            latencies.SelectMany(latency => PeriodTopic.DescribeByPeriod(entry.Sample, latency, entry.Where));
    }

    /// <summary>The arms with an impact.</summary>
    public static DivergenceArm[] ArmsOf(ScenarioResult scenario) =>
        [.. scenario.Divergence!.Arms.Where(arm => arm.Impact is not null)];

    /// <summary>Chooses what gets a sentence: the sets with the lowest and the highest latency after the rollout, and
    /// then the set with the highest during it.</summary>
    private static SetPeriod[] SelectPeriods(ScenarioResult result, DivergenceArm[] arms, string latency)
    {
        bool namesArms = result.Divergence!.Arms.Count > 1;
        SetPeriod[] sets =
        [
            .. from sample in SamplePeriods.FindAll(result)
               let divergenceArm = PrintedRates.ArmOf(result, sample.Set, sample.Condition)
               from arm in arms.Where(
                   entry => (entry.Scenario, entry.Set) == (divergenceArm?.Scenario, divergenceArm?.Set))
               orderby sample.MedianIn(latency, Period.After)?.Value ?? double.MaxValue
               select new SetPeriod(sample, namesArms ? $" under {ArmLabels.NameWithFlowGoMark(arm)}"
                   : "", Period.After),
        ];
        if (sets.MaxBy(reported => reported.Sample.MedianIn(latency, Period.During)?.Value) is not { } worst) return [];
        return [.. sets.Take(1).Union(sets.TakeLast(1)), worst with { Period = Period.During }];
    }

    private static RichText? Sentence(SetPeriod reported, string[] latencies)
    {
        RichText[] clauses =
            [.. latencies.Select(latency => Clause(reported.Sample, latency, reported.Period)).OfType<RichText>()];
        if (clauses is [_, .., var last]) clauses[^1] = "and " + last;
        return clauses is [] ? null : Say($"{reported.Period} the rollout{reported.Where}, {Join(", ", clauses)}.");
    }

    private static RichText? Clause(SamplePeriods sample, string latency, Period period)
    {
        bool isAfter = period is Period.After;
        if (sample.MedianIn(latency, period) is not { } value || (isAfter && sample.LacksPeriodAfterRecovery))
            return null;
        RichText clause =
            $"{MetricFormatter.SubjectOf(MetricCatalogue.Named(latency))} {PeriodTopic.Value(latency, value)}";
        // Compare with the time before only once: after the rollout, or during it if the runs end first.
        bool isLastPeriod = isAfter != sample.LacksPeriodAfterRecovery;
        if (!isLastPeriod || sample.MedianIn(latency, Period.Before) is not { } before) return clause;
        return $"{clause} vs {PeriodTopic.Value(latency, before)} before";
    }

    private static IEnumerable<string> DescribeOmittedRuns(DivergenceArm[] arms, bool namesArms)
    {
        if (CountRuns(impact => impact.HaltedRuns) is { } halted)
            yield return $"The impact of the release leaves out {halted}, where the chain was halted afterwards.";
        if (CountRuns(impact => impact.ShortRuns) is { } tooShort)
        {
            ImpactPeriods periods = arms[0].Impact!.Periods;
            yield return $"The impact of the release leaves out {tooShort}: it needs sealed blocks before the rollout "
                + $"begins at {DivergenceText.Seconds(periods.BeforeUntil)} s, and a run of "
                + $"{DivergenceText.Seconds(periods.AfterUntil)} s.";
        }

        string? CountRuns(Func<RolloutImpact, int> count)
        {
            string[] counts = [.. arms.Where(arm => count(arm.Impact!) > 0)
                .Select(arm => Strings.Count(count(arm.Impact!), "run") + ArmLabels.Under(arm, namesArms))];
            return counts is [] ? null : Strings.Joined(counts, "and");
        }
    }

    /// <summary>A set and period that get a sentence.</summary>
    private sealed record SetPeriod(SamplePeriods Sample, string Where, Period Period);
}
