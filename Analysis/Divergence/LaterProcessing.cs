using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>What history comes to when somebody executes it again after the run: a new execution node, an indexer.
/// </summary>
/// <remarks>
/// The working group's third goal is that later processing of data finds no ambiguity (meeting of 2024-03-28). Each
/// sealed block is executed from the sealed state before it, by images without bugs.
/// </remarks>
/// <param name="run">A run with an upgrade.</param>
/// <param name="scene">What is known of it.</param>
public sealed class LaterProcessing(RunSpec run, Scene scene)
{
    private readonly IReadOnlyList<Image> images = run.Upgrade!.Images;
    private readonly Luck.Purpose sensitivity = Sensitivity.DrawsOf(run);
    private readonly List<SealedBlock> blocks = [];
    private bool isBeyondAll;

    /// <summary>A block is sealed with a result.</summary>
    public void Sealed(ExecutionResult result)
    {
        isBeyondAll |= scene.Specification.IsBeyondAll(result.Height, result.State, result.Timestamp);
        (UInt128 wrong, UInt128 unseen) = (0, 0);
        for (int image = 0; image < images.Count; image++)
        {
            (bool isWrong, bool isSeen) = Compare(result, image);
            if (isWrong) wrong |= UInt128.One << image;
            if (isWrong && !isSeen) unseen |= UInt128.One << image;
        }

        blocks.Add(new SealedBlock(
            result.Height, scene.Specification.ImageFor(result), wrong, unseen));
    }

    /// <summary>What comes of it in the end; null when no block was sealed that is beyond every change of the rules.
    /// </summary>
    /// <remarks>Before that all of history is old, and old rules get it right: that says nothing of the change.
    /// </remarks>
    public HistoryShares? Shares()
    {
        if (!isBeyondAll) return null;
        int newest = blocks.MaxBy(block => block.Height).Image;
        IReadOnlyList<SealedBeacon> told = scene.Beacons.ToldAt(scene.Final);
        return new HistoryShares(Share(block => block.Wrong, _ => newest),
            Share(block => block.Wrong, block => ToldOf(block, told) ?? newest),
            Share(block => block.Unseen, _ => newest));
    }

    private (bool IsWrong, bool IsSeen) Compare(ExecutionResult result, int image)
    {
        Behaviour specified = scene.Specification.Of(result);
        Behaviour own = scene.Specification.BehaviourOf(image, result);
        (bool isWrong, bool isSeen) = (false, false);
        foreach (Chunk chunk in result.Chunks)
        {
            ChunkOutcome outcome = own.Outcome(sensitivity, chunk.Start, chunk.Content);
            isWrong |= !outcome.Matches(specified.Outcome(sensitivity, chunk.Start, chunk.Content));
            isSeen |= !outcome.Matches(chunk.Outcome);
        }

        return (isWrong, isSeen);
    }

    /// <summary>The image that the chain tells a newcomer to take for a block; null where nothing tells.</summary>
    private int? ToldOf(SealedBlock block, IReadOnlyList<SealedBeacon> told)
    {
        switch (run.Upgrade!.Strategy.Record)
        {
            case VersionRecord.BlockState:
                return block.Image;
            case VersionRecord.Beacons when VersionAnswers.OfBeacons(told, block.Height) is { } version:
                // Before any boundary the contract has 0.0.0: that is the first image, with a version or without.
                return version is "0.0.0" ? 0 : SpecifiedChange.ImageMeeting(images, version) ?? 0;
            default:
                return null;
        }
    }

    private double Share(Func<SealedBlock, UInt128> which, Func<SealedBlock, int> image) =>
        blocks.Count(block => (which(block) >> image(block) & 1) == 1) / (double)blocks.Count;

    /// <summary>A block of history.</summary>
    /// <param name="Height">Its height.</param>
    /// <param name="Image">The image that is specified for it.</param>
    /// <param name="Wrong">A bit for each image that gets it wrong.</param>
    /// <param name="Unseen">A bit for each that gets it wrong just as its seal does.</param>
    private readonly record struct SealedBlock(Height Height, int Image, UInt128 Wrong, UInt128 Unseen);
}

/// <summary>Shares of the sealed blocks that come out wrong when they are executed again.</summary>
/// <param name="Newest">With the newest image alone.</param>
/// <param name="Told">With the image that the chain tells for each block.</param>
/// <param name="Unseen">With the newest image, in agreement with the seal.</param>
public readonly record struct HistoryShares(double Newest, double Told, double Unseen);
