using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Why a scenario needs attention, most severe first.</summary>
/// <remarks>overview.js has a sentence for each numeric value.</remarks>
internal enum Concern
{
    /// <summary>The scenario's status is not ok.</summary>
    Failure,

    /// <summary>A halt or outage that fails no check, as in a study, map or grid, or under <c>may-halt</c>.</summary>
    Halt,

    Divergence,

    /// <summary>Nodes processed blocks with the wrong software version, but by chance none diverged.</summary>
    Exposure,

    /// <summary>Any other warning.</summary>
    Other,
}

/// <summary>A finding's label in a file's overview.</summary>
/// <param name="Text">For instance <c>halt in 2 of 10 runs</c>.</param>
internal sealed record TriageLabel(string Text, Concern Severity);

/// <summary>A scenario's rank and labels in its file's overview, in the terminal and the HTML report.</summary>
/// <param name="Findings">The scenario's concerns, most severe first.</param>
/// <param name="Labels">The findings' labels, most severe first.</param>
internal sealed record Triage(IReadOnlyList<Concern> Findings, IReadOnlyList<TriageLabel> Labels)
{
    /// <summary>The ascending sort key for scenarios: by most severe concern, then by the next.</summary>
    public int Rank => -Findings.Sum(finding => 1 << (Concern.Other - finding));

    /// <summary>
    /// Whether the result is unexpected: a check failed, or nodes diverged in an upgrade scenario that asks about
    /// something else. Any other finding belongs to what the scenario studies.
    /// </summary>
    public bool IsUnexpected { get; init; }

    public static Triage Of(ScenarioResult result) =>
        Of(result, FindingCatalogue.Of(new ArmLabels(result).Labelled(), isShort: true));

    public static Triage Of(ScenarioResult result, IReadOnlyList<Diagnostic> diagnostics)
    {
        TriageLabel[] labels = [.. diagnostics.Where(one => one.Severity is not FindingSeverity.Note || one.IsInAnswer)
            .Select(one => new TriageLabel(Label(result, one), one.Fails ? Concern.Failure : one.Concern))
            .OrderBy(label => label.Severity)];
        SortedSet<Concern> findings = [.. labels.Select(label => label.Severity)];
        if (findings.Contains(Concern.Divergence)) findings.Remove(Concern.Exposure);
        bool studiesDivergence = ResultText.AsksForDivergence(result) || result.Divergence is null
            || result.Kind is StudyKind.Map or StudyKind.Grid;
        return new Triage([.. findings], labels)
        {
            IsUnexpected = findings.Contains(Concern.Failure)
                || (findings.Contains(Concern.Divergence) && !studiesDivergence),
        };
    }

    /// <summary>
    /// A finding's label. It has run counts only for a single occurrence, as pooled sets or stratified seeds would
    /// mislead.
    /// </summary>
    private static string Label(ScenarioResult result, Diagnostic diagnostic)
    {
        string[] sets = [.. diagnostic.Occurrences.Select(one => FindingText.NameOf(result, one)).OfType<string>()
            .Distinct(StringComparer.Ordinal)];
        Occurrence first = diagnostic.Occurrences[0];
        return diagnostic.Code.Replace('-', ' ')
            + (diagnostic.Concern > Concern.Divergence || result.RareCause is not null ? ""
                : diagnostic.Occurrences is [_] ? $" {FindingText.Runs(result, first)}"
                : sets.Length is 1 or 2 ? $" with {DivergenceText.Joined(sets, "and")}"
                : sets.Length > 0 ? Invariant($" with {sets.Length} of {result.Sets.Count} sets")
                : "");
    }
}
