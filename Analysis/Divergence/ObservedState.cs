using FlowSim.Analysis.Measures;
using FlowSim.ProtocolState;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Analysis.Divergence;

/// <summary>
/// The observed run state that divergence recorders share. Each notice updates it before they receive the notice; a
/// node's new image is recorded afterwards.
/// </summary>
/// <remarks>It knows which nodes are online with which image, how far the chain has got, and how far each rule change
/// has: its announcement is emitted, then sealed, and the change activates when a block under its rules is
/// finalized.</remarks>
internal sealed class ObservedState
{
    private static readonly SimDuration OutdatedGracePeriod = SimDuration.FromSeconds(60);

    private readonly Role[] roles;
    private readonly bool[] isUp;
    private readonly int[] images;
    private readonly Dictionary<SpecifiedChange, ChangeProgress> progress = [];
    private readonly Specification specification;

    /// <summary>The images that have run on some node, and the broken ones that have failed to start on one.</summary>
    private readonly HashSet<int> startedImages = [], brokenImages = [];

    public ObservedState(RunSpec run)
    {
        Run = run;
        specification = Specification.Of(run);
        roles = [.. run.Nodes.Select(node => node.Role)];
        isUp = new bool[run.Nodes.Count];
        images = new int[run.Nodes.Count];
        for (int node = 0; node < images.Length && node < run.Upgrade!.Initial.Count; node++)
            images[node] = run.Upgrade.Initial[node];
        Beacons = new KnownBeacons(run);
        Reference = new ReferenceExecution(specification, Sensitivity.DrawsOf(run));
        Availability = new Availability(run.Pipeline?.Sealing.RequiredExecutors ?? 1)
        { HasPipeline = run.Pipeline is not null };
    }

    public RunSpec Run { get; }

    public Specification Specification => specification;

    public ReferenceExecution Reference { get; }

    public KnownBeacons Beacons { get; }

    public Availability Availability { get; }

    /// <summary>The highest height finalized by any node.</summary>
    public Height FinalizedHeight { get; private set; }

    /// <summary>The protocol state of the highest finalized block.</summary>
    internal CommittedState? FinalState { get; private set; }

    /// <summary>The highest height whose seal any node has finalized.</summary>
    public Height Sealed { get; private set; }

    /// <summary>The highest height executed by any node.</summary>
    public Height ExecutedHeight { get; private set; }

    /// <summary>The root of the last spork; null when there was none.</summary>
    public Block? SporkRoot { get; private set; }

    /// <summary>How many rule changes have activated: the network has finalized a block under their rules.</summary>
    public int Passed => specification.Changes.Count(change => ProgressOf(change).ActivatedAt is not null);

    /// <summary>Like <see cref="Passed"/>, but without compiled-in forks that a release postponed or
    /// withdrew.</summary>
    internal int Activations =>
        specification.Changes.Count(change => ProgressOf(change).ActivatedAt is not null
            && specification.IsActivation(change));

    /// <summary>Like <see cref="Activations"/>, but without the changes that a broken image has defeated so far.
    /// </summary>
    internal int Completed =>
        specification.Changes.Count(change => specification.IsActivation(change) && TookEffectAt(change) is not null);

    /// <summary>The boundaries of the latest sealed version beacon.</summary>
    public IReadOnlyList<VersionBoundary> Boundaries { get; private set; } = [];

    public Role RoleOf(int node) => roles[node];

    public bool IsUp(int node) => isUp[node];

    /// <summary>The index of the image of a node's current or last process.</summary>
    public int ImageOf(int node) => images[node];

    /// <summary>The rules by which a node executes or verifies a result's block.</summary>
    public Behaviour BehaviourOf(int node, ExecutionResult result) =>
        specification.BehaviourOf(images[node], result, Beacons.Get(node));

    /// <summary>
    /// The activation status of each rule change; a refused change has no height and never activates.
    /// </summary>
    public IReadOnlyList<Trigger> Triggers() =>
    [
        .. specification.Changes.Select(change =>
            new Trigger(change, FirstHeightOf(change), HasActivated: FirstHeightOf(change) <= FinalizedHeight,
                ProgressOf(change).SealingBlockHeight)),
    ];

    /// <summary>When each rule change was announced and activated.</summary>
    public IReadOnlyList<RuleChange> ChangeTimelines() =>
    [
        .. specification.Changes.Where(specification.IsActivation).Select(change => new RuleChange(
            Run.Upgrade!.Images[change.Image].Name,
            FirstHeightOf(change)?.Value, ProgressOf(change).EmittedAt, ProgressOf(change).SealedAt,
            TookEffectAt(change))),
    ];

    /// <summary>Counts online nodes whose image does not support the last change that activated at least a minute
    /// ago.</summary>
    public int OutdatedNodes(SimTime at)
    {
        SpecifiedChange? lastActivated = null;
        foreach (SpecifiedChange change in specification.Changes)
        {
            if (ProgressOf(change).ActivatedAt is { } since && since + OutdatedGracePeriod <= at)
                lastActivated = change;
        }

        if (lastActivated is null) return 0;
        return Enumerable.Range(0, isUp.Length)
            .Count(node => isUp[node] && !specification.IsSupportedBy(lastActivated, images[node]));
    }

    internal void MarkOnline(int node) => isUp[node] = true;

    internal void MarkOffline(int node) => isUp[node] = false;

    internal void SetImage(int node, int image)
    {
        images[node] = image;
        startedImages.Add(image);
    }

    internal void MarkBroken(int image) => brokenImages.Add(image);

    internal void OnExecuted(ExecutionResult result, SimTime at)
    {
        if (result.Height > ExecutedHeight) ExecutedHeight = result.Height;
        foreach (ServiceEvent serviceEvent in result.ServiceEvents)
        {
            foreach (ChangeProgress announced in AnnouncedBy(serviceEvent)) announced.EmittedAt ??= at;
        }
    }

    /// <summary>Handles the first finalization of a height by any node.</summary>
    internal void OnFinalized(Block block, SimTime at)
    {
        (FinalizedHeight, FinalState) = (block.Height, block.State);
        specification.OnFinalized(block);
        RecordFirstHeights(block);
        foreach (SpecifiedChange change in specification.Changes)
        {
            if (FirstHeightOf(change) <= FinalizedHeight) ProgressOf(change).ActivatedAt ??= at;
        }
    }

    /// <summary>Handles a spork, whose root block is final by definition.</summary>
    internal void OnSpork(Notice.Sporked spork)
    {
        SporkRoot = spork.Root;
        FinalizedHeight = spork.Root.Height;
        Sealed = ((Payload.Main)spork.Root.Payload!).LastSeal.Height;
        specification.RecordSpork(spork.FirstExecuted);
        RecordFirstHeights(spork.Root);
    }

    /// <summary>Records the activation height of rule changes whose height is not known in advance.</summary>
    private void RecordFirstHeights(Block block)
    {
        foreach (SpecifiedChange change in specification.Changes)
        {
            if (FirstHeightOf(change) is null && specification.Applies(change, block))
                ProgressOf(change).FirstHeight = block.Height;
        }
    }

    /// <summary>When a change activated; null if it did not, or a broken image defeated it.</summary>
    /// <remarks>Consensus passes a height whatever the other roles run. So once the change's image has failed to start,
    /// a node must have run the new rules, and a block under them must be sealed.</remarks>
    private SimTime? TookEffectAt(SpecifiedChange change)
    {
        if (!brokenImages.Contains(change.Image)) return ProgressOf(change).ActivatedAt;
        bool hasRun = startedImages.Any(image => specification.IsSupportedBy(change, image));
        bool isSealed = Run.Pipeline is null || FirstHeightOf(change) <= Sealed;
        return hasRun && isSealed ? ProgressOf(change).ActivatedAt : null;
    }

    private Height? FirstHeightOf(SpecifiedChange change) =>
        specification.FirstHeightOf(change) ?? ProgressOf(change).FirstHeight;

    /// <summary>Handles the first finalized seal of a height.</summary>
    internal void OnSealFinalized(Seal seal, Block sealingBlock, SimTime at)
    {
        Sealed = seal.Height;
        foreach (ServiceEvent serviceEvent in seal.Result.ServiceEvents)
        {
            if (serviceEvent is ServiceEvent.VersionBeacon beacon) Boundaries = beacon.Boundaries;
            if (IsRejected(serviceEvent, sealingBlock)) continue;
            foreach (ChangeProgress announced in AnnouncedBy(serviceEvent))
            {
                announced.SealingBlockHeight ??= sealingBlock.Height;
                announced.SealedAt ??= at;
            }
        }
    }

    /// <summary>
    /// Whether an event requests a version upgrade that the sealing block's protocol state did not schedule.
    /// </summary>
    private static bool IsRejected(ServiceEvent serviceEvent, Block sealingBlock)
    {
        if (serviceEvent is not ServiceEvent.Activation requested || sealingBlock.State is not KeyValueSnapshot state)
            return false;
        var scheduled = requested is ServiceEvent.ExecutionVersionUpgrade ? state.Execution.Upgrade : state.Upgrade;
        return scheduled?.Version != requested.NewVersion;
    }

    private IEnumerable<ChangeProgress> AnnouncedBy(ServiceEvent serviceEvent) =>
        specification.PossibleChanges.Where(change => change.IsAnnouncedBy(serviceEvent)).Select(ProgressOf);

    private ChangeProgress ProgressOf(SpecifiedChange change) =>
        progress.TryGetValue(change, out ChangeProgress? known) ? known : progress[change] = new ChangeProgress();

    /// <summary>When a rule change was first emitted, sealed and activated.</summary>
    private sealed class ChangeProgress
    {
        public SimTime? EmittedAt { get; set; }

        public SimTime? SealedAt { get; set; }

        /// <summary>The height of the block that sealed the announcement.</summary>
        public Height? SealingBlockHeight { get; set; }

        /// <summary>The first finalized height under the change, if it is not known in advance.</summary>
        public Height? FirstHeight { get; set; }

        public SimTime? ActivatedAt { get; set; }
    }
}

/// <summary>The facts used to classify a process start.</summary>
/// <param name="PreviousImage">The previous process's image; null at a first start.</param>
/// <param name="Image">The new process's image.</param>
/// <param name="Head">The finalized height of its disk or root snapshot.</param>
/// <param name="Cause">Why the previous process ended; null if there was none or the cause is unknown.</param>
/// <param name="IsRestored">Whether a backup was restored meanwhile.</param>
/// <param name="IsBootstrapped">Whether it bootstraps from a root snapshot.</param>
/// <param name="IsCopyOfDiverged">Whether its disk was copied from a node with a diverged state.</param>
internal readonly record struct StartFacts(
    int? PreviousImage, int Image, Height Head, StopCause? Cause, bool IsRestored, bool IsBootstrapped,
    bool IsCopyOfDiverged = false);

/// <summary>The activation status of a rule change.</summary>
/// <param name="Height">The first height under the change; null while unknown.</param>
/// <param name="HasActivated">Whether any node has finalized a block under the change.</param>
/// <param name="AnnouncedAt">The height at which its announcement was sealed; null if none was observed.</param>
internal readonly record struct Trigger(SpecifiedChange Change, Height? Height, bool HasActivated, Height? AnnouncedAt);

/// <summary>Classifies process starts.</summary>
/// <remarks>A copy of a correct node's disk is treated like a backup: its head may precede an activation.</remarks>
internal static class StartClassifier
{
    /// <param name="triggers">The run's rule changes, in order.</param>
    /// <param name="specification">Decides which images support which change.</param>
    public static RejoinClass Classify(
        in StartFacts start, IReadOnlyList<Trigger> triggers, Specification specification)
    {
        if (start.IsBootstrapped) return ClassifyNewNode(in start, triggers, specification);
        if (start.PreviousImage is not { } previousImage) return RejoinClass.First;
        if (start.IsCopyOfDiverged) return RejoinClass.ClonedDiverged;
        int missedChanges = 0;
        Trigger? lastMissed = null;
        foreach (Trigger trigger in triggers)
        {
            if (!trigger.HasActivated || start.Head >= trigger.Height) continue;
            missedChanges++;
            lastMissed = trigger;
        }

        if (lastMissed is not { } newest)
            return ClassifyWithoutMissedChange(in start, previousImage, triggers, specification);
        if (!specification.IsSupportedBy(newest.Change, start.Image)) return RejoinClass.ReturnedOutdated;
        if (start.IsRestored) return RejoinClass.RestoredBackup;
        if (missedChanges > 1) return RejoinClass.SkippedUpgrade;
        return start.Cause == StopCause.Outdated ? RejoinClass.UpgradedAfterStop : RejoinClass.ReturnedUpgraded;
    }

    private static RejoinClass ClassifyWithoutMissedChange(
        in StartFacts start, int previousImage, IReadOnlyList<Trigger> triggers, Specification specification)
    {
        if (start.Image == previousImage) return RejoinClass.RestartedUnchanged;
        bool supportsActivatedChange = false;
        foreach (Trigger trigger in triggers)
        {
            bool supportsChange = specification.IsSupportedBy(trigger.Change, start.Image);
            if (!trigger.HasActivated && supportsChange) return RejoinClass.UpgradedEarly;
            supportsActivatedChange |= trigger.HasActivated && supportsChange;
        }

        return supportsActivatedChange && start.Cause == StopCause.Outdated
            ? RejoinClass.UpgradedAfterStop
            : RejoinClass.Unclassified;
    }

    /// <summary>
    /// Classifies a new node relative to the first activation after its root snapshot. If there is none, the last
    /// activation before the snapshot is used. That earlier activation is also used if the node's image is outdated and
    /// the snapshot lacks the later activation's announcement.
    /// </summary>
    private static RejoinClass ClassifyNewNode(
        in StartFacts start, IReadOnlyList<Trigger> triggers, Specification specification)
    {
        RejoinClass byLastActivation = RejoinClass.Unclassified;
        foreach (Trigger trigger in triggers)
        {
            bool supportsChange = specification.IsSupportedBy(trigger.Change, start.Image);
            if (trigger.HasActivated && start.Head >= trigger.Height)
                byLastActivation = supportsChange ? RejoinClass.JoinedLateUpgraded : RejoinClass.JoinedLateOutdated;
            else if (supportsChange) return RejoinClass.JoinedEarlyUpgraded;
            else return start.Head >= trigger.AnnouncedAt ? RejoinClass.JoinedEarlyOutdated : byLastActivation;
        }

        return byLastActivation;
    }
}
