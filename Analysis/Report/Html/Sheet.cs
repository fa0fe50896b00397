using System.IO;
using System.Net;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A printable briefing for readers who do not know FlowSim, such as the runbook that <c>flowsim brief</c>
/// writes for operators.</summary>
/// <param name="Lead">The opening. An empty line separates its paragraphs.</param>
/// <param name="Parts">The questions, most urgent first.</param>
/// <param name="SmallPrint">The small print: assumptions and sources.</param>
internal sealed record Sheet(string Title, string Lead, IReadOnlyList<SheetPart> Parts,
    IReadOnlyList<string> SmallPrint)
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

    /// <summary>Whether the answer comes from a simulation.</summary>
    public bool IsSimulated { get; init; }
}

/// <summary>A sheet as one self-contained HTML file without scripts.</summary>
internal static class SheetHtml
{
    private static readonly string Style = ResultPage.Theme + Template.Resource("sheet.css");

    public static void Write(Stream stream, Sheet sheet) =>
        Template.Write(stream, "sheet.html", placeholder => placeholder switch
        {
            "title" => Escape(sheet.Title),
            "caution" => sheet.Caution.Length == 0 ? "" : $"<p class=\"caution\">{Escape(sheet.Caution)}</p>\n",
            "lead" => string.Join("</p>\n<p>", sheet.LeadParagraphs.Select(Escape)),
            "policy" => $"default-src 'none'; style-src {Template.Hash(Style)}; base-uri 'none'; form-action 'none'",
            "style" => Style,
            "summary" => string.Concat(sheet.Summary.Select(line =>
                $"<p class=\"summary\"><b>{Escape(line.Name)}:</b> {Escape(line.Text)}</p>\n")),
            "facts" => string.Concat(sheet.Facts.Select(fact =>
                $"<div><dt>{Escape(fact.Name)}</dt><dd>{Escape(fact.Text)}</dd></div>\n")),
            "links" => string.Concat(sheet.Parts.Select((part, i) =>
                Invariant($"<a href=\"#part-{i + 1}\">{Escape(part.Question)}</a>\n"))),
            "parts" => string.Concat(sheet.Parts.Select((part, i) => PartHtml(part, i, sheet.FirstStepOf(i)))),
            "small" => string.Concat(sheet.SmallPrint.Select(line => $"<li>{Escape(line)}</li>\n")),
            _ => throw new InvalidOperationException($"{placeholder} has no text"),
        });

    private static string PartHtml(SheetPart part, int i, int firstStep) => $"""
        <section id="{Invariant($"part-{i + 1}")}">
        <h2>{Escape(part.Question)}{(part.IsSimulated ? " <small>simulated</small>" : "")}</h2>
        {(part.Answer.Length == 0 ? "" : $"<p>{Escape(part.Answer)}</p>")}
        {(part.Table.Count == 0 ? "" : TableHtml(part))}
        {(part.Points.Count == 0 ? "" : $"<ul>{string.Concat(part.Points.Select(PointHtml))}</ul>")}
        {(part.Steps.Count == 0 ? "" : StepsHtml(part.Steps, firstStep))}
        </section>

        """;

    private static string PointHtml((string Name, string Text) point) =>
        $"<li><b>{Escape(point.Name)}.</b> {Escape(point.Text)}</li>";

    private static string StepsHtml(IEnumerable<SheetStep> steps, int first) =>
        Invariant($"<ol start=\"{first}\">{string.Concat(steps.Select(StepHtml))}</ol>");

    private static string StepHtml(SheetStep step) =>
        $"<li><b>{Escape(step.Name)}</b> ({Escape(step.Who)}). {Escape(step.Action)}"
        + (step.Command is { } command ? $"<pre>{Escape(command)}</pre>" : "")
        + $"<div><i>Expect:</i> {Escape(step.Expected)}</div><div><i>Otherwise:</i> "
        + $"{Escape(step.Otherwise)}</div></li>";

    private static string TableHtml(SheetPart part) =>
        "<table><thead>"
        + $"{string.Concat(part.Table.Take(1).Select(row => RowHtml(row, "th scope=\"col\"", "th")))}"
        + $"</thead><tbody>{string.Concat(part.Table.Skip(1).Select(row => RowHtml(row, "td", "td")))}"
        + "</tbody></table>";

    private static string RowHtml(IReadOnlyList<string> cells, string openingTag, string closingTag) =>
        $"<tr>{string.Concat(cells.Select(cell => $"<{openingTag}>{Escape(cell)}</{closingTag}>"))}</tr>";

    private static string Escape(string text) => WebUtility.HtmlEncode(text);

    private static string Invariant(FormattableString text) => FormattableString.Invariant(text);
}

/// <summary>A sheet as Markdown, for pasting into chats.</summary>
internal static class SheetText
{
    public static void Write(TextWriter text, Sheet sheet)
    {
        string caution = sheet.Caution.Length == 0 ? "" : $"**{Escape(sheet.Caution)}**\n\n";
        string lead = string.Join(Sheet.ParagraphBreak, sheet.LeadParagraphs.Select(Escape));
        text.Write($"# {Escape(sheet.Title)}\n\n{caution}{lead}\n");
        if (sheet.Summary.Count + sheet.Facts.Count > 0) text.Write("\n");
        foreach ((string name, string fact) in sheet.Summary.Concat(sheet.Facts))
            text.Write($"- **{Escape(name)}:** {Escape(fact)}\n");
        foreach ((int index, SheetPart part) in sheet.Parts.Index())
        {
            string question = Escape(part.Question) + (part.IsSimulated ? " (simulated)" : "");
            text.Write($"\n{$"**{question}** {Escape(part.Answer)}".TrimEnd()}\n");
            if (part.Table.Count > 0) text.Write("\n");
            for (int row = 0; row < part.Table.Count; row++)
            {
                text.Write($"| {string.Join(" | ", part.Table[row].Select(Escape))} |\n");
                if (row == 0) text.Write($"|{string.Concat(part.Table[row].Select(_ => "---|"))}\n");
            }

            if (part.Points.Count > 0) text.Write("\n");
            foreach ((string name, string point) in part.Points) text.Write($"- **{Escape(name)}.** {Escape(point)}\n");
            if (part.Steps.Count > 0) text.Write("\n");
            foreach ((int i, SheetStep step) in part.Steps.Index()) Write(text, step, sheet.FirstStepOf(index) + i);
        }

        text.Write("\n");
        foreach (string line in sheet.SmallPrint) text.Write($"- {Escape(line)}\n");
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
            $"{number}. **{Escape(step.Name)}** ({Escape(step.Who)}). {Escape(step.Action)}\n"));
        if (step.Command is { } command) text.Write($"    - `{command}`\n");
        text.Write($"    - Expect: {Escape(step.Expected)}\n    - Otherwise: {Escape(step.Otherwise)}\n");
    }

    private static string Escape(string text) => Quote.Markdown(text);
}
