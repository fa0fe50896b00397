using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Says what did not happen, as far as all runs would have shown it.</summary>
internal sealed class AbsentHarms(Outcomes outcomes)
{
    private readonly ScenarioResult result = outcomes.Result;

    /// <summary>The clauses on what no run had.</summary>
    public IEnumerable<string> List()
    {
        if (outcomes.All.Any(finding => finding.Severity is FindingSeverity.Error) || result.Samples is []) return [];
        string?[] clauses =
        [
            .. DenyStalls(), .. outcomes.Escalations().Select(rule => rule.Absence), DenyDivergence(),
            result.Samples.All(sample => HasNoLoss(sample) && !sample.Runs.Any(HasOverdue))
                ? "no transaction was lost"
                : null,
        ];
        return clauses.OfType<string>();
    }

    /// <summary>What to say of a set and condition that has no fact of its own.</summary>
    /// <param name="gravest">What other sets had.</param>
    /// <param name="sharesHarm">Whether it has the harms that all sets have.</param>
    public string Deny(FindingScope scope, Fact gravest, bool sharesHarm)
    {
        ScopedRuns? sample = result.Samples.FirstOrDefault(other => other.Scope == scope);
        if (sample is null || !sample.Runs.All(Symptoms.AreStored)) return "no problem was recorded";
        if (gravest.Finding?.Rule.Tally == Tally.DivergedRuns && Outcomes.FindArm(result, scope) is { } arm)
            return Tally.DivergedRuns.MayHideEvents(arm) ? "it is unknown whether nodes diverge" : "no node diverged";
        if (!sharesHarm) return HasNoStall(sample) ? "no problem" : "no halt";
        return gravest.Finding?.Rule is { Absence: { } absence } rule && outcomes.IsSpared(sample, [rule])
            ? absence
            : "only what all have";
    }

    private string[] DenyStalls()
    {
        if (result.Samples.All(HasNoStall)) return ["nothing stalled"];
        if (outcomes.All.Any(finding => finding.Rule.Rank is OutcomeRank.Halt)) return [];
        StageStalls[] all = [.. result.Samples.SelectMany(StageStalls.Find)];
        if (all.Any(stage => stage.Each.Any(stall => stall.IsOpen))) return [];
        if (all is [] || !result.Samples.All(sample => sample.Runs.All(StageStalls.CanShow))) return ["no run halted"];
        string[] ended = all.All(stage => stage.IsPlanned) ? [] : ["every stall ended"];
        bool stopsFinalization = all.Any(stage => stage.Stage is StalledStage.Finalization);
        return stopsFinalization ? ended : [.. ended, "finalization continued"];
    }

    private static bool HasOverdue(Measurement run) => run.Health?.LongestWaits?.Overdue > 0;

    private static bool HasNoStall(ScopedRuns sample) => !StageStalls.Find(sample).Any()
        && sample.Runs.All(run => StageStalls.CanShow(run) && !RunStalls.HasHalt(run));

    private bool HasNoLoss(ScopedRuns sample) => outcomes.IsSpared(sample,
        [.. FindingCatalogue.All.Where(rule =>
            rule is { Code: LossFindings.Code } or { Symptom: SymptomKind.UnsealedTransactions })]);

    private string? DenyDivergence()
    {
        if (result.Divergence?.Arms is not { } arms || arms.Any(arm => arm.ForkedRuns > 0)) return null;
        if (arms.Any(arm => arm.RunsWithDivergence.Events + arm.NodesOutsideWindow > 0)) return null;
        if (arms.Any(arm => arm.Unobserved > 0)) return "it is unknown whether nodes diverge, as some had not returned";
        if (arms.Any(arm => arm.HasOlderBackups))
            return "it is unknown whether nodes diverge, as the backups are older than the runs";
        if (arms.Any(arm => arm.Halts.Count > 0)) return "no node diverged before the halt";
        return result.Samples.Any(sample => sample.Runs.Any(Milestones.EndsInRollout))
            ? "no node had diverged yet"
            : "no node diverged";
    }
}
