using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The keys of an upgrade study's <c>change</c> that become keys of its new image.</summary>
/// <param name="Processing">The image's processing costs; null for those of the scenario.</param>
/// <param name="StartUp">Its start-up time; null for none.</param>
/// <param name="WrittenStartUp">The same as written.</param>
internal sealed record ReleaseCosts(ImageCosts? Processing, Quantiles? StartUp, YamlNode? WrittenStartUp)
{
    public static readonly ReleaseCosts None = new(null, null, null);

    public static readonly Field[] Keys = [ImageFormat.Costs, ImageFormat.StartUp];

    /// <summary>The keys as they continue the new image's mapping.</summary>
    public string OfImage =>
        (Processing is null ? "" : $", {ImageFormat.Costs.Key}: {ImageCosts.TextOf(Processing.Written)}")
        + (WrittenStartUp is null ? "" : $", {ImageFormat.StartUp.Key}: {ImageCosts.TextOf(WrittenStartUp)}");

    /// <summary>What the study assumes of them, in sentences.</summary>
    public IEnumerable<string> Assumptions
    {
        get
        {
            if (Processing is not null) yield return $"Its processing times: {Processing.Text}.";
            if (WrittenStartUp is not null)
                yield return $"Its start-up adds {ImageCosts.TextOf(WrittenStartUp)} of downtime.";
        }
    }

    public static ReleaseCosts Of(Values at) => new(
        at.Or(ImageFormat.Costs, null!) is { Written.Entries.Count: > 0 } costs ? costs : null,
        at.Or(ImageFormat.StartUp, null!), at.Node(ImageFormat.StartUp));
}
