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

        foreach (ConditionChance chance in chances)
        {
            columns.Add(($"halts {NameCondition(chance)} ({Notation.Written.Text(chance.Chance)})",
                set => IsOverridden(set, chance) ? ContrastText.NotTested : OutageCell(ArmOf(set, chance))));
        }

        AddRunCounts("sporked", arm => arm.Recovery?.Sporks ?? 0);
        AddRunCounts("called off", arm => arm.Recovery?.CalledOff ?? 0);
        AddRunCounts("incorrect seal", arm => arm.RunsWithWrongSeal.Events);

        bool hasLowerBound = result.Sets.Any(set => ArmTable.IsLowerBound(result.Find(metric, set)));
        return new SummaryTable("Expected downtime per upgrade (95% CI); runs that halted, and their mean outage",
            ["", .. columns.Select(column => column.Heading)], [.. result.Sets.Select(RowOf)],
            hasLowerBound ? [DivergenceTable.CensoredNote] : []);

        RichText[] RowOf(string set) =>
        [
            ArmLabels.WithFlowGoMark(result, set),
            .. columns.Select(column => column.Cell(set)),
        ];

        DivergenceArm? ArmOf(string set, ConditionChance chance) => PrintedRates.ArmOf(result, set, chance.Condition);

        bool IsOverridden(string set, ConditionChance chance) => result.OverriddenConditions
            .Any(overridden => (overridden.Set, overridden.Variant) == (set, chance.Condition));

        // Adds a column for each condition under which some set has such runs.
        void AddRunCounts(string what, Func<DivergenceArm, int> countRuns)
        {
            foreach (ConditionChance chance in chances)
            {
                if (!result.Sets.Any(set => ArmOf(set, chance) is { } arm && countRuns(arm) > 0)) continue;
                columns.Add(($"{what} {NameCondition(chance)}",
                    set => ArmOf(set, chance) is { } arm ? Invariant($"{countRuns(arm)}/{arm.Runs}") : "-"));
            }
        }
    }

    /// <summary>The outages and repairs, with a row for each arm; no table without a recovery runbook.</summary>
    public static SummaryTable[] Recoveries(DivergenceResult result)
    {
        if (RecoveryText.ListColumns(result.Arms).ToArray() is not [_, ..] columns) return [];
        IEnumerable<RichText[]> rows = result.Arms.Where(arm => arm.Recovery is not null).Select(arm =>
            columns.Select(column => column.Cell(arm.Recovery!)).Prepend(arm.Name).ToArray());
        string[] header = ["", .. columns.Select(column => column.Heading)];
        return [new SummaryTable("Outages and recoveries", header, [.. rows], RecoveryText.Legend(result.Arms))];
    }

    private static string NameCondition(ConditionChance chance) =>
        chance.Condition is VariantComparison.BaseCase ? "as planned" : $"if {chance.Condition}";

    /// <summary>The cell with an arm's halted runs and mean outage. Halts that never ended count too.</summary>
    private static RichText OutageCell(DivergenceArm? arm)
    {
        if (arm is null) return "-";
        RichText halted = $"{Math.Max(arm.HaltCount, arm.Recovery?.Outages.Count ?? 0)}/{arm.Runs}";
        return arm.Recovery?.MeanOutage is { } mean ? Say($"{halted}, {FormattedValue.Duration(mean)}") : halted;
    }
}
