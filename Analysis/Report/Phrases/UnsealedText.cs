using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Report;

/// <summary>Chooses the words for unsealed transactions, by whether they were sealed late, not at all, or both. A run's
/// <c>UnsealedShare</c> includes its <c>LateShare</c>.</summary>
internal static class UnsealedText
{
    /// <summary>A smaller share of a run's transactions does not show in a whole percentage.</summary>
    public const double NegligibleShare = 0.005;

    /// <summary>What follows <c>39% of transactions</c>.</summary>
    public static string Predicate(IEnumerable<Measurement> runs) => ChooseWords([.. runs]).Predicate;

    public static string Noun(IEnumerable<Measurement> runs) => ChooseWords([.. runs]).Noun;

    private static (string Predicate, string Noun) ChooseWords(Measurement[] runs)
    {
        // If only a short burst of losses makes it a symptom, the small share of the whole run would not say why.
        bool isBurstOnly = runs is not [] && runs.All(run =>
            run.Health is { UnsealedShare: <= LossSymptom.MaxToleratedShare } health
                && LossSymptom.IsSymptom(health.WorstTransactionLoss));
        if (isBurstOnly)
        {
            string worst = MetricFormatter.Percent(runs.Max(run => run.Health!.WorstTransactionLoss!.Value.Share)).Text;
            string inTime = runs.Any(run => run.Health!.LateShare >= NegligibleShare) ? " in time" : "";
            return ($"were not sealed{inTime} ({worst} in the worst two minutes)", "unsealed transactions");
        }

        if (runs.Any(run => run.Health?.LateShare is null)) return ("were not sealed in time", "unsealed transactions");
        if (runs.All(run => run.Health!.LateShare < NegligibleShare))
            return ("were not sealed", "unsealed transactions");
        if (runs.All(run => run.Health!.UnsealedShare - run.Health.LateShare < NegligibleShare))
            return ("were sealed late (after over 2 min)", "late transactions");
        return ("were sealed late or not at all", "late or unsealed transactions");
    }
}
