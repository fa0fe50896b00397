using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Explains why a slower network can have a lower latency: in the Answer if a set has one, and otherwise under
/// Results.</summary>
internal static class SlownessText
{
    public static Claims? Of(ScenarioResult result)
    {
        if (!ShownMetrics.AreLoweredBySlowness(result)) return null;
        Claims claims = new(result.Curve is null ? Topic.Study : Topic.Sweep) { MayLead = false };
        return AnswerForm.TellsSlowness(result) ? claims with { Details = [NetworkText.SlowerIsNoGain] }
            : claims with { Explanations = [NetworkText.SlowerIsNoGain] };
    }
}
