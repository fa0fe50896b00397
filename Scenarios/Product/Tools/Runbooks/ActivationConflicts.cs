using FlowSim.ProtocolState;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>A conflict between a plan and what the real chain requires or has scheduled.</summary>
/// <param name="Reason">What would happen, and what to do, in sentences.</param>
/// <param name="Blocks">Whether the plan is certain to fail, so that nobody should follow it.</param>
internal sealed record ActivationConflict(string Reason, bool Blocks = false)
{
    public string Text => $"{(Blocks ? "Do not begin" : "Conflict")}: {Reason}";
}

/// <summary>Checks an upgrade plan against a snapshot of the real chain, by the simulator's rules.</summary>
/// <remarks>A version beacon lists version boundaries: heights at which execution nodes with an older build stop. The
/// checks are whether a boundary stops the new or the current builds, whether governance can set the plan's own
/// boundary, and whether a protocol version is about to activate.</remarks>
internal sealed class ActivationConflicts
{
    private const string SealingHalts = "and sealing halts unless two others remain";

    private readonly RunbookRequest request;
    private readonly FleetSchedule plan;
    private readonly SnapshotVersions snapshot;

    /// <summary>The boundary of an HCU; null under other strategies, and if the snapshot has no height.</summary>
    private readonly PlannedBoundary? planned;

    /// <summary>The latest beacon once governance has done its part of the plan.</summary>
    private readonly ServiceEvent.VersionBeacon beacon;

    private ActivationConflicts(RunbookRequest request, SnapshotVersions snapshot)
    {
        (this.request, plan, this.snapshot) = (request, request.Plan, snapshot);
        if (plan.Boundary is { } version && snapshot.Height is { } head)
            planned = new PlannedBoundary(request, snapshot, version, new Height(head));
        beacon = planned?.Beacon ?? new ServiceEvent.VersionBeacon(snapshot.Boundaries, 0);
    }

    private IEnumerable<NodeSpec> Executors => request.Inventory.NodesOf(Role.Execution);

    /// <summary>All conflicts, those that block the plan first; none without a snapshot.</summary>
    public static IReadOnlyList<ActivationConflict> FindAll(RunbookRequest request) => request.Versions is { } snapshot
        ? [.. new ActivationConflicts(request, snapshot).FindConflicts()
            .OrderByDescending(conflict => conflict.Blocks)]
        : [];

    private IEnumerable<ActivationConflict> FindConflicts()
    {
        SemanticVersion[] installed = [.. Executors.Except(plan.KeptNewer.Select(kept => kept.Node))
            .Select(node => BuildOf(node, request.Inventory.To))];
        SemanticVersion[] reverted = [.. plan.Nodes(StepKind.Revert).Intersect(Executors)
            .Select(node => BuildOf(node, plan.Previous))];
        SemanticVersion[] current = [.. Executors.Except(plan.Nodes(StepKind.Revert))
            .Select(node => BuildOf(node, request.Inventory.Current(node))), .. reverted];

        // Nodes that revert are meant to stop at a boundary that lies ahead, so only a passed one counts for them.
        IEnumerable<SemanticVersion> revertedAndStopped =
            reverted.Where(build => FindStop(build) is { BlocksAhead: null });
        SemanticVersion oldestInstalled = installed.Concat(revertedAndStopped).Min() ?? request.Inventory.To;
        Stop? plannedStop = FindStop(oldestInstalled);
        IEnumerable<Stop> currentStops = current.Order().Select(FindStop).OfType<Stop>().DistinctBy(stop => stop.Height)
            .Where(stop => stop.Height != plannedStop?.Height);
        ActivationConflict?[] found =
        [
            plannedStop is null ? null : CheckInstalledBuild(plannedStop, isOnExecutors: installed.Length > 0),
            planned is null ? null : CheckPlannedBoundary(planned),
            .. currentStops.Select(CheckCurrentBuild),
            snapshot.Pending is { } upgrade ? CheckPendingVersion(upgrade) : null,
        ];
        return found.OfType<ActivationConflict>();
    }

    private ActivationConflict CheckInstalledBuild(Stop stop, bool isOnExecutors)
    {
        string fact = stop.Fact;
        if (request.Strategy is BySpork)
            return new($"{fact} Execution nodes stop if the new network announces it again.");
        if (!isOnExecutors) return new($"{fact} Install it on no execution node.");
        if (stop.BlocksAhead is not { } blocks)
            return new($"{fact} Execution nodes on that build stop at once, {SealingHalts}. Write a runbook that "
                + $"installs only builds of at least {stop.Required}.", Blocks: true);
        return new($"{fact} Execution nodes on that build stop there, {When(blocks)}, {SealingHalts}. Begin only if "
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
                Blocks: boundary is { IsEstimated: false, Existing: null });
        if (boundary.IsBeaconInvalid)
            return new($"{subject} but versions must not fall from one boundary to the next, and the snapshot has "
                + $"{snapshot.BoundaryList}. The beacon would be invalid: no node would learn of the plan's boundary, "
                + "and every block's system transaction would fail, which also prepares the next epoch. Have "
                + "governance delete or change the other boundary first.", Blocks: !boundary.IsEstimated);
        if (boundary.Existing?.WithoutBuild().CompareTo(request.Inventory.To) > 0)
            return new($"{subject} and so replaces the boundary of a newer release, {boundary.Existing}. Choose "
                + "another height, unless that upgrade is cancelled.");
        return null;
    }

    private ActivationConflict? CheckCurrentBuild(Stop stop)
    {
        if (stop.Height >= planned?.Height) return null;
        string fact = $"The current build {stop.Fact}";
        if (stop.BlocksAhead is not { } blocks)
            return new($"{fact} The snapshot has passed that height, so execution nodes on that build have stopped. "
                + "Check the versions in the node list.");

        // No old build runs after a spork.
        if (request.Strategy is BySpork && SecondsOf(blocks) > snapshot.SecondsUntil(request.At)) return null;
        string outcome = $"{fact} Execution nodes on that build stop there, {When(blocks)}, {SealingHalts}.";
        if (planned is not null)
            return new(Invariant($"{outcome} That is {(planned.IsEstimated ? "about " : "")}")
                + Invariant($"{planned.Height.Value - stop.Height.Value:N0} blocks before the plan's height. Plan the ")
                + "upgrade for that boundary's height and time, or have governance delete it.");
        return new(request.Strategy is BySpork
            ? $"{outcome} Have governance delete that boundary, or spork earlier."
            : $"{outcome} If the boundary marks a change of execution results, nodes that are upgraded before it "
                + "diverge. Use --strategy hcu for that height, or have governance delete the boundary.");
    }

    private ActivationConflict CheckPendingVersion(VersionUpgrade upgrade)
    {
        ulong views = upgrade.ActivationView.Value - snapshot.View;
        string fact = Invariant($"Protocol version {upgrade.Version} is already set to activate at view ")
            + Invariant($"{upgrade.ActivationView.Value}, {When(views)}.");
        if (request.Strategy is BySpork && SecondsOf(views) > snapshot.SecondsUntil(request.At))
            return new($"{fact} A spork's root has no pending version, so that activation will not take place. Begin "
                + "only if the root has that version, or governance will set it again.");
        return new($"{fact} Nodes whose build does not support it exit there, whatever this runbook's checks say, "
            + "which can halt finalization. Begin only if the builds that nodes run by then support that version, or "
            + "governance has postponed the view.");
    }

    private SemanticVersion BuildOf(NodeSpec node, SemanticVersion version) =>
        NodeImage.Reported(version, request.Inventory.FlavourOf(node));

    /// <summary>Where an execution node with a build stops; null if it does not.</summary>
    private Stop? FindStop(SemanticVersion build)
    {
        if (new StopControl(build).StopHeightIn(beacon) is not { } height) return null;
        string required = beacon.Boundaries.First(boundary => boundary.Height == height).Version;
        return new Stop(build, height, SemanticVersion.Parse(required)!,
            height.Value > snapshot.Height ? height.Value - snapshot.Height : null);
    }

    private double SecondsOf(ulong views) => request.ChainLengths.SecondsOf(views);

    /// <summary>When the chain will be a number of views or blocks past the snapshot, as in "about 2 h after the
    /// snapshot (30 min before the upgrade's time)".</summary>
    private string When(ulong views)
    {
        string after = $"about {Words.Time(SecondsOf(views))} after the snapshot";
        return SecondsOf(views) - snapshot.SecondsUntil(request.At) is { } late
            ? $"{after} ({Words.Time(Math.Abs(late))} {(late < 0 ? "before" : "after")} the upgrade's time)"
            : after;
    }

    /// <summary>The boundary at which a build stops.</summary>
    /// <param name="BlocksAhead">Its distance from the snapshot; null if the snapshot has passed it.</param>
    private sealed record Stop(SemanticVersion Build, Height Height, SemanticVersion Required, ulong? BlocksAhead)
    {
        public string Fact => Invariant($"{Build} is below the version boundary {Required} of height {Height.Value}.")
            + (Build.WithoutBuild().CompareTo(Required) >= 0 ? " flow-go reads a build suffix as a pre-release." : "");
    }
}
