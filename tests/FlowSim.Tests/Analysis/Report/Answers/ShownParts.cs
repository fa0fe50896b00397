using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A count of a finding in "What happened" that is not zero.</summary>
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
        .. answer.ProblemsShown().Where(problem => !problem.IsPart && problem.Code == code)
            .Select(problem => problem.Place is "" ? problem.Runs : $"{problem.Place}: {problem.Runs}"),
    ];

    /// <summary>The label of a finding, and then those of its kinds and causes.</summary>
    public static string[] LabelsOfProblem(this PageAnswer answer, string code) =>
    [
        .. answer.ProblemsShown().Where(problem => problem.Code == code).Select(problem => problem.Label)
            .Distinct(),
    ];

    public static IEnumerable<ShownProblem> ProblemsShown(this PageAnswer answer)
    {
        if (answer.Problems is not { Rows.Count: > 0 } table) yield break;
        string code = "";
        foreach ((string label, bool isPart, string place, string cell) in Cells(table))
        {
            if (!isPart) code = CodeIn(label) ?? "";
            Match runs = Regex.Match(cell is "yes" ? "1 of 1" : cell, @"^≥?[1-9]\d*(?= of )");
            if (runs.Success && code is not "") yield return new(code, label, isPart, place.Trim(), runs.Value);
        }
    }

    /// <summary>The cells of the row with a label, by their set and condition.</summary>
    public static Dictionary<string, string> CellsOf(this PageAnswer answer, string label) => Cells(answer.Problems!)
        .Where(entry => entry.Label.StartsWith(label, StringComparison.Ordinal))
        .ToDictionary(entry => entry.Place.Trim(), entry => entry.Cell);

    /// <summary>A table of many sets has a column for each outcome.</summary>
    private static IEnumerable<(string Label, bool IsPart, string Place, string Cell)> Cells(PageTable table)
    {
        bool isSwapped = table.Columns.Any(column => Generated.ProblemCounts.IsOutcome(column.Heading));
        return table.Rows.SelectMany(row => table.Columns.Zip(row.Cells, (column, cell) => isSwapped
            ? (column.Heading.TrimStart('…', ' '), column.Heading.StartsWith('…'),
                row.Label is ['+', ..] ? row.Group + row.Label : $"{row.Group} {row.Label}", cell.Text)
            : (row.Label, row.IsPart, $"{column.Group} {column.Heading}", cell.Text)));
    }

    private static string? CodeIn(string label) =>
        Regex.Match(label, @"\[([a-z-]+)\]$") is { Success: true } code ? code.Groups[1].Value : null;
}
