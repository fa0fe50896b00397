using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Reference;

/// <summary>Names the types of values that many keys share, so that the key reference describes each once.</summary>
internal static class KeyTypes
{
    public const string Heading = "Types";

    public static readonly IReadOnlyList<(string Name, YamlShape Shape)> All =
    [
        ("name", Scalars.Name),
        ("role", SelectorFormat.RoleField.Shape),
        ("percentage", Scalars.Percent),
        ("share", ShareFormat.Share),
        ("size", Scalars.Size),
        ("period", WindowFormat.Shape),
        ("blocks", RoleStopsFormat.Blocks),
        ("bound", new BoundShape()),
        ("time", Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400))),
        ("relative time", ParameterFormat.RelativeDurationShape),
        ("short time", Distributions.OfDurations),
        ("long time", Distributions.OfLongDurations),
        ("factor or short time", ImageCosts.FactorOrReplacement),
    ];
}
