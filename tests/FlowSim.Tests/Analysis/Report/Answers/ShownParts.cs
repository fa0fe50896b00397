using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Generated;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A count of a finding in the table that is not zero.</summary>
/// <param name="Place">Its column's heading and group; empty if there is only one.</param>
internal sealed record ShownProblem(string Code, string Label, string Place, string Runs);

/// <summary>Reads the parts of an answer, and its table's rows by their codes.</summary>
internal static class ShownParts
{
    /// <summary>The table of the details.</summary>
    public static Table Whole(this ScenarioResult result) => AnswerTable.Build(result)!;

    /// <summary>The table that fits the screen.</summary>
    public static Table Screen(this ScenarioResult result) => ResultText.Of(result).Parts.Table!;

    public static Row RowOf(this Table table, string code) => table.Rows.First(row => row.Code == code);

    public static string[] Texts(this Row row) => [.. row.Cells.Select(cell => cell.Text)];

    public static string[] Verdicts(this Row row) => [.. row.Cells.Select(cell => cell.Verdict?.Word() ?? "")];

    /// <summary>Each column's heading, and then its group.</summary>
    public static string[] Places(this Table table) =>
        [.. table.Columns.Select(column => $"{column.Heading} {column.Group}".Trim())];

    /// <summary>The rows of metrics that the screen has, or would have if there were room.</summary>
    public static Row[] MetricRows(this Table table) => [.. table.Rows.Where(row => row.Kind is not RowKind.Detail
        && row.Kind is RowKind.Asked | row.Cells.All(cell => cell.Run is null) && IsMetric(row.Code))];

    public static string[] Metrics(this Table table) => [.. table.MetricRows().Select(row => row.Code)];

    /// <summary>What a terminal prints.</summary>
    public static string Printed(this AnswerParts parts, int? columns = null)
    {
        using StringWriter text = new();
        new AnswerWriter(text, columns).Write(parts);
        return text.ToString();
    }

    /// <summary>The report's answer, but with the whole table, whose labels end in their codes.</summary>
    public static PageAnswer PartsShown(this ScenarioResult result) => PageAnswer.Of(
        ResultText.Of(result, new AnswerContext()).Parts with { Table = AnswerTable.Build(result) });

    /// <summary>The same for the last command.</summary>
    public static PageAnswer PartsShown(this Tiny tiny)
    {
        JsonElement page = tiny.Html();
        return page.GetProperty("parts").Deserialize<PageAnswer>(JsonSerializerOptions.Web)! with
        { Table = page.At("details.table")?.Deserialize<TableLayout>(JsonSerializerOptions.Web) };
    }

    /// <summary>A finding's counts, such as <c>rolling base case: 2</c>.</summary>
    public static string[] AffectedBy(this PageAnswer answer, string code) =>
    [
        .. answer.ProblemsShown().Where(problem => problem.Code == code)
            .Select(problem => problem.Place is "" ? problem.Runs : $"{problem.Place}: {problem.Runs}"),
    ];

    public static IEnumerable<ShownProblem> ProblemsShown(this PageAnswer answer) =>
        from cell in Cells(answer)
        where FindingCatalogue.All.Any(rule => rule.Code == cell.Code)
        let runs = Regex.Match(cell.Text is "yes" ? "1 of 1" : cell.Text, @"^≥?[1-9]\d*(?= of )")
        where runs.Success
        select new ShownProblem(cell.Code, cell.Label, cell.Place, runs.Value);

    /// <summary>The cells of the row with a code, by their place.</summary>
    public static Dictionary<string, string> CellsOf(this PageAnswer answer, string code) => Cells(answer)
        .Where(cell => cell.Code == code).ToDictionary(cell => cell.Place, cell => cell.Text);

    private static bool IsMetric(string code) => RunPeriods.IsMetricByPeriod(code)
        || MetricCatalogue.Nameable.Any(metric => metric.Name == code);

    private static IEnumerable<(string Code, string Label, string Place, string Text)> Cells(PageAnswer answer) =>
        from line in answer.Table?.Lines ?? []
        where !line.IsNote
        let label = Regex.Match(line.Label, @"^(.*) \[([^\[]+)\]$").Groups
        from pair in answer.Table!.FlatHeadings().Skip(1).Zip(line.Cells)
        select (label[2].Value, label[1].Value, string.Join(' ', Enumerable.Reverse(pair.First.Split(": "))),
            pair.Second.Text);
}
