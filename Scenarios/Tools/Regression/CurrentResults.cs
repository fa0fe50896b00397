using System.Security.Cryptography;
using System.Text;
using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Reading;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Regression;

/// <summary>Simulates a scenario file's runs with its own seeds (<see cref="Simulate"/>), judges its bounds, and
/// compares the results with a baseline (<see cref="CompareWith"/>).</summary>
/// <param name="output">Receives progress.</param>
/// <param name="error">Receives errors; must be synchronized.</param>
/// <param name="columns">The terminal width; null if output is redirected.</param>
internal sealed class CurrentResults(
    ScenarioFile file, RunOptions run, Baseline baseline, TextWriter output, TextWriter error, int? columns)
{
    private readonly Dictionary<RunKey, BaselineRun> results = [];
    private readonly List<RunNote> missedExpectations = [];
    private readonly List<CheckedBound> bounds = [];

    /// <summary>The verdicts that a model variant reverses: the line that a baseline stores, and that for
    /// users.</summary>
    private readonly List<(string Scenario, string Key, string Line)> reversals = [];

    private readonly List<string> searchNotes = [];
    private readonly Dictionary<string, string> yamlHashes = [];
    private readonly string filesHash = HashOf(file.Files.Pack());
    private IReadOnlyList<PlannedRun> plan = [];

    /// <summary><see cref="SelectedRuns"/> plus the runs of their conditions and model variants.</summary>
    private IReadOnlyList<PlannedRun> requestedRuns = [];
    private CheckSnapshots? snapshots;

    /// <summary>The HTML report; null before <see cref="Simulate"/>.</summary>
    public PageReport? Page { get; private set; }

    /// <summary>Runs that have no result.</summary>
    public IReadOnlyList<FinishedRun> Failed { get; private set; } = [];

    /// <summary>
    /// The runs that the command line selects, without the extra runs for conditions and model variants.
    /// </summary>
    public IReadOnlyList<PlannedRun> SelectedRuns { get; private set; } = [];

    /// <summary>The current results in baseline form.</summary>
    public Baseline AsBaseline => new(Acceptances: [], filesHash,
        ReversalKeys: [.. reversals.Select(entry => entry.Key)],
        Runs: [.. requestedRuns.Where(planned => results.ContainsKey(planned.Key))
            .Select(planned => results[planned.Key])],
        KnownMetrics: [.. BaselineRun.ListMetrics(results.Values).Select(metric => metric.Name).Where(metric =>
            !Baseline.IsOnRequest(metric) || results.Values.Any(run => run.MetricValues.ContainsKey(metric)))]);

    /// <summary>Notes on likely mistakes in the file, if it changed since the last acceptance.</summary>
    public IEnumerable<string> Notes => filesHash == baseline.FilesHash ? [] :
        from scenario in requestedRuns.Where(planned => planned.Scenario.Variant is null)
            .GroupBy(planned => planned.Scenario)
        from note in PlanNotes.Describe(scenario)
        select $"{scenario.Key.Name}: note: {note}";

    /// <summary>
    /// Warnings about commas in the scenario file that may be decimal commas. Unlike <c>Notes</c>, they are shown even
    /// if the file is unchanged since the last acceptance.
    /// </summary>
    public IEnumerable<string> CommaNotes =>
        from scenario in SelectedRuns.Select(planned => planned.Scenario).Distinct()
        from note in scenario.Notes.AmbiguityWarnings
        select $"{scenario.Name}: note: {note}";

    /// <summary>The scenarios of a baseline that this check must cover.</summary>
    public CheckScope ScopeIn(Baseline accepted) => new(run.Selection, plan, accepted);

    public PlannedRun FindPlanned(RunKey key) => requestedRuns.First(planned => planned.Key == key);

    /// <summary>Simulates the runs that are not cached.</summary>
    /// <returns>An <see cref="ExitCode"/>, which ignores halts and missed expectations of individual runs.</returns>
    public int Simulate(CancellationToken cancel)
    {
        BaselineRun[] broken =
            [.. baseline.Runs.Where(acceptedRun => acceptedRun.HasFailure(RunFailureCode.InvariantViolated))];
        Batch batch = new(file, run, output, error, columns)
        {
            IsContinued = true,
            PublishesFailures = true,
            IsKnownViolation = planned => broken.Any(acceptedRun => acceptedRun.Matches(planned)),
        };
        Page = batch.NewPage();
        plan = batch.Plan;
        SelectedRuns = run.Selection.Filter(plan);
        requestedRuns = [.. SelectedRuns, .. ScenarioVariants.FindRepeatsUnderVariants(SelectedRuns, plan)];
        foreach (ScenarioRuns simulated in batch.Simulate(SelectedRuns, cancel))
        {
            snapshots = new CheckSnapshots(Path.Combine(batch.Folder.FolderOf(run.File), "nights"));
            ILookup<RunKey, WrittenBound> unmet = JudgeBounds(simulated);
            foreach (ScenarioRuns runs in simulated.Variants.Prepend(simulated)) AddResults(runs.OnlyRequested, unmet);
            foreach (ScenarioRuns challenge in simulated.SelectVariants(
                [.. simulated.Scenario.Challenge.Except(simulated.Scenario.Conditions)]))
                KeepAcceptedMisses(challenge.Scenario);
            if (simulated.Scenario.Challenge.Count > 0 && simulated.Completed.Count > 0)
            {
                string name = simulated.Scenario.Name;
                reversals.AddRange(simulated.Comparison.Challenged.Where(answer => answer.IsReversed).Select(answer =>
                    (name, ReversalKey.Format(name, answer), SensitivityText.ListReversals(name, [answer]).Single())));
            }

            if (SavedSearch.Find(run.Out, file, simulated.Scenario) is { } search
                && search.Runs.Any(planned => batch.Folder.Records.Has(planned.Id)))
            {
                Page.Add(Evaluator.Evaluate(search.LoadRuns(batch.Folder.Records)), search);
                searchNotes.Add($"{search.Name}: only the sets in the file are checked; the report keeps the result of "
                    + "the last 'tune' search");
                continue;
            }

            Page.Add(Evaluator.Evaluate(simulated));
            if (simulated.Scenario.Tune is not null)
                searchNotes.Add(SavedSearch.DescribeMissing(run.Out, file, simulated.Scenario));
        }

        int code = batch.Finish();
        Failed = batch.FailedRuns;
        foreach (FinishedRun done in batch.ViolatingRuns)
            results[done.Run.Key] = BaselineRun.OfViolation(done.Run, done.Failure!, PlanLinesOf(done.Run));
        return code;
    }

    /// <summary>Compares the current results with a baseline. Runs without a result are omitted.</summary>
    public Check CompareWith(DateOnly date, Baseline accepted)
    {
        Baseline current = AsBaseline;
        CheckScope scope = ScopeIn(accepted);
        ComparedRun[] runs =
        [
            .. ComparedRun.Pair(accepted, current, requestedRuns.Select(planned => planned.Key).ToHashSet(),
                scope.Includes)
                .Select(comparedRun => comparedRun.Now is null
                    ? comparedRun with { LostTag = scope.LostTag(comparedRun.Key.Scenario) } : comparedRun),
        ];
        // If neither the file nor a scenario's runs changed, a new reversal can only come from FlowSim's evaluation.
        var newReversals = reversals.FindAll(entry => !accepted.ReversalKeys.Contains(entry.Key));
        string[] reevaluated =
            [.. newReversals.Where(entry => IsUnchanged(entry.Scenario)).Select(entry => entry.Line)];
        string[] reversed = [.. newReversals.Where(entry => !IsUnchanged(entry.Scenario)).Select(entry => entry.Line)];
        BaselineRun[] withOtherTrace =
            [.. runs.Where(comparedRun => comparedRun.HasOtherTrace).Select(comparedRun => comparedRun.Now!)];
        HashSet<string> rareCauseStudies =
            new(file.Scenarios.Where(scenario => scenario.Study?.Strata is not null).Select(scenario => scenario.Name));
        ChangeTests tests = new([.. runs.Where(comparedRun => !rareCauseStudies.Contains(comparedRun.Key.Scenario))],
            requestedRuns.Select(planned => planned.Scenario).Distinct()
                .ToDictionary(scenario => scenario.Name, scenario => scenario.Criteria));
        ILookup<RunKey, RunNote> notes = missedExpectations.ToLookup(note => note.Run);
        RunNote[] newlyMissed = [.. runs.Where(comparedRun => comparedRun.NewFailures.Any())
            .SelectMany(comparedRun => notes[comparedRun.Key]).DistinctBy(note => (note.Run.Scenario, note.Line))];
        return new Check(run.File, date, accepted, runs, tests.ChangedMetrics, newlyMissed)
        {
            Bounds = bounds,
            DigestSince = snapshots?.FindDigestDates(withOtherTrace, date) ?? new Dictionary<RunKey, DateOnly>(),
            SafetyChanges = SafetyChange.FindAll(runs, tests, rareCauseStudies),
            Findings = [.. (Page?.Results ?? []).SelectMany(ResultText.FindingsOf,
                (result, finding) => (result.Scenario, finding))],
            SearchNotes = searchNotes,
            HasRareCauseChanges =
                runs.Any(comparedRun => !comparedRun.IsUnchanged
                    && rareCauseStudies.Contains(comparedRun.Key.Scenario)),
            SelectionOptions = CommandHint.Options(run.Selection, run.Out),
            ReversedVerdicts = reversed,
            ReversalsByScenario = reversals.IntersectBy(reversed, entry => entry.Line)
                .ToLookup(entry => entry.Scenario, entry => entry.Line),
            ReevaluatedVerdicts = reevaluated,
        };

        bool IsUnchanged(string scenario) => accepted.FilesHash == current.FilesHash
            && runs.All(comparedRun => comparedRun.IsUnchanged || comparedRun.Key.Origin.NameInFile != scenario);
    }

    /// <summary>Saves the results for later checks. Partial results are not saved, since they would look complete.
    /// </summary>
    public void SaveSnapshot(DateOnly date)
    {
        if (results.Count == requestedRuns.Count && run.Selection.HasAllScenarios) snapshots?.Save(date, AsBaseline);
    }

    internal static string HashOf(PackedFiles packed)
    {
        using IncrementalHash hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(packed.Root);
        foreach ((string name, byte[] content) in packed.Included.OrderBy(file => file.Key, StringComparer.Ordinal))
        {
            hash.AppendData(Encoding.UTF8.GetBytes(name));
            hash.AppendData(content);
        }

        return Build.ShortOf(Convert.ToHexStringLower(hash.GetHashAndReset()));
    }

    /// <summary>
    /// A run's plan lines, with a hash of its scenario's YAML. The hash distinguishes an edit of the scenario from a
    /// build that plans it differently. It ignores comments and other scenarios.
    /// </summary>
    private IReadOnlyList<string> PlanLinesOf(PlannedRun planned)
    {
        string name = planned.Scenario.NameInFile;
        if (!yamlHashes.TryGetValue(name, out string? hash))
        {
            byte[] yaml = Encoding.UTF8.GetBytes(BlockText.Format(LoneScenario.Read(file.Files.Root, name)));
            yamlHashes.Add(name, hash = HashOf(file.Files.Pack() with { Root = yaml }));
        }

        return [.. PlanText.Describe(planned.Scenario.WithSet(planned.Set), planned.Set), BaselineRun.YamlHashPrefix
            + hash,
            CheckScope.TagLine(planned), .. HostChange.PlanLines(planned)];
    }

    /// <summary>Adds the verdicts on a scenario's bounds, and returns the expectations that each run fails.</summary>
    private ILookup<RunKey, WrittenBound> JudgeBounds(ScenarioRuns simulated)
    {
        List<(RunKey Run, WrittenBound Expectation)> unmet = [];
        foreach (BoundResult bound in new BoundEvaluation(simulated).All.Listed)
        {
            Scenario variant = simulated.SelectVariants([bound.Condition]).FirstOrDefault(simulated).Scenario;
            bounds.Add(new CheckedBound(variant.Name, bound));
            // Only the bounds under 'expect' have an entry in Expectations.
            if (bound.Key is not BoundKey.Expect) continue;
            WrittenBound expectation = variant.Expectations[bound.Entry];
            unmet.AddRange(bound.Check.FailingRuns.Select(check => (check.Key, expectation)));
            missedExpectations.AddRange(
                Expected.DescribeMiss(variant, bound)
                    .SelectMany(line => line.Runs, (line, key) => new RunNote(key, line.Text)));
        }

        return unmet.ToLookup(entry => entry.Run, entry => entry.Expectation);
    }

    /// <summary>Copies the baseline's missed expectations to the unchanged runs of a model variant under
    /// <c>challenge</c>. Only a check that selects the variant judges its bounds, and both kinds of check share a
    /// baseline.</summary>
    private void KeepAcceptedMisses(Scenario challenge)
    {
        foreach (BaselineRun accepted in baseline.Runs.Where(line => line.Key.Scenario == challenge.Name))
        {
            if (results.TryGetValue(accepted.Key, out BaselineRun? now) && now.Digest == accepted.Digest)
                results[now.Key] = now with
                {
                    FailureCodes =
                        [.. now.FailureCodes.Union(accepted.FailureCodes.Where(RunFailureCode.IsMissedExpectation))],
                };
        }
    }

    /// <summary>
    /// Adds a scenario's runs to the current results. Every run with an upgrade gets the divergence-window metrics,
    /// whether or not its scenario names one.
    /// </summary>
    private void AddResults(ScenarioRuns simulated, ILookup<RunKey, WrittenBound> unmet)
    {
        Dictionary<ParameterSet, IReadOnlyList<string>> planLinesBySet = [];
        RunCompletion completion = new(simulated.EvaluationPlan);
        DivergenceWindow? window = simulated.EvaluationPlan.HasUpgrade ? simulated.EvaluationPlan.Window : null;
        foreach ((PlannedRun planned, RunRecord record) in simulated.Completed.Select(completion.AddBaselineMetrics))
        {
            if (!planLinesBySet.TryGetValue(planned.Set, out IReadOnlyList<string>? lines))
            {
                string[] windowLine =
                    window is null ? [] : [CountedWindow.Of(window, planned.EffectiveScenario).PlanLine];
                planLinesBySet.Add(planned.Set, lines = [.. PlanLinesOf(planned), .. windowLine]);
            }

            results[planned.Key] = BaselineRun.Of(planned, record, lines, [.. unmet[planned.Key]]);
        }
    }
}

/// <summary>
/// Snapshots of past checks, stored as baselines in the results folder. They show when each run last changed.
/// </summary>
/// <remarks>No file is written if the results equal the previous snapshot.</remarks>
internal sealed class CheckSnapshots(string folder)
{
    private const string Extension = ".baseline";

    public void Save(DateOnly date, Baseline current)
    {
        using StringWriter text = new();
        BaselineText.Write(text, current);
        string content = text.ToString();
        Directory.CreateDirectory(folder);
        (DateOnly Date, string Path)[] earlierSnapshots = ListUntil(date);
        if (earlierSnapshots.Length > 0 && File.ReadAllText(earlierSnapshots[^1].Path) == content)
            return;
        NewFile.ReplaceText(PathOf(date), content);
    }

    /// <summary>For each run, the date since which it has had its current digest.</summary>
    /// <param name="current">The date of the current check.</param>
    public IReadOnlyDictionary<RunKey, DateOnly> FindDigestDates(IEnumerable<BaselineRun> runs, DateOnly current)
    {
        Dictionary<RunKey, BaselineRun> pending = runs.ToDictionary(run => run.Key);
        Dictionary<RunKey, DateOnly> since = [];
        foreach ((DateOnly date, string path) in ListUntil(current).Reverse())
        {
            if (pending.Count == 0) break;
            foreach (BaselineRun past in RunsOf(path))
            {
                // If this snapshot lacks a run, keep looking for that run in older snapshots.
                if (!pending.TryGetValue(past.Key, out BaselineRun? now)) continue;
                if (past.Digest == now.Digest) since[past.Key] = date;
                else pending.Remove(past.Key);
            }
        }

        return since;
    }

    /// <summary>
    /// The runs of a snapshot; empty if it is damaged or in an older format, which loses only change dates.
    /// </summary>
    public static IReadOnlyList<BaselineRun> RunsOf(string path)
    {
        try
        {
            return BaselineText.Read(InputFile.Read(path, path, problem => new ScenarioException(problem))).Runs;
        }
        catch (ScenarioException)
        {
            return [];
        }
    }

    /// <summary>The snapshot files up to a date, oldest first.</summary>
    private (DateOnly Date, string Path)[] ListUntil(DateOnly last)
    {
        if (!Directory.Exists(folder)) return [];
        List<(DateOnly Date, string Path)> files = [];
        foreach (string path in Directory.EnumerateFiles(folder, $"*{Extension}"))
        {
            if (HistoryFolder.DateOf(path) is { } date && date <= last) files.Add((date, path));
        }

        return [.. files.OrderBy(file => file.Date)];
    }

    private string PathOf(DateOnly date) => HistoryFolder.DatedPath(folder, date, Extension);
}
