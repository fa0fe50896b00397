using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Warns of consensus nodes that a successful DKG left without a random beacon key.</summary>
internal static class BeaconKeyFindings
{
    public const string Code = "missing-beacon-keys";

    public static IEnumerable<Occurrence> Of(ScenarioResult result) =>
        result.Samples.Where(sample => sample.Runs.Any(IsIn)).Select(Of);

    public static Prose Say(FindingText text) => text.InRuns("Consensus nodes had no beacon key after a DKG",
        "with flow-go's default flags, they cannot restart in the epoch that follows");

    private static Occurrence Of(ScopedRuns sample)
    {
        Measurement[] affected = [.. sample.Runs.Where(IsIn)];
        Measurement worst = affected.MaxBy(ShareOf)!;
        string upTo = affected.DistinctBy(ShareOf).Count() > 1 ? "up to " : "";
        Prose nodes = worst.Health?.Keyless is { } keyless
            ? Invariant($"{keyless.Nodes} of {keyless.Participants} nodes")
            : Prose.Say($"{MetricFormatter.Percent(ShareOf(worst))} of the nodes");
        return new Occurrence(sample.Scope, new(affected.Length, sample.Runs.Count) { Value = ShareOf(worst) })
        {
            IsIn = IsIn,
            Detail = upTo + nodes,
        };
    }

    private static bool IsIn(Measurement run) => ShareOf(run) > 0;

    /// <summary>The share in a run's worst DKG. If that is not stored, it is that of all its DKGs together.</summary>
    private static double ShareOf(Measurement run) => run.Lacks(NotStored.KeylessNodes)
        ? 1 - run[EpochMetrics.DkgShares.Name]!.Value
        : run.Health?.Keyless?.Share ?? 0;
}
