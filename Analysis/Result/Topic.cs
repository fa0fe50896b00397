namespace FlowSim.Analysis.Result;

/// <summary>What a part of an answer is about, in the order of precedence. result.json has the names.</summary>
internal enum Topic : byte
{
    Symptoms,

    /// <summary>Conditions that do not reach every set.</summary>
    Overrides,

    /// <summary>Sets and model variants that changed no run.</summary>
    Unchanged,

    /// <summary>Whether new consensus rules can ship node by node.</summary>
    Rules,

    /// <summary>Whether the network stays live with late operators, or in some phase of the epoch.</summary>
    Liveness,

    HaltRisk,

    /// <summary>The release's impact on performance.</summary>
    Impact,

    /// <summary>Which load the network bears, and how it recovers from a burst.</summary>
    Load,

    /// <summary>The question of the kind of study: a comparison, a map, a search and so on.</summary>
    Study,

    /// <summary>The curve of a sweep of the environment, or the lowest cell of another sweep.</summary>
    Sweep,

    /// <summary>Divergence that is estimated from the operators' schedules.</summary>
    Estimates,

    Divergence,

    /// <summary>Why a set recovers sooner, or why nodes diverged.</summary>
    Reason,

    /// <summary>What exposes execution nodes to a divergence, and the risk if they are.</summary>
    Exposure,

    /// <summary>Refused and lost transactions.</summary>
    Losses,

    /// <summary>The stages in which the time to seal is spent.</summary>
    Budget,

    Expectations,

    /// <summary>How many runs had a random node outage.</summary>
    Outages,

    /// <summary>What was simulated and assumed.</summary>
    Model,
}
