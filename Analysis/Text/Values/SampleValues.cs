using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Result.OutcomeValue;

namespace FlowSim.Analysis.Text;

/// <summary>Gives each number of a set's outcomes its notation.</summary>
internal static class SampleValues
{
    public static FormattedValue Format(this SampleValue value) => value.Name switch
    {
        // The metrics count per 1000 views.
        LostViews or LocalTimeouts => new(value.Value / 1000, Notation.WholePercent, value.Bound),
        LongestTimeToSeal or HighestP99Latency => FormattedValue.Largest(value.ByRun.Select(run => Wait(run.Value))),
        CatchUp => FormattedValue.Duration(new CensoredValue(value.Value, value.Bound)),
        PeakBlockRate => Multiple(new(value.Value, value.Bound)),
        _ when value.Unit is "s" => new(value.Value, NotationOfTime(Math.Abs(value.Value)), value.Bound)
        { EndlessWaits = value.Never, IsDifference = value.Name is EpochEndError },
        _ => new(value.Value, Notation.Count, value.Bound),
    };

    /// <summary>Whether a time is clearly longer than another, and also prints differently.</summary>
    public static bool ReadsLongerThan(this SampleValue time, SampleValue other) =>
        time.Exceeds(other) && !time.Format().Words.Equals(other.Format().Words);

    public static FormattedValue Wait(CensoredValue seconds) => seconds.Value < 9.95
        ? FormattedValue.Duration(seconds) with { Notation = Notation.FineSeconds }
        : FormattedValue.Duration(seconds);

    public static FormattedValue Multiple(CensoredValue factor) =>
        new(factor.Value, Notation.WithDecimals(1, " times"), factor.Censoring);

    private static Notation NotationOfTime(double seconds) =>
        seconds < 9.95 ? Notation.WithDecimals(seconds < 5 ? 2 : 1, " s") : Notation.ForDuration(seconds);
}
