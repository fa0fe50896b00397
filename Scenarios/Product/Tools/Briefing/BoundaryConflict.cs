using static System.FormattableString;

namespace FlowSim.Scenarios.Briefing;

/// <summary>A build that the plan installs, although it is below one of the snapshot's version boundaries.</summary>
/// <remarks>An execution node stops at the first boundary above its version, even a past one (flow-go's
/// stop_control.go).</remarks>
/// <param name="Blocks">Whether execution nodes would stop at once, so that nobody should follow the plan.</param>
internal sealed record BoundaryConflict(string Text, bool Blocks)
{
    /// <summary>The earliest conflict; null if there is none, or no snapshot.</summary>
    public static BoundaryConflict? Of(BriefOrder order)
    {
        if (order.Versions is not { } versions) return null;
        (FleetSchedule plan, Inventory inventory) = (order.Plan, order.Inventory);
        SemanticVersion[] upgraded =
            Builds(inventory.Nodes.Except(plan.KeptNewer.Select(one => one.Node)), inventory.To);
        SemanticVersion[] reverted = Builds(plan.Nodes(StepKind.Revert), plan.Previous);
        foreach ((ulong height, SemanticVersion least) in versions.Boundaries)
        {
            bool hasPassed = versions.Height is not { } newest || height <= newest;
            // Nodes that revert are meant to stop at a boundary that lies ahead.
            SemanticVersion? executing = upgraded.Concat(hasPassed ? reverted : []).Min();
            SemanticVersion lowest = executing ?? inventory.To;
            if (lowest.CompareTo(least) >= 0) continue;
            if (inventory.To.CompareTo(least) < 0) lowest = inventory.To;
            string fact = Invariant($"{lowest} is below the version boundary {least} of height {height}.");
            if (lowest.WithoutBuild().CompareTo(least) >= 0) fact += " flow-go reads a build suffix as a pre-release.";
            if (order.Playbook is BySpork)
                return new($"Conflict: {fact} Execution nodes stop if the new network announces it again.", false);
            if (executing is null) return new($"Conflict: {fact} Install it on no execution node.", false);
            return hasPassed ? InForce(fact, least) : Ahead(fact, height - versions.Height!.Value, order);
        }

        return null;

        SemanticVersion[] Builds(IEnumerable<NodeSpec> nodes, SemanticVersion version) =>
        [
            .. nodes.Where(node => node.Role == Role.Execution)
                .Select(node => NodeImage.Reported(version, inventory.FlavourOf(node))),
        ];
    }

    private static BoundaryConflict InForce(string fact, SemanticVersion least) => new(
        $"Do not begin: {fact} Execution nodes on that build stop at once, and sealing halts unless two others "
            + $"remain. Write a runbook that installs only builds of at least {least}.", true);

    private static BoundaryConflict Ahead(string fact, ulong blocks, BriefOrder order) => new(
        $"Conflict: {fact} Execution nodes on that build stop there, about "
            + $"{Planning.Words.Time((order.Epoch?.Lengths ?? order.Lengths).SecondsOf(blocks))} after the snapshot, "
            + "and sealing halts unless two others remain. Begin only if that height is still ahead, and another "
            + "upgrade or governance will resolve this in time.", false);
}
