using System.Collections.Concurrent;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>
/// Determines whether a node stays correct, stops, gets stuck or diverges under an ordering of events.
/// </summary>
internal static class OrderingOutcomes
{
    /// <summary>The outcomes by arm and ordering, one for each of <see cref="Ordering.Roles"/>.</summary>
    private static readonly ConcurrentDictionary<(OrderingArm, string), Lazy<OrderingOutcome[]>> Cache = [];

    /// <summary>
    /// Simulates one order of upgrade events in this process and returns the node's outcome. The execution and
    /// verification roles share one cached run.
    /// </summary>
    public static OrderingOutcome SimulateOutcome(OrderingArm arm, Ordering ordering) =>
        Cache.GetOrAdd((arm, ordering.Name), _ => new Lazy<OrderingOutcome[]>(() =>
        {
            Measurement run = Simulate(arm, OrderingGrid.Case(ordering));
            return [.. Ordering.Roles.Select(role => ReadOutcome(run, ordering with { Role = role }))];
        })).Value[ordering.Role == Role.Execution ? 0 : 1];

    /// <summary>Reads the tested node's outcome from the run that simulated this order of events.</summary>
    public static OrderingOutcome ReadOutcome(Measurement run, Ordering ordering)
    {
        if (FindDivergence(run, ordering) is not null) return OrderingOutcome.Diverges;
        // The node's processes that still ran when its observation began.
        ProcessStart[] starts = [.. run.Starts.Where(start => IsTestedNode(ordering, start.Node)
            && !(start.EndedAtSeconds < OrderingGrid.ObservationStartSeconds(ordering)))];
        bool worksAtEnd = starts is [.., { EndedBy: null, WorksSinceSeconds: >= 0 }];
        if (run.Divergence!.Cases.Any(nodeCase => nodeCase.IsStuck && IsTestedNode(ordering, nodeCase.Node))
            || !worksAtEnd)
            return OrderingOutcome.Stuck;
        // A downtime longer than an ordinary restart means that the node waited for its operator.
        return starts.Zip(starts.Skip(1)).Any(pair => pair.First.EndedBy == StopCause.Outdated
            && pair.Second.StartedAtSeconds - pair.First.EndedAtSeconds > OrderingGrid.DowntimeSeconds + 1)
            ? OrderingOutcome.Stops
            : OrderingOutcome.Correct;
    }

    /// <summary>
    /// The tested node's divergence; null if there was none, or it was repaired before the event under test.
    /// </summary>
    public static DivergenceCase? FindDivergence(Measurement run, Ordering ordering) =>
        run.Divergence!.Cases.FirstOrDefault(nodeCase => IsTestedNode(ordering, nodeCase.Node)
            && nodeCase.Divergence is { } divergence
            && !(divergence.RepairedAt?.TotalSeconds < OrderingGrid.ObservationStartSeconds(ordering)));

    public static Measurement Simulate(OrderingArm arm, YamlMapping gridCase)
    {
        YamlMapping scenario = Yaml.Mapping(("name", "ordering"), ("question", "Is this ordering safe?"),
                ("profile", "mainnet-2026"), ("seeds", Yaml.List(1)))
            .With(OrderingGrid.ScenarioKeys([OrderingGrid.Strategy(arm.Strategy.Name, arm)], [gridCase]));
        ScenarioFile file = ScenarioFile.Of("ordering.yaml", LoneScenario.TextOf(scenario));
        PlannedRun run = Plan.Of(file, checksInvariants: false)[0];
        var observer = new RunObserver(run.Key, run.Spec, run.Scenario.WarmupViews);
        return observer.Measure(Simulation.Run(run.Spec, [observer]));
    }

    private static bool IsTestedNode(Ordering ordering, string node) =>
        node == OrderingGrid.TestedNodeOf(ordering.Role);
}
