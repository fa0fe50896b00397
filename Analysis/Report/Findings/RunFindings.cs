using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>The findings that a single run shows without its scenario.</summary>
public static class RunFindings
{
    /// <summary>The finding code for an outage that ended.</summary>
    public const string Outage = "outage";

    /// <summary>The finding code for seals without the required approvals.</summary>
    public const string UnapprovedSeals = "unapproved-seals";

    public static IReadOnlyList<ResultFinding> Of(Measurement run) => ResultText.FindingsOf(
        ResultText.Frame([run.Key.Set]) with { Samples = [.. ScopedRuns.Of([run], condition: null)] });

    internal static int UnapprovedSealsOf(Measurement run) =>
        (int)(run[PipelineMetrics.UnverifiedSeals.Name] ?? run[PipelineMetrics.EmergencySeals.Name] ?? 0);

    /// <summary>
    /// The lengths in seconds of a run's longest finalization and sealing outages that ended. <c>Open</c> is the length
    /// of a finalization stall that outlasted the run but is not a halt, for example during a fault's grace period.
    /// </summary>
    internal static (double? Finalization, double? Sealing, double? Open) OutagesOf(Measurement run)
    {
        // An outage that operators had to repair is already reported as a halt.
        if (RecoveryMetrics.HasRecovered(run)) return default;
        (double finalization, double sealing) = run.Outages is { } stalls
            ? (stalls.Finalization.TotalSeconds, stalls.Sealing.TotalSeconds)
            : run.Disruptions is null ? OfOlderRecord(run) : (0, 0);
        double open = run.Halted is null && run.Find(FinalizedChain.LongestGap.Name) is { Bound: Bound.AtLeast } gap
            && gap.Value > finalization + 1 ? gap.Value : 0;
        return (AsOutage(finalization), AsOutage(sealing), AsOutage(open));
    }

    private static double? AsOutage(double seconds) => seconds < EndedOutages.Shortest.TotalSeconds ? null : seconds;

    /// <summary>
    /// The longest finalization and sealing stalls in a run stored before version 0.4.0. Without an upgrade, such a
    /// record has only the longest finalization gap. Sealing stalls whenever finalization does, so a sealing stall
    /// counts only if it exceeds the finalization outage by the minimum outage length.
    /// </summary>
    private static (double, double) OfOlderRecord(Measurement run)
    {
        if (run.Upgrade is null)
            return (run.Find(FinalizedChain.LongestGap.Name) is { Bound: Bound.None } gap ? gap.Value : 0, 0);
        (double finalization, double sealing) = (Longest("finality"), Longest("sealing"));
        return (finalization, AsOutage(sealing - (AsOutage(finalization) ?? 0)) is null ? 0 : sealing);

        double Longest(string layer) => run.Upgrade.Layers
            .Where(one => one.Name.Equals(layer, StringComparison.Ordinal)).SelectMany(one => one.Standstills)
            .Max(stall => (stall.Until - stall.From)?.TotalSeconds) ?? 0;
    }
}
