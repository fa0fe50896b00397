using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Explains why a slower network can have a lower latency: in the Answer if a set has one, and otherwise under
/// Results.</summary>
internal static class SlownessText
{
    public const string Sentence = "A lower finality latency on a slower network is no gain: leaders fill their blocks "
        + "later, and the way from and to the client is not counted.";

    public static Claims? Of(ScenarioResult result)
    {
        if (!ExplainsShownMetric(result)) return null;
        Claims claims = new(result.Curve is null ? Topic.Study : Topic.Sweep) { MayLead = false };
        return IsInAnswer(result) ? claims with { Details = [Sentence] } : claims with { Explanations = [Sentence] };
    }

    /// <summary>An Answer of outcomes gives the clients' waits instead of that latency.</summary>
    public static bool IsInAnswer(ScenarioResult result) =>
        ExplainsShownMetric(result) && !OutcomeAnswer.Applies(result);

    /// <summary>The note under Results; null for none.</summary>
    public static string? Note(ScenarioResult result)
    {
        if (result.Causes is [] || IsInAnswer(result)) return null;
        return ShownMetrics.Asked(result).Any(SlowerNetworks.CanLower) ? Sentence : null;
    }

    private static bool ExplainsShownMetric(ScenarioResult result) =>
        result.LoweredBySlowness is not [] && ShownMetrics.Asked(result).Intersect(result.LoweredBySlowness).Any();
}
