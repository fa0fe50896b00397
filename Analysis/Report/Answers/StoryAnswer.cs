using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>The Answer above the timeline of a single run: its story's headline, and what that leaves out.</summary>
internal static class StoryAnswer
{
    /// <summary>Puts the headline first, and moves the claims that it retells to the details.</summary>
    public static Statement Of(Statement statement)
    {
        if (statement is not { Context.Story: { } story, Source: { Divergence.Arms: [{ Runs: 1 } arm] } result })
            return statement;
        // A run with a problem opens with that. Studies of liveness judge the next epoch themselves.
        bool isSuccess = !statement.Diagnostics.Any(one => one is { CountsRuns: true, Code: not LossFindings.Code })
            && LivenessRow.Of(result) is [];
        string? achieved = isSuccess ? story.Upgrade?.Sentence() : null;
        Prose?[] sentences = [achieved, story.Headline, .. Remarks(statement, story, arm)];
        return statement with
        {
            Claims =
            [
                .. sentences.OfType<Prose>().Select(sentence =>
                    new AnswerClaim(Topic.Study, ClaimRank.Detail, sentence) { Place = ClaimPlace.Alarm }),
                .. statement.Claims.Select(one =>
                    IsRetold(result, one) ? one with { Place = ClaimPlace.Details } : one),
            ],
            Values = [.. statement.Values, .. Totals(result)],
        };
    }

    private static bool IsRetold(ScenarioResult result, AnswerClaim claim)
    {
        if (claim.Place > ClaimPlace.Answer) return false;
        if (claim.Code is { } code) return code is "divergence" || SymptomKinds.All.Any(row => row.Code == code);
        return claim.Topic is Topic.Divergence or Topic.Reason or Topic.Liveness or Topic.Losses
            || (claim.Topic is Topic.Study && result.Subject.IsOfUpgrade());
    }

    private static IEnumerable<Prose?> Remarks(Statement statement, RunStory story, DivergenceArm arm)
    {
        if (!story.TellsDivergence && statement.Source!.Subject.IsOfUpgrade()) yield return Divergence(statement, arm);
        if (UpgradeFindings.Unharmed(arm) > 0) yield return "Some nodes ran the wrong rules, and could have diverged.";
        if (arm.Halts.Any(halt => halt.UnreadableMessages > 0))
            yield return $"Nodes dropped messages {HaltFindings.FormatChange}.";
        if (arm is { RunsActivated: 1, Halts: [] } && story.Upgrade?.SharedImage is null
            && DivergenceText.OutdatedNodes(arm) is { } stopped)
            yield return $"{MetricFormatter.Capitalized(stopped)}.";
        foreach (string held in HeldRolloutText.Sentences(statement.Source!)) yield return held;
        yield return RollbackText.Warning(arm, isNamed: false);
        if (LivenessRow.Of(statement.Source!) is not [var row]) yield break;
        if (row.Finalization is Finalization.NoStallSeen) yield return "A compressed run can miss a stall.";
        if (row.HasSwitchover) yield return $"The next epoch {(row.Missed > 0 ? "did not start" : "started")}.";
    }

    private static Prose Divergence(Statement statement, DivergenceArm arm)
    {
        if (statement.Diagnostics.FirstOrDefault(one => one is { Code: "divergence", IsInAnswer: true }) is { } found)
            return $"{found.Occurrences[^1].Detail} diverged.";
        if (arm.NodesOutsideWindow > 0) return "No node diverged in the window.";
        if (arm.Unobserved > 0) return DivergenceText.Conclusion(statement.Source!.Divergence!);
        return arm.Halts is [] ? "No node diverged." : "No node diverged before the halt.";
    }

    /// <summary>The values of the Answer that no event of the timeline has.</summary>
    private static IEnumerable<Prose> Totals(ScenarioResult result)
    {
        if (result.Subject is AnswerSubject.Rollout && SingleSetText.MainOf(result) is { Estimate: { } value } main)
        {
            MetricFormatter amounts = new(main.Metric, [value.Value]);
            yield return $"{MetricFormatter.Capitalized(amounts.Called)}: {amounts.Text(value)}"
                + Say($"{PeriodText.OverWholeRun(result, main.Metric, main.Condition)}.");
        }

        foreach (string load in result.Samples.SelectMany(one => one.Runs).SelectMany(LoadChapters.Outcome))
            yield return load;
    }
}
