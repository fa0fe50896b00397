using System.Text.RegularExpressions;
using FlowSim.Scenarios.Regression;

namespace FlowSim.Scenarios;

/// <summary>
/// Translates the plan text in older regression baselines to the current wording, so that it is not reported as a
/// scenario edit.
/// </summary>
internal static class StoredPlanText
{
    /// <summary>Regular expressions for the older wordings, with their replacements.</summary>
    private static readonly (string Older, string Current)[] Wordings =
    [
        (@"^(.*): tau0 ", "$1: target view time "),
        (@"^liar: ", "Byzantine: "),
        (@"^(pipeline: \S+) call", "$1 request"),
        (@"^(pipeline: .* 1 cluster)s\b", "$1"),
        (@"^protocol: views (\d+) of staking, (\d+) per phase of keys$",
            "protocol: staking phase $1 views, DKG phases $2 views each"),
        (@"^protocol: staking phase 1 views", "protocol: staking phase 1 view"),
        (@"^fallback: (\d+) views before the end, by ", "EFM: safety threshold $1 views, extensions of "),
        (@"; how long operators take is an assumption$", "; operator response times are assumptions"),
        (@"^operators: assumptions throughout; .*",
            "operators: all response times are assumptions; no measurements are published"),
        (@"^(upgrade: .*) acts beside$", "$1 operator actions under 'mistakes'"),
        (@"(?<=^upgrade: .*\b1 (?:rollout|operator action))s\b", ""),
        (@"(?<=^recovery: .*)a node's failure", "a node failure"),
        (@"(?<=^recovery: .*)final block", "finalized block"),
    ];

    /// <summary>A current run's plan, without the line on emergency sealing if the baseline has the first format, which
    /// lacks it.</summary>
    public static IReadOnlyList<string> Comparable(BaselineRun current, BaselineRun baseline) => !baseline.IsDigestOld
        ? current.PlanLines
        : [.. current.PlanLines.Where(line => !line.StartsWith("emergency sealing: ", StringComparison.Ordinal))];

    /// <summary>A stored line in the current wording.</summary>
    public static string InCurrentWording(string line) =>
        Wordings.Aggregate(line, (text, wording) => Regex.Replace(text, wording.Older, wording.Current));
}
