using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The outcomes in the Answer on a metric: the gravest of each set that it speaks well of, the gravest of all,
/// and those that are always told.</summary>
internal static class GravestProblems
{
    public static IEnumerable<AnswerClaim> Of(ScenarioResult whole, Diagnostic[] findings, Claims? lead)
    {
        Outcomes outcomes = new(whole, findings);
        ScenarioResult result = outcomes.Result;
        OutcomeSentences sentences = new(result, new ReadoutNames(result, isMarked: false));
        Diagnostic[] harms = [.. ProblemRows.InOrder(outcomes.All).Where(IsHarm)
            .Where(one => lead is not null || one.Rule.Mention is Mention.Always)];
        lead ??= new Claims(Topic.Symptoms);
        bool isOpen = lead.Topic is Topic.Study && result.Subject is AnswerSubject.Metrics or AnswerSubject.Risk
            && result.Decision is { Outcome: DecisionOutcome.Inconclusive, Gains: [] } decision
            && decision.Ranking.All(set => set is { IsEligible: true, Beats: [] });

        bool hasLevels = CurveLine.Told(result) is not [];

        // An inconclusive comparison may still say which set is ahead.
        HashSet<string?> untold = [.. lead.Favoured.Take(isOpen ? 1 : int.MaxValue), .. lead.Praised];
        foreach ((int rank, Diagnostic harm) in harms.Index())
        {
            Dictionary<FindingScope, RunCount> counts = ProblemRows.Counts(result, harm.Occurrences);
            var worst = counts.GroupBy(one => one.Key.Set).Select(set => set.MaxBy(one => one.Value.Share)).ToArray();
            // A sweep tells the levels of each symptom that no other one explains.
            bool isGrave = rank == 0 || harm.Rule.Mention is Mention.Always
                || (hasLevels && harm.Occurrences.Any(one => !one.IsConsequence && !one.IsExplained));
            var told = worst.Where(one => untold.Remove(one.Key.Set) || isGrave).ToArray();
            if (harm.IsLate) yield return Claim(harm, Late(result, harm, harms, sentences), counts.Keys);
            if (harm.IsLate || told is []) continue;

            // Without a verdict, a set that fared worse is still a candidate.
            double least = told.Min(one => one.Value.Share);
            if (isOpen) told = [.. worst.Where(one => one.Value.Share >= least)];

            // Rivals that fared alike are named too, or the problem would seem to be the leader's own.
            HashSet<(string, string)> places = [.. told.Select(one => sentences.PlaceOf(one.Key, counts))];
            FindingScope[] scopes =
                [.. worst.Select(one => one.Key).Where(scope => places.Contains(sentences.PlaceOf(scope, counts)))];
            Prose sentence = RepeatsDivergence(result, harm, findings)
                ? $"Diverged nodes crashed repeatedly{sentences.Whose(counts.Keys)}."
                : What(result, harm, counts, scopes) + sentences.In(counts, countsAll: true, scopes) + ".";
            if (result.Decision is not null) sentence = "Problem: " + sentence.WithOpening(MetricFormatter.InLowerCase);
            yield return Claim(harm, sentence, scopes) with { Place = PlaceOf(result, harm, findings, lead) };
        }
    }

    public static bool IsHarm(Diagnostic one) =>
        one is { CountsRuns: true, IsInAnswer: false, Rule.Mention: not Mention.Never };

    private static AnswerClaim Claim(Diagnostic harm, Prose sentence, IEnumerable<FindingScope> scopes) =>
        new(harm.Rule == OtherOutcomes.HeldRollout ? Topic.Divergence : Topic.Symptoms, ClaimRank.Detail, sentence)
        {
            Place = ClaimPlace.Conclusion,
            Code = harm.Code is "" ? null : harm.Code,
            Sets = [.. scopes.Select(scope => scope.Set).OfType<string>().Distinct()],
        };

    /// <summary>A failure of the only set comes first, unless the question is how often nodes diverge.</summary>
    private static ClaimPlace PlaceOf(ScenarioResult result, Diagnostic harm, Diagnostic[] findings, Claims lead)
    {
        if (lead.ToldProblems.Contains(harm.Code) || LossFindings.Covers(harm, findings)) return ClaimPlace.Details;
        bool isFirst = result.Sets.Count == 1 && harm.Severity is not FindingSeverity.Note
            && (result.Runs == 1 || result.Subject is AnswerSubject.Metrics);
        return isFirst ? ClaimPlace.Alarm : ClaimPlace.Conclusion;
    }

    private static Prose What(
        ScenarioResult result, Diagnostic harm, Dictionary<FindingScope, RunCount> counts, FindingScope[] scopes)
    {
        HashSet<(string?, int)> named = [.. scopes.Select(scope => (scope.Set, counts[scope].Runs))];
        Occurrence[] some = [.. harm.Occurrences
            .Where(one => named.Contains((one.Scope.Set, counts[result.AsSampled(one.Scope)].Runs)))];
        Prose what = ProblemLabels.Describe(result, harm, some);
        return ProblemLabels.IsOfOneRun(result) ? what + ProblemLabels.Onset(harm.Rule, some) : what;
    }

    /// <summary>Tells without a count what no rate includes.</summary>
    private static Prose Late(ScenarioResult result, Diagnostic harm, Diagnostic[] all, OutcomeSentences sentences)
    {
        FindingScope[] scopes = [.. harm.Occurrences.Select(one => one.Scope)];
        IEnumerable<FindingScope> counted = all.Where(one => one.Rule == harm.Rule && !one.IsLate)
            .SelectMany(one => one.Occurrences, (_, one) => one.Scope);
        Occurrence[] plain = [.. harm.Occurrences.Select(one => one with { Detail = null })];
        string runs = scopes.Except(counted).Any() ? "" : " in further runs";
        Prose what = LateFindings.Label(ProblemLabels.Describe(result, harm, plain).Text);
        return $"{what}{runs}{sentences.Whose(scopes)}.";
    }

    /// <summary>Whether a harm's counts would only repeat those of the divergence that it follows.</summary>
    private static bool RepeatsDivergence(ScenarioResult result, Diagnostic harm, Diagnostic[] all) =>
        harm.Occurrences.All(one => one.FollowsDivergence)
        && (result.Arms.Count <= 1 || ReadoutLeads.CountsRuns(result))
        && all.Any(one => one.Rule.Tally == Tally.DivergedRuns && (one.IsInAnswer || result.Divergence is not null));
}
