namespace FlowSim.Tests.Divergence;

/// <summary>Runs with given cases, for testing what is made of them without simulating.</summary>
internal static class MadeUpRuns
{
    public static readonly DivergenceWindow Window = new(At(100), At(400));

    public static readonly IReadOnlyList<NodeSpec> Nodes =
        [.. Networks.FiveRoles.Spec.Nodes, .. Networks.FiveRoles.Spec.Nodes.Where(node => node.Role == Role.Execution)];

    public static SimTime At(long seconds) => SimTime.FromSeconds(seconds);

    /// <summary>A case of an execution node that processes a block at once.</summary>
    public static DivergenceCase Case(CaseKind kind, long began, long? diverged = null, int node = 1) =>
        new(FormattableString.Invariant($"execution-{node:000}"), Role.Execution, kind, "new", At(began))
        {
            ObservedAt = At(began),
            Divergence = diverged is { } at ? new NodeDivergence(At(at), 7) : null,
        };

    public static Measurement Run(
        IReadOnlyList<DivergenceCase> cases, long end = 500, long? haltedAt = null, ulong seed = 1, string set = "a")
    {
        Outage[] stalls = haltedAt is { } since ? [new Outage(At(since), null)] : [];
        return new Measurement(new RunKey("made-up", set, seed), [], new DurationHistogram(), new ViewSeries(1, []))
        {
            Halted = haltedAt is { } halt ? new Halt(At(halt), null) : null,
            Upgrade = new UpgradeTimeline(At(end), [], [new StageTimeline("finality", stalls, stalls)]),
            Divergence = new DivergenceLog(cases, [], null),
        };
    }

    public static DivergenceResult Result(params IReadOnlyList<Measurement> runs) => DivergenceResult.Of("made-up",
        Window, Nodes, [.. runs.GroupBy(run => run.Key.Set)
            .Select(set => new ArmRuns(set.Key, [.. set], set.Count()))]);
}
