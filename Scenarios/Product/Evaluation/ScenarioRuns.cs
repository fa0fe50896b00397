using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Evaluation;

/// <summary>The input of evaluation: the cached runs of one scenario, from this command and earlier ones. The base case
/// holds one more instance for each of its model variants.</summary>
/// <remarks>This part loads the runs, selects among them, and gives their measurements in the forms that the
/// evaluations need. ScenarioRuns.Verdicts.cs compares the sets. A violation is a run that failed because more nodes
/// were faulty than the protocol tolerates (<c>Failure.IsResult</c>).</remarks>
/// <param name="Planned">The number of planned runs.</param>
/// <param name="Completed">The cached runs: the baseline's, and then the others in plan order.</param>
internal sealed partial record ScenarioRuns(Scenario Scenario, int Planned, IReadOnlyList<CompletedRun> Completed)
{
    /// <summary>The number of planned runs above which timelines are dropped from memory. A report then reads those
    /// that it shows from the cache again.</summary>
    private const int MaxRunsWithTimelines = 1_000;

    internal EvaluationPlan EvaluationPlan
    {
        get => field ?? EvaluationPlan.For(Scenario);
        private init;
    }

    /// <summary>All runs of a scenario, with its model variants and its control. Simulates the missing ones.</summary>
    internal static ScenarioRuns Simulate(ScenarioFile file, Scenario scenario,
        IRunSource source, CancellationToken cancel)
    {
        IReadOnlyList<PlannedRun> plan = Plan.Of(file);
        PlannedRun[] runs = [.. plan.Where(run => run.Scenario == scenario)];
        IReadOnlyList<PlannedRun> variantRuns = ScenarioVariants.FindRepeatsUnderVariants(runs, plan);
        IReadOnlyList<FinishedRun> finished = source.Simulate(file, [.. runs, .. variantRuns], cancel);
        if (Controls.Derive(runs) is [_, ..] controls) source.Simulate(file, controls, cancel);
        return LoadWithVariants(scenario, variantRuns.Select(run => run.Scenario).Distinct(), plan, source.Find,
            finished, requested: null).WithControl(source.Find);
    }

    /// <summary>Loads a scenario's runs in the base case and the given model variants.</summary>
    /// <param name="variantScenarios">The scenario's model variants.</param>
    /// <param name="plan">All runs of its file.</param>
    /// <param name="findRecord">Returns a run's record, or null.</param>
    /// <param name="finished">The runs that this command finished.</param>
    /// <param name="requested">The keys of the requested runs; null for all.</param>
    internal static ScenarioRuns LoadWithVariants(Scenario scenario, IEnumerable<Scenario> variantScenarios,
        IReadOnlyList<PlannedRun> plan, Func<PlannedRun, RunRecord?> findRecord, IReadOnlyList<FinishedRun> finished,
        IReadOnlySet<RunKey>? requested)
    {
        string baseline = SweepRules.BaselineOf(scenario);
        ScenarioRuns[] variants = [.. variantScenarios.Select(other => LoadWithFailures(other, isBaseCase: false))];
        ScenarioRuns baseCase = LoadWithFailures(scenario, isBaseCase: true).AddExpectedDowntime(variants) with
        {
            Variants = [.. variants.Select(variant => variant.AddExpectedDowntime(variants))],
        };
        return baseCase.AddVariantDivergence(plan);

        ScenarioRuns LoadWithFailures(Scenario variant, bool isBaseCase) => Load(variant,
            baseline, plan, findRecord, isBaseCase) with
        {
            Requested = requested,
            Failures = [.. finished.Where(result => result.Failure is not null && result.Run.Scenario == variant)
                .OrderBy(result => result.Run.Spec.Seed).ThenBy(result => result.Run.Set.Name, StringComparer.Ordinal)],
        };
    }

    private static ScenarioRuns Load(Scenario scenario, string baseline, IReadOnlyList<PlannedRun> plan,
        Func<PlannedRun, RunRecord?> findRecord, bool isBaseCase)
    {
        PlannedRun[] planned = [.. plan.Where(run => run.Scenario == scenario)];
        bool keepsViews = isBaseCase && ShowsViews(scenario), keepsTimeline = plan.Count <= MaxRunsWithTimelines;
        List<(PlannedRun Run, RunRecord Record)> found = [];
        // The baseline's runs come first.
        foreach (PlannedRun run in planned.OrderBy(run => run.Set.Name != baseline))
        {
            if (findRecord(run) is { } record) found.Add((run, keepsViews ? record : record.Compact(keepsTimeline)));
        }

        // Shard records lack per-view data. Drop it from all runs, so that no report is based on a subset.
        if (found.Exists(pair => pair.Record.IsPacked))
            found = [.. found.Select(pair => (pair.Run, pair.Record.Compact()))];
        EvaluationPlan evaluationPlan = new(scenario, () => planned);
        CompletedRun[] runs = new RunCompletion(evaluationPlan).Complete(found);
        // Studies of a rare cause or of orderings must not pool their runs.
        bool hasOwnDivergenceEvaluation = scenario.Study?.Strata is not null || scenario.HasOrderings;
        return new ScenarioRuns(scenario, planned.Length, runs)
        {
            EvaluationPlan = evaluationPlan,
            FindRecord = findRecord,
            Divergence = hasOwnDivergenceEvaluation ? null : DivergenceEvaluation.Evaluate(planned, runs),
        };
    }

    /// <summary>Adds each run's downtime as a mean over the conditions, weighted by their probabilities.</summary>
    /// <param name="variants">The runs of all model variants of the scenario.</param>
    private ScenarioRuns AddExpectedDowntime(ScenarioRuns[] variants) => this with
    {
        Completed = new RunCompletion(EvaluationPlan)
            .AddExpectedDowntime(Completed, variants.SelectMany(variant => variant.Completed)),
    };

    /// <summary>The control: the runs of a scenario's only set, repeated without its faults and operators' mistakes;
    /// null for none.</summary>
    internal ScenarioRuns? Control { get; private init; }

    /// <summary>Adds the control, but only if it has a cached run for every seed. Otherwise, it would also differ from
    /// the set by chance.</summary>
    internal ScenarioRuns WithControl(Func<PlannedRun, RunRecord?> findRecord)
    {
        List<(PlannedRun Run, RunRecord Record)> found = [];
        foreach (PlannedRun control in Controls.Derive(Completed.Select(run => run.Run)))
        {
            if (findRecord(control) is not { } record) return this;
            found.Add((control, record.Compact(keepsTimeline: Planned <= MaxRunsWithTimelines)));
        }

        if (found is []) return this;
        CompletedRun[] runs = new RunCompletion(EvaluationPlan).Complete(found);
        // The set's planned runs are passed, so that the set and its control have the same divergence window.
        DivergenceResult? divergence = DivergenceEvaluation.Evaluate([.. Completed.Select(run => run.Run)], runs);
        return this with { Control = this with { Completed = runs, Divergence = divergence, Failures = [] } };
    }

    /// <summary>Whether a scenario's reports need per-view data; false for maps, grids and upgrade studies.</summary>
    internal static bool ShowsViews(Scenario scenario) => scenario is { Map: null, Grid: null, Arms.Count: 0 };

    /// <summary>Restricts a study to some seeds and recomputes its divergence result.</summary>
    internal ScenarioRuns SelectSeeds(Func<ulong, bool> isWanted)
    {
        CompletedRun[] runs = [.. Completed.Where(run => isWanted(run.Run.Spec.Seed))];
        return this with
        {
            Completed = runs,
            Planned = Scenario.Sets.Count * Scenario.Seeds.Count(isWanted),
            Failures = [.. Failures.Where(result => isWanted(result.Run.Spec.Seed))],
            Divergence = DivergenceEvaluation.Evaluate([.. runs.Select(run => run.Run)], runs),
        };
    }

    /// <summary>Keeps only the runs and failures of the given parameter sets.</summary>
    /// <param name="plan">All runs of its file.</param>
    internal ScenarioRuns SelectSets(IReadOnlyList<string> sets, IReadOnlyList<PlannedRun> plan)
    {
        ScenarioRuns selected = SelectRuns(key => sets.Contains(key.Set));
        selected = selected with
        {
            Variants = [.. Variants.Select(variant => variant.SelectSets(sets, plan))],
            Divergence = Divergence is null ? null
                : DivergenceEvaluation.Evaluate([.. plan.Where(run => run.Scenario == Scenario)],
                    [.. selected.Completed]),
        };
        return selected.AddVariantDivergence(plan);
    }

    /// <summary>
    /// How often nodes diverged in the cached runs. Null if the scenario has no upgrade, or uses <c>rare-cause</c> or
    /// <c>orderings</c>.
    /// </summary>
    public DivergenceResult? Divergence { get; private init; }

    /// <summary>
    /// Extends the divergence result with the runs of the variants under <c>conditions</c> and <c>challenge</c>.
    /// </summary>
    /// <param name="plan">All runs of its file.</param>
    private ScenarioRuns AddVariantDivergence(IReadOnlyList<PlannedRun> plan)
    {
        ScenarioRuns[] variantsWithBaseCase =
            [this, .. SelectVariants([.. Scenario.Conditions, .. Scenario.Challenge])];
        if (variantsWithBaseCase.Length == 1 || Divergence is null) return this;
        return this with
        {
            Divergence = DivergenceEvaluation.Evaluate(
                [.. variantsWithBaseCase.SelectMany(variant => plan.Where(run => run.Scenario == variant.Scenario))],
                [.. variantsWithBaseCase.SelectMany(variant => variant.Completed)]),
        };
    }

    /// <summary>Whether the scenario is an <c>upgrade-study</c>, whose reports omit the tables of process starts.
    /// </summary>
    internal bool IsStudy => Scenario.IsStudy;

    /// <summary>The scenario's runs in its model variants.</summary>
    public IReadOnlyList<ScenarioRuns> Variants { get; init; } = [];

    /// <summary>The simulated sets that override a value of a simulated condition or variant, which therefore does not
    /// apply to them.</summary>
    internal IEnumerable<CancelledOverride> OverriddenConditions =>
        (from variant in Variants.Prepend(this)
         from cancelled in variant.Scenario.Variant is null ? [] : variant.Scenario.CancelledOverrides
         where variant.Completed.Any(run => run.Run.Set.Name == cancelled.Set)
         select cancelled with
         {
             AffectsRanking = Scenario.Conditions.Concat(Scenario.Origin.Parts.Select(part => part.Text))
                 .Contains(cancelled.Variant),
         }).Distinct();

    /// <summary>Reads a run's whole record again.</summary>
    internal Func<PlannedRun, RunRecord?>? FindRecord { get; private init; }

    /// <summary>The runs that failed during this command, and the stored violations of the others.</summary>
    internal IReadOnlyList<FinishedRun> Failures { get; init; } = [];

    /// <summary>The sets with a run in which more nodes were faulty than the protocol tolerates.</summary>
    internal IReadOnlyList<string> SetsWithViolation => [.. Failures.Where(result => result.Failure!.IsResult)
        .Select(result => result.Run.Set.Name).Distinct()];

    /// <summary>The runs that this command requested; null for all.</summary>
    public IReadOnlySet<RunKey>? Requested { get; init; }

    /// <summary>Only the requested runs, so that other cached runs cannot affect the exit code.</summary>
    public ScenarioRuns OnlyRequested => Requested is null ? this : SelectRuns(Requested.Contains);

    /// <summary>All runs, if this instance is a selection of them; otherwise null.</summary>
    private ScenarioRuns? Unfiltered { get; init; }

    /// <summary>The selected runs plus all runs of a reference set, even if the selection left that set out.</summary>
    internal ScenarioRuns WithReference(string set)
    {
        HashSet<RunKey> keys = [.. Completed.Select(run => run.Run.Key), .. Failures.Select(result => result.Run.Key)];
        return Unfiltered?.SelectRuns(run => keys.Contains(run) || run.Set == set) ?? this;
    }

    private ScenarioRuns SelectRuns(Func<RunKey, bool> isWanted) => this with
    {
        Unfiltered = Unfiltered ?? this,
        Completed = [.. Completed.Where(run => isWanted(run.Run.Key))],
        Failures = [.. Failures.Where(result => isWanted(result.Run.Key))],
    };

    /// <summary>The <see cref="Comparable"/> runs with the violations, as expectations and limits judge them.</summary>
    internal VariantRuns AsComparableRuns => ToVariantRuns(Comparable);

    /// <summary>Combines some measurements with this variant's condition and violations.</summary>
    internal VariantRuns ToVariantRuns(Measurement[] measured) => new(ConditionName, measured)
    {
        Violations = [.. Failures.Where(result => result.Failure!.IsResult).Select(result => result.Run.Key)],
    };

    /// <summary>The metrics named in the scenario's expectations.</summary>
    public IReadOnlySet<string> ExpectedMetrics =>
        Scenario.Expectations.Select(expectation => expectation.Limit.Metric.Name).ToHashSet();

    /// <summary>Whether per-view data is available. Sharded studies lack it.</summary>
    public bool HasViews => Completed.Any(run => run.Measurement.Views.Rows.Count > 0);

    public Measurement[] Measured => [.. Completed.Select(run => run.Measurement)];

    /// <summary>
    /// The runs under scenario conditions that have a probability (<c>chance</c>). They contribute to the expected
    /// downtime.
    /// </summary>
    internal IEnumerable<Measurement> RunsWithChance =>
        SelectVariants([.. Scenario.Chances.VariantsUnder(Scenario.Variant)]).SelectMany(variant => variant.Measured);

    /// <summary>The measurements of the base case and all variants, by set.</summary>
    internal IEnumerable<ScopedRuns> Samples => Variants.Prepend(this).SelectMany((variant, i) => ScopedRuns.Group(
        variant.Measured, i == 0 ? null : variant.Scenario.Variant));

    /// <summary>The measurements for paired comparisons. A run's values are dropped if it ended before a fault that
    /// another set reached with the same seed, because the pair is not comparable.</summary>
    public Measurement[] Comparable =>
        [.. Completed.Select(run => MissedSharedFault(run) ? run.Measurement with { Values = [] } : run.Measurement)];

    private bool MissedSharedFault(CompletedRun run) => CutShort.MissedFaults(run.Run, run.Record).Any(fault =>
        Completed.Any(other => other.Run.Spec.Seed == run.Run.Spec.Seed && CutShort.WasReached(fault, other.Record)));

    /// <summary>
    /// This variant's measurements. If its condition has a probability (<c>chance</c>), downtime is removed, because
    /// the base case's expected downtime already includes it.
    /// </summary>
    private Measurement[] ConditionRuns =>
        Scenario.HasChance ? [.. Comparable.Select(WeightedDowntime.WithoutDowntime)] : Comparable;

    /// <summary>Adds a note on the run length if the table has maxima, since maxima grow with run length.</summary>
    public SummaryTable WithRunLengthNote(SummaryTable table)
    {
        string[] extremes = [.. MetricCatalogue.All.Where(metric => metric.IsExtreme).Select(metric => metric.Name)
            .Intersect(table.Rows.Select(row => row[0]))];
        if (extremes.Length == 0) return table;
        string length = TimeRange.Text([.. Completed.Select(run => new SimTime(run.Record.EndedAtNanoseconds))]);
        string note = $"maxima, which grow with the length of a run (here {length}): {string.Join(", ", extremes)}";
        return table with { Notes = [.. table.Notes, note] };
    }

    internal IEnumerable<ScenarioRuns> SelectVariants(IReadOnlyList<string> variants) =>
        Variants.Where(variant => variants.Contains(variant.Scenario.Variant));
}
