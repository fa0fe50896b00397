using System.Text.Json.Serialization;
using FlowSim.Analysis.Comparison;

namespace FlowSim.Analysis.Result;

/// <summary>What went wrong. A result lists its problems in this order. Released builds expose the members' numeric
/// values, so add new kinds at the end.</summary>
public enum ProblemKind
{
    /// <summary>FlowSim violated an invariant or was not reproducible.</summary>
    InternalError,

    /// <summary>A worker process was lost.</summary>
    RunLost,

    /// <summary>An invariant broke because more nodes were faulty than the protocol tolerates.</summary>
    ProtocolViolation,

    /// <summary>Two blocks of one height were finalized.</summary>
    Fork,

    /// <summary>Finalization stopped permanently.</summary>
    Halt,

    /// <summary>Finalization was stalled at the end of the run and may resume.</summary>
    Stall,

    /// <summary>Sealing was stalled at the end of the run while blocks were finalized.</summary>
    SealingStall,

    /// <summary>The chain was halted when the observation window closed, and resumed later.</summary>
    ResumedHalt,

    ExpectationMissed,

    /// <summary>The run finished its last epoch before its configured duration.</summary>
    EpochsUsedUp,

    /// <summary>The run ended before a fault began.</summary>
    FaultNotReached,

    /// <summary>A model variant reverses a verdict, or may.</summary>
    VerdictReversed,

    /// <summary>A pipeline stage cannot keep up, so latencies grow with the length of the run.</summary>
    Overload,

    /// <summary>A node could not publish a message, as it exceeds gossip's size limit.</summary>
    MessageTooLarge,

    /// <summary>
    /// A gossip mesh stayed split, so messages cross between its parts only after IHAVE announcements.
    /// </summary>
    MeshSplit,

    /// <summary>Nodes detected a divergence in a scenario without an upgrade.</summary>
    Divergence,

    /// <summary>The run ended while nodes were offline, loading or catching up, and due back.</summary>
    NodesDueBack,

    /// <summary>A governance transaction was not sealed before the run ended, or a fault began after the window.
    /// </summary>
    ActionTooLate,

    /// <summary>Nodes were offline when operators made a live change.</summary>
    ChangeMissed,

    /// <summary>Nodes lost a live change in a restart.</summary>
    ChangeUndone,

    /// <summary>Nodes refused a live change, as it conflicts with another of their settings.</summary>
    ChangeRefused,

    /// <summary>An incorrect result was sealed, which the scenario does not allow.</summary>
    IncorrectSeal,
}

/// <summary>One kind of failure in the runs of one set under one condition.</summary>
/// <param name="Runs">Affected runs.</param>
/// <param name="OfRuns">Runs that could be affected.</param>
public sealed record ResultProblem(ProblemKind Kind, int Runs, int OfRuns)
{
    /// <summary>The parameter set, or cell of a map or grid; null for all.</summary>
    public string? Set { get; init; }

    /// <summary>The condition or model variant; null for the base case.</summary>
    public string? Condition { get; init; }

    /// <summary>
    /// The stratum of the affected runs; null unless seeds are stratified on a rare cause of divergence.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Stratum? Stratum { get; init; }

    /// <summary>
    /// The stratum's range of execution nodes predicted to diverge or get stuck; null unless stratified by orderings.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public NodeRange? LostNodes { get; init; }

    /// <summary>The status that it gives the command, unless only unselected runs have it. A halt that the scenario
    /// allows is ok.</summary>
    public ResultStatus Status { get; init; }

    /// <summary>The earliest onset over the affected runs, in real time.</summary>
    public double? FirstSeconds { get; init; }

    /// <summary>The latest onset over the affected runs.</summary>
    public double? LastSeconds { get; init; }

    /// <summary>The metric that missed an <c>expect</c> entry, or that shows an overload.</summary>
    public string? Metric { get; init; }

    /// <summary>An expectation's lower limit.</summary>
    public double? Min { get; init; }

    /// <summary>An expectation's upper limit.</summary>
    public double? Max { get; init; }

    /// <summary>
    /// The value that misses an <c>expect</c> entry by most, an overloaded stage's load, or the <c>duration</c> in
    /// seconds that observes the nodes that are due back; null if not measured.
    /// </summary>
    public double? Value { get; init; }

    /// <summary>For a halt, the messages that nodes dropped in its runs because they could not decode the format; null
    /// for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? UnreadableMessages { get; init; }

    /// <summary>Human-readable text: the cause, the location in the file or the fix.</summary>
    public string? Detail { get; init; }

    /// <summary>
    /// Whether the divergence result also has this halt or overload; reports then print it only once.
    /// </summary>
    [JsonIgnore]
    internal bool IsInDivergence { get; init; }

    /// <summary>A run that has the problem, if its measurement alone does not show that.</summary>
    internal Measures.RunKey? Example { get; init; }

    /// <summary>All runs that have the problem, if their measurements alone do not show that.</summary>
    internal Measures.RunKey[]? AffectedRuns { get; init; }

    /// <summary>The nodes that were offline at the end but due back, summed over runs; null for other
    /// problems.</summary>
    internal int? NodesDueBack { get; init; }

    /// <summary>Whether some of the nodes that were due back could still have diverged.</summary>
    internal bool MayHideDivergence { get; init; }

    /// <summary>The <c>duration</c> that avoids the problem, in seconds; null if it suggests none.</summary>
    internal double? NeededSeconds { get => Kind is ProblemKind.NodesDueBack ? Value : field; init; }

    /// <summary>The expectation that is not met; null for other problems.</summary>
    internal BoundResult? Bound { get; init; }

    /// <summary>Whether only cached runs outside the command's selection have it, so that the exit code ignores it.
    /// </summary>
    internal bool IsOutsideSelection { get; init; }

    /// <summary>The verdict that a model variant reverses; null for other problems.</summary>
    internal SensitivityAnswer? ReversedVerdict { get; init; }

    /// <summary>Whether the chain did not stay live.</summary>
    internal bool IsHalt => Kind is ProblemKind.ProtocolViolation or ProblemKind.Fork or ProblemKind.Halt
        or ProblemKind.Stall or ProblemKind.SealingStall or ProblemKind.ResumedHalt;
}

/// <summary>An entry under <c>expect</c>. It is checked in all runs that the result covers.</summary>
/// <param name="Set">The set that it applies to; null for all.</param>
/// <param name="Runs">The runs in which it was checked.</param>
/// <param name="Missed">The runs that miss the expectation, or leave it unknown.</param>
public sealed record ExpectationResult(string Metric, string? Set, double? Min, double? Max, int Runs, int Missed)
{
    /// <summary>The reference set of a bound on a paired change; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Than { get; init; }

    /// <summary>Sums the verdicts on a bound over its sets and conditions.</summary>
    internal static ExpectationResult Of(IEnumerable<BoundResult> verdicts)
    {
        Bound bound = verdicts.First().Source;
        return new(bound.Limit.Metric.Name, bound.Set, bound.Limit.Min, bound.Limit.Max,
            verdicts.Sum(verdict => verdict.Runs), verdicts.Sum(verdict => verdict.Check.FailingRuns.Count))
        { Than = bound.Than };
    }
}
