using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.ExposureValues;
using static FlowSim.Analysis.Text.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Words how far execution nodes were exposed, that is, started in a way that could make them diverge. It also
/// says which counts hold only for the observed period.</summary>
internal static class ExposureText
{
    /// <summary>The claims on an upgrade in which an execution node could diverge; otherwise null.</summary>
    public static AnswerContent? Describe(ScenarioResult result)
    {
        if (!result.Subject.IsUpgrade() || !ReportedMetrics.CountsExposure(result)) return null;
        DivergenceResult rates = result.Divergence!;
        ArmExposure[] arms =
            [.. rates.Arms.Select(arm => arm.Exposure).OfType<ArmExposure>().Where(arm => !arm.IsZeroByConstruction)];
        if (arms.Length == 0) return null;
        string? noExposure = arms.All(IsUnexposed)
            ? "No start was exposed: no execution node ran the new image on old blocks." : null;

        // A zero without an exposed start says nothing of the risk, so the Answer to that question has it.
        bool isAsked = result.Runs > 1 && ReportedMetrics.ShowsExposure(result)
            && (result.PrimaryMetrics is not [var main, ..] || RankingLeaders.CountsDivergence(main));
        RichText?[] remarks =
            [DescribeTimeBehind(rates), isAsked ? null : noExposure, ExplainNoExposure(arms), BugNote(arms)];
        RichText[] sentences = [.. remarks.OfType<RichText>()];
        RichText?[] riskText = sentences.Length == 0 ? [] : [RichText.Join(" ", sentences)];
        ExposureTable table = new(result);
        return new AnswerContent
        {
            Reasons = [isAsked ? noExposure : null],
            Details = [.. riskText, .. ListPeriodCaveats(rates, arms)],
            Tables = result.Runs > 1 ? [table.BuildTable(), .. table.ByTimeBehind()] : [],
        };
    }

    /// <summary>How far behind the exposed starts were, which decides their risk.</summary>
    private static RichText? DescribeTimeBehind(DivergenceResult rates)
    {
        RiskCurve[] curves = RiskCurve.Compute(rates);
        if (curves.Length == 0) return null;
        double[] times = [.. curves.SelectMany(curve => curve.SecondsBehind)];
        RichText[] timeRange = [Time(times.Min()), Time(times.Max())];
        RichText range = RichText.Join(" to ", timeRange.Distinct());
        return Say($"Exposed starts were {range} behind")
            + (curves is [var only] ? Say($"; {DescribeRisks(only)}.") : " the activation.");
    }

    /// <summary>The risk for a minute, an hour and a day behind, up to the first that is all but certain.</summary>
    private static RichText DescribeRisks(RiskCurve curve)
    {
        List<RichText> parts = [];
        foreach (double time in (double[])[RiskCurve.Minute, RiskCurve.Hour, RiskCurve.Day])
        {
            double risk = curve.RiskAt(time);
            parts.Add(Say($"{RiskText.Percent(risk)} at {Time(time)}"));
            if (risk > 0.99) break;
        }

        return Say($"at {Notation.ChunkRate.Text(curve.ChunksPerSecond)}, the calculated risk is ")
            + RichText.Join(", ", parts);
    }

    private static string? BugNote(ArmExposure[] arms) => arms.Any(arm => arm.HasOtherExposure)
        ? "The risk under a bug leaves out starts that also apply the wrong rules."
        : null;

    /// <summary>Explains a result without an exposed start, although the plan allows one.</summary>
    private static string? ExplainNoExposure(ArmExposure[] arms) =>
        arms.All(arm => IsUnexposed(arm) && arm.PauseOutlastsBackups)
            ? "The pause at the height ('swap-delay') outlasts the backups' age, so a node with the new image "
                + "restores no old block."
            : null;

    private static bool IsUnexposed(ArmExposure arm) =>
        arm is { IsExposureTimesRisk: true, Risk: null, DivergedPerUpgrade: { Value: 0, CensoredRuns: 0 } };

    /// <summary>Says why a longer window would show more diverged nodes or exposed starts.</summary>
    private static IEnumerable<string> ListPeriodCaveats(DivergenceResult rates, ArmExposure[] arms)
    {
        string observed = $"the {PeriodText.Length(rates)} observed";
        string[] causes = [.. arms.OrderBy(arm => arm.Source).Select(CauseOf).OfType<string>().Distinct()];
        if (causes.Length > 0)
        {
            yield return $"{MetricFormatter.Capitalized(Strings.Joined(causes, "or"))}, more nodes can diverge "
                + $"the longer the network runs. The counts hold only for {observed}.";
        }

        if (rates.Arms.Any(arm => arm.HasOlderBackups))
            yield return "The backups are older than the runs, so only the calculated risk uses their whole age.";
        else if (arms.Any(arm => arm is { IsExposureTimesRisk: true, OutlastsWindow: true }))
            yield return $"Starts outside {observed} are exposed too; a longer 'divergence-window' counts them.";
    }

    private static string? CauseOf(ArmExposure arm) => arm.Source switch
    {
        ExposureSource.ColdBug or ExposureSource.Bug => "with a bug",
        ExposureSource.Rolling => "under rolling",
        ExposureSource.OldBlocks when arm.HasOutdatedNodes => "for outdated nodes",
        _ => null,
    };
}
