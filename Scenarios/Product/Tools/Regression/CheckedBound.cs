using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;

namespace FlowSim.Scenarios.Regression;

/// <summary>The verdict on an expectation or limit in a check's runs with the file's seeds.</summary>
/// <param name="Scenario">The scenario, with its condition after an <c>@</c>.</param>
internal sealed record CheckedBound(string Scenario, BoundResult Result)
{
    /// <summary>The verdict, the bound and its value.</summary>
    public string Text => $"{Strings.NameOf(Result.Verdict)}: {BoundText.Name(Result)}: {BoundText.Evidence(Result)}";

    /// <summary>The same with its scenario and set.</summary>
    public string Line => $"{Scenario}, set {Result.Set}: {Text}";

    /// <summary>Whether a run of the set or of its reference leaves an expectation unknown by violating an invariant.
    /// No baseline can accept that.</summary>
    public bool HasViolation =>
        Result.Key is BoundKey.Expect && Result.Check.Runs.Any(run => run.Found.Cause is UnknownCause.Violation);

    public bool FailsRun => Result is { Key: BoundKey.Expect, Verdict: not BoundVerdict.Met };

    public bool Matches(string scenario, string set) => (Scenario, Result.Set) == (scenario, set);
}
