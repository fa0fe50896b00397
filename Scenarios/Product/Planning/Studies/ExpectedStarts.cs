using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>A predicted process start of an execution node.</summary>
/// <param name="Node">The node's index.</param>
/// <param name="Kind">The cause; <see cref="CaseKind.FirstStart"/> if the node keeps running until activation.</param>
/// <param name="At">The start time.</param>
/// <param name="IsImageNew">Whether the new image is installed at that time.</param>
/// <param name="State">The chain time of the state that the node starts from.</param>
internal readonly record struct ExpectedStart(int Node, CaseKind Kind, SimTime At, bool IsImageNew, SimTime State);

/// <summary>
/// Predicts when a study's execution nodes are upgraded, restarted, restored or join under a seed, without planning or
/// simulating a run.
/// </summary>
/// <remarks>
/// Uses the same random draws as the run, and expected values for times that depend on the chain or the waves. Not
/// thread-safe: an instance reuses its lists.
/// </remarks>
internal sealed class ExpectedStarts
{
    // The keys of the random streams for who joins first, who joins with the new image, and the pause at activation.
    private static readonly ulong FirstJoinersPurpose = Mix64.OfText(ResolvedScenario.PurposeOfMembers(1));
    private static readonly ulong JoinerImagePurpose = Mix64.OfText(ResolvedUpgrade.PurposeOfInitial(1));
    private static readonly ulong PausePurpose = Mix64.OfText("pause");

    private readonly ExecutionNode[] executionNodes;
    /// <summary>For restarts and for restores, the predictor of when a seed schedules them.</summary>
    private readonly (CaseKind Kind, EventScreen Screen)[] randomEvents;
    /// <summary>The random keys of the nodes that join after the first epoch.</summary>
    private readonly ulong[] joinerKeys;
    /// <summary>How many of them join in the first setup phase.</summary>
    private readonly long earlyJoinerCount;
    private readonly long newImagePerMillion;
    private readonly SimTime earlyJoinTime, lateJoinTime;
    private readonly SimTime announcement;
    private readonly Quantiles swapDelay;
    private readonly Quantiles downtime;
    private readonly bool isForEstimate;

    /// <summary>
    /// For each node, the time at which it joins and the time at which it gets the new image. The latter is
    /// <c>Never</c> unless a rollout installs the image or the node joins with it.
    /// </summary>
    private readonly (SimTime Joined, SimTime Installed)[] timesByNode;
    private readonly List<DueEvent> dueEvents = [];
    private readonly List<ExpectedStart> starts = [];

    /// <summary>Prepares predictions for one study arm.</summary>
    /// <param name="run">Any run of the arm.</param>
    /// <param name="isForEstimate">Whether to draw each node's downtime at activation and skip the events during it.
    /// If false, every software swap takes the median delay, so that <c>rare-cause</c> keeps picking the same seeds for
    /// existing files.</param>
    public ExpectedStarts(PlannedRun run, bool isForEstimate = false)
    {
        this.isForEstimate = isForEstimate;
        RunSpec spec = run.Spec;
        UpgradeSpec upgrade = spec.Upgrade!;
        (announcement, Activation) = (AnnouncementOf(run), run.Scenario.Study!.ExpectedActivation);
        (swapDelay, downtime) = (upgrade.Operators.SwapDelay, upgrade.Operators.DowntimeOf(Role.Execution));
        ulong[] keys = NodeSpec.Keys(spec.Nodes);
        joinerKeys = [.. keys.Where((_, node) => spec.Nodes[node].FirstEpoch > 0).Select(Mix64.Prepared)];
        // A study's expansion lists the early joiners first under `members`, and the joiners' image first under
        // `initial`.
        earlyJoinerCount =
            run.EffectiveScenario.Protocol!.Members is [{ Selector.Count: { } count }, ..] ? count : joinerKeys.Length;
        newImagePerMillion =
            run.EffectiveScenario.Upgrade!.Initial is [{ ChancePerMillion: { } chance }, ..] ? chance : 0;
        // Runs stored by old releases keep the join times by which their seeds were picked.
        bool ignoresFirstLength = !isForEstimate && OldPlanning.IgnoresFirstEpochLength;
        earlyJoinTime = PlannedWindow.JoinPeriod(1, run, ignoresFirstLength).From;
        lateJoinTime = PlannedWindow.JoinPeriod(2, run, ignoresFirstLength).From;
        executionNodes = [.. Enumerable.Range(0, keys.Length)
            .Where(node => spec.Nodes[node] is { Role: Role.Execution, TwinOf: null })
            .Select(node =>
                new ExecutionNode(node, keys[node], Joins: spec.Nodes[node].FirstEpoch > 0, RolloutsOf(node)))];
        timesByNode = new (SimTime, SimTime)[keys.Length];

        Window period = new(SimTime.Zero, run.Scenario.DivergenceWindow!.LatestCountedStart);
        // The estimate skips restarts if there is no rollout, as none can then start the new image early.
        bool skipsRestarts = isForEstimate && executionNodes.All(member => member.Rollouts.Length == 0);
        (CaseKind Kind, EventScreen? Screen)[] candidates =
        [
            (CaseKind.Restart, skipsRestarts ? null : EventScreen.OfCrashes(spec, Role.Execution, period)),
            (CaseKind.Restore, EventScreen.OfRestores(spec, Role.Execution, period)),
        ];
        randomEvents =
            [.. candidates.Where(entry => entry.Screen is not null).Select(entry => (entry.Kind, entry.Screen!))];

        (Rollout, Predicate<KeyedRandom>)[] RolloutsOf(int node) =>
            [.. upgrade.Rollouts.Where(rollout => rollout.Nodes.Contains(node))
                .Select(rollout => (rollout, RolloutPlan.NeverUpgrades(rollout, upgrade, spec.Nodes[node])))];
    }

    /// <summary>When the chain is expected to reach the activation.</summary>
    public SimTime Activation { get; }

    public int ExecutionNodeCount => executionNodes.Length;

    /// <summary>The mean number of node starts per seed, a measure of the cost of a prediction.</summary>
    public double MeanStartsPerSeed => ExecutionNodeCount + randomEvents.Sum(entry => entry.Screen.ExpectedEvents);

    /// <summary>When governance announces the upgrade; the start of the run if it does not.</summary>
    public static SimTime AnnouncementOf(PlannedRun run) =>
        run.EffectiveScenario.Protocol!.Governance.Select(act => act.Time).DefaultIfEmpty(SimTime.Zero).Max();

    public static OrderingEvent EventOf(CaseKind kind) => kind switch
    {
        CaseKind.Upgrade => OrderingEvent.Upgrade,
        CaseKind.Restart => OrderingEvent.Restart,
        CaseKind.Restore => OrderingEvent.Restore,
        CaseKind.Copy => OrderingEvent.Copy,
        CaseKind.Join => OrderingEvent.Join,
        CaseKind.OldVersion or CaseKind.FirstStart => OrderingEvent.None,
        _ => throw new ArgumentOutOfRangeException(nameof(kind)),
    };

    /// <summary>Turns a predicate on orderings into a memoized predicate on node starts. A start's ordering is its
    /// kind, its image, and the periods of the upgrade in which it and its state lie.</summary>
    public Predicate<ExpectedStart> MemoizeByOrdering(Predicate<Ordering> matches)
    {
        int periods = Enum.GetValues<UpgradePeriod>().Length;
        var cached = new bool?[Enum.GetValues<CaseKind>().Length * periods * periods * 2];
        return start =>
        {
            // The four parts of the ordering are the digits of a mixed-radix index.
            int index = ((((int)start.Kind * periods) + PeriodOf(start.At)) * periods) + PeriodOf(start.State);
            return cached[(2 * index) + (start.IsImageNew ? 1 : 0)] ??= Matches(start);
        };

        bool Matches(ExpectedStart start) => matches(Ordering.Of(
            Role.Execution, EventOf(start.Kind), start.At, start.IsImageNew, start.State, announcement, Activation));
    }

    /// <summary>The predicted node starts for a seed. The list is valid until the next call.</summary>
    public List<ExpectedStart> Predict(ulong seed)
    {
        KeyedRandom random = new(seed);
        KeyedRandom.Purpose pauses = random.For(PausePurpose);
        starts.Clear();
        foreach (ExecutionNode member in executionNodes)
            starts.Add(member.Joins ? PredictJoin(member, random) : PredictUpgrade(member, random));
        foreach ((CaseKind kind, EventScreen screen) in randomEvents)
        {
            dueEvents.Clear();
            screen.AddDue(seed, dueEvents);
            foreach (DueEvent randomEvent in dueEvents)
            {
                (int node, SimTime at, _) = randomEvent;
                (SimTime joined, SimTime installed) = timesByNode[node];
                if (at <= joined) continue;
                bool hasNewImage = at >= installed;
                if (at >= Activation)
                {
                    // At activation, a node with the new image on disk only restarts; others wait for their operator.
                    Quantiles pause = isForEstimate && hasNewImage ? downtime : swapDelay;
                    bool isBack = at >= SimTime.Max(joined, Activation) + DrawDelay(pause, node, pauses);
                    if (isForEstimate && !isBack) continue;
                    hasNewImage |= isBack;
                }

                starts
                    .Add(new ExpectedStart(node, kind, at, hasNewImage, SimTime.Max(randomEvent.StateSavedAt, joined)));
            }
        }

        return starts;
    }

    private ExpectedStart PredictJoin(ExecutionNode member, KeyedRandom random)
    {
        bool isEarly = earlyJoinerCount >= joinerKeys.Length
            || NodeSelection.RankOf(random.For(FirstJoinersPurpose), member.Key, joinerKeys) < earlyJoinerCount;
        SimTime at = isEarly ? earlyJoinTime : lateJoinTime;
        bool hasNewImage = NodeSelection.IsKept(random.For(JoinerImagePurpose), member.Key, newImagePerMillion);
        timesByNode[member.Node] = (at, hasNewImage ? at : SimTime.Never);
        return new ExpectedStart(member.Node, CaseKind.Join, at, hasNewImage, at);
    }

    /// <summary>
    /// Predicts a node's upgrade by a rollout. A node that no rollout reaches gets the new image after it stops at
    /// activation.
    /// </summary>
    private ExpectedStart PredictUpgrade(ExecutionNode member, KeyedRandom random)
    {
        (SimTime installed, SimTime? upgraded) = (SimTime.Never, null);
        foreach ((Rollout rollout, Predicate<KeyedRandom> omits) in member.Rollouts)
        {
            if (rollout.NeverPerMillion > 0 && omits(random)) continue;
            // A rollout with restarts is expected to reach the node halfway to the activation.
            if (rollout.Restarts) upgraded = rollout.From + (Activation - rollout.From).Times(1, 2);
            installed = SimTime.Min(installed, rollout.Restarts ? upgraded!.Value : rollout.From);
        }

        timesByNode[member.Node] = (SimTime.Zero, installed);
        if (upgraded is { } at)
            return new ExpectedStart(member.Node, CaseKind.Upgrade, at, IsImageNew: true, State: at);
        return new ExpectedStart(
            member.Node, CaseKind.FirstStart, SimTime.Zero, IsImageNew: installed < Activation, State: SimTime.Zero);
    }

    private int PeriodOf(SimTime time) => (int)Ordering.PeriodOf(time, announcement, Activation);

    /// <summary>The node's own draw of a delay for the estimate; otherwise the median.</summary>
    private SimDuration DrawDelay(Quantiles delays, int node, KeyedRandom.Purpose pauses) =>
        new(delays.Value(isForEstimate ? pauses.Draw((ulong)node) : ulong.MaxValue / 2));

    /// <param name="Rollouts">The rollouts that select the node, each with a test of whether it misses the node under a
    /// seed.</param>
    private sealed record ExecutionNode(int Node, ulong Key, bool Joins,
        (Rollout Rollout, Predicate<KeyedRandom> Omits)[] Rollouts);
}
