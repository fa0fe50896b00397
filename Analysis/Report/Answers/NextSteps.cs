using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Chooses the one command that an answer suggests, and words the changes to the file that may help.
/// </summary>
internal static class NextSteps
{
    /// <summary>The most useful command. A failure needs its cause, an open verdict more seeds, and any other finding
    /// its story. Without those, the details are left.</summary>
    public static string Command(ScenarioResult result, ComposedAnswer answer)
    {
        AnswerContext context = answer.Context;
        string? explain = AffectedRuns.FindWorstRun(result, answer.Findings) is not { } run ? null
            : CommandOn("explain", run.Scenario, Invariant($" --set {Quote.Argument(run.Set)} --seed {run.Seed}"));
        string? addSeeds = result.AsksVerdict && LongerDuration(result) is null ? AddSeeds() : null;
        string verb = result switch
        {
            { Sensitivity: not null } => "sensitivity",
            { Robustness: not null } => "robustness",
            _ => "run",
        };
        return (result.Status is ResultStatus.Ok ? addSeeds ?? explain : explain ?? addSeeds)
            ?? CommandOn(verb, result.Scenario, $"{context.Seeds} --details");

        string? AddSeeds() => LargestForecast(result) switch
        {
            null => NeedsSeedsForMeans(result) ? RunWith(SequentialTest.MinPairsForMean) : null,
            (_, null) => null,
            // --until-decided would stop at once, as it accepts a significant direction.
            ({ IsAtMargin: true }, { } seeds) => RunWith(seeds),
            var (_, seeds) =>
                CommandOn("compare", result.Scenario, Invariant($"{context.Seeds} --until-decided {seeds}")),
        };

        string RunWith(int seeds) => CommandOn("run", result.Scenario, Invariant($" --seeds {seeds}"));

        string CommandOn(string command, string scenario, string options) => $"{context.Executable} {command} "
            + $"{context.File} --scenario {Quote.Argument(scenario)}{options}{context.Options}";
    }

    /// <summary>What to change in the file, or why more seeds would not help, for the details.</summary>
    public static IEnumerable<string> Hints(ScenarioResult result, ComposedAnswer answer)
    {
        if (LongerDuration(result) is { } duration)
        {
            yield return $"The runs are too short: write {duration} in the scenario.";
        }
        else if (result.AsksVerdict)
        {
            if (NeededDuration.AdviceOnTails(result) is { } advice) yield return advice;
            if (LargestForecast(result) is (var reported, null))
                yield return $"More seeds are unlikely to help: {WhyNoSeeds(reported)}.";
        }
        else if ((new OutcomeComparison(new Outcomes(result, answer.Findings)).DifferingMetric
            ?? result.DifferingMetrics().FirstOrDefault()) is { } metric)
        {
            yield return SuggestDecides(result, metric);
        }
    }

    /// <summary>The key that makes the runs long enough; null if they are. Without a verdict, they only need to cover
    /// what happens. A verdict needs the period that it judges.</summary>
    private static string? LongerDuration(ScenarioResult result)
    {
        SamplePeriods[] unrecovered = result.AsksVerdict ? [] : PlanSteps.FindUnfinishedRecoveries(result);
        bool areTooShort = result.AsksVerdict ? NeededDuration.IsNeededBeforeMoreSeeds(result)
            : NeededDuration.CutsPlanShort(result) || unrecovered is not [];
        return areTooShort ? NeededDuration.FormatKey(result, unrecovered) : null;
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
    private static string SuggestDecides(ScenarioResult result, string metric)
    {
        bool ranksSets = result.Curve is { } curve ? curve.Levels is not [] : !result.VariesNodeCounts;
        return $"For {(ranksSets ? "a verdict" : "intervals")}, write 'decides: [{MetricToSuggest(result, metric)}]' "
            + "in the scenario.";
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
