using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>
/// Finds the probabilities of one condition at which the best arm of an upgrade study changes. Expected downtime is
/// linear in that probability, so these points are the corners of the arms' lower envelope.
/// </summary>
/// <param name="terms">Each arm's mean downtime by condition.</param>
/// <param name="sets">The runs of each arm.</param>
/// <param name="condition">The index of the condition whose probability varies.</param>
internal sealed class BreakEvenSearch(DowntimeResult terms, SetSample[] sets, DowntimeRanking ranking, int condition)
{
    /// <summary>
    /// The equivalence margin of downtime. An arm that never leads by more yields no break-even point.
    /// </summary>
    public static readonly double Margin = WindowMetrics.Downtime.Criterion.Margin.InUnit(0) ?? 0;

    private const int BaseCase = 0;

    private readonly double written = terms.Chances[condition].Chance;

    /// <summary>The condition's probability can grow only at the expense of the base case's.</summary>
    private readonly double max = terms.Chances[condition].Chance + terms.Chances[BaseCase].Chance;

    /// <summary>The nearest break-even points below and above the scenario's probability.</summary>
    public IEnumerable<BreakEven> All()
    {
        int leader = ranking.Arms.MinBy(arm => Mean(arm, written));
        foreach (double end in (double[])[0, max])
        {
            int[] rivals = [.. ranking.Arms.Where(arm => Lead(arm, end) > Margin)];
            if (rivals.Length == 0) continue;
            int next = rivals.MinBy(arm => Math.Abs(Crossing(arm) - written));
            (int below, int above) = end > written ? (leader, next) : (next, leader);
            bool isConfirmed = IsAhead(below, above, chance: 0) && IsAhead(above, below, max);
            yield return new BreakEven(terms.Chances[condition].Condition, Crossing(next), terms.Arms[below].Set,
                terms.Arms[above].Set, ranking.IsInFlowGo, isConfirmed);

            double Crossing(int arm) =>
                written + (end - written) * Lead(arm, written) / (Lead(arm, written) - Lead(arm, end));
        }

        double Lead(int arm, double chance) => Mean(leader, chance) - Mean(arm, chance);
    }

    private double Mean(int arm, double chance) => Weighted(i => terms.Arms[arm].MeanSeconds[i], chance);

    /// <summary>The sum of each condition's seconds times its probability, if the varied one has a given
    /// chance.</summary>
    private double Weighted(Func<int, double> seconds, double chance)
    {
        return Enumerable.Range(0, terms.Chances.Count).Select(i => ChanceOf(i) * seconds(i)).Sum();

        double ChanceOf(int i)
        {
            if (i == BaseCase) return max - chance;
            return i == condition ? chance : terms.Chances[i].Chance;
        }
    }

    /// <summary>Whether an arm has significantly less downtime than another, at a given probability.</summary>
    private bool IsAhead(int arm, int other, double chance)
    {
        double Downtime(Measurement run) => Weighted(i => ArmDowntime.SecondsOf(run, i), chance);
        IEnumerable<double> differences = sets[arm].Runs.Join(sets[other].Runs, run => run.Key.Seed,
            run => run.Key.Seed, (run, otherRun) => Downtime(run) - Downtime(otherRun));
        double longestPossible = OutageLength.Ceiling([.. sets[arm].Runs.Select(Downtime)], terms.UnseenOutageSeconds);
        return CensoredMean.High(differences, longestPossible) < 0;
    }
}
