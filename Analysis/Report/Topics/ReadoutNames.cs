using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Names the sets and metrics of one Answer, and remembers which sets it has named.</summary>
/// <param name="isMarked">False if an earlier line has said which sets flow-go lacks.</param>
internal sealed class ReadoutNames(ScenarioResult result, bool isMarked = true)
{
    private readonly HashSet<string> named = [];

    /// <summary>A set. The first mention says if flow-go lacks it.</summary>
    public string Set(string set) =>
        SweepLabels.InFull(result, set)
        + (isMarked && named.Add(set) && !result.IsInFlowGo(set) ? ArmLabels.NotInFlowGo : "");

    public string Sets(IEnumerable<string> sets) => OverrideText.Named(result.Sets.Intersect(sets), Set);

    public string Metric(string metric)
    {
        MetricFormatter names = new(result.Labelled(ExposureFigures.Shown(result, metric)), []);
        return (metric == ScheduleDrift.Drift.Name ? "" : names.Absolute) + names.Called;
    }
}
