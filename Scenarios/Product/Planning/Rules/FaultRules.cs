using FlowSim.Faults;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>When faults begin and end.</summary>
internal static class FaultRules
{
    private const double Alike = 1.05;
    private static readonly SimDuration Room = SimDuration.FromSeconds(60);
    private static readonly SimTime Latest = SimTime.FromSeconds(365 * 86_400);

    /// <summary>One process cannot be down twice at a time: crashes of one node do not overlap or touch.</summary>
    /// <remarks>Before a seed is known candidates stand for draws, which say nothing about overlap.</remarks>
    public static void Crashes(ResolvedScenario world)
    {
        List<(WrittenFault Text, NodeFault Fault)> crashes = [];
        foreach ((WrittenFault.AtNodes text, NodeFault fault) in
            world.Scenario.Faults.OfType<WrittenFault.AtNodes>().Zip(world.NodeFaults))
        {
            if (!fault.Effect.IsDown || (!world.IsOfOneSeed && text.Who.IsDrawn)) continue;
            foreach ((WrittenFault earlier, NodeFault other) in crashes)
                RefuseOverlap(text, fault, earlier, other, world.Nodes);
            crashes.Add((text, fault));
        }
    }

    private static void RefuseOverlap(
        WrittenFault text, NodeFault fault, WrittenFault earlier, NodeFault other, IReadOnlyList<NodeSpec> nodes)
    {
        if (fault.During.From > other.During.Until || other.During.From > fault.During.Until) return;
        foreach (int node in fault.Nodes.Members)
        {
            if (other.Nodes.Contains(node))
                throw text.DuringAt.Error(FormattableString.Invariant($"{nodes[node].Name} is already offline from ")
                    + FormattableString.Invariant($"the crash in line {earlier.At.Line}; ")
                    + "leave time between them, or exclude the node");
        }
    }

    /// <summary>Whether faults begin before the run is over by its plan.</summary>
    public static IEnumerable<Note> Late(PlannedRun run)
    {
        return run.Met.Faults.Where(fault => fault.During.From >= run.End)
            .Select(fault => new Note($"late {fault.Name}",
                $"the {fault.Name} begins at {PlannedLength.Format(fault.During.From)}, but the run is planned to end "
                + $"at {PlannedLength.Format(run.End)}; {Advice(fault)}, or an earlier fault"));
    }

    /// <summary>What to write so that runs meet a fault, whatever the views take.</summary>
    public static string Advice(WrittenFault fault)
    {
        SimTime last = fault.During.Until == SimTime.Never ? fault.During.From : fault.During.Until;
        return $"write 'duration: {{ time: {PlannedLength.Format(SimTime.Min(last, Latest) + Room)} }}' or longer";
    }

    /// <summary>Whether a fault of one length is set against runs of several.</summary>
    /// <remarks>Runs given as epochs or views are the shorter the shorter views are. An outage of a minute is then a
    /// larger share of them, and what it costs looks like the fault of the set.</remarks>
    public static IEnumerable<Note> UnequalLengths(PlannedRun[] sets)
    {
        if (sets[0].Scenario is not { Map: null, Grid: null, Length.Time: null } scenario) yield break;
        (PlannedRun first, PlannedRun last) = (sets.MinBy(run => run.End)!, sets.MaxBy(run => run.End)!);
        (SimTime shortest, SimTime longest) = (first.End, last.End);
        bool lastsThroughout = scenario.Faults.All(fault =>
            fault.During.From == SimTime.Zero && fault.During.Until >= longest);
        if (lastsThroughout || Seconds(longest) < Alike * Seconds(shortest)) yield break;
        yield return new Note("unequal lengths",
            $"the runs of {first.Set.Name} are planned to last {PlannedLength.Format(shortest)} and those of "
            + $"{last.Set.Name} {PlannedLength.Format(longest)}, so the same fault covers a larger share of the "
            + "shorter runs; write 'duration: "
            + FormattableString.Invariant($"{{ time: {Math.Ceiling(Seconds(longest))}s }}'"));
    }

    private static double Seconds(SimTime at) => (at - SimTime.Zero).TotalSeconds;
}

/// <summary>How many views at the start no mean counts, unless a scenario says it.</summary>
/// <remarks>
/// Controllers begin without a past, which shows in maxima however long the run is. What a fault or an upgrade does
/// must count, though. Views are not always as fast as planned, so only half of those that fit before the first such
/// event are left out: a chain that stops in the midst of the warm-up would look as if it had never stood still.
/// </remarks>
internal static class UsualWarmup
{
    private const ulong Most = 100;
    private const ulong OneOf = 10;

    /// <summary>The views for all sets of a scenario.</summary>
    /// <param name="faults">What goes wrong in all of them.</param>
    /// <param name="upgrade">The software of those that have none of their own.</param>
    /// <param name="protocol">The protocol of those that have none of their own.</param>
    /// <param name="sets">The sets, with what happens in one of them only.</param>
    public static ulong Of(IReadOnlyList<WrittenFault> faults, WrittenUpgrade? upgrade, WrittenProtocol? protocol,
        IReadOnlyList<ParameterSet> sets)
    {
        ulong views = ulong.Min(Most, sets.Min(set => set.Timeline.PlannedViews) / OneOf);
        SimDuration view = sets.Max(set => set.Epoch.TargetView);
        SimTime end = sets.Max(set => set.Timeline.Stop.Time);
        return sets.SelectMany(set => Faults([.. faults, .. set.Faults], end)
                .Concat(Upgrades(set.Upgrade ?? upgrade, set.Protocol ?? protocol, set)))
            .Select(one => Before(one, view)).Append(views).Min();
    }

    /// <summary>Events that begin where a scenario says that no mean counts.</summary>
    public static IEnumerable<Note> EarlyEvents(PlannedRun run)
    {
        ulong views = run.Scenario.WarmupViews;
        return Faults(run.Met.Faults, run.Spec.Stop.Time).Concat(Upgrades(run.Met.Upgrade, run.Met.Protocol, run.Set))
            .Where(one => one.From < PlannedLength.TimeOf(views, run.Set))
            .Select(one => new Note($"early {one.Name}",
                $"the {one.Name} begins at {PlannedLength.Format(one.From)}, in the first "
                + FormattableString.Invariant($"{views} views, which are warm-up and excluded from means; write ")
                + "'warmup-views: "
                + FormattableString.Invariant($"{Before(one, run.Set.Epoch.TargetView)}', or a later {one.Kind}")));
    }

    /// <summary>What lasts from the first to the last moment is no event of the run but the world that it is about.
    /// </summary>
    private static IEnumerable<Event> Faults(IEnumerable<WrittenFault> faults, SimTime end) => faults
        .Where(fault => fault.During.From > SimTime.Zero || fault.During.Until < end)
        .Select(fault => new Event("fault", fault.Name, fault.During.From));

    /// <summary>What takes nodes down. A release takes none: who gets it has stopped before, for a boundary or a
    /// version.</summary>
    private static IEnumerable<Event> Upgrades(WrittenUpgrade? upgrade, WrittenProtocol? protocol, ParameterSet set)
    {
        if (upgrade is null) yield break;
        foreach (WrittenAct act in upgrade.Acts.Where(act => act.Restarts))
            yield return Written(act.Kind, act.AtAt.Line, act.At);
        foreach (WrittenRollout rollout in upgrade.Rollouts.Where(rollout => rollout.Plan.Restarts))
            yield return Written("rollout", rollout.FromAt.Line, rollout.Plan.From);
        if (upgrade.Strategy.Spork is { } spork) yield return new Event("spork", "spork", spork.At);
        foreach (WrittenGovernance act in protocol?.Governance ?? [])
        {
            if (act.NewSoftwareFrom is { } view)
                yield return Written("change", act.Written.At.Line, PlannedLength.TimeOf(view, set));
        }
    }

    private static Event Written(string kind, int line, SimTime from) =>
        new(kind, FormattableString.Invariant($"{kind} in line {line}"), from);

    private static ulong Before(Event one, SimDuration view) =>
        (ulong)((one.From - SimTime.Zero).Nanoseconds / view.Nanoseconds) / 2;

    /// <summary>Something that happens in a run.</summary>
    /// <param name="Kind">What it is.</param>
    /// <param name="Name">Which one is meant.</param>
    /// <param name="From">When it begins.</param>
    private readonly record struct Event(string Kind, string Name, SimTime From);
}
