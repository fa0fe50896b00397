using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Some work, and the seconds over which it arrived or was done.</summary>
internal readonly record struct Throughput(double Work, double Seconds)
{
    public double Rate => Work / Seconds;

    public Throughput Plus(Throughput other) => new(Work + other.Work, Seconds + other.Seconds);
}

/// <summary>A backlog that may count as an overload.</summary>
/// <param name="LargeAt">When it had gradually grown to <see cref="Backlog.LargeSeconds"/>; null for never.</param>
internal sealed record BacklogGrowth(Overload Overload, SimTime? LargeAt);

/// <summary>Finds the periods in which one stage's backlog grows while the stage works at its limit.</summary>
/// <remarks>A stage reports its progress in steps, either one per block (<see cref="AddItem"/>) or as counts of items
/// (<see cref="AddCounts"/>). The backlog's level is then a waiting time or a number of items. Only a step at the limit
/// raises the level, but any step can lower it. So a stall, in which the stage does no work, builds no backlog here. A
/// period ends when the level is back at 0, and is judged by the sums up to its peak.</remarks>
internal sealed class Backlog(LoadedStage stage, WorkUnit unit)
{
    /// <summary>A longer time without a step at the limit empties a counted backlog, as its items can expire.</summary>
    public const double IdleSeconds = 10;

    /// <summary>A smaller backlog is an overload only if its stage's load metric shows a steady trend.</summary>
    public const double LargeSeconds = 10;

    /// <summary>A smaller backlog is not recorded.</summary>
    /// <remarks>A convention. Random arrivals also queue briefly at a stage that keeps up.</remarks>
    private const double MinRecordedSeconds = 1;

    /// <summary>Fewer steps are a few slow items, and show no rate.</summary>
    private const int MinSteps = 4;

    /// <summary>A backlog that ends the run above this share of its peak has not begun to drain.</summary>
    private const double NearPeakShare = 0.95;

    private readonly List<BacklogGrowth> growths = [];

    /// <summary>Of causes that last equally long, the first in the order of <see cref="StallCause"/> is reported.
    /// </summary>
    private readonly SortedDictionary<StallCause, double> secondsByCause = [];

    /// <summary>The present period's sums so far, and as they were at its highest level.</summary>
    private Sums current, peak;

    private SimTime growthStart, lastArrival, lastDeparture;
    private SimTime? largeAt;

    /// <summary>The usual time for a block without any work.</summary>
    public double SecondsPerBlock { get; init; }

    /// <summary>The number of parallel queues that share the load evenly. Rates refer to the whole load.</summary>
    public int QueueCount { get; init; } = 1;

    /// <summary>The usual time for a unit of work. It tells a few large items from an interrupted one.</summary>
    public double SecondsPerWork { get; init; }

    public double SecondsSinceDeparture(SimTime at) => (at - lastDeparture).TotalSeconds;

    /// <summary>Adds the next block of a stage that works in order. The level is the time that blocks wait.</summary>
    /// <param name="limit">What the block waited for; null unless the stage was busy since the block before.</param>
    public void AddItem(SimTime arrived, SimTime departed, int work, StallCause? limit, WorkerTime perChunk = default)
    {
        Throughput offered = new(work, (arrived - lastArrival).TotalSeconds);
        Throughput done = new(work, SecondsSinceDeparture(departed));
        // The first block has no predecessor to measure from.
        if (lastDeparture > SimTime.Zero)
            AddStep(done.Seconds - offered.Seconds, arrived, offered, done, limit, perChunk);
        (lastArrival, lastDeparture) = (arrived, departed);
        RecordIfLarge(departed);
    }

    /// <summary>Adds what arrived and left since the last call. The level is the number of waiting items.</summary>
    /// <param name="limit">What kept more from leaving; null for nothing.</param>
    public void AddCounts(SimTime at, int arrived, int departed, StallCause? limit)
    {
        double seconds = SecondsSinceDeparture(at);
        // A queue that was idle, and not held back, begins a new period.
        if (limit is null && current.Steps > 0 && (at - current.Until).TotalSeconds > IdleSeconds)
            EndPeriod(lastsToEnd: false);
        bool wasWorking = departed > 0 && seconds < IdleSeconds;
        AddStep(arrived - departed, at, new(arrived, seconds), new(departed, seconds), wasWorking ? limit
            : null, default);
        (lastArrival, lastDeparture) = (at, at);
        RecordIfLarge(at);
    }

    /// <summary>The periods of the finished run.</summary>
    public IReadOnlyList<BacklogGrowth> End()
    {
        EndPeriod(lastsToEnd: current.Level >= NearPeakShare * peak.Level);
        return growths;
    }

    private void AddStep(double growth, SimTime at, Throughput offered, Throughput done, StallCause? limit,
        WorkerTime perChunk)
    {
        if (current.Steps == 0)
        {
            if (limit is null || growth <= 0) return;
            growthStart = lastArrival;
        }

        if (limit is { } cause)
        {
            current = new Sums(current.Level + growth, Math.Max(current.LargestGrowth, growth), current.Steps + 1, at,
                current.Offered.Plus(offered), current.Done.Plus(done), current.PerChunk.Plus(perChunk));
            secondsByCause[cause] = secondsByCause.GetValueOrDefault(cause) + done.Seconds;
        }
        else current = current with { Level = current.Level + Math.Min(0, growth) };

        if (current.Level > peak.Level) peak = current;
        if (current.Level <= 0) EndPeriod(lastsToEnd: false);
    }

    private void RecordIfLarge(SimTime at)
    {
        if (IsGradual && PeakSeconds >= LargeSeconds) largeAt ??= at;
    }

    private void EndPeriod(bool lastsToEnd)
    {
        // A few large items are an overload too, if their own work explains half of the backlog.
        bool isSpike = peak.Steps < 2 * MinSteps && 2 * peak.Done.Work * SecondsPerWork >= peak.Level;
        Overload? overload = (IsGradual || isSpike) && peak.Offered.Seconds > 0 ? OverloadUpToPeak(lastsToEnd) : null;
        if (overload?.BacklogSeconds >= MinRecordedSeconds) growths.Add(new BacklogGrowth(overload, largeAt));
        (current, peak, largeAt) = (default, default, null);
        secondsByCause.Clear();
    }

    private Overload OverloadUpToPeak(bool lastsToEnd)
    {
        (double offered, double capacity, WorkUnit reportedUnit) = SustainableRate() is { } rate
            ? (peak.Offered.Rate, rate, unit)
            : (peak.Steps / peak.Offered.Seconds, peak.Steps / peak.Done.Seconds, WorkUnit.Blocks);
        Outage during = new(growthStart, lastsToEnd ? null : peak.Until);
        return new Overload(stage, secondsByCause.MaxBy(pair => pair.Value).Key,
            during, QueueCount * offered, QueueCount * capacity, reportedUnit)
        {
            BacklogSeconds = PeakSeconds,
            PerChunk = peak.PerChunk.DividedBy(peak.Steps),
        };
    }

    /// <summary>The work per second that fits beside the fixed time of the arriving blocks; null if the blocks
    /// themselves are the load.</summary>
    private double? SustainableRate()
    {
        double blockSeconds = peak.Steps * SecondsPerBlock, workSeconds = peak.Done.Seconds - blockSeconds;
        double freeShare = 1 - blockSeconds / peak.Offered.Seconds;
        if (freeShare <= 0 || workSeconds <= 0) return null;
        // On a slow node, the little work of nearly empty blocks does not explain their time.
        if (peak.Done.Work * SecondsPerWork < Math.Min(blockSeconds, workSeconds / 2)) return null;
        return peak.Done.Work / workSeconds * freeShare;
    }

    /// <summary>Whether the backlog grew over many steps. If one step adds most of it, that was a pause and shows no
    /// rate.</summary>
    private bool IsGradual => peak.Steps >= MinSteps && 2 * peak.LargestGrowth <= peak.Level;

    private double PeakSeconds => peak.Level / (IsCounted ? peak.Done.Rate : 1);

    /// <summary>Whether the stage reports counts, so that the level is a number of items.</summary>
    private bool IsCounted => stage is not (LoadedStage.Execution or LoadedStage.Verification);

    /// <summary>The steps at the limit since the backlog was last empty.</summary>
    private readonly record struct Sums(double Level, double LargestGrowth, int Steps, SimTime Until,
        Throughput Offered, Throughput Done, WorkerTime PerChunk);
}
