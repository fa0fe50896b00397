using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Decides whether an answer is a story, or a list of outcomes.</summary>
internal static class AnswerForm
{
    /// <summary>Whether this is the Answer of a result. Other studies ask their question by their keys.</summary>
    public static bool IsOfOutcomes(ScenarioResult result)
    {
        if (result is not { Kind: <= StudyKind.Divergence, Estimates.Count: > 0, Scoreboard.Count: 0 }) return false;
        if (result is not { HaltRisk: null, RuleRollouts: null } || !LatencySubject.DescribesSets(result)) return false;
        if (result.Subject is AnswerSubject.Liveness || IsStory(result)) return true;

        // A sweep of words or of several factors has no single curve of outcomes.
        bool isSweep = CurveLine.NumericFactor(result) is null && (result is not { Curve: null, Committees: null }
            || (result.Arms is not [] && SweepTrend.HasLines(result)));
        return !result.NamesMetric && result.Subject is not AnswerSubject.Impact && !isSweep && !LoadText.Leads(result);
    }

    /// <summary>Whether the result is one run of an upgrade, and asks only what happens in it.</summary>
    public static bool IsStory(ScenarioResult result) =>
        (result.Subject.IsOfUpgrade() || result.Subject is AnswerSubject.Rollout)
        && result is { Runs: 1, HaltRisk: null, RuleRollouts: null, Scoreboard.Count: 0, Limits.Count: 0 }
        && result.Subject is not AnswerSubject.Impact;

    /// <summary>An Answer of outcomes gives the clients' waits instead of that latency.</summary>
    public static bool TellsSlowness(ScenarioResult result) =>
        ShownMetrics.AreLoweredBySlowness(result) && !IsOfOutcomes(result);
}
