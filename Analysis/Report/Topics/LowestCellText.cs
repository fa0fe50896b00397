using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.RichText;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words, for the details, which cell of a sweep has the best observed value, and how that compares with the
/// scenario's own parameter values.</summary>
internal sealed class LowestCellText(ScenarioResult result, LowestCell lowest)
{
    private readonly MetricEstimate cell = lowest.Cell;

    public static AnswerContent? Describe(ScenarioResult result) =>
        result is { BestCell: { } lowest, Subject: AnswerSubject.Metrics }
            ? new LowestCellText(result, lowest).Sentences()
            : null;

    private AnswerContent Sentences()
    {
        bool isBaselineOwnValues = lowest.Own?.Set == result.Sets[0] && result.Sets[0] != result.Levels[0].Set;
        RichText text = DescribeOwnValues() is { } ownText ? Say($"{DescribeLowest()} {ownText}") : DescribeLowest();

        // Beside a decision or the outcomes, the lowest cell is a ranking that nobody asked for.
        return new AnswerContent
        {
            Assumptions = [("baseline", isBaselineOwnValues ? "The baseline is the scenario's own values." : null)],
            Details = [DescribeDifference(), text],
        };
    }

    private RichText DescribeLowest()
    {
        string metric =
            new DisplayNames(result).Metric(cell.Metric) + MetricFormatter.Under(cell.Condition, result, cell.Metric);
        string verb = lowest.Ties > 0 ? $"and {Count(lowest.Ties, "other cell")} have" : "has";
        string extreme = lowest.IsHighest ? "highest" : "lowest";
        return $"{NameWithRemarks(cell.Set)} {verb} the {extreme} observed {metric}: {Value(cell)}.";
    }

    private RichText? DescribeOwnValues()
    {
        if (lowest.Own is not { } estimate) return null;
        if (estimate != cell)
            return $"The scenario's own values, {NameWithRemarks(estimate.Set)}, give {Value(estimate)}.";
        return $"The scenario's own values are {SweepLabels.InFull(result, estimate.Set)}.";
    }

    private RichText Value(MetricEstimate estimate) =>
        new ResultCells(result).Words(estimate.Metric, estimate.Set, estimate.Condition);

    private RichText? DescribeDifference()
    {
        if (lowest.Own == cell || lowest.Change is not { Difference: not null } change) return null;
        string verdict = change switch
        {
            { IsSignificant: true } => $"is significant{ContrastText.InTypicalRuns(change)}",
            { IsEqual: true } => "is within the equivalence margin",
            _ => $"has no verdict with {Count(result.Seeds, "seed")}",
        };
        return $"The difference of {SweepLabels.InFull(result, cell.Set)} from the scenario's own values {verdict} "
            + Say($"({ContrastText.DescribeDifference(change)}).");
    }

    /// <summary>A cell, marked if something speaks against it. Other sentences say what.</summary>
    private string NameWithRemarks(string set)
    {
        List<string> remarks = result.IsInFlowGo(set) ? [] : ["not in flow-go"];
        if (result.Decision?.PlaceOf(set).IsEligible is false) remarks.Add("not eligible");
        else if (result.SymptomsOf(set).Any()) remarks.Add("with a symptom");
        return SweepLabels.InFull(result, set) + (remarks is [] ? "" : $" ({string.Join("; ", remarks)})");
    }
}
