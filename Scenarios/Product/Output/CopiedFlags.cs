using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using static System.FormattableString;

namespace FlowSim.Scenarios.Output;

/// <summary>The text of the report's "Copy flags" button: what a real network must change to run a parameter
/// set.</summary>
/// <remarks>A value is listed if it differs from the baseline's or from flow-go's default, so the text is complete for
/// a node that runs either. The profile's own switches, such as its ledger service, are no change.</remarks>
internal static class CopiedFlags
{
    /// <summary>A set's flags by role, then comments on the changes that have no flag.</summary>
    public static string Format(Scenario scenario, ParameterSet set)
    {
        ParameterSet baseline = scenario.Sets[0];
        IEnumerable<(Role Role, string Text)> consensusFlags = FindChanged(ParameterFormat.FlagSettings, baseline, set)
            .Select(setting => (Role.Consensus, $"--{setting.Field.Key}={setting.TextIn(set.Parameters)}"));
        IEnumerable<(Role Role, string Text)> roleFlags =
            from flag in RoleFlag.All
            let text = flag.FormatIfChanged(scenario.WithSet(set), set)
            // Omit a flag that both the baseline and the profile already have.
            where text is not null && (text != InBaseline(flag) || text != flag.FormatFromProfile(scenario))
            from role in flag.Roles
            select (role, text);
        ILookup<Role, string> flags = consensusFlags.Concat(roleFlags).Union(RestoreApprovals(scenario, set))
            .ToLookup(flag => flag.Role, flag => flag.Text);
        string[] flagsToRemove =
            [.. RoleFlag.All.Where(flag => flag.FormatIfChanged(scenario.WithSet(set), set) is null)
            .Select(InBaseline).OfType<string>()];
        // Consensus nodes come first.
        List<string> lines = [.. flags.OrderBy(group => group.Key != Role.Consensus).ThenBy(group => group.Key)
            .Select(group => $"# For {NodesFormat.NameOf(group.Key)} nodes\n{string.Join(' ', group)}")];
        lines.AddRange(flagsToRemove.Select(flag => $"# Remove the baseline's flag '{flag}'."));
        if (lines.Count == 0) lines.Add("# No flag changes.");
        lines.AddRange(ListUnreleased(scenario, set));
        lines.AddRange((scenario.WithSet(set).Pipeline?.NodeSwitches ?? [])
            .Select(nodeSwitches => $"# On some nodes only: {OwnSwitchesFormat.TextOf(nodeSwitches.Switches)}"));
        return string.Concat(lines.Concat(DescribeEpochChange(scenario, set.Epoch.TargetView))
            .Select(line => $"{line}\n"));

        string? InBaseline(RoleFlag flag) => flag.FormatIfChanged(scenario.WithSet(baseline), baseline);
    }

    /// <summary>The flag with which nodes that usually require no approvals get a set's. They need it even if it has
    /// flow-go's default.</summary>
    private static IEnumerable<(Role Role, string Text)> RestoreApprovals(Scenario scenario, ParameterSet set)
    {
        if (scenario.WithSet(set).Pipeline is not { ShareWithoutApprovals: 0 } own) yield break;
        if (scenario.WithSet(scenario.Sets[0]).Pipeline is not { ShareWithoutApprovals: > 0 }) yield break;
        int required = own.Spec.Sealing.RequiredApprovals;
        yield return (Role.Consensus, Invariant($"--{ApprovalsFormat.RequiredKey}={required}"));
    }

    /// <summary>The comments on a set's changes that need a flow-go release.</summary>
    public static IEnumerable<string> ListUnreleased(Scenario scenario, ParameterSet set)
    {
        string[] constants = [.. FindChanged(ParameterFormat.ConstantSettings, scenario.Sets[0], set).Select(setting =>
            $"{setting.Field.Key}={setting.TextIn(set.Parameters)} (default {setting.TextIn(Parameters.Shipped)})")];
        if (constants.Length > 0)
            yield return $"# Constants that need a flow-go release: {string.Join(", ", constants)}";
        if (set.Parameters.Rules is not null)
            yield return $"# Rules that flow-go lacks: {RulesFormat.TextOf(set.Parameters)}";
        if (scenario.WithSet(set).Pipeline is null) yield break;
        foreach (FlowGoGap gap in FlowGoRules.FindGaps(scenario, set).Intersect(PipelineSwitches.Gaps))
            yield return $"# A switch that flow-go lacks: {gap.Name}";
    }

    /// <summary>The settings whose value in a set differs from the baseline's, or from flow-go's default.</summary>
    private static IEnumerable<Setting<Parameters>> FindChanged(
        IEnumerable<Setting<Parameters>> settings, ParameterSet baseline, ParameterSet set) =>
        from setting in settings
        let value = setting.TextIn(set.Parameters)
        where value != setting.TextIn(baseline.Parameters) || value != setting.TextIn(Parameters.Shipped)
        select setting;

    /// <summary>How governance gives the profile's network this view time. Cruise control divides an epoch's target
    /// duration by its views, so the views change, and the epoch and its phases keep their durations.</summary>
    private static IEnumerable<string> DescribeEpochChange(Scenario scenario, SimDuration viewTime)
    {
        EpochPlan? profileEpoch = scenario.ProfileSections.Find(ModelFormat.Epoch.Key) is { } node
            && EpochFormat.Section.Accepts(node)
            ? EpochFormat.Section.Read(node)
            : null;
        SimDuration baselineViewTime = scenario.Sets[0].Epoch.TargetView;
        if (viewTime == baselineViewTime && viewTime == (profileEpoch?.TargetView ?? baselineViewTime)) yield break;
        string noFlagNote = $"# A target view time of {GoDuration.FormatFlag(viewTime)} has no flag:";
        if (profileEpoch is null)
        {
            yield return $"{noFlagNote} it is the epoch's target duration divided by its views.";
            yield break;
        }

        SimDuration epochDuration = SimDuration.FromSeconds(profileEpoch.TargetSeconds);
        long views = (epochDuration.Nanoseconds + viewTime.Nanoseconds / 2) / viewTime.Nanoseconds;
        yield return Invariant(
            $"{noFlagNote} an epoch of {profileEpoch.TargetSeconds / 3600m:0.##} h needs {views:N0} views ")
            + Invariant($"({scenario.Profile} has {profileEpoch.Views:N0}).");
        if (ScalePhase("dkg-phase-views") is not { } dkg || ScalePhase("staking-views") is not { } staking) yield break;
        yield return "# Governance sends update_epoch_config.cdc in a staking phase. It applies from the next epoch.";
        yield return Invariant($"# These arguments keep the durations of all phases: dkgPhaseLen={dkg}, ")
            + Invariant($"stakingLen={staking}, epochLen={views}");

        long? ScalePhase(string key) =>
            (scenario.ProfileSections.Find(ModelFormat.Protocol.Key) as YamlMapping)?.Find(key) is { } phase
                ? (long)((Int128)Scalars.WholeNumberIn(1, long.MaxValue).Read(phase) * views / profileEpoch.Views)
                : null;
    }
}
