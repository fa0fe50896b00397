using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;

namespace FlowSim.Analysis.Report;

/// <summary>How long one run kept its clients waiting, and how many of its views were lost.</summary>
internal static class RunDelays
{
    /// <summary>A run's unusual delays: a long time to seal, slow transactions and lost views. Empty unless the run
    /// <see cref="RunWaits.HasRealTimes"/>.</summary>
    public static IEnumerable<SizedOutcome> Find(Measurement run)
    {
        if (!RunWaits.HasRealTimes(run)) yield break;
        if (RunWaits.ReadLongest(run) is { } wait
            && (wait.Value >= TransactionTimes.Horizon.TotalSeconds
                || wait.Value >= RunWaits.TypicalTailFactor * run["tx-seal-p50"]))
        {
            string verb = RunWaits.CountEndless(run) is null ? "time to seal reached" : "the slowest seal took";
            yield return new(nameof(LongestWaits), wait.Value, $"{verb} {SampleValues.Wait(wait)}");
        }

        double slow = run[TransactionHarm.Slow.Name] ?? 0;
        if (slow > 0)
        {
            yield return new(TransactionHarm.Slow, slow,
                $"{Strings.Count((int)slow, "transaction")} {(slow == 1 ? "was" : "were")} not sealed within 30 s");
        }

        // The metric counts per 1000 views.
        FormattedValue lost = new((run[FinalizedChain.LostViews.Name] ?? 0) / 1000, Notation.WholePercent);
        if (lost.Value >= RunWaits.MinLostViewShare)
            yield return new(FinalizedChain.LostViews, lost.Value, $"{lost} of views were lost");
    }
}
