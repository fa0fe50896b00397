using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;
using static System.FormattableString;
using static FlowSim.Analysis.Report.Prose;

namespace FlowSim.Analysis.Report;

/// <summary>A release's performance impact, as sentences and a table for terminal, Markdown and HTML.</summary>
internal static class ImpactText
{
    private static readonly string[] Order =
    [
        RolloutImpact.TransactionFinality, RolloutImpact.TransactionSeal, RolloutImpact.Finality,
        RolloutImpact.SealingLag, RolloutImpact.BlockInterval,
    ];

    /// <summary>The rollout's performance impact; null without an upgrade.</summary>
    public static Claims? Of(ScenarioResult scenario)
    {
        if (scenario.Divergence is not { } result) return null;
        DivergenceArm[] arms = ArmsOf(scenario);
        DivergenceArm[] measured = [.. arms.Where(arm => arm.Impact!.Measures.Count > 0)];
        bool isNamed = result.Arms.Count > 1;
        Prose[] summary = [.. Summary(measured, isNamed)];
        SummaryTable? table = measured.Length == 0 ? null : Table(scenario, measured, isNamed);
        return new Claims(Topic.Impact)
        {
            MayLead = scenario.Subject is AnswerSubject.Impact,
            Conclusion = summary.FirstOrDefault(),
            Details = summary.Skip(1),
            Caveats = LeftOut(arms, isNamed).Select(text => ("impact", (Prose?)text)),
            Tables = table is null ? [] : [table],
            Key = table is null ? null : table with { Notes = [] },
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

    /// <summary>
    /// The arm whose impact is reported: the arm with the lowest share of diverged runs, because divergence distorts
    /// the performance measures. Among equals, it is the one whose time to seal changed most.
    /// </summary>
    public static DivergenceArm? Shown(IEnumerable<DivergenceArm> arms) =>
        arms.Where(arm => arm.Impact?.Measures.Count > 0)
            .OrderByDescending(arm => Math.Abs(arm.Impact!.Of(RolloutImpact.TransactionSeal)?.Change.Value ?? 0))
            .MinBy(arm => (double)arm.Impact!.DivergedRuns / arm.Impact.Measures[0].Before.N);

    private static IEnumerable<Prose> Summary(DivergenceArm[] arms, bool isNamed)
    {
        if (Shown(arms) is not { } shown) yield break;
        yield return $"After the rollout{(isNamed ? $" under {DivergenceText.Qualified(shown)}" : "")}, "
            + Prose.Join(", and ", shown.Impact!.Measures
            .Where(one => one.Name is not RolloutImpact.BlockInterval).Take(2)
            .Select(one => Say($"{Label(one)} is {FigureOf(one.After, one.Name).Cell} {one.After.Unit} vs "
                + $"{FigureOf(one.Before, one.Name).Cell} before"))) + ".";
        DivergenceArm worst = arms.MaxBy(arm => arm.Impact!.Of(RolloutImpact.TransactionSeal)?.Peak?.Value ?? 0)!;
        if (worst.Impact!.Measures.Where(one => one.Peak is not null).ToArray() is [_, ..] peaks)
        {
            yield return Invariant($"In the worst {PeriodSums.PeakSeconds} s of the rollout")
                + $"{Under(worst, isNamed)}, " + Prose.Join(", and ",
                    peaks.Select(one => Say($"{Label(one)} is {FigureOf(one.Peak!, one.Name).Wide} s")))
                + ", as medians over runs.";
        }

        string[] shrinking = [.. arms.Where(arm => arm.Impact!.LagTrend <= 0).Select(arm =>
            Invariant($"{Math.Abs(arm.Impact!.LagTrend!.Value):0} blocks a minute{Under(arm, isNamed)}"))];
        if (shrinking.Length == 0) yield break;
        yield return $"Sealing is still catching up: its lag shrinks by {Strings.Joined(shrinking, "and")}. "
            + "Extend divergence-window to see it settle.";
    }

    private static SummaryTable Table(ScenarioResult scenario, DivergenceArm[] arms, bool isNamed)
    {
        TimeCompression? compression = scenario.Divergence!.Compression;
        ChangeLatency[] samples = ChangeLatency.All(scenario);
        Estimate[] all = [.. arms.SelectMany(arm => arm.Impact!.Measures).Select(one => one.Before)];
        ImpactPeriods periods = arms[0].Impact!.Periods;
        List<string> notes =
        [
            $"Before is {DivergenceText.Seconds(periods.BeforeFrom)} to {DivergenceText.Seconds(periods.BeforeUntil)} "
                + $"s of simulated time, after is {DivergenceText.Seconds(periods.AfterFrom)} to "
                + $"{DivergenceText.Seconds(periods.AfterUntil)} s.",
        ];
        notes.Add("The restarts also shift these values. Compare a small change with that of an unchanged release, "
            + "'switches: {}'.");
        if (compression is not null && arms.Any(arm => arm.Impact!.LagTrend is not null))
        {
            notes.Add("Time is compressed. While sealing does not keep up, the real lag grows up to "
                + Invariant($"{compression.Factor} times as large."));
        }

        if (all.Any(one => !one.HasInterval))
            notes.Add(Invariant($"A confidence interval takes {Median.Fewest} runs."));
        string[] diverged = [.. arms.Where(arm => arm.Impact!.DivergedRuns > 0)
            .Select(arm => Strings.Count(arm.Impact!.DivergedRuns, "run") + Under(arm, isNamed))];
        if (diverged.Length > 0)
            notes.Add($"Divergence can delay sealing too, and occurred in {Strings.Joined(diverged, "and")}.");
        return new SummaryTable(
            "Impact of the release, median over runs"
                + (all.Any(one => one.HasInterval) ? Invariant($" [{Median.Confidence * 100:0}% CI]") : ""),
            ["", "before", "during", "after", ResultTables.Change],
            [
                .. from name in Order
                   from arm in arms
                   let one = arm.Impact!.Of(name)
                   where one is not null
                   select (Prose[])
                   [
                       $"{Label(one)} [{one.Before.Unit}]" + (isNamed ? PlainTable.GroupMark + arm.Name : ""),
                       Cell(one.Before, name), During(arm, name), Cell(one.After, name),
                       Cell(one.Change, name, isDifference: true),
                   ],
            ], notes);

        Prose During(DivergenceArm arm, string name)
        {
            Estimate? median = samples.Where(sample => (sample.Key.Scenario, sample.Set) == (arm.Scenario, arm.Set))
                .SelectMany(sample => sample.Measures).FirstOrDefault(one => Strings.Same(one.Name, name))
                ?.Medians.During;
            return median is null ? ChangeLatencyText.Unmeasured : Cell(median, name);
        }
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

    public static Prose Cell(Estimate estimate, string measure, bool isDifference = false) =>
        (FigureOf(estimate, measure) with { IsDifference = isDifference }).Cell
        + (estimate.HasInterval ? Say($" [{FigureOf(estimate, measure).Ends(between: ", ") ?? "unknown"}]") : "");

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
