using FlowSim.Scenarios.Format;
using FlowSim.Specs;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Checks that nodes that stop at a version activation can resume.</summary>
internal static class ActivationRules
{
    /// <summary>Warns if nodes exit as outdated and the plan never gives them a compatible image.</summary>
    public static IEnumerable<Note> WarnOfStrandedNodes(PlannedRun run)
    {
        // Skip if a governance call is rejected or late: it may stop no node, and has its own warning.
        if (run.Spec is not { Upgrade: { } upgrade, Protocol: { } protocol, Nodes: var nodes }
            || TimingRules.WarnOfRejections(run).Any()) yield break;
        // No warning if the scenario expects nodes to exit as outdated.
        if (run.Scenario.Expectations.Any(expected => expected.Limit is { Metric.Name: "outdated-stops", Min: > 0 }))
            yield break;
        foreach (Activation activation in Activations(protocol, upgrade.Strategy))
        {
            if (upgrade.Images
                .FirstOrDefault(image => activation.Allows(Role.Execution, image)) is not { } compatibleImage)
                continue;
            ILookup<Role, int> stranded = Enumerable.Range(0, nodes.Count)
                .Where(node => IsStranded(node, nodes[node], activation, upgrade))
                .ToLookup(node => nodes[node].Role);
            if (stranded.Count == 0) continue;
            string strandedText = Words.List([.. stranded.OrderBy(role => role.Key)
                .Select(role => Words.Count(role.Count(), $"{NodesFormat.NameOf(role.Key)} node"))]);
            yield return new Note($"stranded {activation.Name}",
                $"{strandedText} will exit as outdated for {activation.Name} "
                + "and stay offline: no release, rollout or operator action provides a compatible image; write "
                + $"'releases: [ {{ image: {compatibleImage.Name}, at: 0s }} ]' under 'upgrade'");
            yield break;
        }
    }

    /// <summary>Whether a member of all epochs stops at the activation, and never gets an image that can
    /// resume.</summary>
    private static bool IsStranded(int node, NodeSpec spec, Activation activation, UpgradeSpec upgrade)
    {
        bool isMemberThroughout = spec is { FirstEpoch: 0, LastEpoch: int.MaxValue };
        if (!isMemberThroughout || !activation.Stops(spec.Role, upgrade.InitialImageOf(node))) return false;
        SortedSet<int> plannedImages = PlannedOperations.PossibleImages(upgrade, candidate => candidate == node);
        return !plannedImages.Any(image => activation.Allows(spec.Role, upgrade.Images[image]));
    }

    /// <summary>The version boundaries that are never replaced or deleted, and the requested version upgrades.
    /// </summary>
    private static IEnumerable<Activation> Activations(ProtocolSpec protocol, Strategy strategy)
    {
        ContractCall[] calls = [.. protocol.Governance.OrderBy(act => act.At).Select(act => act.Call)];
        foreach ((int index, ContractCall call) in calls.Index())
        {
            switch (call)
            {
                case ContractCall.SetBoundary { Boundary: var boundary }
                    when !calls.Skip(index + 1).Any(later => Replaces(later, boundary.Height)):
                    SemanticVersion? required = SemanticVersion.Parse(boundary.Version);
                    yield return new Activation(
                        Invariant($"version {boundary.Version} at height {boundary.Height.Value}"),
                        Stops: (role, image) => strategy.StopOf(role, image, default) is not null
                            || (role == Role.Verification && strategy.VerifierStop(isFirst: true) is not null),
                        // An image without a version counts as new enough.
                        Suffices: image => !(image.Version?.CompareTo(required) < 0),
                        boundary);
                    break;
                case ContractCall.Emit { Event: ServiceEvent.ProtocolStateVersionUpgrade requested }:
                    yield return new Activation(
                        Invariant($"protocol version {requested.NewVersion}"),
                        Stops: (_, _) => true,
                        Suffices: image => image.Protocol.NewestRead >= requested.NewVersion);
                    break;
                case ContractCall.Emit { Event: ServiceEvent.ExecutionVersionUpgrade asked }:
                    yield return new Activation(
                        Invariant($"execution version {asked.NewVersion}"),
                        Stops: (role, _) => role is Role.Execution or Role.Verification,
                        Suffices: image => image.Execution.NewestRead >= asked.NewVersion);
                    break;
            }
        }
    }

    /// <summary>Whether a call replaces or deletes the version boundary at a height.</summary>
    public static bool Replaces(ContractCall? call, Height height) => call switch
    {
        ContractCall.DeleteBoundary deleted => deleted.Height == height,
        ContractCall.SetBoundary set => set.Boundary.Height == height,
        _ => false,
    };

    /// <summary>A version boundary or version upgrade that stops outdated nodes.</summary>
    /// <param name="Name">The activation's name in notes.</param>
    /// <param name="Stops">Whether a node of this role stops if its image is too old.</param>
    /// <param name="Suffices">Whether an image is new enough to continue after the activation.</param>
    /// <param name="Boundary">The version boundary, if the activation is one.</param>
    private sealed record Activation(
        string Name, Func<Role, Image, bool> Stops, Func<Image, bool> Suffices, VersionBoundary Boundary = default)
    {
        /// <summary>Whether an image is neither too old nor too new for a role.</summary>
        public bool Allows(Role role, Image image) =>
            Suffices(image) && !(role is Role.Execution or Role.Verification && image.Exceeds(Boundary));
    }
}
