using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static System.FormattableString;
using static FlowSim.Analysis.Report.RichText;

namespace FlowSim.Analysis.Report;

/// <summary>Each arm's expected downtime, weighted by condition probabilities, and the outages behind it.</summary>
internal static class DowntimeTable
{
    public static SummaryTable Build(ScenarioResult result)
    {
        IReadOnlyList<ConditionChance> chances = result.Downtime!.Chances;
        string metric = WindowMetrics.Downtime.Name;
        List<(string Heading, Func<string, RichText> Cell)> columns =
            [("expected downtime", set => ArmTable.Downtime(result, set))];
        if (result.Sets.Count > 1)
        {
            columns.Add(($"vs {result.Sets[0]}, paired",
                set => ArmTable.Difference(result.Find(metric, set)?.VersusBaseline)));
        }

        foreach (ConditionChance conditionChance in chances)
        {
            columns.Add(($"halts {Where(conditionChance)} ({Notation.Written.Text(conditionChance.Chance)})",
                set => result.OverriddenConditions.Any(
                    overridden => (overridden.Set, overridden.Variant) == (set, conditionChance.Condition))
                    ? ContrastText.NotTested
                    : Outages(PrintedRates.ArmOf(result, set, conditionChance.Condition))));
        }

        foreach ((string what, Func<DivergenceArm, int> runs) in ((string, Func<DivergenceArm, int>)[])
        [
            ("sporked", arm => arm.Recovery?.Sporks ?? 0), ("called off", arm => arm.Recovery?.CalledOff ?? 0),
            ("incorrect seal", arm => arm.RunsWithWrongSeal.Events),
        ])
        {
            foreach (ConditionChance chance in chances.Where(conditionChance =>
                result.Sets.Any(set => PrintedRates.ArmOf(result, set, conditionChance.Condition) is { } arm
                    && runs(arm) > 0)))
            {
                columns.Add(
                    ($"{what} {Where(chance)}", set => PrintedRates.ArmOf(result, set, chance.Condition) is { } arm
                    ? Invariant($"{runs(arm)}/{arm.Runs}")
                    : "-"));
            }
        }

        return new SummaryTable("Expected downtime per upgrade (95% CI); runs that halted, and their mean outage",
            ["", .. columns.Select(column => column.Heading)],
            [.. result.Sets.Select(set => (RichText[])
            [
                set + (result.IsInFlowGo(set) ? "" : ArmLabels.NotInFlowGo),
                .. columns.Select(column => column.Cell(set)),
            ])],
            [
                .. result.Sets.Any(set => ArmTable.IsLowerBound(result.Find(metric, set)))
                    ? [DivergenceTable.Censored] : (string[])[],
            ]);
    }

    /// <summary>The outages and repairs, with a row for each arm; no table without a recovery runbook.</summary>
    public static SummaryTable[] Recoveries(DivergenceResult result)
    {
        if (RecoveryText.Figures(result.Arms).ToArray() is not [_, ..] columns) return [];
        IEnumerable<RichText[]> rows = result.Arms.Where(arm => arm.Recovery is not null).Select(arm =>
            columns.Select(column => column.Cell(arm.Recovery!)).Prepend(arm.Name).ToArray());
        string[] header = ["", .. columns.Select(column => column.Heading)];
        return [new SummaryTable("Outages and recoveries", header, [.. rows], RecoveryText.Legend(result.Arms))];
    }

    private static string Where(ConditionChance chance) =>
        chance.Condition is VariantComparison.BaseCase ? "as planned" : $"if {chance.Condition}";

    /// <summary>The cell with an arm's halted runs and mean outage. Halts that never ended count too.</summary>
    private static RichText Outages(DivergenceArm? arm) => arm is null ? "-"
        : Invariant($"{Math.Max(arm.Halts.Count, arm.Recovery?.Outages.Count ?? 0)}/{arm.Runs}")
            + (arm.Recovery?.MeanOutage is { } mean ? Say($", {FormattedValue.Duration(mean)}") : "");
}
