using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Reading.Yaml;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Builds and simulates the scenarios in which <c>flowsim brief</c> compares HCU procedures, which differ in
/// when verifiers restart. One study has all procedures on a healthy network, and each has a scenario per adverse
/// condition. The best one then gets a stress test.</summary>
/// <remarks>The scenarios keep the user's execution nodes, verification nodes and chunk rate. The other roles hardly
/// affect the results and are reduced.</remarks>
internal sealed class ProcedureStudy(RunbookRequest request)
{
    /// <summary>The names of the parameter sets in <see cref="Precautions"/>.</summary>
    public const string Careful = "careful", Staged = "staged", Restoring = "restores-and-joins";

    /// <summary>How long a halt lasts. ASSUMPTION: the recovery runbook's default alert and mean diagnosis.</summary>
    public static readonly SimDuration Outage = SimDuration.FromSeconds(45 * 60);

    /// <summary>How long mainnet's one outage in an HCU lasted.</summary>
    public static readonly SimDuration RecordedOutage = SimDuration.FromSeconds(4 * 3_600);

    /// <summary>The mean time between restarts, and between restores, of one node in <see cref="Precautions"/>. It is
    /// far shorter than on a real network, so that a run of minutes has some.</summary>
    public static readonly SimDuration Stress = SimDuration.FromSeconds(20 * 60);

    /// <summary>How long before the height the stress test stages the release.</summary>
    public static readonly SimDuration StagedFor = SimDuration.FromSeconds(5 * 60);

    private const int MinSeeds = 4;

    /// <summary>The part of <see cref="Outage"/> after the alert.</summary>
    private static readonly SimDuration Diagnosis = SimDuration.FromSeconds(40 * 60);

    /// <summary>How long before the others early verifiers run the release. More would only widen the intervals.
    /// </summary>
    private static readonly SimDuration EarlyBy = SimDuration.FromSeconds(20);

    /// <summary>The time before the first restart, in which the version beacon is sealed and a backlog forms.</summary>
    private static readonly SimDuration Lead = SimDuration.FromSeconds(80);

    /// <summary>The time after the last restart in which a halt shows. Emergency sealing needs it twice.</summary>
    private static readonly SimDuration ObservationTime = SimDuration.FromSeconds(120);

    private readonly NodeSpec[] restarting =
        [.. request.Plan.Restarting(Role.Verification).Where(node => node.Weight > 0)];

    /// <summary>How many verification nodes already run the release, and keep it.</summary>
    private int EarlyVerifiers => CountStaked(Role.Verification) - restarting.Length;

    /// <summary>The share of changed chunks, in millionths. Emergency sealing needs direct runs, which cover only one
    /// share, so an unknown release then changes every chunk.</summary>
    private long Affected =>
        request.EmergencySealing is true && ChoosesForAnyShare ? StudyFormat.Everything : request.ChunksAffected;

    private bool ChoosesForAnyShare => request is { IsShareKnown: false, Chosen: null };

    private double Share => (double)Affected / StudyFormat.Everything;

    /// <summary>Compares the procedures, or tries only the chosen one; null if a simulation failed.</summary>
    /// <param name="simulate">Simulates scenarios and returns their outcomes in order; null on failure.</param>
    public ProcedureComparison? Run(Func<IReadOnlyList<YamlMapping>, IReadOnlyList<ScenarioOutcome>?> simulate)
    {
        IReadOnlyList<VerifierTiming> timings = request.Chosen is { } verifierTiming
            ? [verifierTiming] : VerifierTiming.Candidates(request);
        (VerifierTiming Timing, StressCondition Stress)[] cells =
        [
            .. from timing in timings
               from stress in StressCondition.All
               where stress != StressCondition.Healthy
               select (timing, stress),
        ];
        YamlMapping[] scenarios = [BuildHealthyStudy(timings), .. cells.Select(cell => Cell(cell.Timing, cell.Stress))];
        if (simulate(scenarios) is not { } outcomes) return null;
        ProcedureComparison compared = new(Share,
        [
            .. timings.Select(timing => new ProcedureRuns(timing, StressCondition.Healthy,
                [.. outcomes[0].Runs.Where(run => run.Key.Set == timing.Name)])),
            .. cells.Zip(outcomes.Skip(1), (cell, done) => new ProcedureRuns(cell.Timing, cell.Stress, done.Runs)),
        ], request.IsShareKnown)
        { MaxShare = (double)request.MostAffected / StudyFormat.Everything };
        if (request.Chosen is not null) return compared;
        // Without estimates for other shares, compare again in the worst case, where every chunk changes.
        if (ChoosesForAnyShare && Share < 1 && !compared.Cells.All(cell => cell.IsEstimated))
            return new ProcedureStudy(request with { ChunksAffected = StudyFormat.Everything }).Run(simulate);
        return simulate([.. scenarios, Precautions(compared.Best)]) is [.., var stressed]
            ? compared with { Precautions = stressed.Result }
            : null;
    }

    /// <summary>One procedure under an adverse condition. Each is a scenario of its own, as most need a third of the
    /// longest one's time.</summary>
    public YamlMapping Cell(VerifierTiming timing, StressCondition stress)
    {
        (SimDuration height, SimDuration delay) = (Lead + timing.Before, stress.Late ?? SimDuration.Zero);
        int lateVerifiers = stress.Late is null ? 0 : restarting.CountBy(node => node.Operator)
            .Select(pair => pair.Value).DefaultIfEmpty().Max();
        string version = PlannedChange.NewVersion(isPatch: false);
        PlannedChange change = new(version, HeightAt(height), Share)
        {
            SwapsVerifiers = true,
            ChangesSystemChunk = request.ChangesSystemChunk,
        };
        // Verifiers are numbered: first the early ones, then the punctual ones, then the late operator's.
        SimDuration window = timing.Before + timing.After;
        List<PlannedRollout> rollouts =
            [.. Restarts(skipped: 0, EarlyVerifiers, SimDuration.FromSeconds(1), SimDuration.Zero)];
        if (!timing.Drains)
        {
            rollouts.AddRange(Restarts(skipped: EarlyVerifiers, restarting.Length - lateVerifiers, Lead, window));
            int beforeLate = CountStaked(Role.Verification) - lateVerifiers;
            rollouts.AddRange(Restarts(skipped: beforeLate, lateVerifiers, Lead + delay, window));
        }

        YamlMapping? drain = !timing.Drains ? null
            : Mapping(("window", timing.After), ("absent-verifiers", lateVerifiers), ("absent-for", stress.Late));
        UpgradePlan plan = StrategySetup.Hcu.PlanFor(change)
            .With("operators", ByHeight.Scripts.With(Mapping(("downtime", stress.Downtime))))
            .With(HaltRiskFormat.Key.Key, request.ChangesSystemChunk ? null : HaltRiskFormat.Word);
        plan = plan with { Drain = drain, Rollouts = [.. rollouts] };
        SimDuration length = height + timing.After + delay + (stress.Downtime ?? SimDuration.Zero)
            + ObservationTime.Times(request.EmergencySealing is true ? 2 : 1);
        YamlNode[] images = [plan.Image("old", PlannedChange.OldVersion, false), plan.Image("new", version, true)];
        return Scenario($"{timing.Name}-{stress.Name}", $"What if verifiers restart {timing.Text}? {stress.Heading}.",
            Math.Max(MinSeeds, request.Seeds)).With(Mapping(
                ("protocol", Mapping(("staking-views", request.Lengths.StakingViews), ("governance", plan.Governance))),
                ("upgrade", plan.Written(images, "new", RunbookScenario.Text)),
                ("faults", stress == StressCondition.Backlog ? List(ByHeight.Backlog(height)) : null),
                ("duration", Mapping(("time", length))), ("sets", List(Set(timing.Name, null))), ("may-halt", true)));
    }

    private static YamlMapping Set(string name, YamlMapping? keys) =>
        Mapping(("name", name), (StudyFormat.Key.Key, keys));

    /// <summary>The study of all procedures on a healthy network.</summary>
    private YamlMapping BuildHealthyStudy(IEnumerable<VerifierTiming> timings) => Scenario("procedures",
        "Which procedure loses the least time on a healthy network?", Math.Max(MinSeeds, request.Seeds)).With(Mapping(
            ("decides", List(DivergenceMetrics.SealingLost.Name)),
            (StudyFormat.Key.Key, Study(Affected, Diagnosis).With(Mapping(
                ("rollout", Mapping(("roles", "execution-and-verification"), ("waves", 1), ("over", "1m"))),
                (HaltRiskFormat.Key.Key, request.ChangesSystemChunk ? null : HaltRiskFormat.Word)))),
            ("sets", timings.Select(timing => Set(timing.Name, timing.Written.With("early",
                EarlyVerifiers > 0 ? Mapping(("before", timing.Before + EarlyBy)) : null))))));

    private YamlMapping Study(long affected, SimDuration diagnosis) => Mapping(
        ("strategies", List(request.Strategy.Name)),
        ("change", Mapping(("chunks-affected", Scalars.Percent.TextOf(affected)),
            (ImageFormat.SystemChunk.Key, request.ChangesSystemChunk))),
        ("verifiers", "by-operator"), ("early", EarlyVerifiers > 0 ? Mapping(("verification", EarlyVerifiers)) : null),
        ("operators", ByHeight.Scripts), (RunbookFormat.Key, Mapping(("diagnosis", diagnosis))));

    /// <summary>The study that stress-tests a procedure with staged releases, restores and joining nodes.</summary>
    private YamlMapping Precautions(VerifierTiming best) => Scenario("precautions",
        "Do staging, restores and joins make execution nodes diverge?",
        Math.Clamp(MinSeeds, request.SeedsPerVariant, request.Seeds)).With(Mapping(
            // Restores this frequent would leave no node to seal if each loaded its state for minutes.
            ("processing", Mapping(("load-state", "8s"))), ("decides", List(WindowMetrics.Diverged.Name)),
            (StudyFormat.Key.Key, Study(Math.Max(request.ChunksAffected, 10_000), FailureCause.Diagnosis)
                .With("restarts", Mapping(("every", Stress))).With(best.Written)),
            ("sets", List(Set(Careful, null), Set(Staged, Mapping(("rollout", Mapping(("staged", StagedFor))))),
                Set(Restoring, Mapping(("restores", Mapping(("every", Stress))),
                    ("joiners", Mapping(("on-old-image", "0%")))))))));

    private PlannedRollout[] Restarts(int skipped, int count, SimDuration from, SimDuration window) => count == 0 ? [] :
    [
        new("new", UpgradePlan.Named(Enumerable.Range(skipped + 1, count)
            .Select(number => FormattableString.Invariant($"verification-{number:D3}"))), from, window)
        { NotBefore = from < Lead ? null : HeightAt(from) },
    ];

    private long HeightAt(SimDuration time) => (long)request.Lengths.ViewsIn((long)time.TotalSeconds);

    private int CountStaked(Role role) => request.Inventory.NodesOf(role).Count(node => node.Weight > 0);

    private YamlMapping Scenario(string name, string question, int seeds) => Mapping(("name", name),
        ("question", Quoted(question)), ("profile", request.Profile),
        ("nodes", Mapping(("consensus", 5), ("collection", request.Clusters),
            ("execution", CountStaked(Role.Execution)), ("verification", CountStaked(Role.Verification)),
            ("access", 1))),
        ("pipeline", Mapping(("clusters", request.Clusters), ("workload", Mapping(("rate", request.TransactionRate))),
            ("switches", Mapping(("ledger", "service"),
                ("emergency-sealing", request.EmergencySealing is true ? EmergencyCases.OneNode : null))))),
        ("seeds", FormattableString.Invariant($"1..{seeds}")));
}
