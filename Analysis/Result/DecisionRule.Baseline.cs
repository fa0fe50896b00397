namespace FlowSim.Analysis.Result;

/// <content>The part of the rule that compares the sets with the baseline, to say whether to change anything.
/// DecisionRule.cs makes the decision, and defines <c>beats</c> and <c>ahead</c>.</content>
internal sealed partial class DecisionRule
{
    /// <summary>The baseline or, if that does not compete, the first set that does.</summary>
    private string Incumbent =>
        field ??= conditions[0].Judged.Study.Sets.Prepend(Baseline).FirstOrDefault(sets.Contains, Baseline);

    /// <summary>Whether the incumbent cannot be chosen. An unconfirmed limit is not enough, as it may well be
    /// met.</summary>
    private bool IsIncumbentRuledOut =>
        ExclusionOf(Incumbent) is SetPlace.BreaksLimit or SetPlace.Halts or SetPlace.SealsIncorrectly;

    /// <summary>Whether an eligible set beats the incumbent: in the metrics, or because the incumbent is ruled
    /// out.</summary>
    private bool BeatsIncumbent(string set)
    {
        if (beats.Contains((set, Incumbent))) return true;
        // The runs of a set that never settled, or did not finish its rollout, do not show that it is any better.
        if (withUnfinishedRollout.Contains(set) || withStuckRollout.Contains(set)) return false;
        return IsIncumbentRuledOut && !conditions.Any(variant => variant.Judged.LacksPeriod(set));
    }

    private static bool IsAheadWithoutLoss(Contrast[] contrasts) =>
        contrasts.Any(contrast => contrast.IsAhead) && !contrasts.Any(contrast => contrast.IsBehind || contrast.IsCost);

    /// <summary>Puts each unbeaten set before those that it is ahead of, and otherwise keeps their order.</summary>
    private string[] OrderByWhoIsAhead(string[] unbeaten)
    {
        List<string> remaining = [.. unbeaten], ordered = [];
        while (remaining is [var first, ..])
        {
            // Directions need not be transitive, so every set may trail another.
            string next = remaining.Find(set => !remaining.Exists(other => ahead.Contains((other, set)))) ?? first;
            remaining.Remove(next);
            ordered.Add(next);
        }

        return [.. ordered];
    }

    /// <summary>The unbeaten sets that are not shown to be equal to the first of them.</summary>
    private string[] RivalsOfFirst(string[] unbeaten) =>
        [.. unbeaten.Skip(1).Where(set => !AreEqual(Compare(set, unbeaten[0])))];

    private SeedForecast ForecastForFirst(string[] unbeaten) =>
        new([.. RivalsOfFirst(unbeaten)
            .Select(set => Array.FindAll(Compare(set, unbeaten[0]), SeedForecast.CanMoreSeedsDecide))]);

    private BaselineStanding CompareWithIncumbent(PlacedSet[] ranking, string[] unbeaten, string[] eligible)
    {
        // A set that gains on one rival by being slower may gain on the baseline for the same reason.
        IEnumerable<string> gainingBySlowness = FindGainsFromSlowness(unbeaten, eligible).Select(gain => gain.Set);
        string[] challengers =
            [.. ranking.Select(placedSet => placedSet.Set).Intersect(eligible)
                .Except(gainingBySlowness.Append(Incumbent))];
        string[] improvers = Array.FindAll(challengers, BeatsIncumbent);
        ILookup<string, Contrast> versusIncumbent =
            challengers.SelectMany(set => Compare(set, Incumbent)).ToLookup(contrast => contrast.Set);
        BaselineStanding standing = new(Incumbent)
        {
            Improvers = improvers,
            AheadOfBaseline = [.. challengers.Intersect(unbeaten).Except(improvers)
                .Where(set => IsAheadWithoutLoss([.. versusIncumbent[set]]) && !TrailsAtWorst(set, eligible))],
            Contrasts = [.. versusIncumbent
                .SelectMany(contrasts => contrasts.OrderByDescending(contrast => contrast.SizeInMargins))],
        };
        string subject = standing.Candidate ?? Incumbent;
        return standing with
        {
            EquivalentToCandidate = Array.FindAll(unbeaten, set => AreEqual(Compare(subject, set))),
        };
    }
}
