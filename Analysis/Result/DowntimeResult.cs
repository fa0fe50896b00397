using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Result;

/// <summary>
/// Each condition's contribution to the expected downtime, in a study whose conditions have probabilities.
/// </summary>
/// <param name="Chances">The base case first, then the weighted conditions.</param>
/// <param name="Arms">The arms that have an expected downtime.</param>
/// <param name="UnseenOutageSeconds">The assumed length of an unobserved outage, which the CIs allow for.</param>
/// <param name="BreakEvens">The probabilities at which the best arm changes.</param>
public sealed record DowntimeResult(IReadOnlyList<ConditionChance> Chances, IReadOnlyList<ArmDowntime> Arms,
    double UnseenOutageSeconds, IReadOnlyList<BreakEven> BreakEvens)
{
    /// <summary>The groups of competing arms: each sweep point has a group of all arms and, if flow-go lacks some, a
    /// group of those that it supports.</summary>
    internal IReadOnlyList<DowntimeRanking> Rankings { get; init; } = [];

    /// <summary>Computes the downtime terms; null if no condition has a probability.</summary>
    internal static DowntimeResult? Of(ScenarioResult result, StudyComparison comparison)
    {
        // A base-case run holds, as its WeightedRuns, the runs of its seed under the conditions with a probability.
        SetSample[] sets = [.. comparison.Samples.Select(set =>
            new SetSample(set.Name, [.. set.Runs.Where(run => run.WeightedRuns.Count > 0)]))
                .Where(set => set.Runs.Count > 0)];
        if (sets.Length == 0) return null;
        ConditionChance[] chances =
            [.. sets[0].Runs[0].WeightedRuns.Select(run => new ConditionChance(run.Condition, run.Chance))];
        DowntimeResult downtimes =
            new(chances, [.. sets.Select(ArmDowntime.Of)], OutageLength.Unseen(comparison.Runs), BreakEvens: []);
        downtimes = downtimes with { Rankings = [.. downtimes.ListRankings(result)] };
        return downtimes with
        {
            BreakEvens =
            [
                .. from ranking in downtimes.Rankings
                   from condition in Enumerable.Range(1, chances.Length - 1)
                   from found in new BreakEvenSearch(downtimes, sets, ranking, condition).FindAll()
                   select found,
            ],
        };
    }

    private IEnumerable<DowntimeRanking> ListRankings(ScenarioResult result)
    {
        if (result.Decision is not { } decision
            || !result.PrimaryMetrics.Contains(WindowMetrics.Downtime.Name)) yield break;
        foreach (var point in Enumerable.Range(0, Arms.Count).GroupBy(SweepPointOf))
        {
            int[] inFlowGo = [.. point.Where(i => ArmAt(i).IsInFlowGo)];
            if (inFlowGo.Length < point.Count() && Competing(inFlowGo, result.BestInFlowGo ?? decision) is [_,
                ..] flowGoArms)
                yield return new DowntimeRanking(point.Key, IsInFlowGo: true, flowGoArms);
            if (Competing(point, decision) is [_, ..] allArms)
                yield return new DowntimeRanking(point.Key, IsInFlowGo: false, allArms);
        }

        string SweepPointOf(int i) =>
            string.Join(", ", ArmAt(i).Factors.Select(level => $"{level.Factor} {level.Text}"));

        StudyArm ArmAt(int i) => result.Arms.First(arm => arm.Set == Arms[i].Set);

        // A censored downtime is only a lower bound, and called-off upgrades and incorrect seals cost none. So such an
        // arm could lead by failing.
        int[] Competing(IEnumerable<int> arms, Decision decision) => [.. arms.Where(i =>
            Arms[i].Censoring is CensoringKind.None && decision.PlaceOf(Arms[i].Set).IsEligible
            && !decision.SetsThatFailMore.Any(entry => entry.Set == Arms[i].Set))];
    }
}

/// <summary>A condition with its weight in the expected downtime.</summary>
/// <param name="Condition">The condition; <c>calm</c> is the base case.</param>
/// <param name="Chance">The probability of the condition per upgrade.</param>
public sealed record ConditionChance(string Condition, double Chance);

/// <summary>An arm's mean downtime under each condition. The expected downtime is their probability-weighted sum.
/// </summary>
/// <param name="MeanSeconds">The means, in the order of <see cref="DowntimeResult.Chances"/>.</param>
/// <param name="Censoring">Whether any mean is a lower bound, because a run ended during an outage.</param>
public sealed record ArmDowntime(string Set, IReadOnlyList<double> MeanSeconds, CensoringKind Censoring)
{
    internal static ArmDowntime Of(SetSample set)
    {
        IEnumerable<int> conditions = Enumerable.Range(0, set.Runs[0].WeightedRuns.Count);
        double[] means = [.. conditions.Select(condition => set.Runs.Average(run => SecondsOf(run, condition)))];
        IEnumerable<CensoredValue> downtimes =
            set.Runs.SelectMany(run => run.WeightedRuns).Select(term => term.Downtime()!.Value);
        return new(set.Name, means, CensoredValue.CensoringOfSum(downtimes))
        {
            CensoringByCondition = [.. conditions.Select(CensoringUnder)]
        };

        CensoringKind CensoringUnder(int condition) =>
            CensoredValue.CensoringOfSum(set.Runs.Select(run => run.WeightedRuns[condition].Downtime()!.Value));
    }

    private CensoringKind[]? CensoringByCondition { get; init; }

    internal CensoringKind CensoringOf(int condition) => CensoringByCondition?[condition] ?? Censoring;

    internal static double SecondsOf(Measurement run, int condition) =>
        run.WeightedRuns[condition].Downtime()!.Value.Value;
}

/// <summary>A condition's probability at which two arms have the same expected downtime, with the other probabilities
/// fixed.</summary>
/// <param name="Condition">The condition whose probability varies. The base case takes the remainder.</param>
/// <param name="Chance">The break-even value, from the means.</param>
/// <param name="Below">The arm that leads below it.</param>
/// <param name="Above">The arm that leads above it.</param>
/// <param name="IsAmongFlowGo">Whether arms that flow-go lacks were left out.</param>
/// <param name="IsConfirmed">Whether the paired 95% intervals favour each arm at its end of the probability range.
/// </param>
public sealed record BreakEven(
    string Condition, double Chance, string Below, string Above, bool IsAmongFlowGo, bool IsConfirmed);

/// <summary>Arms of an upgrade study that compete for the least expected downtime.</summary>
/// <param name="Point">Their point of a sweep; empty without one.</param>
/// <param name="IsInFlowGo">Whether arms that flow-go lacks are left out.</param>
/// <param name="Arms">Their positions in <see cref="DowntimeResult.Arms"/>.</param>
internal sealed record DowntimeRanking(string Point, bool IsInFlowGo, IReadOnlyList<int> Arms);
