using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words whether a set meets the limits, in a scenario whose sets differ in their number of nodes.</summary>
internal static class CommitteeText
{
    /// <summary>
    /// The cell or badge text: why the set is ineligible, or that it meets the limits; otherwise empty.
    /// </summary>
    public static string Standing(CommitteeResult set) => set switch
    {
        { Exclusion: { } place } => ResultTables.PlaceText(place),
        { MeetsLimits: true } => "meets limits",
        _ => "",
    };

    public static Tone ToneOf(CommitteeResult set) => set switch
    {
        { Exclusion: SetPlace.BreaksLimit or SetPlace.Halts } => Tone.Bad,
        { MeetsLimits: true } => Tone.Good,
        _ => Tone.Plain,
    };
}
