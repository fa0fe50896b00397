namespace FlowSim.HotStuff;

/// <summary>Replaces the PID law of cruise control. Each process of a node has its own instance.</summary>
public interface IViewTimeRule
{
    /// <summary>Called for each block that the controller observes.</summary>
    /// <returns>Seconds from this block to the next proposal. The configured limits then apply.</returns>
    double ViewTime(ViewTimeInput input);
}

/// <summary>What a controller knows when it observes a block.</summary>
/// <param name="ErrorSeconds">How far the epoch is behind schedule; negative if it is ahead.</param>
/// <param name="TargetSeconds">The epoch's target view time.</param>
/// <param name="Config">The node's gains and limits.</param>
public readonly record struct ViewTimeInput(double ErrorSeconds, double TargetSeconds, CruiseControlConfig Config);

/// <summary>Replaces the exponential backoff of view timeouts. Each process of a node has its own instance.</summary>
public interface ITimeoutRule
{
    /// <summary>Called at each view change. The view in which a process starts has the minimum timeout.</summary>
    /// <returns>The new view's timeout in seconds. The configured limits then apply.</returns>
    double Timeout(TimeoutInput input);
}

/// <summary>What a node knows when it enters a view.</summary>
/// <param name="LastViewFailed">Whether a TC, not a QC, caused the view change.</param>
/// <param name="LastViewSeconds">How long the node was in its last view, by its own clock.</param>
/// <param name="FlowGoSeconds">The timeout that flow-go would set.</param>
/// <param name="Config">The node's timeout parameters.</param>
public readonly record struct TimeoutInput(
    bool LastViewFailed, double LastViewSeconds, double FlowGoSeconds, PacemakerConfig Config);

/// <summary>A leader rule's input: a view, its committee, and the members' finalized failure history.</summary>
public readonly struct LeaderInput
{
    private readonly CommittedEpoch epoch;
    private readonly FailedLeaders failed;

    internal LeaderInput(View view, CommittedEpoch epoch, FailedLeaders failed) =>
        (View, this.epoch, this.failed) = (view.Value, epoch, failed);

    public ulong View { get; }

    /// <summary>The weight of each committee member, by index.</summary>
    public IReadOnlyList<ulong> Weights => epoch.Committee.Weights;

    /// <summary>A member's failed views.</summary>
    public LeaderFailures FailuresOf(int member) => failed.Get(epoch.Committee.Members[member]);

    /// <summary>A member drawn by weight, the same at all nodes. Attempt 0 is flow-go's leader; each other attempt is
    /// an independent draw.</summary>
    public int Draw(int attempt)
    {
        int member = epoch.Leaders.LeaderIndex(new View(View));
        if (attempt == 0) return member;
        Committee committee = epoch.Committee;
        const ulong RedrawHashTag = 98;
        ulong key = Mix64.Then(Mix64.Then(Mix64.Then(RedrawHashTag, View), (ulong)member), unchecked((ulong)attempt));
        ulong weightOffset = key % committee.TotalWeight;
        for (member = 0; weightOffset >= committee.WeightOf(member); member++)
            weightOffset -= committee.WeightOf(member);
        return member;
    }
}
