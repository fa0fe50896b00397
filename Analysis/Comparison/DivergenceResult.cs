using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Comparison;

/// <summary>How often nodes diverged in a scenario with an upgrade.</summary>
/// <param name="Window">The observation window, in which divergence is counted.</param>
/// <param name="Nodes">The size of the network.</param>
/// <param name="Arms">What is compared: strategies, cells or parameter sets. At least one.</param>
internal sealed record DivergenceResult(
    string Scenario, DivergenceWindow Window, int Nodes, IReadOnlyList<DivergenceArm> Arms)
{
    /// <summary>What nodes and starts are counted per: <c>upgrade</c>, or <c>run</c> if a run has several.</summary>
    internal string CountedPer => Arms.Any(arm => arm.HasSeveralUpgrades) ? "run" : "upgrade";

    /// <summary>The role whose rates are reported first.</summary>
    public Role MainRole { get; init; } = Role.Execution;

    /// <summary>Whether the compared configurations (arms) differ only in their upgrade strategy.</summary>
    public bool ComparesStrategies { get; init; }

    /// <summary>Whether a set may lack an arm because another has the same runs, as in a grid.</summary>
    internal bool OmitsRepeatedSets { get; init; }

    /// <summary>What the scenario assumes, in sentences.</summary>
    public IReadOnlyList<string> Assumptions { get; init; } = [];

    /// <summary>When the new rules are planned to take effect; null unless the scenario is an upgrade study.</summary>
    public SimTime? PlannedActivation { get; init; }

    /// <summary>
    /// The time compression of the runs; null for none. Points in time in this result are always real time.
    /// </summary>
    public TimeCompression? Compression { get; init; }

    /// <summary>The distinct sizes of the arms' networks.</summary>
    internal IReadOnlyList<NetworkSize> Networks { get; private init; } = [];

    /// <summary>Evaluates the runs of a scenario.</summary>
    /// <param name="arms">Each with at least one run that has a <see cref="Measurement.Divergence"/>.</param>
    public static DivergenceResult Of(
        string scenario, DivergenceWindow window, IReadOnlyList<NodeSpec> nodes, IReadOnlyList<ArmRuns> arms)
    {
        // A role's first starts are worth listing only if a node diverged or got stuck in one, in any arm.
        HashSet<Role> rolesWithFirstStarts = [.. arms.SelectMany(arm => arm.Runs)
            .SelectMany(run => run.Divergence!.Cases)
            .Where(nodeCase => nodeCase is { Kind: CaseKind.FirstStart }
                and ({ Divergence: not null } or { IsStuck: true }))
            .Select(nodeCase => nodeCase.Role)];
        // Tables list the roles in the order of Role.
        Role[] roles = [.. arms.SelectMany(arm => arm.Nodes ?? nodes).Select(node => node.Role).Distinct().Order()];
        return new DivergenceResult(scenario, window, nodes.Count, [.. arms.Select(Evaluate)])
        { Networks = [.. arms.Select(arm => NetworkSize.From(arm.Nodes ?? nodes)).Distinct()] };

        DivergenceArm Evaluate(ArmRuns arm)
        {
            IReadOnlyList<NodeSpec> armNodes = arm.Nodes ?? nodes;
            (Role, int)[] sizes = [.. roles.Select(role => (role, armNodes.Count(node => node.Role == role)))];
            return DivergenceArm.Of(arm, window, sizes, rolesWithFirstStarts);
        }
    }

    /// <summary>Whether some arm measured the latencies around its rollout.</summary>
    internal bool HasImpact => Arms.Any(arm => arm.Impact?.Measures.Count > 0);
}

/// <summary>How often the nodes of one role diverged.</summary>
/// <param name="Nodes">Distinct nodes that diverged in the window, of all nodes of the role, summed over runs.</param>
/// <param name="Exposed">Distinct nodes that used the wrong rules in the window, with or without effect.</param>
/// <param name="Kinds">The rate of each case kind (restart, upgrade, ...) that occurred in the window.</param>
/// <param name="TimesToDetection">Seconds for each divergence in the window, censored where it went undetected.</param>
internal sealed record RoleDivergence(Role Role, Frequency Nodes, Frequency Exposed, IReadOnlyList<KindRate> Kinds,
    IReadOnlyList<CensoredValue> TimesToDetection)
{
    /// <summary>
    /// Distinct nodes that were stuck when the window closed; null if that is not stored.
    /// </summary>
    internal Frequency? Stuck { get; init; }

    /// <summary>
    /// Why no node of this role could diverge; null unless the runs' configuration rules out divergence.
    /// </summary>
    internal StructuralZero? ByConstruction { get; init; }

    /// <summary>How many of the role's nodes can diverge in a run, if the plan rules that out for the others; otherwise
    /// null.</summary>
    internal int? ExposableNodeCount { get; private init; }

    /// <summary>The Kaplan-Meier median time to detection in seconds; null without a divergence.</summary>
    public CensoredValue? MedianTimeToDetection =>
        TimesToDetection.Count == 0 ? null : KaplanMeier.Median(TimesToDetection);

    /// <summary>
    /// The divergence rate after one kind of event, such as restarts; null if the observation window had no such event.
    /// </summary>
    public KindRate? Find(CaseKind kind) => Kinds.FirstOrDefault(rate => rate.Kind == kind);

    /// <summary>The rate of restarts, restores, copies and joins together; null if there were none.</summary>
    internal KindRate? Rejoins { get; private init; }

    /// <summary>This role's rate of the same kinds and group of cases; null if there were none.</summary>
    internal KindRate? Find(RatePerCase rate) => rate switch
    {
        { Kinds: [var only], Group: { } group } =>
            Find(only)?.Groups.FirstOrDefault(kindRate => kindRate.Group == group),
        { Kinds: [var only] } => Find(only),
        _ => Rejoins,
    };

    internal static RoleDivergence Of(
        Role role, int nodes, CountedRun[] runs, int? exposable, IReadOnlyList<RunSpec> plans)
    {
        WindowedCase[] cases = [.. runs.SelectMany(run => run.Cases).Where(windowed => windowed.Case.Role == role)];
        StructuralZero? zeroReason =
            KindRate.UnlessContradicted(StructuralZeros.Find(plans, role, kind: null, group: null), cases);
        Func<CountedRun, bool> mayRise = _ => zeroReason is null;
        // Tables list the kinds in the order of CaseKind.
        KindRate[] kinds = [.. Enum.GetValues<CaseKind>().Select(kind => KindRate.Of(role, kind, cases, plans))
            .Where(rate => rate.HasCases)];
        return new RoleDivergence(role, NodesWith(windowed => windowed.DivergedInWindow, mayRise, exposable),
            NodesWith(windowed => windowed.ExposedInWindow, mayRise, exposable),
            kinds,
            [.. cases.Where(windowed => windowed.DivergedInWindow).Select(windowed => windowed.TimeToDetection!.Value)])
        {
            // Records that lack the cases' groups also lack whether nodes were stuck.
            Stuck = cases.All(windowed => windowed.Case.Group is not null)
                ? NodesWith(windowed => windowed.StuckInWindow, run => run.IsCutShort, max: null)
                : null,
            ExposableNodeCount = exposable,
            ByConstruction = zeroReason,
            Rejoins = KindRate.Sum([.. kinds.Where(rate => rate.Kind.Traits().IsRejoin)],
                cases.Where(windowed => windowed.Case.Kind.Traits().IsRejoin)),
        };

        Frequency NodesWith(Func<WindowedCase, bool> hasEvent, Func<CountedRun, bool> isCensored, int? max)
        {
            IEnumerable<RateCount> counts =
                from run in runs
                let count = run.CountNodes(role, nodes, hasEvent)
                select isCensored(run) ? count : count with { Censored = 0 };
            return Frequency.OfNodes([.. counts], max);
        }
    }
}
