using FlowSim.Faults;
using FlowSim.Sealing;
using FlowSim.Specs;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// What operators may do in a set's runs under any seed: which roles get an image, and which restart. The planner uses
/// this to find keys that have no effect, so anything that it cannot rule out counts as possible.
/// </summary>
internal sealed class PlannedOperations(PlannedFacts facts)
{
    private readonly UpgradeSpec upgrade = facts.Spec.Upgrade ?? new UpgradeSpec { Images = [] };

    /// <summary>Whether a runbook or a user's procedure decides during the run, so that nothing is ruled out.
    /// </summary>
    public bool AreDecidedDuringRun => upgrade.Runbook is not null || upgrade.Procedures.Any();

    public bool MayRollBack => AreDecidedDuringRun
        || upgrade.Recoveries.SelectMany(recovery => recovery.Steps).Any(step => step.What is Remedy.RollBack);

    /// <summary>Whether the run may last longer than planned, to wait for operators.</summary>
    public bool MayExtendRun => AreDecidedDuringRun || upgrade.Drain is not null || upgrade.Late is not null;

    /// <summary>Whether the operators' swap delay may affect a run, or the length of its divergence window.</summary>
    public bool MayUseSwapDelay => MayRunProcedure || upgrade.Releases.Count > 0
        || upgrade.Operators.Restarts?.Lasting is not null
        || upgrade.Rollouts.Any(rollout => rollout.AddsSwapDelay);

    /// <summary>Whether operators react to more than a node's exit, for example with a recovery, a drain or a
    /// spork.</summary>
    public bool MayRunProcedure => MayExtendRun || upgrade.Recoveries.Count > 0
        || upgrade.Strategy.Spork is not null || upgrade.Strategy.InitialRange is not null;

    /// <summary>Whether a node may exit with an error, or for a reason that a new image does not remove.</summary>
    private bool MayFail => upgrade.Images.Any(image => image.Bugs.Count > 0 || image.Schema > 0)
        || facts.AnyNode(pipeline => pipeline.Sealing.SealPool < SealingSpec.FlowGo.SealPool)
        || (facts.Spec.Protocol is not null && (facts.HasFaults || facts.MayHaveDkg && !IsPlainHcu))
        || facts.Scenario.Protocol?.Members.Count > 0 || facts.Spec.MayEject
        || (!IsPlainHcu
            && (upgrade.Images.Any(image => image.Behaviours.Count > 0) || RolesFormat.All.Any(MayExitAsOutdated)));

    /// <summary>Whether all nodes that execute stop at one boundary and get a sufficient release, and nothing else
    /// happens. No node then diverges, and each restart follows a swap delay.</summary>
    private bool IsPlainHcu
    {
        get
        {
            bool isUndisturbedHcu = !facts.HasFaults && upgrade is
            {
                Strategy: HeightCoordinatedUpgrade { VerifierFlag: null, Others.Verification.Last: 0 },
                Releases.Count: 1, Rollouts: [], Acts: [],
                Operators: { Crashes: [], Restarts: null, Restores: null },
            };
            if (!isUndisturbedHcu || facts.Scenario.Upgrade!.Initial.Count > 0) return false;
            GovernanceAct[]? acts =
                facts.Spec.Protocol?.Governance.Where(act => act.Call is not ContractCall.SetFreezePeriod).ToArray();
            if (acts is not [{ Call: ContractCall.SetBoundary call } announcement]) return false;
            Release release = upgrade.Releases[0];
            return release.At <= announcement.At && upgrade.Images[release.Image].Meets(call.Boundary.Version)
                && upgrade.Images.All(SupportsInitialVersions) && !facts.Scenario.MeasuresDowntime
                && !upgrade.CountsCriticalChunks;
        }
    }

    /// <summary>Whether a node of a role may run an image.</summary>
    public bool MayRun(Role role, int image) =>
        facts.CountOf(role) > 0 && (AreDecidedDuringRun || ImagesOf(role).Contains(image));

    /// <summary>Whether a node of a role may be offline for the operators' downtime.</summary>
    public bool MayTakeDowntime(Role role) => MayRunProcedure || MayFail
        || upgrade.Rollouts.Any(rollout => rollout.Restarts && facts.IncludesRole(rollout.Nodes, role))
        || upgrade.Acts.Select(act => act.Nodes).Append(upgrade.Operators.Restores?.Nodes)
            .Append(upgrade.Operators.Restarts?.Nodes).OfType<NodeSet>().Any(nodes => facts.IncludesRole(nodes, role))
        || upgrade.Operators.Crashes.Any(rate => rate.Role == role);

    /// <summary>The indexes of the images that the selected nodes may get. Releases and sporks apply to all nodes.
    /// </summary>
    public static SortedSet<int> PossibleImages(UpgradeSpec upgrade, Func<int, bool> isSelected)
    {
        SortedSet<int> images = [.. upgrade.Initial.Where((_, node) => isSelected(node))];
        images.UnionWith(upgrade.Releases.Select(release => release.Image));
        if (upgrade.Strategy.Spork is { } spork) images.Add(spork.Image);
        if (upgrade.Strategy.InitialRange is not null) images.Add(0);
        if (upgrade.Runbook?.Fix is { } fix) images.Add(fix);
        if (upgrade.Runbook?.PreviousFix is { } previous) images.Add(previous);
        bool AnySelected(NodeSet nodes) => nodes.Members.ToArray().Any(isSelected);
        foreach (Rollout rollout in upgrade.Rollouts.Where(rollout => AnySelected(rollout.Nodes)))
        {
            images.Add(rollout.Image);
            if (rollout.WrongPerMillion > 0) images.Add(rollout.WrongImage);
        }

        images.UnionWith(upgrade.Recoveries.SelectMany(recovery => recovery.Steps)
            .Where(step => AnySelected(step.Nodes)).Select(step => step.Image).OfType<int>());
        foreach (OperatorAct act in upgrade.Acts.Where(act => AnySelected(act.Nodes)))
        {
            if (act is OperatorAct.Swap swap) images.Add(swap.Image);
            if (act is OperatorAct.Stage stage) images.Add(stage.Image);
            if (act is OperatorAct.ForgetMigration forget) images.Add(forget.Image);
            if (act is OperatorAct.Restore { Image: { } image }) images.Add(image);
            if (act is OperatorAct.CopyDisk { Image: { } copied }) images.Add(copied);
        }

        return images;
    }

    private SortedSet<int> ImagesOf(Role role)
    {
        // Only a node that stops as outdated gets a release.
        SortedSet<int> images = PossibleImages(MayExitAsOutdated(role) ? upgrade : upgrade with { Releases = [] },
            node => facts.Spec.Nodes[node].Role == role);
        // The planned spec gives a random 'initial' entry's image to all candidates of the entry. Under a real seed, a
        // candidate may have another entry's image, or the first image.
        IReadOnlyList<WrittenInitial> initial = facts.Scenario.Upgrade?.Initial ?? [];
        if (initial.Any(entry => Selectors.DependsOnSeed(entry.Nodes, facts.Scenario)
            || entry.ChancePerMillion is not null))
            images.UnionWith(initial.Select(entry => ImageName.IndexOf(entry.Image, upgrade.Images)).Append(0));
        return images;
    }

    /// <summary>Whether a node of a role may exit as outdated.</summary>
    private bool MayExitAsOutdated(Role role) =>
        upgrade.Strategy.Readiness is not null || !upgrade.Images.All(SupportsInitialVersions)
        || facts.Governance.Any(call => call is ContractCall.Emit { Event: ServiceEvent.Activation })
        || (role == Role.Verification && upgrade.Strategy.VerifierStop(isFirst: true) is not null)
        || (role == Role.Access && facts.HasAccessStopControl)
        || upgrade.Images.Any(image => upgrade.Strategy.StopOf(role, image, default) is not null);

    private bool SupportsInitialVersions(Image image) =>
        facts.Spec.Protocol is not { } protocol || (image.Protocol.Reads(protocol.Version) && image.Execution.Reads(0));
}
