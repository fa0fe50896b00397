using System.Text;
using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Page;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Tuning;

/// <summary>Runs a scenario with a search: finds sets, and shows them under fresh seeds.</summary>
/// <param name="options">What was asked.</param>
/// <param name="output">Gets progress and results.</param>
/// <param name="error">Gets everything that is wrong.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
public sealed class TuneCommand(RunOptions options, TextWriter output, TextWriter error, int? columns)
{
    /// <summary>Told how far the runs are; null for nobody.</summary>
    public Action<string>? Progressed { get; init; }

    /// <summary>The page that was written; null for none.</summary>
    public string? PageFile { get; private set; }

    /// <summary>Searches to the end, or until the token is cancelled.</summary>
    /// <param name="file">The file.</param>
    /// <param name="scenario">One of its scenarios, which has a search.</param>
    /// <param name="cancel">Stops soon; finished runs stay.</param>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">A mistake in the input; nothing was written.</exception>
    public int Run(ScenarioFile file, Scenario scenario, CancellationToken cancel)
    {
        TuneBudget budget = new(scenario);
        budget.Refuse();
        TunedScenario tuned = new(file, scenario);
        ResultsFolder folder = new(options.Out, line => error.Write(line + "\n"), hasFigures: false);
        output.Write($"{scenario.Name}: {budget.Text}\n");
        IReadOnlyList<(string Name, Point Set)> found;
        try
        {
            found = Find(tuned, budget, cancel);
        }
        catch (OperationCanceledException)
        {
            error.Write($"interrupted: finished runs are cached in {options.Out}; ");
            error.Write("run the same command again to resume\n");
            return ExitCode.Interrupted;
        }

        string name = $"{scenario.Name}-proposals.yaml";
        string path = Path.Combine(folder.FolderOf(options.File), name);
        folder.Write(options.File, name, stream => stream.Write(Encoding.UTF8.GetBytes(
            "# The proposed sets, as a scenario file. Written by: "
            + $"flowsim run {ScenarioException.OneLine(Quote.Shell(Path.GetFileName(options.File)))}\n"
            + "# Each search overwrites this file; edit a copy.\n"
            + tuned.Proposing(found, options.File, path))));
        var proposals = ScenarioFile.Load(path);
        Batch batch = new(proposals, options with { File = path }, output, error, columns)
        {
            Progressed = Progressed,
            PageOf = options.File,
            PublishesFailures = true,
        };
        int code = batch.Make([.. batch.Plan.Where(run => run.Scenario.World is null)],
            (on, to) => Report(batch, on, to, new SearchEvaluation(tuned, proposals, found,
                RunSources.Cached(options, null, cancel), options.IsWatched)), cancel);
        PageFile = batch.PageFile;
        return code;
    }

    private IReadOnlyList<(string Name, Point Set)> Find(
        TunedScenario tuned, TuneBudget budget, CancellationToken cancel)
    {
        Scenario scenario = tuned.Scenario;
        using Progress progress =
            new(budget.Trials * budget.Worlds, output, columns is not null, options.Workers, Progressed);
        TrialRuns runs = new(tuned, RunSources.Cached(options, progress, cancel), options.IsWatched);
        return new Proposer(tuned, runs) { Leading = Tell }.Find();

        void Tell(Point best, IReadOnlyList<double> margins)
        {
            IReadOnlyList<string> changes = tuned.Changes(best);
            progress.Note("best so far (unconfirmed): "
                + (changes.Count == 0 ? scenario.Sets[0].Name : $"{string.Join(", ", changes)}: " + string.Join(", ",
                    scenario.Criteria.Deciding.Decides.Select(MetricCatalogue.Named).Zip(margins, Amount))));
        }

        string Amount(MetricDefinition aim, double margins)
        {
            Margin margin = scenario.Criteria.Of(aim).Margin;
            double by = (aim.Criterion.IsHigherGood is true ? -1 : 1) * margins * margin.Width;
            string sign = by > 0 ? "+" : "";
            return margin.IsRelative
                ? FormattableString.Invariant($"{aim.Name} {sign}{100 * by:0.#} %")
                : $"{aim.Name} {sign}{by.ToString($"F{aim.Decimals}", CultureInfo.InvariantCulture)} {aim.Unit}";
        }
    }

    private IReadOnlyList<string> Report(Batch batch, OnRecord on, ResultsFolder folder, SearchEvaluation evaluation)
    {
        JudgedStudy judged = on.Judged;
        ScenarioResult result = evaluation.Of(on, judged);
        string derived = folder.Write(batch.File, judged,
            batch.Publish(result, folder)(on.WithLength(RunCommand.TableOf(judged))), on.Measured);
        batch.Reporter.WriteCosts(on, judged, folder);
        // Commands on the proposals overwrite their reports, so the search's own folder gets the result too.
        folder.WriteStatement(options.File, result, "summary.md");
        output.Write($"Results: {folder.Write(options.File, result)} (summary.md, result.json); all runs: {derived}\n");
        output.Write($"Proposals as a scenario file: {batch.File}\n");
        batch.Page.Add(on, judged, result, result.Tune is null ? null : Trades.Of(judged, result.Tune));
        return [.. Expected.Missed(on.Scenario, on.OfAsked.Measured)];
    }
}
