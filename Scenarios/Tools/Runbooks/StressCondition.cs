namespace FlowSim.Scenarios.Runbooks;

/// <summary>A condition under which HCU procedures are compared. Its times are assumptions.</summary>
/// <param name="Name">Its name in scenarios.</param>
/// <param name="Heading">The condition in words.</param>
internal sealed record StressCondition(string Name, string Heading)
{
    public static readonly StressCondition Healthy = new("healthy", "Healthy");

    public static readonly StressCondition Backlog = new("backlog", "Execution is 40 s behind");

    public static readonly IReadOnlyList<StressCondition> All =
    [
        Healthy, Backlog,
        new("slow-restarts", "Verifiers take 2 min to restart") { RestartDowntime = SimDuration.FromSeconds(120) },
        new("late-operator",
            "The operator with most verifiers is 3 min late") { OperatorDelay = SimDuration.FromSeconds(180) },
    ];

    /// <summary>The condition as the end of a sentence.</summary>
    public string Clause => this == Healthy ? "without a fault" : $"if {Heading.ToLowerInvariant()}";

    /// <summary>How long a restart takes; null for as long as by script.</summary>
    public SimDuration? RestartDowntime { get; private init; }

    /// <summary>How late one operator restarts its verification nodes; null for on time.</summary>
    public SimDuration? OperatorDelay { get; private init; }
}
