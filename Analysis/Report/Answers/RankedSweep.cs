using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The data files of some sweeps rank all cells against the first, although the Answer does not. Programs read
/// that ranking from the fields of the claims too.</summary>
internal static class RankedSweep
{
    /// <summary>The printed claims, with the ranking's favoured sets, drawbacks and metric.</summary>
    public static IEnumerable<AnswerClaim> AddedTo(IReadOnlyList<AnswerClaim> printed, ScenarioResult result)
    {
        if (result is not ({ Curve.IsRanked: true } or { Lowest.VersusOwn: not null })) return printed;
        if (result.Kind > StudyKind.Divergence) return printed;
        ScenarioResult ranked = new ArmLabels(result with { Curve = null }).Labelled();
        IEnumerable<AnswerClaim> added =
            Evidence(ranked).All.ExceptBy(printed.Select(one => one.Sentence), one => one.Sentence);
        return printed.Select(Ranked).Concat(added).OrderBy(claim => claim.Rank);

        AnswerClaim Ranked(AnswerClaim claim) => claim switch
        {
            { Rank: ClaimRank.Conclusion, Topic: Topic.Study or Topic.Sweep } =>
                claim with { Topic = Topic.Study, Sets = [.. Favoured(ranked).Distinct()] },
            { Rank: ClaimRank.Conclusion } when AnswerForm.IsOfOutcomes(result.Shown) =>
                claim with { Sets = [.. Favoured(ranked).Distinct()] },
            { Topic: Topic.Sweep, Label: "seeds" } => claim with { Topic = Topic.Study },
            _ => claim,
        };
    }

    private static Claims Evidence(ScenarioResult ranked)
    {
        Claims claims = new(Topic.Study);
        if (ranked.Committees is { } sizes)
            return claims with { Provisos = [("limits", CurveText.SizeAdvice(ranked, sizes))] };
        if (ranked.Arms.Count > 0 || LoadText.Leads(ranked)) return claims;
        return claims with
        {
            Drawbacks = DrawbackText.Lines(ranked, ranked.Drawbacks),
            Provisos = [DecisionText.DefaultMetric(ranked)],
        };
    }

    private static IEnumerable<string> Favoured(ScenarioResult ranked)
    {
        if (ranked.Committees is { } sizes) return sizes.Where(one => one.Exclusion is null).Select(one => one.Set);
        if (ranked.Decision is not { } decision || AnswerSubjects.HasNoRisk(ranked)) return [];
        if (ranked.Arms.Count > 0 && SweepTrend.HasLines(ranked)) return SweepTrend.Favoured(ranked);
        if (ranked.HasDefaultMetric) return decision.Ranking.Where(set => set.IsEligible).Select(set => set.Set);
        return DecisionText.Favoured(ranked, decision);
    }
}
