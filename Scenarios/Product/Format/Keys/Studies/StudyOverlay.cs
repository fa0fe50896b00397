using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The keys of a script's <c>upgrade</c> that a layer writes beside an <c>upgrade-study</c>: the section, and
/// paths into its lists. A layer is the YAML mapping of a scenario, variant or set.</summary>
internal static class StudyOverlay
{
    public const string Flips = "strategy.flips";

    private const string Key = "upgrade";

    /// <summary>The names of the images that a study derives.</summary>
    private static readonly string[] StudyImages = ["old", "new", "older"];

    /// <summary>The keys that a study derives, by the study's own key for them.</summary>
    private static readonly (string StudyKey, string[] Paths)[] Derived =
    [
        ("strategies", ["strategy.name", "strategy.image", "images.protocol-versions", "images.execution-versions"]),
        ("verifiers", ["strategy.verifiers", "strategy.stop-height"]),
        ("verifier-restarts", ["rollouts.add-swap-delay", "rollouts.not-before-height"]),
        ("max-version", ["strategy.initial-max-version"]),
        ("spork-preparation", ["strategy.preparation"]),
        ("operators.downtime", ["operators.downtime"]),
        ("operators.swap-delay", ["operators.swap-delay"]),
        ("restarts", ["operators.restarts", "operators.crash-every",
            .. NodesFormat.Roles.Select(role => $"operators.{role.Name}-crash-every")]),
        ("restores", ["operators.restores"]),
        ("drain", ["drain"]),
        ("halt-risk", ["halt-risk"]),
        ("real-time", ["real-time"]),
        ("procedure", ["rollouts.procedure"]),
        ("procedure-settings", ["procedure-settings"]),
        ("rollout", ["rollouts", "rollouts.image", "rollouts.name"]),
        ("rollout.over", ["strategy.at", "rollouts.from", "rollouts.window", "rollouts.wave-time"]),
        ("rollout.waves", ["rollouts.waves", "rollouts.one-by-one"]),
        ("rollout.order", ["rollouts.after", "rollouts.after-previous"]),
        ("rollout.roles", ["rollouts.of"]),
        ("rollout.staged", ["rollouts.restart"]),
        ("rollout.max-offline", ["rollouts.max-offline"]),
        ("rollout.wait-for", ["rollouts.wait-for"]),
        ("rollout.gate", ["rollouts.gate"]),
        ("rollout.never", ["rollouts.never"]),
        ("rollout.late", ["late"]),
        ("change.release", ["images.name", "images.version"]),
        ("change.chunks-affected", ["images.behaviours"]),
        ("change.bug", ["images.bugs"]),
        ("change.processing", ["images.processing"]),
        ("change.start-up", ["images.start-up"]),
        ("change.switches", ["images.switches"]),
        ("change.flags", ["images.flags"]),
    ];

    /// <summary>A layer's overlay.</summary>
    public static YamlMapping In(YamlMapping layer) => layer with { Entries = [.. layer.Entries.Where(BelongsTo)] };

    public static bool IsIn(YamlMapping layer) => PartsOf(layer).Any();

    /// <summary>Whether a study's file has an overlay anywhere.</summary>
    public static bool IsUsedIn(WrittenScenario study) => study.HasOwnOverlay
        || study.Sets.Any(set => IsIn(set.Sections))
        || study.Conditions.Concat(study.Assumed.SelectMany(assumption => assumption.Instead))
            .Any(variant => IsIn(variant.Model));

    public static YamlMapping Without(YamlMapping layer) =>
        layer with { Entries = [.. layer.Entries.Where(entry => !BelongsTo(entry))] };

    /// <summary>Variants without the keys that the expansion of a study has applied already.</summary>
    public static ModelVariant[] Without(IEnumerable<ModelVariant> variants) =>
        [.. variants.Select(variant => variant with { Model = Without(variant.Model) })];

    /// <summary>The overlays of a set under some variants, in ascending precedence.</summary>
    public static YamlMapping[] LayersOf(WrittenScenario study, WrittenSet set, IReadOnlyList<ModelVariant> variants)
    {
        // A varied input is part of the study's keys already.
        ILookup<bool, YamlMapping> byOverridesSets = variants.Where(variant => !variant.IsInput)
            .ToLookup(variant => variant.OverridesSets, variant => variant.Model);
        YamlMapping[] layers = [study.Source!, .. byOverridesSets[false], set.Sections, .. byOverridesSets[true]];
        return [.. layers.Where(IsIn).Select(In)];
    }

    /// <summary>An arm's mechanism, with the activation rule that its overlays select.</summary>
    public static OrderingArm WithFlips(OrderingArm arm, IEnumerable<YamlMapping> layers)
    {
        OverlayPart? flips = layers.SelectMany(PartsOf).LastOrDefault(part => part.Path is Flips);
        return flips is null ? arm : arm with { Flips = StrategyFormat.Flips.Read(flips.Value) };
    }

    /// <summary>What a layer's overlay sets.</summary>
    public static IEnumerable<OverlayPart> PartsOf(YamlMapping layer)
    {
        foreach (YamlEntry entry in WrittenIn(layer.Find(Key)))
        {
            if (entry.Key.Text is not ("strategy" or "operators"))
                yield return new OverlayPart(entry.Key.Text, entry.Key.At, entry.Value);
            else
            {
                foreach (YamlEntry inner in WrittenIn(entry.Value))
                    yield return new OverlayPart($"{entry.Key.Text}.{inner.Key.Text}", inner.Key.At, inner.Value);
            }
        }

        foreach ((EntryKey key, YamlNode value) in ListEdits.EditsIn(In(layer)))
            yield return new OverlayPart($"{key.Steps[1].Field.Key}.{key.Steps[2].Field.Key}", value.At, value, key);

        static IEnumerable<YamlEntry> WrittenIn(YamlNode? section) =>
            ((section as YamlMapping)?.Entries ?? []).Where(entry => !entry.Value.IsNull);
    }

    /// <summary>Rejects the keys that a study derives.</summary>
    /// <param name="onlyFlipsBecause">Why the study takes no key but the activation rule; null if it does.</param>
    public static void Validate(YamlMapping layer, string? onlyFlipsBecause)
    {
        foreach (OverlayPart part in PartsOf(layer))
        {
            if (FindStudyKey(part) is { } studyKey) throw part.DerivedError(studyKey);
            if (onlyFlipsBecause is not null && part.Path is not Flips)
                throw part.At.Error($"{onlyFlipsBecause}, so it cannot follow '{part.Name}'; remove one of the two");
            if (part.Path is "images") RejectStudyImages(part.Value);
        }
    }

    /// <summary>The error for a key of a strategy that no arm has.</summary>
    public static ScenarioException UnusedOptionError(OverlayPart part)
    {
        string option = part.Path.Split('.')[1];
        StrategyKind kind = StrategyFormat.Kinds.First(kind => kind.Keys.Any(key => key.Key == option));
        return part.At.Error($"only '{kind.Name}' supports {option}; add it to the study's 'strategies'");
    }

    private static bool BelongsTo(YamlEntry entry) =>
        entry.Key.Text is Key || entry.Key.Text.StartsWith($"{Key}.", StringComparison.Ordinal);

    private static string? FindStudyKey(OverlayPart part)
    {
        // The runbook is a word or a section, and a scripted recovery has an alert.
        if (part.Path is "recovery")
            return part.Value is YamlList || (part.Value as YamlMapping)?.Find("when") is not null ? null : "recovery";
        if (part is { Section: "images", Edit.Steps: [_, { Entry.Text: var image }, ..] } && IsAddedImage(image))
            return null;
        return Derived.Where(entry => entry.Paths.Contains(part.Path)).Select(entry => entry.StudyKey).FirstOrDefault();
    }

    private static bool IsAddedImage(string address) => address is not "" && EntryAddress.NumberOf(address) is null
        && !StudyImages.Contains(address.Split('.')[0], StringComparer.OrdinalIgnoreCase);

    private static void RejectStudyImages(YamlNode images)
    {
        foreach (YamlMapping image in images.ItemsOrSelf.OfType<YamlMapping>())
        {
            if (image.Find("name") is YamlScalar name && StudyImages.Contains(name.Text))
                throw name.At.Error($"'upgrade-study' derives the image '{name.Text}'; write the release under "
                    + $"'change', or one key of the image by its path, as in 'upgrade.images.{name.Text}.schema: 1'");
        }
    }
}

/// <summary>One key of a <see cref="StudyOverlay"/>.</summary>
/// <param name="Path">Its first keys below <c>upgrade</c>, without an entry's address: <c>mistakes</c>,
/// <c>strategy.flips</c> or <c>rollouts.habits</c>.</param>
/// <param name="Edit">Its whole path if it changes a list's entry; otherwise null.</param>
internal sealed record OverlayPart(string Path, SourcePosition At, YamlNode Value, EntryKey? Edit = null)
{
    /// <summary>Its key directly under <c>upgrade</c>.</summary>
    public string Section => Path.Split('.')[0];

    /// <summary>Its path in messages.</summary>
    public string Name => Edit?.Path ?? $"upgrade.{Path}";

    public ScenarioException DerivedError(string studyKey) =>
        At.Error($"'upgrade-study' derives '{Name}'; write '{studyKey}' under 'upgrade-study' instead");
}
