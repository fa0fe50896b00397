using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Selects the leads that the Answer reports. A lead says which set is ahead in one metric under one
/// condition.</summary>
internal static class ReportedLeads
{
    /// <summary>The leads in the number of diverged runs, and then the decision's in the order of
    /// <c>decides</c>.</summary>
    public static IEnumerable<MetricLead> List(ScenarioResult result, Decision? decision)
    {
        if (decision is null) return [];
        string[] decidingMetrics = ReportedMetrics.Deciding(result);

        // Within a metric, the whole run and the period after the recovery come first.
        IEnumerable<MetricLead> deciding = decision.MetricLeads.Value.Where(lead => IsReported(result, lead))
            .OrderBy(lead => Array.IndexOf(decidingMetrics, PeriodMetrics.WithoutPeriod(lead.Metric)))
            .ThenByDescending(lead => PeriodMetrics.Find(lead.Metric)?.Period is null or Period.After);
        return deciding.Concat(DivergedRunLeads(result, decision)).DistinctBy(lead => (lead.Metric, lead.Condition))
            .OrderBy(lead => lead.Metric != CountedRate.DivergedRuns.Metric);
    }

    /// <summary>A sum over conditions is reported once, and a period after the recovery only if the runs reach
    /// it.</summary>
    private static bool IsReported(ScenarioResult result, MetricLead lead)
    {
        if (MetricFormatter.IsWeightedOverConditions(result, lead.Metric))
            return lead.Condition == result.Conditions[0];
        return PeriodMetrics.Find(lead.Metric)?.Period is not Period.After
            || SamplePeriods.Of(result, lead.Set, lead.Condition) is not { LacksPeriodAfterRecovery: true };
    }

    private static IEnumerable<MetricLead> DivergedRunLeads(ScenarioResult result, Decision decision)
    {
        if (!RankingLeaders.OpensWithDivergedRuns(result)) return [];

        // If no set is eligible, all compete.
        bool hasEligible = decision.Ranking.Any(set => set.IsEligible);
        ILookup<bool, string> setsByEligibility =
            decision.Ranking.ToLookup(set => set.IsEligible || !hasEligible, placedSet => placedSet.Set);
        return result.Conditions.Select(FindLead).OfType<MetricLead>();

        MetricLead? FindLead(string condition)
        {
            string[] safestFirst = [.. setsByEligibility[true].OrderBy(set => MaxDivergedRuns(set, condition))];
            return MetricLead.Of([.. safestFirst], [.. setsByEligibility[false]], result.Sets[0],
                (set, other) => result.DivergedRuns.Between(set, other, condition));
        }

        int MaxDivergedRuns(string set, string condition) =>
            PrintedRates.ArmOf(result, set, condition)?.RunsWithDivergence is { } runs ? runs.Events + runs.Censored
                : int.MaxValue;
    }
}
