using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>What makes the release in an upgrade study faster or slower: its times, switches and flags.</summary>
/// <param name="Processing">The image's processing costs; null for those of the scenario.</param>
/// <param name="StartUp">Its start-up time; null for none.</param>
/// <param name="WrittenStartUp">The start-up time as written.</param>
internal sealed record ReleaseCosts(ImageCosts? Processing, Quantiles? StartUp, YamlNode? WrittenStartUp)
{
    public static readonly ReleaseCosts None = new(null, null, null);

    public static readonly Field[] SwitchKeys = [OwnSwitchesFormat.OfImage, OwnSwitchesFormat.FlagLine];

    public static readonly Field[] Keys = [ImageFormat.Costs, ImageFormat.StartUp, .. SwitchKeys];

    /// <inheritdoc cref="WrittenImage.Switches"/>
    public YamlMapping? Switches { get; private init; }

    /// <summary>The <see cref="SwitchKeys"/> as written; null without them.</summary>
    private YamlMapping? WrittenSwitches { get; init; }

    /// <summary>All of it as YAML keys of the new image.</summary>
    public YamlMapping OfImage =>
        Yaml.Mapping((ImageFormat.Costs.Key, Processing?.Written), (ImageFormat.StartUp.Key, WrittenStartUp))
            .With(WrittenSwitches ?? Yaml.Mapping());

    public static ReleaseCosts Of(SectionReader at) => new(
        at.Or(ImageFormat.Costs, null!) is { Written.Entries.Count: > 0 } costs ? costs : null,
        at.Or(ImageFormat.StartUp, null!), at.Node(ImageFormat.StartUp))
    {
        Switches = OwnSwitchesFormat.In(at.Only(SwitchKeys)),
        WrittenSwitches = SwitchKeys.Any(at.Has) ? at.Only(SwitchKeys) : null,
    };
}
