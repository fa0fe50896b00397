namespace FlowSim.Analysis.Result;

/// <content>The part of the rule that compares the sets with the baseline, to say whether to change anything.
/// DecisionRule.cs has the rest, and defines <c>beats</c> and <c>ahead</c>.</content>
internal sealed partial class DecisionRule
{
    /// <summary>The baseline or, if that does not compete, the first set that does.</summary>
    private string Incumbent =>
        field ??= conditions[0].Judged.Study.Sets.Prepend(Baseline).FirstOrDefault(sets.Contains, Baseline);

    /// <summary>Whether the incumbent cannot be chosen. An unconfirmed limit is not enough, as it may well be
    /// met.</summary>
    private bool IsIncumbentRuledOut =>
        Exclusion(Incumbent) is SetPlace.BreaksLimit or SetPlace.Halts or SetPlace.SealsIncorrectly;

    /// <summary>Whether an eligible set beats the incumbent: in the metrics, or because the incumbent is ruled
    /// out.</summary>
    private bool BeatsIncumbent(string set)
    {
        if (beats.Contains((set, Incumbent))) return true;
        // The runs of a set that never settled, or did not finish its rollout, do not show that it is any better.
        if (unfinished.Contains(set) || stuck.Contains(set)) return false;
        return IsIncumbentRuledOut && !conditions.Any(variant => variant.Judged.LacksPeriod(set));
    }

    private static bool IsAheadWithoutLoss(Contrast[] contrasts) =>
        contrasts.Any(contrast => contrast.IsAhead) && !contrasts.Any(contrast => contrast.IsBehind || contrast.IsCost);

    /// <summary>Puts each unbeaten set before those that it is ahead of, and otherwise keeps their order.</summary>
    private string[] InOrderOfDirections(string[] front)
    {
        List<string> left = [.. front], ordered = [];
        while (left is [var first, ..])
        {
            // Directions need not be transitive, so every set may trail another.
            string next = left.Find(set => !left.Exists(other => ahead.Contains((other, set)))) ?? first;
            left.Remove(next);
            ordered.Add(next);
        }

        return [.. ordered];
    }

    /// <summary>The unbeaten sets that are not shown to be equal to the first of them.</summary>
    private string[] RivalsOfFirst(string[] unbeaten) =>
        [.. unbeaten.Skip(1).Where(set => !AreEqual(Compare(set, unbeaten[0])))];

    private SeedForecast ForecastForFirst(string[] unbeaten) =>
        new([.. RivalsOfFirst(unbeaten).Select(set => Array.FindAll(Compare(set, unbeaten[0]), SeedForecast.IsOpen))]);

    private BaselineStanding StandingIn(PlacedSet[] ranking, string[] front, string[] eligible)
    {
        // A set that gains on one rival by being slower may gain on the baseline for the same reason.
        IEnumerable<string> slower = FalseGains(front, eligible).Select(gain => gain.Set);
        string[] others =
            [.. ranking.Select(placedSet => placedSet.Set).Intersect(eligible).Except(slower.Append(Incumbent))];
        string[] improvers = Array.FindAll(others, BeatsIncumbent);
        ILookup<string, Contrast> versus =
            others.SelectMany(set => Compare(set, Incumbent)).ToLookup(contrast => contrast.Set);
        BaselineStanding standing = new(Incumbent)
        {
            Improvers = improvers,
            Ahead = [.. others.Intersect(front).Except(improvers)
                .Where(set => IsAheadWithoutLoss([.. versus[set]]) && !Trails(set, eligible))],
            Contrasts = [.. versus.SelectMany(contrasts => contrasts.OrderByDescending(contrast => contrast.Size))],
        };
        string first = standing.Candidate ?? Incumbent;
        return standing with
        {
            Equivalent = Array.FindAll(front, set => AreEqual(Compare(first, set))),
            Trailing = Array.FindAll(front, set => ahead.Contains((first, set))),
        };
    }
}
