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

    private const int MaxWaitsPerStage = 16;

    private readonly RunSpec spec;
    private readonly StageGaps finalization = new(), execution = new(), sealing = new();
    private readonly StageHeights heights;
    private readonly OfflineNodes offline;
    private readonly PlannedPauses pauses;
    private readonly ScriptFailures scripts;
    private readonly LagWatch lags;
    private readonly LateGovernance governance;
    private readonly CrashWatch crashes;
    private ScheduleWatch schedule = null!;
    private PipelineObserver? pipeline;
    private Height finalizedHeight;
    private Overload[] overloads = [];

    /// <summary>Since when any of the nodes that end the run stuck, or behind, has been so; null for none.</summary>
    private SimTime? stuckSince, behindSince;

    private HealthObserver(RunSpec spec)
    {
        this.spec = spec;
        heights = new StageHeights(spec.Pipeline?.Sealing.RequiredExecutors ?? 1, finalization, execution, sealing);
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

    /// <summary>Whether some nodes usually seal without approvals, so that only emergency seals are a symptom.
    /// </summary>
    public static bool UsuallySealsUnverified(RunSpec spec) => spec.Pipeline is { UsualShareWithoutApprovals: > 0 };

    public void SampleInto(PeriodSamples samples)
    {
        scripts.SampleInto(samples);
        crashes.SampleInto(samples);
        samples.Define(SymptomSigns.Overloads,
            period => overloads.Count(overload => period.OverlapWith(overload.During) > SimDuration.Zero));
        samples.Define(SymptomSigns.StuckNodes, period => stuckSince < period.Until ? 1 : 0);
        samples.Define(SymptomSigns.NodesBehind, period => behindSince < period.Until ? 1 : 0);
    }

    public void On(in TraceEvent entry)
    {
        heights.On(entry.Node.Index, entry.Notice, entry.At);
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block }:
                if (block.Height > finalizedHeight) OnFinalized(entry.Node.Index, block, entry.At);
                break;
            case Notice.Executed executed:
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
                offline.On(entry.Node.Index, entry.Notice, entry.At);
                crashes.On(entry.Node.Index, entry.Notice, entry.At);
                pauses.On(entry.Node.Index, entry.Notice, entry.At);
                scripts.On(entry.Node.Index, entry.Notice, entry.At);
                break;
        }
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
        if (Requirement.ScriptsOrUpgrade.IsMet(spec)) sheet.Put(DivergenceMetrics.ScriptsRefused, scripts.Refused);
    }

    /// <summary>When the last seal was finalized, if sealing is halted at the end of the run; otherwise null.</summary>
    public SimTime? UnsealedSince(SimTime end) =>
        pipeline is not null && HaltWatch.IsSealingHalted(sealing.LastProgressAt, finalization.LastProgressAt, end)
            ? sealing.LastProgressAt
            : null;

    /// <summary>Adds the health to the finished run's other measurements.</summary>
    /// <param name="meters">All meters of the run.</param>
    public Measurement WithHealth(Measurement run, SimTime end, RunResult? result, IReadOnlyList<IMeter> meters)
    {
        Stall[] allStalls = [.. ListStalls(end).Select(stall => stall with { Planned = pauses.Find(stall) })];
        OperatorWait[] waits =
            spec.Upgrade is null ? [] : [.. new BlockingWaits(spec, offline, end).FindAll(run.Disruptions!, allStalls)];
        Stall[] storedStalls = Array.FindAll(allStalls, stall => IsStall(stall, waits, run.Disruptions!));
        Stall[] longStalls = Array.FindAll(storedStalls,
            stall => stall.Length >= EndedOutages.Shortest || AwaitsOperator(stall, waits));
        Outage[] repairs =
        [
            .. meters.OfType<RecoveryObserver>().SelectMany(runbook => runbook.RepairedStalls(end)),
            .. meters.OfType<ScriptedRecoveries>().SelectMany(script => script.FindRepairedStalls(end)),
        ];
        overloads = Overloads.FindAll(Backlogs?.End() ?? [], run, longStalls, end);
        Health indicators = HealthIndicators.FromMetrics(run);
        (string Name, SimTime Since)[] exited = [.. lags.FindStuck(end, finalization.LastProgressAt)];
        string[] stuck = [.. indicators.StuckNodes, .. exited.Select(node => node.Name)];
        LaggingNode[] lagging = [.. lags.FindLagging(end).ExceptBy(stuck, node => node.Name)];
        stuckSince = (run.Divergence?.Cases ?? []).Where(nodeCase => nodeCase.IsStuck)
            .Select(nodeCase => nodeCase.Idle?.From).Concat(exited.Select(node => (SimTime?)node.Since)).Min();
        behindSince = lags.FirstBehindAt(lagging, end);
        LossMetrics? losses = meters.OfType<LossObserver>().SingleOrDefault()?.Counts;
        PeriodObserver periods = meters.OfType<PeriodObserver>().Single();
        // Without clients, the only transactions are the few of governance.
        PipelineObserver? clients = Requirement.Transactions.IsMet(spec) ? pipeline : null;
        return run with
        {
            Health = indicators with
            {
                End = end,
                UnverifiedSeals = UsuallySealsUnverified(spec)
                    ? (int)(run[PipelineMetrics.EmergencySeals.Name] ?? 0)
                    : indicators.UnverifiedSeals,
                Stalls = storedStalls,
                Repairs = repairs,
                RealTimeBlocks = RealTimeBlocks.Of(run, spec),
                OperatorWaits = [.. SelectWaitsToStore(waits, storedStalls, run.Disruptions!)],
                UnsealedShare = clients?.Harm.HarmedShare,
                LateShare = clients?.Harm.LateShare,
                Overloads = Overloads.SelectLargest(overloads),
                Load = meters.OfType<LoadObserver>().SingleOrDefault()?.Timeline(end, losses!.TakenByAccessNodes),
                PoolDrops = losses?.Fates().PoolDrops(),
                Fates = clients is null ? null : CollectFates(losses!, clients.Transactions, periods),
                LongestWaits = clients?.Harm.FindLongestWait(),
                WorstTransactionLoss = clients?.Harm.FindWorstWindow(end),
                WorstScriptLoss = scripts.FindWorst(end),
                Crashes = [.. crashes.Summarize(run, hasStalls: longStalls.Length + repairs.Length > 0)],
                Keyless = meters.OfType<CauseObserver>().Single().BeaconKeys.WorstKeyless,
                NodeFates = meters.OfType<FateObserver>().SingleOrDefault()?.Conclude(end, stuck) ?? [],
                StuckNodes = stuck,
                StuckCauses = [.. stuck.Select(node => crashes.Diagnose(node, run.Divergence))],
                LaggingNodes = lagging,
                HeldRollouts = [.. periods.Holds.Find(node => lags.FallsBehind(node, end))],
                ScheduleError = schedule.Gap?.Share,
                ScheduleErrorSeconds = schedule.Gap?.Seconds,
                HasWrongClocks = schedule.Gap is { } gap && ScheduleWatch.IsCausedByClocks(spec, gap.Seconds, end),
                AwaitedNodes = result?.Awaited ?? [],
                UnsealedActions = [.. governance.PlannedTimesOfUnsealed(end)],
            },
        };
    }

    /// <summary>Whether a gap in a stage's progress is a stall.</summary>
    private static bool IsStall(Stall gap, OperatorWait[] waits, IReadOnlyList<Disruption> disruptions)
    {
        // An operator's wait may last a minute in real time.
        if (gap.Length >= EndedOutages.Shortest || AwaitsOperator(gap, waits)) return true;
        if (gap.Length <= Stall.ShortestReported) return false;
        // The pipeline fills at the start, and a transaction may wait only because its access node lost it.
        bool needsCause = gap.Stage is StalledStage.Collection
            || (gap.Stage is not StalledStage.Finalization && gap.From == SimTime.Zero && gap.Length < Stall.Aftermath);
        return !needsCause || disruptions.Any(disruption => gap.Overlaps(disruption.During)
            && (gap.Stage is StalledStage.Collection ? disruption.Stage == gap.Stage : disruption.IsStall));
    }

    private static bool AwaitsOperator(Stall stall, OperatorWait[] waits) =>
        waits.Any(wait => wait.Effect is not WaitEffect.BacksOff && Affects(wait, stall));

    private static TransactionFates CollectFates(
        LossMetrics losses, TransactionTimes clients, PeriodObserver periods) =>
        losses.Fates() with
        {
            EndlessLatencies =
                [.. clients.Endless.Concat(periods.EndlessLatencies).Where(latency => latency.Waits.Share > 0)],
        };

    private static bool Affects(OperatorWait wait, Stall stall) => wait.Affects(stall.Stage, stall.During!.Value);

    /// <summary>The longest waits behind stalls and disruptions, and one timeout back-off of each kind of wait, as that
    /// may be a stall in real time.</summary>
    private static IEnumerable<OperatorWait> SelectWaitsToStore(
        OperatorWait[] waits, Stall[] stalls, IReadOnlyList<Disruption> disruptions)
    {
        IEnumerable<OperatorWait> longest = waits.Where(HasEffect).GroupBy(wait => (wait.Stage, wait.Effect))
            .SelectMany(sameEffect => sameEffect.OrderByDescending(wait => wait.Until - wait.From)
                .Take(MaxWaitsPerStage));
        IEnumerable<OperatorWait> backOffs =
            waits.Where(wait => wait.Effect is WaitEffect.BacksOff).DistinctBy(wait => wait.Kind);
        return longest.Union(backOffs).OrderBy(wait => wait.From);

        bool HasEffect(OperatorWait wait) => stalls.Any(stall => Affects(wait, stall))
            || disruptions.Any(disruption =>
                disruption.Stage is not StalledStage.Epochs && wait.Affects(disruption.Stage, disruption.During));
    }

    /// <summary>The gaps of the chain's stages in the order of their ends, and then those of collection.</summary>
    private IEnumerable<Stall> ListStalls(SimTime end)
    {
        IEnumerable<Stall> finalizing = ListGaps(StalledStage.Finalization, finalization);
        if (pipeline is null) return finalizing;
        return finalizing.Concat(ListGaps(StalledStage.Execution, execution))
            .Concat(ListGaps(StalledStage.Sealing, sealing))
            .OrderBy(stall => stall.From + stall.Length).Concat(pipeline.CollectionStalls);

        IEnumerable<Stall> ListGaps(StalledStage stage, StageGaps progress) => progress.Gaps(end)
            .Select(gap => new Stall(stage, gap.From, (gap.Until ?? end) - gap.From, IsOpen: gap.Until is null));
    }

    private void OnFinalized(int node, Block block, SimTime at)
    {
        if (spec.Nodes[node].Role is not Role.Consensus) return;
        finalizedHeight = block.Height;
        if (pipeline is not null && block.Payload is Payload.Main payload)
            Backlogs!.OnFinalized(block.Height, payload, at);
        lags.Sample(at);
    }
}
