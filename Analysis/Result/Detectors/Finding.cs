using System.Diagnostics.CodeAnalysis;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>A finding in one scope, as plain data: a set and condition, or the whole study. Besides the evidence that
/// result.json lists, it has what reports need to word it. The members from <see cref="Problem"/> on apply to only
/// some kinds of finding.</summary>
internal record Finding(FindingScope Scope, FindingEvidence Evidence)
{
    /// <summary>The set's display name; null to use the name in <c>Scope</c>.</summary>
    public string? SetName { get; init; }

    public ResultStatus Status { get; init; }

    /// <summary>The affected runs, or only an example of them; empty if the finding is not about single runs.</summary>
    public IReadOnlyList<AffectedRun> Runs { get; init; } = [];

    /// <summary>An affected run that has no measurement, as it violated an invariant.</summary>
    public RunKey? UnmeasuredRun { get; init; }

    public RunKey[] RunKeys => UnmeasuredRun is { } key ? [key] : [.. Runs.Select(run => run.Key)];

    /// <summary>All affected runs, of which <see cref="RunKeys"/> may have only an example.</summary>
    [AllowNull]
    public RunKey[] AffectedKeys { get => field ?? RunKeys; init; }

    /// <summary>Whether it only follows from a halt or another finding, so that its causes are not listed
    /// again.</summary>
    public bool IsConsequence { get; init; }

    /// <summary>Whether another finding of the same runs explains or covers it. Unlike <see cref="IsConsequence"/>,
    /// the runs need not have halted.</summary>
    public bool IsExplained { get; init; }

    /// <summary>Whether it is a symptom that only diverged nodes have.</summary>
    public bool FollowsDivergence { get; init; }

    /// <summary>Whether it is what the study asks about, and so only a note.</summary>
    public bool IsInAnswer { get; init; }

    /// <summary>Whether the evidence's value is a lower bound.</summary>
    public bool IsLowerBound { get; init; }

    /// <summary>Whether all its runs had the problem only after an upgrade's observation window.</summary>
    public bool IsAfterWindow { get; init; }

    /// <summary>How many of its runs had the problem only after that window.</summary>
    public int LateRuns { get; init; }

    /// <summary>Its parts within the window and after it; null if only <see cref="AffectedRun.UncountedBy"/> tells
    /// these apart.</summary>
    public Finding[]? Parts { get; init; }

    /// <summary>The problem that it restates.</summary>
    public ResultProblem? Problem { get; init; }

    /// <summary>The symptom that it restates.</summary>
    public SymptomKind? Symptom { get; init; }

    public HaltDetails? Halts { get; init; }

    /// <summary>The stage that stalled, in a finding on outages.</summary>
    public StalledStage Stage { get; init; }

    /// <summary>Whether its stalls outlasted their runs.</summary>
    public bool OutlastsRuns { get; init; }

    /// <summary>The affected nodes of each role, in the run that has the most.</summary>
    public IReadOnlyList<(Role Role, int Nodes)> NodesInWorstRun { get; init; } = [];

    /// <summary>Whether a rollout's health gate is the cause in all affected runs.</summary>
    public bool IsByGate { get; init; }

    /// <summary>The overload of the median run, in a finding on that symptom.</summary>
    public Overload? Overload { get; init; }

    /// <summary>Whether another stage is further over its capacity in each run with this overload.</summary>
    public bool IsLesserStage { get; init; }

    /// <summary>Whether the only sign of an overload is a growing latency. Such a trend does not count as a
    /// symptom.</summary>
    public bool IsTrendOnly { get; init; }

    /// <summary>The shares of a user's rule's results that were clamped to either limit.</summary>
    public (double Minimum, double Maximum) ClampedShares { get; init; }

    /// <summary>The causes in the affected runs, the most frequent first; null if none is known.</summary>
    public FindingCause[]? ListCauses()
    {
        FindingCause[] causes = [.. Runs.SelectMany(run => run.ListCauses()).GroupBy(found => found.Cause)
            .Select(sameCause => sameCause.First() with { Runs = sameCause.Count() })
            .OrderByDescending(found => found.Runs)];
        return causes is [] ? null : causes;
    }
}
