using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the answer of a sweep over the environment, a node count or an upgrade's inputs: the verdicts by
/// level, and then the primary metrics along each line of sets.</summary>
internal sealed class CurveText(ScenarioResult result)
{
    private readonly CurveLine[] lines = result.Sweep is null
        ? CurveLine.ListAll(result) : CurveLine.SelectReported(result);

    private readonly LimitRange limitRange = new(result);

    /// <summary>False if an earlier line of the Answer has named the factor.</summary>
    public bool NamesAxis { get; init; } = true;

    private CurveMetric[] ReportedCurves => field ??=
    [
        .. SweepCurve.MetricsByPeriod(result, ListMetrics()).Union(HarmMetrics()).Select((metric, i) =>
            new CurveMetric(result, lines, metric, isFirst: i == 0)
            { NamesAxis = i == 0 && NamesAxis && !limitRange.Applies }),
    ];

    /// <summary>The curve of each deciding metric.</summary>
    public IEnumerable<RichText> Sentences => ReportedCurves.SelectMany(metric => metric.Sentences());

    private string[] CountedProblems => [.. ReportedCurves.Select(metric => metric.CountedProblem).OfType<string>()];

    /// <summary>A sweep of the environment.</summary>
    public AnswerContent Describe(SweepCurve curve) => WithCurveSentences(new CurveVerdicts(result).Describe(curve))
        + new AnswerContent
        {
            Reasons = [new UnjudgedLevels(result).Describe()],
            Drawbacks = curve.Levels.SelectMany(level => DrawbackText.Lines(level.Result, level.Result.Drawbacks)),
            Assumptions = [("levels", RoundingNote()), ("levels", result.JudgesMetrics ? PairingNote(curve) : null)],
        };

    /// <summary>Sets that differ in a node count.</summary>
    public AnswerContent Describe(IReadOnlyList<CommitteeResult> committees) =>
        WithCurveSentences(null) + new AnswerContent
        {
            Recommended =
                [.. committees.Where(committee => committee.Exclusion is null).Select(committee => committee.Set)],
            Assumptions = [("limits", SizeAdvice(result, committees))],
            Details = LimitText.Exclusions(result, [.. committees.Select(committee => committee.AsPlacedSet)]),
            Notes = ["Networks of different sizes have different leaders or assignments. Their runs are not paired, "
                + "so no size wins."],
        };

    /// <summary>A sweep of an upgrade's own inputs.</summary>
    public AnswerContent DescribeUpgradeStudy()
    {
        SweepTrend trend = new(result, ReportedMetrics.OfCurve(result).First());
        Contrast? gap = trend.FindLargerGapBetweenSets();
        return WithCurveSentences(DescribeGap(gap)) + new AnswerContent
        {
            Evidence =
            [
                .. result.RankingMetricsAsWritten.Select(new RankingCounts(result, new(result)).DescribeCalculatedRisk),
                .. RankingWriter.ListExcluded(result, result.Decision!, new(result)),
            ],
            Recommended = SweepTrend.Recommended(result),
            Assumptions = [("seeds", NoVerdictText.AdviseOnSeeds(result, gap ?? trend.Steepest))],
            Details = LimitText.Exclusions(result, result.Decision!.Ranking),
        };
    }

    /// <summary>How to learn which sizes meet the limits; null if the runs show that.</summary>
    public static string? SizeAdvice(ScenarioResult result, IReadOnlyList<CommitteeResult> committees)
    {
        if (committees.Any(committee => committee.Exclusion is SetPlace.LimitUnconfirmed))
            return $"Some limits are not confirmed: {LimitText.Advice(result)}.";
        if (committees[0].MeetsLimits is not null) return null;
        string example = committees[0].VariedRole is Role.Consensus
            ? "{ metric: epoch-end-error, within: 1s }"
            : "{ metric: tx-seal-p50, max: 15s }";
        return $"To see which sizes these settings support, add 'limits', such as {example}.";
    }

    /// <summary>The metrics to report, those that the file names first. If it has limits and ranks no sets, that is the
    /// metric of the limit that bounds the sweep.</summary>
    private IEnumerable<string> ListMetrics()
    {
        bool ranksNoSets = result is { HasDefaultMetric: true, Curve: null or { Levels: [] } };
        if (limitRange.Applies && ranksNoSets) return [limitRange.BindingLimit.Metric];
        bool isNamed = result.NamesMetric && CurveLine.FindNumericFactor(result) is not null;
        return ReportedMetrics.OfCurve(result)
            .OrderBy(metric => isNamed && !result.RankingMetricsAsWritten.Contains(metric));
    }

    /// <summary>An upgrade's incorrect seals and halts, which are told whether or not they decide.</summary>
    private IEnumerable<string> HarmMetrics()
    {
        if (!result.Subject.IsUpgrade()) return [];
        return new[] { WindowMetrics.IncorrectSeal.Name, WindowMetrics.Halted.Name }
            .Where(harm => result.Divergence!.Arms.Any(arm => PrintedRates.CountOf(arm, harm)?.Events > 0));
    }

    /// <summary>The verdicts, with the curves' sentences as their evidence; empty if the file judges no
    /// metric.</summary>
    /// <param name="verdicts">Null to make those sentences the verdict.</param>
    private AnswerContent WithCurveSentences(RichText? verdicts)
    {
        if (!result.JudgesMetrics) return new();
        AnswerContent content = new() { CountedProblems = CountedProblems };
        return verdicts is null ? content with { Verdict = [.. Sentences] }
            : content with { Verdict = [verdicts], Evidence = [.. Sentences] };
    }

    /// <summary>Relates the shares in the sets' names to the simulated ones; null if they are the same.</summary>
    private string? RoundingNote()
    {
        string[] rounded = [.. result.Levels.Select(entry => entry.Level)
            .Where(level => level.ForDisplay.Nodes is { } nodes && level.Value - nodes.Value > 1e-9)
            .Select(level => $"{level.Text} to {SweepLabels.Brief(level)}").Distinct()];
        return rounded is [] ? null : $"The shares in set names are rounded down: {Strings.Capped(rounded, "and")}.";
    }

    private string? PairingNote(SweepCurve curve)
    {
        const string ByLevel = "Each level is tested by itself, and a paired change is from its first set.";
        if (curve.Levels is []) return result.VariesNodeCounts ? null : $"A paired change is from {result.Sets[0]}.";
        if (result is { PrimaryMetrics.Count: > 0, HasDefaultMetric: false }) return ByLevel;
        return $"{ByLevel} Sets are ranked by {ArrivalObserver.FinalP50.Name}, because the scenario has no 'decides'.";
    }

    /// <summary>A significant difference between two sets at one level; otherwise null.</summary>
    private string? DescribeGap(Contrast? gap)
    {
        if (gap is not { IsSignificant: true }) return null;
        DisplayNames names = new(result);
        return $"{names.Set(gap.Set)} differs significantly from {names.Set(gap.Reference)} in "
            + $"{names.Metric(gap.Metric)}{MetricFormatter.Under(gap, result)}.";
    }
}
