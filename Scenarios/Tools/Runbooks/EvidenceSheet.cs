using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Planning;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>Builds the page behind a runbook's verdict: the simulation's results and assumptions.</summary>
/// <param name="outcomes">The outcomes of the plan, and then of its variants.</param>
/// <param name="outcomesByName">The outcomes of all scenarios. A scenario that tries a repair has the name of its
/// cause.</param>
internal sealed class EvidenceSheet(RunbookRequest request, IReadOnlyList<RunbookResult> outcomes,
    IReadOnlyDictionary<string, RunbookResult> outcomesByName)
{
    public const string PageName = "brief-evidence";

    public Sheet Make()
    {
        string verdict = new BriefVerdict(request, outcomes).Text;
        List<SheetPart> sections = [.. new RunSections(request, outcomes).All];
        if (request.HasNodeSteps) sections.Add(RepairSection());
        sections.AddRange(EmergencyCases.Section(request, outcomesByName));
        if (request is { Comparison: { } compared, FixedTiming: null }) sections.Add(compared.Section);
        return new Sheet($"{BriefSheet.TitleOf(request)}: the evidence", verdict, sections, [.. Assumptions()]);
    }

    private SheetPart RepairSection()
    {
        IReadOnlyList<string>[] rows = [.. FailureCause.FindAll(request, outcomes)
            .Select(failure => failure.Row(request, outcomesByName.GetValueOrDefault(failure.Cause.Name)))];
        int unexplained = FailureCause.CountUnexplained(outcomes);
        string[] lastRow = ["Anything else", unexplained > 0 ? $"In {Words.Count(unexplained, "run")}." : "In no run."];
        return new SheetPart("Do the runbook's repairs work?", "")
        {
            Table = [["Symptom", "Seen in the simulation"], .. rows, lastRow],
            IsSimulated = true,
        };
    }

    private IEnumerable<string> Assumptions()
    {
        yield return $"Simulated with {Build.Name} and the profile {request.Profile}: "
            + $"{Words.Count(outcomes[0].Runs.Count, "run")} of the plan, and {request.SeedsPerVariant} of each "
            + $"variant. Node list: {Path.GetFileName(request.Inventory.File)}.";
        foreach (string note in TimeNotes()) yield return note;
        if (!request.HasProfileDkgLength)
            yield return "The DKG and the epoch switchover are not simulated: the snapshot's DKG duration differs from "
                + $"that of the profile {request.Profile}.";
        if (request.Plan.NodesIn(StepKind.Revert).Any())
            yield return "Assumed: nodes that were upgraded too early revert "
                + (request.Timing.Drains ? "minutes before the height" : "at the latest time in the table")
                + ", and have not diverged by then.";
        foreach (string assumption in request.Strategy.Assumed) yield return assumption;
        if (request.Strategy is ByHeight)
        {
            if (request.MayDrain)
                yield return "Assumed: in a drain, reports and the coordinator's signal take no time; each delay adds "
                    + "to the pause.";
            yield return DescribeChangedShare(request);
            yield return $"Assumed: {request.TransactionRate} transactions per second."
                + (request.RequiresApprovals ? " A higher load makes more chunks, and so more halts." : "");
        }

        yield return DescribeSealing();
        yield return "Backups are not simulated. In a simulated repair, all consensus nodes clear the fork together; "
            + "restarting them in batches takes longer.";
        if (request is { Strategy: ByHeight, ChosenTiming.Name: var chosen })
            yield return $"The procedure '{chosen}' was set with --procedure, and not compared with others.";
        else if (request is { Strategy: ByHeight, RequiresApprovals: false })
            yield return "No procedures were compared, because sealing does not wait for the verification nodes.";
        if (request.Comparison is { } compared) yield return compared.Assumptions;
    }

    private string DescribeSealing() => $"Assumed, as in the profile {request.Profile}: "
        + (request.RequiresApprovals ? "all consensus nodes require approvals."
            : $"{ProcedureComparison.FormatMillionths(request.ShareWithoutApprovals)} of the consensus nodes, and at "
                + "least one, require no approvals.")
        + $" {(request.EmergencySealing is true ? "One" : "No")} consensus node runs with --emergency-sealing-active.";

    public static string DescribeChangedShare(RunbookRequest request) =>
        request.ReplaySummary is { } measured ? $"{measured} Simulated: {request.ChangeText}."
            : $"Assumed: the release changes the result of {request.ChangeText}. Measure it, and use --replay-log.";

    /// <summary>The assumptions behind the schedule's times, and how they are simulated.</summary>
    private IEnumerable<string> TimeNotes()
    {
        if (request.CompressionFactor > 1)
        {
            yield return FormattableString
                .Invariant($"Time is compressed {request.CompressionFactor} times, so restarts follow ")
                + "each other more closely than in reality, and no DKG is simulated.";
        }

        if (request is { CompressionFactor: > 1, Strategy: ByProtocolVersion })
            yield return "The wait for the activation view is not compressed, so the report dates it too late.";
        if (request.Strategy is ByHeight)
        {
            if (request.HasShortWindow) yield break;
            yield return $"The plan uses {Words.Time(ByHeight.UsedWindow(request))} of the window of "
                + $"{Words.Time(request.Window)}, because an HCU's restarts belong near the height.";
            yield break;
        }

        yield return DescribeStateLoading(request);
        if (NodeByNode.RollingTimesOf(request) is not { } times) yield break;
        yield return FormattableString.Invariant($"Assumed: {times.ChunksPerSecond:0.#} chunks per second, from ")
            + $"{request.TransactionRate} transactions per second and one cluster. A block has one chunk per "
            + "collection, and one more. With half as many chunks, soak twice as long.";
        if (request.Strategy is ByProtocolVersion) yield break;
        yield return "The runs with a bug end with the third turn, so their delays cover only a part of the plan.";
    }

    public static string DescribeStateLoading(RunbookRequest request) => request.StateLoadTime is { } time
        ? $"Assumed: an execution node loads its state for {Words.Time(time)} at each start."
        : "Assumed: a ledger service keeps each execution node's state. If nodes load it, use --load-state.";
}
