using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>Historical re-execution: checks the results that a new execution node or indexer would compute after the
/// run.</summary>
/// <remarks>
/// This measures the Core Protocol Working Group's third goal, unambiguous later processing of data (meeting of
/// 2024-03-28). Each sealed block is re-executed from its parent's sealed state, with bug-free images.
/// </remarks>
/// <param name="run">A run with an upgrade.</param>
/// <param name="state">The run's observed state.</param>
internal sealed class HistoryReexecution(RunSpec run, ObservedState state)
{
    private readonly IReadOnlyList<Image> images = run.Upgrade!.Images;
    private readonly KeyedRandom.Purpose chunkDraws = Sensitivity.DrawsOf(run);
    private readonly List<SealedBlock> blocks = [];
    private bool hasSealedPastAllChanges;

    /// <summary>Re-executes a newly sealed result's block with every image, and records which images get it
    /// wrong.</summary>
    public void Reexecute(ExecutionResult result)
    {
        hasSealedPastAllChanges |= state.Specification.IsPastAllChanges(result.Height, result.State, result.Timestamp);
        (UInt128 incorrectImages, UInt128 undetectableImages) = (0, 0);
        for (int image = 0; image < images.Count; image++)
        {
            (bool isWrong, bool differsFromSeal) = Compare(result, image);
            if (isWrong) incorrectImages |= UInt128.One << image;
            if (isWrong && !differsFromSeal) undetectableImages |= UInt128.One << image;
        }

        blocks.Add(new SealedBlock(result.Height, state.Specification.ImageFor(result), incorrectImages,
            undetectableImages));
    }

    /// <summary>The re-execution error rates; null if no sealed block is past every rule change.</summary>
    /// <remarks>Until then, the old rules re-execute all history correctly, which says nothing about the
    /// change.</remarks>
    public HistoryShares? Shares()
    {
        if (!hasSealedPastAllChanges) return null;
        int newestImage = blocks.MaxBy(block => block.Height).Image;
        IReadOnlyList<SealedBeacon> beacons = state.Beacons.LearnedAt(state.FinalizedHeight);
        return new HistoryShares(
            WithNewestImage: Share(block => block.IncorrectImages, _ => newestImage),
            WithSelectedImage: Share(block => block.IncorrectImages, block => SelectedImageOf(block, beacons)
                ?? newestImage),
            Undetectable: Share(block => block.UndetectableImages, _ => newestImage));
    }

    private (bool IsWrong, bool IsSeen) Compare(ExecutionResult result, int image)
    {
        Behaviour specified = state.Specification.RulesFor(result);
        Behaviour behaviour = state.Specification.BehaviourOf(image, result);
        (bool isWrong, bool differsFromSeal) = (false, false);
        foreach (Chunk chunk in result.Chunks)
        {
            bool isSystem = result.IsSystemChunk(chunk.Index);
            ChunkOutcome outcome = behaviour.ForChunk(isSystem).Outcome(chunkDraws, chunk.Start, chunk.Content);
            isWrong |= !outcome.Matches(specified.ForChunk(isSystem).Outcome(chunkDraws, chunk.Start, chunk.Content));
            differsFromSeal |= !outcome.Matches(chunk.Outcome);
        }

        return (isWrong, differsFromSeal);
    }

    /// <summary>The image that on-chain data selects for a block on a new node; null if none does.</summary>
    private int? SelectedImageOf(SealedBlock block, IReadOnlyList<SealedBeacon> beacons)
    {
        switch (run.Upgrade!.Strategy.Record)
        {
            case VersionRecord.BlockState:
                return block.Image;
            case VersionRecord.Beacons when VersionAnswers.VersionFromBeacons(beacons, block.Height) is { } version:
                // Before any boundary the contract reports 0.0.0, meaning the first image, whether versioned or not.
                return version is "0.0.0" ? 0 : SpecifiedChange.ImageMeeting(images, version) ?? 0;
            default:
                return null;
        }
    }

    /// <summary>The share of sealed blocks whose bit is set for the image that re-executes them.</summary>
    private double Share(Func<SealedBlock, UInt128> imageBitsOf, Func<SealedBlock, int> imageOf) =>
        blocks.Count(block => (imageBitsOf(block) >> imageOf(block) & 1) == 1) / (double)blocks.Count;

    /// <summary>A sealed block's re-execution results.</summary>
    /// <param name="Image">The image specified for the block.</param>
    /// <param name="IncorrectImages">One bit per image that re-executes the block incorrectly.</param>
    /// <param name="UndetectableImages">One bit per image whose incorrect result matches the seal.</param>
    private readonly record struct SealedBlock(Height Height, int Image, UInt128 IncorrectImages,
        UInt128 UndetectableImages);
}

/// <summary>Shares of sealed blocks whose re-execution gives an incorrect result.</summary>
/// <param name="WithNewestImage">The share when re-executing with the newest image only.</param>
/// <param name="WithSelectedImage">The share with the image that on-chain data selects for each block.</param>
/// <param name="Undetectable">
/// The share whose incorrect result under the newest image matches the seal, and is thus undetectable.
/// </param>
internal readonly record struct HistoryShares(double WithNewestImage, double WithSelectedImage, double Undetectable);
