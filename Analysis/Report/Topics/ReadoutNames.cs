using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Names the sets, metrics and conditions of one Answer, and remembers which sets it has named.</summary>
internal sealed class ReadoutNames(ScenarioResult result)
{
    private readonly HashSet<string> named = [];

    /// <summary>A set. The first mention says if flow-go lacks it.</summary>
    public string Set(string set) =>
        SweepLabels.InFull(result, set) + (named.Add(set) && !result.IsInFlowGo(set) ? ArmLabels.NotInFlowGo : "");

    public string Sets(IEnumerable<string> sets) => OverrideText.Named(result.Sets.Intersect(sets), Set);

    public string Metric(string metric)
    {
        Digits names = new(ExposureFigures.Shown(result, metric), []);
        return (metric == ScheduleDrift.Drift.Name ? "" : names.Absolute) + names.Called;
    }

    /// <summary>The conditions of some leads; empty if there is only one, or the metric averages over them.</summary>
    public string Where(IReadOnlyCollection<MetricLead> leads)
    {
        string[] some = [.. leads.Where(lead => !Digits.IsWeighted(result, lead.Metric)).Select(lead => lead.Condition)
            .Distinct()];
        if (some.Length <= 1) return Digits.Under(some.FirstOrDefault(), result);
        if (some.Length == result.Conditions.Count) return " under every condition";
        string others = Joined(some.Where(one => one != result.Conditions[0]).Select(one => $"'{one}'"), "and");
        bool hasFirst = some.Contains(result.Conditions[0]);
        return $"{(hasFirst ? $"{Digits.Under(result.Conditions[0], result)} and" : "")} under {others}";
    }
}
