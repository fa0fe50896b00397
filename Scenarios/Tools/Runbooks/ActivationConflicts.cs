using FlowSim.ProtocolState;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A conflict between a plan and what the real chain requires or has scheduled.</summary>
/// <param name="Reason">What would happen, and what to do, in sentences.</param>
/// <param name="IsBlocking">Whether the plan is certain to fail, so that nobody should follow it.</param>
internal sealed record ActivationConflict(string Reason, bool IsBlocking = false)
{
    public string Text => $"{(IsBlocking ? "Do not begin" : "Conflict")}: {Reason}";
}

/// <summary>Checks an upgrade plan against a snapshot of the real chain, by the simulator's rules.</summary>
/// <remarks>A version beacon lists version boundaries: heights at which execution nodes with an older build stop. The
/// checks are whether a boundary stops the new or the current builds, whether governance can set the plan's own
/// boundary, and whether a protocol version is about to activate.</remarks>
internal sealed class ActivationConflicts
{
    private const string SealingHalts = "and sealing halts unless two others remain";

    private readonly Occasion occasion;
    private readonly bool isSpork;
    private readonly FleetSchedule plan;
    private readonly SnapshotVersions snapshot;

    /// <summary>The boundary of an HCU; null under other strategies, and if the snapshot has no height.</summary>
    private readonly PlannedBoundary? plannedBoundary;

    /// <summary>The latest beacon once governance has done its part of the plan.</summary>
    private readonly ServiceEvent.VersionBeacon beacon;

    private ActivationConflicts(Occasion occasion, SnapshotVersions snapshot, FleetSchedule plan, bool isSpork)
    {
        (this.occasion, this.snapshot, this.plan, this.isSpork) = (occasion, snapshot, plan, isSpork);
        if (plan.Boundary is { } version && snapshot.Height is { } snapshotHeight)
            plannedBoundary = new PlannedBoundary(occasion, snapshot, version, new Height(snapshotHeight));
        beacon = plannedBoundary?.Beacon ?? new ServiceEvent.VersionBeacon(snapshot.Boundaries, 0);
    }

    private IEnumerable<NodeSpec> Executors => plan.Inventory.NodesOf(Role.Execution);

    /// <summary>All conflicts, those that block the plan first; none without a snapshot.</summary>
    public static IReadOnlyList<ActivationConflict> FindAll(Occasion occasion, FleetSchedule plan, bool isSpork) =>
        occasion.Snapshot is { } snapshot
            ? [.. new ActivationConflicts(occasion, snapshot, plan, isSpork).FindConflicts()
                .OrderByDescending(conflict => conflict.IsBlocking)]
            : [];

    /// <summary>The conflicts of a plan that the user wrote as a scenario.</summary>
    public static IReadOnlyList<ActivationConflict> FindAll(Occasion occasion, TestedPlan plan)
    {
        IReadOnlyList<NodeSpec> nodes = plan.Run.Spec.Nodes;
        Inventory inventory = new("", nodes,
            [.. nodes.Select((_, index) => plan.Upgrade.InitialImageOf(index).Version!)], plan.Release.Version!);
        FleetSchedule schedule = new(inventory, plan.Old.Version!, [])
        {
            Boundary = plan.Boundary?.Call is ContractCall.SetBoundary set
                ? SemanticVersion.Parse(set.Boundary.Version) : null,
        };
        return FindAll(occasion, schedule, isSpork: plan.Upgrade.Strategy.Spork is not null);
    }

    private IEnumerable<ActivationConflict> FindConflicts()
    {
        SemanticVersion[] installedBuilds = [.. Executors.Except(plan.KeptNewer.Select(kept => kept.Node))
            .Select(node => BuildOf(node, plan.Inventory.Target))];
        SemanticVersion[] revertedBuilds = [.. plan.NodesIn(StepKind.Revert).Intersect(Executors)
            .Select(node => BuildOf(node, plan.PreviousVersion))];
        SemanticVersion[] currentBuilds = [.. Executors.Except(plan.NodesIn(StepKind.Revert))
            .Select(node => BuildOf(node, plan.Inventory.CurrentVersionOf(node))), .. revertedBuilds];

        // Nodes that revert are meant to stop at a boundary that lies ahead, so only a passed one counts for them.
        IEnumerable<SemanticVersion> revertedAndStopped =
            revertedBuilds.Where(build => FindStop(build) is { BlocksAhead: null });
        SemanticVersion oldestInstalled = installedBuilds.Concat(revertedAndStopped).Min() ?? plan.Inventory.Target;
        Stop? plannedStop = FindStop(oldestInstalled);
        IEnumerable<Stop> currentStops = currentBuilds.Order().Select(FindStop).OfType<Stop>()
            .DistinctBy(stop => stop.Height)
            .Where(stop => stop.Height != plannedStop?.Height);
        ActivationConflict?[] found =
        [
            plannedStop is null ? null : CheckInstalledBuild(plannedStop, isOnExecutors: installedBuilds.Length > 0),
            plannedBoundary is null ? null : CheckPlannedBoundary(plannedBoundary),
            .. currentStops.Select(CheckCurrentBuild),
            snapshot.Pending is { } upgrade ? CheckPendingVersion(upgrade) : null,
        ];
        return found.OfType<ActivationConflict>();
    }

    private ActivationConflict CheckInstalledBuild(Stop stop, bool isOnExecutors)
    {
        string fact = stop.Description;
        if (isSpork)
            return new($"{fact} Execution nodes stop if the new network announces it again.");
        if (!isOnExecutors) return new($"{fact} Install it on no execution node.");
        if (stop.BlocksAhead is not { } blocks)
            return new($"{fact} Execution nodes on that build stop at once, {SealingHalts}. Write a runbook that "
                + $"installs only builds of at least {stop.Required}.", IsBlocking: true);
        return new(
            $"{fact} Execution nodes on that build stop there, {DescribeTimeOf(blocks)}, {SealingHalts}. Begin only if "
            + "that height is still ahead, and another upgrade or governance will resolve this in time.");
    }

    private ActivationConflict? CheckPlannedBoundary(PlannedBoundary boundary)
    {
        string height = boundary.IsEstimated
            ? Invariant($"about height {boundary.Height.Value}, which follows from --at,")
            : Invariant($"height {boundary.Height.Value},");
        string subject = $"The plan sets the version boundary {plan.Boundary} at {height}";
        if (boundary.Rejection is { } rejection)
            return new(Invariant($"{subject} but the snapshot is at height {snapshot.Height}. The contract rejects ")
                + $"that boundary, as {rejection.Reason}. Choose a later height.",
                IsBlocking: boundary is { IsEstimated: false, ExistingVersion: null });
        if (boundary.IsBeaconInvalid)
            return new($"{subject} but versions must not fall from one boundary to the next, and the snapshot has "
                + $"{snapshot.BoundaryList}. The beacon would be invalid: no node would learn of the plan's boundary, "
                + "and every block's system transaction would fail, which also prepares the next epoch. Have "
                + "governance delete or change the other boundary first.", IsBlocking: !boundary.IsEstimated);
        if (boundary.ExistingVersion?.WithoutBuild().CompareTo(plan.Inventory.Target) > 0)
            return new($"{subject} and so replaces the boundary of a newer release, {boundary.ExistingVersion}. Choose "
                + "another height, unless that upgrade is cancelled.");
        return null;
    }

    private ActivationConflict? CheckCurrentBuild(Stop stop)
    {
        if (stop.Height >= plannedBoundary?.Height) return null;
        string fact = $"The current build {stop.Description}";
        if (stop.BlocksAhead is not { } blocks)
            return new($"{fact} The snapshot has passed that height, so execution nodes on that build have stopped. "
                + "Check the versions in the node list.");

        // No old build runs after a spork.
        if (isSpork && SecondsOf(blocks) > snapshot.SecondsUntil(occasion.At)) return null;
        string outcome = $"{fact} Execution nodes on that build stop there, {DescribeTimeOf(blocks)}, {SealingHalts}.";
        if (plannedBoundary is not null)
            return new(Invariant($"{outcome} That is {(plannedBoundary.IsEstimated ? "about " : "")}")
                + Invariant(
                    $"{plannedBoundary.Height.Value - stop.Height.Value:N0} blocks before the plan's height. Plan the ")
                + "upgrade for that boundary's height and time, or have governance delete it.");
        return new(isSpork
            ? $"{outcome} Have governance delete that boundary, or spork earlier."
            : $"{outcome} If the boundary marks a change of execution results, nodes that are upgraded before it "
                + "diverge. Use --strategy hcu for that height, or have governance delete the boundary.");
    }

    private ActivationConflict CheckPendingVersion(VersionUpgrade upgrade)
    {
        ulong views = upgrade.ActivationView.Value - snapshot.View;
        string fact = Invariant($"Protocol version {upgrade.Version} is already set to activate at view ")
            + Invariant($"{upgrade.ActivationView.Value}, {DescribeTimeOf(views)}.");
        if (isSpork && SecondsOf(views) > snapshot.SecondsUntil(occasion.At))
            return new($"{fact} A spork's root has no pending version, so that activation will not take place. Begin "
                + "only if the root has that version, or governance will set it again.");
        return new($"{fact} Nodes whose build does not support it exit there, whatever this runbook's checks say, "
            + "which can halt finalization. Begin only if the builds that nodes run by then support that version, or "
            + "governance has postponed the view.");
    }

    private SemanticVersion BuildOf(NodeSpec node, SemanticVersion version) =>
        NodeImage.ReportedVersion(version, plan.Inventory.BuildSuffixOf(node));

    /// <summary>Where an execution node with a build stops; null if it does not.</summary>
    private Stop? FindStop(SemanticVersion build)
    {
        if (new StopControl(build).StopHeightIn(beacon) is not { } height) return null;
        string required = beacon.Boundaries.First(boundary => boundary.Height == height).Version;
        return new Stop(build, height, SemanticVersion.Parse(required)!,
            height.Value > snapshot.Height ? height.Value - snapshot.Height : null);
    }

    private double SecondsOf(ulong views) => occasion.ChainLengths.SecondsOf(views);

    /// <summary>When the chain will be a number of views or blocks past the snapshot, as in "about 2 h after the
    /// snapshot (30 min before the upgrade's time)".</summary>
    private string DescribeTimeOf(ulong views)
    {
        string after = $"about {Words.Time(SecondsOf(views))} after the snapshot";
        return SecondsOf(views) - snapshot.SecondsUntil(occasion.At) is { } secondsAfterUpgrade
            ? $"{after} ({Words.Time(Math.Abs(secondsAfterUpgrade))} "
                + $"{(secondsAfterUpgrade < 0 ? "before" : "after")} the upgrade's time)"
            : after;
    }

    /// <summary>The boundary at which a build stops.</summary>
    /// <param name="BlocksAhead">Its distance from the snapshot; null if the snapshot has passed it.</param>
    private sealed record Stop(SemanticVersion Build, Height Height, SemanticVersion Required, ulong? BlocksAhead)
    {
        public string Description =>
            Invariant($"{Build} is below the version boundary {Required} of height {Height.Value}.")
            + (Build.WithoutBuild().CompareTo(Required) >= 0 ? " flow-go reads a build suffix as a pre-release." : "");
    }
}
