using System.Threading;
using FlowSim.Analysis.Causes;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Measures a run by every metric of the catalogue.</summary>
/// <remarks>It creates the meters whose requirements the run meets, connects those that need each other, and passes
/// each trace event to the ones that subscribe to it. After the run, <see cref="Measure"/> collects their
/// results.</remarks>
public sealed class RunObserver : IProbe, IHasStageProbes
{
    private readonly RunKey key;
    private readonly IMeter[] meters;
    private readonly NoticeTable<IMeter> listeners;
    private readonly ConsensusObserver consensus;
    private readonly PipelineObserver? pipeline;
    private readonly DivergenceObserver? divergence;
    private readonly HealthObserver health;
    private SimTime? endedAt;

    public RunObserver(RunKey key, RunSpec spec, ulong warmupViews)
        : this(key, spec, warmupViews, filters: true)
    {
    }

    /// <summary>Lets tests disable notice filtering, to show that it changes no value.</summary>
    internal RunObserver(RunKey key, RunSpec spec, ulong warmupViews, bool filters)
    {
        this.key = key;
        MeterKind[] kinds =
        [
            .. MetricCatalogue.Meters
                .Concat([GossipWatch.Kind, RuleAnswers.Kind, CauseObserver.Kind, ChangeObserver.Kind])
                .Append(ScriptObserver.Kind)
                .Where(kind => kind.Needs is null || kind.Needs.IsMet(spec)),
            PeriodObserver.Kind,
        ];
        meters = Array.ConvertAll(kinds, kind => kind.Begin(spec, warmupViews));
        listeners = new(meters, (index, type) => !filters || FrequentNotices.Hears(kinds[index].Frequent, type));
        consensus = meters.OfType<ConsensusObserver>().Single();
        pipeline = meters.OfType<PipelineObserver>().SingleOrDefault();
        divergence = meters.OfType<DivergenceObserver>().SingleOrDefault();
        health = meters.OfType<HealthObserver>().Single();
        CauseObserver causes = meters.OfType<CauseObserver>().Single();
        pipeline?.Account.Quorums = causes.Quorums;
        meters.OfType<EpochObserver>().SingleOrDefault()?.Use(causes.Keys);
        meters.OfType<FateObserver>().SingleOrDefault()?.Use(causes.Recorder, divergence);
        meters.OfType<LossObserver>().SingleOrDefault()
            ?.Use(pipeline!.Account, meters.OfType<LoadObserver>().SingleOrDefault());
        meters.OfType<PeriodObserver>().Single().Use(consensus, pipeline, divergence);
        health.Use(consensus, pipeline, causes.Recorder);
    }

    internal ulong HighestView => consensus.HighestView;

    /// <summary>Whether the run's faulty nodes stay within what the protocol tolerates.</summary>
    internal bool ToleratesFaults => consensus.ToleratesFaults;

    /// <summary>Ends the additional simulations that <see cref="Measure"/> may need.</summary>
    internal CancellationToken Cancel { get; init; }

    IEnumerable<IStageProbe> IHasStageProbes.StageProbes =>
        meters.Concat<object?>([health.Backlogs, pipeline?.Stages]).OfType<IStageProbe>();

    public void On(in TraceEvent entry)
    {
        foreach (IMeter meter in listeners.For(entry.Notice)) meter.On(in entry);
    }

    public void End(SimTime at)
    {
        endedAt = at;
        foreach (IMeter meter in meters) meter.End(at);
    }

    /// <summary>Collects the run's results.</summary>
    /// <exception cref="InvalidOperationException">The run has not ended.</exception>
    /// <param name="result">The run's message counts; null if unavailable.</param>
    public Measurement Measure(RunResult? result = null)
    {
        SimTime end = endedAt ?? throw new InvalidOperationException("The run has not ended.");
        var sheet = new MetricSheet();
        meters.OfType<CriticalChunks>().SingleOrDefault()?.Cancel = Cancel;
        meters.OfType<PeriodObserver>().Single().Conclude(end, result);
        foreach (IMeter meter in meters) meter.Report(sheet, end, result);
        CauseObserver causes = meters.OfType<CauseObserver>().Single();
        GossipWatch gossip = meters.OfType<GossipWatch>().Single();
        ArrivalObserver arrivals = meters.OfType<ArrivalObserver>().Single();
        Halt? halted = gossip.Explain(consensus.Halted(end));
        IReadOnlyList<MetricValue> values = sheet.Measured(
            MetricCatalogue.All, isHalted: halted is not null, consensus.IsGivenUp);
        Measurement run = new(key, values, consensus.Finality, consensus.Views)
        {
            Halted = halted,
            UnsealedSince = halted is null ? pipeline?.UnsealedSince(end) : null,
            ForkedSince = consensus.ForkedSince,
            Disruptions = causes.Disruptions(end, halted is not null),
            Saturation = consensus.Saturation,
            Course = causes.Recorder.Pack(end),
            ChangeGaps = causes.Recorder.ChangeGaps,
            SplitMesh = gossip.Split,
            Oversized = gossip.Oversized,
            ExceededUplink = gossip.Exceeded,
            Starts = divergence?.Starts ?? [],
            Upgrade = divergence?.Course(end),
            Divergence = divergence?.Log,
            LatencyQuantiles = arrivals.LatencyQuantiles,
            Budget = pipeline?.Stages.Budget(),
            FinalizedBlocks = pipeline is null ? arrivals.Blocks : null,
            RuleAnswers = meters.OfType<RuleAnswers>().SingleOrDefault()?.Text,
            Clamps = meters.OfType<RuleAnswers>().SingleOrDefault()?.Clamps,
        };
        ChangeObserver? change = meters.OfType<ChangeObserver>().SingleOrDefault();
        run = run with
        {
            Change = change?.Course(run, consensus.ParameterTimes, end),
            Periods = meters.OfType<PeriodObserver>().Single().Periods(run, end),
        };
        return health.Added(run.WithoutUnobservedZeros(), end, result, meters);
    }
}
