using System.Text;
using System.Threading;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Tuning;

/// <summary>The <c>tune</c> command: runs a scenario's parameter search, saves the proposals as a scenario file, and
/// confirms them by running that file with fresh seeds.</summary>
/// <param name="output">Receives progress and results.</param>
/// <param name="error">Receives errors.</param>
/// <param name="columns">The terminal width; null if output is redirected.</param>
internal sealed class TuneCommand(RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    /// <summary>Runs the search.</summary>
    /// <param name="scenario">A scenario of the file with a <c>tune</c> section.</param>
    /// <param name="cancel">Cancels the search; finished runs stay cached.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">The input is invalid; nothing was written.</exception>
    public int Run(ScenarioFile file, Scenario scenario, CancellationToken cancel)
    {
        TuneBudget budget = new(scenario);
        budget.Validate();
        TunedScenario tuned = new(file, scenario);
        ResultsFolder folder = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        output.Write($"{scenario.Name}: {budget.Text}\n");
        IReadOnlyList<(string Name, Point Set)> found;
        SearchLog log = new(tuned);
        try
        {
            found = FindProposals(tuned, budget, log, cancel);
        }
        catch (OperationCanceledException)
        {
            error.Write($"interrupted: finished runs are cached in {options.Out}; ");
            error.Write("run the same command again to resume\n");
            return ExitCode.Interrupted;
        }

        string proposalsName = SavedSearch.ProposalsFileName(scenario);
        string path = Path.Combine(folder.FolderOf(options.File), proposalsName);
        folder.Write(options.File, proposalsName, stream => stream.Write(Encoding.UTF8.GetBytes(
            "# The proposed sets, as a scenario file. Written by: "
            + $"{CommandHint.Executable} run "
            + $"{ScenarioException.OneLine(Quote.Argument(Path.GetFileName(options.File)))}"
            + $"{CommandHint.SeedsOption(file.SeedCount)}\n"
            + "# Each search overwrites this file; edit a copy.\n"
            + tuned.ProposalsText(found, options.File, path))));
        // Stop if the write failed, as the file may still contain an earlier search's proposals.
        if (folder.HasFailed) return ExitCode.InputOutputFailure;
        var proposals = ScenarioFile.Load(path);
        Batch batch = new(proposals, options with { File = path }, output, error, columns)
        {
            PageScenarioFile = options.File,
            SearchedFile = file,
            PublishesFailures = true,
        };
        SearchEvaluation evaluation =
            new(tuned, proposals, found, TrialRuns.CachedSource(options, progress: null), options.ChecksInvariants,
                cancel)
            { Log = log };
        PlannedRun[] baseCase = [.. batch.Plan.Where(run => run.Scenario.Variant is null)];
        foreach (ScenarioRuns runs in batch.Simulate(baseCase, cancel))
            batch.TryStep(() => Report(batch, file, Evaluator.Evaluate(runs, evaluation.Evaluate), path));
        int code = batch.Finish();
        options.Reports.Add(batch.Page);
        return code;
    }

    private IReadOnlyList<(string Name, Point Set)> FindProposals(
        TunedScenario tuned, TuneBudget budget, SearchLog log, CancellationToken cancel)
    {
        Scenario scenario = tuned.Scenario;
        ProgressOutput progressOutput = options.ProgressOutput ?? new ProgressOutput(output, columns is not null);
        using Progress progress =
            new(budget.SearchTrials * budget.ConditionCount, progressOutput.Writer, progressOutput.IsTerminal,
                options.Workers, null);
        TrialRuns runs = new(tuned, TrialRuns.CachedSource(options, progress), options.ChecksInvariants, cancel)
        {
            OnRun = log.AddTrial,
        };
        return new Proposer(tuned, runs) { OnGeneration = PrintBest }.Find();

        void PrintBest(Point best, IReadOnlyList<double> margins)
        {
            IReadOnlyList<string> changes = tuned.DescribeChanges(best);
            IEnumerable<string> effects =
                scenario.Criteria.WithDefaultPrimary.Decides.Select(MetricCatalogue.Named).Zip(margins, FormatChange);
            string leader = changes.Count == 0 ? scenario.Sets[0].Name
                : $"{string.Join(", ", changes)}: {string.Join(", ", effects)}";
            progress.ShowInterimResult($"best so far (unconfirmed): {leader}");
        }

        string FormatChange(MetricDefinition objective, double margins)
        {
            Margin margin = scenario.Criteria.Get(objective).Margin;
            double change = (objective.Criterion.IsHigherGood is true ? -1 : 1) * margins * margin.Width;
            string sign = change > 0 ? "+" : "";
            return margin.IsRelative
                ? FormattableString.Invariant($"{objective.Name} {sign}{100 * change:0.#} %")
                : $"{objective.Name} {sign}{change.ToString($"F{objective.Decimals}", CultureInfo.InvariantCulture)} "
                    + $"{objective.Unit}";
        }
    }

    private void Report(Batch batch, ScenarioFile file, ScenarioOutcome outcome, string proposalsPath)
    {
        batch.Export(outcome);
        if (outcome.Runs.Count == 0) return;
        // Also save the result in the report folder of the user's scenario file, because a later command on the
        // proposals file overwrites the proposals' reports.
        string path = batch.Folder.Write(options.File, outcome with { Runs = [] }, file);
        if (options.PrintsOnlyAnswer) output.Write("\n");
        string otherFiles =
            NamedFiles.FindIn(batch.Files.LastFolder, outcome).Figures is [] ? "other" : "figures and other";
        output.Write(
            $"Results: {path} (summary.md, result.json, {NamedFiles.FindIn(path, outcome).Text}); {otherFiles} files: "
            + $"{batch.Files.LastFolder}\nProposals as a scenario file: {proposalsPath}\n");
    }
}
