using FlowSim.Pipeline;
using FlowSim.Upgrades;

namespace FlowSim.Verification;

/// <summary>A verification node's stop control: the height from which it no longer verifies chunks.</summary>
/// <remarks>
/// <para>With a stop-height flag, the process exits when a chunk of exactly that height is assigned, but only if it has
/// processed the block of that height itself: it keeps that block's ID in memory (verification/assigner/engine.go).
/// Until then it silently skips the chunks from that height on (verification/fetcher/engine.go).</para>
/// <para>With version beacons, which flow-go's verifiers do not read, it defers chunks at or above the boundary, and
/// exits once the lower ones are done. It even waits for the execution nodes with their data to return, as the next
/// image would report faults on those chunks and halt sealing.</para>
/// <para>Under a maximum version, each chunk is checked against its block's range instead. A node that is too new for a
/// chunk exits at once: skipping the chunk could stall sealing permanently, and newer chunks could keep the node busy
/// indefinitely.</para>
/// </remarks>
/// <param name="flagHeight">The stop height that a flag sets; null without one.</param>
/// <param name="processedHeight">The height of the last finalized block whose chunks earlier processes have
/// assigned.</param>
/// <param name="initialControl">Follows the version beacons; null if the node ignores them.</param>
internal sealed class ChunkStop(Height? flagHeight, Height processedHeight, StopControl? initialControl,
    EngineStart start)
    : IExecutionKnowledge
{
    private readonly SealedBeacons beacons = start.Beacons ?? new SealedBeacons();
    private StopControl? control = initialControl;
    private bool hasReachedFlagHeight;

    /// <summary>The exit notice for the lowest chunk outside the node's version range.</summary>
    private Notice.OutsideVersionRange? lowestRefusal;

    /// <summary>The notice that the process reports when it exits.</summary>
    public Notice ExitNotice => (Notice?)lowestRefusal ?? new Notice.StoppedAtBoundary(Boundary!.Value);

    /// <summary>The first height that the node does not verify.</summary>
    private Height? Boundary => flagHeight ?? control?.Boundary.BeforeHeight;

    public void OnFinalized(Block block)
    {
        if (control is not null) control = control.OnFinalized(block.Height, block.ParentId, this).Control;
    }

    /// <summary>Decides what becomes of the next assigned chunk.</summary>
    /// <param name="isSealed">Whether its block is sealed.</param>
    public ChunkFate Decide(Height height, bool isSealed)
    {
        if (start.Ranges is { } ranges) return DecideByRange(ranges, height, isSealed);
        if (Admits(height)) return ChunkFate.Verify;
        if (flagHeight is null) return ChunkFate.Leave;

        // flow-go exits in the middle of a finalized block, and the next process assigns that whole block again.
        hasReachedFlagHeight |= height == flagHeight && processedHeight < flagHeight;
        return hasReachedFlagHeight ? ChunkFate.Leave : ChunkFate.Skip;
    }

    /// <summary>Whether the node verifies chunks at a height, and neither skips them nor exits.</summary>
    public bool Admits(Height height) =>
        start.Ranges is { } ranges ? ranges.Refusal(height) is null : !(height >= Boundary);

    /// <summary>Whether the process exits as soon as it leaves a chunk for the next image, without finishing its
    /// queue.</summary>
    public bool ExitsAtOnce => flagHeight is not null || lowestRefusal is { IsTooNew: true };

    public SealedBeacon? Highest(Height height) => beacons.Highest(height);

    public BlockId? FinalizedAt(Height height) => start.Ledger.At(height)?.Block.Id;

    /// <summary>Always false: a verification node executes no blocks, so stop control itself never triggers an
    /// exit.</summary>
    public bool IsExecuted(BlockId block) => false;

    private ChunkFate DecideByRange(VersionRanges ranges, Height height, bool isSealed)
    {
        // A sealed chunk is not worth a restart with another image.
        if (isSealed) return ChunkFate.Skip;
        if (ranges.Refusal(height) is not { } refusal) return ChunkFate.Verify;
        if (lowestRefusal is null || height < lowestRefusal.Height) lowestRefusal = refusal;
        return ChunkFate.Leave;
    }
}

/// <summary>What a verification node does with an assigned chunk.</summary>
internal enum ChunkFate : byte
{
    Verify,

    /// <summary>The node never verifies the chunk.</summary>
    Skip,

    /// <summary>The process exits, and leaves the chunk on disk for the next one.</summary>
    Leave,
}
