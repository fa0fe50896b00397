using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Tells the gravest problem of each set that an Answer speaks well of, and the gravest of all. It
/// always tells a halt, an incorrect seal and a missed expectation.</summary>
internal static class GravestProblems
{
    public static IEnumerable<AnswerClaim> Of(ScenarioResult result, Diagnostic[] findings, Claims? lead)
    {
        if (lead is null) findings = Array.FindAll(findings, one => one.Rule.Mention is Mention.Always);
        lead ??= new Claims(Topic.Symptoms);
        (result, findings) = ProblemScopes.Of(result, findings);
        Diagnostic[] harms = [.. ProblemRows.InOrder(findings).Where(IsHarm)];
        bool isOpen = lead.Topic is Topic.Study && result.Subject is AnswerSubject.Metrics or AnswerSubject.Risk
            && result.Decision is { Outcome: DecisionOutcome.Inconclusive, Gains: [] } decision
            && decision.Ranking.All(set => set is { IsEligible: true, Beats: [] });

        // An inconclusive comparison may still say which set is ahead.
        HashSet<string?> untold = [.. lead.Favoured.Take(isOpen ? 1 : int.MaxValue), .. lead.Praised];
        foreach ((int rank, Diagnostic harm) in harms.Index())
        {
            Dictionary<FindingScope, RunCount> counts = ProblemRows.Counts(result, harm.Occurrences);
            var worst = counts.GroupBy(one => one.Key.Set).Select(set => set.MaxBy(one => one.Value.Share)).ToArray();
            // A curve tells where a line's problem begins. Its sets are named again only beside others that fare alike.
            double? mildest = worst.Where(one => !lead.ToldOnsets.Contains((harm.Code, one.Key.Set)))
                .Min(one => (double?)one.Value.Share);
            worst = [.. worst.Where(one => one.Value.Share >= mildest)];
            bool isCovered = LossFindings.Covers(harm, findings);
            bool isGrave = rank == 0 || harm.Rule.Mention is Mention.Always;
            var told = worst.Where(one => untold.Remove(one.Key.Set) || isGrave).ToArray();
            if (harm.IsLate)
            {
                yield return Late(result, harm, harms);
                continue;
            }

            if (told is [] || LivenessText.Tells(result, harm)) continue;
            if (harm.Code is "missed-expectation" && ExpectationText.AreTheQuestion(result)) continue;

            // Without a verdict, a set that fared worse is still a candidate.
            double least = told.Min(one => one.Value.Share);
            if (isOpen) told = [.. worst.Where(one => one.Value.Share >= least)];

            // Rivals that fared alike are named too, or the problem would seem to be the leader's own.
            var places = worst.GroupBy(one => Runs(result, one.Key, counts), one => one.Key)
                .IntersectBy(told.Select(one => Runs(result, one.Key, counts)), same => same.Key)
                .OrderByDescending(same => counts[same.First()].Share).ToArray();

            // A failure of the only set comes first, unless the question is how often nodes diverge.
            bool isFirst = result.Sets.Count == 1 && harm.Severity is not FindingSeverity.Note
                && (result.Runs == 1 || result.Subject is AnswerSubject.Metrics or AnswerSubject.Rollout);
            ClaimPlace place = isFirst ? ClaimPlace.Alarm : ClaimPlace.Conclusion;
            if (lead.ToldProblems.Contains(harm.Code) || isCovered) place = ClaimPlace.Details;
            Prose sentence = RepeatsDivergence(result, harm, findings)
                ? $"Diverged nodes crashed repeatedly{Whose(result, counts.Keys)}."
                : Sentence(result, harm, places);
            if (result.Decision is not null) sentence = "Problem: " + sentence.WithOpening(MetricFormatter.InLowerCase);
            yield return new AnswerClaim(Topic.Symptoms, ClaimRank.Detail, sentence)
            {
                Place = place,
                Code = harm.Code,
                Sets = [.. places.SelectMany(same => same).Select(scope => scope.Set).OfType<string>()],
            };
        }
    }

    /// <summary>Tells without a count what no rate includes.</summary>
    private static AnswerClaim Late(ScenarioResult result, Diagnostic harm, Diagnostic[] all)
    {
        FindingScope[] scopes = [.. harm.Occurrences.Select(one => one.Scope)];
        IEnumerable<FindingScope> counted = all.Where(one => one.Code == harm.Code && !one.IsLate)
            .SelectMany(one => one.Occurrences, (_, one) => one.Scope);
        Occurrence[] plain = [.. harm.Occurrences.Select(one => one with { Detail = null })];
        Prose what = ProblemLabels.Describe(result, harm, plain);
        string runs = scopes.Except(counted).Any() ? "" : " in further runs";
        return new(Topic.Symptoms, ClaimRank.Detail, $"{LateFindings.Label(what.Text)}{runs}{Whose(result, scopes)}.")
        {
            Place = ClaimPlace.Conclusion,
            Code = harm.Code,
            Sets = SetsOf(scopes),
        };
    }

    /// <summary>Whether a harm's counts would only repeat those of the divergence that it follows.</summary>
    private static bool RepeatsDivergence(ScenarioResult result, Diagnostic harm, Diagnostic[] all) =>
        harm.Occurrences.All(one => one.FollowsDivergence)
        && (result.Arms.Count <= 1 || ReadoutLeads.CountsRuns(result))
        && all.Any(one => one.Code is "divergence" && (one.IsInAnswer || result.Divergence is not null));

    private static bool IsHarm(Diagnostic one) =>
        one is { CountsRuns: true, IsInAnswer: false, Rule.Mention: not Mention.Never };

    private static (string Runs, string Where) Runs(
        ScenarioResult result, FindingScope scope, Dictionary<FindingScope, RunCount> counts)
    {
        RunCount count = counts[scope];
        ScopedRuns[] all = result.RareCause is null ? [.. result.SamplesOf(scope.Set!)] : [];
        string[] alike = [.. all.Where(sample => counts.GetValueOrDefault(sample.Scope)?.Runs == count.Runs)
            .Select(sample => FindingText.Where(result, sample.Scope))];
        string where = alike.Length switch
        {
            <= 1 => FindingText.Where(result, scope),
            _ when alike.Length == all.Length => " under every condition",
            2 => string.Join(" and", alike),
            _ => Invariant($" under each of {alike.Length} conditions"),
        };
        string bound = count.IsLowerBound ? "at least " : "";
        return (Invariant($"{bound}{count.Runs} of {Count(count.OfRuns, "run")}"), where);
    }

    private static Prose Sentence(
        ScenarioResult result, Diagnostic harm, IGrouping<(string Runs, string Where), FindingScope>[] places)
    {
        HashSet<FindingScope> scopes = [.. places.SelectMany(same => same)];
        Dictionary<FindingScope, RunCount> counts = ProblemRows.Counts(result, harm.Occurrences);
        HashSet<(string?, int)> named = [.. scopes.Select(scope => (scope.Set, counts[scope].Runs))];
        Occurrence[] some = [.. harm.Occurrences
            .Where(one => named.Contains((one.Scope.Set, counts[result.AsSampled(one.Scope)].Runs)))];
        // A curve tells some sets itself, and the figures of the rest alone are not in Problems.
        Prose what = ProblemLabels.Describe(result, harm, result.Curve is null ? some : [.. harm.Occurrences]);
        if (ProblemLabels.IsOfOneRun(result)) return what + ProblemLabels.Onset(harm.Rule, some) + ".";
        if (places.Length > FindingText.MostNamed)
            return $"{what}{With(scopes)}; at worst in {places[0].Key.Runs}{With(places[0])}{places[0].Key.Where}.";
        var conditions = places.GroupBy(same => same.Key.Where);
        return $"{what}{string.Join("; and", conditions.Select(Under))}.";

        // After several counts, their condition would seem to be only the last one's.
        string Under(IGrouping<string, IGrouping<(string Runs, string Where), FindingScope>> condition)
        {
            string runs = string.Join(", and", condition.Select(same => $" in {same.Key.Runs}{With(same)}"));
            return condition.Count() > 1 ? condition.Key + runs : runs + condition.Key;
        }

        string With(IEnumerable<FindingScope> same) => WithSets(result, SetsOf(same));
    }

    /// <summary>Names the sets of some scopes, and their condition if they share one.</summary>
    private static string Whose(ScenarioResult result, IEnumerable<FindingScope> scopes)
    {
        string[] places = [.. scopes.Select(one => FindingText.Where(result, one)).Distinct()];
        return WithSets(result, SetsOf(scopes)) + (places is [var only] ? only : "");
    }

    private static string WithSets(ScenarioResult result, string[] sets)
    {
        if (result.Sets.Count == 1 || sets is []) return "";
        if (sets.Length == result.Sets.Count) return " with every set";
        return " with " + (LivenessText.Leads(result) ? LivenessCases.Sets(result, sets)
            : OverrideText.Named(sets.Select(set => SweepLabels.InFull(result, set))));
    }

    private static string[] SetsOf(IEnumerable<FindingScope> scopes) =>
        [.. scopes.Select(scope => scope.Set).OfType<string>().Distinct()];
}
