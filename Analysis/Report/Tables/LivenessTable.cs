using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static System.FormattableString;

namespace FlowSim.Analysis.Report;

/// <summary>The table of a study with late operators or a phase. A sweep of the phase gets a column for each.</summary>
internal sealed class LivenessTable(ScenarioResult result, LivenessRow[] rows)
{
    private const string Title = "Longest stall of finalization, in real time; only a minute or more counts";

    public SummaryTable Table =>
        rows.Select(row => row.Level(LivenessRow.Phase)).Distinct().ToArray() is [_, _, ..] phases
        && phases.All(phase => phase is not null)
            ? ByPhase(phases!)
            : BySet();

    private string[] Legend => DivergenceTable.BoundsLegend([rows.Select(Stall)]);

    /// <summary>The number of late nodes in some runs, as a value or a range.</summary>
    public static Prose Nodes(Measurement[] runs) =>
        Range(runs, WindowMetrics.LateNodes, Notation.WithDecimals(0, ""));

    /// <summary>Their share of the consensus weight.</summary>
    public static Prose Weight(Measurement[] runs) =>
        Range(runs, WindowMetrics.LateWeight, Notation.Tenths);

    private SummaryTable BySet()
    {
        List<Column> columns =
        [
            .. Labels(), .. Lateness(),
            new("finalization", row => Stall(row) + Among(row.Stalls.Length, row)),
        ];
        if (rows.Any(row => row.HasSwitchover)) columns.Add(new("next epoch", NextEpoch));
        return new SummaryTable(Title, [.. columns.Select(column => column.Heading)],
            [.. rows.Select(row => (Prose[])[.. columns.Select(column => column.Cell(row))])], Legend)
        { LabelColumns = Labels().Count() };
    }

    private SummaryTable ByPhase(string[] phases)
    {
        Column[] columns = [.. Labels().Where(column => column.Heading != LivenessRow.Phase), .. Lateness()];
        LivenessRow?[][] lines =
        [
            .. rows.GroupBy(row => row.Case).Select(line => phases.Select(phase =>
                line.FirstOrDefault(row => row.Level(LivenessRow.Phase)! == phase)).ToArray()),
        ];
        return new SummaryTable(Title,
            [.. columns.Select(column => column.Heading), .. phases.Select(phase => $"{LivenessRow.Phase} {phase}")],
            [
                .. lines.Select(line => (Prose[])
                [
                    .. columns.Select(column => column.Cell(line.First(row => row is not null)!)),
                    .. line.Select(row => row is null ? "-" : Outcome(row)),
                ]),
            ],
            rows.Any(row => row.Fallbacks > 0) ? ["EFM: epoch fallback mode.", .. Legend] : Legend)
        { LabelColumns = Labels().Count() - 1 };
    }

    private IEnumerable<Column> Labels() => rows.MaxBy(row => row.Labels.Length)!.Labels.Select((label, i) =>
        new Column(label.Name, row => (row.Level(label.Name) ?? "-")
            + (i > 0 || result.IsInFlowGo(row.Set) ? "" : ArmLabels.NotInFlowGo)));

    /// <summary>The columns on late nodes, unless the swept share already is their consensus weight.</summary>
    private Column[] Lateness() => rows.All(row => row.Runs.All(run => run[WindowMetrics.LateNodes.Name] == 0)
        || (row.Level("late") ?? "") == Weight(row.Runs).Text)
        ? []
        : [new("late nodes", row => Nodes(row.Runs)), new("their consensus weight", row => Weight(row.Runs))];

    private static Prose Outcome(LivenessRow row) => row switch
    {
        { Missed: > 0 } or { Fallbacks: > 0 } => Say($"{Stall(row)}, {NextEpoch(row)}"),
        { Fails: false, Troubled: > 0 } => Say($"{Stall(row)}, other problems"),
        _ => Stall(row),
    };

    private static Prose Stall(LivenessRow row)
    {
        if (row.Stalls is []) return row.Finalization is Finalization.Live ? "no stall" : "no stall seen";
        return $"stalls {Figure.Longest(row.Stalls).Cell}";
    }

    private static Prose NextEpoch(LivenessRow row)
    {
        if (row.Missed > row.Fallbacks) return "no next epoch" + Among(row.Missed, row);
        if (row.Fallbacks > 0) return "EFM" + Among(row.Fallbacks, row);
        return row.HasSwitchover ? "starts" : "-";
    }

    /// <summary>Counts the affected runs, unless that is all or none of them.</summary>
    private static string Among(int runs, LivenessRow row) =>
        runs == 0 || runs == row.Runs.Length ? "" : Invariant($" in {runs}/{row.Runs.Length}");

    private static Prose Range(Measurement[] runs, MetricDefinition metric, Notation notation) =>
        notation.Range(runs.Min(run => run[metric.Name]!.Value), runs.Max(run => run[metric.Name]!.Value));

    private sealed record Column(string Heading, Func<LivenessRow, Prose> Cell);
}
