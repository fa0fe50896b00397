using System.Text.Json;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>A cell of a table, with the words that tell a reader what it is.</summary>
internal sealed record ShownCell(string Caption, string Row, string Heading, string Text)
{
    /// <summary>The change from the baseline that follows the text; empty for none.</summary>
    public string Change { get; init; } = "";

    /// <summary>All that follows the text.</summary>
    public string Marks { get; init; } = "";

    /// <summary>The cells that have values. The text columns before them complete the labels of their rows.</summary>
    public static IEnumerable<ShownCell> In(KeyTable? table) =>
        from row in (table?.Rows ?? []).Index()
        let labels = table!.Columns.Where(one => one.IsLabel).Select(one => one.Cells[row.Index].Text)
        let label = table!.Rows.Take(row.Index + 1).LastOrDefault(one => one.Label is not "", row.Item).Label
        let name = Joined([row.Item.Group, label, .. labels])
        from column in table!.Columns
        where !column.IsLabel
        let heading = column.Group is "whole run" ? column.Heading : Joined(column.Group, column.Heading)
        let parts = Pattern(@"^(?<value>.*?)((?<=\d.*) (?<change>[+-][\d.]+(%| \w+)?))?( \*)?$")
            .Match(column.Cells[row.Index].Text)
        select new ShownCell(table!.Caption, name, heading, parts.Groups["value"].Value)
        {
            Change = parts.Groups["change"].Value,
            Marks = parts.Value[parts.Groups["value"].Length..],
        };

    /// <summary>A latency's name in the period that the row or the heading names; any other metric's own.</summary>
    public string InPeriod(string metric)
    {
        Match period = Pattern("(?m)(^|, )(?<name>before|during|recovery|after)§?$").Match($"{Row}\n{Heading}");
        return period.Success && PeriodMetrics.IsLatency(metric) ? $"{metric}:{period.Groups["name"].Value}" : metric;
    }

    private static string Joined(params string[] labels) => string.Join(", ", labels.Where(label => label is not ""));
}

/// <summary>All that a command printed and wrote about one scenario.</summary>
/// <param name="Parts">The first tab of the HTML report, read back from its data.</param>
/// <param name="DetailCells">The tables of its last tab.</param>
/// <param name="Terminal">The default output.</param>
/// <param name="Details">The output with <c>--details</c>.</param>
internal sealed record RenderedStudy(
    StudyData Data, AnswerParts Parts, ShownCell[] DetailCells, string Terminal, string Details, string Markdown)
{
    private const string Timeline = "one run";

    /// <summary>The scenario file.</summary>
    public string Yaml { get; init; } = "";

    public bool HasTimeline => Parts.Results?.Caption is Timeline;

    /// <summary>The cells of Results that have a number, unless it is a timeline.</summary>
    public IEnumerable<ShownCell> Figures =>
        ShownCell.In(Parts.Results).Where(cell => !HasTimeline && cell.Text.Any(char.IsDigit));

    /// <summary>The sentences of the Answer.</summary>
    public IEnumerable<string> Sentences => Parts.Answer.SelectMany(text => Regex.Split(text, @"(?<=\.) "));

    /// <param name="results">The results folder of the scenario <c>tiny</c> in <c>s.yaml</c>.</param>
    public static RenderedStudy Read(string results, string terminal, string details)
    {
        string folder = Path.Combine(results, "s", "tiny");
        string html = File.ReadAllText(Directory.GetFiles(results, "*.html").Single());
        JsonElement page = Reported.Unpacked(PageBlock.In(html).Single().Data), parts = page.GetProperty("parts");
        AnswerParts answer = new($"{page.Word("name")}: {page.Word("question")}", parts.Texts("errors"),
            parts.Texts("answer"), TableOf(parts.At("results")), TableOf(parts.At("problems")),
            LinesOf(parts.Items("assumptions")), LinesOf(parts.Items("next")))
        { Bounds = LinesOf(parts.Items("bounds")) };
        IEnumerable<ShownCell> cells =
            from table in page.Items("details.tables")
            from row in table.Items("rows")
            from cell in row.EnumerateArray().Zip(table.Texts("header")).Skip(1)
            select new ShownCell(table.Text("title")!, row[0].GetString()!, cell.Second, cell.First.GetString()!);
        StudyData data = new(folder);

        // Beside the file that is named after the kind of study, divergence.md answers only how often nodes diverge.
        string markdown = new[] { data.Result.Text("kind"), "summary", "limitations", "divergence" }
            .Select(name => Path.Combine(folder, $"{name}.md")).First(File.Exists);
        return new RenderedStudy(data, answer, [.. cells], terminal, details, File.ReadAllText(markdown));
    }

    private static LabelledLine[] LinesOf(JsonElement[] rows) =>
        [.. rows.Select(row => new LabelledLine(row.Text("label")!, row.Text("text")!))];

    private static KeyTable? TableOf(JsonElement? json)
    {
        if (json is not { } table) return null;
        JsonElement[] rows = table.Items("rows");
        bool isTimeline = table.Text("caption") is Timeline;
        IEnumerable<KeyRow> labels = rows.Select(row =>
            new KeyRow(row.Text("label")!) { Group = row.Text("group")!, IsPart = row.Is("isPart") });
        IEnumerable<KeyColumn> columns = table.Items("columns").Select((column, i) => new KeyColumn(
            column.Text("heading")!, [.. rows.Select(row => new KeyCell(row.Items("cells")[i].Text("text")!))])
        {
            Group = column.Text("group")!,
            IsText = isTimeline,
            IsLabel = column.Is("isText") && !isTimeline,
        });
        return new KeyTable(table.Text("caption")!, [.. labels], [.. columns], table.Texts("notes"))
        {
            Corner = table.Text("corner")!,
            Sentences = table.Texts("sentences"),
        };
    }
}
