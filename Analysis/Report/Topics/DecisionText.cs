using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Assembles the verdict, evidence and notes for a comparison of parameter sets.</summary>
internal static class DecisionText
{
    private const string OtherMetricAdvice = "name another metric under 'decides'";

    /// <param name="markedResult">The same result, with "(not in flow-go)" in the sets' names where that
    /// applies.</param>
    public static AnswerContent Describe(ScenarioResult result, ScenarioResult markedResult)
    {
        Decision decision = result.Decision!;
        AnswerContent content = new()
        {
            Drawbacks = DrawbackText.Lines(result, result.Drawbacks),
            Notes = [.. StallNote(result), .. NoteOnModelAssumptions(result)],
        };
        if (result.HasUntestedSet) return content;
        if (AnswerSubjects.HasNoRisk(result))
            return new AnswerContent { Verdict = [DivergenceText.Conclusion(markedResult.Divergence!)] };

        return content + (result.HasDefaultMetric ? JudgeLimits(result, markedResult) : Rank(result))
            + new AnswerContent
            {
                Notes = [DefaultMetric(result)],
                Details = LimitText.Exclusions(result, decision.Ranking),
            };
    }

    /// <summary>A file with only limits asks which sets meet them, and for no ranking.</summary>
    private static AnswerContent JudgeLimits(ScenarioResult result, ScenarioResult markedResult)
    {
        Decision decision = result.Decision!;
        AnswerContent content =
            new() { Recommended = [.. decision.Ranking.Where(set => set.IsEligible).Select(set => set.Set)] };
        if (!new LimitRange(result).Applies)
        {
            return LimitText.Answer(markedResult, markedResult.Decision!) is { } verdict
                ? content with { Verdict = [verdict] }
                : new RankingWriter(result, decision).Write();
        }

        // The sweep's opening has the verdict.
        return content with { Extras = [.. RankingWriter.ListExcluded(result, decision, new(result))] };
    }

    private static AnswerContent Rank(ScenarioResult result)
    {
        Decision decision = result.Decision!;
        DowntimeText downtime = new(result);

        // Operators who ask for the least downtime must choose among what flow-go has.
        Decision? inFlowGo =
            downtime.AsksAboutTodaysFlowGo && result.BestInFlowGo is { Ranking.Count: > 1 } best ? best : null;
        RankingWriter ranking = new(result, inFlowGo ?? decision) { IsInFlowGo = inFlowGo is not null };
        bool hasComparablePair = !RankingLeaders.LeavesNoPair(result, result.Sets);
        return ranking.Write(new DrawbackSummary(result).Text()) + new AnswerContent
        {
            Verdict = [inFlowGo is null ? ranking.NameBestInFlowGo() : null, NameAlternative(result)],
            Evidence =
            [
                SweepOpening.WarnOfRangeEnd(result, decision), inFlowGo is null ? null : downtime.BestChange(),
                .. downtime.Failures(),
            ],
            Details = [inFlowGo is null && downtime.AsksAboutTodaysFlowGo ? downtime.BestChange() : null],
            NextChoice = FindNextChoice(result),
            Recommended = hasComparablePair ? Recommended(result, inFlowGo ?? decision) : [],
            Notes = [hasComparablePair ? NoVerdictText.AdviseOnSeeds(result, inFlowGo ?? decision) : null],
        };
    }

    /// <summary>The first set without avoidable symptoms, if the leader has some.</summary>
    private static string? FindNextChoice(ScenarioResult result)
    {
        if (result.Decision is not { HasFrontrunner: true, Leader: { } leader } decision) return null;
        if (result.MayBeBest(leader)) return null;
        return decision.Ranking.FirstOrDefault(placed => placed.IsEligible && result.MayBeBest(placed.Set))?.Set;
    }

    private static string? NameAlternative(ScenarioResult result)
    {
        if (FindNextChoice(result) is not { } next || result.Decision?.Leader is not { } leader) return null;
        string problem = result.AvoidableSymptomsOf(leader).Select(scoped => SymptomText.Noun(scoped.Symptom))
            .FirstOrDefault("lost transactions");
        return $"{next} is the next choice if you cannot accept the problem of {leader} ({problem}).";
    }

    /// <summary>Names the metric that ranks the sets; null if the scenario names one.</summary>
    public static string? DefaultMetric(ScenarioResult result) => !result.HasDefaultMetric ? null
        : $"Ranked by {result.PrimaryMetrics[0]}, because the scenario has no 'decides'.";

    /// <summary>The sets that the decision's sentence may call better, ahead, best or equivalent.</summary>
    public static string[] Recommended(ScenarioResult result, Decision decision) =>
    [
        .. RankingLeaders.Recommended(result, decision),
        .. decision.SetsAt(SetPlace.Unbeaten).Where((set, i) =>
            i == 0 || IsLeaderOrReference(decision, set) || decision.Outcome is not DecisionOutcome.Inconclusive)
            .Except(decision.GainsFromSlowness.Select(gain => gain.Set)),
    ];

    private static bool IsLeaderOrReference(Decision decision, string set) =>
        decision.Leader == set || decision.Reference == set;

    public static string ExplainNotMeasured(ScenarioResult result, string metric)
    {
        string opening = $"no run measured {metric}";
        if (result.LeavesUnmeasured(metric))
            return $"{opening}, as time is compressed; {CompressionText.Remedy}";
        if (ScheduleDrift.IsDriftMetric(metric) && result.LacksSchedule)
            return $"{opening}, as {BoundText.NoSchedule}; {OtherMetricAdvice}";
        if (RateMetrics.Find(metric) is { CountsOnlyExposed: false })
            return $"{opening}, as no node of its role had such a start; {OtherMetricAdvice}";
        return $"{opening}; lengthen the runs, or "
            + (PeriodMetrics.Find(metric) is null ? "remove it from 'decides'" : "name another period under 'decides'");
    }

    private static IEnumerable<string> StallNote(ScenarioResult result) => result.Estimates
        .Any(estimate =>
            estimate.VersusBaseline is
            { Verdict: VerdictKind.Differs, HasBetterDirection: true, IsMedianAgainstMean: false })
        ? ["A set that stalls more (latencies over 10 s) gets no 'better' in per-view or per-block metrics."]
        : [];

    /// <summary>A note on whether the model's assumptions were tested.</summary>
    public static IEnumerable<string> NoteOnModelAssumptions(ScenarioResult result)
    {
        string[] tested = UnchangedText.ListTestedVariants(result);
        if (tested is not [] && result.Problems.All(problem => problem.Kind != ProblemKind.VerdictReversed))
            return [$"No verdict was reversed with {Capped(tested, "or")}."];
        bool hasUntestedWinner =
            result is { Assumptions.Count: > 0, Challenges.Count: 0, Decision.HasFrontrunner: true };
        if (!hasUntestedWinner) return [];
        string command =
            result.IsUpgradeStudy ? "'flowsim sensitivity' varies the study's inputs and"
                : "'flowsim robustness' varies";
        return [$"{command} the {Count(result.Assumptions.Count, "model assumption")} behind this."];
    }
}
