namespace FlowSim.Specs;

/// <summary>When a run ends: whichever comes first.</summary>
/// <param name="View">Once any consensus node enters this view.</param>
/// <param name="Time">At this time, which is only an estimate if the end is <see cref="Open"/>. If it is never, a run
/// ends early only when its chain stalls permanently.</param>
internal sealed record StopCondition(View View, SimTime Time)
{
    /// <summary>The run continues past its stop time while these blocks are being executed; null for none.</summary>
    public AwaitedBlocks? Awaited { get; init; }

    /// <summary>Makes the run end when its outcome is known; null if its length is written.</summary>
    public OpenEnd? Open { get; init; }

    /// <summary>Ends the run at exactly this time, whatever it still waits for; null for none. The other members keep
    /// their meaning for operators and observers.</summary>
    public SimTime? FixedEnd { get; init; }
}

/// <summary>The blocks that a run waits for.</summary>
/// <param name="Last">The height of the last one.</param>
/// <param name="FollowUp">How long the run continues after each node's first execution of one of them.</param>
internal sealed record AwaitedBlocks(Height Last, SimDuration FollowUp);

/// <summary>What a run that ends by itself must know of its plan.</summary>
/// <param name="Earliest">It does not end before this time.</param>
/// <param name="FollowUp">How long it continues after its last step.</param>
internal sealed record OpenEnd(SimTime Earliest, SimDuration FollowUp)
{
    /// <summary>How long a run may outlast its estimate, or its runbook and its procedures if they end later.</summary>
    public static readonly SimDuration LongestExtension = SimDuration.FromSeconds(3_600);

    /// <summary>The last height that a step waits for; zero for none.</summary>
    public Height LastHeight { get; init; }

    /// <summary>When the steps with a fixed time are over. The run waits for no accident that begins later.</summary>
    public SimTime Closes => Earliest - FollowUp;
}
