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
        : this(key, spec, warmupViews, filtersNotices: true)
    {
    }

    /// <summary>Lets tests disable notice filtering, to show that it changes no value.</summary>
    internal RunObserver(RunKey key, RunSpec spec, ulong warmupViews, bool filtersNotices)
    {
        this.key = key;
        MeterKind[] kinds =
        [
            .. MetricCatalogue.Meters
                .Concat([GossipWatch.Kind, RuleAnswers.Kind, CauseObserver.Kind, ChangeObserver.Kind])
                .Concat([ScriptObserver.Kind, GovernanceWatch.Kind])
                .Where(kind => kind.Needs is null || kind.Needs.IsMet(spec)),
            PeriodObserver.Kind,
        ];
        meters = Array.ConvertAll(kinds, kind => kind.CreateMeter(spec, warmupViews));
        listeners = new(meters, (index, type) => !filtersNotices
            || FrequentNotices.IsDeliveredTo(kinds[index].NeededFrequentNotices, type));
        consensus = meters.OfType<ConsensusObserver>().Single();
        pipeline = meters.OfType<PipelineObserver>().SingleOrDefault();
        divergence = meters.OfType<DivergenceObserver>().SingleOrDefault();
        health = meters.OfType<HealthObserver>().Single();
        CauseObserver causes = meters.OfType<CauseObserver>().Single();
        pipeline?.Account.Quorums = causes.Quorums;
        meters.OfType<EpochObserver>().SingleOrDefault()?.UseBeaconKeys(causes.BeaconKeys);
        meters.OfType<FateObserver>().SingleOrDefault()?.Connect(causes.Recorder, divergence);
        meters.OfType<GovernanceWatch>().SingleOrDefault()?.Connect(causes.Recorder);
        meters.OfType<LossObserver>().SingleOrDefault()
            ?.Connect(pipeline!.Account, meters.OfType<LoadObserver>().SingleOrDefault(), causes.Recorder);
        meters.OfType<PeriodObserver>().Single().Connect(consensus, pipeline, divergence);
        health.Connect(consensus, pipeline, causes.Recorder);
        if (meters.OfType<PeriodObserver>().Single().Samples is not { } samples) return;
        foreach (IMeter meter in meters) meter.SampleInto(samples);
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
        meters.OfType<PeriodObserver>().Single().CompleteDisturbances(end, result);
        foreach (IMeter meter in meters) meter.Report(sheet, end, result);
        CauseObserver causes = meters.OfType<CauseObserver>().Single();
        GossipWatch gossip = meters.OfType<GossipWatch>().Single();
        ArrivalObserver arrivals = meters.OfType<ArrivalObserver>().Single();
        Halt? halted = gossip.WithPermanence(consensus.Halted(end));
        IReadOnlyList<MetricValue> values = sheet.Measured(
            MetricCatalogue.All, isHalted: halted is not null, consensus.HaltEndedRun);
        Measurement run = new(key, values, consensus.Finality, consensus.Views)
        {
            Halted = halted,
            UnsealedSince = halted is null ? health.UnsealedSince(end) : null,
            ForkedSince = consensus.ForkedSince,
            Disruptions = causes.Disruptions(end, halted is not null),
            Saturation = consensus.Saturation,
            PackedTimeline = causes.Recorder.Pack(end),
            ChangeGaps = causes.Recorder.ChangeGaps,
            SplitMesh = gossip.FirstSplit,
            Oversized = gossip.Oversized,
            ExceededUplink = gossip.RateAboveUplink,
            Starts = divergence?.Starts ?? [],
            Upgrade = divergence?.Timeline(end),
            Divergence = divergence?.Log,
            LatencyQuantiles = arrivals.LatencyQuantiles,
            Budget = pipeline?.Stages.ComputeBudget(),
            FinalizedBlocks = pipeline is null ? arrivals.FinalizedBlocks : null,
            RuleAnswers = meters.OfType<RuleAnswers>().SingleOrDefault()?.HashesAsBase64,
            Clamps = meters.OfType<RuleAnswers>().SingleOrDefault()?.Clamps,
        };
        ChangeObserver? change = meters.OfType<ChangeObserver>().SingleOrDefault();
        run = run with
        {
            Change = change?.Summarize(run, consensus.ParameterChangeTimes, end),
            Periods = meters.OfType<PeriodObserver>().Single().Periods(run, end),
        };
        run = health.WithHealth(run.WithUnobservedZerosCensored(), end, result, meters);
        return meters.OfType<PeriodObserver>().Single().WithRequestedValues(run, sheet.Growing, consensus.HaltEndedRun);
    }
}
