namespace FlowSim.Chain;

/// <summary>How the outcome of a chunk differs under other rules.</summary>
public enum Difference : byte
{
    /// <summary>Another end state. A verifier with other rules reports a chunk fault.</summary>
    State,

    /// <summary>Other events and the same end state. The result has another id, and a verifier with other rules
    /// reports a chunk fault.</summary>
    Events,

    /// <summary>Another end state, reached through other registers. A verifier with other rules touches one that the
    /// chunk data lacks, and approves.</summary>
    Register,
}

/// <summary>What executing a chunk yields.</summary>
/// <param name="End">The state after it.</param>
/// <param name="Events">Names its events; 0 for those of the original rules.</param>
/// <param name="Registers">Names the registers that it touches; 0 for those of the original rules.</param>
public readonly record struct ChunkOutcome(Commitment End, ulong Events = 0, ulong Registers = 0)
{
    /// <summary>Whether a result would record the same for both.</summary>
    public bool Matches(ChunkOutcome other) => End == other.End && Events == other.Events;

    /// <summary>Whether a verifier that comes to this approves a chunk that claims another outcome.</summary>
    /// <remarks>flow-go looks for missing registers before it compares events and end state
    /// (module/chunks/chunkVerifier.go), and approves in spite of that fault (engine/verification/verifier/engine.go).
    /// </remarks>
    public bool Approves(ChunkOutcome claimed) => Registers != claimed.Registers || Matches(claimed);

    /// <summary>The same under rules that differ.</summary>
    /// <param name="difference">In what they do.</param>
    /// <param name="key">Names the rules.</param>
    internal ChunkOutcome Altered(Difference difference, ulong key) => difference == Difference.Events
        ? this with { Events = Mix64.Then(Events, key) }
        : new ChunkOutcome(new Commitment(Mix64.Then(End.Value, key)), Events,
            difference == Difference.Register ? Mix64.Then(Registers, key) : Registers);
}

/// <summary>What a program does when it executes: the stand-in for a version of the virtual machine.</summary>
/// <remarks>
/// The specified behaviour has key 0. Another one differs from it on a share of chunks, the same chunks at every node
/// that runs it; elsewhere the two are equal.
/// </remarks>
/// <param name="Key">Names the behaviour; 0 is the specified one.</param>
/// <param name="SensitivityPerBillion">Chance that a chunk's outcome differs, per thousand million chunks.</param>
public readonly record struct Behaviour(ulong Key, long SensitivityPerBillion) : IBehaviours
{
    private const long Billion = 1_000_000_000;

    /// <summary>The behaviour that all nodes should have.</summary>
    public static readonly Behaviour Specified;

    /// <summary>How the outcome of an affected chunk differs.</summary>
    public Difference Difference { get; init; }

    /// <summary>The behaviours that it adds up, by their keys: itself unless it is a sum, and none if it is the
    /// specified one.</summary>
    public IReadOnlyList<Behaviour> Parts => Terms is { } terms ? [.. terms.Rest.Parts, terms.Last]
        : Key == 0 ? []
        : [this];

    private Sum? Terms { get; init; }

    /// <summary>The same for every block.</summary>
    Behaviour IBehaviours.Of(Height height, CommittedState? state) => this;

    /// <summary>Whether the outcome of a chunk differs from the specified one's.</summary>
    /// <param name="chance">The draws of the run that decide on sensitivity.</param>
    /// <param name="content">What the chunk executes.</param>
    public bool Differs(Luck.Purpose chance, ulong content) => Terms is { } terms
        ? terms.Rest.Differs(chance, content) || terms.Last.Differs(chance, content)
        : Key != 0 && SensitivityPerBillion > 0
            && Luck.Below(chance.Draw(Key, content), Billion) < SensitivityPerBillion;

    /// <summary>The state after a chunk.</summary>
    /// <param name="chance">The draws of the run that decide on sensitivity.</param>
    /// <param name="start">The state before.</param>
    /// <param name="content">What the chunk executes.</param>
    public Commitment Execute(Luck.Purpose chance, Commitment start, ulong content) =>
        Outcome(chance, start, content).End;

    /// <summary>The same with the chunk's events and registers.</summary>
    public ChunkOutcome Outcome(Luck.Purpose chance, Commitment start, ulong content)
    {
        ChunkOutcome before = Terms?.Rest.Outcome(chance, start, content)
            ?? new ChunkOutcome(new Commitment(Mix64.Then(Mix64.Then(36, start.Value), content)));
        Behaviour last = Terms?.Last ?? this;
        return last.Differs(chance, content) ? before.Altered(last.Difference, last.Key) : before;
    }

    /// <summary>This behaviour and one more, each on its own chunks. Neither order nor repetition matters.</summary>
    /// <param name="part">A behaviour that is no sum.</param>
    internal Behaviour Plus(Behaviour part)
    {
        if (Key == 0) return part;
        (Behaviour rest, Behaviour last) = Terms ?? new Sum(Specified, this);
        if (part.Key == 0 || part.Key == last.Key) return this;
        if (part.Key < last.Key) return rest.Plus(part).Plus(last);
        long ofAny = Billion - ((Billion - SensitivityPerBillion) * (Billion - part.SensitivityPerBillion) / Billion);
        return new Behaviour(Mix64.Then(Key, part.Key), ofAny) { Terms = new Sum(this, part) };
    }

    /// <param name="Rest">The parts with lower keys.</param>
    /// <param name="Last">The part with the highest key.</param>
    private sealed record Sum(Behaviour Rest, Behaviour Last);
}

/// <summary>By which behaviour a node executes which block.</summary>
public interface IBehaviours
{
    /// <summary>The behaviour for a block.</summary>
    /// <param name="height">The block's height.</param>
    /// <param name="state">The protocol state that it commits to; null in worlds without one.</param>
    Behaviour Of(Height height, CommittedState? state);

    /// <summary>The same for rules that may also depend on the block's timestamp. Nodes and recorders call this one.
    /// </summary>
    Behaviour Of(Height height, CommittedState? state, SimTime timestamp) => Of(height, state);
}
