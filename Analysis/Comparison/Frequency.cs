using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>An event rate, such as diverged restarts among all restarts, or halted runs among all runs.</summary>
/// <param name="Rate">The ratio with its 95% confidence interval, clustered by run; null if the total is 0.</param>
internal sealed record Frequency(int Events, int Total, Estimate? Rate)
{
    /// <summary>
    /// The number of nodes or runs in which the event had not occurred when their observation ended. If nonzero, the
    /// rate is a lower bound.
    /// </summary>
    internal int Censored { get; init; }

    /// <summary>The rate as reports give it, with an upper limit that allows for the censored cases.</summary>
    internal Estimate? ForDisplay =>
        WorstCaseUpperLimit > Rate?.High ? Rate with { High = WorstCaseUpperLimit.Value } : Rate;

    private double? WorstCaseUpperLimit { get; init; }

    /// <summary>Computes the pooled rate over runs.</summary>
    /// <param name="runs">Each run's numerator and denominator.</param>
    /// <param name="halted">Which of the runs a halt cut short; null for none.</param>
    internal static Frequency Of(IReadOnlyList<(int Events, int Cases)> runs, bool[]? halted = null) =>
        Of([.. runs.Select((run, i) =>
            new RateCount(run.Events, run.Cases, halted?[i] is true ? run.Cases - run.Events : 0))]);

    /// <summary>Computes the pooled rate over runs, with their censored parts.</summary>
    internal static Frequency Of(RateCount[] runs)
    {
        Estimate? rate = ClusteredRate.Compute([.. runs.Select(run => (run.Events, run.Total))]);
        Frequency observed = new(runs.Sum(run => run.Events), runs.Sum(run => run.Total), rate)
        { Censored = runs.Sum(run => run.Censored) };
        return observed.WithWorstCase([.. runs.Select(run => (run.AtWorst.Events, run.Total))]);
    }

    /// <summary>The share of nodes with an event, in runs that all have the same number of nodes.</summary>
    /// <param name="maxAffected">How many nodes of a run can have the event, which narrows the interval; null for
    /// all.</param>
    internal static Frequency OfNodes(RateCount[] runs, int? maxAffected)
    {
        Frequency unlimited = Of(runs);
        if (maxAffected is not { } limit) return unlimited;
        Estimate observed = Interval(run => run.Events);
        return unlimited with
        {
            Rate = unlimited.Rate! with { Low = observed.Low, High = observed.High },
            Censored = runs.Sum(run => int.Min(run.Censored, limit - run.Events)),
            WorstCaseUpperLimit = Interval(run => run.AtWorst.Events).High,
        };

        Estimate Interval(Func<RateCount, double> events) =>
            ClusteredRate.OfShares([.. runs.Select(run => events(run) / run.Total)], (double)limit / runs[0].Total)!;
    }

    /// <summary>Adds the upper limit that holds if all censored cases have the event.</summary>
    internal Frequency WithWorstCase((int Events, int Cases)[] runs) =>
        runs.Sum(run => run.Events) == Events ? this
            : this with { WorstCaseUpperLimit = ClusteredRate.Compute(runs)!.High };

    /// <summary>The share of runs with an event.</summary>
    /// <param name="runs">Whether each run has it.</param>
    /// <param name="halted">Which of the runs a halt cut short; null for none.</param>
    public static Frequency OfRuns(IEnumerable<bool> runs, bool[]? halted = null) =>
        Of([.. runs.Select(hasEvent => (hasEvent ? 1 : 0, 1))], halted);
}
