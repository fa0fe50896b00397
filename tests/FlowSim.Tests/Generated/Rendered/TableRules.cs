namespace FlowSim.Tests.Generated;

/// <summary>What holds for every answer: it fits a screen, keeps what matters most, and its cells are the result's
/// data.</summary>
internal static class TableRules
{
    /// <summary>A line for each way in which a result's answer breaks a rule.</summary>
    public static string[] Violations(ScenarioResult result)
    {
        AnswerParts parts = ResultText.Of(result).Parts;
        Table? whole = AnswerTable.Build(result);
        return
        [
            .. ScreenViolations(parts.Printed().Split('\n')[..^1], ScreenFit.MaxLines),
            .. GraveProblems.Violations(result.Findings.Select(finding => finding.Code), parts.Answer),
            .. from finding in ResultText.Of(result).Findings
               where finding.Severity is FindingSeverity.Error && !parts.Errors.Any(line => line.Names(finding.Code))
               select $"the error {finding.Code} is cut",
            .. whole is null ? [] : CutViolations(result, whole, parts.Table),
            .. from row in whole?.Rows ?? []
               // A finding may have the name of a metric, but counts runs.
               where row.Code is "halt" || row.Cells.All(cell => cell.Event != row.Code)
               from pair in whole!.Columns.Zip(row.Cells)
               where pair.First is { IsControl: false, Condition: not "" }
               let fault = FindFault(result, row.Code, pair.First, pair.Second)
               where fault is not null
               select $"{row.Code}, {pair.First.Group} {pair.First.Heading}: {pair.Second.Text}, but {fault}",
        ];
    }

    /// <summary>A command or a path stays on one line, however long.</summary>
    public static IEnumerable<string> ScreenViolations(string[] lines, int maxLines) => lines
        .Where(line => line.Length > 100 && !line.Says("^(Next|Results|Report|Scenarios?): |flowsim "))
        .Select(line => $"too wide: {line}").Concat(lines.Length > maxLines ? ["too many lines"] : []);

    private static IEnumerable<string> CutViolations(ScenarioResult result, Table whole, Table? screen)
    {
        IReadOnlyList<Row> shown = screen?.Rows ?? [];
        Row[] wanted = [.. whole.Rows.Where(row => row.Kind is not RowKind.Detail)];
        Row[] cut = [.. wanted.Where(row => !shown.Any(other => (other.Code, other.Label) == (row.Code, row.Label)))];
        foreach (BoundResult bound in result.Bounds.Where(bound => bound.Verdict is BoundVerdict.Missed))
        {
            string code = $"{Strings.NameOf(bound.Key)}:{Choices.Text(bound.Entry)}";
            if (!shown.Any(row => row.Code == code && row.Cells.Any(cell => cell.Text.Says("missed$"))))
                yield return $"the missed bound {code} is cut";
        }

        int? gravest = wanted.Min(row => row.Gravity);
        if (gravest is not null
            && !shown.Any(row => row.Gravity == gravest && row.Cells.Any(cell => cell.Severity > 0)))
            yield return "the gravest harm is cut";
        if (cut.Any(row => row.Kind is RowKind.Harm) && shown.Any(row => row.Kind > RowKind.Harm))
            yield return "a harmless row has the line of a harm";
        if (screen is not null
            && (screen.CutRows, screen.CutColumns) != (cut.Length, whole.Columns.Count - screen.Columns.Count))
            yield return "what is cut is miscounted";
    }

    private static string? FindFault(ScenarioResult result, string code, Column column, Cell cell)
    {
        SampleOutcomes? sample = result.Outcomes.FirstOrDefault(own =>
            (own.Set, own.Condition ?? result.Conditions[0]) == (column.Set, column.Condition));
        if (code.Split(':') is ["gap", var stage] && sample is not null)
        {
            double? longest = sample.Stalls.Where(stalls => Strings.NameOf(stalls.Stage) == stage)
                .Max(stalls => (double?)stalls.Causes.Max(cause => cause.Seconds));
            bool isBoundOnly = cell.Value?.Censoring is CensoringKind.AtMost;
            return (isBoundOnly ? null : cell.Value?.Value) == longest ? null : "the longest gap is another";
        }

        if (code is "halt" && sample is { HasHalt: false } && cell.Severity > 0) return "no run halted";
        MetricEstimate? own = result.Estimates.FirstOrDefault(estimate =>
            (estimate.Metric, estimate.Set, estimate.Condition) == (code, column.Set, column.Condition));
        if (own?.Estimate is not { } estimate || result.RankedAs(PeriodMetrics.WithoutPeriod(code)) == code
            && code.Contains(':') && sample is { IsDisturbed: false }) return null;
        if (cell.Verdict is CellVerdict.Better or CellVerdict.Worse
            && own.VersusBaseline is { } change && $"{change.Verdict}" != $"{cell.Verdict}")
            return "the verdict differs";
        if (cell.Value is not { } value || ReportedMetrics.IsAboutNodes(code)) return null;
        if (estimate.Censoring is CensoringKind.InPart) return "the chain halted";
        if (value.Censoring is CensoringKind.AtLeast != cell.Text.StartsWith('≥')) return "its mark is wrong";
        bool isEstimate = new[] { estimate, own.Compared! }.Any(known => Math.Abs(known.Value - value.Value) < 1e-9);
        return isEstimate || result.HaltRisk is not null ? null : "the estimate is another";
    }
}
