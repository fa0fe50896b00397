using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Tells the gravest problem of each set that an Answer speaks well of, and the gravest of all.</summary>
internal static class GravestProblems
{
    /// <summary>The findings that tell a harm, beside those on symptoms.</summary>
    private static readonly string[] OtherHarms =
    [
        "violation", "missed-expectation", "divergence", "not-activated", "spork", "outside-window",
        BeaconKeyFindings.Code, DropFindings.Code,
    ];

    public static IEnumerable<AnswerClaim> Of(ScenarioResult result, Diagnostic[] findings, Claims? lead)
    {
        if (lead is null) yield break;
        (result, findings) = ProblemScopes.Of(result, findings);
        Diagnostic[] harms = [.. ProblemRows.InOrder(findings).Where(IsHarm)];
        bool isOpen = lead.Topic is Topic.Study && result.Subject is AnswerSubject.Metrics or AnswerSubject.Risk
            && result.Decision is { Outcome: DecisionOutcome.Inconclusive, Gains: [] } decision
            && decision.Ranking.All(set => set is { IsEligible: true, Beats: [] });

        // An inconclusive comparison may still say which set is ahead.
        HashSet<string?> untold = [.. lead.Favoured.Take(isOpen ? 1 : int.MaxValue), .. lead.Praised];
        bool hasVerdict = lead.Favoured.Count > 0 && result.Decision is not null && !isOpen;
        foreach ((int rank, Diagnostic harm) in harms.Index())
        {
            Dictionary<FindingScope, RunCount> counts = ProblemRows.Counts(result, harm.Occurrences);
            var worst = counts.GroupBy(one => one.Key.Set, StringComparer.Ordinal)
                .Where(set => !lead.ToldOnsets.Contains((harm.Code, set.Key)))
                .Select(set => set.MaxBy(one => one.Value.Share)).ToArray();
            bool isOfRivals = hasVerdict && !worst.Any(one => untold.Contains(one.Key.Set));
            var told = worst.Where(one => untold.Remove(one.Key.Set) || rank == 0).ToArray();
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
            ClaimPlace place = isOfRivals ? ClaimPlace.Answer : ClaimPlace.Conclusion;
            if (lead.ToldProblems.Contains(harm.Code, StringComparer.Ordinal)) place = ClaimPlace.Details;
            yield return new AnswerClaim(Topic.Symptoms, ClaimRank.Detail, Sentence(result, harm, places))
            {
                Place = isFirst ? ClaimPlace.Alarm : place,
                Code = harm.Code,
                Sets = [.. places.SelectMany(same => same).Select(scope => scope.Set).OfType<string>()],
            };
        }
    }

    private static bool IsHarm(Diagnostic one) => one is { CountsRuns: true, IsInAnswer: false }
        && (SymptomClaims.RankOf(one.Code) is not null || OtherHarms.Contains(one.Code, StringComparer.Ordinal));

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
        Prose what = ProblemLabels.Of(result, harm, result.Curve is null ? some : [.. harm.Occurrences]);
        double? onset = some.Min(one => one.Evidence.FirstSeconds);
        string word = what.Text.EndsWith("halted", StringComparison.Ordinal) ? " at" : ", from";
        if (result is { Runs: 1, Samples.Count: <= 1, Conditions.Count: 1 })
            return what + (onset is { } at ? Say($"{word} {Notation.ForTime(at).Text(at)}.") : ".");
        if (places.Length > FindingText.MostNamed)
            return $"{what}{With(scopes)}; at worst in {places[0].Key.Runs}{With(places[0])}{places[0].Key.Where}.";
        var conditions = places.GroupBy(same => same.Key.Where, StringComparer.Ordinal);
        return $"{what}{string.Join("; and", conditions.Select(Under))}.";

        // After several counts, their condition would seem to be only the last one's.
        string Under(IGrouping<string, IGrouping<(string Runs, string Where), FindingScope>> condition)
        {
            string runs = string.Join(", and", condition.Select(same => $" in {same.Key.Runs}{With(same)}"));
            return condition.Count() > 1 ? condition.Key + runs : runs + condition.Key;
        }

        string With(IEnumerable<FindingScope> same)
        {
            string[] sets = [.. same.Select(scope => scope.Set).OfType<string>()];
            if (result.Sets.Count == 1 || sets is []) return "";
            if (sets.Length == result.Sets.Count) return " with every set";
            return $" with {OverrideText.Named(sets.Select(set => SweepLabels.InFull(result, set)))}";
        }
    }
}
