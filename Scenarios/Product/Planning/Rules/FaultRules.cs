using FlowSim.Faults;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates the timing of faults.</summary>
internal static class FaultRules
{
    private const double SimilarLengthRatio = 1.05;
    private static readonly SimDuration TimeAfterFault = SimDuration.FromSeconds(60);
    private static readonly SimTime LatestFaultTime = SimTime.FromSeconds(365 * 86_400);

    /// <summary>Rejects overlapping or adjacent crashes of one node.</summary>
    /// <remarks>Random selectors avoid each other, so with a seed this only finds a group that crashes twice, or
    /// selectors that have no other nodes left.</remarks>
    public static void RejectOverlappingCrashes(ResolvedScenario resolved)
    {
        List<(WrittenFault Text, NodeFault Fault)> crashes = [];
        foreach ((WrittenFault.AtNodes text, NodeFault fault) in
            resolved.Scenario.Faults.OfType<WrittenFault.AtNodes>().Zip(resolved.NodeFaults))
        {
            if (!fault.Effect.IsDown) continue;
            // Randomly selected nodes are checked later, for each seed.
            if (!resolved.IsResolvedForSeed && Selectors.DependsOnSeed(text.Selector, resolved.Scenario)) continue;
            foreach ((WrittenFault earlierText, NodeFault earlierFault) in crashes)
                RejectOverlap(text, fault, earlierText, earlierFault, resolved.Nodes);
            crashes.Add((text, fault));
        }
    }

    /// <summary>Whether two faults are crashes that one node cannot both have.</summary>
    public static bool Collide(WrittenFault.AtNodes fault, WrittenFault.AtNodes other) =>
        OverlapOrAdjoin(fault.During, other.During) && IsCrash(fault) && IsCrash(other);

    /// <summary>Builds the fault for no nodes, only to see whether its effect is a crash.</summary>
    private static bool IsCrash(WrittenFault.AtNodes text) => text.Make(text.During, new NodeSet(0, [])).Effect.IsDown;

    private static bool OverlapOrAdjoin(Window window, Window other) =>
        window.From <= other.Until && other.From <= window.Until;

    private static void RejectOverlap(
        WrittenFault text, NodeFault fault, WrittenFault earlierText, NodeFault earlierFault,
        IReadOnlyList<NodeSpec> nodes)
    {
        if (!OverlapOrAdjoin(fault.During, earlierFault.During)) return;
        foreach (int node in fault.Nodes.Members)
        {
            if (!earlierFault.Nodes.Contains(node)) continue;
            string offline = $"{nodes[node].Name} is already offline from";
            throw new ScenarioException(text.DuringAt.AsTuple, FormattableString.Invariant(
                $"{offline} the crash in line {earlierText.At.Line}; leave time between them, or exclude the node"))
            {
                ProblemWithoutLineNumbers = $"{offline} another crash in the file; "
                    + "add the offline nodes there, with 'except'",
            };
        }
    }

    /// <summary>Warns about faults that begin after the run's planned end.</summary>
    public static IEnumerable<Note> WarnOfLateFaults(PlannedRun run)
    {
        return run.EffectiveScenario.Faults.Where(fault => fault.During.From >= run.End)
            .Select(fault => new Note($"late {fault.Name}",
                $"the {fault.Name} begins at {PlannedLength.Format(fault.During.From)}, but the run is planned to end "
                + $"at {PlannedLength.Format(run.End)}; write 'duration: {{ time: "
                + $"{PlannedLength.Format(NeededEnd(fault))} }}' or longer, or an earlier fault"));
    }

    /// <summary>The end of a run that covers a fault regardless of view times.</summary>
    public static SimTime NeededEnd(WrittenFault fault)
    {
        SimTime lastChange = fault.During.Until == SimTime.Never ? fault.During.From : fault.During.Until;
        return SimTime.Min(lastChange, LatestFaultTime) + TimeAfterFault;
    }

    /// <summary>Warns if a fixed-length fault is compared across runs of different lengths.</summary>
    /// <remarks>Runs defined in epochs or views are shorter when views are shorter. The same outage then covers a
    /// larger fraction of the run, which biases the comparison against that set.</remarks>
    public static IEnumerable<Note> WarnOfUnequalLengths(PlannedRun[] sets)
    {
        // Skip runs of a fixed time, and maps and grids.
        if (sets[0].Scenario is not { Map: null, Grid: null, Length.Time: null }) yield break;
        (PlannedRun shortestRun, PlannedRun longestRun) = (sets.MinBy(run => run.End)!, sets.MaxBy(run => run.End)!);
        (SimTime shortest, SimTime longest) = (shortestRun.End, longestRun.End);
        bool lastsThroughout = sets.SelectMany(run => run.EffectiveScenario.Faults).All(fault =>
            fault.During.From == SimTime.Zero && fault.During.Until >= longest);
        if (lastsThroughout || Seconds(longest) < SimilarLengthRatio * Seconds(shortest)) yield break;
        yield return new Note("unequal lengths",
            $"the runs of {shortestRun.Set.Name} are planned to last {PlannedLength.Format(shortest)} and those of "
            + $"{longestRun.Set.Name} {PlannedLength.Format(longest)}, so the same fault covers a larger share of the "
            + "shorter runs; write 'duration: "
            + FormattableString.Invariant($"{{ time: {Math.Ceiling(Seconds(longest))}s }}'"));
    }

    private static double Seconds(SimTime at) => (at - SimTime.Zero).TotalSeconds;
}
