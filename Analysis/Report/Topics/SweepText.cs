using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>How the risk of an upgrade depends on the factors of a sweep.</summary>
internal sealed class SweepText(ScenarioResult result)
{
    private readonly string metric = ArmText.MainMetric(result);

    private readonly StudyArm[][] lines =
        [.. StudyArm.Lines(result.Arms.Where(arm => result.Sets.Contains(arm.Set, StringComparer.Ordinal)))];

    private string Factor => result.Arms[0].Factors[0].Factor;

    /// <summary>The metric in which the sentences give the primary one.</summary>
    private string Told => ExposureFigures.Shown(result, metric);

    private string Called => MetricCatalogue.Named(Told).Called;

    private IEnumerable<StudyArm[]> BySeries =>
        lines.GroupBy(line => line[0].Series, StringComparer.Ordinal).SelectMany(same => same);

    /// <summary>The series whose metric changes most from the first sweep level to the last.</summary>
    private StudyArm[] Steepest =>
        lines.MaxBy(line => Ends(line) is { Difference: { } known } ends
            ? (Math.Abs(known.Value), !ends.IsEqual)
            : (-1, false))!;

    /// <summary>The metrics that a sweep's tables and plots show: the primary one, exposure and risk beside a
    /// divergence, and halts if there are any.</summary>
    public static string[] Metrics(ScenarioResult result) =>
    [
        .. Explained(result).Union(
            Any(result, WindowMetrics.Halted.Name, one => one.Value > 0) ? [WindowMetrics.Halted.Name] : [],
            StringComparer.Ordinal),
    ];

    /// <summary>The primary metric. If it counts diverged execution nodes, their exposure and risk follow, unless
    /// those have no values or are zero by construction.</summary>
    private static string[] Explained(ScenarioResult result)
    {
        string main = ExposureFigures.Shown(result, ArmText.MainMetric(result));
        MetricDefinition known = MetricCatalogue.Named(main);
        if (known != WindowMetrics.Diverged && !ExposureMetrics.All.Contains(known)) return [main];
        IEnumerable<string> parts = ExposureMetrics.All.Select(part => part.Name)
            .Where(part => Any(result, part, one => one.High > 0));
        return [.. parts.Prepend(main).Distinct(StringComparer.Ordinal)];
    }

    private static bool Any(ScenarioResult result, string metric, Func<IntervalEstimate, bool> isSo) =>
        result.Conditions.Any(condition => result.Sets.Any(set =>
            result.Find(metric, set, condition)?.Estimate is { } estimate && isSo(estimate)));

    /// <summary>
    /// Whether any series has paired runs at its first and last level. If not, the sets are compared as usual. So
    /// are words, which have no trend, and levels of which only some need a change to flow-go.
    /// A curve always has lines.
    /// </summary>
    public bool HasLines => result.Curve is not null
        || (lines.Any(line => Ends(line)?.Difference is not null)
            && lines.All(line => line.Any(arm => arm.Factors[0].Text.Any(char.IsAsciiDigit))
                && line.All(arm => arm.IsInFlowGo == line[0].IsInFlowGo)));

    /// <summary>Whether any cell of the tables is marked as a lower bound.</summary>
    public bool HasLowerBounds => Metrics(result).Any(shown =>
        MetricCatalogue.Named(shown).IsOfWindow && Any(result, shown, one => one.Censoring is Bound.AtLeast));

    /// <summary>The sets that the answer makes look good: those that it compares or calls the same, or the better end
    /// of a significant trend.</summary>
    public string[] Compared => OfSets is { } gap ? [gap.Set, gap.Reference]
        : Ends(Steepest) is not { Difference.Value: not 0 } ends
            ? [.. lines.SelectMany(line => (string[])[line[0].Set, line[^1].Set])]
        : !ends.IsSignificant ? [ends.Set, ends.Reference]
        : [ends.MeanGain > 0 ? ends.Set : ends.Reference];

    /// <summary>The largest difference between sets at one level, if it exceeds an insignificant trend.</summary>
    private Contrast? OfSets => Ends(Steepest) is not { IsSignificant: false, Difference.Value: var trend } ends ? null
        : (from gap in result.Verdicts
           where (gap.Metric, gap.Condition) == (metric, ends.Condition)
           let arm = ArmText.ArmOf(result, gap.Set)
           let other = ArmText.ArmOf(result, gap.Reference)
           let size = Math.Abs(gap.Difference?.Value ?? 0)
           where arm.Strategy.Equals(other.Strategy, StringComparison.Ordinal)
               && arm.Factors.SequenceEqual(other.Factors) && size > Math.Abs(trend)
           orderby gap.IsSignificant descending, size descending
           select gap).FirstOrDefault();

    public Prose Answer() => OfSets is not { } gap ? Trend()
        : Say($"{Digits.Capitalized(Digits.SubjectOf(MetricCatalogue.Named(Told)))} "
            + $"{ArmText.Value(result, Told, gap.Set, gap.Condition)} with {gap.Set}, vs "
            + $"{ArmText.Value(result, Told, gap.Reference, gap.Condition)} with {gap.Reference}")
            + Digits.Under(gap, result) + (gap.IsSignificant ? "." : " (not significant).");

    private Prose Trend()
    {
        StudyArm[] line = Steepest;
        string subject = Digits.SubjectOf(MetricCatalogue.Named(Told));
        bool isPlural = Digits.IsPlural(MetricCatalogue.Named(Told));
        if (Ends(line) is not { SetValue: not null, ReferenceValue: not null, Difference.Value: not 0 } ends)
        {
            if (Ends(line)?.Difference?.Censoring is not (null or Bound.None))
            {
                string hides = CompressionText.Hidden(result, metric) is not null ? "time compression hides"
                    : UnfinishedFindings.Censors(result) ? "the end of the runs hides"
                    : "halts hide";
                return $"Under {line[0].Series}, {hides} how {Called} {(isPlural ? "depend" : "depends")} on "
                    + $"{Factor}; the table has lower bounds.";
            }

            string seeds = Strings.Count(result.Seeds, "seed");
            string levels = $"{Factor} {line[0].Factors[0].Text} and {line[^1].Factors[0].Text}";
            return (lines.SelectMany(AllEnds).All(one => one.IsEqual) ? $"With {seeds}, {subject} the same at {levels}"
                    : $"Inconclusive with {seeds}: no change in {Called} was seen between {levels}")
                + (lines.All(IsFlat) ? "." : "; see the table for the rest.");
        }

        Prose change = Say($"{Called} {(isPlural ? "go" : "goes")} from "
            + $"{ArmText.Value(result, Told, ends.Reference, ends.Condition)} at {Factor} {line[0].Factors[0].Text}"
            + $" to {ArmText.Value(result, Told, ends.Set, ends.Condition)} at {line[^1].Factors[0].Text}")
            + Digits.Under(ends, result) + (ends.IsSignificant ? "" : " (not significant)");
        return $"Under {line[0].Series}{(line[0].Panel is "" ? "" : $" with {line[0].Panel}")}, {change}.";
    }

    public IEnumerable<Prose> Details()
    {
        if (OfSets is { } gap)
        {
            if (!gap.IsSignificant) yield return InconclusiveText.Advice(gap);
            yield return Trend();
        }
        else if (Ends(Steepest) is { Difference.Level: { } level } ends
            && ends is not { IsEqual: true, Difference.Value: 0 })
        {
            yield return FormattableString.Invariant($"Largest change across the sweep (paired, {level * 100:0}% CI): ")
                + Say($"{ArmTable.Difference(ExposureFigures.Shown(result, ends) with { Verdict = Claim.Undecided })}.")
                + ends switch
                {
                    { IsSignificant: true } => "",
                    { IsOpenOffZero: true } =>
                        $" Significance also allows for all other pairs of sets ({InconclusiveText.Hint(ends)}).",
                    _ => $" {InconclusiveText.Advice(ends)}",
                };
        }
    }

    /// <summary>A table per metric and condition.</summary>
    public IEnumerable<SummaryTable> Tables() =>
        from shown in Metrics(result)
        from condition in result.Conditions
        where result.Sets.Any(set => result.Find(shown, set, condition)?.Estimate is not null)
        select Table([shown], [condition]);

    /// <summary>The primary metric and what explains it, under all conditions; null if the metric is weighted by
    /// their chances, or a latency needs its periods and causes beside it.</summary>
    public SummaryTable? Key()
    {
        if (result.Conditions.Count > 1 && Digits.IsWeighted(result, metric)) return null;
        if (result is not { Curve: null, Causes: [] } && LatencySubject.IsOf(result)) return null;
        return Table(ExposureTable.IsInResults(result) ? Explained(result) : [Told], result.Conditions);
    }

    /// <summary>A row per series, condition and metric, and a column per level of the first sweep factor.</summary>
    private SummaryTable Table(string[] metrics, IReadOnlyList<string> conditions)
    {
        string shown = metrics[0];
        MetricDefinition definition = MetricCatalogue.Named(shown);
        string[] levels =
            [.. lines.SelectMany(line => line).Select(arm => arm.Factors[0].Text).Distinct(StringComparer.Ordinal)];
        (StudyArm First, string Condition, string Metric, string[] Sets)[] rows =
        [
            .. from line in BySeries
               from condition in conditions
               from own in metrics
               where IsFirst(own) || line.Any(arm => result.Find(own, arm.Set, condition)?.Estimate?.High > 0)
               select (line[0], condition, own, levels.Select(level => line.FirstOrDefault(arm =>
                   arm.Factors[0].Text.Equals(level, StringComparison.Ordinal))?.Set ?? "").ToArray()),
        ];
        return new SummaryTable(Digits.Capitalized(definition.Called) + CompressionText.ClockOf(result, shown)
                + (definition == WindowMetrics.Halted ? " in the window" : "")
                + $" by {Factor}{(conditions is [var only] ? Digits.Under(only, result, shown) : Period())} "
                + $"({(definition.IsOfWindow ? "95" : "90")}% CI)",
            ["", .. Labels("", ""), .. levels],
            [.. rows.Select(row => (Prose[])
            [
                row.First.Series + (row.First.IsInFlowGo ? "" : ArmLabels.NotInFlowGo)
                    + (row.First.Panel is "" ? "" : PlainTable.GroupMark + row.First.Panel),
                .. Labels(Digits.Heading(row.Condition), RowLabel(row.Metric)),
                .. row.Sets.Select(set => Cell(row.Metric, set, row.Condition)),
            ])],
            rows.Any(row => row.Sets.Any(set => Cell(row.Metric, set, row.Condition).Text is DivergenceRows.Zero))
                ? [DivergenceRows.ZeroNote] : [])
        { LabelColumns = 1 + Labels("", "").Length };

        string Period() => PeriodText.Over(result, shown);

        bool IsFirst(string own) => own.Equals(shown, StringComparison.Ordinal);

        string[] Labels(string condition, string rate) =>
            [.. conditions.Count > 1 ? [condition] : (string[])[], .. metrics.Length > 1 ? [rate] : (string[])[]];
    }

    /// <summary>Names a metric among those that explain a divergence, in few words.</summary>
    private static string RowLabel(string shown) => MetricCatalogue.Named(shown) switch
    {
        var known when known == ExposureMetrics.Diverged => "diverged nodes",
        var known when known == ExposureMetrics.Starts => "exposed starts",
        var known when known == ExposureMetrics.Risk.Metric => "risk per start",
        _ => "of all nodes",
    };

    private Prose Cell(string shown, string set, string condition)
    {
        if (result.Find(shown, set, condition)?.Estimate is not { } mean) return "-";
        if (result.IsCancelled(set, condition)) return OverrideText.NotTested;
        if (mean.Statistic is Statistic.Share || ExposureMetrics.IsCount(shown))
            return mean.High == 0 ? DivergenceRows.Zero : Figure.Of(shown, mean).Compact;
        Digits amounts = new(shown, [mean.Value]);
        return Figure.Of(mean, amounts.Notation).WithInterval(amounts.IsOfWindow || mean.Censoring is Bound.None).Wide;
    }

    private bool IsFlat(StudyArm[] line) => result.Conditions.All(condition =>
        !line.DistinctBy(arm => result.Find(metric, arm.Set, condition)?.Estimate?.Value).Skip(1).Any());

    /// <summary>A series' change from its first level to its last, under the condition that shows it most clearly.
    /// </summary>
    private Contrast? Ends(StudyArm[] line) =>
        AllEnds(line).MaxBy(one => (one.IsSignificant, Math.Abs(one.Difference?.Value ?? 0), !one.IsEqual));

    private IEnumerable<Contrast> AllEnds(StudyArm[] line) => result.Verdicts
        .Where(one => (one.Metric, one.Set, one.Reference) == (metric, line[^1].Set, line[0].Set))
        .Take(Digits.IsWeighted(result, metric) ? 1 : int.MaxValue);
}
