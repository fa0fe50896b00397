using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>The key <c>without-approvals</c> of a pipeline, and the switch that it stands for.</summary>
internal static class ApprovalsFormat
{
    public const string RequiredKey = "required-construction-seal-approvals";

    public static readonly Field<long> UsualShare = new("without-approvals", Applies.WithUnwrittenApprovals,
        Scalars.Percent,
        "The share of the consensus nodes that usually require no approvals, rounded to the nearest node, and at least "
        + "one unless it is 0%. Each seed draws them. Nodes that 'node-switches' sets to 0 replace them. Unverified "
        + "seals are no symptom unless more nodes than these require none.", defaultText: "0%")
    { Assumption = Assumes.Approvals };

    /// <summary>The approvals that a mapping of switches requires; null if it does not say.</summary>
    public static long? RequiredBy(YamlNode? switches) =>
        (switches as YamlMapping)?.Find(RequiredKey) is { IsEmpty: false } value
            ? Scalars.WholeNumberIn(0, long.MaxValue).Read(value)
            : null;

    /// <summary>The approvals that live changes require of a node.</summary>
    public static IEnumerable<long> RequiredBy(IEnumerable<LiveChange> changes, int node) =>
        from change in changes
        where change.Nodes.Contains(node)
        from value in change.Values
        where value.Setting is LiveSetting.RequiredApprovals
        select value.Value;

    /// <summary>The consensus nodes that require no approvals when a run starts.</summary>
    public static int CountWithout(RunSpec run)
    {
        if (run.Pipeline is not { } pipeline) return 0;
        LiveChange[] changesAtStart = [.. run.LiveChanges.Where(change => change.Until == SimTime.Zero)];
        return run.Nodes.Index().Count(node => node.Item.IsParticipant
            && RequiredBy(changesAtStart, node.Index).LastOrDefault(RequiredByFlags(node.Index)) == 0);

        int RequiredByFlags(int node) => pipeline
            .ForNode(node, run.Upgrade?.Images[run.Upgrade.InitialIndexOf(node)].Name).Sealing.RequiredApprovals;
    }

    public static YamlMapping RequiringNone(SourcePosition at) =>
        (YamlMapping)Yaml.At(at, Yaml.Mapping((RequiredKey, 0)))!;
}
