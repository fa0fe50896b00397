using System.Runtime.CompilerServices;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>The latency of one set under one condition before, during and after its upgrade or live change.</summary>
/// <param name="Condition">Null for the base case.</param>
/// <param name="Phases">The median start and end of each phase, over the runs that have it.</param>
internal sealed record ChangeLatency(
    string Set, string? Condition, int Runs, ChangePhases Phases, IReadOnlyList<PhaseEstimates> Measures)
{
    private static readonly ConditionalWeakTable<IReadOnlyList<Measurement>, PhaseEstimates[]> Estimated = [];

    /// <summary>The scenario and set as files name them.</summary>
    internal RunKey Key { get; init; }

    /// <summary>The sample's divergence rates; null without them.</summary>
    internal DivergenceArm? Arm { get; init; }

    /// <summary>Whether before and after are the planned periods of a release that may change speed.</summary>
    internal bool IsRelease => Arm?.Impact?.Measures.Count > 0;

    /// <summary>One for each sample whose runs have a change. None for a study of a rare cause, whose seeds are
    /// selected, so that their medians would mislead.</summary>
    public static ChangeLatency[] All(ScenarioResult result) => result.RareCause is not null ? []
        : [.. result.Samples.Where(sample => sample.Runs.Any(IsMeasured)).Select(sample => Of(result, sample))];

    public static bool IsMeasured(Measurement run) => run is { Change.Measures.Count: > 0, ForkedSince: null };

    private static ChangeLatency Of(ScenarioResult result, ScopedRuns sample)
    {
        ChangePhases[] each = [.. sample.Runs.Where(IsMeasured).Select(run => run.Change!.Phases)];
        ChangePhases phases = new(Typical(each.Select(run => run.Before)), Typical(each.Select(run => run.During)),
            Typical(each.Select(run => run.After)));
        RunKey key = sample.Runs[0].Key;
        ChangeLatency latency = new(sample.Scope.Set!, sample.Scope.Condition, sample.Runs.Count, phases,
            Estimated.GetValue(sample.Runs, Estimates))
        {
            Key = key,
            Arm = result.Divergence?.Arms.FirstOrDefault(arm =>
                (arm.Scenario, arm.Set) == (key.Scenario, sample.Scope.Set)),
        };
        return latency.IsRelease ? latency.With(latency.Arm!.Impact!) : latency;
    }

    /// <summary>The estimates of each measure, in the order of <see cref="ChangeMeasure"/>.</summary>
    private static PhaseEstimates[] Estimates(IReadOnlyList<Measurement> runs) =>
    [
        .. runs.Where(IsMeasured).SelectMany(run => run.Change!.Measures).GroupBy(values => values.Measure)
            .OrderBy(same => same.Key).Select(same => PhaseEstimates.Of(same.Key, [.. same])),
    ];

    private static RunPeriod? Typical(IEnumerable<RunPeriod?> periods)
    {
        RunPeriod[] known = [.. periods.OfType<RunPeriod>()];
        return known is [] ? null : new RunPeriod(Middle(period => period.From), Middle(period => period.Until));

        double Middle(Func<RunPeriod, double> end) => known.Select(end).Order().ElementAt(known.Length / 2);
    }

    /// <summary>Replaces the periods and values before and after by those of the release's impact, so that a result
    /// does not have two values for one phase.</summary>
    private ChangeLatency With(RolloutImpact impact) => this with
    {
        Phases = Phases with
        {
            Before = new RunPeriod(impact.Periods.BeforeFrom.TotalSeconds, impact.Periods.BeforeUntil.TotalSeconds),
            After = new RunPeriod(impact.Periods.AfterFrom.TotalSeconds, impact.Periods.AfterUntil.TotalSeconds),
        },
        Measures = [.. Measures.Select(estimates => estimates.With(impact.Find(estimates.Name)))],
    };
}

/// <summary>The medians over runs of a measure's mean in each phase; null where no run measured it.</summary>
internal sealed record PhaseEstimates
{
    public string Name => RolloutImpact.NameOf(Measure);

    public string Unit => Measure is ChangeMeasure.SealingLag ? "blocks" : "s";

    public IntervalEstimate? Before => Written(Medians.Before);

    public IntervalEstimate? During => Written(Medians.During);

    /// <summary>The highest mean over 30 s, from the change's first step until the last phase.</summary>
    public IntervalEstimate? Peak => Written(Medians.Peak);

    public IntervalEstimate? After => Written(Medians.After);

    /// <summary>After minus before, paired by run.</summary>
    public IntervalEstimate? Change => Written(Medians.Change);

    internal ChangeMeasure Measure { get; init; }

    internal (Estimate? Before, Estimate? During, Estimate? Peak, Estimate? After, Estimate? Change) Medians
    { get; init; }

    public static PhaseEstimates Of(ChangeMeasure measure, PhaseValues[] runs)
    {
        PhaseEstimates named = new() { Measure = measure };
        return named with
        {
            Medians = (Over(run => run.Before), Over(run => run.During), Over(run => run.Peak), Over(run => run.After),
                Over(run => run.Before is { } before ? run.After?.Less(before) : null)),
        };

        Estimate? Over(Func<PhaseValues, CensoredValue?> phase) =>
            Median.Compute([.. runs.Select(phase).OfType<CensoredValue>()], named.Unit);
    }

    public PhaseEstimates With(MeasureImpact? planned) => this with
    {
        Medians = (planned?.Before, Medians.During, planned?.Peak ?? Medians.Peak, planned?.After, planned?.Change),
    };

    private static IntervalEstimate? Written(Estimate? median) =>
        median is null ? null : IntervalEstimate.OfMedian(median);
}
