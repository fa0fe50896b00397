using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>A release's performance impact, as sentences.</summary>
internal static class ImpactText
{
    /// <summary>The rollout's performance impact; null without an upgrade.</summary>
    public static Claims? Of(ScenarioResult scenario)
    {
        if (scenario.Divergence is not { } result) return null;
        DivergenceArm[] arms = ArmsOf(scenario);
        bool isNamed = result.Arms.Count > 1;
        // A verdict on latency compares the sets itself.
        bool isJudged = scenario.Subject is not AnswerSubject.Impact && ShortRuns.Matter(scenario);
        Prose[] summary = isJudged ? [] : [.. Summary(scenario, arms, isNamed)];
        return new Claims(Topic.Impact)
        {
            MayLead = scenario.Subject is AnswerSubject.Impact,
            Conclusion = summary.FirstOrDefault(),
            Details = summary.Skip(1),
            Caveats = LeftOut(arms, isNamed).Select(text => ("impact", (Prose?)text)),
        };
    }

    /// <summary>The arms with an impact, each marked if flow-go lacks its rules.</summary>
    public static DivergenceArm[] ArmsOf(ScenarioResult scenario) =>
    [
        .. scenario.Divergence!.Arms.Where(arm => arm.Impact is not null).Select(arm =>
            arm.Drawback is null && !scenario.IsInFlowGo(arm.Set)
                ? arm with { Name = arm.Name + ArmLabels.NotInFlowGo }
                : arm),
    ];

    /// <summary>The latencies after the rollout against those before it, and then the worst during it. Of many sets,
    /// it tells those with the lowest and the highest latency.</summary>
    private static IEnumerable<Prose> Summary(ScenarioResult result, DivergenceArm[] arms, bool isNamed)
    {
        DivergenceArm[] measured = [.. arms.Where(arm => arm.Impact!.Measures.Count > 0)];
        if (measured is []) return [];
        string[] latencies = LatencySubject.Latencies(result);
        // Under cruise control, a slower release can lower the finality latency, but not a block's finalization time.
        if (latencies is not [] && measured[0].Impact!.Measures[0].Name is RolloutImpact.Finality)
            latencies = [.. latencies.Prepend("finality-p50").Distinct(StringComparer.Ordinal)];
        (SamplePeriods Sample, string Where)[] sets =
        [
            .. from sample in SamplePeriods.All(result).Where(_ => latencies is not [])
               let own = PrintedRates.ArmOf(result, sample.Set, sample.Condition)
               from arm in measured.Where(one => (one.Scenario, one.Set) == (own?.Scenario, own?.Set))
               orderby sample.In(latencies[^1], Period.After)?.Value ?? double.MaxValue
               select (sample, isNamed ? $" under {DivergenceText.Qualified(arm)}" : ""),
        ];
        if (sets is []) return measured.SelectMany(arm => OfStoredMeans(arm, isNamed));
        var worst = sets.MaxBy(one => one.Sample.In(latencies[^1], Period.During)?.Value);
        return sets.Take(1).Union(sets.TakeLast(1)).Select(one => Sentence(one, Period.After))
            .Append(Sentence(worst, Period.During)).OfType<Prose>();

        Prose? Sentence((SamplePeriods Sample, string Where) set, Period period)
        {
            Prose[] clauses = [.. latencies.Select(latency => Clause(set.Sample, latency, period)).OfType<Prose>()];
            return clauses is [] ? null : Say($"{period} the rollout{set.Where}, {Prose.Join(", and ", clauses)}.");
        }
    }

    private static Prose? Clause(SamplePeriods sample, string latency, Period period)
    {
        bool isAfter = period is Period.After;
        if (sample.In(latency, period) is not { } value || (isAfter && sample.LacksAfter)) return null;
        Prose clause = $"{Digits.SubjectOf(MetricCatalogue.Named(latency))} {PeriodClaims.Value(latency, value)}";
        if (isAfter == sample.LacksAfter || sample.In(latency, Period.Before) is not { } before) return clause;
        return $"{clause} vs {PeriodClaims.Value(latency, before)} before";
    }

    /// <summary>Records of releases before 0.9.0 have no periods.</summary>
    private static IEnumerable<Prose> OfStoredMeans(DivergenceArm arm, bool isNamed)
    {
        yield return $"After the rollout{Under(arm, isNamed)}, " + Prose.Join(", and ", arm.Impact!.Measures
            .Select(one => Say($"{Label(one)} is {FigureOf(one.After, one.Name).Cell} {one.After.Unit} vs "
                + $"{FigureOf(one.Before, one.Name).Cell} before"))) + ".";
        if (arm.Impact.Measures.Where(one => one.Peak is not null).ToArray() is not [_, ..] peaks) yield break;
        yield return Say($"In its worst {PeriodSums.PeakSeconds} s{Under(arm, isNamed)}, ") + Prose.Join(", and ",
            peaks.Select(one => Say($"{Label(one)} is {FigureOf(one.Peak!, one.Name).Wide} s"))) + ".";
    }

    private static IEnumerable<string> LeftOut(DivergenceArm[] arms, bool isNamed)
    {
        if (Runs(impact => impact.HaltedRuns) is { } halted)
            yield return $"The impact of the release leaves out {halted}, where the chain was halted afterwards.";
        if (Runs(impact => impact.ShortRuns) is { } brief)
        {
            ImpactPeriods periods = arms[0].Impact!.Periods;
            yield return $"The impact of the release leaves out {brief}: it needs sealed blocks before the rollout "
                + $"begins at {DivergenceText.Seconds(periods.BeforeUntil)} s, and a run of "
                + $"{DivergenceText.Seconds(periods.AfterUntil)} s.";
        }

        string? Runs(Func<RolloutImpact, int> count) => arms.Where(arm => count(arm.Impact!) > 0)
            .Select(arm => Strings.Count(count(arm.Impact!), "run") + Under(arm, isNamed))
            .ToArray() is [_, ..] some
            ? Strings.Joined(some, "and")
            : null;
    }

    private static Figure FigureOf(Estimate estimate, string measure) =>
        Figure.Of(estimate, Notation.WithDecimals(Decimals(measure), ""));

    private static string Under(DivergenceArm arm, bool isNamed) => isNamed ? $" under {arm.Name}" : "";

    public static string Label(MeasureImpact one) => Label(one.Name);

    public static string Label(string measure) => measure switch
    {
        RolloutImpact.Finality => "block finalization time",
        RolloutImpact.TransactionFinality => "mean time to finality",
        RolloutImpact.TransactionSeal => "mean time to seal",
        _ => measure.Replace('-', ' '),
    };

    public static int Decimals(MeasureImpact one) => Decimals(one.Name);

    private static int Decimals(string measure) => measure is RolloutImpact.SealingLag ? 1 : 3;
}
