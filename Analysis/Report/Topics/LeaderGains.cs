using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the leading sets' gains for the Answer, one for each primary metric. A gain is a comparison in which
/// a set is better, and a lead holds the best set's comparisons in one metric under one condition.</summary>
internal sealed class LeaderGains(ScenarioResult result, Decision decision)
{
    private const int MaxGains = 4;

    private readonly MetricLead[] leads = [.. ReportedLeads.List(result, decision)];
    private readonly string[] leaders = RankingLeaders.InAnswerOrder(result, decision);

    /// <summary>The comparisons whose values the lines give.</summary>
    public Contrast[] QuotedGains => field ??=
        [.. (decision.Outcome is DecisionOutcome.TradeOff ? GainsOfEachSide() : BestGainPerMetric()).Take(MaxGains)];

    /// <summary>A line for each set.</summary>
    public IEnumerable<RichText> Describe(DisplayNames names) =>
        from gains in QuotedGains.GroupBy(gain => gain.Set)
        let name = names.Label([gains.Key])
        select RichText.Say($"For {name}: {RichText.Join("; ", gains.Select(gain => DescribeGain(gain, names)))}.");

    /// <summary>Both sets' values, as in <c>median finality 1.92 s, vs 2.66 s with defaults</c>.</summary>
    public static RichText DescribeValues(ScenarioResult result, Contrast pair, DisplayNames names)
    {
        ResultCells cells = new(result);
        RichText value = cells.Words(pair.Metric, pair.Set, pair.Condition);
        RichText other = cells.Words(pair.Metric, pair.Reference, pair.Condition);
        string title = BlockTitle.Format(result, pair.Metric, pair.Condition);
        return $"{title} {value}, vs {other} with {names.Set(pair.Reference)}";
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

    /// <summary>Whether a gain adds to the outcomes, which count the harmed runs of a study of divergence. They do not
    /// compare how many of a leader's nodes diverged.</summary>
    private bool IsUnreported(Contrast gain)
    {
        if (!RankingLeaders.OpensWithDivergedRuns(result)) return true;
        return CountedRate.Of(gain.Metric) is null
            && (!RankingLeaders.IsDivergenceMetric(gain.Metric) || gain.SetValue > 0);
    }
}
