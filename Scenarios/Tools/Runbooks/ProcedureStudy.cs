using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Builds and simulates the scenarios in which <c>flowsim brief</c> compares HCU procedures, which differ in
/// when verifiers restart. One study has all procedures on a healthy network, and each has a scenario per adverse
/// condition.</summary>
/// <remarks>The scenarios keep the user's execution nodes, verification nodes and chunk rate. The other roles hardly
/// affect the results and are reduced.</remarks>
internal sealed class ProcedureStudy(RunbookRequest request)
{
    /// <summary>How long a halt lasts. ASSUMPTION: the recovery runbook's default alert and mean diagnosis.</summary>
    public static readonly SimDuration AssumedHaltLength = SimDuration.FromSeconds(45 * 60);

    /// <summary>How long mainnet's one outage in an HCU lasted.</summary>
    public static readonly SimDuration MainnetHaltLength = SimDuration.FromSeconds(4 * 3_600);

    private const int MinSeeds = 4;

    /// <summary>The part of <see cref="AssumedHaltLength"/> after the alert.</summary>
    private static readonly SimDuration DiagnosisTime = SimDuration.FromSeconds(40 * 60);

    /// <summary>How long before the others early verifiers run the release. More would only widen the intervals.
    /// </summary>
    private static readonly SimDuration EarlyBy = SimDuration.FromSeconds(20);

    /// <summary>The time before the first restart, in which the version beacon is sealed and a backlog forms.</summary>
    private static readonly SimDuration LeadTime = SimDuration.FromSeconds(80);

    /// <summary>The time after the last restart in which a halt shows. Emergency sealing needs it twice.</summary>
    private static readonly SimDuration ObservationTime = SimDuration.FromSeconds(120);

    private readonly NodeSpec[] restartingVerifiers =
        [.. request.Plan.RestartingNodes(Role.Verification).Where(node => node.Weight > 0)];

    /// <summary>How many verification nodes already run the release, and keep it.</summary>
    private int EarlyVerifiers => CountStaked(Role.Verification) - restartingVerifiers.Length;

    /// <summary>The share of changed chunks, in millionths. Emergency sealing needs direct runs, which cover only one
    /// share, so an unknown release then changes every chunk.</summary>
    private long AffectedMillionths =>
        request.EmergencySealing is true && ChoosesForAnyShare ? StudyFormat.OneInMillionths : request.ChunksAffected;

    /// <summary>The value of <c>halt-risk</c>; null where critical chunks give no estimate.</summary>
    private string? RiskMethod => request.ChangesSystemChunk ? null : HaltRiskFormat.ByCriticalChunks;

    private bool ChoosesForAnyShare => request is { IsShareKnown: false, FixedTiming: null };

    private double Share => (double)AffectedMillionths / StudyFormat.OneInMillionths;

    /// <summary>Compares the procedures, or tries only the chosen one; null if a simulation failed.</summary>
    /// <param name="simulate">Simulates scenarios and returns the runs of each; null on failure.</param>
    public ProcedureComparison? Run(Func<IReadOnlyList<YamlMapping>, IReadOnlyList<Measurement[]>?> simulate)
    {
        IReadOnlyList<VerifierTiming> timings = request.FixedTiming is { } verifierTiming
            ? [verifierTiming] : VerifierTiming.Candidates(request);
        (VerifierTiming Timing, StressCondition Stress)[] cells =
        [
            .. from timing in timings
               from stress in StressCondition.All
               where stress != StressCondition.Healthy
               select (timing, stress),
        ];
        YamlMapping[] scenarios =
            [BuildHealthyStudy(timings), .. cells.Select(cell => BuildAdverseScenario(cell.Timing, cell.Stress))];
        if (simulate(scenarios) is not { } outcomes) return null;
        ProcedureComparison comparison = new(Share,
        [
            .. timings.Select(timing => new ProcedureRuns(timing, StressCondition.Healthy,
                [.. outcomes[0].Where(run => run.Key.Set == timing.Name)])),
            .. cells.Zip(outcomes.Skip(1), (cell, runs) => new ProcedureRuns(cell.Timing, cell.Stress, runs)),
        ], request.IsShareKnown)
        { MaxShare = (double)request.MaxChunksAffected / StudyFormat.OneInMillionths };
        if (request.FixedTiming is not null) return comparison;
        // Without estimates for other shares, compare again in the worst case, where every chunk changes.
        if (ChoosesForAnyShare && Share < 1 && !comparison.Cells.All(cell => cell.HasRiskEstimate))
            return new ProcedureStudy(request with { ChunksAffected = StudyFormat.OneInMillionths }).Run(simulate);
        return comparison;
    }

    /// <summary>One procedure under an adverse condition. Each is a scenario of its own, as most need a third of the
    /// longest one's time.</summary>
    public YamlMapping BuildAdverseScenario(VerifierTiming timing, StressCondition stress)
    {
        (SimDuration heightTime, SimDuration delay) =
            (LeadTime + timing.Before, stress.OperatorDelay ?? SimDuration.Zero);
        int lateVerifiers = stress.OperatorDelay is null ? 0 : restartingVerifiers.CountBy(node => node.Operator)
            .Select(pair => pair.Value).DefaultIfEmpty().Max();
        string version = PlannedChange.NewVersion(isPatch: false);
        PlannedChange change = new(version, HeightAt(heightTime), Share)
        {
            SwapsVerifiers = true,
            ChangesSystemChunk = request.ChangesSystemChunk,
        };
        // Verifiers are numbered: first the early ones, then the punctual ones, then the late operator's.
        SimDuration window = timing.Before + timing.After;
        List<PlannedRollout> rollouts =
            [.. VerifierRollout(skipped: 0, EarlyVerifiers, SimDuration.FromSeconds(1), SimDuration.Zero)];
        if (!timing.Drains)
        {
            rollouts.AddRange(VerifierRollout(skipped: EarlyVerifiers, restartingVerifiers.Length - lateVerifiers,
                LeadTime, window));
            int beforeLate = CountStaked(Role.Verification) - lateVerifiers;
            rollouts.AddRange(VerifierRollout(skipped: beforeLate, lateVerifiers, LeadTime + delay, window));
        }

        YamlMapping? drain = !timing.Drains ? null
            : Mapping(("window", timing.After), ("absent-verifiers", lateVerifiers),
                ("absent-for", stress.OperatorDelay));
        UpgradePlan plan = StrategySetup.Hcu.PlanFor(change)
            .With("operators", ByHeight.ScriptedOperators.With(Mapping(("downtime", stress.RestartDowntime))))
            .With(HaltRiskFormat.Key.Key, RiskMethod);
        plan = plan with { Drain = drain, Rollouts = [.. rollouts] };
        SimDuration length = heightTime + timing.After + delay + (stress.RestartDowntime ?? SimDuration.Zero)
            + ObservationTime.Times(request.EmergencySealing is true ? 2 : 1);
        YamlNode[] images = [plan.Image("old", PlannedChange.OldVersion, false), plan.Image("new", version, true)];
        return BaseScenario($"{timing.Name}-{stress.Name}",
            $"What if verifiers restart {timing.Text}? {stress.Heading}.",
            Math.Max(MinSeeds, request.Seeds)).With(Mapping(
                ("protocol",
                    Mapping(("staking-views", request.ProfileLengths.StakingViews), ("governance", plan.Governance))),
                ("upgrade", plan.ToYaml(images, "new", RunbookScenario.FormatSeconds)),
                ("faults", stress == StressCondition.Backlog ? List(ByHeight.BacklogFault(heightTime)) : null),
                ("duration", Mapping(("time", length))), ("sets", List(Set(timing.Name, null))), ("may-halt", true)));
    }

    private static YamlMapping Set(string name, YamlMapping? keys) =>
        Mapping(("name", name), (StudyFormat.Key.Key, keys));

    /// <summary>The study of all procedures on a healthy network.</summary>
    private YamlMapping BuildHealthyStudy(IEnumerable<VerifierTiming> timings) => BaseScenario("procedures",
        "Which procedure loses the least time on a healthy network?", Math.Max(MinSeeds, request.Seeds)).With(Mapping(
            ("decides", List(DivergenceMetrics.SealingDowntime.Name)),
            (StudyFormat.Key.Key, StudySection.With(Mapping(
                ("rollout", Mapping(("roles", "execution-and-verification"), ("waves", 1), ("over", "1m"))),
                (HaltRiskFormat.Key.Key, RiskMethod)))),
            ("sets", timings.Select(timing => Set(timing.Name, timing.StudySettings.With("early",
                EarlyVerifiers > 0 ? Mapping(("before", timing.Before + EarlyBy)) : null))))));

    private YamlMapping StudySection => Mapping(
        ("strategies", List(request.Strategy.Name)),
        ("change", Mapping(("chunks-affected", Scalars.Percent.TextOf(AffectedMillionths)),
            (ImageFormat.SystemChunk.Key, request.ChangesSystemChunk))),
        ("verifiers", "by-operator"), ("early", EarlyVerifiers > 0 ? Mapping(("verification", EarlyVerifiers)) : null),
        ("operators", ByHeight.ScriptedOperators), (RunbookFormat.Key, Mapping(("diagnosis", DiagnosisTime))));

    private PlannedRollout[] VerifierRollout(int skipped, int count, SimDuration from, SimDuration window) => count == 0
        ? [] :
    [
        new("new", UpgradePlan.SelectorOfNames(Enumerable.Range(skipped + 1, count)
            .Select(number => FormattableString.Invariant($"verification-{number:D3}"))), from, window)
        { NotBeforeHeight = from < LeadTime ? null : HeightAt(from) },
    ];

    private long HeightAt(SimDuration time) => (long)request.ProfileLengths.ViewsIn((long)time.TotalSeconds);

    private int CountStaked(Role role) => request.Inventory.NodesOf(role).Count(node => node.Weight > 0);

    private YamlMapping BaseScenario(string name, string question, int seeds) => Mapping(("name", name),
        ("question", Quoted(question)), ("profile", request.Profile),
        ("nodes", Mapping(("consensus", 5), ("collection", request.Clusters),
            ("execution", CountStaked(Role.Execution)), ("verification", CountStaked(Role.Verification)),
            ("access", 1))),
        ("pipeline", Mapping(("clusters", request.Clusters), ("workload", Mapping(("rate", request.TransactionRate))),
            ("switches", request.Switches.With("ledger", "service")))),
        ("seeds", FormattableString.Invariant($"1..{seeds}")));
}
