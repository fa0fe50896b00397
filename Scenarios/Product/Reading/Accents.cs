using System.Text;

namespace FlowSim.Scenarios.Reading;

/// <summary>
/// Composes accented Latin letters (Unicode NFC), because macOS file names may store letter and accent separately.
/// </summary>
/// <remarks>The runtime does not normalize text in invariant globalization mode, hence this table.</remarks>
internal static class Accents
{
    /// <summary>For each combining accent, the base letters and their composed forms.</summary>
    private static readonly Dictionary<char, (string Letters, string Composed)> LettersByAccent = new()
    {
        ['\u0300'] = ("AEIOUaeiou", "ÀÈÌÒÙàèìòù"),
        ['\u0301'] = ("AEIOUYCLNRSZaeiouyclnrsz", "ÁÉÍÓÚÝĆĹŃŔŚŹáéíóúýćĺńŕśź"),
        ['\u0302'] = ("AEIOUaeiou", "ÂÊÎÔÛâêîôû"),
        ['\u0303'] = ("ANOIUanoiu", "ÃÑÕĨŨãñõĩũ"),
        ['\u0304'] = ("AEIOUaeiou", "ĀĒĪŌŪāēīōū"),
        ['\u0306'] = ("AGUagu", "ĂĞŬăğŭ"),
        ['\u0307'] = ("EGIZegz", "ĖĠİŻėġż"),
        ['\u0308'] = ("AEIOUYaeiouy", "ÄËÏÖÜŸäëïöüÿ"),
        ['\u030A'] = ("AUau", "ÅŮåů"),
        ['\u030B'] = ("OUou", "ŐŰőű"),
        ['\u030C'] = ("CDENRSTZcdenrstz", "ČĎĚŇŘŠŤŽčďěňřšťž"),
        ['\u0327'] = ("CSTcst", "ÇŞŢçşţ"),
        ['\u0328'] = ("AEIUaeiu", "ĄĘĮŲąęįų"),
    };

    public static string Compose(string text)
    {
        if (!text.AsSpan().ContainsAnyInRange('\u0300', '\u0328')) return text;
        StringBuilder composed = new(text.Length);
        foreach (char character in text)
        {
            int baseLetterIndex = composed.Length > 0
                && LettersByAccent.TryGetValue(character, out (string Letters, string Composed) mark)
                ? mark.Letters.IndexOf(composed[^1])
                : -1;
            if (baseLetterIndex < 0) composed.Append(character);
            else composed[^1] = LettersByAccent[character].Composed[baseLetterIndex];
        }

        return composed.ToString();
    }
}
