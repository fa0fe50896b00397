namespace FlowSim.Upgrades;

/// <summary>All inputs that determine a run's software upgrades.</summary>
/// <remarks>It replaces <c>PipelineSpec.Deviations</c>: each node's image determines how it executes.</remarks>
internal sealed record UpgradeSpec
{
    /// <summary>The software builds, referenced elsewhere by index.</summary>
    public required IReadOnlyList<Image> Images { get; init; }

    /// <summary>The upgrade strategy; rolling by default.</summary>
    public Strategy Strategy { get; init; } = new RollingUpgrade();

    /// <summary>Each node's initial image index; nodes beyond the list get image 0.</summary>
    public IReadOnlyList<int> Initial { get; init; } = [];

    public int InitialIndexOf(int node) => node < Initial.Count ? Initial[node] : 0;

    public Image InitialImageOf(int node) => Images[InitialIndexOf(node)];

    /// <summary>A quantile of the start-up time, for the slowest image. <c>draw</c> selects the quantile: 0 is the
    /// lowest, <c>ulong.MaxValue</c> the highest.</summary>
    public SimDuration StartUpAt(ulong draw) => new(Images.Max(image => image.StartUp?.Value(draw) ?? 0));

    /// <summary>The releases in time order. The operator of a node that exits as outdated installs the
    /// newest.</summary>
    /// <remarks>The operator takes the newest release at the time of the exit, whichever boundary stopped the node.
    /// Stop control enforces only a minimum (engine/execution/ingestion/stop/stop_control.go), so a node can skip an
    /// image.</remarks>
    public IReadOnlyList<Release> Releases { get; init; } = [];

    public IReadOnlyList<Rollout> Rollouts { get; init; } = [];

    /// <summary>Scripted operator actions, mostly mistakes.</summary>
    public IReadOnlyList<OperatorAct> Acts { get; init; } = [];

    /// <summary>Scripted incident responses.</summary>
    public IReadOnlyList<RecoveryPlan> Recoveries { get; init; } = [];

    /// <summary>The runbook that operators follow instead of scripted responses; null for none.</summary>
    public Runbook? Runbook { get; init; }

    /// <summary>The procedure by which execution waits at the boundary until the old blocks are sealed and the
    /// verifiers upgraded; null for none.</summary>
    internal Drain? Drain { get; init; }

    /// <summary>The users' procedures that carry out rollouts.</summary>
    internal IEnumerable<Procedure> Procedures => Rollouts.Select(rollout => rollout.Procedure).OfType<Procedure>();

    /// <summary>The operators who are late; null for none.</summary>
    internal Lateness? Late { get; init; }

    /// <summary>Whether the run can have a spork: as planned, or as the runbook's last resort.</summary>
    internal bool MaySpork => Strategy.Spork is not null || Runbook is not null;

    /// <summary>How many versions above the first image's are released or rolled out.</summary>
    internal int NewVersions => Releases.Select(release => release.Image)
        .Concat(Rollouts.Select(rollout => rollout.Image))
        .Select(image => Images[image].Version).Where(version => version?.CompareTo(Images[0].Version) > 0)
        .DistinctBy(version => version!.WithoutBuild().ToString()).Count();

    public OperatorSpec Operators { get; init; } = OperatorSpec.Assumed;

    /// <summary>The successive changes of the reference image, which defines correct execution and is initially image
    /// 0.</summary>
    /// <remarks>Only observers read it. If it is empty, they derive it from governance's calls.</remarks>
    public IReadOnlyList<SpecifiedChange> Specified { get; init; } = [];

    /// <summary>Whether the network's own results define the correct rules at each height, instead of
    /// <see cref="Specified"/>. Only observers read it.</summary>
    public bool HasNetworkReference { get; init; }

    /// <summary>Whether rule changes and bugs select chunks by height and index alone, so that runs with different
    /// blocks have the same affected chunks.</summary>
    public bool DrawsChunksByHeight { get; init; }

    /// <summary>In a run with compressed time, the blocks in which verifiers meet changed chunks at the real rate; null
    /// for none.</summary>
    internal RealTimeHeights? RealTime { get; init; }

    /// <summary>Whether the run's critical chunks are counted. Only observers read it.</summary>
    internal bool CountsCriticalChunks { get; init; }

    internal bool HasConditionalBugs => Images.Any(image => image.Bugs.Any(bug => bug.Conditions is not null));

    /// <summary>Whether every image can decode the given message kind from every other image.</summary>
    internal bool AllImagesRead(MessageKind kind) =>
        Images.All(reader => Images.All(sender => reader.Reads(kind, sender)));
}

/// <summary>The publication of an image.</summary>
/// <param name="Image">The image's index.</param>
internal sealed record Release(SimTime At, int Image);
