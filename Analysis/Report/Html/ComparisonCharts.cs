using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Html;

/// <summary>Plain tables, for results without a chart.</summary>
internal sealed record Tables(IReadOnlyList<SummaryTable> All) : Chart
{
    /// <summary>The tab label.</summary>
    public string Title { get; init; } = "Tables";
}

/// <summary>A heat map of the share of runs that meet an outcome, by two factors.</summary>
/// <param name="Measured">The quantity that the outcome bounds.</param>
/// <param name="XName">The first factor.</param>
/// <param name="YName">The second factor.</param>
/// <param name="Xs">The first factor's levels.</param>
/// <param name="Ys">The second factor's levels.</param>
/// <param name="Cells">By level of the second factor, then of the first.</param>
internal sealed record Map(string Outcome, string Measured, string XName, string YName, IReadOnlyList<string> Xs,
    IReadOnlyList<string> Ys, IReadOnlyList<MapPlace> Cells) : Chart
{
    /// <summary>The minimum share of runs at which the outcome holds.</summary>
    public double Holds { get; } = MapText.MinShareToHold;

    /// <summary>The outcome in words.</summary>
    public string Title { get; init; } = Outcome;

    /// <summary>Builds the heat map.</summary>
    /// <param name="sets">The cells' set names, for commands.</param>
    public static Map Of(MapStudy map, IReadOnlyList<string> sets) => new(
        map.Outcome.Text, map.Outcome.MeasuredText, map.XName, map.YName,
        [.. map.Xs.Select(map.Labels.X)], [.. map.Ys.Select(map.Labels.Y)],
        [.. map.Cells.Select((cell, i) => MapPlace.Of(map, cell, sets[i]))])
    {
        Title = LimitText.DescribeBounds(map.Outcome.Metric.Name, map.Outcome.Min, map.Outcome.Max),
    };

    internal Map WithSymptoms(ScenarioResult result) => this with
    {
        Cells = [.. Cells.Select(cell => cell with { Symptoms = SymptomLabel.Format(result.SymptomsOf(cell.Set)) })],
    };
}

/// <summary>A cell of a map.</summary>
/// <param name="Set">The cell's set name, for commands.</param>
/// <param name="Share">Share of its runs that met the outcome; null without runs.</param>
/// <param name="Met">The counts, such as <c>3 of 5</c>.</param>
/// <param name="Range">The share's confidence interval.</param>
/// <param name="Median">The median of the metric.</param>
internal sealed record MapPlace(string Set, double? Share, string Met, string Range, string Median)
{
    /// <summary>Runs of the cell whose chain halted.</summary>
    public int Halted { get; init; }

    /// <summary>The symptoms of its runs; empty for none.</summary>
    public string Symptoms { get; init; } = "";

    public static MapPlace Of(MapStudy map, MapCell cell, string set)
    {
        MetricDefinition metric = map.Outcome.Metric;
        return new MapPlace(set, cell.Probability?.Value, FormattableString.Invariant($"{cell.Met} of {cell.Runs}"),
            cell.Probability is { } share ? MapTable.RangeText(share) : "",
            cell.Median is { } median
                ? MetricFormatter.FormatAlone(median, metric)
                : "not measured")
        { Halted = cell.HaltedRuns };
    }
}

/// <summary>The all-metrics panel: differences in units of each metric's equivalence margin.</summary>
/// <param name="Baseline">The reference set.</param>
/// <param name="Sets">The other sets, or the baseline if it is alone.</param>
/// <param name="Rows">The metrics, most important first.</param>
/// <param name="Shown">How many rows are shown initially.</param>
[StoredAs("Margins")]
internal sealed record EffectSizeChart(
    string Baseline, IReadOnlyList<string> Sets, IReadOnlyList<MarginRow> Rows, int Shown) : Chart
{
    private const int MaxShown = 7;

    /// <summary>A study's metrics, in the terminal table's order.</summary>
    /// <param name="named">Metrics that the scenario names besides the primary ones.</param>
    public static EffectSizeChart Of(StudyComparison study, IReadOnlySet<string> named)
    {
        HashSet<MetricDefinition> listed = [.. study.Study.Metrics.Where(SummaryTable.IsListed)
            .Select(comparison => comparison.Metric)];
        ComparedMetric[] leading = [.. SetEvaluation.SelectMetricsInOrder(study, named)];
        IEnumerable<ComparedMetric> others =
            study.Metrics.Where(metric => listed.Contains(metric.Metric)).Except(leading);
        IReadOnlyList<string> sets = study.Study.Sets;
        return new EffectSizeChart(sets[0], sets.Count == 1 ? sets : [.. sets.Skip(1)],
            [.. leading.Concat(others).Select(MarginRow.Of)], Math.Min(MaxShown, leading.Length));
    }
}

/// <summary>One metric's row in <see cref="EffectSizeChart"/>.</summary>
/// <param name="Called">The display name, with the unit unless the values show it.</param>
/// <param name="Equal">The equivalence margin and preferred direction.</param>
/// <param name="Cells">One per set.</param>
internal sealed record MarginRow(
    string Name, string Called, string Meaning, string Equal, IReadOnlyList<MarginCell> Cells)
{
    /// <summary>The baseline's value.</summary>
    public string Baseline { get; init; } = "";

    public static MarginRow Of(ComparedMetric metric)
    {
        MetricDefinition definition = metric.Metric;
        MetricFormatter format = new(definition.Name,
            [ForDisplay(metric.Baseline)?.Value, .. metric.Others.Select(other => ForDisplay(other.Figure)?.Value)],
            metric.Others.Max(other => (double?)Math.Abs(other.Difference?.Value ?? 0)));
        return new MarginRow(definition.Name, metric.Others.Count == 0 ? format.Label : format.ComparedLabel,
            definition.Meaning,
            $"Equivalence margin {metric.Criterion.Margin.Text(definition.Unit)}, {metric.Criterion.Direction}",
            metric.Others.Count == 0
                ? [new MarginCell(Verdict: "", ValueOf(metric.Baseline), Place: null)]
                : [.. metric.Others.Select(CellOf)])
        { Baseline = ValueOf(metric.Baseline) };

        MarginCell CellOf(PairedVerdict other)
        {
            IntervalEstimate? difference =
                IntervalEstimate.Of(other.Difference, definition)?.AsDifferenceBetween(other.Figure, metric.Baseline);
            return new MarginCell(CompareTable.Name(other), format.Paired(difference).Text,
                PlaceInMargins(metric, other))
            {
                Label = ContrastText.Verdict(metric, other)
                    + (NoVerdictText.Hint(Contrast.WithBaseline(metric, other)) is { } hint ? $" ({hint})" : ""),
                Claim = Strings.NameOf(other.Verdict),
                IsOfMostRuns = other.HoldsForMostRuns,
                Value = ValueOf(other.Figure),
            };
        }

        string ValueOf(SetEstimate estimate) => estimate.RunsWithFailure is { } any
            ? CountText.FormatShort(estimate, any, definition) + CountText.Censoring(estimate, definition)
            : format.Cell(ForDisplay(estimate)).Text;

        IntervalEstimate? ForDisplay(SetEstimate estimate) =>
            IntervalEstimate.Of(metric.Others.Count == 0 ? estimate.Estimate : estimate.ComparedEstimate, definition);
    }

    /// <summary>The difference and its confidence limits, in equivalence margins.</summary>
    private static double?[]? PlaceInMargins(ComparedMetric metric, PairedVerdict other)
    {
        if (metric.Margin is not { } margin || !(margin > 0)) return null;
        if (other.Difference is not { Censoring: CensoringKind.None } estimate) return null;
        Estimate difference = metric.Metric.Reported(estimate);
        return [InMargins(difference.Low), InMargins(difference.Value), InMargins(difference.High)];

        // An open end is null. Without an interval (NaN), both ends are at the value.
        double? InMargins(double end)
        {
            if (double.IsInfinity(end)) return null;
            return Math.Round((double.IsNaN(end) ? difference.Value : end) / margin, 2);
        }
    }
}

/// <summary>One set's result in one metric.</summary>
/// <param name="Verdict">Empty for a single set.</param>
/// <param name="Text">The difference, or a single set's value.</param>
/// <param name="Place">The difference's lower limit, value and upper limit in equivalence margins, with null for an
/// open end; null without a margin or an uncensored difference.</param>
internal sealed record MarginCell(string Verdict, string Text, double?[]? Place)
{
    /// <summary>The set's own value.</summary>
    public string Value { get; init; } = Text;

    /// <summary>The verdict as the report words it.</summary>
    public string Label { get; init; } = Verdict;

    /// <summary>The name of the verdict's <see cref="Statistics.VerdictKind"/>, which selects symbol and colour.
    /// </summary>
    public string Claim { get; init; } = "";

    /// <summary>Whether the verdict is about most runs and not about the mean.</summary>
    public bool IsOfMostRuns { get; init; }
}

/// <summary>Each set's results in the base case and under each condition.</summary>
/// <param name="Conditions">The conditions, base case first.</param>
/// <param name="Metrics">One entry per primary metric.</param>
[StoredAs("Costs")]
internal sealed record ConditionChart(string Scenario, IReadOnlyList<string> Conditions,
    IReadOnlyList<ConditionMetric> Metrics) : Chart
{
    /// <summary>Builds the chart; null for a scenario without conditions, limits or model variants.</summary>
    /// <param name="studies">The conditions' impact, per primary metric.</param>
    /// <param name="shortlist">Which sets meet the limits; null without limits.</param>
    /// <param name="robustness">The results under model variants; null if none was run.</param>
    public static ConditionChart? Of(
        IReadOnlyList<CostStudy> studies, Shortlist? shortlist, RobustnessStudy? robustness = null) =>
        studies.Count == 0 || (studies[0].Conditions.Count == 0 && shortlist is null && robustness is null) ? null
            : new ConditionChart(studies[0].Scenario, [studies[0].ReferenceCondition, .. studies[0].Conditions],
                [.. studies.Select(study => ConditionMetric.Of(study, shortlist, robustness))]);

    /// <summary>The chart with "not tested" instead of the values of each set that overrides a condition.</summary>
    internal ConditionChart WithUntestedMarked(ScenarioResult result)
    {
        ConditionPoint untested = new(ContrastText.NotTested, Value: null, Cost: "", Share: 0, MayBeChance: false);
        return this with
        { Metrics = [.. Metrics.Select(metric => metric with { Sets = [.. metric.Sets.Select(MarkUntested)] })] };

        ConditionRow MarkUntested(ConditionRow row) => row with
        {
            There =
                [.. row.There.Zip(Conditions, (point, name) => result.OverridesCondition(row.Set, name) ? untested
                    : point)],
        };
    }
}

/// <summary>The conditions' impact on one metric.</summary>
internal sealed record ConditionMetric(string Metric, string Unit, IReadOnlyList<ConditionRow> Sets)
{
    internal static ConditionMetric Of(CostStudy study, Shortlist? shortlist, RobustnessStudy? robustness)
    {
        MetricDefinition metric = study.Metric;
        double largestCost = study.Sets.SelectMany(set => set.ByCondition)
            .Select(impact => Math.Abs(impact?.Cost?.Value ?? 0))
            .DefaultIfEmpty(0).Max();
        return new ConditionMetric(
            metric.DisplayName, metric.Unit, [.. CostTable.InOrder(study, shortlist).Select(RowOf)]);

        ConditionRow RowOf(SetCosts costs)
        {
            string set = costs.BaseCase.Set;
            string? limits =
                shortlist is null ? null : LimitText.Cell(CostTable.StandingOf(shortlist, costs), isShort: true);
            ConditionPoint baseCase = ConditionPoint.Of(costs.BaseCase, cost: null, metric, largestCost) with
            {
                Range = RangeOf(set, study.ReferenceCondition)
            };
            IEnumerable<ConditionPoint> underConditions = costs.ByCondition.Select((impact, i) =>
                ConditionPoint.Of(impact?.Estimated, impact?.Cost, metric, largestCost) with
                { Range = RangeOf(set, study.Conditions[i]) });
            return new ConditionRow(set, limits, [baseCase, .. underConditions]);
        }

        double[]? RangeOf(string set, string condition)
        {
            if (robustness is null || robustness.Metric != metric) return null;
            double[] estimates =
            [
                .. robustness.Sets.Single(entry => entry.Set == set).ByVariant
                    .Where(variant => variant.Variant.Condition == condition)
                    .Select(variant => variant.Estimated.Estimate?.Value).OfType<double>(),
            ];
            return estimates.Length < 2 ? null : [estimates.Min(), estimates.Max()];
        }
    }
}

/// <summary>The conditions' impact on one set.</summary>
/// <param name="Limits">Whether the set meets the limits; null without limits.</param>
/// <param name="There">The set's result under each condition.</param>
internal sealed record ConditionRow(string Set, string? Limits, IReadOnlyList<ConditionPoint> There);

/// <summary>A set under a condition.</summary>
/// <param name="Text">The formatted value.</param>
/// <param name="Value">Null if not measured.</param>
/// <param name="Cost">The difference from the base case; empty for the base case itself.</param>
/// <param name="Share">The difference's magnitude relative to the largest.</param>
/// <param name="MayBeChance">Whether the difference's confidence interval includes 0.</param>
internal sealed record ConditionPoint(string Text, double? Value, string Cost, double Share, bool MayBeChance)
{
    /// <summary>The minimum and maximum over model variants; null if none measured this metric.</summary>
    public IReadOnlyList<double>? Range { get; init; }

    internal static ConditionPoint Of(SetEstimate? estimate, Estimate? cost, MetricDefinition metric,
        double largestCost) =>
        new(MetricFormatter.FormatAlone(estimate?.Estimate, metric), estimate?.Estimate?.Value,
            Cost: cost is null ? "" : MetricFormatter.FormatAlone(cost, metric, isSigned: true),
            Share: cost is null || largestCost == 0 ? 0
                : Math.Abs(cost.Value) / largestCost, CostTable.MayBeChance(cost));
}

/// <summary>Transaction latency at each stage from submission to seal.</summary>
/// <param name="Sets">Per set and stage, the time since submission.</param>
[StoredAs("Journey")]
internal sealed record StageLatencyChart(IReadOnlyList<string> Stages, IReadOnlyList<SetStageLatencies> Sets) : Chart
{
    private static readonly (string Name, IReadOnlyList<MetricDefinition> Times)[] StageMetrics =
    [
        ("accepted", PipelineMetrics.TimeToSubmission), ("finalized", PipelineMetrics.TimeToFinality),
        ("executed", PipelineMetrics.TimeToExecution), ("sealed", PipelineMetrics.TimeToSeal),
    ];

    /// <summary>Builds the chart; null if the study has no transactions.</summary>
    public static StageLatencyChart? Of(Study study)
    {
        var estimates = study.Metrics.ToDictionary(metric => metric.Metric.Name, metric => metric.Sets);
        SetStageLatencies[] sets = [.. study.Sets.Select((set, i) => new SetStageLatencies(set,
        [
            .. StageMetrics.Select(stage => stage.Times.Select(time => estimates[time.Name][i].Estimate?.Value)
                .ToArray()),
        ]))];
        return sets.All(set => set.Times.All(times => times.All(time => time is null)))
            ? null
            : new StageLatencyChart([.. StageMetrics.Select(stage => stage.Name)], sets);
    }
}

/// <summary>One set's transaction latencies by stage.</summary>
/// <param name="Times">Per stage the 10th, 50th, 90th and 99th percentile in seconds.</param>
internal sealed record SetStageLatencies(string Set, IReadOnlyList<double?[]> Times);
