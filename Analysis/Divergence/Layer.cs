using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Divergence;

/// <summary>How far finality, execution or sealing has come, and when it was not as usual.</summary>
/// <remarks>
/// <para>A layer stands still if no new height comes for longer than the tolerance. It is out of normal while it stands
/// still, and while heights come later than usual by more than the tolerance. So it is back when it has caught up, not
/// when it moves again.</para>
/// <para>Execution and sealing are late by the time since the height became final. Finality keeps a rate: it is late by
/// the time that the last ten blocks took.</para>
/// <para>What is usual the run itself says: how late half of the heights are, in the best fifty in a row. So a run may
/// begin or end in trouble, and no length of an outage makes it usual.</para>
/// </remarks>
/// <param name="finality">What execution and sealing follow; null for finality itself.</param>
public sealed class Layer(Layer? finality = null)
{
    /// <summary>Ten views of about a second: no step of a healthy network takes that much longer than usual. An
    /// assumption.</summary>
    public static readonly SimDuration Tolerance = SimDuration.FromSeconds(10);

    /// <summary>Blocks by which the rate of finality is told.</summary>
    private const int RateBlocks = 10;

    /// <summary>Heights in a row that tell what is usual: more than become final at once after a dispute.</summary>
    private const int UsualBlocks = 50;

    /// <summary>When each height was reached, from the root on.</summary>
    private readonly List<SimTime> reached = [SimTime.Zero];

    /// <summary>A height was reached, and all below it.</summary>
    public void Reach(Height height, SimTime at)
    {
        while ((ulong)reached.Count <= height.Value) reached.Add(at);
    }

    /// <summary>Whether it stands still.</summary>
    public bool StandsStill(SimTime at) => at > reached[^1] + Tolerance;

    /// <summary>Times between two heights that were longer than the tolerance.</summary>
    public IEnumerable<Outage> Standstills(SimTime end)
    {
        for (int height = 1; height < reached.Count; height++)
        {
            if (reached[height] > reached[height - 1] + Tolerance)
                yield return new Outage(reached[height - 1], reached[height]);
        }

        if (StandsStill(end)) yield return new Outage(reached[^1], null);
    }

    /// <summary>Seconds in which it stood still, less the tolerance each time; at least that if it did so at the end.
    /// </summary>
    public Bounded Lost(SimTime end) => new(
        Standstills(end).Sum(still => ((still.Until ?? end) - still.From - Tolerance).TotalSeconds),
        StandsStill(end) ? Bound.AtLeast : Bound.None);

    /// <summary>When it was out of normal.</summary>
    public IReadOnlyList<Outage> Outages(SimTime end) => Outage.Union([.. Standstills(end), .. Delays(end)]);

    /// <summary>How it went, under a name.</summary>
    public LayerCourse Course(string name, SimTime end) => new(name, [.. Standstills(end)], Outages(end));

    private IEnumerable<Outage> Delays(SimTime end)
    {
        SimDuration usual = Usual();
        for (int height = 1; Due(height) is { } due; height++)
        {
            SimTime? at = height < reached.Count ? reached[height] : null;
            if ((at ?? end) - due > usual + Tolerance)
                yield return new Outage(SimTime.Max(due + usual, reached[height - 1]), at);
            if (at is null) yield break;
        }
    }

    private SimDuration Usual()
    {
        List<SimDuration> delays = [];
        for (int height = 1; height < reached.Count && Due(height) is { } due; height++)
            delays.Add(SimDuration.Max(SimDuration.Zero, reached[height] - due));
        return delays.Chunk(UsualBlocks).Where(row => row.Length == UsualBlocks || delays.Count < UsualBlocks)
            .Select(row => row.Order().ElementAt(row.Length / 2)).DefaultIfEmpty(SimDuration.Zero).Min();
    }

    /// <summary>The time from which on a height is waited for; null as long as it is not final.</summary>
    private SimTime? Due(int height) => finality is null ? reached[Math.Max(0, height - RateBlocks)]
        : height < finality.reached.Count ? finality.reached[height]
        : null;
}

/// <summary>What a network loses beside being wrong: an upgrade that stops is safe and not free.</summary>
public sealed class Availability
{
    private readonly Height[] executed;

    /// <param name="nodes">How many nodes there are.</param>
    public Availability(int nodes)
    {
        executed = new Height[nodes];
        Execution = new Layer(Finality);
        Sealing = new Layer(Finality);
    }

    /// <summary>Heights that are final anywhere.</summary>
    public Layer Finality { get; } = new();

    /// <summary>Heights that two nodes have executed: a seal needs two receipts.</summary>
    public Layer Execution { get; }

    /// <summary>Heights with a seal that is final anywhere.</summary>
    public Layer Sealing { get; }

    /// <summary>Scripts that nobody could answer.</summary>
    public long Refused { get; private set; }

    /// <summary>Scripts whose answer rests on another state than the specified one.</summary>
    public long Wrong { get; private set; }

    /// <summary>Without a pipeline nothing is executed or sealed, and that is no stall.</summary>
    internal bool HasPipeline { get; init; } = true;

    /// <summary>When anything was out of normal.</summary>
    public IReadOnlyList<Outage> Outages(SimTime end) => Outage.Union(HasPipeline
        ? [.. Finality.Outages(end), .. Execution.Outages(end), .. Sealing.Outages(end)]
        : [.. Finality.Outages(end)]);

    /// <summary>How each went.</summary>
    public IReadOnlyList<LayerCourse> Courses(SimTime end) => HasPipeline
        ? [Finality.Course("finality", end), Execution.Course("execution", end), Sealing.Course("sealing", end)]
        : [Finality.Course("finality", end)];

    /// <summary>An execution node has executed a block.</summary>
    public void Executed(int node, Height height, SimTime at)
    {
        if (height <= executed[node]) return;
        executed[node] = height;
        (Height first, Height second) = (default, default);
        foreach (Height one in executed)
        {
            if (one > first) (first, second) = (one, first);
            else if (one > second) second = one;
        }

        Execution.Reach(second, at);
    }

    /// <summary>A spork: all execution nodes begin at one height.</summary>
    public void BeginAnew(Height first) => Array.Fill(executed, new Height(first.Value - 1));

    public void Answered(Commitment? state, Commitment? specified)
    {
        Refused += state is null ? 1 : 0;
        Wrong += state is not null && specified is not null && state != specified ? 1 : 0;
    }
}
