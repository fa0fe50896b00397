using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>
/// Finds the probabilities of one condition at which the best arm of an upgrade study changes. Expected downtime is
/// linear in that probability, so these points are the corners of the arms' lower envelope.
/// </summary>
/// <param name="downtimes">Each arm's mean downtime by condition.</param>
/// <param name="sets">The runs of each arm.</param>
/// <param name="condition">The index of the condition whose probability varies.</param>
internal sealed class BreakEvenSearch(DowntimeResult downtimes, SetSample[] sets, DowntimeRanking ranking,
    int condition)
{
    /// <summary>
    /// The equivalence margin of downtime. An arm that never leads by more yields no break-even point.
    /// </summary>
    public static readonly double Margin = WindowMetrics.Downtime.Criterion.Margin.InUnit(0) ?? 0;

    private const int BaseCase = 0;

    private readonly double writtenChance = downtimes.Chances[condition].Chance;

    /// <summary>The condition's probability can grow only at the expense of the base case's.</summary>
    private readonly double maxChance = downtimes.Chances[condition].Chance + downtimes.Chances[BaseCase].Chance;

    /// <summary>The nearest break-even points below and above the scenario's probability.</summary>
    public IEnumerable<BreakEven> FindAll()
    {
        int leader = ranking.Arms.MinBy(arm => ExpectedDowntime(arm, writtenChance));
        foreach (double extremeChance in (double[])[0, maxChance])
        {
            int[] rivals = [.. ranking.Arms.Where(arm => LeadOverLeader(arm, extremeChance) > Margin)];
            if (rivals.Length == 0) continue;
            int nextLeader = rivals.MinBy(arm => Math.Abs(CrossingChance(arm) - writtenChance));
            (int below, int above) = extremeChance > writtenChance ? (leader, nextLeader) : (nextLeader, leader);
            bool isConfirmed = IsAhead(below, above, chance: 0) && IsAhead(above, below, maxChance);
            yield return new BreakEven(downtimes.Chances[condition].Condition, CrossingChance(nextLeader),
                downtimes.Arms[below].Set,
                downtimes.Arms[above].Set, ranking.IsInFlowGo, isConfirmed);

            double CrossingChance(int arm) =>
                writtenChance + (extremeChance - writtenChance) * LeadOverLeader(arm, writtenChance)
                    / (LeadOverLeader(arm, writtenChance) - LeadOverLeader(arm, extremeChance));
        }

        double LeadOverLeader(int arm, double chance) =>
            ExpectedDowntime(leader, chance) - ExpectedDowntime(arm, chance);
    }

    private double ExpectedDowntime(int arm, double chance) =>
        Weighted(i => downtimes.Arms[arm].MeanSeconds[i], chance);

    /// <summary>The sum of each condition's seconds times its probability, if the varied one has a given
    /// chance.</summary>
    private double Weighted(Func<int, double> seconds, double chance)
    {
        return Enumerable.Range(0, downtimes.Chances.Count).Select(i => ChanceOf(i) * seconds(i)).Sum();

        double ChanceOf(int i)
        {
            if (i == BaseCase) return maxChance - chance;
            return i == condition ? chance : downtimes.Chances[i].Chance;
        }
    }

    /// <summary>Whether an arm has significantly less downtime than another, at a given probability.</summary>
    private bool IsAhead(int arm, int other, double chance)
    {
        double Downtime(Measurement run) => Weighted(i => ArmDowntime.SecondsOf(run, i), chance);
        IEnumerable<double> differences = sets[arm].Runs.Join(sets[other].Runs, run => run.Key.Seed,
            run => run.Key.Seed, (run, otherRun) => Downtime(run) - Downtime(otherRun));
        double longestPossible =
            OutageLength.Ceiling([.. sets[arm].Runs.Select(Downtime)], downtimes.UnseenOutageSeconds);
        return CensoredMean.UpperEnd(differences, longestPossible) < 0;
    }
}
