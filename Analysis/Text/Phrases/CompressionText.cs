using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Text;

/// <summary>Formats a long study's real times and the caveats of time compression.</summary>
internal static class CompressionText
{
    public const string Remedy = "write 'time-compression: 1'";

    /// <summary>The threshold for printing times in hours.</summary>
    public static readonly SimDuration HoursFrom = Notation.MinTimeInHours;

    /// <summary>Formats a time, such as <c>716 s</c> or <c>26.5 h</c>.</summary>
    public static string Time(SimTime at) => Range(at, at);

    /// <summary>Formats a range, such as <c>46 to 716 s</c> or <c>23.9 to 96.5 h</c>.</summary>
    public static string Range(SimTime from, SimTime until)
    {
        Notation notation = until - SimTime.Zero >= HoursFrom ? Notation.FineHours : Notation.Seconds;
        return notation.Range(from.TotalSeconds, until.TotalSeconds).Text;
    }

    /// <summary>
    /// A suffix for the study's size, such as <c>, time compressed 60x</c>; empty without compression.
    /// </summary>
    internal static string SizeSuffix(DivergenceResult result) =>
        result.Compression is { Factor: var factor } ? Invariant($", time compressed {factor}x") : "";

    /// <summary>Why a metric's values are lower bounds although no run halted; null if that is not so.</summary>
    internal static string? ExplainLowerBound(ScenarioResult result, string metric) =>
        result.MayUnderstate(metric) ? "time compression may hide stalls" : null;

    /// <summary>A clause on the factor, and on what it hides; null without compression.</summary>
    internal static string? Assumption(ScenarioResult result)
    {
        if (result.TimeCompression is not { Factor: var factor }) return null;
        List<string> effects = [];
        if (result.LeavesUnmeasured(LossMetrics.Lost.Name)) effects.Add("hides latencies and lost transactions");
        if (result.RunWithUnderstatedStall is not null) effects.Add("may shorten stalls");
        return Invariant($"time is compressed {factor}x")
            + (effects is [] ? "" : $", which {Strings.Joined(effects, "and")}");
    }

    /// <summary>The suffix <c> (simulated)</c> for durations in compressed time; empty for other metrics.</summary>
    internal static string SimulatedSuffix(ScenarioResult result, string metric)
    {
        if (result.TimeCompression is null || MetricCatalogue.Named(metric) is not { Unit: "s" } time) return "";
        bool hasRecoveries = result.Divergence?.Arms.Any(arm => arm.Recovery is not null) is true;
        bool isRealTime = time == WindowMetrics.FinalizationStall || (time.IsWindowMetric && hasRecoveries);
        return isRealTime ? "" : " (simulated)";
    }

    /// <summary>Warns that a single run's output is in compressed time.</summary>
    public static string Clock(TimeCompression compression) =>
        Invariant($"Times, heights and views here are simulated. Multiply a time by {compression.Factor} for the ")
        + "approximate real time; the answer and divergence-cases.csv have the exact one.";
}
