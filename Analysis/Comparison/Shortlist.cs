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
    /// <summary>Whether it holds under a condition, or under several at once that stand with commas.</summary>
    public bool HoldsIn(string condition) =>
        In.Count == 0 || condition.Split(',').Any(one => In.Contains(one, StringComparer.Ordinal));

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
        return !(figure.Low < Limit.Min) && !(figure.High > Limit.Max) ? null
            : new Breach(this, there.Condition, figure,
                IsShown: figure.High < Limit.Min || figure.Low > Limit.Max);
    }

    /// <summary>The estimate that the limit is compared with; null if it was not measured.</summary>
    internal Estimate? EstimateOf(string set, RunsThere there) => Differences.TypicalOf(Limit.Metric,
        [.. FiguresOf(set, there).Select(one => Limit.IsDistance ? one.Magnitude : one)]);

    /// <summary>The runs of a set that break the limit, however few they are; null for none.</summary>
    public RareBreach? RareOf(string set, RunsThere there)
    {
        if (string.Equals(set, Than, StringComparison.Ordinal)) return null;
        Bounded[] all = [.. FiguresOf(set, there)];
        Bounded[] beyond = [.. all.Where(one => !Limit.IsMet(one)).OrderByDescending(one => Math.Max(
            one.Value - (Limit.Max ?? double.PositiveInfinity), (Limit.Min ?? double.NegativeInfinity) - one.Value))];
        return beyond.Length == 0 ? null : new RareBreach(this, there.Condition, beyond.Length, all.Length, beyond[0]);
    }

    /// <summary>What the limit is held against, run by run.</summary>
    private IEnumerable<Bounded> FiguresOf(string set, RunsThere there)
    {
        SetOfRuns[] sets = there.Runs.Count == 0 ? [] : SetOfRuns.Group(there.Runs);
        string metric = Limit.Metric.Name;
        return Find(set) is not { } runs ? []
            : Than is null ? runs.Values(metric)
            : Find(Than) is not { } other ? []
            : runs.Pairs(other, metric).Select(pair => pair.This.Less(pair.Other));

        SetOfRuns? Find(string name) =>
            Array.Find(sets, one => string.Equals(one.Name, name, StringComparison.Ordinal));
    }
}

/// <summary>A limit that a set breaks, or may break.</summary>
/// <param name="Limit">The limit.</param>
/// <param name="Condition">Where.</param>
/// <param name="Figure">The figure; null if it was not measured.</param>
/// <param name="IsShown">Whether the whole interval lies beyond the limit.</param>
public sealed record Breach(SetLimit Limit, string Condition, Estimate? Figure, bool IsShown);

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
public sealed record Shortlist(
    IReadOnlyList<SetLimit> Limits, IReadOnlyList<SetStanding> Sets, MetricDefinition Metric, JudgedStudy? Kept)
{
    /// <summary>Those within the limits, best first; null if there is none, or no good direction.</summary>
    public Ranking? Order => Kept is null ? null : Ranking.Of(Kept, Kept.Metrics[0]);

    /// <summary>The best of them so far; null if there is none.</summary>
    public SetFigure? Ahead => Order is { Groups.Count: > 0 } order ? order.Front(Metric.Criterion)[0] : null;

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

/// <summary>Sets in the order that verdicts show by one metric, the best first.</summary>
/// <remarks>Every set of a group is shown to be better than every set of a later group. Within a group some pair is
/// open.</remarks>
/// <param name="Groups">The groups.</param>
/// <param name="LeftOut">Sets without a place: a chain that stopped is not fast, whatever its figures say, and a set
/// that lacks runs may lack its worst.</param>
public sealed record Ranking(IReadOnlyList<RankedGroup> Groups, IReadOnlyList<SetFigure> LeftOut)
{
    /// <summary>The sets of the first group, the best so far first.</summary>
    public IReadOnlyList<SetFigure> Front(Criterion criterion)
    {
        int sign = criterion.IsHigherGood is true ? -1 : 1;
        return [.. Groups[0].Sets.OrderBy(set => sign * criterion.Compared(new(set.Estimate!.Value)).Value)];
    }

    /// <summary>The order by a metric that decides; null if it has no good direction.</summary>
    public static Ranking? Of(JudgedStudy judged, JudgedMetric metric)
    {
        if (metric.Criterion.IsHigherGood is null) return null;
        SetFigure[] sets = [metric.Baseline, .. metric.Others.Select(other => other.Figure)];
        int[] ranked = [.. Enumerable.Range(0, sets.Length).Where(set => judged.Broken[set].All == 0
            && sets[set].Runs == judged.Study.Seeds && sets[set].Estimate is not null)];
        // A set of an earlier group beats all of the later ones, so that this order never takes groups apart.
        int[] order = [.. ranked.OrderBy(set => ranked.Sum(other => Lead(metric, other, set)))];
        List<RankedGroup> groups = [];
        int from = 0;
        for (int to = 1; to <= order.Length; to++)
        {
            if (!order[..to].All(set => order[to..].All(later => Lead(metric, set, later) > 0))) continue;
            int[] group = order[from..to];
            groups.Add(new RankedGroup([.. group.Select(set => sets[set])],
                [.. from set in @group
                    from other in @group
                    where set < other
                    select ClaimOf(metric, set, other)],
                [.. from set in @group
                    from other in @group
                    where Lead(metric, set, other) > 0
                    select (sets[set].Set, sets[other].Set)]));
            from = to;
        }

        return new Ranking(groups, [.. sets.Where((_, set) => !ranked.Contains(set))]);
    }

    /// <summary>1 if a set is shown to be better than another, -1 if it is shown to be worse, and 0 if neither is.
    /// </summary>
    internal static int Lead(JudgedMetric metric, int set, int other) => set == other ? 0
        : set > other ? -Lead(metric, other, set)
        : ClaimOf(metric, set, other) switch
        {
            Claim.Worse => 1,
            Claim.Better => -1,
            Claim.NotMeasured or Claim.Incomplete or Claim.Undecided or Claim.Identical or Claim.Equivalent
                or Claim.Differs => 0,
            var claim => throw new InvalidOperationException($"{claim} has no order"),
        };

    /// <summary>The verdict on a later set against an earlier one. A metric that does not decide is tested against the
    /// baseline only, so its other pairs are undecided.</summary>
    private static Claim ClaimOf(JudgedMetric metric, int set, int later) =>
        set < metric.Against.Count ? metric.Against[set][later - set - 1].Claim : Claim.Undecided;
}

/// <summary>Sets that are shown in no order as a whole.</summary>
/// <param name="Sets">The sets; one has a place of its own.</param>
/// <param name="Claims">What is shown of each pair.</param>
/// <param name="Shown">Pairs of which the first is shown to be better.</param>
public sealed record RankedGroup(
    IReadOnlyList<SetFigure> Sets, IReadOnlyList<Claim> Claims, IReadOnlyList<(string Better, string Worse)> Shown);
