namespace FlowSim.HotStuff;

/// <summary>The configurable parameters of a consensus node.</summary>
/// <param name="Pacemaker">View timeouts.</param>
/// <param name="CruiseControl">Proposal timing.</param>
internal sealed record Parameters(PacemakerConfig Pacemaker, CruiseControlConfig CruiseControl)
{
    /// <summary>flow-go's defaults.</summary>
    public static readonly Parameters Shipped = new(PacemakerConfig.ConsensusDefault, CruiseControlConfig.Default);

    /// <summary>Rules that flow-go does not have; null for none.</summary>
    public ConsensusRules? Rules { get; init; }

    /// <summary>A parameter set's block synchronization settings, which the planner copies to the run's spec; null for
    /// flow-go's defaults.</summary>
    internal Sync.SyncConfig? Sync { get; init; }
}
