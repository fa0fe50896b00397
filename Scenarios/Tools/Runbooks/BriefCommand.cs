using System.Text;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Runbooks;

/// <summary>The <c>brief</c> command: simulates an upgrade plan, tries it against mishaps, and writes the result with
/// the plan's steps as a runbook. From a node list, it first writes the plan as a scenario.</summary>
/// <param name="options">The run options; their file is the node list or the scenario file.</param>
/// <param name="command">The command line, for the headers of the scenario files.</param>
/// <param name="output">Receives the screen, and progress unless the options redirect it.</param>
/// <param name="columns">The terminal width; null if output is redirected.</param>
/// <param name="cancel">Cancels the simulation; finished runs stay cached.</param>
internal sealed class BriefCommand(
    RunOptions options, string command, TextWriter output, TextWriter error, int? columns, CancellationToken cancel)
{
    public const int DefaultSeeds = 10;

    private const string RunbookPage = "brief";

    private readonly BriefRuns runs =
        new(options, options.ProgressOutput?.Writer ?? output, TextWriter.Synchronized(error), columns, cancel);

    /// <summary>Tries the plan of a scenario file.</summary>
    /// <param name="readOccasion">Reads the options on the real upgrade, which depend on the plan.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(Func<TestedPlan, Occasion> readOccasion)
    {
        var file = ScenarioFile.Load(options.File, options.Selection);
        IReadOnlyList<PlannedRun> own = PlanChoice.SelectRuns(file, options.Selection);
        string?[] nameParts = [Path.GetFileNameWithoutExtension(options.File),
            options.Selection.Scenario ?? options.Selection.Tag, options.Selection.Set];
        MishapFile mishaps = MishapFileOf(string.Join('-', nameParts.OfType<string>()
            .Select((part, index) => index == 0 ? part : FileNames.FolderOf(part))));
        TestedPlan plan = PlanChoice.Extract(file, own[0], mishaps);
        Occasion occasion = readOccasion(plan);
        ResultsFolder folder = Reserve(mishaps.Location, mishaps.Paths);
        BriefResult result = new(plan, occasion, ActivationConflicts.FindAll(occasion, plan));
        return Finish(result.IsBlocked ? result : Simulate(result, file, own, mishaps), folder, mishaps.Location);
    }

    /// <summary>Plans the upgrade of a node list, and tries that plan.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    public int Run(RunbookRequest request)
    {
        string name = $"{Path.GetFileNameWithoutExtension(options.File)}-{request.Strategy.Name}";
        string path = PathOf(name), studyPath = PathOf($"{name}-study"), proceduresPath = PathOf($"{name}-procedures");
        MishapFile mishaps = MishapFileOf(name);
        ResultsFolder folder = Reserve(path, [path, studyPath, proceduresPath, .. mishaps.Paths]);
        IReadOnlyList<ActivationConflict> conflicts =
            ActivationConflicts.FindAll(request.Occasion, request.Plan, isSpork: request.Strategy is BySpork);
        if (request is { Strategy: ByHeight, RequiresApprovals: true } && !conflicts.Any(one => one.IsBlocking))
        {
            runs.Announce(request.ChosenTiming is null ? "Comparing procedures." : "Estimating the halt risk.");
            request = request with { Comparison = new ProcedureStudy(request).Run(SimulateProcedures) };
            if (request.Comparison is null) return runs.Code;
        }

        if (NodeByNode.RollingTimesOf(request) is { } times)
            NewFile.ReplaceText(studyPath, RollingStudy.FileOf(request, times, command));
        string nodes = Path.GetRelativePath(options.Out, options.File).Replace('\\', '/');
        NewFile.ReplaceText(path, RunbookScenario.FileOf(request, command, nodes, request.Strategy.Scenarios(request)));
        var file = ScenarioFile.Load(path);
        IReadOnlyList<PlannedRun> own = Plan.Of(file);
        BriefResult result = new(PlanChoice.Extract(file, own[0], mishaps), request.Occasion, conflicts)
        {
            Request = request,
        };
        return Finish(result.IsBlocked ? result : Simulate(result, file, own, mishaps), folder, path);

        IReadOnlyList<Measurement[]>? SimulateProcedures(IReadOnlyList<YamlMapping> scenarios)
        {
            NewFile.ReplaceText(proceduresPath, BlockText.FormatGeneratedFile(command, RunbookScenario.HeaderAdvice,
                scenarios, StudyFormat.Key.Key, "sets", "upgrade", "images", "rollouts"));
            IReadOnlyList<ScenarioRuns>? simulated =
                runs.Simulate(ScenarioFile.Load(proceduresPath), _ => true, hasConditions: true);
            return runs.Code is ExitCode.Ok ? [.. simulated!.Select(scenario => scenario.Measured)] : null;
        }
    }

    private string PathOf(string name) => Path.Combine(options.Out, $"{name}.yaml");

    private MishapFile MishapFileOf(string plan) => new(PathOf($"{plan}-mishaps"), command);

    /// <summary>Reports any file that is in the way, before anything is simulated.</summary>
    /// <param name="owner">The scenario file into whose folder the runbook goes.</param>
    private ResultsFolder Reserve(string owner, IEnumerable<string> scenarioFiles)
    {
        ResultsFolder folder = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        NewFile.Reserve(scenarioFiles);
        folder.Reserve(owner, [.. NodeScripts.AllFiles, .. ResultsFolder.FilesOf(RunbookPage)]);
        return folder;
    }

    /// <summary>Null if the simulation was stopped, or a run of the plan itself failed.</summary>
    /// <param name="own">The plan's runs, and then those of any variant that was written with it.</param>
    private BriefResult? Simulate(
        BriefResult result, ScenarioFile file, IReadOnlyList<PlannedRun> own, MishapFile mishaps)
    {
        runs.Announce("Simulating the plan.");
        HashSet<RunKey> keys = [.. own.Select(run => run.Key)];
        IReadOnlyList<ScenarioRuns>? simulated =
            runs.Simulate(file, run => keys.Contains(run.Key), hasConditions: false);
        if (simulated is null || runs.Code is not ExitCode.Ok) return null;

        ILookup<bool, Measurement> isOfPlan = simulated.SelectMany(scenario => scenario.Measured)
            .Where(run => keys.Contains(run.Key)).ToLookup(run => run.Key.Scenario == own[0].Key.Scenario);
        result = result with { File = file.Name, OwnRuns = [.. isOfPlan[true]], SlowRuns = [.. isOfPlan[false]] };
        if (result.Fails) return result;

        TestedPlan searched = ScaledFleet.Scale(result.Plan, mishaps);
        MishapCatalogue catalogue = new(searched, new MishapEdits(searched, mishaps, result.OwnRuns))
        {
            RealPlan = result.Plan,
        };
        int seeds = result.Request?.Seeds ?? options.Selection.Seeds ?? DefaultSeeds;
        return new MishapSearch(searched, mishaps, runs, seeds).Run(catalogue.All) is { } trials
            ? result with { Searched = searched, Mishaps = trials, MishapFile = mishaps.Location }
            : null;
    }

    private int Finish(BriefResult? result, ResultsFolder folder, string owner)
    {
        if (result is null) return runs.Code;
        string[] enclosed = NodeScripts.FilesFor(result.Plan);
        foreach (string name in enclosed.Append(NodeScripts.CompareScript))
            folder.Write(owner, name, stream => stream.Write(Encoding.UTF8.GetBytes(NodeScripts.TextOf(name))));
        string page = folder.Write(owner, BriefSheet.Of(result), RunbookPage);

        BriefScreen.Write(output, result, TerminalLines.WidthFor(columns));
        if (result.Example is var (file, run))
            output.Write($"Next: {CommandHint.CommandForRun("explain", options with { File = file }, run)}\n");
        output.Write($"Runbook: {page} (as Markdown: {RunbookPage}.md)"
            + (result.HasSteps ? $"; send {Words.List(enclosed)} with it\n" : "\n"));
        return runs.Code;
    }
}
