using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>How much attention a scenario's result needs. The overview of a file, in the terminal and the HTML report,
/// lists the most worrying scenarios first.</summary>
/// <param name="Findings">The kinds of concern that the scenario's findings and symptoms raise, most severe
/// first.</param>
internal sealed record Triage(IReadOnlyList<Concern> Findings)
{
    /// <summary>The ascending sort key for scenarios: by failure, by worst symptom, then by other concerns. Each
    /// criterion has its own range of bits.</summary>
    public int Rank
    {
        get
        {
            int failureBit = Findings.Contains(Concern.Failure) ? 1 << 16 : 0;
            int concernBits = Findings.Sum(concern => 1 << (Concern.Other - concern));
            return -(failureBit + (SymptomSeverity << 8) + concernBits);
        }
    }

    /// <summary>0 without symptoms, and higher for graver kinds.</summary>
    private int SymptomSeverity { get; init; }

    /// <summary>
    /// Whether the result is unexpected: a check failed, a leading set has a symptom that the scenario does not
    /// provoke, or nodes diverged in an upgrade scenario that asks about something else.
    /// </summary>
    public bool IsUnexpected { get; init; }

    public static Triage Of(ScenarioResult result) =>
        Of(result, FindingCatalogue.DetectAll(new ArmLabels(result).Labelled(), isShort: true), result.Sets);

    /// <summary>Triages a result whose findings are already detected.</summary>
    /// <param name="leadingSets">The sets that the conclusion favours, or else all.</param>
    public static Triage Of(ScenarioResult result, IReadOnlyList<FindingGroup> findingGroups,
        IEnumerable<string> leadingSets)
    {
        SymptomKind[] symptoms =
            [.. SymptomLabel.WithoutConsequences(result.Sets.SelectMany(set => result.SymptomsOf(set)))
            .Select(scopedSymptom => scopedSymptom.Symptom.Kind).Order()];
        FindingGroup[] notable =
            [.. findingGroups.Where(finding => finding.Severity is not FindingSeverity.Note || finding.IsInAnswer)];
        // Any symptom counts as the concern Halt.
        SortedSet<Concern> concerns = [.. notable.Select(ConcernOf), .. symptoms.Select(_ => Concern.Halt)];
        if (concerns.Contains(Concern.Divergence)) concerns.Remove(Concern.Exposure);
        bool studiesDivergence = result.IsMapOrGrid || result.Subject.IsUpgrade() || result.Divergence is null;
        return new Triage([.. concerns])
        {
            SymptomSeverity = symptoms is [var mostSevere, ..] ? byte.MaxValue - (int)mostSevere : 0,
            IsUnexpected = concerns.Contains(Concern.Failure)
                || (concerns.Contains(Concern.Divergence) && !studiesDivergence)
                || (!result.IsMapOrGrid
                    && SymptomLabel.WithoutConsequences(leadingSets.SelectMany(set => result.SymptomsOf(set)))
                        .Any(IsUnprovoked)),
        };
    }

    private static Concern ConcernOf(FindingGroup finding) =>
        finding.FailsCheck ? Concern.Failure : finding.Rule.Concern;

    /// <summary>Whether the scenario did not set out to cause a symptom. A condition provokes any symptom, and an
    /// upgrade provokes halts, incorrect seals and stuck nodes.</summary>
    private static bool IsUnprovoked(ScopedSymptom scopedSymptom) => scopedSymptom.Scope.Condition is null
        && scopedSymptom.Symptom.Kind is not (SymptomKind.Halt or SymptomKind.IncorrectSeal or SymptomKind.StuckNodes);
}
