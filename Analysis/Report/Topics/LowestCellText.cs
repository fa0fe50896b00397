using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Names the lowest cell of a sweep, with or without a verdict, and compares it with the scenario's values.
/// </summary>
internal static class LowestCellText
{
    public static Claims? Of(ScenarioResult result)
    {
        if (result is not { Lowest: { Cell: var cell } lowest, Subject: AnswerSubject.Metrics }) return null;
        Digits amounts = new(cell.Metric, [cell.Compared!.Value, lowest.Own?.Compared!.Value],
            lowest.Change?.Difference?.Value);
        string metric = amounts.Absolute + amounts.Called + Digits.Under(cell.Condition, result, cell.Metric);
        string ties = lowest.Ties > 0 ? $" and {Count(lowest.Ties, "other cell")}" : "";
        Prose first = Say($"The {(lowest.IsHighest ? "highest" : "lowest")} observed {metric} is ")
            + Say($"{amounts.Text(cell.Compared)}, with {Named(result, cell.Set)}{ties}.");
        Prose text = first + VersusOwn(result, lowest, amounts);

        // A cell that something speaks against must not open the Answer.
        bool isSound = result.Decision?.PlaceOf(cell.Set).IsEligible != false && !result.SymptomsOf(cell.Set).Any();
        string? baselines = lowest.VersusOwn is null ? null
            : $"The Answer compares with the scenario's own values. Tables and charts compare with {result.Sets[0]}.";
        Claims claims = new(Topic.Sweep) { MayLead = false, Caveats = [("baseline", baselines)] };
        return isSound ? claims with { Preface = text } : claims with { Details = [text] };
    }

    private static Prose VersusOwn(ScenarioResult result, LowestCell lowest, Digits amounts)
    {
        if (lowest.Own is not { } own) return "";
        if (own == lowest.Cell)
            return $" The scenario's own values are {(lowest.Ties > 0 ? "among them" : "that cell")}.";
        Prose value = $" The scenario's own values, {Named(result, own.Set)}, give {amounts.Text(own.Compared!)}";
        if (lowest.Change is not { Difference: not null } change) return value + ".";
        string verdict = change.IsSignificant ? $"is significant{ContrastText.InTypicalRuns(change)}"
            : change.IsEqual ? "is within the equivalence margin"
            : $"has no verdict with {Count(result.Seeds, "seed")}";
        return $"{value}; the difference {verdict} ({ContrastText.Gap(change)}).";
    }

    /// <summary>A cell with what speaks against it.</summary>
    private static string Named(ScenarioResult result, string set)
    {
        SetPlace? place = result.Decision?.PlaceOf(set).Place;
        string[] remarks =
        [
            .. ((string[])
            [
                result.IsInFlowGo(set) ? "" : "not in flow-go",
                place is SetPlace.BreaksLimit or SetPlace.LimitUnconfirmed ? ResultTables.PlaceText(place.Value) : "",
                SymptomLabel.Of(result.SymptomsOf(set)),
            ]).Where(remark => remark.Length > 0),
        ];
        return SweepLabels.InFull(result, set) + (remarks is [] ? "" : $" ({string.Join("; ", remarks)})");
    }
}
