using FlowSim.ProtocolState;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.EpochRecovery;

/// <summary>
/// The conditions under which FlowEpoch.cdc accepts a recovery transaction, and nodes accept its EpochRecover event.
/// </summary>
internal static class RecoveryRules
{
    private static readonly Role[] NeededRoles = [Role.Consensus, Role.Collection, Role.Execution, Role.Verification];

    /// <summary>The first rule that the recovery epoch's views and times break, in words; null if none.</summary>
    public static string? FirstViolation(FallbackState fallback, RecoveryEpoch epoch)
    {
        ulong dkgViews = fallback.Lengths.DkgViews;
        if (epoch.StakingViews == 0) return "the contract requires stakingEndView to be at least startView";
        if (epoch.StakingViews + dkgViews >= epoch.Views)
            return "the contract's isValidPhaseConfiguration requires the epoch to be longer than its staking phase "
                + FormattableString.Invariant($"plus three DKG phases ({dkgViews} views)");
        if (epoch.FirstView != fallback.FinalView + 1)
            return FormattableString.Invariant($"nodes require startView to be {fallback.FinalView + 1}");
        if (epoch.StakingViews + dkgViews + fallback.Lengths.SafetyThreshold >= epoch.Views)
            return "the DKG would end after the commit deadline, so the network would enter fallback again";
        return epoch.Seconds > 0 && epoch.TargetEnd == fallback.TargetEnd + epoch.Seconds
            ? null
            : "targetEndTime must be the current epoch's target end time plus a positive targetDuration";
    }

    /// <summary>Validates the recovery epoch.</summary>
    /// <exception cref="ScenarioException">The views or times break a rule.</exception>
    public static void Enforce(FallbackState fallback, RecoveryEpoch epoch)
    {
        if (FirstViolation(fallback, epoch) is { } rule)
            throw new ScenarioException($"the recovery arguments are invalid: {rule}; change --duration or "
                + "--after-staking");
    }

    /// <summary>
    /// The reasons why nodes would reject the epoch members that flow-go's recovery tool carries over by default.
    /// </summary>
    /// <remarks>The tool can include and exclude nodes, so this does not invalidate the other arguments.</remarks>
    public static IReadOnlyList<string> MemberProblems(ProtocolSnapshot snapshot)
    {
        if (snapshot.Members.Count == 0) return [];
        List<string> problems = [.. NeededRoles.Where(role => snapshot.CountActive(role) == 0)
            .Select(role => $"no {NodesFormat.NameOf(role)} node is left")];
        if (snapshot.CountActive(Role.Execution) == 1)
            problems.Add("one execution node is left, and a seal needs receipts from two");
        int collectors = snapshot.CountActive(Role.Collection);
        // The lack of any collection node is already listed above.
        if (collectors > 0 && snapshot.Clusters is { } clusters && collectors < clusters)
            problems.Add(FormattableString.Invariant($"{clusters} clusters cannot be formed from {collectors} nodes"));
        HashSet<string> beaconKeyHolders = new(snapshot.BeaconHolders);
        int activeHolders = snapshot.Members.Count(
            member => member is { Role: Role.Consensus, IsActive: true } && beaconKeyHolders.Contains(member.Id));
        int requiredHolders = EpochValidity.RandomBeaconSafetyThreshold(beaconKeyHolders.Count);
        if (activeHolders < requiredHolders)
            problems.Add(FormattableString.Invariant(
                $"{activeHolders} of the {beaconKeyHolders.Count} holders of a random beacon key are left, ")
                + FormattableString.Invariant($"and {requiredHolders} are required"));
        return problems;
    }
}
