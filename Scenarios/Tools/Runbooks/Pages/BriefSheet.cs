using FlowSim.Analysis.Report.Html;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The runbook: the screen of <c>brief</c>, and the steps of the plan that ran.</summary>
internal static class BriefSheet
{
    /// <summary>A blank to fill in by hand.</summary>
    public const string Blank = "________________";

    public static Sheet Of(BriefResult result)
    {
        Sheet sheet = new(BriefText.Title(result), string.Join(Sheet.ParagraphBreak, BriefText.Opening(result)), [],
            [.. BriefText.Assumptions(result).Select(line => $"{line.Name}: {line.Text}"), $"Written by {Build.Name}."])
        {
            Caution = NodeScripts.Caution,
        };
        if (!result.HasSteps) return sheet;

        SheetStep[] preparation = [.. PreparationSteps.List(result.Plan)];
        SheetPart[] parts =
        [
            MishapPart(result),
            new("What else must the coordinator know?", "") { Points = [.. BriefText.Warnings(result)] },
            new("How to prepare?", "") { Steps = preparation },
            new("How to upgrade?", result.Plan.Upgrade.Strategy.Spork is null ? PreparationSteps.AfterRestart : "")
            {
                Steps = new UpgradeSteps(result.Plan, result.Occasion).List(firstNumber: preparation.Length + 1),
            },
        ];
        return sheet with
        {
            Facts = [.. Facts(result)],
            Parts = [.. parts.Where(part => part is not { Table: [], Points: [], Steps: [] })],
        };
    }

    private static SheetPart MishapPart(BriefResult result)
    {
        IReadOnlyList<string>[] rows = [.. MishapRows.Of(result.Mishaps)
            .Select(row => (string[])[row.Title, row.Bears, string.Join("; ", row.Harms), row.Advice])];
        return new("What can go wrong?",
            "Each mishap ran alone. The chain bears it if only nodes suffer, and clients do not.")
        {
            Table = rows.Length == 0 ? [] : [["Mishap", .. MishapRows.Headings[1..], "What prevents it"], .. rows],
            Points =
                [.. BriefText.AfterTable(result).Select(line => (line.Name, MetricFormatter.Capitalized(line.Text)))],
            IsSimulated = true,
        };
    }

    private static IEnumerable<(string, string)> Facts(BriefResult result)
    {
        Occasion occasion = result.Occasion;
        yield return ("Announced in", occasion.Announced ?? Blank);
        yield return ("If something goes wrong, call", occasion.Contact ?? Blank);
        if (result.Plan.Height is not null)
            yield return ("Upgrade height", occasion.Height?.ToString(CultureInfo.InvariantCulture) ?? Blank);
        yield return ("All consensus nodes require approvals", result.Plan.RequiresApprovals ? "yes" : "no");
        if (occasion.Snapshot is { } snapshot) yield return ("In the snapshot", snapshot.Summary);
    }
}
