namespace FlowSim.Analysis.Measures;

/// <summary>An event that a scenario plans for a particular node. If two coincide, the later member counts. Run records
/// and result.json have the names.</summary>
internal enum FateKind : byte { CutOff, Offline, Late, Restored, Joining, Leaving, Ejected }

/// <summary>What became of a node after such an event, in order of severity. Run records and result.json have the
/// names.</summary>
internal enum FateEnding : byte
{
    Left,
    CaughtUp,

    /// <summary>The run ended before the node's last epoch did, or before its late operator returned.</summary>
    Pending,

    /// <summary>The node is back and misses no block, but has had none to process since.</summary>
    Idle,

    Offline,
    Behind,

    /// <summary>It diverged, and was correct again by the end.</summary>
    Repaired,

    Stuck,
    Diverged,
}

/// <summary>What became of a node after one event of its scenario. Times are simulated.</summary>
internal sealed record NodeFate(string Node, Role Role, FateKind Kind, FateEnding Ending)
{
    /// <summary>When it first ran again, or bootstrapped from its snapshot; null if it never did.</summary>
    public SimTime? BackAt { get; init; }

    /// <summary>When it caught up or diverged; null for any other ending.</summary>
    public SimTime? EndedAt { get; init; }

    /// <summary>When a joining node became a member, or a leaving one ceased to be; otherwise null.</summary>
    public SimTime? SwitchedAt { get; init; }

    /// <summary>Whether the event recurs at random times. Only the occurrence with the most severe ending is then
    /// kept.</summary>
    public bool IsRandom { get; init; }

    /// <summary>The time from its return until it caught up; null unless it did.</summary>
    public SimDuration? CatchUp => Ending is FateEnding.CaughtUp ? EndedAt - BackAt : null;
}

/// <summary>Why a consensus node lacks an epoch's random beacon key. Run records store the name and the number.
/// </summary>
internal enum KeyLack : byte { MissedDkg, LostKeys, NotRecovered }

/// <summary>How many of an epoch's consensus nodes lacked its random beacon key.</summary>
internal sealed record KeylessNodes(int Nodes, int Participants)
{
    /// <summary>Each node without a key, and why it has none; empty if only their number is stored.</summary>
    public IReadOnlyList<(string Name, KeyLack Why)> Members { get; init; } = [];

    public double Share => Nodes / (double)Participants;
}
