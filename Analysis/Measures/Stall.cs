namespace FlowSim.Analysis.Measures;

/// <summary>A period in which a stage made no progress.</summary>
/// <param name="From">When it began; null if the record has only its length.</param>
/// <param name="IsOpen">Whether it lasted to the end of the run.</param>
internal sealed record Stall(StalledStage Stage, SimTime? From, SimDuration Length, bool IsOpen)
{
    /// <summary>Reports mention only stalls that are longer than this.</summary>
    public static readonly SimDuration ShortestReported = SimDuration.FromSeconds(10);

    /// <summary>The real seconds from which an unplanned stall is an outage.</summary>
    public static readonly double OutageSeconds = EndedOutages.Shortest.TotalSeconds;

    /// <summary>How long the network may take to resume once nothing holds it up.</summary>
    public static readonly SimDuration Aftermath = SimDuration.FromSeconds(30);

    /// <summary>The time from its start until the plan has the nodes back that its stage needs; null if the plan has no
    /// pause then.</summary>
    public PauseBudget? Planned { get; init; }

    /// <summary>The cluster whose transactions waited; null for a stall of anything else.</summary>
    public int? Cluster { get; init; }

    public Outage? During => From is { } from ? new Outage(from, IsOpen ? null : from + Length) : null;

    public bool Overlaps(Outage? other) => During is { } during && other is { } period && during.Overlaps(period);

    /// <summary>Whether it covers over half of another stall; false if the start of either is unknown.</summary>
    public bool CoversMostOf(Stall other)
    {
        if (From is not { } from || other.From is not { } otherFrom) return false;
        SimDuration overlap = SimTime.Min(from + Length, otherFrom + other.Length) - SimTime.Max(from, otherFrom);
        return overlap > other.Length.Times(1, 2);
    }

    /// <summary>Whether another observer's period is this stall: both last to the end of the run, or one covers most of
    /// the other.</summary>
    public bool Matches(Stall other)
    {
        if (Stage != other.Stage) return false;
        if (IsOpen && other.IsOpen) return From is not null && other.From is not null;
        if (IsOpen != other.IsOpen && Stage is not StalledStage.Collection) return false;
        return CoversMostOf(other) || other.CoversMostOf(this);
    }

    /// <summary>A period of a run as a stall. An open one lasts until the end of the run.</summary>
    /// <param name="fallbackLength">The length of an open period, if the run's end is unknown.</param>
    public static Stall Of(Measurement run, StalledStage stage, Outage during, SimDuration fallbackLength = default)
    {
        SimTime until = during.Until ?? run.Health?.End ?? run.Upgrade?.End ?? during.From + fallbackLength;
        return new Stall(stage, during.From, until - during.From, IsOpen: during.Until is null);
    }

    public static Stall Of(Measurement run, Disruption disruption) =>
        Of(run, disruption.Stage, disruption.During, disruption.Held);
}

/// <summary>The planned length of a pause.</summary>
/// <param name="Wait">The part that is an operator's wait of this kind.</param>
/// <param name="FixedPart">The part that time compression never shortens, such as state loading.</param>
internal readonly record struct PauseBudget(WaitKind Kind, SimDuration Wait, SimDuration FixedPart)
{
    public SimDuration Length => Wait + FixedPart;
}
