namespace FlowSim.Analysis.Result;

/// <summary>Data missing from a report because the build that simulated the runs did not store it.</summary>
public enum NotStored
{
    /// <summary>No scenario file was found that plans these runs.</summary>
    ScenarioFile,

    /// <summary>Whether an upgrade's runs used time compression. Only their scenario file records that.</summary>
    TimeCompression,

    /// <summary>
    /// The result of a <c>tune</c> search. Without it, the report compares the proposed parameters as ordinary sets.
    /// </summary>
    Search,

    /// <summary>
    /// Which seeds the original report used. Some stored runs have seeds that the scenario file does not list.
    /// </summary>
    Seeds,

    /// <summary>Some planned runs, which were not simulated or whose records are damaged.</summary>
    Runs,

    /// <summary>
    /// The node events (upgrades, restarts, restores, joins) behind the divergence rates. Releases before 0.2.0 store
    /// none.
    /// </summary>
    DivergenceCases,

    /// <summary>
    /// For each node event, whether the image and disk state were old or new, and whether the node was stuck. Release
    /// 0.2.0 stores none of these.
    /// </summary>
    CaseStates,

    /// <summary>Whether a run that violated an invariant had more faulty nodes than the protocol tolerates.</summary>
    ViolationCause,

    /// <summary>The per-view time series, which shards do not store.</summary>
    Views,

    /// <summary>
    /// Each view's cruise control terms, timeouts and offline nodes. Releases before 0.3.0 store none.
    /// </summary>
    ControllerTerms,

    /// <summary>The nodes' shares of blocks, in a comparison of rules. Releases before 0.5.0 store none.</summary>
    BlockShares,

    /// <summary>Which transactions were refused or lost. Releases before 0.11.0 do not store that.</summary>
    TransactionFates,

    /// <summary>Which waits over time did not finish. Releases before 0.11.0 store them as latencies.</summary>
    UnfinishedWaits,
}
