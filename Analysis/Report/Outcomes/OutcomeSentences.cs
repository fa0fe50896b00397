using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>Says what happened, in which runs, and why. Sets that fared alike share a sentence.</summary>
/// <param name="names">Names the sets of one Answer.</param>
/// <param name="denies">Whether the places follow a negation.</param>
internal sealed class OutcomeSentences(ScenarioResult result, ReadoutNames names, bool denies = false)
{
    private const int Most = Strings.MostNamedSets;

    /// <summary>A sentence for each kind and cause of an outcome, the gravest first.</summary>
    public IEnumerable<Prose> Tell(Diagnostic outcome)
    {
        FindingRule rule = outcome.Rule;
        Occurrence[][] alike =
        [
            .. outcome.Occurrences.GroupBy(one => one.Scope, (_, own) => own.ToArray())
                .OrderByDescending(own => (own.Max(one => one.Size?.Value), own.Sum(one => one.Evidence.Runs)))
                .GroupBy(own => (rule.KindOf(own[0]), Sequel(rule, own)))
                .Select(same => same.SelectMany(own => own).ToArray()),
        ];
        bool isCut = alike.Length > Most;
        foreach (Occurrence[] same in alike.Take(isCut ? Most - 1 : Most))
        {
            Occurrence[] first = Array.FindAll(same, one => one.Scope == same[0].Scope);
            yield return Statement(outcome, same) + Sequel(rule, first) + ".";
        }

        // The table has the causes of the rest.
        if (isCut) yield return Statement(outcome, [.. alike.Skip(Most - 1).SelectMany(same => same)]) + ".";
    }

    /// <summary>The sets and conditions of some samples, after a space; empty if the result has no others.</summary>
    public string In(IEnumerable<ScopedRuns> samples) => In(
        samples.ToDictionary(one => one.Scope, one => new RunCount(one.Runs.Count, one.Runs.Count, null)), false);

    /// <summary>The affected runs, with their sets and conditions, after a space.</summary>
    /// <param name="countsAll">Whether to count the runs of a set also if all of them are affected.</param>
    /// <param name="told">The scopes to name; null for all.</param>
    public string In(Dictionary<FindingScope, RunCount> counts, bool countsAll, IEnumerable<FindingScope>? told = null)
    {
        IGrouping<(string Runs, string Where), FindingScope>[] places = [.. (told ?? counts.Keys)
            .OrderByDescending(scope => counts[scope].Share).GroupBy(scope => PlaceOf(scope, counts, countsAll))];
        if (places is [var worst, ..] && places.Length > Most)
            return $"{With(places.SelectMany(same => same))}; at worst{worst.Key.Runs}{With(worst)}{worst.Key.Where}";
        return string.Join(denies ? ", or" : "; and", places.GroupBy(same => same.Key.Where).Select(Under));

        // After several counts, their condition would seem to be only the last one's.
        string Under(IGrouping<string, IGrouping<(string Runs, string Where), FindingScope>> condition)
        {
            string runs = string.Join(", and", condition.Select(same => same.Key.Runs + With(same)));
            return condition.Count() > 1 ? condition.Key + runs : runs + condition.Key;
        }
    }

    /// <summary>Names the sets of some scopes, and their condition if they share one.</summary>
    public string Whose(IEnumerable<FindingScope> scopes) => With(scopes)
        + (scopes.Select(one => FindingText.Where(result, one)).Distinct().ToArray() is [var only] ? only : "");

    /// <summary>A scope's count of runs, and the conditions under which its set has that count.</summary>
    public (string Runs, string Where) PlaceOf(
        FindingScope scope, Dictionary<FindingScope, RunCount> counts, bool countsAll = true)
    {
        RunCount count = counts[scope];
        ScopedRuns[] all = result.RareCause is null ? [.. result.SamplesOf(scope.Set!)] : [];
        string[] alike = [.. all.Where(sample => counts.GetValueOrDefault(sample.Scope)?.Runs == count.Runs)
            .Select(sample => FindingText.Where(result, sample.Scope))];
        string where = alike.Length switch
        {
            <= 1 => FindingText.Where(result, scope),
            _ when alike.Length == all.Length => denies ? " under any condition" : " under every condition",
            2 => string.Join(" and", alike),
            _ => Invariant($" under each of {alike.Length} conditions"),
        };
        if (ProblemLabels.IsOfOneRun(result)) return ("", where);
        // A screened stratum is named by what its runs were predicted to lose.
        if (!countsAll && count.Runs == count.OfRuns)
            return (result.RareCause is { Screening.Strata.Count: > 1 } ? " in the runs" : "", where);
        string bound = count.IsLowerBound ? "at least " : "";
        return (Invariant($" in {bound}{count.Runs} of {Count(count.OfRuns, "run")}"), where);
    }

    /// <summary>What follows the runs: the nodes concerned, the cause, and how it ended.</summary>
    private static Prose Sequel(FindingRule rule, Occurrence[] own)
    {
        bool hasDetail = own is [{ Detail: not null, Label: null, IsTrendOnly: false }]
            && rule.Clause?.Invoke(own) is null && rule.Severity is not FindingSeverity.Error;
        return (hasDetail ? Prose.Say($" ({own[0].Detail})") : "")
            + (rule.Reason?.Invoke(own) ?? AffectedRuns.Because(rule, own)) + rule.Ending?.Invoke(own);
    }

    /// <summary>The clause with its runs. Sets in which the outcome is much smaller follow with their own size.
    /// </summary>
    private Prose Statement(Diagnostic outcome, Occurrence[] some)
    {
        OutcomeSize? size = outcome.Rule.Size;
        List<List<Occurrence>> bySize = size is null ? [[.. some]] : Outcomes.BySize(some);
        if (bySize.Count > Most)
            bySize = [.. bySize[..(Most - 1)], [.. bySize[(Most - 1)..].SelectMany(same => same)]];
        Prose what = ProblemLabels.Describe(result, outcome, [.. bySize[0].Select(one => one with { Detail = null })]);
        if (outcome.IsLate) what = LateFindings.Label(what.Text);
        if (ProblemLabels.IsOfOneRun(result)) what += ProblemLabels.Onset(outcome.Rule, some);
        IEnumerable<Prose> smaller = bySize.Skip(1)
            .Select(same => Prose.Say($", and {size!.Word}{OtherOutcomes.LargestOf(same)}{Runs(same)}"));
        return what + Runs(bySize[0]) + Prose.Concat(smaller);

        string Runs(List<Occurrence> same) => In(ProblemRows.Counts(result, same), countsAll: size is null);
    }

    private string With(IEnumerable<FindingScope> scopes)
    {
        string[] sets = [.. scopes.Select(scope => scope.Set).OfType<string>().Distinct()];
        return result.Sets.Count == 1 || sets is [] ? "" : names.With(sets, denies);
    }
}
