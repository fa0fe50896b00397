using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of a sweep of the environment: the ends of each line, and the verdict at each level.</summary>
internal sealed class CurveText(ScenarioResult result, SweepCurve curve)
{
    /// <summary>Of more lines, the Answer has the two that end lowest and highest.</summary>
    private const int MostLines = 4;

    private readonly CurveLine[] lines = CurveLine.All(result, curve.Axis);

    private readonly IReadOnlyList<string> metrics = SweepCurve.MetricsOf(result);

    public Claims Of() => new(Topic.Sweep)
    {
        Conclusion = Ends(metrics[0]),
        Qualifiers = [CurveProblems.First(result, lines)],
        Details =
        [
            .. metrics.Skip(1).Select(Ends), Cause(), CurveVerdicts.Of(result, curve), ExpectationText.Answer(result),
        ],
        Drawbacks = curve.Levels.SelectMany(level => DrawbackText.Lines(level.Result, level.Result.Drawbacks)),
        Caveats = [Pairing(), ContrastText.Evidence(null, result.Seeds)],
        Tables = [.. metrics.Select(Table)],
    };

    /// <summary>What the topic of an upgrade study leaves out. Where nodes can diverge, that tells the ends itself.
    /// </summary>
    public static Claims? OfStudy(ScenarioResult result)
    {
        if (result is not { Arms.Count: > 0, Kind: StudyKind.Divergence }
            || SweepCurve.AxisOf(result.Levels.Select(one => one.Level)) is not { } axis) return null;
        CurveText text = new(result, new SweepCurve(axis, []));
        bool isOfLatency = result is { Subject: AnswerSubject.Price, TimeCompression: null };
        Prose? ends = isOfLatency ? text.Ends(ArrivalObserver.FinalP50.Name) : null;
        return new Claims(Topic.Sweep)
        {
            MayLead = false,
            Details = [ends, CurveProblems.First(result, text.lines)],
        };
    }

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

    /// <summary>The first condition that measures a metric.</summary>
    private string ConditionOf(string metric) => result.Conditions.FirstOrDefault(
        condition => result.Sets.Any(set => result.Find(metric, set, condition)?.Compared is not null),
        result.Conditions[0]);

    private Prose Ends(string metric)
    {
        string condition = ConditionOf(metric);
        IntervalEstimate? At(string set) => result.Find(metric, set, condition)?.Compared;
        if (result.Sets.All(set => At(set) is null)) return $"{Digits.Capitalized(DecisionText.NotMeasured(metric))}.";

        CurveLine[] sorted = [.. lines.OrderBy(line => At(line.Points[^1].Set)?.Value ?? double.PositiveInfinity)];
        CurveLine[] told = lines.Length <= MostLines ? lines : [sorted[0], sorted[^1]];
        Digits names = new(metric, []);
        string verb = Digits.IsPlural(MetricCatalogue.Named(metric)) ? "are" : "is";
        string subject = $"{names.Absolute}{names.Called}{Digits.Under(condition, result, metric)} {verb}";
        string rest =
            told.Length < lines.Length ? $" The other {Count(lines.Length - 2, "line")} end between these." : "";
        return Join(" ", told.Select((line, i) => Sentence(line, isFirst: i == 0))) + rest;

        Prose Sentence(CurveLine line, bool isFirst)
        {
            var (start, end) = (line.Points[0], line.Points[^1]);
            string opening = (line.Name is "" ? "" : $"with {line.Name}, ")
                + (isFirst ? subject : verb is "is" ? "it is" : "they are");
            string level = isFirst ? SweepLabels.InWords(start.Level) : start.Level.Text;
            Prose last = line.Points.Count == 1 ? "" : Say($" and {Value(end.Set)} at {end.Level.Text}");
            return $"{Digits.Capitalized(opening)} {Value(start.Set)} at {level}{last}.";
        }

        Prose Value(string set) =>
            At(set) is { } value ? new Digits(metric, [value.Value]).Text(value) : "not measured";
    }

    /// <summary>Explains a finality latency that is lower at a harsher level; null if the runs show no such cause.
    /// </summary>
    private Prose? Cause()
    {
        string? metric = metrics.FirstOrDefault(name => name.StartsWith("wait-to-finality", StringComparison.Ordinal));
        if (metric is null) return null;
        bool isExplained = lines.Any(line => line.Points.Skip(1).Any(point => point.Level.Value is not null
            && Falls(metric, line.Points[0].Set, point.Set)
            && Falls(PublicationDelays.P50.Name, line.Points[0].Set, point.Set)));
        return !isExplained ? null : "A lower latency at a slower level is no gain: cruise control lets leaders hold "
            + "their blocks for less time (the publication delay), and this latency ends at the first node that "
            + "finalizes.";
    }

    private bool Falls(string metric, string from, string to) =>
        result.Find(metric, from)?.Estimate is { Censoring: Bound.None } start
        && result.Find(metric, to)?.Estimate is { Censoring: Bound.None } end
        && (end.High ?? end.Value) < (start.Low ?? start.Value);

    private SummaryTable Table(string metric)
    {
        MetricEstimate[] shown = [.. result.Estimates.Where(one => Same(one.Metric, metric))];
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
