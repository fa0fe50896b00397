using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.HotStuff;

namespace FlowSim.Analysis.Comparison;

/// <summary>A set's timing inputs. Some metrics merely reflect them: the mean view time, for example, follows the
/// target.</summary>
internal sealed record SetTiming(SimDuration TargetView, Parameters Parameters)
{
    /// <summary>The view time that the set asks for, in seconds.</summary>
    public double ViewSeconds => (Cruise.Enabled ? TargetView : Cruise.FallbackProposalDelay).TotalSeconds;

    private CruiseControlConfig Cruise => Parameters.CruiseControl;

    /// <summary>The inputs that set a metric directly, in its unit; none for most metrics.</summary>
    public double[] InputsOf(MetricDefinition metric)
    {
        (double shortest, double longest) = (Cruise.MinViewDuration.TotalSeconds, Cruise.MaxViewDuration.TotalSeconds);
        if (metric == ControllerLimits.Target) return [ViewSeconds, shortest, longest];
        if (metric == ViewTimes.P99) return [ViewSeconds, longest, Parameters.Pacemaker.MinTimeout.TotalSeconds];
        if (metric == BlockRate.Rate) return ViewSeconds > 0 ? [1 / ViewSeconds] : [];
        bool followsView =
            metric == ViewTimes.Mean || metric == PublicationDelays.Mean || metric == PublicationDelays.P1;
        return followsView ? [ViewSeconds] : [];
    }
}
