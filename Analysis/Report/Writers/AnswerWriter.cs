using System.IO;

namespace FlowSim.Analysis.Report;

/// <summary>Prints an answer for a terminal.</summary>
/// <param name="columns">The terminal's width; null if output is redirected.</param>
internal sealed class AnswerWriter(TextWriter text, int? columns)
{
    private const string Indent = "  ";

    private readonly int width = TerminalLines.WidthFor(columns);

    public void Write(AnswerParts answer)
    {
        // An interactive terminal repeats the decision at the end, if it has scrolled away.
        Screen.Behind(text)?.Remember(answer);
        Line(answer.Question);
        foreach (string error in answer.Errors) Line(error, Tone.Bad);
        if (answer.Answer.Count > 0) Heading("Answer");
        foreach ((int i, string fact) in answer.Answer.Index()) Fact(fact, i == 0 ? Tone.Strong : Tone.Plain);
        Rows(text, "Sets", answer.Sets, width);
        Table("Results", answer.Results);
        Table(OutcomeTable.Name, answer.Problems);
        Rows(text, "Bounds", answer.Bounds, width);
        Rows(text, "Assumptions", answer.Assumptions, width);

        // A command stays on one line, so that it can be pasted.
        Rows(ProseWriter.Verbatim(text), "Next", answer.Next, int.MaxValue);
    }

    public void Write(AnswerDetails details)
    {
        Heading("Details");
        Paragraph(details.Sentences);
        foreach (ResultBlock block in details.Blocks)
        {
            BlockWriter.Write(text, [block], width);
            text.Write("\n");
        }

        foreach (SummaryTable table in details.Tables) PlainTable.Write(text, table, width);
        Paragraph(details.Findings);
        Paragraph(details.Notes);
    }

    /// <summary>Prints each answer's question with its decision, and any errors that make that unusable.</summary>
    public void WriteDecisions(IReadOnlyCollection<AnswerParts> answers)
    {
        Heading(answers.Count == 1 ? "Decision" : "Decisions");
        foreach (AnswerParts answer in answers)
        {
            Fact(answer.Question, Tone.Plain);
            foreach (string error in answer.Errors) Fact(error, Tone.Bad, Indent);
            foreach ((int i, string fact) in answer.Decision.Index())
                Fact(fact, i == 0 ? Tone.Strong : Tone.Plain, Indent);
        }
    }

    /// <summary>Writes one line of the Answer. If it wraps, the rest is indented further than any list item.</summary>
    private void Fact(string line, Tone tone, string margin = "") =>
        TerminalLines.WriteLine(text, margin + Indent + line, tone, width, margin + Indent + Indent + Indent);

    private void Table(string name, KeyTable? table)
    {
        if (table is null) return;
        Heading(table.Heading(name));
        BlockWriter.Write(text, table.Blocks, width);
        new KeyTableWriter(table, columns ?? width).Write(text);
        foreach (string line in table.Sentences.Concat(table.Notes))
            TerminalLines.WriteLine(text, Indent + line, Tone.Plain, width, Indent + Indent);
    }

    private void Rows(TextWriter to, string name, IReadOnlyList<LabelledLine> rows, int room)
    {
        if (rows.Count == 0) return;
        Heading(name);
        int margin = Math.Min(rows.Max(row => row.Label.Length), width / 3);
        foreach ((string label, string words) in rows)
        {
            string indent = new(' ', margin + 2 * Indent.Length);
            TerminalLines.WriteLine(to, Indent + label.PadRight(margin) + Indent + words, Tone.Plain, room, indent);
        }
    }

    private void Heading(string line)
    {
        text.Write("\n");
        Line(line, Tone.Strong);
    }

    private void Paragraph(IReadOnlyList<string> lines)
    {
        foreach (string line in lines) Line(line);
        if (lines.Count > 0) text.Write("\n");
    }

    private void Line(string line, Tone tone = Tone.Plain) =>
        TerminalLines.WriteLine(text, line, tone, width, Indent);
}
