using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates the governance actions of an upgrade: version boundaries, versions and their timing.</summary>
/// <remarks>Errors that the protocol itself handles are not raised if the upgrade has a <c>specified</c> key, which
/// states the correct rules; the run then simulates the protocol's reaction.</remarks>
internal static class GovernanceRules
{
    /// <summary>Validates version boundaries against the images and each other.</summary>
    public static void Boundaries(PlannedUpgrade plan)
    {
        if (plan.Scenario.Protocol is not { } protocol) return;
        SortedList<ulong, SemanticVersion> versionsByHeight = [];
        HashSet<ulong> announcedHeights = [];
        ulong freezePeriod = protocol.Spec.FreezePeriod;
        for (int i = 0; i < plan.Governance.Count; i++)
        {
            SourcePosition at = plan.Governance[i].Written.At;
            switch (plan.Governance[i].Call)
            {
                case ContractCall.SetFreezePeriod set:
                    freezePeriod = set.Blocks;
                    break;
                case ContractCall.SetBoundary { Boundary: var boundary }:
                    SemanticVersion version = SemanticVersion.Parse(boundary.Version)!;
                    ValidateForImages(plan, at, boundary, IsTakenBack(plan, i, boundary.Height));
                    plan.PlannedLength.Validate(at, "boundary height", boundary.Height.Value);
                    RejectStopAfterRun(plan, boundary.Height.Value);
                    RejectFrozen(plan, at, boundary.Height.Value, freezePeriod);
                    announcedHeights.Add(boundary.Height.Value);
                    versionsByHeight[boundary.Height.Value] = version;
                    RejectDescendingVersions(plan, at, versionsByHeight);
                    break;
                case ContractCall.DeleteBoundary { Height.Value: var height }:
                    if (!announcedHeights.Contains(height))
                        throw at.Error("no earlier action sets a boundary at height "
                            + FormattableString.Invariant($"{height}; there is nothing to delete"));
                    versionsByHeight.Remove(height);
                    break;
            }
        }
    }

    private static void ValidateForImages(PlannedUpgrade plan, SourcePosition at,
        VersionBoundary boundary, bool isTakenBack)
    {
        SemanticVersion version = SemanticVersion.Parse(boundary.Version)!;
        if (!plan.HasStops && plan.Spec.Strategy.Awaits != AwaitedEvent.VersionBoundary)
            throw at.Error($"under '{plan.Written.WrittenStrategy.Name}' no node stops at a version boundary; "
                + AdviseRemoval(plan) + OtherStrategy.SuggestIfValid(plan, "hcu"));
        // A boundary is useless if every image meets its minimum version, unless it changes a maximum version.
        if (plan.Spec.Strategy.InitialRange is null
            && plan.Spec.Images.All(image => image.Version?.CompareTo(version) >= 0))
            throw at.Error($"no image is older than {version}, so this boundary stops no node; write a newer version, "
                + "or add an older image");
        if (!isTakenBack && plan.Spec.Images.All(image => image.Version?.CompareTo(version) < 0))
            throw at.Error($"no image has version {version} or newer, so execution halts permanently at this height; "
                + $"the newest image has {plan.Spec.Images.Select(image => image.Version).Max()}");
        if (!isTakenBack && !plan.Spec.Images.Any(image => image.Fits(boundary)))
            throw at.Error($"no image has a version from {version} to {boundary.MaxText()}, so execution halts "
                + "permanently at this height; write a higher 'max-version', or add such an image");
    }

    /// <summary>The advice to remove an activation. Releases cannot stay without one.</summary>
    private static string AdviseRemoval(PlannedUpgrade plan) =>
        plan.Written.Releases.Count > 0 && plan.Governance.Count(act => act.NewSoftwareFrom is not null) == 1
            ? "remove this action and 'releases'"
            : "remove this action";

    /// <summary>Whether a later action replaces or deletes the boundary, which then needs no matching image.</summary>
    private static bool IsTakenBack(PlannedUpgrade plan, int actIndex, Height height) =>
        plan.Governance.Skip(actIndex + 1).Any(later => ActivationRules.Replaces(later.Call, height));

    private static void RejectStopAfterRun(PlannedUpgrade plan, ulong boundary)
    {
        // `also-stop` lets other roles stop some blocks after the boundary.
        if (plan.Spec.Strategy is not HeightCoordinatedUpgrade { Others: { } otherStops }) return;
        if (otherStops.Farthest == 0) return;
        SourcePosition at = plan.Written.WrittenStrategy.Find(StrategyFormat.AlsoStop)!.At;
        plan.PlannedLength.Validate(at, "stop height", boundary + otherStops.Farthest);
    }

    /// <summary>
    /// Rejects a version boundary whose height does not exceed the freeze period, as the contract would. If the upgrade
    /// has a <c>specified</c> key, the contract's rejection is simulated instead.
    /// </summary>
    private static void RejectFrozen(PlannedUpgrade plan, SourcePosition at, ulong height, ulong freezePeriod)
    {
        if (height > freezePeriod || plan.Written.Specified.Count > 0) return;
        string longer = freezePeriod < plan.PlannedLength.LastView.Value ? "" : " and a longer 'duration'";
        throw at.Error("the contract rejects a boundary within its freeze period of "
            + FormattableString.Invariant($"{freezePeriod} blocks; write a greater height{longer}, ")
            + "add an earlier 'freeze-period' action, or add 'specified' to simulate the rejection");
    }

    private static void RejectDescendingVersions(PlannedUpgrade plan, SourcePosition at,
        SortedList<ulong, SemanticVersion> versionsByHeight)
    {
        for (int i = 1; i < versionsByHeight.Count; i++)
        {
            if (versionsByHeight.Values[i].CompareTo(versionsByHeight.Values[i - 1]) >= 0
                || plan.Written.Specified.Count > 0) continue;
            throw at.Error(FormattableString
                .Invariant($"version {versionsByHeight.Values[i]} at height {versionsByHeight.Keys[i]} is ")
                + FormattableString.Invariant(
                    $"older than {versionsByHeight.Values[i - 1]} at height {versionsByHeight.Keys[i - 1]}, ")
                + "so the beacon is invalid and fails every block's system transaction, which also advances the "
                + "epoch; write ascending versions, or add 'specified' to simulate this");
        }
    }

    /// <summary>Validates the protocol state and execution versions that governance requests.</summary>
    /// <remarks>No image needs to support them: how a network fails to follow an upgrade is a valid question.</remarks>
    public static void Versions(PlannedUpgrade plan)
    {
        if (plan.Scenario.Protocol is not { } protocol) return;
        (ulong newestProtocol, ulong newestExecution) = (protocol.Spec.Version, 0);
        foreach (WrittenGovernance act in plan.Governance)
        {
            if (act.Call is not ContractCall.Emit { Event: ServiceEvent.Activation upgrade }) continue;
            SourcePosition at = act.Written.At;
            bool isOfExecution = upgrade is ServiceEvent.ExecutionVersionUpgrade;
            if (isOfExecution && plan.Spec.Strategy.Awaits != AwaitedEvent.ExecutionVersion)
                throw at.Error($"under '{plan.Written.WrittenStrategy.Name}' there is no separate execution version; "
                    + AdviseRemoval(plan) + OtherStrategy.SuggestIfValid(plan, "component-versions"));
            plan.PlannedLength.Validate(at, "activation view", upgrade.ActiveView.Value);
            if (plan.Written.Specified.Count == 0)
            {
                RejectTooSoon(at, upgrade.ActiveView.Value, protocol.Spec.SafetyThreshold);
                if (isOfExecution) RejectSkippedVersion(at, upgrade.NewVersion, initialVersion: 0, newestExecution);
                else RejectSkippedVersion(at, upgrade.NewVersion, protocol.Spec.Version, newestProtocol);
            }

            if (isOfExecution) newestExecution = ulong.Max(newestExecution, upgrade.NewVersion);
            else newestProtocol = ulong.Max(newestProtocol, upgrade.NewVersion);
        }
    }

    private static void RejectTooSoon(SourcePosition at, ulong view, ulong threshold)
    {
        if (view > threshold) return;
        throw at.Error(
            FormattableString.Invariant($"nodes reject an activation view within the safety-threshold of {threshold}; ")
            + "write a greater view, or add 'specified' to simulate the rejection");
    }

    private static void RejectSkippedVersion(SourcePosition at, ulong version, ulong initialVersion, ulong newest)
    {
        if (version > initialVersion && version <= newest + 1) return;
        string allowed = newest == initialVersion
            ? FormattableString.Invariant($"{initialVersion + 1}")
            : FormattableString.Invariant($"{initialVersion + 1} to {newest + 1}");
        throw at
            .Error(FormattableString.Invariant($"the chain starts at version {initialVersion}, and nodes accept only ")
            + $"the next version; allowed here: {allowed}, or add 'specified' to simulate the rejection");
    }

    /// <summary>Warns if the consensus nodes stopping at a boundary leave no quorum.</summary>
    /// <remarks>Nodes that a rollout reaches earlier are assumed not to stop, whichever image they get.</remarks>
    public static IEnumerable<Note> WarnOfConsensusStops(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { } upgrade) yield break;
        SimDuration swapDelay = OperatorRules.MedianOf(upgrade.Operators.SwapDelay);
        int consensusNodes = run.Spec.Nodes.Count(node => node.Role == Role.Consensus);
        int toleratedOffline = consensusNodes - (int)Quorum.ToCertify((ulong)consensusNodes);
        foreach (IGrouping<Height, (Height At, int Node, SimTime When)> boundary in PlannedConsensusStops(run)
            .GroupBy(stop => stop.At))
        {
            int mostOffline = boundary.Max(stop => boundary.Count(other =>
                other.When <= stop.When && stop.When < other.When + swapDelay));
            if (mostOffline <= toleratedOffline) continue;
            yield return new Note("consensus stops", FormattableString.Invariant($"after height {boundary.Key.Value}, ")
                + FormattableString
                    .Invariant($"{mostOffline} of {consensusNodes} consensus nodes are offline at once if ")
                + $"a swap takes the median {GoDuration.Format(swapDelay)}; a QC needs more than two thirds, so "
                + "finalization stalls until enough are back"
                + AdviseStaggering(consensusNodes, toleratedOffline, swapDelay, run.Set));
        }
    }

    /// <summary>When each outdated consensus node stops for each boundary, at the target view time. Nodes that an
    /// earlier rollout reaches are left out.</summary>
    public static IEnumerable<(Height At, int Node, SimTime When)> PlannedConsensusStops(PlannedRun run)
    {
        if (run.Spec.Upgrade
            is not { Strategy: HeightCoordinatedUpgrade { Others.Consensus: { } stopOffsets } } upgrade)
            yield break;
        Rank[] ranks = Rank.Among(run.Spec.Nodes);
        foreach (GovernanceAct act in run.Spec.Protocol!.Governance)
        {
            if (act.Call is not ContractCall.SetBoundary { Boundary: var boundary }) continue;
            for (int node = 0; node < ranks.Length; node++)
            {
                if (run.Spec.Nodes[node].Role != Role.Consensus || !StartsBelowVersion(node, upgrade, boundary))
                    continue;
                SimTime when = PlannedLength.TimeOf(boundary.Height.Value + stopOffsets.OffsetOf(ranks[node]), run.Set);
                if (!upgrade.Rollouts.Any(rollout => rollout.From < when && rollout.Nodes.Contains(node)))
                    yield return (boundary.Height, node, when);
            }
        }
    }

    private static bool StartsBelowVersion(int node, UpgradeSpec upgrade, VersionBoundary boundary) =>
        upgrade.Images[upgrade.Initial[node]].Version?.CompareTo(SemanticVersion.Parse(boundary.Version)) < 0;

    /// <summary>
    /// Suggests a block range over which to stagger the consensus nodes' stops. The range allows twice the median time
    /// to replace a node's image, since half the replacements take longer than the median.
    /// </summary>
    private static string AdviseStaggering(int consensusNodes, int toleratedOffline, SimDuration swapDelay,
        ParameterSet set)
    {
        if (toleratedOffline == 0) return "";
        // At most toleratedOffline nodes may stop within one swap, so consecutive stops must be blocksPerSwap /
        // toleratedOffline apart.
        ulong blocksPerSwap = 2 * (PlannedLength.ViewAt(SimTime.Zero + swapDelay, set) + 1);
        ulong gapsBetweenStops = (ulong)(consensusNodes - 1);
        ulong blocks = blocksPerSwap * gapsBetweenStops / (ulong)toleratedOffline;
        return FormattableString.Invariant($"; stagger their stops, as in 'consensus: 0..{blocks}'");
    }
}
