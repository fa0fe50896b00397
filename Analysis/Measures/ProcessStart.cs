using System.ComponentModel;

namespace FlowSim.Analysis.Measures;

/// <summary>Who finds a wrong execution.</summary>
public enum Detector : byte
{
    Nobody,

    /// <summary>The node itself, which holds its state against the sealed one and ends.</summary>
    Checker,

    /// <summary>A verification node that comes to another end: it says so in its own log only.</summary>
    ChunkFault,

    /// <summary>A consensus node with two contradicting seals.</summary>
    Suppressor,

    /// <summary>The node, which comes to another protocol state than a block commits to.</summary>
    StateMismatch,

    /// <summary>The node, whose leader rule names another leader than the one of a finalized block.</summary>
    LeaderMismatch,
}

/// <summary>Somebody finds out that a process came to something wrong.</summary>
/// <param name="By">How.</param>
/// <param name="Node">Who did first in that way.</param>
/// <param name="AtSeconds">When.</param>
public sealed record Detection(Detector By, string Node, double AtSeconds);

/// <summary>Blocks that a process came to something wrong on, each less than ten heights from another.</summary>
/// <param name="First">The lowest height.</param>
/// <param name="Last">The highest.</param>
/// <param name="FromSeconds">When it came to the first of them.</param>
/// <param name="UntilSeconds">When it came to the last.</param>
public sealed record WrongBlocks(ulong First, ulong Last, double FromSeconds, double UntilSeconds);

/// <summary>A start of a process and what came of it until the node's next one.</summary>
/// <param name="Class">The situation.</param>
/// <param name="Node">The node's name.</param>
/// <param name="Role">The node's role.</param>
/// <param name="Image">The image's name.</param>
/// <param name="StartedAtSeconds">When.</param>
/// <param name="Head">The last height that the node had finalized.</param>
/// <param name="IsRejoin">Whether it was behind by ten heights or more, or new.</param>
public sealed record ProcessStart(
    RejoinClass Class, string Node, Role Role, string Image, double StartedAtSeconds, ulong Head, bool IsRejoin)
{
    /// <summary>When it ended; not a number if it was up at the end of the run.</summary>
    public double EndedAtSeconds { get; init; } = double.NaN;

    /// <summary>Why it ended; null if it did not.</summary>
    public StopCause? EndedBy { get; init; }

    /// <summary>When it executed its first block or judged its first chunk; not a number if it did neither. Until then
    /// it loads its state, or catches up.</summary>
    public double WorksSinceSeconds { get; init; } = double.NaN;

    /// <summary>Blocks that it executed or judged by another behaviour than the specified one.</summary>
    public long ExposedBlocks { get; init; }

    /// <summary>Chunks of them, on a history that was right when the process started.</summary>
    public long ExposedChunks { get; init; }

    /// <summary>The probability that any of those chunks comes out otherwise, given their number.</summary>
    public double ManifestChance { get; init; }

    /// <summary>Height of the first block that came out wrong; null when none did. Who began with a wrong state has the
    /// head with which it began.</summary>
    public ulong? ManifestHeight { get; init; }

    /// <summary>When it did; not a number when none did.</summary>
    public double ManifestAtSeconds { get; init; } = double.NaN;

    /// <summary>Blocks that are wrong only because their history is.</summary>
    public long Heirs { get; init; }

    /// <summary>Where it came to something wrong, for its own rules or for the history that it builds on.</summary>
    public IReadOnlyList<WrongBlocks> Wrong { get; init; } = [];

    /// <summary>Who found out, in order of time: the first of each kind. If nobody has since the start, who knew before
    /// that the state with which it began is wrong.</summary>
    public IReadOnlyList<Detection> Detections { get; init; } = [];

    /// <summary>When it was first found; not a number when it was not.</summary>
    public double DetectedAtSeconds => Detections is [var first, ..] ? first.AtSeconds : double.NaN;

    /// <summary>How it was first found.</summary>
    public Detector By => Detections is [var first, ..] ? first.By : Detector.Nobody;

    /// <summary>When the node itself found it; not a number when it did not.</summary>
    public double CheckedAtSeconds =>
        Detections.FirstOrDefault(detection => detection.By == Detector.Checker)?.AtSeconds ?? double.NaN;

    /// <summary>When the node was right again at that height or above; not a number when it was not.</summary>
    public double RepairedAtSeconds { get; init; } = double.NaN;

    /// <summary>Whether it is a new node, with a snapshot or at the root.</summary>
    public bool IsNew { get; init; }

    /// <summary>Whether reports list it: of first starts those with something to tell.</summary>
    public bool IsNotable => Class != RejoinClass.First || IsExposed || IsManifest;

    public bool IsExposed => ExposedBlocks > 0;

    /// <summary>Whether it came to a wrong result: its node had another state than the specified rules give, whichever
    /// process made it so, or it judged a chunk wrongly.</summary>
    public bool IsManifest => ManifestHeight is not null;

    public bool IsUndetected => IsManifest && By == Detector.Nobody;
}

/// <summary>In which situation a process starts. "The change" is the point of the chain from which another behaviour
/// is specified.</summary>
/// <remarks>A class is known everywhere by the name of its member (<c>ClassMetrics.NameOf</c>), and its
/// description stands in the meaning of its metrics. Records keep its number, so a new class goes last.</remarks>
public enum RejoinClass : byte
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

/// <summary>What came of some of a run's starts.</summary>
/// <param name="Starts">How many there were.</param>
/// <param name="Exposed">Those that ran another behaviour than the specified one.</param>
/// <param name="Manifest">Those that came to a wrong result.</param>
/// <param name="Undetected">Those of them that nothing found.</param>
/// <param name="Expected">How many would come to another end given their exposed chunks: a sum of chances.</param>
internal readonly record struct StartCounts(int Starts, int Exposed, int Manifest, int Undetected, double Expected)
{
    public static StartCounts Of(IReadOnlyList<ProcessStart> starts, Predicate<ProcessStart> counts)
    {
        StartCounts sum = default;
        foreach (ProcessStart start in starts)
        {
            if (!counts(start)) continue;
            sum = new StartCounts(sum.Starts + 1, sum.Exposed + (start.IsExposed ? 1 : 0),
                sum.Manifest + (start.IsManifest ? 1 : 0), sum.Undetected + (start.IsUndetected ? 1 : 0),
                sum.Expected + start.ManifestChance);
        }

        return sum;
    }
}

/// <summary>How a network went through an upgrade; what each node did is in its starts.</summary>
/// <param name="End">When the run ended.</param>
/// <param name="Changes">When which rules took effect, in order.</param>
/// <param name="Layers">Finality, execution and sealing.</param>
public sealed record UpgradeCourse(
    SimTime End, IReadOnlyList<RuleChange> Changes, IReadOnlyList<LayerCourse> Layers);

/// <summary>A change of the specified execution rules. Times are null for what did not happen.</summary>
/// <param name="Image">The image whose rules hold from there on.</param>
/// <param name="Height">The first height beyond it; null as long as no block is.</param>
/// <param name="AnnouncedAt">When an execution node first executed the block that announces it.</param>
/// <param name="SealedAt">When the seal of that block became final: nodes know from then on.</param>
/// <param name="PassedAt">When the first block beyond it became final.</param>
public sealed record RuleChange(
    string Image, ulong? Height, SimTime? AnnouncedAt, SimTime? SealedAt, SimTime? PassedAt);

/// <summary>How finality, execution or sealing went.</summary>
/// <param name="Name">Which.</param>
/// <param name="Standstills">When nothing moved.</param>
/// <param name="Outages">When it was out of normal: it stood still, or had yet to catch up.</param>
public sealed record LayerCourse(string Name, IReadOnlyList<Outage> Standstills, IReadOnlyList<Outage> Outages);
