using FlowSim.Contracts;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>How each image executes each block, and how every node should: the recorder's measure.</summary>
/// <remarks>
/// The strategy answers the first question, as it does for nodes. The changes of the second are written in the run's
/// upgrade, or else the strategy derives them from what the contracts and the protocol state grant. Without any, the
/// first image's rules apply throughout. Bugs of images are no part of either answer.
/// </remarks>
public sealed class Specification
{
    private readonly IReadOnlyList<Image> images;
    private readonly Strategy strategy;

    /// <summary>Null where the changes are written.</summary>
    private readonly GrantedVersions? granted;

    /// <summary>Null unless compiled-in forks decide the changes.</summary>
    private readonly CompiledForks? forks;

    /// <summary>Each boundary in force, by its change.</summary>
    private readonly Dictionary<SpecifiedChange, VersionBoundary> minimums = [];

    /// <summary>The changes without the boundaries that the contract refused.</summary>
    private IReadOnlyList<SpecifiedChange> standing = [];

    /// <summary>What somebody knows whom beacons reach at once.</summary>
    private SealedBeacons atOnce = new();

    private Height? sporked;

    private Specification(RunSpec run)
    {
        UpgradeSpec upgrade = run.Upgrade!;
        (images, strategy, forks) = (upgrade.Images, upgrade.Strategy, CompiledForks.Of(run));
        if (upgrade.HasNetworkReference) Network = new NetworkReference(run);
        if (Network is not null || upgrade.Specified.Count > 0)
        {
            Possible = Changes = Network?.Changes ?? upgrade.Specified;
            Stand(Changes);
            return;
        }

        if (forks is not null)
        {
            Stand(Possible = Changes = forks.Changes);
            return;
        }

        granted = new GrantedVersions(run.Protocol);
        Possible =
        [
            .. strategy.Changes(images, granted.Asked).Union(
                granted.Asked.OfType<ContractCall.SetBoundary>().SelectMany(set => strategy.Changes(images, [set]))),
        ];
        Follow(granted);
    }

    /// <summary>Where the specified image changes, in order, as far as the run has shown.</summary>
    /// <remarks>The list changes when the contract refuses a call: a boundary whose deletion came too late enters it. A
    /// refused boundary stays in it, and never applies, unless another change brings its image.</remarks>
    public IReadOnlyList<SpecifiedChange> Changes { get; private set; } = [];

    /// <summary>Every change that may ever be among <see cref="Changes"/>.</summary>
    internal IReadOnlyList<SpecifiedChange> Possible { get; }

    /// <summary>Decides where the changes apply, if the network's own results are the reference; else null.</summary>
    internal NetworkReference? Network { get; }

    /// <summary>What a run's upgrade is meant to be.</summary>
    /// <param name="run">A run with an upgrade.</param>
    public static Specification Of(RunSpec run) => new(run);

    /// <summary>Whether the contract or the protocol state has refused a change for good.</summary>
    public bool IsRefused(SpecifiedChange change) => !standing.Contains(change) || granted?.HasLapsed(change) == true;

    /// <summary>The behaviour by which every node should execute a block without a timestamp.</summary>
    /// <param name="height">The block's height.</param>
    /// <param name="state">The protocol state that it commits to; null in worlds without one.</param>
    public Behaviour Of(Height height, CommittedState? state) =>
        forks?.Schedule.BehaviourAt(ImageFor(height, state), height, SimTime.Zero)
        ?? BehaviourOf(ImageFor(height, state), height, state);

    /// <summary>The behaviour by which every node should execute the block of a result.</summary>
    public Behaviour Of(ExecutionResult result) =>
        forks?.Schedule.BehaviourAt(ImageFor(result), result.Height, result.Timestamp)
        ?? BehaviourOf(ImageFor(result), result);

    /// <summary>The number of the image that executes a block without a timestamp as everybody should.</summary>
    public int ImageFor(Height height, CommittedState? state) => ImageFor(height, state, SimTime.Zero);

    /// <summary>The same for the block of a result.</summary>
    public int ImageFor(ExecutionResult result) => ImageFor(result.Height, result.State, result.Timestamp);

    private int ImageFor(Height height, CommittedState? state, SimTime timestamp)
    {
        int image = 0;
        foreach (SpecifiedChange change in standing)
        {
            if (!change.Applies(height, state, sporked, timestamp)) continue;
            // A boundary is a minimum: it does not take back the newer image of a protocol version.
            if (image == 0 || change is not SpecifiedChange.FromHeight || !IsNewer(image, change)) image = change.Image;
        }

        return image;
    }

    /// <summary>Whether a block is beyond every change that is granted; never if all are refused.</summary>
    public bool IsBeyondAll(Height height, CommittedState? state) => IsBeyondAll(height, state, SimTime.Zero);

    /// <summary>The same for a block with a timestamp.</summary>
    public bool IsBeyondAll(Height height, CommittedState? state, SimTime timestamp)
    {
        bool isBeyondOne = Changes.Count == 0;
        foreach (SpecifiedChange change in standing)
        {
            if (change.Applies(height, state, sporked, timestamp)) isBeyondOne = true;
            else if (!IsRefused(change)) return false;
        }

        return isBeyondOne;
    }

    /// <summary>The behaviour by which somebody with an image executes a block who knows all beacons.</summary>
    public Behaviour BehaviourOf(int image, Height height, CommittedState? state) =>
        BehaviourOf(image, height, state, atOnce);

    /// <summary>The behaviour by which a node executes a block.</summary>
    /// <param name="image">The number of its image.</param>
    /// <param name="height">The block's height.</param>
    /// <param name="state">The protocol state that it commits to; null in worlds without one.</param>
    /// <param name="known">The beacons that the node knows.</param>
    public Behaviour BehaviourOf(int image, Height height, CommittedState? state, SealedBeacons known) =>
        strategy.BehavioursOf(images[image], known).Of(height, state);

    /// <summary>The behaviour by which an image executes the block of a result.</summary>
    /// <param name="image">The number of the image.</param>
    /// <param name="result">Any result of the block.</param>
    /// <param name="known">The beacons that the node knows; null for all.</param>
    public Behaviour BehaviourOf(int image, ExecutionResult result, SealedBeacons? known = null) =>
        strategy.BehavioursOf(images[image], known ?? atOnce).Of(result.Height, result.State, result.Timestamp);

    /// <summary>Whether an image is meant for what comes after a change: the change's own, one that meets its
    /// boundary, or one that is at least as new and handles its version.</summary>
    public bool IsNewFor(SpecifiedChange change, int image)
    {
        if (forks is not null) return forks.Schedule.IsReadyFor(change, image);
        if (image == change.Image) return true;
        if (minimums.TryGetValue(change, out VersionBoundary minimum)) return images[image].MeetsMinimumOf(minimum);
        return images[image].Version is { } own && images[change.Image].Version is { } due && own.CompareTo(due) >= 0
            && change switch
            {
                SpecifiedChange.FromVersion from => images[image].Protocol.NewestRead >= from.Version,
                SpecifiedChange.FromExecutionVersion from => images[image].Execution.NewestRead >= from.Version,
                _ => true,
            };
    }

    /// <summary>The version of a block's protocol state; 0 in worlds without one.</summary>
    public static ulong VersionOf(CommittedState? state) => (state as KeyValueSnapshot)?.Version ?? 0;

    /// <summary>A spork has happened.</summary>
    /// <param name="first">The lowest height that is executed after it.</param>
    public void Learn(Height first) => sporked = first;

    /// <summary>Whether a block is beyond a change.</summary>
    public bool Applies(SpecifiedChange change, Block block) =>
        standing.Contains(change) && change.Applies(block.Height, block.State, sporked, block.Timestamp);

    /// <summary>The first height beyond a change; null as long as only blocks can tell, and if it is refused.
    /// </summary>
    public Height? FirstOf(SpecifiedChange change) => standing.Contains(change) ? change.First(sporked) : null;

    /// <summary>The next block is final.</summary>
    internal void Finalized(Block block)
    {
        if (granted?.Finalized(block) == true) Follow(granted);
    }

    /// <summary>A block is executed.</summary>
    internal void Executed(ExecutionResult result)
    {
        if (granted?.Executed(result) == true) Follow(granted);
    }

    /// <summary>An execution or verification node starts with an image.</summary>
    internal void Runs(int image, SimTime at) => forks?.Runs(image, at);

    /// <summary>A node has executed a height; call it before the result is judged.</summary>
    internal void Reached(Height height, SimTime at)
    {
        if (forks?.Reach(height, at) == true) Stand(Changes = forks.Changes);
    }

    /// <summary>Whether rules change there, and not only a fork was due that a release postponed or withdrew.</summary>
    internal bool IsActivation(SpecifiedChange change) => forks?.Schedule.Activations.Contains(change) != false;

    private bool IsNewer(int image, SpecifiedChange change) =>
        minimums.ContainsKey(change) && images[image].Version?.CompareTo(images[change.Image].Version) > 0;

    private void Follow(GrantedVersions chain)
    {
        minimums.Clear();
        foreach (VersionBoundary boundary in chain.Boundaries)
        {
            if (SpecifiedChange.ImageMeeting(images, boundary.Version) is { } image)
                minimums[new SpecifiedChange.FromHeight(boundary.Height, image)] = boundary;
        }

        Stand(strategy.Changes(images, [.. chain.Asked.Where(call => !BoundaryCalls.IsOne(call)),
            .. chain.Boundaries.Select(boundary => new ContractCall.SetBoundary(boundary))]));
        Changes = [.. standing, .. strategy.Changes(images, chain.Asked)
            .Where(asked => standing.All(change => change.Image != asked.Image))];
    }

    private void Stand(IReadOnlyList<SpecifiedChange> changes)
    {
        (standing, atOnce) = (changes, new SealedBeacons());
        foreach (SpecifiedChange.FromHeight change in changes.OfType<SpecifiedChange.FromHeight>())
        {
            if ((minimums.GetValueOrDefault(change).Version ?? images[change.Image].Version?.ToString())
                is not { } version) continue;
            atOnce.Add(new SealedBeacon(
                new ServiceEvent.VersionBeacon([new VersionBoundary(change.Height, version)], 0), change.Height));
        }
    }
}

/// <summary>One result of a block: who came to it, what it should have been, and how it was judged.</summary>
/// <param name="result">The result.</param>
/// <param name="specified">By which behaviour the block should be executed.</param>
/// <param name="isWrong">Whether it is not the one that all history executed as specified comes to.</param>
/// <param name="isHeir">Whether that holds of the result that it builds on already.</param>
/// <param name="wrongChunks">Which of its chunks do not follow from their own start as specified.</param>
public sealed class ResultFacts(
    ExecutionResult result, Behaviour specified, bool isWrong, bool isHeir, bool[] wrongChunks)
{
    public ExecutionResult Result => result;

    public Behaviour Specified => specified;

    public bool IsWrong => isWrong;

    public bool IsHeir => isHeir;

    /// <summary>Whether a chunk of its own is wrong, whatever it builds on.</summary>
    public bool HasWrongChunk => System.Array.IndexOf(wrongChunks, true) >= 0;

    /// <summary>Who came to it while no seal of the block was final.</summary>
    public List<int> LiveExecutors { get; } = [];

    /// <summary>All who came to it, each once.</summary>
    public List<int> Executors { get; } = [];

    /// <summary>Approvals by chunk.</summary>
    public int[] Approvals { get; } = new int[result.Chunks.Count];

    /// <summary>Faults that verifiers found, by chunk.</summary>
    public int[] Faults { get; } = new int[result.Chunks.Count];

    /// <summary>The first verification node that found a wrong chunk of it; null as long as none did.</summary>
    public int? Finder { get; set; }

    /// <summary>Wrong chunks that a verifier with the specified rules approves, as their data lacks a register.
    /// </summary>
    internal IReadOnlyList<int> Unverifiable { get; init; } = [];

    public bool IsWrongChunk(int chunk) => wrongChunks[chunk];
}

/// <summary>All results of a block, until it is long sealed.</summary>
/// <param name="id">The block.</param>
/// <param name="height">Its height.</param>
public sealed class BlockFacts(BlockId id, Height height)
{
    public BlockId Id => id;

    public Height Height => height;

    /// <summary>In the order in which somebody first came to them.</summary>
    public List<ResultFacts> Results { get; } = [];

    /// <summary>The result that the chain decided on; null as long as it has not.</summary>
    public ResultId? Sealed { get; set; }
}

/// <summary>Holds every result against what its block comes to when all history is executed as specified.</summary>
/// <remarks>
/// The specified end is computed from what chunks execute, block by block along the results, and takes no node's word.
/// A result that builds on one nobody was heard to come to is trusted at its start: the root's. Keeps three words per
/// block.
/// </remarks>
/// <param name="specification">What should apply.</param>
/// <param name="sensitivity">The draws of the run that decide on sensitivity.</param>
public sealed class Lineage(Specification specification, Luck.Purpose sensitivity)
{
    private readonly Dictionary<BlockId, Commitment> specified = [];
    private readonly Dictionary<ResultId, (BlockId Block, bool IsWrong)> known = [];

    /// <summary>Results with wrong events, and all that build on one: their ids differ although their states may not.
    /// </summary>
    private readonly HashSet<ResultId> ofWrongEvents = [];

    /// <summary>The specified end of a block; null when nobody has executed it.</summary>
    public Commitment? EndOf(BlockId block) =>
        specified.TryGetValue(block, out Commitment end) ? end : null;

    /// <summary>Whether a result is known to be wrong, in its state or in the events of its history.</summary>
    internal bool IsWrong(ExecutionResult result) =>
        (EndOf(result.BlockId) ?? result.End) != result.End || ofWrongEvents.Contains(result.Id);

    /// <summary>What a script comes to at the end of a block when all is executed as specified.</summary>
    public Commitment Answer(ExecutionResult at, ulong content) => specification.Of(at)
        .Execute(sensitivity, EndOf(at.BlockId) ?? at.End, content);

    /// <summary>A block is to be executed again, perhaps by another behaviour.</summary>
    public void Forget(BlockId block) => specified.Remove(block);

    /// <summary>What a result should have been.</summary>
    public ResultFacts Hold(ExecutionResult result)
    {
        specification.Executed(result);
        Behaviour behaviour = specification.Of(result);
        (Commitment end, bool isHeir) = known.TryGetValue(result.PreviousId, out (BlockId Block, bool IsWrong) previous)
            ? (specified[previous.Block], previous.IsWrong)
            : (result.Start, false);
        bool[] wrong = new bool[result.Chunks.Count];
        bool hasWrongEvents = ofWrongEvents.Contains(result.PreviousId);
        int[] unverifiable = [];
        for (int i = 0; i < wrong.Length; i++)
        {
            Chunk chunk = result.Chunks[i];
            end = behaviour.Execute(sensitivity, end, chunk.Content);
            ChunkOutcome right = behaviour.Outcome(sensitivity, chunk.Start, chunk.Content);
            wrong[i] = !right.Matches(chunk.Outcome);
            hasWrongEvents |= right.Events != chunk.Events;
            if (wrong[i] && right.Approves(chunk.Outcome)) unverifiable = [.. unverifiable, i];
        }

        specified[result.BlockId] = end;
        if (hasWrongEvents) ofWrongEvents.Add(result.Id);
        bool isWrong = IsWrong(result);
        known[result.Id] = (result.BlockId, isWrong);
        return new ResultFacts(result, behaviour, isWrong, isHeir, wrong) { Unverifiable = unverifiable };
    }
}
