using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>The summary statistics of one metric over one set's runs.</summary>
/// <param name="Runs">Runs of the set; more than the estimate's n if some could not be measured.</param>
/// <param name="Estimate">The median over runs with a distribution-free interval, or the mean for failure counts and
/// window metrics; null if no run was measured.</param>
public sealed record SetFigure(string Set, int Runs, Estimate? Estimate)
{
    /// <summary>The worst run's value; null if the metric has no preferred direction.</summary>
    public Bounded? Worst { get; init; }

    /// <summary>The mean over runs; null if none was measured.</summary>
    public Bounded? Mean { get; init; }

    /// <summary>The mean, if outliers move it from the median by more than the equivalence margin; otherwise null.
    /// </summary>
    public Bounded? MeanBeside { get; init; }

    /// <summary>For a failure count, the runs with at least one failure.</summary>
    public int? RunsWithCase { get; init; }

    /// <summary><see cref="RunsWithCase"/> as a share with its interval; null for other metrics, or if no run was
    /// measured.</summary>
    internal RunsWithAny? Any { get; init; }

    /// <summary>For a count of undetected divergences, how long they were observed; otherwise null.</summary>
    internal FollowUp? FollowUp { get; init; }

    /// <summary>
    /// The median absolute value, by which sets are compared if the metric's ideal is 0; otherwise null.
    /// </summary>
    public Estimate? Absolute { get; private init; }

    /// <summary>The estimate by which sets are compared.</summary>
    internal Estimate? Compared => Absolute ?? Estimate;

    /// <summary>Quantiles of the absolute value over measured runs, for metrics that report them.</summary>
    public IReadOnlyList<RunQuantile> Magnitudes { get; init; } = [];

    public static SetFigure Of(SetOfRuns set, MetricDefinition metric)
    {
        IReadOnlyList<Bounded> runs = set.Values(metric.Name);
        Estimate? estimate = metric.IsOfWindow ? InWindow(set, metric)
            : metric.CountsCases ? Cases(runs, metric.Unit) : Median.Of(runs, metric.Unit);
        var mean = PairedSample.Of(!RateMetrics.Has(metric.Name) ? runs
            : [.. RateTerms.Of(set.Runs, metric.Name).Terms.Select(one => one.Value)]);
        bool hasNoMean = set.Runs.Any(run => EndlessQuantiles.InRun(run, metric.Name) is not null);
        return new SetFigure(set.Name, set.Runs.Count, EndlessQuantiles.Marked(estimate, set.Runs, metric.Name))
        {
            Mean = mean is null ? null : new Bounded(mean.Mean, mean.Bound),
            MeanBeside = estimate is null || hasNoMean ? null
                : Beside(estimate, mean!, metric.Criterion.Margin.InUnit(estimate.Value)),
            Absolute = metric.Criterion.Good is Good.Zero
                ? Median.Of([.. runs.Select(run => run.Magnitude)], metric.Unit)
                : null,
            Worst = WorstOf(runs, metric.Criterion.Good),
            RunsWithCase = metric.CountsCases ? runs.Count(run => run.Value != 0) : null,
            Any = metric.CountsCases ? RunsWithAny.Of(runs) : null,
            FollowUp = Comparison.FollowUp.Of(set.Runs, metric),
            Magnitudes = metric.HasQuantiles ? MagnitudesOf(runs) : [],
        };
    }

    /// <summary>
    /// The mean, if it should be reported beside the median; otherwise null. It must differ from the median by more
    /// than the margin. It must also lie outside the median's interval, unless ties put the median at an end of that
    /// interval.
    /// </summary>
    /// <param name="margin">The equivalence margin; null for none.</param>
    public static Bounded? Beside(Estimate median, PairedSample runs, double? margin) =>
        median.Bound == Bound.None && runs.Bound != Bound.InPart
            && Math.Abs(runs.Mean - median.Value) > Math.Max(margin ?? 0, Estimate.Rounding * Math.Abs(median.Value))
            && !(median.Low < Math.Min(runs.Mean, median.Value) && Math.Max(runs.Mean, median.Value) < median.High)
            ? new Bounded(runs.Mean, runs.Bound)
            : null;

    /// <summary>
    /// Estimates the mean of a metric of the observation window. A proportion gets a <c>ClusteredRate</c> interval,
    /// unless it is zero by construction. The upper end assumes the worst case for censored runs.
    /// </summary>
    private static Estimate? InWindow(SetOfRuns set, MetricDefinition metric)
    {
        if (RateMetrics.Has(metric.Name)) return RatioOfSums.Of(set.Runs, metric.Name);
        IReadOnlyList<Bounded> runs = set.Values(metric.Name);
        double ceiling = set.Ceiling(metric);
        if (ExposureMetrics.IsCount(metric.Name) && set.ExecutionNodes is { } nodes)
        {
            return UpgradeCounts.Mean(
                [.. runs.Zip(set.AtWorst(metric.Name))], metric, set.Exposable ?? nodes, isZero: ceiling == 0);
        }

        double most = set.PlannedLimit(metric.Name) ?? 1;
        Estimate? observed = Of([.. runs.Select(one => one.Value)]);
        int censored = runs.Count(run => run.Bound is not Bound.None);
        if (censored == 0) return observed;
        double[] worst = set.AtWorst(metric.Name);
        return observed! with
        {
            High = Math.Max(observed.High, Of(worst)!.High),
            Span = (observed.Value, worst.Average()),
            Unfinished = censored,
        };

        Estimate? Of(double[] values) => metric.Unit is "share" && ceiling > 0 && metric != WindowMetrics.HaltRisk
            ? ClusteredRate.OfShares(values, most) is { } rate ? rate with { IsRange = true } : null
            : values.Any(double.IsInfinity) ? new Estimate(0, 0, double.PositiveInfinity, metric.Unit, values.Length)
            : BoundedMean.Of(values, 0, values.Append(ceiling).Max(), metric.Unit);
    }

    /// <summary>The mean failure count. Failures are so rare that the median is uninformative.</summary>
    /// <remarks>
    /// The interval of the mean is kept because existing CSV columns need it. Reports print <see cref="Any"/> instead.
    /// </remarks>
    private static Estimate? Cases(IReadOnlyList<Bounded> runs, string unit)
    {
        if (runs.Count > 0 && runs.All(run => run is { Value: 0 or 1, Bound: Bound.None }))
        {
            Estimate share = Proportion.Exact(runs.Count(run => run.Value == 1), runs.Count);
            return share with { Unit = unit, IsRange = true };
        }

        // Clamp the lower end at 0 only for a finite confidence interval: an infinite end signals missing information.
        return Estimate.OfMean(runs, unit) is { HasInterval: true, HasSpread: true, Bound: Bound.None } mean
            ? mean with { Low = Math.Max(0, mean.Low), IsRange = true }
            : Estimate.OfMean(runs, unit);
    }

    private static Bounded? WorstOf(IReadOnlyList<Bounded> runs, Good good) => runs.Count == 0 ? null : good switch
    {
        Good.Neither => null,
        Good.Lower => runs.MaxBy(run => run.Value),
        Good.Higher => runs.MinBy(run => run.Value),
        Good.Zero => runs.MaxBy(run => Math.Abs(run.Value)),
        _ => throw new InvalidOperationException($"{good} has no worst"),
    };

    private static List<RunQuantile> MagnitudesOf(IReadOnlyList<Bounded> runs)
    {
        Bounded[] magnitudes = [.. runs.Select(run => run.Magnitude)];
        return [.. ((double[])[0.5, 0.95]).Select(q => RunQuantile.Of(magnitudes, q)).OfType<RunQuantile>()];
    }
}

/// <summary>One metric of two runs under one seed.</summary>
/// <param name="This">The value of the set under test.</param>
/// <param name="Other">The value of the reference set.</param>
/// <param name="IsSameRun">Whether both runs have the same digest, so that even their censored values are equal.
/// </param>
public readonly record struct Pair(Bounded This, Bounded Other, bool IsSameRun)
{
    /// <summary>Both runs' values, with each censored one replaced by its worst case.</summary>
    internal (double This, double Other) AtWorst { get; init; }
}

/// <summary>The runs of one parameter set, in the order given.</summary>
public sealed record SetOfRuns(string Name, IReadOnlyList<Measurement> Runs)
{
    /// <summary>
    /// The execution pause assumed when a run's configuration is unknown. It matches a height-coordinated upgrade with
    /// a study's default swap delay and downtime.
    /// </summary>
    private const double UsualPauseSeconds = 30;

    private readonly ILookup<string, (Measurement Run, Bounded Value)> measured = Runs
        .SelectMany(CensoredValues.ValuesOf, (run, value) => (Run: run, Value: value))
        .ToLookup(one => one.Value.Name, one => (one.Run, one.Value.Number));

    /// <summary>Groups the runs of one scenario by set, in order of first appearance.</summary>
    /// <exception cref="ArgumentException">No runs, several scenarios, or a run given twice.</exception>
    public static SetOfRuns[] Group(IReadOnlyList<Measurement> runs)
    {
        if (runs.Count == 0) throw new ArgumentException("There are no runs.", nameof(runs));
        var seen = new HashSet<RunKey>();
        var names = new List<string>();
        var groups = new List<List<Measurement>>();
        foreach (Measurement run in runs)
        {
            if (!seen.Add(run.Key)) throw new ArgumentException(TwiceText(run.Key), nameof(runs));
            if (run.Key.Scenario != runs[0].Key.Scenario)
            {
                throw new ArgumentException("The runs are of several scenarios.", nameof(runs));
            }

            int set = names.IndexOf(run.Key.Set);
            if (set < 0)
            {
                set = names.Count;
                names.Add(run.Key.Set);
                groups.Add([]);
            }

            groups[set].Add(run);
        }

        double outage = OutageLength.Unseen(runs);
        return [.. names.Zip(groups, (name, own) => new SetOfRuns(name, own) { UnseenOutage = outage })];
    }

    /// <summary>
    /// The assumed length of an outage too rare to occur in these runs, estimated from all sets of the scenario.
    /// </summary>
    internal double? UnseenOutage { get; private init; }

    /// <summary>A metric's value in each run that measured it.</summary>
    public IReadOnlyList<Bounded> Values(string metric) => [.. Measured(metric).Select(one => one.Value)];

    /// <summary>
    /// The largest per-run value that confidence intervals assume for a metric of the observation window. Times and
    /// counts have no useful bound, so it is approximated from the observed maximum, the planned execution pause or the
    /// assumed outage length. Their intervals are therefore approximate.
    /// </summary>
    internal double Ceiling(MetricDefinition metric) =>
        RulesOut(metric) ? 0
        : HaltEstimator.Ceiling(this, metric) is { } capped ? capped
        : metric == WindowMetrics.Downtime ? OutageLength.Ceiling(
            [.. Values(metric.Name).Select(one => one.Value)], UnseenOutage ?? OutageLength.Unseen(Runs))
        : Values(metric.Name).Select(one => one.Value).Append(LeastCeiling(metric)).Max();

    /// <summary>Whether a metric is zero by construction in every run.</summary>
    internal bool RulesOut(MetricDefinition metric) =>
        Runs.All(run => run.ZeroByConstruction?.Contains(metric.Name) == true);

    /// <summary>The number of execution nodes; null if it is not stored.</summary>
    internal int? ExecutionNodes => Runs.Max(run => run.Extent?.ExecutionNodes);

    /// <inheritdoc cref="Measurement.ExposableNodes"/>
    internal int? Exposable { get; } =
        ExposableNodes.Common(Runs.Where(run => run.Extent is not null).Select(run => run.ExposableNodes));

    /// <summary>A metric's value if all <see cref="Exposable"/> nodes diverge; null if they do not limit it.</summary>
    internal double? PlannedLimit(string metric)
    {
        if (Exposable is not { } nodes) return null;
        if (ExposureMetrics.IsCount(metric)) return nodes;
        return metric == WindowMetrics.Diverged.Name
            ? (double)nodes / ExecutionNodes
            : null;
    }

    private double AtWorst(Measurement run, string metric, Bounded value) => value.Bound is Bound.None ? value.Value
        : ExposableNodes.Limited(value.Value, CensoredValues.AtWorst(run, metric, value), PlannedLimit(metric));

    private double LeastCeiling(MetricDefinition metric)
    {
        if (PlannedLimit(metric.Name) is { } limit) return limit;
        if (ExposureMetrics.IsCount(metric.Name)) return ExecutionNodes ?? 1;
        if (metric == WindowMetrics.Paused) return Runs.Max(run => run.PlannedPause) ?? UsualPauseSeconds;
        if (metric != WindowMetrics.FinalizationStall) return 1;
        return Runs.Max(LivenessValues.WorstStall) ?? UsualPauseSeconds;
    }

    /// <summary>A metric's value in every run, with each censored one replaced by its worst case.</summary>
    internal double[] AtWorst(string metric) =>
        [.. Measured(metric).Select(one => AtWorst(one.Run, metric, one.Value))];

    public int CommonSeeds(SetOfRuns other) =>
        Runs.Select(run => run.Key.Seed).Intersect(other.Runs.Select(run => run.Key.Seed)).Count();

    /// <summary>Pairs two sets' values by seed, where both measured the metric.</summary>
    public IReadOnlyList<Pair> Pairs(SetOfRuns other, string metric)
    {
        if (RateMetrics.Has(metric)) return PairedRates.Of(this, other, metric).Pairs;
        var bySeed = other.Measured(metric).ToDictionary(one => one.Run.Key.Seed);
        var pairs = new List<Pair>();
        foreach ((Measurement run, Bounded value) in Measured(metric))
        {
            if (!bySeed.TryGetValue(run.Key.Seed, out (Measurement Run, Bounded Value) paired)) continue;
            bool isSame = run.Digest is { } digest
                && digest == paired.Run.Digest
                && (metric != WindowMetrics.Downtime.Name || run.WeightedRuns
                    .Select(one => one.Run.Digest)
                    .SequenceEqual(paired.Run.WeightedRuns.Select(one => one.Run.Digest)));
            (Bounded own, Bounded theirs) = isSame ? (value.Value, paired.Value.Value) : (value, paired.Value);
            own = EndlessQuantiles.Against(theirs, own, run, metric);
            theirs = EndlessQuantiles.Against(own, theirs, paired.Run, metric);
            pairs.Add(new Pair(own, theirs, isSame)
            {
                AtWorst = (AtWorst(run, metric, own), other.AtWorst(paired.Run, metric, theirs)),
            });
        }

        return pairs;
    }

    private IEnumerable<(Measurement Run, Bounded Value)> Measured(string metric) =>
        !RunPeriods.Has(metric) ? measured[metric]
        : from run in Runs
          let value = CensoredValues.Find(run, metric)
          where value is not null
          select (run, value.Value);

    private static string TwiceText(RunKey key) => string.Create(
        CultureInfo.InvariantCulture, $"Set {key.Set} has two runs under seed {key.Seed}.");
}

/// <summary>The number of a set's runs that ended forked, halted or stalled.</summary>
/// <param name="Forked">Two blocks of one height were finalized.</param>
/// <param name="Stopped">Finalization halted and cannot resume by itself.</param>
/// <param name="StoodStill">Finalization stalled, and might have resumed in a longer run.</param>
public sealed record BrokenRuns(int Forked, int Stopped, int StoodStill)
{
    public int All => Forked + Stopped + StoodStill;

    public static BrokenRuns Of(IReadOnlyList<Measurement> runs)
    {
        Halt[] halts = [.. runs.Where(run => run.ForkedSince is null).Select(run => run.Halted).OfType<Halt>()];
        int stopped = halts.Count(halt => halt.Timeout is null);
        return new BrokenRuns(runs.Count(run => run.ForkedSince is not null), stopped, halts.Length - stopped);
    }

    /// <summary>For instance <c>halted in 1 and stalled in 2 of 10 runs</c>.</summary>
    public string Text(int runs) => string.Join(" and ",
        from way in ((string How, int Runs)[])[("forked", Forked), ("halted", Stopped), ("stalled", StoodStill)]
        where way.Runs > 0
        select FormattableString.Invariant($"{way.How} in {way.Runs}"))
        + FormattableString.Invariant($" of {runs} runs");
}

/// <summary>Keeps verdicts from favouring a set that stalled longer.</summary>
/// <remarks>Per-view and per-block metrics weight a one-minute view like a one-second view, and cruise control makes up
/// for a stall with many short views. So the set that stalled longer is never called better in these metrics.</remarks>
public static class Standstill
{
    /// <summary>The metric that detects stalls.</summary>
    public static MetricDefinition Tells => ArrivalObserver.LongWaits;

    /// <summary>1 if a set stalled longer than the other, -1 if shorter, 0 if within the margin.</summary>
    /// <param name="waits">The differences in <see cref="Tells"/>.</param>
    public static int Longer(Differences waits) =>
        Math.Abs(waits.Sample?.Mean ?? 0) > waits.Margin ? Math.Sign(waits.Sample!.Mean) : 0;

    /// <summary>
    /// Downgrades a verdict on a consensus metric to "differs" if it favours the set that stalled longer. Recovery is
    /// exempt, because a longer stall cannot improve it.
    /// </summary>
    public static Claim Reserved(Claim claim, MetricDefinition metric, int longer) =>
        (claim, longer) is (Claim.Better, 1) or (Claim.Worse, -1) && ConsensusObserver.Kind.Metrics.Contains(metric)
        && metric != Recovery.Time && metric != Recovery.Overshoot
            ? Claim.Differs
            : claim;
}
