using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the Next section of an answer: what to change or run next, such as longer runs or more
/// seeds.</summary>
internal static class NextSteps
{
    public static IEnumerable<LabelledLine> List(ScenarioResult result, ComposedAnswer answer, Outcomes outcomes)
    {
        AnswerContext context = answer.Context;

        // Without a verdict, runs only need to cover what happens. A verdict needs the period that it judges.
        bool hasVerdicts = result.AsksVerdict;
        SamplePeriods[] unrecovered = hasVerdicts ? [] : PlanSteps.FindUnfinishedRecoveries(result);
        bool areRunsTooShort = hasVerdicts ? NeededDuration.IsNeededBeforeMoreSeeds(result)
            : NeededDuration.CutsPlanShort(result) || unrecovered is not [];
        string? duration = areRunsTooShort ? NeededDuration.FormatKey(result, unrecovered) : null;
        if (duration is null && hasVerdicts && NeededDuration.AdviceOnTails(result) is { } advice)
            yield return new LabelledLine("lengthen", advice);
        if (duration is not null)
        {
            yield return new LabelledLine("lengthen", $"write {duration} in the scenario");
        }
        else if (!hasVerdicts)
        {
            bool hasUncomparedFault = result is { Samples: [_], IsDisturbed: false, Control: null }
                && result.AssumptionRows.Any(assumption => assumption.Label is "faults");
            if (hasUncomparedFault)
                yield return new("compare", "move the fault into a condition, to see the runs without it");
            string? differing = new OutcomeComparison(outcomes).DifferingMetric;
            if ((differing ?? result.DifferingMetrics().FirstOrDefault()) is { } metric)
                yield return StepToJudge(result, metric);
        }
        else if (LargestForecast(result) is { } forecast)
        {
            yield return StepToDecide(forecast.Reported, forecast.Seeds);
        }
        else if (NeedsSeedsForMeans(result))
        {
            string seeds = Invariant($" --seeds {SequentialTest.MinPairsForMean}");
            yield return new LabelledLine("compare means", Command("run", result.Scenario, seeds));
        }

        if (AffectedRuns.FindWorstRun(result, answer.Findings) is { } run)
        {
            string selection = Invariant($" --set {Quote.Argument(run.Set)} --seed {run.Seed}");
            yield return new LabelledLine("see why", Command("explain", run.Scenario, selection));
        }

        LabelledLine StepToDecide(Contrast reported, int? seeds)
        {
            if (seeds is null) return new("seeds", $"more are unlikely to help: {WhyNoSeeds(reported)}");
            // --until-decided would stop at once, as it accepts a significant direction.
            if (reported.IsAtMargin)
                return new("decide", Command("run", result.Scenario, Invariant($" --seeds {seeds}")));
            string compare = Command("compare", result.Scenario, context.Seeds);
            return new("decide", Invariant($"{compare} --until-decided {seeds}"));
        }

        string Command(string verb, string scenario, string extraOptions) =>
            $"{context.Executable} {verb} {context.File} --scenario "
            + $"{Quote.Argument(scenario)}{extraOptions}{context.Options}";
    }

    /// <summary>The forecast that needs the most seeds, of a result and of each level of its sweep of the environment;
    /// null if there is none.</summary>
    private static (Contrast Reported, int? Seeds)? LargestForecast(ScenarioResult result)
    {
        bool decidesByLevel = result is
        {
            RankingMetricsAsWritten: [_, ..],
            HasDefaultMetric: false,
            VariesNodeCounts: false,
            IsArmStudy: false,
        };
        IEnumerable<CurveLevel> levels = decidesByLevel ? result.Curve?.Levels ?? [] : [];
        return levels.Select(level => level.Result).Append(result).Select(ForecastSeeds)
            .Where(entry => entry is not null)
            .MaxBy(entry => entry!.Value.Seeds ?? 0);
    }

    /// <summary>Whether the leader's largest gain holds only for most runs, just because the seeds are too few for a
    /// verdict on means.</summary>
    private static bool NeedsSeedsForMeans(ScenarioResult result) =>
        result is { HasOnlyOwnSets: true, IsArmStudy: false, Decision.Gains: [var gain, ..] }
        && gain is { IsOfMostRuns: true, IsMeanUnknown: false }
        && !NoVerdict.HasOnlyCensoredValue(result, result.Decision, gain.Set);

    /// <summary>The comparison that keeps a decision open, with the seeds that should decide it. Null if seeds do not
    /// bear on the decision, or <c>compare</c> does not apply.</summary>
    private static (Contrast Reported, int? Seeds)? ForecastSeeds(ScenarioResult result)
    {
        if (result.Decision is not { Forecast.LimitingContrast: { } reported } decision || !CanCompare(result))
            return null;
        if (NoVerdict.FindObstacle(result, decision) is not null) return null;
        // So few runs cannot give any verdict, and are no basis for saying that none will.
        if (result.Seeds < decision.FewestSeeds)
            return (reported, Math.Max(reported.SeedsToDecide ?? 0, decision.FewestSeeds));
        return (reported, reported.SeedsToDecide);
    }

    /// <summary>Whether <c>flowsim compare</c> applies to a result, and could decide it with more seeds.</summary>
    private static bool CanCompare(ScenarioResult result)
    {
        bool isSweptStudy = result.Arms is [{ Factors.Count: > 0 }, ..];
        // `compare` needs a named primary metric, and plain sets: no sweep, map, grid, search or model variants.
        if (result.HasDefaultMetric || !result.HasOnlyOwnSets || isSweptStudy) return false;
        if (result.Subject is not (AnswerSubject.Metrics or AnswerSubject.Risk or AnswerSubject.Impact)) return false;
        return !(result.Subject.IsUpgrade() && CannotMoreSeedsHelp(result, result.Decision!));
    }

    /// <summary>Whether no set leads, and halts or the design of an upgrade keep more seeds from changing that.
    /// </summary>
    private static bool CannotMoreSeedsHelp(ScenarioResult result, Decision decision)
    {
        if (decision.Frontrunners is not [] || new RankingWriter(result, decision).HasVerdict) return false;
        bool needsSeeds = new RankingWriter(result, decision).MayMoreSeedsDecide
            || result.BestInFlowGo?.SeedsNeeded is not null;
        return NoVerdict.Find(result, decision).IsCensored || !needsSeeds;
    }

    private static string WhyNoSeeds(Contrast reported)
    {
        if (reported.IsAboutMargin) return NoVerdictText.AboutMargin;
        return reported.IsOpenAndCensored ? "censored runs hide the size of the change"
            : Invariant($"a verdict would take over {SeedsNeeded.Max}");
    }

    /// <summary>Suggests <c>decides</c>, under the name of what it would add. Levels of the environment and networks of
    /// different sizes are never ranked, so they only get confidence intervals.</summary>
    private static LabelledLine StepToJudge(ScenarioResult result, string metric)
    {
        bool ranksSets = result.Curve is { } curve ? curve.Levels is not [] : !result.VariesNodeCounts;
        return new(ranksSets ? "verdict" : "intervals",
            $"write 'decides: [{MetricToSuggest(result, metric)}]' in the scenario");
    }

    /// <summary>The metric that can tell the sets apart where another differs.</summary>
    private static string MetricToSuggest(ScenarioResult result, string metric)
    {
        // Without a period, the sets would be ranked by the time after a disturbance, in which they are alike.
        if (PeriodMetrics.IsLatency(metric)
            && SamplePeriods.FindAll(result).Any(sample => sample.HasTemporaryDisturbance))
            return PeriodMetrics.In(metric, Period.Worst).Name;

        // A latency that falls on a slower network ranks only the sets within one level of the environment.
        bool cannotRank = result.LoweredBySlowness.Contains(PeriodMetrics.WithoutPeriod(metric))
            && result.Curve?.Levels is null or [];
        return cannotRank ? PublicationDelays.ProtocolRuntime.Name : metric;
    }
}
