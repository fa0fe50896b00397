using FlowSim.HotStuff;
using FlowSim.Network;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>Merges a profile with a scenario's overrides. Each is a layer, a YAML mapping whose keys override those of
/// the layers below. Callers may add higher layers, such as a set's.</summary>
/// <param name="overrides">In ascending precedence: the scenario's keys and its variant's changes.</param>
internal sealed class ProfileLayers(WrittenScenario scenario, Profile profile, IReadOnlyList<YamlMapping> overrides)
{
    /// <summary>The conditions and model variants among the layers, the lowest first.</summary>
    public IReadOnlyList<ModelVariant> Variants { get; init; } = [];

    public T Read<T>(YamlShape<T> shape, Field field, params IReadOnlyList<YamlNode?> higherLayers) => Layers.Read(
        shape, scenario.At, [profile.Model.Find(field.Key), .. OverridesOf(field), .. higherLayers]);

    /// <summary>The values that a set inherits, as the keys of a set.</summary>
    public YamlMapping Inherited => field ??= MergeInherited();

    /// <summary>The position of the last override of a field, or of the scenario if there is none.</summary>
    public SourcePosition PositionOf(Field field) =>
        OverridesOf(field).OfType<YamlNode>().LastOrDefault()?.At ?? scenario.At;

    /// <summary>Processing times: the profile's, overridden by its calibrations and then by the scenario.</summary>
    public ProcessingSpec ReadProcessing(params IReadOnlyList<YamlNode?> higherLayers) => Layers.Read(
        ProcessingFormat.Section, scenario.At, [profile.Model.Find(ModelFormat.Processing.Key),
            .. profile.Calibrations.Select(calibration => calibration.Layer), .. OverridesOf(ModelFormat.Processing),
            .. higherLayers]);

    /// <summary>
    /// The pipeline, if the profile or scenario has one. A consensus-only network ignores the profile's pipeline,
    /// unless <c>isNeeded</c> is set or the scenario has a <c>pipeline</c> key.
    /// </summary>
    public WrittenPipeline? PipelineFor(IEnumerable<NodeSpec> nodes, bool isNeeded)
    {
        static bool HasPipeline(YamlMapping layer) => layer.Find(ModelFormat.Pipeline.Key) is not null;
        // The layers before the scenario's are variants of the profile, whose pipeline does not count as written.
        bool isWritten = overrides.SkipWhile(layer => !ReferenceEquals(layer, scenario.Model)).Any(HasPipeline);
        if (!isNeeded && !isWritten && nodes.All(node => node.Role == Role.Consensus)) return null;
        return overrides.Append(profile.Model).Any(HasPipeline)
            ? Read(PipelineFormat.Section, ModelFormat.Pipeline)
            : null;
    }

    /// <summary>The <c>protocol</c> section, if the scenario or an override has one. The profile only supplies
    /// defaults.</summary>
    public WrittenProtocol? ReadProtocol(params IReadOnlyList<YamlNode?> higherLayers) =>
        OverridesOf(ModelFormat.Protocol).Concat(higherLayers).All(layer => layer is null)
            ? null
            : Read(ProtocolFormat.Section, ModelFormat.Protocol, higherLayers);

    /// <summary>The <c>upgrade</c> section, if the scenario or an override has one.</summary>
    public WrittenUpgrade? ReadUpgrade(params IReadOnlyList<YamlNode?> higherLayers)
    {
        YamlNode[] variantLayers = [.. OverridesOf(OverrideLayer.Upgrade).OfType<YamlNode>()];
        if (scenario.Upgrade is not null || higherLayers.Any(layer => layer is not null))
            return Layers
                .Read(UpgradeFormat.Section, scenario.At, [scenario.Upgrade, .. variantLayers, .. higherLayers]);
        return variantLayers is [] ? null
            : throw variantLayers[0].At
                .Error("a condition or variant can only change an 'upgrade' that every set has; write "
                + "one under the scenario");
    }

    /// <summary>The profile's calibrations, each marked if the scenario overrides it.</summary>
    public IReadOnlyList<CalibrationInForce> Calibrations =>
    [
        .. profile.Calibrations.Select(calibration => new CalibrationInForce(calibration,
            OverridesOf(ModelFormat.Processing).Any(layer =>
                (layer as YamlMapping)?.Find(calibration.Constant.Text) is not null))),
    ];

    /// <summary>The <c>network</c> and <c>processing</c> overrides as text.</summary>
    public IReadOnlyList<string> OverrideTexts =>
    [
        .. from section in (Field[])[ModelFormat.Network, ModelFormat.Processing]
           from layer in OverridesOf(section).OfType<YamlNode>()
           select $"{section.Key}: {FlowText.Format(layer)}",
    ];

    private YamlMapping MergeInherited()
    {
        IEnumerable<YamlMapping> calibrations = profile.Calibrations
            .Select(calibration => Yaml.Mapping((ModelFormat.Processing.Key, calibration.Layer)));
        YamlMapping scenarioEvents = new SectionReader(scenario.Source ?? Yaml.Mapping())
            .Only([OverrideLayer.Faults, OverrideLayer.Liars, OverrideLayer.Outages, OverrideLayer.Upgrade]);
        YamlMapping[] layers = [profile.Model, .. calibrations, scenarioEvents, .. overrides];
        return Overrides.Merged(layers.Select(Overrides.AsSet))
            .With(SetConfigFormat.Name, scenario.Source?.Find(SetConfigFormat.Name));
    }

    private IEnumerable<YamlNode?> OverridesOf(Field field) => overrides.Select(layer => layer.Find(field.Key));

    /// <summary>A set's consensus parameters over all layers, with relative durations resolved.</summary>
    public Parameters ReadParameters(YamlMapping set, SimDuration targetView)
    {
        var merged = (YamlMapping)Layers.Merge(ParameterFormat.Section, scenario.At,
            [ExpandFlags(profile.Model), .. overrides.Select(ExpandFlags), set]);
        return ParameterFormat.Section.Read(RelativeDuration.ResolveAll(merged, targetView));
    }

    private static YamlMapping? ExpandFlags(YamlMapping layer) =>
        layer.Find(ModelFormat.Parameters.Key) is YamlMapping written ? Flags.Expand(written) : null;
}
