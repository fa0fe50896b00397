using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>Pairs two sets' runs by seed for the difference in a rate, such as divergences per restart.</summary>
/// <remarks>Each run is represented by its term of the rate (<see cref="RateTerms"/>). A case is an event that the rate
/// counts, such as a restart. A seed in which neither set has a case says nothing about the rates, and is left out.
/// Like <see cref="ClusteredRate"/>, the interval allows for two runs that the seeds may have missed: an average run at
/// an extreme (<see cref="Min"/>, <see cref="Max"/>), and a large run (<see cref="WidenForUnseenRun"/>).</remarks>
/// <param name="Pairs">Empty unless both sets have a case.</param>
/// <param name="SeedsWithoutCase">Common seeds without a case.</param>
internal sealed record PairedRates(Pair[] Pairs, int SeedsWithoutCase, RateTerms Set, RateTerms Other)
{
    /// <summary>The difference of a worst-case pair of runs, in the set's favour.</summary>
    public double Min => Set.Min - Other.Max;

    /// <summary>The difference of a worst-case pair of runs, in the other set's favour.</summary>
    public double Max => Set.Max - Other.Min;

    /// <summary>Pairs two sets. If all their runs are identical, the differences are exactly 0, despite any
    /// censoring.</summary>
    public static PairedRates Of(SetSample set, SetSample other, string metric)
    {
        (Measurement Own, Measurement Theirs)[] common = [.. RatioOfSums.RunsWithCounts(set.Runs, metric)
            .Join(RatioOfSums.RunsWithCounts(other.Runs, metric), run => run.Key.Seed, run => run.Key.Seed, (a,
                b) => (a, b))];
        (Measurement Own, Measurement Theirs)[] runs = Array.FindAll(common, pair =>
            RatioOfSums.HasCase(pair.Own, metric) || RatioOfSums.HasCase(pair.Theirs, metric));
        var ownTerms = RateTerms.Of(runs.Select(pair => pair.Own), metric);
        var otherTerms = RateTerms.Of(runs.Select(pair => pair.Theirs), metric);
        bool areSameRuns = runs.All(pair => pair.Own.Digest?.Equals(pair.Theirs.Digest) is true);
        Pair[] pairs = [.. ownTerms.Terms.Zip(otherTerms.Terms, (term, theirs) => areSameRuns
            ? IdenticalPair(term.Value.Value)
            : new Pair(term.Value, theirs.Value, IsSameRun: false) { AtWorst = (term.AtWorst, theirs.AtWorst) })];
        return new PairedRates(pairs, common.Length - runs.Length, ownTerms, otherTerms);

        static Pair IdenticalPair(double value) => new(value, value, IsSameRun: true) { AtWorst = (value, value) };
    }

    /// <summary>Widens a difference's interval for a large run that the seeds missed: either rate may be as far from 0
    /// and from 1 as its own interval always allows.</summary>
    /// <param name="pairs">The pairs behind the difference.</param>
    public Estimate WidenForUnseenRun(Estimate difference, IReadOnlyList<Pair> pairs)
    {
        double ifOtherRises = pairs.Average(pair => pair.This.Value) - Other.UnseenRate;
        double ifSetFalls = 1 - Set.UnseenRate - pairs.Average(pair => pair.AtWorst.Other);
        double ifSetRises = Set.UnseenRate - pairs.Average(pair => pair.Other.Value);
        double ifOtherFalls = pairs.Average(pair => pair.AtWorst.This) - (1 - Other.UnseenRate);
        return difference with
        {
            Low = Math.Min(difference.Low, Math.Min(ifOtherRises, ifSetFalls)),
            High = Math.Max(difference.High, Math.Max(ifSetRises, ifOtherFalls)),
        };
    }
}

/// <summary>A rate split into one term for each run, so that it can be paired like any other metric.</summary>
/// <remarks>A term is r + (e - r n) / m, for a rate r, a run's e events in n cases, and m cases per run (the delta
/// method). The terms' mean is the rate, and their spread gives its standard error.</remarks>
/// <param name="Terms">As observed, and with the censored cases diverged. None without a case.</param>
/// <param name="Min">The term of a run without events, as large as the average run with cases.</param>
/// <param name="Max">The term of such a run with events only. Sparse cases put it far above 1.</param>
/// <param name="UnseenRate">The rate's upper confidence limit if no case had the event.</param>
internal sealed record RateTerms(
    (ulong Seed, CensoredValue Value, double AtWorst)[] Terms, double Min, double Max, double UnseenRate)
{
    public static RateTerms Of(IEnumerable<Measurement> runs, string metric)
    {
        Measurement[] counted = RatioOfSums.RunsWithCounts(runs, metric);
        RateCount[] counts = [.. counted.Select(run => run.Counts![metric])];
        double total = counts.Sum(count => count.Total);
        if (total == 0) return new RateTerms([], Min: 0, Max: 0, UnseenRate: 0);
        if (counted.All(run => RatioOfSums.IsZeroByConstruction(run, metric)))
            return new([.. counted.Select(run => (run.Key.Seed, (CensoredValue)0, 0.0))], Min: 0, Max: 0,
                UnseenRate: 0);
        double rate = counts.Sum(count => count.Events) / total;
        double worstRate = counts.Sum(count => count.AtWorst.Events) / total;
        double relativeRunSize = (double)counts.Length / counts.Count(count => count.Total > 0);
        return new RateTerms(
            [.. counted
                .Zip(counts, (run, count) => (run.Key.Seed, ObservedTerm(count), Term(count.AtWorst, worstRate)))],
            Min: worstRate - worstRate * relativeRunSize, Max: rate + (1 - rate) * relativeRunSize,
            UnseenRate: ClusteredRate.Compute(counts.Select(count => (0, count.Total)))!.High);

        CensoredValue ObservedTerm(RateCount count) =>
            new(Term(count, rate), count.Censored > 0 ? CensoringKind.AtLeast : CensoringKind.None);

        double Term(RateCount count, double pooledRate) =>
            pooledRate + (count.Events - pooledRate * count.Total) * counts.Length / total;
    }
}
