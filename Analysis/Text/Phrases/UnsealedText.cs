using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Text;

/// <summary>Chooses the words for unsealed transactions, by whether they were sealed late, not at all, or both.
/// </summary>
internal static class UnsealedText
{
    /// <summary>What follows <c>39% of transactions</c>.</summary>
    public static string Predicate(IEnumerable<AffectedRun> runs) => ChooseWords(runs).Predicate;

    public static string Noun(IEnumerable<AffectedRun> runs) => ChooseWords(runs).Noun;

    private static (string Predicate, string Noun) ChooseWords(IEnumerable<AffectedRun> runs)
    {
        UnsealedShares[] shares = [.. runs.Select(run => run.Unsealed)];

        // If only a short burst of losses makes it a symptom, the small share of the whole run would not say why.
        if (shares is not [] && shares.All(run => run.Burst is not null))
        {
            string worst = MetricFormatter.Percent(shares.Max(run => run.Burst!.Value)).Text;
            string inTime = shares.Any(run => run.HasLateSeals) ? " in time" : "";
            return ($"were not sealed{inTime} ({worst} in the worst two minutes)", "unsealed transactions");
        }

        if (shares.Any(run => run.Late is null)) return ("were not sealed in time", "unsealed transactions");
        if (shares.All(run => run.HasNoLateSeals)) return ("were not sealed", "unsealed transactions");
        if (shares.All(run => run.AreAllSealedLate))
            return ("were sealed late (after over 2 min)", "late transactions");
        return ("were sealed late or not at all", "late or unsealed transactions");
    }
}
