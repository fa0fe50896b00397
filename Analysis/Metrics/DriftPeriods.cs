using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Metrics;

/// <summary>The views from one finalized block to the next, and their duration.</summary>
/// <param name="TargetSeconds">The target time of its views, in seconds.</param>
/// <param name="ActualSeconds">The time that they took.</param>
/// <param name="IsFastest">Whether cruise control could not shorten them.</param>
/// <param name="IsSlowest">Whether it could not lengthen them.</param>
internal readonly record struct PacedViews(ulong Views, double TargetSeconds, double ActualSeconds, bool IsFastest,
    bool IsSlowest);

/// <summary>Decides whether a run drifts off schedule. Changes of parameters or of lasting faults divide the run into
/// periods, which are judged separately.</summary>
/// <remarks>A period drifts if cruise control stays at a limit, and the epoch still loses (or gains) time. The drift is
/// the share by which those views miss their target time; positive is late. A period is slipping if it has begun to
/// lose time at a limit, but perhaps too briefly for a drift. A drift remains the verdict until later views show
/// another one, or that it is over. Only the views since the last change of parameters can show that a run is on
/// schedule.</remarks>
internal sealed class DriftPeriods
{
    /// <summary>Views that suffice to judge the network after a lasting change.</summary>
    public const int MinViewsToJudge = 2 * Recovery.HoldViews;

    /// <summary>The views in a batch: roughly as many as one episode of timeout back-off lasts.</summary>
    private const int BatchViews = Recovery.HoldViews / 2;

    /// <summary>Overlapping periods under the current parameters, each from a change of lasting faults until now. The
    /// oldest is dropped once the next has enough views to be judged.</summary>
    private readonly List<Period> periods = [new()];

    /// <summary>The views since the last verdict, across changes too frequent to be judged one by one.</summary>
    private Period sinceLastVerdict = new();

    /// <summary>The period that was drifting at the last change of parameters; null for none.</summary>
    private Period? earlierDrift;

    /// <summary>The drift at the last change of lasting faults. It is kept until the views since then can be
    /// judged.</summary>
    private (double Drift, Saturation Saturation)? driftBeforeFaultChange;

    private bool hasNewParameters;

    /// <summary>The drift; 0 if the run is on schedule, and null if its views cannot tell.</summary>
    public double? Drift
    {
        get
        {
            if ((FindDrifting()?.Drift ?? driftBeforeFaultChange?.Drift) is { } drift) return drift;
            return RulesOutDrift() ? 0 : null;
        }
    }

    public Saturation Saturation =>
        FindDrifting()?.Saturation ?? driftBeforeFaultChange?.Saturation ?? MostDrifting.Saturation;

    /// <summary>Whether the views since the last change lose time, but are too few to tell a drift.</summary>
    public bool HasBegunToSlip => periods[^1] is { Counted: < MinViewsToJudge, IsSlipping: true };

    private Period MostDrifting => periods.MaxBy(period => Math.Abs(period.Drift))!;

    public void OnFaultsChanged()
    {
        // The first timeouts of a fault would otherwise cancel an early drift.
        if (FindDrifting() is { } drifting) driftBeforeFaultChange = (drifting.Drift, drifting.Saturation);
        periods.Add(new Period());
    }

    public void OnParametersChanged()
    {
        Period? drifting = FindDrifting();
        bool hasVerdict =
            drifting != earlierDrift || MostDrifting.IsSettled || MostDrifting.ShowsEndOfDrift(sinceLastVerdict);
        // Healthy views would cancel the loss after a later change.
        bool isHealthy = drifting is null && !sinceLastVerdict.MayBeginToDrift;
        if (hasVerdict || isHealthy) sinceLastVerdict = new Period();
        earlierDrift = drifting;
        hasNewParameters = true;
        periods.Clear();
        periods.Add(new Period());
    }

    /// <param name="isCounted">False for disturbed views, which add to a period's length but are no evidence of drift.
    /// </param>
    public void Add(in PacedViews views, bool isCounted)
    {
        sinceLastVerdict.Add(in views, isCounted);
        foreach (Period period in periods) period.Add(in views, isCounted);
        if (periods.Count > 1 && periods[1].Passed >= MinViewsToJudge) periods.RemoveAt(0);
        if (periods.Count == 1 && periods[0].Passed >= MinViewsToJudge) driftBeforeFaultChange = null;
    }

    /// <summary>The period whose drift is the current verdict; null for none.</summary>
    private Period? FindDrifting()
    {
        Period worst = MostDrifting;
        if (worst.Drift != 0) return worst;
        if (!hasNewParameters) return null;
        Period? earlier = sinceLastVerdict.Drift != 0 ? sinceLastVerdict : earlierDrift;
        if (earlier is null || worst.ShowsEndOfDrift(earlier) || sinceLastVerdict.ShowsEndOfDrift(earlier)) return null;
        return earlier;
    }

    /// <summary>Whether the views suffice to say that there is no drift.</summary>
    private bool RulesOutDrift()
    {
        Period worst = MostDrifting;
        if (hasNewParameters) return worst.IsSettled;
        if (worst.Counted < BatchViews) return false;
        return worst.Passed >= MinViewsToJudge || !worst.IsSlipping;
    }

    private sealed class Period
    {
        private readonly SaturationSide late = new(sign: 1), early = new(sign: -1);

        /// <summary>Whether these views have shown, at any time, that a drift in that direction was over.</summary>
        private bool lateDriftEnded, earlyDriftEnded;

        public ulong Passed { get; private set; }

        public ulong Counted { get; private set; }

        public double Drift => late.Drift ?? early.Drift ?? 0;

        public Saturation Saturation => new(late.Total, early.Total);

        public bool IsSlipping => late.IsSlipping || early.IsSlipping;

        public bool MayBeginToDrift => late.MayBeginToDrift || early.MayBeginToDrift;

        /// <summary>Whether the controller has held the schedule for long enough. While it catches up at one limit,
        /// nothing shows whether the other limit lets it stay on schedule.</summary>
        public bool IsSettled =>
            Counted >= MinViewsToJudge + Math.Max(late.LongestSaturation, early.LongestSaturation) && !IsSlipping;

        /// <summary>Whether these views show that the drift of an earlier period is over.</summary>
        public bool ShowsEndOfDrift(Period earlier) => Drift == 0 && earlier.Drift switch
        {
            > 0 => lateDriftEnded,
            < 0 => earlyDriftEnded,
            _ => false,
        };

        public void Add(in PacedViews views, bool isCounted)
        {
            Passed += views.Views;
            if (!isCounted) return;
            Counted += views.Views;
            late.Add(views.IsFastest, views.Views, views.TargetSeconds, views.ActualSeconds);
            early.Add(views.IsSlowest, views.Views, views.TargetSeconds, views.ActualSeconds);
            lateDriftEnded |= IsSettled || late.IsGaining;
            earlyDriftEnded |= IsSettled || early.IsGaining;
        }
    }

    /// <summary>The views that began with the controller saturated in one direction.</summary>
    /// <param name="sign">1 if views cannot be shorter, -1 if they cannot be longer.</param>
    private sealed class SaturationSide(int sign)
    {
        private double targetSeconds;
        private double lostSeconds;
        private double worstBatchLoss;
        private (ulong Views, double Loss) batch;
        private ulong consecutiveViews;

        /// <summary>The lasting drift; null for none. A single stall is no drift, so the worst batch of views cannot
        /// decide.</summary>
        public double? Drift => consecutiveViews >= Recovery.HoldViews
            && lostSeconds - worstBatchLoss > Recovery.BandSeconds
            ? sign * lostSeconds / targetSeconds
            : null;

        /// <summary>Whether the controller is still saturated, and has lost time in that state.</summary>
        private bool IsLosing => consecutiveViews > 0 && lostSeconds > Recovery.BandSeconds;

        /// <summary>Whether the controller has been saturated for a batch of views, and has lost any time.</summary>
        public bool IsSlipping => IsLosing || (consecutiveViews >= BatchViews && lostSeconds > 0);

        /// <summary>Whether the controller is saturated, and has lost any time in that state.</summary>
        public bool MayBeginToDrift => consecutiveViews > 0 && lostSeconds > 0;

        /// <summary>Whether the controller has long been making up time at this limit.</summary>
        public bool IsGaining => consecutiveViews >= MinViewsToJudge && lostSeconds < -Recovery.BandSeconds;

        /// <summary>The most views in a row that were saturated; 0 if they are fewer than a batch.</summary>
        public ulong LongestSaturation { get; private set; }

        public SaturatedViews Total =>
            new((long)Math.Round(1e3 * targetSeconds), (long)Math.Round(1e3 * sign * lostSeconds));

        public void Add(bool isSaturated, ulong views, double target, double actual)
        {
            consecutiveViews = isSaturated ? consecutiveViews + views : 0;
            if (!isSaturated) return;
            if (consecutiveViews >= BatchViews) LongestSaturation = Math.Max(LongestSaturation, consecutiveViews);
            double loss = sign * (actual - target);
            batch = batch.Views < BatchViews ? (batch.Views + views, batch.Loss + loss) : (views, loss);
            (targetSeconds, lostSeconds) = (targetSeconds + target, lostSeconds + loss);
            worstBatchLoss = Math.Max(worstBatchLoss, batch.Loss);
        }
    }
}
