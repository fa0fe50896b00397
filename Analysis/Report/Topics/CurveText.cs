using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of a sweep of the environment, of a node count or of an upgrade: the verdicts by level, and
/// then each line in each deciding metric.</summary>
internal sealed class CurveText(ScenarioResult result)
{
    private readonly CurveLine[] lines = result.Sweep is null ? CurveLine.All(result) : CurveLine.Told(result);

    private readonly LimitRange limits = new(result);

    /// <summary>False if an earlier line of the Answer has named the factor.</summary>
    public bool NamesAxis { get; init; } = true;

    private CurveMetric[] Told => field ??=
    [
        .. SweepCurve.ByPeriod(result, Metrics()).Union(Harms()).Select((metric, i) =>
            new CurveMetric(result, lines, metric, isFirst: i == 0)
            { NamesAxis = i == 0 && NamesAxis && !limits.Applies }),
    ];

    /// <summary>The curve of each deciding metric.</summary>
    public IEnumerable<Prose> Sentences => Told.SelectMany(metric => metric.Sentences());

    private string[] CountedProblems => [.. Told.Select(one => one.CountedProblem).OfType<string>()];

    private bool FollowsOutcomes => AnswerForm.IsOfOutcomes(result);

    /// <summary>The curves of a study's diverged runs, and of its other measures of divergence that are not 0.
    /// </summary>
    public IEnumerable<Prose> OfDivergence()
    {
        IEnumerable<string> sizes = result.Decides.Where(metric => ReadoutLeads.IsOfDivergence(metric)
            && result.Estimates.Any(one => one.Metric == metric && one.Estimate?.Value > 0));
        return sizes.Prepend(Tally.DivergedRuns.Metric).Distinct().SelectMany((metric, i) =>
            new CurveMetric(result, lines, metric, isFirst: i == 0) { NamesAxis = i == 0 && NamesAxis }.Sentences());
    }

    /// <summary>A sweep of the environment.</summary>
    public Claims Of(SweepCurve curve) => OfEnvironment(curve) with
    {
        Caveats = [ContrastText.Evidence(null, result.Seeds)],
        Tables = [ResultBlocks.Details(result)],
    };

    /// <summary>Sets that differ in a node count.</summary>
    public Claims Of(IReadOnlyList<CommitteeResult> committees)
    {
        return WithLines(new(Topic.Study), null) with
        {
            Favoured = [.. committees.Where(one => one.Exclusion is null).Select(one => one.Set)],
            Provisos = [("limits", SizeAdvice(result, committees))],
            Minor = LimitText.Exclusions(result, [.. committees.Select(one => one.Placed)]),
            Caveats = [ContrastText.Evidence(null, result.Seeds)],
            Tables = [ResultBlocks.Details(result)],
            Notes = ["Networks of different sizes have different leaders or assignments. Their runs are not paired, "
                + "so no size wins."],
        };
    }

    /// <summary>Adds the sweep of an upgrade's own inputs to its study's claims.</summary>
    public Claims AddedTo(Claims study)
    {
        SweepTrend trend = new(result, ShownMetrics.OfCurve(result).First());
        Contrast? gap = trend.BetweenSets();
        string? advice = FollowsOutcomes ? null : NoVerdictText.OnSeeds(result, gap ?? trend.Steepest);
        return WithLines(study, Verdict(gap)) with { Provisos = [("seeds", advice)] };
    }

    /// <summary>The curve of an upgrade study, whose own topic has the tables; null without one.</summary>
    public static Claims? OfStudy(ScenarioResult result) =>
        result is { Arms.Count: > 0, Curve: { } curve } && result.Subject.IsOfUpgrade()
            ? new CurveText(result).OfEnvironment(curve)
            : null;

    /// <summary>How to learn which sizes meet the limits; null if the runs show that.</summary>
    public static string? SizeAdvice(ScenarioResult result, IReadOnlyList<CommitteeResult> committees)
    {
        if (committees.Any(one => one.Exclusion is SetPlace.LimitUnconfirmed))
            return $"Some limits are not confirmed: {LimitText.Advice(result)}.";
        if (committees[0].MeetsLimits is not null) return null;
        string example = committees[0].Varied is Role.Consensus
            ? "{ metric: epoch-end-error, within: 1s }"
            : "{ metric: tx-seal-p50, max: 15s }";
        return $"To see which sizes these settings support, add 'limits', such as {example}.";
    }

    /// <summary>What the file names comes first. If it ranks no sets, that is the metric of its limit.</summary>
    private IEnumerable<string> Metrics()
    {
        if (limits.Applies && result is { HasDefaultMetric: true, Curve: null or { Levels: [] } })
            return [limits.Binding.Metric];
        bool isNamed = result.NamesMetric && CurveLine.NumericFactor(result) is not null;
        return ShownMetrics.OfCurve(result).OrderBy(metric => isNamed && !result.Decides.Contains(metric));
    }

    /// <summary>An upgrade's incorrect seals and halts, which are told whether or not they decide.</summary>
    private IEnumerable<string> Harms()
    {
        if (!result.Subject.IsOfUpgrade()) return [];
        return new[] { WindowMetrics.IncorrectSeal.Name, WindowMetrics.Halted.Name }
            .Where(harm => result.Divergence!.Arms.Any(arm => PrintedRates.CountOf(arm, harm)?.Events > 0));
    }

    /// <param name="verdicts">Null if the values are the conclusion.</param>
    private Claims WithLines(Claims claims, Prose? verdicts)
    {
        // Without a metric, the outcomes are the Answer, and a verdict only follows them.
        if (FollowsOutcomes) return claims with { Details = [verdicts] };
        Prose[] values = [.. Sentences];
        claims = claims with { ToldProblems = CountedProblems };
        if (verdicts is not null) return claims with { Conclusion = verdicts, Details = values };
        return claims with { Conclusion = values.FirstOrDefault(), Qualifiers = values.Skip(1) };
    }

    private Claims OfEnvironment(SweepCurve curve)
    {
        bool isRanked = !FollowsOutcomes || curve.Levels.Any(level => level.Decision.Winners is not []);
        return WithLines(new(Topic.Sweep), isRanked ? new CurveVerdicts(result).Of(curve) : null) with
        {
            Details = [new UnjudgedLevels(result).Text()],
            Drawbacks = curve.Levels.SelectMany(level =>
                DrawbackText.Lines(level.Result, [.. level.Result.Drawbacks.Where(ArmText.IsTold)])),
            Caveats = [("levels", Rounding()), ("levels", Pairing(curve))],
        };
    }

    /// <summary>Relates the shares in the sets' names to the simulated ones; null if they are the same.</summary>
    private string? Rounding()
    {
        string[] rounded = [.. result.Levels.Select(one => one.Level)
            .Where(level => level.Shown.Nodes is { } nodes && level.Value - nodes.Value > 1e-9)
            .Select(level => $"{level.Text} to {SweepLabels.Brief(level)}").Distinct()];
        return rounded is [] ? null : $"The shares in set names are rounded down: {Strings.Capped(rounded, "and")}.";
    }

    private string? Pairing(SweepCurve curve)
    {
        const string ByLevel = "Each level is tested by itself, and a paired change is from its first set.";
        if (curve.Levels is []) return result.Committees is null ? $"A paired change is from {result.Sets[0]}." : null;
        if (result is { PrimaryMetrics.Count: > 0, HasDefaultMetric: false }) return ByLevel;
        return $"{ByLevel} Sets are ranked by {ArrivalObserver.FinalP50.Name}, because the scenario has no 'decides'.";
    }

    /// <summary>A significant difference between two sets at one level; otherwise null.</summary>
    private string? Verdict(Contrast? gap)
    {
        if (gap is not { IsSignificant: true }) return null;
        ReadoutNames names = new(result);
        return $"{names.Set(gap.Set)} differs significantly from {names.Set(gap.Reference)} in "
            + $"{names.Metric(gap.Metric)}{MetricFormatter.Under(gap, result)}.";
    }
}
