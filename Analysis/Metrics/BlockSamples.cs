using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Specs;

namespace FlowSim.Analysis.Metrics;

/// <summary>Keeps what <see cref="PipelineObserver"/> counts in each finalized block, for the
/// <see cref="RequestedPeriods"/>.</summary>
internal sealed class BlockSamples
{
    private readonly ObservedCommittee committee;
    private readonly SampleLog? lags, transactions, emergencySeals, unverifiedSeals;

    public BlockSamples(PeriodSamples samples, RunSpec spec, ObservedCommittee committee)
    {
        this.committee = committee;
        lags = samples.Open(PipelineMetrics.SealingLag, PipelineMetrics.SealingLagMax);
        samples.Define(PipelineMetrics.SealingLag, period => lags!.Mean(period));
        samples.Define(PipelineMetrics.SealingLagMax,
            period => lags!.BegunIn(period).ToArray().Max(block => (double?)block.Value));
        transactions = samples.Open(PipelineMetrics.Throughput, MeasureThroughput);
        emergencySeals = samples.Open(PipelineMetrics.EmergencySeals, SymptomSigns.UnverifiedSeals);
        unverifiedSeals = samples.Open(PipelineMetrics.UnverifiedSeals, SymptomSigns.UnverifiedSeals);
        samples.Define(PipelineMetrics.EmergencySeals, period => emergencySeals!.Sum(period));
        samples.Define(PipelineMetrics.UnverifiedSeals, period => unverifiedSeals!.Sum(period));
        samples.Define(SymptomSigns.UnverifiedSeals,
            period => (HealthObserver.UsuallySealsUnverified(spec) ? emergencySeals : unverifiedSeals)!.Sum(period));
    }

    public void Add(SimTime at, ulong lag, int transactionCount, int emergencyCount, int unverifiedCount)
    {
        lags?.Add(at, (long)lag);
        transactions?.Add(at, transactionCount);
        emergencySeals?.Add(at, emergencyCount);
        unverifiedSeals?.Add(at, unverifiedCount);
    }

    /// <summary>As for the whole run, the rate runs from block to block, unless that would leave out a stall before the
    /// first.</summary>
    private CensoredValue? MeasureThroughput(SampleLog log, TimeSpans period)
    {
        double tolerated = BlockRate.ToleratedSeconds(committee), total = log.Sum(period)?.Value ?? 0;
        if (log.BegunIn(period) is [var first, ..] blocks)
        {
            (SimTime firstAt, SimTime lastAt) = (period.Elapsed(first.At), period.Elapsed(blocks[^1].At));
            if (firstAt.TotalSeconds >= tolerated)
                return SteadyRate.Compute(total, blocks.Length, SimTime.Zero, lastAt, period.Length);
            if (lastAt > firstAt)
                return SteadyRate.Compute(total - first.Value, blocks.Length - 1, firstAt, lastAt, period.Length);
        }

        return period.Length.TotalSeconds < tolerated ? null : total / period.Length.TotalSeconds;
    }
}
