using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using static FlowSim.Scenarios.Watching.LiveControl;

namespace FlowSim.Scenarios.Watching;

/// <summary>Creates a scenario's controls for the live page: the usual ones, and one for every input that its file
/// contains. A control is a slider or field, and its stops are the slider's positions.</summary>
/// <remarks>An input is written in a layer: the scenario itself, a set or a condition. A control of the environment
/// changes all sets, one of a set changes only the candidate (the set being edited), and one of a condition changes
/// that condition. A study is an <c>upgrade-study</c>.</remarks>
/// <param name="addsSets">Whether edits add a set; otherwise a study's edits change the scenario itself.</param>
internal sealed class InputControls(YamlMapping scenarioYaml, Scenario scenario, NamedSet[] sets, bool addsSets)
{
    private const string Automatic = "auto", ConditionsKey = "conditions";

    private const int MaxEntriesPerKind = 3;

    private static readonly string StudyKey = StudyFormat.Key.Key;
    private static readonly InputPath LoadInput = InputList.FindByName("pipeline.workload.rate")!;
    private static readonly decimal[] StopFactors = [0.1m, 0.2m, 0.5m, 1, 1.5m, 2, 3, 5, 10];

    private readonly ConditionalWeakTable<ControlSource, YamlMapping> displayCache = [];
    private readonly bool isStudy = scenarioYaml.Find(StudyKey) is not null, hasOrderings =
        scenario.HasOrderings;
    private readonly YamlMapping[] layers =
        [.. sets.Select(set => set.Keys), WithEntries(Overrides.AsSet(scenarioYaml))];

    private readonly YamlMapping[] conditions =
        [.. Entries(scenarioYaml.Find(ConditionsKey)).OfType<YamlMapping>().Select(Overrides.AsSet)];

    /// <summary>The inputs that a sweep or a map varies in every set, and the swept inputs of the environment.
    /// </summary>
    private readonly InputPath[] sweptInputs =
    [
        .. SweepFactors.FactorsIn(scenarioYaml).Select(factor => factor.Input)
            .Where(input => input.IsEnvironment || SweepFactors.AreCrossed(scenarioYaml)),
        .. ((YamlScalar?[])[scenario.Map?.Map.X.Input, scenario.Map?.Map.Y.Input]).OfType<YamlScalar>()
            .Select(name => InputList.FindByName(name.Text)!),
    ];

    /// <summary>The controls in display order; a study begins with what its sets vary.</summary>
    public IEnumerable<LiveControl> All
    {
        get
        {
            List<LiveControl> controls = isStudy ? [] : [.. ParameterControls.All.Select(DisableIfSwept)];
            controls.AddRange([CommonControls.Offline, CommonControls.Delay]);
            controls.AddRange(Inputs.Where(input => IsOffered(input) && !HasOtherControl(input.Entry))
                .OrderByDescending(input => sets.Any(set => IsWrittenIn(input, set.Keys)))
                .ThenByDescending(input => IsWrittenIn(input, ScenarioLayer)).Select(ControlFor));
            controls.AddRange(
                from condition in conditions.Index()
                from input in Inputs
                where IsWrittenIn(input, WithEntries(condition.Item))
                select CreateConditionControl(input, condition.Index));
            if (isStudy) controls.Add(CreateStrategyControl());
            controls.Add(EnvironmentControls.Seeds);
            return controls.DistinctBy(control => control.Id);
        }
    }

    /// <summary>The scenario's own keys, which are the last entry of <c>layers</c>, after its sets' keys.</summary>
    private YamlMapping ScenarioLayer => layers[^1];

    private EnvironmentControls CommonControls => field ??= new(scenarioYaml, scenario, sweptInputs);

    /// <summary>All inputs, with the rows of tables and the numbered entries that the file has.</summary>
    private InputPath[] Inputs => field ??=
    [
        .. InputList.All.Concat(layers.Concat(conditions.Select(WithEntries)).SelectMany(RowsAndEntriesIn))
            .DistinctBy(input => input.Path),
    ];

    private static IEnumerable<InputPath> RowsAndEntriesIn(YamlMapping layer) => InputList.All
        .Where(table => table.Field.Rows is not null)
        .SelectMany(table => (table.WrittenIn(layer) as YamlMapping)?.Entries ?? [],
            (table, row) => table.Row(row.Key.Text)!)
        .Concat(OverrideLayer.EntryEdits(layer).Entries.Select(edit => InputList.FindByName(edit.Key.Text)!));

    /// <summary>Adds the values of the first few faults and Byzantine behaviours of each kind under their paths.
    /// </summary>
    private static YamlMapping WithEntries(YamlMapping keys) => EntryPaths.FaultAndLiarKeys
        .SelectMany(key => key.ForEachEntryIn(keys).Take(MaxEntriesPerKind))
        .Aggregate(keys, (all, key) => all.With(key.Path, key.ValueIn(keys)));

    private LiveControl ControlFor(InputPath input)
    {
        if (input.Field == CanaryFormat.Key) return CreateCanaryControl(input);
        if (isStudy && input.Root == ModelFormat.Epoch) return CreateTargetControl(input);
        return input.IsEnvironment ? CreateSharedControl(input) : CreateSetControl(input);
    }

    private bool IsOffered(InputPath input)
    {
        if (layers.Any(layer => IsWrittenIn(input, layer))) return true;
        if (input == LoadInput) return IsWrittenIn(input, scenario.Inherited) && scenario.Nodes.Any(IsAccess);
        return isStudy && input.BelongsToStudy && CanVary(input) && !input.Field.HasSliderOnlyIfWritten
            && (hasOrderings ? input.Field.Default : input.Field.SliderStops) is not null;

        static bool IsAccess(NodeSpec node) => node.Role == Role.Access;
    }

    /// <summary>Whether another control edits a key of a fault: the offline or delay control, or the control for a
    /// count where this key is the share, or the reverse.</summary>
    private bool HasOtherControl(EntryKey? key) => key?.EntryIn(scenarioYaml) is not null
        && (LastingFault.Offline.IsAddressedBy(key, scenarioYaml) || LastingFault.Delay.IsAddressedBy(key, scenarioYaml)
            || (key is { IsSelectorSize: true, IsFault: true } && key.ValueIn(scenarioYaml) is null));

    private LiveControl DisableIfSwept(LiveControl control) => InputList.FindByName(control.Id) is { } input
        && sweptInputs.Any(factor => factor.Contains(input) || input.Contains(factor) || factor.Overlaps(input))
            ? control with { Read = _ => "swept", WhyDisabled = _ => "The sweep varies this." }
            : control;

    /// <summary>A control of the environment. It changes every set, and adds no set to compare.</summary>
    private LiveControl CreateSharedControl(InputPath input)
    {
        NamedSet? writingSet = Array.Find(sets, set => IsWrittenIn(input, set.Keys));
        // A part of a set's section, such as a distribution, may mean nothing to the other sets.
        bool isOfOneSet = input.Entry is null && writingSet is not null && !IsWrittenIn(input, ScenarioLayer)
            && !IsValidWith(input, ScenarioLayer, Normalize(input, input.WrittenIn(writingSet.Keys)));
        YamlMapping[] writingLayers = layers.Any(layer => IsWrittenIn(input, layer)) ? layers : [scenario.Inherited];
        return DisableIfSwept(CreateControl(input, writingLayers, SharedKeys) with
        {
            IsEnvironment = true,
            Anchor = AnchorOf(input, scenarioYaml),
            Write = (keys, value) => EnvironmentEdit.Put(keys, input, ToYaml(value)),
            WhyDisabled = _ => isOfOneSet ? $"Only set '{writingSet!.Name}' has this; change it in the file." : null,
        });

        YamlMapping SharedKeys(ControlSource source) => input.Entry is not { } entry
            ? EffectiveKeys(source.Scenario, source.Yaml, new SectionReader(source.Yaml).Only([input.Root]))
            : Entries(source.Yaml.Find("sets")).OfType<YamlMapping>().Prepend(source.Yaml)
                .FirstOrDefault(layer => entry.EntryIn(layer) is not null, source.Yaml);
    }

    /// <summary>Identifies a key of a list's entry by the entry's text, as an edit may give it another number.
    /// </summary>
    private static string AnchorOf(InputPath input, YamlMapping layer) => input.Entry?.EntryIn(layer) is { } entry
        ? $"{string.Join('.', input.Entry.Steps.Select(step => step.Field.Key))} of {FlowText.FormatWithBraces(entry)}"
        : input.Names[0];

    /// <summary>Whether a layer writes an input that can vary here, and not only the keys inside it.</summary>
    private bool IsWrittenIn(InputPath input, YamlMapping layer) =>
        input.WrittenIn(layer) is { IsEmpty: false } node
        && (input is { IsExternal: false, IsInScriptedUpgrade: false } || InputNumber.Of(node) is not null)
        && CanVary(input) && !Regex.IsMatch(input.Path, @"canary\.(count|share)")
        && !input.VariableParts.Any(part => part.WrittenIn(layer) is not null);

    private bool CanVary(InputPath input) => !hasOrderings ? input.WhyNotSweepable is null
        : input.AppliesToOrderings && input.Field.Shape.Forms.All(form => form.Fields.Count == 0)
            && input.Field.SweepRefusalAdvice is null;

    /// <summary>A study's target view time, which its sets share.</summary>
    private LiveControl CreateTargetControl(InputPath input)
    {
        // Offer multiples of 50 ms that every set's cruise control can hold.
        string[] stops = [.. StopsOf(input.Field).Where(stop => stop is [.., '0' or '5', '0', 'm', 's']
            && sets
                .All(set => CanHoldTarget(EffectiveKeys(scenario, scenarioYaml, set.Keys), GoDuration.Parse(stop))))];
        return CreateControl(input, layers, source => source.Yaml) with { Stops = _ => stops };
    }

    /// <summary>Whether a set's cruise control can hold a target view time, as a study requires.</summary>
    private static bool CanHoldTarget(YamlMapping set, SimDuration target)
    {
        try
        {
            YamlMapping flags =
                RelativeDuration.ResolveAll(new SectionReader(set).Only(ParameterFormat.FlagFields), target);
            return StudyRules.CanMaintain(ParameterFormat.Section.Read(flags).CruiseControl, target);
        }
        catch (ScenarioException)
        {
            return false;
        }
    }

    private LiveControl CreateSetControl(InputPath input)
    {
        LiveControl control = CreateControl(input, layers, ForDisplay);
        bool editsStudyParameters = isStudy && !addsSets && ParameterFormat.AllFields.Contains(input.Root);
        return DisableIfSwept(control with
        {
            ChangesCandidate = true,
            Write = editsStudyParameters ? WriteUnderParameters : control.Write,
            WhyDisabled = _ =>
                isStudy && input.Field == ParameterFormat.Enabled ? "A study's schedule needs cruise control." : null,
            Hint = source =>
                control.Read(source) is Field.None && !control.Stops(source).Any(stop => stop is Field.None)
                && input.Path.Split('.') is [.., var section, _] ? $"A value turns '{section}' on." : null,
        });

        YamlMapping WriteUnderParameters(YamlMapping keys, string value)
        {
            YamlNode? parameters = keys.Find(ModelFormat.Parameters.Key);
            YamlMapping edited = control.Write(Flags.Expand(parameters as YamlMapping ?? Yaml.Mapping()), value);
            return keys.With(ModelFormat.Parameters.Key, edited.With("flags", Flags.FormatRoleFlags(parameters)));
        }
    }

    /// <summary>A control that edits a condition. In a set, the same key would cancel the condition.</summary>
    private LiveControl CreateConditionControl(InputPath input, int index)
    {
        YamlMapping ConditionKeys(YamlMapping scenarioKeys) =>
            Overrides.AsSet((YamlMapping)scenarioKeys.Find(ConditionsKey)!.ItemsOrSelf[index]);
        // A condition has faults of its own, and may also change the scenario's by their paths.
        EntryKey? key = IsWrittenIn(input, conditions[index]) ? null : input.Entry;
        LiveControl control = CreateControl(input, [WithEntries(conditions[index])],
            source =>
                key is null ? EffectiveKeys(source.Scenario, source.Yaml, ConditionKeys(source.Yaml))
                    : ConditionKeys(source.Yaml));
        string name = scenario.Conditions[index];
        return control with
        {
            Id = $"{name}@{control.Id}",
            Anchor = $"{name}@{AnchorOf(input, key is null ? scenarioYaml : conditions[index])}",
            Label = $"{control.Label}, if {name}",
            Write =
                (scenarioKeys, value) => scenarioKeys.With(ConditionsKey, scenarioKeys.Find(ConditionsKey)!.ItemsOrSelf
                .Select((condition, i) => i == index ? Put((YamlMapping)condition, value) : condition)),
        };

        YamlMapping Put(YamlMapping condition, string value) => key is null
            ? input.PutInScenario(condition, ToYaml(value))
            : key.Put(condition, Yaml.Word(value), key.EntryIndexesIn(condition, condition.At, $"condition '{name}'"));
    }

    private LiveControl CreateControl(InputPath input, YamlMapping[] writingLayers,
        Func<ControlSource, YamlMapping> effective)
    {
        string[] values = [.. writingLayers.Where(mapping => IsWrittenIn(input, mapping))
            .Select(mapping => Normalize(input, input.WrittenIn(mapping)))];
        string[] stops = StopsFor(input, writingLayers, values);
        // Offer 'auto', which removes the key, only if the scenario does not write it: a set cannot unset that.
        if (input.Entry is not { DescribesEnvironment: true }
            && input.ValueIn(EffectiveKeys(scenario, scenarioYaml)) is null)
            stops = [Automatic, .. stops];
        return new LiveControl(input.Names[0], input.Label,
            source => Normalize(input, input.ValueIn(effective(source))),
            (keys, value) => input.Put(keys, ToYaml(value)))
        {
            Meaning = (input.Entry?.Leaf ?? input.Field).Meaning,
            IsFolded = values is [] && input.BelongsToStudy,
            IsSwitch = stops is ["false", "true"],
            Stops = _ => stops is ["false", "true"] or [_] ? [] : stops,
            Maximum = input.Field.Range?.Kind is RangeKind.Rate ? null : "168h",
        };
    }

    private string[] StopsFor(InputPath input, YamlMapping[] writingLayers, string[] values)
    {
        if (hasOrderings) return AllowedWords(input);
        if (input is { BelongsToStudy: true, Field.SliderStops: not null })
            return [.. StopsOf(input.Field).Union(AllowedWords(input).Intersect(values))];
        return [.. DeriveStops(input, values)
            .Where(stop => IsValidWith(input, writingLayers.First(mapping => IsWrittenIn(input, mapping)), stop))];
    }

    private static YamlScalar? ToYaml(string value) => value is Automatic ? null : Yaml.Word(value.Trim('[', ']'));

    /// <summary>Stops for an input without declared ones: its words, or multiples of the file's values.</summary>
    private IEnumerable<string> DeriveStops(InputPath input, string[] values)
    {
        if (NodesFormat.Roles.FirstOrDefault(entry => Suggestions.IsSame(entry.Name, input.Field.Key)) is (not null,
            var role))
            return EvenStops(0, scenario.Nodes.Count(node => node.Role == role) - 1, 1);
        IEnumerable<string> multiples =
            from value in values.Append(input.Field.Default ?? "")
            from factor in IsUnscalable(value) ? [1] : StopFactors
            select Normalize(input, Yaml.Word(factor == 1 ? value : Regex.Replace(value, "[0-9]{1,9}([.][0-9]+)?",
                number => FormattableString.Invariant($"{NumberOf(number.Value) * factor:0.####}"))));
        return AllowedWords(input).Union(multiples).OrderBy(stop => NumberOf(stop.TrimEnd('x')));

        // Names and counts must fit the network or the epoch, which no control can change.
        bool IsUnscalable(string value) => value is not [>= '0' and <= '9', ..]
            || ((input.Field is Field<long> || input.Entry is { IsSelectorSize: true } or { IsFault: false })
                && !input.IsConsensusRule && value.All(char.IsAsciiDigit));
    }

    /// <summary>Whether the input's whole section is valid with a value.</summary>
    private bool IsValidWith(InputPath input, YamlMapping layer, string value)
    {
        if (value.Length == 0) return false;
        YamlMapping keys = input.Put(EffectiveKeys(scenario, scenarioYaml, layer), Yaml.Word(value));
        if (isStudy && input.Field.IsCruiseControl && !CanHoldTarget(keys, scenario.Sets[0].Epoch.TargetView))
            return false;
        if (keys.Find(input.Root.Key) is not { } section) return false;
        var shape = input.Root.Shape is UnreadShape { Inner: [var inner] } ? inner : input.Root.Shape;
        return !shape.Mistakes(section, isComplete: true).Any();
    }

    /// <summary>The canaries. A number goes under <c>count</c> or <c>share</c>, to keep the file's soak time.</summary>
    private LiveControl CreateCanaryControl(InputPath input) => CreateSetControl(input) with
    {
        Read = source => StudyOf(ForDisplay(source)).Rollout.Canary is not { } canary
            ? Field.None
            : canary.SharePerMillion > 0 ? Scalars.Percent.TextOf(canary.SharePerMillion)
                : FormattableString.Invariant($"{canary.Count}"),
        Write = (keys, value) => input.Put(keys, NumberOf(value) is null ? Yaml.Word(value)
            : Yaml.Mapping((value.All(char.IsAsciiDigit) ? "count" : "share", value),
                ("soak", (input.WrittenIn(keys) as YamlMapping)?.Find("soak")))),
        Stops = source => StudyOf(ForDisplay(source)).Rollout.Canary is { SharePerMillion: > 0 }
            ? [Field.None, .. EvenStops(5, 50, 5, "%")]
            : StopsOf(input.Field),
    };

    private LiveControl CreateStrategyControl()
    {
        InputPath input = InputList.FindByName("strategies")!;
        return new LiveControl(input.Names[0], "Strategies",
            source => string.Join(", ", StudyOf(source.Yaml).Strategies.Select(setup => setup.Name)),
            (keys, value) => input.Put(keys, Yaml.List(value.Trim('[', ']')
                .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))))
        {
            Meaning = input.Field.Meaning,
            // A spork starts all nodes at once, so it has no orderings.
            Choices =
            [
                .. StrategySetup.All.Where(setup => !hasOrderings || setup != StrategySetup.Spork)
                    .Select(setup => setup.Name).Where(name => IsValidWith(input, ScenarioLayer, name)),
            ],
            Hint = _ => sets.Any(set => input.WrittenIn(set.Keys) is not null)
                ? "A set that lists its own strategies keeps them."
                : null,
        };
    }

    /// <summary>The values of the set that the controls show. Cached, as each update of the page reads all.</summary>
    private YamlMapping ForDisplay(ControlSource source) =>
        displayCache.GetValue(source, _ => EffectiveKeys(source.Scenario, source.Yaml, source.ShownSet.Keys));

    /// <summary>The keys that apply: the inherited ones and the scenario's study, merged with any overrides.</summary>
    private static YamlMapping EffectiveKeys(Scenario current, YamlMapping keys, params YamlMapping[] overrides)
    {
        YamlMapping merged = Overrides.Merged([current.Inherited.With(StudyKey, keys.Find(StudyKey)), .. overrides]);
        return merged.Find(StudyKey) is null ? merged : merged.With(StudyOf(merged).ScenarioKeys);
    }

    private static WrittenStudy StudyOf(YamlMapping keys) => StudyFormat.Key.Read(keys.Find(StudyKey)!);

    private static string[] AllowedWords(InputPath input) => AllowedWords(input.Field.Shape.Schema(isPartial: true));

    private static string[] AllowedWords(JsonNode? schema)
    {
        if (schema!["anyOf"] is JsonArray alternatives) return [.. alternatives.SelectMany(AllowedWords)];
        if (schema["enum"] is JsonArray words) return [.. words.Select(word => word!.ToString())];
        if (schema["type"]?.ToString() is "boolean") return ["false", "true"];
        return schema["const"]?.ToString() is { } constant and not "0" ? [constant] : [];
    }

    /// <summary>A value in one spelling, so that equal values compare equal.</summary>
    private static string Normalize(InputPath input, YamlNode? value) => value switch
    {
        null => Automatic,
        not YamlScalar => input.Field.OnWord ?? FlowText.FormatWithBraces(value).Trim('[', ']'),
        _ when AllowedWords(input) is ["false", "true", ..] && Scalars.Truth.Accepts(value) =>
            Scalars.Truth.TextOf(Scalars.Truth.Read(value)),
        _ when input.Field is Field<long> share && share.Shape.Accepts(Yaml.Word("1%")) && share.Shape.Accepts(value) =>
            Scalars.Percent.TextOf(share.Read(value)),
        // A duration, which ends with its unit.
        YamlScalar { Text: [.., >= 'a'] } when RestoreFormat.Ages.Accepts(value) =>
            FlowText.Format(InputPath.WithDurationsScaled(value, time => time)),
        _ => FlowText.Format(value),
    };
}
