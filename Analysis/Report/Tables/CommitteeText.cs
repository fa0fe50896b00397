using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The standing of each size in a scenario that varies a node count.</summary>
internal static class CommitteeText
{
    /// <summary>
    /// The cell or badge text: why the set is ineligible, or that it meets the limits; otherwise empty.
    /// </summary>
    public static string Standing(CommitteeResult set) =>
        set.Exclusion is { } place ? ResultTables.PlaceText(place) : set.MeetsLimits is true ? "meets limits" : "";

    public static Tone ToneOf(CommitteeResult set) => set.Exclusion is SetPlace.BreaksLimit or SetPlace.Halts ? Tone.Bad
        : set.MeetsLimits is true ? Tone.Good
        : Tone.Plain;
}
