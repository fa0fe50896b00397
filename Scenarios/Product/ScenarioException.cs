using System.Text;
using System.Text.RegularExpressions;

namespace FlowSim.Scenarios;

/// <summary>A key that is unknown where it stands, though it may belong elsewhere.</summary>
/// <param name="Key">As written.</param>
/// <param name="Said">What says so, without what is allowed there.</param>
/// <param name="Near">A key that is allowed there and ends with it; null for none.</param>
public sealed record UnknownKey(string Key, string Said, string? Near)
{
    /// <summary>Whether no key that is allowed there resembles it.</summary>
    internal bool IsForeign { get; init; }
}

/// <summary>A user's mistake in an input file: one line that says where, what, and what is allowed.</summary>
/// <remarks>Messages quote what a file holds, so line breaks, escape codes and endless words are cut here.</remarks>
public sealed class ScenarioException(string message) : Exception(OneLine(message))
{
    private const int Longest = 1000;

    /// <summary>The key that is unknown where it stands; null if that is not the mistake.</summary>
    public UnknownKey? Unknown { get; init; }

    /// <summary>Where the mistake is; null if it is in no file.</summary>
    public (string File, int Line, int Column)? At { get; init; }

    /// <summary>The message without its place.</summary>
    internal string Problem => At is null ? Message : Regex.Replace(Message, @"^.*?:\d+:\d+: ", "");

    /// <summary>The key that a misspelt one stands for, if its value fits there.</summary>
    internal string? Meant { get; init; }

    /// <summary>The required key whose absence is the mistake.</summary>
    internal string? Lacking { get; init; }

    /// <summary>The plan rule that found it; null if none did.</summary>
    internal string? Rule { get; set; }

    /// <summary>Finds all errors of its file; null if it is not about a scenario file.</summary>
    /// <remarks>Only on demand: searches and shrinking load many files that they expect to be refused.</remarks>
    internal Func<IReadOnlyList<string>>? FindAll { get; set; }

    /// <summary>What to show a user: a line for this error and for each other independent one in the same scenario
    /// file, in the order of the file.</summary>
    public string Report() => string.Join('\n', FindAll?.Invoke() ?? [Message]);

    /// <summary>The same mistake in other words.</summary>
    internal ScenarioException Reworded(string text) => new(text) { At = At, Rule = Rule };

    /// <summary>Whether a character does something where it is shown: controls, line breaks, marks of direction.
    /// </summary>
    public static bool ActsOnReader(char letter) => char.IsControl(letter) || letter is '\u061C' or '\u200E' or '\u200F'
        or (>= '\u2028' and <= '\u202E') or (>= '\u2066' and <= '\u2069');

    /// <summary>A text made fit for one line of a terminal.</summary>
    public static string OneLine(string text)
    {
        StringBuilder line = new();
        foreach (char letter in text)
        {
            if (line.Length == Longest) return $"{line} …";
            line.Append(ActsOnReader(letter) ? ' ' : letter);
        }

        return line.ToString();
    }
}
