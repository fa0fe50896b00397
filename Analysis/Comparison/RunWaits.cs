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

    /// <summary>Whether a run has its clients' longest time to seal.</summary>
    public static bool HasLongest(Measurement run) =>
        run.Health?.LongestWaits is not null && !run.Lacks(NotStored.LongestWaits);

    /// <summary>The time to seal of the slowest transaction that was neither refused nor lost; null if the run does
    /// not have it.</summary>
    public static CensoredValue? ReadLongest(Measurement run)
    {
        if (!HasLongest(run)) return null;
        LongestWaits waits = run.Health!.LongestWaits!.Value;

        // Younger transactions wait longer still behind a stall that outlasts the run.
        bool isOpen = waits.IsOpen || RunStalls.SelectReported(run, isPlanned: false).Any(stall => stall.IsOpen);
        return new CensoredValue(waits.Seconds, isOpen ? CensoringKind.AtLeast : CensoringKind.None);
    }

    /// <summary>The transactions that are slower still, as they are never sealed; null without any.</summary>
    public static EndlessWaits? CountEndless(Measurement run) =>
        run.Health?.Fates is { Failed: > 0 } fates ? new(fates.Submitted, fates.Refused, fates.Lost) : null;

    /// <summary>The cause of the disruption that held up clients longest; null unless it accounts for half of the
    /// longest wait.</summary>
    public static Blocker? FindBlocker(Measurement run)
    {
        Disruption? longest = run.Disruptions?.Where(disruption => disruption.Stage is not StalledStage.Epochs)
            .MaxBy(disruption => disruption.Held);
        return 2 * longest?.Held.TotalSeconds >= ReadLongest(run)?.Value ? longest!.Obstacle : null;
    }

    /// <summary>Whether a run's delays can be reported: no time compression distorts them, and no fork or halt ends
    /// them.</summary>
    public static bool HasRealTimes(Measurement run) => run.Clock is null && !HasForkedOrHalted(run);

    public static bool HasForkedOrHalted(Measurement run) =>
        run.ForkedSince is not null || CensoredValues.EndsHalted(run);
}
