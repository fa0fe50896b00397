using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A set, strategy or condition in a chart. It has the same marker in all charts of its scenario.</summary>
/// <param name="Colour">A number that selects colour, shape and dash pattern. A table's columns count up from 0, the
/// grey of the baseline or the control. All other series count down from -1, and have shapes that no column
/// has.</param>
internal sealed record Series(string Name, int Colour)
{
    /// <summary>The series of a table's column. Columns with the same heading, as under several conditions, share it.
    /// </summary>
    public static Series Of(Table table, Column column) => new(TableCharts.NameOf(column), table.Columns
        .OrderByDescending(other => other.IsControl).Select(other => other.Heading).Distinct()
        .TakeWhile(heading => heading != column.Heading).Count());

    /// <summary>A set's name in a picture of runs, marked if it needs a change to flow-go.</summary>
    public static string LabelOf(ScenarioResult result, string set) =>
        ArmLabels.WithFlowGoMark(result, set, result.Arms.FirstOrDefault(arm => arm.Set == set)?.Label);
}
