using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A period's length in real seconds.</summary>
/// <param name="Seconds">A lower bound if the period outlasted the run, or is understated.</param>
/// <param name="IsUnderstated">Whether time compression may have shortened it by an unknown amount.</param>
internal readonly record struct RealLength(CensoredValue Seconds, bool IsUnderstated);

/// <summary>Converts the stalls of a compressed run to real time.</summary>
/// <remarks>
/// Compression shortens only the operators' waits, so a stall grows by what they lost: real = simulated − simulated
/// wait + real wait. No exact rule exists for timeouts that back off while consensus nodes are offline, nor for an
/// overlap of waits that were compressed less than the schedule. Neither is stretched, and the result is a lower bound.
/// </remarks>
internal static class RealLengths
{
    /// <summary>A disruption's real length. This and its overload for stalls are the one conversion: never multiply a
    /// length by the compression factor.</summary>
    public static RealLength Compute(Measurement run, Disruption disruption) =>
        Compute(run, Stall.Of(run, disruption));

    /// <summary>A stall's real length.</summary>
    public static RealLength Compute(Measurement run, Stall stall)
    {
        (double seconds, bool isUnderstated) =
            run.Clock is { } clock ? StretchToRealTime(run, stall, clock) : (stall.Length.TotalSeconds, false);
        CensoringKind censoring = stall.IsOpen || isUnderstated ? CensoringKind.AtLeast : CensoringKind.None;
        return new RealLength(new CensoredValue(seconds, censoring), isUnderstated);
    }

    /// <summary>The real seconds that the plan allows a stall.</summary>
    public static double PlannedSecondsOf(Measurement run, Stall stall) => stall.Planned is { } budget
        ? budget.FixedPart.TotalSeconds + budget.Wait.TotalSeconds * (run.Clock?.Get(budget.Kind).Value ?? 1)
            + CutFromPreparation(run, stall)
        : 0;

    /// <summary>Whether consensus nodes were offline for less than their real time. The longer back-off of their
    /// timeouts may then cause stalls that the run does not have.</summary>
    public static bool MayHideBackOff(Measurement run) => run.Clock is { } clock
        && HealthIndicators.HealthOf(run).OperatorWaits
        .Any(wait => wait.Effect is WaitEffect.BacksOff && clock.Shortens(wait.Kind));

    /// <summary>The real seconds that compression cut from a spork's preparation. A pause's budget holds only its
    /// simulated length.</summary>
    private static double CutFromPreparation(Measurement run, Stall stall)
    {
        if (run is not { Clock: { } clock, Health: { } health } || stall.During is not { } during) return 0;
        return health.OperatorWaits.Where(wait => wait.Kind is WaitKind.Preparation
            && wait.Affects(stall.Stage, during))
            .Select(wait => (wait.Until - wait.From).TotalSeconds * (clock.Factor - 1)).FirstOrDefault();
    }

    private static (double Seconds, bool IsUnderstated) StretchToRealTime(Measurement run, Stall stall, RealClock clock)
    {
        double seconds = stall.Length.TotalSeconds;
        // Epoch fallback mode ends with a later epoch, and compression shortens epochs.
        if (stall.Stage is StalledStage.Epochs) return (seconds, IsUnderstated: true);
        if (run.Health is not { } health || run.Lacks(NotStored.RealStalls) || stall.During is not { } during)
            return (seconds, clock.Shortens(WaitKind.Downtime) || clock.Shortens(WaitKind.SwapDelay));
        (SimTime stretchedUntil, bool isUnderstated) = (SimTime.Zero, false);
        foreach (OperatorWait wait in health.OperatorWaits)
        {
            if (!wait.Affects(stall.Stage, during) || !clock.Shortens(wait.Kind)) continue;
            bool isExact = wait.Effect is WaitEffect.Blocks
                || (wait.Effect is WaitEffect.BlocksByOverlap && clock.IsToScale(wait.Kind));
            isUnderstated |= !isExact || clock.Get(wait.Kind).Censoring is not CensoringKind.None;
            // Waits can overlap, and no second is stretched twice.
            if (!isExact || wait.Until <= stretchedUntil) continue;
            SimDuration waited = wait.Until - SimTime.Max(wait.From, stretchedUntil);
            seconds += waited.TotalSeconds * (clock.Get(wait.Kind).Value - 1);
            stretchedUntil = wait.Until;
        }

        return (seconds, isUnderstated);
    }
}
