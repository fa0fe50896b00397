namespace FlowSim.Upgrades;

/// <summary>Decides from an execution node's log and database whether it is rolled back.</summary>
/// <remarks>The runbook and scripted recoveries differ in which images they distrust: the runbook those that it has
/// given up, and a script all but the one that the node continues with.</remarks>
internal sealed class RollBackDiagnosis(OperatorContext context, NodeLogs logs)
{
    /// <summary>Whether a node has failed, contradicts a seal, or executed unsealed blocks with a version that the
    /// upgrade does not allow for them.</summary>
    public bool IsNeeded(int node) => context.DatabaseOf(node) is { } database
        && (logs[node].HasFailed || logs[node].WithWrongVersion > context.Chain.Sealed || database.ContradictsSeal);

    /// <summary>Whether a node needs a rollback anyway, or has unsealed results of an image that was given up.
    /// </summary>
    public bool IsNeededWithout(int node, Predicate<int> isGivenUp) => context.DatabaseOf(node) is not null
        && (IsNeeded(node) || logs[node].LastWith(isGivenUp) > context.Chain.Sealed);

    /// <summary>Whether a node needs a rollback anyway, or has unsealed results that may not be an image's own.
    /// </summary>
    public bool IsNeededFor(int node, int image)
    {
        if (context.DatabaseOf(node) is not { } database) return false;
        if (IsNeeded(node)) return true;

        // Only the seals that the node knows count. If it lags, it may yet contradict the others, and a script, unlike
        // the runbook, does not come back to it.
        Height confirmed = database.LastMatching;
        if (IsTooNew(image, confirmed.Next)) return false;
        return logs[node].LastWith(other => other != image) > confirmed || logs[node].Restored > confirmed;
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
