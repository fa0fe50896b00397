using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The verdict on a bound (an expectation or a limit), in order of severity. Only <see cref="Met"/>
/// passes.</summary>
internal enum BoundVerdict : byte
{
    Met,
    Unknown,
    Missed,
}

/// <summary>Why a bound cannot be judged. Of several causes, the first in this order is reported.</summary>
internal enum UnknownCause : byte
{
    /// <summary>The bound limits only the better side of a change, or has a percentage with two meanings.</summary>
    Ambiguous,

    /// <summary>A run violated an invariant, and so has no values.</summary>
    Violation,

    /// <summary>Two blocks of one height were finalized.</summary>
    Fork,

    /// <summary>The reference set has no run with any of the set's seeds.</summary>
    NoReference,

    /// <summary>The set overrides what the condition changes, or is not exposed to what the metric tests.</summary>
    Untested,

    /// <summary>The run's record lacks the metric, or a part of what it counts.</summary>
    NotStored,

    /// <summary>Neither the profile nor the set has cruise control.</summary>
    NoSchedule,
    Halt,

    /// <summary>The run ended before a scripted rollout, whose remaining restarts could break the bound.</summary>
    UnfinishedRollout,

    /// <summary>The run has too few undisturbed views since its start, or its last change of parameters.</summary>
    UnjudgedSchedule,
    Compression,

    /// <summary>Gossip needs more than the uplink, so latencies are lower bounds.</summary>
    ExceededUplink,

    /// <summary>The backups that nodes restore are older than the run's chain.</summary>
    OlderBackups,
    NotMeasured,

    /// <summary>A percentage of a reference that is 0.</summary>
    ZeroReference,

    /// <summary>The network keeps fluctuating or drifting, so its recovery has no end.</summary>
    NeverSettles,

    /// <summary>The quantile falls on a refused or lost transaction.</summary>
    LostTransactions,
    Censored,

    /// <summary>A rate whose denominator is 0.</summary>
    NoCase,

    /// <summary>Longer runs may take a high quantile beyond its limit.</summary>
    ShortTail,
    FewSeeds,

    /// <summary>The confidence interval includes the bound.</summary>
    WideInterval,
}

/// <summary>The value that a bound judges in one run, or the change in one pair of runs.</summary>
/// <param name="Value">Null if nothing was measured.</param>
/// <param name="Cause">Why the value is absent, partial or censored; null if it is exact.</param>
internal sealed record BoundValue(CensoredValue? Value, UnknownCause? Cause = null)
{
    /// <summary>A value that may be anything.</summary>
    private static readonly CensoredValue AnyValue = new(0, CensoringKind.InPart);

    /// <summary>The latency of a transaction that is never sealed: beyond every limit, but finite, so that medians and
    /// differences are numbers.</summary>
    public static readonly CensoredValue Endless = new(float.MaxValue, CensoringKind.AtLeast);

    /// <summary>The range in which the true value lies. It is wider than <see cref="Value"/> if something is
    /// unknown.</summary>
    public CensoredValue Range { get; init; } = Value ?? AnyValue;

    /// <summary>Whether an estimate from <see cref="Value"/> alone would overlook what is unknown.</summary>
    public bool IsPartial => Value != Range;

    /// <summary>Whether the value only says that nothing was seen, in a run too short to judge its schedule.</summary>
    public bool IsUnjudgedZero { get; init; }
}

/// <summary>The verdict on a bound in one run or pair.</summary>
/// <param name="Run">Null if the run violated an invariant.</param>
internal sealed record RunCheck(RunKey Key, Measurement? Run, BoundValue Observed, BoundVerdict Verdict)
{
    /// <summary>The period of a disturbed run whose value gave the verdict; null if the metric was judged as
    /// written.</summary>
    public Period? Period { get; init; }

    /// <summary>Whether the run counts against its set. A run in which a rate has no case (its denominator is 0) does
    /// not.</summary>
    public bool Fails => Verdict is not BoundVerdict.Met && Observed.Cause is not UnknownCause.NoCase;

    /// <summary>Whether it has not missed the bound so far, but its rollout is unfinished.</summary>
    public bool AwaitsRollout => Verdict is BoundVerdict.Unknown && Observed.Cause is UnknownCause.UnfinishedRollout;

    /// <summary>Whether a rollout of the run or its reference waits for a node that only falls further behind.
    /// </summary>
    public bool AwaitsLaggingNode { get; init; }
}

/// <summary>The verdict on a bound in one set, under one condition.</summary>
internal sealed record SetCheck(Bound Bound, string Set, string Condition, IReadOnlyList<RunCheck> Runs)
{
    public BoundVerdict Verdict { get; init; } = BoundVerdict.Unknown;

    /// <summary>Why the verdict is unknown; otherwise null.</summary>
    public UnknownCause? Cause { get; init; }

    /// <summary>Whether the bound is untested because the set, or its reference, overrides what the condition or
    /// variant changes.</summary>
    public bool IsCancelled { get; init; }

    /// <summary>The period of disturbed runs whose value gave the verdict; null if the metric was judged as
    /// written.</summary>
    public Period? Period { get => field ?? WorstRun?.Period; init; }

    /// <summary>The statistic that was judged; null if there is none, or each run was judged.</summary>
    public Estimate? Estimate { get; init; }

    /// <summary>The runs for which the set does not meet the bound: those that fail or, if no single one does, all.
    /// Empty if the bound is met.</summary>
    public IReadOnlyList<RunCheck> FailingRuns
    {
        get
        {
            if (Verdict is BoundVerdict.Met) return [];
            return !IsCancelled && Runs.Any(run => run.Fails) ? [.. Runs.Where(run => run.Fails)] : Runs;
        }
    }

    /// <summary>The value that is furthest beyond the bound, or else nearest to it; null if no run has one.</summary>
    public CensoredValue? Worst => WorstRun?.Observed.Value;

    public RunCheck? WorstRun => Runs.Where(run => run.Observed.Value is not null)
        .MaxBy(run => Bound.Limit.Severity(run.Verdict, run.Observed.Value!.Value.Value));

    /// <summary>The runs that break a limit, however few they are; null for none.</summary>
    public RareBreach? RareBreach
    {
        get
        {
            Limit limit = Bound.Limit;
            // For a metric of the observation window, the limit applies to the mean, which already includes rare runs.
            if (limit.Metric.IsWindowMetric || (Bound.Than is not null && Cause is UnknownCause.Untested)) return null;
            CensoredValue[] values = [.. Runs.Select(run => run.Observed.Value).OfType<CensoredValue>()];
            CensoredValue[] beyond =
                [.. values.Where(value => !limit.IsMet(value)).OrderByDescending(value => limit.Excess(value.Value))];
            return beyond is [] ? null : new RareBreach(beyond.Length, values.Length, beyond[0]);
        }
    }

    /// <summary>Whether a limit is not met, and its estimate breaks it with worst-case values for censored runs.
    /// </summary>
    public bool IsBeyondAtWorst
    {
        get
        {
            if (Verdict is BoundVerdict.Met) return false;
            (_, double? min, double? max) = Bound.Limit;
            if (Estimate?.PossibleMeans is var (lowest, highest)) return highest > max || lowest < min;
            return (Estimate?.Censoring is CensoringKind.AtLeast && max is not null)
                || (Estimate?.Censoring is CensoringKind.AtMost && min is not null);
        }
    }
}

/// <summary>Runs that break a limit.</summary>
/// <param name="Total">The number of measured runs.</param>
/// <param name="Worst">The value furthest beyond the limit.</param>
internal sealed record RareBreach(int Runs, int Total, CensoredValue Worst)
{
    public double Share => (double)Runs / Total;
}
