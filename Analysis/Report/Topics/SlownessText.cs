using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Explains why a slower network can have a lower latency: in the Answer if a set has one, and otherwise under
/// Results.</summary>
internal static class SlownessText
{
    public const string Sentence = "A lower finality latency on a slower network is no gain: leaders fill their blocks "
        + "later, and the way from and to the client is not counted.";

    public static Claims? Of(ScenarioResult result) => !IsInAnswer(result) ? null
        : new(result.Curve is null ? Topic.Study : Topic.Sweep) { MayLead = false, Details = [Sentence] };

    public static bool IsInAnswer(ScenarioResult result) =>
        result.LoweredBySlowness is not [] && ShownMetrics.Asked(result).Intersect(result.LoweredBySlowness).Any();

    /// <summary>The note under Results; null for none.</summary>
    public static string? Note(ScenarioResult result)
    {
        if (result.Causes is [] || IsInAnswer(result)) return null;
        return ShownMetrics.Asked(result).Any(SlowerNetworks.CanLower) ? Sentence : null;
    }
}
