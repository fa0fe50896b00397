using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>The findings that a single run shows without its scenario.</summary>
public static class RunFindings
{
    /// <summary>The code of an outage that ended.</summary>
    public const string Outage = "outage";

    /// <summary>The code of seals without the required approvals.</summary>
    public const string UnapprovedSeals = "unapproved-seals";

    /// <summary>Those findings of a run.</summary>
    public static IReadOnlyList<ResultFinding> Of(Measurement run) => ResultText.FindingsOf(
        ResultText.Frame([run.Key.Set]) with { Samples = [.. ScopedRuns.Of([run], condition: null)] });

    internal static int UnapprovedSealsOf(Measurement run) => (int)(run[PipelineMetrics.EmergencySeals.Name] ?? 0);

    /// <summary>The lengths in seconds of a run's longest outages that ended. Sealing stalls whenever finalization
    /// does, so its outage counts only if it is longer by the length of an outage.</summary>
    internal static (double? Finalization, double? Sealing) OutagesOf(Measurement run)
    {
        double shortest = EndedOutages.Shortest.TotalSeconds;
        (double finalization, double sealing) = run.Outages is { } stalls
            ? (stalls.Finalization.TotalSeconds, stalls.Sealing.TotalSeconds)
            : OfOlderRecord(run);
        return finalization < shortest ? (null, sealing < shortest ? null : sealing)
            : (finalization, sealing < finalization + shortest ? null : sealing);
    }

    /// <summary>Records before 0.4.0 have their stalls only with an upgrade, and otherwise one metric.</summary>
    private static (double, double) OfOlderRecord(Measurement run)
    {
        return run.Upgrade is not null ? (Longest("finality"), Longest("sealing"))
            : (run.Find(FinalizedChain.LongestGap.Name) is { Bound: Bound.None } gap ? gap.Value : 0, 0);

        double Longest(string layer) => run.Upgrade.Layers
            .Where(one => one.Name.Equals(layer, StringComparison.Ordinal)).SelectMany(one => one.Standstills)
            .Max(stall => (stall.Until - stall.From)?.TotalSeconds) ?? 0;
    }
}
