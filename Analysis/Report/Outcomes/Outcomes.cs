using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Collects what happened in a result's runs, by set and condition, as its findings have it. The
/// Answer and the table read this.</summary>
internal sealed class Outcomes
{
    /// <param name="result">The result, with the labels of its arms.</param>
    public Outcomes(ScenarioResult result, IEnumerable<FindingGroup> findings)
    {
        (Result, FindingGroup[] scoped) = ProblemScopes.RegroupBySet(result, findings);
        All = Sort(scoped);
    }

    /// <summary>Merges a set's outcomes with its control's outcomes.</summary>
    private Outcomes(Outcomes withFaults, Outcomes control)
    {
        (ScenarioResult setResult, ScenarioResult controlResult) = (withFaults.Result, control.Result);
        Result = setResult with
        {
            Sets = [.. setResult.Sets, .. controlResult.Sets],
            Samples = [.. setResult.Samples, .. controlResult.Samples],
            Problems = [.. setResult.Problems, .. controlResult.Problems],
            Divergence = setResult.Divergence is not { } rates ? null
                : rates with { Arms = [.. rates.Arms, .. controlResult.Divergence?.Arms ?? []] },
        };
        ILookup<bool, FindingGroup> byCountsRuns = withFaults.All.ToLookup(finding => finding.HasRunCounts);
        IEnumerable<FindingGroup> counted = byCountsRuns[true]
            .Concat(control.All.Where(finding => finding.HasRunCounts))
            .GroupBy(finding => (finding.Rule.Label, finding.IsLate))
            .Select(same => same.First() with { Occurrences = [.. same.SelectMany(finding => finding.Occurrences)] });
        All = Sort([.. byCountsRuns[false], .. counted]);
    }

    /// <summary>The result with the sets that the outcomes count, such as the mechanisms of orderings.</summary>
    public ScenarioResult Result { get; }

    /// <summary>The sets and conditions in the file's order, whichever is the baseline.</summary>
    public FindingScope[] Scopes => field ??=
    [
        .. Result.Sets.Except(SweptSets).Concat(SweptSets).SelectMany(Result.SamplesOf).Select(sample => sample.Scope),
    ];

    private IEnumerable<string> SweptSets => Result.Levels.Select(level => level.Set).Intersect(Result.Sets);

    /// <summary>Errors, then outcomes from the gravest, and then the other findings.</summary>
    public IReadOnlyList<FindingGroup> All { get; }

    /// <summary>The harms, without the occurrences that another outcome explains.</summary>
    public IReadOnlyList<FindingGroup> Reported => field ??=
    [
        .. from outcome in All
           where outcome is { HasRunCounts: true, Rule.Rank: not null }
           let occurrences = outcome.Occurrences.Where(occurrence => !IsExplained(outcome.Rule, occurrence)).ToArray()
           where occurrences.Length > 0
           select outcome with { Occurrences = occurrences },
    ];

    /// <summary>The outcomes with the control (the same seeds without faults) as a second set; unchanged without
    /// one.</summary>
    public Outcomes WithControl()
    {
        if (Result.Control is null) return this;
        ScenarioResult control = new ArmLabels(Result.Control.Result, ControlText.Set).Labelled();
        FindingGroup[] findings = FindingCatalogue.Detect(FindingCatalogue.OutcomeRules, control, isShort: true);
        return new Outcomes(this, new Outcomes(control, findings));
    }

    /// <summary>Splits a sorted list wherever an item differs from the first of its group.</summary>
    public static List<List<T>> GroupNeighbours<T>(IEnumerable<T> sorted, Func<T, T, bool> startsNewGroup)
    {
        List<List<T>> groups = [];
        foreach (T item in sorted)
        {
            if (groups is [] || startsNewGroup(groups[^1][0], item)) groups.Add([]);
            groups[^1].Add(item);
        }

        return groups;
    }

    /// <summary>Whether a set and condition is known to have none of some outcomes.</summary>
    public bool IsUnaffected(SampleOutcomes sample, IReadOnlyCollection<FindingRule> rules)
    {
        // A halt or a graver outcome (a lower rank) ends the observation, and so hides whatever might have followed.
        bool isAffected = All.Where(outcome => rules.Contains(outcome.Rule) || outcome.Rule.Rank <= OutcomeRank.Halt)
            .SelectMany(outcome => outcome.Occurrences)
            .Any(found => Result.ScopeInSamples(found.Scope) == sample.Scope);
        return !isAffected && rules.All(rule => IsKnownAbsent(sample, rule));
    }

    /// <summary>The outcomes that some run came close to, and that none had.</summary>
    public IEnumerable<FindingRule> ListNearMisses() =>
        from rule in FindingCatalogue.All
        where Result.Outcomes.Any(sample => sample.AtStake.Contains(rule.Code))
        where All.All(finding => finding.Rule != rule)
            && !Result.Outcomes.Any(sample => sample.Unobserved.Contains(rule.Code))
        select rule;

    private static FindingGroup[] Sort(FindingGroup[] findings) =>
    [
        .. ProblemRows.InOrder(findings)
            .OrderByDescending(finding => finding.Severity is FindingSeverity.Error)
            .ThenByDescending(finding => finding.Rule.Rank is not null)
            .ThenBy(finding => finding.Rule.Rank)
            .ThenByDescending(finding => finding.Rule.Rate is not null),
    ];

    /// <summary>Whether no run has an outcome. A run's story may show a symptom that its set does not count, because
    /// other runs make up for it.</summary>
    private static bool IsKnownAbsent(SampleOutcomes sample, FindingRule rule) => !sample.Unobserved.Contains(rule.Code)
        && (rule.Symptom is not { } symptom || !sample.SymptomsOfSingleRuns.Contains(symptom));

    private static bool IsExplained(FindingRule rule, Occurrence occurrence) =>
        occurrence.IsConsequence || occurrence.IsExplained || occurrence.FollowsDivergence
            || rule.IsCoveredByOtherOutcome(occurrence);
}
