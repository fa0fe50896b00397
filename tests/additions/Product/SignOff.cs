using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>A key of studies: operators wait for a sign-off before each restart.</summary>
internal static class SignOff
{
    public static readonly Field<SimDuration> Key = new("sign-off", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(3_600)), "Added to every downtime.", "0s")
    {
        Label = "Wait for sign-off",
        SliderStops = "0s 3s 9s",
        Range = new("sign-off", "the wait for a sign-off", 3),
    };

    public static YamlMapping Added(SectionReader study, YamlMapping operators) => operators.With("downtime",
        InputPath.WithDurationsScaled(operators.Find("downtime")!, time => time
            + study.GetOrDefault(Key, SimDuration.Zero)));
}
