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
    private static readonly ConditionalWeakTable<IReadOnlyList<Measurement>, PhaseEstimates[]> EstimatesByRuns = [];

    /// <summary>The scenario and set as files name them.</summary>
    internal RunKey Key { get; init; }

    /// <summary>The sample's divergence rates; null without them.</summary>
    internal DivergenceArm? Arm { get; init; }

    /// <summary>Whether before and after are the planned periods of a release that may change speed.</summary>
    internal bool HasReleaseImpact => Arm?.Impact?.Measures.Count > 0;

    /// <summary>One for each sample whose runs have a change. None for a study of a rare cause, whose seeds are
    /// selected, so that their medians would mislead.</summary>
    public static ChangeLatency[] FindAll(ScenarioResult result) => result.RareCause is not null ? []
        : [.. result.Samples.Where(sample => sample.Runs.Any(IsMeasured)).Select(sample => Of(result, sample))];

    public static bool IsMeasured(Measurement run) => run is { Change.Measures.Count: > 0, ForkedSince: null };

    private static ChangeLatency Of(ScenarioResult result, ScopedRuns sample)
    {
        ChangePhases[] phasesByRun = [.. sample.Runs.Where(IsMeasured).Select(run => run.Change!.Phases)];
        ChangePhases phases = new(MedianPeriod(phasesByRun.Select(run => run.Before)),
            MedianPeriod(phasesByRun.Select(run => run.During)),
            MedianPeriod(phasesByRun.Select(run => run.After)));
        RunKey key = sample.Runs[0].Key;
        ChangeLatency latency = new(sample.Scope.Set!, sample.Scope.Condition, sample.Runs.Count, phases,
            EstimatesByRuns.GetValue(sample.Runs, EstimateMeasures))
        {
            Key = key,
            Arm = result.Divergence?.Arms.FirstOrDefault(arm =>
                (arm.Scenario, arm.Set) == (key.Scenario, sample.Scope.Set)),
        };
        return latency.HasReleaseImpact ? latency.WithPlannedImpact(latency.Arm!.Impact!) : latency;
    }

    /// <summary>The estimates of each measure, in the order of <see cref="ChangeMeasure"/>.</summary>
    private static PhaseEstimates[] EstimateMeasures(IReadOnlyList<Measurement> runs) =>
    [
        .. runs.Where(IsMeasured).SelectMany(run => run.Change!.Measures).GroupBy(values => values.Measure)
            .OrderBy(measure => measure.Key).Select(measure => PhaseEstimates.Of(measure.Key, [.. measure])),
    ];

    private static RunPeriod? MedianPeriod(IEnumerable<RunPeriod?> periods)
    {
        RunPeriod[] measured = [.. periods.OfType<RunPeriod>()];
        return measured is [] ? null : new RunPeriod(MedianOf(period => period.From), MedianOf(period => period.Until));

        double MedianOf(Func<RunPeriod, double> end) => measured.Select(end).Order().ElementAt(measured.Length / 2);
    }

    /// <summary>Takes the periods and values of the phases before and after from the release's impact, so that a result
    /// does not have two values for one phase.</summary>
    private ChangeLatency WithPlannedImpact(RolloutImpact impact) => this with
    {
        Phases = Phases with
        {
            Before = new RunPeriod(impact.Periods.BeforeFrom.TotalSeconds, impact.Periods.BeforeUntil.TotalSeconds),
            After = new RunPeriod(impact.Periods.AfterFrom.TotalSeconds, impact.Periods.AfterUntil.TotalSeconds),
        },
        Measures = [.. Measures.Select(estimates => estimates.WithPlannedImpact(impact.Find(estimates.Name)))],
    };
}

/// <summary>The medians over runs of a measure's mean in each phase; null where no run measured it.</summary>
internal sealed record PhaseEstimates
{
    public string Name => RolloutImpact.NameOf(Measure);

    public string Unit => Measure is ChangeMeasure.SealingLag ? "blocks" : "s";

    public IntervalEstimate? Before => ToResult(Medians.Before);

    public IntervalEstimate? During => ToResult(Medians.During);

    /// <summary>The highest mean over 30 s, from the change's first step until the last phase.</summary>
    public IntervalEstimate? Peak => ToResult(Medians.Peak);

    public IntervalEstimate? After => ToResult(Medians.After);

    /// <summary>After minus before, paired by run.</summary>
    public IntervalEstimate? Change => ToResult(Medians.Change);

    internal ChangeMeasure Measure { get; init; }

    internal (Estimate? Before, Estimate? During, Estimate? Peak, Estimate? After, Estimate? Change) Medians
    { get; init; }

    public static PhaseEstimates Of(ChangeMeasure measure, PhaseValues[] runs)
    {
        PhaseEstimates named = new() { Measure = measure };
        return named with
        {
            Medians = (MedianOver(run => run.Before), MedianOver(run => run.During), MedianOver(run => run.Peak),
                MedianOver(run => run.After),
                MedianOver(run => run.Before is { } before ? run.After?.Minus(before) : null)),
        };

        Estimate? MedianOver(Func<PhaseValues, CensoredValue?> phase) =>
            Median.Compute([.. runs.Select(phase).OfType<CensoredValue>()], named.Unit);
    }

    public PhaseEstimates WithPlannedImpact(MeasureImpact? planned) => this with
    {
        Medians = (planned?.Before, Medians.During, planned?.Peak ?? Medians.Peak, planned?.After, planned?.Change),
    };

    private static IntervalEstimate? ToResult(Estimate? median) =>
        median is null ? null : IntervalEstimate.OfMedian(median);
}
