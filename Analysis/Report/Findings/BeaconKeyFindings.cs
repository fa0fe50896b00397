using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words the finding on consensus nodes that lack an epoch's random beacon key.</summary>
internal static class BeaconKeyFindings
{
    public const string Code = "missing-beacon-keys";

    public static RichText Say(FindingText text) => text.SentenceWithRuns("Consensus nodes had no beacon key",
        "with flow-go's default flags, they cannot restart in that epoch");

    /// <summary>A clause on the commonest reason why nodes had no key, after a comma; null if the records have only the
    /// number of nodes.</summary>
    public static string? Reason(Occurrence[] occurrences)
    {
        KeyLack[] reasons = [.. occurrences.SelectMany(occurrence => occurrence.Runs)
            .SelectMany(run => run.Keyless?.Members ?? [])
            .CountBy(node => node.Why).OrderByDescending(reason => reason.Value).Select(reason => reason.Key)];
        return reasons is [] ? null : $", {(reasons is [_] ? "" : "mainly ")}{CauseText.WhyKeyless(reasons[0])}";
    }

    public static Occurrence Describe(Finding found)
    {
        AffectedRun worst = found.Runs.MaxBy(run => run.Size?.Value)!;
        string upTo = found.Runs.DistinctBy(run => run.Size).Count() > 1 ? "up to " : "";
        RichText nodes = worst.Keyless is { } keyless
            ? Invariant($"{keyless.Nodes} of {keyless.Participants} nodes")
            : RichText.Say($"{MetricFormatter.Percent(found.Evidence.Value!.Value)} of the nodes");
        string[] names =
            [.. found.Runs.SelectMany(run => run.Keyless?.Members ?? [], (_, node) => node.Name).Distinct()];
        return new(found) { Detail = upTo + (names is [var only] ? only : nodes) };
    }
}
