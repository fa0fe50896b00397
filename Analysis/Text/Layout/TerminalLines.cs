using System.IO;

namespace FlowSim.Analysis.Text;

/// <summary>Wraps and colours lines for a terminal.</summary>
internal static class TerminalLines
{
    public const int MaxColumns = 100;

    public static int WidthFor(int? columns) => Math.Min(columns ?? MaxColumns, MaxColumns);

    /// <summary>Writes a wrapped line, unless it is empty.</summary>
    public static void WriteLine(TextWriter text, string line, Tone tone, int width, string indent)
    {
        foreach (string part in line.Length == 0 ? [] : Wrapped(line, width, indent))
        {
            Write(text, part, tone);
            text.Write("\n");
        }
    }

    public static void Write(TextWriter text, string words, Tone tone)
    {
        if (tone is not Tone.Plain && words.Length > 0 && text is IToneWriter terminal) terminal.Write(words, tone);
        else text.Write(words);
    }

    /// <summary>Breaks a line at spaces into rows of at most the width, and indents all rows but the first.</summary>
    public static IEnumerable<string> Wrapped(string line, int width, string indent)
    {
        // This copy stays aligned with the line, but has spaces only where the line may break.
        string maskedLine = line.Length > width ? CopiedText.MaskProtectedSpaces(line) : line;
        while (line.Length > width)
        {
            // A word that is wider than the line stays whole, so that it can be copied.
            int end = maskedLine.LastIndexOf(' ', width);
            if (end <= indent.Length) end = maskedLine.IndexOf(' ', Math.Max(width, indent.Length));
            if (end < 0) break;
            // The unit "s" stays with its number.
            bool unitFollows = line.AsSpan(end) is [' ', 's', ' ' or '.' or ',' or ';' or ')', ..] or [' ', 's'];
            if (unitFollows) end = Math.Max(indent.Length + 1, maskedLine.LastIndexOf(' ', end - 1));
            yield return line[..end].TrimEnd();
            line = indent + line[end..].TrimStart(' ');
            maskedLine = maskedLine[^(line.Length - indent.Length)..].PadLeft(line.Length);
        }

        yield return line;
    }
}
