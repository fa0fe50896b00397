namespace FlowSim.Analysis.Result;

/// <summary>What a report on another build's runs lacks, because that build did not store it.</summary>
public enum NotStored
{
    /// <summary>No scenario file was found that plans these runs.</summary>
    ScenarioFile,

    /// <summary>Whether the runs of an upgrade were compressed. Only their scenario file says so.</summary>
    TimeCompression,

    /// <summary>The result of a <c>tune</c> search. Its proposals are compared as ordinary sets.</summary>
    Search,

    /// <summary>Which seeds the answer was for: there are runs under seeds that the file does not list.</summary>
    Seeds,

    /// <summary>Some planned runs, which were not simulated or whose records are damaged.</summary>
    Runs,

    /// <summary>The cases that divergence rates count. Releases before 0.2.0 have none.</summary>
    DivergenceCases,

    /// <summary>The image and state of each case, and whether its node was stuck. 0.2.0 has neither.</summary>
    CaseStates,

    /// <summary>Whether a run that violated an invariant had more faulty nodes than the protocol tolerates.</summary>
    ViolationCause,

    /// <summary>The series of views. Shards have none.</summary>
    Views,

    /// <summary>The terms of cruise control in each view. Releases before 0.3.0 have none.</summary>
    ControllerTerms,
}
