using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the line on what no run had. It names a harm only if every run would have shown it.</summary>
internal sealed class AbsenceLine(Outcomes outcomes)
{
    private readonly ScenarioResult result = outcomes.Result;

    /// <summary>The line; empty if nothing can be denied, or the result has an error.</summary>
    public string Describe()
    {
        if (outcomes.All.Any(finding => finding.Severity is FindingSeverity.Error) || result.Samples is []) return "";
        string[] nearMisses = [.. outcomes.ListNearMisses().Select(rule => rule.Code)];
        string?[] absent =
        [
            nearMisses.Contains(SymptomKind.Fork.Row().Code) ? "a fork" : null,
            nearMisses.Contains(Harm.IncorrectSeal.Code) ? "an incorrect seal" : null,
            DenyStalls(),
            HasNoDivergence() ? "a diverged node" : null,
            HasNoFallback() ? "epoch fallback mode" : null,
            result.Outcomes.All(HasNoLoss) ? "a lost transaction" : null,
        ];
        string[] known = [.. absent.OfType<string>()];
        return known is [] ? "" : $"No run had {Strings.Joined(known, "or")}.";
    }

    /// <summary>A stall that lasted until the end of its run may be a halt.</summary>
    private string? DenyStalls()
    {
        if (result.Outcomes.All(sample => sample is { Stalls: [], ShowsStalls: true, HasHalt: false }))
            return $"a stall of over {Notation.Seconds.Text(Stall.ShortestReported.TotalSeconds)}";
        bool mayHalt = outcomes.All.Any(finding => finding.Rule.Rank is OutcomeRank.Halt)
            || result.Outcomes.Any(sample => sample.HasHalt || sample.Stalls.Any(stage => stage.IsOpen));
        return mayHalt ? null : "a halt";
    }

    /// <summary>Only a run that reaches the next epoch shows that it was prepared in time.</summary>
    private bool HasNoFallback() => !outcomes.All.Any(finding => finding.Rule.Rate == CountedRate.Fallbacks)
        && result.Outcomes.All(sample => sample[OutcomeValue.FallbackEnd] is null
            && sample[OutcomeValue.Switchovers]?.ByRun.All(run => run.Value.Value > 0) is true);

    private bool HasNoLoss(SampleOutcomes sample) =>
        sample.HasTransactions && sample[OutcomeValue.OverdueTransactions] is not { Value: > 0 }
        && outcomes.IsUnaffected(sample, [.. FindingCatalogue.All.Where(rule =>
            rule is { Code: LossFindings.Code } or { Symptom: SymptomKind.UnsealedTransactions })]);

    /// <summary>A halt without a repair, or a rollout that did not finish, cuts the observation short.</summary>
    private bool HasNoDivergence() => result.Divergence?.Arms is { } arms
        && arms.All(arm => arm is { ForkedRuns: 0, RunsWithDivergence.Events: 0, HasOlderBackups: false }
            && !CountedRate.DivergedRuns.MayHideEvents(arm))
        && !outcomes.All.Any(finding => finding.Code is FindingCodes.UnfinishedRollout
            || finding.Occurrences.Any(found => found.Halts is { Kind: not HaltKind.Recovered }));
}
