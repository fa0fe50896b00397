using FlowSim.Faults;
using static System.FormattableString;

namespace FlowSim.Analysis.Measures;

/// <summary>The period in a metric's name: one that each run finds for itself, as in <c>block-rate:after</c>, or
/// written times, as in <c>block-rate:5m..</c>.</summary>
/// <param name="Named">Null for written times.</param>
/// <param name="Times">The written times, in whole seconds; null for a named period.</param>
internal readonly record struct MetricPeriod(Period? Named, Window? Times)
{
    private const string Range = "..";

    private static readonly Dictionary<string, Period> ByName = Enum.GetValues<Period>().ToDictionary(NameOf);

    private static readonly (long Seconds, char Suffix, string Word)[] Units =
        [(3_600, 'h', "h"), (60, 'm', "min"), (1, 's', "s")];

    public static implicit operator MetricPeriod(Period named) => new(named, Times: null);

    public static implicit operator MetricPeriod(Window times) => new(Named: null, times);

    /// <summary>Whether it is the two minutes with the most extreme value.</summary>
    public bool IsExtremeWindow => Named is Period.Worst or Period.Highest or Period.Lowest;

    /// <summary>Whether it is one of the parts into which disturbances divide a run.</summary>
    public bool FollowsDisturbances => Named is not null && !IsExtremeWindow;

    /// <summary>Its one spelling in records, results and column names.</summary>
    public string Name => Times is var (from, until)
        ? FormatTime(from) + Range + (until == SimTime.Never ? "" : FormatTime(until))
        : NameOf(Named!.Value);

    /// <summary>What follows a metric's label, such as <c>from 5 min on</c>.</summary>
    public string Phrase => Named switch
    {
        Period.Before => "before the disturbance",
        Period.During => "during the disturbance",
        Period.Recovery => "in the recovery",
        Period.After => "after the recovery",
        Period.Worst => "in the worst two minutes",
        Period.Highest => "in its highest two minutes",
        Period.Lowest => "in its lowest two minutes",
        _ when Times!.Value.Until == SimTime.Never => $"from {DescribeTime(Times.Value.From)} on",
        _ => $"from {DescribeTime(Times!.Value.From)} to {DescribeTime(Times.Value.Until)}",
    };

    /// <summary>The period in a metric's name; null without one.</summary>
    public static MetricPeriod? Of(string metric)
    {
        int separator = metric.IndexOf(RunPeriods.Separator);
        if (separator < 0) return null;
        string name = metric[(separator + 1)..];
        if (ByName.TryGetValue(name, out Period named)) return named;
        if (name.Split(Range) is not [var start, var end] || ParseTime(start) is not { } from) return null;
        if ((end is "" ? SimTime.Never : ParseTime(end)) is not { } until || until <= from) return null;
        MetricPeriod written = new Window(from, until);
        return written.Name == name ? written : (MetricPeriod?)null;
    }

    public static string NameOf(Period period) => period.ToString().ToLowerInvariant();

    /// <summary>A time in the largest unit that leaves a whole number, such as <c>5m</c> or <c>90s</c>.</summary>
    public static string FormatTime(SimTime time) => Invariant($"{CountIn(time).Count}{CountIn(time).Suffix}");

    private static string DescribeTime(SimTime time) => Invariant($"{CountIn(time).Count} {CountIn(time).Word}");

    private static (long Count, char Suffix, string Word) CountIn(SimTime time)
    {
        long seconds = time.Nanoseconds / SimDuration.NanosecondsPerSecond;
        var unit = seconds == 0 ? Units[^1] : Array.Find(Units, candidate => seconds % candidate.Seconds == 0);
        return (seconds / unit.Seconds, unit.Suffix, unit.Word);
    }

    private static SimTime? ParseTime(string text)
    {
        long unit = Array.Find(Units, candidate => text.EndsWith(candidate.Suffix)).Seconds;
        if (unit == 0 || !long.TryParse(text[..^1], NumberStyles.None, null, out long count)) return null;
        return count > long.MaxValue / SimDuration.NanosecondsPerSecond / unit ? null
            : SimTime.FromSeconds(count * unit);
    }
}
