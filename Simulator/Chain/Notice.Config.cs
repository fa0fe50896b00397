namespace FlowSim.Chain;

/// <summary>The protocol settings that flow-go's admin command set-config changes on a running node
/// (cmd/consensus/main.go, cmd/collection/main.go). Run records store the number.</summary>
internal enum LiveSetting : byte
{
    CruiseEnabled, FallbackProposalDuration, MinViewDuration, MaxViewDuration,
    MinSealingLag, MaxSealingLag, HalvingInterval, MinCollectionSize,
    RequiredApprovals,
}

/// <summary>A setting with its new value.</summary>
/// <param name="Value">Nanoseconds for a duration, and 1 or 0 for a switch.</param>
internal readonly record struct LiveValue(LiveSetting Setting, long Value)
{
    public bool IsCruiseControl => Setting <= LiveSetting.MaxViewDuration;

    public bool IsThrottle => Setting is >= LiveSetting.MinSealingLag and <= LiveSetting.MinCollectionSize;

    /// <summary>The role whose nodes have the setting.</summary>
    public Role Role => IsThrottle ? Role.Collection : Role.Consensus;
}

/// <summary>What became of a value of set-config at one node. Run records store the number.</summary>
internal enum ConfigOutcome : byte
{
    /// <summary>The node has the value from now on.</summary>
    Applied,

    /// <summary>The node was offline.</summary>
    Missed,

    /// <summary>The node refused the value, which conflicts with another of its settings.</summary>
    Refused,

    /// <summary>The node has restarted, and its flags give it another value.</summary>
    Undone,
}

/// <content>The trace event of a live change. The number passed to the digest is an arbitrary tag of the
/// type.</content>
public abstract partial record Notice
{
    /// <summary>An operator's set-config reaches a node, or a restart undoes it.</summary>
    /// <param name="Change">The index of the live change in the run.</param>
    internal sealed record ConfigSet(int Change, LiveValue Value, ConfigOutcome Outcome) : Notice
    {
        public override void Into(TraceDigest digest) =>
            digest.Add(192, (ulong)Value.Setting, (ulong)Value.Value, (ulong)Outcome);
    }
}
