using System.Text;

namespace FlowSim.Scenarios.Reading;

/// <summary>Normalizes typographic characters from editors, chats and spreadsheets to their ASCII forms.</summary>
internal static class Keyboard
{
    private const string Quotes = "\"'“”„‟«»‘’‚‹›";

    /// <summary>A value with ASCII spaces, dashes and dots, and without surrounding quotes. Not for free
    /// text.</summary>
    public static string Typed(string text)
    {
        if (!text.AsSpan().ContainsAnyExceptInRange('!', '~') && !IsQuoted(text)) return text;
        StringBuilder typed = new(text.Length);
        foreach (char sign in text)
        {
            if (sign is '…') typed.Append("...");
            else if (sign is not ('\u200B' or '\uFEFF')) typed.Append(Plain(sign));
        }

        string plain = typed.ToString().Trim();
        while (IsQuoted(plain)) plain = plain[1..^1].Trim();
        return plain;
    }

    /// <summary>The ASCII form of a character.</summary>
    public static char Plain(char sign) => sign switch
    {
        '\u2212' or (>= '\u2010' and <= '\u2015') => '-',
        '’' => '\'',
        // Full-width letters and digits, from Japanese and Chinese keyboards.
        >= '！' and <= '～' => (char)(sign - '！' + '!'),
        _ => char.IsWhiteSpace(sign) ? ' ' : sign,
    };

    private static bool IsQuoted(string text) => text.Length > 1 && Quotes.Contains(text[0])
        && Quotes.Contains(text[^1]);
}
