using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Comparison;

/// <summary>A parameter search's result: the sets found, compared with the baseline on all primary metrics.</summary>
/// <remarks>Kept for compatibility. Commands use <see cref="TuneResult"/> instead.</remarks>
/// <param name="Worlds">The results in the base case and under each condition.</param>
/// <param name="Sets">The sets; the first is the baseline.</param>
public sealed record TuneStudy(IReadOnlyList<JudgedThere> Worlds, IReadOnlyList<FoundSet> Sets)
{
    public FoundSet Home => Sets[0];

    /// <summary>The recommended set; the baseline if no change is recommended.</summary>
    public FoundSet ToTake => Advised(TuneAdvice.Change) ?? Home;

    /// <summary>The set that looks better than the baseline, but not significantly; null if there is none.</summary>
    public FoundSet? Candidate => Advised(TuneAdvice.Inconclusive);

    /// <summary>Compares the sets that a parameter search found with the baseline.</summary>
    /// <param name="judged">The sets in the base case, with those under conditions.</param>
    public static TuneStudy Of(JudgedStudy judged)
    {
        judged = judged.WithDefaultMetric();
        JudgedThere[] conditions = [.. judged.Worlds];
        var decision = Decision.Of(judged);
        return new TuneStudy(conditions, [.. judged.Study.Sets.Select(Found)]);

        FoundSet Found(string name, int set)
        {
            Contrast[] aims = [.. Contrast.Between(conditions, name, judged.Study.Sets[0],
                there => there.Metrics.Take(there.Decisive))];
            AimThere[] Where(Func<Contrast, bool> holds) => [.. aims.Where(holds).Select(aim =>
                new AimThere(MetricCatalogue.Named(aim.Metric), aim.Condition) { IsShown = aim.IsSignificant })];
            SetPlace place = decision.PlaceOf(name).Place;
            return new FoundSet(name, place >= SetPlace.BreaksLimit,
                place is SetPlace.Beaten ? decision.Ranking.First(other => decision.Beats(other.Set, name)).Set : null,
                Where(aim => aim.IsGain), Where(aim => aim.IsCost || aim.IsSuspect), Behind(conditions, name))
            {
                Ahead = Where(aim => !aim.IsGain && TuneEvaluation.MayGain(aim)),
                Rare = judged.Shortlist?.Sets[set].Rare ?? [],
            };
        }
    }

    /// <summary>Builds a parameter search's result from set names alone, without their parameters.</summary>
    internal static ScenarioResult OfNames(JudgedStudy judged)
    {
        judged = judged.WithDefaultMetric();
        ProposedSet[] sets = [.. judged.Study.Sets.Skip(1).Select(set => new ProposedSet(set, []))];
        return TuneEvaluation.With(SetEvaluation.Of(judged), judged,
            TuneEvaluation.Of(judged, sets, searchedFlags: false));
    }

    private FoundSet? Advised(TuneAdvice advice) =>
        OfNames(Worlds[0].Judged).Tune!.Overall is var choice && choice.Advice == advice
            ? Sets.FirstOrDefault(set => set.Set == choice.Set)
            : null;

    /// <summary>A set's value, signed so that lower is better; null if not measured.</summary>
    private static double? Figure(JudgedStudy judged, JudgedMetric metric, string set) =>
        judged.FigureOf(metric, set)?.Estimate is { } estimate
            ? (metric.Criterion.IsHigherGood is true ? -1 : 1) * metric.Criterion.Compared(estimate.Value).Value
            : null;

    /// <summary>
    /// How far a set trails the best set, in equivalence margins, summed over primary metrics and conditions.
    /// </summary>
    /// <remarks>
    /// Split into two methods, as overload resolution would compile nested Sum and Min lambdas over a thousand times.
    /// </remarks>
    private static double Behind(JudgedThere[] conditions, string set) =>
        conditions.Select(condition => Behind(condition.Judged, set)).Sum();

    private static double Behind(JudgedStudy there, string set) =>
        there.Metrics.Take(there.Decisive).Where(metric => metric is { Margin: > 0, Criterion.IsHigherGood: not null })
            .Select(metric => (Figure(there, metric, set)
                - there.Study.Sets.Select(other => Figure(there, metric, other)).Min()) / metric.Margin ?? 0).Sum();
}

/// <summary>A candidate set from a parameter search, or the baseline.</summary>
/// <param name="IsOut">Whether the set significantly breaks a limit, or halts.</param>
/// <param name="BeatenBy">A set that dominates it (better somewhere, nowhere worse); null for none, or if
/// ineligible.</param>
/// <param name="Better">Objectives in which the set is significantly better than the baseline.</param>
/// <param name="Worse">Objectives in which it is significantly worse, or suspected to be.</param>
/// <param name="Behind">Its total deficit to the best point estimates, in equivalence margins.</param>
public sealed record FoundSet(string Set, bool IsOut, string? BeatenBy, IReadOnlyList<AimThere> Better,
    IReadOnlyList<AimThere> Worse, double Behind)
{
    /// <summary>
    /// Whether the set is neither ruled out nor beaten. It may still lack runs or have an unconfirmed limit.
    /// </summary>
    public bool IsOpen => !IsOut && BeatenBy is null;

    /// <summary>
    /// Objectives in which the set leads the baseline by more than the equivalence margin, but not significantly.
    /// </summary>
    public IReadOnlyList<AimThere> Ahead { get; init; } = [];

    /// <summary>The limits that individual runs break.</summary>
    public IReadOnlyList<RareBreach> Rare { get; init; } = [];

    /// <summary>The worst effect of changing one parameter by one search step; null if none was tried.</summary>
    public StepOff? Step { get; init; }

    /// <summary>The set's results under varied model assumptions; null if none was tried.</summary>
    public SetInWorlds? Elsewhere { get; init; }
}

/// <summary>An objective: a primary metric in the base case or under a condition.</summary>
public sealed record AimThere(MetricDefinition Metric, string Condition)
{
    /// <summary>Whether the difference is significant.</summary>
    public bool IsShown { get; init; } = true;
}

/// <summary>Local sensitivity: the effect of changing one parameter by one search step.</summary>
/// <param name="Change">The step, for instance <c>KI 0.1</c>.</param>
/// <param name="Metric">The most affected metric.</param>
/// <param name="By">How much worse the set gets, in the metric's unit.</param>
/// <param name="Margins">That deterioration in equivalence margins.</param>
/// <param name="IsOut">Whether the set breaks a limit in most runs after the step.</param>
public sealed record StepOff(string Change, MetricDefinition Metric, double By, double Margins, bool IsOut);
