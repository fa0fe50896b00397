using FlowSim.Analysis.Comparison;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Estimates what a sealing outage adds to a run that continues until operators have repaired it.</summary>
internal static class OutageCost
{
    private const double BytesWithoutOutage = 200e6;

    /// <summary>The bytes that observers and shared data keep for each unsealed block.</summary>
    private const double SharedBytesPerBlock = 3_500;

    /// <summary>The memory that the garbage collector needs, as a multiple of the live data.</summary>
    private const double Headroom = 2;

    /// <summary>The views of an outage of mean length; 0 without a runbook.</summary>
    public static double ExtraViews(PlannedRun run) => run.Spec.Upgrade is { Runbook: { } runbook } upgrade
        ? ViewsIn(run, OutageLength.Planned(runbook, upgrade.Operators))
        : 0;

    /// <summary>The peak memory, if a diagnosis takes its 99th percentile and any bug needs its fix.</summary>
    public static double PeakBytes(PlannedRun run)
    {
        if (run.Spec.Upgrade?.Runbook is not { } runbook) return BytesWithoutOutage;
        bool hasBugToFix = (runbook.Fix ?? runbook.PreviousFix) is not null;
        SimDuration p99Diagnosis = new(runbook.Alert.Diagnosis.Body[Quantiles.Bins * 99 / 100]);
        SimDuration outage = runbook.Alert.For + (hasBugToFix ? runbook.FixAfter : SimDuration.Zero) + p99Diagnosis;
        return BytesWithoutOutage + Headroom * ViewsIn(run, outage.TotalSeconds)
            * (SharedBytesPerBlock + run.Spec.Nodes.Sum(node => BytesPerBlock(node.Role)));
    }

    private static double ViewsIn(PlannedRun run, double seconds) =>
        Math.Min(seconds, Runbook.LongestExtension.TotalSeconds) / run.Set.Epoch.TargetView.TotalSeconds;

    /// <summary>What a node keeps for each unsealed block, from a heap profile at mainnet's load.</summary>
    private static double BytesPerBlock(Role role) => role switch
    {
        Role.Consensus => 800,
        Role.Execution => 400,
        Role.Verification => 200,
        _ => 0,
    };
}
