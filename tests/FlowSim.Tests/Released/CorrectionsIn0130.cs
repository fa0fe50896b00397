using System.Text.RegularExpressions;

namespace FlowSim.Tests.Released;

/// <summary>What 0.13.0 corrected in the reports on the stored runs of earlier releases.</summary>
internal static class CorrectionsIn0130
{
    /// <summary>The columns that follow from the single family of p-values, and the mark of verifiers that stop, which
    /// <see cref="FilesOf0120Tests"/> checks.</summary>
    public static readonly string[] Columns = ["p-holm", "seeds-needed", "in-flow-go"];

    /// <summary>Each matches a scenario's <c>result.json</c>, a colon and the change.</summary>
    private static readonly string[] Patterns =
    [
        // One family of p-values.
        @"result\.json: \S*\.(adjustedP|seedsNeeded): ",

        // A sweep of the environment ranks no level.
        @"^studies/environment/result\.json: "
            + @"\S*\.(decision|contrasts|drawbacks|versusBaseline\.(verdict|isHigherBetter|direction))\b",

        // A file of format 1 is judged like one of format 2, so its halt fails and hides the latency that it expects.
        @"^first/halted/result\.json: \S*\.(status|exitCode|missed|bounds\[0\]\.(verdict|cause|censoring)): ",

        // The warning whole-run is gone.
        @"result\.json: \S*\.bounds\[\d\]\.warnings: \[\] instead of \[\{""cause"":""whole-run""",

        // Verifiers that stop are marked as not in flow-go, which replaces the warning verifiers-stop.
        @"result\.json: \S*\.(isInFlowGo|inFlowGo): false instead of true",
        @"result\.json: \S*\.findings\[\d+\], [\w,+.%-]*verifiers-stop #\d+, is missing",

        // The caveats no-reference and loading-counts-as-back are gone.
        @"^scripts/reference/result\.json: \S*\.findings\[\d+\], plan-caveat #1, is missing",
        @"^scripts/wait-for/result\.json: \S*\.findings\[\d+\], plan-caveat #[12], is missing",
    ];

    public static bool Has(string change) =>
        Patterns.Any(pattern => Regex.IsMatch(change, pattern, RegexOptions.NonBacktracking));

    /// <summary>A table's text without the qualifier that verifiers that stop have gained.</summary>
    public static string WithoutMarks(string text) =>
        text.Replace(" not-in-flow-go", "").Replace("not-in-flow-go ", "").Replace("not-in-flow-go", "");
}
