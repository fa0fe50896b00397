namespace FlowSim.Chain;

/// <summary>An observer, which cannot affect the run: metrics, invariant checks, recorders.</summary>
public interface IProbe
{
    /// <summary>Receives every event, in order.</summary>
    void On(in TraceEvent entry);

    /// <summary>Called when the run ends, so that an ongoing stall is detected.</summary>
    void End(SimTime at)
    {
    }
}
