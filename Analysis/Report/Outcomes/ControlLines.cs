using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.MetricFormatter;

namespace FlowSim.Analysis.Report;

/// <summary>Compares a scenario's only set with its control: the same seeds without the faults and mishaps. It words
/// what those changed, and then in one line the harms that both have.</summary>
/// <param name="outcomes">Those of the set and its control.</param>
internal sealed class ControlLines(Outcomes outcomes, SetLines lines)
{
    private readonly ScopedRuns set = outcomes.Result.Samples[0], control = outcomes.Result.Samples[1];
    private readonly HarmFacts harms = new(outcomes);
    private readonly IReadOnlyList<Mishap> mishaps = outcomes.Result.Control!.Without;
    private bool hasNamedMishaps;

    /// <summary>The control's harms, with the stalls of every stage.</summary>
    private Fact[] ControlHarms => field ??=
    [
        .. harms.List().Where(fact => fact.Scope == control.Scope && fact.Rank is not OutcomeRank.Stall),
        .. StageStalls.Find(control).Select(harms.Describe),
    ];

    /// <summary>Only the first mention names the mishaps.</summary>
    private string Without => hasNamedMishaps ? "without" : $"without {NameMishaps()}";

    public IEnumerable<RichText?> Write()
    {
        // A long stall that both have must not hide a shorter one that only the set has.
        Fact[] effects = ListHarms(areShared: false), shared = ListHarms(areShared: true);
        MeasureFacts measures = new(outcomes.Result, effects);
        Fact[] values = [.. measures.ListMeasures()], steps = [.. measures.ListSteps()];
        Fact[] changes = [.. values.Concat(steps).Where(fact => HasChanged(fact, [.. values, .. steps]))];

        // Beside an effect, a reader wonders whether the plan still went through.
        Fact[] kept = [.. steps.Except(changes)
            .Where(step => step.Scope == set.Scope && (step.Size is null || effects is not []))];
        Fact[] fates = [.. FateFacts.List(outcomes.Result).Where(fate => fate.Scope == set.Scope)];
        if (effects.Concat(shared).Any(fact => fact.IsFatal))
            (effects, shared, fates, changes, kept) =
                (DropSlight(effects), DropSlight(shared), DropSlight(fates), [], []);

        bool failsAnyway = shared.Any(fact => fact.IsFatal);
        if (failsAnyway) yield return DescribeShared(shared);
        else if (effects is [] && !changes.Intersect(values).Any()) yield return DescribeNoEffect();
        foreach (Fact effect in effects) yield return Describe(effect, FindCounterpart(effect, ControlHarms));
        foreach (Fact change in changes) yield return Describe(change, FindCounterpart(change, [.. values, .. steps]));
        foreach (Fact fate in fates) yield return Describe(fate, null);
        foreach (Fact step in kept) yield return Describe(step, null);
        foreach (Fact avoided in ControlHarms.Where(fact => fact.IsFatal
            && !effects.Concat(shared).Any(effect => effect.Topic == fact.Topic)))
            yield return $"Only without {NameMishaps()}, {lines.DescribeFacts([avoided])}.";
        if (!failsAnyway) yield return DescribeShared(shared);
    }

    private static Fact[] DropSlight(Fact[] facts) => Array.FindAll(facts, fact => !OutcomeComparison.IsSlight(fact));

    private Fact[] ListHarms(bool areShared) =>
    [
        .. new HarmFacts(outcomes) { Includes = stalls => IsShared(harms.Describe(stalls)) == areShared }.List()
            .Where(fact => fact.Scope == set.Scope && IsShared(fact) == areShared),
    ];

    /// <summary>All stalls have one topic, but each stage is compared with itself.</summary>
    private Fact? FindCounterpart(Fact fact, Fact[] among) => Array.Find(among, other => other.Scope == control.Scope
        && (fact.IsFatal ? other.Topic == fact.Topic : other.Label == fact.Label));

    /// <summary>Whether the control has a harm too. A lesser harm may differ in half of the runs, as that is largely
    /// chance. A fatal one must affect as many runs, and not be clearly larger than in the control.</summary>
    private bool IsShared(Fact harm)
    {
        if (FindCounterpart(harm, ControlHarms) is not { } other || other.Label != harm.Label) return false;
        double extraShare = harm.Count!.Share - other.Count!.Share;
        if (!harm.IsFatal) return HaveSimilarSize(harm, other) && Math.Abs(extraShare) <= 0.5;
        return extraShare == 0 && (HaveSimilarSize(harm, other) || harm.Size?.Value < other.Size?.Value);
    }

    private static bool HaveSimilarSize(Fact harm, Fact other) =>
        Fact.Graded([harm, other], HarmFacts.FactorOf(harm.Rank)).All(fact => fact.Grade == 0);

    private bool HasChanged(Fact measure, Fact[] all) => measure.Scope == set.Scope && !measure.IsMinor
        && FindCounterpart(measure, all)?.Likeness != measure.Likeness;

    /// <param name="other">The control's counterpart; null for none.</param>
    private RichText Describe(Fact fact, Fact? other)
    {
        RichText? value = other switch
        {
            // A fatal harm of the control may have hidden another.
            null => fact.IsFatal && !hasNamedMishaps && !ControlHarms.Any(harm => harm.IsFatal) ? "none" : null,
            { Count: { } count } when HaveSimilarSize(fact, other) => RichText.Say($"{count.Runs} of {count.OfRuns}"),
            { Size: { } size } => size.Alone().Words,
            _ => null,
        };
        if (value is null) return Capitalized(lines.DescribeFacts([fact])) + ".";

        // The fact may have its own parenthesis.
        string detail = fact.Sequel is { Kind: SequelKind.Aside } aside ? $"{aside.Words}; " : "";
        if (detail is not "") fact = fact with { Sequel = null };
        return Capitalized(lines.DescribeFacts([fact], RichText.Say($" ({detail}{value} {Without})"))) + ".";
    }

    private RichText DescribeNoEffect()
    {
        RichText verdict = $"No clear harm came from {NameMishaps()}";
        MetricDefinition? latency = new ClientWaits(outcomes.Result).Median;
        return (ClientWaits.ReadTypical(set, latency),
            ClientWaits.ReadTypical(control, latency)) is ({ } time, { } other)
            ? verdict + RichText.Say($": {latency!.DisplayName} was {time.Median} ({other.Median} without).")
            : verdict + ".";
    }

    /// <summary>Only a fatal harm keeps its details, as the others are not what was asked about.</summary>
    private RichText? DescribeShared(Fact[] shared)
    {
        if (shared is []) return null;
        IEnumerable<RichText> clauses =
            from fact in shared
            let other = FindCounterpart(fact, ControlHarms)!
            let runs = fact.Count!.Share < 1 && fact.Runs == other.Runs ? fact.Runs : ""
            let sequel = fact.Sequel is { IsInline: true } ? null : fact.Sequel
            let brief = fact with { Cause = "", Runs = runs, Sequel = sequel }
            select lines.DescribeFacts([fact.IsFatal ? fact : brief, other]);
        return $"{(hasNamedMishaps ? "Either way" : $"With or {Without}")}, {RichText.Join("; ", clauses)}.";
    }

    private string NameMishaps()
    {
        hasNamedMishaps = true;
        return ControlText.Names(mishaps);
    }
}
