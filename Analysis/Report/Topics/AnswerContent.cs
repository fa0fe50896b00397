using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>One or a few sentences of an answer, with the measured values in them.</summary>
/// <param name="Label">The key that changes an assumption; null for other claims.</param>
internal sealed record AnswerClaim(Section Section, RichText Content, string? Label = null)
{
    public string Sentence => Content.Text;
}

/// <summary>The sentences and tables that topics contribute to an answer, by <see cref="Section"/>. Null sentences are
/// skipped.</summary>
internal sealed record AnswerContent
{
    /// <summary>Whether the scenario passes or fails.</summary>
    public RichText? Opening { get; init; }

    public IEnumerable<RichText?> Verdict { get; init; } = [];

    public IEnumerable<RichText?> Evidence { get; init; } = [];

    /// <summary>Further evidence, which is the first to be cut.</summary>
    public IEnumerable<RichText?> Extras { get; init; } = [];

    public IReadOnlyList<OutcomeLine> Outcomes { get; init; } = [];

    public IEnumerable<RichText?> Reasons { get; init; } = [];

    public IEnumerable<RichText?> Details { get; init; } = [];

    public IEnumerable<RichText?> Drawbacks { get; init; } = [];

    public IEnumerable<RichText?> Notes { get; init; } = [];

    /// <summary>The sets that the verdict presents as good choices.</summary>
    public IReadOnlyList<string> Recommended { get; init; } = [];

    /// <summary>The set that the verdict offers to those who cannot accept the leader; null for none.</summary>
    public string? NextChoice { get; init; }

    /// <summary>The codes of the findings whose runs the verdict counts. The outcomes do not count them again.
    /// </summary>
    public IReadOnlyList<string> CountedProblems { get; init; } = [];

    /// <summary>Whether the verdict says in which sets nodes diverged.</summary>
    public bool NamesDivergedSets { get; init; }

    public IReadOnlyList<SummaryTable> Tables { get; init; } = [];

    /// <summary>Lines for the details, with values that the table lacks.</summary>
    public IReadOnlyList<RichText> Values { get; init; } = [];

    /// <summary>The size of the study; null for the usual wording.</summary>
    public string? Size { get; init; }

    /// <summary>Concatenates two contents, section by section. The recommended sets and the size are not
    /// concatenated: each comes from the first content that has it.</summary>
    public static AnswerContent operator +(AnswerContent first, AnswerContent? second) => second is null ? first : new()
    {
        Opening = first.Opening ?? second.Opening,
        Verdict = [.. first.Verdict, .. second.Verdict],
        Evidence = [.. first.Evidence, .. second.Evidence],
        Extras = [.. first.Extras, .. second.Extras],
        Outcomes = [.. first.Outcomes, .. second.Outcomes],
        Reasons = [.. first.Reasons, .. second.Reasons],
        Details = [.. first.Details, .. second.Details],
        Drawbacks = [.. first.Drawbacks, .. second.Drawbacks],
        Notes = [.. first.Notes, .. second.Notes],
        Recommended = first.Recommended is [] ? second.Recommended : first.Recommended,
        NextChoice = first.NextChoice ?? second.NextChoice,
        NamesDivergedSets = first.NamesDivergedSets || second.NamesDivergedSets,
        CountedProblems = [.. first.CountedProblems, .. second.CountedProblems],
        Tables = [.. first.Tables, .. second.Tables],
        Values = [.. first.Values, .. second.Values],
        Size = first.Size ?? second.Size,
    };

    /// <summary>The sentences that are no part of the Answer, in the order of the sections.</summary>
    public IEnumerable<AnswerClaim> ListOtherClaims() =>
    [
        .. ClaimsIn(Section.Details, Details), .. ClaimsIn(Section.Drawbacks, Drawbacks),
        .. ClaimsIn(Section.Notes, Notes),
    ];

    private static IEnumerable<AnswerClaim> ClaimsIn(Section section, IEnumerable<RichText?> sentences) =>
        sentences.Where(sentence => sentence?.Text is [_, ..]).Select(text => new AnswerClaim(section, text!));
}
