using System.Text.RegularExpressions;

namespace FlowSim.Scenarios.Reading;

/// <summary>"Did you mean …?" by edit distance.</summary>
internal static class Suggestions
{
    private const int MaxFullListLength = 32;
    private const int NearestCount = 8;
    private const int MaxNameLength = 100;

    /// <summary>Lists the allowed words, with a suggestion if one is close.</summary>
    /// <param name="written">The user's word.</param>
    /// <param name="allowed">All allowed words; a long list is cut to the nearest.</param>
    /// <param name="listCommand">A command that prints a long list in full.</param>
    public static string ListAllowed(string written, IReadOnlyList<string> allowed, string? listCommand = null)
    {
        if (allowed.Count <= MaxFullListLength) return ListAll(written, allowed);
        string all = listCommand is null ? "" : $" ({listCommand} lists all)";
        return FormattableString.Invariant($"the {NearestCount} nearest of {allowed.Count} allowed{all}: ")
            + $"{string.Join(", ", NearestOf(written, allowed))}{DidYouMean(written, allowed)}";
    }

    /// <summary>Lists all allowed words, however many, with a suggestion if one is close.</summary>
    internal static string ListAll(string written, IReadOnlyList<string> allowed) =>
        $"allowed: {string.Join(", ", allowed)}{DidYouMean(written, allowed)}";

    /// <summary>
    /// Whether two words differ only in case and punctuation, as <c>minTimeout</c> and <c>min-timeout</c> do.
    /// </summary>
    public static bool IsSame(string a, string b) =>
        a.Length <= MaxNameLength && b.Length <= MaxNameLength
        && HasExactlyLetters(a, LowerCaseLetters(b));

    /// <summary>The unique word that matches, ignoring case and punctuation; null if there is none, or
    /// several.</summary>
    public static string? FindSame(string written, IReadOnlyList<string> words)
    {
        if (words.Contains(written)) return written;
        if (written.Length > MaxNameLength) return null;
        string letters = LowerCaseLetters(written);
        string[] same = [.. words.Where(word => HasExactlyLetters(word, letters))];
        return letters.Length > 0 && same is [var only] ? only : null;
    }

    /// <summary>
    /// Suggests the name that shares the most words with the user's input: <c>hotstuff-min-timeout</c> for
    /// <c>timeout</c>. Null if several tie, or fewer than half of the words are shared. Two names of two words each
    /// that share one, such as <c>start-delay</c> and <c>swap-delay</c>, name different things.
    /// </summary>
    public static string? FindBySharedWords(string written, IReadOnlyList<string> names)
    {
        if (written.Length > MaxNameLength) return null;
        string[] words = WordsOf(written);
        string[]? bestNames = names.GroupBy(name => Similarity(words, WordsOf(name)))
            .Where(equallySimilar => equallySimilar.Key >= 0.5)
            .MaxBy(equallySimilar => equallySimilar.Key)?.ToArray();
        return bestNames is [var only] ? only : null;
    }

    /// <summary>Returns " (did you mean 'x'?)", or nothing when no word is close.</summary>
    public static string DidYouMean(string written, IReadOnlyList<string> words) =>
        FindClosest(written, words) is { } best ? $" (did you mean '{best}'?)" : "";

    /// <summary>The likely intended word; null if none is close.</summary>
    internal static string? FindClosest(string written, IReadOnlyList<string> words)
    {
        string? best = null;
        int bestDistance = MaxTypos(written.Length) + 1;
        foreach (string word in words)
        {
            // Check lengths first: the edit-distance matrix of a huge word would exhaust memory.
            if (Math.Abs(word.Length - written.Length) >= bestDistance) continue;
            int distance = Distance(written.ToLowerInvariant(), word.ToLowerInvariant());
            // Allow typos by the length of the part that differs, so that a long shared part does not make words close.
            if (distance >= bestDistance || distance > MaxTypos(UnsharedLength(written, word))) continue;
            best = word;
            bestDistance = distance;
        }

        return best ?? FindBySharedWords(written, words);
    }

    private static int MaxTypos(int letters) => Math.Clamp((letters + 1) / 3, 1, 3);

    /// <summary>The total length of a name's words that another name lacks, as only those can be misspelt; its whole
    /// length if there are none.</summary>
    private static int UnsharedLength(string written, string other)
    {
        int length = written.Split('-').Except(other.Split('-')).Sum(word => word.Length);
        return length > 0 ? length : written.Length;
    }

    /// <summary>Whether a word's letters and digits, in lower case, are exactly these. It does not allocate, as each
    /// cell of a table may be looked up among all inputs.</summary>
    private static bool HasExactlyLetters(string word, string letters)
    {
        int found = 0;
        foreach (char letter in word)
        {
            if (!char.IsLetterOrDigit(letter)) continue;
            if (found == letters.Length || char.ToLowerInvariant(letter) != letters[found++]) return false;
        }

        return found == letters.Length;
    }

    private static string LowerCaseLetters(string word) => string.Concat(
        word.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));

    /// <summary>The Dice coefficient of two lists of words; 0 if both have several and share only one.</summary>
    private static double Similarity(string[] a, string[] b)
    {
        int shared = a.Intersect(b).Count();
        return shared == 1 && a.Length > 1 && b.Length > 1 ? 0 : 2.0 * shared / (a.Length + b.Length);
    }

    /// <summary>Splits a name into words at hyphens, underscores and capitals.</summary>
    private static string[] WordsOf(string name) =>
        [.. Regex.Matches(name, "[A-Z]+(?![a-z])|[A-Z]?[a-z]+|[0-9]+").Select(word => word.Value.ToLowerInvariant())];

    private static IEnumerable<string> NearestOf(string written, IReadOnlyList<string> words)
    {
        string start = written[..Math.Min(written.Length, 100)].ToLowerInvariant();
        return words.OrderBy(word => Distance(start, word.ToLowerInvariant())).Take(NearestCount);
    }

    /// <summary>The edit distance: insertions, deletions, substitutions and adjacent transpositions.</summary>
    public static int Distance(string a, string b)
    {
        int[,] distances = new int[a.Length + 1, b.Length + 1];
        for (int i = 0; i <= a.Length; i++) distances[i, 0] = i;
        for (int j = 0; j <= b.Length; j++) distances[0, j] = j;
        for (int i = 1; i <= a.Length; i++)
        {
            for (int j = 1; j <= b.Length; j++)
            {
                int replaced = distances[i - 1, j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
                int best = Math.Min(replaced, Math.Min(distances[i - 1, j], distances[i, j - 1]) + 1);
                bool swapped = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
                distances[i, j] = swapped ? Math.Min(best, distances[i - 2, j - 2] + 1) : best;
            }
        }

        return distances[a.Length, b.Length];
    }
}

/// <summary>Looks up names, ignoring differences in case and spacing.</summary>
internal sealed class NameIndex
{
    private readonly Dictionary<string, int> indexByName = [];
    private readonly string[] names;

    public NameIndex(IReadOnlyList<string> names)
    {
        this.names = [.. names];
        for (int i = 0; i < names.Count; i++) indexByName.TryAdd(names[i], i);
    }

    /// <summary>If two names differ only in case or spacing, each can be found only by its exact spelling.</summary>
    private Dictionary<string, int> IndexByKey => field ??= Enumerable.Range(0, names.Length)
        .GroupBy(index => KeyOf(names[index]))
        .ToDictionary(same => same.Key, same => same.Count() == 1 ? same.First() : -1);

    /// <summary>The index of a name, or -1.</summary>
    public int IndexOf(string written) =>
        indexByName.TryGetValue(written, out int index) || IndexByKey.TryGetValue(KeyOf(written), out index) ? index
            : -1;

    /// <summary>The normalized key of a name.</summary>
    public static string KeyOf(string name) =>
        Regex.Replace(name, @"\s+", " ").Trim().ToLowerInvariant();
}
