using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The charts of an upgrade study that compares arms (its strategies or sets), and the cards beside its
/// sliders.</summary>
internal sealed class ArmOverview(ScenarioResult result)
{
    private static readonly string[] CostMetrics =
        [WindowMetrics.ExecutionPause.Name, WindowMetrics.OperatorActions.Name];

    private readonly string mainMetric = result switch
    {
        { Subject: AnswerSubject.Liveness } => WindowMetrics.FinalizationStall.Name,
        { RankingMetrics: [] } => CostMetrics[0],
        _ => ReportedMetrics.MainMetric(result),
    };

    /// <summary>The metrics that get a chart each, the main one first.</summary>
    private IEnumerable<string> ChartedMetrics => result.Subject is AnswerSubject.Liveness
        ? SweepTable.ListMetrics(result).Prepend(mainMetric).Except([WindowMetrics.DivergedExecutionShare.Name])
        : SweepTable.ListMetrics(result);

    private StudyArm[] Arms => [.. result.Sets.Select(set => ArmLabels.ArmOf(result, set))];

    /// <summary>Whether the main metric is the share of diverged nodes.</summary>
    private bool IsAboutDivergence => mainMetric == WindowMetrics.DivergedExecutionShare.Name;

    public static bool AppliesTo(ScenarioResult result) =>
        result.IsArmStudy && (result.Decision is not null || result.Curve is not null);

    /// <summary>The arms of one of the file's sets; none if the study has only one, whose name they do not carry.
    /// </summary>
    public static IEnumerable<StudyArm> ArmsOf(ScenarioResult result, string set) => result.Sets
        .Select(name => ArmLabels.ArmOf(result, name))
        .Where(arm => arm.Series == set || arm.Series == $"{set}+{arm.Strategy}");

    /// <summary>The overview of a study's risks. If no node can diverge, it shows the upgrade's costs
    /// instead.</summary>
    public Overview Build(FigureCharts figures)
    {
        if (BugTable.Applies(result))
            return Overview.From(figures.Values, new BugOverview(result).Chart, DifferenceChartOfMetrics());
        if (figures.Rates!.IsZeroByConstruction && IsAboutDivergence) return BuildForCosts(figures);
        if (figures.Sweep.Length > 0) return Overview.From(figures.Sweep);
        return Overview.From(figures.Values ?? figures.Rates.Headline, DifferenceChartOfMetrics());
    }

    /// <summary>The overview of each arm's stall of finalization.</summary>
    public Overview BuildForLiveness(FigureCharts figures) =>
        figures.Sweep.Length > 0 ? Overview.From(figures.Sweep)
            : Overview.From(figures.Values, DifferenceChartOfMetrics());

    /// <summary>The overview of the upgrade's costs: the pause of execution and the operators' actions.</summary>
    public Overview BuildForCosts(FigureCharts figures) =>
        figures.Sweep.Length > 0 ? Overview.From(figures.Sweep) : Overview.From(figures.Values, CostChart());

    /// <summary>The overview of the arms at one sweep point. Its charts have the same axes at every point.</summary>
    public Overview BuildAtSweepPoint(IReadOnlyList<string> sets)
    {
        StudyArm[] arms = [.. sets.Select(set => ArmLabels.ArmOf(result, set))];
        return Overview.From([.. ChartedMetrics.Select(ChartOf)])
            .WithCards(result,
                arms.Select(arm => KeyNumberOf(arm with { Label = arm.Series }, mainMetric, change: null)));

        Intervals ChartOf(string metricShown)
        {
            MetricMarks values = new(result, null, metricShown);
            string condition = result.Conditions[0];
            Facet facetOfAllSets =
                values.FacetOf(condition, result.Sets.Select(set => values.RowOf(0, set, condition)));
            IEnumerable<ChartRow> rows =
                arms.Select((arm,
                    i) => values.RowOf(i, arm.Set, condition) with { Label = WithFlowGoMark(arm.Series, arm) });
            return new Intervals(values.Label, $"{MetricFormatter.Capitalized(values.Label)}: {values.Summary}",
                [.. arms.Select(arm => Series.OfSet(result, arm.Set, arm.Series))],
                [facetOfAllSets with { Rows = [.. rows], Spans = [0, facetOfAllSets.Extent.Max()] }]);
        }
    }

    /// <summary>The cards of a set's arms, with the changes that the result's estimates have. A lone arm gets its main
    /// metric, halts and a cost. A sweep gets its largest change and highest value, and otherwise each arm gets its
    /// main metric.</summary>
    public IEnumerable<KeyNumber> Cards(string set)
    {
        StudyArm[] arms = [.. ArmsOf(result, set)];
        if (arms.Length == 0) arms = Arms;
        if (arms is [{ Factors: [] } only])
        {
            Contrast? paused = result.Find(WindowMetrics.ExecutionPause.Name, only.Set)?.VersusBaseline;
            string costMetric = paused?.Difference?.Low > 0 ? paused.Metric : WindowMetrics.OperatorActions.Name;
            return ((string[])[mainMetric, WindowMetrics.Halted.Name, costMetric]).Distinct()
                .Select(metricShown =>
                    KeyNumberOf(only, metricShown, result.Find(metricShown, only.Set)?.VersusBaseline));
        }

        IEnumerable<StudyArm> byChange = arms.OrderByDescending(arm => Math.Abs(ChangeOf(arm)?.Difference?.Value ?? 0));
        if (arms is not [{ Factors: [_, ..] }, ..])
            return byChange.Select(arm => KeyNumberOf(arm, mainMetric, ChangeOf(arm)));
        StudyArm mostChanged = byChange.First(), highest = arms.OrderByDescending(MainValueOf).First();
        return
        [
            KeyNumberOf(mostChanged, mainMetric, ChangeOf(mostChanged), "Largest change"),
            KeyNumberOf(highest, mainMetric, ChangeOf(highest), "Highest"),
        ];

        Contrast? ChangeOf(StudyArm arm) => result.Find(mainMetric, arm.Set)?.VersusBaseline;
    }

    private static string WithFlowGoMark(string name, StudyArm arm) => ArmLabels.WithFlowGoMark(name, arm.IsInFlowGo);

    private double? MainValueOf(StudyArm arm) => result.Find(mainMetric, arm.Set)?.Estimate?.Value;

    /// <summary>An arm's key number in one metric.</summary>
    /// <param name="change">The paired difference from another arm; null for none.</param>
    /// <param name="reason">Why this level of a sweep was chosen; null outside a sweep.</param>
    private KeyNumber KeyNumberOf(StudyArm arm, string metricShown, Contrast? change, string? reason = null)
    {
        bool isZeroByConstruction = metricShown == WindowMetrics.DivergedExecutionShare.Name && PrintedRates
            .ArmOf(result, arm.Set, condition: null)?.Find(result.Divergence!.MainRole)?.ByConstruction is not null;
        string? zeroNote = isZeroByConstruction ? DivergenceRows.ByConstruction : null;
        metricShown = ExposureValues.ForDisplay(result, metricShown);
        if (change is not null) change = ExposureValues.ForDisplay(result, change);
        string metricName = result.LabelledMetric(metricShown).DisplayName;
        string levels = string.Join(", ", arm.Factors.Select(level => level.Text));
        string? versus = change is null || result.Find(metricShown, change.Reference)?.Estimate is not { } other ? null
            : $"vs {ArmLabels.ArmOf(result, change.Reference).Series} "
                + $"({MetricFormatter.FormatForUpgradeStudy(metricShown, other).Cell}): "
                + ContrastText.Word(change);
        string value =
            result.Find(metricShown, arm.Set)?.Estimate is { } mean
                ? MetricFormatter.FormatForUpgradeStudy(metricShown, mean).Cell.Text : "-";

        // A card of a sweep is titled by its reason, so its arm and metric move to the note.
        string title = reason is null ? WithFlowGoMark(arm.Label, arm) : $"{reason}, at {levels}";
        string? subtitle = reason is null
            ? metricName + CompressionText.SimulatedSuffix(result, metricShown)
                + PeriodText.NameForSet(result, metricShown, arm.Set)
            : null;
        string?[] notes =
            [reason is null ? null : $"{WithFlowGoMark(arm.Series, arm)}: {metricName}", zeroNote, versus];
        return new KeyNumber(title, subtitle, value, string.Join(" · ", notes.OfType<string>()), startsWithName: true)
        {
            Set = arm.Set,
            Contrast = change,
            Change = change?.Verdict is VerdictKind.Identical ? "=" : ArmTable.DifferenceText(change),
            Tone = ContrastText.ToneOf(change),
        };
    }

    private Intervals? DifferenceChartOfMetrics() =>
        DifferenceChart.Build(result, "Differences", result.RankingMetricsAsWritten.Union(CostMetrics));

    private Intervals? CostChart() => DifferenceChart.Build(result, "Price",
        result.Subject is AnswerSubject.Price ? [.. CostMetrics, .. LatencySubject.BlockFinality] : CostMetrics);
}
