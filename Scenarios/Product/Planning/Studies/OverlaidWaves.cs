using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Applies paths such as <c>upgrade.rollouts.habits</c> to the rollouts into which a study expands its waves.
/// Restarts at the upgrade height, staged images and procedures are no waves.</summary>
/// <param name="variant">The study in one set, in simulated time.</param>
internal sealed class OverlaidWaves(StudyVariant variant, StudySchedule schedule, StudyClock clock)
{
    private const string Habits = "habits";

    /// <summary>The indexes of the rollouts that a path changes: every role's, or those of its role or number.
    /// </summary>
    public static IEnumerable<int> Select(YamlNode? rollouts, EntryKey path)
    {
        IReadOnlyList<YamlNode> items = rollouts?.ItemsOrSelf ?? [];
        EntryAddress address = path.Steps[1].Entry!;
        return from entry in items.Cast<YamlMapping>().Index()
               let rollout = entry.Item
               where IsInWaves(rollout)
               where address.MatchingIndexes(items).Contains(entry.Index) || IsOfRole(rollout, address.Text)
               select entry.Index;
    }

    /// <summary>Whether a key can keep a node offline until a later wave.</summary>
    public static bool CanOverlapWaves(OverlayPart part) =>
        part.Section is "images" or "operators" || part.Name.Split('.').Contains(Habits);

    /// <summary>Writes the study's <c>max-offline</c> also where its own waves could not reach it.</summary>
    public YamlNode WithLimits(YamlNode rollouts) =>
        Yaml.List(rollouts.ItemsOrSelf.Cast<YamlMapping>().Select(WithLimit));

    /// <summary>An arm's rollouts with some changes, in their order.</summary>
    public YamlNode Edit(YamlNode rollouts, IReadOnlyList<OverlayPart> edits)
    {
        InputPath list = edits[0].Edit!.List;
        YamlMapping keys = list.Put(Yaml.Mapping(), rollouts);
        foreach (OverlayPart edit in edits)
        {
            foreach (int index in Select(rollouts, edit.Edit!))
            {
                int?[] entryIndexes = new int?[edit.Edit!.Steps.Length];
                entryIndexes[1] = index;
                keys = edit.Edit.Put(keys, edit.Value, entryIndexes);
            }
        }

        return Yaml.List(list.WrittenIn(keys)!.ItemsOrSelf.Cast<YamlMapping>().Select(WithoutDefaultLimit)
            .Select(rollout => rollout.Find(Habits) is YamlMapping habits ? ByHabits(rollout, habits) : rollout));
    }

    /// <summary>The roles whose waves are no longer the study's, in rollouts that have been edited.</summary>
    public static OverlaidRoles FindRoles(YamlNode? rollouts)
    {
        return new OverlaidRoles(RolesOf(rollout => rollout.Find(Habits) is not null), RolesOf(IsByOperator));

        Role[] RolesOf(Func<YamlMapping, bool> isChosen) =>
        [
            .. RolesFormat.All.Where(role => (rollouts?.ItemsOrSelf ?? []).Cast<YamlMapping>().Any(rollout =>
                isChosen(rollout) && IsOfRole(rollout, NodesFormat.NameOf(role)))),
        ];
    }

    private static bool IsInWaves(YamlMapping rollout) => rollout.Find("window") is not null
        && (rollout.Find("not-before-height") ?? rollout.Find("procedure")) is null;

    private YamlMapping WithLimit(YamlMapping rollout)
    {
        if (!IsInWaves(rollout) || rollout.Find("max-offline") is not null) return rollout;
        // Execution nodes that go one by one wait for each other anyway.
        long? limit = RolesFormat.All.Where(role => IsOfRole(rollout, NodesFormat.NameOf(role)))
            .Where(role => role is not Role.Execution || variant.Waves.OneByOne is null)
            .Min(role => variant.Waves.WavesOf(role).LimitOnAllNodes);
        return limit is not { } share ? rollout : rollout.With(Yaml.Mapping(
            ("max-offline", Scalars.Percent.TextOf(share)), ("wait-for", RolloutFormat.Started)));
    }

    private static bool IsOfRole(YamlMapping rollout, string name) =>
        KeyPath.Values(rollout, "of.role").Any(role => FlowText.Format(role) == name);

    private static bool IsByOperator(YamlMapping rollout) =>
        rollout.Find("by") is YamlScalar unit && Suggestions.IsSame(unit.Text, "operator");

    /// <summary>An operator restarts all its nodes together, whatever a study's default limit allows.</summary>
    private YamlMapping WithoutDefaultLimit(YamlMapping rollout)
    {
        if (!IsByOperator(rollout)) return rollout;
        if (variant.Study.Rollout.MaxOffline is not null)
            throw rollout.Find("by")!.At
                .Error("all nodes of an operator restart together; remove the study's 'rollout.max-offline'");
        YamlMapping unlimited = rollout.With("max-offline", null);
        return rollout.Find("waves") is null ? unlimited.With("wait-for", null) : unlimited;
    }

    /// <summary>Replaces a role's waves by its operators' habits, for which they have the time of the waves.</summary>
    private YamlMapping ByHabits(YamlMapping rollout, YamlMapping habits)
    {
        RejectConflicts(habits);
        YamlMapping timing = Yaml.Mapping((PaceFormat.Deadline.Key, variant.Waves.Length),
            (PaceFormat.CompressedBy.Key, clock.Factor > 1 ? clock.Factor : null));
        return rollout.With("window", null).With("waves", null).With("wave-time", null)
            .With("from", Yaml.At(habits.At, schedule.TimesOf(variant).WavesFrom))
            .With(Habits, habits.With((YamlMapping)Yaml.At(habits.At, timing)!));
    }

    private void RejectConflicts(YamlMapping habits)
    {
        if ((habits.Find(PaceFormat.Deadline.Key) ?? habits.Find(PaceFormat.CompressedBy.Key)) is { } derived)
            throw derived.At.Error("'upgrade-study' derives this; write 'rollout.over' under 'upgrade-study' instead");
        StudyRollout rollout = variant.Study.Rollout;
        if (rollout is not { Canary: null, Gate: null, IsOneByOne: false } || rollout.Soak > SimDuration.Zero)
            throw habits.At.Error("with 'habits', each operator chooses a time, so there are no waves; remove the "
                + "study's 'canary', 'gate', 'soak' and 'waves: one-by-one'");
        if (variant.Real.Waves.Length < StudyClock.ShortestCompressedTime)
            throw habits.At.Error("with 'habits', operators take hours or days, and the rollout lasts only "
                + $"{StudyText.Interval(variant.Real.Waves.Length)}; write their notice as 'rollout: {{ over: 168h }}' "
                + "under 'upgrade-study'");
    }
}

/// <summary>The roles of a set whose waves an overlay has changed.</summary>
/// <param name="ByHabits">Those whose operators choose their own times, and so have no waves.</param>
/// <param name="ByOperator">Those in which an operator's nodes restart together.</param>
internal sealed record OverlaidRoles(IReadOnlyList<Role> ByHabits, IReadOnlyList<Role> ByOperator)
{
    public static readonly OverlaidRoles None = new([], []);

    /// <summary>Whether a role's waves have the sizes that the study gave them.</summary>
    public bool KeepsWavesOf(Role role) => !ByHabits.Contains(role) && !ByOperator.Contains(role);

    public OverlaidRoles Union(OverlaidRoles other) =>
        new([.. ByHabits.Union(other.ByHabits)], [.. ByOperator.Union(other.ByOperator)]);
}
