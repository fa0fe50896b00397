using System.Text;
using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Page;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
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
            error.Write($"interrupted: finished runs are on record in {options.Out}; ");
            error.Write("run the same command again to go on\n");
            return ExitCode.Interrupted;
        }

        string name = $"{scenario.Name}-proposals.yaml";
        string path = Path.Combine(folder.FolderOf(options.File), name);
        folder.Write(options.File, name, stream => stream.Write(Encoding.UTF8.GetBytes(
            $"# What 'flowsim run {Path.GetFileName(options.File)}' found, for all commands.\n"
            + "# Each run writes it anew: edit a copy.\n"
            + tuned.Proposing(found, options.File, path))));
        var proposals = ScenarioFile.Load(path);
        Batch batch = new(proposals, options with { File = path }, output, error, columns)
        {
            Progressed = Progressed,
            PageOf = options.File,
        };
        int code = batch.Make([.. batch.Plan.Where(run => run.Scenario.World is null)],
            (on, to) =>
            Report(batch, on, to, new Closer(tuned, proposals, found, options, cancel)), cancel);
        PageFile = batch.PageFile;
        return code;
    }

    private IReadOnlyList<(string Name, Point Set)> Find(
        TunedScenario tuned, TuneBudget budget, CancellationToken cancel)
    {
        Scenario scenario = tuned.Scenario;
        using Progress progress =
            new(budget.Trials * budget.Worlds, output, columns is not null, options.Workers, Progressed);
        TrialRuns runs = new(tuned, CachedRuns.In(options, progress, cancel), options.IsWatched);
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

    private IReadOnlyList<string> Report(Batch batch, OnRecord on, ResultsFolder folder, Closer closer)
    {
        JudgedStudy judged = on.Judged;
        TuneStudy study = closer.Look(TuneStudy.Of(judged), on);
        Answer answer = TuneAnswer.Of(study);
        Func<SummaryTable, SummaryTable> headed = batch.Head(on);
        foreach (string line in answer.Lines) output.Write(line + "\n");
        output.Write("\n");
        batch.ReportCosts(on, judged.Shortlist, folder);
        SummaryTable table = TuneAnswer.Table(study);
        output.Write("\n");
        batch.Show(table);
        foreach (FoundSet set in study.Sets.Skip(1).Where(set => set.IsOpen))
            output.Write($"\n{set.Set}: {PastedOf(set.Set)}\n");
        if (study.ToTake != study.Home && closer.AtEnds(study.ToTake.Set) is { Count: > 0 } ends)
            output.Write($"\nat an end of its range, beyond which may be better: {string.Join(", ", ends)}\n");
        string derived = folder.Write(batch.File, judged, headed(table), on.Measured);
        output.Write($"\nthe sets as a file, for all commands: {batch.File}\nall metrics and every run: {derived}\n");
        batch.Page.Add(on, judged, answer,
            Trades.Of(study, name => PastedOf(name).Replace("\n ", "", StringComparison.Ordinal)));
        return [.. Expected.Missed(on.Scenario, on.OfAsked.Measured)];

        string PastedOf(string set) => Pasted(
            on.Scenario.Sets.First(one => one.Name.Equals(set, StringComparison.Ordinal)), on.Scenario.Sets[0]);
    }

    /// <summary>What operators set in place of what they have, apart from what needs a release.</summary>
    private static string Pasted(ParameterSet set, ParameterSet home)
    {
        string flags = Changed(ParameterFormat.FlagSettings, "--{0}={1}", " ");
        string constants = Changed(ParameterFormat.ConstantSettings, "{0} {1} in place of {2}", ", ");
        return (flags.Length == 0 ? "no flag changes" : flags)
            + (constants.Length == 0 ? "" : $"\n  and what needs a release of flow-go: {constants}");

        string Changed(IReadOnlyList<Setting<Parameters>> settings, string format, string between) =>
            string.Join(between,
                from setting in settings
                let now = setting.TextIn(set.Parameters)
                let before = setting.TextIn(home.Parameters)
                where !string.Equals(now, before, StringComparison.Ordinal)
                select string.Format(CultureInfo.InvariantCulture, format, setting.Field.Key, now, before));
    }
}
