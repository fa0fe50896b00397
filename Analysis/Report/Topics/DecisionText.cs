using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.ContrastText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>The summary of a comparison of parameter sets.</summary>
internal static class DecisionText
{
    private const string Another = "name another metric under 'decides'";

    public static Claims Of(ScenarioResult result, ScenarioResult marked)
    {
        Claims claims = new(Topic.Study) { Tables = [ResultBlocks.Details(result)] };
        if (result.Unchanged.NoSetCanDiffer) return claims;
        Decision? decision = result.Decision;
        Contrast? gain = decision is null ? null
            : ReadoutLeads.Improvement(result, decision) ?? decision.Gains.FirstOrDefault();
        claims = claims with
        {
            Caveats = [Evidence(gain, result.Seeds)],
            DependsOnSeeds = IsLimitedBySeeds(gain),
            Drawbacks = DrawbackText.Lines(result, result.Drawbacks),
            Notes = [.. Unrated(result), .. Model(result)],
        };
        if (result.HasUntestedSet) return claims;

        // Without a primary metric, another topic has the conclusion.
        if (decision is null) return claims;

        // If only one set meets the limits, the decision says that.
        bool asksForLimits = result.HasDefaultMetric && decision.Ranking.Count(set => set.IsEligible) > 1;
        Prose? asked =
            asksForLimits && !new LimitRange(result).Applies ? LimitText.Answer(marked, marked.Decision!) : null;
        Readout readout = new(result, decision);
        claims = asked is null ? readout.AddedTo(claims)
            : claims with { Conclusion = asked, Details = [readout.Text(hasLimits: !result.HasDefaultMetric)] };
        return claims with
        {
            Details = [SweepOpening.RangeEnd(result, decision)],
            Favoured = asksForLimits ? [.. decision.Ranking.Where(set => set.IsEligible).Select(set => set.Set)]
                : Favoured(result, decision),
            Praised = [.. claims.Praised, .. result.Sweep?.Thresholds ?? [], .. Commended(result, decision)],
            Provisos = [DefaultMetric(result), ("seeds", NoVerdictText.OnSeeds(result, decision))],
            Minor = LimitText.Exclusions(result, decision.Ranking),
        };
    }

    /// <summary>Says which metric ranks the sets, if the scenario names none; otherwise null.</summary>
    public static (string Label, Prose? Text) DefaultMetric(ScenarioResult result) =>
        ("ranking", !result.HasDefaultMetric ? null
            : $"Ranked by {result.PrimaryMetrics[0]}, because the scenario has no 'decides'.");

    /// <summary>The sets that the decision's sentence may call better, ahead, best or equivalent.</summary>
    public static string[] Favoured(ScenarioResult result, Decision decision) =>
    [
        .. ReadoutLeads.Recommended(result, decision),
        .. decision.At(SetPlace.Unbeaten).Where((set, i) =>
            i == 0 || IsAbout(decision, set) || decision.Outcome is not DecisionOutcome.Inconclusive)
            .Except(decision.FalseGains.Select(gain => gain.Set)),
    ];

    /// <summary>The leaders that the Answer says beat the baseline, or are ahead of it.</summary>
    private static IEnumerable<string> Commended(ScenarioResult result, Decision decision) =>
        ReadoutLeads.Named(result, decision).Intersect([.. decision.Standing.Improvers, .. decision.Standing.Ahead]);

    private static bool IsAbout(Decision decision, string set) => decision.Leader == set || decision.Reference == set;

    public static string NotMeasured(ScenarioResult result, string metric)
    {
        string lead = $"no run measured {metric}";
        if (CompressionText.Removes(result, metric)) return $"{lead}, as time is compressed; {CompressionText.Remedy}";
        if (ScheduleDrift.Has(metric) && LacksSchedule(result)) return $"{lead}, as {BoundText.NoSchedule}; {Another}";
        if (RateMetrics.Find(metric) is { IsOfExposed: false })
            return $"{lead}, as no node of its role had such a start; {Another}";
        return $"{lead}; lengthen the runs, or "
            + (PeriodMetrics.Find(metric) is null ? "remove it from 'decides'" : "name another period under 'decides'");
    }

    public static bool LacksSchedule(ScenarioResult result) =>
        result.Samples.SelectMany(sample => sample.Runs).Any(run => run.HasNoSchedule);

    /// <summary>Whether the winner wins by the exclusion of its rivals, and not by a gain.</summary>
    public static bool WinsByExclusion(Decision decision) => decision.Winners.Count == 1
        && (Rivals(decision).Length > 0 || decision.At(SetPlace.Beaten).Count == 0 || decision.Gains.Count == 0);

    /// <summary>Sets that beat the winner, but may break a limit.</summary>
    private static string[] Rivals(Decision decision) =>
        [.. decision.At(SetPlace.LimitUnconfirmed).Where(set => decision.Beats(set, decision.Winners[0]))];

    private static IEnumerable<string> Unrated(ScenarioResult result) => result.Estimates
        .Any(one => one.VersusBaseline is { Verdict: Claim.Differs, IsDirected: true, IsMixed: false })
        ? ["A set that stalls more (latencies over 10 s) gets no 'better' in per-view or per-block metrics."]
        : [];

    /// <summary>A note on whether the model's assumptions were tested.</summary>
    public static IEnumerable<string> Model(ScenarioResult result) =>
        UnchangedText.Tested(result) is [_, ..] tested
            && result.Problems.All(problem => problem.Kind != ProblemKind.VerdictReversed)
            ? [$"No verdict was reversed with {Capped(tested, "or")}."]
        : result is { Assumptions.Count: > 0, Challenges.Count: 0, Decision.Outcome: DecisionOutcome.Winner }
            ? [(result.Arms.Count > 0 ? "'flowsim sensitivity' varies the study's inputs and"
                : "'flowsim robustness' varies") + $" the {Count(result.Assumptions.Count, "model assumption")} "
                + "behind this."]
        : [];
}
