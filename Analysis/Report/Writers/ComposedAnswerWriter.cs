using System.IO;

namespace FlowSim.Analysis.Report;

/// <summary>Lays out a result's summary for a terminal or as Markdown.</summary>
internal static class ComposedAnswerWriter
{
    /// <summary>Writes the answer and then its details as plain text.</summary>
    /// <param name="columns">The terminal's width; null if output is redirected.</param>
    public static void WriteTerminal(TextWriter text, ComposedAnswer composed, int? columns)
    {
        AnswerWriter writer = new(text, columns);
        writer.Write(composed.Parts);
        writer.Write(composed.DetailParts);
    }

    /// <summary>The answer and its details as Markdown, ending with an empty line.</summary>
    public static string Markdown(ComposedAnswer answer) => MarkdownAnswer.Format(answer);
}
