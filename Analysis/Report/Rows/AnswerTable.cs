using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Builds the whole table of a result, for every kind of study. <see cref="TableFit"/> cuts it for the
/// screen.</summary>
internal static class AnswerTable
{
    /// <summary>The table; null if the result has no values.</summary>
    public static Table? Build(ScenarioResult source)
    {
        ScenarioResult result = new ArmLabels(source).Labelled();
        return Build(source, result, new Outcomes(result, FindingCatalogue.DetectAll(result, false)).WithControl());
    }

    /// <param name="result">The source with the labels of its arms.</param>
    /// <param name="outcomes">With the control as a further set.</param>
    public static Table? Build(ScenarioResult source, ScenarioResult result, Outcomes outcomes)
    {
        TableColumns names = new(outcomes, new ArmLabels(source));
        (ColumnSource[]? pooled, string pool) = PoolColumns(result, names);
        ColumnSource[] columns = pooled ?? names.ListByScope();
        if (columns is []) return null;
        bool hasMetrics = pooled is null && result is { Runs: > 0, Limitations: null, Map: null }
            && (result.Estimates.Count > 0 || result.Divergence is not null);
        Row[] metrics = hasMetrics ? [.. new MetricRows(result, columns).List()] : [];
        HashSet<string> shown = [.. metrics.Where(row => row.Kind is not RowKind.Detail)
            .Select(row => PeriodMetrics.WithoutPeriod(row.Code))];
        List<Row> rows = [.. new StudyRows(result, columns).List(), .. metrics];
        foreach (Row harm in new HarmRows(outcomes, columns).List()) AddHarm(rows, harm);
        rows.AddRange([.. BoundRows.List(result, columns), .. new MeasureRows(outcomes.Result, columns).List(shown)]);
        if (rows is []) return null;
        string caption = Describe(outcomes.Result, rows, columns.Length);
        if (columns.Any(column => column.Scopes.Length > 1) && rows.Any(row => row.Gravity is not null))
            caption += $"; harms are those of the worst {pool}";
        return new Table(caption, [.. columns.Select(column => column.Column)], [.. InOrder(rows)])
        { Baseline = NameBaseline(result, columns), Axis = pooled is null ? names.Axis : "" };
    }

    /// <summary>Whether the table is about the estimates from an upgrade's schedule, instead of simulated
    /// variants.</summary>
    public static bool ShowsInputs(ScenarioResult result) => result is { Sensitivity.Inputs: not null }
        && result.ScheduleEstimates?.Any(estimate => estimate.Inputs.Count > 0) is true
        && (result.Runs == 0 || InputTopic.EstimatesGiveVerdict(result));

    /// <summary>What was asked for comes first, then the harms from the gravest, and then the rest.</summary>
    private static IEnumerable<Row> InOrder(List<Row> rows) => rows
        .OrderBy(row => row.Kind switch
        {
            RowKind.Asked => 0,
            RowKind.MissedBound or RowKind.MetBound => 1,
            _ => (int)row.Kind,
        })
        .ThenBy(row => row.Kind is RowKind.Harm ? row.Gravity : 0);

    /// <summary>The columns of a study that is about its own strategies or variants, and what each pools; null for a
    /// column per set and condition.</summary>
    private static (ColumnSource[]? Columns, string Pool) PoolColumns(ScenarioResult result, TableColumns names)
    {
        if (ShowsInputs(result)) return BySet(result.ScheduleEstimates!.Select(estimate => estimate.Set), "variant");
        if (result.Robustness is { } robustness) return BySet(result.Sets.Intersect(robustness.Tested), "case");
        if (result.RareCause is { Risks: var risks })
        {
            return (names.ListPooled(risks.Select(risk => risk.Strategy),
                scope => risks.FirstOrDefault(risk => risk.Set == scope.Set)?.Strategy ?? scope.Set!), "stratum");
        }

        if (result.Sensitivity?.WithoutUnchanged(result.Unchanged) is { Answers.Count: > 0 } study)
        {
            SensitivityAnswer first = SensitivityTopic.InOrder(study)[0];
            IEnumerable<VariantEffect> effects = first.Variants.OrderByDescending(effect => effect.Reverses);
            return (names.ListPooled(effects.Prepend(first.Assumed).Select(effect => effect.Name), scope =>
                study.Combined.FirstOrDefault(both => string.Join(',', both.Variants) == scope.Condition)?.Name
                ?? scope.Condition ?? first.Assumed.Name), "set");
        }

        if (result.Scoreboard is []) return (null, "");

        // The name of a grid's cell begins with its strategy.
        string[] strategies = [.. result.Scoreboard.Select(score => score.Strategy).Distinct()];
        return (names.ListPooled(strategies, scope => strategies
            .Where(name => scope.Set!.StartsWith(name, StringComparison.Ordinal)).MaxBy(name => name.Length)
            ?? scope.Set!), "case");

        (ColumnSource[], string) BySet(IEnumerable<string> sets, string pool) =>
            (names.ListPooled(sets, scope => scope.Set!), pool);
    }

    /// <summary>Adds a harm's row. If a metric on the screen counts the same runs, its row stands for both.</summary>
    private static void AddHarm(List<Row> rows, Row harm)
    {
        string? metric = FindingCatalogue.All.FirstOrDefault(rule => rule.Code == harm.Code)?.Rate?.Metric;
        int index = rows.FindIndex(row => row.Code == metric && row.Kind is not RowKind.Detail
            && row.Cells.Zip(harm.Cells).All(pair => ShareIn(pair.First) == ShareIn(pair.Second)));
        if (index < 0)
        {
            rows.Add(harm);
            return;
        }

        Row same = rows[index];
        rows.Add(harm with { Kind = RowKind.Detail, Gravity = null });
        rows[index] = same with
        {
            Kind = same.Kind is RowKind.Asked ? RowKind.Asked : RowKind.Harm,
            Gravity = harm.Gravity,
            Cells = [.. same.Cells.Zip(harm.Cells, (own, cell) => cell.Severity == 0 ? own
                : own with { Severity = cell.Severity, Tone = cell.Tone, Run = cell.Run, Event = cell.Event })],
        };

        static double ShareIn(Cell cell) => cell.Value?.Value ?? 0;
    }

    private static string Describe(ScenarioResult result, List<Row> rows, int columns)
    {
        int[] runs = [.. result.Outcomes.Select(sample => sample.Runs).Distinct().Order()];
        string counts = runs switch
        {
            [] => "no runs",
            [var same] => Strings.Count(same, "run"),
            _ => Invariant($"{runs[0]} to {runs[^1]} runs"),
        };
        if (runs is not [] && (columns > 1 || result.Outcomes.Count > 1)) counts += " each";
        bool countsWindow = result.Divergence is not null && rows.Any(row => row.Kind is not RowKind.Detail
            && (row.Code is "divergence" || CountedRate.Of(row.Code) is not null
                || ReportedMetrics.IsAboutNodes(row.Code)));
        return (result.Nodes > 0 ? $"{NetworkText.Size(result)}, " : "") + counts
            + (countsWindow ? $", observed for {PeriodText.Length(result.Divergence!)}" : "");
    }

    private static string NameBaseline(ScenarioResult result, ColumnSource[] columns)
    {
        if (result.Sensitivity?.Answers is [{ Reference: { } reference }, ..]) return reference;
        Column[] baselines = [.. columns.Select(column => column.Column).Where(column => column.IsBaseline)];
        if (baselines is not [var first, ..]) return "the baseline";
        bool isSharedHeading = baselines.Length == 1 && first.Group is not "";
        return isSharedHeading ? $"{first.Group}, {first.Heading}" : first.Heading;
    }
}
