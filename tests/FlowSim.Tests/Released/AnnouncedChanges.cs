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

        // Execution stalls while too few nodes execute to seal, collection only while transactions wait, and a planned
        // pause is given however short it is.
        @"\.json: \S*\.stalls\[\d+\]\.(startSeconds|seconds|cause): ",
        @"\.json: \S*\.stalls\[\d+\], \d+,collection #\d+, is missing",
        @"^studies/late/result\.json: \S*\.symptoms\[1\]\.size: 130\.2",
        @"^scripts/spork/result\.json: \S*\.symptoms\[1\]\.size: 120\.19",
        @"\.json: \S*\.plannedPauseSeconds: [\d.]+ instead of $",

        // A runbook has no page of evidence, and the runs of its plan are exported by 'run'.
        @"^nodes-rolling(\.(csv|html)|/brief-evidence\.(html|md)): the file is missing$",
    ];

    public static bool Has(string change) =>
        Patterns.Any(pattern => Regex.IsMatch(change, pattern, RegexOptions.NonBacktracking));
}
