using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The table that accompanies the conclusion of a comparison of parameter sets.</summary>
public static partial class AnswerTable
{
    /// <summary>
    /// The metrics in the table for two sets: primary metrics, others that the scenario names, then headline metrics.
    /// </summary>
    public static IReadOnlyList<JudgedMetric> Shown(JudgedStudy judged, IReadOnlySet<string> named) =>
        [.. SetEvaluation.InOrder(judged, named).Take(ResultTables.MostRows)];
}
