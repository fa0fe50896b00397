using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Words the Answer's explanation of why nodes diverged, or why one set recovers sooner, if the runs show
/// it.</summary>
internal static class ReasonText
{
    public static AnswerContent Describe(ScenarioResult result)
    {
        bool reportsDivergence =
            result.AsksVerdict ? RankingLeaders.IsAboutDivergence(result) : result.Divergence is not null;
        RichText? reason = (reportsDivergence ? WhyNodesDiverged(result) : null) ?? WhyOneRecoversSooner(result);
        return new() { Reasons = [reason] };
    }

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

    private static RichText? WhyNodesDiverged(ScenarioResult result)
    {
        DivergenceResult rates = result.Divergence!;
        CommonestCause[][] setsByCause = [.. CommonestCause.FindBySet(rates).GroupBy(entry => (entry.Cause, entry.Role))
            .Select(same => same.ToArray())];
        if (setsByCause is []) return null;
        int divergedSets =
            rates.Arms.Where(arm => arm.RunsWithDivergence.Events > 0).DistinctBy(arm => arm.Set).Count();

        // An answer that counts halts does not say in which sets nodes diverged.
        bool areSetsKnown = RankingLeaders.OpensWithDivergedRuns(result) || divergedSets == result.Sets.Count;
        if (setsByCause is [var all] && all.Length == divergedSets && areSetsKnown)
            return $"Why nodes diverged: {Clause(all)}.";

        DisplayNames names = new(result, marksNotInFlowGo: false);
        IEnumerable<string> clauses = setsByCause.Select(same => $"with {names.Sets(same.Select(cause => cause.Set))}, "
            + Clause(same));
        return $"Why nodes diverged: {string.Join("; ", clauses)}.";
    }

    /// <summary>The cause that some sets share, with its count if they also have other divergences.</summary>
    private static string Clause(CommonestCause[] sets)
    {
        (int cases, int total) = (sets.Sum(cause => cause.Count), sets.Sum(cause => cause.Total));
        string share = cases == total ? "" : Invariant($" ({cases} of {total} divergences)");
        bool areRestores = sets.All(cause => cause.FollowsRestores);
        return (areRestores ? "after a restore from a backup, " : "") + Wording(sets[0].Cause, sets[0].Role) + share;
    }

    private static string Wording(DivergenceReason cause, Role role)
    {
        string handled = role is Role.Verification ? "verified" : "executed";
        return cause switch
        {
            DivergenceReason.NewImageOldRules => $"the new image {handled} blocks that belong to the old rules",
            DivergenceReason.OldImageNewRules => $"the old image {handled} blocks that belong to the new rules",
            DivergenceReason.OutdatedImage => $"an outdated image {handled} blocks whose rules it lacks",
            DivergenceReason.ImagesDisagree => "old and new images gave different results for the same block",
            DivergenceReason.Bug => "a bug in their image changed a result",
            DivergenceReason.CopiedState => "they copied the database of a diverged node",
            _ => throw new ArgumentOutOfRangeException(nameof(cause)),
        };
    }
}
