using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Sorts the facts of a result into those that all sets and conditions share, and those that differ.</summary>
internal sealed class OutcomeComparison
{
    /// <summary>Compares all facts, for an Answer without a verdict.</summary>
    public OutcomeComparison(Outcomes outcomes) : this(outcomes, ListFacts(outcomes)) { }

    /// <param name="facts">The gravest first.</param>
    public OutcomeComparison(Outcomes outcomes, Fact[] facts)
    {
        (Scopes, All) = ([.. outcomes.Scopes.Union(facts.Select(fact => fact.Scope))], facts);
        Common = [.. facts.GroupBy(fact => fact.LikenessKey, (_, alike) => alike.ToArray())
            .Where(alike => alike.Length == Scopes.Length)];
        Differing = [.. facts.Except(Common.SelectMany(alike => alike))];
    }

    /// <summary>The sets and conditions, in the file's order.</summary>
    public FindingScope[] Scopes { get; }

    public Fact[] All { get; }

    /// <summary>Groups of alike facts, each with one of every scope.</summary>
    public Fact[][] Common { get; }

    /// <summary>The other facts, the gravest first.</summary>
    public Fact[] Differing { get; }

    /// <summary>The metric under which <c>decides</c> would judge what differs; null if none does.</summary>
    public string? DifferingMetric => Differing
        .Where(fact => Scopes.Any(other => other.Set != fact.Scope.Set))
        .Select(fact => fact.Metric).FirstOrDefault(metric => metric is not null);

    private static Fact[] ListFacts(Outcomes outcomes)
    {
        Fact[] harms = [.. new HarmFacts(outcomes).List()];
        MeasureFacts measures = new(outcomes.Result, harms);

        // A step that only some sets have just repeats the scenario. Beside harms, it matters only if a plan failed.
        bool reportsAllSteps = harms is [] || harms.Any(harm => harm.Rank is OutcomeRank.FailedPlan);
        IEnumerable<Fact> steps = measures.ListSteps().GroupBy(fact => fact.Topic)
            .Where(same => reportsAllSteps || same.Count() == outcomes.Scopes.Length).SelectMany(same => same);
        Fact[] all = [.. harms, .. measures.ListMeasures(), .. FateFacts.List(outcomes.Result), .. steps];
        return [.. all.OrderBy(fact => fact.IsMinor)];
    }
}
