using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that cruise control limits and timeouts are compatible with the target view time.</summary>
internal static class ParameterRules
{
    /// <summary>How far flow-go's default maximum view duration exceeds a target view time of 800 ms.</summary>
    private static readonly SimDuration RoomToSlowDown = SimDuration.FromMilliseconds(110);

    /// <summary>
    /// How far flow-go's default timeout exceeds its maximum view duration, leaving time for a proposal to arrive.
    /// </summary>
    internal static readonly SimDuration RoomToArrive = SimDuration.FromMilliseconds(135);

    /// <summary>Rejects parameters from images or governance with which a node would refuse to start.</summary>
    public static void NoStart((Scenario Scenario, ParameterSet Set) effective)
    {
        (Scenario scenario, Parameters setParameters) = (effective.Scenario, effective.Set.Parameters);
        // Merging throws for refused parameters, so its results are not needed.
        foreach (Parameters parameters in SettingParameters.OfImages(scenario.Upgrade, setParameters)
            .Prepend(setParameters))
            _ = SettingParameters.OfGovernance(scenario.Protocol, parameters);
        if (scenario.Protocol is not null) return;
        WrittenParameter? waiting = scenario.Upgrade?.WrittenImages.Select(image => image.Parameters)
            .FirstOrDefault(text => text?.Apply(setParameters).Rules?.Activation is not null);
        if (waiting is not null)
            throw waiting.At
                .Error($"'{RulesFormat.FromProtocolVersion.Key}' needs a protocol state; add a 'protocol' section");
    }

    /// <summary>Warns if a set's timeout, view duration limits and target view time conflict.</summary>
    public static IEnumerable<Note> WarnOfTimingConflicts(PlannedRun run) => FindTimingConflicts(run.Set);

    public static IEnumerable<Note> FindTimingConflicts(ParameterSet set)
    {
        CruiseControlConfig cruise = set.Parameters.CruiseControl;
        SimDuration timeout = set.Parameters.Pacemaker.MinTimeout;
        SimDuration target = set.Epoch.TargetView;
        if (target > set.Parameters.Pacemaker.MaxTimeout)
        {
            yield return new Note("target above any timeout", $"the target view time is {GoDuration.Format(target)}, "
                + $"but views time out after {GoDuration.Format(set.Parameters.Pacemaker.MaxTimeout)} at the latest; "
                + FormattableString.Invariant($"write 'target-view-time: {target.TotalSeconds:0.###}ms' if you mean ")
                + "milliseconds");
            yield break;
        }

        // With a custom timeout rule, the minimum timeout is only a lower bound, so check the maximum timeout.
        if (set.Parameters.Rules?.Timeouts is not null) timeout = set.Parameters.Pacemaker.MaxTimeout;
        if (!cruise.Enabled)
        {
            if (timeout <= cruise.FallbackProposalDelay)
                yield return WarnOfShortTimeout(set, "the proposal delay (cruise-ctl-fallback-proposal-duration)",
                    cruise.FallbackProposalDelay, AdviseLongerTimeout(set, "cruise-ctl-fallback-proposal-duration",
                        cruise.FallbackProposalDelay));
            yield break;
        }

        SimDuration maxViewDuration = cruise.MaxViewDuration;
        if (target > maxViewDuration)
        {
            SimDuration sufficient = RoundUpToMillisecond(target + RoomToSlowDown);
            string raiseLimitsAdvice = sufficient + RoomToArrive > set.Parameters.Pacemaker.MaxTimeout ? ""
                : $"'cruise-ctl-max-view-duration: {FormatFlag(sufficient)}' and 'hotstuff-min-timeout: "
                    + $"{FormatFlag(sufficient + RoomToArrive)}' or more, or ";
            yield return new Note("target above the longest view",
                $"the target view time is {FormatFlag(target)}, but cruise control limits views to at most "
                + $"{FormatFlag(maxViewDuration)}, so epochs can end early; write {raiseLimitsAdvice}a shorter target");
        }

        if (target < cruise.MinViewDuration)
            yield return new Note("target below the shortest view",
                $"the target view time is {FormatFlag(target)}, but "
                + $"cruise control keeps views to at least {FormatFlag(cruise.MinViewDuration)}, so epochs end late; "
                + "write a shorter 'cruise-ctl-min-view-duration', or a longer target");
        if (timeout <= maxViewDuration && target <= maxViewDuration)
            yield return WarnOfShortTimeout(set, "cruise control's maximum view duration", maxViewDuration,
                AdviseFit(set, maxViewDuration));
    }

    private static Note WarnOfShortTimeout(ParameterSet set, string what, SimDuration viewTime, string advice) =>
        new("timeout below the view",
            $"views time out after {FormatFlag(set.Parameters.Pacemaker.MinTimeout)}, no later "
            + $"than {what}, {FormatFlag(viewTime)}, so healthy views can fail; write {advice}");

    /// <summary>
    /// Advice for a timeout at or below the maximum view duration: lower that maximum if the target view time allows,
    /// otherwise raise the timeout.
    /// </summary>
    private static string AdviseFit(ParameterSet set, SimDuration maxViewDuration)
    {
        SimDuration fittingMaximum = RoundUpToMillisecond(set.Epoch.TargetView + RoomToSlowDown);
        if (fittingMaximum >= maxViewDuration)
            return AdviseLongerTimeout(set, "cruise-ctl-max-view-duration", maxViewDuration);
        string timeout = set.Parameters.Pacemaker.MinTimeout >= fittingMaximum + RoomToArrive
            ? ", which fits"
            : $" and 'hotstuff-min-timeout: {FormatFlag(fittingMaximum + RoomToArrive)}' or more, which fit";
        return $"'cruise-ctl-max-view-duration: {FormatFlag(fittingMaximum)}'{timeout} the target view time of "
            + FormatFlag(set.Epoch.TargetView);
    }

    private static string AdviseLongerTimeout(ParameterSet set, string flag, SimDuration viewTime)
    {
        SimDuration sufficient = RoundUpToMillisecond(viewTime + RoomToArrive);
        return sufficient > set.Parameters.Pacemaker.MaxTimeout
            ? $"a shorter '{flag}'"
            : $"'hotstuff-min-timeout: {FormatFlag(sufficient)}' or more";
    }

    private static SimDuration RoundUpToMillisecond(SimDuration duration) => SimDuration.FromMilliseconds(
        (duration.Nanoseconds + SimDuration.NanosecondsPerMillisecond - 1) / SimDuration.NanosecondsPerMillisecond);

    private static string FormatFlag(SimDuration duration) => GoDuration.FormatFlag(duration);

    /// <summary>Warns if an image's parameters add a timing conflict.</summary>
    public static IEnumerable<Note> WarnOfConflictsInImages(PlannedRun run)
    {
        if (run.Spec.ImageParameters.Count == 0) yield break;
        UpgradeSpec upgrade = run.Spec.Upgrade!;
        SortedSet<int> consensusImages =
            PlannedOperations.PossibleImages(upgrade, node => run.Spec.Nodes[node].Role == Role.Consensus);
        Note[] notesOfSet = [.. FindTimingConflicts(run.Set)];
        foreach (int i in consensusImages)
        {
            string image = upgrade.Images[i].Name;
            foreach (Note note in FindTimingConflicts(run.Set with { Parameters = run.Spec.ImageParameters[i] }))
            {
                if (!notesOfSet.Contains(note))
                    yield return new Note($"{note.Topic}: {image}", $"with image '{image}' {note.Text}");
            }
        }
    }
}

/// <summary>Computes the consensus parameters that images and governance override.</summary>
internal static class SettingParameters
{
    /// <summary>The parameters by image index; empty if no image sets any.</summary>
    public static IReadOnlyList<Parameters> OfImages(WrittenUpgrade? upgrade, Parameters setParameters) =>
        upgrade?.WrittenImages.Any(image => image.Parameters is not null) == true
            ? [.. upgrade.WrittenImages.Select(image => Override(setParameters, image.Parameters))]
            : [];

    /// <summary>The consensus parameters after each governance action that changes them, listed in file order. Changes
    /// accumulate in order of activation view.</summary>
    public static IReadOnlyList<Parameters> OfGovernance(WrittenProtocol? protocol, Parameters setParameters)
    {
        WrittenGovernance[] acts = [.. (protocol?.Governance ?? []).Where(act => act.Parameters is not null)];
        if (acts.Length == 0) return [];
        var merged = new Parameters[acts.Length];
        Parameters last = setParameters;
        foreach (int i in Enumerable.Range(0, acts.Length)
            .OrderBy(i => acts[i].ActiveView).ThenBy(i => acts[i].Time))
            merged[i] = last = Override(last, acts[i].Parameters);
        return merged;
    }

    private static Parameters Override(Parameters setParameters, WrittenParameter? text)
    {
        if (text is null) return setParameters;
        Parameters merged = text.Apply(setParameters);
        return ParameterFormat.WhyInvalid(merged) is { } why
            ? throw text.At.Error(ParameterFormat.AppendValues(why, merged))
            : merged;
    }
}
