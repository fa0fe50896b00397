using System.IO;
using System.Text;
using System.Text.RegularExpressions;
using System.Threading;

namespace FlowSim.Analysis.Text;

/// <summary>Wraps the lines that are wider than a terminal. Tables and progress lines pass as they are.</summary>
internal sealed partial class ProseWriter(TextWriter terminal, int columns) : TextWriter, IToneWriter
{
    private readonly TextWriter terminal = terminal;
    private readonly int columns = columns;
    private readonly StringBuilder pendingLine = new();
    private readonly Lock gate = new();

    /// <summary>Whether a part of the current line is already printed.</summary>
    private bool isLineBegun;

    public override Encoding Encoding => terminal.Encoding;

    /// <summary>A writer that wraps only in a terminal, so that scripts get whole lines.</summary>
    /// <param name="columns">The terminal's width; null if the text is redirected.</param>
    public static TextWriter For(TextWriter text, int? columns) =>
        columns is { } width ? new ProseWriter(text, width) : text;

    /// <summary>The underlying writer, which does not wrap. It is for data, such as JSON, a script or a log.</summary>
    public static TextWriter Verbatim(TextWriter text) => (text as ProseWriter)?.terminal ?? text;

    /// <summary>The width at which a writer wraps; null if it does not.</summary>
    public static int? ColumnsOf(TextWriter text) => (text as ProseWriter)?.columns;

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value)
    {
        lock (gate)
        {
            // A progress line starts with a carriage return.
            if (value is null or ['\r', ..])
            {
                terminal.Write(value);
                return;
            }

            foreach ((int index, string part) in value.Split('\n').Index())
            {
                if (index > 0) EndLine();
                pendingLine.Append(part);
            }
        }
    }

    /// <summary>Writes without wrapping, as only lines that are already laid out have tones.</summary>
    void IToneWriter.Write(string text, Tone tone)
    {
        lock (gate)
        {
            Flush();
            TerminalLines.Write(terminal, text, tone);
            isLineBegun = true;
        }
    }

    public override void Flush()
    {
        lock (gate)
        {
            isLineBegun |= pendingLine.Length > 0;
            terminal.Write(pendingLine.ToString());
            pendingLine.Clear();
            terminal.Flush();
        }
    }

    private void EndLine()
    {
        string line = pendingLine.ToString();
        bool staysWhole = isLineBegun || line.Length <= columns || TableRow().IsMatch(line);
        pendingLine.Clear();
        isLineBegun = false;
        if (!staysWhole) line = string.Join('\n', TerminalLines.Wrapped(line, columns, ContinuationIndent(line)));
        terminal.Write(line + "\n");
    }

    /// <summary>The indent of a wrapped line's further rows: up to the end of its label, or else two more
    /// spaces.</summary>
    private string ContinuationIndent(string line)
    {
        Match label = Label().Match(line);
        bool hasLabel = label.Success && label.Length <= columns / 2;
        return new string(' ', hasLabel ? label.Length : line.Length - line.TrimStart().Length + 2);
    }

    /// <summary>Matches a line that starts with a bar, or has two gaps of two or more spaces.</summary>
    [GeneratedRegex(@"^\||\S  +\S.*  \S")]
    private static partial Regex TableRow();

    /// <summary>Matches the start of a line up to the end of its first gap of two or more spaces.</summary>
    [GeneratedRegex(@"^ *\S.*?  +")]
    private static partial Regex Label();
}
