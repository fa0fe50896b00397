using FlowSim.ProtocolState;
using FlowSim.Scenarios.Format;
using FlowSim.Upgrades;
using static System.FormattableString;

namespace FlowSim.Scenarios.Planning;

/// <summary>
/// Warnings about plans whose change of execution rules makes nodes diverge regardless of what operators do.
/// </summary>
/// <remarks>Entries under <c>mistakes</c> and <c>initial</c> are taken as intentional.</remarks>
internal static class BehaviourRules
{
    /// <summary>Warns if, under <c>hcu</c>, a rollout gives execution or verification nodes the new rules before the
    /// upgrade height.</summary>
    /// <remarks>flow-go's verification nodes do not stop, so a window around the height is the best plan for them.
    /// </remarks>
    public static IEnumerable<Note> EarlyRollout(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy: HeightCoordinatedUpgrade } upgrade) yield break;
        // In an upgrade study early upgrades are requested explicitly, so they need no warning.
        if (run.Scenario.Expansion is not null) yield break;
        SpecifiedChange.FromHeight[] changes = [.. ChangesOf(run).OfType<SpecifiedChange.FromHeight>()];
        IReadOnlyList<WrittenRollout> written = run.EffectiveScenario.Upgrade!.Rollouts;
        foreach ((WrittenRollout text, Rollout rollout) in written.Zip(upgrade.Rollouts))
        {
            ILookup<bool, SpecifiedChange.FromHeight> passed = changes.ToLookup(change =>
                change.Height <= rollout.NotBefore
                || PlannedLength.TimeOf(change.Height.Value, run.Set) <= rollout.From);
            Behaviour ownBehaviour = upgrade.Images[rollout.Image].ForEveryBlock;
            // Warn only if the image's rules differ from those in force, and belong to a height that is still ahead.
            if (!rollout.Restarts || rollout.Procedure is not null || RolesIn(rollout, run) is not [_, ..] roles
                || !Differ(ownBehaviour, upgrade.Images[passed[true].LastOrDefault()?.Image ?? 0].ForEveryBlock)
                || passed[false].FirstOrDefault(change => upgrade.Images[change.Image].ForEveryBlock == ownBehaviour)
                    is not { Height.Value: var height }) continue;
            if (MaxVersionRules.RangeBelow(run, new Height(height)) is { } range
                && upgrade.Images[rollout.Image].Exceeds(range)) continue;
            SimTime planned = PlannedLength.TimeOf(height, run.Set);
            if (roles is [Role.Verification] && rollout.From + (rollout.Pace.Everybody ?? default) >= planned)
                continue;
            string stop = roles.Contains(Role.Verification) ? " and 'verifiers: like-execution' in the strategy" : "";
            yield return new Note(Invariant($"early rollout {text.FromAt.Line}"),
                Invariant($"line {text.FromAt.Line}: {string.Join(" and ", roles.Select(NodesFormat.NameOf))} nodes ")
                + $"get '{text.Image.Text}' from {PlannedLength.Format(rollout.From)} on, before "
                + Invariant($"height {height} (planned for {PlannedLength.Format(planned)}). ")
                + "Under 'hcu' they then apply the new rules to old blocks and diverge; roll out only the other "
                + "roles, as in 'of: { role: consensus }', and let these change at the height, with "
                + $"'releases: [ {{ image: {text.Image.Text}, at: 0s }} ]'{stop}");
        }
    }

    /// <summary>Warns if an image's new execution rules apply before the strategy's activation, or never.</summary>
    public static IEnumerable<Note> Untied(PlannedRun run)
    {
        if (run.EffectiveScenario.Upgrade is not { WrittenStrategy.Kind: { Condition: { } condition } kind } text
            || run.Spec.Upgrade is not { Strategy: not RollingUpgrade } upgrade) yield break;
        foreach (int index in PlannedOperations.Given(upgrade, node => Executes(run.Spec.Nodes[node].Role)))
        {
            (Image image, WrittenImage written) = (upgrade.Images[index], text.ImageTexts[index]);
            (Behaviour behaviour, Behaviour expected) = upgrade.Strategy is CompiledHeightUpgrade or CompiledTimeUpgrade
                ? (UntiedOnlyIn(image, upgrade.Images[0]), UntiedOnlyIn(upgrade.Images[0], image))
                : (InitialBehaviourOf(image, run), InitialBehaviourOf(upgrade.Images[0], run));
            (string fix, string versions) = AdviseActivation(run, condition.Key, image);
            int entry = image.Behaviours.ToList().FindIndex(imageBehaviour => imageBehaviour.Behaviour == behaviour);
            if (Differ(behaviour, expected) && upgrade.Images.Take(index).All(
                earlier => earlier.Behaviours.All(imageBehaviour => imageBehaviour.Behaviour != behaviour)))
            {
                int line = (entry < 0 ? written.Name : written.Behaviours[entry].Name).At.Line;
                yield return new Note($"untied {image.Name}", Invariant($"line {line}: ") + (entry < 0
                    ? $"'{image.Name}' lacks the behaviour of '{upgrade.Images[0].Name}' for blocks before the "
                        + "activation, so nodes that get it in time diverge; list that behaviour last, after one with "
                        + fix
                    : $"'{written.Behaviours[entry].Name.Text}' is not tied to the activation, so under '{kind.Name}' "
                        + $"nodes with '{image.Name}' apply it to earlier blocks too, and diverge; write {fix} in the "
                        + "behaviour") + versions);
            }

            foreach (WrittenImageBehaviour never in
                written.Behaviours.Where(imageBehaviour => IsNeverActive(imageBehaviour.Value, run)))
            {
                yield return new Note($"never {never.Name.Text}", Invariant($"line {never.ConditionAt.Line}: ")
                    + $"'{never.Name.Text}' never applies, as governance never activates its version; write {fix}");
            }
        }
    }

    /// <summary>
    /// Warns if an old image stops one block late because it can create the next protocol version but not decode it.
    /// flow-go does so with its unfinished version 3.
    /// </summary>
    public static IEnumerable<Note> StopsLate(PlannedRun run)
    {
        if (run.Spec.Upgrade is not { Strategy: ProtocolVersionUpgrade } upgrade) yield break;
        // In an upgrade study the late stop is requested explicitly, so it needs no warning.
        if (run.Scenario.Expansion is not null) yield break;
        Image[] stale = [.. Enumerable.Range(0, run.Spec.Nodes.Count).Where(node => Executes(run.Spec.Nodes[node].Role)
                && !upgrade.Rollouts.Any(rollout => rollout.Nodes.Contains(node) && rollout.NeverPerMillion == 0))
            .Select(upgrade.FirstOf).Distinct()];
        foreach (SpecifiedChange.FromVersion change in ChangesOf(run).OfType<SpecifiedChange.FromVersion>())
        {
            Behaviour expected = upgrade.Images[change.Image].BehaviourFor(change.Version);
            foreach (Image old in stale.Where(image => image.Protocol is var versions
                && versions.NewestRead < change.Version && change.Version <= versions.NewestMade
                && Differ(image.BehaviourFor(change.Version), expected)))
            {
                yield return new Note($"stops late {old.Name}", $"'{old.Name}' stops only after the "
                    + Invariant($"first block of protocol version {change.Version}, so nodes that still run it can ")
                    + "diverge on that block; roll the new image out to them, or write 'protocol-versions: "
                    + Invariant($"[{old.Protocol.Oldest}, {old.Protocol.NewestRead}]' for an image that stops before"));
            }
        }
    }

    public static IEnumerable<ContractCall> GovernanceCalls(PlannedRun run) =>
        (run.Spec.Protocol?.Governance ?? []).OrderBy(act => act.At).Select(act => act.Call);

    private static IReadOnlyList<SpecifiedChange> ChangesOf(PlannedRun run) => run.Spec.Upgrade!.Specified.Count > 0
        ? run.Spec.Upgrade.Specified
        : run.Spec.Upgrade.Strategy.Changes(run.Spec.Upgrade.Images, [.. GovernanceCalls(run)]);

    private static bool Executes(Role role) => role is Role.Execution or Role.Verification;

    private static Role[] RolesIn(Rollout rollout, PlannedRun run) =>
        [.. rollout.Nodes.Members.ToArray().Select(node => run.Spec.Nodes[node].Role)
            .Where(Executes).Distinct().Order()];

    /// <summary>Whether two behaviours can give different results for some chunk.</summary>
    public static bool Differ(Behaviour behaviour, Behaviour other) =>
        behaviour != other && (behaviour.ChangesChunks || other.ChangesChunks);

    /// <summary>How an image executes the first blocks of the run.</summary>
    private static Behaviour InitialBehaviourOf(Image image, PlannedRun run) => image.FirstOf(entry =>
        entry is { ExecutionVersion: null or 0, FromHeight: null, FromTime: null, FromVersion: null }
        && (entry.ProtocolVersion is null || entry.ProtocolVersion == run.Spec.Protocol?.Version));

    /// <summary>
    /// The first behaviour in <c>image</c> that is tied to no fork height or time, and is missing from <c>other</c>.
    /// </summary>
    private static Behaviour UntiedOnlyIn(Image image, Image other) =>
        image.FirstOf(entry => entry is { FromHeight: null, FromTime: null } && !other.Behaviours.Contains(entry));

    private static ulong[] RequestedVersions<T>(PlannedRun run)
        where T : ServiceEvent.Activation =>
        [.. GovernanceCalls(run).OfType<ContractCall.Emit>().Select(emit => emit.Event).OfType<T>()
            .Select(item => item.NewVersion)];

    private static string[] RequestedBoundaries(PlannedRun run) =>
        [.. GovernanceCalls(run).OfType<ContractCall.SetBoundary>().Select(set => set.Boundary.Version)];

    private static bool IsNeverActive(ImageBehaviour entry, PlannedRun run) =>
        (run.Spec.Upgrade!.Strategy.Readiness is null && entry.ProtocolVersion
            > RequestedVersions<ServiceEvent.ProtocolStateVersionUpgrade>(run)
                .Append(run.Spec.Protocol?.Version ?? 0).Max())
        || entry.ExecutionVersion > RequestedVersions<ServiceEvent.ExecutionVersionUpgrade>(run).Append(0UL).Max()
        || (entry.FromVersion is { } from
            && RequestedBoundaries(run).All(version => from.CompareTo(SemanticVersion.Parse(version)) > 0));

    /// <summary>
    /// Advice for a warning: the activation key to add to a behaviour, and any version range to add to its image.
    /// </summary>
    private static (string Fix, string Versions) AdviseActivation(PlannedRun run, string key, Image image)
    {
        if (key is "from-version") return ($"'{key}: {RequestedBoundaries(run).FirstOrDefault()}'", "");
        if (ChangesOf(run).OfType<SpecifiedChange.FromHeight>().FirstOrDefault() is { } change && key is "from-height")
            return (Invariant($"'{key}: {change.Height.Value}'"), "");
        if (ChangesOf(run).OfType<SpecifiedChange.FromTime>().FirstOrDefault() is { } timed)
            return ($"'{key}: {PlannedLength.Format(timed.Time)}'", "");
        (ulong version, VersionSupport support) = key is "execution-version"
            ? (RequestedVersions<ServiceEvent.ExecutionVersionUpgrade>(run).FirstOrDefault(1UL), image.Execution)
            : (RequestedVersions<ServiceEvent.ProtocolStateVersionUpgrade>(run)
                .FirstOrDefault((run.Spec.Protocol?.Version ?? 0) + 1), image.Protocol);
        return (Invariant($"'{key}: {version}'"),
            support.Reads(version) ? "" : Invariant($", and '{key}s: [{support.Oldest}, {version}]' in the image"));
    }
}
