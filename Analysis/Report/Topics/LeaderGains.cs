using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Lists the leading sets' gains for the Answer, with a line for each primary metric. Without a significant
/// gain, it lists the range of the sets' values instead. A gain is a comparison in which a set is better, and a lead
/// holds the best set's comparisons in one metric under one condition.</summary>
internal sealed class LeaderGains(ScenarioResult result, Decision decision)
{
    private const int MaxLines = 4;

    private readonly ResultCells cells = new(result);
    private readonly MetricLead[] leads = [.. ReportedLeads.List(result, decision)];
    private readonly string[] leaders = RankingLeaders.InAnswerOrder(result, decision);

    /// <summary>The codes of the problems whose counts open the Answer.</summary>
    public IReadOnlyList<string> CountedProblems { get; init; } = [];

    /// <summary>The comparisons whose values the lines give.</summary>
    public Contrast[] QuotedGains => field ??=
        [.. (decision.Outcome is DecisionOutcome.TradeOff ? GainsOfEachSide() : BestGainPerMetric()).Take(MaxLines)];

    public IEnumerable<RichText> Lists(DisplayNames names)
    {
        foreach (IGrouping<string, Contrast> group in QuotedGains.GroupBy(gain => gain.Set))
            yield return AnswerLines
                .List($"For {names.Set(group.Key)}", group.Select(gain => DescribeGain(gain, names)))!;
        IEnumerable<RichText> ranges = LeadsForRanges().Select(lead => DescribeRange(lead, names)).OfType<RichText>();
        if (AnswerLines.List("Range", ranges) is { } list) yield return list;
    }

    /// <summary>Both sets' values, as in <c>median finality: 1.92 s, vs 2.66 s with defaults</c>.</summary>
    public static RichText DescribeValues(ScenarioResult result, Contrast pair, DisplayNames names)
    {
        ResultCells cells = new(result);
        RichText value = cells.Words(pair.Metric, pair.Set, pair.Condition);
        RichText other = cells.Words(pair.Metric, pair.Reference, pair.Condition);
        string title = BlockTitle.Format(result, pair.Metric, pair.Condition);
        return $"{title}: {value}, vs {other} with {names.Set(pair.Reference)}";
    }

    private RichText DescribeGain(Contrast gain, DisplayNames names)
    {
        RichText values = DescribeValues(result, gain, names);
        if (gain.IsMedianAgainstMean) return values + " (but rare runs reverse this on average)";
        if (!gain.IsBetterObservedOrAtWorst) return values + $" ({ContrastText.Word(gain)})";
        bool areReversed = (gain.Compared.Set?.Value - gain.Compared.Reference?.Value) * gain.MeanDifference < 0;
        return areReversed && gain.IsGain && !gain.InvolvesEndlessWait ? values + " (but better when paired by seed)"
            : values;
    }

    /// <summary>One gain per metric. The first leader's gains are preferred; among them, a gain beyond the margin, and
    /// then a gain over the baseline.</summary>
    private IEnumerable<Contrast> BestGainPerMetric() => leads.SelectMany(GainsIn).Where(IsUnreported)
        .Where(IsOverRealRival)
        .GroupBy(gain => PeriodMetrics.WithoutPeriod(gain.Metric))
        .Select(same => same.OrderBy(gain => Array.IndexOf(leaders, gain.Set))
            .ThenByDescending(gain => gain.IsBetterObservedOrAtWorst).ThenByDescending(IsOverBaseline).First());

    /// <summary>Where each side of a trade-off beats another. Every side gets a line before any gets a second.
    /// </summary>
    private IEnumerable<Contrast> GainsOfEachSide()
    {
        // A set needs a gain over another leader, but its gain over the baseline is quoted if it has one.
        var candidates =
            from lead in leads
            from gainsOfSet in GainsIn(lead).Where(IsUnreported).GroupBy(gain => gain.Set)
            let overRival = gainsOfSet.FirstOrDefault(gain => leaders.Contains(gain.Reference))
            where overRival is not null
            let leadsMetric = gainsOfSet.Key == lead.Set
            orderby leadsMetric descending
            select (Contrast: gainsOfSet.FirstOrDefault(IsOverBaseline, overRival), LeadsMetric: leadsMetric);

        // Beyond its first gain, a side keeps only the metrics in which it is the best.
        IEnumerable<Contrast> advantages = candidates.GroupBy(entry => entry.Contrast.Set)
            .SelectMany(side => side.Where((entry, i) => i == 0 || entry.LeadsMetric)).Select(entry => entry.Contrast);
        return advantages.DistinctBy(gain => (gain.Set, PeriodMetrics.WithoutPeriod(gain.Metric)))
            .GroupBy(gain => gain.Set).SelectMany(side => side.Index())
            .OrderBy(line => line.Index).ThenBy(line => Array.IndexOf(leaders, line.Item.Set))
            .Select(line => line.Item);
    }

    /// <summary>The leaders' significant gains in the metric and condition of a lead.</summary>
    private IEnumerable<Contrast> GainsIn(MetricLead lead)
    {
        IEnumerable<Contrast> tested = result.RankingContrasts.Concat(decision.Gains).Concat(decision.Costs)
            .Where(contrast => (contrast.Metric, contrast.Condition) == (lead.Metric, lead.Condition));
        HashSet<string> rivals = [.. decision.Ranking.Select(placedSet => placedSet.Set)];
        return lead.AllContrasts.Concat(tested).SelectMany(contrast => (Contrast[])[contrast, contrast.Reversed])
            .Where(contrast => leaders.Contains(contrast.Set) && rivals.Contains(contrast.Reference))
            .Where(contrast => !IsDueToSlowerNetwork(contrast) || decision.Outcome is DecisionOutcome.TradeOff)
            .Where(contrast => IsBetterInTypicalRuns(contrast) || IsCandidateAhead(contrast));

        bool IsDueToSlowerNetwork(Contrast gain) =>
            decision.GainsFromSlowness.Any(slower => (slower.Set, slower.Metric) == (gain.Set, gain.Metric));

        static bool IsBetterInTypicalRuns(Contrast gain) =>
            gain.IsBetterObservedOrAtWorst && !(gain.IsMedianAgainstMean && gain.MedianGain < 0);
    }

    /// <summary>Whether the set that opens the Answer is significantly ahead of the baseline, by however
    /// little.</summary>
    private bool IsCandidateAhead(Contrast gain) => gain.IsAhead && RankingLeaders.StartsFromBaseline(result, decision)
        && (gain.Set, gain.Reference) == (decision.Standing.Candidate, decision.Standing.Baseline);

    /// <summary>Whether a gain is over the baseline or another leader, as a gain over a poor set would mislead. A study
    /// of divergence compares all its sets.</summary>
    private bool IsOverRealRival(Contrast gain) =>
        ComparedSets.Contains(gain.Reference) || RankingLeaders.OpensWithDivergedRuns(result);

    /// <summary>The baseline and the leaders, or the runner-up if these are one set.</summary>
    private string[] ComparedSets => field ??= leaders.All(set => set == decision.Standing.Baseline)
        ? [.. leaders.Append(decision.Reference).OfType<string>()]
        : [.. leaders, decision.Standing.Baseline];

    private bool IsOverBaseline(Contrast gain) => gain.Reference == result.Sets[0];

    /// <summary>Whether a gain adds to the counts that open the Answer. Those omit how many of a leader's nodes
    /// diverged.</summary>
    private bool IsUnreported(Contrast gain) =>
        !IsInOpeningCounts(gain.Metric) || (CountedRate.Of(gain.Metric) is null && gain.SetValue > 0);

    private bool IsInOpeningCounts(string metric)
    {
        if (CountedRate.Of(metric)?.Code is { } code) return CountedProblems.Contains(code);
        return RankingLeaders.OpensWithDivergedRuns(result) && RankingLeaders.IsDivergenceMetric(metric);
    }

    /// <summary>For each metric, the period and condition with the largest difference.</summary>
    private IEnumerable<MetricLead> LeadsForRanges()
    {
        if (QuotedGains is not [] || decision.Outcome is DecisionOutcome.Equivalent) return [];
        // Beside a gain that the counts of divergence tell, a tie gets no line.
        bool hasGain = leads.SelectMany(GainsIn).Any(IsOverRealRival);
        return leads.Where(lead => !IsInOpeningCounts(lead.Metric) && !(hasGain && IsTied(lead)) && !IsLoss(lead))
            .GroupBy(lead => PeriodMetrics.WithoutPeriod(lead.Metric))
            .Select(same => same.MaxBy(lead => lead.AllContrasts.Max(contrast => contrast.SizeInMargins))!)
            .Take(MaxLines);
    }

    /// <summary>Whether the only leader is worse than a set that is ruled out. Its drawbacks tell that.</summary>
    private bool IsLoss(MetricLead lead) => leaders is [var only] && CountedRate.Of(lead.Metric) is null
        && result.Drawbacks.Any(drawback => drawback.Kind is DrawbackKind.Worse
            && (drawback.Contrast.Set, drawback.Contrast.Metric, drawback.Contrast.Condition) == (only,
                lead.Metric, lead.Condition));

    private static bool IsTied(MetricLead lead) =>
        lead.AllContrasts.All(contrast => contrast.Higher + contrast.Lower == 0);

    private RichText? DescribeRange(MetricLead lead, DisplayNames names)
    {
        var values = (from set in result.Sets.Intersect(decision.Ranking.Select(placedSet => placedSet.Set))
                      where !RankingLeaders.StartsFromBaseline(result, decision) || ComparedSets.Contains(set)
                      let cell = cells.Format(lead.Metric, set, lead.Condition)
                      where cell is not null
                      // Waits that never end rank last, by their share.
                      orderby cell.Value?.EndlessWaits?.Share,
                          cell.Value?.Value ?? result.Find(lead.Metric, set, lead.Condition)?.Compared?.Value
                      select (Set: set, cell.Words)).ToArray();
        if (values.Length < 2) return null;
        var (low, high) = (values[0], values[^1]);
        RichText start = $"{BlockTitle.Format(result, lead.Metric, lead.Condition)}: {low.Words} with ";
        if (values.Any(value => !value.Words.Equals(low.Words)))
            return $"{start}{names.Set(low.Set)} to {high.Words} with {names.Set(high.Set)}";
        return start
            + (values.Length == result.Sets.Count ? "every set" : names.Sets(values.Select(value => value.Set)));
    }
}
