using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.DivergenceText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The key table of an upgrade: its primary metrics, and how often execution nodes diverge.
/// </summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class UpgradeColumns(ScenarioResult result, Statement statement)
{
    private const string OfMedianRun = ", median run";

    private readonly DivergenceResult rates = result.Divergence!;

    private readonly KeyRows rows = new(result, statement,
        [.. result.Divergence!.Arms.Select(arm => arm.Set).Distinct(StringComparer.Ordinal)]);

    private readonly ExposureTable exposure = new(result);

    public KeyTable Table(SetDescriptions descriptions)
    {
        bool isMain = result.PrimaryMetrics is not [var first, ..]
            || MetricCatalogue.Named(first) == WindowMetrics.Diverged
            || ExposureMetrics.All.Contains(MetricCatalogue.Named(first));
        MetricDefinition[] covered =
            isMain ? [WindowMetrics.Diverged, WindowMetrics.Halted, .. ExposureMetrics.All] : [];
        ILookup<bool, MetricDefinition> weighted = result.PrimaryMetrics
            .Union(result.Limits.Select(limit => limit.Metric), StringComparer.Ordinal).Select(PeriodMetrics.Plain)
            .Select(MetricCatalogue.Named).Except(covered)
            .ToLookup(metric => Digits.IsWeighted(result, metric.Name));
        KeyColumn[] overall =
            [.. weighted[true].Select(metric => rows.Column(metric.Called, set => Mean(metric, set, null)))];
        KeyColumn[] named = [.. weighted[false].Select(Column)];
        if (named is [{ Metric: { } latency }] && ShortRuns.Matter(result))
            named = [.. named, MetricColumns.Paired(result, rows, latency)];
        if (!isMain) return Table(descriptions, overall, named);
        return WithKinds(Table(descriptions, overall, [Nodes(hasBar: true), .. Causes(), .. named]));
    }

    /// <summary>The table of a study in which no node can diverge.</summary>
    public KeyTable Price(SetDescriptions descriptions) => Table(descriptions, [],
        [.. PriceText.Metrics(result).Select(MetricCatalogue.Named).Select(Column)]);

    /// <summary>The table of a release that may change speed.</summary>
    public KeyTable Impact(SetDescriptions descriptions) => !result.IsDisturbed ? Table(descriptions)
        : Table(descriptions, [], [.. LatencySubject.Latencies(result).Select(MetricCatalogue.Named).Select(Column)]);

    private KeyTable Table(SetDescriptions descriptions, KeyColumn[] overall, KeyColumn[] values)
    {
        string[] shown = [.. values.Select(column => column.Metric).OfType<string>()];
        values = [.. values, .. MetricColumns.Causes(result, shown, cause => Column(MetricCatalogue.Named(cause)))];
        return rows.Table(
            Caption([.. overall, .. values]), set => descriptions.Of(set) ?? Meaning(set), overall, values);
    }

    private string Caption(KeyColumn[] columns)
    {
        string runs = Count(rates.Arms.Max(arm => arm.Runs), "run");
        if (columns.All(column => column.Heading is ResultTables.Change
            || column.Heading.Contains(OfMedianRun, StringComparison.Ordinal))) return runs;
        return (result.Seeds > 1 ? "means of " : "") + runs + (columns.Any(HasInterval) ? " (95% CI)" : "");
    }

    private static bool HasInterval(KeyColumn column) =>
        column.Cells.Any(cell => cell.Text.Contains('(', StringComparison.Ordinal));

    /// <summary>Explains a set that is named after a strategy of flow-go.</summary>
    private string? Meaning(string set) => !result.Arms.Any(arm => (arm.Set, arm.Strategy) == (set, set)) ? null
        : set switch { "hcu" => "height-coordinated upgrade", "rolling" => "node by node", _ => null };

    /// <summary>The diverged nodes of the main role: per upgrade for execution nodes, and otherwise as a share.
    /// </summary>
    private KeyColumn Nodes(bool hasBar)
    {
        if (ExposureTable.Applies(result))
            return Column(exposure.DivergedHeading, arm => exposure.Total(arm).Diverged with { HasBar = hasBar });

        return Column($"diverged {NodesOf(rates.MainRole)}", arm => arm.Of(rates.MainRole) is not { } role
            ? new KeyCell("-")
            : Rate(role.Nodes, role.Nodes.Censored, role.ByConstruction) with { HasBar = hasBar });
    }

    private IEnumerable<KeyColumn> Causes()
    {
        if (ExposureTable.IsInResults(result))
        {
            yield return Column(ExposureTable.StartsHeading, arm => exposure.Total(arm).Starts);
            yield return Column(ExposureTable.RiskHeading, arm => exposure.Total(arm).Risk);
        }

        // Without this column, a row of zeros would read as no divergence.
        if (rates.Arms.Any(arm => arm.RunsWithDivergence.Events > 0 && Leading(rates, arm).Role != rates.MainRole))
        {
            yield return Column("runs in which a node of any role diverged",
                arm => Rate(arm.RunsWithDivergence, arm.RunsWithDivergence.Censored, null));
        }
    }

    /// <summary>Adds a row for each kind of start to the table of a single arm.</summary>
    private KeyTable WithKinds(KeyTable table)
    {
        if (rates.Arms is not [var only] || !ExposureTable.Applies(result)) return table;
        ExposureRow[] kinds = [.. exposure.ByKind(only)];
        return table with
        {
            Rows = [.. table.Rows, .. kinds.Select(kind => new KeyRow(kind.Label) { IsPart = true })],
            Columns = [.. table.Columns.Select(column => column with
            {
                Cells = [.. column.Cells, .. kinds.Select(kind => CellOf(kind, column.Heading))],
            })],
        };

        KeyCell CellOf(ExposureRow kind, string heading)
        {
            if (Same(heading, exposure.DivergedHeading)) return kind.Diverged;
            if (Same(heading, ExposureTable.StartsHeading)) return kind.Starts;
            return Same(heading, ExposureTable.RiskHeading) ? kind.Risk : new KeyCell("");
        }
    }

    /// <summary>The column of a rate that the scenario names.</summary>
    private KeyColumn Cases(RatePerCase cases) => Column(
        $"divergence {cases.Heading}" + PeriodText.Over(result, cases.Metric.Name),
        arm => arm.Of(cases) is not { } rate ? new KeyCell("")
            : Rate(rate.Diverged, rate.Censored, rate.ByConstruction) with { HasBar = IsMain(cases.Metric) });

    private KeyCell Rate(Frequency count, int censored, StructuralZero? reason) => reason is not null && count.Total > 0
        ? new KeyCell(DivergenceRows.Zero) { Figure = Figure.Of(count) }
        : ExposureTable.Cell(rates, count, censored);

    private KeyColumn Column(string heading, Func<DivergenceArm, KeyCell> cell) => rows.Column(heading,
        (set, condition) => ArmTable.ArmOf(result, set, condition) is { } arm ? cell(arm) : new KeyCell("-"));

    private KeyColumn Column(MetricDefinition metric)
    {
        if (metric == WindowMetrics.Diverged || metric == ExposureMetrics.Diverged) return Nodes(IsMain(metric));
        if (!metric.IsOfWindow && MetricColumns.Of(result, rows, metric.Name, IsMain(metric)) is var median)
        {
            string level = metric.CountsCases || result.Seeds == 1 ? "" : OfMedianRun + ResultTables.Interval(result);
            string over = new PeriodRows(result, rows).Split([median]) ? "" : PeriodText.Over(result, metric.Name);
            return median with { Heading = median.Heading + over + level };
        }

        if (RateMetrics.Find(metric.Name) is { } rate) return Cases(rate);
        return rows.Column(
            metric.Called + CompressionText.ClockOf(result, metric.Name) + PeriodText.Over(result, metric.Name),
            (set, condition) => Mean(metric, set, condition));
    }

    private bool IsMain(MetricDefinition metric) =>
        Same(metric.Name, result.PrimaryMetrics.Select(PeriodMetrics.Plain).FirstOrDefault());

    private KeyCell Mean(MetricDefinition metric, string set, string? condition)
    {
        if (result.Find(metric.Name, set, condition)?.Estimate is not { } mean) return new KeyCell("-");
        Figure figure = Figure.Of(metric.Name, mean).WithInterval(result.Seeds > 1);
        return new KeyCell(figure) { HasBar = IsMain(metric) };
    }
}
