using System.Diagnostics.CodeAnalysis;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>One thing that happened in the runs of one set and condition, such as a stall, with the pieces of text that
/// report it.</summary>
/// <param name="Topic">What it is about, as a clause without values, such as <c>nodes diverged</c>.</param>
/// <param name="Clause">What happened, with its size.</param>
internal sealed record Fact(FindingScope Scope, string Topic, RichText Clause)
{
    /// <summary>How grave a harm is; null for a measure or an achievement, which is no harm.</summary>
    public OutcomeRank? Rank { get; init; }

    /// <summary>A more exact <see cref="Topic"/>, such as <c>sealing stalled</c>.</summary>
    [AllowNull]
    public string Label { get => field ?? Topic; init; }

    /// <summary>The stalls or pauses of one stage that it reports; null for any other fact.</summary>
    public StageStalls? Stalls { get; init; }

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

    /// <summary>Whether it says what became of nodes that were offline, restored, late or new.</summary>
    public bool IsFate { get; init; }

    /// <summary>Whether it is about nodes that the file singles out, and so is told even beside a fatal harm.</summary>
    public bool IsRequested { get; init; }

    /// <summary>Whether it only says that nodes came back as scheduled, and caught up within a minute.</summary>
    public bool IsQuickReturn { get; init; }

    /// <summary>Whether the fact occurs only in runs that halted.</summary>
    public bool AccompaniesHalt { get; init; }

    /// <summary>Whether it is a step of the plan, such as the activation.</summary>
    public bool IsStep { get; init; }

    /// <summary>Whether the fact is a fork, an incorrect seal, a halt or a divergence.</summary>
    public bool IsFatal => Rank <= OutcomeRank.Divergence;

    /// <summary>Whether it is a plain measured value, such as a latency.</summary>
    public bool IsMeasure => Rank is null && !IsStep && !IsFate;

    /// <summary>Whether its set's line has it, however many graver facts come first.</summary>
    public bool IsAlwaysTold => IsFatal || Finding?.Rule.Mention is Mention.Always || Stalls?.Longest.IsSymptom is true;

    /// <summary>Equal for facts that do not differ clearly.</summary>
    public string LikenessKey => string.Join('|', Topic, Label, Grade, RunsPhrase, Cause, Sequel?.Text);

    public Fact WithoutCause => this with { Cause = "" };

    /// <summary>The whole clause, with the count of runs and the cause.</summary>
    /// <param name="where">The sets and conditions, after a space.</param>
    public RichText Tell(RichText? where = null) => Sequel is { IsInline: true }
        ? Clause + RunsPhrase + Sequel.Text + where + Cause : Clause + RunsPhrase + where + Cause + Sequel?.Text;

    /// <summary>Whether it is worth telling beside the other facts of its set. Beside a fatal one, a latency or a short
    /// stall would only distract, and so would what a halt explains.</summary>
    public bool MattersAmong(IReadOnlyCollection<Fact> facts)
    {
        if (IsFatal || !facts.Any(other => other.IsFatal)) return true;
        int haltedRuns = facts.Where(other => other.Rank is OutcomeRank.Halt).Max(halt => halt.Count?.Runs) ?? 0;
        return Rank switch
        {
            null => IsRequested,
            OutcomeRank.Stall => Size!.Value >= Stall.OutageSeconds,
            OutcomeRank.Losses => !AccompaniesHalt && Count?.Runs > haltedRuns,
            _ => !AccompaniesHalt,
        };
    }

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
}
