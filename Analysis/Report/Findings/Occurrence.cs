using System.Diagnostics.CodeAnalysis;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>One occurrence of a finding, in one scope: a set and condition, or the whole study. Besides the evidence
/// that result.json lists, it has what reports need to word it. Most of that applies to only some kinds of
/// finding.</summary>
internal sealed record Occurrence(FindingScope Scope, FindingEvidence Evidence)
{
    /// <summary>The set's display name; null to use the name in <c>Scope</c>.</summary>
    public string? SetName { get; init; }

    public ResultStatus Status { get; init; }

    /// <summary>Selects the affected runs of the scope; null if the finding's rule does.</summary>
    public Func<Measurement, bool>? AffectsRun { get; init; }

    /// <summary>What held up an affected run; null if the finding has no such causes.</summary>
    public Func<Measurement, Blocker?>? BlockerIn { get; init; }

    /// <summary>Whether it only follows from a halt or another finding, so that its causes are not listed
    /// again.</summary>
    public bool IsConsequence { get; init; }

    /// <summary>Whether more severe symptoms of the same runs explain it. Unlike <see cref="IsConsequence"/>, the runs
    /// need not have halted.</summary>
    public bool IsExplained { get; init; }

    /// <summary>Whether it is a symptom that only diverged nodes have.</summary>
    public bool FollowsDivergence { get; init; }

    /// <summary>Whether its runs had the problem only after an upgrade's observation window.</summary>
    public bool IsAfterWindow { get; init; }

    /// <summary>The occurrence split into its runs within the observation window and those after it; null if only the
    /// runs' metrics tell these apart.</summary>
    public Occurrence[]? Parts { get; init; }

    /// <summary>Whether a rollout's health gate is the cause in all affected runs.</summary>
    public bool IsByGate { get; init; }

    /// <summary>The <c>duration</c> that would avoid it, as a quoted key and value; null for none.</summary>
    public string? NeededDurationKey { get; init; }

    /// <summary>The stage that stalled, in a finding on outages.</summary>
    public StalledStage Stage { get; init; }

    /// <summary>Whether its stalls outlasted their runs.</summary>
    public bool OutlastsRuns { get; init; }

    /// <summary>Whether the evidence's value is a lower bound.</summary>
    public bool IsLowerBound { get; init; }

    /// <summary>The size of the finding in the affected runs, such as their longest stall; null if it has none.
    /// </summary>
    public FormattedValue? Size { get; init; }

    /// <summary>The affected runs, which <see cref="AffectedRuns"/> fills in.</summary>
    public IReadOnlyList<Measurement> Runs { get; init; } = [];

    /// <summary>The operators that a finding on large operators is about.</summary>
    public LargeOperators? LargeOperators { get; init; }

    /// <summary>The overload of the median run, in a finding on that symptom.</summary>
    public Overload? Overload { get; init; }

    /// <summary>Whether the only sign of an overload is a growing latency. Such a trend does not count as a
    /// symptom.</summary>
    public bool IsTrendOnly { get; init; }

    /// <summary>The input that changed no run; null unless the finding is about such an input.</summary>
    public UnchangedInput? UnchangedInput { get; init; }

    /// <summary>An affected run that has no measurement, as it violated an invariant.</summary>
    public RunKey? UnmeasuredRun { get; init; }

    public RunKey[] RunKeys => UnmeasuredRun is { } key ? [key] : [.. Runs.Select(run => run.Key)];

    /// <summary>All affected runs, of which <see cref="RunKeys"/> may have only an example.</summary>
    [AllowNull]
    public RunKey[] AffectedKeys { get => field ?? RunKeys; init; }

    /// <summary>The circumstance of a halt, such as the setting of emergency sealing; null for none.</summary>
    public string? Proviso { get; init; }

    /// <summary>What happened, if that is more exact than the label of its finding.</summary>
    public string? Label { get; init; }

    /// <summary>Text to add to the run counts, or the whole sentence if there are no counts.</summary>
    public RichText? Detail { get; init; }

    /// <summary>
    /// Whether the report's conclusion already states this finding. If so, the finding is printed only as a note.
    /// </summary>
    public bool IsInAnswer { get; init; }
}
