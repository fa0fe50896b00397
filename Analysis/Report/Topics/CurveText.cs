using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the answer of a sweep over the environment, a node count or an upgrade's inputs: the verdicts by
/// level or, without any, the trend of each primary metric.</summary>
internal sealed class CurveText(ScenarioResult result)
{
    private readonly CurveLine[] lines = result.Sweep is null
        ? CurveLine.ListAll(result) : CurveLine.SelectReported(result);

    private readonly LimitRange limitRange = new(result);

    /// <summary>A sweep of the environment.</summary>
    public AnswerContent Describe(SweepCurve curve) => JudgeLevels(curve)
        + new AnswerContent
        {
            Reasons = [new UnjudgedLevels(result).Describe()],
            Drawbacks = curve.Levels.SelectMany(level => DrawbackText.Lines(level.Result, level.Result.Drawbacks)),
            Details = [RoundingNote(), result.JudgesMetrics ? PairingNote(curve) : null],
        };

    /// <summary>Sets that differ in a node count.</summary>
    public AnswerContent Describe(IReadOnlyList<CommitteeResult> committees) =>
        WithTrends(null) + new AnswerContent
        {
            Recommended =
                [.. committees.Where(committee => committee.Exclusion is null).Select(committee => committee.Set)],
            Details = [SizeAdvice(result, committees),
                .. LimitText.Exclusions(result, [.. committees.Select(committee => committee.AsPlacedSet)])],
            Notes = ["Networks of different sizes have different leaders or assignments. Their runs are not paired, "
                + "so no size wins."],
        };

    /// <summary>A sweep of an upgrade's own inputs.</summary>
    public AnswerContent DescribeUpgradeStudy()
    {
        SweepTrend trend = new(result, ReportedMetrics.OfCurve(result).First());
        Contrast? gap = trend.FindLargerGapBetweenSets();
        var diverged = DivergedSets.Of(result);
        AnswerContent opening = new()
        {
            Verdict = [diverged?.Describe(new(result) { MustNameFactor = true }), DescribeGap(gap)],
            NamesDivergedSets = diverged is not null,
        };
        return opening + WithTrends(null) + new AnswerContent
        {
            Extras =
            [
                .. result.RankingMetricsAsWritten.Select(new RankingCounts(result, new(result)).DescribeCalculatedRisk),
                .. RankingWriter.ListExcluded(result, result.Decision!, new(result)),
            ],
            Recommended = SweepTrend.Recommended(result),
            Notes = [NoVerdictText.AdviseOnSeeds(result, gap ?? trend.Steepest)],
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

    /// <summary>A level's verdict covers all conditions at once, so the harshest one would rule out every set. Beside
    /// thresholds by condition, it is therefore a detail, and only for metrics that the file names.</summary>
    private AnswerContent JudgeLevels(SweepCurve curve)
    {
        AnswerContent byLevel = WithTrends(new CurveVerdicts(result).Describe(curve));
        if (!curve.SeeksThresholds) return byLevel;
        return new() { Details = result.HasDefaultMetric ? [] : [.. byLevel.Verdict, .. byLevel.Extras] };
    }

    /// <summary>The verdicts or else the trends, beginning with the metrics that the file names. If it has only limits,
    /// their threshold is the answer.</summary>
    private AnswerContent WithTrends(RichText? verdicts)
    {
        if (!result.JudgesMetrics) return new();
        if (verdicts is not null || (limitRange.Applies && result.HasDefaultMetric))
            return new() { Verdict = [verdicts] };
        bool isNamed = result.NamesMetric && CurveLine.FindNumericFactor(result) is not null;
        IEnumerable<string> metrics = ReportedMetrics.OfCurve(result)
            .OrderBy(metric => isNamed && !result.RankingMetricsAsWritten.Contains(metric));
        RichText?[] trends = [.. SweepCurve.MetricsByPeriod(result, metrics)
            .Select(metric => new CurveTrend(result, lines, metric).Describe())];
        return new() { Verdict = trends.Take(1), Extras = trends.Skip(1) };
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
