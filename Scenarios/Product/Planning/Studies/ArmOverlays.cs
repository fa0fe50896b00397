using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Lays a study's <see cref="StudyOverlay"/> over the <c>upgrade</c> of each arm.</summary>
/// <remarks>The layers merge as a set's keys do. But a key reaches only the arms whose strategy has a use for it,
/// further images follow the study's own, and times are real ones, like the study's.</remarks>
/// <param name="variants">The applicable conditions and assumption variants, in ascending precedence.</param>
internal sealed class ArmOverlays(
    WrittenScenario text, IReadOnlyList<ModelVariant> variants, StudySchedule schedule, StudyClock clock,
    StudyPeriod period)
{
    private const string Key = "upgrade", Images = "images", Rollouts = "rollouts";

    private static readonly ScalarShape<SimDuration> AnyTime =
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400));

    /// <summary>Each written key by its position, and whether it has reached an arm so far.</summary>
    private readonly OrderedDictionary<SourcePosition, (OverlayPart Part, bool IsUsed)> uses = [];

    private readonly Dictionary<string, OverlaidRoles> rolesBySet = [];

    /// <summary>The roles whose waves have changed in a set's arms so far.</summary>
    public OverlaidRoles RolesOf(StudyVariant variant) =>
        rolesBySet.GetValueOrDefault(variant.Set.Name, OverlaidRoles.None);

    public YamlMapping[] LayersOf(PlannedArm arm) => StudyOverlay.LayersOf(text, arm.Variant.Set, variants);

    /// <summary>Whether an arm's overlay has a key that can matter under <c>hcu</c>.</summary>
    public bool ChangesHcu(PlannedArm arm) =>
        LayersOf(arm).SelectMany(StudyOverlay.PartsOf).Any(part => part.Path is not StudyOverlay.Flips);

    /// <summary>An arm's <c>upgrade</c> with its overlay.</summary>
    /// <param name="own">The keys that the study derives for this arm alone.</param>
    /// <param name="shared">The keys that it derives for all arms, which lie below those.</param>
    /// <exception cref="ScenarioException">The overlay conflicts with the study.</exception>
    public YamlMapping ApplyTo(PlannedArm arm, YamlMapping own, YamlMapping shared)
    {
        if (LayersOf(arm) is not [_, ..] layers) return own;
        YamlMapping derived = shared.With(own);
        OverlayPart[] all = [.. layers.SelectMany(StudyOverlay.PartsOf)];
        List<OverlayPart> edits = [];
        OverlaidWaves waves = new(arm.Variant, schedule, clock);
        YamlMapping upgrade = own;
        if (all.Any(OverlaidWaves.CanOverlapWaves) && own.Find(Rollouts) is { } rollouts)
            upgrade = own.With(Rollouts, waves.WithLimits(rollouts));
        foreach (OverlayPart part in all)
        {
            RejectConflicts(part, derived, hasJoiners: arm.Variant.Network.Joiners.Count > 0);
            bool isUsed = Reaches(part, arm, derived, all);
            uses[part.At] = (part, isUsed || uses.GetValueOrDefault(part.At).IsUsed);
            if (!isUsed) continue;
            if (part.Edit is not null)
            {
                edits.Add(part);
                continue;
            }

            // A list discards the changes to the one that it replaces, but the study's images are never replaced.
            edits.RemoveAll(edit => edit.Section == part.Path && part.Path is not Images);
            upgrade = Merge(upgrade, part, derived);
        }

        foreach (IGrouping<string, OverlayPart> list in edits.GroupBy(edit => edit.Section))
        {
            upgrade = upgrade.With(list.Key, list.Key is Rollouts
                ? waves.Edit(upgrade.Find(Rollouts)!, [.. list])
                : EditList(upgrade, [.. list]));
        }

        rolesBySet[arm.Variant.Set.Name] = RolesOf(arm.Variant).Union(OverlaidWaves.FindRoles(upgrade.Find(Rollouts)));
        if (clock.Factor > 1) upgrade = upgrade.MapScalars(InSimulatedTime);
        RejectUnobservedMistakes(upgrade);
        return upgrade;
    }

    /// <summary>Rejects a key that has reached none of the arms.</summary>
    public void RejectUnused()
    {
        if (uses.Values.FirstOrDefault(use => !use.IsUsed).Part is not { } part) return;
        if (part.Section is "strategy") throw StudyOverlay.UnusedOptionError(part);
        string lack = part.Section switch
        {
            Rollouts => "has such a rollout in waves",
            "reference" => "is 'rolling'",
            _ => "stops outdated nodes",
        };
        throw part.At.Error($"'{part.Name}' has no effect, as none of the study's strategies {lack}; remove it, or "
            + "change 'strategies'");
    }

    /// <summary>A sentence that names the written keys; none without any.</summary>
    public IEnumerable<string> Describe()
    {
        string[] names = [.. uses.Values.Select(use => $"'{use.Part.Name}'").Distinct()];
        if (names is not []) yield return $"The file overrides the study's plan with {Words.List(names)}.";
    }

    private static bool Reaches(OverlayPart part, PlannedArm arm, YamlMapping derived, OverlayPart[] all)
    {
        bool hasReleases = derived.Find("releases") is not null;
        return part switch
        {
            { Section: "strategy" } => StrategyFormat.Kinds.First(kind => kind.Name == arm.Strategy.Name).Keys
                .Any(key => part.Path == $"strategy.{key.Key}"),
            { Section: Rollouts } => OverlaidWaves.Select(derived.Find(Rollouts), part.Edit!).Any(),
            { Section: "releases" } => hasReleases,
            { Section: "reference" } => arm.Strategy.Name == StrategySetup.Rolling.Name,
            { Path: "operators.asleep" or "operators.asleep-delay" } => hasReleases
                || arm.Strategy == StrategySetup.Spork || derived.Find("recovery") is not null
                || all.Any(other => other.Path is "recovery"),
            _ => true,
        };
    }

    private static YamlMapping Merge(YamlMapping upgrade, OverlayPart part, YamlMapping derived)
    {
        if (part.Path is Images)
            return upgrade.With(Images, derived.Find(Images)!.ItemsOrSelf.Concat(part.Value.ItemsOrSelf));
        // The written rules replace the network's own results as the reference.
        if (part.Path is "specified" && !part.Value.IsEmpty) upgrade = upgrade.With("reference", null);
        YamlMapping keys = new YamlMapping(part.At, []).Put(part.Value, part.Path.Split('.'));
        return (YamlMapping)UpgradeFormat.Section.Merge(upgrade, keys);
    }

    private static YamlNode? EditList(YamlMapping upgrade, OverlayPart[] edits) => ListEdits.Edited(
        edits[0].Edit!.List, Yaml.Mapping((Key, upgrade)), edits.Select(edit => (edit.Edit!, edit.Value)), "the study");

    private void RejectConflicts(OverlayPart part, YamlMapping derived, bool hasJoiners)
    {
        if (part.Section is "initial" && derived.Find("initial") is not null)
            throw part.DerivedError(hasJoiners ? "joiners.on-old-image" : "outdated");
        if (part.Section is "recovery" && derived.Find("recovery") is not null) throw part.DerivedError("recovery");
        bool hasRealTimes = part.Section is "recovery" or "specified"
            || part.Path is "strategy.also-stop" or "operators.asleep" or "operators.asleep-delay"
            || part.Path.EndsWith("-downtime", StringComparison.Ordinal)
            || part.Path.EndsWith("-migration", StringComparison.Ordinal);
        if (hasRealTimes && clock.Factor > 1)
            throw part.At.Error($"'{part.Name}' cannot be compressed; write 'time-compression: 1' under "
                + "'upgrade-study', or remove it");
    }

    /// <summary>A mistake after the divergence window would seem to do no harm.</summary>
    private void RejectUnobservedMistakes(YamlMapping upgrade)
    {
        SimDuration end = period.Window.Until - SimTime.Zero;
        if (KeyPath.Values(upgrade, "mistakes.at").FirstOrDefault(time => AnyTime.Read(time) >= end) is { } late)
            throw late.At.Error($"the study observes its runs only for {StudyText.Format(clock.Real(end))}; choose an "
                + "earlier time, or write a longer 'observe' under 'upgrade-study'");
    }

    private string InSimulatedTime(string path, string value) =>
        path.Replace("[]", "").Split('/')
            is [_, "mistakes" or "releases", "at"] or [_, "mistakes", "backup"] or [_, "rollouts", "lead"]
            ? StudyText.Format(clock.Simulated(AnyTime.Parse(value)))
            : value;
}
