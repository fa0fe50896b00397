using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>What a study says about the metrics that decide, before any table.</summary>
/// <param name="Sentences">The order of more than two sets, or how one differs from the baseline; none if the scenario
/// names nothing that decides.</param>
/// <param name="Against">The strongest objection to it; null if nothing is claimed.</param>
public sealed record Answer(IReadOnlyList<string> Sentences, string? Against)
{
    /// <summary>The set that it is about; null for none.</summary>
    public string? Set { get; init; }

    /// <summary>The answer of a judged study.</summary>
    public static Answer Of(JudgedStudy judged)
    {
        JudgedMetric[] decisive = [.. judged.Metrics.Take(judged.Decisive)];
        string[] unmeasured = [.. decisive.Where(metric => metric.Baseline.Estimate is null
                && metric.Others.All(other => other.Figure.Estimate is null))
            .Select(metric =>
                $"{metric.Metric.Name}: not measured in this world; name another metric under 'decides'")];
        if (unmeasured.Length > 0) return new Answer(unmeasured, null);
        if (judged.Shortlist is { } shortlist) return Of(shortlist, judged);
        if (judged.Study.Sets.Count == 1) return new Answer([.. decisive.Select(Alone)], null);
        if (judged.Study.Seeds >= judged.FewestSeeds && EverywhereText.Of(judged) is { } everywhere)
        {
            string set = (everywhere.Set ?? judged.Ahead!.Value.Set).Set;
            return new Answer([.. everywhere.Sentences, .. decisive.Skip(1).SelectMany(metric => Told(judged, metric))],
                everywhere.Set is null ? Objection.To(judged, set, isShown: false) : Objection.ToNamed(judged, set))
            {
                Set = set,
            };
        }

        string[] sentences = judged.Study.Seeds < judged.FewestSeeds
            ? [TooFew(judged)]
            : [.. decisive.SelectMany(metric => Told(judged, metric))];
        if (judged.Ahead is not { } ahead) return new Answer(sentences, null);
        sentences[0] += ConditionText.Of(judged, ahead.Set);
        return new Answer(sentences, Objection.To(judged, ahead.Set.Set, ahead.IsShown)) { Set = ahead.Set.Set };
    }

    /// <summary>Limits leave a few sets, and the objection is to the best of those.</summary>
    private static Answer Of(Shortlist shortlist, JudgedStudy all)
    {
        string sentence = ShortlistText.Of(shortlist);
        if ((shortlist.Ahead ?? all.Ahead?.Set) is not { } ahead || all.Study.Sets.Count < 2)
            return new Answer([sentence], null);
        return new Answer([sentence + ConditionText.Of(all, ahead)],
            Objection.To(all, ahead.Set, isShown: shortlist.Ahead is not null))
        {
            Set = ahead.Set,
        };
    }

    /// <summary>Sets in their order need no sentence each, except where other worlds have something to say.</summary>
    private static IEnumerable<string> Told(JudgedStudy judged, JudgedMetric metric)
    {
        string? ranking = RankingText.Of(judged, metric);
        if (ranking is not null) yield return ranking;
        foreach (Judged other in metric.Others)
        {
            string elsewhere = Elsewhere(judged, metric, other);
            if (ranking is null || elsewhere.Length > 0)
                yield return Sentence(metric, other, judged.Study.Sets[0]) + elsewhere;
        }
    }

    /// <summary>The same as lines of text.</summary>
    public IEnumerable<string> Lines => Against is null ? Sentences : [.. Sentences, $"against it: {Against}"];

    /// <summary>One figure in place of another, for instance <c>mean view time 0.801 in place of 1.250 s (-0.449
    /// [-0.450, -0.448], n=10)</c>.</summary>
    internal static string Change(JudgedMetric metric, Judged other)
    {
        MetricDefinition of = metric.Metric;
        // Medians of two sets may go one way, and most pairs of runs the other.
        string pairs = other.Difference?.Value * (other.Figure.Estimate?.Value - metric.Baseline.Estimate?.Value) < 0
            ? "run by run "
            : "";
        return $"{of.Called} {Exchange(of, other.Figure, metric.Baseline)}"
            + (other.Difference is not { } difference ? "" : $" ({(of.CountsCases ? "mean " : pairs)}"
                + of.Reported(difference).ToBareText(of.Decimals, isDifference: true)
                + FormattableString.Invariant(
                    $"{Estimate.MeanText(other.MeanBeside, of.Decimals, isDifference: true)}, n={difference.N})"));
    }

    /// <summary>One figure in place of another, without the metric's name and the difference.</summary>
    internal static string Exchange(MetricDefinition metric, SetFigure figure, SetFigure other) =>
        $"{Value(figure, metric)} in place of {Value(other, metric)}"
            + (metric.Unit is "share" ? "" : $" {metric.Unit}");

    private static string Value(SetFigure figure, MetricDefinition metric) => figure.Estimate is not { } estimate
        ? "unknown"
        : estimate.ToValueText(metric.Decimals) + Estimate.MeanText(figure.MeanBeside, metric.Decimals);

    private static string Alone(JudgedMetric metric) =>
        $"{metric.Metric.Called} [{metric.Metric.Unit}]: {SummaryTable.FigureText(metric.Baseline, metric.Metric)}";

    private static string TooFew(JudgedStudy judged)
    {
        string seeds = judged.Study.Seeds == 1
            ? "1 seed"
            : FormattableString.Invariant($"{judged.Study.Seeds} seeds");
        return $"{seeds} cannot show any difference here: "
            + FormattableString.Invariant($"it takes {judged.FewestSeeds} or more, and ")
            + FormattableString.Invariant($"{SequentialTest.FewestForMean} to show that there is none");
    }

    /// <summary>Whether a verdict stands in the worlds that challenge it.</summary>
    private static string Elsewhere(JudgedStudy judged, JudgedMetric metric, Judged other) => string.Concat(
        judged.Challenged.Where(answer => answer.Question.IsOf(metric.Metric, other.Figure.Set))
        .SelectMany(answer => answer.Others.GroupBy(world => There(answer.Assumed, world), StringComparer.Ordinal))
        .Select(worlds => $"; {worlds.Key} with {string.Join(" and with ", worlds.Select(world => world.Name))}"));

    private static string There(AnswerThere assumed, AnswerThere there)
    {
        string verdict = CompareTable.Name(there);
        return assumed.Contradicts(there) ? $"turns to {verdict}"
            : there.Claim == assumed.Claim ? $"{verdict} too"
            : verdict;
    }

    /// <summary>What a few seeds say: <c>is better in most runs; up to a quarter of them may hold a surprise</c>.
    /// </summary>
    private static string InMost(Claim claim, int pairs) =>
        $"{(claim is Claim.Differs ? "" : "is ")}{CompareTable.Name(claim)} in most runs; {Missed.Text(pairs, "them")}";

    private static string Sentence(JudgedMetric metric, Judged other, string baseline)
    {
        string set = other.Figure.Set;
        return other.Claim switch
        {
            _ when other.IsOfMost => $"{set} against {baseline} {InMost(other.Claim, other.Sample!.N)}: "
                + Change(metric, other),
            Claim.Better or Claim.Worse =>
                $"{set} is {CompareTable.Name(other.Claim)} than {baseline}: {Change(metric, other)}",
            Claim.Differs => $"{set} differs from {baseline}: {Change(metric, other)}",
            Claim.Equivalent => $"{set} and {baseline} are equal within "
                + $"{metric.Criterion.Margin.Text(metric.Metric.Unit)}: {Change(metric, other)}; "
                + Missed.Text(other.Sample!.N),
            Claim.Identical => $"{set} and {baseline} are identical in {metric.Metric.Called}; "
                + Missed.Text(other.Sample!.N),
            Claim.Undecided or Claim.Incomplete or Claim.NotMeasured =>
                $"{set} against {baseline} is {CompareTable.VerdictText(metric, other)}: {Change(metric, other)}",
            _ => throw new InvalidOperationException($"{other.Claim} has no sentence"),
        };
    }
}

/// <summary>A ranking as one sentence, for instance <c>best first: a (2.1 s); then b (2.4 s) and c (2.5 s), which
/// cannot be told apart</c>.</summary>
public static class RankingText
{
    /// <summary>The sentence; null for less than three sets, or if fewer than two have a place.</summary>
    /// <param name="judged">The study.</param>
    /// <param name="metric">A metric that decides.</param>
    public static string? Of(JudgedStudy judged, JudgedMetric metric)
    {
        if (judged.Study.Sets.Count < 3 || Ranking.Of(judged, metric) is not { } ranking
            || ranking.Groups.Sum(group => group.Sets.Count) < 2)
            return null;
        string order = string.Join("; then ", ranking.Groups.Select(group => GroupText(group, metric)));
        string leftOut = string.Concat(ranking.LeftOut.Select(set => $"; {set.Set} {Reason(judged, set)}"));
        string reserve = ranking.Groups.Count > 1 && judged.Study.Seeds < SequentialTest.FewestForMean
            ? $" in most runs ({Missed.Text(judged.Study.Seeds, "them")})"
            : "";
        return $"{metric.Metric.Called}{(ranking.Groups.Count > 1 ? ", best first" : "")}{reserve}: {order}{leftOut}";
    }

    private static string GroupText(RankedGroup group, JudgedMetric metric)
    {
        MetricDefinition of = metric.Metric;
        string sets = Joined([.. group.Sets.Select(set =>
            $"{set.Set} ({set.Estimate!.ToValueText(of.Decimals)} {of.Unit})")]);
        return group.Sets.Count == 1 ? sets : $"{sets}, {Tie(group, metric)}";
    }

    /// <summary>Why the sets of a group have no order.</summary>
    private static string Tie(RankedGroup group, JudgedMetric metric) =>
        group.Shown.Count > 0
            ? $"of which only {Joined([.. group.Shown.Select(pair => $"{pair.Better} is better than {pair.Worse}")])}"
        : group.Claims.All(claim => claim is Claim.Identical) ? "which came out identical"
        : group.Claims.All(claim => claim is Claim.Identical or Claim.Equivalent)
            ? $"equal within {metric.Criterion.Margin.Text(metric.Metric.Unit)}"
        : group.Claims.Contains(Claim.Differs) ? "of which none is shown to be better"
        : "which cannot be told apart";

    private static string Reason(JudgedStudy judged, SetFigure set)
    {
        BrokenRuns broken = judged.Broken[judged.Study.Sets.ToList().IndexOf(set.Set)];
        return broken.All > 0 ? broken.Text(set.Runs)
            : set.Runs < judged.Study.Seeds
                ? FormattableString.Invariant($"has {set.Runs} of {judged.Study.Seeds} runs only")
            : "was not measured";
    }

    private static string Joined(string[] parts) => parts.Length == 1 ? parts[0]
        : $"{string.Join(", ", parts[..^1])} and {parts[^1]}";
}

/// <summary>Which of several sets is shown to be worse than no other, in calm and under every condition, and what all
/// of them come to there.</summary>
internal static class EverywhereText
{
    private const int MostConditions = 3;

    /// <summary>The answer; null for fewer than three sets, without conditions, and if nothing is better or worse.
    /// </summary>
    /// <param name="judged">The sets.</param>
    public static (SetFigure? Set, IReadOnlyList<string> Sentences)? Of(JudgedStudy judged)
    {
        if (judged is not { Decisive: > 0, Shortlist: null, Conditions.Count: > 0, Study.Sets.Count: > 2 }
            || judged.Ahead is null) return null;
        MetricDefinition metric = judged.Metrics[0].Metric;
        var study = RobustnessStudy.Of(metric, [new JudgedThere(JudgedThere.Calm, judged), .. judged.Conditions]);
        SetFigure? set = Unbeaten(judged, study);
        string where = "in calm and under "
            + string.Join(" and ", judged.Conditions.Select(there => there.Condition));
        string first = set is null
            ? $"no set is the one to take everywhere, {where} ({metric.Called})"
            : $"{set.Set}: no other set is shown to be better, {where} ({metric.Called})";
        int others = judged.Conditions.Count - MostConditions;
        string more = others <= 0 ? "" : FormattableString.Invariant($"; {others} more conditions: conditions.md");
        return (set, [first, string.Join("; ", study.Worlds.Take(1 + MostConditions)
            .Select(there => $"{there.Condition}: {Order(there.Judged, metric)}")) + more]);
    }

    /// <summary>Of those that are nowhere shown to be worse, the one that is nowhere far behind so far; of several, the
    /// one that has the least against it.</summary>
    private static SetFigure? Unbeaten(JudgedStudy judged, RobustnessStudy study) =>
        study.Sets.Where(set => set.Lost.Count == 0 && set.There.Count == study.Worlds.Count)
            .OrderBy(set => study.FarthestBehind(set) is var far && far > judged.Metrics[0].Margin ? far : 0)
            .ThenBy(set => Objection.Weight(judged, set.Set))
            .Select(set => set.There[0].Figure).FirstOrDefault();

    /// <summary>For instance <c>a 2.1 s, b 2.2 s, then c 2.4 s</c>: c is shown to be worse than both.</summary>
    private static string Order(JudgedStudy there, MetricDefinition metric)
    {
        Ranking ranking = Ranking.Of(there, there.Metrics.First(one => one.Metric == metric))!;
        return string.Join(", then ", ranking.Groups.Select(group => string.Join(", ", group.Sets.Select(set =>
                $"{set.Set} {set.Estimate!.ToValueText(metric.Decimals)} {metric.Unit}"))))
            + string.Concat(ranking.LeftOut.Select(set =>
                $", {set.Set} {there.Broken[there.Study.Sets.ToList().IndexOf(set.Set)].Text(set.Runs)}"));
    }
}

/// <summary>What an answer comes to under the conditions of its scenario, for instance <c>; under tenth-away
/// longer 2.18 s, today 2.88 s</c>.</summary>
internal static class ConditionText
{
    private const int MostNamed = 3;

    /// <summary>The set that is ahead beside the baseline, or beside another if it is the baseline itself; empty
    /// without conditions.</summary>
    public static string Of(JudgedStudy judged, SetFigure ahead)
    {
        MetricDefinition metric = judged.Metrics[0].Metric;
        string other = judged.Study.Sets.First(set => !string.Equals(set, ahead.Set, StringComparison.Ordinal));
        string more = judged.Conditions.Count <= MostNamed ? ""
            : FormattableString.Invariant($"; {judged.Conditions.Count - MostNamed} more conditions: conditions.md");
        return string.Concat(judged.Conditions.Take(MostNamed).Select(there =>
            $"; under {there.Condition} {ahead.Set} {Figure(there, ahead.Set)}, "
                + $"{other} {Figure(there, other)}")) + more;

        string Figure(JudgedThere there, string set)
        {
            int at = there.Judged.Study.Sets.ToList().IndexOf(set);
            if (at < 0) return "not run";
            BrokenRuns broken = there.Judged.Broken[at];
            JudgedMetric found = there.Judged.Metrics.First(one => one.Metric == metric);
            SetFigure figure = at == 0 ? found.Baseline : found.Others[at - 1].Figure;
            return broken.All > 0 ? broken.Text(figure.Runs)
                : figure.Estimate is not { } estimate ? "unknown"
                : $"{estimate.ToValueText(metric.Decimals)} {metric.Unit}";
        }
    }
}

/// <summary>Which sets keep to the limits of a scenario, and which of those is best, as one sentence.</summary>
public static class ShortlistText
{
    private const int MostNamed = 3;

    /// <summary>For instance <c>950ms is the best of the 3 sets within all limits by wait-to-finality-p50, 3.197 s</c>.
    /// </summary>
    public static string Of(Shortlist shortlist)
    {
        string[] kept = [.. shortlist.Sets.Where(set => set.IsIn).Select(set => set.Set)];
        string[] open = [.. shortlist.Sets.Where(set => set is { IsIn: false, IsOut: false }).Select(set => set.Set)];
        string more = open.Length == 0 ? "" : $"; more seeds would tell whether {Joined(open)} "
            + (open.Length == 1 ? "is within them" : "are within them");
        return kept switch
        {
            [] => $"no set is shown to be within all limits{more}",
            [var only] => $"only {only} is within all limits{Rare(shortlist, only)}{more}",
            _ => Best(shortlist, kept) + Rare(shortlist, shortlist.Ahead?.Set ?? kept[0]) + more,
        };
    }

    /// <summary>In which runs a set that is within the limits breaks one.</summary>
    private static string Rare(Shortlist shortlist, string set) =>
        shortlist.Sets.First(one => string.Equals(one.Set, set, StringComparison.Ordinal)) is { IsIn: true } standing
            ? string.Concat(standing.Rare.Take(1).Select(rare => $"; with {set} {rare.Text}"))
            : "";

    /// <summary>Whether a set is on the list, and if not, why.</summary>
    public static string Reason(SetStanding set, bool isShort)
    {
        if (set.IsIn)
        {
            return set.Rare is not [var rare, ..] ? "within"
                : FormattableString.Invariant($"within in {rare.Of - rare.Runs} of {rare.Of} runs")
                    + (isShort ? "" : $": {rare.Text}");
        }

        Breach[] told = [.. set.Breaches.Where(breach => breach.IsShown || !set.IsOut)];
        string more = isShort && told.Length > 1
            ? FormattableString.Invariant($", and {told.Length - 1} more")
            : "";
        return (set.IsOut ? "out: " : "open: ")
            + string.Join(", ", told.Take(isShort ? 1 : told.Length).Select(Text)) + more;
    }

    private static string Best(Shortlist shortlist, string[] kept)
    {
        MetricDefinition metric = shortlist.Metric;
        if (shortlist.Order is not { Groups.Count: > 0 } order) return $"{Joined(kept)} are within all limits";
        IReadOnlyList<SetFigure> best = order.Front(metric.Criterion);
        string figure = $"{best[0].Estimate!.ToValueText(metric.Decimals)} {metric.Unit}";
        string of = FormattableString.Invariant($"of the {kept.Length} sets within all limits by ")
            + $"{metric.Name}, {figure}";
        if (best.Count == 1)
            return $"{best[0].Set} is the best {of}" + Reserve(shortlist.Kept!.Study.Seeds);
        string rest = best.Count > MostNamed + 1
            ? FormattableString.Invariant($"{best.Count - 1} others")
            : Joined([.. best.Skip(1).Select(set => set.Set)]);
        return $"{best[0].Set} comes first {of}, but is not shown to be better than {rest}";
    }

    private static string Reserve(int seeds) => seeds < SequentialTest.FewestForMean
        ? $", in most runs; {Missed.Text(seeds, "them")}"
        : "";

    private static string Text(Breach breach)
    {
        MetricDefinition metric = breach.Limit.Limit.Metric;
        bool isDifference = breach.Limit.Than is not null;
        string figure = breach.Figure is { } known
            ? $"{known.ToValueText(metric.Decimals, isDifference)} {metric.Unit}"
            : "not measured";
        string where = breach.Condition is CostTable.Calm ? "" : $" in {breach.Condition}";
        return $"{metric.Name} {figure}{where}";
    }

    private static string Joined(string[] parts) => parts.Length == 1 ? parts[0]
        : $"{string.Join(", ", parts[..^1])} and {parts[^1]}";
}
