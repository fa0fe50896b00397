using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Shrinking;

/// <summary>A failure signature, independent of the scenario's size: runs with equal signatures fail in the same
/// way.</summary>
/// <remarks>Of several failures the most severe counts, in the order declared here; the others mostly follow from
/// it.</remarks>
internal abstract record FailureSignature
{
    /// <summary>An invariant violation or an internal error.</summary>
    /// <param name="Source">The oracle's name, or the exception type.</param>
    public sealed record Threw(string Source) : FailureSignature;

    /// <summary>A safety violation: two blocks were finalized at one height.</summary>
    public sealed record Forked : FailureSignature;

    /// <summary>Finalization had stalled at the end.</summary>
    /// <param name="HadBegun">Whether any block had been finalized.</param>
    /// <param name="MayResume">Whether it is only waiting for a long timeout.</param>
    public sealed record Stopped(bool HadBegun, bool MayResume) : FailureSignature;

    /// <summary>Sealing had stalled at the end.</summary>
    /// <param name="HadBegun">Whether any block had been sealed.</param>
    public sealed record SealingHalted(bool HadBegun) : FailureSignature;

    /// <summary>An incorrect result was sealed.</summary>
    public sealed record SealedIncorrectly : FailureSignature;

    /// <summary>An expectation is not met.</summary>
    /// <param name="Metric">Its metric.</param>
    /// <param name="Kind">Which limit is missed.</param>
    /// <param name="Censoring">Whether and how the value is censored.</param>
    /// <param name="IsHalted">Whether finalization had stalled, which the scenario allows.</param>
    public sealed record MissedExpectation(string Metric, MissKind Kind, CensoringKind? Censoring,
        bool IsHalted) : FailureSignature
    {
        /// <summary>For an expectation on symptoms, the gravest, so that shrinking does not trade it for another.
        /// </summary>
        internal SymptomKind? GravestSymptom { get; init; }

        /// <summary>If that is an overload, its cause, as a smaller network may have another bottleneck.</summary>
        internal StallCause? Bottleneck { get; init; }
    }

    /// <summary>How a metric misses its expected range.</summary>
    public enum MissKind
    {
        /// <summary>The metric was not measured.</summary>
        Unmeasured,

        /// <summary>The value is below the minimum.</summary>
        Below,

        /// <summary>The value is above the maximum.</summary>
        Above,

        /// <summary>The value is censored: the run ended too early to decide.</summary>
        Open,
    }

    /// <summary>The signature of a completed run; null if it does not fail.</summary>
    public static FailureSignature? Of(Scenario scenario, Measurement run)
    {
        if (run.ForkedSince is not null) return new Forked();
        bool mayHalt = BrokenChains.AllowsHalt(scenario, run.Key.Set);
        if (!mayHalt && run.Halted is { } halt)
            return new Stopped(halt.Since > SimTime.Zero, halt.Timeout is not null);
        if (!mayHalt && run.UnsealedSince is { } since) return new SealingHalted(since > SimTime.Zero);
        if (BrokenChains.FailsBySeal(scenario, run)) return new SealedIncorrectly();
        if (Expected.FirstMissedBy(scenario, run) is not { } missed) return null;
        CensoredValue? measured = missed.Limit.ValueOf(run);
        SharedSymptom? gravest = missed.Limit.SymptomsIn([run]).FirstOrDefault();
        return new MissedExpectation(missed.Limit.Metric.Name, MissOf(missed.Limit, measured), measured?.Censoring,
            IsHalted: run.Halted is not null)
        {
            GravestSymptom = gravest?.Kind,
            Bottleneck = gravest?.Kind is SymptomKind.Overload ? gravest.Worst.Cause!.Cause : null,
        };
    }

    /// <summary>The signature of a run that threw.</summary>
    public static FailureSignature Of(Exception exception) => new Threw(
        (exception as InvariantViolation)?.Oracle ?? (exception.InnerException ?? exception).GetType().Name);

    private static MissKind MissOf(Limit expected, CensoredValue? measured)
    {
        if (measured is not { Value: var value }) return MissKind.Unmeasured;
        if (value < expected.Min) return MissKind.Below;
        return value > expected.Max ? MissKind.Above : MissKind.Open;
    }
}
