namespace FlowSim.Upgrades;

/// <summary>Decides from an execution node's log and database whether it needs a rollback: the removal of its results
/// above the last one that matches a seal.</summary>
/// <remarks>The runbook distrusts the results of the images that operators have abandoned
/// (<see cref="IsNeededToAbandon"/>). A scripted recovery distrusts the results of all images but the one that the node
/// continues with (<see cref="IsNeededToContinueWith"/>).</remarks>
internal sealed class RollBackDiagnosis(OperatorContext context, NodeLogs logs)
{
    /// <summary>Whether a node has failed, contradicts a seal, or executed unsealed blocks with a version that the
    /// upgrade does not allow for them.</summary>
    public bool IsNeeded(int node) => context.DatabaseOf(node) is { } database
        && (logs[node].HasFailed || logs[node].LastWithWrongVersion > context.Chain.Sealed || database.ContradictsSeal);

    /// <summary>Whether a node needs a rollback anyway, or executed unsealed blocks with an abandoned image.</summary>
    public bool IsNeededToAbandon(int node, Predicate<int> isAbandonedImage) => context.DatabaseOf(node) is not null
        && (IsNeeded(node) || logs[node].LastExecutedWith(isAbandonedImage) > context.Chain.Sealed);

    /// <summary>Whether a node needs a rollback anyway, or has unconfirmed results that another image than the given
    /// one may have computed.</summary>
    public bool IsNeededToContinueWith(int node, int image)
    {
        if (context.DatabaseOf(node) is not { } database) return false;
        if (IsNeeded(node)) return true;

        // Only the seals that the node knows confirm its results. A lagging node may yet contradict later seals, and a
        // script, unlike the runbook, does not check it again.
        Height lastMatching = database.LastMatching;
        if (IsTooNew(image, lastMatching.Next)) return false;
        return logs[node].LastExecutedWith(other => other != image) > lastMatching
            || logs[node].RestoredHeight > lastMatching;
    }

    /// <summary>Whether an HCU announces an image only for later blocks, so that re-executing a height with it would
    /// apply the new rules early.</summary>
    private bool IsTooNew(int image, Height height)
    {
        UpgradeSpec spec = context.Spec;
        if (spec.Strategy is not HeightCoordinatedUpgrade) return false;
        return spec.Strategy.Changes(spec.Images, context.Governance).OfType<SpecifiedChange.FromHeight>()
            .Where(change => change.Image > 0 && height < change.Height)
            .Any(change => spec.Images[image].Version?.CompareTo(spec.Images[change.Image].Version) >= 0);
    }
}
