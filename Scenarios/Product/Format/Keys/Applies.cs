using FlowSim.Faults;
using FlowSim.Network;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The conditions under which keys take effect, by which planning warns about a key that does nothing. This
/// file covers the keys of consensus, the network and epochs; the other parts are Applies.Pipeline, Applies.Upgrades
/// and Applies.Studies.</summary>
/// <remarks>A condition has two clauses and a test: the reason why the key has no effect in a run that fails the test,
/// and the remedy. The test gets a <see cref="KeyUse"/>: the written key, and one planned run that it reaches. It may
/// be false only where the key can change neither a run nor the answer.</remarks>
internal static partial class Applies
{
    /// <summary>For a key that needs no warning: it may always have an effect, or planning rejects it if it has no
    /// effect.</summary>
    public static readonly KeyCondition Always = new();

    /// <summary>For a timeout parameter, which has no effect if every consensus node's image overrides it. A set's
    /// other parameters still have an effect in that case, as metrics read them.</summary>
    public static RunCondition OnConsensusNodes => new("every consensus node runs an image with another value",
        "write it in an image that a rollout gives to consensus nodes", ReachesConsensus);

    public static RunCondition WithCruiseControl => new RunCondition(
        "cruise control is disabled", "write 'cruise-ctl-enabled: true'", HasCruiseControl).And(InConsensusImage);

    public static RunCondition WithoutCruiseControl => new RunCondition(
        "cruise control is enabled", "write 'cruise-ctl-enabled: false', or leave the value out",
        use => IsVariedBySearch(use, ParameterFormat.Enabled.Key) || IsVariedBySearch(use, "controller")
            || use.Run.ParametersWith(use.Image)
                .Any(parameters => !parameters.CruiseControl.Enabled || parameters.Rules?.Controller is not null))
        .And(InConsensusImage);

    /// <summary>For a parameter or rule that other roles do not follow.</summary>
    public static RunCondition InConsensusImage => new(
        "no consensus node gets that image", "roll the image out to consensus nodes",
        use => ReachesRole(use, Role.Consensus));

    public static RunCondition WithSchedule => new(
        "cruise control is disabled and no epoch ends", "write 'cruise-ctl-enabled: true', or a longer 'duration'",
        use => HasCruiseControl(use) || use.Run.MayEndEpoch || use.Spec.Protocol is not null);

    public static RunCondition WithGossip => new("broadcasts are direct",
        "write 'broadcast: gossip' under 'network'", use => use.Spec.Network.Gossip is not null);

    public static RunCondition WithBandwidth => new("the uplink is unlimited", "write a rate under 'network.uplink'",
        use => use.Spec.Network.UplinkBitsPerSecond > 0
            || use.Spec.LinkFaults.Any(fault => fault is LinkFault.PacketLoss)
            || use.AnyValue<long>(bytes => bytes > GossipSpec.MaxMessageBytes
                || Unicast.RefusesRange(use.Spec.Sync?.MaxSize ?? 0, bytes)));

    public static RunCondition WithUnplacedNodes => new(
        "the node list gives every node a region", "change the regions in the list",
        use => use.Run.Scenario.Inputs!.UsesPlacement);

    public static RunCondition InOccupiedRegion => new("no node is in that region",
        "place nodes there, or name a region that has some", IsOccupied)
    { IsPerRow = true };

    public static RunCondition WithBeaconKeys => new(
        "nodes have no random beacon keys without a protocol state", "add a 'protocol' section",
        use => use.Spec.Protocol is not null || use.AnyValue<DiskLoss>(lost => lost != DiskLoss.BeaconKeys));

    public static RunCondition WithDkg => new("the run ends before any DKG",
        "write 'across: epoch-switchover' or 'phase: dkg' under a study's 'rollout', or else fewer 'staking-views'",
        use => use.Run.MayHaveDkg);

    public static RunCondition WithJoiners => new("no node joins during the run",
        "write 'joiners' in a study, or else 'joins' under 'protocol.members'", use => use.Run.HasJoiners);

    public static RunCondition WithEjection => new("no node is ejected",
        "write 'eject' under 'protocol.governance'", use => use.Spec.MayEject
            || use.Run.Operations.AreDecidedDuringRun);

    /// <summary>For a setting under <c>set-config</c>. A search may give the nodes any value.</summary>
    public static RunCondition WithNewValue(LiveSetting setting) => new(
        "the nodes already have that value", "write another value",
        use => IsVariedBySearch(use, use.Field.Key) || use.Spec.LiveValues.Any(value =>
            value.Setting == setting && use.Run.DiffersFromFlags(value)));

    private static bool HasCruiseControl(KeyUse use) => IsVariedBySearch(use, ParameterFormat.Enabled.Key)
        || use.Run.ParametersWith(use.Image).Any(parameters => parameters.CruiseControl.Enabled);

    /// <summary>Whether the scenario's <c>tune</c> search varies a key, so that it may have any value.</summary>
    private static bool IsVariedBySearch(KeyUse use, string key) => use.Run.Scenario.Tune?.Ranges
        .Any(range => range.Setting.Field.Key == key) == true;

    /// <summary>Whether a node of a role has the key: any node, or for an image's key, one with that image.</summary>
    private static bool ReachesRole(KeyUse use, Role role) =>
        use.Image is { } image ? use.Run.Operations.MayRun(role, image) : use.Run.CountOf(role) > 0;

    private static bool ReachesConsensus(KeyUse use)
    {
        if (use.Image is not null) return ReachesRole(use, Role.Consensus);
        // Governance starts from the set's values, whatever the image.
        if (use.Spec.ImageParameters.Count == 0 || use.Spec.AgreedParameters.Count > 0) return true;
        return use.Run.Scenario.Upgrade!.WrittenImages.Index().Any(image =>
            use.Run.Operations.MayRun(Role.Consensus, image.Index) && !image.Item.Overrides(use.Field));
    }

    private static bool IsOccupied(KeyUse use)
    {
        int region = RttMatrix.IndexOf(new NameIndex(use.Spec.Network.Regions), use.Row!);
        return use.Spec.Nodes.Any(node => node.Region == region);
    }
}
