using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report.Page;

/// <summary>The charts of an upgrade study that compares arms, and the cards beside its sliders.</summary>
internal sealed class ArmOverview(ScenarioResult result)
{
    private static readonly string[] Prices = [WindowMetrics.Paused.Name, WindowMetrics.Actions.Name];

    private readonly string metric = result switch
    {
        { Subject: AnswerSubject.Liveness } => WindowMetrics.FinalizationStall.Name,
        { PrimaryMetrics: [] } => Prices[0],
        _ => ArmText.MainMetric(result),
    };

    /// <summary>The metrics that get a chart each, the main one first.</summary>
    private IEnumerable<string> Charted => result.Subject is AnswerSubject.Liveness
        ? SweepText.Metrics(result).Prepend(metric).Except([WindowMetrics.Diverged.Name], StringComparer.Ordinal)
        : SweepText.Metrics(result);

    private StudyArm[] Arms => [.. result.Sets.Select(set => ArmText.ArmOf(result, set))];

    /// <summary>Whether the main metric is the share of diverged nodes.</summary>
    private bool IsOfDivergence => Same(metric, WindowMetrics.Diverged.Name);

    public static bool Applies(ScenarioResult result) => result is { Arms.Count: > 0, Decision: not null };

    public Overview Of(DivergenceOverview rates)
    {
        if (BugTable.Applies(result)) return Overview.From(new BugOverview(result).Chart, Differences(), Price());
        if (rates.IsZeroByConstruction && IsOfDivergence) return OfPrice();
        if (result.Arms[0].Factors.Count > 0) return OfSweep();
        return Overview.From(IsOfDivergence ? rates.ByCondition() : null, Differences(), Price());
    }

    /// <summary>Each arm's stall of finalization.</summary>
    public Overview OfLiveness()
    {
        if (result.Sets.Count == 1) return Overview.From();
        return result.Arms[0].Factors.Count > 0 ? OfSweep()
            : Overview.From([.. At(result.Sets).Charts, Differences(), Price()]);
    }

    private Overview OfSweep() => Overview.From([.. Charted.Select(Sweep)]);

    /// <summary>The overview of the upgrade's price.</summary>
    public Overview OfPrice()
    {
        string? known = Prices.FirstOrDefault(shown => result.Find(shown, result.Sets[0])?.Estimate is not null);
        if (known is null || result.Sets.Count == 1) return Overview.From();
        return Overview.From(result.Arms[0].Factors.Count > 0 ? Sweep(known) : Price());
    }

    /// <summary>The overview of the arms at one sweep point. Its charts have the same axes at every point.</summary>
    public Overview At(IReadOnlyList<string> sets)
    {
        StudyArm[] own = [.. sets.Select(set => ArmText.ArmOf(result, set))];
        return Overview.From([.. Charted.Select(Chart)])
            .WithCards(result, own.Select(arm => Number(arm with { Label = arm.Series }, metric, null)));

        Intervals Chart(string shown)
        {
            Digits amounts = new(shown, []);
            return new Intervals(amounts.Called, $"{Digits.Capitalized(amounts.Called)}"
                    + $"{Digits.Under(result.Conditions[0], result, shown)}: {amounts.Summary}",
                [.. own.Select(arm => Series.OfSet(result, arm.Set, arm.Series))],
            [
                new Facet("", amounts.Axis,
                [
                    .. from arm in own
                       let mean = result.Find(shown, arm.Set)?.Estimate
                       let text = ArmTable.Cell(result, shown, arm.Set).Text
                       where mean is not null
                       select new ChartRow(Marked(arm.Series, arm), Figure.Of(shown, mean).Cell.Text,
                       [
                           MarkOf(Array.IndexOf(own, arm), arm, shown, mean, $"{Name(arm)}: {amounts.Called} {text}."),
                       ]),
                ])
                {
                    Spans = [.. Arms.Select(arm => result.Find(shown, arm.Set)?.Estimate)
                        .Select(one => amounts.Scale * (one?.High ?? one?.Value ?? 0)).OrderDescending().Take(1), 0],
                },
            ]);
        }
    }

    /// <summary>
    /// A set's key numbers. To isolate the set's effect, each arm is compared with the first arm that has the same
    /// strategy and sweep levels.
    /// </summary>
    public IEnumerable<KeyNumber> Cards(string set, JudgedStudy judged)
    {
        StudyArm[] own = [.. Arms.Where(arm => Same(arm.Series, set) || Same(arm.Series, $"{set}+{arm.Strategy}"))];
        // The arms of a study's only set do not carry its name.
        if (own.Length == 0) own = Arms;
        if (own is [{ Factors: [] } only])
        {
            Contrast? paused = result.Find(WindowMetrics.Paused.Name, only.Set)?.VersusBaseline;
            string price = paused?.Difference?.Low > 0 ? paused.Metric : WindowMetrics.Actions.Name;
            return ((string[])[metric, WindowMetrics.Halted.Name, price]).Distinct(StringComparer.Ordinal)
                .Select(shown => Number(only, shown, result.Find(shown, only.Set)?.VersusBaseline));
        }

        IEnumerable<(StudyArm Arm, Contrast? Change)> changes = own.Select(arm => (arm, Change(arm)))
            .OrderByDescending(one => Math.Abs(one.Item2?.Difference?.Value ?? 0));
        return own is [{ Factors: [_, ..] }, ..]
            ? [
                .. changes.Take(1).Select(one => Number(one.Arm, metric, one.Change, "Largest change")),
                .. own.OrderByDescending(Mean).Take(1).Select(arm => Number(arm, metric, Change(arm), "Highest")),
            ]
            : changes.Select(one => Number(one.Arm, metric, one.Change));

        Contrast? Change(StudyArm arm)
        {
            StudyArm first =
                Arms.First(one => Same(one.Strategy, arm.Strategy) && one.Factors.SequenceEqual(arm.Factors));
            return Same(first.Set, arm.Set) ? null
                : Contrast.Between(judged.Worlds.Take(1), arm.Set, first.Set, study => study.Metrics.Take(1))
                    .FirstOrDefault();
        }
    }

    private static string Name(StudyArm arm) => SweepCurves.Name(arm);

    private static string Marked(string name, StudyArm arm) => name + (arm.IsInFlowGo ? "" : ArmLabels.NotInFlowGo);

    private double? Mean(StudyArm arm) => result.Find(metric, arm.Set)?.Estimate?.Value;

    /// <summary>An arm's key number in one metric.</summary>
    /// <param name="change">The paired difference from another arm; null for none.</param>
    /// <param name="which">Why this level of a sweep was chosen; null outside a sweep.</param>
    private KeyNumber Number(StudyArm arm, string shown, Contrast? change, string? which = null)
    {
        string? zero = Same(shown, WindowMetrics.Diverged.Name)
            && ArmTable.ArmOf(result, arm.Set, null)?.Of(result.Divergence!.MainRole)?.ByConstruction is not null
                ? DivergenceRows.ByConstruction
                : null;
        shown = ExposureFigures.Shown(result, shown);
        if (change is not null) change = ExposureFigures.Shown(result, change);
        string called = MetricCatalogue.Named(shown).Called;
        string levels = string.Join(", ", arm.Factors.Select(level => level.Text));
        string? versus = change is null || result.Find(shown, change.Reference)?.Estimate is not { } other ? null
            : $"vs {ArmText.ArmOf(result, change.Reference).Series} ({Figure.Of(shown, other).Cell}): "
                + ContrastText.Word(change);
        return new KeyNumber(which is null ? Marked(arm.Label, arm) : $"{which}, at {levels}",
            which is null
                ? called + CompressionText.ClockOf(result, shown) + PeriodText.OfSet(result, shown, arm.Set, null)
                : null,
            result.Find(shown, arm.Set)?.Estimate is { } mean ? Figure.Of(shown, mean).Cell.Text : "-",
            string.Join(" · ",
                ((string?[])[which is null ? null : $"{Marked(arm.Series, arm)}: {called}", zero, versus])
                .OfType<string>()), startsWithName: true)
        {
            Set = arm.Set,
            Contrast = change,
            Change = change?.Verdict is Claim.Identical ? "=" : ArmTable.Gap(change),
            Tone = ContrastText.ToneOf(change?.Verdict ?? Claim.Undecided),
        };
    }

    private Intervals Differences() => Paired("Verdict",
        result.PrimaryMetrics is [var only] && Same(only, WindowMetrics.Downtime.Name) ? "Expected downtime"
        : result.PrimaryMetrics.All(one => MetricCatalogue.Named(one).IsOfWindow) ? "Risk" : "Primary metrics",
        result.PrimaryMetrics);

    private Intervals Price() => Paired("Price", "Price",
        result.Subject is AnswerSubject.Price ? [.. Prices, .. PriceText.Latencies] : Prices);

    private Intervals Paired(string name, string title, IReadOnlyList<string> metrics) => new(name,
        $"{title}{PeriodText.Over(result, metrics[0])} vs {Arms[0].Label} "
            + (metrics.All(one => MetricCatalogue.Named(one).IsOfWindow) ? "(paired, 95% CI)" : "(paired, with CI)"),
        [.. Arms.Select(arm => Series.OfSet(result, arm.Set, arm.Label))],
        [
            .. from shown in metrics
               let contrasts = result.Estimates.Where(one => one.Metric.Equals(shown, StringComparison.Ordinal))
                   .Select(one => one.VersusBaseline).OfType<Contrast>().Where(one => one.Difference is not null)
                   .Select(one => ExposureFigures.Shown(result, one)).ToArray()
               where contrasts.Length > 0
               let axis = ExposureMetrics.IsCount(contrasts[0].Metric) && contrasts[0].Unit is "nodes"
                   ? "difference in diverged nodes (per upgrade)"
                   : new Digits(shown, []).DifferenceAxis
               select new Facet("", axis, [.. contrasts.Select(Row)])
               { IsDifference = true },
        ]);

    private ChartRow Row(Contrast contrast)
    {
        StudyArm arm = ArmText.ArmOf(result, contrast.Set);
        string where = Digits.Under(contrast, result);
        string story = $"{arm.Label} vs {Arms[0].Label}{where}: {ContrastText.Called(contrast)} "
            + $"{ContrastText.Values(contrast)}; {ArmTable.Difference(contrast)}.";
        string label = where is "" ? Marked(arm.Label, arm) : $"{arm.Label}, {Digits.Heading(contrast.Condition)}";
        return new ChartRow(label, ArmTable.Gap(contrast),
            [MarkOf(Array.IndexOf(Arms, arm), arm, contrast.Metric, contrast.Difference!, story)])
        {
            Badge = ContrastText.Word(contrast),
            Tone = ContrastText.ToneOf(contrast.Verdict),
        };
    }

    /// <summary>A panel for each level of the second factor, with a line for each set and strategy.</summary>
    private Curves Sweep(string shown) => new SweepCurves(result, Arms).Of(shown);

    private static Mark MarkOf(int series, StudyArm arm, string metric, IntervalEstimate estimate, string story) =>
        Mark.Of(series, estimate, new Digits(metric, []).Scale, story) with { Set = arm.Set };
}
