using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;
using Point = (string Set, FlowSim.Analysis.Result.FactorLevel Level);

namespace FlowSim.Analysis.Report;

/// <summary>Words the levels of a sweep at which the limits are met, as in <c>The limits are met from 1 up to 3, but
/// not at 4</c>.</summary>
internal sealed class LimitRange(ScenarioResult result)
{
    private readonly ILookup<string, BoundResult> limitsBySet =
        result.Bounds.Where(bound => bound.Key is BoundKey.Limits).ToLookup(bound => bound.Set);

    /// <summary>The lines with the levels that a limit judges, lowest first.</summary>
    private CurveLine[] Lines => field ??=
    [
        .. CurveLine.SelectReported(result)
            .Select(line => line with { Points = [.. line.Ascending.Where(point => limitsBySet.Contains(point.Set))] })
            .Where(line => line.Points is not []),
    ];

    /// <summary>Whether the result is a sweep with limits.</summary>
    public bool Applies => Lines is not [];

    /// <summary>The limit that bounds the sweep: the one that most levels break, or else may break.</summary>
    public BoundResult BindingLimit => limitsBySet.SelectMany(set => set).GroupBy(bound => bound.Entry)
        .OrderByDescending(checks => checks.Max(bound => bound.Verdict))
        .ThenByDescending(checks => checks.Count(bound => bound.Verdict is not BoundVerdict.Met))
        .First().First();

    /// <summary>For instance <c>the limit on p99 finality latency</c>.</summary>
    public string Subject =>
        HasSeveralLimits ? "the limits" : $"the limit on {LabelOf(BindingLimit)}{BoundText.NamePeriod(BindingLimit)}";

    public bool HasSeveralLimits => limitsBySet.SelectMany(set => set).DistinctBy(bound => bound.Entry).Skip(1).Any();

    /// <summary>Whether the text gives a set's verdict.</summary>
    public bool Mentions(string set) => Lines.Any(line => line.Points.Any(point => point.Set == set));

    /// <summary>The sentences for all lines of the sweep. Lines with the same verdicts share theirs.</summary>
    public string Text()
    {
        string subject = MetricFormatter.Capitalized(Subject);
        string factorName = new LevelNames(result).Key;
        var linesByVerdicts =
            Lines.GroupBy(line => string.Join("; ", Clauses(line.Points, factorName: null))).ToArray();
        if (linesByVerdicts.Length > 1)
        {
            IEnumerable<RichText> items =
                linesByVerdicts.Select(same => RichText.Say($"{CurveLine.JoinNames(same)}: {same.Key}"));
            return AnswerLines.List($"{subject}, by {factorName}", items)!.Text;
        }

        (string verb, string pronoun) = HasSeveralLimits ? ("are", "They are") : ("is", "It is");
        if (Lines is not [{ Name: "" }])
            subject = $"With {CurveLine.JoinNames(Lines)}, {MetricFormatter.InLowerCase(subject)}";
        return string.Join('\n',
            Clauses(Lines[0].Points, factorName)
                .Select((clause, i) => $"{(i == 0 ? $"{subject} {verb}" : pronoun)} {clause}."));
    }

    /// <summary>Predicates for one line, such as <c>met from 1 up to 3, but not at 4</c>.</summary>
    /// <param name="factorName">What the first clause calls the factor; null if a heading has named it.</param>
    private IEnumerable<string> Clauses(IReadOnlyList<Point> points, string? factorName)
    {
        Point[] met = PointsWith(BoundVerdict.Met), missed = PointsWith(BoundVerdict.Missed), unconfirmed =
            PointsWith(BoundVerdict.Unknown);
        // Read the range towards the level that breaks a limit.
        bool isMissedBelow = met is [var low, ..] && missed is [.., var last]
            && points.TakeWhile(point => point != low).Contains(last);
        if (isMissedBelow) points = [.. points.Reverse()];
        if (met is not [])
        {
            bool isRarelyBroken = met.Any(point => LimitText.RarelyBroken(result, point.Set).Any());
            Point[] nearest = NearestBreaches(points);
            yield return $"met{(isRarelyBroken ? " in typical runs" : "")} {NameLevels(met)}"
                + (nearest is [] ? "" : $", but not at {Joined(nearest.Select(NameBreach), "or")}");
        }
        else if (missed is not [])
        {
            yield return $"not met {NameLevels(missed)}";
        }

        foreach (IGrouping<UnknownCause?, Point> same in unconfirmed.GroupBy(point => WorstLimit(point).Cause))
            yield return $"not confirmed {NameLevels([.. same])} ({BoundText.Reason(same.Key!.Value)})";

        Point[] PointsWith(BoundVerdict verdict) => [.. points.Where(point => WorstLimit(point).Verdict == verdict)];

        string NameLevels(Point[] entries)
        {
            string everyLevel = met is [] ? "at any level, " : "at every level, ";
            if (entries.Length < Math.Max(2, points.Count)) everyLevel = "";

            // Only the first clause names the factor.
            string factor = factorName is null ? "" : $"for {factorName} ";
            factorName = null;
            return everyLevel + factor
                + SweepLabels.Ranges([.. points.Select(point => (point.Level, entries.Contains(point)))]);
        }
    }

    /// <summary>The first level on either side of each range that breaks a limit.</summary>
    private Point[] NearestBreaches(IReadOnlyList<Point> points)
    {
        Point[] judged = [.. points.Where(point => WorstLimit(point).Verdict is not BoundVerdict.Unknown)];
        // Levels that are not numbers have no order, so all of those that break a limit are named.
        return [.. judged.Where((point, i) => !IsMet(i) && (IsMet(i - 1) || IsMet(i + 1) || !point.Level.IsNumber))];

        bool IsMet(int at) => at >= 0 && at < judged.Length && WorstLimit(judged[at]).Verdict is BoundVerdict.Met;
    }

    private BoundResult WorstLimit(Point point) => limitsBySet[point.Set].MaxBy(bound => bound.Verdict)!;

    /// <summary>A level with the limit that it breaks and the condition, where there are several.</summary>
    private string NameBreach(Point point)
    {
        BoundResult broken = WorstLimit(point);
        string under = broken.Condition == result.Conditions[0] ? "" : MetricFormatter.Under(broken.Condition, result);
        string which = (HasSeveralLimits ? LabelOf(broken) : "") + under;
        return SweepLabels.Brief(point.Level) + (which is "" ? "" : $" ({which.TrimStart()})");
    }

    private string LabelOf(BoundResult limit) => result.LabelledMetric(limit.Metric).DisplayName;
}
