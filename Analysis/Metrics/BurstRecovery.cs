using FlowSim.Access;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures how long a backlog outlasts each burst: adjacent load steps above the base rate.</summary>
internal sealed class BurstRecovery(Workload workload)
{
    /// <summary>The network has recovered if it has no backlog for this long. A burst's last transactions need about
    /// half of it to raise the sealing lag.</summary>
    private static readonly SimDuration QuietPeriod = SimDuration.FromSeconds(20);

    /// <summary>A longer time without a finalized block is a stall, in which all work waits.</summary>
    private static readonly SimDuration StallThreshold = SimDuration.FromSeconds(10);

    private readonly Queue<Outage> bursts = new(BurstsOf(workload));

    /// <summary>The end of the burst from which the network has yet to recover; null for none.</summary>
    private SimTime? burstEnd;

    private SimTime lastBacklogAt, lastSampleAt;
    private double? longestSeconds;

    /// <summary>When the first burst begins; zero for none.</summary>
    public SimTime Start { get; } = BurstsOf(workload) is [var first, ..] ? first.From : SimTime.Zero;

    /// <summary>Handles the first finalization of a height.</summary>
    public void Sample(SimTime at, bool hasBacklog)
    {
        BeginBursts(at);
        if (hasBacklog || at - lastSampleAt > StallThreshold) lastBacklogAt = at;
        lastSampleAt = at;
        if (burstEnd is not { } end || at < end) return;
        bool hasRecovered = at - SimTime.Max(end, lastBacklogAt) >= QuietPeriod;
        if (hasRecovered) (longestSeconds, burstEnd) = (LongestIncludingRecoveryFrom(end), null);
    }

    /// <summary>The longest recovery in seconds; null without a burst that has an end.</summary>
    public CensoredValue? LongestRecovery(SimTime runEnd)
    {
        BeginBursts(runEnd);
        if (burstEnd is { } end && end != SimTime.Never)
            return new CensoredValue(LongestIncludingRecoveryFrom(end), CensoringKind.AtLeast);
        return longestSeconds;
    }

    /// <summary>The periods of the load steps above the base rate. If there are none, steps at the base rate count, so
    /// that a control set without extra load has a value too.</summary>
    private static IReadOnlyList<Outage> BurstsOf(Workload load)
    {
        long baseRate = load.CallsPerThousandSeconds;
        LoadStep[] steps = [.. load.Steps.Where(step => step.CallsPerThousandSeconds > baseRate)];
        if (steps is []) steps = [.. load.Steps.Where(step => step.CallsPerThousandSeconds == baseRate)];
        return Outage.Union(steps.Select(step => new Outage(step.During.From, step.During.Until)));
    }

    /// <summary>Begins the bursts up to a time. One that interrupts a recovery takes over its backlog.</summary>
    private void BeginBursts(SimTime at)
    {
        while (bursts.TryPeek(out Outage next) && next.From < at)
        {
            if (burstEnd is { } end) longestSeconds = LongestIncludingRecoveryFrom(end);
            burstEnd = bursts.Dequeue().Until;
        }
    }

    private double LongestIncludingRecoveryFrom(SimTime end) =>
        Math.Max(longestSeconds ?? 0, (lastBacklogAt - end).TotalSeconds);
}
