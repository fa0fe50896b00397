using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A limit that rules out the sets which do not keep to it.</summary>
/// <param name="Limit">The limit, on a figure or on a difference.</param>
/// <param name="Than">The set whose figure is taken off first, seed by seed; null for the figure itself.</param>
/// <param name="In">Under which conditions it holds; none for all of them and calm.</param>
public sealed record SetLimit(Limit Limit, string? Than, IReadOnlyList<string> In)
{
    /// <summary>The conditions whose values its metric already includes by their chances.</summary>
    public IReadOnlyList<string> NotIn { get; init; } = [];

    /// <summary>Whether it holds under a condition, or under several at once that stand with commas.</summary>
    public bool HoldsIn(string condition) => !NotIn.Contains(condition, StringComparer.Ordinal)
        && (In.Count == 0 || condition.Split(',').Any(one => In.Contains(one, StringComparer.Ordinal)));

    /// <summary>For instance <c>publication-delay − that of before ≥ 0 s</c>.</summary>
    public string Text
    {
        get
        {
            string metric = Limit.Metric.Name;
            string what = Than is null ? Limit.Text
                : Limit.Text.Replace(metric, $"{metric} − that of {Than}", StringComparison.Ordinal);
            return In.Count == 0 ? what : $"{what} in {string.Join(" and ", In)}";
        }
    }

    /// <summary>What a set comes to by this limit.</summary>
    /// <returns>Null if it keeps to the limit.</returns>
    public Breach? Of(string set, RunsThere there)
    {
        if (string.Equals(set, Than, StringComparison.Ordinal)) return null;
        Estimate? figure = EstimateOf(set, there);
        if (figure is null) return new Breach(this, there.Condition, null, IsShown: false);
        // A few seeds have no interval, and so can rule nothing in or out.
        if (!figure.HasInterval) return new Breach(this, there.Condition, figure, IsShown: false);
        return (!(figure.Low < Limit.Min) && !(figure.High > Limit.Max)) || IsUnbrokenZero(set, there) ? null
            : new Breach(this, there.Condition, figure,
                IsShown: figure.High < Limit.Min || figure.Low > Limit.Max);
    }

    /// <summary>The estimate that the limit is compared with; null if it was not measured.</summary>
    internal Estimate? EstimateOf(string set, RunsThere there) => !Limit.Metric.IsOfWindow
        ? Typical([.. FiguresOf(set, there).Select(one => Limit.IsDistance ? one.Magnitude : one)])
        : Find(set, there) is not { } runs ? null
        : Than is null ? SetFigure.Of(runs, Limit.Metric).Estimate
        : Find(Than, there) is { } other ? Differences.Of(runs, other, 0, Limit.Metric, null).Typical : null;

    /// <summary>The runs of a set that break the limit, however few they are; null for none.</summary>
    public RareBreach? RareOf(string set, RunsThere there)
    {
        // A limit on a window metric is one on its mean, which includes the rare runs.
        if (string.Equals(set, Than, StringComparison.Ordinal) || Limit.Metric.IsOfWindow) return null;
        Bounded[] all = [.. FiguresOf(set, there)];
        Bounded[] beyond = [.. all.Where(one => !Limit.IsMet(one)).OrderByDescending(one => Math.Max(
            one.Value - (Limit.Max ?? double.PositiveInfinity), (Limit.Min ?? double.NegativeInfinity) - one.Value))];
        return beyond.Length == 0 ? null : new RareBreach(this, there.Condition, beyond.Length, all.Length, beyond[0]);
    }

    /// <summary>The median, or the mean of a count of failures. A t interval of runs without a failure has no width,
    /// so the mean gets an interval that allows for a failure which the sample missed.</summary>
    private Estimate? Typical(Bounded[] runs)
    {
        Estimate? usual = Differences.TypicalOf(Limit.Metric, runs);
        if (!Limit.Metric.CountsCases || usual is not { HasInterval: true }) return usual;
        double most = runs.Select(run => Math.Abs(run.Value)).Append(1).Max();
        Estimate wide = BoundedMean.Of([.. runs.Select(run => run.Value)],
            Than is null || Limit.IsDistance ? 0 : -most, most, usual.Unit)!;
        return usual with
        {
            Low = double.IsFinite(usual.Low) ? wide.Low : usual.Low,
            High = double.IsFinite(usual.High) ? wide.High : usual.High,
            IsRange = true,
        };
    }

    /// <summary>No sample can confirm a mean of zero failures, so such a limit asks only that no run breaks it.
    /// </summary>
    /// <remarks>The window metrics of a halted run are only lower bounds, so they confirm nothing.</remarks>
    private bool IsUnbrokenZero(string set, RunsThere there) =>
        Limit.Max is 0 && FiguresOf(set, there).All(run => Limit.IsMet(run))
        && (!Limit.Metric.IsOfWindow ? Limit.Metric.CountsCases
            : FiguresOf(set, there).Count() >= Median.Fewest
                && Find(set, there)!.Values(WindowMetrics.Halted.Name).All(halted => halted.Value == 0));

    /// <summary>What the limit is held against, run by run.</summary>
    private IEnumerable<Bounded> FiguresOf(string set, RunsThere there)
    {
        string metric = Limit.Metric.Name;
        return Find(set, there) is not { } runs ? []
            : Than is null ? runs.Values(metric)
            : Find(Than, there) is not { } other ? []
            : runs.Pairs(other, metric).Select(pair => pair.This.Less(pair.Other));
    }

    private static SetOfRuns? Find(string set, RunsThere there) => there.Runs.Count == 0 ? null
        : Array.Find(SetOfRuns.Group(there.Runs), one => string.Equals(one.Name, set, StringComparison.Ordinal));
}

/// <summary>A limit that a set breaks, or may break.</summary>
/// <param name="Limit">The limit.</param>
/// <param name="Condition">Where.</param>
/// <param name="Figure">The figure; null if it was not measured.</param>
/// <param name="IsShown">Whether the whole interval lies beyond the limit.</param>
public sealed record Breach(SetLimit Limit, string Condition, Estimate? Figure, bool IsShown)
{
    /// <summary>Whether the mean is beyond the limit if the values that halts cut short are at their worst.</summary>
    internal bool IsBeyondAtWorst =>
        Figure?.Span is var (least, most) ? most > Limit.Limit.Max || least < Limit.Limit.Min
        : (Figure?.Bound is Bound.AtLeast && Limit.Limit.Max is not null)
            || (Figure?.Bound is Bound.AtMost && Limit.Limit.Min is not null);
}

/// <summary>Runs that break a limit.</summary>
/// <param name="Limit">The limit.</param>
/// <param name="Condition">Where.</param>
/// <param name="Runs">How many break it.</param>
/// <param name="Of">How many there are.</param>
/// <param name="Worst">The worst of them.</param>
public sealed record RareBreach(SetLimit Limit, string Condition, int Runs, int Of, Bounded Worst)
{
    /// <summary>For instance <c>|epoch-end-error| ≤ 5 s is broken in 10 of 40 runs, worst 15.6 s</c>.</summary>
    public string Text => Limit.Text + FormattableString.Invariant($" is broken in {Runs} of {Of} runs")
        + (Condition is JudgedThere.Calm ? "" : $" under {Condition}") + $", worst {Bounded.Sign(Worst.Bound)}"
        + Worst.Value.ToString($"F{Limit.Limit.Metric.Decimals}", CultureInfo.InvariantCulture)
        + $" {Limit.Limit.Metric.Unit}";
}

/// <summary>A set with the limits that it breaks or may break.</summary>
public sealed record SetStanding(string Set, IReadOnlyList<Breach> Breaches)
{
    /// <summary>Where single runs break a limit, those with the most first.</summary>
    public IReadOnlyList<RareBreach> Rare { get; init; } = [];

    /// <summary>Whether it is shown to break one.</summary>
    public bool IsOut => Breaches.Any(breach => breach.IsShown);

    /// <summary>Whether it is shown to keep to all.</summary>
    public bool IsIn => Breaches.Count == 0;
}

/// <summary>The sets that keep to all limits, in calm and under every condition.</summary>
/// <param name="Limits">The limits.</param>
/// <param name="Sets">All sets.</param>
/// <param name="Metric">The metric that puts them in order.</param>
/// <param name="Kept">Those within the limits, judged without the others; null if there is none.</param>
public sealed partial record Shortlist(
    IReadOnlyList<SetLimit> Limits, IReadOnlyList<SetStanding> Sets, MetricDefinition Metric, JudgedStudy? Kept)
{
    /// <summary>Rules out what breaks a limit, and puts the rest in order.</summary>
    /// <param name="limits">The limits.</param>
    /// <param name="worlds">The runs in calm, and under each condition.</param>
    /// <param name="criteria">What decides; its first metric orders the sets.</param>
    public static Shortlist Of(IReadOnlyList<SetLimit> limits, IReadOnlyList<RunsThere> worlds, Criteria criteria)
    {
        SetStanding[] sets =
        [
            .. SetOfRuns.Group(worlds[0].Runs).Select(set => new SetStanding(set.Name,
            [
                .. from there in worlds
                   from limit in limits
                   where limit.HoldsIn(there.Condition)
                   select limit.Of(set.Name, there) into breach
                   where breach is not null
                   select breach,
            ])
            {
                Rare =
                [
                    .. from there in worlds
                       from limit in limits
                       where limit.HoldsIn(there.Condition)
                       select limit.RareOf(set.Name, there) into rare
                       where rare is not null
                       orderby (double)rare.Runs / rare.Of descending
                       select rare,
                ],
            }),
        ];
        HashSet<string> kept = [.. sets.Where(set => set.IsIn).Select(set => set.Set)];
        return new Shortlist(limits, sets, MetricCatalogue.Named(criteria.Decides[0]), kept.Count == 0 ? null
            : JudgedStudy.Of([.. worlds[0].Runs.Where(run => kept.Contains(run.Key.Set))], criteria));
    }
}

/// <summary>A limit on a metric of a run.</summary>
/// <param name="Metric">The metric.</param>
/// <param name="Min">Smallest value that meets it, if bounded.</param>
/// <param name="Max">Largest value that meets it, if bounded.</param>
public sealed record Limit(MetricDefinition Metric, double? Min, double? Max)
{
    /// <summary>Whether a run meets it; one that could not be measured does not.</summary>
    /// <remarks>Of a bound it must hold wherever the truth lies.</remarks>
    public bool IsMet(Bounded? value) => value is { } measured && measured.IsWithin(Min, Max);

    /// <summary>Whether it asks how far from 0 the metric is, on either side.</summary>
    public bool IsDistance => Min is { } min && min == -Max;

    /// <summary>What is held against the bounds, for instance <c>|epoch-end-error|</c>.</summary>
    public string MeasuredText => IsDistance ? $"|{Metric.Name}|" : Metric.Name;

    /// <summary>For instance <c>|epoch-end-error| ≤ 1 s</c>.</summary>
    public string Text => (Min, Max) switch
    {
        (_, { } max) when IsDistance => FormattableString.Invariant($"{MeasuredText} ≤ {max} {Metric.Unit}"),
        ({ } min, { } max) => FormattableString.Invariant($"{min} ≤ {Metric.Name} ≤ {max} {Metric.Unit}"),
        ({ } min, null) => FormattableString.Invariant($"{Metric.Name} ≥ {min} {Metric.Unit}"),
        _ => FormattableString.Invariant($"{Metric.Name} ≤ {Max} {Metric.Unit}"),
    };
}
