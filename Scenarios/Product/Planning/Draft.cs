using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>A scenario with its invalid parts removed, so that the rest can be validated and further errors found. It
/// is never simulated. Validation rules are named as in <c>Planning/Rules</c>, by class and method.</summary>
/// <param name="Scenario">The remaining YAML.</param>
/// <param name="Unchecked">The plan rules to skip, because they would report the removed parts as missing.</param>
internal sealed record Draft(YamlMapping Scenario, IReadOnlyList<string> Unchecked)
{
    /// <summary>The maximum YAML depth of a removable part, reached by an image behaviour in a grid strategy.</summary>
    private const int MaxDepth = 7;

    private const string Metrics = "QuestionRules.Metrics";
    private const string NothingNew = "RolloutRules.NothingNew";
    private const string Habits = "OperatorRules.Habits";
    private const string Releases = "RolloutRules.Releases";
    private const string Boundaries = "GovernanceRules.Boundaries";
    private const string Drain = "DrainRules.OneBoundary";
    private const string Versions = "GovernanceRules.Versions";

    private static readonly string[] NeedGovernance =
        ["StrategyRules.Awaited", Releases, NothingNew, "ImageRules.Specified", "ImageRules.Bugs", Drain];

    /// <summary>
    /// The removable scenario parts by YAML path suffix, each with the validation rules to skip once it is removed.
    /// </summary>
    private static readonly (string Path, string[] Rules)[] RemovableParts =
    [
        (".faults[]", [Metrics]), (".liars[]", [Metrics]), (".outages", [Metrics]), (".expect[]", []),
        (".limits[]", []), (".margins", []), (".calm-from", []), (".may-halt", []), (".warmup-views", []),
        (".processing", []), (".challenge", []), (".tune", []), (".divergence-window", []), (".grid.scoreboard", []),
        (".grid.role", []), (".grid.sensitivities", []), (".cases[].class", []), (".cases[].of", []),
        (".protocol.members[]", [Metrics]), (".protocol.governance[]", [Metrics, .. NeedGovernance]),
        (".upgrade.rollouts[]", [NothingNew]), (".upgrade.mistakes[]", [NothingNew]),
        (".upgrade.releases[]", [NothingNew, Habits, Drain]), (".upgrade.recovery[]", [Habits, Metrics]),
        (".upgrade.initial[]", [NothingNew, "ImageRules.First"]), (".upgrade.operators", []),
        (".upgrade.specified", [Boundaries, Versions]), (".upgrade.drain", []),
        (".images[].behaviours[]", ["StrategyRules.HeightInImage", "StrategyRules.TimeInImage"]),
        (".images[].bugs[]", []), (".images[].messages", []), (".images[].parameters", []),
    ];

    /// <summary>
    /// Validation rules that can be skipped after they fail, as no later rule relies on them. Each lists the rules that
    /// would repeat its error.
    /// </summary>
    private static readonly (string Rule, string[] Rules)[] Skippable =
    [
        ("StrategyRules.Awaited", NeedGovernance), ("StrategyRules.HeightInImage", []), ("ImageRules.First", []),
        ("ImageRules.BesideBehaviours", []), ("ParameterRules.NoStart", []), ("StrategyRules.TimeInImage", []),
        ("ProtocolRules.ShortEpochs", ["ImageRules.Behaviours", "ImageRules.Bugs", "ImageRules.Specified",
            "OperatorRules.Recoveries", "OperatorRules.AbsentNodes", "MemberRules.ThinEpochs", Metrics]),
    ];

    /// <summary>Required keys on which no rule depends, with placeholder values.</summary>
    private static readonly (string Key, string Value)[] Placeholders =
        [("name", "unnamed"), ("question", "Why?"), ("seeds", "1")];

    /// <summary>Returns the draft without the cause of an error; null if validation cannot reliably continue.</summary>
    public Draft? Without(ScenarioException error)
    {
        if (error.At is not var (file, line, column)) return null;
        SourcePosition at = new(file, line, column);
        bool isFormatErrorElsewhere = error.Rule is null && !Contains(Scenario, at, []);
        if (isFormatErrorElsewhere) return this;
        // A misspelt key is corrected, unless it belongs in another section, in which case WithHome rewords the error.
        if (error.Meant is { } key && ReferenceEquals(KeyHints.WithHome(error, Scenario), error))
        {
            YamlNode corrected = RenameKey(Scenario, at, key, new(ReferenceEqualityComparer.Instance));
            return this with { Scenario = (YamlMapping)corrected };
        }

        if (ReplaceTopLevelKey(error, at) is { } filled) return this with { Scenario = filled };
        List<string> rules = [];
        List<YamlNode> removed = [];
        var remaining = (YamlMapping)Prune(Scenario, path: "", depth: 0, at, rules, removed)!;
        // Other selectors may refer to a removed group, and would then get false errors.
        if (removed.Exists(HasGroup)) return null;
        if (removed.Count > 0) return new Draft(remaining, [.. Unchecked, .. rules]);
        if (Array.Find(Skippable, entry => entry.Rule == error.Rule) is not ({ } rule, { } repeating)) return null;
        return this with { Unchecked = [.. Unchecked, rule, .. repeating] };
    }

    private static bool HasGroup(YamlNode entry) => entry is YamlMapping keys
        && keys.Entries.SelectMany(yamlEntry => yamlEntry.Value.Each).Any(SelectorFormat.Group.IsSetIn);

    /// <summary>Replaces or removes an invalid top-level key; null if that does not fix the error.</summary>
    private YamlMapping? ReplaceTopLevelKey(ScenarioException error, SourcePosition at)
    {
        foreach ((string key, string value) in Placeholders)
        {
            bool isAtFault = Scenario.Find(key) is { } invalid ? Contains(invalid, at, [])
                : at == Scenario.At && error.Lacking == key;
            if (isAtFault) return Scenario.With(key, Yaml.Word(value));
        }

        // Drop a top-level key that exists nowhere in the format.
        if (error.Unknown is { IsForeign: true, Key: var unknown } && Scenario.Entries.Any(entry => entry.Key.At == at)
            && KeyLocator.Describe(ScenarioFormat.Section, unknown) is null) return Scenario.With(unknown, null);
        return Scenario.Find("decides") is { } decides && Contains(decides, at, [])
            ? Scenario.With("decides", null).With("challenge", null).With("tune", null)
            : null;
    }

    /// <summary>Prunes the removable parts that contain a source position; null if the node itself is removed.
    /// </summary>
    private static YamlNode? Prune(
        YamlNode node, string path, int depth, SourcePosition at, List<string> rules, List<YamlNode> removed)
    {
        // Never prune inside a condition or assumption: it might then override nothing, which is a new error.
        if (depth > MaxDepth || path is ".conditions" or ".assumed" || !Contains(node, at, [])) return node;
        if (Array.Find(RemovableParts, part => path.EndsWith(part.Path, StringComparison.Ordinal)).Rules is { } skipped)
        {
            rules.AddRange(skipped);
            removed.Add(node);
            return null;
        }

        YamlNode? PruneChild(YamlNode inner, string step) => Prune(inner, path + step, depth + 1, at, rules, removed);
        if (node is YamlList list)
        {
            if (path.EndsWith(".governance", StringComparison.Ordinal)) rules.AddRange(RulesToSkipAfterAct(list, at));
            return list with { Items = [.. list.Items.Select(item => PruneChild(item, "[]")).OfType<YamlNode>()] };
        }

        if (node is not YamlMapping mapping) return node;
        if (path is ".sets[]" && WithoutParameters(mapping, at) is { } plain)
        {
            removed.Add(node);
            return plain;
        }

        if (NeedsRemovedImage(mapping, at))
        {
            mapping = mapping.With(RunbookFormat.Key, null);
            rules.AddRange([Habits, Metrics]);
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
    private static bool NeedsRemovedImage(YamlMapping upgrade, SourcePosition at) =>
        upgrade.Find(RunbookFormat.Key) is not (null or YamlList)
        && ((string[])["rollouts", "releases"]).Any(key => upgrade.Find(key) is { } list && Contains(list, at, []));

    /// <summary>
    /// Removes all of a set's flags and constants if one of them has the error, since they depend on each other.
    /// </summary>
    private static YamlMapping? WithoutParameters(YamlMapping set, SourcePosition at)
    {
        static bool IsParameter(YamlEntry entry) => ParameterFormat.Written.Any(field => field.Key == entry.Key.Text);
        if (!set.Entries.Any(entry => IsParameter(entry) && Contains(entry.Value, at, []))) return null;
        return set with { Entries = [.. set.Entries.Where(entry => !IsParameter(entry))] };
    }

    /// <summary>The validation rules to skip after removing the governance action at a source position.</summary>
    private static IEnumerable<string> RulesToSkipAfterAct(YamlList acts, SourcePosition at)
    {
        static bool Has(YamlNode act, params string[] keys) => keys.Any(key => (act as YamlMapping)?.Find(key) is { });
        foreach (YamlNode act in acts.Items.Where(act => Contains(act, at, [])))
        {
            if (Has(act, "eject", "recover", "extension-views", "parameters")) continue;
            if (!Has(act, "version-boundary", "delete-boundary", "freeze-period")) yield return Versions;
            // Removing a boundary matters only to a later deletion, and removing a version upgrade never does.
            bool mayAffectBoundaries = Has(act, "version-boundary")
                ? acts.Items.Any(other => Has(other, "delete-boundary"))
                : !Has(act, "protocol-version", "execution-version");
            if (mayAffectBoundaries) yield return Boundaries;
        }
    }

    /// <summary>Renames the key at a source position. Memoized, because YAML aliases share nodes.</summary>
    private static YamlNode RenameKey(YamlNode node, SourcePosition at, string key, Dictionary<YamlNode, YamlNode> done)
    {
        if (node is YamlScalar) return node;
        if (done.TryGetValue(node, out YamlNode? known)) return known;
        return done[node] = node switch
        {
            YamlList list => list with { Items = [.. list.Items.Select(item => RenameKey(item, at, key, done))] },
            YamlMapping mapping => mapping with
            {
                Entries = [.. mapping.Entries.Select(entry => new YamlEntry(
                    entry.Key.At == at ? entry.Key with { Text = key } : entry.Key,
                    RenameKey(entry.Value, at, key, done)))],
            },
            _ => node,
        };
    }

    /// <summary>Whether a source position lies in a node. <paramref name="seen"/> skips what YAML aliases share.
    /// </summary>
    private static bool Contains(YamlNode node, SourcePosition at, HashSet<object> seen) => node.At == at || node switch
    {
        YamlScalar scalar => at with { Column = scalar.At.Column } == scalar.At && at.Column > scalar.At.Column
            && at.Column <= scalar.At.Column + scalar.Text.Length,
        YamlList list => seen.Add(list.Items) && list.Items.Any(item => Contains(item, at, seen)),
        YamlMapping mapping => seen.Add(mapping.Entries)
            && mapping.Entries.Any(entry => entry.Key.At == at || Contains(entry.Value, at, seen)),
        _ => false,
    };
}
