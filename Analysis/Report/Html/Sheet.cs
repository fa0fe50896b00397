using System.IO;
using System.Net;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A printable briefing for readers who do not know FlowSim, such as the runbook that <c>flowsim brief</c>
/// writes for operators.</summary>
/// <param name="Lead">The opening. An empty line separates its paragraphs.</param>
/// <param name="Parts">The questions, most urgent first.</param>
/// <param name="Small">The small print: assumptions and sources.</param>
internal sealed record Sheet(string Title, string Lead, IReadOnlyList<SheetPart> Parts, IReadOnlyList<string> Small)
{
    internal const string ParagraphBreak = "\n\n";

    /// <summary>Labelled key facts for quick reference.</summary>
    public IReadOnlyList<(string Name, string Text)> Facts { get; init; } = [];

    /// <summary>What every reader must know before the lead; empty for nothing.</summary>
    internal string Caution { get; init; } = "";

    /// <summary>Labelled sentences that follow the lead: what every reader should expect.</summary>
    internal IReadOnlyList<(string Name, string Text)> Summary { get; init; } = [];

    internal IReadOnlyList<string> LeadParagraphs => Lead.Split(ParagraphBreak);

    /// <summary>The number of the first step in the part with the given index.</summary>
    internal int FirstStepOf(int part) => 1 + Parts.Take(part).Sum(earlier => earlier.Steps.Count);
}

/// <summary>A step of a checklist.</summary>
/// <param name="Command">A shell command, which never contains text from a scenario; null if the step has no
/// command.</param>
/// <param name="Expected">What the step yields if all is well.</param>
/// <param name="Otherwise">What to do if it does not.</param>
internal sealed record SheetStep(
    string Name, string Who, string Action, string? Command, string Expected, string Otherwise);

/// <summary>A question with its answer.</summary>
/// <param name="Answer">The answer in a sentence or two.</param>
internal sealed record SheetPart(string Question, string Answer)
{
    /// <summary>Bullet points, each with a bold lead-in.</summary>
    public IReadOnlyList<(string Name, string Text)> Points { get; init; } = [];

    /// <summary>A checklist. Its steps are numbered through the whole sheet.</summary>
    internal IReadOnlyList<SheetStep> Steps { get; init; } = [];

    /// <summary>Table rows, header first; empty for no table.</summary>
    public IReadOnlyList<IReadOnlyList<string>> Table { get; init; } = [];

    /// <summary>The number of header rows.</summary>
    public int Heads { get; init; } = 1;

    /// <summary>Whether the answer comes from a simulation.</summary>
    public bool IsSimulated { get; init; }

    /// <summary>Whether a page break precedes this part.</summary>
    public bool IsOnNewSheet { get; init; }
}

/// <summary>A sheet as one self-contained HTML file without scripts.</summary>
internal static class SheetHtml
{
    private static readonly string Style = ResultPage.Theme + Template.Resource("sheet.css");

    public static void Write(Stream stream, Sheet sheet) =>
        Template.Write(stream, "sheet.html", place => place switch
        {
            "title" => Text(sheet.Title),
            "caution" => sheet.Caution.Length == 0 ? "" : $"<p class=\"caution\">{Text(sheet.Caution)}</p>\n",
            "lead" => string.Join("</p>\n<p>", sheet.LeadParagraphs.Select(Text)),
            "policy" => $"default-src 'none'; style-src {Template.Hash(Style)}; base-uri 'none'; form-action 'none'",
            "style" => Style,
            "summary" => string.Concat(sheet.Summary.Select(line =>
                $"<p class=\"summary\"><b>{Text(line.Name)}:</b> {Text(line.Text)}</p>\n")),
            "facts" => string.Concat(sheet.Facts.Select(fact =>
                $"<div><dt>{Text(fact.Name)}</dt><dd>{Text(fact.Text)}</dd></div>\n")),
            "links" => string.Concat(sheet.Parts.Select((part, i) =>
                Invariant($"<a href=\"#part-{i + 1}\">{Text(part.Question)}</a>\n"))),
            "parts" => string.Concat(sheet.Parts.Select((part, i) => Part(part, i, sheet.FirstStepOf(i)))),
            "small" => string.Concat(sheet.Small.Select(line => $"<li>{Text(line)}</li>\n")),
            _ => throw new InvalidOperationException($"{place} has no text"),
        });

    private static string Part(SheetPart part, int i, int firstStep) => $"""
        <section id="{Invariant($"part-{i + 1}")}"{(part.IsOnNewSheet ? " class=\"next\"" : "")}>
        <h2>{Text(part.Question)}{(part.IsSimulated ? " <small>simulated</small>" : "")}</h2>
        {(part.Answer.Length == 0 ? "" : $"<p>{Text(part.Answer)}</p>")}
        {(part.Table.Count == 0 ? "" : Table(part))}
        {(part.Points.Count == 0 ? "" : $"<ul>{string.Concat(part.Points.Select(Point))}</ul>")}
        {(part.Steps.Count == 0 ? "" : Steps(part.Steps, firstStep))}
        </section>

        """;

    private static string Point((string Name, string Text) point) =>
        $"<li><b>{Text(point.Name)}.</b> {Text(point.Text)}</li>";

    private static string Steps(IEnumerable<SheetStep> steps, int first) =>
        Invariant($"<ol start=\"{first}\">{string.Concat(steps.Select(Step))}</ol>");

    private static string Step(SheetStep step) =>
        $"<li><b>{Text(step.Name)}</b> ({Text(step.Who)}). {Text(step.Action)}"
        + (step.Command is { } command ? $"<pre>{Text(command)}</pre>" : "")
        + $"<div><i>Expect:</i> {Text(step.Expected)}</div><div><i>Otherwise:</i> {Text(step.Otherwise)}</div></li>";

    private static string Table(SheetPart part) =>
        $"<table><thead>{string.Concat(part.Table.Take(part.Heads).Select(row => Row(row, "th scope=\"col\"", "th")))}"
        + $"</thead><tbody>{string.Concat(part.Table.Skip(part.Heads).Select(row => Row(row, "td", "td")))}"
        + "</tbody></table>";

    private static string Row(IReadOnlyList<string> cells, string open, string close) =>
        $"<tr>{string.Concat(cells.Select(cell => $"<{open}>{Text(cell)}</{close}>"))}</tr>";

    private static string Text(string text) => WebUtility.HtmlEncode(text);

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}

/// <summary>A sheet as Markdown, for pasting into chats.</summary>
internal static class SheetText
{
    public static void Write(TextWriter text, Sheet sheet)
    {
        string caution = sheet.Caution.Length == 0 ? "" : $"**{Line(sheet.Caution)}**\n\n";
        string lead = string.Join(Sheet.ParagraphBreak, sheet.LeadParagraphs.Select(Line));
        text.Write($"# {Line(sheet.Title)}\n\n{caution}{lead}\n");
        if (sheet.Summary.Count + sheet.Facts.Count > 0) text.Write("\n");
        foreach ((string name, string fact) in sheet.Summary.Concat(sheet.Facts))
            text.Write($"- **{Line(name)}:** {Line(fact)}\n");
        foreach ((int index, SheetPart part) in sheet.Parts.Index())
        {
            string question = Line(part.Question) + (part.IsSimulated ? " (simulated)" : "");
            text.Write($"\n{$"**{question}** {Line(part.Answer)}".TrimEnd()}\n");
            if (part.Table.Count > 0) text.Write("\n");
            for (int row = 0; row < part.Table.Count; row++)
            {
                text.Write($"| {string.Join(" | ", part.Table[row].Select(Line))} |\n");
                if (row == 0) text.Write($"|{string.Concat(part.Table[row].Select(_ => "---|"))}\n");
            }

            if (part.Points.Count > 0) text.Write("\n");
            foreach ((string name, string point) in part.Points) text.Write($"- **{Line(name)}.** {Line(point)}\n");
            if (part.Steps.Count > 0) text.Write("\n");
            foreach ((int i, SheetStep step) in part.Steps.Index()) Write(text, step, sheet.FirstStepOf(index) + i);
        }

        text.Write("\n");
        foreach (string line in sheet.Small) text.Write($"- {Line(line)}\n");
    }

    /// <summary>Writes the lead, the summary and the caution as plain text, which is wrapped only in a terminal.
    /// </summary>
    internal static void WriteOpening(TextWriter text, Sheet sheet, int? columns)
    {
        int width = columns is null ? int.MaxValue : TerminalLines.WidthFor(columns);
        foreach (string paragraph in sheet.LeadParagraphs)
        {
            TerminalLines.WriteLine(text, paragraph, Tone.Plain, width, "");
            text.Write("\n");
        }

        foreach ((string name, string line) in sheet.Summary)
            TerminalLines.WriteLine(text, $"{name}: {line}", Tone.Plain, width, "  ");
        if (sheet.Caution.Length > 0) TerminalLines.WriteLine(text, sheet.Caution, Tone.Plain, width, "");
        if (sheet.Summary.Count + sheet.Caution.Length > 0) text.Write("\n");
    }

    private static void Write(TextWriter text, SheetStep step, int number)
    {
        text.Write(FormattableString.Invariant(
            $"{number}. **{Line(step.Name)}** ({Line(step.Who)}). {Line(step.Action)}\n"));
        if (step.Command is { } command) text.Write($"    - `{command}`\n");
        text.Write($"    - Expect: {Line(step.Expected)}\n    - Otherwise: {Line(step.Otherwise)}\n");
    }

    private static string Line(string text) => Quote.Markdown(text);
}
