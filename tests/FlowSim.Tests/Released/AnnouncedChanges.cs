using System.Text.RegularExpressions;

namespace FlowSim.Tests.Released;

/// <summary>How today's output differs from that of 0.12.0. The changelog has an upgrade step for each entry.
/// </summary>
/// <remarks>The comparisons themselves allow for the order of columns and rows, the single column <c>censored</c>, and
/// the marks of what is not in flow-go.</remarks>
internal static class AnnouncedChanges
{
    /// <summary>The columns that follow from the adjustment of p-values, which now has one family.</summary>
    public static readonly string[] AdjustedColumns = ["p-holm", "seeds-needed"];

    private const string EnvironmentSweep = @"^studies/environment/result\.json: ";

    /// <summary>Each matches a file or command, a colon and the change.</summary>
    private static readonly string[] Patterns =
    [
        // One family of p-values.
        $@"\.csv: row \S+ #\d+, ({string.Join('|', AdjustedColumns)}): ",
        @"result\.json: \S*\.(adjustedP|seedsNeeded): ",

        // A sweep of the environment ranks no level.
        EnvironmentSweep + "the verdict favours other sets",
        EnvironmentSweep + @"\S*\.(decision|contrasts|drawbacks|versusBaseline\.(verdict|isHigherBetter|direction))\b",

        // A file of format 1 gets the usual CSV files, and plots only with --figures.
        @"^first/\w+/(runs|compare)\.csv: the column ",
        @"^first/\w+/views\.csv: row \S+ #1, leader: ",
        @"^first/\w+/[\w-]+\.(png|svg): the file is missing",

        // It is judged like a file of format 2, so its halt fails and hides the latency that it expects.
        @"^run first\.yaml: exit code 1 instead of 0 ",
        @"^first/halted/result\.json: \S*\.(status|exitCode|missed|bounds\[0\]\.(verdict|cause|censoring)): ",

        // The period worst can be censored too, and decides a plain bound in a disturbed run.
        @"all-runs\.csv: row \S+ #1, censored: '[^']*:worst",
        @"^(first/halted/result|nightly/losses/result|nightly/check)\.json: \S*\.bounds\[\d\]\.(value|message): ",
        @"result\.json: \S*\.bounds\[\d\]\.warnings: \[\] instead of \[\{""cause"":""whole-run""",

        // tx-lost includes refusals, and failed scripts are a symptom.
        @"^nightly\S*\.(csv|json): .*tx-lost",
        @"^nightly/losses/result\.json: \S*\.estimates\[5\]\.",
        @"^nightly\S*\.csv: row losses,\S*outage,2\S* #1, (value|symptoms[^:]*): '3' instead of '2'",

        // The share of unsealed transactions includes those of the warm-up.
        @"^nightly/losses/result\.json: \S*\.(findings\[1\]\.evidence\.value|symptoms\[1\]\.size): 0\.356",
        @"^nightly/check\.json: \.newSeeds\[1\]\.finding: .* 35% of transactions",

        // Verifiers that stop are marked as not in flow-go, which replaces the warning verifiers-stop.
        @"result\.json: \S*\.(isInFlowGo|inFlowGo): false instead of true",
        @"result\.json: \S*\.drawback: ""Drawback of like-execution",
        @"result\.json: \S*\.findings\[\d+\], [\w,+.%-]*verifiers-stop #\d+, is missing",

        // The caveats no-reference and loading-counts-as-back are gone.
        @"^scripts/reference/result\.json: \S*\.findings\[\d+\], plan-caveat #1, is missing",
        @"^scripts/wait-for/result\.json: \S*\.findings\[\d+\], plan-caveat #[12], is missing",
    ];

    public static bool Has(string change) =>
        Patterns.Any(pattern => Regex.IsMatch(change, pattern, RegexOptions.NonBacktracking));
}
