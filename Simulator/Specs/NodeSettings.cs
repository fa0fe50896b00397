using FlowSim.Clusters;
using FlowSim.HotStuff;

namespace FlowSim.Specs;

/// <summary>Follows a trace to know each node's changeable settings: its image's flags, overridden by whatever its
/// process got from set-config or from the protocol state.</summary>
internal sealed class NodeSettings(RunSpec spec)
{
    private readonly int?[] runningImages = new int?[spec.Nodes.Count];

    /// <summary>Per node, the values that its current process was given, oldest first; null for none.</summary>
    private readonly List<(SimTime At, LiveValue Value)>?[] changes = new List<(SimTime, LiveValue)>?[spec.Nodes.Count];

    public void On(int node, Notice notice, SimTime at)
    {
        switch (notice)
        {
            case Notice.Stopped:
                changes[node] = null;
                break;
            case Notice.Runs runs:
                runningImages[node] = runs.Image;
                break;
            case Notice.ConfigSet { Outcome: ConfigOutcome.Applied } set:
                RecordChange(node, at, set.Value);
                break;
            case Notice.ParametersAgreed agreed:
                CruiseControlConfig limits = spec.AgreedParameters[agreed.Number].CruiseControl;
                RecordChange(node, at, new LiveValue(LiveSetting.MinViewDuration, limits.MinViewDuration.Nanoseconds));
                RecordChange(node, at, new LiveValue(LiveSetting.MaxViewDuration, limits.MaxViewDuration.Nanoseconds));
                break;
        }
    }

    public CruiseControlConfig CruiseControlOf(int node) => (changes[node] ?? [])
        .Aggregate(spec.ParametersOf(ImageOf(node)).CruiseControl, (config, change) => config.With(change.Value));

    public SealingThrottle ThrottleOf(int node) => (changes[node] ?? [])
        .Aggregate(PipelineSettingsOf(node).Clusters.Throttle, (throttle, change) => throttle.With(change.Value));

    /// <summary>A node's pipeline settings without live changes.</summary>
    public PipelineSpec PipelineSettingsOf(int node) =>
        spec.Pipeline!.ForNode(node, spec.Upgrade?.Images[ImageOf(node)].Name);

    /// <summary>The number of approvals that a node required at the given time. A result keeps the number that applied
    /// when the node began to collect its approvals.</summary>
    public int ApprovalsAt(int node, SimTime at)
    {
        int required = PipelineSettingsOf(node).Sealing.RequiredApprovals;
        foreach ((SimTime since, LiveValue value) in changes[node].Items())
        {
            if (since <= at && value.Setting is LiveSetting.RequiredApprovals) required = (int)value.Value;
        }

        return required;
    }

    /// <summary>The lowest number of approvals that a node's process has required at or after the given time.</summary>
    public int MinApprovalsSince(int node, SimTime at) => (changes[node] ?? [])
        .Where(change => change.At > at).Select(change => change.At).Append(at).Min(time => ApprovalsAt(node, time));

    /// <summary>Whether a node's current setting equals the given value, so that applying it would change
    /// nothing.</summary>
    public bool IsInEffect(int node, LiveValue value)
    {
        if (value.IsCruiseControl) return CruiseControlOf(node).With(value) == CruiseControlOf(node);
        if (value.IsThrottle) return ThrottleOf(node).With(value) == ThrottleOf(node);
        return ApprovalsAt(node, SimTime.Never) == value.Value;
    }

    /// <summary>The index of the image that a node last started, or else of its initial image.</summary>
    private int ImageOf(int node) => runningImages[node] ?? spec.Upgrade?.InitialIndexOf(node) ?? 0;

    private void RecordChange(int node, SimTime at, LiveValue value) => (changes[node] ??= []).Add((at, value));
}
