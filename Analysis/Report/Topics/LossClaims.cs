using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Puts refused and lost transactions in the Answer, if they bear on it.</summary>
internal static class LossClaims
{
    public static Claims? For(ScenarioResult result)
    {
        string[] sets = [.. result.Sets.Where(set => BearsOnAnswer(result, set))];
        if (sets is []) return null;
        Claims claims = new(Topic.Losses) { MayLead = false };
        if (result.Sets.Count == 1)
            return claims with { Qualifiers = [$"{MetricFormatter.Capitalized(Loss(result, sets))}."] };
        bool hasLoadSteps = result.Samples.Any(sample => sample.Runs[0].Health?.Load is not null);
        string relief = hasLoadSteps ? " They add nothing to the lag or the recovery time." : "";
        return claims with
        {
            Qualifiers = [BySet(result, sets) + relief],
            Values = IsInProblems(result, sets) ? [] : [$"Losses with {Named(result, sets)}: {Loss(result, sets)}."],
        };
    }

    /// <summary>The largest loss with the sets that have it, and then that of the others. A long list is not split.
    /// </summary>
    private static string BySet(ScenarioResult result, string[] sets)
    {
        string[] worst = sets.Length > OverrideText.MostNamed ? sets
            : [.. sets.GroupBy(MostFailed).MaxBy(same => same.Key)!];
        string[] others = [.. sets.Except(worst)];
        string largest = $"With {Named(result, worst)}, {Loss(result, worst)}";
        if (others is []) return $"{largest}.";
        string verb = VerbOf(others) == VerbOf(worst) ? "" : $" were {VerbOf(others)}";
        return FormattableString.Invariant(
            $"{largest}; with {Named(result, others)}, up to {others.Max(MostFailed):N0}{verb}.");

        long MostFailed(string set) => FatesOf(set).Max(fates => fates.Failed);

        string VerbOf(string[] some) => LossText.Verb(
            some.SelectMany(FatesOf).Sum(fates => fates.Refused), some.SelectMany(FatesOf).Sum(fates => fates.Lost));

        IEnumerable<TransactionFates> FatesOf(string set) => result.SamplesOf(set).SelectMany(sample => sample.Runs)
            .Where(LossText.HasLoss).Select(run => run.Health!.Fates!);
    }

    private static bool Leads(ScenarioResult result, string set) => result.Decision switch
    {
        null => false,
        { Outcome: DecisionOutcome.Inconclusive } open => open.Leader == set || open.Standing.Candidate == set,
        var decision => ReadoutLeads.Leaders(result, decision).Contains(set),
    };

    private static bool BearsOnAnswer(ScenarioResult result, string set)
    {
        if (!Losing(result, [set]).Any()) return false;
        if (Leads(result, set) && result.MayLoseMore(set)) return true;
        // A study of one kind of loss must not hide the other.
        if (result.PrimaryMetrics.Select(MetricCatalogue.Named).Any(LossMetrics.CountsFailures)) return true;
        return result.Sets.Count == 1 || result.LosesMore(set) || result.Estimates.Any(one =>
            one.Estimate?.Never is not null && one.Set == set && IsQuoted(result, one.Metric));
    }

    private static bool IsQuoted(ScenarioResult result, string metric) => result.PrimaryMetrics.Contains(metric)
        || result.Decides.Contains(PeriodMetrics.Plain(metric));

    /// <summary>Problems has only the largest count of all sets.</summary>
    private static bool IsInProblems(ScenarioResult result, string[] sets) =>
        Clause(Losing(result, sets)) == Clause(result.Samples);

    private static IEnumerable<ScopedRuns> Losing(ScenarioResult result, IEnumerable<string> sets) =>
        sets.SelectMany(result.SamplesOf).Where(sample => sample.Runs.Any(LossText.HasLoss));

    private static string Clause(IEnumerable<ScopedRuns> samples) =>
        LossText.Clause(samples.SelectMany(sample => sample.Runs));

    private static string Loss(ScenarioResult result, string[] sets)
    {
        ScopedRuns[] samples = [.. Losing(result, sets)];
        string[] places = [.. samples.Select(sample => FindingText.Where(result, sample.Scope)).Distinct()];
        string where = places is [var only] ? only : " under the worst condition";
        if (samples is [{ Runs: var runs }] && runs.Count(LossText.HasLoss) is var some && some < runs.Count)
            where = FormattableString.Invariant($" in {some} of {runs.Count} runs{where}");
        return where is "" ? Clause(samples) : $"{where.TrimStart()}, {Clause(samples)}";
    }

    /// <summary>A long list is cut, and could then hide the winner. So this names a single set without losses instead.
    /// </summary>
    private static string Named(ScenarioResult result, string[] sets) => result.Sets.Except(sets).ToArray() switch
    {
        [] => "every set",
        [var other] when sets.Length > OverrideText.MostNamed && !Losing(result, [other]).Any() =>
            $"every set but {other}",
        _ => OverrideText.Named(sets.OrderBy(set => set != result.Decision?.Leader)),
    };
}
