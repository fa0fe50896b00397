using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A count in Problems that is not zero.</summary>
/// <param name="Code">The code of its finding, also if it counts only one kind or cause of that.</param>
/// <param name="Place">The headings of its set and condition; empty if there is only one of each.</param>
internal sealed record ShownProblem(string Code, string Label, bool IsPart, string Place, string Runs);

/// <summary>Reads the parts of an answer, whatever the shape of its tables.</summary>
internal static class ShownParts
{
    public static PageAnswer PartsShown(this ScenarioResult result) =>
        PageAnswer.Of(ResultText.Of(result, new AnswerContext()).Parts);

    /// <summary>The answer of the last command.</summary>
    public static PageAnswer PartsShown(this Tiny tiny) =>
        tiny.Html().GetProperty("parts").Deserialize<PageAnswer>(JsonSerializerOptions.Web)!;

    /// <summary>The metric of each block, with its period.</summary>
    public static string[] Metrics(this IEnumerable<ResultBlock> blocks) =>
        [.. blocks.Select(block => block.Rows[0].Key!.Metric)];

    /// <summary>A metric's rows, under all conditions.</summary>
    public static BlockRow[] RowsOf(this IEnumerable<ResultBlock> blocks, string metric) =>
        [.. blocks.SelectMany(block => block.Rows).Where(row => row.Key!.Metric == metric)];

    /// <summary>A finding's counts, such as <c>rolling base case: 2</c>.</summary>
    public static string[] AffectedBy(this PageAnswer answer, string code) =>
    [
        .. answer.ProblemsShown().Where(one => !one.IsPart && one.Code == code)
            .Select(one => one.Place is "" ? one.Runs : $"{one.Place}: {one.Runs}"),
    ];

    /// <summary>The label of a finding, and then those of its kinds and causes.</summary>
    public static string[] LabelsOfProblem(this PageAnswer answer, string code) =>
    [
        .. answer.ProblemsShown().Where(one => one.Code == code).Select(one => one.Label)
            .Distinct(),
    ];

    public static IEnumerable<ShownProblem> ProblemsShown(this PageAnswer answer)
    {
        if (answer.Problems is not { Rows.Count: > 0 } table) yield break;
        string code = "";
        foreach ((string label, string place, string runs) in Cells(table))
        {
            code = CodeIn(label) ?? code;
            if (!Regex.IsMatch(runs, "^≥?[1-9]")) continue;
            yield return new(code, label, CodeIn(label) is null, place.Trim(), runs);
        }
    }

    /// <summary>The table of one run has no columns, and one of many sets has a column for each problem.</summary>
    private static IEnumerable<(string Label, string Place, string Runs)> Cells(PageTable table)
    {
        if (table.Columns is []) return table.Rows.Select(row => (row.Label, "", "1"));
        bool isSwapped = CodeIn(table.Rows[0].Label) is null;
        return table.Rows.SelectMany(row => table.Columns.Zip(row.Cells, (column, cell) => isSwapped
            ? (column.Heading, row.Label is ['+', ..] ? row.Group + row.Label : $"{row.Group} {row.Label}", cell.Text)
            : (row.Label, $"{column.Group} {column.Heading}", cell.Text)));
    }

    private static string? CodeIn(string label) =>
        Regex.Match(label, @"\[([a-z-]+)\]$") is { Success: true } code ? code.Groups[1].Value : null;
}
