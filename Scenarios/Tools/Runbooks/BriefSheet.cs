using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Builds the operators' runbook as a <see cref="Sheet"/>: the verdict, a summary, facts such as the upgrade
/// height, and then the sections (parts) with checklists.</summary>
/// <param name="outcomes">The simulated scenarios' outcomes, the plan's first; empty until they finish.</param>
internal sealed class BriefSheet(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes)
{
    /// <summary>A blank to fill in by hand.</summary>
    public const string Blank = "________________";

    public const string DraftNotice = "Draft: wait for the simulation to finish, and send the finished runbook.";

    /// <summary>Above these limits, the operators' rows of the table of duties move behind the steps.</summary>
    private const int MaxOperatorRows = 8, MaxCharactersPerRow = 120;

    private readonly FleetSchedule plan = request.Plan;
    private readonly Preparations preparations = new(request, request.Clusters);
    private readonly BriefVerdict verdict = new(request, outcomes);

    /// <summary>Whether there is nothing to simulate: no node is outdated, or nobody should begin.</summary>
    public bool NeedsNoRuns => plan.Steps.Count == 0 || verdict.IsBlocked;

    public Sheet Make()
    {
        Sheet sheet = new(TitleOf(request), verdict.Text, [],
            [.. DescribeVersions(plan), .. request.Epoch?.Notes ?? []])
        {
            Caution = NodeScripts.Caution,
        };
        if (verdict.IsBlocked) return sheet;
        sheet = sheet with { Facts = [.. Facts()] };
        if (plan.Steps.Count == 0)
            return sheet with { Summary = [.. StopText.DescribeRepairCost(request)], Parts = [.. PartsAfterRollout()] };
        string provenance = outcomes.Count == 0
            ? "If the simulation was interrupted, repeat the command; finished runs are kept."
            : $"Written by {Build.Name}. The simulation's results and assumptions are in "
                + $"{EvidenceSheet.PageName}.html.";
        return sheet with
        {
            Summary = [.. Summary()],
            Parts = [.. Parts()],
            SmallPrint = [provenance, .. sheet.SmallPrint],
        };
    }

    public static string TitleOf(RunbookRequest request) =>
        $"{(request.Plan.IsDowngrade ? "Downgrade" : "Upgrade")} to {request.Inventory.Target}"
            + (request.At is { } at ? FormattableString.Invariant($" on {at:yyyy-MM-dd HH:mm} UTC") : "");

    /// <summary>Whether a rolling plan fits its window, and which bugs it finds; empty for other plans.</summary>
    public static IEnumerable<(string Name, string Text)> DescribeCoverage(RunbookRequest request) =>
        RestartText.DescribeOverrun(request)
            .Concat(NodeByNode.RollingTimesOf(request) is { } times ? RollingText.DescribeCoverage(request, times)
                : []);

    /// <summary>Summarizes the versions that were read from the node list.</summary>
    private static IEnumerable<string> DescribeVersions(FleetSchedule plan)
    {
        Inventory inventory = plan.Inventory;
        yield return "Current versions: " + string.Join(", ", inventory.Nodes.Select(inventory.CurrentVersionOf).Order()
            .GroupBy(version => version.ToString())
            .Select(nodesOnVersion => $"{Words.Count(nodesOnVersion.Count(), "node")} on {nodesOnVersion.Key}")) + ".";
        if (inventory.BuildSuffixes.Count > 0)
            yield return $"Build suffixes ({string.Join(", ", inventory.BuildSuffixes.Values
                .Distinct().Order(StringComparer.Ordinal))}) mark builds of the same release; "
                + "each node keeps its suffix.";
        string[] kept = [.. plan.KeptNewer.Select(entry => entry.Node.Name)];
        if (kept.Length > 0)
            yield return $"Newer than {inventory.Target}, and assumed compatible with it: {Words.List(kept)}. The plan "
                + "does not change them."
                + (inventory.HasNoOlderNodes ? " To downgrade them, use --strategy rolling." : "");
    }

    private IEnumerable<(string, string)> Summary()
    {
        yield return ("Plan", request.Strategy.Introduce(request));
        foreach ((string, string) line in DescribeCoverage(request)) yield return line;
        if (outcomes.Count > 0)
            yield return (Headlines.DowntimeLabel,
                Headlines.DescribeDowntime(request, outcomes, verdict.Risk?.Chance ?? 0));
        if (new RunSections(request, outcomes).BugSummary is { Length: > 0 } bugs) yield return ("With a bug", bugs);
        foreach ((string, string) line in StopText.DescribeRepairCost(request)) yield return line;
        foreach ((string, string) line in Headlines.DescribeSealing(request)) yield return line;
        if ((preparations.RepairInDkgWarning ?? preparations.RestartsInDkgWarning) is { } warning)
            yield return ("Timing", warning);
        foreach ((string, string) line in Headlines.DescribeUpgradedNodes(plan)) yield return line;
    }

    private IEnumerable<(string, string)> Facts()
    {
        yield return ("Announced in", request.Announced ?? Blank);
        yield return ("If something goes wrong, call", request.Contact ?? Blank);
        if (plan.Boundary is { } boundary)
        {
            yield return ("Upgrade height", request.Height?.ToString(CultureInfo.InvariantCulture) ?? Blank);
            yield return ("Version boundary", boundary.ToString());
        }

        if (request.SnapshotVersions is { } versions) yield return ("In the snapshot", versions.Summary);
        if (request.Strategy is ByProtocolVersion)
            yield return ("New protocol version",
                request.ProtocolVersion?.ToString(CultureInfo.InvariantCulture) ?? Blank);
        if (plan.Steps.Count > 0) yield return ("Cancel", request.Strategy.CallOff(request));
    }

    private List<SheetPart> Parts()
    {
        List<SheetPart> parts = [];
        if (plan.IsDowngrade) parts.Add(RollingSteps.BeforeDowngrade(request));
        else if (plan.RevertsExecutors) parts.Add(RollingSteps.BeforeRevert(request));
        (SheetPart duties, SheetPart[] operatorTable) = DutyTables();
        parts.Add(duties);
        if (preparations.Warnings is [_, ..] points)
            parts.Add(new("What must the coordinator know?", "") { Points = points });
        if (!request.HasNodeSteps)
        {
            // A downgrade still runs the script, to choose the root state.
            if (plan.IsDowngrade) parts.Insert(1, NodeScripts.AnswersSection);
            return [.. parts, BySpork.GuideSection, .. operatorTable, .. OutdatedNodeSections()];
        }

        parts.AddRange([CommonSteps.Preparation(request), CommonSteps.AfterRestart(request),
            NodeScripts.AnswersSection]);
        if (plan.StepWithTurns is { } turns) parts.Add(RollingText.TurnsSection(request, plan, turns));
        HeightSteps? hcuSteps = request.Strategy is ByHeight ? new(request) : null;
        parts.AddRange(hcuSteps is null ? RestartText.Section(plan, request.RestartRule) : [hcuSteps.UpgradeSection]);
        parts.AddRange([.. operatorTable, .. OutdatedNodeSections()]);
        parts.AddRange([.. hcuSteps?.Contingencies ?? [], .. StallSteps.Sections(request, outcomes)]);
        return parts;
    }

    /// <summary>The sections once no node is left to upgrade. A repair still needs its tool, and restarts nodes.
    /// </summary>
    private SheetPart[] PartsAfterRollout() => !request.HasNodeSteps ? OutdatedNodeSections() :
    [
        CommonSteps.Preparation(request), .. OutdatedNodeSections(), CommonSteps.AfterRestart(request),
        NodeScripts.AnswersSection,
        .. StallSteps.Sections(request, outcomes),
    ];

    /// <summary>The table of duties. If the operators' rows are too many, they go into a second table.</summary>
    private (SheetPart Duties, SheetPart[] OperatorTable) DutyTables()
    {
        IReadOnlyList<IReadOnlyList<string>> table = Duties.BuildTable(request), operatorRows =
            [.. table.Skip(Duties.HeaderRowCount)];
        SheetPart whole = new("Who does what?", "") { Table = table, HeaderRows = Duties.HeaderRowCount };
        if (operatorRows.Count <= MaxOperatorRows
            && operatorRows.Sum(row => row.Sum(cell => cell.Length)) <= MaxOperatorRows * MaxCharactersPerRow)
            return (whole, []);
        IReadOnlyList<string> headings = table[0];
        return (whole with { Table = [["", .. headings.Skip(1)], .. table.Take(1..Duties.HeaderRowCount)] },
            [new("Which nodes are yours?", "") { Table = [headings, .. operatorRows], IsOnNewSheet = true }]);
    }

    /// <summary>The sections on how many nodes may stay outdated, and on activating a protocol version; none if no role
    /// needs the new version.</summary>
    private SheetPart[] OutdatedNodeSections()
    {
        if (request.Strategy.Needed.Count == 0 && plan.Steps.Count > 0) return [];
        SheetPart outdatedNodes = new LateNodes(request, request.Clusters).Section;
        return request.Strategy is ByProtocolVersion ? [ByProtocolVersion.ActivationSection(request), outdatedNodes]
            : [outdatedNodes];
    }
}
