using FlowSim.Analysis.Timeline;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Plan rules for live changes (<c>set-config</c>), by which operators change a setting on running nodes. A
/// change reaches its nodes between the times <c>At</c> and <c>At + Over</c>.</summary>
internal static class LiveChangeRules
{
    private static readonly SimDuration TimeAfterChange = SimDuration.FromSeconds(60);

    /// <summary>Rejects a value that every node would refuse (module/updatable_configs/validation). A refusal that
    /// depends on the node, or on its restarts, happens in the run.</summary>
    public static void RejectRefusedValues(ResolvedScenario resolved)
    {
        if (resolved.Pipeline is not { } pipeline) return;
        foreach (WrittenLiveChange change in resolved.Scenario.LiveChanges)
        {
            int verifiers = pipeline.Verification.PerChunk;
            if (ValuesOf(change, LiveSetting.RequiredApprovals).Any(required => required > verifiers))
                throw change.PositionOf(LiveSetting.RequiredApprovals).Error(
                    Invariant($"flow-go refuses more required approvals than chunk-alpha; write at most {verifiers}"));
            RejectCrossedLags(change, resolved.Scenario.LiveChanges, pipeline);
        }
    }

    /// <summary>Warns of changes that some nodes get only after the run's planned end.</summary>
    public static IEnumerable<Note> WarnOfLateChanges(PlannedRun run) => EndingAfter(run, run.End)
        .Select(change => new Note($"late {change.Name}", $"{DescribeTooLate(change)}; write an earlier time, or "
            + $"'duration: {{ time: {PlannedLength.Format(NeededEnd(change))} }}' or longer"));

    public static SimTime NeededEnd(WrittenLiveChange change) => change.At + change.Over + TimeAfterChange;

    /// <summary>The changes that have not reached all their nodes before a time.</summary>
    public static IEnumerable<WrittenLiveChange> EndingAfter(PlannedRun run, SimTime end) =>
        run.Set.LiveChanges.Where(change => change.At + change.Over >= end);

    public static string DescribeTooLate(WrittenLiveChange change)
    {
        SimTime end = change.At + change.Over;
        return $"the {change.Name} {(end > change.At ? "lasts until" : "is planned for")} "
            + $"{PlannedLength.Format(end)}, when the run is over";
    }

    /// <summary>Warns if a change adds a timing conflict on a node that gets all changes.</summary>
    public static IEnumerable<Note> WarnOfTimingConflicts(PlannedRun run)
    {
        Parameters parameters = run.Set.Parameters;
        HashSet<Note> reported = [.. ParameterRules.FindTimingConflicts(run.Set)];
        foreach (var simultaneous in run.Set.LiveChanges.OrderBy(change => change.At).GroupBy(change => change.At))
        {
            CruiseControlConfig cruise = simultaneous.SelectMany(change => change.Values)
                .Aggregate(parameters.CruiseControl, (config, value) => config.With(value));
            parameters = parameters with { CruiseControl = cruise };
            IEnumerable<Note> notes = cruise.MinViewDuration > cruise.MaxViewDuration
                ? [WarnOfCrossedLimits(cruise)]
                : ParameterRules.FindTimingConflicts(run.Set with { Parameters = parameters });
            string name = simultaneous.Last().Name;
            foreach (Note note in notes.Where(reported.Add))
                yield return new Note($"{note.Topic}: {name}", $"after the {name}, {note.Text}");
        }
    }

    /// <summary>Warns if an image configures the collection throttle, as flow-go has no startup flags for it.</summary>
    public static IEnumerable<Note> WarnOfThrottleInImage(PlannedRun run) =>
        from image in run.EffectiveScenario.Upgrade?.WrittenImages ?? []
        where RoleSettings.Throttle.Any(setting => setting.Field.IsSetIn(image.Switches))
        select new Note($"throttle in {image.Image.Name}", $"image '{image.Image.Name}' changes the throttle with a "
            + "restart, but flow-go has no flags for it; to change it on running nodes, as operators do, write "
            + $"'{SetConfigFormat.Name}'");

    private static Note WarnOfCrossedLimits(CruiseControlConfig cruise) => new("crossed limits",
        "the minimum view duration exceeds the maximum. flow-go accepts that on a running node, and cruise control "
        + $"then always aims at the maximum, {GoDuration.FormatFlag(cruise.MaxViewDuration)}");

    /// <summary>Rejects a change that puts the throttle's minimum sealing lag above its maximum on every
    /// node.</summary>
    private static void RejectCrossedLags(
        WrittenLiveChange change, IReadOnlyList<WrittenLiveChange> allChanges, PipelineSpec pipeline)
    {
        LiveSetting[] changedLags = [.. change.Values.Select(value => value.Setting)
            .Intersect([LiveSetting.MinSealingLag, LiveSetting.MaxSealingLag])];
        if (changedLags.Length == 0) return;
        long min = PossibleValues(LiveSetting.MinSealingLag, ownPipeline => ownPipeline.Clusters.Throttle.MinLag).Min();
        long max = PossibleValues(LiveSetting.MaxSealingLag, ownPipeline => ownPipeline.Clusters.Throttle.MaxLag).Max();
        if (min <= max) return;
        throw change.PositionOf(changedLags[0]).Error(
            Invariant($"flow-go refuses a '{LiveText.NameOf(LiveSetting.MinSealingLag)}' ({min}) above the ")
            + Invariant($"'{LiveText.NameOf(LiveSetting.MaxSealingLag)}' ({max}); ")
            + "give this entry both, with the maximum at or above the minimum");

        // The values that a node can have: those of this change, or else of any change so far or any node's start.
        IEnumerable<long> PossibleValues(LiveSetting setting, Func<PipelineSpec, ulong> atStart)
        {
            if (changedLags.Contains(setting)) return ValuesOf(change, setting);
            IEnumerable<long> changed = allChanges.Where(other => other.At <= change.At + change.Over)
                .SelectMany(other => ValuesOf(other, setting));
            IEnumerable<PipelineSpec> startSpecs = pipeline.OfNodes.Select(switches => switches.Spec).Append(pipeline);
            return changed.Concat(startSpecs.Select(spec => (long)atStart(spec)));
        }
    }

    private static IEnumerable<long> ValuesOf(WrittenLiveChange change, LiveSetting setting) =>
        change.Values.Where(value => value.Setting == setting).Select(value => value.Value);
}
