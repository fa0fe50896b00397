using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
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
        [.. result.Divergence!.Arms.Select(arm => arm.Set).Distinct()]);

    private readonly ExposureTable exposure = new(result);

    /// <summary>The metrics of the table: diverged runs, those that decide, what explains diverged nodes, and those
    /// with a limit or a cost.</summary>
    public static string[] Metrics(ScenarioResult result)
    {
        string[] deciding = new ResultCells(result).Deciding is [_, ..] named ? named : [ExposureMetrics.Diverged.Name];
        List<string> metrics = ReadoutLeads.CountsRuns(result) ? [Tally.DivergedRuns.Metric] : [];
        metrics.AddRange(deciding);
        if (HasExposure(deciding[0])) metrics.Add(ExposureMetrics.Diverged.Name);
        bool isExplained = HasExposure(deciding[0]) || deciding[0] == Tally.DivergedRuns.Metric;
        if (isExplained && ExposureTable.IsInResults(result))
            metrics.AddRange([ExposureMetrics.Starts.Name, ExposureMetrics.Risk.Metric.Name]);
        metrics.AddRange(Starts(result));
        metrics.AddRange(result.Limits.Select(limit => PeriodMetrics.Plain(limit.Metric)));
        metrics.AddRange(DrawbackSummary.Metrics(result));
        return [.. metrics.DistinctBy(metric => ExposureFigures.Shown(result, metric))];
    }

    /// <summary>The rates of rejoins and node upgrades in which nodes diverged, if a comparison of divergence counts
    /// no other starts.</summary>
    public static IEnumerable<string> Starts(ScenarioResult result)
    {
        if (result.Decision is null || !ReadoutLeads.CountsRuns(result) || ExposureTable.IsInResults(result)) return [];
        if (result.Decides.Any(metric => RateMetrics.Find(metric) is not null)) return [];
        return from rate in (RatePerCase[])[RateMetrics.Rejoin, RateMetrics.Upgrade]
               where result.Divergence!.Arms.Any(arm => arm.Of(rate)?.Diverged.Events > 0)
               select rate.Metric.Name;
    }

    public static bool IsOfNodes(string metric) =>
        metric == WindowMetrics.Diverged.Name || metric == ExposureMetrics.Diverged.Name;

    public KeyTable Table(SetDescriptions descriptions)
    {
        ILookup<bool, MetricDefinition> weighted =
            Metrics(result).ToLookup(metric => Digits.IsWeighted(result, metric), MetricCatalogue.Named);
        KeyColumn[] overall = [.. weighted[true]
            .Select(metric => rows.Column(metric.Called, set => Cell(metric, set, result.Conditions[0])))];
        KeyColumn[] named = [.. weighted[false].SelectMany(metric => CalculatedRisk(metric).Prepend(Column(metric)))];
        if (rows.Cells.Deciding is [_] && named is [{ Metric: not null }, ..] && ShortRuns.Matter(result))
            named = [.. MetricColumns.Paired(result, rows, named[0]), .. named[1..]];
        KeyTable table = Table(descriptions, overall, named);
        return rows.Cells.Deciding.Take(1).All(HasExposure) ? WithKinds(table) : table;
    }

    /// <summary>The table of a study in which no node can diverge.</summary>
    public KeyTable Price(SetDescriptions descriptions) => Table(descriptions, [],
        [.. PriceText.Metrics(result).Select(MetricCatalogue.Named).Select(Column)]);

    /// <summary>The table of a release that may change speed.</summary>
    public KeyTable Impact(SetDescriptions descriptions) => !result.IsDisturbed ? Table(descriptions)
        : Table(descriptions, [], [.. LatencySubject.OfImpact(result).Select(MetricCatalogue.Named).Select(Column)]);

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
            || column.Heading.Contains(OfMedianRun))) return runs;
        bool hasMeans = result.Subject is not AnswerSubject.Risk || Metrics(result).Any(one => Tally.Of(one) is null);
        return (result.Seeds > 1 && hasMeans ? "means of " : "") + runs + (columns.Any(HasInterval) ? " (95% CI)" : "");
    }

    private static bool HasInterval(KeyColumn column) => column.Cells.Any(cell => cell.Text.Contains('('));

    /// <summary>Explains a set that is named after a strategy of flow-go.</summary>
    private string? Meaning(string set) => !result.Arms.Any(arm => (arm.Set, arm.Strategy) == (set, set)) ? null
        : set switch { "hcu" => "height-coordinated upgrade", "rolling" => "node by node", _ => null };

    private static bool HasExposure(string metric) =>
        IsOfNodes(metric) || ExposureMetrics.All.Contains(MetricCatalogue.Named(metric));

    /// <summary>The diverged nodes of the main role, if that is not execution.</summary>
    private KeyColumn OtherNodes() => Column($"diverged {NodesOf(rates.MainRole)}", arm => arm.Of(rates.MainRole) switch
    {
        null => new KeyCell("-"),
        { ByConstruction: not null, Nodes.Total: > 0 } => new KeyCell(DivergenceRows.Zero),
        var role => ExposureTable.Cell(rates, role.Nodes, role.Nodes.Censored) with { HasBar = true },
    });

    private IEnumerable<KeyColumn> CalculatedRisk(MetricDefinition metric)
    {
        if (RateMetrics.Find(metric.Name) is not { } rate) yield break;
        yield return rows.Column($"calculated risk {rate.Heading}",
            (set, condition) => rows.Cells.CalculatedRisk(rate, set, condition) ?? new KeyCell(""));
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
            if (heading == exposure.DivergedHeading) return kind.Diverged;
            if (heading == ExposureTable.StartsHeading) return kind.Starts;
            return heading == ExposureTable.RiskHeading ? kind.Risk : new KeyCell("");
        }
    }

    private KeyColumn Column(string heading, Func<DivergenceArm, KeyCell> cell) => rows.Column(heading,
        (set, condition) => ArmTable.ArmOf(result, set, condition) is { } arm ? cell(arm) : new KeyCell("-"));

    private KeyColumn Column(MetricDefinition metric)
    {
        if (IsOfNodes(metric.Name) && !ExposureTable.Applies(result)) return OtherNodes();
        if (metric == ExposureMetrics.Starts && !rows.Cells.Deciding.Contains(metric.Name))
            return Column(ExposureTable.StartsHeading, arm => exposure.Total(arm).Starts);
        if (!metric.IsOfWindow && MetricColumns.Of(result, rows, metric.Name, IsMain(metric)) is var median)
        {
            string level = metric.CountsCases || result.Seeds == 1 ? "" : OfMedianRun + ResultTables.Interval(result);
            string over = new PeriodRows(result, rows).Split([median]) ? "" : PeriodText.Over(result, metric.Name);
            return median with { Heading = median.Heading + over + level };
        }

        return rows.Column(Heading(metric), (set, condition) => Cell(metric, set, condition));
    }

    private string Heading(MetricDefinition metric)
    {
        if (ExposureFigures.Shown(result, metric.Name) == ExposureMetrics.Diverged.Name)
            return exposure.DivergedHeading;
        if (metric == ExposureMetrics.Starts || metric == ExposureMetrics.Risk.Metric) return metric.Called;
        string clock = RateMetrics.Has(metric.Name) ? "" : CompressionText.ClockOf(result, metric.Name);
        return metric.Called + clock + PeriodText.Over(result, metric.Name);
    }

    private bool IsMain(MetricDefinition metric) =>
        metric.Name == rows.Cells.Deciding.FirstOrDefault(ExposureMetrics.Diverged.Name);

    private KeyCell Cell(MetricDefinition metric, string set, string condition) =>
        rows.Cells.Compared(metric.Name, set, condition) is { } cell ? cell with { HasBar = IsMain(metric) }
            : new KeyCell(RateMetrics.Find(metric.Name) is null ? "-" : "");
}
