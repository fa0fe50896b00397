using System.ComponentModel;

namespace FlowSim.Analysis.Measures;

/// <summary>The mechanism that detects a divergence.</summary>
internal enum Detector : byte
{
    Nobody,

    /// <summary>The node's own checker, which compares its state with the sealed one and exits.</summary>
    Checker,

    /// <summary>A verification node that computes another end state; it only logs the chunk fault.</summary>
    ChunkFault,

    /// <summary>A consensus node with two conflicting seals.</summary>
    Suppressor,

    /// <summary>The node itself, whose protocol state differs from a block's commitment.</summary>
    StateMismatch,

    /// <summary>The node itself, whose leader rule disagrees with a finalized block's proposer.</summary>
    LeaderMismatch,
}

/// <summary>The first time that one mechanism, such as a chunk fault, detected a process's incorrect result.</summary>
/// <param name="Node">The node that made the detection.</param>
internal sealed record Detection(Detector By, string Node, double AtSeconds);

/// <summary>A range of blocks for which a process computed incorrect results, with gaps of at most ten
/// heights.</summary>
/// <param name="First">The lowest height.</param>
/// <param name="Last">The highest height.</param>
/// <param name="FromSeconds">When the process handled the first of these blocks.</param>
/// <param name="UntilSeconds">When it handled the last.</param>
internal sealed record WrongBlocks(ulong First, ulong Last, double FromSeconds, double UntilSeconds);

/// <summary>A process start and its outcome until the node's next start.</summary>
/// <remarks>A process is exposed if it works under rules other than the specified ones, and diverges if a result of it
/// is incorrect.</remarks>
/// <param name="Image">The image's name.</param>
/// <param name="Head">The last height that the node had finalized.</param>
/// <param name="IsRejoin">Whether the node was new, or behind by ten heights or more.</param>
internal sealed record ProcessStart(
    RejoinClass Class, string Node, Role Role, string Image, double StartedAtSeconds, ulong Head, bool IsRejoin)
{
    /// <summary>When the process ended; NaN if it was online at the end of the run.</summary>
    public double EndedAtSeconds { get; init; } = double.NaN;

    /// <summary>Why the process ended; null if it did not.</summary>
    public StopCause? EndedBy { get; init; }

    /// <summary>
    /// When the process first executed a block or verified a chunk; NaN if it did neither. Until then it loads its
    /// state, or catches up.
    /// </summary>
    public double WorksSinceSeconds { get; init; } = double.NaN;

    /// <summary>Blocks that the process executed or verified under rules other than the specified ones.</summary>
    public long ExposedBlocks { get; init; }

    /// <summary>
    /// The chunks of <see cref="ExposedBlocks"/>, excluding those processed on an inherited diverged state.
    /// </summary>
    public long ExposedChunks { get; init; }

    /// <summary>The probability that any of the <see cref="ExposedChunks"/> diverges, given their number.</summary>
    public double DivergenceChance { get; init; }

    /// <summary>
    /// The first height with an incorrect result; null if none. For a process that started from a diverged state, it is
    /// the finalized height at the start.
    /// </summary>
    public ulong? DivergenceHeight { get; init; }

    /// <summary>When the process diverged; NaN if it did not.</summary>
    public double DivergedAtSeconds { get; init; } = double.NaN;

    /// <summary>Blocks with an incorrect result inherited from their parent.</summary>
    public long InheritedResults { get; init; }

    /// <summary>The blocks with incorrect results, whether caused by the process's own rules or inherited.</summary>
    public IReadOnlyList<WrongBlocks> IncorrectBlocks { get; init; } = [];

    /// <summary>
    /// Each detector's first detection of this process's divergence, in time order. Without any, a process that
    /// inherited a diverged state lists that state's earlier detections.
    /// </summary>
    public IReadOnlyList<Detection> Detections { get; init; } = [];

    /// <summary>When the divergence was first detected; NaN if never.</summary>
    public double DetectedAtSeconds => Detections is [var first, ..] ? first.AtSeconds : double.NaN;

    public Detector DetectedBy => Detections is [var first, ..] ? first.By : Detector.Nobody;

    /// <summary>When the node's own checker detected the divergence; NaN if never.</summary>
    public double CheckedAtSeconds =>
        Detections.FirstOrDefault(detection => detection.By == Detector.Checker)?.AtSeconds ?? double.NaN;

    /// <summary>When the node was correct again at <see cref="DivergenceHeight"/> or above; NaN if never.</summary>
    public double RepairedAtSeconds { get; init; } = double.NaN;

    /// <summary>Whether the node is new, starting from a snapshot or the root block.</summary>
    public bool IsNew { get; init; }

    /// <summary>
    /// Whether reports list this start. First starts appear only if they used the wrong rules or diverged.
    /// </summary>
    public bool IsNotable => Class != RejoinClass.First || IsExposed || HasDiverged;

    public bool IsExposed => ExposedBlocks > 0;

    /// <summary>
    /// Whether the process diverged: it misjudged a chunk, or its node's state differed from the specified one,
    /// whichever process caused that.
    /// </summary>
    public bool HasDiverged => DivergenceHeight is not null;

    public bool IsUndetected => HasDiverged && DetectedBy == Detector.Nobody;
}

/// <summary>
/// The category of a process start. In the descriptions, a rule change is the point in the chain from which new rules
/// apply.
/// </summary>
/// <remarks>A class's external name is its member name (<c>ClassMetrics.NameOf</c>), and its description appears in its
/// metrics' definitions. Records store its number, so a new class goes last.</remarks>
internal enum RejoinClass : byte
{
    [Description("First starts from the root block")]
    First,

    [Description("Restarts with unchanged software, of a node that missed no rule change")]
    RestartedUnchanged,

    [Description("Restarts with the new software before the rule change activates")]
    UpgradedEarly,

    [Description("Restarts with the new software after the old software stopped at the rule change")]
    UpgradedAfterStop,

    [Description("Restarts with the old software, of a node that missed the rule change")]
    ReturnedOutdated,

    [Description("Restarts with the new software, of a node that missed the rule change")]
    ReturnedUpgraded,

    [Description("Restarts with the new software from a backup taken before the rule change")]
    RestoredBackup,

    [Description("New nodes with the old software and a snapshot taken between the announcement and the activation of "
        + "the rule change")]
    JoinedEarlyOutdated,

    [Description("New nodes with the old software and a snapshot taken after the rule change or at a spork root")]
    JoinedLateOutdated,

    [Description("New nodes with the new software and a snapshot taken after the rule change or at a spork root")]
    JoinedLateUpgraded,

    [Description("New nodes with the new software and a snapshot taken before the rule change")]
    JoinedEarlyUpgraded,

    [Description("Starts with a database copied from a diverged node")]
    ClonedDiverged,

    [Description("Restarts with the newest software, of a node that missed two or more rule changes")]
    SkippedUpgrade,

    [Description("Starts that fit no other class, such as a software change with no rule change nearby")]
    Unclassified,
}

/// <summary>Outcome counts for a subset of a run's starts.</summary>
/// <param name="Exposed">Starts that used rules other than the specified ones.</param>
/// <param name="Diverged">Starts with an incorrect result.</param>
/// <param name="Undetected">Starts whose incorrect result went undetected.</param>
/// <param name="ExpectedDivergences">The expected number of divergences given their exposed chunks: a sum of
/// probabilities.</param>
internal readonly record struct StartCounts(int Starts, int Exposed, int Diverged, int Undetected,
    double ExpectedDivergences)
{
    public static StartCounts Of(IReadOnlyList<ProcessStart> starts, Predicate<ProcessStart> isCounted)
    {
        StartCounts sum = default;
        foreach (ProcessStart start in starts)
        {
            if (!isCounted(start)) continue;
            sum = new StartCounts(sum.Starts + 1, sum.Exposed + (start.IsExposed ? 1 : 0),
                sum.Diverged + (start.HasDiverged ? 1 : 0), sum.Undetected + (start.IsUndetected ? 1 : 0),
                sum.ExpectedDivergences + start.DivergenceChance);
        }

        return sum;
    }
}

/// <summary>The network-wide timeline of an upgrade; process starts hold the per-node details.</summary>
/// <param name="End">When the run ended.</param>
/// <param name="Changes">The rule changes, in order.</param>
/// <param name="Stages">Finality, execution and sealing.</param>
internal sealed record UpgradeTimeline(
    SimTime End, IReadOnlyList<RuleChange> Changes, IReadOnlyList<StageTimeline> Stages);

/// <summary>A change of the specified execution rules. Times are null for what did not happen.</summary>
/// <param name="Image">The image whose rules apply from then on.</param>
/// <param name="Height">The first height under the new rules; null while unknown.</param>
/// <param name="AnnouncedAt">When an execution node first executed the block that announces it.</param>
/// <param name="SealedAt">When that block's seal was finalized, which informs the nodes.</param>
/// <param name="ActivatedAt">When the first block under the new rules was finalized.</param>
internal sealed record RuleChange(
    string Image, ulong? Height, SimTime? AnnouncedAt, SimTime? SealedAt, SimTime? ActivatedAt);

/// <summary>The stalls and degraded periods of finalization, execution or sealing.</summary>
/// <param name="Stalls">The gaps behind the metrics of downtime. Reports read <see cref="Health.Stalls"/>.</param>
/// <param name="DegradedPeriods">The degraded periods: stalled, or still catching up.</param>
internal sealed record StageTimeline(string Name, IReadOnlyList<Outage> Stalls, IReadOnlyList<Outage> DegradedPeriods)
{
    public static StalledStage StageNamed(string name) => name switch
    {
        "finality" => StalledStage.Finalization,
        "execution" => StalledStage.Execution,
        _ => StalledStage.Sealing,
    };
}
