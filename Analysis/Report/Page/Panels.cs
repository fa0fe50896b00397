using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report.Page;

/// <summary>A kind of picture on the page, as the data of one. The script of the same name draws it.</summary>
[JsonDerivedType(typeof(ChanceSliders))]
[JsonDerivedType(typeof(Controller))]
[JsonDerivedType(typeof(Costs))]
[JsonDerivedType(typeof(Curves))]
[JsonDerivedType(typeof(Distribution))]
[JsonDerivedType(typeof(Heatmap))]
[JsonDerivedType(typeof(History))]
[JsonDerivedType(typeof(Intervals))]
[JsonDerivedType(typeof(Journey))]
[JsonDerivedType(typeof(Lanes))]
[JsonDerivedType(typeof(Map))]
[JsonDerivedType(typeof(Margins))]
[JsonDerivedType(typeof(Mechanisms))]
[JsonDerivedType(typeof(SeedPools))]
[JsonDerivedType(typeof(Settings))]
[JsonDerivedType(typeof(Sliders))]
[JsonDerivedType(typeof(Software))]
[JsonDerivedType(typeof(Tables))]
[JsonDerivedType(typeof(Trades))]
public abstract record Panel
{
    /// <summary>Which script draws it.</summary>
    public string Kind => GetType().Name.ToLowerInvariant();
}

/// <summary>Tables as reports have them, for what has no picture of its own.</summary>
/// <param name="All">The tables.</param>
public sealed record Tables(IReadOnlyList<SummaryTable> All) : Panel
{
    /// <summary>The name of their tab.</summary>
    public string Title { get; init; } = "Tables";
}

/// <summary>Two factors against the share of runs with an outcome.</summary>
/// <param name="Outcome">The outcome.</param>
/// <param name="Measured">What is held against its bounds.</param>
/// <param name="XName">The first factor.</param>
/// <param name="YName">The second.</param>
/// <param name="Xs">Levels of the first.</param>
/// <param name="Ys">Levels of the second.</param>
/// <param name="Cells">By level of the second factor, then of the first.</param>
public sealed record Map(string Outcome, string Measured, string XName, string YName, IReadOnlyList<string> Xs,
    IReadOnlyList<string> Ys, IReadOnlyList<MapPlace> Cells) : Panel
{
    /// <summary>The share of runs from which the answer says that the outcome holds.</summary>
    public double Holds { get; } = MapText.Holds;

    /// <summary>The outcome in words.</summary>
    public string Title { get; init; } = Outcome;

    /// <summary>The map of a study.</summary>
    /// <param name="map">The study.</param>
    /// <param name="sets">What its cells are called in commands.</param>
    public static Map Of(MapStudy map, IReadOnlyList<string> sets) => new(
        map.Outcome.Text, map.Outcome.MeasuredText, map.XName, map.YName, map.Xs, map.Ys,
        [.. map.Cells.Select((cell, i) => MapPlace.Of(map, cell, sets[i]))])
    {
        Title = LimitText.Outcome(map.Outcome.Metric.Name, map.Outcome.Min, map.Outcome.Max),
    };
}

/// <summary>A cell of a map.</summary>
/// <param name="Set">What commands call it.</param>
/// <param name="Share">Share of its runs that met the outcome; null without runs.</param>
/// <param name="Met">The same as numbers.</param>
/// <param name="Range">Where the true share lies.</param>
/// <param name="Median">The median of the metric.</param>
public sealed record MapPlace(string Set, double? Share, string Met, string Range, string Median)
{
    /// <summary>Runs of the cell whose chain halted.</summary>
    public int Halted { get; init; }

    /// <summary>A cell of a study.</summary>
    public static MapPlace Of(MapStudy map, MapCell cell, string set)
    {
        MetricDefinition metric = map.Outcome.Metric;
        return new MapPlace(set, cell.Probability?.Value, FormattableString.Invariant($"{cell.Met} of {cell.Runs}"),
            cell.Probability is { } share ? MapTable.RangeText(share) : "",
            cell.Median is { } median
                ? FigureText.Of(median, metric)
                : "not measured")
        { Halted = cell.Stopped };
    }
}

/// <summary>Metrics by what they mean for the question: differences in units of what counts as equal.</summary>
/// <param name="Baseline">The set that the others are held against.</param>
/// <param name="Sets">The others; the baseline itself if there are none.</param>
/// <param name="Rows">The metrics, what matters most first.</param>
/// <param name="Shown">How many of them are shown at once.</param>
public sealed record Margins(
    string Baseline, IReadOnlyList<string> Sets, IReadOnlyList<MarginRow> Rows, int Shown) : Panel
{
    private const int MostShown = 7;

    /// <summary>The metrics of a study, in the order of the table that a terminal shows.</summary>
    /// <param name="judged">The study.</param>
    /// <param name="named">Metrics that the scenario names beside those that decide.</param>
    public static Margins Of(JudgedStudy judged, IReadOnlySet<string> named)
    {
        HashSet<MetricDefinition> listed = [.. judged.Study.Metrics.Where(SummaryTable.IsListed)
            .Select(comparison => comparison.Metric)];
        JudgedMetric[] main = [.. SetEvaluation.InOrder(judged, named)];
        IEnumerable<JudgedMetric> others = judged.Metrics.Where(metric => listed.Contains(metric.Metric)).Except(main);
        IReadOnlyList<string> sets = judged.Study.Sets;
        return new Margins(sets[0], sets.Count == 1 ? sets : [.. sets.Skip(1)],
            [.. main.Concat(others).Select(MarginRow.Of)], Math.Min(MostShown, main.Length));
    }
}

/// <summary>A metric.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Called">Its name in plain words, with the unit if figures do not have it.</param>
/// <param name="Meaning">What it measures.</param>
/// <param name="Equal">What counts as equal, and which way is good.</param>
/// <param name="Cells">By set.</param>
public sealed record MarginRow(
    string Name, string Called, string Meaning, string Equal, IReadOnlyList<MarginCell> Cells)
{
    /// <summary>The baseline's value.</summary>
    public string Baseline { get; init; } = "";

    /// <summary>The metric as its verdicts have it.</summary>
    public static MarginRow Of(JudgedMetric metric)
    {
        MetricDefinition of = metric.Metric;
        Digits amounts = new(of.Name,
            [Shown(metric.Baseline)?.Value, .. metric.Others.Select(other => Shown(other.Figure)?.Value)],
            metric.Others.Max(other => (double?)Math.Abs(other.Difference?.Value ?? 0)));
        return new MarginRow(of.Name, metric.Others.Count == 0 ? amounts.Label : amounts.ComparedLabel,
            of.Meaning,
            $"Equivalence margin {metric.Criterion.Margin.Text(of.Unit)}, {metric.Criterion.Direction}",
            metric.Others.Count == 0
                ? [new MarginCell("", ValueOf(metric.Baseline), null)]
                : [.. metric.Others.Select(other => new MarginCell(CompareTable.Name(other),
                    of.CountsCases ? $"mean {amounts.Gap(Shown(other.Figure), Shown(metric.Baseline))}"
                        : $"{amounts.Gap(Shown(other.Figure), Shown(metric.Baseline))}, paired "
                            + amounts.Paired(IntervalEstimate.Of(other.Difference, of)),
                    PlaceOf(metric, other))
                {
                    Label = ContrastText.Verdict(other)
                        + (other is { Claim: Claim.Undecided, Difference: { Low: > 0 } or { High: < 0 } }
                            ? $" ({InconclusiveText.Hint(of.Name, metric.Margin, other.SeedsNeeded, other.Sample!.N)})"
                            : ""),
                    Claim = DivergenceText.NameOf(other.Claim),
                    IsOfMostRuns = other.IsOfMost,
                    Value = ValueOf(other.Figure),
                })])
        { Baseline = ValueOf(metric.Baseline) };

        string ValueOf(SetFigure figure) => figure.Any is { } any
            ? CountText.Short(figure, any, of) + CountText.Censoring(figure, of)
            : amounts.Cell(Shown(figure));

        IntervalEstimate? Shown(SetFigure figure) =>
            IntervalEstimate.Of(metric.Others.Count == 0 ? figure.Estimate : figure.Compared, of);
    }

    /// <summary>Where the difference and the ends of its interval lie, in margins.</summary>
    private static double?[]? PlaceOf(JudgedMetric metric, Judged other) =>
        metric.Margin is > 0 and { } margin && other.Difference is { Bound: Bound.None } estimate
            && metric.Metric.Reported(estimate) is var difference
            ?
            [
                .. ((double[])[difference.Low, difference.Value, difference.High]).Select(end => double.IsInfinity(end)
                    ? null as double?
                    : Math.Round((double.IsNaN(end) ? difference.Value : end) / margin, 2)),
            ]
            : null;
}

/// <summary>A set by a metric.</summary>
/// <param name="Verdict">The verdict; empty for a lone set.</param>
/// <param name="Text">The difference, or the figure of a lone set.</param>
/// <param name="Place">Lower end, value and upper end of the difference in margins, where null is an open end; null if
/// it has none.</param>
public sealed record MarginCell(string Verdict, string Text, double?[]? Place)
{
    /// <summary>The set's own value.</summary>
    public string Value { get; init; } = Text;

    /// <summary>The verdict as the report words it.</summary>
    public string Label { get; init; } = Verdict;

    /// <summary>The name of its <see cref="Statistics.Claim"/>, which selects symbol and colour.</summary>
    public string Claim { get; init; } = "";

    /// <summary>Whether the verdict is about most runs and not about the mean.</summary>
    public bool IsOfMostRuns { get; init; }
}

/// <summary>What the sets come to in calm and under each condition.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Conditions">The conditions, calm first.</param>
/// <param name="Metrics">The same by each metric that decides.</param>
public sealed record Costs(string Scenario, IReadOnlyList<string> Conditions, IReadOnlyList<CostsBy> Metrics) : Panel
{
    /// <summary>The costs of a scenario; null if it has neither conditions nor limits.</summary>
    /// <param name="studies">What its conditions cost, by each metric that decides.</param>
    /// <param name="shortlist">Which sets keep to the limits; null without limits.</param>
    /// <param name="robustness">The sets with other assumptions; null if none was tried.</param>
    public static Costs? Of(
        IReadOnlyList<CostStudy> studies, Shortlist? shortlist, RobustnessStudy? robustness = null) =>
        studies.Count == 0 || (studies[0].Conditions.Count == 0 && shortlist is null && robustness is null) ? null
            : new Costs(studies[0].Scenario, [studies[0].Here, .. studies[0].Conditions],
                [.. studies.Select(study => CostsBy.Of(study, shortlist, robustness))]);
}

/// <summary>The costs by one metric.</summary>
/// <param name="Metric">The metric.</param>
/// <param name="Unit">Its unit.</param>
/// <param name="Sets">The sets.</param>
public sealed record CostsBy(string Metric, string Unit, IReadOnlyList<CostsOfSet> Sets)
{
    internal static CostsBy Of(CostStudy study, Shortlist? shortlist, RobustnessStudy? robustness)
    {
        MetricDefinition metric = study.Metric;
        double most = study.Sets.SelectMany(set => set.There).Select(there => Math.Abs(there?.Cost?.Value ?? 0))
            .DefaultIfEmpty(0).Max();
        return new CostsBy(metric.Called, metric.Unit,
        [
            .. CostTable.InOrder(study, shortlist).Select(set => new CostsOfSet(set.Calm.Set,
                shortlist is null ? null : LimitText.Cell(CostTable.StandingOf(shortlist, set), isShort: true),
                [
                    CostPlace.Of(set.Calm, null, metric, most) with { Range = RangeOf(set.Calm.Set, study.Here) },
                    .. set.There.Select((there, i) => CostPlace.Of(there?.Figure, there?.Cost, metric, most) with
                    {
                        Range = RangeOf(set.Calm.Set, study.Conditions[i]),
                    }),
                ])),
        ]);

        double[]? RangeOf(string set, string condition)
        {
            if (robustness is null || robustness.Metric != metric) return null;
            double[] figures =
            [
                .. robustness.Sets.Single(one => string.Equals(one.Set, set, StringComparison.Ordinal)).There
                    .Where(there => string.Equals(there.World.Condition, condition, StringComparison.Ordinal))
                    .Select(there => there.Figure.Estimate?.Value).OfType<double>(),
            ];
            return figures.Length < 2 ? null : [figures.Min(), figures.Max()];
        }
    }
}

/// <summary>The costs of a set.</summary>
/// <param name="Set">The set.</param>
/// <param name="Limits">Whether it keeps to the limits; null without limits.</param>
/// <param name="There">What it comes to, condition by condition.</param>
public sealed record CostsOfSet(string Set, string? Limits, IReadOnlyList<CostPlace> There);

/// <summary>A set under a condition.</summary>
/// <param name="Text">Its figure.</param>
/// <param name="Value">The same as a number; null if it was not measured.</param>
/// <param name="Cost">What the condition adds; empty in calm.</param>
/// <param name="Share">The size of that as a share of the largest.</param>
/// <param name="MayBeChance">Whether its interval holds 0.</param>
public sealed record CostPlace(string Text, double? Value, string Cost, double Share, bool MayBeChance)
{
    /// <summary>The least and the largest figure with other assumptions; null if none was tried.</summary>
    public IReadOnlyList<double>? Range { get; init; }

    internal static CostPlace Of(SetFigure? there, Estimate? cost, MetricDefinition metric, double most) => new(
        FigureText.Of(there?.Estimate, metric), there?.Estimate?.Value,
        cost is null ? "" : FigureText.OfDifference(cost, metric),
        cost is null || most == 0 ? 0 : Math.Abs(cost.Value) / most, CostTable.MayBeChance(cost));
}

/// <summary>The way of transactions from submission to seal: when they reach each stage.</summary>
/// <param name="Stages">The stages, in their order.</param>
/// <param name="Sets">Per set and stage, how long after submission.</param>
public sealed record Journey(IReadOnlyList<string> Stages, IReadOnlyList<JourneyOfSet> Sets) : Panel
{
    private static readonly (string Name, IReadOnlyList<MetricDefinition> Times)[] All =
    [
        ("accepted", PipelineMetrics.TimeToSubmission), ("finalized", PipelineMetrics.TimeToFinality),
        ("executed", PipelineMetrics.TimeToExecution), ("sealed", PipelineMetrics.TimeToSeal),
    ];

    /// <summary>The way in a study; null if it has no transactions.</summary>
    public static Journey? Of(Study study)
    {
        var figures = study.Metrics.ToDictionary(metric => metric.Metric.Name, metric => metric.Sets,
            StringComparer.Ordinal);
        JourneyOfSet[] sets = [.. study.Sets.Select((set, i) => new JourneyOfSet(set,
        [
            .. All.Select(stage => stage.Times.Select(time => figures[time.Name][i].Estimate?.Value).ToArray()),
        ]))];
        return sets.All(set => set.Times.All(times => times.All(time => time is null)))
            ? null
            : new Journey([.. All.Select(stage => stage.Name)], sets);
    }
}

/// <summary>The way of the transactions of a set.</summary>
/// <param name="Set">The set.</param>
/// <param name="Times">Per stage the 10th, 50th, 90th and 99th percentile in seconds.</param>
public sealed record JourneyOfSet(string Set, IReadOnlyList<double?[]> Times);

/// <summary>Numbers as short as a picture can show them; tables have all digits.</summary>
internal static class FigureText
{
    /// <summary>A figure with three digits.</summary>
    public static string Of(Estimate? figure, MetricDefinition metric) =>
        figure is null ? "-" : Bounded.Sign(figure.Bound) + Number(figure.Value, 3, metric) + UnitOf(metric);

    /// <summary>A difference with two, and its sign.</summary>
    public static string OfDifference(Estimate? figure, MetricDefinition metric) =>
        figure is null ? "-" : figure.Bound == Bound.InPart ? "unknown"
        : Bounded.Sign(figure.Bound) + (figure.Value > 0 ? "+" : "") + Number(figure.Value, 2, metric) + UnitOf(metric);

    /// <summary>A metric in plain words, with the unit if figures do not have it.</summary>
    public static string NameOf(MetricDefinition metric) =>
        metric.Unit is "s" or "share" || metric.Called.Split(' ').Contains(metric.Unit, StringComparer.Ordinal)
            ? metric.Called
            : $"{metric.Called}, {metric.Unit}";

    /// <remarks>Other units stand beside the metric's name.</remarks>
    private static string UnitOf(MetricDefinition metric) => metric.Unit is "s" ? " s" : "";

    private static string Number(double value, int digits, MetricDefinition metric)
    {
        int whole = value == 0 ? 0 : (int)Math.Floor(Math.Log10(Math.Abs(value))) + 1;
        int decimals = value == 0 ? 0 : Math.Clamp(digits - whole, 0, metric.Decimals);
        return value.ToString($"N{decimals}", CultureInfo.InvariantCulture).Replace('-', '−');
    }
}
