using System.Text.Json;
using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>A cell of a table or a card, with the words that tell a reader what it is.</summary>
internal sealed record ShownCell(string Title, string Row, string Heading, string Text);

/// <summary>What one format shows, taken apart into sentences and cells.</summary>
internal sealed record ShownText(string Format, string[] Sentences, ShownCell[] Cells)
{
    /// <param name="labels">The words with which the rows of the key table can begin.</param>
    public static ShownText OfTerminal(string answer, string details, string[] labels)
    {
        // A story's line becomes a sentence that begins with its time.
        string told = Regex.Replace(
            answer, $@"(?m)^ +({PrintedNumber.Numeric}{PrintedNumber.Time})  (?=[A-Z])", "At $1: ");
        string prose = Regex.Replace($"{told}\n\n{details}", @"(?m)^(.*\S  +| {20,})\S.*$", "");
        return new ShownText("terminal", SentencesOf(prose.Split("\n\n")), [.. KeyCells(told, labels)]);
    }

    public static ShownText OfMarkdown(IEnumerable<string> files)
    {
        string[] blocks = Regex.Replace(string.Join("\n\n", files), @"\\(?!\|)|\*\*", "").Split("\n\n");
        IEnumerable<ShownCell> cells =
            from block in blocks.Index()
            where block.Item.StartsWith('|')
            let rows = block.Item.Trim().Split('\n').Select(line => Regex.Split(line, @" *(?<!\\)\| *")[1..^1])
            from cell in CellsOf(blocks[block.Index - 1], rows.First(), rows.Skip(2))
            select cell;
        IEnumerable<string> lines = blocks.Where(block => !block.StartsWith('|')).SelectMany(one => one.Split('\n'));
        return new ShownText("Markdown", SentencesOf(lines), [.. cells]);
    }

    /// <param name="page">The report's data, whose text its scripts show as it is.</param>
    public static ShownText OfHtml(JsonElement page)
    {
        IEnumerable<ShownCell> tables = page.Items("details.tables").SelectMany(table =>
            CellsOf(table.Text("title")!, table.Texts("header"), table.Items("rows").Select(TextsIn)));
        ShownCell[] cards = [.. page.Items("overview.numbers").Select(Card)];
        IEnumerable<string> counts = page.Items("overview.numbers").Where(card => card.Text("value")!.Says(" runs?$"))
            .Select(card => $"{card.Text("label")} in {card.Text("value")} {card.Text("note")!.Split('\n')[0]}");
        string[] parts = ["answer", "warnings", "triage", "details.failures", "details.sentences", "details.drawbacks"];
        IEnumerable<string> prose = parts.Select(part => page.At(part)).OfType<JsonElement>().SelectMany(TextsIn);
        return new ShownText("HTML", SentencesOf(prose.Concat(counts)), [.. tables, .. cards]);
    }

    public static ShownText OfJson(JsonElement result) => new("JSON", SentencesOf(
    [
        result.Text("answer")!, .. result.Items("claims").Select(claim => claim.Text("sentence")!),
        .. result.Items("findings").Select(finding => finding.Text("message")!),
    ]), []);

    /// <summary>The story of a run in the HTML report.</summary>
    public static ShownText OfStory(JsonElement run) => new("HTML", SentencesOf(
    [
        run.Text("headline")!, .. run.Items("chapters").Select(one => $"At {one.Text("time")}: {one.Text("text")}"),
    ]), []);

    /// <summary>A value and everything in it.</summary>
    public static IEnumerable<JsonElement> Descendants(JsonElement json) => json.ValueKind switch
    {
        JsonValueKind.Array => json.EnumerateArray().SelectMany(Descendants),
        JsonValueKind.Object => json.EnumerateObject().SelectMany(member => Descendants(member.Value)).Prepend(json),
        _ => [json],
    };

    private static string[] TextsIn(JsonElement json) =>
        [.. Descendants(json).Where(one => one.ValueKind is JsonValueKind.String).Select(one => one.GetString()!)];

    /// <summary>A cause stays with the sentence that it explains.</summary>
    private static string[] SentencesOf(IEnumerable<string> paragraphs) =>
    [
        .. paragraphs.Select(text => Regex.Replace(text, @"\s+\[[a-z-]+\]|Warning: |Note: |^- ", ""))
            .SelectMany(text => Regex.Split(Regex.Replace(text, @"\s+", " ").Trim(), @"(?<=[.?]) (?!Cause)"))
            .Distinct(StringComparer.Ordinal),
    ];

    private static ShownCell Card(JsonElement card)
    {
        Match interval = Regex.Match(card.Text("note")!, @"\d+% CI \S+( min)? to [\d.-]+(%| min)?");
        string label = card.Text("label")!;
        return new ShownCell("", label, label, card.Text("value") + (interval.Success ? $" ({interval})" : ""));
    }

    private static IEnumerable<ShownCell> CellsOf(string title, string[] header, IEnumerable<string[]> rows) =>
        rows.SelectMany(row => row.Zip(header, (text, heading) => new ShownCell(title, row[0], heading, text)).Skip(1));

    /// <summary>Reads the short answer's table by the columns at which its cells begin. A row without a label has
    /// that of the row above.</summary>
    private static IEnumerable<ShownCell> KeyCells(string answer, string[] labels)
    {
        string title = Regex.Match(answer, @"(?m)^  \d+ nodes, .*\. (.*)").Groups[1].Value;
        Dictionary<int, string> headings = [], above = [];
        SortedDictionary<int, string> row = [];
        foreach (string line in answer.Split('\n').Where(line => line.Says(@"^  (.*\S|  )  +\S")))
        {
            Match[] cells = [.. Regex.Matches(line, @"\S+( \S+)*").AsEnumerable()];
            bool isPart = cells[0].Index == 4, isFirst = cells[0].Index == 2;
            bool isRow = isPart || line.Says(@"\d\S* \([\d.]+-|†")
                || cells.Take(isFirst ? 1 : 2).Any(cell => IsLabel(cell) && (isFirst || row.ContainsKey(cell.Index)));
            if (!isRow)
            {
                foreach (Match cell in cells)
                    headings[cell.Index] = above[cell.Index] = Joined(above.GetValueOrDefault(cell.Index, ""), cell);
                continue;
            }

            above.Clear();
            if (isPart) continue;
            if (isFirst) row.Clear();
            Match[] own = [.. cells.TakeWhile(cell => cell.Index < 4 || !headings.ContainsKey(cell.Index)
                || (labels.Contains(headings[cell.Index], StringComparer.Ordinal) && IsLabel(cell) && title is ""))];
            foreach (Match cell in own) row[cell.Index] = cell.Value;
            foreach (Match cell in cells.Skip(own.Length))
            {
                yield return new ShownCell(
                    title, string.Join(", ", row.Values), headings.GetValueOrDefault(cell.Index, ""), cell.Value);
            }
        }

        bool IsLabel(Match cell) =>
            labels.Any(label => Same(cell.Value.Split([" (", ": "], StringSplitOptions.None)[0], label));

        static string Joined(string start, Match end) => start is "" or [.., '-'] ? start + end : $"{start} {end}";
    }
}
