using FlowSim.ProtocolState;

namespace FlowSim.Upgrades;

/// <summary>A build of the node software: what it says of itself, and what it does.</summary>
/// <remarks>The two need not agree: a patch that breaks something is an image whose version does not say so.</remarks>
/// <param name="Name">Unique in a run; names draws about it.</param>
/// <param name="Version">The version that it was built as; null when it has none, and then no beacon binds it.</param>
/// <param name="Protocol">The versions of the protocol state that it reads and makes.</param>
/// <param name="Behaviours">How it executes; of two entries that fit the first counts, but compiled-in forks add up.
/// Where none fits it executes as specified.</param>
/// <param name="Schema">The layout of its database: it starts on its own or an older one only.</param>
public sealed record Image(string Name, SemanticVersion? Version, VersionSupport Protocol,
    IReadOnlyList<ImageBehaviour> Behaviours, int Schema = 0)
{
    /// <summary>The versions by which it can execute, where the protocol state has one of its own for that.</summary>
    public VersionSupport Execution { get; init; }

    /// <summary>Where it fails to do so.</summary>
    public IReadOnlyList<Bug> Bugs { get; init; } = [];

    /// <summary>The kinds of message whose format it changes.</summary>
    public IReadOnlyList<MessageFormat> Messages { get; init; } = [];

    /// <summary>Versions whose boundaries its access nodes pass over when they execute scripts: a list that is built in
    /// (version_control.go, defaultCompatibilityOverrides).</summary>
    public IReadOnlyList<SemanticVersion> PassesOver { get; init; } = [];

    /// <summary>How long a process with it takes to come up, in nanoseconds, after the operator's downtime; null for
    /// no time.</summary>
    public Quantiles? StartUp { get; init; }

    /// <summary>How it executes where no version is asked: by its first behaviour, every block alike.</summary>
    public Behaviour ForEveryBlock => Behaviours.Count == 0 ? Behaviour.Specified : Behaviours[0].Behaviour;

    /// <summary>Whether it was built as a boundary's version or a newer one.</summary>
    public bool Meets(string minimum) =>
        SemanticVersion.Parse(minimum) is { } parsed && Version?.CompareTo(parsed) >= 0;

    /// <summary>Whether it meets a boundary's minimum. With an exact maximum, all builds of a release are equal.
    /// </summary>
    public bool MeetsMinimumOf(VersionBoundary boundary) => boundary.HasExactMax()
        ? Version?.WithoutBuild().CompareTo(SemanticVersion.Parse(boundary.Version)?.WithoutBuild()) >= 0
        : Meets(boundary.Version);

    /// <summary>Whether its version is above a boundary's maximum.</summary>
    public bool Exceeds(VersionBoundary boundary) => Version?.Exceeds(boundary.MaxVersion) == true;

    /// <summary>Whether a boundary's minimum and maximum both allow it.</summary>
    public bool Fits(VersionBoundary boundary) => Version is null || (MeetsMinimumOf(boundary) && !Exceeds(boundary));

    /// <summary>Whether it reads messages of a kind as another image sends them.</summary>
    public bool Reads(MessageKind kind, Image sender)
    {
        int sent = sender.FormatOf(kind)?.Sends ?? MessageFormat.First;
        return FormatOf(kind) is { } own
            ? sent >= own.OldestRead && sent <= own.NewestRead
            : sent == MessageFormat.First;
    }

    /// <summary>How it executes a block whose protocol state has a version.</summary>
    public Behaviour BehaviourFor(ulong protocolVersion) =>
        FirstOf(entry => entry.ProtocolVersion is not { } version || version == protocolVersion);

    /// <summary>How it executes a block: by its first behaviour that applies there.</summary>
    public Behaviour FirstOf(Predicate<ImageBehaviour> applies)
    {
        foreach (ImageBehaviour entry in Behaviours)
        {
            if (applies(entry)) return entry.Behaviour;
        }

        return Behaviour.Specified;
    }

    /// <summary>How it executes a block by all its behaviours that apply there, as flow-go's EVM forks add up
    /// (fvm/evm/emulator/config.go).</summary>
    internal Behaviour SumOf(Predicate<ImageBehaviour> applies)
    {
        Behaviour sum = Behaviour.Specified;
        foreach (ImageBehaviour entry in Behaviours)
        {
            if (applies(entry)) sum = sum.Plus(entry.Behaviour);
        }

        return sum;
    }

    private MessageFormat? FormatOf(MessageKind kind)
    {
        foreach (MessageFormat format in Messages)
        {
            if (format.Kind == kind) return format;
        }

        return null;
    }
}

/// <summary>One way in which an image executes. Each strategy looks at one of the conditions at most.</summary>
/// <param name="ProtocolVersion">For blocks of this version of the protocol state; null for all.</param>
/// <param name="Behaviour">The behaviour.</param>
public sealed record ImageBehaviour(ulong? ProtocolVersion, Behaviour Behaviour)
{
    /// <summary>For blocks that are executed by this version; null for all.</summary>
    public ulong? ExecutionVersion { get; init; }

    /// <summary>For blocks from this height on, which is compiled in; null for all.</summary>
    public Height? FromHeight { get; init; }

    /// <summary>For blocks with this timestamp or a later one, which is compiled in; null for all.</summary>
    public SimTime? FromTime { get; init; }

    /// <summary>For blocks for which beacons require this version of the software or a newer one; null for all.
    /// </summary>
    public SemanticVersion? FromVersion { get; init; }

    /// <summary>Whether it applies wherever another one does.</summary>
    public bool Covers(ImageBehaviour other) =>
        (ProtocolVersion is null || ProtocolVersion == other.ProtocolVersion)
        && (ExecutionVersion is null || ExecutionVersion == other.ExecutionVersion)
        && (FromHeight is null || other.FromHeight >= FromHeight)
        && (FromTime is null || other.FromTime >= FromTime)
        && (FromVersion is null || other.FromVersion?.CompareTo(FromVersion) >= 0);
}

/// <summary>A node's behaviours when nothing but its image and a block's protocol version decides.</summary>
public sealed class ImageBehaviours(Image image) : IBehaviours
{
    public Behaviour Of(Height height, CommittedState? state) =>
        image.BehaviourFor((state as KeyValueSnapshot)?.Version ?? 0);
}

/// <summary>Where an image fails to follow its own rules. What is specified knows of no bugs.</summary>
/// <param name="Key">Names it: images with bugs of one name fail on the same chunks.</param>
/// <param name="ChancePerBillion">Chance that it strikes a chunk, per thousand million chunks.</param>
public abstract record Bug(ulong Key, long ChancePerBillion)
{
    private const long Billion = 1_000_000_000;

    /// <summary>It is there for blocks of this version of the protocol state only; null for all.</summary>
    public ulong? ProtocolVersion { get; init; }

    /// <summary>The first height where it is there.</summary>
    public Height From { get; init; }

    /// <summary>The first height where it is there no more; null for never.</summary>
    public Height? Below { get; init; }

    /// <summary>How the outcome of a chunk that it strikes differs.</summary>
    public Difference Difference { get; init; }

    /// <summary>Whether it strikes a chunk of a block: the same chunks at every node.</summary>
    /// <param name="chance">The draws of the run that decide on chunks.</param>
    /// <param name="height">The block's height.</param>
    /// <param name="state">The protocol state that the block commits to; null in worlds without one.</param>
    /// <param name="content">What the chunk executes.</param>
    public bool Strikes(Luck.Purpose chance, Height height, CommittedState? state, ulong content) =>
        height >= From && !(height >= Below)
        && (ProtocolVersion is not { } version || version == ((state as KeyValueSnapshot)?.Version ?? 0))
        && Luck.Below(chance.Draw(Key, content), Billion) < ChancePerBillion;

    /// <summary>The state after a chunk that it strikes; null if the process dies.</summary>
    /// <param name="right">The state by the image's rules.</param>
    /// <param name="process">Names the process.</param>
    public abstract Commitment? EndOf(Commitment right, ulong process);

    /// <summary>The same with the chunk's events and registers.</summary>
    internal ChunkOutcome? OutcomeOf(ChunkOutcome right, ulong process) =>
        EndOf(right.End, process) is not { } wrong ? null
        : Difference == Difference.State ? right with { End = wrong }
        : right.Altered(Difference, EndOf(default, process)!.Value.Value);

    /// <summary>All nodes with the image come to the same wrong state.</summary>
    public sealed record WrongResult(ulong Key, long ChancePerBillion) : Bug(Key, ChancePerBillion)
    {
        public override Commitment? EndOf(Commitment right, ulong process) => new(Mix64.Then(right.Value, Key));
    }

    /// <summary>Every process comes to another state: the image is not deterministic.</summary>
    public sealed record RandomResult(ulong Key, long ChancePerBillion) : Bug(Key, ChancePerBillion)
    {
        public override Commitment? EndOf(Commitment right, ulong process) =>
            new(Mix64.Then(Mix64.Then(right.Value, Key), process));
    }

    /// <summary>The process dies, and so does the next one with the image, as the chunk is still there.</summary>
    public sealed record Crash(ulong Key, long ChancePerBillion) : Bug(Key, ChancePerBillion)
    {
        public override Commitment? EndOf(Commitment right, ulong process) => null;
    }
}

/// <summary>In which format an image sends one kind of message, and which ones it reads.</summary>
/// <remarks>A kind that an image says nothing of it sends and reads in format 1.</remarks>
/// <param name="Kind">The kind.</param>
/// <param name="Sends">The format that it sends.</param>
/// <param name="OldestRead">The oldest format that it reads.</param>
/// <param name="NewestRead">The newest.</param>
public sealed record MessageFormat(MessageKind Kind, int Sends, int OldestRead, int NewestRead)
{
    /// <summary>The format of all messages that no image has changed.</summary>
    public const int First = 1;
}

/// <summary>Which image is installed at each node and which its last process ran; both survive the process.</summary>
public sealed class Installations
{
    private readonly IReadOnlyList<Image> images;
    private readonly int[] onDisk;
    private readonly int[] running;
    private readonly int?[] unmigrated;
    private readonly bool haveFormats;

    /// <param name="images">The images of the run.</param>
    /// <param name="initial">The number of each node's first image; nodes beyond the list have the first.</param>
    /// <param name="nodes">How many nodes there are.</param>
    public Installations(IReadOnlyList<Image> images, IReadOnlyList<int> initial, int nodes)
    {
        this.images = images;
        onDisk = new int[nodes];
        for (int node = 0; node < initial.Count; node++) onDisk[node] = initial[node];
        running = [.. onDisk];
        unmigrated = new int?[nodes];
        foreach (Image image in images) haveFormats |= image.Messages.Count > 0;
    }

    /// <summary>The number of the image that a node's next process runs.</summary>
    public int OnDisk(int node) => onDisk[node];

    /// <summary>The number of the image that a node's present or last process runs.</summary>
    public int Running(int node) => running[node];

    public void Install(int node, int image) => onDisk[node] = image;

    /// <summary>From now on a node's database is not migrated before it starts an image.</summary>
    /// <param name="node">The node.</param>
    /// <param name="image">What the image of the same version is as good as on a database of the old layout.</param>
    public void ForgetMigration(int node, int image) => unmigrated[node] = image;

    /// <summary>A node is about to start from a database of some layout; whether that has to be migrated.</summary>
    public bool NeedsMigration(int node, int schema)
    {
        Image next = NextOf(node);
        if (next.Schema <= schema) return false;
        if (unmigrated[node] is not { } image || images[image].Version?.CompareTo(next.Version) != 0) return true;
        onDisk[node] = image;
        return false;
    }

    /// <summary>A process starts with the image that is installed.</summary>
    public void Run(int node) => running[node] = onDisk[node];

    /// <summary>The image that a node's next process runs.</summary>
    public Image NextOf(int node) => images[onDisk[node]];

    /// <summary>Whether a node reads messages of a kind from another one.</summary>
    /// <remarks>What is on its way while its sender changes the image counts as sent by the new one.</remarks>
    public bool CanRead(int node, int from, MessageKind kind) =>
        !haveFormats || ImageOf(node).Reads(kind, ImageOf(from));

    /// <summary>The image that a node's present or last process runs.</summary>
    public Image ImageOf(int node) => images[running[node]];
}

/// <summary>How long nodes take to bring their databases to a newer layout: draws named by node and layout.</summary>
internal sealed class Migrations(OperatorSpec operators, IReadOnlyList<NodeSpec> nodes, Luck luck)
{
    private readonly ulong[] keys = NodeSpec.Keys(nodes);
    private readonly Luck.Purpose draws = luck.For("migration of a database");

    /// <summary>How long a node takes to get to a layout.</summary>
    public SimDuration TimeOf(int node, int schema) =>
        RoleDowntime.Of(nodes[node].Role, operators.Migrations) is { } time
            ? new SimDuration(time.Value(draws.Draw(keys[node], (ulong)schema)))
            : SimDuration.Zero;
}
