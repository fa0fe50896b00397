using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>When a latency or the schedule's error has settled after a disturbance, in seconds.</summary>
/// <param name="IsSteady">False if it keeps fluctuating or growing, so that no moment marks the end.</param>
internal readonly record struct SettledAt(double Seconds, bool IsSteady = true)
{
    /// <summary>Whether the quantity never returns to its earlier level, but moves away at a constant rate.</summary>
    public bool Drifts { get; init; }
}

/// <summary>Finds when cruise control has settled after the last disturbance of consensus.</summary>
/// <remarks>The error is how far the epoch is behind schedule. The controller first makes up the error, and then its
/// overshoot. Each ends with a change of sign, a crossing. A leg is the views from one crossing to the next, or to the
/// end of the run. The schedule settles in one of three ways: it stays within the band of
/// <see cref="Recovery.BandSeconds"/>, it drifts steadily, or it has caught up but keeps fluctuating.</remarks>
internal sealed class ScheduleSettling
{
    /// <summary>A network that is off schedule in a larger share of its views has not settled.</summary>
    private const double MaxShareOffSchedule = 0.05;

    /// <summary>The seconds by which a mean error must change to be a trend.</summary>
    private const double TrendSeconds = Recovery.BandSeconds / 5;

    /// <summary>The views after a disturbance in which the error that it caused shows.</summary>
    private const int FirstViews = 10;

    /// <summary>A network that loses a larger share of its views is knocked off schedule again and again.</summary>
    public const double MaxLostViewShare = 0.02;

    private readonly double startSeconds;

    /// <summary>The views since the disturbance ended.</summary>
    private readonly ViewRow[] views;
    private readonly bool isControlled, losesViews;

    /// <summary>The largest error that the controller's integrator remembers when the disturbance is over.</summary>
    private readonly double initialError;

    /// <summary>The indices of the views whose error has another sign than the one before.</summary>
    private readonly int[] crossings;

    /// <param name="startSeconds">When the disturbance ended.</param>
    public ScheduleSettling(ViewSeries series, SimTime startSeconds)
    {
        this.startSeconds = startSeconds.TotalSeconds;
        ViewRow[] observed = [.. series.Rows.Where(row => double.IsFinite(row.PublishedSeconds + row.ErrorSeconds))];
        views = [.. observed.Where(row => row.PublishedSeconds >= this.startSeconds)];
        isControlled = double.IsFinite(series.Rows.LastOrDefault(row => row.Finalized).ErrorSeconds);
        // The first quarter of the views may still be lost to the disturbance.
        losesViews = views is [_, ..] && LosesViews(series, from: views[views.Length / 4].View);
        ulong firstView = views.FirstOrDefault().View;
        initialError =
            observed.Where(row => row.View + Recovery.HoldViews >= firstView && row.View <= firstView + FirstViews)
            .Select(AbsoluteError).DefaultIfEmpty().Max();
        crossings = [.. Enumerable.Range(0, views.Length).Skip(1)
            .Where(i => (views[i].ScheduleErrorSeconds < 0) != (views[i - 1].ScheduleErrorSeconds < 0))];
    }

    /// <summary>When the schedule settled; null if the controller is still catching up when the run ends.</summary>
    /// <param name="recoveredAt">When the schedule recovered; null if it never did.</param>
    /// <param name="unwoundAt">When the controllers agreed again; null if they never did.</param>
    public SettledAt? Find(double? recoveredAt, double? unwoundAt)
    {
        if (!isControlled) return new SettledAt(startSeconds);
        if (views is [] || unwoundAt is not { } unwoundSeconds) return null;
        if (FindByMeanError(recoveredAt < unwoundSeconds ? unwoundSeconds : recoveredAt) is not { } settled)
            return null;
        return settled with
        {
            Seconds = Math.Max(settled.Seconds, unwoundSeconds),
            IsSteady = settled.IsSteady && !losesViews,
        };
    }

    /// <summary>Like <see cref="Find"/>, if no meter timed the recovery. It then ends with the first view on schedule.
    /// </summary>
    public SettledAt? FindFromViews() => Find(
        views.Skip(FirstViews).Where(row => AbsoluteError(row) <= Recovery.BandSeconds)
            .Min(row => (double?)row.PublishedSeconds),
        unwoundAt: startSeconds);

    private SettledAt? FindByMeanError(double? recoveredAt)
    {
        ViewRow[] lastLeg = views[crossings.LastOrDefault()..];
        // A network that keeps losing views holds its schedule only by chance, perhaps long after it has caught up.
        if (losesViews && CaughtUpAt(lastLeg) is { } caughtUpAt && (recoveredAt is null || recoveredAt >= caughtUpAt))
            return new SettledAt(caughtUpAt);
        if (recoveredAt is { } at && StaysOnSchedule(at)) return new SettledAt(StableFrom(at));
        bool mayBeOvershoot = crossings.Length == 1 && initialError > Recovery.BandSeconds;
        if (Drifts(lastLeg) && (!mayBeOvershoot || OutlastsOvershoot(lastLeg))) return DriftFrom(lastLeg);
        if ((CaughtUpAt(lastLeg) ?? recoveredAt) is not { } caughtUp) return null;
        // Without lost views, the oscillation may just be dying down.
        ulong viewsSinceCatchUp =
            views[^1].View - views.FirstOrDefault(row => row.PublishedSeconds >= caughtUp, views[^1]).View;
        return losesViews || viewsSinceCatchUp >= 2 * DriftPeriods.MinViewsToJudge
            ? new SettledAt(caughtUp, IsSteady: false) : null;
    }

    private static bool LosesViews(ViewSeries series, ulong from)
    {
        ulong lastFinalizedView = series.Rows.LastOrDefault(row => row.Finalized).View;
        ViewRow[] later = [.. series.Rows.Where(row => row.View >= from && row.View <= lastFinalizedView)];
        return later.Count(row => !row.Finalized) > Math.Max(2, MaxLostViewShare * later.Length);
    }

    private static double AbsoluteError(ViewRow row) => Math.Abs(row.ScheduleErrorSeconds);

    private bool StaysOnSchedule(double from)
    {
        ViewRow[] later = [.. views.Where(row => row.PublishedSeconds >= from)];
        return later.Count(row => AbsoluteError(row) > Recovery.BandSeconds) <= MaxShareOffSchedule * later.Length;
    }

    /// <summary>When a weakly damped controller's oscillation within the band has died down: the start of the first
    /// cycle whose errors are at most twice the largest error of the run's last views, or at most
    /// <see cref="TrendSeconds"/>.</summary>
    private double StableFrom(double recoveredAt)
    {
        const int CycleViews = Recovery.HoldViews / 2;
        ViewRow[] later = [.. views.Where(row => row.PublishedSeconds >= recoveredAt)];
        double tolerance =
            later.TakeLast(Recovery.HoldViews).Select(row => 2 * AbsoluteError(row)).Append(TrendSeconds).Max();
        int firstView = 0;
        for (int i = 0; i < Math.Min(later.Length, firstView + CycleViews); i++)
        {
            if (AbsoluteError(later[i]) > tolerance) firstView = i + 1;
        }

        return firstView == 0 ? recoveredAt : later[firstView].PublishedSeconds;
    }

    private static bool IsLong(ViewRow[] leg) =>
        leg.Length >= 4 && leg[^1].View - leg[0].View >= DriftPeriods.MinViewsToJudge;

    /// <summary>By how much the error's size grows from the third quarter of some views to the last.</summary>
    private static double ErrorGrowth(ViewRow[] leg)
    {
        int quarter = leg.Length / 4;
        return leg[^quarter..].Average(AbsoluteError) - leg[^(2 * quarter)..^quarter].Average(AbsoluteError);
    }

    private static bool Drifts(ViewRow[] leg) =>
        IsLong(leg) && AbsoluteError(leg[^1]) > Recovery.BandSeconds && ErrorGrowth(leg) > TrendSeconds;

    /// <summary>Whether a leg's error is too large or too long for an overshoot, which turns around, and stays below
    /// the error that caused it.</summary>
    private bool OutlastsOvershoot(ViewRow[] leg) =>
        AbsoluteError(leg[^1]) > initialError || leg[^1].View - leg[0].View >= 2 * DriftPeriods.MinViewsToJudge;

    /// <summary>When a drift became steady: once the integrator has forgotten the views before it.</summary>
    private SettledAt DriftFrom(ViewRow[] leg)
    {
        double from = leg.First(row => row.View >= leg[0].View + Recovery.HoldViews).PublishedSeconds;
        // In a fluctuating network, a late stretch can look like a drift.
        bool isLateStretch = crossings.Length > 2 && leg.Length < views.Length / 2;
        return isLateStretch ? new(CaughtUpAt(leg)!.Value, IsSteady: false) : new(from) { Drifts = true };
    }

    /// <summary>When the controller had made up the initial error and its overshoot, or stopped gaining on it; null if
    /// it is still at work.</summary>
    private double? CaughtUpAt(ViewRow[] lastLeg)
    {
        if (initialError <= Recovery.BandSeconds) return startSeconds;
        if (crossings.Length >= 2) return views[crossings[1]].PublishedSeconds;
        if (!IsLong(lastLeg)) return null;
        // An error that stays as it is, or ends larger than it began, is not being made up.
        if (AbsoluteError(lastLeg[^1]) > initialError) return lastLeg[0].PublishedSeconds;
        bool isConstant =
            Math.Abs(ErrorGrowth(lastLeg)) <= TrendSeconds && (crossings is [] || OutlastsOvershoot(lastLeg));
        return isConstant ? lastLeg[lastLeg.Length / 2].PublishedSeconds : null;
    }
}
