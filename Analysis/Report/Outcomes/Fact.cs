using System.Diagnostics.CodeAnalysis;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>One thing that happened in the runs of one set and condition, such as a stall, with the pieces of text that
/// report it. Facts of different sets are alike if their <see cref="LikenessKey"/> is equal, and then share a
/// clause.</summary>
/// <param name="Topic">What it is about, as a clause without values, such as <c>the chain stalled</c>.</param>
/// <param name="Say">Words some alike facts as one clause, which holds for each of them.</param>
internal sealed record Fact(FindingScope Scope, string Topic, Func<Fact[], RichText> Say)
{
    /// <summary>How grave a harm is; null for a measure or an achievement, which is no harm.</summary>
    public OutcomeRank? Rank { get; init; }

    /// <summary>A more exact <see cref="Topic"/>, such as <c>sealing stalled</c>.</summary>
    [AllowNull]
    public string Label { get => field ?? Topic; init; }

    /// <summary>The stalls or pauses of one stage that it reports; null for any other fact.</summary>
    public StageStalls? Stalls { get; init; }

    /// <summary>What follows the label to say where it is largest, such as <c> was longest</c>; null if it has no
    /// superlative of its own.</summary>
    public string? Superlative { get; init; }

    /// <summary>How large it was, such as a stall's length; null if it has no size.</summary>
    public FormattedValue? Size { get; init; }

    /// <summary>The role of the diverged nodes that <see cref="Size"/> counts; null for any other fact.</summary>
    public Role? DivergedRole { get; init; }

    /// <summary>The size class among the facts of its topic: 0 for the largest, and higher for clearly smaller
    /// ones.</summary>
    public int Grade { get; init; }

    /// <summary>The runs that have it; null for a typical value.</summary>
    public RunCount? Count { get; init; }

    /// <summary>The count as text, such as <c> in 3 of 10 runs</c>; empty if it is left out.</summary>
    public string RunsPhrase { get; init; } = "";

    /// <summary>Why it happened, after a comma; empty if that is not known.</summary>
    public string Cause { get; init; } = "";

    /// <summary>The words that follow the clause, such as <c>as planned</c>; null for none.</summary>
    public Sequel? Sequel { get; init; }

    /// <summary>Its finding; null for none.</summary>
    public FindingGroup? Finding { get; init; }

    /// <summary>The metric that would judge it under <c>decides</c>; null for none.</summary>
    public string? Metric { get; init; }

    /// <summary>Whether it is told only if no graver topic differs.</summary>
    public bool IsMinor { get; init; }

    /// <summary>Whether it is about nodes that the file singles out, and so is told even beside a fatal harm.</summary>
    public bool IsRequested { get; init; }

    /// <summary>Whether it only says that nodes came back as scheduled, and caught up within a minute.</summary>
    public bool IsQuickReturn { get; init; }

    /// <summary>Whether it is a healthy value, which is reported after everything else.</summary>
    public bool IsTypical { get; init; }

    /// <summary>Whether it holds until the runs end, so that it is reported even beside a stall.</summary>
    public bool IsLasting { get; init; }

    /// <summary>Whether the fact occurs only in runs that halted.</summary>
    public bool AccompaniesHalt { get; init; }

    /// <summary>Whether it is a step of the plan, such as the activation.</summary>
    public bool IsStep { get; init; }

    /// <summary>Whether the fact is a fork, a halt or a divergence (the gravest ranks, which sort first), beside which
    /// lesser facts hardly matter. False without a rank, and for mere exposure to divergence.</summary>
    public bool IsFatal => Rank <= OutcomeRank.Divergence && Finding?.Rule.Concern is not Concern.Exposure;

    /// <summary>Whether it is a plain measured value, such as a latency, which the table "What happened" has
    /// too.</summary>
    public bool IsMeasure => Rank is null && !IsStep && !IsRequested;

    /// <summary>Equal for the facts that one clause can tell.</summary>
    public string LikenessKey => string.Join('|', Topic, Label, Grade, RunsPhrase, Cause, Sequel?.Text);

    /// <summary>Sorts facts by size and sets their <see cref="Grade"/>. A new grade starts where a fact is smaller than
    /// the largest of the current grade by over a factor, or is censored differently.</summary>
    /// <param name="slack">A further difference that chance alone may cause, in the unit of the sizes.</param>
    public static IEnumerable<Fact> AssignGrades(IEnumerable<Fact> facts, double factor, double slack = 0)
    {
        List<List<Fact>> grades =
            Outcomes.GroupNeighbours(facts.OrderByDescending(fact => fact.Size?.Value), StartsNewGrade);
        return grades.SelectMany((alike, grade) => alike.Select(fact => fact with { Grade = grade }));

        bool StartsNewGrade(Fact top, Fact fact) =>
            top.Size?.Value > factor * fact.Size?.Value + slack || top.Size?.Censoring != fact.Size?.Censoring;
    }

    /// <summary>The size of the worst run among alike facts.</summary>
    public static RichText SayLargest(Fact[] alike) =>
        FormattedValue.Largest(alike.Select(fact => fact.Size!)).WordsWithoutIdleUpTo;

    /// <summary>Like <see cref="SayLargest"/>, for a clause such as "reached …" that already implies a maximum. It has
    /// "up to" only if the sets differ.</summary>
    public static RichText SayPeak(Fact[] alike) =>
        FormattedValue.Largest(alike.Select(fact => fact.Size!.WithoutUpTo())).WordsWithoutIdleUpTo;

    /// <summary>The typical size of alike facts: one value, or the ends of their narrow range.</summary>
    public static RichText SayTypical(Fact[] alike)
    {
        FormattedValue low = alike.MinBy(fact => fact.Size!.Value)!.Size!,
            high = alike.MaxBy(fact => fact.Size!.Value)!.Size!;
        if (low.Words.Equals(high.Words) || low.Censoring is not Statistics.CensoringKind.None) return low.Words;
        return (low.Notation.Unit == high.Notation.Unit ? low.Number : low.Words) + " to " + high.Words;
    }
}
