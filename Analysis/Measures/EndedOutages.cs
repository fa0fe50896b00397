namespace FlowSim.Analysis.Measures;

/// <summary>A run's longest stalls that ended. A stall that lasts to the end of the run is a halt instead.</summary>
/// <param name="Finalization">The longest time without a newly finalized block.</param>
/// <param name="Sealing">The longest outage of sealing that no outage of finalization explains; zero for none.</param>
internal sealed record EndedOutages(SimDuration Finalization, SimDuration Sealing)
{
    /// <summary>A stall of this length or more is an outage.</summary>
    internal static readonly SimDuration Shortest = SimDuration.FromSeconds(60);

    internal static EndedOutages? Of(SimDuration finalization, SimDuration sealing) =>
        SimDuration.Max(finalization, sealing) < Shortest ? null : new EndedOutages(finalization, sealing);
}
