using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.MetricFormatter;

namespace FlowSim.Analysis.Report;

/// <summary>Compares a scenario's only set with its control: the same seeds without the faults and mishaps. It words
/// what those changed, and then in one line the harms that both have.</summary>
/// <remarks>An effect is a harm that only the set has, and a change is a measure or a step of the plan that differs
/// from the control's. A fatal harm is a fork, a halt or a divergence.</remarks>
/// <param name="outcomes">The outcomes of two samples: first the set, then its control.</param>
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
        .. outcomes.Result.Outcomes[1].Stalls.Select(harms.Describe),
    ];

    /// <summary>The word "without", which on its first use is followed by the names of the mishaps.</summary>
    private string WithoutMishaps => hasNamedMishaps ? "without" : $"without {NameMishaps()}";

    /// <summary>The sentences of the Answer. The shared harms come first if one is fatal, and otherwise last.</summary>
    public IEnumerable<RichText?> Write()
    {
        // A long stall that both have must not hide a shorter one that only the set has.
        Fact[] effects = ListHarms(areShared: false), shared = ListHarms(areShared: true);
        MeasureFacts measures = new(outcomes.Result, effects);
        Fact[] measureFacts = [.. measures.ListMeasures()], steps = [.. measures.ListSteps()];
        Fact[] changes = [.. measureFacts.Concat(steps).Where(fact => HasChanged(fact, [.. measureFacts, .. steps]))];

        // Beside an effect, a reader wonders whether the plan still went through.
        Fact[] keptSteps = [.. steps.Except(changes)
            .Where(step => step.Scope == set.Scope && (step.Size is null || effects is not []))];
        Fact[] fates = [.. FateFacts.List(outcomes.Result).Where(fate => fate.Scope == set.Scope)];
        if (effects.Concat(shared).Any(fact => fact.IsFatal))
        {
            (effects, shared, fates) = (DropSlight(effects), DropSlight(shared), DropSlight(fates));
            (changes, keptSteps) = ([], []);
        }

        bool failsAnyway = shared.Any(fact => fact.IsFatal);
        if (failsAnyway) yield return DescribeShared(shared);
        else if (effects is [] && !changes.Intersect(measureFacts).Any()) yield return DescribeNoEffect();
        foreach (Fact effect in effects) yield return Describe(effect, FindCounterpart(effect, ControlHarms));
        foreach (Fact change in changes)
            yield return Describe(change, FindCounterpart(change, [.. measureFacts, .. steps]));
        foreach (Fact fate in fates) yield return Describe(fate, null);
        foreach (Fact step in keptSteps) yield return Describe(step, null);
        foreach (Fact avoided in ControlHarms.Where(fact => fact.IsFatal
            && !effects.Concat(shared).Any(effect => effect.Topic == fact.Topic)))
            yield return $"Only without {NameMishaps()}, {lines.DescribeFacts([avoided])}.";
        if (!failsAnyway) yield return DescribeShared(shared);
    }

    private static Fact[] DropSlight(Fact[] facts) => Array.FindAll(facts, fact => !OutcomeComparison.IsSlight(fact));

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

    /// <summary>A sentence on a fact, with the control's value in parentheses if there is one.</summary>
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
        if (controlValue is null) return Capitalized(lines.DescribeFacts([fact])) + ".";

        // The fact may have its own parenthesis.
        string detail = fact.Sequel is { Kind: SequelKind.Aside } aside ? $"{aside.Words}; " : "";
        if (detail is not "") fact = fact with { Sequel = null };
        return Capitalized(lines.DescribeFacts([fact], RichText.Say($" ({detail}{controlValue} {WithoutMishaps})")))
            + ".";
    }

    private RichText DescribeNoEffect()
    {
        (int affected, int runs) = (outcomes.Result.Control!.RunsWithMishap, outcomes.Result.Outcomes[0].Runs);
        if (affected == 0) return $"No run had {NameMishaps()}, so their effect is unknown.";
        RichText verdict = $"No clear harm came from {NameMishaps()}"
            + (affected < runs ? RichText.Say($", which at most {affected} of {runs} runs had") : "");
        if (outcomes.Result.Outcomes.Select(sample => sample[OutcomeValue.MedianLatency]).ToArray()
            is not [{ } time, { } other]) return verdict + ".";
        string latency = new SampleWaits(outcomes.Result).Median!.DisplayName;
        return verdict + RichText.Say($": {latency} was {time.Format()} ({other.Format()} without).");
    }

    /// <summary>One sentence on the harms that the control has too. Only a fatal harm keeps its details.</summary>
    private RichText? DescribeShared(Fact[] shared)
    {
        if (shared is []) return null;
        IEnumerable<RichText> clauses =
            from fact in shared
            let other = FindCounterpart(fact, ControlHarms)!
            let runs = fact.Count!.Share < 1 && fact.RunsPhrase == other.RunsPhrase ? fact.RunsPhrase : ""
            let sequel = fact.Sequel is { IsInline: true } ? null : fact.Sequel
            let brief = fact with { Cause = "", RunsPhrase = runs, Sequel = sequel }
            let whole = fact.DivergedRole is null || HaveSimilarSize(fact, other) ? fact : fact with { Sequel = null }
            select lines.DescribeFacts([fact.IsFatal ? whole : brief, other]);
        return $"{(hasNamedMishaps ? "Either way" : $"With or {WithoutMishaps}")}, {RichText.Join("; ", clauses)}.";
    }

    private string NameMishaps()
    {
        hasNamedMishaps = true;
        return ControlText.Names(mishaps);
    }
}
