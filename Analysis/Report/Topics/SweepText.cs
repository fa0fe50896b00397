using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>How the risk of an upgrade depends on the factors of a sweep.</summary>
/// <param name="other">The metric to tell; null for the main one.</param>
internal sealed class SweepText(ScenarioResult result, string? other = null)
{
    private readonly string metric = other ?? ArmText.MainMetric(result);
    private readonly StudyArm[][] lines = [.. StudyArm.Lines(result.Arms.Where(arm => result.Sets.Contains(arm.Set)))];

    private string Factor => result.Arms[0].Factors[0].Factor;

    /// <summary>The metric in which the sentences give the primary one.</summary>
    private string Told => ExposureFigures.Shown(result, metric);

    private string Called => MetricCatalogue.Named(Told).Called;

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
            Any(result, WindowMetrics.Halted.Name, one => one.Value > 0) ? [WindowMetrics.Halted.Name] : []),
    ];

    /// <summary>The primary metric. If it counts diverged execution nodes, their exposure and risk follow, unless
    /// those have no values or are zero by construction.</summary>
    public static string[] Explained(ScenarioResult result)
    {
        string main = ExposureFigures.Shown(result, ArmText.MainMetric(result));
        MetricDefinition known = MetricCatalogue.Named(main);
        if (known != WindowMetrics.Diverged && !ExposureMetrics.All.Contains(known)) return [main];
        IEnumerable<string> parts = ExposureMetrics.All.Select(part => part.Name)
            .Where(part => Any(result, part, one => one.High > 0));
        return [.. parts.Prepend(main).Distinct()];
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
        : (from gap in Contrasts
           where (gap.Metric, gap.Condition) == (metric, ends.Condition)
           let arm = ArmText.ArmOf(result, gap.Set)
           let rival = ArmText.ArmOf(result, gap.Reference)
           let size = Math.Abs(gap.Difference?.Value ?? 0)
           where arm.Strategy == rival.Strategy
               && arm.Factors.SequenceEqual(rival.Factors) && size > Math.Abs(trend)
           orderby gap.IsSignificant descending, size descending
           select gap).FirstOrDefault();

    private IEnumerable<Contrast> Contrasts => result.Verdicts.Concat(result.DivergedRuns.Listed);

    /// <summary>Diverged runs, and then the deciding metrics in the written order.</summary>
    private string[] Asked => [.. (ReadoutLeads.CountsRuns(result) ? [Tally.DivergedRuns.Metric] : (string[])[])
        .Union(result.Decides)];

    /// <summary>Whether the sentence has no verdict of its own, as that on the diverged runs covers it.</summary>
    private bool FollowsRuns => ReadoutLeads.IsOfDivergence(metric) && metric != Asked[0];

    /// <summary>Adds a sentence for each deciding metric that the sweep changes.</summary>
    public Claims AddedTo(Claims claims)
    {
        SweepText first = new(result, Asked[0]);
        // The sentence on the gravest problem counts halts and incorrect seals.
        IEnumerable<SweepText> others = Asked.Skip(1).Where(one => Tally.Of(one)?.Code is null)
            .Select(one => new SweepText(result, one))
            .Where(one => one.Ends(one.Steepest)?.Difference?.Value is > 0 or < 0);
        return claims with
        {
            Conclusion = Prose.Join(" ", others.Select(one => one.Sequel(first)).Prepend(first.Answer())),
            Qualifiers = [first.Highest()],
            Details = [first.OfSets is null ? null : first.Trend()],
            Provisos = [("seeds", first.Advice())],
            Explanations = [LargestChange()],
        };
    }

    private Prose Answer() => OfSets is not { } gap ? Trend()
        : Say($"{Digits.Capitalized(Digits.SubjectOf(MetricCatalogue.Named(Told)))} "
            + $"{ArmText.Value(result, Told, gap.Set, gap.Condition)} with {gap.Set}, vs "
            + $"{ArmText.Value(result, Told, gap.Reference, gap.Condition)} with {gap.Reference}")
            + Digits.Under(gap, result) + (gap.IsSignificant ? "." : " (not significant).");

    private Prose Trend()
    {
        StudyArm[] line = Steepest;
        if (Tally.Of(metric) is not null && Ends(line) is { SetValue: not null, ReferenceValue: not null } counts)
            return $"Under {NameOf(line)}, {Change(line, counts)}.";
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

        return $"Under {NameOf(line)}, {Change(line, ends)}.";
    }

    /// <summary>The values at both ends of a line.</summary>
    private Prose Change(StudyArm[] line, Contrast ends)
    {
        Prose from = ArmText.Value(result, Told, ends.Reference, ends.Condition);
        Prose until = ArmText.Value(result, Told, ends.Set, ends.Condition);
        (string first, string last) = ($"{Factor} {line[0].Factors[0].Text}", $"{Factor} {line[^1].Factors[0].Text}");
        if (Tally.Of(metric) is { } tally)
        {
            return Say($"{tally.Event} in {from} {tally.NounFor(0)} at {first}, and in {until} at {last}")
                + Digits.Under(ends.Condition, result) + Verdict(ends);
        }

        string verb = Digits.IsPlural(MetricCatalogue.Named(Told)) ? "go" : "goes";
        return Say($"{Called}{Digits.Under(ends, result)} {verb} from {from} at {first} to {until} at {last}")
            + Verdict(ends);
    }

    /// <summary>The trend after that of another metric, whose line it need not name again.</summary>
    private Prose Sequel(SweepText first) => first.OfSets is null && first.Steepest.SequenceEqual(Steepest)
        ? Say($"{Digits.Capitalized(Change(Steepest, Ends(Steepest)!))}.")
        : Trend();

    /// <summary>The highest count, unless the trend has it.</summary>
    private Prose? Highest()
    {
        if (Tally.Of(metric) is not { } tally || OfSets is not null || Ends(Steepest) is not { } ends) return null;
        var worst = lines.SelectMany(line => line, (line, arm) => (Line: line, Arm: arm,
            Share: result.Find(metric, arm.Set, ends.Condition)?.Estimate?.Value)).MaxBy(one => one.Share);
        if (!(worst.Share > ends.SetValue && worst.Share > ends.ReferenceValue)) return null;
        return Say($"The most is {ArmText.Value(result, metric, worst.Arm.Set, ends.Condition)} {tally.NounFor(0)}, ")
            + $"under {NameOf(worst.Line)} at {Factor} {worst.Arm.Factors[0].Text}.";
    }

    private static string NameOf(StudyArm[] line) =>
        line[0].Series + (line[0].Panel is "" ? "" : $" with {line[0].Panel}");

    private string Verdict(Contrast ends)
    {
        if (FollowsRuns || ends.IsEqual || ends.CannotDiffer) return "";
        return ends.IsSignificant ? ", a significant change" : " (not significant)";
    }

    /// <summary>What more seeds can do; null with a verdict.</summary>
    private string? Advice() => (OfSets ?? Ends(Steepest)) switch
    {
        null or { IsSignificant: true } or { IsEqual: true, Difference.Value: 0 } => null,
        { IsOpenOffZero: true } open =>
            $"Significance also allows for all other pairs of sets ({InconclusiveText.Hint(open)}).",
        var open => InconclusiveText.Advice(open),
    };

    private Prose? LargestChange() => Ends(Steepest) is not { Difference.Level: { } level } ends ? null
        : Say($"Largest change in {Called} across the sweep (paired, {level * 100:0}% CI): ")
            + Say($"{ArmTable.Difference(ExposureFigures.Shown(result, ends) with { Verdict = Claim.Undecided })}.");

    public SweepTable Table => new(result, lines, Asked);

    private bool IsFlat(StudyArm[] line) => result.Conditions.All(condition =>
        !line.DistinctBy(arm => result.Find(metric, arm.Set, condition)?.Estimate?.Value).Skip(1).Any());

    /// <summary>A series' change from its first level to its last, under the condition that shows it most clearly.
    /// </summary>
    private Contrast? Ends(StudyArm[] line) =>
        AllEnds(line).MaxBy(one => (one.IsSignificant, Math.Abs(one.Difference?.Value ?? 0), !one.IsEqual));

    private IEnumerable<Contrast> AllEnds(StudyArm[] line) => Contrasts
        .Where(one => (one.Metric, one.Set, one.Reference) == (metric, line[^1].Set, line[0].Set))
        .Take(Digits.IsWeighted(result, metric) ? 1 : int.MaxValue);
}
