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
        AnswerParts answer = composed.Parts;
        writer.Write(answer);
        writer.Write(composed.DetailParts.WithoutSetsOf(answer));
    }

    /// <summary>The answer and its details as Markdown, ending with an empty line.</summary>
    public static string Markdown(ComposedAnswer answer) => MarkdownAnswer.Format(answer);
}
