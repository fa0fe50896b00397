using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>One metric of one set.</summary>
/// <param name="Set">The set.</param>
/// <param name="Runs">Runs of the set; more than the estimate's n if some could not be measured.</param>
/// <param name="Estimate">The median over runs, whose interval holds for any distribution, or the mean number of cases;
/// null if none was measured.</param>
public sealed record SetFigure(string Set, int Runs, Estimate? Estimate)
{
    /// <summary>The run that is worst by this metric; null if it has no good direction.</summary>
    public Bounded? Worst { get; init; }

    /// <summary>The mean over runs; null if none was measured.</summary>
    public Bounded? Mean { get; init; }

    /// <summary>The same where something rare leads it further from the median than what counts as equal; otherwise
    /// null.</summary>
    public Bounded? MeanBeside { get; init; }

    /// <summary>Runs with at least one case, for a metric that counts cases.</summary>
    public int? RunsWithCase { get; init; }

    /// <summary>The same as a share with its interval; null for other metrics, and if no run was measured.</summary>
    internal RunsWithAny? Any { get; init; }

    /// <summary>For a count of undetected starts, how long they were observed; otherwise null.</summary>
    internal FollowUp? FollowUp { get; init; }

    /// <summary>The median of the absolute values, by which sets are compared where 0 is best; otherwise null.
    /// </summary>
    public Estimate? Absolute { get; private init; }

    /// <summary>The estimate that differences refer to.</summary>
    internal Estimate? Compared => Absolute ?? Estimate;

    /// <summary>Quantiles of the magnitude over the runs that were measured, for metrics that have them.</summary>
    public IReadOnlyList<RunQuantile> Magnitudes { get; init; } = [];

    public static SetFigure Of(SetOfRuns set, MetricDefinition metric)
    {
        IReadOnlyList<Bounded> runs = set.Values(metric.Name);
        Estimate? estimate = metric.IsOfWindow ? InWindow(set, metric)
            : metric.CountsCases ? Cases(runs, metric.Unit) : Median.Of(runs, metric.Unit);
        var mean = PairedSample.Of(runs);
        return new SetFigure(set.Name, set.Runs.Count, estimate)
        {
            Mean = mean is null ? null : new Bounded(mean.Mean, mean.Bound),
            MeanBeside = estimate is null ? null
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

    /// <summary>A mean that says something else than the median: it lies outside the median's interval, or half of the
    /// runs are alike, and the others do not show.</summary>
    /// <param name="median">The median.</param>
    /// <param name="runs">What it is the median of.</param>
    /// <param name="margin">What counts as equal; null for nothing.</param>
    public static Bounded? Beside(Estimate median, PairedSample runs, double? margin) =>
        median.Bound == Bound.None && runs.Bound != Bound.InPart
            && Math.Abs(runs.Mean - median.Value) > Math.Max(margin ?? 0, Estimate.Rounding * Math.Abs(median.Value))
            && !(median.Low < Math.Min(runs.Mean, median.Value) && Math.Max(runs.Mean, median.Value) < median.High)
            ? new Bounded(runs.Mean, runs.Bound)
            : null;

    /// <summary>A share has the interval of the divergence rates, unless the plan rules it out. If halts cut runs
    /// short, the upper end is that of their values at their worst.</summary>
    private static Estimate? InWindow(SetOfRuns set, MetricDefinition metric)
    {
        IReadOnlyList<Bounded> runs = set.Values(metric.Name);
        double ceiling = set.Ceiling(metric);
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

        Estimate? Of(double[] values) => metric.Unit is "share" && ceiling > 0
            ? ClusteredRate.OfShares(values) is { } rate ? rate with { IsRange = true } : null
            : values.Any(double.IsInfinity) ? new Estimate(0, 0, double.PositiveInfinity, metric.Unit, values.Length)
            : BoundedMean.Of(values, 0, values.Append(ceiling).Max(), metric.Unit);
    }

    /// <summary>The mean number of cases, which are so rare that their median says nothing.</summary>
    /// <remarks>Its interval remains for the released CSV columns. Reports print <see cref="Any"/> instead.</remarks>
    private static Estimate? Cases(IReadOnlyList<Bounded> runs, string unit)
    {
        if (runs.Count > 0 && runs.All(run => run is { Value: 0 or 1, Bound: Bound.None }))
        {
            Estimate share = Proportion.Exact(runs.Count(run => run.Value == 1), runs.Count);
            return share with { Unit = unit, IsRange = true };
        }

        // Only a real interval is kept at 0 or above: an open end says what is not known.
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
        var quantiles = new List<RunQuantile>();
        foreach (double q in (double[])[0.5, 0.95])
        {
            if (RunQuantile.Of(magnitudes, q) is { } quantile) quantiles.Add(quantile);
        }

        return quantiles;
    }
}

/// <summary>One metric of two runs under one seed.</summary>
/// <param name="This">Of the run in question.</param>
/// <param name="Other">Of the run that it is held against.</param>
/// <param name="IsSameRun">Whether both have one digest. They are one run then, so that what neither finished is the
/// same too.</param>
public readonly record struct Pair(Bounded This, Bounded Other, bool IsSameRun)
{
    /// <summary>For a window metric, both values at their worst.</summary>
    internal (double This, double Other) AtWorst { get; init; }
}

/// <summary>The runs of one parameter set, in the order given.</summary>
public sealed record SetOfRuns(string Name, IReadOnlyList<Measurement> Runs)
{
    /// <summary>The planned pause of runs whose plan is unknown: that of a height-coordinated upgrade with a study's
    /// default swap delay and downtime.</summary>
    private const double UsualPauseSeconds = 30;

    private readonly ILookup<string, (Measurement Run, Bounded Value)> measured = Runs
        .SelectMany(HaltCensoring.ValuesOf, (run, value) => (Run: run, Value: value))
        .ToLookup(one => one.Value.Name, one => (one.Run, one.Value.Number), StringComparer.Ordinal);

    /// <summary>Sorts the runs of one scenario into sets, in order of first appearance.</summary>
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
            if (!string.Equals(run.Key.Scenario, runs[0].Key.Scenario, StringComparison.Ordinal))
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

    /// <summary>The length of an outage that its runs may have missed, from all sets of its scenario.</summary>
    internal double? UnseenOutage { get; private init; }

    /// <summary>A metric of every run that was measured by it.</summary>
    public IReadOnlyList<Bounded> Values(string metric) => [.. measured[metric].Select(one => one.Value)];

    /// <summary>The largest value that a run can have in a window metric. A time or a count has no useful bound, so
    /// the largest in these runs stands in for it, or the planned pause, or an unseen outage, and its intervals are
    /// approximate.</summary>
    internal double Ceiling(MetricDefinition metric) =>
        Runs.All(run => run.RuledOut?.Contains(metric.Name, StringComparer.Ordinal) == true) ? 0
        : metric == WindowMetrics.Downtime ? OutageLength.Ceiling(
            [.. Values(metric.Name).Select(one => one.Value)], UnseenOutage ?? OutageLength.Unseen(Runs))
        : Values(metric.Name).Select(one => one.Value).Append(
            metric == WindowMetrics.Paused ? Runs.Max(run => run.PlannedPause) ?? UsualPauseSeconds : 1).Max();

    /// <summary>A window metric of every run, with the values that a halt cut short at their worst.</summary>
    internal double[] AtWorst(string metric) =>
        [.. measured[metric].Select(one => HaltCensoring.AtWorst(one.Run, metric, one.Value))];

    /// <summary>How many seeds this set and another have in common.</summary>
    public int CommonSeeds(SetOfRuns other) =>
        Runs.Select(run => run.Key.Seed).Intersect(other.Runs.Select(run => run.Key.Seed)).Count();

    /// <summary>A metric of this set and of another on the seeds where both were measured by it.</summary>
    public IReadOnlyList<Pair> Pairs(SetOfRuns other, string metric)
    {
        var bySeed = other.measured[metric].ToDictionary(one => one.Run.Key.Seed);
        var pairs = new List<Pair>();
        foreach ((Measurement run, Bounded value) in measured[metric])
        {
            if (!bySeed.TryGetValue(run.Key.Seed, out (Measurement Run, Bounded Value) paired)) continue;
            bool isSame = run.Digest is { } digest
                && string.Equals(digest, paired.Run.Digest, StringComparison.Ordinal)
                && (!metric.Equals(WindowMetrics.Downtime.Name, StringComparison.Ordinal) || run.Terms
                    .Select(one => one.Run.Digest)
                    .SequenceEqual(paired.Run.Terms.Select(one => one.Run.Digest), StringComparer.Ordinal));
            (Bounded own, Bounded theirs) = isSame ? (value.Value, paired.Value.Value) : (value, paired.Value);
            pairs.Add(new Pair(own, theirs, isSame)
            {
                AtWorst = (HaltCensoring.AtWorst(run, metric, own), HaltCensoring.AtWorst(paired.Run, metric, theirs)),
            });
        }

        return pairs;
    }

    private static string TwiceText(RunKey key) => string.Create(
        CultureInfo.InvariantCulture, $"Set {key.Set} has two runs under seed {key.Seed}.");
}

/// <summary>In how many runs of a set the chain did not go on to the end.</summary>
/// <param name="Forked">Two blocks of one height became final.</param>
/// <param name="Stopped">It cannot go on by itself.</param>
/// <param name="StoodStill">A longer run may have gone on.</param>
public sealed record BrokenRuns(int Forked, int Stopped, int StoodStill)
{
    /// <summary>In how many runs any of it happened.</summary>
    public int All => Forked + Stopped + StoodStill;

    /// <summary>Counts runs.</summary>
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

/// <summary>What a standstill does to verdicts.</summary>
/// <remarks>
/// Figures per view or block weigh a view of a minute like one of a second, and a controller that makes up for a
/// standstill has many short ones. So of two sets the one that stood still for longer is not better by them.
/// </remarks>
public static class Standstill
{
    /// <summary>The metric that tells who stood still.</summary>
    public static MetricDefinition Tells => ArrivalObserver.LongWaits;

    /// <summary>1 if a set stood still for longer than the other, -1 if for less long, 0 if neither matters.</summary>
    /// <param name="waits">The two by <see cref="Tells"/>.</param>
    public static int Longer(Differences waits) =>
        Math.Abs(waits.Sample?.Mean ?? 0) > waits.Margin ? Math.Sign(waits.Sample!.Mean) : 0;

    /// <summary>A claim by some metric, as far as no standstill makes it false.</summary>
    public static Claim Reserved(Claim claim, MetricDefinition metric, int longer) =>
        (claim, longer) is (Claim.Better, 1) or (Claim.Worse, -1) && ConsensusObserver.Kind.Metrics.Contains(metric)
            ? Claim.Differs
            : claim;
}
