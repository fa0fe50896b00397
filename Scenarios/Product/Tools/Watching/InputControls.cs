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
/// <param name="addsSets">Whether edits add a set; otherwise those of a study change the scenario.</param>
internal sealed class InputControls(YamlMapping written, Scenario scenario, NamedSet[] sets, bool addsSets)
{
    private const string Automatic = "auto", Conditions = "conditions";

    private const int MaxEntries = 3;

    private static readonly string Study = StudyFormat.Key.Key;
    private static readonly InputPath Load = InputList.FindByName("pipeline.workload.rate")!;
    private static readonly decimal[] Factors = [0.1m, 0.2m, 0.5m, 1, 1.5m, 2, 3, 5, 10];

    private readonly ConditionalWeakTable<ControlSource, YamlMapping> shown = [];
    private readonly bool isStudy = written.Find(Study) is not null, hasOrderings = scenario.OrderingArms.Count > 0;
    private readonly YamlMapping[] layers = [.. sets.Select(set => set.Keys), WithEntries(Overrides.AsSet(written))];

    private readonly YamlMapping[] conditions =
        [.. Entries(written.Find(Conditions)).OfType<YamlMapping>().Select(Overrides.AsSet)];

    /// <summary>The inputs that a sweep or a map varies in every set, and the swept inputs of the environment.
    /// </summary>
    private readonly InputPath[] swept =
    [
        .. SweepFactors.In(written).Select(factor => factor.Input)
            .Where(input => input.IsEnvironment || SweepFactors.AreCrossed(written)),
        .. ((YamlScalar?[])[scenario.Map?.Text.X.Input, scenario.Map?.Text.Y.Input]).OfType<YamlScalar>()
            .Select(name => InputList.FindByName(name.Text)!),
    ];

    /// <summary>The controls in display order; a study begins with what its sets vary.</summary>
    public IEnumerable<LiveControl> All
    {
        get
        {
            List<LiveControl> controls = isStudy ? [] : [.. ParameterControls.All.Select(UnlessSwept)];
            controls.AddRange([Default.Offline, Default.Delay]);
            controls.AddRange(Inputs.Where(input => IsOffered(input) && !IsCovered(input.Entry))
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

    /// <summary>The scenario's own keys, which follow those of its sets in <c>layers</c>.</summary>
    private YamlMapping ScenarioLayer => layers[^1];

    private EnvironmentControls Default => field ??= new(sets, swept);

    /// <summary>All inputs, with the rows of tables and the numbered entries that the file has.</summary>
    private InputPath[] Inputs => field ??=
    [
        .. InputList.All.Concat(layers.Concat(conditions.Select(WithEntries)).SelectMany(NamedIn))
            .DistinctBy(input => input.Path),
    ];

    private static IEnumerable<InputPath> NamedIn(YamlMapping layer) => InputList.All
        .Where(table => table.Field.Rows is not null)
        .SelectMany(table => (table.WrittenIn(layer) as YamlMapping)?.Entries ?? [],
            (table, row) => table.Row(row.Key.Text)!)
        .Concat(OverrideLayer.EntryEdits(layer).Entries.Select(edit => InputList.FindByName(edit.Key.Text)!));

    /// <summary>Adds the values of the first few faults and Byzantine behaviours of each kind under their paths.
    /// </summary>
    private static YamlMapping WithEntries(YamlMapping keys) => EntryPaths.OfTroubles
        .SelectMany(key => key.EachIn(keys).Take(MaxEntries))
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
        if (input == Load) return IsWrittenIn(input, scenario.Inherited) && scenario.Nodes.Any(IsAccess);
        return isStudy && input.BelongsToStudy && CanVary(input) && !input.Field.IsOnlyIfWritten
            && (hasOrderings ? input.Field.Default : input.Field.Stops) is not null;

        static bool IsAccess(NodeSpec node) => node.Role == Role.Access;
    }

    /// <summary>Whether another control edits a key of a fault: the offline or delay control, or the control for a
    /// count where this key is the share, or the reverse.</summary>
    private bool IsCovered(EntryKey? key) => key?.EntryIn(written) is not null
        && (LastingFault.Offline.IsAt(key, written) || LastingFault.Delay.IsAt(key, written)
            || (key is { IsSize: true, IsFault: true } && key.ValueIn(written) is null));

    private LiveControl UnlessSwept(LiveControl control) => InputList.FindByName(control.Id) is { } input
        && swept.Any(factor => factor.Contains(input) || input.Contains(factor) || factor.Overlaps(input))
            ? control with { Read = _ => "swept", Disabled = _ => "The sweep varies this." }
            : control;

    /// <summary>A control of the environment. It changes every set, and adds no set to compare.</summary>
    private LiveControl CreateSharedControl(InputPath input)
    {
        NamedSet? writer = Array.Find(sets, set => IsWrittenIn(input, set.Keys));
        // A part of a set's section, such as a distribution, may mean nothing to the other sets.
        bool isOfOneSet = input.Entry is null && writer is not null && !IsWrittenIn(input, ScenarioLayer)
            && !IsValidWith(input, ScenarioLayer, Text(input, input.WrittenIn(writer.Keys)));
        YamlMapping[] writers = layers.Any(layer => IsWrittenIn(input, layer)) ? layers : [scenario.Inherited];
        return UnlessSwept(CreateControl(input, writers, Shared) with
        {
            IsEnvironment = true,
            Anchor = AnchorOf(input, written),
            Write = (keys, value) => EnvironmentEdit.Put(keys, input, NodeOf(value)),
            Disabled = _ => isOfOneSet ? $"Only set '{writer!.Name}' has this; change it in the file." : null,
            Caveat = _ => Default.NameOverriding(set => input.WrittenIn(set) is not null),
        });

        YamlMapping Shared(ControlSource source) => input.Entry is not { } entry
            ? Effective(source.Scenario, source.Written, new SectionReader(source.Written).Only([input.Root]))
            : Entries(source.Written.Find("sets")).OfType<YamlMapping>().Prepend(source.Written)
                .FirstOrDefault(layer => entry.EntryIn(layer) is not null, source.Written);
    }

    /// <summary>Identifies a key of a list's entry by the entry's text, as an edit may give it another number.
    /// </summary>
    private static string AnchorOf(InputPath input, YamlMapping layer) => input.Entry?.EntryIn(layer) is { } entry
        ? $"{string.Join('.', input.Entry.Steps.Select(step => step.Field.Key))} of {FlowText.Inner(entry)}"
        : input.Names[0];

    /// <summary>Whether a layer writes an input that can vary here, and not only the keys inside it.</summary>
    private bool IsWrittenIn(InputPath input, YamlMapping layer) =>
        input.WrittenIn(layer) is { SaysNothing: false } node
        && (input is { IsExternal: false, IsScripted: false } || InputNumber.Of(node) is not null)
        && CanVary(input) && !Regex.IsMatch(input.Path, @"canary\.(count|share)")
        && !input.Parts.Any(part => part.WrittenIn(layer) is not null);

    private bool CanVary(InputPath input) => !hasOrderings ? input.Refusal is null
        : input.AppliesToOrderings && input.Field.Shape.Forms.All(form => form.Fields.Count == 0)
            && input.Field.OnlyInSets is null;

    /// <summary>A study's target view time, which its sets share.</summary>
    private LiveControl CreateTargetControl(InputPath input)
    {
        // Offer multiples of 50 ms that every set's cruise control can hold.
        string[] stops = [.. StopsOf(input.Field).Where(stop => stop is [.., '0' or '5', '0', 'm', 's']
            && sets.All(set => CanHoldTarget(Effective(scenario, written, set.Keys), GoDuration.Parse(stop))))];
        return CreateControl(input, layers, source => source.Written) with { Stops = _ => stops };
    }

    /// <summary>Whether a set's cruise control can hold a target view time, as a study requires.</summary>
    private static bool CanHoldTarget(YamlMapping set, SimDuration target)
    {
        try
        {
            YamlMapping flags = RelativeDuration.In(new SectionReader(set).Only(ParameterFormat.FlagFields), target);
            return StudyRules.CanHold(ParameterFormat.Section.Read(flags).CruiseControl, target);
        }
        catch (ScenarioException)
        {
            return false;
        }
    }

    private LiveControl CreateSetControl(InputPath input)
    {
        LiveControl control = CreateControl(input, layers, ForDisplay);
        bool editsStudyParameters = isStudy && !addsSets && ParameterFormat.Written.Contains(input.Root);
        return UnlessSwept(control with
        {
            ChangesCandidate = true,
            Write = editsStudyParameters ? WriteUnderParameters : control.Write,
            Disabled = _ =>
                isStudy && input.Field == ParameterFormat.Enabled ? "A study's schedule needs cruise control." : null,
            Caveat = source =>
                control.Read(source) is Field.None && !control.Stops(source).Any(stop => stop is Field.None)
                && input.Path.Split('.') is [.., var section, _] ? $"A value turns '{section}' on." : null,
        });

        YamlMapping WriteUnderParameters(YamlMapping keys, string value)
        {
            YamlNode? parameters = keys.Find(ModelFormat.Parameters.Key);
            YamlMapping edited = control.Write(Flags.Expand(parameters as YamlMapping ?? Yaml.Mapping()), value);
            return keys.With(ModelFormat.Parameters.Key, edited.With("flags", Flags.Remaining(parameters)));
        }
    }

    /// <summary>A control that edits a condition. In a set, the same key would cancel the condition.</summary>
    private LiveControl CreateConditionControl(InputPath input, int index)
    {
        YamlMapping Keys(YamlMapping all) => Overrides.AsSet((YamlMapping)all.Find(Conditions)!.Each[index]);
        // A condition has faults of its own, and may also change the scenario's by their paths.
        EntryKey? key = IsWrittenIn(input, conditions[index]) ? null : input.Entry;
        LiveControl control = CreateControl(input, [WithEntries(conditions[index])],
            source =>
                key is null ? Effective(source.Scenario, source.Written, Keys(source.Written)) : Keys(source.Written));
        string name = scenario.Conditions[index];
        return control with
        {
            Id = $"{name}@{control.Id}",
            Anchor = $"{name}@{AnchorOf(input, key is null ? written : conditions[index])}",
            Label = $"{control.Label}, if {name}",
            Write = (all, value) => all.With(Conditions, all.Find(Conditions)!.Each
                .Select((condition, i) => i == index ? Put((YamlMapping)condition, value) : condition)),
        };

        YamlMapping Put(YamlMapping condition, string value) => key is null
            ? input.PutInScenario(condition, NodeOf(value))
            : key.Put(condition, Yaml.Word(value), key.PlacesIn(condition, condition.At, $"condition '{name}'"));
    }

    private LiveControl CreateControl(InputPath input, YamlMapping[] writers,
        Func<ControlSource, YamlMapping> effective)
    {
        string[] values = [.. writers.Where(mapping => IsWrittenIn(input, mapping))
            .Select(mapping => Text(input, input.WrittenIn(mapping)))];
        string[] stops = StopsFor(input, writers, values);
        // Offer 'auto', which removes the key, only if the scenario does not write it: a set cannot unset that.
        if (input.Entry is not { IsHappening: true } && input.ValueIn(Effective(scenario, written)) is null)
            stops = [Automatic, .. stops];
        return new LiveControl(input.Names[0], input.Label,
            source => Text(input, input.ValueIn(effective(source))),
            (keys, value) => input.Put(keys, NodeOf(value)))
        {
            IsSwitch = stops is ["false", "true"],
            Stops = _ => stops is ["false", "true"] or [_] ? [] : stops,
            Most = input.Field.Range?.Kind is RangeKind.Rate ? null : "168h",
        };
    }

    private string[] StopsFor(InputPath input, YamlMapping[] writers, string[] values)
    {
        if (hasOrderings) return AllowedWords(input);
        if (input is { BelongsToStudy: true, Field.Stops: not null })
            return [.. StopsOf(input.Field).Union(AllowedWords(input).Intersect(values))];
        return [.. DeriveStops(input, values)
            .Where(stop => IsValidWith(input, writers.First(mapping => IsWrittenIn(input, mapping)), stop))];
    }

    private static YamlScalar? NodeOf(string value) => value is Automatic ? null : Yaml.Word(value.Trim('[', ']'));

    /// <summary>Stops for an input without declared ones: its words, or multiples of the file's values.</summary>
    private IEnumerable<string> DeriveStops(InputPath input, string[] values)
    {
        if (NodesFormat.Roles.FirstOrDefault(entry => Suggestions.IsSame(entry.Name, input.Field.Key)) is (not null,
            var role))
            return Steps(0, scenario.Nodes.Count(node => node.Role == role) - 1, 1);
        IEnumerable<string> multiples =
            from value in values.Append(input.Field.Default ?? "")
            from factor in IsUnscalable(value) ? [1] : Factors
            select Text(input, Yaml.Word(factor == 1 ? value : Regex.Replace(value, "[0-9]{1,9}([.][0-9]+)?",
                number => FormattableString.Invariant($"{NumberOf(number.Value) * factor:0.####}"))));
        return AllowedWords(input).Union(multiples).OrderBy(stop => NumberOf(stop.TrimEnd('x')));

        // Names and counts must fit the network or the epoch, which no control can change.
        bool IsUnscalable(string value) => value is not [>= '0' and <= '9', ..]
            || ((input.Field is Field<long> || input.Entry is { IsSize: true } or { IsFault: false })
                && !input.IsRule && value.All(char.IsAsciiDigit));
    }

    /// <summary>Whether the input's whole section is valid with a value.</summary>
    private bool IsValidWith(InputPath input, YamlMapping layer, string value)
    {
        if (value.Length == 0) return false;
        YamlMapping keys = input.Put(Effective(scenario, written, layer), Yaml.Word(value));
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
            : canary.Share > 0 ? Scalars.Percent.TextOf(canary.Share) : FormattableString.Invariant($"{canary.Count}"),
        Write = (keys, value) => input.Put(keys, NumberOf(value) is null ? Yaml.Word(value)
            : Yaml.Mapping((value.All(char.IsAsciiDigit) ? "count" : "share", value),
                ("soak", (input.WrittenIn(keys) as YamlMapping)?.Find("soak")))),
        Stops = source => StudyOf(ForDisplay(source)).Rollout.Canary is { Share: > 0 }
            ? [Field.None, .. Steps(5, 50, 5, "%")]
            : StopsOf(input.Field),
    };

    private LiveControl CreateStrategyControl()
    {
        InputPath input = InputList.FindByName("strategies")!;
        return new LiveControl(input.Names[0], "Strategies",
            source => string.Join(", ", StudyOf(source.Written).Strategies.Select(setup => setup.Name)),
            (keys, value) => input.Put(keys, Yaml.List(value.Trim('[', ']')
                .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))))
        {
            // A spork starts all nodes at once, so it has no orderings.
            Choices =
            [
                .. StrategySetup.All.Where(setup => !hasOrderings || setup != StrategySetup.Spork)
                    .Select(setup => setup.Name).Where(name => IsValidWith(input, ScenarioLayer, name)),
            ],
            Caveat = _ => sets.Any(set => input.WrittenIn(set.Keys) is not null)
                ? "A set that lists its own strategies keeps them."
                : null,
        };
    }

    /// <summary>The values of the set that the controls show. Cached, as each update of the page reads all.</summary>
    private YamlMapping ForDisplay(ControlSource source) =>
        shown.GetValue(source, _ => Effective(source.Scenario, source.Written, source.Own.Keys));

    /// <summary>The keys that apply: the inherited ones and the scenario's study, merged with any overrides.</summary>
    private static YamlMapping Effective(Scenario now, YamlMapping keys, params YamlMapping[] top)
    {
        YamlMapping merged = Overrides.Merged([now.Inherited.With(Study, keys.Find(Study)), .. top]);
        return merged.Find(Study) is null ? merged : merged.With(StudyOf(merged).Keys);
    }

    private static WrittenStudy StudyOf(YamlMapping keys) => StudyFormat.Key.Read(keys.Find(Study)!);

    private static string[] AllowedWords(InputPath input) => AllowedWords(input.Field.Shape.Schema(isPartial: true));

    private static string[] AllowedWords(JsonNode? schema)
    {
        if (schema!["anyOf"] is JsonArray alternatives) return [.. alternatives.SelectMany(AllowedWords)];
        if (schema["enum"] is JsonArray words) return [.. words.Select(word => word!.ToString())];
        if (schema["type"]?.ToString() is "boolean") return ["false", "true"];
        return schema["const"]?.ToString() is { } constant and not "0" ? [constant] : [];
    }

    /// <summary>A value in one spelling, so that equal values compare equal.</summary>
    private static string Text(InputPath input, YamlNode? value) => value switch
    {
        null => Automatic,
        not YamlScalar => input.Field.OnWord ?? FlowText.Inner(value).Trim('[', ']'),
        _ when AllowedWords(input) is ["false", "true", ..] && Scalars.Truth.Takes(value) =>
            Scalars.Truth.TextOf(Scalars.Truth.Read(value)),
        _ when input.Field is Field<long> share && share.Shape.Takes(Yaml.Word("1%")) && share.Shape.Takes(value) =>
            Scalars.Percent.TextOf(share.Read(value)),
        // A duration, which ends with its unit.
        YamlScalar { Text: [.., >= 'a'] } when RestoreFormat.Ages.Takes(value) =>
            FlowText.Format(InputPath.Scaled(value, time => time)),
        _ => FlowText.Format(value),
    };
}
