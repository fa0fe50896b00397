using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Sorts the facts of a result into those that all sets and conditions share, and those that differ. A fact
/// with a rank is a harm, and a fatal harm is a fork, a halt or a divergence.</summary>
internal sealed class OutcomeComparison
{
    /// <summary>Compares all facts, for a file that asks for no verdict.</summary>
    public OutcomeComparison(Outcomes outcomes)
        : this(outcomes, ListFacts(outcomes))
    {
    }

    /// <param name="facts">The gravest first.</param>
    public OutcomeComparison(Outcomes outcomes, Fact[] facts)
    {
        Scopes = [.. outcomes.Scopes.Union(facts.Select(fact => fact.Scope))];
        ILookup<bool, Fact[]> byIsCommon = facts.GroupBy(fact => fact.LikenessKey, (_, alike) => alike.ToArray())
            .ToLookup(alike => alike.Length == Scopes.Length);
        Fact[] differing = [.. facts.Intersect(byIsCommon[false].SelectMany(alike => alike))];

        // If every set halts or diverges, its short stalls and its waits would only distract.
        bool areAllFatal = Scopes.All(scope => facts.Any(fact => fact.Scope == scope && fact.IsFatal));

        // A harm that differs is the answer. The table has the values of what all sets share.
        bool startsWithHarm = differing is [{ Rank: not null }, ..];
        Fact? differingHarm = startsWithHarm && !outcomes.Result.AsksVerdict ? differing[0] : null;
        bool hidesSlight = areAllFatal || differingHarm is { IsFatal: true };

        bool somethingGraverDiffers = differing is [{ IsQuickReturn: false }, ..];
        bool setsReturnsAside = somethingGraverDiffers
            && facts.Where(fact => fact.IsRequested || fact.Rank is OutcomeRank.LostNodes)
                .All(fate => fate.IsQuickReturn);
        QuickReturns = setsReturnsAside ? Array.FindAll(facts, fact => fact.IsQuickReturn) : [];
        Common =
        [
            .. from alike in byIsCommon[true]
               let isPlainValue = alike[0] is { Rank: null, IsRequested: false, Size: not null }
               where !alike[0].IsMinor && !QuickReturns.Contains(alike[0])
               // A planned pause is the price of the sets that survive.
               where !(hidesSlight && IsSlight(alike)) || (alike[0].Stalls is { IsPlanned: true } && !areAllFatal)
               where differingHarm is null || !isPlainValue
               orderby alike[0].IsTypical
               select differingHarm is null || !IsSlight(alike) ? alike
                   : [.. alike.Select(fact => fact with { Cause = "" })],
        ];
        Differing =
            [.. differing.Except(QuickReturns).Where(fact => !fact.IsMinor || fact.Topic == differing[0].Topic)];
    }

    /// <summary>The sets and conditions, in the file's order.</summary>
    public FindingScope[] Scopes { get; }

    /// <summary>Groups of alike facts, each with one of every scope.</summary>
    public Fact[][] Common { get; }

    /// <summary>The nodes' returns, if all caught up quickly and something more severe differs. They get one short
    /// sentence.</summary>
    public Fact[] QuickReturns { get; }

    /// <summary>The other facts, the gravest first.</summary>
    public Fact[] Differing { get; }

    /// <summary>The facts on the gravest topic that differs, which the Answer opens with; empty for none.</summary>
    public Fact[] Leading => Array.FindAll(Differing, fact => fact.Topic == Differing[0].Topic);

    /// <summary>The metric under which <c>decides</c> would judge what differs; null if none does.</summary>
    public string? DifferingMetric => Differing
        .Where(fact => Scopes.Any(other => other.Set != fact.Scope.Set))
        .Select(fact => fact.Metric).FirstOrDefault(metric => metric is not null);

    /// <summary>Whether alike facts would only distract from a fatal one: they are no harm and were not asked for, or
    /// are stalls of under a minute.</summary>
    public static bool IsSlight(params Fact[] alike) => alike[0] is { Rank: null, IsRequested: false }
        || (alike[0].Rank is OutcomeRank.Stall && alike.All(stall => stall.Size!.Value < Stall.OutageSeconds));

    private static Fact[] ListFacts(Outcomes outcomes)
    {
        Fact[] harms = [.. new HarmFacts(outcomes).List()];
        MeasureFacts measures = new(outcomes.Result, harms);

        // A step that only some sets have just repeats the scenario. Beside harms, it matters only if a plan failed.
        bool reportsAllSteps = harms is [] || harms.Any(differingHarm => differingHarm.Rank is OutcomeRank.FailedPlan);
        IEnumerable<Fact> steps = measures.ListSteps().GroupBy(fact => fact.Topic)
            .Where(same => reportsAllSteps || same.Count() == outcomes.Scopes.Length).SelectMany(same => same);
        Fact[] all =
        [
            .. harms, .. measures.ListMeasures(), .. FateFacts.List(outcomes.Result),
            .. steps.Select(step => step with { IsStep = true }),
        ];

        // Minor measures go last.
        return [.. all.OrderBy(fact => fact is { IsMinor: true, IsStep: false })];
    }
}
