using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Comparison;

/// <summary>Sets that a search found beside the one that they may replace, by everything that decides.</summary>
/// <remarks>A released view of <see cref="TuneResult"/>, which commands use instead.</remarks>
/// <param name="Worlds">The sets in calm, and under each condition.</param>
/// <param name="Sets">The sets; the first is the one that may be replaced.</param>
public sealed record TuneStudy(IReadOnlyList<JudgedThere> Worlds, IReadOnlyList<FoundSet> Sets)
{
    /// <summary>The set that is there already.</summary>
    public FoundSet Home => Sets[0];

    /// <summary>The recommended set; today's if no change is recommended.</summary>
    public FoundSet ToTake => Advised(TuneAdvice.Change) ?? Home;

    /// <summary>The set that is ahead of today's without a significant verdict; null if there is none.</summary>
    public FoundSet? Candidate => Advised(TuneAdvice.Inconclusive);

    /// <summary>Compares the sets.</summary>
    /// <param name="judged">The sets in the base case, with those under conditions.</param>
    public static TuneStudy Of(JudgedStudy judged)
    {
        judged = judged.WithDefaultMetric();
        JudgedThere[] worlds = [.. judged.Worlds];
        var decision = Decision.Of(judged);
        return new TuneStudy(worlds, [.. judged.Study.Sets.Select(Found)]);

        FoundSet Found(string name, int set)
        {
            Contrast[] aims = [.. Contrast.Between(worlds, name, judged.Study.Sets[0],
                there => there.Metrics.Take(there.Decisive))];
            AimThere[] Where(Func<Contrast, bool> holds) => [.. aims.Where(holds).Select(aim =>
                new AimThere(MetricCatalogue.Named(aim.Metric), aim.Condition) { IsShown = aim.IsSignificant })];
            SetPlace place = decision.PlaceOf(name).Place;
            return new FoundSet(name, place is SetPlace.BreaksLimit or SetPlace.Halts,
                place is SetPlace.Beaten ? decision.Ranking.First(other => decision.Beats(other.Set, name)).Set : null,
                Where(aim => aim.IsGain), Where(aim => aim.IsCost || aim.IsSuspect), Behind(worlds, name))
            {
                Ahead = Where(aim => !aim.IsGain && TuneEvaluation.MayGain(aim)),
                Rare = judged.Shortlist?.Sets[set].Rare ?? [],
            };
        }
    }

    /// <summary>The result of a search with sets whose parameters are not known.</summary>
    internal static ScenarioResult OfNames(JudgedStudy judged)
    {
        judged = judged.WithDefaultMetric();
        ProposedSet[] sets = [.. judged.Study.Sets.Skip(1).Select(set => new ProposedSet(set, []))];
        return TuneEvaluation.With(SetEvaluation.Of(judged), judged,
            TuneEvaluation.Of(judged, sets, searchedFlags: false));
    }

    private FoundSet? Advised(TuneAdvice advice) =>
        OfNames(Worlds[0].Judged).Tune!.Overall is var choice && choice.Advice == advice
            ? Sets.FirstOrDefault(set => set.Set.Equals(choice.Set, StringComparison.Ordinal))
            : null;

    /// <summary>A set's value, the less the better; null if it was not measured.</summary>
    private static double? Figure(JudgedStudy judged, JudgedMetric metric, string set) =>
        judged.FigureOf(metric, set)?.Estimate is { } estimate
            ? (metric.Criterion.IsHigherGood is true ? -1 : 1) * metric.Criterion.Compared(estimate.Value).Value
            : null;

    /// <summary>By how many margins a set is behind the best, summed over primary metrics and conditions.</summary>
    /// <remarks>Nested lambdas in the many overloads of Sum and Min would be compiled over a thousand times.</remarks>
    private static double Behind(JudgedThere[] worlds, string set) =>
        worlds.Select(world => Behind(world.Judged, set)).Sum();

    private static double Behind(JudgedStudy there, string set) =>
        there.Metrics.Take(there.Decisive).Where(metric => metric is { Margin: > 0, Criterion.IsHigherGood: not null })
            .Select(metric => (Figure(there, metric, set)
                - there.Study.Sets.Select(other => Figure(there, metric, other)).Min()) / metric.Margin ?? 0).Sum();
}

/// <summary>A set that a search found, or the one that it may replace.</summary>
/// <param name="Set">The set.</param>
/// <param name="IsOut">Whether it breaks a limit, or chains stop with it that go on without.</param>
/// <param name="BeatenBy">A set that is better somewhere and nowhere worse; null for none.</param>
/// <param name="Better">Where it is shown to be better than the set that is there already.</param>
/// <param name="Worse">Where it is worse, be it only so far.</param>
/// <param name="Behind">By how many margins it is behind the best so far, in all together.</param>
public sealed record FoundSet(string Set, bool IsOut, string? BeatenBy, IReadOnlyList<AimThere> Better,
    IReadOnlyList<AimThere> Worse, double Behind)
{
    /// <summary>Whether it keeps to the limits, and no other set is better in some and worse in nothing.</summary>
    public bool IsOpen => !IsOut && BeatenBy is null;

    /// <summary>Where it is better than the set that is there already by more than what counts as equal, but not shown
    /// to be.</summary>
    public IReadOnlyList<AimThere> Ahead { get; init; } = [];

    /// <summary>Where single runs break a limit.</summary>
    public IReadOnlyList<RareBreach> Rare { get; init; } = [];

    /// <summary>What a single step in one parameter changes at worst; null if none was tried.</summary>
    public StepOff? Step { get; init; }

    /// <summary>The set in worlds in which an assumption is otherwise; null if none was tried.</summary>
    public SetInWorlds? Elsewhere { get; init; }
}

/// <summary>Something that decides, in calm or under a condition.</summary>
public sealed record AimThere(MetricDefinition Metric, string Condition)
{
    /// <summary>Whether it is shown, and not only so far so.</summary>
    public bool IsShown { get; init; } = true;
}

/// <summary>A step in one parameter, and what it changes.</summary>
/// <param name="Change">The step, for instance <c>KI 0.1</c>.</param>
/// <param name="Metric">By which metric it changes the most.</param>
/// <param name="By">How much worse the set gets, in the metric's unit.</param>
/// <param name="Margins">The same in margins.</param>
/// <param name="IsOut">Whether the set then breaks a limit in most runs.</param>
public sealed record StepOff(string Change, MetricDefinition Metric, double By, double Margins, bool IsOut);
