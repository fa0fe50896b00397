namespace FlowSim.Analysis.Result;

/// <summary>A note on the plan that changes what the answer means.</summary>
/// <param name="Cause">The stable name of its kind.</param>
/// <param name="Sentence">What is wrong, and what to write instead.</param>
internal sealed record PlanCaveat(string Cause, string Sentence)
{
    /// <summary>The condition or challenge that has it; null for the base case.</summary>
    public string? Condition { get; init; }
}
