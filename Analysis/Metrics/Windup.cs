using FlowSim.HotStuff;

namespace FlowSim.Analysis.Metrics;

/// <summary>Finds when the nodes' cruise controls agree again after a disturbance has wound up some of their
/// integrators.</summary>
/// <remarks>A node that returns takes the age of the blocks that it missed for an error, and integrates that. It then
/// leads too short views and the others too long ones, while their mean stays on schedule. The gap between the
/// integrators leaks away by 1/N_itg per block, whatever else happens.</remarks>
internal sealed class Windup(SimTime start)
{
    /// <summary>The blocks within which returning nodes have caught up.</summary>
    private const int ReturnBlocks = 2 * Recovery.HoldViews;

    /// <summary>A smaller gap between the controllers' outputs, in seconds, changes no latency by its margin.</summary>
    private const double NegligibleSeconds = 0.05;

    /// <summary>The weight of the newest block in the usual range of the errors.</summary>
    private const double Smoothing = 0.1;

    /// <summary>The gap between the highest and lowest integral that the disturbance has left; 0 once it is
    /// negligible.</summary>
    private double windupGap;
    private double? smoothedErrorRange;
    private double lastWoundUpSeconds = start.TotalSeconds;
    private int observedBlocks;

    public bool IsOver => observedBlocks >= ReturnBlocks && windupGap == 0;

    /// <summary>The time in seconds from which the controllers agree; null if they do not yet.</summary>
    public double? OverAtSeconds => windupGap == 0 ? lastWoundUpSeconds : null;

    /// <summary>Widens a view's range of integrals by one controller's. The slot's <c>Observations</c> must already
    /// count that controller.</summary>
    public static void RecordIntegral(ref ViewSlot slot, double integral, CruiseControlConfig config)
    {
        bool isFirst = slot.Observations == 1;
        if (isFirst || integral < slot.IntegralMin) slot.IntegralMin = integral;
        if (isFirst || integral > slot.IntegralMax) (slot.IntegralMax, slot.Ki) = (integral, config.Ki);
        slot.IntegratorSamples = config.IntegratorSamples;
    }

    /// <summary>Whether the integrators are further apart in a view than network delays and clocks explain.</summary>
    public static bool IsWoundUp(in ViewSlot slot)
    {
        double integralRange = slot.IntegralMax - slot.IntegralMin;
        return integralRange > 2 * slot.IntegratorSamples * (slot.ErrorMax - slot.ErrorMin)
            && slot.Ki * integralRange > NegligibleSeconds;
    }

    /// <summary>Adds a completed view; views arrive in ascending order.</summary>
    public void AddView(in ViewSlot slot)
    {
        if (slot.Observations == 0) return;
        double range = slot.ErrorMax - slot.ErrorMin, integralRange = slot.IntegralMax - slot.IntegralMin;
        smoothedErrorRange = (1 - Smoothing) * (smoothedErrorRange ?? range) + Smoothing * range;
        // Network delays alone keep the integrators up to this far apart.
        double usualIntegralRange = slot.IntegratorSamples * smoothedErrorRange.Value;
        windupGap -= windupGap / slot.IntegratorSamples;
        bool mayNodesStillReturn = observedBlocks++ < ReturnBlocks;
        if (mayNodesStillReturn && integralRange > 2 * usualIntegralRange)
            windupGap = Math.Max(windupGap, integralRange);
        if (windupGap <= usualIntegralRange / 2 || slot.Ki * windupGap <= NegligibleSeconds) windupGap = 0;
        else lastWoundUpSeconds = slot.TrueObservedAt;
    }
}
