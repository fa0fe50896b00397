using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Regression;

/// <summary>A check's verdict on one bound (an entry of <c>expect</c> or <c>limits</c>) in one parameter set, from the
/// runs with the file's seeds.</summary>
/// <param name="Scenario">The scenario, with its condition after an <c>@</c>.</param>
internal sealed record CheckedBound(string Scenario, BoundResult Result)
{
    /// <summary>The verdict, the bound and its value.</summary>
    public string Text => $"{Strings.NameOf(Result.Verdict)}: {BoundText.Name(Result)}: {BoundText.Evidence(Result)}";

    public string TextWithScenarioAndSet => $"{Scenario}, set {Result.Set}: {Text}";

    /// <summary>Whether this is an expectation that cannot be judged because a run violated an invariant, in this set
    /// or in the one that it is compared with. That fails a check even after <c>--accept</c>.</summary>
    public bool HasViolation =>
        Result.Key is BoundKey.Expect && Result.Check.Runs.Any(run => run.Observed.Cause is UnknownCause.Violation);

    public bool IsUnmetExpectation => Result is { Key: BoundKey.Expect, Verdict: not BoundVerdict.Met };

    public bool BelongsTo(string scenario, string set) => (Scenario, Result.Set) == (scenario, set);
}
