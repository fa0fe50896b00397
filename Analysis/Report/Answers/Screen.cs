using System.IO;
using System.Text;
using System.Threading;

namespace FlowSim.Analysis.Report;

/// <summary>The output of an interactive terminal. It counts the rows that a command fills, so that the decisions can
/// be printed again once they have scrolled away. Redirected output has no screen.</summary>
internal sealed class Screen(TextWriter terminal, int columns, int rows) : TextWriter, IToneWriter
{
    private readonly OrderedDictionary<string, AnswerParts> answersByQuestion = [];

    public override Encoding Encoding => terminal.Encoding;

    private RowCount Printed { get; init; } = new(columns);

    /// <summary>The screen on which a writer prints; null for none.</summary>
    public static Screen? Behind(TextWriter text) => ProseWriter.Verbatim(text) as Screen;

    /// <summary>A writer for another stream of the same terminal, whose rows count too.</summary>
    public TextWriter Sharing(TextWriter other) => new Screen(other, columns, rows) { Printed = Printed };

    /// <summary>Keeps an answer for <see cref="EndWithDecisions"/>. A later one to the same question replaces
    /// it.</summary>
    public void Remember(AnswerParts answer)
    {
        if (answer.ClosingLines.Count + answer.Errors.Count > 0) answersByQuestion[answer.Question] = answer;
    }

    /// <summary>Prints the decisions, if the output and the next prompt do not fit on the screen together.</summary>
    public void EndWithDecisions()
    {
        if (answersByQuestion.Count > 0 && Printed.Rows >= rows)
            new AnswerWriter(this, columns).WriteDecisions(answersByQuestion.Values);
    }

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value)
    {
        Printed.Add(value);
        terminal.Write(value);
    }

    void IToneWriter.Write(string text, Tone tone)
    {
        Printed.Add(text);
        TerminalLines.Write(terminal, text, tone);
    }

    public override void Flush() => terminal.Flush();

    private sealed class RowCount(int columns)
    {
        private readonly Lock gate = new();
        private int lineLength;

        public int Rows { get; private set; }

        /// <summary>Counts the rows that a text fills. A long line wraps, and a progress line overwrites
        /// itself.</summary>
        public void Add(ReadOnlySpan<char> text)
        {
            lock (gate)
            {
                foreach (char letter in text)
                {
                    if (letter is '\n') Rows += Math.Max(1, (lineLength + columns - 1) / columns);
                    lineLength = letter is '\n' or '\r' ? 0 : lineLength + 1;
                }
            }
        }
    }
}
