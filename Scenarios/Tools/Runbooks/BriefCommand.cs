using System.Text;
using System.Threading;
using FlowSim.Analysis.Report.Html;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The <c>brief</c> command: generates an upgrade runbook for node operators.</summary>
/// <remarks>It writes the node scripts and a draft, and for an HCU compares procedures. It then simulates the plan with
/// its variants (the rehearsals), simulates the recovery from each failure that they showed, and writes the final
/// runbook with its evidence. The simulations are ordinary scenario files, which it treats as <c>run</c>
/// does.</remarks>
/// <param name="options">The run options; their file is the node list.</param>
/// <param name="output">Receives the verdict and the files, and progress unless the options redirect it.</param>
/// <param name="columns">The terminal width; null if output is redirected.</param>
internal sealed class BriefCommand(
    RunbookRequest request, RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private const string RunbookPage = "brief";

    /// <summary>Where an unfinished runbook goes if it would replace a finished one.</summary>
    private const string DraftPage = "brief-draft";

    private readonly TextWriter error = TextWriter.Synchronized(error);
    private readonly TextWriter progress = options.ProgressOutput?.Writer ?? output;
    private readonly RunbookRequest checkedRequest = request.Validated();

    /// <summary>Simulates the uncached runs and writes the runbook.</summary>
    /// <param name="command">The command line, for the scenario file's header.</param>
    /// <param name="cancel">Cancels the simulation; finished runs stay cached.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(string command, CancellationToken cancel)
    {
        RunbookRequest upgrade = checkedRequest;
        string name = $"{Path.GetFileNameWithoutExtension(options.File)}-{upgrade.Strategy.Name}.yaml";
        string file = Path.Combine(options.Out, name);
        // Open the results folder first, so that its problems are reported before anything is written.
        ResultsFolder folder = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        string[] scripts = [.. NodeScripts.CalledBy(upgrade).Append(NodeScripts.CompareScript)];
        NewFile.Reserve([file, StudyPathOf(file), ProceduresPathOf(file)]);
        folder.Reserve(file,
            [.. scripts, .. ((string[])[RunbookPage, DraftPage, EvidenceSheet.PageName])
                .SelectMany(ResultsFolder.FilesOf)]);
        foreach (string script in scripts)
            folder.Write(file, script, stream => stream.Write(Encoding.UTF8.GetBytes(NodeScripts.TextOf(script))));
        if (new BriefSheet(upgrade, outcomes: []) is { NeedsNoRuns: true } sheetWithoutRuns)
        {
            RemovePage(file, DraftPage);
            RemovePage(file, EvidenceSheet.PageName);
            Publish(upgrade, sheetWithoutRuns.Make(), folder, file, RunbookPage);
            return ExitCode.Ok;
        }

        bool comparesProcedures = upgrade is { Strategy: ByHeight, FixedTiming: null };
        string draftPageName = HasFinishedPage(folder, file) ? DraftPage : RunbookPage;
        Sheet draft = new BriefSheet(upgrade with { IsTimingUndecided = comparesProcedures }, outcomes: []).Make();
        progress.Write($"Draft, until the simulation has finished: {folder.Write(file, draft, draftPageName)}\n");
        string? studyPath = WriteStudy(upgrade, file, command);
        FileResults? procedureResults = null;
        if (upgrade.Strategy is ByHeight)
        {
            progress.Write(comparesProcedures ? "Comparing procedures.\n" : "Estimating the halt risk.\n");
            ProcedureComparison? comparison = new ProcedureStudy(upgrade).Run(procedures =>
            {
                procedureResults = SimulateProcedures(ProceduresPathOf(file), command, procedures, cancel);
                return procedureResults.Code is ExitCode.Ok ? procedureResults.Scenarios : null;
            });
            upgrade = upgrade with { Comparison = comparison };
            if (upgrade.Comparison is null) return procedureResults!.Code;
            progress.Write($"Simulating the chosen procedure, {upgrade.Comparison.Best.Name}, with all nodes.\n");
        }

        IReadOnlyList<RunbookScenario> rehearsals = upgrade.Strategy.Rehearsals(upgrade.AsSimulated);
        RunbookScenario[] scenarios = [.. rehearsals, .. EmergencyCases.Rehearsals(upgrade.AsSimulated)];
        FileResults results = SimulatePlan(upgrade, file, command, scenarios, isContinued: false, cancel);
        string plannedScenario = rehearsals[0].Name;
        if (results.Folder is null || !results.Outcomes.ContainsKey(plannedScenario)) return results.Code;
        RunbookResult[] outcomes =
            [.. rehearsals.Select(scenario => results.Outcomes.GetValueOrDefault(scenario.Name))
                .OfType<RunbookResult>()];
        RunbookScenario[] recoveryTrials =
            [.. FailureCause.FindAll(upgrade, outcomes).Select(cause => cause.RecoveryTrial(upgrade))
                .OfType<RunbookScenario>()];
        if (results.Code == ExitCode.Ok && recoveryTrials.Length > 0)
        {
            progress.Write("Simulating the runbook's recovery steps.\n");
            results =
                SimulatePlan(upgrade, file, command, [.. scenarios, .. recoveryTrials], isContinued: true, cancel);
            if (results.Folder is null) return results.Code;
        }

        string page = results.Code is ExitCode.Interrupted or ExitCode.InputOutputFailure ? draftPageName : RunbookPage;
        if (page is RunbookPage) RemovePage(file, DraftPage);
        progress.Write("\n");
        Publish(upgrade, new BriefSheet(upgrade, outcomes).Make(), results.Folder, file, page);
        if (page is RunbookPage)
        {
            Sheet evidence = new EvidenceSheet(upgrade, outcomes, results.Outcomes).Make();
            output.Write($"Results and assumptions: {results.Folder.Write(file, evidence, EvidenceSheet.PageName)}\n");
        }

        output.Write($"Simulation report: {results.RunbookPage}\nScenarios: {file}\n");
        if (procedureResults is not null)
            output.Write(
                $"{(comparesProcedures ? "Comparison of procedures" : "Halt risk")}: {procedureResults.RunbookPage}\n");
        if (studyPath is not null) output.Write($"The execution nodes' plan as a study: {studyPath}\n");
        return results.Code;
    }

    private static string StudyPathOf(string file) => $"{Path.ChangeExtension(file, null)}-study.yaml";

    private static string ProceduresPathOf(string file) => $"{Path.ChangeExtension(file, null)}-procedures.yaml";

    private void RemovePage(string file, string page) =>
        ResultsFolder.Remove(options.Out, file, ResultsFolder.FilesOf(page));

    /// <summary>Saves the runbook, and prints its verdict and its path.</summary>
    private void Publish(RunbookRequest request, Sheet sheet, ResultsFolder folder, string file, string page)
    {
        SheetText.WriteOpening(output, sheet with { Summary = [.. sheet.Summary, .. Remarks(request, sheet)] },
            columns);
        output.Write($"Runbook: {folder.Write(file, sheet, page)} (as Markdown: {page}.md)"
            + (sheet.Parts.Count == 0 ? "\n" : $"; send {Words.List(NodeScripts.CalledBy(request))} with it\n"));
    }

    /// <summary>What the runbook's author should know besides its opening.</summary>
    private static IEnumerable<(string, string)> Remarks(RunbookRequest request, Sheet sheet)
    {
        foreach (string note in request.Epoch?.Notes ?? []) yield return ("Note", note);
        if (sheet.Parts.Count == 0) yield break;
        if (request.Strategy is ByHeight) yield return ("Release", EvidenceSheet.DescribeChangedShare(request));
        if (request.Plan.StepWithTurns is not null)
            yield return ("Restarts", EvidenceSheet.DescribeStateLoading(request));
        if (request is { Strategy.HasDeadline: true, Plan.Steps.Count: > 0 })
            yield return ("Activation",
                $"{LateNodes.ActivationQuestion} {new LateNodes(request, request.Clusters).Verdict}");
        List<string> missingOptions = [];
        if (request.Announced is null) missingOptions.Add("--announced");
        if (request.Contact is null) missingOptions.Add("--call");
        if (request is { Plan.Boundary: not null, Height: null }) missingOptions.Add("--height");
        if (request is { Strategy: ByProtocolVersion, ProtocolVersion: null }) missingOptions.Add("--protocol-version");
        if (missingOptions.Count > 0) yield return ("Blanks to fill in", $"Use {Words.List(missingOptions)}.");
    }

    /// <summary>Saves a rolling upgrade's plan as a study, and returns its path; null for other plans.</summary>
    private static string? WriteStudy(RunbookRequest request, string file, string command)
    {
        if (NodeByNode.RollingTimesOf(request) is not { } times) return null;
        string studyPath = StudyPathOf(file), text = RollingStudy.FileOf(request, times, command);
        NewFile.ReplaceText(studyPath, text);
        return studyPath;
    }

    private static bool HasFinishedPage(ResultsFolder folder, string file)
    {
        string path = Path.Combine(folder.FolderOf(file), $"{RunbookPage}.html");
        return File.Exists(path) && !File.ReadAllText(path).Contains(BriefSheet.DraftNotice);
    }

    private FileResults SimulatePlan(RunbookRequest request, string file, string command,
        IReadOnlyList<RunbookScenario> scenarios, bool isContinued, CancellationToken cancel)
    {
        string nodes = Path.GetRelativePath(options.Out, options.File).Replace('\\', '/');
        FileResults results = WriteAndSimulate(options with { File = file },
            RunbookScenario.FileOf(request, command, nodes, scenarios), isContinued, cancel);
        return results with
        {
            Outcomes = results.Scenarios.ToDictionary(outcome => outcome.Result.Scenario, outcome => new RunbookResult(
                    scenarios.First(scenario => scenario.Name == outcome.Result.Scenario),
                    outcome.Runs)),
        };
    }

    /// <summary>
    /// Writes and simulates the scenarios that compare HCU procedures. Notes on the run plan are suppressed: they
    /// advise edits, and the user did not write this file.
    /// </summary>
    private FileResults SimulateProcedures(string file, string command, IReadOnlyList<YamlMapping> scenarios,
        CancellationToken cancel) =>
        WriteAndSimulate(options with { File = file, PrintsCost = false },
            BlockText.FormatGeneratedFile(command, RunbookScenario.HeaderAdvice, scenarios, StudyFormat.Key.Key, "sets",
                "upgrade",
                "images", "rollouts"), isContinued: true, cancel);

    /// <summary>Writes a scenario file, and simulates and evaluates it as <c>run</c> does.</summary>
    private FileResults WriteAndSimulate(RunOptions options, string text, bool isContinued, CancellationToken cancel)
    {
        NewFile.ReplaceText(options.File, text);
        List<ScenarioOutcome> evaluated = [];
        Batch batch = new(ScenarioFile.Load(options.File), options, progress, error, columns)
        {
            // The HTML report is secondary to the runbook, so its path is printed later.
            PrintsPage = false,
            IsContinued = isContinued,
        };
        foreach (ScenarioOutcome outcome in batch.Simulate(batch.Plan, cancel).Select(runs => Evaluator.Evaluate(runs)))
        {
            evaluated.Add(outcome);
            batch.Page.Add(outcome);
        }

        return new FileResults(batch.Finish(), evaluated, evaluated.Count > 0 ? batch.Folder : null, batch.PageFile);
    }

    /// <summary>The results of a scenario file.</summary>
    /// <param name="Code">One of <see cref="ExitCode"/>.</param>
    /// <param name="Scenarios">The scenarios that have runs.</param>
    /// <param name="Folder">Where results go; null if there are none.</param>
    /// <param name="RunbookPage">The path of the HTML report.</param>
    private sealed record FileResults(int Code, IReadOnlyList<ScenarioOutcome> Scenarios, ResultsFolder? Folder,
        string? RunbookPage)
    {
        /// <summary>The runs of each simulated scenario, by scenario name.</summary>
        public Dictionary<string, RunbookResult> Outcomes { get; init; } = [];
    }
}
