using System.Text.RegularExpressions;

namespace FlowSim.Tests.Released;

/// <summary>How today's output differs from that of 0.13.0. The changelog has an upgrade step for each entry.
/// </summary>
internal static class AnnouncedChanges
{
    /// <summary>Each matches a file or command, a colon and the change, as a failing test prints them.</summary>
    private static readonly string[] Patterns =
    [
        // An arm's drawback names every mechanism that flow-go lacks, also in scripts.
        @"\.json: \S*\.drawback: ""\S+[^""]* is not implemented in flow-go",
    ];

    public static bool Has(string change) =>
        Patterns.Any(pattern => Regex.IsMatch(change, pattern, RegexOptions.NonBacktracking));
}
