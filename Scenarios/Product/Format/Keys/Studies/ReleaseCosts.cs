using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>What makes the release in an upgrade study faster or slower: its times, switches and flags.</summary>
/// <param name="Processing">The image's processing costs; null to use the scenario's costs.</param>
/// <param name="StartUp">The image's start-up time; null for none.</param>
/// <param name="WrittenStartUp">The start-up time as written.</param>
internal sealed record ReleaseCosts(ImageCosts? Processing, Quantiles? StartUp, YamlNode? WrittenStartUp)
{
    public static readonly ReleaseCosts None = new(Processing: null, StartUp: null, WrittenStartUp: null);

    public static readonly Field[] SwitchKeys = [OwnSwitchesFormat.ImageSwitches, OwnSwitchesFormat.ImageFlags];

    public static readonly Field[] Keys = [ImageFormat.Costs, ImageFormat.StartUp, .. SwitchKeys];

    /// <summary>What the release's <c>switches</c> and <c>flags</c> set, as keys; null without either.</summary>
    public YamlMapping? Switches { get; private init; }

    /// <summary>The <see cref="SwitchKeys"/> as written; null without them.</summary>
    private YamlMapping? WrittenSwitches { get; init; }

    /// <summary>The processing times, start-up time, switches and flags as YAML keys of the new image.</summary>
    public YamlMapping AsImageKeys =>
        Yaml.Mapping((ImageFormat.Costs.Key, Processing?.Written), (ImageFormat.StartUp.Key, WrittenStartUp))
            .With(WrittenSwitches ?? Yaml.Mapping());

    /// <summary>Reads the <see cref="Keys"/> of a study's <c>change</c> section.</summary>
    public static ReleaseCosts Of(SectionReader change)
    {
        ImageCosts? processing = change.GetOrDefault(ImageFormat.Costs, null!);
        if (processing is { Written.Entries.Count: 0 }) processing = null;
        return new(processing, change.GetOrDefault(ImageFormat.StartUp, null!), change.Node(ImageFormat.StartUp))
        {
            Switches = OwnSwitchesFormat.ReadImageOverrides(change.Only(SwitchKeys)),
            WrittenSwitches = SwitchKeys.Any(change.Has) ? change.Only(SwitchKeys) : null,
        };
    }
}
