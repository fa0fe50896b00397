using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The symptoms that precede the conclusion in result.json, and what limits the counts of symptoms.</summary>
internal static class SymptomClaims
{
    /// <summary>The symptoms of the favoured sets, and those that all sets have. Only result.json has these claims.
    /// </summary>
    /// <param name="favoured">The sets that the conclusion speaks well of. Without any, it speaks of all.</param>
    public static IEnumerable<AnswerClaim> Leading(
        ScenarioResult result, Diagnostic[] all, IReadOnlyList<string> favoured)
    {
        foreach (Diagnostic one in ProblemRows.InOrder(all))
        {
            if (one.Severity is FindingSeverity.Error || one.Rule.Symptom is null) continue;
            if (result.Sets.Count > 1 && one.Occurrences.All(found => found.IsConsequence)) continue;
            if (result.Runs > 1 && one.Occurrences.All(found => found.FollowsDivergence)) continue;
            string[] sets = SetsOf(one.Occurrences);

            // A leader's count alone would hide that its rival has more.
            bool isOfAll = favoured.Count == 0 || sets.Length == result.Sets.Count
                || (one.Occurrences.Count < Strings.MostNamedSets
                    && sets.Intersect(favoured).Any());
            Occurrence[] own = [.. one.Occurrences.Where(found => !found.IsTrendOnly
                && (isOfAll || favoured.Contains(found.Scope.Set)))];
            if (own is []) continue;
            Prose sentence = one.Of(own, result, isShort: true).Content;
            yield return InData(ClaimRank.Symptom, sentence, one.Code, own);
        }
    }

    /// <summary>The codes and sets of the findings that other sentences tell without them, likewise.</summary>
    public static IEnumerable<AnswerClaim> Untold(ScenarioResult result, Diagnostic[] all, bool tellsOutcomes) =>
        from finding in all
        where finding.Code is FindingCatalogue.MissedExpectation || (tellsOutcomes && GravestProblems.IsHarm(finding))
        select InData(ClaimRank.Note, finding.Content, finding.Code, ProblemScopes.BySet(result, finding).Occurrences);

    /// <summary>Planned pauses, and the limits of compression.</summary>
    public static Claims Of(ScenarioResult result) => new(Topic.Symptoms)
    {
        MayLead = false,
        Alternatives = [Alternative(result)],
        Provisos = [("pause", Planned(result)), ("time", Understated(result))],
    };

    /// <summary>Says how to measure the stalls that compression may shorten or hide, on the run that needs it most.
    /// </summary>
    private static string? Understated(ScenarioResult result)
    {
        var symptoms = result.Samples.SelectMany(one => one.Symptoms).SelectMany(one => one.Each).ToArray();
        Measurement[] runs =
        [
            .. symptoms.Where(one => one.IsUnderstated).Select(one => one.Run)
                .OrderByDescending(run => run[WindowMetrics.FinalizationStall.Name]),
            .. LivenessRow.Of(result).SelectMany(row => row.Runs)
                .Where(LivenessRow.MayHaveUnseenStall)
                .OrderByDescending(run => run[WindowMetrics.LateWeight.Name]),
            .. symptoms.Where(one => one.Kind is >= SymptomKind.FinalizationStall and <= SymptomKind.CollectionStall)
                .Select(one => one.Run).Where(RealLengths.MayHideBackOff),
        ];
        // The wait for a late quorum has its real length already.
        if (runs.OrderBy(run => run.Health is not null && LivenessValues.AwaitsLateQuorum(run)).FirstOrDefault()
            is not { Key: var key }) return null;
        const string Caveat =
            "Compression understates timeout back-off and overlapping downtimes, so real stalls may be much longer.";
        return result.Arms.Count == 0 ? Caveat
            : $"{Caveat} To measure them, write 'time-compression: 1' under 'upgrade-study'. That is slow, so run it "
                + $"with --scenario {Quote.Argument(key.Scenario)} --set {Quote.Argument(key.Set)} "
                + FormattableString.Invariant($"--seed {key.Seed}");
    }

    /// <summary>Names the first set without avoidable symptoms, if the leader has some.</summary>
    private static string? Alternative(ScenarioResult result) =>
        result is { Tune: null, Decision: { Outcome: DecisionOutcome.Winner, Leader: { } leader } decision }
        && !result.MayBeBest(leader)
        && decision.Ranking.FirstOrDefault(one => one.IsEligible && result.MayBeBest(one.Set)) is { Set: var other }
            ? $"{other} is the next choice if you cannot accept the problem of {leader} ("
                + result.AvoidableSymptomsOf(leader).Select(one => SymptomText.Noun(one.Symptom))
                    .FirstOrDefault(result.LosesMore(leader) ? "lost transactions" : "an exceeded uplink") + ")."
            : null;

    /// <summary>Null without a planned pause of over a minute.</summary>
    private static string? Planned(ScenarioResult result) =>
        result.Samples.SelectMany(sample => sample.Runs).All(run => Symptoms.PlannedPause(run) is null) ? null
            : "A planned pause counts as no symptom.";

    private static AnswerClaim InData(ClaimRank rank, Prose sentence, string code, IEnumerable<Occurrence> found) =>
        new(Topic.Symptoms, rank, sentence) { Place = ClaimPlace.Data, Code = code, Sets = SetsOf(found) };

    private static string[] SetsOf(IEnumerable<Occurrence> found) =>
        [.. found.Select(one => one.Scope.Set).OfType<string>().Distinct()];
}
