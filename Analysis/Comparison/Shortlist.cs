using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Analysis.Comparison;

/// <summary>A constraint that rules out the sets that break it.</summary>
/// <param name="Limit">The limit on a value or a difference.</param>
/// <param name="Than">The set whose value is subtracted first, paired by seed; null for none.</param>
/// <param name="In">The conditions under which the limit applies; empty for all, including the base case.</param>
public sealed record SetLimit(Limit Limit, string? Than, IReadOnlyList<string> In)
{
    /// <summary>
    /// Conditions under which the limit is not checked separately, because the metric is already a probability-weighted
    /// sum over them.
    /// </summary>
    public IReadOnlyList<string> NotIn { get; init; } = [];

    /// <summary>Whether the limit applies under a condition, or a comma-separated combination of conditions.</summary>
    public bool HoldsIn(string condition) => !NotIn.Contains(condition, StringComparer.Ordinal)
        && (In.Count == 0 || condition.Split(',').Any(one => In.Contains(one, StringComparer.Ordinal)));

    /// <summary>For instance <c>publication-delay − that of before ≥ 0 s</c>.</summary>
    public string Text => TextOf(inPercent: false);

    /// <inheritdoc cref="Limit.TextOf"/>
    internal string TextOf(bool inPercent)
    {
        string what = Limit.TextOf(Limit.Metric.Name + (Than is null ? "" : $" − that of {Than}"), inPercent);
        return In.Count == 0 ? what : $"{what} in {string.Join(" and ", In)}";
    }

    /// <summary>Whether the limit allows no symptom. One run with a symptom breaks it, so it needs no interval.
    /// </summary>
    internal bool ForbidsSymptoms => Limit.IsOnSymptoms() && Limit.Max is 0 && Than is null;

    /// <summary>Checks a set against this limit.</summary>
    /// <returns>Null if the set meets the limit.</returns>
    public Breach? Of(string set, RunsThere there)
    {
        if (string.Equals(set, Than, StringComparison.Ordinal)) return null;
        Estimate? figure = IsUntested(set, there) ? null : EstimateOf(set, there);
        if (figure is null) return new Breach(this, there.Condition, null, IsShown: false);
        if (ForbidsSymptoms && figure.Value > 0) return new Breach(this, there.Condition, figure, IsShown: true);
        if (LacksSymptoms(set, there)) return new Breach(this, there.Condition, null, IsShown: false);
        if (ForbidsSymptoms) return null;
        // With too few seeds there is no interval, so the limit is neither confirmed nor broken.
        if (!figure.HasInterval) return new Breach(this, there.Condition, figure, IsShown: false);
        bool isWithin = !(figure.Low < Limit.Min) && !(figure.High > Limit.Max);
        return isWithin || IsUnbrokenZero(set, there, figure) ? null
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
        // For a metric of the observation window, the limit applies to the mean, which already includes rare runs.
        if (string.Equals(set, Than, StringComparison.Ordinal) || Limit.Metric.IsOfWindow) return null;
        if (Than is not null && IsUntested(set, there)) return null;
        Bounded[] all = [.. FiguresOf(set, there)];
        Bounded[] beyond = [.. all.Where(one => !Limit.IsMet(one)).OrderByDescending(one => Math.Max(
            one.Value - (Limit.Max ?? double.PositiveInfinity), (Limit.Min ?? double.NegativeInfinity) - one.Value))];
        return beyond.Length == 0 ? null : new RareBreach(this, there.Condition, beyond.Length, all.Length, beyond[0])
        {
            Symptoms = Limit.SymptomsIn(Find(set, there)!.Runs),
        };
    }

    /// <summary>
    /// The median over runs, or the mean for a failure count. The mean's interval allows for a failure that the sample
    /// missed, as a t interval has zero width without failures.
    /// </summary>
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

    /// <summary>
    /// Whether the limit allows no failure, and no run had one. This counts as meeting the limit, as no sample can
    /// confirm a mean of zero.
    /// </summary>
    /// <remarks>The window metrics of a halted run are only lower bounds, so they confirm nothing.</remarks>
    private bool IsUnbrokenZero(string set, RunsThere there, Estimate figure) =>
        Limit.Max is 0 && FiguresOf(set, there).All(run => Limit.IsMet(run))
        && (!Limit.Metric.IsOfWindow ? Limit.Metric.CountsCases
            : figure.N >= Median.Fewest
                && Find(set, there)!.Values(WindowMetrics.Halted.Name).All(halted => halted.Value == 0));

    /// <summary>Whether the limit is on symptoms, and they are not known for some run that it depends on.</summary>
    private bool LacksSymptoms(string set, RunsThere there) => Limit.IsOnSymptoms()
        && ((string[])[set, Than ?? set]).Any(one => Find(one, there)?.Runs.All(KnowsSymptoms) is false);

    private static bool KnowsSymptoms(Measurement run) => Symptoms.AreStored(run) && !ScheduleDrift.IsUnjudged(run);

    private bool IsUntested(string set, RunsThere there) =>
        ((string[])[set, Than ?? set]).Any(one => Find(one, there) is { } runs
            && (runs.Escapes(Limit.Metric) || (Than is not null && TimedRejoins.IsUnranked(runs, Limit.Metric))));

    private IEnumerable<Bounded> FiguresOf(string set, RunsThere there)
    {
        string metric = Limit.Metric.Name;
        return Find(set, there) is not { } runs ? []
            : Than is null ? runs.Values(metric)
            : Find(Than, there) is not { } other ? []
            : runs.Pairs(other, metric).Select(pair => pair.This.Less(pair.Other));
    }

    private SetOfRuns? Find(string set, RunsThere there) => there.Runs.Count == 0 ? null
        : Array.Find(SetOfRuns.Group([.. there.Runs.Select(Limit.Judged)]),
            one => string.Equals(one.Name, set, StringComparison.Ordinal));
}

/// <summary>A limit that a set breaks, or may break.</summary>
/// <param name="Figure">The estimate; null if it was not measured.</param>
/// <param name="IsShown">Whether the whole interval lies beyond the limit.</param>
public sealed record Breach(SetLimit Limit, string Condition, Estimate? Figure, bool IsShown)
{
    /// <summary>Whether the estimate breaks the limit with worst-case values for censored runs.</summary>
    internal bool IsBeyondAtWorst =>
        Figure?.Span is var (least, most) ? most > Limit.Limit.Max || least < Limit.Limit.Min
        : (Figure?.Bound is Bound.AtLeast && Limit.Limit.Max is not null)
            || (Figure?.Bound is Bound.AtMost && Limit.Limit.Min is not null);
}

/// <summary>Runs that break a limit.</summary>
/// <param name="Runs">The number of runs that break the limit.</param>
/// <param name="Of">The number of measured runs.</param>
/// <param name="Worst">The value furthest beyond the limit.</param>
public sealed record RareBreach(SetLimit Limit, string Condition, int Runs, int Of, Bounded Worst)
{
    /// <summary>For a limit on symptoms, those of the set.</summary>
    internal IReadOnlyList<SharedSymptom> Symptoms { get; init; } = [];

    /// <summary>For instance <c>|epoch-end-error| ≤ 5 s is broken in 10 of 40 runs, worst 15.6 s</c>.</summary>
    public string Text => Limit.Text + FormattableString.Invariant($" is broken in {Runs} of {Of} runs")
        + (Condition is JudgedThere.Calm ? "" : $" under {Condition}") + $", worst {Bounded.Sign(Worst.Bound)}"
        + Worst.Value.ToString($"F{Limit.Limit.Metric.Decimals}", CultureInfo.InvariantCulture)
        + $" {Limit.Limit.Metric.Unit}";
}

/// <summary>A set with the limits that it breaks or may break.</summary>
public sealed record SetStanding(string Set, IReadOnlyList<Breach> Breaches)
{
    /// <summary>Limits that individual runs break, the most frequent first.</summary>
    public IReadOnlyList<RareBreach> Rare { get; init; } = [];

    /// <summary>Whether the set significantly breaks a limit.</summary>
    public bool IsOut => Breaches.Any(breach => breach.IsShown);

    /// <summary>Whether the set is confirmed to meet all limits.</summary>
    public bool IsIn => Breaches.Count == 0;
}

/// <summary>The sets that meet all limits, in the base case and under every condition.</summary>
/// <param name="Sets">All sets.</param>
/// <param name="Metric">The metric that ranks the sets.</param>
/// <param name="Kept">The comparison of only the sets that meet the limits; null for none.</param>
public sealed partial record Shortlist(
    IReadOnlyList<SetLimit> Limits, IReadOnlyList<SetStanding> Sets, MetricDefinition Metric, JudgedStudy? Kept)
{
    /// <summary>Rules out sets that break a limit, and ranks the rest.</summary>
    /// <param name="worlds">The runs in the base case and under each condition.</param>
    /// <param name="criteria">The first primary metric ranks the sets.</param>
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
/// <param name="Min">The inclusive lower limit, if any.</param>
/// <param name="Max">The inclusive upper limit, if any.</param>
public sealed record Limit(MetricDefinition Metric, double? Min, double? Max)
{
    /// <summary>Whether a value meets the limit; an unmeasured one does not.</summary>
    /// <remarks>A censored value must meet it over its whole possible range.</remarks>
    public bool IsMet(Bounded? value) => value is { } measured && measured.IsWithin(Min, Max);

    /// <summary>The value that this limit judges; null if the run lacks the metric.</summary>
    internal Bounded? ValueOf(Measurement run) => WindowValues.Find(this.Judged(run), Metric.Name);

    /// <summary>Whether the limit is on the metric's absolute value.</summary>
    public bool IsDistance => Min is { } min && min == -Max;

    /// <summary>The limited quantity, such as <c>|epoch-end-error|</c>.</summary>
    public string MeasuredText => IsDistance ? $"|{Metric.Name}|" : Metric.Name;

    /// <summary>For instance <c>|epoch-end-error| ≤ 1 s</c>.</summary>
    public string Text => TextOf(Metric.Name, inPercent: false);

    /// <summary>The limit as an inequality.</summary>
    /// <param name="quantity">What is limited.</param>
    /// <param name="inPercent">Whether a share is given in percent.</param>
    internal string TextOf(string quantity, bool inPercent)
    {
        bool isPercent = inPercent && Metric.Unit is "share";
        string unit = isPercent ? "" : $" {Metric.Unit}";
        return (Min, Max) switch
        {
            (null, not null) when this.IsOnSymptoms() => $"{quantity} ≤ {Number(Max)}",
            _ when IsDistance => $"|{quantity}| ≤ {Number(Max)}{unit}",
            (not null, not null) => $"{Number(Min)} ≤ {quantity} ≤ {Number(Max)}{unit}",
            (not null, null) => $"{quantity} ≥ {Number(Min)}{unit}",
            _ => $"{quantity} ≤ {Number(Max)}{unit}",
        };

        string Number(double? end) => isPercent
            ? FormattableString.Invariant($"{100 * end:0.######}%")
            : FormattableString.Invariant($"{end}");
    }
}
