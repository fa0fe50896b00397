using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Compares a scenario's only set with its control: the same seeds without the faults and mishaps. It words
/// what those changed, and then in one line the harms that both have.</summary>
/// <remarks>An effect is a harm that only the set has, and a change is a measure or a step of the plan that differs
/// from the control's. A fatal harm is a fork, a halt or a divergence.</remarks>
/// <param name="outcomes">The outcomes of two samples: first the set, then its control.</param>
internal sealed class ControlLines(Outcomes outcomes)
{
    private const int MaxMeasures = 3;

    private readonly ScopedRuns set = outcomes.Result.Samples[0], control = outcomes.Result.Samples[1];
    private readonly HarmFacts harms = new(outcomes);
    private readonly IReadOnlyList<Mishap> mishaps = outcomes.Result.Control!.Without;
    private bool hasNamedMishaps;

    /// <summary>The control's harms, with the stalls of every stage.</summary>
    private Fact[] ControlHarms => field ??=
    [
        .. harms.List().Where(fact => fact.Scope == control.Scope && fact.Rank is not OutcomeRank.Stall),
        .. outcomes.Result.Outcomes[1].Stalls.Select(harms.Describe),
    ];

    /// <summary>The word "without", which on its first use is followed by the names of the mishaps.</summary>
    private string WithoutMishaps => hasNamedMishaps ? "without" : $"without {NameMishaps()}";

    /// <summary>The sentences of the Answer. The shared harms come first if one is fatal, and otherwise last.</summary>
    public IEnumerable<OutcomeLine> Write()
    {
        // A long stall that both have must not hide a shorter one that only the set has.
        Fact[] effects = ListHarms(areShared: false), shared = ListHarms(areShared: true);
        MeasureFacts measures = new(outcomes.Result, effects);
        Fact[] measureFacts = [.. measures.ListMeasures()], steps = [.. measures.ListSteps()];
        Fact[] values = [.. measureFacts, .. steps], changes = Array.FindAll(values, fact => HasChanged(fact, values));

        // Beside an effect, a reader wonders whether the plan still went through.
        IEnumerable<Fact> keptSteps = steps.Except(changes)
            .Where(step => step.Scope == set.Scope && (step.Size is null || effects is not []));
        Fact[] all = [.. effects, .. shared];
        shared = Array.FindAll(shared, fact => fact.MattersAmong(all));
        bool failsAnyway = shared.Any(fact => fact.IsFatal);
        if (failsAnyway) yield return DescribeShared(shared);
        else if (effects is [] && !changes.Intersect(measureFacts).Any()) yield return new(DescribeNoEffect(), []);

        // Beside a harm, the first measure that changed stands for the others, which the table has.
        int measureCount = effects is [] ? MaxMeasures : 1;

        // A latency's lasting change comes first, and its median over the whole run would only repeat that.
        Fact[] toldMeasures = [.. changes.Where(fact => fact.IsMeasure)
            .DistinctBy(fact => PeriodMetrics.WithoutPeriod(fact.Metric ?? fact.Topic)).Take(measureCount)];
        Fact[] told =
        [
            .. effects, .. changes.Where(fact => !fact.IsMeasure || toldMeasures.Contains(fact)),
            .. FateFacts.List(outcomes.Result).Where(fate => fate.Scope == set.Scope), .. keptSteps,
        ];
        foreach (Fact fact in told.Where(fact => fact.MattersAmong(all)))
        {
            Fact? other = FindCounterpart(fact, changes.Contains(fact) ? values : ControlHarms);
            yield return OutcomeLine.Sentence(Describe(fact, other), fact);
        }

        foreach (Fact avoided in ControlHarms.Where(fact => fact.IsFatal && all.All(harm => harm.Topic != fact.Topic)))
            yield return OutcomeLine.Sentence($"only without {NameMishaps()}, {avoided.Tell()}");
        if (!failsAnyway && shared is not []) yield return DescribeShared(shared);
    }

    private Fact[] ListHarms(bool areShared) =>
    [
        .. new HarmFacts(outcomes) { IncludesStalls = stalls => IsShared(harms.Describe(stalls)) == areShared }.List()
            .Where(fact => fact.Scope == set.Scope && IsShared(fact) == areShared),
    ];

    /// <summary>The control's fact on the same thing; null for none. Unless fatal, facts match by label, as the stalls
    /// of all stages have one topic.</summary>
    private Fact? FindCounterpart(Fact fact,
        Fact[] candidates) => Array.Find(candidates, other => other.Scope == control.Scope
        && (fact.IsFatal ? other.Topic == fact.Topic : other.Label == fact.Label));

    /// <summary>Whether the control has a harm too. A lesser harm may differ in half of the runs, as that is largely
    /// chance. A fatal one must affect as many runs, and not be clearly larger than in the control.</summary>
    private bool IsShared(Fact harm)
    {
        if (FindCounterpart(harm, ControlHarms) is not { } other || other.Label != harm.Label) return false;
        double extraShare = harm.Count!.Share - other.Count!.Share;
        if (!harm.IsFatal) return HaveSimilarSize(harm, other) && Math.Abs(extraShare) <= 0.5;
        return extraShare == 0 && harm.DivergedRole == other.DivergedRole
            && (HaveSimilarSize(harm, other) || harm.Size?.Value < other.Size?.Value);
    }

    private static bool HaveSimilarSize(Fact harm, Fact other) =>
        Fact.AssignGrades([harm, other], HarmFacts.SizeFactorOf(harm.Rank)).All(fact => fact.Grade == 0);

    private bool HasChanged(Fact measure, Fact[] all) => measure.Scope == set.Scope && !measure.IsMinor
        && FindCounterpart(measure, all)?.LikenessKey != measure.LikenessKey;

    /// <summary>A clause on a fact, with the control's value in parentheses if there is one.</summary>
    /// <param name="other">The control's counterpart; null for none.</param>
    private RichText Describe(Fact fact, Fact? other)
    {
        RichText? controlValue = other switch
        {
            // A fatal harm of the control may have hidden another.
            null => fact.IsFatal && !hasNamedMishaps && !ControlHarms.Any(harm => harm.IsFatal) ? "none" : null,
            { DivergedRole: { } role, Size: { } nodes } when role != fact.DivergedRole =>
                RichText.Say($"none of those, but {nodes} {Strings.NodesOf(role)}"),
            { Count: { } count } when HaveSimilarSize(fact, other) => RichText.Say($"{count.Runs} of {count.OfRuns}"),
            { Size: { } size } => size.WithoutUpTo().Words,
            _ => null,
        };
        if (controlValue is null) return fact.Tell();

        // The fact may have its own parenthesis.
        string detail = fact.Sequel is { Kind: SequelKind.Aside } aside ? $"{aside.Words}; " : "";
        if (detail is not "") fact = fact with { Sequel = null };
        return fact.Tell(RichText.Say($" ({detail}{controlValue} {WithoutMishaps})"));
    }

    private RichText DescribeNoEffect()
    {
        (int affected, int runs) = (outcomes.Result.Control!.RunsWithMishap, outcomes.Result.Outcomes[0].Runs);
        if (affected == 0) return $"No run had {NameMishaps()}, so their effect is unknown.";
        return $"No clear harm came from {NameMishaps()}"
            + (affected < runs ? RichText.Say($", which at most {affected} of {runs} runs had.") : ".");
    }

    /// <summary>One sentence on the harms that the control has too, with the larger size. Only a fatal harm keeps its
    /// cause.</summary>
    private OutcomeLine DescribeShared(Fact[] shared) => OutcomeLine.Sentence(
        $"{(hasNamedMishaps ? "either way" : $"with or {WithoutMishaps}")}, "
        + RichText.Join("; ", shared.Select(fact => WithoutDifferences(fact).Tell())), shared);

    /// <summary>A shared harm without the details that the control's may lack.</summary>
    private Fact WithoutDifferences(Fact harm)
    {
        Fact other = FindCounterpart(harm, ControlHarms)!;
        return harm with
        {
            Clause = harm.Size?.Value < other.Size?.Value ? other.Clause : harm.Clause,
            RunsPhrase = harm.RunsPhrase == other.RunsPhrase ? harm.RunsPhrase : "",
            Cause = harm.IsFatal && harm.Cause == other.Cause ? harm.Cause : "",
            Sequel = harm.Sequel == other.Sequel ? harm.Sequel : null,
        };
    }

    private string NameMishaps()
    {
        hasNamedMishaps = true;
        return ControlText.Names(mishaps);
    }
}
