using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The default warm-up: initial views excluded from means.</summary>
/// <remarks>Controllers start without history, which distorts maxima at any run length. Faults and upgrades must still
/// be measured, and views may be slower than planned, so the warm-up covers at most half the views planned before the
/// first such event. Otherwise a halt during the warm-up would go unnoticed.</remarks>
internal static class DefaultWarmup
{
    /// <summary>The warm-up has at most this many views, and at most a tenth of the run.</summary>
    private const ulong MaxViews = 100;
    private const ulong RunDivisor = 10;

    /// <summary>The warm-up length shared by all sets of a scenario.</summary>
    /// <param name="text">The scenario, with the faults and live changes of all its conditions.</param>
    /// <param name="upgrade">The upgrade for sets without their own.</param>
    /// <param name="protocol">The protocol for sets without their own.</param>
    /// <param name="sets">The sets, with their own faults.</param>
    /// <param name="pipeline">The pipeline for sets without their own.</param>
    public static ulong Compute(WrittenScenario text, WrittenUpgrade? upgrade, WrittenProtocol? protocol,
        IReadOnlyList<ParameterSet> sets, WrittenPipeline? pipeline)
    {
        ulong views = ulong.Min(MaxViews, sets.Min(set => set.Timeline.PlannedViews) / RunDivisor);
        SimDuration view = sets.Max(set => set.Epoch.TargetView);
        SimTime end = sets.Max(set => set.Timeline.Stop.Time);
        WrittenFault[] faults = [.. InjectedFaults.AllFaults(text)];
        IEnumerable<WrittenLiveChange> changes = text.Sets.SelectMany(set => set.LiveChangesIn(text))
            .Concat(
                text.Conditions.SelectMany(variant => text.Sets.SelectMany(set => set.LiveChangesIn(text, variant))))
            .Concat(text.Conditions.SelectMany(condition => condition.LiveChanges));
        IEnumerable<Event> ofSets = sets.SelectMany(set => Faults(set.Faults, end)
            .Concat(Steps(set.Pipeline ?? pipeline))
            .Concat(Upgrades(set.Upgrade ?? upgrade, set.Protocol ?? protocol, set)));
        IEnumerable<Event> ofScenario = Faults(faults, end).Concat(Changes(changes));
        return ofSets.Concat(ofScenario).Select(next => WarmupBefore(next, view)).Append(views).Min();
    }

    /// <summary>Warns about faults, upgrades, load steps and live changes that begin during the warm-up.</summary>
    public static IEnumerable<Note> EarlyEvents(PlannedRun run)
    {
        if (JudgesOnlyPeriods(run.Scenario)) return [];
        ulong views = run.Scenario.WarmupViews;
        return Faults(run.EffectiveScenario.Faults, run.Spec.Stop.Time)
            .Concat(Upgrades(run.EffectiveScenario.Upgrade, run.EffectiveScenario.Protocol, run.Set))
            .Concat(Steps(run.EffectiveScenario.Pipeline)).Concat(Changes(run.Set.LiveChanges))
            .Where(next => next.From < PlannedLength.TimeOf(views, run.Set))
            .Select(next => new Note($"early {next.Name}",
                $"the {next.Name} begins at {PlannedLength.Format(next.From)}, in the first "
                + FormattableString.Invariant($"{views} views, which are warm-up and excluded from means; write ")
                + "'warmup-views: "
                + FormattableString.Invariant(
                    $"{WarmupBefore(next, run.Set.Epoch.TargetView)}', or a later {next.Kind}")));
    }

    /// <summary>Whether the primary metrics and all bounds concern only periods of the run, or symptoms. Periods
    /// include events in the warm-up, which then need no warning.</summary>
    private static bool JudgesOnlyPeriods(Scenario scenario) => scenario.Criteria is { Decides.Count: > 0 } criteria
        && criteria.Decides.All(metric => RunPeriods.Has(metric) || criteria.RanksByPeriod(metric))
        && scenario.Expectations.Select(expectation => expectation.Limit)
            .Concat(scenario.Limits.Select(writtenLimit => writtenLimit.Limit))
            .All(limit => RunPeriods.Has(limit.Metric.Name) || limit.IsOnSymptoms());

    private static IEnumerable<Event> Steps(WrittenPipeline? pipeline) =>
        (pipeline?.Spec.Workload.Steps ?? []).Take(1).Select(step => new Event("step", "load step", step.During.From));

    /// <summary>The live changes, except those that all nodes have from the start.</summary>
    private static IEnumerable<Event> Changes(IEnumerable<WrittenLiveChange> changes) => changes
        .Where(change => change.At + change.Over > SimTime.Zero)
        .Select(change => new Event("change", change.Name, change.At));

    /// <summary>The faults that shorten the warm-up: all but those that last the whole run.</summary>
    private static IEnumerable<Event> Faults(IEnumerable<WrittenFault> faults, SimTime end) => faults
        .Where(fault => fault.During.From > SimTime.Zero || fault.During.Until < end)
        .Select(fault => new Event("fault", fault.Name, fault.During.From));

    /// <summary>
    /// The upgrade events that take nodes offline. Releases are excluded, as they reach only nodes that have already
    /// stopped.
    /// </summary>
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

    /// <summary>Half of the views that are planned before a disturbance.</summary>
    private static ulong WarmupBefore(Event next, SimDuration view) =>
        (ulong)((next.From - SimTime.Zero).Nanoseconds / view.Nanoseconds) / 2;

    /// <summary>A fault, upgrade step, load step or live change, with its start time.</summary>
    private readonly record struct Event(string Kind, string Name, SimTime From);
}
