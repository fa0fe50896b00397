using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>A finding of the result, with its words.</summary>
internal sealed record Occurrence : Finding
{
    /// <summary>Words the detail that any finding may have: its problem's, its symptom's, or its nodes and late runs.
    /// </summary>
    public Occurrence(Finding found)
        : base(found) => Detail = found switch
        {
            { Problem: { } problem } => problem.Detail?.TrimEnd('.'),
            { Symptom: not null } => SymptomFindings.DescribeDetail(found),
            _ => FindingText.JoinDetails(DescribeNodes(found), DescribeLateRuns(found)),
        };

    /// <summary>For a finding that only restates a member of the result.</summary>
    public Occurrence(FindingScope scope, FindingEvidence evidence)
        : base(scope, evidence)
    {
    }

    /// <summary>What happened, if that is more exact than the label of its finding.</summary>
    public string? Label { get; init; }

    /// <summary>Text to add to the run counts, or the whole sentence if there are no counts.</summary>
    public RichText? Detail { get; init; }

    /// <summary>The size of the finding in the affected runs, such as their longest stall; null if it has none.
    /// </summary>
    public FormattedValue? Size { get; init; }

    /// <summary>The <c>duration</c> that would avoid it, as a quoted key and value; null for none.</summary>
    public string? NeededDurationKey { get; init; }

    /// <summary>The operators that a finding on large operators is about.</summary>
    public LargeOperators? LargeOperators { get; init; }

    /// <summary>The input that changed no run; null unless the finding is about such an input.</summary>
    public UnchangedInput? UnchangedInput { get; init; }

    /// <summary>The text on events after the observation window, which no rate counts; null for none.</summary>
    public static string? DescribeLateRuns(Finding found) =>
        found.LateRuns == 0 ? null : $"after the counted period in {Count(found.LateRuns, "run")}";

    private static string? DescribeNodes(Finding found) => found.NodesInWorstRun is [] ? null
        : Joined(found.NodesInWorstRun.Select(role => Count(role.Nodes, $"{NameOf(role.Role)} node")), "and")
            + (found.Evidence.Runs > 1 ? " in the worst run" : "");
}
