using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>How long one run kept its clients waiting, and whether its waits can be reported.</summary>
internal static class RunWaits
{
    /// <summary>A smaller share of lost views is not reported, as any restart loses a few.</summary>
    public const double MinLostViewShare = 0.03;

    /// <summary>The longest wait of a healthy network is below this multiple of its median.</summary>
    public const double TypicalTailFactor = 1.5;

    /// <summary>The longest time to seal; null if the run stores no waits. The stored wait ends when the chain seals,
    /// so the clients' p99 is used if that is longer, as when an access node learned of the seals late.</summary>
    public static CensoredValue? ReadLongest(Measurement run)
    {
        if (run.Health?.LongestWaits is not { } waits) return null;
        double p99Seconds = run.Find("tx-seal-p99") is { Censoring: CensoringKind.None } tail ? tail.Value : 0;

        // Transactions wait longer still behind a stall that outlasts the run.
        bool isOpen = waits.Overdue > 0 || RunStalls.SelectReported(run, isPlanned: false).Any(stall => stall.IsOpen);
        return new CensoredValue(
            Math.Max(waits.Seconds, p99Seconds), isOpen ? CensoringKind.AtLeast : CensoringKind.None);
    }

    /// <summary>Whether a run's delays can be reported: no time compression distorts them, and no fork or halt ends
    /// them.</summary>
    public static bool HasRealTimes(Measurement run) => run.Clock is null && !HasForkedOrHalted(run);

    public static bool HasForkedOrHalted(Measurement run) =>
        run.ForkedSince is not null || CensoredValues.EndsHalted(run);
}
