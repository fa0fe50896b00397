using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>The key table of parameter sets: a column for each metric that the scenario asks about.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class MetricColumns(ScenarioResult result, Statement statement)
{
    private const int MostUnasked = 2;

    private static readonly string[] BlockFinality = [ArrivalObserver.FinalP50.Name, ArrivalObserver.FinalP99.Name];

    private readonly KeyRows rows = new(result, statement, result.Tune is not { } tune ? result.Sets
        : [tune.Today, .. tune.Chosen.Select(one => one.Set),
            .. result.Sets.Where(set => result.SymptomsOf(set).Any())]);

    public KeyTable Table(SetDescriptions descriptions)
    {
        string[] asked = [.. rows.Cells.Deciding.Union(result.KeyMetrics.Select(PeriodMetrics.Plain))];
        string[] expected = [.. result.Expectations.Select(one => PeriodMetrics.Plain(one.Metric))
            .Except([.. asked, HealthObserver.Symptoms.Name])];
        // Without a primary metric, the conclusion may name the metric that differs most.
        string[] differing = asked.Length > 0 ? [] : [.. result.DifferingMetrics().Take(1)];
        string[] metrics = [.. asked.Concat(expected).Concat(differing)
            .Concat(asked.Select(name => name.Replace("-p50", "-p99")))
            .Concat(asked.Concat(expected).Concat(differing).Any(ClientLatencies.Has)
                ? [ClientLatencies.Finality.Name]
                : BlockFinality)
            .Intersect(result.Estimates.Concat(result.ClientFinality).Select(one => one.Metric))
            .Take(Math.Max(MostUnasked + differing.Length, asked.Length + expected.Length))];
        string main = rows.Cells.Deciding.Concat(metrics).FirstOrDefault("");
        List<KeyColumn> columns = [.. metrics.Select(metric => Of(result, rows, metric, metric == main))];
        if (asked.Length == 1 && metrics.Length > 0 && result.Committees is null)
            columns = [.. Paired(result, rows, columns[0]), .. columns[1..]];
        columns.AddRange(Causes(result, metrics, cause => Of(result, rows, cause, hasBar: false)));
        string[] costs = [.. DrawbackSummary.Metrics(result).Where(cost => !columns.Exists(one => one.Metric == cost))];
        columns.AddRange(costs.Select(cost => Of(result, rows, cost, hasBar: false)));
        return rows.Table(Caption(metrics), set => descriptions.Of(set) ?? Proposal(set), [], [.. columns]);
    }

    /// <summary>The columns that explain a finality latency among the shown metrics, if delays vary.</summary>
    public static IEnumerable<KeyColumn> Causes(ScenarioResult result, string[] shown, Func<string, KeyColumn> column)
    {
        bool hasFinality = shown.Any(metric => metric.Contains("finality-p"));
        if (!hasFinality && result is not { Curve: not null, Arms: [] }) return [];
        return result.Causes.Select(one => PeriodMetrics.Plain(one.Metric)).Except(shown).Select(column);
    }

    private string Caption(string[] metrics)
    {
        FaultPeriod[] periods = [.. metrics.SelectMany(metric => PeriodText.Of(result, metric))];
        string runs = Strings.Count(result.Seeds, "run") + (periods is [] ? "" : $" of {PeriodText.Length(periods)}");
        if (result.Seeds == 1) return runs;
        if (metrics.All(IsMean)) return $"means of {runs} (95% CI)";
        return $"medians of {runs}{ResultTables.Interval(result)}"
            + (metrics.Any(IsMean) ? "; means for counts and rates (95% CI)" : "");
    }

    private static bool IsMean(string metric) =>
        MetricCatalogue.Named(metric) is { IsOfWindow: true } or { CountsCases: true };

    /// <summary>A metric's estimates.</summary>
    public static KeyColumn Of(ScenarioResult result, KeyRows rows, string metric, bool hasBar) =>
        Estimates(result, rows, metric, hasBar) with
        {
            Metric = metric,
            For = other => Estimates(result, rows, other, hasBar),
        };

    private static KeyColumn Estimates(ScenarioResult result, KeyRows rows, string metric, bool hasBar)
    {
        bool isCompared = ResultTables.IsCompared(result, metric);
        Digits names = new(metric, []);
        bool isAmbiguous = result.KeyMetrics.Any(ClientLatencies.Has) && !IsSchedule(metric);
        string heading = (isAmbiguous ? null : KeyMetricText.Heading(metric))
            ?? (isCompared ? names.ComparedLabel : names.Label);
        bool hasInterval = hasBar || (result.Subject is AnswerSubject.Impact && PeriodMetrics.Find(metric) is not null)
            || (result.IsOfCruiseControl ? result.PrimaryMetrics : result.KeyMetrics)
            .Concat(result.Expectations.Select(one => one.Metric)).Select(PeriodMetrics.Plain)
            .Contains(PeriodMetrics.Plain(metric));
        return rows.Column(heading + (IsSchedule(metric) ? "" : CompressionText.ClockOf(result, metric)),
            (set, condition) => rows.Cells.Compared(metric, set, condition, hasInterval) is { } cell
                ? cell with { HasBar = hasBar }
                : new KeyCell(hasBar ? "-" : ""));
    }

    private static bool IsSchedule(string metric) => MetricCatalogue.Named(metric) == ScheduleDrift.Drift;

    /// <summary>The values that a search proposes.</summary>
    private string? Proposal(string set) =>
        result.Tune?.Proposals.FirstOrDefault(one => one.Set == set) is { } found
            ? TuneText.Changes(found)
            : null;

    /// <summary>A metric's column, and beside it the paired differences from the baseline with their intervals. They
    /// replace the changes in its cells, from which they can differ.</summary>
    public static KeyColumn[] Paired(ScenarioResult result, KeyRows rows, KeyColumn values)
    {
        return
        [
            Plain(values) with { For = other => Plain(values.For!(other)) },
            Changes(values.Metric!) with { Metric = values.Metric, For = Changes },
        ];

        static KeyColumn Plain(KeyColumn column) =>
            column with { Cells = [.. column.Cells.Select(cell => cell with { Change = "" })] };

        KeyColumn Changes(string metric) => rows.Column(ResultTables.Change,
            (set, condition) => Change(result.Find(metric, set, condition)?.VersusBaseline));
    }

    private static KeyCell Change(Contrast? change)
    {
        if (change?.Difference is not { } difference) return new KeyCell("");
        Prose paired = new Digits(change).Paired(difference);
        if (difference.Censoring is Bound.InPart) return new KeyCell(paired);
        if (change.Verdict is not (Claim.Better or Claim.Worse)) return new(paired + $" {ContrastText.Word(change)}");
        double? baseline = difference.Censoring is Bound.None && change.Unit is not "share"
            ? change.Compared.Reference?.Value
            : null;
        return new KeyCell(paired) { Change = ResultCells.Percent(difference.Value, baseline) ?? "" };
    }
}
