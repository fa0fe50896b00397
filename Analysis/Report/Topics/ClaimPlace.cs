namespace FlowSim.Analysis.Report;

/// <summary>Where a claim is printed. Its kind decides that, and never the room left.</summary>
internal enum ClaimPlace : byte
{
    /// <summary>The value that was asked for, if the conclusion is a verdict.</summary>
    Opening,

    /// <summary>A failure that precedes the conclusion.</summary>
    Alarm,

    /// <summary>What happened, if the scenario names no metric.</summary>
    Outcome,

    /// <summary>The conclusion, and what must not be parted from it.</summary>
    Conclusion,

    /// <summary>A further line of the Answer.</summary>
    Answer,

    Assumptions,

    Details,

    /// <summary>Only result.json has it.</summary>
    Data,
}
