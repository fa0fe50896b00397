using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>A scenario with its invalid parts removed, so that the rest can be validated and further errors found. It
/// is never simulated. Validation rules are named as in <c>Planning/Rules</c>, by class and method.</summary>
/// <param name="Scenario">The remaining YAML.</param>
/// <param name="SkippedRules">The plan rules to skip, because they would report the removed parts as missing.</param>
internal sealed record Draft(YamlMapping Scenario, IReadOnlyList<string> SkippedRules)
{
    /// <summary>The maximum YAML depth of a removable part, reached by an image behaviour in a grid strategy.</summary>
    private const int MaxDepth = 7;

    private const string MetricsRule = "QuestionRules.Metrics";
    private const string NothingNewRule = "RolloutRules.NothingNew";
    private const string HabitsRule = "OperatorRules.Habits";
    private const string ReleasesRule = "RolloutRules.Releases";
    private const string BoundariesRule = "GovernanceRules.Boundaries";
    private const string DrainRule = "DrainRules.OneBoundary";
    private const string VersionsRule = "GovernanceRules.Versions";

    private static readonly string[] RulesThatNeedGovernance =
        ["StrategyRules.Awaited", ReleasesRule, NothingNewRule, "ImageRules.Specified", "ImageRules.Bugs", DrainRule];

    /// <summary>
    /// The removable scenario parts by YAML path suffix, each with the validation rules to skip once it is removed.
    /// </summary>
    private static readonly (string Path, string[] Rules)[] RemovableParts =
    [
        (".faults[]", [MetricsRule]), (".liars[]", [MetricsRule]), (".outages", [MetricsRule]), (".expect[]", []),
        (".limits[]", []), (".margins", []), (".calm-from", []), (".may-halt", []), (".warmup-views", []),
        (".processing", []), (".challenge", []), (".tune", []), (".divergence-window", []), (".grid.scoreboard", []),
        (".grid.role", []), (".grid.sensitivities", []), (".cases[].class", []), (".cases[].of", []),
        (".protocol.members[]", [MetricsRule]), (".protocol.governance[]", [MetricsRule, .. RulesThatNeedGovernance]),
        (".upgrade.rollouts[]", [NothingNewRule]), (".upgrade.mistakes[]", [NothingNewRule]),
        (".upgrade.releases[]", [NothingNewRule, HabitsRule, DrainRule]),
        (".upgrade.recovery[]", [HabitsRule, MetricsRule]),
        (".upgrade.initial[]", [NothingNewRule, "ImageRules.First"]), (".upgrade.operators", []),
        (".upgrade.specified", [BoundariesRule, VersionsRule]), (".upgrade.drain", []),
        (".images[].behaviours[]", ["StrategyRules.HeightInImage", "StrategyRules.TimeInImage"]),
        (".images[].bugs[]", []), (".images[].messages", []), (".images[].parameters", []),
    ];

    /// <summary>
    /// Validation rules that can be skipped after they fail, as no later rule relies on them. Each lists the rules that
    /// would repeat its error.
    /// </summary>
    private static readonly (string Rule, string[] Rules)[] SkippableRules =
    [
        ("StrategyRules.Awaited", RulesThatNeedGovernance), ("StrategyRules.HeightInImage", []),
        ("ImageRules.First", []),
        ("ImageRules.BesideBehaviours", []), ("ParameterRules.NoStart", []), ("StrategyRules.TimeInImage", []),
        ("ProtocolRules.ShortEpochs", ["ImageRules.Behaviours", "ImageRules.Bugs", "ImageRules.Specified",
            "OperatorRules.Recoveries", "OperatorRules.AbsentNodes", "MemberRules.ThinEpochs", MetricsRule]),
    ];

    /// <summary>Required keys on which no rule depends, with placeholder values.</summary>
    private static readonly (string Key, string Value)[] Placeholders =
        [("name", "unnamed"), ("question", "Why?"), ("seeds", "1")];

    /// <summary>Returns the draft without the cause of an error; null if validation cannot reliably continue.</summary>
    public Draft? Without(ScenarioException error)
    {
        if (error.At is not var (file, line, column)) return null;
        SourcePosition position = new(file, line, column);
        bool isFormatErrorElsewhere = error.Rule is null && !Contains(Scenario, position, []);
        if (isFormatErrorElsewhere) return this;
        // A misspelt key is corrected, unless it belongs in another section, in which case WithHome rewords the error.
        if (error.IntendedKey is { } key && ReferenceEquals(KeyHints.WithCorrectSection(error, Scenario), error))
        {
            YamlNode corrected = RenameKey(Scenario, position, key, new(ReferenceEqualityComparer.Instance));
            return this with { Scenario = (YamlMapping)corrected };
        }

        if (ReplaceTopLevelKey(error, position) is { } repaired) return this with { Scenario = repaired };
        List<string> rulesToSkip = [];
        List<YamlNode> removed = [];
        var remaining = (YamlMapping)Prune(Scenario, path: "", depth: 0, position, rulesToSkip, removed)!;
        // Other selectors may refer to a removed group, and would then get false errors.
        if (removed.Exists(HasGroup)) return null;
        if (removed.Count > 0) return new Draft(remaining, [.. SkippedRules, .. rulesToSkip]);
        if (Array.Find(SkippableRules, entry => entry.Rule == error.Rule) is not ({ } rule, { } repeating)) return null;
        return this with { SkippedRules = [.. SkippedRules, rule, .. repeating] };
    }

    private static bool HasGroup(YamlNode entry) => entry is YamlMapping keys
        && keys.Entries.SelectMany(yamlEntry => yamlEntry.Value.ItemsOrSelf).Any(SelectorFormat.Group.IsSetIn);

    /// <summary>Replaces or removes an invalid top-level key; null if that does not fix the error.</summary>
    private YamlMapping? ReplaceTopLevelKey(ScenarioException error, SourcePosition position)
    {
        foreach ((string key, string value) in Placeholders)
        {
            bool isAtFault = Scenario.Find(key) is { } invalid ? Contains(invalid, position, [])
                : position == Scenario.At && error.MissingKey == key;
            if (isAtFault) return Scenario.With(key, Yaml.Word(value));
        }

        // Drop a top-level key that exists nowhere in the format.
        if (error.Unknown is { HasNoSimilarKey: true, Key: var unknown }
            && Scenario.Entries.Any(entry => entry.Key.At == position)
            && KeyLocator.Describe(ScenarioFormat.Section, unknown) is null) return Scenario.With(unknown, null);
        return Scenario.Find("decides") is { } decides && Contains(decides, position, [])
            ? Scenario.With("decides", null).With("challenge", null).With("tune", null)
            : null;
    }

    /// <summary>Prunes the removable parts that contain a source position; null if the node itself is removed.
    /// </summary>
    private static YamlNode? Prune(
        YamlNode node, string path, int depth, SourcePosition position, List<string> rulesToSkip,
        List<YamlNode> removed)
    {
        // Never prune inside a condition or assumption: it might then override nothing, which is a new error.
        if (depth > MaxDepth || path is ".conditions" or ".assumed" || !Contains(node, position, [])) return node;
        if (Array.Find(RemovableParts, part => path.EndsWith(part.Path, StringComparison.Ordinal)).Rules is { } skipped)
        {
            rulesToSkip.AddRange(skipped);
            removed.Add(node);
            return null;
        }

        YamlNode? PruneChild(YamlNode inner, string step) =>
            Prune(inner, path + step, depth + 1, position, rulesToSkip, removed);
        if (node is YamlList list)
        {
            if (path.EndsWith(".governance", StringComparison.Ordinal))
                rulesToSkip.AddRange(RulesToSkipAfterAct(list, position));
            return list with { Items = [.. list.Items.Select(item => PruneChild(item, "[]")).OfType<YamlNode>()] };
        }

        if (node is not YamlMapping mapping) return node;
        if (path is ".sets[]" && WithoutParameters(mapping, position) is { } setWithoutParameters)
        {
            removed.Add(node);
            return setWithoutParameters;
        }

        if (NeedsRemovedImage(mapping, position))
        {
            mapping = mapping.With(RunbookFormat.Key, null);
            rulesToSkip.AddRange([HabitsRule, MetricsRule]);
        }

        return mapping with
        {
            Entries = [.. from entry in mapping.Entries
                          let value = PruneChild(entry.Value, $".{entry.Key.Text}")
                          where value is not null
                          select entry with { Value = value }],
        };
    }

    /// <summary>Whether an upgrade has a runbook that takes its image from the rollout or release with the error.
    /// </summary>
    private static bool NeedsRemovedImage(YamlMapping upgrade, SourcePosition position) =>
        upgrade.Find(RunbookFormat.Key) is not (null or YamlList)
        && ((string[])["rollouts", "releases"])
            .Any(key => upgrade.Find(key) is { } list && Contains(list, position, []));

    /// <summary>
    /// Removes all of a set's flags and constants if one of them has the error, since they depend on each other.
    /// </summary>
    private static YamlMapping? WithoutParameters(YamlMapping set, SourcePosition position)
    {
        static bool IsParameter(YamlEntry entry) => ParameterFormat.AllFields.Any(field => field.Key == entry.Key.Text);
        if (!set.Entries.Any(entry => IsParameter(entry) && Contains(entry.Value, position, []))) return null;
        return set with { Entries = [.. set.Entries.Where(entry => !IsParameter(entry))] };
    }

    /// <summary>The validation rules to skip after removing the governance action at a source position.</summary>
    private static IEnumerable<string> RulesToSkipAfterAct(YamlList acts, SourcePosition position)
    {
        static bool HasAnyKey(YamlNode act, params string[] keys) =>
            keys.Any(key => (act as YamlMapping)?.Find(key) is { });
        foreach (YamlNode act in acts.Items.Where(act => Contains(act, position, [])))
        {
            if (HasAnyKey(act, "eject", "recover", "extension-views", "parameters")) continue;
            if (!HasAnyKey(act, "version-boundary", "delete-boundary", "freeze-period")) yield return VersionsRule;
            // Removing a boundary matters only to a later deletion, and removing a version upgrade never does.
            bool mayAffectBoundaries = HasAnyKey(act, "version-boundary")
                ? acts.Items.Any(other => HasAnyKey(other, "delete-boundary"))
                : !HasAnyKey(act, "protocol-version", "execution-version");
            if (mayAffectBoundaries) yield return BoundariesRule;
        }
    }

    /// <summary>Renames the key at a source position. Memoized, because YAML aliases share nodes.</summary>
    private static YamlNode RenameKey(YamlNode node, SourcePosition position, string key,
        Dictionary<YamlNode, YamlNode> renamed)
    {
        if (node is YamlScalar) return node;
        if (renamed.TryGetValue(node, out YamlNode? known)) return known;
        return renamed[node] = node switch
        {
            YamlList list =>
                list with { Items = [.. list.Items.Select(item => RenameKey(item, position, key, renamed))] },
            YamlMapping mapping => mapping with
            {
                Entries = [.. mapping.Entries.Select(entry => new YamlEntry(
                    entry.Key.At == position ? entry.Key with { Text = key } : entry.Key,
                    RenameKey(entry.Value, position, key, renamed)))],
            },
            _ => node,
        };
    }

    /// <summary>Whether a source position lies in a node. <paramref name="seen"/> skips what YAML aliases share.
    /// </summary>
    private static bool Contains(YamlNode node, SourcePosition position, HashSet<object> seen) =>
        node.At == position || node switch
        {
            YamlScalar scalar =>
                position with { Column = scalar.At.Column } == scalar.At && position.Column > scalar.At.Column
                && position.Column <= scalar.At.Column + scalar.Text.Length,
            YamlList list => seen.Add(list.Items) && list.Items.Any(item => Contains(item, position, seen)),
            YamlMapping mapping => seen.Add(mapping.Entries)
                && mapping.Entries.Any(entry => entry.Key.At == position || Contains(entry.Value, position, seen)),
            _ => false,
        };
}
