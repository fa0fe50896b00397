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
        string gap = answer.IsCompact ? "" : "\n";
        if (answer.Answer.Count > 0)
        {
            text.Write(gap);
            WriteLine("Answer", Tone.Strong);
        }

        foreach ((int i, string fact) in answer.Answer.Index()) WriteAnswerLine(fact, i == 0 ? Tone.Strong
            : Tone.Plain);
        if (answer.Timeline.Count > 0) text.Write(gap);
        WriteTimeline(answer.Timeline);
        if (answer.Table is { } table)
        {
            text.Write(gap);
            TableWriter.Write(text, TableLayout.Of(table), width);
        }

        string[] closing =
            [.. answer.Warnings, answer.Absent, .. answer.Assumptions.Select(assumption => assumption.InOneText)];
        if (closing.Any(line => line is not "") || answer.Next.Count > 0) text.Write(gap);
        foreach (string line in closing) WriteLine(line);

        // A command stays on one line, so that it can be pasted.
        foreach (LabelledLine next in answer.Next) ProseWriter.Verbatim(text).Write($"{next.InOneText}\n");
    }

    public void Write(AnswerDetails details)
    {
        WriteHeading("Details");
        WriteParagraph(details.Sentences);
        WriteTimeline(details.Timeline);
        if (details.Timeline.Count > 0) text.Write("\n");
        if (details.Table is { } whole)
        {
            TableWriter.Write(text, TableLayout.Of(whole), width);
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

    private void WriteTimeline(IReadOnlyList<LabelledLine> events)
    {
        int timeWidth = Indent.Length + events.Select(entry => entry.Label.Length).DefaultIfEmpty().Max();
        string indent = new(' ', timeWidth + Indent.Length);
        foreach ((string time, string words) in events)
            TerminalLines.WriteLine(text, time.PadLeft(timeWidth) + Indent + words, Tone.Plain, width, indent);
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
