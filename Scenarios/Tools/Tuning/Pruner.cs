namespace FlowSim.Scenarios.Tuning;

/// <summary>
/// Reverts a candidate set's changes whose effect is within the equivalence margin, and merges equivalent candidates.
/// </summary>
/// <remarks>This only selects what is proposed. Every reported value comes from fresh seeds.</remarks>
/// <param name="reference">The set that is in use today, to whose values changes are reverted.</param>
/// <param name="revertOrder">The parameters in the order in which they are reverted: those that need a release
/// first.</param>
/// <param name="isAccepted">Whether a node accepts a set at startup.</param>
/// <param name="simulate">Simulates trials; repeated ones are cached.</param>
/// <param name="sample">The seeds to compare on, with weights that add up to 1.</param>
internal sealed class Pruner(Point reference, IReadOnlyList<int> revertOrder, Predicate<Point> isAccepted,
    Func<IReadOnlyList<(Point Set, int Seed)>, IReadOnlyList<Trial>> simulate,
    IReadOnlyList<(int Seed, double Weight)> sample)
{
    /// <summary>
    /// If a metric's mean worsens by more than this many equivalence margins, that is never treated as noise: rare
    /// failures may be the cause.
    /// </summary>
    private const double MaxNoiseMargins = 3;

    /// <summary>How many parameters a set changes.</summary>
    public int CountChanges(Point set) =>
        revertOrder.Count(parameter => set.Levels[parameter] != reference.Levels[parameter]);

    /// <summary>The set without its unnecessary changes; the reference set if none is necessary.</summary>
    /// <remarks>Each step is compared with the original set too, so small losses cannot add up.</remarks>
    /// <param name="canAfford">Whether the budget allows one more set to be tried.</param>
    public Point Prune(Point set, Func<bool> canAfford)
    {
        if (!Beats(set, reference)) return reference;
        // Limit how much worsening is treated as noise, so that reverting changes cannot undo the improvement for which
        // this parameter set was selected.
        double noise = Math.Clamp(GainsOver(set, reference).Max(gain => gain.Mean) / 2, 1, MaxNoiseMargins);
        Point kept = set;
        for (Point? before = null; !kept.Equals(before);)
        {
            before = kept;
            foreach (int parameter in revertOrder)
            {
                Point reverted =
                    new([.. kept.Levels.Select((level, i) => i == parameter ? reference.Levels[parameter] : level)]);
                // Skip a revert that changes nothing, or that would turn the set into the reference itself.
                if (reverted.Equals(kept) || reverted.Equals(reference) || !isAccepted(reverted) || !canAfford())
                    continue;
                if (!Beats(kept, reverted, noise) && !Beats(set, reverted, noise)) kept = reverted;
            }
        }

        return kept;
    }

    /// <summary>Keeps a parameter set only if it beats every simpler set kept so far.</summary>
    /// <param name="simplestFirst">Pruned candidates.</param>
    public IReadOnlyList<Point> DropEquivalent(IEnumerable<Point> simplestFirst)
    {
        List<Point> kept = [];
        foreach (Point set in simplestFirst)
        {
            if (!set.Equals(reference) && kept.TrueForAll(other => Beats(set, other))) kept.Add(set);
        }

        return kept;
    }

    /// <summary>
    /// Whether a set beats another: it violates the scenario's limits much less often, or gains more than the
    /// equivalence margin in some metric under some condition.
    /// </summary>
    /// <param name="noise">The largest gain, in margins, that is ignored if it is within two standard errors.</param>
    private bool Beats(Point set, Point other, double noise = 1)
    {
        int ownFailures = TrialsOf(set).Count(trial => trial.IsDisqualified);
        int otherFailures = TrialsOf(other).Count(trial => trial.IsDisqualified);
        bool onlyOtherMostlyFails = 2 * otherFailures > sample.Count && 2 * ownFailures <= sample.Count;
        return otherFailures > 2 * ownFailures || onlyOtherMostlyFails
            || GainsOver(set, other).Any(gain => gain.Mean > Math.Clamp(2 * gain.Error, 1, noise));
    }

    /// <summary>By how many equivalence margins a set is better than another, per metric and condition: the weighted
    /// mean, and its standard error.</summary>
    private IEnumerable<(double Mean, double Error)> GainsOver(Point set, Point other)
    {
        (IReadOnlyList<Trial> ownTrials, IReadOnlyList<Trial> otherTrials) = (TrialsOf(set), TrialsOf(other));
        return Enumerable.Range(0, ownTrials[0].ByCondition.Count).Select(objective =>
        {
            (double Gain, double Weight)[] pairs = [.. sample.Select((seed, i) =>
                (otherTrials[i].ByCondition[objective] - ownTrials[i].ByCondition[objective], seed.Weight))];
            double mean = pairs.Sum(pair => pair.Weight * pair.Gain);
            double sumOfSquares = pairs.Select(pair => pair.Weight * (pair.Gain - mean)).Sum(term => term * term);
            return (mean, Math.Sqrt(sumOfSquares * pairs.Length / (pairs.Length - 1)));
        });
    }

    private IReadOnlyList<Trial> TrialsOf(Point set) => simulate([.. sample.Select(entry => (set, entry.Seed))]);
}
