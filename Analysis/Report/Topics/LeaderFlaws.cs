using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Why a leading set is not called best, as the words that follow "but".</summary>
internal static class LeaderFlaws
{
    /// <summary>Null if the set has no problem that a rival avoids, and completed its plan.</summary>
    public static string? Find(ScenarioResult result, ReadoutNames names, string set)
    {
        if (result.LosesMore(set)) return "loses more transactions than another set";
        if (result.AvoidableSymptomsOf(set).FirstOrDefault() is { } symptom)
        {
            string rival = names.Set(result.SetsThatAvoid(symptom).First());
            return $"has a problem that {rival} avoids: {SymptomLabel.NounOf(symptom.Symptom)}"
                + MetricFormatter.Under(symptom.Scope.Condition ?? result.Conditions[0], result);
        }

        if (result.NeedsMoreUplink(set)) return "has a problem that another set avoids: an exceeded uplink";
        bool skipsActions =
            result.Divergence?.Arms.Any(arm => arm.Set == set && arm.RunsWithSkippedAction.Count > 0) is true;
        return skipsActions ? "did not complete its plan in every run" : null;
    }

    /// <summary>Why a set's value of a primary metric is only a bound.</summary>
    public static string Censoring(ScenarioResult result, string set) =>
        result.PrimaryMetrics.Any(metric => result.Find(metric, set)?.Estimate?.Never is not null)
            ? "loses too many transactions for a full comparison"
            : "its runs ended too early for a full comparison";
}
