using System.Text.RegularExpressions;

namespace FlowSim.Tests.Released;

/// <summary>How the output of the commands of 0.12.0 differs today. The changelog has an upgrade step for each entry.
/// </summary>
/// <remarks><see cref="Kept"/> itself allows for the order of columns, and for the single column <c>censored</c>.
/// </remarks>
internal static class AnnouncedChanges
{
    /// <summary>Each matches a file or command, a colon and the change.</summary>
    private static readonly string[] Patterns =
    [
    ];

    public static bool Has(string change) =>
        Patterns.Any(pattern => Regex.IsMatch(change, pattern, RegexOptions.NonBacktracking));
}
