using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The key <c>without-approvals</c> of a pipeline, and the switch that it stands for.</summary>
internal static class ApprovalsFormat
{
    public const string RequiredKey = "required-construction-seal-approvals";

    public static readonly Field<long> UsualShare = new("without-approvals", Applies.WithUnwrittenApprovals,
        Scalars.Percent,
        "The share of the consensus nodes that usually require no approvals, rounded to the nearest node, and at least "
        + "one unless it is 0%. Each seed draws them. Nodes that 'node-switches' sets to 0 replace them. Unverified "
        + "seals are no symptom unless more nodes than these require none.", defaultText: "0%");

    /// <summary>The approvals that a mapping of switches requires; null if it does not say.</summary>
    public static long? RequiredBy(YamlNode? switches) =>
        (switches as YamlMapping)?.Find(RequiredKey) is { IsEmpty: false } value
            ? Scalars.WholeNumberIn(0, long.MaxValue).Read(value)
            : null;

    public static YamlMapping RequiringNone(SourcePosition at) =>
        (YamlMapping)Yaml.At(at, Yaml.Mapping((RequiredKey, 0)))!;
}
