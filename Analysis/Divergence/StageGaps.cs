using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Divergence;

/// <summary>The gaps between the heights that a stage reaches. Every stall of finalization, execution and sealing, and
/// so every downtime, is one of them.</summary>
internal class StageGaps
{
    /// <summary>
    /// The longest delay that counts as healthy. The assumption is that no healthy stage exceeds its normal latency by
    /// ten views of about a second.
    /// </summary>
    public static readonly SimDuration Tolerance = StallLimits.Tolerance;

    /// <summary>A gap within the tolerance is kept from this length, as a compressed wait may be a stall in real time.
    /// </summary>
    public static readonly SimDuration Shortest = SimDuration.FromSeconds(5);

    private readonly List<Outage> ended = [];
    private Height reached;

    public SimTime LastProgressAt { get; private set; }

    /// <summary>Records that a height and all lower ones were reached.</summary>
    public virtual void Reach(Height height, SimTime at)
    {
        if (height <= reached) return;
        if (at >= LastProgressAt + Shortest) ended.Add(new Outage(LastProgressAt, at));
        (reached, LastProgressAt) = (height, at);
    }

    public IEnumerable<Outage> Gaps(SimTime end) =>
        end >= LastProgressAt + Shortest ? ended.Append(new Outage(LastProgressAt, null)) : ended;

    public bool IsStalled(SimTime at) => at > LastProgressAt + Tolerance;

    /// <summary>The gaps that exceed the tolerance.</summary>
    public IEnumerable<Outage> Stalls(SimTime end) => Gaps(end).Where(gap => (gap.Until ?? end) > gap.From + Tolerance);

    /// <summary>Seconds stalled, minus the tolerance per stall; a censored value if still stalled at the end.</summary>
    public CensoredValue Downtime(SimTime end) => new(
        Stalls(end).Sum(stall => ((stall.Until ?? end) - stall.From - Tolerance).TotalSeconds),
        IsStalled(end) ? CensoringKind.AtLeast : CensoringKind.None);
}
