using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Warns of consensus nodes that lack an epoch's random beacon key.</summary>
internal static class BeaconKeyFindings
{
    public const string Code = "missing-beacon-keys";

    public static IEnumerable<Occurrence> Detect(ScenarioResult result) =>
        result.Samples.Where(sample => sample.Runs.Any(HasKeylessNodes)).Select(Detect);

    public static RichText Say(FindingText text) => text.SentenceWithRuns("Consensus nodes had no beacon key",
        "with flow-go's default flags, they cannot restart in that epoch");

    /// <summary>A clause on the commonest reason why nodes had no key, after a comma; null if the records have only the
    /// number of nodes.</summary>
    public static string? Reason(Occurrence[] occurrences)
    {
        KeyLack[] reasons = [.. occurrences.SelectMany(occurrence => occurrence.Runs)
            .SelectMany(run => run.Health?.Keyless?.Members ?? [])
            .CountBy(node => node.Why).OrderByDescending(reason => reason.Value).Select(reason => reason.Key)];
        return reasons is [] ? null : $", {(reasons is [_] ? "" : "mainly ")}{CauseText.WhyKeyless(reasons[0])}";
    }

    private static Occurrence Detect(ScopedRuns sample)
    {
        Measurement[] affected = [.. sample.Runs.Where(HasKeylessNodes)];
        Measurement worst = affected.MaxBy(KeylessShareOf)!;
        string upTo = affected.DistinctBy(KeylessShareOf).Count() > 1 ? "up to " : "";
        RichText nodes = worst.Health?.Keyless is { } keyless
            ? Invariant($"{keyless.Nodes} of {keyless.Participants} nodes")
            : RichText.Say($"{MetricFormatter.Percent(KeylessShareOf(worst))} of the nodes");
        string[] names =
            [.. affected.SelectMany(run => run.Health?.Keyless?.Members ?? [], (_, node) => node.Name).Distinct()];
        if (names is [var only]) nodes = only;
        return new Occurrence(sample.Scope, new(affected.Length, sample.Runs.Count) { Value = KeylessShareOf(worst) })
        {
            AffectsRun = HasKeylessNodes,
            Detail = upTo + nodes,
        };
    }

    private static bool HasKeylessNodes(Measurement run) => KeylessShareOf(run) > 0;

    /// <summary>The share of consensus nodes without a key in a run's worst epoch. If that is not stored, it is the
    /// share over all the run's DKGs.</summary>
    private static double KeylessShareOf(Measurement run) => run.Lacks(NotStored.KeylessNodes)
        ? 1 - run[EpochMetrics.DkgShares.Name]!.Value
        : run.Health?.Keyless?.Share ?? 0;
}
