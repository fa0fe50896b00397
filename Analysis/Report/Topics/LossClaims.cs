using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Puts refused and lost transactions in the Answer on a metric, if they bear on it.</summary>
internal static class LossClaims
{
    public static Claims? For(ScenarioResult result, Diagnostic[] findings)
    {
        HashSet<string?> sets = [.. result.Sets.Where(set => BearsOnAnswer(result, set))];
        if (sets.Count == 0 || AnswerForm.IsOfOutcomes(result)) return null;
        Diagnostic losses = findings.First(one => one.Code is LossFindings.Code);
        IEnumerable<Prose> sentences = new OutcomeSentences(result, new ReadoutNames(result, isMarked: false))
            .Tell(losses with { Occurrences = [.. losses.Occurrences.Where(one => sets.Contains(one.Scope.Set))] });
        bool relieves = result.Sets.Count > 1 && result.Samples.Any(sample => sample.Runs[0].Health?.Load is not null);
        return new Claims(Topic.Losses)
        {
            MayLead = false,
            Qualifiers = [.. sentences, relieves ? "They add nothing to the lag or the recovery time." : null],
        };
    }

    private static bool Leads(ScenarioResult result, string set) => result.Decision switch
    {
        null => false,
        { Outcome: DecisionOutcome.Inconclusive } open => open.Leader == set || open.Standing.Candidate == set,
        var decision => ReadoutLeads.Leaders(result, decision).Contains(set),
    };

    private static bool BearsOnAnswer(ScenarioResult result, string set)
    {
        if (!result.SamplesOf(set).SelectMany(sample => sample.Runs).Any(LossText.HasLoss)) return false;
        if (Leads(result, set) && result.MayLoseMore(set)) return true;
        // A study of one kind of loss must not hide the other.
        if (result.PrimaryMetrics.Select(MetricCatalogue.Named).Any(LossMetrics.CountsFailures)) return true;
        return result.Sets.Count == 1 || result.LosesMore(set) || result.Estimates.Any(one =>
            one.Estimate?.Never is not null && one.Set == set && IsQuoted(result, one.Metric));
    }

    private static bool IsQuoted(ScenarioResult result, string metric) => result.PrimaryMetrics.Contains(metric)
        || result.Decides.Contains(PeriodMetrics.Plain(metric));
}
