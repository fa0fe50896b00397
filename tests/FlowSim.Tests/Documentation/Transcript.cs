using System.Text.RegularExpressions;

namespace FlowSim.Tests.Documentation;

/// <summary>The output that a page quotes: excerpts of consecutive lines, separated by lines that hold only "…".
/// </summary>
internal static partial class Transcript
{
    private const string Omitted = "…";

    /// <summary>Lines that share a smaller part of their words are unrelated.</summary>
    private const double LeastSimilarity = 0.3;

    /// <summary>The same excerpts, cut from this output. A quotation that is right comes back unchanged.</summary>
    /// <remarks>An excerpt that is not in the output runs from the line most like its first to the line most like its
    /// last. One that resembles nothing, such as "?", becomes all the remaining output.</remarks>
    public static string[] Requote(string[] quoted, string[] output)
    {
        List<string> result = [];
        int at = 0;
        for (int i = 0; i < quoted.Length;)
        {
            string[] excerpt = [.. quoted[i..].TakeWhile(line => line is not Omitted)];
            if (excerpt.Length == 0)
            {
                result.Add(quoted[i++]);
                continue;
            }

            (int from, at) = Find(excerpt, output, at);
            result.AddRange(output[from..at]);
            i += excerpt.Length;
        }

        return [.. result];
    }

    private static (int From, int Until) Find(string[] excerpt, string[] output, int at)
    {
        for (int from = at; from + excerpt.Length <= output.Length; from++)
        {
            if (output.Skip(from).Take(excerpt.Length).SequenceEqual(excerpt))
                return (from, from + excerpt.Length);
        }

        if (Closest(excerpt[0], output, at, at) is not { } first)
            return (at, Closest(excerpt[^1], output, at, at + excerpt.Length - 1) + 1 ?? output.Length);
        int expected = first + excerpt.Length - 1;
        return (first, Math.Min(output.Length, (Closest(excerpt[^1], output, first, expected) ?? expected) + 1));
    }

    /// <summary>The most similar line from a position on; of equally similar ones, the nearest to the expected.
    /// </summary>
    private static int? Closest(string line, string[] output, int from, int expected) =>
        Enumerable.Range(from, output.Length - from).Select(at => (at, similarity: Similarity(line, output[at])))
            .Where(entry => entry.similarity >= LeastSimilarity).OrderByDescending(entry => entry.similarity)
            .ThenBy(entry => Math.Abs(entry.at - expected)).Select(entry => (int?)entry.at).FirstOrDefault();

    /// <summary>The Jaccard index of the lines' words. Numbers do not count, because they are what changes.</summary>
    private static double Similarity(string text, string other)
    {
        HashSet<string> words = Words(text), others = Words(other);
        int common = words.Count(others.Contains);
        return common == 0 ? 0 : (double)common / (words.Count + others.Count - common);
    }

    private static HashSet<string> Words(string line) => new(Word().Matches(line).Select(word => word.Value));

    [GeneratedRegex("[A-Za-z]+")]
    private static partial Regex Word();
}
