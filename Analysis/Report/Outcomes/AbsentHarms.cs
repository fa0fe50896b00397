using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words what did not happen, such as <c>no run halted</c>, but only if every run's record would have shown
/// it. Such a clause is a denial. A fatal harm is a fork, a halt or a divergence.</summary>
internal sealed class AbsentHarms(Outcomes outcomes)
{
    private readonly ScenarioResult result = outcomes.Result;

    /// <summary>The denials that hold for all runs; none if the result has an error.</summary>
    /// <param name="reportsStall">Whether the Answer has a stall, of which a reader would ask whether it ended.</param>
    public IEnumerable<string> ListDenials(bool reportsStall)
    {
        if (outcomes.All.Any(finding => finding.Severity is FindingSeverity.Error) || result.Samples is []) return [];
        string?[] clauses =
        [
            .. DenyStalls(reportsStall), .. outcomes.ListNearMisses().Select(rule => rule.AbsenceClause),
            DenyDivergence(),
            result.Outcomes.All(HasNoLoss) ? "no transaction was lost" : null,
        ];
        return clauses.OfType<string>();
    }

    /// <summary>The denial for a set and condition that has no fact of its own, such as <c>no problem</c>.</summary>
    /// <param name="mostSevere">The worst fact of the other sets.</param>
    /// <param name="sharesHarm">Whether it has the harms that all sets have.</param>
    public string Deny(FindingScope scope, Fact mostSevere, bool sharesHarm)
    {
        if (result.OutcomesOf(scope) is not { AreSymptomsStored: true } sample) return "no problem was recorded";
        if (DenyDivergence(scope, mostSevere) is { } denial) return denial;
        if (!sharesHarm) return HasNoStall(sample) ? "no problem" : "no halt";
        return mostSevere.Finding?.Rule is { AbsenceClause: { } absence } rule && outcomes.IsUnaffected(sample, [rule])
            ? absence
            : "only what all have";
    }

    /// <summary>Denies the fatal harm of other sets for one set and condition, as in <c>no halt</c>. Null if the harm
    /// is not fatal, or this set has it too or may have it.</summary>
    public string? DenyFatal(FindingScope scope, Fact mostSevere)
    {
        SampleOutcomes? sample = result.OutcomesOf(scope);
        if (mostSevere is not { IsFatal: true, Finding.Rule: var rule } || sample is null) return null;
        bool isAffected = outcomes.All.Where(finding => finding.Code == rule.Code)
            .SelectMany(finding => finding.Occurrences).Any(found => result.ScopeInSamples(found.Scope) == scope);
        if (isAffected || !sample.AreSymptomsStored) return null;
        if (rule.Rate == CountedRate.Halts) return sample.HasHalt ? null : "no halt";
        return DenyDivergence(scope, mostSevere) ?? (outcomes.IsUnaffected(sample, [rule]) ? rule.AbsenceClause : null);
    }

    private string? DenyDivergence(FindingScope scope, Fact mostSevere)
    {
        if (mostSevere.Finding?.Rule.Rate != CountedRate.DivergedRuns || result.FindArm(scope) is not { } arm)
            return null;
        return CountedRate.DivergedRuns.MayHideEvents(arm) ? "it is unknown whether nodes diverge" : "no node diverged";
    }

    private string[] DenyStalls(bool reportsStall)
    {
        if (result.Outcomes.All(HasNoStall)) return ["nothing stalled"];
        if (outcomes.All.Any(finding => finding.Rule.Rank is OutcomeRank.Halt)) return [];

        // An open stall lasted until the end of its run.
        StageStalls[] stalls = [.. result.Outcomes.SelectMany(sample => sample.Stalls)];
        if (stalls.Any(stage => stage.IsOpen)) return [];
        if (stalls is [] || !result.Outcomes.All(sample => sample.ShowsStalls)) return ["no run halted"];
        string[] endedClause = !reportsStall || stalls.All(stage => stage.IsPlanned) ? [] : ["every stall ended"];
        bool stopsFinalization = stalls.Any(stage => stage.Stage is StalledStage.Finalization);
        return stopsFinalization ? endedClause : [.. endedClause, "finalization continued"];
    }

    private static bool HasNoStall(SampleOutcomes sample) =>
        sample is { Stalls: [], ShowsStalls: true, HasHalt: false };

    private bool HasNoLoss(SampleOutcomes sample) =>
        sample[OutcomeValue.OverdueTransactions] is not { Value: > 0 } && outcomes.IsUnaffected(sample,
        [.. FindingCatalogue.All.Where(rule =>
            rule is { Code: LossFindings.Code } or { Symptom: SymptomKind.UnsealedTransactions })]);

    /// <summary>Denies divergence for the whole result, as far as it was observed; null if a node diverged or
    /// divergence was not measured.</summary>
    private string? DenyDivergence()
    {
        if (result.Divergence?.Arms is not { } arms || arms.Any(arm => arm.ForkedRuns > 0)) return null;
        if (arms.Any(arm => arm.RunsWithDivergence.Events + arm.NodesOutsideWindow > 0)) return null;
        if (arms.Any(arm => arm.UnobservedNodes > 0))
            return "it is unknown whether nodes diverge, as some had not returned";
        if (arms.Any(arm => arm.HasOlderBackups))
            return "it is unknown whether nodes diverge, as the backups are older than the runs";

        // A repaired halt does not cut the observation short.
        if (outcomes.All.SelectMany(finding => finding.Occurrences)
            .Any(found => found.Halts is { Kind: not HaltKind.Recovered })) return "no node diverged before the halt";
        return outcomes.All.Any(finding => finding.Code is FindingCodes.UnfinishedRollout)
            ? "no node had diverged yet"
            : "no node diverged";
    }
}
