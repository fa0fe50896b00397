using FlowSim.Contracts;
using FlowSim.Specs;

namespace FlowSim.Analysis.Timeline;

/// <summary>Describes the transactions that fail in the version beacon contract: governance's calls, and the system
/// transaction that ends each block. No node reports those failures, so this runs the finalized blocks through its own
/// copy of the contract.</summary>
/// <param name="protocol">The run's protocol; null if contracts are not modelled.</param>
internal sealed class ContractRefusals(ProtocolSpec? protocol)
{
    private readonly BoundaryCalls contract = new(VersionTable.Empty(protocol?.FreezePeriod ?? 0));
    private Height finalizedHeight;
    private bool isBeaconInvalid;

    /// <summary>The calls that the last described block reverted.</summary>
    public List<ContractCall> Reverted { get; private set; } = [];

    /// <summary>The lines for the block that a notice finalizes; none for any other notice.</summary>
    public IReadOnlyList<string> Describe(Notice notice) =>
        notice is Notice.Finalized { Block: var block } ? Describe(block) : [];

    /// <summary>One line per reverted transaction in a newly finalized block, and one if the system transaction begins
    /// or ceases to fail there.</summary>
    public IReadOnlyList<string> Describe(Block block)
    {
        if (block.Height <= finalizedHeight) return [];
        finalizedHeight = block.Height;
        RevertedCall[] failures = [.. BoundaryCalls.CallsIn(block)
            .Select(call => contract.Execute(call, finalizedHeight)).OfType<RevertedCall>()];
        Reverted = [.. failures.Select(reverted => reverted.Call)];
        List<string> lines = [.. failures.Select(reverted =>
            FormattableString.Invariant($"in the block at height {finalizedHeight.Value} the contract ")
            + $"rejects {reverted.Subject}: {reverted.Reason}")];
        bool wasBeaconInvalid = isBeaconInvalid;
        isBeaconInvalid = !contract.TryEndBlock(finalizedHeight);
        if (isBeaconInvalid == wasBeaconInvalid) return lines;
        string outcome = isBeaconInvalid
            ? "fails, so no beacon is sent and no epoch advances: the version boundaries have falling versions"
            : "succeeds again";
        lines.Add(FormattableString.Invariant($"from height {finalizedHeight.Value} the system transaction ")
            + outcome);
        return lines;
    }
}
