using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>
/// The outages and recoveries of one arm of an upgrade study. Seconds are real time, even under time compression.
/// </summary>
/// <param name="RunsWithOutage">Runs with an outage that needed a recovery.</param>
/// <param name="MeanOutageSeconds">The mean of `outage-time` in those runs; null without any.</param>
/// <param name="MeanDowntimeSeconds">The mean of `sealing-lost` in all runs.</param>
/// <param name="Censoring">Whether the means are lower bounds, because a run ended during an outage.</param>
/// <param name="RepairedNodes">Execution nodes that were rolled back, over all runs.</param>
/// <param name="RunsSporked">Runs in which repairs failed and the network sporked.</param>
/// <param name="RunsCalledOff">Runs in which the upgrade was called off.</param>
public sealed record RecoveryResult(int RunsWithOutage, double? MeanOutageSeconds, double MeanDowntimeSeconds,
    CensoringKind Censoring, int RepairedNodes, int RunsSporked, int RunsCalledOff)
{
    internal static RecoveryResult? Of(ArmRecovery? arm) => arm is null ? null
        : new(arm.Outages.Count, arm.MeanOutage?.Value, arm.MeanDowntime.Value, arm.MeanDowntime.Censoring,
            arm.RepairedNodes, arm.Sporks, arm.CalledOff);
}
