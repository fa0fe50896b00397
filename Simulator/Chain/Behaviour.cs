namespace FlowSim.Chain;

/// <summary>How a chunk's outcome differs under different execution rules.</summary>
internal enum Difference : byte
{
    /// <summary>The end state differs. A verifier with other rules reports a chunk fault.</summary>
    State,

    /// <summary>
    /// The events differ, but not the end state. The result ID changes, and a verifier with other rules reports a chunk
    /// fault.
    /// </summary>
    Events,

    /// <summary>
    /// The end state and the registers touched differ. A verifier with other rules touches a register that the chunk
    /// data pack lacks, and so approves the chunk.
    /// </summary>
    Register,
}

/// <summary>The outcome of executing a chunk.</summary>
/// <param name="End">The end state.</param>
/// <param name="Events">A hash of the chunk's events; 0 under the original rules.</param>
/// <param name="Registers">A hash of the registers touched; 0 under the original rules.</param>
public readonly record struct ChunkOutcome(Commitment End, ulong Events = 0, ulong Registers = 0)
{
    /// <summary>Whether this outcome and the other have the same end state and events.</summary>
    internal bool Matches(ChunkOutcome other) => End == other.End && Events == other.Events;

    /// <summary>Whether a verifier that computes this outcome approves a chunk with the claimed outcome.</summary>
    /// <remarks>flow-go looks for missing registers before it compares events and end state
    /// (module/chunks/chunkVerifier.go), and approves in spite of that fault (engine/verification/verifier/engine.go).
    /// </remarks>
    internal bool Approves(ChunkOutcome claimed) => Registers != claimed.Registers || Matches(claimed);

    /// <summary>Returns this outcome as changed by different execution rules.</summary>
    /// <param name="difference">What the rules change.</param>
    /// <param name="key">Identifies the rules.</param>
    internal ChunkOutcome Altered(Difference difference, ulong key)
    {
        if (difference == Difference.Events) return this with { Events = Mix64.Then(Events, key) };
        ulong registers = difference == Difference.Register ? Mix64.Then(Registers, key) : Registers;
        return new ChunkOutcome(new Commitment(Mix64.Then(End.Value, key)), Events, registers);
    }
}

/// <summary>Execution rules: a model of one version of the virtual machine.</summary>
/// <remarks>
/// The specified (correct) behaviour has key 0. Any other behaviour differs from it on a fraction of chunks, which are
/// the same at every node that runs it.
/// </remarks>
/// <param name="Key">Identifies the behaviour; 0 is the specified one.</param>
/// <param name="SensitivityPerBillion">Probability that a chunk's outcome differs, in parts per billion.</param>
internal readonly record struct Behaviour(ulong Key, long SensitivityPerBillion) : IBehaviours
{
    private const long Billion = 1_000_000_000;

    /// <summary>The behaviour that all nodes should have.</summary>
    public static readonly Behaviour Specified;

    /// <summary>How the outcome of an affected chunk differs.</summary>
    public Difference Difference { get; init; }

    /// <summary>
    /// The behaviours that this one combines, ordered by key. A single behaviour lists itself, and the specified
    /// behaviour lists nothing.
    /// </summary>
    public IReadOnlyList<Behaviour> Parts => Terms switch
    {
        { } combination => [.. combination.Rest.Parts, combination.Last],
        null when Key == 0 => [],
        null => [this],
    };

    /// <summary>Whether every block's system chunk differs, whatever the sensitivity.</summary>
    internal bool ChangesSystemChunk { get; init; }

    /// <summary>Whether any chunk can differ.</summary>
    internal bool ChangesChunks => SensitivityPerBillion > 0 || ChangesSystemChunk;

    /// <summary>The combined behaviours; null for a single one.</summary>
    private Sum? Terms { get; init; }

    Behaviour IBehaviours.Get(Height height, CommittedState? state) => this;

    /// <summary>Whether this behaviour gives a chunk a different outcome than the correct behaviour (<c>Specified</c>)
    /// does.</summary>
    /// <param name="chance">The random draws that select the affected chunks.</param>
    /// <param name="content">What the chunk executes.</param>
    public bool Differs(KeyedRandom.Purpose chance, ulong content)
    {
        if (Terms is { } combination)
            return combination.Rest.Differs(chance, content) || combination.Last.Differs(chance, content);
        if (Key == 0 || SensitivityPerBillion <= 0) return false;
        return KeyedRandom.Below(chance.Draw(Key, content), Billion) < SensitivityPerBillion;
    }

    /// <summary>The state after a chunk.</summary>
    /// <param name="chance">The random draws that select the affected chunks.</param>
    /// <param name="start">The state before.</param>
    /// <param name="content">What the chunk executes.</param>
    public Commitment Execute(KeyedRandom.Purpose chance, Commitment start, ulong content) =>
        Outcome(chance, start, content).End;

    /// <summary>The chunk's end state, events and registers.</summary>
    public ChunkOutcome Outcome(KeyedRandom.Purpose chance, Commitment start, ulong content)
    {
        const ulong StateHashTag = 36;
        ChunkOutcome before = Terms?.Rest.Outcome(chance, start, content)
            ?? new ChunkOutcome(new Commitment(Mix64.Then(Mix64.Then(StateHashTag, start.Value), content)));
        Behaviour last = Terms?.Last ?? this;
        return last.Differs(chance, content) ? before.Altered(last.Difference, last.Key) : before;
    }

    /// <summary>This behaviour as it applies to one chunk: certain to differ on a system chunk if it changes those, and
    /// otherwise unchanged.</summary>
    internal Behaviour ForChunk(bool isSystem)
    {
        if (!isSystem || !ChangesSystemChunk) return this;
        Sum? combination = Terms is var (rest, last) ? new Sum(rest.ForChunk(isSystem), last.ForChunk(isSystem)) : null;
        return this with { SensitivityPerBillion = Billion, Terms = combination };
    }

    /// <summary>Combines this behaviour with another; each affects its own chunks. Order and repetition do not matter.
    /// </summary>
    /// <param name="part">A single behaviour, not a combination.</param>
    internal Behaviour Plus(Behaviour part)
    {
        if (Key == 0) return part;
        (Behaviour rest, Behaviour last) = Terms ?? new Sum(Specified, this);
        if (part.Key == 0 || part.Key == last.Key) return this;
        if (part.Key < last.Key) return rest.Plus(part).Plus(last);

        // The two are independent, and a chunk differs unless both leave it alone.
        long combinedPerBillion =
            Billion - ((Billion - SensitivityPerBillion) * (Billion - part.SensitivityPerBillion) / Billion);
        return new Behaviour(Mix64.Then(Key, part.Key), combinedPerBillion)
        {
            Terms = new Sum(this, part),
            ChangesSystemChunk = ChangesSystemChunk || part.ChangesSystemChunk,
        };
    }

    /// <summary>A combination of behaviours, as a linked list.</summary>
    /// <param name="Rest">The parts with lower keys.</param>
    /// <param name="Last">The part with the highest key.</param>
    private sealed record Sum(Behaviour Rest, Behaviour Last);
}

/// <summary>Selects the behaviour with which a node executes each block.</summary>
internal interface IBehaviours
{
    /// <summary>The behaviour for a block.</summary>
    /// <param name="state">The block's protocol state; null in runs without one.</param>
    Behaviour Get(Height height, CommittedState? state);

    /// <summary>The behaviour for a block, which may also depend on its timestamp. Nodes and recorders call this
    /// overload.</summary>
    Behaviour Get(Height height, CommittedState? state, SimTime timestamp) => Get(height, state);
}
