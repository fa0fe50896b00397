namespace FlowSim.Analysis.Result;

/// <summary>A warning from the planner that the answer must repeat, because it changes what the answer means.</summary>
/// <param name="Cause">The stable name of the warning's kind.</param>
/// <param name="Sentence">What is wrong, and what to write instead.</param>
internal sealed record PlanCaveat(string Cause, string Sentence)
{
    /// <summary>The condition, or the variant of an assumption, that the warning is about; null for the base
    /// case.</summary>
    public string? Condition { get; init; }
}
