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
        ("relative time", ParameterFormat.RelativeDurationShape),
        ("short time", Distributions.OfDurations),
        ("long time", Distributions.OfLongDurations),
        ("factor or short time", ImageCosts.FactorOrReplacement),
    ];

    /// <summary>The types that a default such as 5, 1s or true shows.</summary>
    public static readonly IReadOnlyList<YamlShape> Plain =
    [
        Scalars.WholeNumberIn(0, 1), Scalars.Real(0, 1), Scalars.Duration(SimDuration.Zero, SimDuration.Zero),
        Scalars.Truth, Scalars.Percent, ShareFormat.Share,
    ];
}
