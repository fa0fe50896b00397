using static System.FormattableString;

namespace FlowSim.Scenarios.Format;

/// <summary>Words a duration for a sentence.</summary>
internal static class DurationWords
{
    /// <summary>A time as reports print it: <c>716 s</c>, <c>26.5 h</c>.</summary>
    public static string Span(SimDuration time) => time < CompressionText.HoursFrom
        ? Invariant($"{time.TotalSeconds:0.###} s")
        : CompressionText.Time(SimTime.Zero + time);

    /// <summary>Formats a duration in the largest unit that needs no fraction.</summary>
    public static string Interval(SimDuration time) => time.TotalSeconds switch
    {
        > 86_400 and var seconds when seconds % 86_400 == 0 => Invariant($"{seconds / 86_400} d"),
        > 0 and var seconds when seconds % 3_600 == 0 => Invariant($"{seconds / 3_600} h"),
        > 0 and var seconds when seconds % 60 == 0 => Invariant($"{seconds / 60} min"),
        _ => Span(time),
    };
}
