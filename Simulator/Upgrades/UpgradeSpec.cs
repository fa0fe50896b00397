using FlowSim.ProtocolState;

namespace FlowSim.Upgrades;

/// <summary>Everything that decides how a run's software changes.</summary>
/// <remarks>It takes the place of <c>PipelineSpec.Deviations</c>: nodes execute by their images.</remarks>
public sealed record UpgradeSpec
{
    /// <summary>The builds of the software; others refer to them by number.</summary>
    public required IReadOnlyList<Image> Images { get; init; }

    /// <summary>How the network changes; by default everybody as it suits.</summary>
    public Strategy Strategy { get; init; } = new RollingUpgrade();

    /// <summary>The number of each node's first image; nodes beyond the list have the first.</summary>
    public IReadOnlyList<int> Initial { get; init; } = [];

    /// <summary>The image with which a node begins.</summary>
    public Image FirstOf(int node) => Images[node < Initial.Count ? Initial[node] : 0];

    /// <summary>The longest start-up time of any image at a quantile, which is given as a draw.</summary>
    public SimDuration StartUpAt(ulong draw) => new(Images.Max(image => image.StartUp?.Value(draw) ?? 0));

    /// <summary>When images come out, in time order: an operator whose node says that it is too old takes the newest.
    /// </summary>
    /// <remarks>The newest as of the node's end, whatever boundary ended it: stop control asks for a minimum
    /// (engine/execution/ingestion/stop/stop_control.go), so nothing holds a node that skips an image.</remarks>
    public IReadOnlyList<Release> Releases { get; init; } = [];

    public IReadOnlyList<Rollout> Rollouts { get; init; } = [];

    /// <summary>What operators do beside, mistakes above all.</summary>
    public IReadOnlyList<OperatorAct> Acts { get; init; } = [];

    /// <summary>What they do about incidents.</summary>
    public IReadOnlyList<RecoveryPlan> Recoveries { get; init; } = [];

    /// <summary>The runbook that they follow instead; null for none.</summary>
    public Runbook? Runbook { get; init; }

    /// <summary>Whether the run can have a spork: as planned, or as the runbook's last resort.</summary>
    internal bool MaySpork => Strategy.Spork is not null || Runbook is not null;

    public OperatorSpec Operators { get; init; } = OperatorSpec.Assumed;

    /// <summary>Which image executes as specified from where on, in order; the first image does so before.</summary>
    /// <remarks>Recorders alone read it. Where it is empty they take it from what governance does.</remarks>
    public IReadOnlyList<SpecifiedChange> Specified { get; init; } = [];

    /// <summary>Whether the network's own results say which rules are correct at each height, instead of
    /// <see cref="Specified"/>. Recorders alone read it.</summary>
    public bool HasNetworkReference { get; init; }

    /// <summary>Whether a chunk's height and index alone decide which rules and bugs affect it, so that runs with other
    /// blocks meet the same affected chunks.</summary>
    public bool DrawsChunksByHeight { get; init; }

    /// <summary>Whether every image reads a kind of message from every other.</summary>
    internal bool AllImagesRead(MessageKind kind) =>
        Images.All(reader => Images.All(sender => reader.Reads(kind, sender)));
}

/// <summary>An image comes out.</summary>
/// <param name="At">When.</param>
/// <param name="Image">Its number.</param>
public sealed record Release(SimTime At, int Image);

/// <summary>A awaited: the blocks from which on another image executes as everybody should.</summary>
/// <remarks>Only recorders read it. No node knows it, and nothing that a node does may depend on it.</remarks>
/// <param name="Image">The number of the image whose behaviour is the specified one from there on.</param>
public abstract record SpecifiedChange(int Image)
{
    /// <summary>Whether a block is beyond the change.</summary>
    /// <param name="height">The block's height.</param>
    /// <param name="state">The protocol state that it commits to; null in worlds without one.</param>
    /// <param name="sporked">The lowest height that was executed after a spork; null before any.</param>
    public abstract bool Applies(Height height, CommittedState? state, Height? sporked);

    /// <summary>The same for a block with a timestamp. Recorders call this one.</summary>
    public virtual bool Applies(Height height, CommittedState? state, Height? sporked, SimTime timestamp) =>
        Applies(height, state, sporked);

    /// <summary>The first height beyond the change; null when only blocks can tell.</summary>
    /// <param name="sporked">The lowest height that was executed after a spork; null before any.</param>
    public virtual Height? First(Height? sporked) => null;

    /// <summary>Whether a service event tells nodes of the change.</summary>
    public virtual bool IsAnnouncedBy(ServiceEvent emitted) => false;

    /// <summary>The changes that governance asks for: versions of the protocol, versions of execution, then boundaries.
    /// </summary>
    /// <remarks>Every call counts as granted: recorders pass only the boundaries that the contract holds, and a version
    /// applies only to blocks that have it.</remarks>
    /// <param name="images">The images of the run.</param>
    /// <param name="asked">The calls of governance, in order.</param>
    public static IReadOnlyList<SpecifiedChange> AskedFor(
        IReadOnlyList<Image> images, IReadOnlyList<ContractCall> asked)
    {
        SortedList<Height, SpecifiedChange> boundaries = [];
        SortedSet<ulong> versions = [];
        SortedSet<ulong> ofExecution = [];
        foreach (ContractCall call in asked)
        {
            switch (call)
            {
                case ContractCall.SetBoundary { Boundary: var boundary }:
                    boundaries.Remove(boundary.Height);
                    if (ImageMeeting(images, boundary.Version) is { } meeting)
                        boundaries.Add(boundary.Height, new FromHeight(boundary.Height, meeting));
                    break;
                case ContractCall.DeleteBoundary { Height: var height }:
                    boundaries.Remove(height);
                    break;
                case ContractCall.Emit { Event: ServiceEvent.ProtocolStateVersionUpgrade upgrade }:
                    versions.Add(upgrade.NewVersion);
                    break;
                case ContractCall.Emit { Event: ServiceEvent.ExecutionVersionUpgrade upgrade }:
                    ofExecution.Add(upgrade.NewVersion);
                    break;
            }
        }

        return
        [
            .. OfProtocol(images, versions),
            .. ImagesFor(images, ofExecution, image => image.Execution, entry => entry.ExecutionVersion)
                .Select(one => new FromExecutionVersion(one.Version, one.Image)),
            .. boundaries.Values,
        ];
    }

    /// <summary>The number of the image that a version boundary specifies; null if none is new enough.</summary>
    /// <remarks>A boundary is a minimum. It specifies the oldest image that meets it, or leaves the first image
    /// specified if that does. Of images with one version the first counts.</remarks>
    /// <param name="images">The images of the run.</param>
    /// <param name="minimum">The boundary's version.</param>
    public static int? ImageMeeting(IReadOnlyList<Image> images, string minimum)
    {
        int? oldest = null;
        for (int i = 0; i < images.Count && oldest != 0; i++)
        {
            if (images[i].Meets(minimum)
                && (oldest is not { } other || images[i].Version!.CompareTo(images[other].Version) < 0)) oldest = i;
        }

        return oldest;
    }

    /// <summary>The changes that some versions of the protocol state bring, in ascending order.</summary>
    internal static IEnumerable<SpecifiedChange> OfProtocol(IReadOnlyList<Image> images, IEnumerable<ulong> versions) =>
        ImagesFor(images, versions, image => image.Protocol, entry => entry.ProtocolVersion)
            .Select(one => new FromVersion(one.Version, one.Image));

    /// <summary>For each version the first image that handles it.</summary>
    /// <remarks>An image that is specified before may handle the next version without knowing its rules. The first
    /// image with a behaviour for that version, if there is one, then has them.</remarks>
    private static IEnumerable<(ulong Version, int Image)> ImagesFor(IReadOnlyList<Image> images,
        IEnumerable<ulong> versions, Func<Image, VersionSupport> support, Func<ImageBehaviour, ulong?> condition)
    {
        int before = 0;
        foreach (ulong version in versions)
        {
            int[] able = [.. Enumerable.Range(0, images.Count).Where(i => support(images[i]).Reads(version))];
            if (able.Length == 0) continue;
            before = able[0] > before ? able[0] : able.FirstOrDefault(
                i => images[i].Behaviours.Any(entry => condition(entry) == version),
                able.Contains(before) ? before : able[0]);
            yield return (version, before);
        }
    }

    /// <summary>From a height on: what a version boundary means.</summary>
    /// <param name="Height">The first height.</param>
    public sealed record FromHeight(Height Height, int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) => height >= Height;

        public override Height? First(Height? sporked) => Height;

        public override bool IsAnnouncedBy(ServiceEvent emitted)
        {
            if (emitted is not ServiceEvent.VersionBeacon beacon) return false;
            foreach (VersionBoundary boundary in beacon.Boundaries)
            {
                if (boundary.Height == Height) return true;
            }

            return false;
        }
    }

    /// <summary>For blocks with a timestamp or a later one: a height that only the blocks tell.</summary>
    /// <param name="Time">The first timestamp.</param>
    public sealed record FromTime(SimTime Time, int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) =>
            Applies(height, state, sporked, SimTime.Zero);

        public override bool Applies(Height height, CommittedState? state, Height? sporked, SimTime timestamp) =>
            timestamp >= Time;
    }

    /// <summary>For what is executed after a spork: a height that only the spork tells.</summary>
    public sealed record FromRoot(int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) => height >= sporked;

        public override Height? First(Height? sporked) => sporked;
    }

    /// <summary>For blocks of a version of the protocol state and newer ones.</summary>
    /// <param name="Version">The first version.</param>
    public sealed record FromVersion(ulong Version, int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) =>
            ((state as KeyValueSnapshot)?.Version ?? 0) >= Version;

        public override bool IsAnnouncedBy(ServiceEvent emitted) =>
            emitted is ServiceEvent.ProtocolStateVersionUpgrade upgrade && upgrade.NewVersion == Version;
    }

    /// <summary>For blocks that are executed by a version and newer ones.</summary>
    /// <param name="Version">The first version.</param>
    public sealed record FromExecutionVersion(ulong Version, int Image) : SpecifiedChange(Image)
    {
        public override bool Applies(Height height, CommittedState? state, Height? sporked) =>
            state is KeyValueSnapshot known && known.Execution.Version >= Version;

        public override bool IsAnnouncedBy(ServiceEvent emitted) =>
            emitted is ServiceEvent.ExecutionVersionUpgrade upgrade && upgrade.NewVersion == Version;
    }
}
