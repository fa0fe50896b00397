using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>
/// The short tables that accompany the report's conclusion: a row per metric for up to two sets, otherwise a row per
/// set.
/// </summary>
internal static class ResultTables
{
    /// <summary>The row limit of short output; primary metrics are never cut.</summary>
    public const int MostRows = 9;

    /// <summary>The row limit when divergence rates are also shown.</summary>
    private const int FewRows = 4;

    /// <summary>The heading of an effect, which every table gives as the paired difference alone.</summary>
    public const string Change = "paired change";

    /// <summary>Explains why a stage's 'time to' and 'latency' metrics differ.</summary>
    public const string TwoClocks = "A 'time to' a stage runs from a transaction's submission. A 'latency' is shorter: "
        + "it starts once the transaction's collection is ready for inclusion in a block.";

    public static bool IsAboutTransactions(ScenarioResult result) => result.RankingMetrics.Any(ClientLatencies.Has);

    public static IReadOnlyList<SummaryTable> Of(ScenarioResult result)
    {
        if (result.Sets.Count <= 2) return [ByMetric(result)];
        if (result.RankingMetrics.Count > 0)
            return [.. result.RankingMetrics.Select(metric => BySet(result, metric))];
        string first = result.Estimates[0].Metric;
        SummaryTable others = Ranges(result, first);
        return [BySet(result, first), .. others.Rows.Count > 0 ? [others] : (SummaryTable[])[]];
    }

    /// <summary>The other metrics in which some set is furthest from the baseline, with their extreme sets.</summary>
    private static SummaryTable Ranges(ScenarioResult result, string except)
    {
        MetricEstimate[][] metrics = [.. result.Estimates
            .Where(one => one.Estimate is not null && one.Metric != except && !RunPeriods.Has(one.Metric)
                && one.Condition == result.Conditions[0])
            .GroupBy(one => one.Metric, one => AsCompared(one)!).Select(sets => sets.ToArray())
            .Where(sets => Size(sets) > 1).OrderByDescending(Size).Take(MostRows)];
        return new SummaryTable(
            $"Largest differences in other metrics{Digits.Under(result.Conditions[0], result)}: medians",
            ["", result.Sets[0], "lowest", "set", "highest", "set"], [.. metrics.Select(Row)], []);

        static double Size(MetricEstimate[] sets) => sets.Max(one => one.VersusBaseline?.Size ?? 0);

        Prose[] Row(MetricEstimate[] sets)
        {
            Digits amounts = new(sets[0].Metric, sets.Select(one => one.Estimate?.Value));
            MetricEstimate low = sets.MinBy(one => one.Estimate!.Value)!;
            MetricEstimate high = sets.MaxBy(one => one.Estimate!.Value)!;
            return [amounts.ComparedLabel, Value(sets[0]), Value(low), low.Set, Value(high), high.Set];

            Prose Value(MetricEstimate one) => Cell(result, amounts, one, hasInterval: false);
        }
    }

    private static SummaryTable ByMetric(ScenarioResult result)
    {
        MetricEstimate[] all = [.. result.Estimates.Where(one => one.Set == result.Sets[^1]
            && (IsPrimary(one) || one.Condition == result.Conditions[0]))
            .OrderByDescending(IsPrimary)];
        MetricEstimate[] shown = [.. all.Take(
            Math.Max(result.Divergence is null ? MostRows : FewRows, all.Count(IsPrimary) + 3))];
        bool hasConditions = result.Conditions.Count > 1;
        bool isSingle = result.Sets.Count == 1;
        string[] header = isSingle
            ? ["", $"value{Interval(result)}", .. hasConditions ? [$"vs base case{Interval(result)}"] : (string[])[]]
            : ["", .. result.Sets, Change + Interval(result), result.Sets[1] + " is"];
        MetricEstimate[] printed = [.. result.Estimates.Where(one =>
            shown.Any(row => row.Metric == one.Metric && row.Condition == one.Condition))];
        return new SummaryTable(Title("Medians", result, printed), header, [.. shown.Select(Row)],
        [
            .. InconclusiveText.Note(shown.Select(one => one.VersusBaseline),
                one => ContrastText.Called(one) + Digits.Under(one, result)),
            .. Notes(result, printed),
        ])
        {
            Tones = [.. shown.Select(one => ContrastText.ToneOf(one.VersusBaseline?.Verdict ?? Claim.Undecided))],
        };

        // Without a primary metric, use finality latency to show what the conditions change.
        bool IsPrimary(MetricEstimate one) => result is { RankingMetrics.Count: 0, Conditions.Count: > 1 }
            ? one.Metric == ArrivalObserver.FinalP50.Name
            : result.RankingMetrics.Contains(one.Metric);

        Prose[] Row(MetricEstimate one)
        {
            MetricEstimate? baseline = result.Find(one.Metric, result.Sets[0], one.Condition);
            if (!isSingle) (one, baseline) = (AsCompared(one)!, AsCompared(baseline));
            Digits amounts = new(one.Metric, [one.Estimate?.Value, baseline?.Estimate?.Value],
                one.VersusBaseline?.Difference?.Value);
            string name = (isSingle ? amounts.Label : amounts.ComparedLabel)
                + PeriodText.OverWholeRun(result, one.Metric, one.Condition);
            string label = !hasConditions ? name
                : IsPrimary(one) ? name + PlainTable.GroupMark + Digits.Heading(one.Condition)
                : Digits.Heading(one.Condition) + PlainTable.GroupMark + name;
            if (isSingle)
            {
                MetricEstimate[] same = [.. result.Estimates.Where(other => other.Metric == one.Metric)];
                if (hasConditions && IsPrimary(one))
                {
                    amounts = new Digits(one.Metric, same.Select(other => other.Estimate?.Value),
                        same.Max(other => Math.Abs(other.VersusBaseCase?.Value ?? 0)));
                }

                return [label, Cell(result, amounts, one, hasInterval: true), .. !hasConditions ? (Prose[])[]
                    : [one.VersusBaseCase is null ? "" : amounts.Paired(one.VersusBaseCase)]];
            }

            return
            [
                label, Cell(result, amounts, baseline, hasInterval: false),
                Cell(result, amounts, one, hasInterval: false), amounts.Paired(one.VersusBaseline?.Difference),
                one.VersusBaseline is { } contrast ? ContrastText.Verdict(contrast) : "-",
            ];
        }
    }

    private static SummaryTable BySet(ScenarioResult result, string metric)
    {
        string[] sets = [.. result.Decision?.Ranking.Select(set => set.Set) ?? result.Sets];
        MetricEstimate[] all = [.. result.Estimates.Where(one => one.Metric == metric
            && sets.Contains(one.Set)).Select(one => AsCompared(one)!)];
        Digits amounts = new(metric, all.Select(one => one.Estimate?.Value), SmallestGap(all));
        bool hasConditions = result.Conditions.Count > 1;
        string[] header = hasConditions ? [.. result.Conditions.Select(Digits.Heading)]
            : ["value", Change + Interval(result), "verdict"];
        string[] place = result.Decision is null ? [] : ["overall"];
        return new SummaryTable(
            Title($"{Digits.Capitalized(amounts.ComparedLabel)}: medians", result, all)
                + (hasConditions ? $", with verdicts vs {result.Sets[0]}" : ""),
            ["", .. header, .. place],
            [.. sets.Select(set => (Prose[])[set, .. Cells(set), .. place.Select(_ => PlaceText(result, set))])],
            [
                .. InconclusiveText.Note(all.Where(_ => !hasConditions).Select(one => one.VersusBaseline),
                    one => one.Set),
                .. Notes(result, all),
            ])
        {
            Tones = [.. sets.Select(set => ToneOf(result, set))],
        };

        IEnumerable<Prose> Cells(string set)
        {
            foreach (string condition in result.Conditions)
            {
                MetricEstimate? one = AsCompared(result.Find(metric, set, condition));
                Prose value = Cell(result, amounts, one, hasInterval: false);
                Contrast? contrast = one?.VersusBaseline;
                if (hasConditions)
                {
                    yield return contrast is { IsSignificant: true } ? Say($"{value} {ContrastText.Verdict(contrast)}")
                        : value;
                    continue;
                }

                yield return value;
                yield return contrast is null ? "" : amounts.Paired(contrast.Difference);
                yield return contrast is null ? "baseline" : ContrastText.Verdict(contrast);
            }
        }
    }

    /// <summary>
    /// Replaces a signed estimate with the estimate of its absolute value, if sets are compared by absolute value.
    /// </summary>
    public static MetricEstimate? AsCompared(MetricEstimate? one) => one is null || one.Compared == one.Estimate ? one
        : one with { Estimate = one.Compared, SkewedMean = null };

    /// <summary>A set's rank in words. Only the leader and sets equivalent to it are called best, and only without
    /// symptoms that a rival lacks.</summary>
    public static string PlaceText(ScenarioResult result, string set) => result.Decision!.PlaceOf(set) switch
    {
        _ when set == (TuneText.RecommendedIn(result) ?? "") => "recommended",
        _ when result.Decision.NotRuledOut.Contains(set) => "not yet ruled out",
        _ when result.Cancelled.Any(one => one.IsRanked && one.Set == set) => OverrideText.NotTested,
        { Place: <= SetPlace.Unbeaten } when result.Decision.NotRuledOut.Count > 0 => "not yet ruled out",
        { Place: SetPlace.Winner } when !result.MayBeBest(set) => "leads",
        var other => PlaceText(other.Place),
    };

    /// <summary>The emphasis of a set's rank. A search praises only the set that it recommends.</summary>
    public static Tone ToneOf(ScenarioResult result, string set) => result.Decision?.PlaceOf(set) switch
    {
        { Place: >= SetPlace.BreaksLimit } => Tone.Bad,
        null => Tone.Plain,
        _ when result.SymptomsOf(set).Any() => Tone.Plain,
        _ when result.Tune is not null => set == (TuneText.RecommendedIn(result) ?? "") ? Tone.Good : Tone.Plain,
        _ => result.Decision.Best.Contains(set) ? Tone.Good : Tone.Plain,
    };

    public static string PlaceText(SetPlace place) => place switch
    {
        SetPlace.Winner => "best",
        SetPlace.Unbeaten => "unbeaten",
        SetPlace.MissingRuns => "lacks runs",
        SetPlace.LimitUnconfirmed => "may break limit",
        SetPlace.Beaten => "beaten",
        SetPlace.BreaksLimit => "breaks limit",
        SetPlace.Halts => "halts",
        SetPlace.SealsIncorrectly => "incorrect seals",
        _ => throw new InvalidOperationException($"{place} has no text"),
    };

    public static Prose Cell(ScenarioResult result, Digits amounts, MetricEstimate? one, bool hasInterval)
    {
        if (one?.Estimate is not { } estimate) return "-";
        Figure figure = amounts.Of(estimate).WithInterval(hasInterval);
        Prose text = estimate.Low >= 0 ? figure.Compact : figure.Wide;
        if (one.RunsWithAny is { Share: { } share } any)
        {
            return Say($"{text}; {(any.Censored > 0 ? "≥ " : "")}{any.Events}/{any.Total} runs")
                + (hasInterval ? Say($" ({Figure.Of(share, Notation.WholePercent).Interval(UnitAt.Last)})") : "");
        }

        return text + (one.SkewedMean is { } mean ? $", mean {amounts.Number(mean)}" : "")
            + (estimate.Runs == result.Seeds ? "" : Invariant($" (n={estimate.Runs})"));
    }

    public static string Interval(ScenarioResult result) => result.Seeds < Median.Fewest ? "" : " (90% CI)";

    private static string Title(string start, ScenarioResult result, MetricEstimate[] shown) =>
        $"{start} of {Strings.Count(result.Seeds, "run")}"
        + (shown.Any(one => one.RunsWithAny is not null) ? " unless marked" : "")
        + (shown.Any(one => (one.VersusBaseline?.Difference ?? one.VersusBaseCase) is not null)
            ? ", paired by seed"
            : "");

    public static IEnumerable<string> Notes(ScenarioResult result, MetricEstimate[] shown)
    {
        if (result.Seeds < Median.Fewest)
            yield return Invariant($"A confidence interval of a median needs {Median.Fewest} seeds.");
        if (shown.Any(one => one.Estimate is { Censoring: not Bound.None }))
            yield return "Values with ≥, ≤ or 'until halt' are censored: runs halted or ended first.";
        if (shown.Any(one => one.VersusBaseline?.Difference is not null) && (result.Sets.Count == 2
            || result.Conditions.Count == 1))
            yield return "Paired change: the median of the differences per seed, not the difference of the medians.";
        foreach (MetricDefinition metric in shown.Where(one => one.VersusBaseCase is not null && result.Sets.Count == 1)
            .Select(one => MetricCatalogue.Named(one.Metric)).Distinct())
        {
            if (metric.Criterion.Good is Good.Zero)
                yield return $"{Digits.Capitalized(metric.Called)} is paired by absolute value.";
        }

        foreach (MetricEstimate one in shown)
        {
            if (one is { RunsWithAny.Events: > 0, FollowUpSeconds: [var least, var most] })
            {
                yield return $"{one.Metric} in {one.Set}: {CountText.NotDetected}"
                    + $"{CountText.Followed(new Comparison.FollowUp(least, most))}.";
            }
        }

        if (!IsAboutTransactions(result) && shown.Any(one => ClientLatencies.Has(one.Metric))
            && shown.Any(one => one.Metric.StartsWith("wait-to-", StringComparison.Ordinal))) yield return TwoClocks;
        if (result.Limits.Count > 0) yield return LimitText.Rule(result);
    }

    /// <summary>Errors of opposite signs cancel in a median, so only a single set's primary metric keeps its sign.
    /// </summary>
    public static bool IsCompared(ScenarioResult result, string metric) =>
        result.Sets.Count > 1 || !result.RankingMetrics.Contains(metric);

    /// <summary>The smallest significant difference from the baseline, which the values' digits must show.</summary>
    public static double? SmallestGap(IEnumerable<MetricEstimate> all) => all
        .Where(one => one.VersusBaseline is { IsSignificant: true })
        .Min(one => (double?)Math.Abs(one.VersusBaseline!.Difference?.Value ?? 0));
}
