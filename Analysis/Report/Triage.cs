using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Why a scenario needs attention, the gravest reason first.</summary>
/// <remarks>overview.js has a sentence for each number.</remarks>
internal enum Severity
{
    /// <summary>Its status is not ok.</summary>
    Failure,

    /// <summary>It counted a halt. In a study, a map, a grid or under <c>may-halt</c>, that is a result.</summary>
    Halt,

    Divergence,

    /// <summary>Nodes ran the wrong rules, and none diverged.</summary>
    Exposure,

    /// <summary>Anything else that its report lists above the answer.</summary>
    Other,
}

/// <summary>A kind of problem in the overview of a file.</summary>
/// <param name="Text">For instance <c>HALT in 2 of 10 runs</c>.</param>
/// <param name="Severity">What it amounts to.</param>
internal sealed record TriageLabel(string Text, Severity Severity);

/// <summary>Where a scenario stands in the overview of its file, in the terminal and in the HTML report.</summary>
/// <param name="Findings">What it has, the gravest first; empty for nothing.</param>
/// <param name="Labels">Its problems, the gravest first.</param>
internal sealed record Triage(IReadOnlyList<Severity> Findings, IReadOnlyList<TriageLabel> Labels)
{
    /// <summary>Scenarios are listed in ascending order of this: by their gravest finding, then by the next.</summary>
    public int Rank => -Findings.Sum(finding => 1 << (Severity.Other - finding));

    /// <summary>Whether a check failed, or nodes diverged in a scenario that asks about something else. Any other
    /// finding is part of its answer.</summary>
    public bool IsUnexpected { get; init; }

    public static Triage Of(ScenarioResult result)
    {
        DivergenceResult[] samples = result.Divergence is { } divergence ? [divergence]
            : [.. result.RareCause?.Samples.Select(sample => sample.Result) ?? []];
        TriageLabel[] labels =
        [
            // The seeds of a study with a rare cause are screened, so a share of its runs would mislead.
            .. ProblemText.Labels(result)
                .Concat(samples.SelectMany(one => DivergenceFailures.Ranked(one, hasCounts: result.RareCause is null)))
                .Concat(LimitWarnings.Labels(result))
                .OrderBy(label => label.Severity).DistinctBy(label => label.Text, StringComparer.Ordinal),
        ];
        SortedSet<Severity> findings = [.. labels.Select(label => label.Severity)];
        if (result.Status != ResultStatus.Ok) findings.Add(Severity.Failure);
        if (result.Problems.Any(problem => problem is { IsHalt: true, Status: not ResultStatus.Ok }))
            findings.Remove(Severity.Halt);
        if (findings.Contains(Severity.Divergence)) findings.Remove(Severity.Exposure);
        bool studiesDivergence = ResultText.AsksForDivergence(result) || result.Divergence is null
            || result.Kind is StudyKind.Map or StudyKind.Grid;
        return new Triage([.. findings], labels)
        {
            IsUnexpected = findings.Contains(Severity.Failure)
                || (findings.Contains(Severity.Divergence) && !studiesDivergence),
        };
    }
}
