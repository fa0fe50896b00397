using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>Words the outcomes of several sets or conditions: where the gravest harm occurred, a line for each set with
/// its own outcomes, and what all of them have. Only sets with equal texts share a line.</summary>
internal sealed class SetLines(OutcomeComparison comparison, Places places)
{
    /// <summary>Beyond so many clauses, a line has only those that the Answer always tells.</summary>
    private const int MaxClauses = 2;

    /// <summary>So many measures that differ follow the gravest outcome. The table has the others.</summary>
    private const int MaxRanges = 2;

    /// <summary>The worst runs of alike sets may be that far apart by chance.</summary>
    private const double ChanceFactor = 1.5;

    /// <summary>The facts whose words are the same in every set. Alike steps lose their times for that.</summary>
    private Fact[][] Shared => field ??=
    [
        .. comparison.All.Where(fact => !fact.IsMeasure && !fact.IsStep)
            .GroupBy(fact => fact.Tell(), (_, same) => same.ToArray())
            .Where(same => same.Length == comparison.Scopes.Length),
        .. comparison.Common.Where(alike => alike[0].IsStep).Select(WithCommonClause),
    ];

    /// <summary>The measures that differ clearly, and the times of steps that every set reached, by topic.</summary>
    private Fact[][] Ranges => field ??=
    [
        .. comparison.Differing.GroupBy(fact => fact.Topic, (_, same) => same.ToArray()).Where(same => same[0].IsMeasure
            || (same[0] is { IsStep: true, Size: not null } && same.Length == comparison.Scopes.Length)),
    ];

    /// <summary>The facts that get a clause in their set's line, the gravest first.</summary>
    private Fact[] OwnFacts => field ??=
    [
        .. comparison.All.Where(fact => !fact.IsMeasure && !fact.IsQuickReturn)
            .Where(fact => !fact.IsStep || comparison.Differing.Contains(fact))
            .Except(Shared.Concat(Ranges).SelectMany(same => same))
            .Where(fact => fact.MattersAmong(FactsOf(fact.Scope))),
    ];

    /// <param name="hasHeading">False if the verdict has already said in which sets nodes diverged.</param>
    public IEnumerable<OutcomeLine> Write(bool hasHeading)
    {
        // The names remember what they have said, so the parts are worded in the order in which they are printed.
        Fact[][] shared = [.. Shared.Where(same => !same[0].IsQuickReturn
            && same.Any(fact => fact.MattersAmong(FactsOf(fact.Scope))))];
        bool hasOwnHarm = OwnFacts is [{ Rank: not null }, ..];
        bool isSharedFirst = shared is [[{ Rank: { } rank }, ..], ..]
            && rank < OutcomeRank.Stall && (!hasOwnHarm || rank < OwnFacts[0].Rank);
        if (isSharedFirst) yield return DescribeShared(shared);
        if (!hasOwnHarm && Ranges is [var first, ..]) yield return DescribeRange(first);
        foreach (OutcomeLine line in DescribeSets(hasHeading && hasOwnHarm)) yield return line;
        if (!isSharedFirst && shared is not []) yield return DescribeShared(shared);

        // Beside a halt or a divergence, nobody asks for a latency.
        if (comparison.All.Any(fact => fact.IsFatal)) yield break;
        foreach (Fact[] range in Ranges.Skip(hasOwnHarm ? 0 : 1).Where(same => !same[0].IsMinor).Take(MaxRanges))
            yield return DescribeRange(range);

        // Slow transactions matter even if every set has them.
        foreach (Fact[] alike in comparison.Common)
        {
            if (alike[0].IsMeasure && alike[0].Metric == TransactionHarm.Slow.Name) yield return DescribeRange(alike);
        }
    }

    private static Fact[] WithCommonClause(Fact[] steps) => steps.DistinctBy(step => step.Clause).Count() == 1 ? steps
        : [.. steps.Select(step => step with { Clause = step.Topic })];

    private Fact[] FactsOf(FindingScope scope) => Array.FindAll(comparison.All, fact => fact.Scope == scope);

    private IEnumerable<OutcomeLine> DescribeSets(bool hasHeading)
    {
        Fact[] facts = OwnFacts;
        if (hasHeading)
        {
            Fact[] leading = [.. facts.Where(fact => fact.Topic == facts[0].Topic).DistinctBy(fact => fact.Scope)];
            if (leading.DistinctBy(fact => fact.Tell()).Count() == 1)
            {
                yield return OutcomeLine.Sentence(leading[0].Tell(Locate(leading)), leading) with { IsHeading = true };
                facts = [.. facts.Except(leading)];
            }
            else
            {
                bool sharesCause = leading.DistinctBy(fact => (fact.Label, fact.Cause)).Count() == 1;
                string cause = sharesCause ? leading[0].Cause : "";
                yield return OutcomeLine.Sentence(Summarize(leading) + cause, leading) with { IsHeading = true };
                facts = [.. facts.Select(fact => sharesCause && leading.Contains(fact) ? fact.WithoutCause : fact)];
            }
        }

        var lines = from scope in comparison.Scopes
                    let told = Choose(facts.Where(fact => fact.Scope == scope))
                    where told is not []
                    group told by Tell(told);
        foreach (IGrouping<RichText, Fact[]> line in lines)
        {
            string name = places.Name([.. line.Select(told => told[0].Scope)]);
            yield return new((hasHeading ? AnswerLines.Indent : "") + RichText.Say($"{name}: {line.Key}"),
                [.. line.SelectMany(told => told)]);
        }
    }

    /// <summary>A set's gravest facts. The fatal ones and the first of the others keep their causes.</summary>
    private static Fact[] Choose(IEnumerable<Fact> facts)
    {
        Fact[] chosen = [.. facts.Where((fact, i) => i < MaxClauses || fact.IsAlwaysTold)];
        Fact? firstOther = Array.Find(chosen, fact => !fact.IsFatal);
        return [.. chosen.Select(fact => fact.IsFatal || fact == firstOther ? fact : fact.WithoutCause)];
    }

    private static RichText Tell(IEnumerable<Fact> facts) => RichText.Join("; ", facts.Select(fact => fact.Tell()));

    private string Locate(IEnumerable<Fact> facts) => places.Locate([.. facts.Select(fact => fact.Scope)]);

    /// <summary>Says in which sets a harm occurred. If all stalled, says where that clearly lasted longest.</summary>
    private string Summarize(Fact[] harms)
    {
        StageStalls[] stalls = [.. harms.Select(fact => fact.Stalls).OfType<StageStalls>()];
        string label = harms.All(fact => fact.Label == harms[0].Label) ? harms[0].Label : harms[0].Topic;
        if (stalls.DistinctBy(each => each.IsPlanned).Count() == 1) label = StallText.Label(stalls);
        if (stalls.Length < comparison.Scopes.Length) return label + Locate(harms);

        // Any lower bound may be the longest.
        Fact[] longest = Array.FindAll(harms, fact => fact.Grade == harms.Min(other => other.Grade)
            || fact.Size!.Censoring is Statistics.CensoringKind.AtLeast);
        bool standsOut = longest.Length < harms.Length
            && harms.Max(fact => fact.Size!.Value) > ChanceFactor * harms.Min(fact => fact.Size!.Value);
        return standsOut ? $"{label} longest{Locate(longest)}" : label + Locate(harms);
    }

    private OutcomeLine DescribeShared(Fact[][] shared)
    {
        Fact[] told = Choose(shared.Select(same => same[0]));
        return OutcomeLine.Sentence($"{places.Locate(comparison.Scopes).TrimStart()}, {Tell(told)}",
            [.. shared.Where(same => told.Any(fact => fact.Label == same[0].Label)).SelectMany(same => same)]);
    }

    /// <summary>The largest value of a measure, against the smallest. The table has those between them.</summary>
    private OutcomeLine DescribeRange(Fact[] measures)
    {
        Fact[][] bySize = [.. measures.OrderBy(fact => fact.Grade).ThenByDescending(fact => fact.Size!.Value)
            .GroupBy(fact => fact.Size!.WithoutUpTo().Words, (_, same) => same.ToArray())];
        (Fact[] largest, Fact[] smallest) = (bySize[0], bySize[^1]);
        RichText text = largest[0].Tell(Locate(largest));

        // Of a measure that all sets have alike, the largest alone would seem to stand out.
        bool differsOnlyInWords = smallest[0].Grade == largest[0].Grade && comparison.Differing.Contains(largest[0]);
        if (bySize.Length == 1 || differsOnlyInWords) return OutcomeLine.Sentence(text, largest);
        return OutcomeLine.Sentence($"{text}, vs {smallest[0].Size!.WithoutUpTo()}{Locate(smallest)}",
            [.. largest, .. smallest]);
    }
}
