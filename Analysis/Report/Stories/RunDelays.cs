using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>How long one run kept its clients waiting, and how many of its views were lost.</summary>
internal static class RunDelays
{
    /// <summary>A smaller share of lost views is not reported, as any restart loses a few.</summary>
    public const double MinLostViewShare = 0.03;

    /// <summary>The longest wait of a healthy network is below this multiple of its median.</summary>
    public const double TypicalTailFactor = 1.5;

    /// <summary>A run's unusual delays: a long time to seal, slow transactions and lost views. Empty unless the run
    /// <see cref="HasRealTimes"/>.</summary>
    public static IEnumerable<SizedOutcome> Find(Measurement run)
    {
        if (!HasRealTimes(run)) yield break;
        if (ReadLongest(run) is { } wait
            && (wait.Value >= TransactionTimes.Horizon.TotalSeconds
                || wait.Value >= TypicalTailFactor * run["tx-seal-p50"]))
            yield return new(nameof(LongestWaits), wait.Value, $"time to seal reached {wait}");
        double slow = run[TransactionHarm.Slow.Name] ?? 0;
        if (slow > 0)
            yield return new(TransactionHarm.Slow, slow, $"{Strings.Count((int)slow, "transaction")} took over 30 s");

        // The metric counts per 1000 views.
        FormattedValue lost = new((run[FinalizedChain.LostViews.Name] ?? 0) / 1000, Notation.WholePercent);
        if (lost.Value >= MinLostViewShare)
            yield return new(FinalizedChain.LostViews, lost.Value, $"{lost} of views were lost");
    }

    /// <summary>The longest time to seal; null if the run stores no waits. The stored wait ends when the chain seals,
    /// so the clients' p99 is used if that is longer, as when an access node learned of the seals late.</summary>
    public static FormattedValue? ReadLongest(Measurement run)
    {
        if (run.Health?.LongestWaits is not { } waits) return null;
        double p99Seconds = run.Find("tx-seal-p99") is { Censoring: CensoringKind.None } tail ? tail.Value : 0;

        // Transactions wait longer still behind a stall that outlasts the run.
        bool isOpen = waits.Overdue > 0 || RunStalls.SelectReported(run, isPlanned: false).Any(stall => stall.IsOpen);
        return FormatWait(
            new CensoredValue(Math.Max(waits.Seconds, p99Seconds), isOpen ? CensoringKind.AtLeast
                : CensoringKind.None));
    }

    /// <summary>Whether a run's delays can be reported: no time compression distorts them, and no fork or halt ends
    /// them.</summary>
    public static bool HasRealTimes(Measurement run) => run.Clock is null && !HasForkedOrHalted(run);

    public static bool HasForkedOrHalted(Measurement run) =>
        run.ForkedSince is not null || CensoredValues.EndsHalted(run);

    public static FormattedValue FormatWait(CensoredValue seconds) => seconds.Value < 9.95
        ? FormattedValue.Duration(seconds) with { Notation = Notation.FineSeconds }
        : FormattedValue.Duration(seconds);
}
