using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>What speaks against the leading sets: each one's gravest loss, its harm in rare runs, and its further
/// blocks. The details have every drawback.</summary>
internal sealed class DrawbackSummary(ScenarioResult result)
{
    private const int MaxLeaders = 3, MaxNamedMetrics = 2, MaxQuoted = 3;

    /// <summary>These describe how the protocol works, and not what it costs clients or operators. With cruise
    /// control, they often move against the latency.</summary>
    private static readonly string[] Mechanisms =
    [
        "finality-p50", "finality-p99", "mean-view-time", "view-time-p99", "protocol-runtime", "publication-delay",
        "publication-delay-p1", "target-view-duration", "at-max-view-duration", "controller-iae",
    ];

    private readonly DisplayNames names = new(result, isMarked: false);

    public static bool IsMechanism(string metric) => Mechanisms.Contains(PeriodMetrics.Plain(metric));

    /// <summary>Null if nothing speaks against a leader.</summary>
    public RichText? Text()
    {
        if (result.Decision is not { } decision) return null;
        Contrast[] quoted = result.Tune is null ? new LeaderGains(result, decision).Quoted : [];
        Drawback? warned = result.Tune is { } tune ? new TuneText(result, tune).Warned : null;
        ILookup<string, Drawback> costs = PeriodCosts.FindAll(result).Concat(result.Drawbacks)
            .Where(one => one != warned && IsCost(one) && !quoted.Any(gain => Mentions(gain, one)))
            .Where(one => !IsAtThreshold(one))
            .ToLookup(one => one.Contrast.Set);
        IEnumerable<string> leaders = quoted.Select(gain => gain.Set).Union(Leaders(decision)).Take(MaxLeaders);
        return Lists(leaders.SelectMany(set => costs[set]));
    }

    /// <summary>Every drawback of the last swept value that meets the limits, as a reader takes that value for
    /// permitted. Null without any.</summary>
    public RichText? AtThreshold(string set)
    {
        Drawback[] all = [.. PeriodCosts.FindAll(result).Concat(result.Sweep!.Costs)
            .Where(one => one.Contrast.Set == set && IsAtThreshold(one) && one.Kind is not DrawbackKind.LargeChange)];
        Drawback[] losses = [.. Losses(all).OrderBy(one => IsMechanism(one.Contrast.Metric))];
        IEnumerable<RichText> further = losses.Skip(MaxQuoted)
            .GroupBy(one => one.Kind is DrawbackKind.Worse ? "worse" : ContrastText.Word(one.Contrast))
            .Select(same => (RichText)$"also {same.Key} in {Strings.Joined(Titles(same), "and")}");
        RichText[] items = [.. losses.Take(MaxQuoted).Select(Loss), .. further, .. BesideLosses(all)];
        return items is [] ? null : List($"Against {names.Set(set)}", items);
    }

    /// <summary>Sets with the same drawbacks share a list. Null without any.</summary>
    public RichText? Lists(IEnumerable<Drawback> drawbacks)
    {
        RichText[] lists =
        [
            .. from own in drawbacks.GroupBy(one => one.Contrast.Set)
               let items = Items([.. own]).ToArray()
               group (Set: own.Key, Items: items) by RichText.Concat(items) into same
               select List($"Against {names.Sets(same.Select(one => one.Set))}", same.First().Items),
        ];
        return lists is [] ? null : RichText.Join("\n", lists);
    }

    /// <summary>A single phrase needs no list.</summary>
    private static RichText List(string heading, RichText[] items)
    {
        if (items is [var only] && !only.Text.Contains(':')) return $"{heading}: {only}";
        return AnswerLines.List(heading, items)!;
    }

    private IEnumerable<string> Leaders(Decision decision)
    {
        if (result.Tune is not null) return result.Drawbacks.Select(one => one.Contrast.Set);
        IEnumerable<string> inFlowGo = result.BestInFlowGo?.Winners.Take(1) ?? [];
        // Beside a threshold, the costs of values that the runs give no reason to choose would only distract.
        bool hasNoChoice = result.Sweep is { Thresholds: [_, ..] } && decision.Standing.Candidate is null
            && decision.Outcome is DecisionOutcome.Equivalent or DecisionOutcome.Inconclusive;
        return hasNoChoice ? [] : inFlowGo.Concat(RankingLeaders.Named(result, decision));
    }

    private bool IsAtThreshold(Drawback one) => result.Sweep is { } sweep && sweep.Thresholds.Contains(one.Contrast.Set)
        && one.Contrast.Reference == sweep.ReferenceFor(one.Contrast.Set, result);

    /// <summary>A significant loss, a suspected one in a deciding metric, or a rare harm, which a median hides.
    /// </summary>
    private bool IsCost(Drawback one)
    {
        if (one.Kind is DrawbackKind.LargeChange || !DrawbackText.IsReported(one)) return false;
        if (!IsDeciding(one)) return one.Kind is not DrawbackKind.NotSignificant && !IsMechanism(one.Contrast.Metric);
        // The counts of divergence and of problems have lines of their own.
        if (CountedRate.Of(one.Contrast.Metric) is not null) return false;
        return one.Kind is not DrawbackKind.NotSignificant || one.Contrast.IsSuspect || one.Contrast.IsCostOfChange;
    }

    private bool IsDeciding(Drawback one) =>
        ReportedMetrics.Deciding(result).Contains(PeriodMetrics.Plain(one.Contrast.Metric));

    /// <summary>Whether the line on a gain has a drawback already, as in a trade-off.</summary>
    private static bool Mentions(Contrast gain, Drawback drawback)
    {
        Contrast loss = drawback.Contrast;
        if ((gain.Metric, gain.Condition) != (loss.Metric, loss.Condition)) return false;
        return gain.Reference == loss.Set || (gain.IsMixed && gain.Set == loss.Set);
    }

    /// <summary>One for each metric, the gravest first.</summary>
    private Drawback[] Losses(Drawback[] own) =>
    [
        .. own.Where(one => one.Kind is DrawbackKind.Worse or DrawbackKind.NotSignificant)
            .OrderBy(one => (!IsDeciding(one), one.Kind, !one.IsOffSchedule, !one.IsSerious))
            .ThenBy(one => one.Contrast.Reference != result.Sets[0])
            .DistinctBy(one => PeriodMetrics.Plain(one.Contrast.Metric)),
    ];

    private IEnumerable<RichText> Items(Drawback[] own)
    {
        Drawback[] losses = Losses(own);
        if (losses is [var gravest, ..]) yield return Loss(gravest);
        if (losses.Skip(1).Where(one => one.Kind is DrawbackKind.Worse).ToArray() is [_, ..] others)
            yield return $"also worse in {Metrics(others)}";
        foreach (RichText item in BesideLosses(own)) yield return item;
    }

    private IEnumerable<RichText> BesideLosses(Drawback[] own)
    {
        if (Array.FindAll(own, one => one.Kind is DrawbackKind.RareHarm) is [_, ..] rare)
            yield return $"rare runs are worse in {Metrics(rare)}";
        if (Array.Find(own, one => one.Kind is DrawbackKind.MoreBlocks) is { } blocks)
            yield return DrawbackText.MoreBlocks(blocks.Contrast) + Than(blocks.Contrast);
    }

    private RichText Loss(Drawback drawback)
    {
        Contrast loss = drawback.Contrast;
        if (new ResultCells(result).Format(loss.Metric, loss.Set, loss.Condition) is not { } own)
            return $"worse in {Metrics([drawback])}";
        RichText values = LeaderGains.Values(result, loss, names);
        if (drawback.Kind is DrawbackKind.NotSignificant) return $"{values} ({ContrastText.Word(loss)})";
        if (drawback.IsOffSchedule)
            return $"epochs end {own.Words} {(loss.SetValue < 0 ? "early" : "late")}"
                + $"{MetricFormatter.Under(loss, result)}";
        return IsPooled(loss) ? values + ", over the whole run" : values;
    }

    /// <summary>Whether a value includes the disturbance, although the verdict is by period.</summary>
    private bool IsPooled(Contrast loss) => result.RankingMetrics.Any(RunPeriods.Has)
        && !RunPeriods.Has(loss.Metric) && !Recovery.Has(loss.Metric) && !PeriodMetrics.IsLatency(loss.Metric)
        && SamplePeriods.Of(result, loss.Set, loss.Condition) is { IsDisturbed: true };

    private string Metrics(Drawback[] some)
    {
        string[] titles = Titles(some);
        if (titles.Length <= MaxNamedMetrics) return Strings.Joined(titles, "and");
        return $"{titles[0]} and {Strings.Count(titles.Length - 1, "more metric")}";
    }

    private string[] Titles(IEnumerable<Drawback> some) => [.. some.Select(one => one.Contrast)
        .DistinctBy(loss => loss.Metric).Select(loss => BlockTitle.Format(result, loss.Metric, loss.Condition))];

    private string Than(Contrast cost) =>
        cost.Reference == result.Estimates[0].Set ? "" : $" than with {names.Set(cost.Reference)}";
}
