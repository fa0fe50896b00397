using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>What the runs, or pairs of runs, behind a bound's verdict have in common.</summary>
internal sealed record BoundEvidence
{
    /// <summary>The runs that have a value.</summary>
    public int Measured { get; private init; }

    /// <summary>The runs whose verdict is unknown for the same cause as the set's.</summary>
    public int Unknown { get; private init; }

    /// <summary>The runs that count the symptoms as observed, as their schedule could not be judged.</summary>
    public int Unjudged { get; private init; }

    public bool AreAllZero { get; private init; }

    /// <summary>Whether the plan allows no other value than 0 in any run.</summary>
    public bool IsZeroByConstruction { get; private init; }

    /// <summary>Whether every run with a value has that of the worst.</summary>
    public bool AreAlike { get; private init; }

    /// <summary>The worst run's waits that never end, if its percentile falls on them.</summary>
    public EndlessWaits? Never { get; private init; }

    public bool IsDisturbed { get; private init; }

    public bool HasUnsettledRun { get; private init; }

    public bool HasSettledRun { get; private init; }

    public bool HasNoSchedule { get; private init; }

    /// <summary>Whether a rollout waits for a node that only falls further behind.</summary>
    public bool AwaitsLaggingNode { get; private init; }

    public static BoundEvidence Of(SetCheck check)
    {
        IReadOnlyList<RunCheck> checks = check.Runs;
        Measurement[] runs = [.. checks.Select(run => run.Run).OfType<Measurement>()];
        (Limit limit, CensoredValue? worst) = (check.Bound.Limit, check.Worst);
        EndlessWaits?[] endless =
        [
            .. from run in checks
               where run.Run is not null && (limit.Max is not null || run.Observed.Value == worst)
               select EndlessQuantiles.InRun(run.Run!, PeriodMetrics.NameIn(limit.Metric.Name, run.Period)),
        ];
        EndlessWaits? never = endless.MaxBy(waits => waits?.Share);
        return new()
        {
            Measured = checks.Count(run => run.Observed.Value is not null),
            Unknown = checks.Count(run => run.Verdict is BoundVerdict.Unknown && run.Observed.Cause == check.Cause),
            Unjudged = checks.Count(run => run.Observed.IsUnjudgedZero),
            AreAllZero = checks.All(run => run.Observed.Value == 0),
            IsZeroByConstruction = check.Bound.Than is null
                && runs.All(run => RatioOfSums.IsZeroByConstruction(run, limit.Metric.Name)),
            AreAlike = checks.All(run => (run.Observed.Value ?? worst) == worst)
                && endless.All(waits => waits?.Share == never?.Share),
            Never = never,
            IsDisturbed = runs.Any(run => run.IsDisturbed),
            HasUnsettledRun = runs.Any(run => run.Periods?.Settling is not Settling.Settled),
            HasSettledRun = runs.Any(run => run.Periods?.Settling is Settling.Settled),
            HasNoSchedule = runs.All(run => run.HasNoSchedule),
            AwaitsLaggingNode = checks.Any(run => run.AwaitsLaggingNode),
        };
    }
}
