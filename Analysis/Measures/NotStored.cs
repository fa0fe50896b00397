namespace FlowSim.Analysis.Measures;

/// <summary>Data that the build which simulated a run did not store. result.json has these names.</summary>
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

    /// <summary>The node events (upgrades, restarts, restores, joins) behind the divergence rates.</summary>
    DivergenceCases,

    /// <summary>For each node event, whether the image and disk state were new, and the node was stuck.</summary>
    CaseStates,

    /// <summary>Whether a run that violated an invariant had more faulty nodes than the protocol tolerates.</summary>
    ViolationCause,

    /// <summary>The per-view time series, which shards do not store.</summary>
    Views,

    /// <summary>Each view's cruise control terms, timeouts and offline nodes.</summary>
    ControllerTerms,

    /// <summary>The nodes' shares of blocks, in a comparison of rules.</summary>
    BlockShares,

    /// <summary>Which transactions were refused or lost.</summary>
    TransactionFates,

    /// <summary>Which waits in the latency curves had not finished. Older curves show their age as a latency.</summary>
    UnfinishedWaits,

    /// <summary>The hash of a run's inputs, which shows whether the scenario file still plans that run.</summary>
    RunInputs,

    /// <summary>Some indicators of health, so that the symptoms cannot be counted.</summary>
    Symptoms,

    /// <summary>The disruptions and their causes.</summary>
    Causes,

    /// <summary>The latencies before, during and after disturbances.</summary>
    Periods,

    /// <summary>The latencies and shares of a disturbed run's worst and last two minutes.</summary>
    WorstPeriod,

    LatencyBudget,

    /// <summary>The clients' longest time to seal, and their refused and lost transactions among the slow.</summary>
    LongestWaits,

    /// <summary>How many nodes each DKG left without a key.</summary>
    KeylessNodes,

    /// <summary>Whether wrong clocks explain the schedule's error.</summary>
    WrongClocks,

    /// <summary>The stalls of collection. This and all later members are indicators of health, which a result lists for
    /// each set.</summary>
    CollectionStalls,

    ExecutionStalls,
    SealingStalls,

    /// <summary>The planned pauses and the operators' waits, which give a stall's real length.</summary>
    RealStalls,

    StuckNodes,
    NodesBehind,
    ScheduleDrift,

    /// <summary>The schedule's error without the time that temporary disturbances cost.</summary>
    ScheduleError,

    Overloads,

    /// <summary>The two minutes in which the most transactions were refused, lost or late, or scripts failed.</summary>
    BriefLosses,

    /// <summary>Some stalls of under a minute, which may add up to a symptom.</summary>
    ShortStalls,

    /// <summary>Why nodes got stuck.</summary>
    StuckCauses,
}
