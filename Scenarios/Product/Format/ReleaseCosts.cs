using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The processing and start-up times of the release in an upgrade study.</summary>
/// <param name="Processing">The image's processing costs; null for those of the scenario.</param>
/// <param name="StartUp">Its start-up time; null for none.</param>
/// <param name="WrittenStartUp">The start-up time as written.</param>
internal sealed record ReleaseCosts(ImageCosts? Processing, Quantiles? StartUp, YamlNode? WrittenStartUp)
{
    public static readonly ReleaseCosts None = new(null, null, null);

    public static readonly Field[] Keys = [ImageFormat.Costs, ImageFormat.StartUp];

    /// <summary>The release's processing and start-up times as YAML keys of the new image.</summary>
    public YamlMapping OfImage =>
        Yaml.Mapping((ImageFormat.Costs.Key, Processing?.Written), (ImageFormat.StartUp.Key, WrittenStartUp));

    /// <summary>Describes the release's processing and start-up times, in sentences.</summary>
    public IEnumerable<string> Assumptions
    {
        get
        {
            if (Processing is not null) yield return $"Its processing times: {Processing.Text}.";
            if (WrittenStartUp is not null)
                yield return $"Its start-up adds {FlowText.Inner(WrittenStartUp)} of downtime.";
        }
    }

    public static ReleaseCosts Of(Values at) => new(
        at.Or(ImageFormat.Costs, null!) is { Written.Entries.Count: > 0 } costs ? costs : null,
        at.Or(ImageFormat.StartUp, null!), at.Node(ImageFormat.StartUp));
}
