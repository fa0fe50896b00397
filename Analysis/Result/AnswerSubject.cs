namespace FlowSim.Analysis.Result;

/// <summary>What an answer is about. Its verdict, key table, overview and report files all follow from this.
/// </summary>
internal enum AnswerSubject : byte
{
    /// <summary>The primary metrics of one or more parameter sets, or else their latencies.</summary>
    Metrics,

    /// <summary>The latencies during a scripted rollout that changes no result.</summary>
    Rollout,

    /// <summary>The criteria that each strategy of a grid meets.</summary>
    Scores,

    /// <summary>The risks of an upgrade: diverged nodes, or the primary metrics of its study.</summary>
    Risk,

    /// <summary>The latencies, pauses and operator actions of a study in which no node can diverge.</summary>
    Price,

    /// <summary>Whether finalization stalls, with late operators or in some phase of the epoch.</summary>
    Liveness,

    /// <summary>Whether new consensus rules can ship node by node.</summary>
    Rules,

    /// <summary>How a slower release changes performance, if no node diverged and no run halted.</summary>
    Impact,

    /// <summary>The risk of a rare cause of divergence, estimated from a stratified sample.</summary>
    RareCause,

    /// <summary>Which orders of a node's upgrade events make it diverge.</summary>
    Orderings,

    /// <summary>The outcome in each cell of a map of two inputs.</summary>
    Map,

    /// <summary>The result of the command <c>tune</c>. The next two also belong to the commands of their
    /// names.</summary>
    Tune,

    Sensitivity,

    Robustness,
}
