using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The verdict on one set versus another, usually the baseline, in one metric.</summary>
/// <param name="Figure">The set's own estimate.</param>
/// <param name="Difference">The median or mean paired difference; null without pairs.</param>
/// <param name="Sample">The paired differences on common seeds; null for none.</param>
/// <param name="Unpaired">Common seeds for which one set or both lack the metric.</param>
/// <param name="AdjustedP">The Holm-adjusted p-value.</param>
/// <param name="SeedsNeeded">Total seeds that would likely give a verdict; null if decided, or too many.</param>
internal sealed record PairedVerdict(SetEstimate Figure, Estimate? Difference, PairedSample? Sample, int Unpaired,
    double AdjustedP, VerdictKind Verdict, int? SeedsNeeded)
{
    /// <summary>The mean difference, if outliers move it from the median by more than the equivalence margin; otherwise
    /// null.</summary>
    public CensoredValue? MeanIfSkewed { get; init; }

    /// <summary>Whether the verdict describes most runs only: rare outcomes may outweigh it in the mean.</summary>
    public bool HoldsForMostRuns =>
        !IsWindowMetric && EquivalenceTest.HoldsForMostRuns(Verdict, Sample?.N ?? 0, IsMeanUnknown);

    /// <summary>Whether censoring leaves the sign of a whole-run metric's mean difference unknown.</summary>
    internal bool IsMeanUnknown => !IsWindowMetric && Sample is { IsSignCertain: false };

    internal bool IsWindowMetric { get; init; }

    internal Estimate? RelativeDifference { get; init; }

    /// <summary>Whether the two sets have networks of different sizes, or unequal rejoins, so that there is no
    /// difference to test.</summary>
    internal bool IsUnpaired { get; init; }

    /// <summary>Whether one of the sets overrides what the condition or variant changes, so that they are not
    /// compared.</summary>
    internal bool IsUntested { get; init; }

    /// <summary>Whether the two sets have the same runs whatever the seed, so that more seeds add nothing.</summary>
    internal bool AreIdenticalSets { get; init; }

    /// <summary>Whether the sets have the same runs, or the metric is zero by construction in both.</summary>
    internal bool CannotDiffer { get; init; }

    /// <summary>Whether it compares the times during two different disturbances, and so ranks neither set.</summary>
    internal bool IsCostOfChange { get; init; }

    /// <summary>Whether one set's disturbance is longer, so that their worst two minutes are compared instead.
    /// </summary>
    internal bool IsDiluted { get; init; }

    /// <summary>Whether the slower of two networks has the lower latency, which ranks neither set.</summary>
    internal bool FavoursSlower { get; init; }

    /// <summary>Whether the typical difference favours a set whose harm the metric hides: one that stalled longer, or
    /// whose rollout was cut short.</summary>
    internal bool HidesHarm { get; init; }

    /// <summary>Which set leads if every censored value is replaced by its worst case.</summary>
    internal WorstCaseLead LeadAtWorst { get; init; }

    /// <summary>The direction that is significant with a margin of 0; null for none.</summary>
    internal PairedDirection? Direction { get; init; }

    /// <summary>Whether the direction is significant, and the runs leave open only if the change exceeds the margin.
    /// Its CI then contains the margin, or no sample is expected to tell them apart.</summary>
    internal bool IsAtMargin(double? margin)
    {
        if (Verdict is not VerdictKind.Undecided || Direction is null) return false;
        double end = Math.CopySign(margin ?? 0, Sample!.Mean);
        return SeedsNeeded is null || (Difference!.Low <= end && end <= Difference.High);
    }
}

/// <summary>The verdicts on a scenario's sets under one condition and model variant.</summary>
/// <param name="Condition">An adverse condition, such as offline nodes; <c>calm</c> is the base case.</param>
internal sealed record VariantComparison(string Condition, StudyComparison Judged)
{
    /// <summary>The model variant, which changes the model's assumptions; empty for the assumed model.</summary>
    public string ModelVariant { get; init; } = "";

    /// <summary>Sets that break a limit under this condition and model variant.</summary>
    public IReadOnlyList<string> SetsBreakingLimit { get; init; } = [];

    /// <summary>The name in reports, such as <c>bad-day with jitter=triple</c>.</summary>
    public string Name => (Condition, ModelVariant) switch
    {
        (_, "") => Condition,
        (BaseCase, _) => ModelVariant,
        _ => $"{Condition} with {ModelVariant}",
    };

    /// <summary>The name of the base case.</summary>
    public const string BaseCase = "calm";
}

/// <summary>The verdicts on all sets in one metric.</summary>
/// <param name="Margin">The equivalence margin in the metric's unit; null for none.</param>
/// <param name="Against">Entry i compares each later set with set i. Non-primary metrics have only entry 0, the
/// baseline's.</param>
internal sealed record ComparedMetric(MetricDefinition Metric, Criterion Criterion, double? Margin,
    SetEstimate Baseline, IReadOnlyList<IReadOnlyList<PairedVerdict>> Against)
{
    /// <summary>The verdict on each other set versus the baseline.</summary>
    public IReadOnlyList<PairedVerdict> Others => Against[0];

    /// <summary>Whether it is a primary latency over whole runs, whose periods rank the sets instead.</summary>
    internal bool IsReplacedByPeriods { get; init; }

    /// <summary>Whether the scenario names it under <c>decides</c>.</summary>
    internal bool IsPrimary { get; init; }

    /// <summary>1 if a set is significantly better than another, -1 if significantly worse, otherwise 0.</summary>
    internal int Lead(int set, int other)
    {
        if (set == other) return 0;
        if (set > other) return -Lead(other, set);
        // The verdict is on the later set.
        return VerdictOf(set, other) switch
        {
            VerdictKind.Worse => 1,
            VerdictKind.Better => -1,
            VerdictKind.NotMeasured or VerdictKind.Incomplete or VerdictKind.Undecided or VerdictKind.Identical
                or VerdictKind.Equivalent or VerdictKind.Differs => 0,
            var verdict => throw new InvalidOperationException($"{verdict} has no order"),
        };
    }

    /// <summary>Whether a set has a lower value than another, and is the slower network.</summary>
    internal bool IsLowerBySlowness(int set, int other)
    {
        (int first, int later) = (Math.Min(set, other), Math.Max(set, other));
        // Against[i] has the verdicts of the sets after set i. Only primary metrics have more than the baseline's row.
        if (first < 0 || first == later || first >= Against.Count) return false;
        return Against[first][later - first - 1] is { FavoursSlower: true, Difference.Value: var change }
            && (set == later ? change < 0 : change > 0);
    }

    /// <summary>The verdict on a later set versus an earlier one. Non-primary metrics are tested against the baseline
    /// only, so their other pairs are undecided.</summary>
    internal VerdictKind VerdictOf(int set, int later) =>
        set < Against.Count ? Against[set][later - set - 1].Verdict : VerdictKind.Undecided;
}

/// <summary>A study with verdicts on its differences; the first set is the baseline.</summary>
/// <remarks><see cref="Of"/> pairs the sets' runs by seed in every metric, adjusts all tests together, and judges each
/// pair. The other parts of this type withhold misleading verdicts (Reservations), add the periods of disturbed runs
/// (Periods), and compare the runs with a divergence (DivergedRuns). <see cref="NextSeeds"/> says whether more seeds
/// would help.</remarks>
/// <param name="Metrics">Every metric of the catalogue, and the main latencies by period. Those that rank the sets
/// come first.</param>
/// <param name="RankingCount">The number of metrics that rank the sets: the primary ones, or in disturbed runs their
/// periods.</param>
/// <param name="Hypotheses">The number of tested hypotheses.</param>
/// <param name="MinSeeds">The fewest seeds that can give significance in a primary metric or, without one, in any
/// metric.</param>
/// <param name="Broken">For each set, the runs that forked, halted or stalled.</param>
internal sealed partial record StudyComparison(Study Study, IReadOnlyList<ComparedMetric> Metrics, int RankingCount,
    int Hypotheses, int MinSeeds, IReadOnlyList<BrokenRuns> Broken)
{
    private static readonly ListIndex<SetSample, string> ByName = new(group => group.Name);

    /// <summary>Compares the sets of one scenario.</summary>
    /// <param name="runs">The scenario's runs, the baseline's first.</param>
    public static StudyComparison Of(IReadOnlyList<Measurement> runs, Criteria criteria)
    {
        var study = Study.Of(runs);
        SetSample[] sets = SetSample.Group(runs);
        // Among the primary metrics, exposure precedes the halt risk, as does the diverged share that it stands for.
        MetricComparison[] metrics = [.. study.Metrics.OrderBy(metric => IsPrimary(metric) ? 0 : 1)
            .ThenByDescending(metric => IsPrimary(metric) && ExposureMetrics.All.Contains(metric.Metric))];
        int decisive = metrics.Count(IsPrimary);
        Differences[][][] differences = [.. metrics.Select((metric, i) =>
            PairDifferences(sets, metric, criteria, i < decisive ? Math.Max(1, sets.Length - 1) : 1))];
        HypothesisFamily family = FamilyOver(differences, decisive);
        ComparedMetric[] judged = [.. metrics.Select((metric, i) => Judge(metric, differences[i], family, criteria))];
        return new StudyComparison(study, WithReservations(judged, study, sets, criteria), decisive, family.Count,
            SequentialTest.MinPairs(family.MinEvidence),
            [.. sets.Select(set => BrokenRuns.Of(set.Runs))])
        {
            Runs = runs,
            IsUpgrade = runs.Any(run => run.ZeroByConstruction is not null),
            Samples = sets,
            Criteria = criteria,
            PrimaryMetrics = [.. metrics[..decisive].Select(metric => metric.Metric)],
        }.WithPeriods(differences);

        bool IsPrimary(MetricComparison metric) => criteria.IsPrimary(metric.Metric.Name);
    }

    internal IReadOnlyList<Measurement> Runs { get; private init; } = [];

    /// <summary>
    /// Whether the runs measure an upgrade within an observation window. If so, halts are compared like any other
    /// metric.
    /// </summary>
    internal bool IsUpgrade { get; private init; }

    /// <summary>Whether reports show a non-primary metric.</summary>
    internal bool IsReported(MetricDefinition metric)
    {
        if (IsUpgrade) return metric.IsWindowMetric;
        // The result's problems list the lost share, with its reasons.
        if (RunPeriods.IsMetricByPeriod(metric.Name) || metric == LossMetrics.Lost) return false;
        if (metric == LossMetrics.Expired && Runs.Any(run => run.Health?.Load is not null)) return true;
        return LossObserver.Kind.Metrics.Contains(metric) ? Runs.Any(run => run[metric.Name] > 0) : metric.IsHeadline;
    }

    internal SetSample[] Samples { get; private init; } = [];

    /// <summary>The node counts of each set; empty unless they differ.</summary>
    public IReadOnlyList<CommitteeSize> Committees =>
        Study.Sets.All(set => Criteria.ArePaired(set, Study.Sets[0])) ? [] :
        [.. Study.Sets.Join(Criteria.Committees, set => set, size => size.Set, (_, size) => size)];

    internal bool VariesNodeCounts => Committees.Count > 0;

    /// <summary>The condition under which this study's own runs were simulated.</summary>
    public string Condition { get; init; } = VariantComparison.BaseCase;

    /// <summary>Sets with a run that has no result, because more nodes were faulty than the protocol tolerates.
    /// </summary>
    public IReadOnlyList<string> SetsWithViolation { get; init; } = [];

    /// <summary>This study's verdicts, followed by the verdicts under each of <see cref="Conditions"/>.</summary>
    public IReadOnlyList<VariantComparison> Variants => [new VariantComparison(Condition, this), .. Conditions];

    /// <summary>This study, with the default primary metric if the scenario names none.</summary>
    public StudyComparison WithDefaultMetric() => RankingCount > 0 ? this : Of(Runs, Criteria.WithDefaultPrimary) with
    {
        Condition = Condition,
        SetsWithViolation = SetsWithViolation,
        Conditions = Conditions,
        Shortlist = Shortlist,
        Challenged = Challenged,
        AssumptionNames = AssumptionNames,
    };

    /// <summary>Compares only the given sets, with the first as the baseline.</summary>
    internal StudyComparison RestrictedTo(IEnumerable<string> sets) =>
        Of([.. sets.Select(IndexOf).Where(index => index >= 0).SelectMany(index => Samples[index].Runs)], Criteria);

    /// <summary>A set's index; -1 if it has no runs in this study.</summary>
    internal int IndexOf(string set) => ByName.IndexOf(Samples, set);

    /// <summary>A set's estimate; null if it has no runs in this study.</summary>
    internal SetEstimate? FigureOf(ComparedMetric metric, string set) =>
        IndexOf(set) switch { < 0 => null, 0 => metric.Baseline, var index => metric.Others[index - 1].Figure };

    internal Criteria Criteria { get; private init; } = Criteria.Default;

    /// <summary>The verdicts on this study's sets under each condition.</summary>
    public IReadOnlyList<VariantComparison> Conditions { get; init; } = [];

    /// <summary>The sets that meet the limits; null without limits.</summary>
    public Shortlist? Shortlist { get; init; }

    /// <summary>
    /// How the primary metrics change under the model variants that the scenario lists under <c>challenge</c>.
    /// </summary>
    public IReadOnlyList<VariedAnswer> Challenged { get; init; } = [];

    /// <summary>The names of the model assumptions.</summary>
    public IReadOnlyList<string> AssumptionNames { get; init; } = [];

    /// <summary>The comparisons in primary metrics that more seeds may still decide.</summary>
    /// <remarks>
    /// The halt metric is left out if few pairs of runs differ in it and there is another primary metric, because its
    /// verdict would take hundreds of seeds.
    /// </remarks>
    public IReadOnlyList<PairedVerdict> OpenComparisons =>
    [
        .. from metric in Metrics.Take(RankingCount)
           from set in metric.Others.Concat(IsUpgrade ? ComparisonsWithLeader(metric) : [])
           where set is { CannotDiffer: false, IsCostOfChange: false, IsDiluted: false }
           where !set.IsAtMargin(metric.Margin) && NeedsMoreSeeds(set)
           where !(metric.Metric == WindowMetrics.Halted && RankingCount > 1
               && IsRare(set.Sample!.PositivePairs + set.Sample.NegativePairs, set.Sample.N))
           select set,
    ];

    private bool NeedsMoreSeeds(PairedVerdict pair)
    {
        if (pair.Verdict is VerdictKind.Undecided) return true;
        // A few seeds easily miss a rare harm that outweighs the typical runs, or that separates identical ones.
        if (pair.HoldsForMostRuns && pair.Sample!.N < SequentialTest.MinPairsForMean) return true;
        if (pair.Verdict is not VerdictKind.Identical || Study.Seeds >= SequentialTest.MinPairsForMean) return false;
        // The CI of a window metric allows for such a harm, so one without any width rules it out.
        return !pair.IsWindowMetric || pair.Difference!.HasSpread;
    }

    /// <summary>The comparisons of the best set, by the first metric, with each other non-baseline set.</summary>
    private IEnumerable<PairedVerdict> ComparisonsWithLeader(ComparedMetric metric)
    {
        Criterion criterion = Metrics[0].Criterion;
        int sign = criterion.IsHigherGood is true ? -1 : 1;
        // A censored estimate counts with its highest possible value.
        int leader = Enumerable.Range(0, Samples.Length).MinBy(set =>
            FigureOf(Metrics[0], Samples[set].Name)?.Estimate is { } estimate
                ? sign * criterion.ComparedValue(estimate.PossibleMeans?.Most ?? estimate.Value).Value
                : double.MaxValue);
        return from set in Enumerable.Range(1, Samples.Length - 1)
               where leader > 0 && set != leader
               select metric.Against[Math.Min(set, leader)][Math.Abs(set - leader) - 1];
    }

    /// <summary>Whether a difference is rare: at most two pairs differ, or at most 10% of them.</summary>
    /// <remarks>Most further seeds would then be ties, which hardly advance a verdict. Both limits are conventions.
    /// </remarks>
    internal static bool IsRare(int differing, int pairs) => differing <= Math.Max(2, pairs / 10);

    /// <summary>
    /// Whether more seeds cannot give a verdict, because a primary metric is censored or missing in some runs.
    /// </summary>
    public bool IsHopeless =>
        RankingVerdicts.Any(set => set.Verdict is VerdictKind.Incomplete or VerdictKind.NotMeasured);

    private IEnumerable<PairedVerdict> RankingVerdicts => Metrics.Take(RankingCount).SelectMany(metric => metric.Others)
        .Where(set => !(IsUpgrade && set.IsUnpaired) && set is { IsCostOfChange: false, IsDiluted: false });

    /// <summary>The total seeds for the next round; null if nothing more can be decided or the maximum is reached.
    /// </summary>
    /// <param name="max">The maximum number of seeds.</param>
    public int? NextSeeds(int max)
    {
        IReadOnlyList<PairedVerdict> open = OpenComparisons;
        if (open.Count == 0 || Study.Seeds >= max) return null;
        // Early estimates are rough, so each round at most doubles the seeds.
        int likelySeeds = open.Max(set => set.HoldsForMostRuns || set.Verdict is VerdictKind.Identical
            ? SequentialTest.MinPairsForMean
            : set.SeedsNeeded ?? SeedsNeeded.Max);
        return Math.Clamp(likelySeeds, Study.Seeds + 1, Math.Min(max, Math.Max(MinSeeds, 2 * Study.Seeds)));
    }

    /// <summary>Pairs each of the first <paramref name="referenceCount"/> sets with all later sets.</summary>
    private static Differences[][] PairDifferences(SetSample[] sets, MetricComparison metric, Criteria criteria,
        int referenceCount)
    {
        return [.. sets.Take(referenceCount)
            .Select((against, i) => sets.Skip(i + 1).Select(set => Pair(set, against)).ToArray())];

        Differences Pair(SetSample set, SetSample against) => AreComparable(set, against, metric.Metric, criteria)
            ? Differences.Of(set, against, set.CommonSeeds(against), metric.Metric, criteria.MarginOf(metric))
            : new Differences(TypicalDifference: null, Sample: null, Unpaired: 0, Margin: null, Fingerprint: "");
    }

    private static HypothesisFamily FamilyOver(IEnumerable<Differences[][]> metrics, int decisive) =>
        new([.. metrics.Select(metric => metric.SelectMany(pairs => pairs).ToArray())], decisive);

    private static ComparedMetric Judge(
        MetricComparison metric, Differences[][] differences, HypothesisFamily family, Criteria criteria) =>
        Judge(metric, differences, (_, _) => family, criteria);

    private static ComparedMetric Judge(
        MetricComparison metric, Differences[][] differences,
        Func<int, int, HypothesisFamily> familyOf, Criteria criteria)
    {
        Criterion criterion = criteria.Get(metric.Metric);
        double? margin = criteria.MarginOf(metric);
        PairedVerdict[][] verdicts =
            [.. differences.Select((others, i) => others.Select((pairs, k) => Judge(i, i + 1 + k, pairs)).ToArray())];
        return new ComparedMetric(metric.Metric, criterion, margin, Baseline: metric.Sets[0], verdicts)
        { IsPrimary = criteria.IsPrimary(metric.Metric.Name) };

        PairedVerdict Judge(int earlier, int later, Differences pairs)
        {
            (SetEstimate against, SetEstimate set) = (metric.Sets[earlier], metric.Sets[later]);
            HypothesisFamily family = familyOf(earlier, later);
            bool isMeasured = (set.Estimate ?? against.Estimate) is not null;
            double p = family.AdjustedP(pairs);
            (VerdictKind verdict, int? needed) = pairs switch
            {
                { Unpaired: > 0 } when isMeasured => (VerdictKind.Incomplete, null),
                { Sample: null } => (VerdictKind.NotMeasured, null),
                _ => family.Verdict(pairs, criterion),
            };
            return new PairedVerdict(set, pairs.TypicalDifference, pairs.Sample, pairs.Unpaired, p, verdict, needed)
            {
                MeanIfSkewed = pairs.TypicalDifference is { } typical
                    ? SetEstimate.MeanIfFarFromMedian(typical, pairs.Sample!, margin) : null,
                RelativeDifference = pairs.RelativeDifference,
                IsWindowMetric = pairs.IsWindowMetric,
                LeadAtWorst = family.LeadAtWorst(pairs),
                Direction = verdict is VerdictKind.Undecided or VerdictKind.Equivalent
                    ? family.DirectionOf(pairs, criterion)
                    : verdict.AsDirection(),
                IsUnpaired = !criteria.ArePaired(set.Set, against.Set),
            };
        }
    }
}
