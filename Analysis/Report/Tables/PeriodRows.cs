using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Splits the rows of Results into one for each period, if they show a latency of disturbed runs.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class PeriodRows(ScenarioResult result, KeyRows rows)
{
    public const string Heading = "period", WholeRun = "whole run", EveryPeriod = "all", UnsteadyMark = "§";
    public const string NotReached = "not reached";

    private readonly SamplePeriods[] disturbed = SamplePeriods.All(result);

    /// <summary>Whether some columns need rows by period. They do not if the scenario asks only for whole runs.
    /// </summary>
    public bool Split(IEnumerable<KeyColumn> columns) => result.IsDisturbed && disturbed is not []
        && columns.Any(IsLatency)
        && (result.RankingMetrics.Any(RunPeriods.Has) || !result.RankingMetrics.Any(PeriodMetrics.IsLatency));

    /// <param name="table">It has a row for each of <see cref="KeyRows.All"/>.</param>
    public KeyTable Of(KeyTable table)
    {
        KeyColumn[] latencies = [.. table.Columns.Where(IsLatency)];
        bool hasWholeRun = NeedsWholeRun(latencies);
        Line[] lines = [.. rows.All.SelectMany((row, i) => LinesOf(i, row.Set, row.Condition, latencies, hasWholeRun))];
        KeyColumn[] values = [.. table.Columns.Where(column => !column.IsLabel), .. Length(table)];
        return table with
        {
            Rows = [.. lines.Select((line, i) => i > 0 && lines[i - 1].Row == line.Row
                ? table.Rows[line.Row] with { Label = "" }
                : table.Rows[line.Row])],
            Columns =
            [
                .. table.Columns.Where(column => column.IsLabel)
                    .Select(column => column with { Cells = [.. lines.Select(line => column.Cells[line.Row])] }),
                new KeyColumn(Heading, [.. lines.Select(line => new KeyCell(line.Name))]) { IsLabel = true },
                .. values.Select(column => IsLatency(column) ? ByPeriod(column, lines) : Once(column, lines))
                    .Where(column => column.Cells.Any(cell => cell.Text.Length > 0)),
            ],
            Notes = [.. table.Notes, .. Notes(lines)],
        };
    }

    public static bool IsLatency(KeyColumn column) =>
        column is { Metric: { } metric, For: not null } && PeriodMetrics.IsLatency(metric);

    /// <summary>Whether Results has the schedule's recovery, and that stands for the recovery's length.</summary>
    public static bool IsLengthOfSchedule(ScenarioResult result)
    {
        return result.KeyMetrics.Contains(Recovery.Time.Name)
            && Array.TrueForAll(SamplePeriods.All(result), IsOfSchedule);

        bool IsOfSchedule(SamplePeriods one) => ValueOf(RunPeriods.RecoveryLength, one) is not { } seconds
            || seconds - ValueOf(Recovery.Time.Name, one) <= Recovery.Time.Criterion.Margin.Width;

        double? ValueOf(string metric, SamplePeriods of) => result.Find(metric, of.Set, of.Condition)?.Estimate?.Value;
    }

    private static bool IsOfRecovery(KeyColumn column) =>
        column.Metric is { } metric && (metric is RunPeriods.RecoveryLength || Recovery.Has(metric));

    /// <summary>Whether a whole-run latency is judged or quoted, or stands in for a period that is lacking.</summary>
    private bool NeedsWholeRun(KeyColumn[] latencies)
    {
        if (result.Subject is AnswerSubject.Impact && LatencySubject.Deciding(result) is []) return false;
        if (result.RankingMetrics is []) return true;
        return Array.Exists(disturbed, one => one.LacksAfter)
            || result.Bounds.Select(bound => bound.Metric).Concat(result.RankingMetrics)
                .Intersect(latencies.Select(column => column.Metric)).Any();
    }

    private IEnumerable<Line> LinesOf(int row, string set, string condition, KeyColumn[] latencies, bool hasWholeRun)
    {
        SamplePeriods? own = SamplePeriods.Of(result, set, condition);
        // A control needs a row for each period in which it is compared with a disturbed baseline.
        SamplePeriods? divided = own?.IsDisturbed is false ? SamplePeriods.Of(result, result.Sets[0], condition) : own;
        if (divided is not { IsDisturbed: true } || result.IsCancelled(set, condition))
        {
            bool isControl = Array.Exists(disturbed, one => one.Condition == condition);
            return [new Line(row, isControl && !hasWholeRun ? Period.After : null, EveryPeriod)];
        }

        IEnumerable<Line> lines = Enum.GetValues<Period>()
            .Where(period => period is Period.After || latencies.Any(one => Has(one.Metric!, period)))
            .Select(period => new Line(row, period, PeriodMetrics.NameOf(period)
                + (period is Period.After && own!.UnsteadyRuns > 0 ? UnsteadyMark : "")));
        return hasWholeRun ? lines.Append(new Line(row, null, WholeRun)) : lines;

        bool Has(string latency, Period period) =>
            result.Find(PeriodMetrics.In(latency, period).Name, divided.Set, condition)?.Estimate is not null;
    }

    /// <summary>The column of the recovery's length, unless that of the schedule's recovery says the same.</summary>
    private KeyColumn[] Length(KeyTable table)
    {
        if (table.Columns.Any(column => column.Metric is RunPeriods.RecoveryLength)) return [];
        bool hasSchedule = table.Columns.Any(column => column.Metric == Recovery.Time.Name);
        if (IsLengthOfSchedule(result)) return [];
        KeyColumn length = MetricColumns.Of(result, rows, RunPeriods.RecoveryLength, hasBar: false);
        string heading = hasSchedule ? "settled in" : "recovery length";
        return [length with { Heading = heading, Cells = [.. rows.All.Zip(length.Cells, Shown)] }];

        KeyCell Shown((string Set, string Condition) row, KeyCell cell)
        {
            if (SamplePeriods.Of(result, row.Set, row.Condition) is not { IsDisturbed: true } own) return new("");
            return 2 * own.UnsteadyRuns >= own.Runs ? new KeyCell(UnsteadyMark) : cell;
        }
    }

    private KeyColumn ByPeriod(KeyColumn column, Line[] lines)
    {
        KeyColumn[] periods =
            [.. Enum.GetValues<Period>().Select(period => column.For!(PeriodMetrics.In(column.Metric!, period).Name))];
        return column with { Cells = [.. lines.Select(CellOf)] };

        KeyCell CellOf(Line line)
        {
            KeyCell cell = (line.Period is { } period ? periods[(int)period] : column).Cells[line.Row];
            if (line.Name is EveryPeriod) return cell.Text is "" or "-" ? column.Cells[line.Row] : cell;
            bool isValue = column.Heading is not ResultTables.Change;
            if (!isValue && !IsCompared(column.Metric!, line.Period)) return new KeyCell("");
            if (line.Period is not Period.After) return cell with { HasBar = false };
            (string set, string condition) = rows.All[line.Row];
            return isValue && SamplePeriods.Of(result, set, condition) is { IsDisturbed: true, AfterFrom: null }
                ? new KeyCell(NotReached)
                : cell;
        }
    }

    /// <summary>Whether a row gives the paired change. A pooled one would contradict the verdict.</summary>
    private bool IsCompared(string latency, Period? period) => period is Period.During or Period.After
        || result.RankingMetrics.Contains(
            period is { } known ? PeriodMetrics.In(latency, known).Name : latency);

    /// <summary>Puts a value of the recovery into that row, and any other into a set's last row.</summary>
    private static KeyColumn Once(KeyColumn column, Line[] lines)
    {
        HashSet<Line> places = [.. lines.GroupBy(line => line.Row).Select(own =>
            own.FirstOrDefault(line => line.Period is Period.Recovery && IsOfRecovery(column), own.Last()))];
        bool isPooled = !IsOfRecovery(column) && column.Metric != ScheduleDrift.Drift.Name
            && lines.All(line => line.Name is not WholeRun);
        return column with
        {
            Group = isPooled ? WholeRun : column.Group,
            Cells = [.. lines.Select(line => places.Contains(line) ? column.Cells[line.Row] : new KeyCell(""))],
        };
    }

    private static IEnumerable<string> Notes(Line[] lines)
    {
        if (lines.Any(line => line.Name is EveryPeriod))
            yield return $"{EveryPeriod}: undisturbed runs have the same value in every period.";
        if (lines.Any(line => line.Name.EndsWith(UnsteadyMark, StringComparison.Ordinal)))
            yield return $"{UnsteadyMark} In runs that never settle, after is the second half of the remaining time.";
    }

    /// <summary>A row of the split table.</summary>
    /// <param name="Row">The index of its set and condition.</param>
    /// <param name="Period">Null for the whole run.</param>
    private sealed record Line(int Row, Period? Period, string Name);
}
