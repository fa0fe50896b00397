namespace FlowSim.Analysis.Report;

/// <summary>One event of a run's story.</summary>
/// <param name="At">When it happened, in simulated time.</param>
/// <param name="Text">Plain text, which may contain users' names.</param>
internal sealed record StoryEvent(SimTime At, StoryEventKind Kind, string Text)
{
    /// <summary>The names of all nodes concerned; the text may list only some.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The height of the block concerned; null for none.</summary>
    public ulong? Block { get; init; }

    /// <summary>The time at which the nodes' states match the text, so that a picture can show the event. For a stall
    /// this is later than <see cref="At"/>, which is the time of the last progress.</summary>
    public SimTime ReportedAt { get; init; } = At;

    /// <summary>Whether it tells the cause of the outcome with which the headline begins.</summary>
    public bool IsMainCause { get; init; }

    /// <summary>The text without its asides.</summary>
    public string Gist { get; init; } = Text;

    /// <summary>The outcome that a story still names if it omits the event; null for none.</summary>
    public string? Outcome { get; init; }

    /// <summary>The series in which the short timeline counts its repeats; null if only the full story has
    /// it.</summary>
    public EventSeries? Series { get; init; }

    /// <summary>A key that the start and the end of one disruption or overload share; null for a lone event.</summary>
    public object? Episode { get; init; }

    /// <summary>Whether it tells a pause that went as planned.</summary>
    public bool IsPlanned { get; init; }

    public bool IsTrouble => !IsPlanned && Kind is StoryEventKind.Cause or StoryEventKind.Trouble;

    /// <summary>The nodes that a picture of this event highlights.</summary>
    public IReadOnlyList<string> HighlightedNodes
    {
        get => field ?? (IsTrouble ? Nodes : []);
        init;
    }
}
