using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Lists the drawbacks of the leading sets for the Answer: each one's most severe loss, its harm in rare runs,
/// and any extra blocks that it produces. The details list every drawback.</summary>
internal sealed class DrawbackSummary(ScenarioResult result)
{
    private const int MaxLeaders = 3, MaxNamedMetrics = 2;

    /// <summary>These describe how the protocol works, and not what it costs clients or operators. With cruise
    /// control, they often move against the latency.</summary>
    private static readonly string[] MechanismMetrics =
    [
        "finality-p50", "finality-p99", "mean-view-time", "view-time-p99", "protocol-runtime", "publication-delay",
        "publication-delay-p1", "target-view-duration", "at-max-view-duration", "controller-iae",
    ];

    private readonly DisplayNames names = new(result, marksNotInFlowGo: false);

    public static bool IsMechanism(string metric) => MechanismMetrics.Contains(PeriodMetrics.WithoutPeriod(metric));

    /// <summary>Null if nothing speaks against a leader.</summary>
    public RichText? Text()
    {
        if (result.Decision is not { } decision) return null;
        Contrast[] quotedGains = result.Tune is null ? new LeaderGains(result, decision).QuotedGains : [];
        Drawback? alreadyWarned = result.Tune is { } tune ? new TuneText(result, tune).WarnedDrawback : null;
        ILookup<string, Drawback> costs = PeriodCosts.FindAll(result).Concat(result.Drawbacks)
            .Where(drawback => drawback != alreadyWarned && IsCost(drawback)
                && !quotedGains.Any(gain => IsMentionedBy(gain, drawback)))
            .Where(drawback => !IsAtThreshold(drawback))
            .ToLookup(drawback => drawback.Contrast.Set);
        IEnumerable<string> leaders = quotedGains.Select(gain => gain.Set).Union(Leaders(decision)).Take(MaxLeaders);
        return ListBySet(leaders.SelectMany(set => costs[set]));
    }

    /// <summary>The drawbacks of the last swept values that meet the limits; null without any.</summary>
    public RichText? AtThresholds() => ListBySet(PeriodCosts.FindAll(result).Concat(result.Sweep?.Costs ?? [])
        .Where(drawback => IsAtThreshold(drawback) && drawback.Kind is not DrawbackKind.LargeChange));

    /// <summary>A line of drawbacks per set, shared by sets that have the same ones; null without any.</summary>
    public RichText? ListBySet(IEnumerable<Drawback> drawbacks)
    {
        RichText[] lines =
        [
            .. from ofSet in drawbacks.GroupBy(drawback => drawback.Contrast.Set)
            group ofSet.Key by RichText.Join("; ", ListItems([.. ofSet])) into sets
            select RichText.Say($"Against {names.Label([.. sets])}: {sets.Key}."),
        ];
        return lines is [] ? null : RichText.Join("\n", lines);
    }

    private IEnumerable<string> Leaders(Decision decision)
    {
        if (result.Tune is not null) return result.Drawbacks.Select(drawback => drawback.Contrast.Set);
        IEnumerable<string> inFlowGo = result.BestInFlowGo?.Frontrunners.Take(1) ?? [];
        // Beside a threshold, the costs of values that the runs give no reason to choose would only distract.
        bool hasNoChoice = result.Sweep is { Thresholds: [_, ..] } && decision.Standing.Candidate is null
            && decision.Outcome is DecisionOutcome.Equivalent or DecisionOutcome.Inconclusive;
        return hasNoChoice ? [] : inFlowGo.Concat(RankingLeaders.InAnswerOrder(result, decision));
    }

    /// <summary>Whether it is a drawback of the last swept value that meets the limits.</summary>
    private bool IsAtThreshold(Drawback drawback) => result.Sweep is { } sweep
        && sweep.Thresholds.Contains(drawback.Contrast.Set)
        && drawback.Contrast.Reference == sweep.ReferenceFor(drawback.Contrast.Set, result);

    /// <summary>Whether a drawback belongs in the Answer: a significant loss, a suspected one in a deciding metric, or
    /// a rare harm, which a median hides.</summary>
    private bool IsCost(Drawback drawback)
    {
        if (drawback.Kind is DrawbackKind.LargeChange || !DrawbackText.IsReported(drawback)) return false;
        if (!IsDeciding(drawback))
            return drawback.Kind is not DrawbackKind.NotSignificant && !IsMechanism(drawback.Contrast.Metric);
        // The counts of divergence and of problems have lines of their own.
        if (CountedRate.Of(drawback.Contrast.Metric) is not null) return false;
        return drawback.Kind is not DrawbackKind.NotSignificant || drawback.Contrast.IsSuspectedLoss
            || drawback.Contrast.IsCostOfChange;
    }

    private bool IsDeciding(Drawback drawback) =>
        ReportedMetrics.Deciding(result).Contains(PeriodMetrics.WithoutPeriod(drawback.Contrast.Metric));

    /// <summary>Whether the line on a gain has a drawback already, as in a trade-off.</summary>
    private static bool IsMentionedBy(Contrast gain, Drawback drawback)
    {
        Contrast loss = drawback.Contrast;
        if ((gain.Metric, gain.Condition) != (loss.Metric, loss.Condition)) return false;
        return gain.Reference == loss.Set || (gain.IsMedianAgainstMean && gain.Set == loss.Set);
    }

    /// <summary>One loss for each metric, the most severe first.</summary>
    private Drawback[] SelectLosses(Drawback[] drawbacks) =>
    [
        .. drawbacks.Where(drawback => drawback.Kind is DrawbackKind.Worse or DrawbackKind.NotSignificant)
            .OrderByDescending(IsDeciding).ThenBy(drawback => drawback.Kind)
            .ThenByDescending(drawback => drawback.IsOffSchedule).ThenByDescending(drawback => drawback.IsSerious)
            .ThenBy(drawback => IsMechanism(drawback.Contrast.Metric))
            .ThenBy(drawback => drawback.Contrast.Reference != result.Sets[0])
            .DistinctBy(drawback => PeriodMetrics.WithoutPeriod(drawback.Contrast.Metric)),
    ];

    private IEnumerable<RichText> ListItems(Drawback[] drawbacks)
    {
        Drawback[] losses = SelectLosses(drawbacks);
        if (losses is [var mostSevere, ..]) yield return DescribeLoss(mostSevere);
        if (losses.Skip(1).Where(drawback => drawback.Kind is DrawbackKind.Worse).ToArray() is [_, ..] others)
            yield return $"also worse in {NameMetrics(others)}";
        if (Array.FindAll(drawbacks, drawback => drawback.Kind is DrawbackKind.RareHarm) is [_, ..] rare)
            yield return $"rare runs are worse in {NameMetrics(rare)}";
        if (Array.Find(drawbacks, drawback => drawback.Kind is DrawbackKind.MoreBlocks) is { } blocks)
            yield return DrawbackText.DescribeMoreBlocks(blocks.Contrast) + ThanPhrase(blocks.Contrast);
    }

    private RichText DescribeLoss(Drawback drawback)
    {
        Contrast loss = drawback.Contrast;
        if (new ResultCells(result).Format(loss.Metric, loss.Set, loss.Condition) is not { } cell)
            return $"worse in {NameMetrics([drawback])}";
        RichText values = LeaderGains.DescribeValues(result, loss, names);
        if (drawback.Kind is DrawbackKind.NotSignificant) return $"{values} ({ContrastText.Word(loss)})";
        if (drawback.IsOffSchedule)
            return $"epochs end {cell.Words} {(loss.SetValue < 0 ? "early" : "late")}"
                + $"{MetricFormatter.Under(loss, result)}";
        return IsPooled(loss) ? values + ", over the whole run" : values;
    }

    /// <summary>Whether a value includes the disturbance, although the verdict is by period.</summary>
    private bool IsPooled(Contrast loss) => result.RankingMetrics.Any(RunPeriods.IsMetricByPeriod)
        && !RunPeriods.IsMetricByPeriod(loss.Metric) && !Recovery.IsRecoveryMetric(loss.Metric)
        && !PeriodMetrics.IsLatency(loss.Metric)
        && SamplePeriods.Of(result, loss.Set, loss.Condition) is { IsDisturbed: true };

    private string NameMetrics(Drawback[] drawbacks)
    {
        string[] titles = Titles(drawbacks);
        if (titles.Length <= MaxNamedMetrics) return Strings.Joined(titles, "and");
        return $"{titles[0]} and {Strings.Count(titles.Length - 1, "more metric")}";
    }

    private string[] Titles(IEnumerable<Drawback> drawbacks) => [.. drawbacks.Select(drawback => drawback.Contrast)
        .DistinctBy(loss => loss.Metric).Select(loss => BlockTitle.Format(result, loss.Metric, loss.Condition))];

    /// <summary>Names the reference, unless it is the baseline.</summary>
    private string ThanPhrase(Contrast cost) =>
        cost.Reference == result.Estimates[0].Set ? "" : $" than with {names.Set(cost.Reference)}";
}
