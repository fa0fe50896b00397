using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of a sweep of the environment: the ends of each line, and the verdict at each level.</summary>
internal sealed class CurveText(ScenarioResult result, SweepCurve curve)
{
    private readonly CurveLine[] lines = CurveLine.All(result, curve.Axis);

    private readonly string[] metrics = SweepCurve.ByPeriod(result, Asked(result));

    private CurveProblems Problems => field ??= new(result, lines)
    {
        Counted = metrics is [var first, ..] && Tally.Of(first) is { } tally ? tally.Code ?? "divergence" : null,
    };

    public Claims Of() => Sentences() with
    {
        Details = [ExpectationText.Answer(result)],
        Caveats = [ContrastText.Evidence(null, result.Seeds)],
        Tables = [.. metrics.Select(Table)],
    };

    /// <summary>The curve of an upgrade study, whose own topic has the tables; null without one.</summary>
    public static Claims? OfStudy(ScenarioResult result) =>
        result is { Arms.Count: > 0, Curve: { } curve } && result.Subject.IsOfUpgrade()
            ? new CurveText(result, curve).Sentences()
            : null;

    /// <summary>The sets whose values the Answer gives; none without a curve.</summary>
    public static IEnumerable<string> Quoted(ScenarioResult result) =>
        result.Curve is { } curve ? new CurveText(result, curve).Ends().SelectMany(ends => ends.Quoted) : [];

    /// <summary>A study's halts are told as problems, unless they are its main metric.</summary>
    private static IEnumerable<string> Asked(ScenarioResult result)
    {
        if (result.Arms is []) return SweepCurve.MetricsOf(result);
        if (AnswerSubjects.HasNoRisk(result)) return PriceText.Metrics(result).Take(1);
        string[] runs = ReadoutLeads.CountsRuns(result) ? [Tally.DivergedRuns.Metric] : [];
        return runs.Concat(result.Decides).Where((metric, i) => i == 0 || Tally.Of(metric)?.Code is null)
            .Select(metric => ExposureFigures.Shown(result, metric));
    }

    private Claims Sentences() => new(Topic.Sweep)
    {
        Conclusion = Ends().FirstOrDefault()?.Text(),
        Qualifiers = [Problems.Text()],
        ToldOnsets = Problems.Told,
        Details =
        [
            .. Ends().Skip(1).Select(ends => ends.Text()), Cause(),
            AnswerSubjects.HasNoRisk(result) ? null : new CurveVerdicts(result, Problems).Of(curve),
        ],
        Drawbacks = curve.Levels.SelectMany(level =>
            DrawbackText.Lines(level.Result, [.. level.Result.Drawbacks.Where(ArmText.IsTold)])),
        Caveats = [Pairing()],
    };

    private (string, Prose?) Pairing()
    {
        const string Label = "levels";
        if (curve.Levels is [])
            return (Label, result.Committees is null ? $"A paired change is from {result.Sets[0]}." : null);
        string ranking = result.PrimaryMetrics is [] || result.HasDefaultMetric
            ? $" Sets are ranked by {ArrivalObserver.FinalP50.Name}, because the scenario has no 'decides'."
            : "";
        return (Label, $"Each level is tested by itself, and a paired change is from its first set.{ranking}");
    }

    /// <summary>A study's table has no rows of zeros for its later metrics.</summary>
    private IEnumerable<CurveEnds> Ends() =>
        from metric in metrics.Index()
        let ends = new CurveEnds(result, lines, metric.Item)
        select metric.Index > 0 && result.Arms.Count > 0 ? ends.WithoutZeros() : ends;

    /// <summary>Explains a finality latency that is lower at a harsher level; null if the runs show no such cause.
    /// </summary>
    public Prose? Cause()
    {
        string[] waits = [.. metrics.Where(name => name.StartsWith("wait-to-finality", StringComparison.Ordinal))];
        if (result.Causes is []) return null;
        bool isExplained = lines.Any(line => line.Points.Skip(1).Any(point => point.Level.Value is not null
            && waits.Any(metric => Falls(metric, line.Points[0].Set, point.Set)
                && Falls(DelayBeside(metric), line.Points[0].Set, point.Set))));
        return !isExplained ? null : "A lower latency at a slower level is no gain: cruise control lets leaders hold "
            + "their blocks for less time (the publication delay), and this latency ends at the first node that "
            + "finalizes.";
    }

    /// <summary>The publication delay in the same period as a latency.</summary>
    private static string DelayBeside(string latency) => PeriodMetrics.Find(latency) is { } part
        ? PeriodMetrics.In(PublicationDelays.P50.Name, part.Period).Name
        : PublicationDelays.P50.Name;

    private bool Falls(string metric, string from, string to) =>
        result.Find(metric, from)?.Estimate is { Censoring: Bound.None } start
        && result.Find(metric, to)?.Estimate is { Censoring: Bound.None } end
        && (end.High ?? end.Value) < (start.Low ?? start.Value);

    private SummaryTable Table(string metric)
    {
        MetricEstimate[] shown = [.. result.Estimates.Where(one => one.Metric == metric)];
        string title = $"{Digits.Capitalized(new Digits(metric, []).ComparedLabel)}: medians of "
            + Count(result.Seeds, "run") + ResultTables.Interval(result);
        return new SummaryTable(title, ["", "value", ResultTables.Change, "verdict"], [.. shown.Select(Row)],
            [.. ResultTables.Notes(result, shown)]);

        Prose[] Row(MetricEstimate one)
        {
            string group = result.Conditions.Count > 1 ? Digits.Heading(one.Condition) + PlainTable.GroupMark : "";
            Contrast? change = one.VersusBaseline;
            Digits amounts = new(metric, [one.Compared?.Value], change?.Difference?.Value);
            return
            [
                group + one.Set, ResultTables.Cell(result, amounts, ResultTables.AsCompared(one), hasInterval: true),
                change is null ? "" : amounts.Paired(change.Difference),
                change is null ? "" : ContrastText.Verdict(change),
            ];
        }
    }
}
