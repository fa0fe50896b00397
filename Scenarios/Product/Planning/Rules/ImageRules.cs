using FlowSim.Faults;
using FlowSim.ProtocolState;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;

namespace FlowSim.Scenarios.Planning;

/// <summary>Validates software images and their assignment to nodes. An image lists behaviours, which are execution
/// rules, and bugs. A behaviour's condition is a key, such as <c>from-height</c>, that limits it to some
/// blocks.</summary>
internal static class ImageRules
{
    /// <summary>
    /// Rejects <c>pipeline.behaviours</c> in a scenario with an upgrade, where the images determine execution.
    /// </summary>
    public static void BesideBehaviours(SetsSharingNetwork shared)
    {
        if (shared.Scenario is { Upgrade: { } upgrade, Pipeline.Behaviours.Count: > 0 })
            throw upgrade.At.Error("with an 'upgrade' the images determine how nodes execute; remove 'behaviours' from "
                + "'pipeline', or move them to 'images'");
    }

    /// <summary>Rejects image behaviours that can never apply, and different behaviours with the same name.</summary>
    public static void Behaviours(PlannedUpgrade plan)
    {
        Dictionary<string, WrittenImageBehaviour> byName = [];
        foreach (WrittenImage image in plan.Written.WrittenImages)
        {
            for (int i = 0; i < image.Behaviours.Count; i++)
            {
                WrittenImageBehaviour entry = image.Behaviours[i];
                RejectInapplicableBehaviour(plan, entry, i);
                bool firstMatchWins = plan.Spec.Strategy is not (CompiledHeightUpgrade or CompiledTimeUpgrade);
                if (firstMatchWins
                    && image.Behaviours.Take(i).FirstOrDefault(other => other.Value.Covers(entry.Value)) is { } earlier)
                    throw entry.Name.At.Error("this behaviour never applies: the first matching entry wins, and the "
                        + FormattableString.Invariant($"one in line {earlier.Name.At.Line} matches the same blocks; ")
                        + "reorder or remove one");
                if (byName.TryAdd(entry.Name.Text, entry)) continue;
                WrittenImageBehaviour first = byName[entry.Name.Text];
                if (entry.Value.Behaviour == first.Value.Behaviour) continue;
                string what = entry.Value.Behaviour.Difference == first.Value.Behaviour.Difference
                    ? "a different sensitivity"
                    : "another 'difference'";
                throw entry.Name.At.Error(
                    FormattableString.Invariant($"'{entry.Name.Text}' has {what} in line ")
                    + FormattableString.Invariant($"{first.Name.At.Line}, but behaviours with the same ")
                    + "name affect the same chunks; rename one, or make them equal");
            }
        }
    }

    private static void RejectInapplicableBehaviour(PlannedUpgrade plan, WrittenImageBehaviour entry, int indexInImage)
    {
        if (plan.Scenario.Pipeline is null)
            throw entry.Name.At.Error(
                "without a pipeline nothing executes; add a 'pipeline', or remove the behaviours");
        if (entry.Value.ProtocolVersion is not null && plan.Scenario.Protocol is null)
            throw entry.ConditionAt.Error(
                "without a protocol section blocks have no version; add 'protocol', or remove this key");
        StrategyKind strategy = plan.Written.WrittenStrategy.Kind;
        if (entry.Condition is { } condition && condition != strategy.BlockConditionKey)
        {
            string reason = strategy.BlockConditionKey is null
                ? "an image applies the same rules to every block"
                : "this key has no effect";
            throw entry.ConditionAt.Error($"under '{strategy.Name}' {reason}; "
                + $"{AdviseOnWrongCondition(plan)}{OtherStrategy.SuggestIfValid(plan, StrategyWith(condition))}");
        }

        if (indexInImage > 0 && strategy.BlockConditionKey is null)
            throw entry.Name.At.Error(
                $"under '{strategy.Name}' an image applies its first behaviour to every block; remove the others");
    }

    /// <summary>Advises to remove a condition, or to replace it if the strategy's activation is compiled in and so
    /// needs one.</summary>
    private static string AdviseOnWrongCondition(PlannedUpgrade plan) =>
        plan.Spec.Strategy is CompiledHeightUpgrade or CompiledTimeUpgrade
            ? $"write '{plan.Written.WrittenStrategy.Kind.BlockConditionKey!.Key}' instead"
            : "remove this key";

    private static string StrategyWith(Field condition) =>
        StrategyFormat.Kinds.First(kind => kind.BlockConditionKey == condition).Name;

    /// <summary>Every bug must be able to trigger, and bugs with the same name must be equal.</summary>
    public static void Bugs(PlannedUpgrade plan)
    {
        Dictionary<string, WrittenBug> byName = [];
        foreach (WrittenImage image in plan.Written.WrittenImages)
        {
            foreach (WrittenBug bug in image.Bugs)
            {
                RejectInapplicableBug(plan, image, bug);
                if (byName.TryAdd(bug.Name.Text, bug)) continue;
                WrittenBug first = byName[bug.Name.Text];
                if (bug.Value.Difference != first.Value.Difference)
                    throw bug.Name.At.Error($"'{bug.Name.Text}' has another 'difference' in line "
                        + FormattableString.Invariant($"{first.Name.At.Line}; rename one, or make them equal"));
                if (bug.Value.ChancePerBillion == first.Value.ChancePerBillion
                    && bug.Value.GetType() == first.Value.GetType()) continue;
                throw bug.Name.At.Error(FormattableString.Invariant($"'{bug.Name.Text}' has a different chance or ")
                    + FormattableString.Invariant($"effect in line {first.Name.At.Line}, but bugs with the same ")
                    + "name affect the same chunks; rename one, or make them equal");
            }
        }
    }

    private static void RejectInapplicableBug(PlannedUpgrade plan, WrittenImage image, WrittenBug bug)
    {
        if (plan.Scenario.Pipeline is null)
            throw bug.Name.At.Error("without a pipeline nothing executes; add a 'pipeline', or remove the bugs");
        if (bug.FromAt is { } from) plan.PlannedLength.Validate(from, "height", bug.Value.From.Value);
        if (bug.VersionAt is not { } at) return;
        ulong version = bug.Value.ProtocolVersion!.Value;
        RejectUnusedVersion(plan, at, version);
        if (!image.Image.Protocol.Reads(version))
            throw at.Error(FormattableString.Invariant($"the image does not support protocol state version {version} ")
                + FormattableString.Invariant($"and exits at such a block; allowed: {image.Image.Protocol.Oldest} to ")
                + FormattableString.Invariant($"{image.Image.Protocol.NewestRead} (see protocol-versions)"));
    }

    /// <summary>Each node's initial image must support the first block's versions, or it would exit on startup.
    /// </summary>
    public static void First(PlannedUpgrade plan)
    {
        if (plan.Scenario.Protocol is not { } protocol) return;
        for (int node = 0; node < plan.Nodes.Count; node++)
        {
            if (plan.Nodes[node].FirstEpoch > 0) continue;
            WrittenImage image = plan.Written.WrittenImages[plan.Spec.Initial[node]];
            RejectUnsupported(image, image.Image.Protocol, protocol.Spec.Version, "the protocol state",
                "protocol-versions");
            if (plan.Nodes[node].Role is Role.Execution or Role.Verification)
                RejectUnsupported(image, image.Image.Execution, initialVersion: 0, "execution", "execution-versions");
        }
    }

    private static void RejectUnsupported(WrittenImage image, VersionSupport support, ulong initialVersion, string what,
        string key)
    {
        if (support.Reads(initialVersion)) return;
        (ulong oldest, ulong newest) =
            (ulong.Min(support.Oldest, initialVersion), ulong.Max(support.NewestRead, initialVersion));
        throw image.Name.At
            .Error(FormattableString.Invariant($"the chain starts at version {initialVersion} of {what}, ")
            + "which this image does not support, so nodes would exit on startup; write "
            + FormattableString.Invariant($"'{key}: [{oldest}, {newest}]', or start the nodes with another image"));
    }

    /// <summary>Validates the entries under <c>specified</c>.</summary>
    /// <remarks>
    /// A height beyond the run is allowed: it marks a pending change, which affects how restarts are classified.
    /// </remarks>
    public static void Specified(PlannedUpgrade plan)
    {
        int previousImage = 0;
        (ulong? previousHeight, ulong? previousVersion) = (null, null);
        for (int i = 0; i < plan.Written.Specified.Count; i++)
        {
            WrittenSpecified text = plan.Written.Specified[i];
            SpecifiedChange change = plan.Spec.Specified[i];
            SourcePosition at = text.Image.At;
            if (plan.Scenario.Pipeline is null)
                throw at.Error("without a pipeline nothing executes; add a 'pipeline', or remove 'specified'");
            // An entry of `specified` with a height must switch to another image. An entry with a version may keep the
            // image, because one image can hold execution rules for several versions.
            if (change.Image == previousImage && change is SpecifiedChange.FromHeight)
                throw at.Error($"'{text.Image.Text}' is already the specified image before this change; remove the "
                    + "change, or name another image (list an image's errors under its 'bugs')");
            previousImage = change.Image;
            if (change is SpecifiedChange.FromHeight from)
            {
                RejectUnlessAscending(at, "height", from.Height.Value, previousHeight);
                previousHeight = from.Height.Value;
            }
            else if (change is SpecifiedChange.FromVersion fromVersion)
            {
                RejectUnlessAscending(at, "version", fromVersion.Version, previousVersion);
                RejectUnusedVersion(plan, at, fromVersion.Version);
                previousVersion = fromVersion.Version;
            }
        }
    }

    private static void RejectUnlessAscending(SourcePosition at, string what, ulong number, ulong? previous)
    {
        if (previous is null || number > previous) return;
        throw at
            .Error(FormattableString.Invariant($"this {what} is not above that of the previous change, {previous}; ")
            + "list changes in order");
    }

    /// <summary>Refuses a version of the protocol state that no block ever has.</summary>
    private static void RejectUnusedVersion(PlannedUpgrade plan, SourcePosition at, ulong version)
    {
        SortedSet<ulong> versions = [];
        if (plan.Scenario.Protocol is { } protocol) versions.Add(protocol.Spec.Version);
        bool activatesByNodeSignals = plan.Spec.Strategy.Readiness is not null;
        if (activatesByNodeSignals)
            versions.UnionWith(plan.Spec.Images.Select(image => image.Protocol.NewestRead));
        if (plan.Spec.Strategy.Spork is { } spork) versions.Add(plan.Spec.Images[spork.Image].Protocol.NewestRead);
        foreach (WrittenGovernance act in plan.Governance)
        {
            if (act.Call is ContractCall.Emit { Event: ServiceEvent.ProtocolStateVersionUpgrade requested })
                versions.Add(requested.NewVersion);
        }

        if (versions.Count == 0)
            throw at.Error("without a protocol section blocks have no version; write a height");
        if (version <= versions.Max) return;
        string listed = string.Join(", ", versions.Select(number => FormattableString.Invariant($"{number}")));
        throw at.Error(FormattableString.Invariant($"no block ever has version {version}; the initial version and ")
            + FormattableString.Invariant($"those that the upgrade activates are {listed}"));
    }

    /// <summary>Warns about images that no node gets in any set or grid cell.</summary>
    public static IEnumerable<Note> WarnOfUnusedImages(PlannedRun[] sets) => sets
        .Select(run => run.Spec.Upgrade is { } upgrade ? UnusedIn(upgrade).Select(image => image.Name) : [])
        .Aggregate((unusedSoFar, unusedInSet) => unusedSoFar.Intersect(unusedInSet))
        .Select(image => new Note($"unused {image}",
            $"no node gets image '{image}'; write a rollout or release for it, or remove it"));

    private static IEnumerable<Image> UnusedIn(UpgradeSpec upgrade)
    {
        SortedSet<int> given = PlannedOperations.PossibleImages(upgrade, isSelected: _ => true);
        return upgrade.Images.Where((_, i) => !given.Contains(i));
    }

    /// <summary>Warns about a downgrade to an image that cannot start on the migrated database.</summary>
    public static IEnumerable<Note> WarnOfImpossibleDowngrade(PlannedRun run)
    {
        if (run.Spec is not { Upgrade: { } upgrade, Nodes: var nodes }) return [];
        (SimTime At, NodeSet Nodes, int Image)[] installations =
        [
            .. upgrade.Rollouts.Select(rollout => (rollout.From, rollout.Nodes, rollout.Image)),
            .. upgrade.Acts.OfType<OperatorAct.Swap>().Select(swap => (swap.At, swap.Nodes, swap.Image)),
        ];
        foreach ((SimTime at, NodeSet recipients, int image) in installations.OrderBy(entry => entry.At))
        {
            foreach (int node in recipients.Members)
            {
                Role role = nodes[node].Role;
                IEnumerable<int> installed =
                    installations.Where(entry => entry.At < at && entry.Nodes.Contains(node))
                        .Select(entry => entry.Image);
                IEnumerable<int> released = upgrade.Releases
                    .Where(release => release.At < at && MayStopAsOutdated(role, upgrade))
                    .Select(release => release.Image);
                Image newest = installed.Concat(released).Select(index => upgrade.Images[index])
                    .Append(upgrade.InitialImageOf(node)).MaxBy(candidate => candidate.Schema)!;
                if (newest.Schema <= upgrade.Images[image].Schema) continue;
                bool canBeRestored = role is not (Role.Consensus or Role.Collection);
                string advice = canBeRestored ? "; to downgrade, use the action 'restore-backup'" : "";
                return [new Note("no way back", $"at {PlannedLength.Format(at)} {nodes[node].Name} gets image "
                    + $"'{upgrade.Images[image].Name}', which cannot start once '{newest.Name}' has migrated the "
                    + $"database, so the node stays offline{advice}")];
            }
        }

        return [];
    }

    /// <summary>Whether nodes of a role can exit as outdated and then receive a released image.</summary>
    private static bool MayStopAsOutdated(Role role, UpgradeSpec upgrade) =>
        upgrade.Strategy.Awaits == AwaitedEvent.ProtocolVersion
        || upgrade.Images.Any(image => upgrade.Strategy.StopOf(role, image, default) is not null);
}
