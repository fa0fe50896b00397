using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words why one set recovers sooner, if the runs show it.</summary>
internal static class ReasonText
{
    public static AnswerContent Describe(ScenarioResult result) => new() { Reasons = [WhyOneRecoversSooner(result)] };

    /// <summary>A median overshoot as the Answer and its picture give it.</summary>
    public static RichText Overshoot(SetRecovery set) =>
        new MetricFormatter(Recovery.Overshoot.Name, [set.Overshoot.Value]).Text(set.Overshoot);

    private static RichText? WhyOneRecoversSooner(ScenarioResult result)
    {
        if (OvershootReason.Find(result) is not { } reason) return null;
        DisplayNames names = new(result, marksNotInFlowGo: false);
        (string sooner, string later) = (names.Set(reason.First.Set), names.Set(reason.Later.Set));
        string where = MetricFormatter.Under(reason.Condition, result);
        return $"Why {sooner} recovers sooner than {later}{where}: after catching up, it overshoots the schedule by "
            + RichText.Say($"{Overshoot(reason.First)}, vs {Overshoot(reason.Later)}.");
    }
}
