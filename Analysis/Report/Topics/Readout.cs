using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>Writes the Answer of a ranked comparison from the cells of Results: a sentence for each deciding metric,
/// then what stays open, and the limits.</summary>
/// <param name="result">The result, with the labels of its arms.</param>
internal sealed class Readout(ScenarioResult result, Decision decision)
{
    private readonly ReadoutNames names = new(result);
    private readonly MetricLead[] leads = [.. ReadoutLeads.Of(result, decision)];

    /// <summary>Whether some set is significantly better than another in some metric.</summary>
    public bool HasVerdict => leads.Any(lead => lead.Wins.Any());

    public bool NeedsSeeds => new ReadoutTies(result, leads, names).NeedSeeds;

    private ReadoutCounts Counts => new(result, names);

    private ReadoutValues Values => field ??= new(result, names);

    /// <summary>Adds the sentences to a study's other claims.</summary>
    /// <param name="preamble">The words before the conclusion.</param>
    public Claims AddedTo(Claims claims, string preamble = "")
    {
        Prose? runs = ReadoutLeads.CountsRuns(result) ? Runs() : null;
        string? obstacle = InconclusiveText.Obstacle(result, decision) ?? OnlyChoice();
        Prose?[] cells =
        [
            .. Counts.Verdicts(leads, Tally.DivergedRuns.Metric),
            .. UpgradeColumns.Starts(result).Concat(new ResultCells(result).Deciding).SelectMany(Of),
        ];
        Prose ties = string.Join(' ', new ReadoutTies(result, leads, names).Sentences());
        // Without a verdict, the values must not be quoted alone.
        Prose conclusion = Paragraph([obstacle, .. cells, HasVerdict ? null : ties]);
        if (conclusion.Text is "" || (obstacle is null && decision.Leads.Value is []))
            conclusion = Paragraph([conclusion, "No deciding metric can compare the sets."]);
        return claims with
        {
            Opening = runs,
            Conclusion = preamble + conclusion,
            Qualifiers = [.. LimitText.Standings(result, decision, names)],
            Details = [HasVerdict ? ties : null],
            Praised = [.. claims.Praised, .. leads.Where(LooksGood).Select(lead => lead.Set)],
            ToldProblems = Counts.Codes,
        };
    }

    /// <summary>The same sentences in one paragraph, for an answer that has another conclusion.</summary>
    public Prose Text(bool hasLimits = true) => Paragraph(AddedTo(new Claims(Topic.Study)).All
        .Where(claim => hasLimits || claim.Rank is not ClaimRank.Qualifier).Select(claim => claim.Content));

    private string? OnlyChoice() => decision.Ranking.Where(one => one.IsEligible).ToArray() is [var only]
        && !leads.Any(lead => lead.IsBest)
            ? $"Only {names.Set(only.Set)} is eligible."
            : null;

    private static bool LooksGood(MetricLead lead) => lead.All.Any(one => one.MedianGain > 0) || lead.Wins.Any();

    private Prose? Runs() =>
        Counts.HasDivergence ? Counts.Of(Tally.DivergedRuns) : DivergenceText.Conclusion(ArmText.ByLabel(result));

    /// <summary>The sentences on one deciding metric.</summary>
    private IEnumerable<Prose?> Of(string metric)
    {
        if (FollowsFromRuns(metric)) return [Counts.CalculatedRisk(metric)];
        if (Counts.TallyOf(metric) is { } tally)
            return [Counts.Of(tally), Counts.CalculatedRisk(metric), .. Counts.Verdicts(leads, metric)];
        MetricLead[] own = Array.FindAll(leads, lead => PeriodMetrics.Plain(lead.Metric) == metric);
        if (own is [var only] && RestatesRuns(only)) return [Values.OfRivals(only), Counts.CalculatedRisk(metric)];
        return [.. Values.Of(own), Counts.CalculatedRisk(metric)];
    }

    /// <summary>Whether the diverged runs tell a leader's diverged nodes and all its verdicts already.</summary>
    private bool RestatesRuns(MetricLead lead) => UpgradeColumns.IsOfNodes(lead.Metric)
        && leads[0] is var runs && (runs.Metric, runs.Set) == (Tally.DivergedRuns.Metric, lead.Set)
        && runs.All.First().Compared.Set is { Value: 0, Censoring: Bound.None }
        && lead.Wins.All(win => runs.Wins.Any(told => told.Reference == win.Reference));
    private bool FollowsFromRuns(string metric) => ReadoutLeads.CountsRuns(result)
        && (metric == Tally.DivergedRuns.Metric
            || (!Counts.HasDivergence && ReadoutLeads.IsOfDivergence(metric) && IsZero(metric)));

    private bool IsZero(string metric) => !result.Estimates.Any(one => one.Metric == metric && one.Estimate?.Value > 0);

    private static Prose Paragraph(IEnumerable<Prose?> sentences) =>
        Prose.Join(" ", sentences.Where(one => one?.Text is [_, ..]));
}
