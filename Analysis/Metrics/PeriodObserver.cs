using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Oracles;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Records a run's disturbances and latencies, and finally divides it into the periods before, during and
/// after them.</summary>
/// <remarks>Faults, load steps and live changes are known in advance, whereas rollouts and activations are found as
/// they happen. Other meters write their latencies to this one's <see cref="WaitLog"/>. At the end, call
/// <see cref="CompleteDisturbances"/> before the meters report, and <see cref="Periods"/> afterwards.</remarks>
internal sealed class PeriodObserver : IMeter
{
    public static readonly MeterKind Kind = new([], (spec, warmupViews) => new PeriodObserver(spec, warmupViews))
    { NeededFrequentNotices = [typeof(Notice.Finalized)] };

    private readonly RunSpec spec;
    private readonly WarmUp warmUp;
    private readonly Disturbance[] plannedDisturbances;
    private readonly List<Disturbance> activations = [];
    private readonly UpgradeDisturbances? upgrade;
    private readonly ParameterChanges parameters;
    private readonly WaitLog log;

    /// <summary>Measures without a warm-up, which depends on the run's length and could hide a disturbance.</summary>
    private readonly ArrivalObserver arrivals;

    private RecoveryTimes recoveries = null!;
    private DivergenceObserver? divergenceObserver;
    private TransactionHarm? transactions;
    private View newestFinal;
    private int activationsSeen;

    private PeriodObserver(RunSpec spec, ulong warmupViews)
    {
        this.spec = spec;
        plannedDisturbances = PlannedDisturbances.FindAll(spec);
        log = new WaitLog(
            plannedDisturbances.SelectMany(disturbance => (SimTime[])[disturbance.From, disturbance.Until]),
            PlannedDisturbances.MayHaveUnplanned(spec));
        upgrade = spec.Upgrade is null ? null : new UpgradeDisturbances(spec, spec.Upgrade, MarkBoundary);
        parameters = new ParameterChanges(spec);
        arrivals = new ArrivalObserver(spec, log);
        warmUp = new WarmUp(new ObservedCommittee(new NodeDirectory(spec), warmupViews));
        log.WarmUpEnd = warmUp.End;
        if (spec.RequestedPeriods is []) return;
        HashSet<string> wanted = [.. spec.RequestedPeriods.Select(PeriodMetrics.WithoutPeriod)];
        if (wanted.Contains(HealthObserver.Symptoms.Name)) wanted.UnionWith(SymptomSigns.All.Select(sign => sign.Name));
        Samples = new PeriodSamples(wanted);
    }

    /// <summary>The samples for the <see cref="RequestedPeriods"/>; null if the run has none.</summary>
    public PeriodSamples? Samples { get; }

    /// <summary>Each period's waits of refused and lost transactions, once <see cref="Periods"/> has divided the
    /// run.</summary>
    public IEnumerable<EndlessLatency> EndlessLatencies { get; private set; } = [];

    /// <summary>What holds up the rollouts, once <see cref="CompleteDisturbances"/> has been called.</summary>
    public RolloutHolds Holds { get; private set; } = null!;

    /// <summary>Connects the meters that time blocks, transactions and activations.</summary>
    public void Connect(ConsensusObserver consensus, PipelineObserver? pipeline, DivergenceObserver? divergence)
    {
        (recoveries, divergenceObserver) = (consensus.Recoveries, divergence);
        foreach (Disturbance disturbance in plannedDisturbances.Where(candidate => candidate.AffectsConsensus))
            recoveries.TimeFrom(disturbance.Until);
        consensus.FinalityTimes.Log = log;
        consensus.PublicationDelays.Log = log;
        // Without clients, no transaction is timed, as governance's few would give an arbitrary latency.
        if (!Requirement.Transactions.IsMet(spec)) return;
        pipeline?.LogTo(log);
        transactions = pipeline?.Harm;
    }

    public void SampleInto(PeriodSamples samples) => log.Samples = new WaitSamples(samples);

    public void On(in TraceEvent entry)
    {
        int node = entry.Node.Index;
        switch (entry.Notice)
        {
            case Notice.Finalized { Block.View: var view }:
                if (view > newestFinal && spec.Nodes[node].IsParticipant) OnFinalized(view, in entry);
                break;
            case Notice.Built { Block: var block } when spec.Nodes[node].IsParticipant:
                warmUp.OnBuilt(block, entry.At);
                log.WarmUpEnd = warmUp.End;
                arrivals.On(in entry);
                break;
            case Notice.Executed:
                arrivals.On(in entry);
                break;
            case Notice.ParametersAgreed or Notice.Published when spec.Nodes[node].IsParticipant:
                if (parameters.RecordIfChange(node, entry.Notice, entry.At))
                    RecordActivation(entry.At, affectsConsensus: true);
                break;
            default:
                upgrade?.OnNotice(node, entry.Notice, entry.At);
                break;
        }
    }

    public void End(SimTime at) => arrivals.LogPending(at);

    /// <summary>Completes the list of disturbances, which the other meters need for their reports.</summary>
    public void CompleteDisturbances(SimTime at, RunResult? result)
    {
        Holds = new RolloutHolds(spec, result?.Rollouts ?? [], divergenceObserver, node => upgrade!.IsStopped(node));
        // A disturbance that spans the whole run divides nothing.
        IEnumerable<Disturbance> dividing =
            plannedDisturbances.Where(disturbance => disturbance.From > SimTime.Zero || disturbance.Until < at);
        recoveries.Disturbances = [.. dividing.Concat(activations).Concat(upgrade?.Conclude(Holds) ?? [])
            .Where(disturbance => disturbance.From < at).Distinct().OrderBy(disturbance => disturbance.From)];
    }

    public void Report(MetricSheet sheet, SimTime end, RunResult? result)
    {
    }

    /// <summary>The periods, once the other meters have reported.</summary>
    public RunPeriods Periods(Measurement run, SimTime end)
    {
        RunPeriods periods = recoveries.Disturbances is []
            ? new RunPeriods(Disturbances: [], end, Settling.Settled, Values: [])
            : Divide(run, end);
        return periods with
        {
            MetricsWithOwnWorst = RequestedPeriods.WithOwnWorst,
            PackedCurves = WaitCurve.Pack(log.Curves),
            CatchUpSeconds = run[Recovery.Time.Name] is null ? null : recoveries.CatchUpSeconds,
        };
    }

    /// <summary>Adds the <see cref="RequestedPeriods"/> to a run that has all its other measurements.</summary>
    /// <param name="endedEarly">Whether a halt ended the run.</param>
    public Measurement WithRequestedValues(Measurement run, IReadOnlySet<MetricDefinition> growing, bool endedEarly)
    {
        if (Samples is null) return run;
        RunPeriods periods = run.Periods!;
        RequestedPeriodValues requested = new(run, periods, Samples, warmUp.End, growing, endedEarly);
        MetricValue[] values = [.. periods.Values, .. spec.RequestedPeriods.SelectMany(requested.Measure)];
        return run with { Periods = periods with { Values = values } };
    }

    private RunPeriods Divide(Measurement run, SimTime end)
    {
        PeriodDivision division = new(run, log, recoveries, end);
        RunPeriods periods = division.Divide();
        WindowPeriods windows = new(run, periods, log, transactions);
        EndlessLatencies = division.CountEndlessWaits(periods.AfterFrom).Concat(windows.CountEndless());
        return windows.WithWindowValues();
    }

    private void OnFinalized(View view, in TraceEvent entry)
    {
        newestFinal = view;
        if (divergenceObserver?.Activations is { } count && count > activationsSeen)
        {
            activationsSeen = count;
            RecordActivation(entry.At, affectsConsensus: false);
        }

        arrivals.On(in entry);
    }

    private void RecordActivation(SimTime at, bool affectsConsensus)
    {
        activations.Add(new Disturbance(DisturbanceKind.Activation, at, at, affectsConsensus));
        MarkBoundary(at, affectsConsensus);
    }

    /// <summary>Marks a time at which a disturbance begins or ends: the log starts a new slice, and the schedule's
    /// recovery may be timed from it.</summary>
    private void MarkBoundary(SimTime at, bool affectsConsensus)
    {
        log.Cut(at);
        if (affectsConsensus) recoveries.TimeFrom(at);
    }
}
