using FlowSim.Network;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The times that a runbook allows an execution node to restart, get its state and catch up. They are the same
/// as in an upgrade study.</summary>
internal sealed class RestartTimes
{
    /// <summary>The median downtime of a restart, which is the default of a scripted upgrade.</summary>
    public static readonly SimDuration DefaultDowntime = StudyClock.Median(new OperatorSpec().Downtime);

    private readonly SimDuration stateTimeAtStart, executionTimePerView, viewTime;

    public RestartTimes(RunbookRequest request)
    {
        ProcessingSpec processing = request.Processing;
        // A node either loads its state at each start, or only connects to a ledger service that keeps it.
        // The profile's times are taken at their 99th percentile.
        stateTimeAtStart = request.StateLoadTime ?? StudyNetwork.Percentile99(processing.ReachLedger);
        viewTime = request.ProfileLengths.ViewTime;
        executionTimePerView = StudyNetwork.ExecutionTime(request.PipelineSpec.Workload, processing, viewTime);
    }

    /// <summary>The log-normal distribution of downtimes with a given median, as YAML for <c>operators</c>.</summary>
    public static YamlMapping Distribution(SimDuration median) =>
        Yaml.Mapping(("lognormal", Yaml.Mapping(("median", median), ("sigma", 0.5))));

    /// <summary>The longest of n downtimes. The quantile 2n/(2n+1) lies a little above its mean.</summary>
    public static SimDuration LongestDowntimeOf(int restarts, SimDuration median)
    {
        ulong quantile = ulong.MaxValue - (ulong.MaxValue / (ulong)((2 * restarts) + 1));
        return new SimDuration(Distributions.OfLongDurations.Read(Distribution(median)).Value(quantile));
    }

    /// <summary>The time from a node's stop until it has its state, in 99% of restarts.</summary>
    public SimDuration TimeOffline(SimDuration medianDowntime) =>
        StudyNetwork.Percentile99(Distributions.OfLongDurations.Read(Distribution(medianDowntime))) + stateTimeAtStart;

    /// <summary>The time until it has also caught up.</summary>
    public SimDuration TimeUntilCaughtUp(SimDuration medianDowntime)
    {
        SimDuration offline = TimeOffline(medianDowntime);
        return RoleWaves.TimeUntilCaughtUp(offline, RoleWaves.ReplayTime(offline, executionTimePerView, viewTime));
    }
}
