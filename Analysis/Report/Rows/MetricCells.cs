using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Fills a metric's cells: each column's value and interval, and its change and verdict against the
/// baseline.</summary>
internal sealed class MetricCells(ScenarioResult result, MetricChoice choice)
{
    private readonly ResultCells cells = new(result);

    /// <summary>The control's runs, under their own name.</summary>
    private readonly ScenarioResult? control =
        result.Control is { } own ? own.Result with { Estimates = own.Estimates } : null;

    /// <summary>Whether the changes are between the levels of an environment, among which nobody chooses.</summary>
    private bool ComparesLevels => result.Curve is { Levels: [] };

    /// <summary>A metric's row, without its label and kind.</summary>
    public Row Fill(string metric, ColumnSource[] columns)
    {
        Cell[] values = Array.ConvertAll(columns, column => ValueOf(choice.Under(metric, column.Condition), column));
        Row row = new(metric, "", RowKind.Detail, values);
        if (result.Sets.Count == 1) return row with { Cells = [.. values.Zip(columns, WithChangeFromBaseCase)] };

        Contrast?[] contrasts = [.. columns.Select((column, i) =>
            values[i] == Cell.Empty ? null : ContrastOf(choice.Under(metric, column.Condition), column))];
        Contrast[] sized = [.. contrasts.Where((change, i) => HasSize(values[i], change)).OfType<Contrast>()];
        bool isInPercent = sized.All(PairedChange.CanShowInPercent);
        bool countsCases = MetricCatalogue.Named(metric) is { IsWindowMetric: true, Unit: "share" }
            || ExposureMetrics.IsCount(metric);
        return row with
        {
            Cells = [.. values.Zip(contrasts, Compare)],
            ShowsChanges = sized is not [] && !countsCases && !ComparesLevels,
            Margin = sized.Select(change => ExposureValues.ForDisplay(result, change).Margin).FirstOrDefault(),
        };

        Cell WithChangeFromBaseCase(Cell cell, ColumnSource column) =>
            result.Find(metric, column.Set, column.Condition) is
            { VersusBaseCase: { Censoring: not CensoringKind.InPart } change, Estimate: { } own }
            && cell.Value is not null && !ReportedMetrics.IsAboutNodes(metric)
                ? cell with { Change = new MetricFormatter(metric, [own.Value], change.Value).Format(change, true) }
                : cell;

        Cell Compare(Cell cell, Contrast? change)
        {
            if (change is null) return cell;
            bool isSameCount = countsCases && change.SetValue == change.ReferenceValue;
            CellVerdict? verdict = ComparesLevels || isSameCount ? null : ContrastText.VerdictOf(change);
            int reference = Array.FindIndex(columns, column =>
                (column.Set, column.Condition) == (change.Reference, change.Condition));
            bool isSame = reference >= 0 && cell.Value is not null && values[reference].Text == cell.Text;
            if (isSame && verdict is CellVerdict.Inconclusive) verdict = null;
            cell = cell with { Verdict = verdict };
            if (cell.Tone is Tone.Plain && verdict is not null) cell = cell with { Tone = ContrastText.ToneOf(change) };
            return !HasSize(cell, change) ? cell : cell with
            {
                Change = PairedChange.FormatAbsolute(ExposureValues.ForDisplay(result, change)),
                RelativeChange = isInPercent ? PairedChange.FormatRelative(change) : null,
            };
        }
    }

    /// <summary>Whether a change has a known size, and the sets differ.</summary>
    private static bool HasSize(Cell cell, Contrast? change) =>
        cell.Value is not null
        && change is { Difference.Censoring: not CensoringKind.InPart, InvolvesEndlessWait: false, AreTwins: false }
            and not ({ Verdict: VerdictKind.Identical, IsEqual: true } or { Difference: { Low: 0, High: 0 } });

    private Cell ValueOf(string metric, ColumnSource column)
    {
        if (FindPlaceholder(metric, column) is { } words) return new Cell(words);
        bool isWait = PeriodMetrics.KindOf(metric) is not null;
        if (Format(metric, column) is not { } value) return isWait && column.Column.HasHalt ? Cell.Halted : Cell.Empty;
        if (value.Value is not { } number) return new Cell(value.Text);

        // What a chain did until it halted would flatter it.
        bool isCutShort = isWait && column.Column.HasHalt && number.Censoring is not CensoringKind.None;
        if (isCutShort || number.Censoring is CensoringKind.InPart) return Cell.Halted;
        if (number.EndlessWaits is not null) return Cell.Of(number);
        return new Cell(value.Amount.Text)
        { Value = number, IsByDesign = value.IsZeroByConstruction, Tone = value.Tone };
    }

    /// <summary>The words that replace a misleading value; null to print the value.</summary>
    private string? FindPlaceholder(string metric, ColumnSource column)
    {
        if (result.OverridesCondition(column.Set, column.Condition)) return ContrastText.NotTested;
        if (!RunPeriods.IsMetricByPeriod(metric)) return null;
        if (SamplePeriods.Of(result, column.Set, column.Condition) is not { IsDisturbed: true } sample) return null;
        if (metric is RunPeriods.RecoveryLength && 2 * sample.UnsteadyRuns >= sample.Runs) return "never settles";
        if (PeriodMetrics.Find(metric)?.Period is not Period.After || sample.AfterFrom is not null) return null;
        return column.Column.HasHalt ? Cell.Halted.Text : "not reached";
    }

    /// <summary>A value; null if it is unmeasured. Diverged nodes of other roles than execution, and exposed starts,
    /// come from the divergence result.</summary>
    private KeyCell? Format(string metric, ColumnSource column)
    {
        if (column.Column.IsControl)
            return new ResultCells(control!).Format(metric, control!.Sets[0], column.Condition);
        bool isWeighted = MetricFormatter.IsWeightedOverConditions(result, metric);
        if (isWeighted && column.Condition != result.Conditions[0]) return null;
        if (PrintedRates.ArmOf(result, column.Set, column.Condition) is not { } arm)
            return cells.Format(metric, column.Set, column.Condition);
        if (BlockTitle.CountsNonExecutionNodes(result, metric))
        {
            if (arm.Find(result.Divergence!.MainRole) is not { } role) return null;
            return ResultCells.Format(result.Divergence, role.Nodes, role.ByConstruction is not null);
        }

        bool isOfStarts = metric == ExposureMetrics.ExposedStarts.Name;
        if (isOfStarts && new ExposureTable(result).TotalRow(arm).Starts is { Text: not "" } starts) return starts;
        return cells.Format(metric, column.Set, column.Condition);
    }

    /// <summary>The comparison behind a cell's verdict; null if it has none.</summary>
    private Contrast? ContrastOf(string metric, ColumnSource column)
    {
        if (BlockTitle.CountsNonExecutionNodes(result, metric) || metric == ScheduleDrift.Drift.Name) return null;
        if (FindPlaceholder(metric, column) is not null) return null;

        // The change of a latency that pools its periods could contradict the verdict.
        bool isPooled = PeriodText.OverWholeRun(result, metric, column.Condition) is not "";
        if (isPooled && result.RankingMetrics.Any(RunPeriods.IsMetricByPeriod)
            && !result.RankingMetrics.Contains(metric)) return null;
        Contrast? change = result.Find(metric, column.Set, column.Condition)?.VersusBaseline;
        if (metric == CountedRate.DivergedRuns.Metric && result.Curve is null)
            change ??= result.DivergedRuns.Between(column.Set, result.Sets[0], column.Condition);
        bool lacksCases = change?.Verdict is VerdictKind.Incomplete && NoVerdict.SetWithoutCases(change) is not null;
        return lacksCases || change?.Verdict is VerdictKind.NotMeasured ? null : change;
    }
}
