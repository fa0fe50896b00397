namespace FlowSim.Upgrades;

/// <summary>When random crashes, outages or restores are due: a Poisson process per node.</summary>
/// <remarks>Each interval is keyed by seed, node and event count, so it is independent of what happens in the
/// run.</remarks>
internal sealed class EventTimes
{
    private readonly ulong purpose;
    private readonly Quantiles gapNanoseconds;

    private EventTimes(string purpose, SimDuration mean) =>
        (this.purpose, gapNanoseconds) = (Mix64.OfText(purpose), Quantiles.Exponential(mean.Nanoseconds));

    public static EventTimes OfCrashes(SimDuration mean) => new("accident of a process", mean);

    public static EventTimes OfOutages(SimDuration mean) => new("outage of a node", mean);

    public static EventTimes OfRestores(SimDuration mean) => new("time between restores", mean);

    /// <summary>When a node's next event is due.</summary>
    /// <param name="previousEnd">When its previous event ended, or the start of the run.</param>
    public SimTime Next(KeyedRandom random, ulong nodeKey, SimTime previousEnd, ulong earlierEvents) =>
        After(previousEnd, StreamOf(random).Draw(nodeKey, earlierEvents));

    /// <summary>A seed's random stream, which is keyed by node and count.</summary>
    public KeyedRandom.Purpose StreamOf(KeyedRandom random) => random.For(purpose);

    /// <summary>The time of the next event, given the uniform random number that selects the gap.</summary>
    public SimTime After(SimTime previousEnd, ulong draw) =>
        previousEnd + new SimDuration(long.Max(1, gapNanoseconds.Value(draw)));
}
