using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Report;
using FlowSim.Analysis.Result;
using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Running;

/// <summary>Everything on record of one scenario: this call's runs and those of earlier calls.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Planned">Runs it has in all.</param>
/// <param name="Runs">Those on record, in the order of the plan.</param>
public sealed record OnRecord(
    Scenario Scenario, int Planned, IReadOnlyList<(PlannedRun Run, RunRecord Record)> Runs)
{
    /// <summary>Looks up a scenario's runs.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="plan">All runs of its file.</param>
    /// <param name="store">Where records are.</param>
    /// <param name="isWhole">Whether the course of views is wanted, if the scenario can show it.</param>
    public static OnRecord Of(
        Scenario scenario, IReadOnlyList<PlannedRun> plan, RecordStore store, bool isWhole = true) =>
        Of(scenario, plan, store.Find, isWhole);

    /// <summary>All runs of a scenario, in the base case and in its variants; those that are missing are simulated.
    /// </summary>
    internal static OnRecord Of(ScenarioFile file, Scenario scenario, IRunSource source, CancellationToken cancel)
    {
        IReadOnlyList<PlannedRun> plan = Plan.Of(file);
        PlannedRun[] own = [.. plan.Where(run => run.Scenario == scenario)];
        IReadOnlyList<PlannedRun> elsewhere = OtherWorlds.Of(own, plan);
        return Of(scenario, elsewhere.Select(run => run.Scenario).Distinct(), plan, source.Find,
            source.Simulate(file, [.. own, .. elsewhere], cancel), asked: null);
    }

    /// <summary>A scenario's runs in the base case and in some variants, wherever their records are.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="others">Its variants.</param>
    /// <param name="plan">All runs of its file.</param>
    /// <param name="find">Gives a run's record, or null.</param>
    /// <param name="finished">The runs that this call asked for.</param>
    /// <param name="asked">Their keys; null for all.</param>
    internal static OnRecord Of(Scenario scenario, IEnumerable<Scenario> others, IReadOnlyList<PlannedRun> plan,
        Func<PlannedRun, RunRecord?> find, IReadOnlyList<FinishedRun> finished, IReadOnlySet<RunKey>? asked)
    {
        OnRecord[] variants = [.. others.Select(other => One(other, isWhole: false))];
        return (One(scenario, isWhole: true).Weighted(variants) with
        {
            Others = [.. variants.Select(other => other.Weighted(variants))],
        }).WithVariants(plan);

        OnRecord One(Scenario which, bool isWhole) => Of(which, plan, find, isWhole) with
        {
            Asked = asked,
            Failures = [.. finished.Where(done => done.Failure is not null && done.Run.Scenario == which)
                .OrderBy(done => done.Run.Spec.Seed)],
        };
    }

    private static OnRecord Of(
        Scenario scenario, IReadOnlyList<PlannedRun> plan, Func<PlannedRun, RunRecord?> find, bool isWhole)
    {
        PlannedRun[] planned = [.. plan.Where(run => run.Scenario == scenario)];
        List<(PlannedRun, RunRecord)> runs = [];
        foreach (PlannedRun run in planned)
        {
            if (find(run) is { } record)
                runs.Add((run, isWhole && ShowsViews(scenario) ? record : record.Compact()));
        }

        // The course of some views would be taken for that of all.
        if (runs.Any(run => run.Item2.IsPacked)) runs = [.. runs.Select(run => (run.Item1, run.Item2.Compact()))];
        if (RuleEvaluation.Compares(scenario))
            runs = [.. runs.Select(run => (run.Item1, RuleEvaluation.WithMessages(run.Item2)))];
        if (runs.Count > 0 && HasWindowMetrics(scenario))
        {
            DivergenceWindow window = PlannedWindow.Of(planned);
            runs = [.. runs.Select(run => (run.Item1, run.Item2 with
            {
                Measurement = scenario.InWindow(run.Item2.Measurement, run.Item1.Spec, window),
            }))];
        }

        return new OnRecord(scenario, planned.Length, runs)
        {
            Divergence = scenario is { Strata: null, OrderingArms: [] }
                ? DivergenceEvaluation.Of(planned, runs)
                : null,
        };
    }

    /// <summary>The same with each run's expected downtime over the conditions that have a chance.</summary>
    /// <param name="variants">The runs of all variants of its scenario.</param>
    private OnRecord Weighted(OnRecord[] variants)
    {
        if (!Scenario.IsWeighted) return this;
        var measured = variants.SelectMany(there => there.Runs)
            .ToDictionary(run => run.Run.Key, run => run.Record.Measurement);
        string[] names = [.. Scenario.Chances.WorldsUnder(Scenario.World)
            .Select(world => OtherWorlds.NameIn(Scenario.NameInFile, world))];
        return this with
        {
            Runs = [.. Runs.Select(run => (run.Run, run.Record with
            {
                Measurement = WeightedDowntime.Sum(
                    new WeightedRun(JudgedThere.Calm, Scenario.Chances.Rest / 1e6,
                        WindowValues.WithDowntime(run.Record.Measurement, run.Run.Spec)),
                    Scenario.Chances.All.Zip(names, (chance, name) =>
                        measured.GetValueOrDefault(run.Run.Key with { Scenario = name }) is { } there
                            ? new WeightedRun(chance.Condition, chance.Share / 1e6, there)
                            : null)),
            }))],
        };
    }

    /// <summary>A study has them, and so has any other scenario that names one.</summary>
    private static bool HasWindowMetrics(Scenario scenario) =>
        scenario.Arms.Count > 0 || scenario.NamedMetrics.Any(metric => metric.IsOfWindow);

    /// <summary>Whether a scenario's reports need the course of views.</summary>
    internal static bool ShowsViews(Scenario scenario) => scenario is { Map: null, Grid: null, Arms.Count: 0 };

    /// <summary>The runs of a study under some seeds, with their own divergence result.</summary>
    internal OnRecord OfSeeds(Func<ulong, bool> isWanted)
    {
        (PlannedRun Run, RunRecord Record)[] runs = [.. Runs.Where(run => isWanted(run.Run.Spec.Seed))];
        return this with
        {
            Runs = runs,
            Planned = Scenario.Sets.Count * Scenario.Seeds.Count(isWanted),
            Failures = [.. Failures.Where(done => isWanted(done.Run.Spec.Seed))],
            Divergence = DivergenceEvaluation.Of([.. runs.Select(run => run.Run)], runs),
        };
    }

    /// <summary>The runs and failures of some sets, as if no other were cached.</summary>
    /// <param name="sets">The sets.</param>
    /// <param name="plan">All runs of its file.</param>
    internal OnRecord OfSets(IReadOnlyList<string> sets, IReadOnlyList<PlannedRun> plan)
    {
        (PlannedRun Run, RunRecord Record)[] runs = [.. Runs.Where(run => IsWanted(run.Run))];
        return (this with
        {
            Runs = runs,
            Failures = [.. Failures.Where(done => IsWanted(done.Run))],
            Others = [.. Others.Select(other => other.OfSets(sets, plan))],
            Divergence = Divergence is null ? null
                : DivergenceEvaluation.Of([.. plan.Where(run => run.Scenario == Scenario)], runs),
        }).WithVariants(plan);

        bool IsWanted(PlannedRun run) => sets.Contains(run.Set.Name, StringComparer.Ordinal);
    }

    /// <summary>How often nodes diverged in all of the scenario's cached runs; null without an upgrade, and if its
    /// seeds are screened for a rare cause.</summary>
    public DivergenceResult? Divergence { get; private init; }

    /// <summary>The same with the runs under its conditions and challenges in its divergence result.</summary>
    /// <param name="plan">All runs of its file.</param>
    private OnRecord WithVariants(IReadOnlyList<PlannedRun> plan)
    {
        OnRecord[] all = [this, .. In([.. Scenario.Conditions, .. Scenario.Challenge])];
        return all.Length == 1 || Divergence is null ? this : this with
        {
            Divergence = DivergenceEvaluation.Of(
                [.. all.SelectMany(one => plan.Where(run => run.Scenario == one.Scenario))],
                [.. all.SelectMany(one => one.Runs)]),
        };
    }

    /// <summary>Whether it is an <c>upgrade-study</c>, whose reports leave out the tables of process starts.</summary>
    internal bool IsStudy => Scenario.StudyAssumptions.Count > 0;

    /// <summary>The same scenario in other worlds.</summary>
    public IReadOnlyList<OnRecord> Others { get; init; } = [];

    /// <summary>Its runs of this call that have no result.</summary>
    internal IReadOnlyList<FinishedRun> Failures { get; init; } = [];

    /// <summary>The sets with a run in which more nodes were faulty than the protocol tolerates.</summary>
    internal IReadOnlyList<string> Violated => [.. Failures.Where(done => done.Failure!.IsResult)
        .Select(done => done.Run.Set.Name).Distinct(StringComparer.Ordinal)];

    /// <summary>The runs that this call asks for; null for all.</summary>
    public IReadOnlySet<RunKey>? Asked { get; init; }

    /// <summary>Only what this call asks for. Its exit code depends on nothing else that happens to be on record.
    /// </summary>
    public OnRecord OfAsked => Asked is null ? this
        : this with { Runs = [.. Runs.Where(run => Asked.Contains(run.Run.Key))] };

    /// <summary>The metrics that its scenario expects something of.</summary>
    public IReadOnlySet<string> ExpectedMetrics => Scenario.Expectations.Select(expectation => expectation.Metric)
        .ToHashSet(StringComparer.Ordinal);

    /// <summary>Whether the course of views is known. A study that was made in parts lacks it.</summary>
    public bool HasViews => Runs.Any(run => run.Record.Measurement.Views.Rows.Count > 0);

    /// <summary>What the runs came to.</summary>
    public Measurement[] Measured => [.. Runs.Select(run => run.Record.Measurement)];

    /// <summary>The runs under its conditions that have a chance.</summary>
    internal IEnumerable<Measurement> RunsWithChance =>
        In([.. Scenario.Chances.WorldsUnder(Scenario.World)]).SelectMany(there => there.Measured);

    /// <summary>The same with the runs of its variants, by set.</summary>
    internal IEnumerable<ScopedRuns> Samples => Others.Prepend(this).SelectMany((there, i) => ScopedRuns.Of(
        there.Measured, i == 0 ? null : there.Scenario.World));

    /// <summary>The same for comparisons. A run that ended before a fault has no figures there if another set met that
    /// fault under the same seed: the two lived in different worlds.</summary>
    public Measurement[] Comparable => [.. Runs.Select(run => CutShort.Missed(run.Run, run.Record).Any(fault =>
        Runs.Any(other => other.Run.Spec.Seed == run.Run.Spec.Seed && CutShort.Met(fault, other.Record)))
            ? run.Record.Measurement with { Values = [] }
            : run.Record.Measurement)];

    /// <summary>The same beside the base case. A downtime that has a chance counts there, and not again here.</summary>
    private Measurement[] AsCondition =>
        Scenario.HasChance ? [.. Comparable.Select(WeightedDowntime.WithoutDowntime)] : Comparable;

    /// <summary>The verdicts on its sets, and whether they stand in the worlds that challenge them.</summary>
    public JudgedStudy Judged => JudgedStudy.Of(Comparable, Scenario.Criteria) with
    {
        Condition = Condition,
        Violated = Violated,
        Challenged = Scenario.Challenge.Count == 0 ? [] : SensitivityStudy.Of(Comparable,
            [.. In(Scenario.Challenge).Select(other => new OtherRuns(other.Scenario.World!, "", other.Comparable))],
            Scenario.Criteria).Answers,
        Assumed = [.. Scenario.Assumed.Select(one => one.Name.Text)],
        Conditions =
        [
            .. from there in In(Scenario.Conditions)
               where there.Runs.Count > 0
               select new JudgedThere(there.Scenario.World!,
                   JudgedStudy.Of(there.AsCondition, Scenario.Criteria.Deciding) with { Violated = there.Violated }),
        ],
        Shortlist = Shortlist,
    };

    /// <summary>What its conditions cost, by each metric that decides; none without conditions and limits.</summary>
    public IReadOnlyList<CostStudy> Costs => UnderConditions.Count == 0 && Limits.Count == 0 ? []
        : CostsOf([.. Scenario.Criteria.Deciding.Decides.Select(MetricCatalogue.Named)]);

    /// <summary>What its conditions cost by some metrics.</summary>
    public IReadOnlyList<CostStudy> CostsOf(IReadOnlyList<MetricDefinition> metrics) =>
    [
        // A weighted downtime has no value by condition, and the median of its terms would hide their halts.
        .. metrics.Select(one => Scenario.IsWeighted && one == WindowMetrics.Downtime ? WindowMetrics.Halted : one)
            .Distinct().Select(metric => CostStudy.Of(new RunsThere(Condition, Comparable), UnderConditions, metric)),
    ];

    /// <summary>Its sets in this world and in all others that were run.</summary>
    public RobustnessStudy Robustness => RobustnessStudy.Of(
        MetricCatalogue.Named(Scenario.Criteria.Deciding.Decides[0]),
        [.. Others.Prepend(this).Where(there => there.Runs.Count > 0 && there.OwnCriteria.Decides.Count > 0)
            .Select(there => there.Sets).OrderBy(there => Scenario.Conditions.ToList().IndexOf(there.Condition))]);

    /// <summary>What decides in this variant by itself.</summary>
    private Criteria OwnCriteria => !Scenario.HasChance ? Scenario.Criteria.Deciding : Scenario.Criteria with
    {
        Decides = [.. Scenario.Criteria.Decides.Except([WindowMetrics.Downtime.Name], StringComparer.Ordinal)],
    };

    /// <summary>Its sets in this world alone.</summary>
    private JudgedThere Sets
    {
        get
        {
            RunsThere there = new(Condition, AsCondition);
            return new JudgedThere(Condition, JudgedStudy.Of(there.Runs, OwnCriteria) with { Violated = Violated })
            {
                Instead = string.Join(", ", WorldParts.Except(Condition.Split(','), StringComparer.Ordinal)),
                Out = [.. Scenario.Sets.Select(set => set.Name).Where(set => Limits.Any(limit =>
                    limit.HoldsIn(Condition) && limit.Of(set, there) is { IsShown: true }))],
            };
        }
    }

    /// <summary>The sets that keep to its limits; null if it has none.</summary>
    private Shortlist? Shortlist => Limits.Count == 0 ? null : Shortlist.Of(
        Limits, [new RunsThere(Condition, Comparable), .. UnderConditions], Scenario.Criteria.Deciding);

    private string Condition => Scenario.Condition;

    private string[] WorldParts => Scenario.World?.Split(',') ?? [];

    /// <summary>The limits that hold here, or under a condition that was run.</summary>
    private IReadOnlyList<SetLimit> Limits =>
    [
        .. Scenario.Limits.Select(limit => limit.AsSetLimit)
            .Select(limit => limit.Limit.Metric != WindowMetrics.Downtime ? limit
                : limit with { NotIn = [.. Scenario.Chances.All.Select(one => one.Condition)] })
            .Where(limit => limit.HoldsIn(Condition) || UnderConditions.Any(there => limit.HoldsIn(there.Condition))),
    ];

    private IReadOnlyList<RunsThere> UnderConditions =>
        [.. In(Scenario.Conditions).Select(other => new RunsThere(other.Scenario.World!, other.Comparable))];

    /// <summary>A table that also says of how long runs its extremes are.</summary>
    public SummaryTable WithLength(SummaryTable table)
    {
        string[] extremes = [.. MetricCatalogue.All.Where(metric => metric.IsExtreme).Select(metric => metric.Name)
            .Intersect(table.Rows.Select(row => row[0]), StringComparer.Ordinal)];
        string[] length = extremes.Length > 0 ? [LengthNote(extremes)] : [];
        return table with { Notes = [.. table.Notes, .. length] };
    }

    internal IEnumerable<OnRecord> In(IReadOnlyList<string> worlds) =>
        Others.Where(other => worlds.Contains(other.Scenario.World, StringComparer.Ordinal));

    private string LengthNote(string[] extremes)
    {
        string length = TimeRange.Text([.. Runs.Select(run => new SimTime(run.Record.EndedAtNanoseconds))]);
        return $"maxima, which grow with the length of a run (here {length}): {string.Join(", ", extremes)}";
    }
}
