using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Collects a run's <see cref="Health"/>: stalls, overloads, lagging nodes and other signs of trouble. It
/// always covers the whole run, whatever the kind of study or its divergence window.</summary>
/// <remarks>It tracks finalization, execution and sealing itself, and takes the rest from other meters.</remarks>
internal sealed class HealthObserver : IMeter
{
    /// <summary>Run records do not store this metric. It is computed later, as only the plan knows the real durations
    /// of a compressed run.</summary>
    public static readonly MetricDefinition Symptoms = new("symptoms", "kinds",
        "How many kinds of [symptom](../read-results.md#symptoms) the run has, at any time and in real durations.",
        Criterion.NoneIsBest, CensoringPolicy.Nothing, 2)
    { IsHiddenIfUnmeasured = true, Label = "symptoms" };

    public static readonly MeterKind Kind = new([Symptoms], (spec, _) => new HealthObserver(spec))
    {
        NeededFrequentNotices = [typeof(Notice.Finalized)],
    };

    private const int MaxStallsPerStage = CauseObserver.MaxOutages;

    private readonly RunSpec spec;
    private readonly List<Stall> stalls = [];
    private readonly StageTracker finalization, execution, sealing;
    private readonly OfflineNodes offline;
    private readonly PlannedPauses pauses;
    private readonly ScriptFailures scripts;
    private readonly LagWatch lags;
    private readonly LateGovernance governance;
    private readonly CrashWatch crashes;
    private ScheduleWatch schedule = null!;
    private PipelineObserver? pipeline;

    private HealthObserver(RunSpec spec)
    {
        this.spec = spec;
        // With an upgrade, shorter stalls count too: one that waits for an operator may last a minute in real time.
        SimDuration shortestStall = spec.Upgrade is null ? EndedOutages.Shortest : StallTracker.Onset;
        finalization = new StageTracker(StalledStage.Finalization, shortestStall, stalls);
        execution = new StageTracker(StalledStage.Execution, StallTracker.Onset, stalls);
        sealing = new StageTracker(StalledStage.Sealing, shortestStall, stalls);
        offline = new OfflineNodes(spec);
        pauses = new PlannedPauses(spec, offline);
        scripts = new ScriptFailures(pauses);
        lags = new LagWatch(spec, offline);
        governance = new LateGovernance(spec);
        crashes = new CrashWatch(spec);
        if (spec.Pipeline is { Sealing: var limits }) Backlogs = new OverloadWatch(spec, limits);
    }

    /// <summary>Watches the stages' backlogs for overloads; null without a pipeline.</summary>
    public OverloadWatch? Backlogs { get; }

    /// <summary>Connects the run's other meters.</summary>
    public void Connect(ConsensusObserver consensus, PipelineObserver? transactions, TimelineRecorder recorder)
    {
        lags.Connect(recorder);
        schedule = consensus.Schedule;
        pipeline = transactions;
        // Time in a planned pause does not make a transaction late.
        pipeline?.Harm.PlannedPauseWithin = pauses.PausedTimeWithin;
    }

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                if (block.Height > finalization.Height) OnFinalized(entry.Node.Index, block, entry.At);
                break;
            case Notice.Executed executed:
                execution.Advance(executed.Result.Height, entry.At);
                offline.On(entry.Node.Index, executed, entry.At);
                Backlogs?.OnExecuted(entry.Node.Index, executed.Result.Height, entry.At);
                break;
            case Notice.Submitted submitted:
                governance.OnSubmitted(submitted.Transaction);
                break;
            case Notice.StatusChanged changed:
                governance.OnStatusChanged(changed, entry.At);
                break;
            case Notice.Approved approved:
                Backlogs?.OnApproved(entry.Node.Index, approved.Approval, entry.At);
                break;
            case Notice.Published: // Frequent, and of no use to the watches below.
                break;
            default:
                if (entry.Notice is Notice.Sporked spork) execution.Height = new Height(spork.FirstExecuted.Value - 1);
                offline.On(entry.Node.Index, entry.Notice, entry.At);
                crashes.On(entry.Node.Index, entry.Notice);
                pauses.On(entry.Node.Index, entry.Notice, entry.At);
                scripts.On(entry.Node.Index, entry.Notice, entry.At);
                break;
        }
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        if (Requirement.ScriptsOrUpgrade.IsMet(spec)) sheet.Put(DivergenceMetrics.ScriptsRefused, scripts.Refused);
    }

    /// <summary>Adds the health to the finished run's other measurements.</summary>
    /// <param name="meters">All meters of the run.</param>
    public Measurement WithHealth(Measurement run, SimTime end, RunResult? result, IReadOnlyList<IMeter> meters)
    {
        Stall[] allStalls = [.. ListStalls(end).Select(stall => stall with { Planned = pauses.Find(stall) })];
        OperatorWait[] waits =
            spec.Upgrade is null ? [] : [.. new BlockingWaits(spec, offline, end).FindAll(run.Disruptions!, allStalls)];
        Stall[] storedStalls = SelectStallsToStore(allStalls, waits);
        Outage[] repairs =
        [
            .. meters.OfType<RecoveryObserver>().SelectMany(runbook => runbook.RepairedStalls(end)),
            .. meters.OfType<ScriptedRecoveries>().SelectMany(script => script.FindRepairedStalls(end)),
        ];
        Health indicators = HealthIndicators.FromMetrics(run);
        string[] stuck = [.. indicators.StuckNodes, .. lags.FindStuck(end, finalization.LastProgressAt)];
        LossMetrics? losses = meters.OfType<LossObserver>().SingleOrDefault()?.Counts;
        PeriodObserver periods = meters.OfType<PeriodObserver>().Single();
        // Without clients, the only transactions are the few of governance.
        PipelineObserver? clients = Requirement.Transactions.IsMet(spec) ? pipeline : null;
        return run with
        {
            Outages = EndedOutages.Of(finalization.LongestGap, LongestOwnSealingStall(allStalls)),
            Health = indicators with
            {
                End = end,
                UnverifiedSeals = spec.Pipeline is { UsualShareWithoutApprovals: > 0 }
                    ? (int)(run[PipelineMetrics.EmergencySeals.Name] ?? 0)
                    : indicators.UnverifiedSeals,
                Stalls = storedStalls,
                // The longest planned one, and the longest unplanned one.
                ShortStalls = [.. allStalls.Except(storedStalls).Where(IsShortStallOfExecution)
                    .OrderByDescending(stall => stall.Length).DistinctBy(stall => stall.Planned is null)],
                Repairs = repairs,
                RealTimeBlocks = RealTimeBlocks.Of(run, spec),
                OperatorWaits = [.. SelectWaitsToStore(waits, storedStalls, run.Disruptions!)],
                UnsealedShare = clients?.Harm.HarmedShare,
                LateShare = clients?.Harm.LateShare,
                Overloads = Overloads.Find(Backlogs?.End() ?? [], run, storedStalls, end),
                Load = meters.OfType<LoadObserver>().SingleOrDefault()?.Timeline(end, losses!.TakenByAccessNodes),
                PoolDrops = losses?.Fates().PoolDrops(),
                Fates = clients is null ? null : CollectFates(losses!, clients.Transactions, periods),
                LongestWaits = clients?.Harm.FindLongestWait(),
                WorstTransactionLoss = clients?.Harm.FindWorstWindow(end),
                WorstScriptLoss = scripts.FindWorst(end),
                Crashes = [.. crashes.Summarize(run, hasStalls: storedStalls.Length + repairs.Length > 0)],
                Keyless = meters.OfType<CauseObserver>().Single().BeaconKeys.WorstKeyless,
                NodeFates = meters.OfType<FateObserver>().SingleOrDefault()?.Conclude(end, stuck) ?? [],
                StuckNodes = stuck,
                LaggingNodes = [.. lags.FindLagging(end).ExceptBy(stuck, node => node.Name)],
                HeldRollouts = [.. periods.Holds.Find(node => lags.FallsBehind(node, end))],
                ScheduleError = schedule.Gap?.Share,
                ScheduleErrorSeconds = schedule.Gap?.Seconds,
                HasWrongClocks = schedule.Gap is { } gap && ScheduleWatch.IsCausedByClocks(spec, gap.Seconds, end),
                AwaitedNodes = result?.Awaited ?? [],
                UnsealedActions = [.. governance.PlannedTimesOfUnsealed(end)],
            },
        };
    }

    /// <summary>Of the stalls that are long or that an operator's wait blocked, each stage's longest. One that lasts to
    /// the end comes first.</summary>
    private static Stall[] SelectStallsToStore(Stall[] allStalls, OperatorWait[] waits) =>
        [.. allStalls.Where(stall => stall.Length >= EndedOutages.Shortest
                || waits.Any(wait => wait.Effect is not WaitEffect.BacksOff && Affects(wait, stall)))
            .GroupBy(stall => stall.Stage)
            .SelectMany(stage => stage.OrderByDescending(stall => (stall.IsOpen, stall.Length))
                .Take(MaxStallsPerStage))];

    private static TransactionFates CollectFates(
        LossMetrics losses, TransactionTimes clients, PeriodObserver periods) =>
        losses.Fates() with
        {
            EndlessLatencies =
                [.. clients.Endless.Concat(periods.EndlessLatencies).Where(latency => latency.Waits.Share > 0)],
        };

    /// <summary>Whether an execution stall is long enough to report. The wait for the first block is no
    /// stall.</summary>
    private static bool IsShortStallOfExecution(Stall stall) =>
        stall.Stage is StalledStage.Execution && stall.From > SimTime.Zero && stall.Length > Stall.ShortestReported;

    private static bool Affects(OperatorWait wait, Stall stall) => wait.Affects(stall.Stage, stall.During!.Value);

    /// <summary>The longest waits behind stalls and disruptions, and one timeout back-off of each kind of wait, as that
    /// may be a stall in real time.</summary>
    private static IEnumerable<OperatorWait> SelectWaitsToStore(
        OperatorWait[] waits, Stall[] stalls, IReadOnlyList<Disruption> disruptions)
    {
        IEnumerable<OperatorWait> longest = waits.Where(HasEffect).GroupBy(wait => (wait.Stage, wait.Effect))
            .SelectMany(sameEffect => sameEffect.OrderByDescending(wait => wait.Until - wait.From)
                .Take(MaxStallsPerStage));
        IEnumerable<OperatorWait> backOffs =
            waits.Where(wait => wait.Effect is WaitEffect.BacksOff).DistinctBy(wait => wait.Kind);
        return longest.Union(backOffs).OrderBy(wait => wait.From);

        bool HasEffect(OperatorWait wait) => stalls.Any(stall => Affects(wait, stall))
            || disruptions.Any(disruption =>
                disruption.Stage is not StalledStage.Epochs && wait.Affects(disruption.Stage, disruption.During));
    }

    /// <summary>The longest ended stall of sealing that finalization stalls and planned pauses do not explain.
    /// </summary>
    private SimDuration LongestOwnSealingStall(Stall[] allStalls)
    {
        bool hasDrainOrProcedure =
            spec.Upgrade is { } upgrade && (upgrade.Drain is not null || upgrade.Procedures.Any());
        return allStalls.Where(stall => stall is { Stage: StalledStage.Sealing, IsOpen: false })
            .Where(stall => UnexplainedPart(stall) >= EndedOutages.Shortest)
            .Select(stall => stall.Length).DefaultIfEmpty().Max();

        SimDuration UnexplainedPart(Stall stall)
        {
            long finalizationStalls = allStalls
                .Where(other => other.Stage is StalledStage.Finalization && other.Length >= EndedOutages.Shortest
                    && other.Overlaps(stall.During))
                .Sum(other => other.Length.Nanoseconds);
            SimDuration planned = hasDrainOrProcedure ? stall.Planned?.Length ?? SimDuration.Zero : SimDuration.Zero;
            return stall.Length - new SimDuration(finalizationStalls) - planned;
        }
    }

    private IEnumerable<Stall> ListStalls(SimTime end)
    {
        StageTracker[] stages = pipeline is null ? [finalization] : [finalization, execution, sealing];
        IEnumerable<Stall> open = stages.Select(stage => stage.OpenAt(end)).OfType<Stall>();
        return [.. stalls, .. open, .. pipeline?.CollectionStalls ?? []];
    }

    private void OnFinalized(int node, Block block, SimTime at)
    {
        if (spec.Nodes[node].Role is not Role.Consensus) return;
        finalization.Advance(block.Height, at);
        if (pipeline is not null && block.Payload is Payload.Main payload)
        {
            sealing.Advance(payload.LastSeal.Height, at);
            Backlogs!.OnFinalized(block.Height, payload, at);
        }

        lags.Sample(at);
    }

    /// <summary>Tracks the highest height that any node has reached in one stage, and adds the stage's stalls to a
    /// list.</summary>
    private sealed class StageTracker(StalledStage stage, SimDuration shortestStall, List<Stall> stalls)
    {
        public Height Height { get; set; }

        /// <summary>The time of the last progress.</summary>
        public SimTime LastProgressAt { get; private set; }

        /// <summary>The longest time between two heights.</summary>
        public SimDuration LongestGap { get; private set; }

        public void Advance(Height height, SimTime at)
        {
            if (height <= Height) return;
            SimDuration gap = at - LastProgressAt;
            if (gap >= shortestStall) stalls.Add(new Stall(stage, LastProgressAt, gap, IsOpen: false));
            (Height, LastProgressAt, LongestGap) = (height, at, SimDuration.Max(LongestGap, gap));
        }

        public Stall? OpenAt(SimTime end) =>
            end - LastProgressAt >= StallTracker.Onset
                ? new Stall(stage, LastProgressAt, end - LastProgressAt, IsOpen: true) : null;
    }
}
