using FlowSim.Analysis.Statistics;
using FlowSim.Faults;

namespace FlowSim.Analysis.Measures;

/// <summary>The four parts into which disturbances divide a run, and its worst two minutes. For a rate, those may be
/// the highest or the lowest. Records store the numbers.</summary>
internal enum Period : byte { Before, During, Recovery, After, Worst, Highest, Lowest }

/// <summary>The kind of a <see cref="Disturbance"/>. Records store the numbers.</summary>
internal enum DisturbanceKind : byte { Fault, LoadStep, LiveChange, Rollout, Restart, Activation, BehindSchedule }

/// <summary>An event or a temporary condition in a run, such as a fault or a rollout. A condition that holds for the
/// whole run is none.</summary>
/// <param name="Until">Its end, which may lie beyond the run's. For an instant change, it equals the start.</param>
/// <param name="AffectsConsensus">Whether it can put the epoch off schedule.</param>
internal sealed record Disturbance(DisturbanceKind Kind, SimTime From, SimTime Until, bool AffectsConsensus)
{
    public bool IsTemporary => Until > From;
}

/// <summary>How a run ends after its last disturbance. Records store the numbers.</summary>
internal enum Settling : byte
{
    /// <summary>The backlog has cleared, and the schedule has recovered or drifts steadily.</summary>
    Settled,

    /// <summary>The network never settles, so the second half of the remaining time counts as the period after.
    /// </summary>
    Unsteady,

    /// <summary>The run ends during a disturbance, while it catches up, or too soon afterwards.</summary>
    TooShort,

    Halted,
}

/// <summary>A run's disturbances, and its latencies in the periods between them.</summary>
/// <param name="Disturbances">In the order of their starts; empty for an undisturbed run.</param>
/// <param name="Values">The metrics by period. An undisturbed run stores only those for which its whole-run value
/// cannot stand.</param>
internal sealed record RunPeriods(
    IReadOnlyList<Disturbance> Disturbances, SimTime End, Settling Settling, IReadOnlyList<MetricValue> Values)
{
    /// <summary>Separates a metric's name from its period, as in <c>tx-seal-p99:during</c>.</summary>
    public const char Separator = ':';

    /// <summary>The name of the metric that gives the length of <see cref="Period.Recovery"/>.</summary>
    public const string RecoveryLength = "recovery-length";

    /// <summary>The periods that follow each other.</summary>
    public static readonly Period[] ConsecutivePeriods = [Period.Before, Period.During, Period.Recovery, Period.After];

    /// <summary>For a run that does not settle, the values of its last two minutes. They have the metric names of
    /// <see cref="Period.After"/>.</summary>
    public IReadOnlyList<MetricValue> LastWindow { get; init; } = [];

    /// <summary>When <see cref="Period.After"/> begins; null if the run has no such period, or no
    /// disturbance.</summary>
    public SimTime? AfterFrom { get; init; }

    /// <summary>For a run that is too short, a length that is likely to suffice.</summary>
    public SimTime? SuggestedEnd { get; init; }

    /// <summary>The seconds from the start of the schedule's recovery until the delay was first made up. Null unless
    /// the recovery has a single start.</summary>
    public double? CatchUpSeconds { get; init; }

    /// <summary>The packed <see cref="WaitCurve"/>s; null in shard files.</summary>
    public byte[]? PackedCurves { get; init; }

    /// <summary>A key that is equal for parameter sets with the same temporary disturbances; null unless the plan has
    /// set it.</summary>
    public string? DisturbancePlanKey { get; init; }

    /// <summary>Whether the run has no disturbance, but a fault that lasts throughout. It then has not recovered, and
    /// has no recovery to measure. False unless the plan has set it.</summary>
    public bool HasOnlyLastingFaults { get; init; }

    /// <summary>The metrics whose worst two minutes differ from the whole run even without a disturbance.</summary>
    public IReadOnlySet<string>? MetricsWithOwnWorst { get; init; }

    public bool IsDisturbed => Disturbances.Count > 0;

    public bool HasTemporaryDisturbance => Disturbances.Any(disturbance => disturbance.IsTemporary);

    /// <summary>The total time in which any temporary disturbance is active.</summary>
    public double DisturbedSeconds => Outage.Total(Outage.Union(Disturbances.Select(ActivePeriodOf)), End).Value;

    /// <summary>Whether no length of the run would give the recovery an end: the network keeps fluctuating, or has
    /// reached a steady drift.</summary>
    public bool NeverSettles => Settling is Settling.Unsteady || (Settling is Settling.Settled
        && Values.Any(value => value is { Name: RecoveryLength, Censoring: not CensoringKind.None }));

    /// <summary>Whether a metric's name has a period, or is <see cref="RecoveryLength"/>.</summary>
    public static bool IsMetricByPeriod(string metric) => metric is RecoveryLength || metric.Contains(Separator);

    /// <summary>A metric by period; null if the run lacks the period, or the metric's whole-run value.</summary>
    public CensoredValue? Find(string metric, Measurement run)
    {
        if (run.Values.Count == 0 || run.Biased.Unmeasured.Contains(metric)) return null;
        if (metric is RecoveryLength && HasOnlyLastingFaults) return null;
        string wholeRunMetric = metric.Split(Separator)[0];
        CensoredValue? undisturbed = metric is RecoveryLength ? 0 : run.Find(wholeRunMetric);
        // Time compression removes a whole-run value, but leaves its periods without operator actions.
        if (undisturbed is null && !run.Biased.Unmeasured.Contains(wholeRunMetric)) return null;
        return EqualsWholeRun(metric) ? undisturbed : MetricIndex.Find(Values, metric);
    }

    /// <summary>Whether a metric by period has its whole-run value, because nothing divides the run.</summary>
    public bool EqualsWholeRun(string metric) => !IsDisturbed && MetricPeriod.Of(metric) switch
    {
        null => metric is RecoveryLength,
        { Named: Period.Worst } => MetricsWithOwnWorst?.Contains(metric.Split(Separator)[0]) is not true,
        { FollowsDisturbances: var follows } => follows,
    };

    /// <summary>The times that a period covers; null if the run lacks it. For the worst two minutes, they are all that
    /// those may lie in.</summary>
    /// <param name="inFlight">How long before the first disturbance a wait may begin, and still count with it.</param>
    public TimeSpans? SpansOf(MetricPeriod period, SimTime warmUpEnd, SimDuration inFlight)
    {
        if (!period.FollowsDisturbances) return TimeSpans.Within(End, [period.Times ?? new(default, SimTime.Never)]);
        SimTime first = Disturbances[0].From, after = AfterFrom ?? SimTime.Never;
        Window[] during = [.. Outage.Union(Disturbances.Where(cause => cause.IsTemporary).Select(ActivePeriodOf))
            .Select(active => new Window(active.From, active.Until < End ? active.Until.Value : SimTime.Never))];
        IEnumerable<Window> spans = period.Named switch
        {
            Period.Before => [new Window(warmUpEnd, first)],
            Period.During => during,
            Period.After => [new Window(after, SimTime.Never)],
            _ => during.Select(active => active.Until).Prepend(first)
                .Zip(during.Select(active => active.From).Append(after), (from, until) => new Window(from, until)),
        };
        return TimeSpans.Within(End, spans, new Window(first - inFlight, first));
    }

    private Outage ActivePeriodOf(Disturbance disturbance) =>
        new(disturbance.From, SimTime.Min(disturbance.Until, End));
}
