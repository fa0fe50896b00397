namespace FlowSim.Analysis.Result;

/// <summary>Whether flow-go supports an upgrade mechanism.</summary>
public enum FlowGoSupport { Yes, Formerly, No }

/// <summary>An example run that demonstrates a result.</summary>
/// <param name="Set">The grid cell.</param>
/// <param name="Node">The node to look at; null for the whole network.</param>
public sealed record RunExample(string Set, ulong Seed, string? Node);

/// <summary>The worst outcome of one event ordering over all seeds, under one upgrade mechanism.</summary>
/// <param name="Limitation">The number of the limitation that it demonstrates; null unless the node diverges.</param>
/// <param name="Run">A run with that outcome.</param>
public sealed record OrderingResult(Ordering Ordering, OrderingOutcome Outcome, int? Limitation, RunExample Run);

/// <summary>Whether an upgrade mechanism removes a known limitation, or meets a goal.</summary>
/// <param name="Number">The criterion's number in the working group's list, from 1.</param>
/// <param name="IsMet">Null if runs are missing and the others show no violation.</param>
/// <param name="Run">A counterexample, or else a run that tests the criterion; null for none.</param>
public sealed record CriterionResult(int Number, bool? IsMet, RunExample? Run);

/// <summary>
/// Rates one upgrade mechanism against the four limitations of height-coordinated upgrades and the three goals that
/// Flow's Core Protocol Working Group listed in March 2024.
/// </summary>
public sealed record MechanismResult
{
    /// <summary>The column heading: the set, the strategy, or both.</summary>
    public required string Name { get; init; }

    public required string Strategy { get; init; }

    public required FlowGoSupport InFlowGo { get; init; }

    /// <summary>The mechanism's assumptions beyond flow-go, as clauses.</summary>
    public required IReadOnlyList<string> Assumes { get; init; }

    /// <summary>
    /// Whether the mechanism removes each limitation: it covers all roles, needs no operator action at the activation,
    /// reaches joining nodes, and refuses too-new software.
    /// </summary>
    public required IReadOnlyList<CriterionResult> Limitations { get; init; }

    /// <summary>
    /// Whether the mechanism meets each goal: all roles, no coordinated restarts, unambiguous rules per block.
    /// </summary>
    public required IReadOnlyList<CriterionResult> Goals { get; init; }

    /// <summary>The longest execution stall in an upgrade that went as planned; null without a run.</summary>
    public required double? ExecutionPausedSeconds { get; init; }

    /// <summary>The run behind <see cref="ExecutionPausedSeconds"/>.</summary>
    public required RunExample? PlannedRun { get; init; }

    /// <summary>
    /// The outcome of each simulated order of upgrade events, sorted like <see cref="Ordering.All"/>.
    /// </summary>
    public required IReadOnlyList<OrderingResult> Orderings { get; init; }

    internal OrderingResult[] OrderingsWith(OrderingOutcome outcome) =>
        [.. Orderings.Where(ordering => ordering.Outcome == outcome)];
}

/// <summary>How each upgrade mechanism fares under every ordering of one node's events.</summary>
/// <param name="Mechanisms">One for each set and strategy.</param>
/// <param name="Assumptions">The limits of the evidence, in sentences.</param>
public sealed record LimitationsResult(IReadOnlyList<MechanismResult> Mechanisms, IReadOnlyList<string> Assumptions)
{
    /// <summary>The name of each set's mechanism.</summary>
    internal Dictionary<string, string> MechanismBySet { get; init; } = [];

    /// <summary>
    /// The mechanism that the report describes: the first that flow-go has, or else the first listed.
    /// </summary>
    public string Subject => SubjectMechanism.Name;

    /// <summary>
    /// The name of a mechanism under which no order of upgrade events makes a node diverge or get stuck. Prefers the
    /// strategy of <see cref="Subject"/>, then the fewest assumptions. Null if there is none, or if no node diverges
    /// under <c>Subject</c>.
    /// </summary>
    public string? SmallestRepair => Repair?.Name;

    internal MechanismResult SubjectMechanism =>
        Mechanisms.FirstOrDefault(mechanism => mechanism.InFlowGo == FlowGoSupport.Yes, Mechanisms[0]);

    /// <summary>The mechanism that <see cref="SmallestRepair"/> names.</summary>
    internal MechanismResult? Repair
    {
        get
        {
            if (SubjectMechanism.OrderingsWith(OrderingOutcome.Diverges).Length == 0) return null;
            return Mechanisms.Where(IsAlwaysSafe)
                .OrderByDescending(mechanism => mechanism.Strategy == SubjectMechanism.Strategy)
                .ThenBy(mechanism => mechanism.Assumes.Count).FirstOrDefault();
        }
    }

    /// <summary>Whether every ordering was simulated, and none made the node diverge or get stuck.</summary>
    private static bool IsAlwaysSafe(MechanismResult mechanism) => Ordering.All.Count
        == mechanism.Orderings.Count(result => result.Outcome is OrderingOutcome.Correct or OrderingOutcome.Stops);
}
