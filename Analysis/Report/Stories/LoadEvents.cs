using FlowSim.Analysis.Measures;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The events of a run's story on load steps and overloads.</summary>
internal static class LoadEvents
{
    public static IEnumerable<StoryEvent> Describe(RunSpec spec, Measurement run)
    {
        if (run.Health is not { } health) return [];
        EventSeries series = new("overloads", IsPartial: true);
        IEnumerable<StoryEvent> overloads =
            from overload in health.Overloads
            from storyEvent in Describe(overload)
            select storyEvent with { Series = series, Episode = overload };
        return [.. DescribeLoadSteps(spec, health), .. overloads];
    }

    /// <summary>A sentence on the peak lag, the recovery and the losses; none without load steps.</summary>
    public static IEnumerable<string> Outcome(Measurement run)
    {
        if (run.Health?.Load is null) yield break;
        if (LoadText.DescribeBurst(metric => run.Find(metric.Name)) is { } sentence) yield return sentence.Text;
    }

    private static IEnumerable<StoryEvent> DescribeLoadSteps(RunSpec spec, Health health) =>
        from period in spec.Pipeline?.Workload.Periods().Skip(1) ?? []
        where period.During.From < health.End
        select new StoryEvent(period.During.From, StoryEventKind.Progress,
            Invariant($"The request rate changes to {period.CallsPerThousandSeconds / 1e3:0.###} per second."))
        { Series = new EventSeries("changes of the request rate") };

    private static IEnumerable<StoryEvent> Describe(Overload overload)
    {
        string stage = OverloadText.NameStage(overload.Stage);
        yield return new StoryEvent(overload.During.From, StoryEventKind.Cause,
            $"{MetricFormatter.Capitalized(stage)} falls behind "
            + $"({OverloadText.Rates(overload)}){CauseText.Because(overload.Obstacle)}"
            + $".{OverloadText.DescribeWorkers(overload)}");
        if (overload.During.Until is not { } until) yield break;
        yield return new StoryEvent(until, StoryEventKind.Outcome,
            $"The backlog of {stage} peaks at {FormattedValue.Duration(overload.BacklogSeconds)} of work.");
    }
}
