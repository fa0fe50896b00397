using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>Rejects scenario keys that an <c>upgrade-study</c> would have to override or ignore. The study expands into
/// ordinary keys, which are called derived. Sets, sweeps, conditions and assumptions are checked too, and so are study
/// keys that exclude each other.</summary>
internal static class StudyConflicts
{
    private const string RemoveOrExpandAdvice = "remove it, or edit the output of 'flowsim plan FILE --expand'";

    private const string NoStudyAdvice = "remove this, or move it to a scenario with 'upgrade-study: {}'";

    private static readonly string[] DerivedKeys = ["grid", "state", "compressed", "expanded"];

    private static readonly string[] UnsupportedKeys = ["map", "tune"];

    private static readonly string[] RefusedKeys = [.. DerivedKeys, .. UnsupportedKeys];

    /// <summary>The keys that no hint proposes beside a study. Most keys of <c>upgrade</c> have a twin in it.</summary>
    private static readonly string[] UnproposedKeys = [.. RefusedKeys, "upgrade"];

    /// <summary>
    /// The scenario keys that need a paired comparison of sets, which a study with <c>rare-cause</c> does not make.
    /// </summary>
    private static readonly string[] PairedKeys = ["decides", "limits", "sweep", "conditions", "challenge"];

    private static readonly string[] DerivedProtocolKeys =
    [
        "staking-views", "dkg-phase-views", "safety-threshold", "extension-views", "join-phase", "join-poll-interval",
        "members", "governance",
    ];

    /// <summary>Whether the scenario has a study that forbids the key, regardless of its value.</summary>
    public static bool IsRefused(YamlMapping scenario, string key) =>
        scenario.Find(StudyFormat.Key.Key) is not null && RefusedKeys.Contains(key);

    /// <summary>Whether a key can be added to a scenario without conflicting with an <c>upgrade-study</c>.</summary>
    /// <param name="scenario">The scenario as written.</param>
    /// <param name="parentKey">The enclosing section's key; empty for the top level.</param>
    public static bool Allows(YamlMapping scenario, string parentKey, string key)
    {
        if (scenario.Find(StudyFormat.Key.Key) is not null) return FitsStudy(parentKey, key);
        // Only the study itself can then cause a conflict.
        return key != StudyFormat.Key.Key || UnproposedKeys.All(refused => scenario.Find(refused) is null);
    }

    private static bool FitsStudy(string parentKey, string key) => parentKey switch
    {
        "" => !UnproposedKeys.Contains(key),
        "conditions" or "instead" => key is not "upgrade",
        "sets" => !UnproposedKeys.Contains(key) && key is not "epoch" && !IsNodeCountKey(key),
        "protocol" => !DerivedProtocolKeys.Contains(key),
        "epoch" => key is "target-view-time",
        "pipeline" => key is not "behaviours",
        _ => parentKey != DivergenceWindowFormat.Key.Key,
    };

    /// <summary>Rejects scenario keys that conflict with its <c>upgrade-study</c>.</summary>
    /// <exception cref="ScenarioException">A key conflicts with the study.</exception>
    public static void Validate(YamlMapping scenario)
    {
        foreach (YamlMapping layer in LayersOf(scenario)) StudyOverlay.Validate(layer, ExplainFixedEvents(scenario));
        RejectKeys(scenario, DerivedKeys.Contains, key => $"'upgrade-study' derives '{key}'; {RemoveOrExpandAdvice}");
        RejectKeys(scenario, UnsupportedKeys.Contains, key => "'upgrade-study' compares strategies by how often nodes "
            + $"diverge, and does not support '{key}'; remove it, or move it to a separate scenario");
        RejectKeys(scenario.Find("epoch"), key => key is not "target-view-time", key => "'upgrade-study' fits the "
            + $"epochs to the rollout, and takes only 'target-view-time' here, not '{key}'; {RemoveOrExpandAdvice}");
        RejectDerivedProtocol(scenario.Find("protocol"));
        RejectKeys(scenario.Find(DivergenceWindowFormat.Key.Key), isRefused: _ => true,
            _ => "'upgrade-study' derives the window's last height; write only the period, such as 0s..10m");
        RejectBehaviours(scenario);
        if (RareCauseFormat.Key.IsSetIn(scenario.Find(StudyFormat.Key.Key)))
            RejectKeys(scenario, PairedKeys.Contains,
                key => $"'{key}' needs paired verdicts, and the seeds that 'rare-cause' "
                + "screens are not a random sample; remove one of the two");
        foreach (YamlMapping set in scenario.Find("sets")?.ItemsOrSelf.OfType<YamlMapping>() ?? []) ValidateInSet(set);
        foreach ((YamlEntry entry, InputPath input) in SweepFactors.FactorsIn(scenario))
        {
            if (input.Root == ModelFormat.Epoch) throw entry.Key.At.Error(SharedScheduleMessage(entry.Key.Text));
            // A factor that can be swept must obey the rules for a set that writes its key.
            if (input.WhyNotSweepable is null) ValidateInSet(input.Put(Yaml.Mapping(), entry.Key));
        }

        foreach (YamlMapping condition in scenario.Find("conditions")?.ItemsOrSelf.OfType<YamlMapping>() ?? [])
            ValidateInCondition(condition);

        foreach (YamlNode assumption in scenario.Find("assumed")?.ItemsOrSelf ?? [])
        {
            foreach (YamlNode variant in (assumption as YamlMapping)?.Find("instead")?.ItemsOrSelf ?? [])
                RejectKeys(variant is YamlMapping keys ? WithEditedLists(keys) : variant,
                    key => key is "nodes" or "epoch" or "protocol",
                    key => $"'upgrade-study' derives its plan from '{key}', so an assumption cannot vary it; write a "
                        + "second scenario");
        }
    }

    /// <summary>Why a study can take no overlay that changes what operators do; null if it can.</summary>
    public static string? ExplainFixedEvents(YamlMapping scenario)
    {
        YamlNode? study = scenario.Find(StudyFormat.Key.Key);
        if (OrderingFormat.Key.IsSetIn(study)) return "'orderings' simulates fixed events";
        return RareCauseFormat.Key.IsSetIn(study) ? "'rare-cause' predicts the events from the study's own keys" : null;
    }

    /// <summary>The scenario, its sets and variants, and each factor of its sweep as the keys of a set.</summary>
    private static IEnumerable<YamlMapping> LayersOf(YamlMapping scenario) =>
        ((string[])["sets", "conditions"]).SelectMany(key => scenario.Find(key)?.ItemsOrSelf ?? [])
            .Concat(KeyPath.Values(scenario, "assumed.instead").SelectMany(variants => variants.ItemsOrSelf))
            .OfType<YamlMapping>().Prepend(scenario)
            .Concat(SweepFactors.FactorsIn(scenario).Where(factor => factor.Input.WhyNotSweepable is null)
                .Select(factor => factor.Input.Put(Yaml.Mapping(), factor.Entry.Key)));

    /// <summary>Rejects the keys that a condition of a study cannot have.</summary>
    public static void ValidateInCondition(YamlMapping condition)
    {
        condition = WithEditedLists(condition);
        RejectKeys(condition, key => key is "nodes" or "epoch", key => "'upgrade-study' derives one plan for all "
            + $"conditions from '{key}', so a condition cannot vary it; write a second scenario");
        RejectDerivedProtocol(condition.Find("protocol"));
    }

    /// <summary>
    /// Rejects sets and sweeps that override <c>upgrade-study</c> keys in a scenario without a study.
    /// </summary>
    public static void ValidateOverrides(IEnumerable<WrittenSet> sets)
    {
        if (sets.FirstOrDefault(set => set.Study is not null) is not { } offender) return;
        YamlScalar? factor =
            offender.Levels.FirstOrDefault(level => InputList.FindByName(level.Key.Text)!.BelongsToStudy)?.Key;
        InputPath? studyInput = factor is not null ? InputList.FindByName(factor.Text)
            : InputList.All.FirstOrDefault(
                input => input.BelongsToStudy && input.WrittenIn(offender.Sections) is YamlScalar);
        // The user may have meant the same input of the scenario's scripted 'upgrade'.
        string? samePath = studyInput?.Path.Replace(StudyFormat.Key.Key, OverrideLayer.Upgrade.Key);
        InputPath? scripted = InputList.All
            .FirstOrDefault(input => input.IsInScriptedUpgrade
                && (input.Field == studyInput?.Field || input.Path == samePath));
        string subject = factor is null ? "a set overrides keys" : $"'{factor.Text}' is a factor";
        string advice = scripted is null ? NoStudyAdvice : $"for its 'upgrade', write '{scripted.Path}'";
        SourcePosition position = factor?.At ?? offender.Study!.At;
        throw position.Error($"{subject} of an 'upgrade-study', and this scenario has none; {advice}");
    }

    /// <summary>Rejects the <c>upgrade-study</c> keys that conditions and assumptions may not override.</summary>
    public static void ValidateInVariants(WrittenScenario scenario)
    {
        foreach (ModelVariant variant in scenario.StudyOverrides)
        {
            if (scenario.Study is null)
                throw variant.Study!.At.Error($"'{variant.Name.Text}' overrides keys of an 'upgrade-study', and this "
                    + "scenario has none; " + NoStudyAdvice);
            RejectKeys(variant.Study,
                key => FindStudyField(key) is { SharedBecause: not null } or { SweepRefusalAdvice: not null },
                key => $"'{key}' cannot differ between conditions or assumptions, which all have the same arms, seeds "
                    + "and schedule; write it in the scenario's 'upgrade-study'");
        }
    }

    /// <summary>Rejects combining <c>verifiers: by-operator</c> with <c>max-version</c>.</summary>
    public static void RejectByOperatorWithMaxVersion(WrittenStudy study)
    {
        if (study is { HasMaxVersion: true, Procedure.ByOperatorAt: { } position })
            throw position.Error("under a maximum version, verification nodes stop by themselves; write 'verifiers: "
                + "like-execution' beside 'max-version'");
    }

    /// <summary>Rejects <c>never: 100%</c> under any strategy but <c>rolling</c>, as those activate the release even if
    /// no node has it.</summary>
    public static void RejectActivationWithoutRollout(WrittenStudy study)
    {
        if (study.Rollout.MissedWaveChance == StudyFormat.OneInMillionths
            && study.Strategies.FirstOrDefault(strategy => strategy != StrategySetup.Rolling) is { } other)
            throw study.At.Error($"with 'never: 100%' there is no rollout, which '{other.Name}' needs; write less, or "
                + "for a control that does not upgrade, also 'strategies: [rolling]'");
    }

    /// <summary>Rejects screening for orderings with late operators, whose steps the screening cannot predict.
    /// </summary>
    public static void RejectLateOperatorsWithRareCause(WrittenStudy study)
    {
        if (study is { RareCause.IsUnsafeOrderings: true, Rollout.Late.At: var position })
            throw position
                .Error("'rare-cause' predicts when each node is upgraded, and cannot with late operators; remove "
                + "one of the two");
    }

    /// <summary>Drops the empty lists under <c>protocol</c> that would clear what a study derives.</summary>
    public static YamlNode WithoutDerivedLists(YamlNode node, bool isProtocol = false) => node switch
    {
        YamlList list => list with { Items = [.. list.Items.Select(item => WithoutDerivedLists(item))] },
        YamlMapping keys => keys with
        {
            Entries = [.. keys.Entries.Where(entry => !isProtocol || !IsEmptyDerivedList(entry))
                .Select(kept => kept with { Value = WithoutDerivedLists(kept.Value, kept.Key.Text is "protocol") })],
        },
        _ => node,
    };

    private static bool IsEmptyDerivedList(YamlEntry entry) =>
        entry.Value is YamlList { Items.Count: 0 } && DerivedProtocolKeys.Contains(entry.Key.Text);

    /// <summary>Adds the key of each list whose entries a layer edits, so that such edits are checked too.</summary>
    private static YamlMapping WithEditedLists(YamlMapping layer) =>
        ListEdits.EditsIn(layer).Aggregate(layer, (all, edit) => edit.Key.List.Put(all, edit.Value));

    private static void ValidateInSet(YamlMapping set)
    {
        set = WithEditedLists(set);
        RejectKeys(set, DerivedKeys.Contains,
            key => $"'upgrade-study' derives '{key}'; in a set, write what differs under 'upgrade-study'");
        RejectKeys(set, key => key is "epoch", SharedScheduleMessage);
        RejectNodeCounts(set);
        RejectBehaviours(set);
        RejectDerivedProtocol(set.Find("protocol"));
        RejectKeys(set.Find(StudyFormat.InSet.Key), key => FindStudyField(key)?.SharedBecause is not null,
            key => $"'{key}' cannot differ between sets, as {FindStudyField(key)!.SharedBecause}; write it in the "
                + "scenario's 'upgrade-study'");
    }

    private static Field? FindStudyField(string key) => InputList.FindByName($"{StudyFormat.Key.Key}.{key}")?.Field;

    private static void RejectBehaviours(YamlMapping keys) => RejectKeys(keys.Find("pipeline"),
        key => key is "behaviours",
        _ => "in an 'upgrade-study' the images determine how nodes execute; remove 'behaviours', and write the "
            + "share of chunks under 'change'");

    private static void RejectNodeCounts(YamlNode? section) =>
        RejectKeys(section, IsNodeCountKey, CommitteeFormat.DescribeConflictWithStudy);

    private static bool IsNodeCountKey(string key) => CountKey.All.Any(count => Suggestions.IsSame(count.Key, key));

    private static string SharedScheduleMessage(
        string key) => $"'{key}' cannot differ between the sets of an 'upgrade-study', "
        + "which share one activation time and height; write 'epoch: { target-view-time: … }' under the scenario, "
        + "and a second scenario for another value";

    private static void RejectDerivedProtocol(YamlNode? section) => RejectKeys(section,
        key => DerivedProtocolKeys.Any(derived => Suggestions.IsSame(derived, key)),
        key => $"'upgrade-study' derives '{key}' from its rollout, joiners and strategies; {RemoveOrExpandAdvice}");

    /// <summary>Throws at the first refused key of a section, unless its value is empty.</summary>
    private static void RejectKeys(YamlNode? section, Func<string, bool> isRefused, Func<string, string> messageFor)
    {
        foreach (YamlEntry entry in (section as YamlMapping)?.Entries ?? [])
        {
            if (isRefused(entry.Key.Text) && !entry.Value.IsEmpty)
                throw entry.Key.At.Error(messageFor(entry.Key.Text));
        }
    }
}
