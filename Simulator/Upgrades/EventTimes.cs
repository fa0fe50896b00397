namespace FlowSim.Upgrades;

/// <summary>When random crashes, outages or restores are due: a Poisson process per node.</summary>
/// <remarks>Each interval is keyed by seed, node and event count, so it is independent of what happens in the
/// run.</remarks>
internal sealed class EventTimes
{
    private readonly ulong purpose;
    private readonly Quantiles gap;

    private EventTimes(string purpose, SimDuration mean) =>
        (this.purpose, gap) = (Mix64.OfText(purpose), Quantiles.Exponential(mean.Nanoseconds));

    public static EventTimes OfCrashes(SimDuration mean) => new("accident of a process", mean);

    public static EventTimes OfOutages(SimDuration mean) => new("outage of a node", mean);

    public static EventTimes OfRestores(SimDuration mean) => new("time between restores", mean);

    /// <summary>When a node's next event is due.</summary>
    /// <param name="last">When its previous event ended, or the start of the run.</param>
    public SimTime Next(KeyedRandom random, ulong node, SimTime last, ulong count) =>
        After(last, DrawsUnder(random).Draw(node, count));

    /// <summary>A seed's random stream, which is keyed by node and count.</summary>
    public KeyedRandom.Purpose DrawsUnder(KeyedRandom random) => random.For(purpose);

    /// <summary>The time of the next event, given the uniform random number that selects the gap.</summary>
    public SimTime After(SimTime last, ulong draw) => last + new SimDuration(long.Max(1, gap.Value(draw)));
}
