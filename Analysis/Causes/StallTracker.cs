using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Causes;

/// <summary>Samples the obstacle while a chain or sealing stalls, and attributes each stall to one.</summary>
/// <remarks>
/// A stall can meet several obstacles in turn: a planned stop, a refused chunk, and the restarts of its repair. A stall
/// that ended is attributed to the one that lasted longest. One that outlasts the run is attributed to the last.
/// </remarks>
/// <param name="examine">Finds the obstacle at a time; null while another stall accounts for this one.</param>
internal sealed class StallTracker(Progression of, Func<SimTime, Obstacle?> examine, List<Disruption> found)
{
    /// <summary>The interval between samples is the stall's age divided by this, and at least a second.</summary>
    private const int Resolution = 20;

    /// <summary>How long a stall lasts before its first sample. A healthy run is never examined.</summary>
    public static readonly SimDuration Onset = SimDuration.FromSeconds(5);

    /// <summary>How long the network may take to resume after an obstacle is gone.</summary>
    private static readonly SimDuration Aftermath = SimDuration.FromSeconds(30);

    private readonly List<(Obstacle Obstacle, SimTime At, SimDuration For)> samples = [];
    private SimTime sampledAt;
    private View view;

    /// <summary>The time of the last progress.</summary>
    public SimTime Since { get; private set; }

    /// <summary>The time of the next sample.</summary>
    public SimTime Due { get; private set; } = SimTime.Zero + Onset;

    /// <inheritdoc cref="Disruption.WasDiagnosed"/>
    public bool WasDiagnosed { get; set; }

    public void Advance(SimTime at, View newest)
    {
        if (samples.Count > 0 && Total(samples) + (at - sampledAt) > Layer.Tolerance) Add(at, Longest());
        samples.Clear();
        (Since, sampledAt, Due, view, WasDiagnosed) = (at, at, at + Onset, newest, false);
    }

    public void Sample(SimTime at)
    {
        if (examine(at) is { } obstacle) samples.Add((obstacle, at, at - sampledAt));
        (sampledAt, Due) = (at, at + SimDuration.Max(SimDuration.FromSeconds(1), (at - Since).Times(1, Resolution)));
    }

    /// <summary>Records the stall at the end of the run, if there is one.</summary>
    /// <param name="isHalted">Whether the run counts as halted, however short the stall is.</param>
    public void End(SimTime at, bool isHalted)
    {
        if (!isHalted && at - Since <= Layer.Tolerance) return;
        Sample(at);
        if (samples.Count == 0 || (!isHalted && Total(samples) <= Layer.Tolerance)) return;
        int last = samples.FindLastIndex(one => !one.Obstacle.Cause.Has(CauseTrait.Vague));
        // A fork at a later block stops finalization, but is not what has long kept this block from its seal.
        int before = samples.FindLastIndex(one => one.Obstacle.Cause is not StallCause.ExecutionFork);
        if (before >= 0 && before < last && samples[before].Obstacle is var earlier
            && earlier.Cause.Has(CauseTrait.BlocksSeal) && earlier.Height < samples[last].Obstacle.Height
            && samples[before].At - Since >= EndedOutages.Shortest)
        {
            Add(null, earlier.Cause);
            return;
        }

        Add(null, last >= 0 && Total(samples.Skip(last + 1)) <= Aftermath
            ? samples[last].Obstacle.Cause
            : Longest(last + 1));
    }

    private static SimDuration Total(IEnumerable<(Obstacle Obstacle, SimTime At, SimDuration For)> some) =>
        new(some.Sum(one => one.For.Nanoseconds));

    private static IEnumerable<string> NamesIn(Obstacle obstacle) => obstacle.Nodes.Select(node => node.Name);

    /// <summary>The cause that lasted longest. The aftermath of an obstacle does not count against it, and neither does
    /// a drain's planned stop against its unplanned wait.</summary>
    private StallCause Longest(int from = 0)
    {
        var causes = samples.Skip(from).ToLookup(one => one.Obstacle.Cause);
        StallCause longest = causes
            .MaxBy(same => (same.Key is not StallCause.NotIdentified || Total(same) > Aftermath, Total(same)))!.Key;
        return longest is StallCause.TooFewExecutionNodes && Total(causes[StallCause.LateVerifiers]) > Layer.Tolerance
            ? StallCause.LateVerifiers
            : longest;
    }

    private void Add(SimTime? until, StallCause cause)
    {
        // A run's first seal needs the whole pipeline to fill.
        if (of is Progression.Sealing && Since == SimTime.Zero && cause is StallCause.NotIdentified
            && sampledAt - Since < Aftermath) return;
        var own = samples.FindAll(one => one.Obstacle.Cause == cause);
        SimDuration held = Total(own);
        // Skip the beginning if the nodes that began the stall are not those that sustained it.
        var usual = own.GroupBy(one => string.Join(' ', NamesIn(one.Obstacle))).MaxBy(Total)!;
        if (!cause.Has(CauseTrait.Accumulates)
            && NamesIn(own[0].Obstacle).Except(NamesIn(usual.First().Obstacle)).Any())
            own = [.. usual];
        // Failed leaders and refusals accumulate. Other obstacles are described as they began, before any repair.
        Obstacle obstacle = cause is StallCause.UnavailableLeaders ? own[^1].Obstacle
            : own.MaxBy(one => one.Obstacle.Nodes.Count(node => node.How is Involvement.RefusedChunk)).Obstacle;
        // Each disruption gets its own obstacle, by which a symptom's cause leads back to it.
        obstacle = obstacle with { Cause = obstacle.Timeout > SimDuration.Zero ? StallCause.TimeoutBackOff : cause };
        found.Add(new Disruption(of, new Outage(Since, until), view.Value, obstacle, held)
        {
            SeenAt = own[0].At,
            WasDiagnosed = WasDiagnosed,
        });
    }
}
