using System.Text;

namespace FlowSim.Scenarios.Reading;

/// <summary>Normalizes typographic characters from editors, chats and spreadsheets to their ASCII forms.</summary>
internal static class Keyboard
{
    private const string Quotes = "\"'“”„‟«»‘’‚‹›";

    /// <summary>A value with ASCII spaces, dashes and dots, and without surrounding quotes. Not for free
    /// text.</summary>
    public static string Normalize(string text)
    {
        if (!text.AsSpan().ContainsAnyExceptInRange('!', '~') && !IsQuoted(text)) return text;
        StringBuilder normalized = new(text.Length);
        foreach (char character in text)
        {
            if (character is '…') normalized.Append("...");
            else if (character is not ('\u200B' or '\uFEFF')) normalized.Append(ToAscii(character));
        }

        string unquoted = normalized.ToString().Trim();
        while (IsQuoted(unquoted)) unquoted = unquoted[1..^1].Trim();
        return unquoted;
    }

    /// <summary>The ASCII form of a character.</summary>
    public static char ToAscii(char character) => character switch
    {
        '\u2212' or (>= '\u2010' and <= '\u2015') => '-',
        '’' => '\'',
        // Full-width letters and digits, from Japanese and Chinese keyboards.
        >= '！' and <= '～' => (char)(character - '！' + '!'),
        _ => char.IsWhiteSpace(character) ? ' ' : character,
    };

    private static bool IsQuoted(string text) => text.Length > 1 && Quotes.Contains(text[0])
        && Quotes.Contains(text[^1]);
}
