using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Divergence;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Regression;

/// <summary>The paired tests of a check: each metric of each changed set against the baseline.</summary>
/// <remarks>
/// The tests share one family-wise error rate, so that a large file raises no extra false alarms. The primary metrics
/// get most of that rate, as in <c>compare</c>. As there, the share of runs with a divergence has a family of its own.
/// </remarks>
internal sealed class ChangeTests
{
    private const string BaselineSideName = "baseline";
    private const string CurrentSideName = "tonight";

    private readonly ChangedMetric[] metricTests, divergenceTests;

    /// <summary>Tests the metrics of all changed sets.</summary>
    /// <param name="criteria">The comparison criteria, by scenario.</param>
    public ChangeTests(IReadOnlyList<ComparedRun> runs, IReadOnlyDictionary<string, Criteria> criteria)
    {
        PairedMetric[] pairs = [.. ChangedSets(runs).SelectMany(set => PairMetrics(set, criteria[set[0].Key.Scenario]))
            .OrderByDescending(candidate => candidate.IsPrimary)];
        HypothesisFamily family = new([.. pairs.Select(pair => (Differences[])[pair.Differences])],
            pairs.Count(pair => pair.IsPrimary));
        divergenceTests = TestDivergedRuns(runs, criteria);
        metricTests = [.. pairs.Where(pair => pair.IsBeyondMargin)
            .Select(pair => Find(divergenceTests, pair.Key, pair.Metric) ?? pair.Judge(family))];
        var catalogueOrder = BaselineRun.ListMetrics(runs.Select(run => run.Now).OfType<BaselineRun>()).Index()
            .ToDictionary(entry => entry.Item, entry => entry.Index);
        ChangedMetrics =
        [
            .. metricTests.Where(change => catalogueOrder.ContainsKey(change.Metric))
                .OrderByDescending(change => change.IsPrimary)
                .ThenByDescending(change => change.VerdictKind is VerdictKind.Worse)
                .ThenByDescending(change => change.IsLikelyLoss)
                .ThenBy(change => SortRank(change.VerdictKind))
                .ThenByDescending(change => change.Metric.IsWindowMetric)
                .ThenByDescending(change => change.Metric.IsHeadline)
                .ThenBy(change => catalogueOrder[change.Metric]),
        ];
    }

    /// <summary>The metrics that changed by more than their margin, in the order of reports.</summary>
    public IReadOnlyList<ChangedMetric> ChangedMetrics { get; }

    /// <summary>
    /// For each parameter set with a changed run, the runs that are in both the baseline and the scenario file.
    /// </summary>
    public static IEnumerable<ComparedRun[]> ChangedSets(IEnumerable<ComparedRun> runs) => runs
        .Where(run => run is { Before: not null, Now: not null }).GroupBy(run => (run.Key.Scenario, run.Key.Set))
        .Where(set => set.Any(run => !run.IsUnchanged)).Select(set => set.ToArray());

    /// <summary>A metric's paired test in the given run's set; null if the change is within the margin.</summary>
    public ChangedMetric? Find(RunKey run, MetricDefinition metric) =>
        Find(metricTests, run, metric) ?? Find(divergenceTests, run, metric);

    /// <summary>A verdict's position in lists: worse first, and those without a significant change last.</summary>
    public static int SortRank(VerdictKind verdict) => verdict switch
    {
        VerdictKind.Worse => 0,
        VerdictKind.Differs => 1,
        VerdictKind.Better => 2,
        VerdictKind.Undecided or VerdictKind.Incomplete or VerdictKind.NotMeasured
            or VerdictKind.Identical or VerdictKind.Equivalent => 3,
        _ => throw new InvalidOperationException($"{verdict} has no place"),
    };

    private static ChangedMetric? Find(ChangedMetric[] tests, RunKey run, MetricDefinition metric) =>
        Array.Find(tests, change => (change.Scenario, change.Set, change.Metric) == (run.Scenario, run.Set, metric));

    /// <summary>Tests each changed set's share of runs with a divergence, in a family of its own.</summary>
    private static ChangedMetric[] TestDivergedRuns(
        IReadOnlyList<ComparedRun> runs, IReadOnlyDictionary<string, Criteria> criteria)
    {
        MetricDefinition divergedRunShare = RateMetrics.DivergedRun;
        PairedMetric[] pairs =
        [
            .. from set in ChangedSets(runs)
               let ownCriteria = criteria[set[0].Key.Scenario]
               let sides = BuildSamples(set, DivergedRun.AddMetricTo)
               let paired =
                   PairedMetric.Of(set[0].Key, sides.Before, sides.Now, divergedRunShare, ownCriteria, stallSign: 0)
               where paired is not null
               select paired with { IsPrimary = ownCriteria.IsPrimary(divergedRunShare.Name) },
        ];
        HypothesisFamily family = new([[.. pairs.Select(pair => pair.Differences)]], primaryCount: 1);
        return [.. pairs.Where(pair => pair.IsBeyondMargin).Select(pair => pair.Judge(family))];
    }

    /// <summary>A set's runs as two samples: the baseline's results and the current ones.</summary>
    /// <param name="addDerived">Adds a derived metric to one side of a pair.</param>
    private static (SetSample Before, SetSample Now) BuildSamples(
        ComparedRun[] set, Func<BaselineRun, ComparedRun, BaselineRun> addDerived)
    {
        return (Side(BaselineSideName, run => run.Before!), Side(CurrentSideName, run => run.Now!));

        // Give both sides the same run key, so that a renamed run stays paired with its baseline run.
        SetSample Side(string name, Func<ComparedRun, BaselineRun> selectSide) => new(name, [.. set.Select(run =>
            addDerived(selectSide(run), run).ToMeasurement(name) with { Key = run.Key with { Set = name } })]);
    }

    /// <summary>The paired values of every metric that a set has on both sides.</summary>
    private static IEnumerable<PairedMetric> PairMetrics(ComparedRun[] set, Criteria criteria)
    {
        (SetSample before, SetSample now) = BuildSamples(set, SafetyMeasure.WithHaltedAtEnd);
        PairedMetric? stalls = PairedMetric.Of(set[0].Key, before, now, StallGuard.Metric, criteria, stallSign: 0);
        int stallSign = stalls is null ? 0 : StallGuard.WhichStalledLonger(stalls.Differences);
        PairedMetric[] pairs = [.. BaselineRun.ListMetrics(set.Select(run => run.Now!))
            .Append(SafetyMeasure.HaltedAtEnd)
            .Where(metric => RequestedPeriods.WholeRunOf(metric.Name) != HealthObserver.Symptoms
                || criteria.Decides.Contains(metric.Name))
            .Select(metric => PairedMetric.Of(set[0].Key, before, now, metric, criteria, stallSign))
            .OfType<PairedMetric>()];
        // With an upgrade, divergence and halts are primary metrics too. Each has several possible metrics, so take the
        // first one that the baseline contains.
        bool hasUpgrade = set[0].Now!.MetricValues.ContainsKey(DivergenceMetrics.DivergedNodes.Name);
        MetricDefinition?[] upgradeMetrics = !hasUpgrade ? [] :
        [
            FirstAvailable(WindowMetrics.DivergedExecutionShare, DivergenceMetrics.DivergedNodes,
                PipelineMetrics.DivergedExecutors),
            FirstAvailable(WindowMetrics.Halted, SafetyMeasure.HaltedAtEnd),
        ];
        return pairs.Select(pair => pair with
        {
            IsPrimary = upgradeMetrics.Contains(pair.Metric)
                || criteria.Decides.Contains(pair.Metric.Name),
        });

        MetricDefinition? FirstAvailable(params MetricDefinition[] metrics) =>
            Array.Find(metrics, metric => pairs.Any(pair => pair.Metric == metric));
    }

    /// <summary>The paired values of one metric in one parameter set: baseline and current.</summary>
    /// <param name="Key">Any run of the set.</param>
    /// <param name="StallSign">1 if the current runs stalled longer than the baseline's, -1 if shorter, else 0. A
    /// verdict must not favour the side that stalled longer.</param>
    private sealed record PairedMetric(RunKey Key, MetricDefinition Metric, Criterion Criterion, Estimate Before,
        Estimate Now, Differences Differences, int StallSign)
    {
        public bool IsPrimary { get; init; }

        /// <summary>The medians of the absolute values, for a metric whose optimum is 0; otherwise null.</summary>
        private (Estimate Before, Estimate Now)? Absolute { get; init; }

        /// <summary>Whether the change exceeds the equivalence margin, or the value's censoring changed.</summary>
        public bool IsBeyondMargin => Now.Censoring != Before.Censoring
            || Math.Abs(Differences.TypicalDifference!.Value) > (Differences.Margin ?? 0);

        public static PairedMetric? Of(
            RunKey set, SetSample before, SetSample now, MetricDefinition metric, Criteria criteria, int stallSign)
        {
            if (SetEstimate.Of(before, metric) is not { Estimate: { } baselineValue } baselineEstimate
                || SetEstimate.Of(now, metric) is not { Estimate: { } value } current) return null;
            Criterion criterion = criteria.Get(metric);
            var differences = Differences.Of(
                now, before, before.CommonSeeds(now), metric, criterion.Margin.InUnit(baselineValue.Value));
            return differences.TypicalDifference is null
                ? null
                : new PairedMetric(set, metric, criterion, baselineValue, value, differences, stallSign)
                {
                    Absolute = baselineEstimate.Absolute is { } absolute ? (absolute, current.Absolute!) : null,
                };
        }

        public ChangedMetric Judge(HypothesisFamily family)
        {
            (VerdictKind verdict, int? seedsNeeded) = Differences.Unpaired > 0
                ? (VerdictKind.Incomplete, null)
                : family.Verdict(Differences, Criterion);
            int? moreSeeds = seedsNeeded is { } total
                ? Math.Max(1, total - Differences.Sample!.N - Differences.EmptySeeds)
                : null;
            return new ChangedMetric(Key.Scenario, Key.Set, Metric, Before, Now, Differences.TypicalDifference!,
                Differences.Margin, StallGuard.Guarded(verdict, Metric, StallSign), moreSeeds)
            { IsPrimary = IsPrimary, Absolute = Absolute };
        }
    }
}
