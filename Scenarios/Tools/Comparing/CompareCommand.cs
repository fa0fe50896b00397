using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Comparing;

/// <summary>The options specific to <c>flowsim compare</c>.</summary>
/// <param name="Sets">Sets to compare; null for all.</param>
/// <param name="Baseline">The reference set; null for the first of <paramref name="Sets"/>.</param>
/// <param name="Metrics">Metrics to show; null for the headline metrics.</param>
/// <param name="ShowsAllMetrics">Whether to show every metric.</param>
/// <param name="MaxSeeds">The seed limit of <c>--until-decided</c>; null to use the file's seeds.</param>
internal sealed record ComparisonOptions(IReadOnlyList<string>? Sets, string? Baseline, IReadOnlyList<string>? Metrics,
    bool ShowsAllMetrics, int? MaxSeeds = null);

/// <summary>The <c>compare</c> command: simulates missing runs and compares parameter sets with a baseline.</summary>
/// <param name="columns">Terminal width; null if output is redirected.</param>
internal sealed class CompareCommand(
    RunOptions runOptions, ComparisonOptions compareOptions, TextWriter output, TextWriter error, int? columns)
{
    private readonly TextWriter error = TextWriter.Synchronized(error);

    /// <summary>The requested metrics, under their stored names.</summary>
    private readonly IReadOnlyList<string>? metrics =
        compareOptions.Metrics?.Select(PeriodMetrics.WithoutRunSuffix).ToArray();

    /// <summary>Runs the comparison.</summary>
    /// <returns>An <see cref="ExitCode"/>.</returns>
    /// <exception cref="ScenarioException">Invalid input; nothing was written.</exception>
    public int Run(CancellationToken cancel)
    {
        foreach (string metric in metrics ?? []) RejectUnknown(metric);
        var file = ScenarioFile.Load(runOptions.File, runOptions.Selection, isReported: true);
        foreach (string metric in metrics ?? []) RejectUnrequested(metric, file);
        if (compareOptions.MaxSeeds is null) return SimulateAndCompare(file, runOptions.Selection, cancel).Code;
        int code = ExitCode.Ok;
        Scenario[] scenarios =
            [.. runOptions.Selection.Filter(Plan.Of(file)).Select(planned => planned.Scenario).Distinct()];
        // Rejects sets that differ in their numbers of nodes.
        Array.ForEach(scenarios, scenario => CommitteeFormat.RequirePairedRuns("--until-decided", scenario));
        if (Array.Find(scenarios, scenario => scenario.Criteria.Decides.Count == 0) is { } withoutMetric)
            throw new ScenarioException($"--until-decided: scenario {withoutMetric.Name} has no primary metric; "
                + "add for instance 'decides: [wait-to-finality-p50]', or pick another with --scenario");
        foreach (Scenario scenario in scenarios)
        {
            code = Math.Max(code, CompareUntilDecided(file, scenario, cancel));
            if (HasCommandFailed(code)) return code;
        }

        return code;
    }

    /// <summary>Exit codes above that of a failed check mean that the command itself failed or was
    /// interrupted.</summary>
    private static bool HasCommandFailed(int code) => code > ExitCode.ExpectationMissed;

    /// <summary>
    /// Adds seeds until each primary metric has a verdict. The tests are anytime-valid, so repeating them is safe.
    /// </summary>
    private int CompareUntilDecided(ScenarioFile file, Scenario scenario, CancellationToken cancel)
    {
        while (true)
        {
            (int code, int? seeds) =
                SimulateAndCompare(file, runOptions.Selection with { Scenario = scenario.Name }, cancel);
            if (seeds is not { } nextSeeds || HasCommandFailed(code)) return code;
            file = file.WithSeeds(nextSeeds);
        }
    }

    /// <summary>Simulates and compares the file's current seeds.</summary>
    /// <returns>The exit code, and the next seed count if the comparison is still undecided.</returns>
    private (int Code, int? Seeds) SimulateAndCompare(ScenarioFile file, Selection selection, CancellationToken cancel)
    {
        Batch batch = new(file, runOptions, output, error, columns)
        {
            ReportFileNames = ReportFiles.NamesOf(ReportingCommands.RunAndCompare),
            // --until-decided has added seeds, so an earlier round printed the notes.
            IsContinued = file.MinSeeds > 0,
            PublishesFailures = true,
        };
        Dictionary<Scenario, IReadOnlyList<string>> setsByScenario = [];
        IReadOnlyList<PlannedRun> chosen = selection.Filter(batch.Plan);
        foreach (Scenario scenario in chosen.Select(planned => planned.Scenario).Distinct())
        {
            IReadOnlyList<string> names = scenario.ComparesSets ? ListComparedSets(scenario) : ListCells(scenario);
            // A scenario with one set has nothing to compare, and is not simulated.
            if (names.Count > 1) setsByScenario.Add(scenario, names);
        }

        if (setsByScenario.Count == 0)
            throw new ScenarioException(
                $"{runOptions.File}: no scenario has two parameter sets. Add one under 'sets', or use 'flowsim run'");
        PlannedRun[] runs = [.. chosen.Where(planned =>
            setsByScenario.TryGetValue(planned.Scenario, out IReadOnlyList<string>? names)
            && names.Contains(planned.Set.Name))];
        RunLimits.ValidateRanking(runs);
        int? nextSeeds = null;
        foreach (ScenarioRuns allRuns in batch.Simulate(runs, cancel))
        {
            IReadOnlyList<string> names = setsByScenario[allRuns.Scenario];
            ScenarioRuns compared =
                KeepSetsInOrder(compareOptions.Sets is null ? allRuns : allRuns.SelectSets(names, batch.Plan), names);
            // Skip the report if only sets outside --sets have cached runs: there is nothing to compare.
            if (allRuns.Completed.Count > 0 && compared.Completed.Count == 0) continue;
            ScenarioOutcome outcome = Evaluator.Evaluate(allRuns, _ => EvaluateComparison(allRuns, compared));
            nextSeeds = compareOptions.MaxSeeds is { } max
                ? ListComparisons(outcome)
                    .Max(entry => entry.Judged?.NextSeeds(max) ?? SeedsToFindBest(entry.Result, max))
                : null;
            if (nextSeeds is not null)
            {
                output.Write(FormattableString.Invariant(
                    $"{Words.Count(outcome.Result.Seeds, "seed")}: {ResultText.Of(outcome.Result).Answer} ")
                    + FormattableString.Invariant($"Continuing with {nextSeeds} seeds.\n"));
                continue;
            }

            if (compareOptions.Sets is not null && outcome.Comparison is not null)
                PrintSelectionNotes(allRuns.Scenario, names);
            batch.Export(outcome);
        }

        return (batch.Finish(), nextSeeds);
    }

    /// <summary>The comparisons that need a verdict: one per level of a sweep's curve, or else one of all sets.
    /// <c>Judged</c> is null if the outcome compares no sets, as for a map.</summary>
    private static IEnumerable<(StudyComparison? Judged, ScenarioResult Result)> ListComparisons(
        ScenarioOutcome outcome) =>
        outcome.Result.Curve is { Levels: [_, ..] levels }
            ? levels.Select(level => ((StudyComparison?)level.Comparison, level.Result))
            : [(outcome.Comparison, outcome.Result)];

    private static bool IsUndecided(StudyComparison comparison, ScenarioResult result) =>
        comparison.OpenComparisons.Count > 0 || result.Decision?.Forecast.SeedsUntilDecided is not null;

    /// <summary>The next seed count while several sets may still be the best; null to stop.</summary>
    private static int? SeedsToFindBest(ScenarioResult result, int max) =>
        result.Decision?.Forecast.SeedsUntilDecided is { } needed && result.Seeds < max
            ? Math.Clamp(needed, result.Seeds + 1, Math.Min(max, 2 * result.Seeds))
            : null;

    private void PrintSelectionNotes(Scenario scenario, IReadOnlyList<string> sets)
    {
        foreach (string reference in scenario.Limits
            .SelectMany(limit => sets.Where(limit.AppliesTo).Select(limit.ReferenceOf)).OfType<string>()
            .Except(sets))
            error.Write($"note: a limit compares with set {reference} and cannot be checked; add it to --sets\n");
        error.Write("note: verdicts are adjusted for these sets only. Choosing sets after seeing the results "
            + "raises the false-positive rate\n");
    }

    /// <summary>Evaluates the compared sets, and adds the user's choice of metrics and the remark of
    /// <c>--until-decided</c>.</summary>
    /// <param name="allRuns">The cached runs of all sets, even those outside <c>--sets</c>.</param>
    private ScenarioOutcome EvaluateComparison(ScenarioRuns allRuns, ScenarioRuns compared)
    {
        StudyComparison comparison = compared.CompareWith(metrics ?? []);
        HashSet<MetricDefinition> listed = ReportFiles.ListMetrics(comparison);
        ScenarioOutcome outcome = Evaluator.EvaluateSets(compared, comparison, metrics);
        string state = DescribeDecision(outcome);
        return outcome with
        {
            Command = ReportingCommands.Compare,
            // 'run' writes the same divergence files, so they keep the runs of all sets, whatever --sets selects.
            DivergenceReport =
                compared.IsStudy ? (outcome.Result with { Divergence = allRuns.Divergence }, allRuns.Measured)
                : Evaluator.CreateCommonOutcome(allRuns).DivergenceReport,
            SelectedMetrics = compareOptions is { Metrics: null, ShowsAllMetrics: false } ? null
                : metric => metrics?.Contains(metric.Name) ?? listed.Contains(metric),
            Remark = compareOptions.MaxSeeds is null ? "" : FormattableString.Invariant(
                $"{state} Used {comparison.Study.Seeds} seeds, up to seed {allRuns.Scenario.Seeds.Max()}; ")
                + "write them under 'seeds' to keep them.\n",
        };
    }

    /// <summary>Says whether the verdicts are final, or why more seeds would not help.</summary>
    private static string DescribeDecision(ScenarioOutcome outcome)
    {
        if (outcome.Result.HasUntestedSet) return "More seeds cannot decide.";
        if (outcome.Result.Unchanged.NoSetCanDiffer) return "No seed can make the sets differ.";
        var comparisons = ListComparisons(outcome);
        if (comparisons.Any(entry => entry.Judged!.IsHopeless))
            return "More seeds cannot decide, as the metric is censored or not measured in some runs.";
        if (comparisons.Any(entry => IsUndecided(entry.Judged!, entry.Result))) return "Not all verdicts are final.";
        return comparisons.Any(entry => entry.Result.RankingContrasts.Any(change => change.IsAtMargin))
            ? "Each change has a verdict, or a significant direction."
            : "All verdicts are final.";
    }

    /// <summary>Keeps only the runs of the compared sets, baseline first.</summary>
    private static ScenarioRuns KeepSetsInOrder(ScenarioRuns all, IReadOnlyList<string> sets) => all with
    {
        Completed = [.. sets.SelectMany(set => all.Completed.Where(completed => completed.Run.Set.Name == set))],
        Planned = all.Planned / all.Scenario.Sets.Count * sets.Count,
        Variants = [.. all.Variants.Select(other => KeepSetsInOrder(other, sets))],
    };

    /// <summary>The names of all cells of a map or grid. Throws if the user selected sets or a baseline.</summary>
    private string[] ListCells(Scenario scenario) => compareOptions is { Sets: null, Baseline: null }
        ? [.. scenario.Sets.Select(set => set.Name)]
        : throw new ScenarioException(
            $"scenario {scenario.Name} is a {scenario.CellKind}, which is shown whole; "
            + "--scenario picks another");

    /// <summary>The sets to compare, the baseline first. Users may name an upgrade study's sets by their
    /// labels.</summary>
    private List<string> ListComparedSets(Scenario scenario)
    {
        string[] all = [.. scenario.Sets.Select(set => set.Name)];
        List<string> names = [.. (compareOptions.Sets ?? [.. all.Prepend(SweepRules.BaselineOf(scenario)).Distinct()])
            .Select(NameOf)];
        foreach (string name in names) RejectUnknown("--sets", name, scenario, all);
        if (compareOptions.Baseline is null) return names;
        string baseline = NameOf(compareOptions.Baseline);
        RejectUnknown("--baseline", baseline, scenario, all);
        names.Remove(baseline);
        names.Insert(0, baseline);
        return names;

        string NameOf(string label) => scenario.Arms.FirstOrDefault(arm => arm.Label == label)?.Set ?? label;
    }

    private static void RejectUnknown(string option, string name, Scenario scenario, string[] all)
    {
        if (!all.Contains(name))
            throw new ScenarioException($"{option}: scenario {scenario.Name} has no set '{name}'; "
                + $"{Suggestions.ListAllowed(name, all)}; --scenario picks a scenario");
    }

    /// <summary>Rejects a period that the runs do not measure, because their scenario does not name it.</summary>
    private void RejectUnrequested(string metric, ScenarioFile file)
    {
        if (!RequestedPeriods.Contains(metric) || file.Scenarios.Where(runOptions.Selection.MayMatch)
            .FirstOrDefault(scenario => !scenario.RequestedPeriods.Contains(metric)) is not { } lacking) return;
        throw new ScenarioException($"--metrics: scenario {lacking.Name} does not measure {metric}; name it under "
            + "'decides', 'expect' or 'limits'");
    }

    private static void RejectUnknown(string metric)
    {
        string[] all = [.. MetricCatalogue.WithPeriods.Select(known => known.Name)];
        if (!all.Contains(metric) && !RequestedPeriods.Contains(metric))
            throw new ScenarioException(
                $"--metrics: there is no metric '{metric}'; {Suggestions.ListAllowed(metric, all, "flowsim schema")}");
    }
}
