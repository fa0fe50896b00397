using System.Text;

namespace FlowSim.Analysis.Timeline;

/// <summary>Turns the names of types and enum members into text.</summary>
internal static class Identifiers
{
    /// <summary>Splits an identifier into words: InvalidQc becomes "invalid QC".</summary>
    public static string SplitIntoWords(string name)
    {
        var text = new StringBuilder();
        foreach (char letter in name)
        {
            if (char.IsUpper(letter) && text.Length > 0) text.Append(' ');
            text.Append(char.ToLowerInvariant(letter));
        }

        return text.Replace(" qc", " QC").Replace(" tc", " TC").ToString();
    }
}
