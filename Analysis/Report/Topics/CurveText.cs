using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of a sweep of the environment, of a node count or of an upgrade: the verdicts by level, and
/// then the ends of each line in each deciding metric.</summary>
internal sealed class CurveText(ScenarioResult result)
{
    private readonly CurveLine[] lines = CurveLine.All(result);

    private readonly string[] metrics = SweepCurve.ByPeriod(result, Asked(result));

    private CurveMetric[] Told => field ??=
        [.. metrics.Union(Harms()).Select((metric, i) => new CurveMetric(result, lines, metric, isFirst: i == 0))];

    private string[] CountedProblems => [.. Told.Select(one => one.CountedProblem).OfType<string>()];

    /// <summary>A sweep of the environment.</summary>
    public Claims Of(SweepCurve curve) => OfEnvironment(curve) with
    {
        Details = [ExpectationText.Answer(result)],
        Caveats = [ContrastText.Evidence(null, result.Seeds)],
        Tables = [ResultBlocks.Details(result)],
    };

    /// <summary>Sets that differ in a node count.</summary>
    public Claims Of(IReadOnlyList<CommitteeResult> committees)
    {
        SizeVerdicts sizes = new(result, committees);
        return WithLines(new(Topic.Study), sizes.Of(lines) ?? ExpectationText.Answer(result)) with
        {
            Favoured = [.. committees.Where(one => one.Exclusion is null).Select(one => one.Set)],
            Provisos = [("limits", sizes.Advice())],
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
        SweepTrend trend = new(result, Asked(result).First());
        Contrast? gap = trend.BetweenSets();
        return WithLines(study, Verdict(gap)) with { Provisos = [("seeds", Advice(gap ?? trend.Steepest))] };
    }

    /// <summary>The curve of an upgrade study, whose own topic has the tables; null without one.</summary>
    public static Claims? OfStudy(ScenarioResult result) =>
        result is { Arms.Count: > 0, Curve: { } curve } && result.Subject.IsOfUpgrade()
            ? new CurveText(result).OfEnvironment(curve)
            : null;

    /// <summary>The deciding metrics in the written order. A study of divergence begins with the diverged runs.
    /// </summary>
    public static IEnumerable<string> Asked(ScenarioResult result)
    {
        if (result is { Curve: null, Arms: [] }) return result.Decides.DefaultIfEmpty(ArrivalObserver.FinalP50.Name);
        if (result.Arms is []) return SweepCurve.MetricsOf(result);
        if (AnswerSubjects.HasNoRisk(result)) return UpgradeImpactText.Metrics(result).Take(1);
        if (!ReadoutLeads.CountsRuns(result)) return result.Decides;
        return result.Decides.Prepend(Tally.DivergedRuns.Metric).Distinct();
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
        Prose[] values = [.. Told.SelectMany(metric => metric.Sentences())];
        claims = claims with { ToldProblems = CountedProblems };
        if (verdicts is not null) return claims with { Conclusion = verdicts, Details = values };
        return claims with { Conclusion = values.FirstOrDefault(), Qualifiers = values.Skip(1) };
    }

    private Claims OfEnvironment(SweepCurve curve)
    {
        CurveProblems problems = new(result, lines) { Counted = CountedProblems };
        return WithLines(new(Topic.Sweep), new CurveVerdicts(result, problems).Of(curve)) with
        {
            Qualifiers = [problems.Text()],
            ToldOnsets = problems.Told,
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

    /// <summary>What more seeds can do; null with a verdict.</summary>
    private static string? Advice(Contrast? change) => change switch
    {
        null or { IsSignificant: true } or { IsEqual: true, Difference.Value: 0 } => null,
        { IsOpenOffZero: true } =>
            $"Significance also allows for all other pairs of sets ({InconclusiveText.Hint(change)}).",
        _ => InconclusiveText.Advice(change),
    };
}
