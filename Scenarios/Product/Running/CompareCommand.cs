using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Report.Plots;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Running;

/// <summary>What the user asked of <c>flowsim compare</c> beside its runs.</summary>
/// <param name="Sets">Sets to compare, the baseline first unless it is named; null for all.</param>
/// <param name="Baseline">The set that the others are held against; null for the first.</param>
/// <param name="Metrics">Metrics to show; null for the headlines.</param>
/// <param name="IsAll">Whether to show every metric.</param>
/// <param name="MostSeeds">Adds seeds until it is decided, up to this many; null for those of the file.</param>
public sealed record ComparisonOptions(IReadOnlyList<string>? Sets, string? Baseline, IReadOnlyList<string>? Metrics,
    bool IsAll, int? MostSeeds = null);

/// <summary>The verb <c>compare</c>: makes what is missing, and judges sets against a baseline.</summary>
/// <param name="run">What to run, and where it is kept.</param>
/// <param name="compare">What to compare.</param>
/// <param name="output">Gets progress and results.</param>
/// <param name="error">Gets everything that is wrong.</param>
/// <param name="columns">Width of the terminal; null if output goes elsewhere.</param>
public sealed class CompareCommand(
    RunOptions run, ComparisonOptions compare, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>The metrics to show by today's names, whatever release the caller has them from.</summary>
    private readonly IReadOnlyList<string>? metrics =
        compare.Metrics is { } named ? [.. named.Select(name => FirstNames.MetricNow(name) ?? name)] : null;

    /// <summary>Compares, or stops when the token is cancelled.</summary>
    /// <returns>One of <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">A mistake in the input; nothing was written.</exception>
    public int Run(CancellationToken cancel)
    {
        foreach (string metric in metrics ?? []) RefuseUnknown(metric);
        var file = ScenarioFile.Load(run.File, run.Selection);
        if (compare.MostSeeds is not { } most) return Make(file, run.Selection, _ => null, cancel);
        int code = ExitCode.Ok;
        Scenario[] scenarios = [.. run.Selection.Of(Plan.Of(file)).Select(of => of.Scenario).Distinct()];
        if (Array.Find(scenarios, one => one.Criteria.Decides.Count == 0) is { } silent)
            throw new ScenarioException($"--until-decided: scenario {silent.Name} has no primary metric; "
                + "add for instance 'decides: [wait-to-finality-p50]', or pick another with --scenario");
        foreach (Scenario scenario in scenarios)
        {
            code = Math.Max(code, UntilDecided(file, scenario, most, cancel));
            if (code > ExitCode.ExpectationMissed) return code;
        }

        return code;
    }

    /// <summary>Adds seeds until what decides is decided. Verdicts hold however often one looks.</summary>
    private int UntilDecided(ScenarioFile file, Scenario scenario, int most, CancellationToken cancel)
    {
        while (true)
        {
            int? seeds = null;
            int code = Make(file, run.Selection with { Scenario = scenario.Name },
                judged => seeds = judged.NextSeeds(most), cancel);
            if (seeds is not { } next || code > ExitCode.ExpectationMissed) return code;
            file = file.WithSeeds(next);
        }
    }

    /// <param name="file">The file.</param>
    /// <param name="selection">Which of its runs.</param>
    /// <param name="more">Says with how many seeds to go on instead of reporting; null to report.</param>
    /// <param name="cancel">Stops soon; finished runs stay.</param>
    private int Make(ScenarioFile file, Selection selection, Func<JudgedStudy, int?> more, CancellationToken cancel)
    {
        Batch batch = new(file, run, output, error, columns)
        {
            IsContinued = file.LeastSeeds > 0,
            PublishesFailures = true,
        };
        Dictionary<Scenario, IReadOnlyList<string>> sets = [];
        IReadOnlyList<PlannedRun> chosen = selection.Of(batch.Plan);
        foreach (Scenario scenario in chosen.Select(planned => planned.Scenario).Distinct())
        {
            IReadOnlyList<string> names = scenario is { Map: null, Grid: null } ? SetsOf(scenario) : CellsOf(scenario);
            if (names.Count > 1) sets.Add(scenario, names);
        }

        if (sets.Count == 0)
            throw new ScenarioException(
                $"{run.File}: no scenario has two parameter sets. Add one under 'sets', or use 'flowsim run'");
        PlannedRun[] runs = [.. chosen.Where(planned =>
            sets.TryGetValue(planned.Scenario, out IReadOnlyList<string>? names)
            && names.Contains(planned.Set.Name, StringComparer.Ordinal))];
        return batch.Make(runs, (on, folder) => Report(batch, sets[on.Scenario], on, folder, more), cancel);
    }

    private IReadOnlyList<string> Report(Batch batch, IReadOnlyList<string> sets, OnRecord all, ResultsFolder folder,
        Func<JudgedStudy, int?> more)
    {
        if (all.Scenario.Map is { } map)
        {
            batch.ReportMap(all, map, folder);
            return Expected.Missed(all.Scenario, all.OfAsked.Measured);
        }

        if (all.Scenario.Grid is { } grid)
        {
            batch.ReportGrid(all, grid, folder);
            return [];
        }

        OnRecord on = Ordered(all, sets);
        if (on.Runs.Count == 0) return [];
        JudgedStudy judged = on.Judged;
        if (more(judged) is { } seeds)
        {
            output.Write(FormattableString.Invariant($"{judged.Study.Seeds} seeds: ")
                + ResultText.Of(SetEvaluation.Of(judged)).Answer
                + FormattableString.Invariant($" Continuing with {seeds} seeds.\n"));
            return [];
        }

        if (compare.Sets is not null)
        {
            foreach (string than in on.Scenario.Limits.Select(limit => limit.AsSetLimit.Than).OfType<string>()
                .Except(sets, StringComparer.Ordinal))
                error.Write($"note: a limit compares with set {than} and cannot be checked; add it to --sets\n");
            error.Write("note: verdicts are adjusted for these sets only. Choosing sets after seeing the results "
                + "raises the false-positive rate\n");
        }

        HashSet<MetricDefinition> listed = [.. judged.Study.Metrics.Where(SummaryTable.IsListed)
            .Select(comparison => comparison.Metric)];
        bool IsShown(MetricDefinition metric) => metrics?.Contains(metric.Name, StringComparer.Ordinal)
            ?? ((compare.IsAll || metric.IsHeadline) && listed.Contains(metric));
        ScenarioResult result = Evaluation.Of(on, judged, metrics);
        bool isUsual = compare is { Metrics: null, IsAll: false };
        Func<SummaryTable, SummaryTable> headed = batch.Reporter.Publish(result, folder, hasTables: isUsual);
        SummaryTable whole = headed(on.WithLength(CompareTable.Of(judged, listed.Contains)));
        if (isUsual)
        {
            batch.Reporter.WriteCosts(on, judged, folder);
        }
        else
        {
            batch.ReportCosts(on, judged.Shortlist, folder);
            batch.Show(
                on.WithLength(StackedTable.Of(judged, IsShown)), on.WithLength(CompareTable.Of(judged, IsShown)));
            output.Write("\n");
        }

        HashSet<MetricDefinition> drawn = isUsual
            ? [.. AnswerTable.Shown(judged, on.ExpectedMetrics).Select(metric => metric.Metric)]
            : [.. listed.Where(IsShown)];
        string derived = folder.Write(run.File, judged, whole,
            () => ForestPlot.Of(judged, drawn.Contains, on.Measured), on.Measured);
        batch.Page.Add(on, judged, result);
        if (compare.MostSeeds is not null)
        {
            string state = judged.IsHopeless
                ? "More seeds cannot decide, as the metric is censored or not measured in some runs. "
                : judged.Open.Count > 0 ? "Not all verdicts are final. "
                : "All verdicts are final. ";
            output.Write(FormattableString.Invariant(
                $"{state}Used {judged.Study.Seeds} seeds, up to seed {all.Scenario.Seeds.Max()}; ")
                + "write them under 'seeds' to keep them.\n");
        }

        batch.Reporter.WriteFiles(on, derived, "compare.md");
        return Evaluation.Complaints(on, judged);
    }

    /// <summary>The runs of the sets compared, baseline first.</summary>
    private static OnRecord Ordered(OnRecord all, IReadOnlyList<string> sets) => all with
    {
        Runs = [.. sets.SelectMany(set => all.Runs.Where(on =>
            string.Equals(on.Run.Set.Name, set, StringComparison.Ordinal)))],
        Planned = all.Planned / all.Scenario.Sets.Count * sets.Count,
        Others = [.. all.Others.Select(other => Ordered(other, sets))],
    };

    /// <summary>A map or a grid is shown whole.</summary>
    private string[] CellsOf(Scenario scenario) => compare is { Sets: null, Baseline: null }
        ? [.. scenario.Sets.Select(set => set.Name)]
        : throw new ScenarioException(
            $"scenario {scenario.Name} is a {(scenario.Map is null ? "grid" : "map")}, which is shown whole; "
            + "--scenario picks another");

    private List<string> SetsOf(Scenario scenario)
    {
        string[] all = [.. scenario.Sets.Select(set => set.Name)];
        List<string> names = [.. compare.Sets ?? all];
        foreach (string name in names) RefuseUnknown("--sets", name, scenario, all);
        if (compare.Baseline is not { } baseline) return names;
        RefuseUnknown("--baseline", baseline, scenario, all);
        names.Remove(baseline);
        names.Insert(0, baseline);
        return names;
    }

    private static void RefuseUnknown(string option, string name, Scenario scenario, string[] all)
    {
        if (!all.Contains(name, StringComparer.Ordinal))
            throw new ScenarioException($"{option}: scenario {scenario.Name} has no set '{name}'; "
                + $"{Nearest.Allowed(name, all)}; --scenario picks a scenario");
    }

    private static void RefuseUnknown(string metric)
    {
        string[] all = [.. MetricCatalogue.All.Select(known => known.Name)];
        if (!all.Contains(metric, StringComparer.Ordinal))
            throw new ScenarioException(
                $"--metrics: there is no metric '{metric}'; {Nearest.Allowed(metric, all, "flowsim schema")}");
    }
}
