using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>The model variants of a scenario: its conditions and the alternatives to its assumptions.</summary>
/// <remarks>A variant is named after what it changes: a condition (<c>tenth-away</c>), an assumption
/// (<c>placement=north-america</c>), or a comma-separated list of these. A scenario in a variant is an ordinary
/// scenario named <c>SCENARIO@VARIANT</c>, which <c>--scenario</c> accepts.</remarks>
internal sealed class ScenarioVariants(WrittenScenario scenario, Profile profile)
{
    private const string UnknownAssumptionPrefix = "there is no assumption or alternative";

    /// <summary>The study's inputs that a sensitivity analysis varies, as assumptions; computed on demand.</summary>
    private IReadOnlyList<Assumption>? studyInputs;

    /// <summary>All assumptions; the scenario's override the profile's of the same name.</summary>
    public IReadOnlyList<Assumption> Assumed { get; } =
    [
        .. profile.Assumed.Where(
            assumption => !scenario.Assumed.Any(ownAssumption => HasName(ownAssumption.Name, assumption.Name.Text))),
        .. scenario.Assumed,
    ];

    /// <summary>The files that the scenario references; required to vary a study's inputs.</summary>
    internal SourceFiles? Files { get; init; }

    /// <summary>The name of the variant with these alternatives.</summary>
    public static string NameOf(params IEnumerable<(string Assumption, string Instead)> alternatives) =>
        string.Join(',', alternatives.Select(entry => new VariantPart(entry.Assumption, entry.Instead).Text));

    /// <summary>A scenario's name in a variant; a null variant is the base case.</summary>
    public static string NameIn(string scenario, string? variant) => new ScenarioName(scenario, variant).Text;

    /// <summary>Splits a name into the scenario and its variant, if any.</summary>
    public static (string Scenario, string? World) SplitName(string name)
    {
        var decoded = ScenarioName.Decode(name);
        return (decoded.NameInFile, decoded.Variant);
    }

    /// <summary>
    /// A model variant's overrides, split by precedence. The profile's assumptions rank below the scenario's keys; all
    /// other overrides rank above them.
    /// </summary>
    /// <exception cref="ScenarioException">The variant is unknown.</exception>
    public (IReadOnlyList<ModelVariant> Below, IReadOnlyList<ModelVariant> Above) LayersOf(string? variantName)
    {
        ModelVariant[] variants = [.. VariantPart.Decode(variantName).Select(part => FindVariant(part, variantName))];
        ModelVariant[] above =
            [.. variants.Where(variant => !RanksBelowScenario(variant)).OrderBy(variant => variant.OverridesSets)];
        YamlMapping[] higherLayers = [.. above.Select(variant => variant.Model), scenario.Model];
        bool setsPlacement =
            higherLayers.Any(keys => NetworkOf(keys)?.Find(NetworkFormat.Placement.Key) is { IsEmpty: false });
        IEnumerable<ModelVariant> below = variants.Where(RanksBelowScenario)
            .Select(variant => setsPlacement ? WithoutRolePlacement(variant) : variant)
            .Select(variant => higherLayers.Any(NamesNodesWithoutApprovals) ? WithoutUsualShare(variant) : variant);
        return ([.. below.Select(variant => WithoutNodeSwitchesSetIn(higherLayers, variant))], above);
    }

    /// <summary>A scenario's switch covers every node, so it also overrides what a profile assumes of some.</summary>
    private static ModelVariant WithoutNodeSwitchesSetIn(YamlMapping[] higherLayers, ModelVariant variant)
    {
        (string section, string key) = (ModelFormat.Pipeline.Key, OwnSwitchesFormat.Key.Key);
        if (variant.Model.Find(section) is not YamlMapping pipeline
            || pipeline.Find(key) is not YamlList groups) return variant;
        string[] overriddenSwitches = [.. higherLayers.SelectMany(keys => SwitchesIn(keys.Find(section)))];
        YamlNode[] remaining = [.. groups.Items.Where(group => SwitchesIn(group).Except(overriddenSwitches).Any())];
        YamlMapping rest = pipeline.With(key, remaining.Length > 0 ? groups with { Items = remaining } : null);
        return variant with { Model = variant.Model.With(section, rest) };
    }

    private static bool NamesNodesWithoutApprovals(YamlMapping keys) =>
        KeyPath.Values(keys, $"{ModelFormat.Pipeline.Key}.{OwnSwitchesFormat.Key.Key}.switches")
            .Any(switches => ApprovalsFormat.RequiredBy(switches) == 0);

    /// <summary>Nodes that a scenario sets to no approvals replace a profile's share, and so also its alternative.
    /// </summary>
    private static ModelVariant WithoutUsualShare(ModelVariant variant)
    {
        if (variant.Model.Find(ModelFormat.Pipeline.Key) is not YamlMapping pipeline) return variant;
        YamlMapping rest = pipeline.With(ApprovalsFormat.UsualShare.Key, null);
        return variant with { Model = variant.Model.With(ModelFormat.Pipeline.Key, rest) };
    }

    private static IEnumerable<string> SwitchesIn(YamlNode? keys) =>
        ((keys as YamlMapping)?.Find("switches") as YamlMapping)?.Entries.Select(entry => entry.Key.Text) ?? [];

    /// <summary>A scenario's placement covers every role, so it also overrides what a profile assumes of one.</summary>
    private static ModelVariant WithoutRolePlacement(ModelVariant variant)
    {
        if (NetworkOf(variant.Model) is not { } network) return variant;
        YamlMapping rest = network.With(NetworkFormat.RolePlacement.Key, null);
        return variant with { Model = variant.Model.With(ModelFormat.Network.Key, rest) };
    }

    private static YamlMapping? NetworkOf(YamlMapping keys) => keys.Find(ModelFormat.Network.Key) as YamlMapping;

    /// <summary>The sets that override a value of a model variant, which therefore does not apply to them.</summary>
    internal IEnumerable<CancelledOverride> CancelledIn(string? variantName, IReadOnlyList<WrittenSet> sets) =>
        from part in VariantPart.Decode(variantName)
        let variant = FindVariant(part, variantName)
        from cancelled in Overrides.FindCancelled(
            part.Text, Overrides.WithImpliedZeroShare(scenario, variant), sets, RanksBelowScenario(variant)
                ? scenario.Model : null)
        select cancelled;

    /// <summary>The names of the variants that the scenario itself defines or lists.</summary>
    internal IEnumerable<string> WrittenNames => scenario.Conditions.Select(variant => variant.Name)
        .Concat(scenario.Challenge).Select(name => name.Text).Concat(scenario.Assumed.SelectMany(assumption =>
            assumption.Instead.Select(other => NameOf((assumption.Name.Text, other.Name.Text)))));

    private bool RanksBelowScenario(ModelVariant variant) =>
        !variant.OverridesSets && profile.Assumed.Any(assumption => assumption.Instead.Contains(variant));

    /// <summary>The variant that one part of a name means: a condition, or for <c>NAME=VALUE</c>, an assumption's
    /// alternative, a level of a study's input, or any input with that value.</summary>
    private ModelVariant FindVariant(VariantPart part, string? variantName)
    {
        SourcePosition? position = scenario.Challenge.FirstOrDefault(challenge => HasName(challenge, variantName))?.At;
        (string name, string? value) = part;
        if (value is null)
            return FindByName(name, scenario.Conditions, variant => variant.Name, "there is no condition", position);
        IReadOnlyList<Assumption> known = Assumed;
        if (Files is not null && !Assumed.Any(candidate => HasName(candidate.Name, name)))
        {
            known = [.. Assumed, .. studyInputs ??= StudyInputs.Select(scenario, profile, Files)];
            InputPath? input = InputList.FindByName(name);
            if (studyInputs.Where(candidate => HasName(candidate.Name, input?.Field.Range?.Name))
                .SelectMany(candidate => candidate.Instead.Concat(candidate.Unlisted))
                .FirstOrDefault(variant => HasName(variant.Name, value)) is { } level) return level;
            bool isStudyNodeCount =
                input?.NodeCountKey is not null && studyInputs.Any(candidate => HasName(candidate.Name, name));
            if (input is not null && !isStudyNodeCount && (!input.BelongsToStudy || scenario.Study is not null))
                return CreateValueVariant(input, new YamlScalar(position ?? scenario.At, value, IsQuoted: false));
        }

        Assumption assumption = FindByName(name, known, candidate => candidate.Name, UnknownAssumptionPrefix, position);
        return FindByName(value, assumption.Instead, variant => variant.Name, UnknownAssumptionPrefix, position);
    }

    /// <summary>The variant <c>INPUT=VALUE</c>.</summary>
    private ModelVariant CreateValueVariant(InputPath input, YamlScalar value)
    {
        if (input.WhyNotSweepable is { } why) throw value.At.Error($"a variant cannot set '{input.Path}'; {why}");
        YamlMapping keys = input.PutInScenario(Yaml.Mapping(), value);
        ConditionValues.RejectInVariant(keys);
        VariantFormat.Section.Check(keys);
        if (scenario.Study is not null)
        {
            StudyConflicts.ValidateInCondition(keys);
            StudyOverlay.Validate(keys, StudyConflicts.ExplainFixedEvents(scenario.Source!));
        }

        // A study is planned again with an input that its schedule depends on.
        return StudyInputs.CreateVariant(value.Text, keys) with { IsInput = input.Entry is null };
    }

    /// <summary>Finds the planned runs that repeat the given runs in a model variant.</summary>
    public static IReadOnlyList<PlannedRun> FindRepeatsUnderVariants(IReadOnlyList<PlannedRun> runs,
        IReadOnlyList<PlannedRun> plan)
    {
        HashSet<RunKey> keys = [.. runs.Select(run => run.Key)];
        return [.. plan.Where(run => run.Scenario.Variant is not null && !keys.Contains(run.Key)
            && keys.Contains(run.Key with { Scenario = run.Scenario.NameInFile }))];
    }

    private static T FindByName<T>(string wanted, IReadOnlyList<T> candidates, Func<T, YamlScalar> nameOf,
        string errorPrefix, SourcePosition? position)
    {
        if (candidates.FirstOrDefault(entry => HasName(nameOf(entry), wanted)) is { } found) return found;
        string problem = $"{errorPrefix} '{wanted}'; " + (candidates.Count > 0
            ? Suggestions.ListAllowed(wanted, [.. candidates.Select(item => nameOf(item).Text)])
            : "define it under 'conditions', or write ASSUMPTION=ALTERNATIVE, as in placement=north-america");
        throw position?.Error(problem) ?? new ScenarioException(problem);
    }

    private static bool HasName(YamlScalar name, string? text) => name.Text == text;
}
