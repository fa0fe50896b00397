using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Prose;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Names the lowest cell of a sweep, with or without a verdict, and compares it with the scenario's values.
/// It leaves out what the sentence on the leader says.</summary>
internal sealed class LowestCellText(ScenarioResult result, LowestCell lowest)
{
    private readonly MetricEstimate cell = lowest.Cell;

    /// <summary>The result whose leaders the Answer tells.</summary>
    private readonly ScenarioResult ranked = lowest.VersusOwn ?? result;

    public static Claims? Of(ScenarioResult result) => result is { Lowest: { } lowest, Subject: AnswerSubject.Metrics }
        ? new LowestCellText(result, lowest).Sentences()
        : null;

    /// <summary>The sets that it names.</summary>
    public static IEnumerable<string> Quoted(ScenarioResult result) =>
        new[] { result.Lowest?.Cell.Set, result.Lowest?.Own?.Set }.OfType<string>();

    private Claims Sentences()
    {
        string? baselines = lowest.VersusOwn is null ? null
            : $"The Answer compares with the scenario's own values. Tables and charts compare with {result.Sets[0]}.";
        Claims claims = new(Topic.Sweep)
        {
            MayLead = false,
            Caveats = [("baseline", baselines)],
            Explanations = [Difference()],
        };
        bool isCalledLowest = !result.HasUntestedSet && ReadoutLeads.Of(ranked, ranked.Decision)
            .Any(lead => lead.IsBest && IsOf(cell, (lead.Metric, lead.Set, lead.Condition)));
        if (isCalledLowest) return claims with { Sequels = [Own()] };

        // A cell that something speaks against must not open the Answer.
        Prose text = Own() is { } own ? Say($"{Observed()} {own}") : Observed();
        bool isSound = result.Decision?.PlaceOf(cell.Set).IsEligible != false && !result.SymptomsOf(cell.Set).Any();
        return isSound ? claims with { Preface = text } : claims with { Details = [text] };
    }

    private Prose Observed()
    {
        string metric =
            new ReadoutNames(result).Metric(cell.Metric) + Digits.Under(cell.Condition, result, cell.Metric);
        string verb = lowest.Ties > 0 ? $"and {Count(lowest.Ties, "other cell")} have" : "has";
        Prose value = Untold(cell) is { } words ? Say($": {words}") : "";
        return $"{Named(cell.Set)} {verb} the {(lowest.IsHighest ? "highest" : "lowest")} observed {metric}{value}.";
    }

    private Prose? Own()
    {
        if (lowest.Own is not { } own) return null;
        if (own != cell && Untold(own) is { } value)
            return $"The scenario's own values, {Named(own.Set)}, give {value}.";
        return $"The scenario's own values are {SweepLabels.InFull(result, own.Set)}.";
    }

    /// <summary>A cell of Results; null if the sentence on the leader has it.</summary>
    private Prose? Untold(MetricEstimate one) =>
        !result.HasUntestedSet && ReadoutValues.Quoted(ranked).Any(quoted => IsOf(one, quoted)) ? null
            : new ResultCells(result).Words(one.Metric, one.Set, one.Condition);

    private bool IsOf(MetricEstimate one, (string Metric, string Set, string Condition) place) =>
        (one.Metric, one.Set, one.Condition) == (result.RankedAs(place.Metric), place.Set, place.Condition);

    private Prose? Difference()
    {
        if (lowest.Own == cell || lowest.Change is not { Difference: not null } change) return null;
        string verdict = change.IsSignificant ? $"is significant{ContrastText.InTypicalRuns(change)}"
            : change.IsEqual ? "is within the equivalence margin"
            : $"has no verdict with {Count(result.Seeds, "seed")}";
        return $"The difference of {SweepLabels.InFull(result, cell.Set)} from the scenario's own values {verdict} "
            + Say($"({ContrastText.Gap(change)}).");
    }

    /// <summary>A cell, marked if something speaks against it. Other sentences and Problems say what.</summary>
    private string Named(string set)
    {
        List<string> remarks = result.IsInFlowGo(set) ? [] : ["not in flow-go"];
        if (result.Decision?.PlaceOf(set).IsEligible is false) remarks.Add("not eligible");
        else if (result.SymptomsOf(set).Any()) remarks.Add("see Problems");
        return SweepLabels.InFull(result, set) + (remarks is [] ? "" : $" ({string.Join("; ", remarks)})");
    }
}
