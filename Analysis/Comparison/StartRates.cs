using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The divergence rates of one set's process starts of one class. The intervals are clustered by
/// run.</summary>
/// <param name="Expected">The share that should diverge by the formula.</param>
/// <param name="Undetected">A share of the diverged starts; null without any.</param>
internal sealed record StartRates(string Scenario, string Set, RejoinClass Class, int Starts, int RunsWithStarts,
    int DivergedStarts, Estimate? Exposed, Estimate? Diverged, Estimate Expected, Estimate? Undetected,
    FollowUp? FollowUp)
{
    /// <summary>The rates of each set and class that has starts.</summary>
    public static StartRates[] FindAll(IReadOnlyList<Measurement> runs) =>
    [
        .. SetSample.Group(runs).SelectMany(_ => Enum.GetValues<RejoinClass>(), Find).OfType<StartRates>(),
    ];

    private static StartRates? Find(SetSample set, RejoinClass rejoinClass)
    {
        StartCounts[] byRun = [.. set.Runs
            .Select(run => StartCounts.Of(run.Starts, start => start.Class == rejoinClass && start.IsNotable))];
        if (byRun.All(run => run.Starts == 0)) return null;
        return new StartRates(set.Runs[0].Key.Scenario, set.Name, rejoinClass, byRun.Sum(run => run.Starts),
            byRun.Count(run => run.Starts > 0), byRun.Sum(run => run.Diverged),
            Exposed: ClusteredProportion.Compute([.. byRun.Select(run => (run.Exposed, run.Starts))]),
            Diverged: ClusteredProportion.Compute([.. byRun.Select(run => (run.Diverged, run.Starts))]),
            Expected: ClusteredProportion.OfChances([.. byRun.Select(run => (run.ExpectedDivergences, run.Starts))])!,
            Undetected: ClusteredProportion.Compute([.. byRun.Select(run => (run.Undetected, run.Diverged))]),
            Comparison.FollowUp.Of(set.Runs, start => start.Class == rejoinClass));
    }
}
