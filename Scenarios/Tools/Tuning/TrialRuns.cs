using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using FlowSim.Scenarios.Workers;

namespace FlowSim.Scenarios.Tuning;

/// <summary>
/// Simulates the trials of a parameter search. A trial runs one parameter set with one seed, in the base case and under
/// each of the scenario's <c>conditions</c>.
/// </summary>
/// <remarks>Cached runs are reused, so an interrupted search resumes.</remarks>
internal sealed class TrialRuns
{
    /// <summary>
    /// The penalty, in equivalence margins, for a run that halted, forked or lacks an objective's metric.
    /// </summary>
    private const double Penalty = 1_000;

    private readonly TunedScenario tuned;
    private readonly IRunSource source;
    private readonly CancellationToken cancel;
    private readonly bool checksInvariants;
    private readonly Func<int, ulong> seedOf;
    private readonly MetricDefinition[] objectives;
    private readonly Dictionary<(Point Set, int Seed), Trial> trials = [];
    private readonly Dictionary<string, (string Digest, Measurement Measurement)?> resultsByRunId = [];

    /// <summary>
    /// Searches with the seeds after the scenario's own, to reserve the scenario's seeds for the confirmation runs.
    /// </summary>
    internal TrialRuns(TunedScenario tuned, IRunSource source, bool checksInvariants, CancellationToken cancel)
    {
        (this.tuned, this.source, this.checksInvariants, this.cancel) = (tuned, source, checksInvariants, cancel);
        seedOf = SeedChoice.CreateSeedSequence(tuned.Scenario.Seeds);
        objectives = [.. tuned.Scenario.Criteria.WithDefaultPrimary.Decides.Select(MetricCatalogue.Named)];
    }

    /// <summary>Called for each distinct run with its record, which is null if the run has no result.</summary>
    internal Action<PlannedRun, RunRecord?>? OnRun { get; init; }

    /// <summary>The budget spent on distinct runs, in trials. Cached runs count too.</summary>
    internal int SpentTrials =>
        (resultsByRunId.Count + tuned.Scenario.Conditions.Count) / (1 + tuned.Scenario.Conditions.Count);

    /// <summary>Simulates each set with its seed.</summary>
    /// <exception cref="WorkFailedException">An internal error occurred, or a worker was lost.</exception>
    public IReadOnlyList<Trial> RunTrials(IReadOnlyList<(Point Set, int Seed)> requested)
    {
        (Point, int)[] missing = [.. requested.Where(entry => !trials.ContainsKey(entry)).Distinct()];
        foreach (((Point, int) entry, Trial trial) in missing.Zip(SimulateNew(missing))) trials.Add(entry, trial);
        return [.. requested.Select(entry => trials[entry])];
    }

    private IReadOnlyList<Trial> SimulateNew(IReadOnlyList<(Point Set, int Seed)> requested)
    {
        if (requested.Count == 0) return [];
        Point[] sets = [.. requested.Select(entry => entry.Set).Distinct()];
        ulong[] seeds = [.. requested.Select(entry => seedOf(entry.Seed)).Distinct().Order()];
        ScenarioFile file = tuned.WithCandidates(sets, seeds);
        int fileSetCount = tuned.Scenario.Sets.Count;
        HashSet<(string, ulong)> wanted = [.. requested.Select(entry => (NameOf(entry.Set), seedOf(entry.Seed)))];
        ILookup<(string Set, ulong Seed), PlannedRun> plan = Plan.Of(file, checksInvariants)
            .ToLookup(run => (run.Set.Name, run.Spec.Seed));
        // Also simulate the baseline set and the sets that `limits` compare with; these runs are mostly cached.
        string[] referenceSets = [.. tuned.Scenario.Limits.Select(limit => limit.Than).OfType<string>()
            .Append(tuned.Scenario.Sets[0].Name).Distinct()];
        Simulate(file, [.. wanted.Concat(referenceSets.SelectMany(set => seeds.Select(seed => (set, seed))))
            .SelectMany(entry => plan[entry]).Where(run => !resultsByRunId.ContainsKey(run.Id))
            .DistinctBy(run => run.Id)]);
        return [.. requested.Select(entry => ReadTrial(NameOf(entry.Set), seedOf(entry.Seed)))];

        // The candidates follow the file's own sets.
        string NameOf(Point set) => file.Scenarios[0].Sets[fileSetCount + Array.IndexOf(sets, set)].Name;

        Trial ReadTrial(string candidate, ulong seed) => TrialOf([.. plan[(candidate, seed)]], (set, variant) =>
            resultsByRunId[plan[(set, seed)].First(run => run.Scenario == variant).Id]?.Measurement);
    }

    /// <summary>
    /// Caches the runs of a parameter search in the results folder, so that an interrupted one resumes.
    /// </summary>
    internal static CachedRuns CachedSource(RunOptions options, Progress? progress) =>
        new(RecordStore.In(options.Out, _ => { }), options with { Engine = QueueKind.Wheel }, progress);

    /// <summary>Returns the runs in which more nodes were faulty than the protocol tolerates, and throws for any other
    /// failure.</summary>
    /// <exception cref="WorkFailedException">An internal error occurred, or a worker was lost.</exception>
    internal static FinishedRun[] RequireResultsOrViolations(IReadOnlyList<FinishedRun> finished) =>
        finished.FirstOrDefault(finishedRun => finishedRun.Failure is { IsResult: false }) is { } failed
            ? throw new WorkFailedException(failed.Failure!)
            : [.. finished.Where(finishedRun => finishedRun.Failure is not null)];

    private void Simulate(ScenarioFile file, PlannedRun[] runs)
    {
        if (runs.Length == 0) return;
        RequireResultsOrViolations(source.Simulate(file, runs, cancel));
        foreach (PlannedRun run in runs)
        {
            RunRecord? record = source.Find(run)?.Compact() is { } found ? Complete(run, found) : null;
            resultsByRunId.Add(run.Id, record is null ? null : (record.Digest, record.Measurement));
            OnRun?.Invoke(run, record);
        }
    }

    /// <summary>Adds the metrics that depend on the scenario. Their time window derives from this run and the file's
    /// own sets, so that other candidates do not move it.</summary>
    private RunRecord Complete(PlannedRun run, RunRecord record)
    {
        Scenario scenario = run.Scenario;
        EvaluationPlan plan = new(scenario, () => scenario.Sets.Take(tuned.Scenario.Sets.Count)
            .Select(set => Plan.CreatePlannerForSet(scenario, set, checksInvariants)(run.Spec.Seed)).Append(run));
        return new RunCompletion(plan).Complete([(run, record)])[0].Record;
    }

    /// <summary>The trial of one set and seed: each objective's mean over the base case and all conditions.</summary>
    private Trial TrialOf(PlannedRun[] byCondition, Func<string, Scenario, Measurement?> findResult)
    {
        bool isDisqualified = false;
        List<double> valuesByCondition = [];
        foreach (PlannedRun run in byCondition)
        {
            Measurement? measured = findResult(run.Set.Name, run.Scenario);
            Measurement? baseline = findResult(run.Scenario.Sets[0].Name, run.Scenario);
            bool hasFailed = measured is null or { ForkedSince: not null } || Harm.EndsHalted(measured);
            isDisqualified |= hasFailed || HasHarmThatBaselineLacks(measured!, baseline)
                || run.Scenario.Limits.Any(limit => ViolatesLimit(limit, run, measured!, findResult));
            valuesByCondition.AddRange(objectives.Select(objective =>
                hasFailed ? Penalty : Objective(objective, measured!, baseline, run)));
        }

        return new Trial(isDisqualified,
            [.. objectives.Select((_, objective) => valuesByCondition.Chunk(objectives.Length)
                .Average(values => values[objective]))])
        {
            ByCondition = valuesByCondition,
            IsMeasured = !valuesByCondition.Contains(Penalty),
        };
    }

    private static bool HasHarmThatBaselineLacks(Measurement run, Measurement? baseline) =>
        Harm.FindAll(run).Any(harm => baseline is not null && !harm.IsIn(baseline));

    /// <summary>An objective's value in equivalence margins. In a disturbed run, a latency is averaged over the periods
    /// during and after the disturbance, as far as the baseline has them.</summary>
    private double Objective(MetricDefinition objective, Measurement run, Measurement? baseline, PlannedRun planned)
    {
        if (!run.IsDisturbed || !tuned.Scenario.Criteria.WithDefaultPrimary.RanksByPeriod(objective.Name))
            return InMargins(objective, run, baseline, planned);
        MetricDefinition[] periods = [.. ((Period[])[Period.During, Period.After])
            .Select(period => PeriodMetrics.In(objective.Name, period))
            .Where(metric => (baseline ?? run)[metric.Name] is not null)];
        if (periods is []) return 0;
        // Subtract the baseline's value: a stall is thousands of margins long, and would otherwise exceed the penalty.
        double baselineMargins = baseline is null ? 0
            : periods.Average(metric => InMargins(metric, baseline, baseline, planned));
        return periods.Any(metric => run[metric.Name] is null) ? Penalty
            : periods.Average(metric => InMargins(metric, run, baseline, planned)) - baselineMargins;
    }

    private double InMargins(MetricDefinition objective, Measurement run, Measurement? baseline, PlannedRun planned)
    {
        if (run[objective.Name] is not { } value)
        {
            // A condition that cannot measure the objective favours no set.
            return baseline?[objective.Name] is null
                && MetricCatalogue.UnmetRequirement(objective, planned.Spec) is not null ? 0
                : Penalty;
        }

        double margin = tuned.Scenario.Criteria.Get(objective).Margin.InUnit(baseline?[objective.Name] ?? value) ?? 1;
        int sign = objective.Criterion.IsHigherGood is true ? -1 : 1;
        return sign * objective.Criterion.ComparedValue(value).Value / (margin > 0 ? margin : 1);
    }

    private static bool ViolatesLimit(
        Bound bound, PlannedRun run, Measurement measured, Func<string, Scenario, Measurement?> findResult)
    {
        if (!bound.Judges(run.Set.Name, run.Scenario.Condition)) return false;
        Measurement? reference = bound.Than is { } than ? findResult(than, run.Scenario) : null;
        return BoundJudge.ForLimits.Judge(bound, run.Key, measured, reference).Fails;
    }
}
