using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Why a scenario needs attention, most severe first.</summary>
/// <remarks>overview.js has a sentence for each numeric value.</remarks>
internal enum Concern
{
    /// <summary>The scenario's status is not ok.</summary>
    Failure,

    /// <summary>A halt or any other symptom, whether or not it fails a check.</summary>
    Halt,

    Divergence,

    /// <summary>Nodes processed blocks with the wrong software version, but by chance none diverged.</summary>
    Exposure,

    /// <summary>Any other warning.</summary>
    Other,
}

/// <summary>A finding's label in a file's overview.</summary>
/// <param name="Text">For instance <c>halts in 2 of 10 runs</c>.</param>
internal sealed record TriageLabel(string Text, Concern Severity);

/// <summary>A scenario's rank and labels in its file's overview, in the terminal and the HTML report.</summary>
/// <param name="Findings">The scenario's concerns, most severe first.</param>
/// <param name="Labels">The findings' labels, most severe first.</param>
internal sealed record Triage(IReadOnlyList<Concern> Findings, IReadOnlyList<TriageLabel> Labels)
{
    /// <summary>The ascending sort key for scenarios: by failure, by gravest symptom, then by other concerns.</summary>
    public int Rank => (Findings.Contains(Concern.Failure) ? -1 << 16 : 0) - (Gravity << 8)
        - Findings.Sum(finding => 1 << (Concern.Other - finding));

    /// <summary>0 without symptoms, and higher for graver kinds.</summary>
    private int Gravity { get; init; }

    /// <summary>
    /// Whether the result is unexpected: a check failed, a leading set has a symptom that the scenario does not
    /// provoke, or nodes diverged in an upgrade scenario that asks about something else.
    /// </summary>
    public bool IsUnexpected { get; init; }

    public static Triage Of(ScenarioResult result) =>
        Of(result, FindingCatalogue.Of(new ArmLabels(result).Labelled(), isShort: true), result.Sets);

    /// <param name="leading">The sets that the conclusion speaks well of, or else all.</param>
    public static Triage Of(ScenarioResult result, IReadOnlyList<Diagnostic> diagnostics, IEnumerable<string> leading)
    {
        ScenarioResult labelled = new ArmLabels(result).Labelled();
        IGrouping<SymptomKind, ScopedSymptom>[] symptoms = [.. SymptomLabel
            .Primary(labelled.Sets.SelectMany(set => labelled.SymptomsOf(set)))
            .GroupBy(one => one.Symptom.Kind).OrderBy(kind => kind.Key)];
        Diagnostic[] found = [.. diagnostics.Where(one => one.Severity is not FindingSeverity.Note || one.IsInAnswer)];
        SortedSet<Concern> findings = [.. found.Select(ConcernOf), .. symptoms.Select(_ => Concern.Halt)];
        if (findings.Contains(Concern.Divergence)) findings.Remove(Concern.Exposure);
        HashSet<string> told =
            [.. result.Samples.SelectMany(one => one.Symptoms, (_, one) => Symptoms.CodeOf(one.Kind))];
        IEnumerable<TriageLabel> labels = symptoms
            .Select(kind => new TriageLabel(SymptomLabel.InFull(kind) + Extent(labelled,
                [.. kind.Select(one => new Occurrence(one.Scope, new(one.Symptom.Each.Count, one.Symptom.OfRuns)))]),
                Concern.Halt))
            .Concat(from one in found
                    where !told.Contains(one.Code)
                    let extent = one.Concern > Concern.Divergence ? "" : Extent(result, one.Occurrences)
                    select new TriageLabel(one.Code.Replace('-', ' ') + extent, ConcernOf(one)));
        bool isOfCells = result.Kind is StudyKind.Map or StudyKind.Grid;
        bool studiesDivergence = isOfCells || result.Subject.IsOfUpgrade() || result.Divergence is null;
        return new Triage([.. findings], [.. labels.OrderBy(label => label.Severity)])
        {
            Gravity = symptoms is [var gravest, ..] ? byte.MaxValue - (int)gravest.Key : 0,
            IsUnexpected = findings.Contains(Concern.Failure)
                || (findings.Contains(Concern.Divergence) && !studiesDivergence)
                || (!isOfCells && SymptomLabel.Primary(leading.SelectMany(set => result.SymptomsOf(set))).Any(IsStray)),
        };
    }

    private static Concern ConcernOf(Diagnostic one) => one.Fails ? Concern.Failure : one.Concern;

    /// <summary>Conditions provoke symptoms. So do upgrades that halt or diverge, unless that fails a check.</summary>
    private static bool IsStray(ScopedSymptom one) => one.Scope.Condition is null
        && one.Symptom.Kind is not (SymptomKind.Halt or SymptomKind.IncorrectSeal or SymptomKind.StuckNodes);

    /// <summary>
    /// Where a finding occurred. It has run counts only for a single occurrence, as pooled sets or stratified seeds
    /// would mislead.
    /// </summary>
    private static string Extent(ScenarioResult result, IReadOnlyList<Occurrence> all)
    {
        if (result.RareCause is not null) return "";
        if (all is [var only]) return $" {FindingText.Runs(result, only)}";
        string[] sets = [.. all.Select(one => FindingText.NameOf(result, one)).OfType<string>()
            .Distinct(StringComparer.Ordinal)];
        return sets.Length switch
        {
            0 => "",
            1 or 2 => $" with {Strings.Joined(sets, "and")}",
            _ => Invariant($" with {sets.Length} of {result.Sets.Count} sets"),
        };
    }
}
