using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Reports how many nodes had late operators, in an upgrade study that measures whether finalization
/// stalls.</summary>
internal static class LivenessText
{
    public static bool IsMeasured(ScenarioResult result) => LivenessRow.List(result).Any();

    /// <summary>How many nodes were late; null unless the runs have these metrics.</summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (!IsMeasured(result)) return null;
        Measurement[] runs = [.. LivenessRow.List(result).SelectMany(row => row.Runs)];
        Measurement[] runsWithLateNodes = Array.FindAll(runs, run => run[WindowMetrics.LateNodes.Name] > 0);
        if (runsWithLateNodes is []) return new AnswerContent { Notes = ["No operator was late."] };
        RichText sentence = $"Late nodes per run: {Range(WindowMetrics.LateNodes, Notation.Count)}, with "
            + RichText.Say($"{Range(WindowMetrics.LateWeight, Notation.Tenths)} of the consensus weight.");
        return new AnswerContent { Assumptions = [("operators", sentence)] };

        RichText Range(MetricDefinition metric, Notation notation) =>
            notation.Range(runsWithLateNodes.Min(run => run[metric.Name] ?? 0),
                runsWithLateNodes.Max(run => run[metric.Name] ?? 0));
    }
}
