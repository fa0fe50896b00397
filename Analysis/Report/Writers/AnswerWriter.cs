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
        WriteLine(answer.Question);
        foreach (string error in answer.Errors) WriteLine(error, Tone.Bad);
        if (answer.Answer.Count > 0) WriteHeading("Answer");
        foreach ((int i, string fact) in answer.Answer.Index()) WriteAnswerLine(fact, i == 0 ? Tone.Strong
            : Tone.Plain);
        WriteRows(text, "Sets", answer.Sets, width);
        WriteTable("Results", answer.Results);
        WriteTable(OutcomeTable.Name, answer.Problems);
        WriteRows(text, "Bounds", answer.Bounds, width);
        WriteRows(text, "Assumptions", answer.Assumptions, width);

        // A command stays on one line, so that it can be pasted.
        WriteRows(ProseWriter.Verbatim(text), "Next", answer.Next, int.MaxValue);
    }

    public void Write(AnswerDetails details)
    {
        WriteHeading("Details");
        WriteParagraph(details.Sentences);
        foreach (ResultBlock block in details.Blocks)
        {
            BlockWriter.Write(text, [block], width);
            text.Write("\n");
        }

        foreach (SummaryTable table in details.Tables) PlainTable.Write(text, table, width);
        WriteParagraph(details.Findings);
        WriteParagraph(details.Notes);
    }

    /// <summary>Prints each answer's question with its decision, and any errors that make that unusable.</summary>
    public void WriteDecisions(IReadOnlyCollection<AnswerParts> answers)
    {
        WriteHeading(answers.Count == 1 ? "Decision" : "Decisions");
        foreach (AnswerParts answer in answers)
        {
            WriteAnswerLine(answer.Question, Tone.Plain);
            foreach (string error in answer.Errors) WriteAnswerLine(error, Tone.Bad, Indent);
            foreach ((int i, string fact) in answer.ClosingLines.Index())
                WriteAnswerLine(fact, i == 0 ? Tone.Strong : Tone.Plain, Indent);
        }
    }

    /// <summary>Writes one line of the Answer. If it wraps, the rest is indented further than any list item.</summary>
    private void WriteAnswerLine(string line, Tone tone, string margin = "") =>
        TerminalLines.WriteLine(text, margin + Indent + line, tone, width, margin + Indent + Indent + Indent);

    private void WriteTable(string name, KeyTable? table)
    {
        if (table is null) return;
        WriteHeading(table.Heading(name));
        BlockWriter.Write(text, table.Blocks, width);
        new KeyTableWriter(table, columns ?? width).Write(text);
        foreach (string line in table.Sentences.Concat(table.Notes))
            TerminalLines.WriteLine(text, Indent + line, Tone.Plain, width, Indent + Indent);
    }

    private void WriteRows(TextWriter output, string name, IReadOnlyList<LabelledLine> rows, int maxWidth)
    {
        if (rows.Count == 0) return;
        WriteHeading(name);
        int labelWidth = Math.Min(rows.Max(row => row.Label.Length), width / 3);
        foreach ((string label, string words) in rows)
        {
            string indent = new(' ', labelWidth + 2 * Indent.Length);
            TerminalLines.WriteLine(output, Indent + label.PadRight(labelWidth) + Indent
                + words, Tone.Plain, maxWidth, indent);
        }
    }

    private void WriteHeading(string line)
    {
        text.Write("\n");
        WriteLine(line, Tone.Strong);
    }

    private void WriteParagraph(IReadOnlyList<string> lines)
    {
        foreach (string line in lines) WriteLine(line);
        if (lines.Count > 0) text.Write("\n");
    }

    private void WriteLine(string line, Tone tone = Tone.Plain) =>
        TerminalLines.WriteLine(text, line, tone, width, Indent);
}
