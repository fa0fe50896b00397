using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Reports how many nodes had late operators, in an upgrade study that measures whether finalization
/// stalls.</summary>
internal static class LivenessText
{
    /// <summary>How many nodes were late; null unless the runs have these metrics.</summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (!LivenessRow.List(result).Any()) return null;
        if (LivenessRow.RangeAmongLate(result, WindowMetrics.LateNodes) is not { } nodes
            || LivenessRow.RangeAmongLate(result, WindowMetrics.LateWeight) is not { } weight)
            return new AnswerContent { Notes = ["No operator was late."] };
        RichText sentence = $"Late nodes per run: {Notation.Count.Range(nodes.Least, nodes.Most)}, with "
            + RichText.Say($"{Notation.Tenths.Range(weight.Least, weight.Most)} of the consensus weight.");
        return new AnswerContent { Details = [sentence] };
    }
}
