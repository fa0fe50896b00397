using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>The charts of an upgrade study that compares arms (its strategies or sets), and the cards beside its
/// sliders.</summary>
internal sealed class ArmOverview(ScenarioResult result)
{
    private static readonly string[] CostMetrics = [WindowMetrics.Paused.Name, WindowMetrics.Actions.Name];

    private readonly string metric = result switch
    {
        { Subject: AnswerSubject.Liveness } => WindowMetrics.FinalizationStall.Name,
        { RankingMetrics: [] } => CostMetrics[0],
        _ => ReportedMetrics.MainMetric(result),
    };

    /// <summary>The metrics that get a chart each, the main one first.</summary>
    private IEnumerable<string> ChartedMetrics => result.Subject is AnswerSubject.Liveness
        ? SweepTable.Metrics(result).Prepend(metric).Except([WindowMetrics.Diverged.Name])
        : SweepTable.Metrics(result);

    private StudyArm[] Arms => [.. result.Sets.Select(set => ArmLabels.ArmOf(result, set))];

    /// <summary>Whether the main metric is the share of diverged nodes.</summary>
    private bool IsAboutDivergence => metric == WindowMetrics.Diverged.Name;

    public static bool Applies(ScenarioResult result) =>
        result.IsArmStudy && (result.Decision is not null || result.Curve is not null);

    /// <summary>The overview of a study's risks. If no node can diverge, it shows the upgrade's costs
    /// instead.</summary>
    public Overview Build(FigureCharts figures)
    {
        if (BugTable.Applies(result))
            return Overview.From(figures.Values, new BugOverview(result).Chart, Differences());
        if (figures.Rates!.IsZeroByConstruction && IsAboutDivergence) return OfPrice(figures);
        if (figures.Sweep.Length > 0) return Overview.From(figures.Sweep);
        return Overview.From(figures.Values ?? figures.Rates.Headline, Differences());
    }

    /// <summary>The overview of each arm's stall of finalization.</summary>
    public Overview OfLiveness(FigureCharts figures) =>
        figures.Sweep.Length > 0 ? Overview.From(figures.Sweep) : Overview.From(figures.Values, Differences());

    /// <summary>The overview of the upgrade's costs: the pause of execution and the operators' actions.</summary>
    public Overview OfPrice(FigureCharts figures) =>
        figures.Sweep.Length > 0 ? Overview.From(figures.Sweep) : Overview.From(figures.Values, Price());

    /// <summary>The overview of the arms at one sweep point. Its charts have the same axes at every point.</summary>
    public Overview At(IReadOnlyList<string> sets)
    {
        StudyArm[] arms = [.. sets.Select(set => ArmLabels.ArmOf(result, set))];
        return Overview.From([.. ChartedMetrics.Select(Chart)])
            .WithCards(result, arms.Select(arm => Number(arm with { Label = arm.Series }, metric, change: null)));

        Intervals Chart(string shown)
        {
            MetricMarks values = new(result, null, shown);
            string condition = result.Conditions[0];
            Facet all = values.FacetOf(condition, result.Sets.Select(set => values.RowOf(0, set, condition)));
            IEnumerable<ChartRow> rows =
                arms.Select((arm, i) => values.RowOf(i, arm.Set, condition) with { Label = Marked(arm.Series, arm) });
            return new Intervals(values.Label, $"{MetricFormatter.Capitalized(values.Label)}: {values.Summary}",
                [.. arms.Select(arm => Series.OfSet(result, arm.Set, arm.Series))],
                [all with { Rows = [.. rows], Spans = [0, all.Extent.Max()] }]);
        }
    }

    /// <summary>The cards of a set's arms, with changes from the same baseline as in Results. A lone arm gets its main
    /// metric, halts and a cost. A sweep gets its largest change and highest value, and otherwise each arm gets its
    /// main metric.</summary>
    public IEnumerable<KeyNumber> Cards(string set)
    {
        StudyArm[] arms = [.. Arms.Where(arm => arm.Series == set || arm.Series == $"{set}+{arm.Strategy}")];
        // The arms of a study's only set do not carry its name.
        if (arms.Length == 0) arms = Arms;
        if (arms is [{ Factors: [] } only])
        {
            Contrast? paused = result.Find(WindowMetrics.Paused.Name, only.Set)?.VersusBaseline;
            string price = paused?.Difference?.Low > 0 ? paused.Metric : WindowMetrics.Actions.Name;
            return ((string[])[metric, WindowMetrics.Halted.Name, price]).Distinct()
                .Select(shown => Number(only, shown, result.Find(shown, only.Set)?.VersusBaseline));
        }

        IEnumerable<StudyArm> byChange = arms.OrderByDescending(arm => Math.Abs(Change(arm)?.Difference?.Value ?? 0));
        if (arms is not [{ Factors: [_, ..] }, ..]) return byChange.Select(arm => Number(arm, metric, Change(arm)));
        StudyArm mostChanged = byChange.First(), highest = arms.OrderByDescending(Mean).First();
        return
        [
            Number(mostChanged, metric, Change(mostChanged), "Largest change"),
            Number(highest, metric, Change(highest), "Highest"),
        ];

        Contrast? Change(StudyArm arm) => result.Find(metric, arm.Set)?.VersusBaseline;
    }

    private static string Marked(string name, StudyArm arm) => name + (arm.IsInFlowGo ? "" : ArmLabels.NotInFlowGo);

    private double? Mean(StudyArm arm) => result.Find(metric, arm.Set)?.Estimate?.Value;

    /// <summary>An arm's key number in one metric.</summary>
    /// <param name="change">The paired difference from another arm; null for none.</param>
    /// <param name="reason">Why this level of a sweep was chosen; null outside a sweep.</param>
    private KeyNumber Number(StudyArm arm, string shown, Contrast? change, string? reason = null)
    {
        bool isZeroByConstruction = shown == WindowMetrics.Diverged.Name && PrintedRates
            .ArmOf(result, arm.Set, condition: null)?.Find(result.Divergence!.MainRole)?.ByConstruction is not null;
        string? zero = isZeroByConstruction ? DivergenceRows.ByConstruction : null;
        shown = ExposureValues.ForDisplay(result, shown);
        if (change is not null) change = ExposureValues.ForDisplay(result, change);
        string metricName = result.Labelled(shown).DisplayName;
        string levels = string.Join(", ", arm.Factors.Select(level => level.Text));
        string? versus = change is null || result.Find(shown, change.Reference)?.Estimate is not { } other ? null
            : $"vs {ArmLabels.ArmOf(result, change.Reference).Series} ({MetricFormatter.FigureOf(shown, other).Cell}): "
                + ContrastText.Word(change);
        string value =
            result.Find(shown, arm.Set)?.Estimate is { } mean ? MetricFormatter.FigureOf(shown, mean).Cell.Text : "-";

        // A card of a sweep is titled by its reason, so its arm and metric move to the note.
        string title = reason is null ? Marked(arm.Label, arm) : $"{reason}, at {levels}";
        string? subtitle = reason is null
            ? metricName + CompressionText.ClockOf(result, shown) + PeriodText.OfSet(result, shown, arm.Set)
            : null;
        string?[] notes = [reason is null ? null : $"{Marked(arm.Series, arm)}: {metricName}", zero, versus];
        return new KeyNumber(title, subtitle, value, string.Join(" · ", notes.OfType<string>()), startsWithName: true)
        {
            Set = arm.Set,
            Contrast = change,
            Change = change?.Verdict is VerdictKind.Identical ? "=" : ArmTable.Gap(change),
            Tone = ContrastText.ToneOf(change),
        };
    }

    private Intervals? Differences() => DifferenceChart.Build(result, "Differences", result.Decides.Union(CostMetrics));

    private Intervals? Price() => DifferenceChart.Build(result, "Price",
        result.Subject is AnswerSubject.Price ? [.. CostMetrics, .. LatencySubject.BlockFinality] : CostMetrics);
}
