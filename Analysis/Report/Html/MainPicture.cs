using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Chooses the one picture that accompanies an Answer in the report, in <c>watch</c> and in the figures.
/// </summary>
internal static class MainPicture
{
    /// <summary>The name of the picture's file among the figures.</summary>
    public const string Name = "answer";

    /// <summary>The picture of the primary metric or outcome. If the runs lack its data, the next best is taken; null
    /// if nothing was measured.</summary>
    /// <param name="overview">The study's leading charts.</param>
    public static Chart? Choose(ScenarioResult result, Overview overview, RecordedRuns runs)
    {
        if (result.IsSingleUpgradeRun && RunPicture.Draw(runs.Worst()) is { } run) return run;
        if (overview.SweepPictureChart is { } curve) return curve;
        if (!result.AsksVerdict && PictureOfWorstOutcome(result, runs) is { } outcome) return outcome;
        if (result.Limitations is { } orderings) return DivergencePicture.Draw(result.Scenario, orderings);
        if (RankingLeaders.IsAboutDivergence(result) && DivergencePicture.Draw(result, runs) is { } divergencePicture)
            return divergencePicture;
        if (overview.Charts.OfType<TimeCharts>()
            .FirstOrDefault(chart => chart.Name is SchedulePicture.Tab) is { } scheduleCharts)
            return SchedulePicture.ErrorPanesOf(scheduleCharts);
        Chart? leading = overview.Charts.FirstOrDefault(chart =>
            chart is not (Settings or Curves { IsZeroByConstruction: true }));
        return (leading is Intervals ? StagesOfOneSet(result) : null) ?? KeepFirstMetric(leading);
    }

    /// <summary>Whether a chart may be the main one: it draws a primary metric, or the scenario file names
    /// none.</summary>
    public static bool MayShow(ScenarioResult result, Func<string, bool> isDrawn) =>
        !result.NamesMetric || result.HasDefaultMetric || result.PrimaryMetrics.Any(isDrawn);

    /// <summary>The <see cref="DivergencePicture"/> if it shows the most severe outcome, and otherwise latency over
    /// time. Null if the sets' metrics show their difference, or the runs have no such latency.</summary>
    private static Chart? PictureOfWorstOutcome(ScenarioResult result, RecordedRuns runs)
    {
        ScenarioResult labelled = new ArmLabels(result).Labelled();
        Outcomes outcomes = new(labelled, FindingCatalogue.DetectAll(labelled, isShort: true));
        OutcomeRank? worstRank = outcomes.Reported.FirstOrDefault()?.Rule.Rank;
        // Ranks are ordered gravest first. Without an outcome the rank is null, and the comparison is false.
        bool isDivergenceOrWorse = worstRank <= OutcomeRank.Divergence;
        if (isDivergenceOrWorse && result.Divergence is not null)
            return DivergencePicture.Draw(result, runs);

        // A halt has no wait to draw, and the other charts mark it.
        if (worstRank is OutcomeRank.Halt) return null;
        bool isHarmless = !new HarmFacts(outcomes).List().Any();
        if (isHarmless && result is { Sets.Count: > 1, Divergence: null }) return null;
        if (!result.IsDisturbed || new SampleWaits(result).Tail is not { } tailLatency) return null;
        return ChangeChart.Build(result, tailLatency.Name);
    }

    /// <summary>A lone set's time to seal by stage, which says more than a latency with nothing to compare it with;
    /// null for several sets.</summary>
    private static Budget? StagesOfOneSet(ScenarioResult result) =>
        result.Sets is [_] && StageBudget.IsRequested(result) && StageChart.All(result) is [_, ..] stages
            ? new Budget(stages)
            : null;

    /// <summary>Reduces a chart of several metrics to the first, which is the primary one. A metric that is zero in all
    /// runs, as symptoms should be, shows nothing and is skipped.</summary>
    private static Chart? KeepFirstMetric(Chart? chart)
    {
        if (chart is not Intervals { Facets: [{ Metric: not null } first, ..] } values) return chart;
        Facet shown = values.Facets.FirstOrDefault(
            facet => facet.Marks.SelectMany(mark => mark.Runs.Append(mark.Value)).Any(value => value != 0), first);
        return values with
        {
            Title = shown.TitleIfOnlyMetric ?? values.Title,
            Facets = [.. values.Facets.Where(facet => facet.Metric == shown.Metric)],
        };
    }
}

/// <summary>Reads runs with their timelines, which a result does not keep.</summary>
/// <param name="Worst">Gives the run on which the replay opens; null without runs.</param>
/// <param name="Play">Reads a run; null if it is not available.</param>
internal sealed record RecordedRuns(Func<PlayedRun?> Worst, Func<RunKey, PlayedRun?> Play)
{
    public static RecordedRuns None { get; } = new(() => null, _ => null);
}
