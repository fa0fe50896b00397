namespace FlowSim.HotStuff;

/// <summary>
/// Replaces the weighted random selection of leaders. All nodes must agree, so the rule must be stateless.
/// </summary>
public interface ILeaderRule
{
    /// <summary>The leader of a view, as an index into the committee.</summary>
    int Leader(LeaderInput input);
}
