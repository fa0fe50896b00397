using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The default warm-up: initial views excluded from means.</summary>
/// <remarks>Controllers start without history, which distorts the first views. Faults and upgrades must still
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
        ulong longestWarmup = ulong.Min(MaxViews, sets.Min(set => set.Timeline.PlannedViews) / RunDivisor);
        SimDuration viewTime = sets.Max(set => set.Epoch.TargetView);
        SimTime end = sets.Max(set => set.Timeline.Stop.Time);
        WrittenFault[] faults = [.. InjectedFaults.AllFaults(text)];
        IEnumerable<WrittenLiveChange> changes = text.Sets.SelectMany(set => set.LiveChangesIn(text))
            .Concat(
                text.Conditions
                    .SelectMany(condition => text.Sets.SelectMany(set => set.LiveChangesIn(text, condition))))
            .Concat(text.Conditions.SelectMany(condition => condition.LiveChanges));
        IEnumerable<Disturbance> ofSets = sets.SelectMany(set => FaultEvents(set.Faults, end)
            .Concat(FirstLoadStep(set.Pipeline ?? pipeline))
            .Concat(UpgradeEvents(set.Upgrade ?? upgrade, set.Protocol ?? protocol, set)));
        IEnumerable<Disturbance> ofScenario = FaultEvents(faults, end).Concat(LiveChangeEvents(changes));
        return ofSets.Concat(ofScenario).Select(disturbance => WarmupBefore(disturbance, viewTime))
            .Append(longestWarmup).Min();
    }

    /// <summary>Warns about faults, upgrades, load steps and live changes that begin during the warm-up.</summary>
    public static IEnumerable<Note> WarnOfEarlyEvents(PlannedRun run)
    {
        if (JudgesOnlyPeriods(run.Scenario)) return [];
        ulong views = run.Scenario.WarmupViews;
        return FaultEvents(run.EffectiveScenario.Faults, run.Spec.Stop.Time)
            .Concat(UpgradeEvents(run.EffectiveScenario.Upgrade, run.EffectiveScenario.Protocol, run.Set))
            .Concat(FirstLoadStep(run.EffectiveScenario.Pipeline)).Concat(LiveChangeEvents(run.Set.LiveChanges))
            .Where(disturbance => disturbance.From < PlannedLength.TimeOf(views, run.Set))
            .Select(disturbance => new Note($"early {disturbance.Name}",
                $"the {disturbance.Name} begins at {PlannedLength.Format(disturbance.From)}, in the first "
                + FormattableString.Invariant($"{views} views, which are warm-up and excluded from means; write ")
                + "'warmup-views: "
                + FormattableString.Invariant(
                    $"{WarmupBefore(disturbance, run.Set.Epoch.TargetView)}', or a later {disturbance.Kind}")));
    }

    /// <summary>Whether the primary metrics and all bounds concern only periods of the run, or symptoms. Periods
    /// include events in the warm-up, which then need no warning.</summary>
    private static bool JudgesOnlyPeriods(Scenario scenario) => scenario.Criteria is { Decides.Count: > 0 } criteria
        && criteria.Decides.All(metric => RunPeriods.IsMetricByPeriod(metric) || criteria.RanksByPeriod(metric))
        && scenario.Bounds.Select(bound => bound.Limit)
            .All(limit => RunPeriods.IsMetricByPeriod(limit.Metric.Name) || limit.IsOnSymptoms());

    private static IEnumerable<Disturbance> FirstLoadStep(WrittenPipeline? pipeline) =>
        (pipeline?.Spec.Workload.Steps ?? []).Take(1)
            .Select(step => new Disturbance("step", "load step", step.During.From));

    /// <summary>The live changes, except those that all nodes have from the start.</summary>
    private static IEnumerable<Disturbance> LiveChangeEvents(IEnumerable<WrittenLiveChange> changes) => changes
        .Where(change => change.At + change.Over > SimTime.Zero)
        .Select(change => new Disturbance("change", change.Name, change.At));

    /// <summary>The faults that shorten the warm-up: all but those that last the whole run.</summary>
    private static IEnumerable<Disturbance> FaultEvents(IEnumerable<WrittenFault> faults, SimTime end) => faults
        .Where(fault => fault.During.From > SimTime.Zero || fault.During.Until < end)
        .Select(fault => new Disturbance("fault", fault.Name, fault.During.From));

    /// <summary>
    /// The upgrade events that take nodes offline. Releases are excluded, as they reach only nodes that have already
    /// stopped.
    /// </summary>
    private static IEnumerable<Disturbance> UpgradeEvents(WrittenUpgrade? upgrade, WrittenProtocol? protocol,
        ParameterSet set)
    {
        if (upgrade is null) yield break;
        foreach (WrittenAct act in upgrade.Acts.Where(act => act.RestartsNodes))
            yield return EventInLine(act.Kind, act.TimePosition.Line, act.At);
        foreach (WrittenRollout rollout in upgrade.Rollouts.Where(rollout => rollout.Plan.Restarts))
            yield return EventInLine("rollout", rollout.FromAt.Line, rollout.Plan.From);
        if (upgrade.Strategy.Spork is { } spork) yield return new Disturbance("spork", "spork", spork.At);
        foreach (WrittenGovernance act in protocol?.Governance ?? [])
        {
            if (act.NewSoftwareFrom is { } view)
                yield return EventInLine("change", act.Written.At.Line, PlannedLength.TimeOf(view, set));
        }
    }

    private static Disturbance EventInLine(string kind, int line, SimTime from) =>
        new(kind, FormattableString.Invariant($"{kind} in line {line}"), from);

    /// <summary>Half of the views that are planned before a disturbance.</summary>
    private static ulong WarmupBefore(Disturbance disturbance, SimDuration viewTime) =>
        (ulong)((disturbance.From - SimTime.Zero).Nanoseconds / viewTime.Nanoseconds) / 2;

    /// <summary>A fault, upgrade step, load step or live change, with its start time.</summary>
    private readonly record struct Disturbance(string Kind, string Name, SimTime From);
}
