using System.Text;

namespace FlowSim.Scenarios;

/// <summary>A key that is not allowed at its position, though it may be valid elsewhere.</summary>
/// <param name="Problem">The problem, without its position or the list of allowed keys.</param>
/// <param name="SimilarKey">An allowed key that ends with this one; null if there is none.</param>
internal sealed record UnknownKey(string Key, string Problem, string? SimilarKey)
{
    /// <summary>Whether no allowed key resembles this one.</summary>
    internal bool HasNoSimilarKey { get; init; }
}

/// <summary>An error in a user's input file: one line with the position, the problem and what is allowed.</summary>
/// <remarks>Messages quote file content, so line breaks and escape codes are removed and long text is truncated.
/// </remarks>
public sealed class ScenarioException(string message) : Exception(OneLine(message))
{
    /// <summary>Leaves room for the keys of the largest section, and a suggestion after them.</summary>
    private const int MaxLength = 1500;

    internal ScenarioException((string File, int Line, int Column) at, string problem)
        : this(FormattableString.Invariant($"{at.File}:{at.Line}:{at.Column}: {problem}")) =>
        (At, Problem) = (at, OneLine(problem));

    /// <summary>The unknown key; null for other errors.</summary>
    internal UnknownKey? Unknown { get; init; }

    /// <summary>The error's position; null if it is not in a file.</summary>
    internal (string File, int Line, int Column)? At { get; }

    /// <summary>The message without the position.</summary>
    internal string Problem { get => field ?? Message; private init; }

    /// <summary>The problem, worded for a reader who does not see the file, as in <c>watch</c>; null if the usual
    /// wording refers to no line.</summary>
    internal string? ProblemWithoutLineNumbers { get; init; }

    /// <summary>For a misspelt key, the key that was probably intended, if the value is valid for it.</summary>
    internal string? IntendedKey { get; init; }

    /// <summary>The required key that is missing.</summary>
    internal string? MissingKey { get; init; }

    /// <summary>The name of the plan validation rule that raised this error; null if none did.</summary>
    internal string? Rule { get; set; }

    /// <summary>Finds all errors in the same file; null if this error is not about a scenario file.</summary>
    /// <remarks>Evaluated lazily, because searches and shrinking load many files that they expect to be rejected.
    /// </remarks>
    internal Func<IReadOnlyList<string>>? FindAllErrors { get; set; }

    /// <summary>
    /// This error and all other independent errors in the scenario file, one per line, in file order.
    /// </summary>
    internal string Report() => string.Join('\n', FindAllErrors?.Invoke() ?? [Message]);

    /// <summary>A copy with a different <see cref="Problem"/>.</summary>
    internal ScenarioException Reworded(string problem) => At is { } at
        ? new(at, problem) { Rule = Rule, ProblemWithoutLineNumbers = ProblemWithoutLineNumbers }
        : new(problem) { Rule = Rule };

    /// <summary>Whether a character affects display: a control character, line break or bidirectional mark.</summary>
    internal static bool AffectsDisplay(char character) => char.IsControl(character)
        || character is '\u061C' or '\u200E' or '\u200F'
        or (>= '\u2028' and <= '\u202E') or (>= '\u2066' and <= '\u2069');

    /// <summary>Sanitizes and truncates text for one terminal line.</summary>
    internal static string OneLine(string text)
    {
        StringBuilder line = new();
        foreach (char character in text)
        {
            if (line.Length == MaxLength) return $"{line} …";
            line.Append(AffectsDisplay(character) ? ' ' : character);
        }

        return line.ToString();
    }
}
