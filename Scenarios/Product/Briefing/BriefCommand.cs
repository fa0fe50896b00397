using System.Text;
using System.Threading;
using FlowSim.Analysis.Report.Page;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Briefing;

/// <summary>The <c>brief</c> command: generates an upgrade runbook for node operators.</summary>
/// <remarks>The command writes an ordinary scenario file and simulates it as <c>run</c> does.</remarks>
/// <param name="order">The upgrade.</param>
/// <param name="options">The run options; their file is the node list.</param>
/// <param name="output">Receives progress and conclusions.</param>
/// <param name="columns">The terminal width; null if output is redirected.</param>
public sealed class BriefCommand(
    BriefOrder order, RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    private const string Page = "brief";

    /// <summary>Where an unfinished runbook goes if it would replace a finished one.</summary>
    private const string DraftPage = "brief-draft";

    private readonly TextWriter error = TextWriter.Synchronized(error);
    private readonly BriefOrder asked = order.Checked();

    /// <summary>Simulates the uncached runs and writes the runbook.</summary>
    /// <param name="command">The command line, for the scenario file's header.</param>
    /// <param name="cancel">Cancels the simulation; finished runs stay cached.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(string command, CancellationToken cancel)
    {
        BriefOrder order = asked;
        string name = $"{Path.GetFileNameWithoutExtension(options.File)}-{order.Playbook.Name}.yaml";
        string file = Path.Combine(options.Out, name);
        // Open the results folder first, so that its problems are reported before anything is written.
        ResultsFolder folder = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        string[] scripts = [.. ScriptsOf(order)];
        foreach (string script in scripts) folder.Attach(file, script, InputFile.BuiltIn("Briefing", script).Bytes);
        if (order.Plan.Steps.Count == 0)
        {
            Sheet done = new BriefSheet(order, [], new Dictionary<string, Outcome>(StringComparer.Ordinal)).Done();
            output.Write($"{done.Title}\n\n{LateNodes.MaySet} {new LateNodes(order, order.Clusters).Verdict}\n"
                + $"{string.Join('\n', done.Small)}\n\nRunbook: {folder.Write(file, done, Page)}\n");
            return ExitCode.Ok;
        }

        bool compares = order is { Playbook: ByHeight, Chosen: null };
        string unfinished = HasFinishedPage(folder, file) ? DraftPage : Page;
        WriteFirst(order with { IsTimingOpen = compares }, file, folder, unfinished);
        WriteStudy(order, file, command);
        Made? compared = null;
        if (order.Playbook is ByHeight)
        {
            output.Write(compares ? "Comparing procedures.\n" : "Estimating the halt risk.\n");
            order = order with
            {
                Comparison = new ProcedureStudy(order).Run(scenarios =>
                    (compared = Study($"{file[..^".yaml".Length]}-procedures.yaml", command, scenarios, cancel))
                        is { Code: ExitCode.Ok } ? compared.Scenarios : null),
            };
            if (order.Comparison is null) return compared!.Code;
            output.Write($"Simulating the chosen procedure, {order.Comparison.Best.Name}, with all nodes.\n");
        }

        IReadOnlyList<Rehearsal> rehearsals = order.Playbook.Rehearsals(order.Rehearsed);
        Rehearsal[] all = [.. rehearsals, .. EmergencyCases.Rehearsals(order.Rehearsed)];
        Made made = Rehearse(order, file, command, all, isContinued: false, cancel);
        if (made.Folder is null || !made.Outcomes.ContainsKey(rehearsals[0].Name)) return made.Code;
        Outcome[] outcomes = [.. rehearsals.Select(one => made.Outcomes.GetValueOrDefault(one.Name)).OfType<Outcome>()];
        Rehearsal[] trials =
            [.. Trouble.Of(order, outcomes).Select(trouble => trouble.Trial(order)).OfType<Rehearsal>()];
        if (made.Code == ExitCode.Ok && trials.Length > 0)
        {
            output.Write("\nSimulating the runbook's recovery steps.\n");
            made = Rehearse(order, file, command, [.. all, .. trials], isContinued: true, cancel);
            if (made.Folder is null) return made.Code;
        }

        BriefSheet runbook = new(order, outcomes, made.Outcomes);
        Sheet sheet = runbook.Make();
        output.Write(runbook.Warning.Length > 0 ? $"\n{runbook.Warning.TrimEnd()}\n\n" : "\n");
        if (compares) output.Write($"{string.Join('\n', Duties.Lines(order))}\n\n");
        foreach (SheetPart part in sheet.Parts.Where(part => part.IsSimulated
            || part.Question.Equals(BriefSheet.MayHalt, StringComparison.Ordinal)))
            output.Write($"{part.Question} {part.Answer}\n");
        if (runbook.UnderBugs is { Length: > 0 } bugs) output.Write($"{bugs}\n");
        // After a comparison, the reason for the choice has said this.
        if (order.Drains && !compares) output.Write($"{Headlines.Bug}: {Headlines.DrainTrade}\n");
        string[] blanks = [.. ((string?[])
        [
            order.Announced is null ? "--announced" : null, order.Contact is null ? "--call" : null,
            order is { Plan.Boundary: not null, Height: null } ? "--height" : null,
        ]).OfType<string>()];
        if (blanks.Length > 0) output.Write($"\nThe runbook has blanks to fill in; use {Words.List(blanks)}.\n");
        string page = made.Code is ExitCode.Interrupted or ExitCode.InputOutputFailure ? unfinished : Page;
        if (page is Page) made.Folder.Remove(file, DraftPage);
        output.Write($"\nRunbook: {made.Folder.Write(file, sheet, page)} (as Markdown: {page}.md)"
            + (scripts.Length == 0 ? "\n" : $"; send {Words.List(scripts)} with it\n")
            + $"Simulation report: {made.Page}\nScenarios: {file}\n"
            + (compared is null ? "" : $"{(compares ? "Comparison of procedures" : "Halt risk")}: {compared.Page}\n"));
        return made.Code;
    }

    /// <summary>
    /// Prints the operators' tasks and writes a preliminary runbook before simulating, in case they are needed
    /// urgently.
    /// </summary>
    private void WriteFirst(BriefOrder order, string file, ResultsFolder folder, string page)
    {
        Sheet sheet = new BriefSheet(order, [], new Dictionary<string, Outcome>(StringComparer.Ordinal)).Make();
        if (RestartText.Warning(order) is { Length: > 0 } warning) output.Write($"{warning.TrimEnd()}\n\n");
        output.Write($"{sheet.Title}\n\n{order.Playbook.Told(order)}\n"
            + $"{string.Join('\n', BriefSheet.Fleet(order.Plan))}\n\n");
        if (order.Plan.Boundary is { } boundary)
        {
            output.Write($"{BriefSheet.AssumedShare(order)}\n\nGovernance: Set the version boundary to {boundary}, "
                + "once the execution nodes are prepared as the finished runbook says.\n");
        }

        foreach (string line in Duties.Lines(order)) output.Write($"{line}\n");
        if (order.Plan.InTurns is { } step)
        {
            IEnumerable<string> turns = step.Turns!.Of(step.Nodes)
                .Select(nodes => string.Join(" with ", nodes.Select(node => $"{node.Name} ({node.Operator})")));
            output.Write($"\nOrder, with {RollingText.Exact(step.Turns.Length)} per turn: "
                + $"{string.Join(", ", turns)}.\n{BriefSheet.AssumedLoading(order)}\n");
        }

        foreach ((string name, string text) in BriefSheet.Reach(order)) output.Write($"{name}: {text}\n");
        foreach (SheetPart part in sheet.Parts.Where(part => part.Question.Equals(LateNodes.MaySet,
            StringComparison.Ordinal))) output.Write($"\n{part.Question} {part.Answer}\n");
        output.Write($"\nRunbook: {folder.Write(file, sheet, page)} "
            + (page is Page ? "(simulation results will be added)" : $"(will replace {Page}.html when finished)")
            + "\n\n");
    }

    /// <summary>The scripts that operators need with the runbook.</summary>
    private static IEnumerable<string> ScriptsOf(BriefOrder order)
    {
        if (order.Playbook is ByHeight) yield return PrecautionText.Script;
        if (order.Playbook is NodeByNode and not AfterHeight || order.Plan.IsDowngrade || order.Plan.RevertsExecutors)
            yield return RollingText.Script;
    }

    /// <summary>Saves a rolling upgrade's plan as a study, without running it.</summary>
    private void WriteStudy(BriefOrder order, string file, string command)
    {
        if (NodeByNode.TimesOf(order) is not { } times) return;
        string study = $"{file[..^".yaml".Length]}-study.yaml", text = RollingStudy.FileOf(order, times, command);
        NewFile.Replace(study, stream => stream.Write(Encoding.UTF8.GetBytes(text)));
        output.Write($"The execution nodes' plan as a study, to vary with 'flowsim run': {study}\n\n");
    }

    private static bool HasFinishedPage(ResultsFolder folder, string file) =>
        Path.Combine(folder.FolderOf(file), $"{Page}.html") is var path && File.Exists(path)
        && !File.ReadAllText(path).Contains(BriefSheet.Draft, StringComparison.Ordinal);

    private Made Rehearse(BriefOrder order, string file, string command, IReadOnlyList<Rehearsal> rehearsals,
        bool isContinued, CancellationToken cancel)
    {
        string nodes = Path.GetRelativePath(options.Out, options.File).Replace('\\', '/');
        Made made = Make(options with { File = file }, Rehearsal.FileOf(order, command, nodes, rehearsals),
            isContinued, cancel);
        return made with
        {
            Outcomes = made.Scenarios.ToDictionary(done => done.Result.Scenario, done => new Outcome(
                    rehearsals.First(one => one.Name.Equals(done.Result.Scenario, StringComparison.Ordinal)),
                    done.Runs), StringComparer.Ordinal),
        };
    }

    /// <summary>
    /// Writes and simulates the scenarios that compare HCU procedures. Notes on the run plan are suppressed: they
    /// advise edits, and the user did not write this file.
    /// </summary>
    private Made Study(string file, string command, IReadOnlyList<YamlMapping> scenarios, CancellationToken cancel) =>
        Make(options with { File = file, TellsCost = false },
            BlockText.OfCommand(command, Rehearsal.Advice, scenarios, StudyFormat.Key.Key, "sets", "upgrade", "images",
                "rollouts"), isContinued: true, cancel);

    /// <summary>Writes a scenario file, and simulates and evaluates it as <c>run</c> does.</summary>
    private Made Make(RunOptions own, string text, bool isContinued, CancellationToken cancel)
    {
        NewFile.Replace(own.File, stream => stream.Write(Encoding.UTF8.GetBytes(text)));
        List<ScenarioOutcome> results = [];
        Batch batch = new(ScenarioFile.Load(own.File), own, output, error, columns)
        {
            // The HTML report is secondary to the runbook, so its path is printed later.
            TellsPage = false,
            IsContinued = isContinued,
        };
        foreach (ScenarioOutcome outcome in batch.Simulate(batch.Plan, cancel).Select(on => Evaluation.Of(on)))
        {
            results.Add(outcome);
            batch.Page.Add(outcome);
        }

        return new Made(batch.Finish(), results, results.Count > 0 ? batch.Folder : null, batch.PageFile);
    }

    /// <summary>The results of a scenario file.</summary>
    /// <param name="Code">One of <see cref="ExitCode"/>.</param>
    /// <param name="Scenarios">The scenarios that have runs.</param>
    /// <param name="Folder">Where results go; null if there are none.</param>
    /// <param name="Page">The path of the HTML report.</param>
    private sealed record Made(int Code, IReadOnlyList<ScenarioOutcome> Scenarios, ResultsFolder? Folder,
        string? Page)
    {
        /// <summary>The runs of each simulated scenario, by scenario name.</summary>
        public Dictionary<string, Outcome> Outcomes { get; init; } = [];
    }
}
