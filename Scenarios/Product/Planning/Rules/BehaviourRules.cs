using FlowSim.ProtocolState;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>Warnings about plans whose change of execution rules makes nodes diverge regardless of what operators do. A
/// behaviour is one set of execution rules in an image. It is tied to an activation by a key such as
/// <c>from-height</c>.</summary>
/// <remarks>Entries under <c>mistakes</c> and <c>initial</c> are taken as intentional.</remarks>
internal static class BehaviourRules
{
    /// <summary>Warns if, under <c>hcu</c>, a rollout gives execution or verification nodes the new rules before the
    /// upgrade height.</summary>
    /// <remarks>flow-go's verification nodes do not stop, so a window around the height is the best plan for them.
    /// </remarks>
    public static IEnumerable<Note> WarnOfEarlyRollout(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy: HeightCoordinatedUpgrade } upgrade) yield break;
        // In an upgrade study early upgrades are requested explicitly, so they need no warning.
        if (run.Scenario.IsStudy) yield break;
        SpecifiedChange.FromHeight[] changes = [.. RuleChangesOf(run).OfType<SpecifiedChange.FromHeight>()];
        IReadOnlyList<WrittenRollout> written = run.EffectiveScenario.Upgrade!.Rollouts;
        foreach ((WrittenRollout text, Rollout rollout) in written.Zip(upgrade.Rollouts))
        {
            if (!rollout.Restarts || rollout.Procedure is not null) continue;
            Role[] roles = ExecutingRolesIn(rollout, run);
            if (roles.Length == 0 || FutureHeightOfRules(rollout, changes, run) is not { } height) continue;
            // A maximum version keeps the image from executing the earlier blocks.
            if (MaxVersionRules.RangeBelow(run, new Height(height)) is { } range
                && upgrade.Images[rollout.Image].Exceeds(range)) continue;
            SimTime plannedTime = PlannedLength.TimeOf(height, run.Set);
            SimDuration rolloutLength = rollout.Pace.Everybody ?? SimDuration.Zero;
            // Verification nodes do not stop at the height, so a rollout that spans it is their best plan.
            if (roles is [Role.Verification] && rollout.From + rolloutLength >= plannedTime) continue;
            string verifierAdvice =
                roles.Contains(Role.Verification) ? " and 'verifiers: like-execution' in the strategy" : "";
            yield return new Note(Invariant($"early rollout {text.FromAt.Line}"),
                Invariant($"line {text.FromAt.Line}: {string.Join(" and ", roles.Select(NodesFormat.NameOf))} nodes ")
                + $"get '{text.Image.Text}' from {PlannedLength.Format(rollout.From)} on, before "
                + Invariant($"height {height} (planned for {PlannedLength.Format(plannedTime)}). ")
                + "Under 'hcu' they then apply the new rules to old blocks and diverge; roll out only the other "
                + "roles, as in 'of: { role: consensus }', and let these change at the height, with "
                + $"'releases: [ {{ image: {text.Image.Text}, at: 0s }} ]'{verifierAdvice}");
        }
    }

    /// <summary>The height from which the rules of a rollout's image are correct; null unless they differ from the
    /// rules in force when the rollout begins, and that height is still ahead.</summary>
    private static ulong? FutureHeightOfRules(Rollout rollout, SpecifiedChange.FromHeight[] changes, PlannedRun run)
    {
        IReadOnlyList<Image> images = run.Spec.Upgrade!.Images;
        Behaviour rolledOut = images[rollout.Image].ForEveryBlock;
        int imageInForce = changes.LastOrDefault(IsPast)?.Image ?? 0;
        if (!Differ(rolledOut, images[imageInForce].ForEveryBlock)) return null;
        return changes.FirstOrDefault(change => !IsPast(change) && images[change.Image].ForEveryBlock == rolledOut)
            ?.Height.Value;

        bool IsPast(SpecifiedChange.FromHeight change) =>
            change.Height <= rollout.NotBefore || PlannedLength.TimeOf(change.Height.Value, run.Set) <= rollout.From;
    }

    /// <summary>Warns if an image's new execution rules apply before the strategy's activation, or never.</summary>
    public static IEnumerable<Note> WarnOfUntiedBehaviour(PlannedRun run)
    {
        if (run.EffectiveScenario.Upgrade
            is not { WrittenStrategy.Kind: { BlockConditionKey: { } activationKey } kind } text
            || run.Spec.Upgrade is not { Strategy: not RollingUpgrade } upgrade) yield break;
        Image firstImage = upgrade.Images[0];
        foreach (int index in PlannedOperations
            .PossibleImages(upgrade, node => ExecutesChunks(run.Spec.Nodes[node].Role)))
        {
            (Image image, WrittenImage written) = (upgrade.Images[index], text.WrittenImages[index]);
            // The rules that this image applies before the activation, and those that it should apply.
            (Behaviour behaviour, Behaviour expected) = upgrade.Strategy is CompiledHeightUpgrade or CompiledTimeUpgrade
                ? (UntiedOnlyIn(image, firstImage), UntiedOnlyIn(firstImage, image))
                : (InitialBehaviourOf(image, run), InitialBehaviourOf(firstImage, run));
            (string fix, string versions) = AdviseActivation(run, activationKey.Key, image);
            if (Differ(behaviour, expected) && !upgrade.Images.Take(index)
                .Any(earlier => earlier.Behaviours.Any(entry => entry.Behaviour == behaviour)))
            {
                int position = image.Behaviours.ToList().FindIndex(entry => entry.Behaviour == behaviour);
                bool isListed = position >= 0;
                YamlScalar name = isListed ? written.Behaviours[position].Name : written.Name;
                string problem = isListed
                    ? $"'{name.Text}' is not tied to the activation, so under '{kind.Name}' "
                        + $"nodes with '{image.Name}' apply it to earlier blocks too, and diverge; write {fix} in the "
                        + "behaviour"
                    : $"'{image.Name}' lacks the behaviour of '{firstImage.Name}' for blocks before the "
                        + "activation, so nodes that get it in time diverge; list that behaviour last, after one with "
                        + fix;
                yield return new Note($"untied {image.Name}", Invariant($"line {name.At.Line}: ") + problem + versions);
            }

            foreach (WrittenImageBehaviour neverActive in written.Behaviours
                .Where(entry => IsNeverActive(entry.Value, run)))
            {
                yield return new Note($"never {neverActive.Name.Text}",
                    Invariant($"line {neverActive.ConditionAt.Line}: ")
                    + $"'{neverActive.Name.Text}' never applies, "
                    + $"as governance never activates its version; write {fix}");
            }
        }
    }

    /// <summary>
    /// Warns if an old image stops one block late because it can create the next protocol version but not decode it.
    /// flow-go does so with its unfinished version 3.
    /// </summary>
    public static IEnumerable<Note> WarnOfLateStop(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy: ProtocolVersionUpgrade } upgrade) yield break;
        // In an upgrade study the late stop is requested explicitly, so it needs no warning.
        if (run.Scenario.IsStudy) yield break;
        Image[] imagesLeftRunning = [.. Enumerable.Range(0, run.Spec.Nodes.Count)
            .Where(node => ExecutesChunks(run.Spec.Nodes[node].Role) && !IsSureToUpgrade(node))
            .Select(upgrade.InitialImageOf).Distinct()];
        foreach (SpecifiedChange.FromVersion change in RuleChangesOf(run).OfType<SpecifiedChange.FromVersion>())
        {
            Behaviour expected = upgrade.Images[change.Image].BehaviourFor(change.Version);
            foreach (Image old in imagesLeftRunning.Where(image => CreatesButCannotRead(image.Protocol, change.Version)
                && Differ(image.BehaviourFor(change.Version), expected)))
            {
                yield return new Note($"stops late {old.Name}", $"'{old.Name}' stops only after the "
                    + Invariant($"first block of protocol version {change.Version}, so nodes that still run it can ")
                    + "diverge on that block; roll the new image out to them, or write 'protocol-versions: "
                    + Invariant($"[{old.Protocol.Oldest}, {old.Protocol.NewestRead}]' for an image that stops before"));
            }
        }

        bool IsSureToUpgrade(int node) =>
            upgrade.Rollouts.Any(rollout => rollout.Nodes.Contains(node) && rollout.NeverPerMillion == 0);

        static bool CreatesButCannotRead(VersionSupport support, ulong version) =>
            support.NewestRead < version && version <= support.NewestMade;
    }

    public static IEnumerable<ContractCall> GovernanceCalls(PlannedRun run) =>
        (run.Spec.Protocol?.Governance ?? []).OrderBy(act => act.At).Select(act => act.Call);

    /// <summary>The changes of the correct rules: those under <c>specified</c>, or else those that governance's calls
    /// imply.</summary>
    private static IReadOnlyList<SpecifiedChange> RuleChangesOf(PlannedRun run) => run.Spec.Upgrade!.Specified.Count > 0
        ? run.Spec.Upgrade.Specified
        : run.Spec.Upgrade.Strategy.Changes(run.Spec.Upgrade.Images, [.. GovernanceCalls(run)]);

    private static bool ExecutesChunks(Role role) => role is Role.Execution or Role.Verification;

    private static Role[] ExecutingRolesIn(Rollout rollout, PlannedRun run) =>
        [.. rollout.Nodes.Members.ToArray().Select(node => run.Spec.Nodes[node].Role)
            .Where(ExecutesChunks).Distinct().Order()];

    /// <summary>Whether two behaviours can give different results for some chunk.</summary>
    public static bool Differ(Behaviour behaviour, Behaviour other) =>
        behaviour != other && (behaviour.ChangesChunks || other.ChangesChunks);

    /// <summary>How an image executes the first blocks of the run.</summary>
    private static Behaviour InitialBehaviourOf(Image image, PlannedRun run) => image.FirstMatchingBehaviour(entry =>
        entry is { ExecutionVersion: null or 0, FromHeight: null, FromTime: null, FromVersion: null }
        && (entry.ProtocolVersion is null || entry.ProtocolVersion == run.Spec.Protocol?.Version));

    /// <summary>
    /// The first behaviour in <c>image</c> that is tied to no fork height or time, and is missing from <c>other</c>.
    /// </summary>
    private static Behaviour UntiedOnlyIn(Image image, Image other) =>
        image.FirstMatchingBehaviour(entry => entry is { FromHeight: null, FromTime: null }
            && !other.Behaviours.Contains(entry));

    private static ulong[] RequestedVersions<T>(PlannedRun run)
        where T : ServiceEvent.Activation =>
        [.. GovernanceCalls(run).OfType<ContractCall.Emit>().Select(emit => emit.Event).OfType<T>()
            .Select(item => item.NewVersion)];

    private static string[] RequestedBoundaries(PlannedRun run) =>
        [.. GovernanceCalls(run).OfType<ContractCall.SetBoundary>().Select(set => set.Boundary.Version)];

    /// <summary>Whether a behaviour is tied to a version above all that governance requests.</summary>
    private static bool IsNeverActive(ImageBehaviour entry, PlannedRun run)
    {
        bool activatesByNodeSignals = run.Spec.Upgrade!.Strategy.Readiness is not null;
        if (!activatesByNodeSignals)
        {
            ulong newestProtocol = RequestedVersions<ServiceEvent.ProtocolStateVersionUpgrade>(run)
                .Append(run.Spec.Protocol?.Version ?? 0).Max();
            if (entry.ProtocolVersion > newestProtocol) return true;
        }

        ulong newestExecution = RequestedVersions<ServiceEvent.ExecutionVersionUpgrade>(run).Append(0UL).Max();
        if (entry.ExecutionVersion > newestExecution) return true;
        return entry.FromVersion is { } from
            && RequestedBoundaries(run).All(version => from.CompareTo(SemanticVersion.Parse(version)) > 0);
    }

    /// <summary>
    /// Advice for a warning: the activation key to add to a behaviour, and any version range to add to its image.
    /// </summary>
    private static (string Fix, string Versions) AdviseActivation(PlannedRun run, string key, Image image)
    {
        if (key is "from-version") return ($"'{key}: {RequestedBoundaries(run).FirstOrDefault()}'", "");
        if (RuleChangesOf(run).OfType<SpecifiedChange.FromHeight>().FirstOrDefault() is { } change
            && key is "from-height")
            return (Invariant($"'{key}: {change.Height.Value}'"), "");
        if (RuleChangesOf(run).OfType<SpecifiedChange.FromTime>().FirstOrDefault() is { } timed)
            return ($"'{key}: {PlannedLength.Format(timed.Time)}'", "");
        (ulong version, VersionSupport support) = key is "execution-version"
            ? (RequestedVersions<ServiceEvent.ExecutionVersionUpgrade>(run).FirstOrDefault(1UL), image.Execution)
            : (RequestedVersions<ServiceEvent.ProtocolStateVersionUpgrade>(run)
                .FirstOrDefault((run.Spec.Protocol?.Version ?? 0) + 1), image.Protocol);
        return (Invariant($"'{key}: {version}'"),
            support.Reads(version) ? "" : Invariant($", and '{key}s: [{support.Oldest}, {version}]' in the image"));
    }
}
