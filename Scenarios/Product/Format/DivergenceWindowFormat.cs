using FlowSim.Analysis.Comparison;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>The scenario key <c>divergence-window</c>.</summary>
internal static class DivergenceWindowFormat
{
    private static readonly string FollowUp = GoDuration.Format(DivergenceWindow.FollowUp);

    public static readonly Field<DivergenceWindow> Key = new("divergence-window",
        new MappedShape<Window, DivergenceWindow>(WindowFormat.Shape, Checked),
        $"The period in which divergence is counted, such as 0s..10m. Restarts and restores in its last {FollowUp} "
            + "are not counted. Default: around the planned steps of the upgrade, whatever the duration.");

    private static DivergenceWindow Checked(Window window, YamlNode written)
    {
        if (window.Until == SimTime.Never)
            throw written.At.Error("the window needs an end, or rates would depend on the duration; write the end "
                + "after '..', or remove the key to get the default window");
        if (window.Until - window.From <= DivergenceWindow.FollowUp)
            throw written.At.Error($"the window must be longer than {FollowUp}, the follow-up time of its last case");
        return new DivergenceWindow(window.From, window.Until);
    }
}
