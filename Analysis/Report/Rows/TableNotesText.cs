using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Result;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Report;

/// <summary>What the details say about the table: how its values were computed, and what follows from them.</summary>
internal static class TableNotesText
{
    public static IEnumerable<string> List(ScenarioResult result, Table table, Outcomes outcomes)
    {
        Row[] compared = [.. table.Rows.Where(row => row.Cells.Any(cell => cell.Change is not null))];
        string[] failures =
            [.. outcomes.All.Where(finding => finding.FailsCheck).Select(finding => finding.Code).Distinct()];
        string?[] notes =
        [
            result.Control is { Without: var removed }
                ? $"The control has the same seeds, {ControlText.Without(removed)}." : null,
            result.Seeds == 1 ? null : "Values are medians over runs, except for counts, shares, extremes and the "
                + "metrics of an upgrade's window, which are means or those of the worst run.",
            result.Seeds > 1 && result.Seeds < Median.MinRuns
                ? $"A confidence interval of a median needs {Strings.Count(Median.MinRuns, "seed")}." : null,
            compared is [] ? null : PairedChange.Definition,
            .. compared.Where(row => row is { Kind: RowKind.Asked, Margin: not null }).Select(DescribeMargin),
            result is { JudgedBounds.Breaches.Count: > 0, IsArmStudy: false } ? LimitText.Rule(result) : null,
            ShortTailText.Caption(result),
            CanBeLoweredBySlowness(result) ? NetworkText.SlowerIsNoGain : null,
            result.Outcomes.All(sample => sample.AreSymptomsStored) ? null
                : $"The signs of some problems are {SymptomText.NotStored} in these runs.",
            .. outcomes.All.Where(finding => finding.HasRunCounts).SelectMany(finding =>
                finding.IsLate ? ["No rate counts what happened after the counted period."]
                : finding.Rule.Remarks(finding)),
            failures is [] ? null : $"The scenario fails because of: {string.Join(", ", failures)}.",
            result.Status > result.SelectedStatus
                ? "The exit code ignores the cached runs that this command did not select." : null,
        ];
        return notes.OfType<string>();
    }

    private static string DescribeMargin(Row row)
    {
        Notation notation = row.Cells.First(cell => cell.Change is not null).Change!.Notation;
        return $"{row.Label}: the equivalence margin is {notation.Text(row.Margin!.Value)}.";
    }

    private static bool CanBeLoweredBySlowness(ScenarioResult result) =>
        result.LatencyCauses is not [] && ReportedMetrics.ForQuestion(result).Any(SlowerNetworks.CanLower);
}
