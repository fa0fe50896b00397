using FlowSim.Faults;
using FlowSim.Sealing;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Format;

/// <summary>What operators may do in a set's runs: which roles get an image, and which restart.</summary>
internal sealed class PlannedOperations(PlannedFacts run)
{
    private readonly UpgradeSpec upgrade = run.Spec.Upgrade ?? new UpgradeSpec { Images = [] };

    /// <summary>Whether a runbook or a user's procedure decides during the run, so that nothing is ruled out.
    /// </summary>
    public bool AreUnplanned => upgrade.Runbook is not null || upgrade.Procedures.Any();

    public bool MayRollBack => AreUnplanned
        || upgrade.Recoveries.SelectMany(recovery => recovery.Steps).Any(step => step.What is Remedy.RollBack);

    public bool MayExtendRun => AreUnplanned || upgrade is not { Drain: null, Late: null };

    /// <summary>Whether a swap delay passes, or enters the divergence window.</summary>
    public bool MaySwap => Respond || upgrade.Releases.Count > 0 || upgrade.Operators.Restarts?.Lasting is not null
        || upgrade.Rollouts.Any(rollout => rollout.AddsSwapDelay);

    /// <summary>Whether operators respond to more than a node's exit.</summary>
    public bool Respond => MayExtendRun
        || upgrade is not { Recoveries: [], Strategy: { Spork: null, InitialRange: null } };

    /// <summary>Whether a node may exit with an error, or with an image that gets it no further.</summary>
    private bool MayFail => upgrade.Images.Any(image => image.Bugs.Count > 0 || image.Schema > 0)
        || run.AnyNode(pipeline => pipeline.Sealing.SealPool < SealingSpec.FlowGo.SealPool)
        || (run.Spec.Protocol is not null && (run.HasFaults || run.MayHaveDkg && !IsPlainHcu))
        || run.Scenario.Protocol?.Members.Count > 0 || run.Spec.MayEject
        || (!IsPlainHcu && (upgrade.Images.Any(image => image.Behaviours.Count > 0) || RolesFormat.All.Any(MayStop)));

    /// <summary>Whether all nodes that execute stop at one boundary and get a sufficient release, and nothing else
    /// happens. No node then diverges, and each restart follows a swap delay.</summary>
    private bool IsPlainHcu => !run.HasFaults && upgrade is
    {
        Strategy: HeightCoordinatedUpgrade { VerifierFlag: null, Others.Verification.Last: 0 },
        Releases: [var release], Rollouts: [], Acts: [],
        Operators: { Crashes: [], Restarts: null, Restores: null },
    }
        && run.Scenario.Upgrade!.Initial.Count == 0
        && run.Spec.Protocol?.Governance.Where(act => act.Call is not ContractCall.SetFreezePeriod).ToArray()
            is [{ Call: ContractCall.SetBoundary { Boundary.Version: var needed }, At: var announced }]
        && release.At <= announced && upgrade.Images[release.Image].Meets(needed)
        && upgrade.Images.All(SupportsFirstVersions) && !run.Scenario.MeasuresDowntime
        && !upgrade.CountsCriticalChunks;

    /// <summary>Whether a node of a role may run an image.</summary>
    public bool MayRun(Role role, int image) =>
        run.CountOf(role) > 0 && (AreUnplanned || ImagesOf(role).Contains(image));

    /// <summary>Whether a node of a role may be offline for the operators' downtime.</summary>
    public bool MayTakeDowntime(Role role) => Respond || MayFail
        || upgrade.Rollouts.Any(rollout => rollout.Restarts && run.Includes(rollout.Nodes, role))
        || upgrade.Acts.Select(act => act.Nodes).Append(upgrade.Operators.Restores?.Nodes)
            .Append(upgrade.Operators.Restarts?.Nodes).OfType<NodeSet>().Any(nodes => run.Includes(nodes, role))
        || upgrade.Operators.Crashes.Any(rate => rate.Role == role);

    /// <summary>The indexes of the images that the selected nodes may get. Releases and sporks apply to all nodes.
    /// </summary>
    public static SortedSet<int> Given(UpgradeSpec upgrade, Func<int, bool> isMeant)
    {
        SortedSet<int> given = [.. upgrade.Initial.Where((_, node) => isMeant(node))];
        given.UnionWith(upgrade.Releases.Select(release => release.Image));
        if (upgrade.Strategy.Spork is { } spork) given.Add(spork.Image);
        if (upgrade.Strategy.InitialRange is not null) given.Add(0);
        if (upgrade.Runbook?.Fix is { } fix) given.Add(fix);
        if (upgrade.Runbook?.PreviousFix is { } previous) given.Add(previous);
        bool AreMeant(NodeSet nodes) => nodes.Members.ToArray().Any(isMeant);
        foreach (Rollout rollout in upgrade.Rollouts.Where(rollout => AreMeant(rollout.Nodes)))
        {
            given.Add(rollout.Image);
            if (rollout.WrongPerMillion > 0) given.Add(rollout.WrongImage);
        }

        given.UnionWith(upgrade.Recoveries.SelectMany(recovery => recovery.Steps)
            .Where(step => AreMeant(step.Nodes)).Select(step => step.Image).OfType<int>());
        foreach (OperatorAct act in upgrade.Acts.Where(act => AreMeant(act.Nodes)))
        {
            if (act is OperatorAct.Swap swap) given.Add(swap.Image);
            if (act is OperatorAct.Stage stage) given.Add(stage.Image);
            if (act is OperatorAct.ForgetMigration forget) given.Add(forget.Image);
            if (act is OperatorAct.Restore { Image: { } image }) given.Add(image);
            if (act is OperatorAct.CopyDisk { Image: { } copied }) given.Add(copied);
        }

        return given;
    }

    private SortedSet<int> ImagesOf(Role role)
    {
        // Only a node that stops as outdated gets a release.
        SortedSet<int> given = Given(MayStop(role) ? upgrade : upgrade with { Releases = [] },
            node => run.Spec.Nodes[node].Role == role);
        // A random entry of 'initial' has all its candidates here, so it hides the images that they have otherwise.
        IReadOnlyList<WrittenInitial> initial = run.Scenario.Upgrade?.Initial ?? [];
        if (initial.Any(entry => Selectors.Vary(entry.Nodes, run.Scenario) || entry.ChancePerMillion is not null))
            given.UnionWith(initial.Select(entry => ImageName.IndexOf(entry.Image, upgrade.Images)).Append(0));
        return given;
    }

    /// <summary>Whether a node of a role may exit as outdated.</summary>
    private bool MayStop(Role role) =>
        upgrade.Strategy.Readiness is not null || !upgrade.Images.All(SupportsFirstVersions)
        || run.Governance.Any(call => call is ContractCall.Emit { Event: ServiceEvent.Activation })
        || (role == Role.Verification && upgrade.Strategy.VerifierStop(isFirst: true) is not null)
        || (role == Role.Access && run.HasAccessStops)
        || upgrade.Images.Any(image => upgrade.Strategy.StopOf(role, image, default) is not null);

    private bool SupportsFirstVersions(Image image) =>
        run.Spec.Protocol is not { } protocol || (image.Protocol.Reads(protocol.Version) && image.Execution.Reads(0));
}
