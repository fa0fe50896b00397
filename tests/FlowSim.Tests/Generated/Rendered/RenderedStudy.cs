using System.Text.Json;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>A cell of a table, with the words that tell a reader what it is.</summary>
internal sealed record ShownCell(string Caption, string Row, string Heading, string Text)
{
    private static readonly (string Words, string Name)[] Periods =
    [
        ("before the disturbance", "before"), ("during the disturbance", "during"), ("in the recovery", "recovery"),
        ("after the recovery", "after"),
    ];

    /// <summary>The row whose value and interval are the text; null in a grid. The heading is its block's title.
    /// </summary>
    public BlockRow? InBlock { get; init; }

    public static ShownCell Of(string title, BlockRow row) =>
        new("", row.Label, title, row.Interval is "" ? row.Value : $"{row.Value} ({row.Interval})") { InBlock = row };

    public static IEnumerable<ShownCell> In(ResultBlock block) => block.Rows.Select(row => Of(block.Title, row));

    /// <summary>The cells that have values.</summary>
    public static IEnumerable<ShownCell> In(KeyTable? table) => table is null ? []
        : table.Blocks.SelectMany(In).Select(cell => cell with { Caption = table.Caption }).Concat(InGrid(table));

    /// <summary>A latency's name in the period that the row or the heading names; any other metric's own.</summary>
    public string InPeriod(string metric)
    {
        string? period =
            Array.Find(Periods, entry => $"{Row}\n{Heading}".Says($"(?m){entry.Words}|(^|, ){entry.Name}$")).Name;
        return period is not null && PeriodMetrics.IsLatency(metric) ? $"{metric}:{period}" : metric;
    }

    public override string ToString() =>
        string.Join(" | ", [Caption, Heading, Row, Text, .. InBlock?.Cells[2..] ?? []]);

    /// <summary>The text columns complete the labels of their rows.</summary>
    private static IEnumerable<ShownCell> InGrid(KeyTable table) =>
        from row in table.Rows.Index()
        let labels = table.Columns.Where(keyColumn => keyColumn.IsLabel)
            .Select(keyColumn => keyColumn.Cells[row.Index].Text)
        let label = table.Rows.Take(row.Index + 1).LastOrDefault(keyRow => keyRow.Label is not "", row.Item).Label
        let name = Joined([row.Item.Group, label, .. labels])
        from column in table.Columns
        where !column.IsLabel
        select new ShownCell(table.Caption, name, Joined(column.Group, column.Heading), column.Cells[row.Index].Text);

    private static string Joined(params string[] labels) => string.Join(", ", labels.Where(label => label is not ""));
}

/// <summary>All that a command printed and wrote about one scenario.</summary>
/// <param name="Parts">The first tab of the HTML report, read back from its data.</param>
/// <param name="DetailCells">The tables of its last tab, without the blocks.</param>
/// <param name="Terminal">The default output.</param>
/// <param name="Details">The output with <c>--details</c>.</param>
internal sealed record RenderedStudy(
    StudyData Data, AnswerParts Parts, ShownCell[] DetailCells, string Terminal, string Details, string Markdown)
{
    private const string Timeline = "one run";

    /// <summary>The scenario file.</summary>
    public string Yaml { get; init; } = "";

    public IReadOnlyList<ResultBlock> DetailBlocks { get; init; } = [];

    public IReadOnlyList<ResultBlock> Blocks => Parts.Results?.Blocks ?? [];

    /// <summary>The rows of the blocks in Results and in the details.</summary>
    public IEnumerable<ShownCell> BlockCells => Blocks.Concat(DetailBlocks).SelectMany(ShownCell.In);

    public bool HasTimeline => Parts.Results?.Caption is Timeline;

    /// <summary>The cells of Results that have a number, unless it is a timeline.</summary>
    public IEnumerable<ShownCell> Figures =>
        ShownCell.In(Parts.Results).Where(cell => !HasTimeline && cell.Text.Any(char.IsDigit));

    /// <summary>The lines of the Answer.</summary>
    public IEnumerable<string> Sentences => Parts.Answer.Select(line => line.Trim());

    /// <summary>The items under For, Against, Range and the counts of divergence. An only item may share its heading's
    /// line.</summary>
    public IEnumerable<(string Heading, string Text)> Items =>
        from list in Pattern(@"(?m)^(?<heading>(For|Against|(.*, )?nodes diverged with) [^:\n]*|Range):"
            + @"((\n )? (?<item>.*))+").Matches(string.Join('\n', Parts.Answer))
        from item in list.Groups["item"].Captures
        select (list.Groups["heading"].Value, item.Value);

    /// <summary>Without a metric, a stall's runs include those in which it was too short to be a finding.</summary>
    public static bool TellsShortStalls(string sentence) =>
        sentence.Says("(stalled|paused) for") && !sentence.Says("halted");

    /// <param name="results">The results folder of the scenario <c>tiny</c> in <c>s.yaml</c>.</param>
    public static RenderedStudy Read(string results, string terminal, string details)
    {
        string folder = Path.Combine(results, "s", "tiny");
        string html = File.ReadAllText(Directory.GetFiles(results, "*.html").Single());
        JsonElement page = Reported.Unpacked(PageBlock.ExtractFrom(html).Single().Data), parts =
            page.GetProperty("parts");
        KeyTable? values = TableOf(parts.At("results"));
        AnswerParts answer = new($"{page.Word("name")}: {page.Word("question")}", parts.Texts("errors"),
            parts.Texts("answer"), values, TableOf(parts.At("problems")),
            LinesOf(parts.Items("assumptions")), LinesOf(parts.Items("next")))
        { Sets = LinesOf(parts.Items("sets")), Bounds = LinesOf(parts.Items("bounds")) };
        IEnumerable<ShownCell> cells =
            from table in page.Items("details.tables")
            from row in table.Items("rows")
            from cell in row.EnumerateArray().Zip(table.Texts("header")).Skip(1)
            select new ShownCell(table.Text("title")!, row[0].GetString()!, cell.Second, cell.First.GetString()!);
        StudyData data = new(folder);

        // Beside the file that is named after the kind of study, divergence.md answers only how often nodes diverge.
        string markdown = new[] { data.Result.Text("kind"), "summary", "limitations", "divergence" }
            .Select(name => Path.Combine(folder, $"{name}.md")).First(File.Exists);
        return new RenderedStudy(data, answer, [.. cells], terminal, details, File.ReadAllText(markdown))
        { DetailBlocks = BlocksOf(page.Items("details.blocks")) };
    }

    private static ResultBlock[] BlocksOf(JsonElement[] blocks) =>
        [.. blocks.Select(block => block.Deserialize<ResultBlock>(JsonSerializerOptions.Web)!)];

    private static LabelledLine[] LinesOf(JsonElement[] rows) =>
        [.. rows.Select(row => new LabelledLine(row.Text("label")!, row.Text("text")!))];

    private static KeyTable? TableOf(JsonElement? json)
    {
        if (json is not { } table) return null;
        JsonElement[] rows = table.Items("rows");
        bool isTimeline = table.Text("caption") is Timeline;
        IEnumerable<KeyRow> labels = rows.Select(row =>
            new KeyRow(row.Text("label")!) { Group = row.Text("group")!, IsSubRow = row.Is("isPart") });
        IEnumerable<KeyColumn> columns = table.Items("columns").Select((column, i) => new KeyColumn(
            column.Text("heading")!, [.. rows.Select(row => new KeyCell(row.Items("cells")[i].Text("text")!))])
        {
            Group = column.Text("group")!,
            IsText = isTimeline,
            IsLabel = column.Is("isText") && !isTimeline,
        });
        return new KeyTable(table.Text("caption")!, [.. labels], [.. columns], table.Texts("notes"))
        {
            Title = table.Text("title"),
            Corner = table.Text("corner")!,
            Sentences = table.Texts("sentences"),
            Blocks = BlocksOf(table.Items("blocks")),
        };
    }
}
