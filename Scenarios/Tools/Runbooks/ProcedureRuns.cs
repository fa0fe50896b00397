using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runs of one HCU procedure under one condition, in the order of their seeds.</summary>
internal sealed record ProcedureRuns(VerifierTiming Timing, StressCondition Stress, IReadOnlyList<Measurement> Runs)
{
    /// <summary>Whether all runs counted their critical chunks, which would halt sealing if the release changed them.
    /// These give the risk for any share of changed chunks. Otherwise the risk is the share of runs that
    /// halted.</summary>
    public bool HasRiskEstimate => Runs.All(run => run.Risk is RiskBasis.Counted);

    public Frequency HaltRate => Frequency.OfRuns(Runs.Select(Harm.Halt.IsIn));

    /// <summary>The runs that sealed a block without approvals.</summary>
    public int RunsWithUnverifiedSeals => Runs.Count(HasUnverifiedSeal);

    /// <summary>The runs that halted, or sealed an unverified or incorrect result.</summary>
    public int FailedRuns =>
        Runs.Count(run => Harm.Halt.IsIn(run) || HasUnverifiedSeal(run)
            || Harm.IncorrectSeal.IsIn(run));

    /// <summary>The probability of a halt, with its confidence interval.</summary>
    public Estimate HaltRiskAt(double changedShare) =>
        HasRiskEstimate ? SetEstimate.Of(SampleAtShare(changedShare), WindowMetrics.HaltRisk).Estimate!
            : HaltRate.Rate!;

    /// <summary>Each run's expected downtime of sealing, in seconds, given the length of a halt.</summary>
    public double[] DowntimeSeconds(double changedShare, SimDuration haltLength)
    {
        return HasRiskEstimate ? [.. SampleAtShare(changedShare).Runs.Select(Estimated)] : [.. Runs.Select(Observed)];

        double Estimated(Measurement run)
        {
            RiskBasis.Counted basis = (RiskBasis.Counted)run.Risk! with { OutageSeconds = haltLength.TotalSeconds };
            return basis.Estimate(WindowMetrics.Downtime)!.Value;
        }

        double Observed(Measurement run) =>
            Harm.Halt.IsIn(run) ? haltLength.TotalSeconds : run[DivergenceMetrics.SealingDowntime.Name] ?? 0;
    }

    private static bool HasUnverifiedSeal(Measurement run) => HealthIndicators.HealthOf(run).UnverifiedSeals > 0;

    private SetSample SampleAtShare(double changedShare) =>
        HaltEstimator.AtShare(new SetSample(Timing.Name, Runs), changedShare);
}
