using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Epochs;
using FlowSim.Faults;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>A scenario's observation window for divergence: explicit in the file, or derived from the planned upgrade
/// steps. Each step, such as a rollout, an operator action or an activation, gets a pessimistic period, with 99th
/// percentiles for all random delays. The window spans them all.</summary>
/// <remarks>The planned window is the same for all sets, and independent of run duration and outcomes.</remarks>
internal static class PlannedWindow
{
    /// <summary>
    /// How long before the first upgrade step the observation window opens. If no step is planned, a step of this
    /// length is assumed.
    /// </summary>
    private static readonly SimDuration TimeBeforeFirstStep = SimDuration.FromSeconds(300);

    /// <summary>The window's ends are rounded to multiples of this.</summary>
    private static readonly SimDuration RoundingStep = SimDuration.FromSeconds(10);

    /// <summary>Rollout lengths are sampled with this many fixed seeds, so that the scenario's seeds cannot move the
    /// window.</summary>
    private const ulong ReferenceSeedCount = 20;

    /// <summary>How much later than planned, in percent, the chain may reach a height while nodes restart.</summary>
    private const int LatenessPercent = 15;

    /// <summary>The draw that gives a distribution's 99th percentile.</summary>
    private const ulong P99Draw = ulong.MaxValue / 100 * 99;

    /// <summary>The observation window of a scenario with an upgrade.</summary>
    /// <param name="runs">Its planned runs, at least one of each set.</param>
    public static DivergenceWindow Compute(IReadOnlyList<PlannedRun> runs)
    {
        if (runs[0].Scenario.DivergenceWindow is { } written) return written;
        // A longer window would hold more random events, so only a window without them may follow its run.
        return Estimate(runs) with
        {
            ClosesWithRun = runs.All(run => run.Spec.Stop.Open is not null && !OpenEnds.HasRandomEvents(run.Spec)),
        };
    }

    private static DivergenceWindow Estimate(IReadOnlyList<PlannedRun> runs)
    {
        if (runs[0].Scenario.StoredWindows is var (ownWindow, sharedWindow))
            return runs.All(run => ReferenceEquals(run.Scenario, runs[0].Scenario)) ? ownWindow : sharedWindow;
        if (runs.Select(run => run.Scenario.ScriptWindow)
            .MaxBy(window => window?.Until) is { } derived) return derived;
        Window[] steps = [.. runs.DistinctBy(run => (run.Key.Scenario, run.Key.Set))
            .Where(run => run.Spec.Upgrade is not null).SelectMany(run => StepsOf(run))
            .DefaultIfEmpty(new Window(SimTime.Zero, SimTime.Zero + TimeBeforeFirstStep))];
        long roundedStart = SimTime.Max(SimTime.Zero, steps.Min(step => step.From) - TimeBeforeFirstStep).Nanoseconds
            / RoundingStep.Nanoseconds;
        SimDuration settling = runs.Any(run => run.Spec.MayChangeSpeed) ? ImpactPeriods.SettlingTime : SimDuration.Zero;
        return new DivergenceWindow(SimTime.Zero
            + RoundingStep.Times(roundedStart), WindowEndAfter(steps.Max(step => step.Until) + settling));
    }

    /// <summary>The end of a window whose last step ends at the given time.</summary>
    public static SimTime WindowEndAfter(SimTime lastEnd) =>
        SimTime.Zero + RoundingStep.Times(lastEnd.Nanoseconds / RoundingStep.Nanoseconds + 1)
            + DivergenceWindow.FollowUp;

    /// <summary>When a run's rollouts end, with their waits for a height, each other, and nodes that load their state.
    /// </summary>
    public static SimTime EndOfRollouts(PlannedRun run) => EndOfRollouts(run, _ => true);

    /// <summary>When the last of the included rollouts ends.</summary>
    public static SimTime EndOfRollouts(PlannedRun run, Func<Rollout, bool> isIncluded)
    {
        SimTime lastEnd = SimTime.Zero;
        List<SimTime> soakEnds = [];
        foreach (Rollout rollout in run.Spec.Upgrade?.Rollouts ?? [])
        {
            SimTime from = SimTime.Max(rollout.From, LatestTimeOf(rollout.NotBefore?.Value ?? 0, run));
            if (rollout.AwaitedFrom(soakEnds.Count) is { } awaited) from = SimTime.Max(from, soakEnds[awaited]);
            SimTime end = from + LengthWithWaits(rollout, run.Spec);
            if (isIncluded(rollout)) lastEnd = SimTime.Max(lastEnd, end);
            soakEnds.Add(end + (rollout.Waves is [.., var wave] ? wave.Soak : SimDuration.Zero));
        }

        return lastEnd;
    }

    /// <summary>When a healthy chain has reached every height or view that a step awaits; zero without one.</summary>
    public static SimTime EndOfHeights(PlannedRun run) => run.Spec.Upgrade is not { } upgrade ? SimTime.Zero
        : LatestTimeOf(upgrade.Rollouts.Select(rollout => rollout.NotBefore?.Value ?? 0).Concat(Activations(run))
            .DefaultIfEmpty().Max(), run);

    /// <summary>The longest that a scripted recovery is planned to take; zero without one.</summary>
    public static SimDuration RecoveryTime(RunSpec spec)
    {
        if (spec.Upgrade is not { Recoveries: [_, ..] recoveries, Operators: var operators }) return SimDuration.Zero;
        return P99(operators.SwapDelay) + P99(operators.Downtime) + P99(spec.Processing.LoadState) + recoveries.Max(
            plan => plan.For + P99(plan.Diagnosis) + plan.Steps.Select(step => step.After).DefaultIfEmpty().Max());
    }

    /// <summary>The period from the first to the last planned image change; null if there is none.</summary>
    /// <param name="runs">Planned runs of a scenario, at least one of each set.</param>
    public static Window? ImageChanges(IReadOnlyList<PlannedRun> runs)
    {
        Window[] changes = [.. runs.DistinctBy(run => (run.Key.Scenario, run.Key.Set))
            .Where(run => run.Spec.Upgrade is not null).SelectMany(run => ListChanges(run, run.Spec.Upgrade!))];
        return changes.Length == 0
            ? null : new Window(changes.Min(window => window.From), changes.Max(window => window.Until));

        static IEnumerable<Window> ListChanges(PlannedRun run, UpgradeSpec upgrade) =>
        [
            .. upgrade.Rollouts.Select(rollout => rollout.After is not null ? PeriodOfFollower(rollout, run)
                : new Window(rollout.From, rollout.From + LengthOf(rollout, run.Spec))),
            .. upgrade.Acts.Where(act => act is OperatorAct.Swap or OperatorAct.Stage).Select(act => act.At)
                .Concat(upgrade.Strategy.Spork is { } spork ? [spork.At] : [])
                .Concat(Activations(run).Where(_ => upgrade.Releases.Count > 0)
                    .Select(view => PlannedLength.TimeOf(view, run.Set)))
                .Select(at => new Window(at, at)),
        ];
    }

    /// <summary>
    /// How long the observation window stays open after activation, to include nodes that restore a pre-activation
    /// backup.
    /// </summary>
    public static SimDuration RestoreTail(RestoreRate rate) => SimDuration.Min(rate.OldestBackup, LongestRestoreTail);

    public static SimDuration LongestRestoreTail => OlderBackups.NegligibleAge;

    /// <summary>The planned time of the last activation of new rules.</summary>
    public static SimTime ActivationOf(PlannedRun run) => run.Scenario.Study?.Activation
        ?? PlannedLength.TimeOf(Activations(run).DefaultIfEmpty().Max(), run.Set);

    /// <summary>
    /// The period of each planned upgrade step, until the nodes that it restarts process blocks again.
    /// </summary>
    /// <remarks>With <c>max-version</c>, a node may need two more image changes: to the old image, and back.</remarks>
    private static IEnumerable<Window> StepsOf(PlannedRun run)
    {
        UpgradeSpec upgrade = run.Spec.Upgrade!;
        SimDuration loadTime = LoadTime(run.Spec);
        SimDuration detour = upgrade.Strategy.InitialRange is null ? SimDuration.Zero
            : (P99(upgrade.Operators.SwapDelay) + upgrade.StartUpAt(P99Draw) + loadTime).Times(2);
        return StepsOf(run, loadTime).Select(step => new Window(step.From, step.Until + detour));
    }

    private static IEnumerable<Window> StepsOf(PlannedRun run, SimDuration loadTime)
    {
        RunSpec spec = run.Spec;
        UpgradeSpec upgrade = spec.Upgrade!;
        OperatorSpec operators = upgrade.Operators;
        SimDuration startUp = upgrade.StartUpAt(P99Draw);
        SimDuration migration =
            startUp + operators.Migrations.Select(role => P99(role.Time)).DefaultIfEmpty().Max();
        SimDuration swapTime = P99(operators.SwapDelay) + migration + loadTime;
        // A node with a new disk loads its state and then catches up, which takes up to a quarter as long again.
        SimDuration newDiskLoadTime = spec.Pipeline is null || OldPlanning.RestoresWithoutLoading ? loadTime
            : spec.LongestLoadTime(P99Draw, StateReload.NewDisk).Times(5, 4);
        // If some nodes begin with another image or with a bug, the start of the run is a step too.
        if (upgrade.Initial.Any(image => image != 0) || upgrade.Images[0].Bugs.Count > 0)
            yield return new Window(SimTime.Zero, SimTime.Zero + loadTime);
        foreach (Rollout rollout in upgrade.Rollouts)
        {
            SimDuration length = IncludesCatchUp(rollout)
                ? LengthWithWaits(rollout, spec)
                : LengthOf(rollout, spec) + LoadTimeOf(rollout.Nodes);
            yield return new Window(rollout.From - rollout.Lead, rollout.From + length);
            if (rollout.After is not null) yield return PeriodOfFollower(rollout, run);
            if (rollout is { Procedure: not null, NotBefore.Value: var height })
                yield return new Window(rollout.From, LatestTimeOf(height, run) + LengthOf(rollout, spec));
        }

        foreach (OperatorAct act in upgrade.Acts)
        {
            SimDuration downtime = act.Nodes.Members.ToArray().Select(node =>
                P99(operators.DowntimeOf(spec.Nodes[node].Role))).DefaultIfEmpty().Max();
            SimDuration offlineTime = downtime + migration + LoadTimeOf(act.Nodes, act.ReplacesDisk);
            yield return new Window(act.At, act.Restarts ? act.At + offlineTime : act.At);
        }

        foreach (NodeFault fault in spec.NodeFaults)
        {
            if (fault is { Effect.IsDown: true, During.Until: var returnTime } && returnTime != SimTime.Never)
                yield return new Window(
                    returnTime, returnTime + startUp
                        + LoadTimeOf(fault.Nodes, fault.Effect.Loses is DiskLoss.Everything));
        }

        if (operators.Restarts is { Lasting: { } offline } restarts)
        {
            // The last outage that can span the upgrade, a quarter of it to catch up, and the swap at the height.
            SimTime upgraded = restarts.UpgradeHeight is { Value: var height } ? LatestTimeOf(height, run)
                : SimTime.Max(restarts.UpgradeTime, ActivationOf(run));
            bool isOncePerUpgrade = restarts.MeanUptime is null;
            SimTime returnTime = isOncePerUpgrade ? upgraded : upgraded + offline;
            yield return new Window(upgraded, returnTime + offline.Times(1, 4) + loadTime + swapTime);
        }

        if (upgrade.Late is { } late && ReturnOf(late, run) is var returned)
            yield return new Window(returned, LatestTimeOf(returned) + P99(operators.Downtime) + swapTime);
        if (upgrade.Strategy.Spork is { } spork)
            yield return new Window(spork.At, spork.At + spork.Preparation + swapTime);
        ulong stopDelayBlocks = (upgrade.Strategy as HeightCoordinatedUpgrade)?.Others?.Farthest ?? 0;
        SimDuration restoreTime = operators.Restores is not { } rate ? SimDuration.Zero
            : RestoreTail(rate) + P99(operators.DowntimeOf(Role.Execution)) + startUp
                + SimDuration.Max(loadTime, LoadTimeOf(rate.Nodes, hasNewDisk: true));
        foreach (ulong activation in Activations(run))
        {
            yield return new Window(PlannedLength.TimeOf(activation, run.Set),
                LatestTimeOf(activation + stopDelayBlocks, run) + (upgrade.Drain?.Length ?? SimDuration.Zero)
                    + SimDuration.Max(restoreTime, upgrade.Releases.Count > 0 ? swapTime : SimDuration.Zero));
        }

        foreach (SpecifiedChange.FromTime change in Specification.Of(spec).Changes.OfType<SpecifiedChange.FromTime>())
            yield return new Window(change.Time, change.Time + restoreTime);
        // If no image is specified as correct, the network may adopt the new execution rules at any time during the
        // rollout.
        foreach (Rollout rollout in upgrade.HasNetworkReference ? upgrade.Rollouts : [])
            yield return new Window(rollout.From, rollout.From + LengthOf(rollout, spec) + restoreTime);
        foreach (Bug bug in upgrade.Images.SelectMany(image => image.Bugs).Where(bug => bug.From.Value > 0))
            yield return new Window(PlannedLength.TimeOf(bug.From.Value, run.Set), LatestTimeOf(bug.From.Value, run));
        foreach (int epoch in spec.Nodes.Select(node => node.FirstEpoch).Where(epoch => epoch > 0).Distinct())
            yield return JoinPeriod(epoch, run, OldPlanning.IgnoresFirstEpochLength);

        // Only execution nodes have a state to load.
        SimDuration LoadTimeOf(NodeSet nodes, bool hasNewDisk = false)
        {
            if (!nodes.Members.ToArray().Any(node => spec.Nodes[node].Role == Role.Execution)) return SimDuration.Zero;
            return hasNewDisk ? newDiskLoadTime : loadTime;
        }
    }

    /// <summary>The period of a rollout that comes <c>after</c> another, including its wait.</summary>
    private static Window PeriodOfFollower(Rollout rollout, PlannedRun run) =>
        new(rollout.From, EndOfRollouts(run, other => ReferenceEquals(other, rollout)));

    /// <summary>When late operators are planned to return.</summary>
    public static SimTime ReturnOf(Upgrades.Lateness late, PlannedRun run)
    {
        ulong? heightOrView = late.AfterHeight?.Value ?? late.AfterView?.Value;
        SimTime start = heightOrView is { } view ? PlannedLength.TimeOf(view, run.Set) : late.After;
        return start + late.By;
    }

    /// <summary>The planned activation heights or views.</summary>
    private static IEnumerable<ulong> Activations(PlannedRun run) =>
    [
        .. (run.EffectiveScenario.Protocol?.Governance ?? []).Select(act => act.NewSoftwareFrom).OfType<ulong>(),
        .. Specification.Of(run.Spec).Changes.OfType<SpecifiedChange.FromHeight>()
            .Select(fromHeight => fromHeight.Height.Value),
    ];

    /// <summary>When the nodes that join an epoch bootstrap.</summary>
    public static Window JoinPeriod(int epoch, PlannedRun run, bool ignoresFirstLength = false)
    {
        ProtocolSpec protocol = run.Spec.Protocol!;
        ulong view = protocol.Joining.Phase switch
        {
            JoinPhase.AtOnce => 0,
            JoinPhase.Setup => FirstViewOf((ulong)epoch - 1) + protocol.StakingViewsOf(epoch - 1),
            _ => FirstViewOf((ulong)epoch),
        };
        return new Window(PlannedLength.TimeOf(view, run.Set), LatestTimeOf(view, run) + protocol.Joining.PollInterval);

        ulong FirstViewOf(ulong number) =>
            ignoresFirstLength ? number * run.Set.Epoch.Views : run.Set.Epoch.FirstViewOf(number);
    }

    /// <summary>The time allowed for a user's procedure, or else the waves' longest length over the reference
    /// seeds.</summary>
    private static SimDuration LengthOf(Rollout rollout, RunSpec spec)
    {
        if (rollout.Procedure is not null) return rollout.Pace.Everybody!.Value;
        SimDuration longest = SimDuration.Zero;
        for (ulong seed = 1; seed <= ReferenceSeedCount; seed++)
        {
            RolloutPlan plan = new(rollout, spec.Upgrade!, spec.Nodes, new KeyedRandom(seed));
            SimDuration length = SimDuration.Zero;
            for (int wave = 0; wave < plan.WaveCount; wave++)
                length += plan.LengthOf(wave) + (wave + 1 < plan.WaveCount ? plan.SoakOf(wave) : SimDuration.Zero);
            longest = SimDuration.Max(longest, length);
        }

        return longest;
    }

    private static SimDuration LoadTime(RunSpec spec) =>
        spec.Pipeline is null ? SimDuration.Zero : spec.LoadTimes.Max(P99);

    private static bool IncludesCatchUp(Rollout rollout) => rollout.WaitsForCatchUp && !OldPlanning.WaitsOnlyForStarts;

    /// <summary>A rollout's length with the time that its nodes need to load their state and, if it waits for that, to
    /// catch up.</summary>
    private static SimDuration LengthWithWaits(Rollout rollout, RunSpec spec)
    {
        SimDuration loading = LoadTime(spec).Times(LoadsInTurn(rollout, spec));
        if (!IncludesCatchUp(rollout)) return LengthOf(rollout, spec) + loading;
        int batches = CountBatches(rollout, spec);
        SimDuration offline = P99(spec.Upgrade!.Operators.Downtime).Times(batches) + loading;
        SimDuration executionTimePerSecond = spec.Pipeline is not { Workload: var workload } ? SimDuration.Zero
            : StudyNetwork.ExecutionTime(workload, spec.Processing, SimDuration.FromSeconds(1));
        return LengthOf(rollout, spec) + loading
            + RoleWaves.ReplayTime(offline, executionTimePerSecond, SimDuration.FromSeconds(1))
            + RoleWaves.SynchronizationTime.Times(batches);
    }

    /// <summary>The most batches of a rollout's nodes that wait for each other.</summary>
    private static int CountBatches(Rollout rollout, RunSpec spec)
    {
        int waves = int.Max(1, rollout.Waves.Count);
        if (rollout.MaxOfflinePerMillion is not { } limit) return waves;
        NodeSpec[] nodes = [.. rollout.Nodes.Members.ToArray().Select(node => spec.Nodes[node])];
        return waves - 1 + nodes.Where(node => node.Weight > 0).GroupBy(node => node.Role)
            .Select(BatchesOfRole).DefaultIfEmpty(1).Max();

        int BatchesOfRole(IEnumerable<NodeSpec> role)
        {
            NodeSpec heaviest = role.MaxBy(node => node.Weight)!;
            int atOnce = (int)(OfflineLimit.MaxOfflineWeight(heaviest, spec.Nodes, limit) / heaviest.Weight);
            return (role.Count() + atOnce - 1) / atOnce;
        }
    }

    /// <summary>The most execution nodes of a rollout that load their state one after another.</summary>
    private static int LoadsInTurn(Rollout rollout, RunSpec spec)
    {
        int executors = rollout.Nodes.Members.ToArray().Count(node => spec.Nodes[node].Role == Role.Execution);
        if (!rollout.WaitsForCatchUp) return int.Min(executors, 1);
        if (IncludesCatchUp(rollout)) return int.Min(executors, CountBatches(rollout, spec));
        return rollout.MaxOfflinePerMillion is null ? int.Min(executors, rollout.Waves.Count) : executors;
    }

    /// <summary>When the chain reaches a view at the latest, allowing for the delay that restarts cause.</summary>
    private static SimTime LatestTimeOf(ulong view, PlannedRun run) =>
        LatestTimeOf(PlannedLength.TimeOf(view, run.Set));

    private static SimTime LatestTimeOf(SimTime planned) =>
        SimTime.Zero + (planned - SimTime.Zero).Times(100 + LatenessPercent, 100);

    private static SimDuration P99(Quantiles time) => new(time.Value(P99Draw));
}
