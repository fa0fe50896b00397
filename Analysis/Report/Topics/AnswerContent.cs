using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>One or a few sentences of an answer, with the measured values in them.</summary>
/// <param name="Label">The label of its row in Assumptions; null for other claims.</param>
internal sealed record AnswerClaim(Section Section, RichText Content, string? Label = null)
{
    public string Sentence => Content.Text;
}

/// <summary>The sentences and tables that topics contribute to an answer, by <see cref="Section"/>. Null sentences are
/// skipped.</summary>
internal sealed record AnswerContent
{
    public IEnumerable<RichText?> Verdict { get; init; } = [];

    public IEnumerable<RichText?> Evidence { get; init; } = [];

    public IEnumerable<RichText?> Outcomes { get; init; } = [];

    public IEnumerable<RichText?> Reasons { get; init; } = [];

    public IEnumerable<(string Label, RichText? Text)> Assumptions { get; init; } = [];

    public IEnumerable<RichText?> Details { get; init; } = [];

    public IEnumerable<RichText?> Drawbacks { get; init; } = [];

    public IEnumerable<RichText?> Notes { get; init; } = [];

    /// <summary>The sets that the verdict presents as good choices.</summary>
    public IReadOnlyList<string> Recommended { get; init; } = [];

    /// <summary>The codes of the findings whose runs the verdict counts. The outcomes do not count them again.
    /// </summary>
    public IReadOnlyList<string> CountedProblems { get; init; } = [];

    public IReadOnlyList<SummaryTable> Tables { get; init; } = [];

    /// <summary>The source of the <see cref="KeyTable"/>; null for the usual one.</summary>
    public SummaryTable? KeyTableSource { get; init; }

    /// <summary>Extra lines for Results with values that the sentences quote, if its table is about something
    /// else.</summary>
    public IReadOnlyList<RichText> Values { get; init; } = [];

    /// <summary>The size of the study; null for the usual wording.</summary>
    public string? Size { get; init; }

    /// <summary>Concatenates two contents, section by section. The recommended sets, the key table and the size are not
    /// concatenated: each comes from the first content that has it.</summary>
    public static AnswerContent operator +(AnswerContent first, AnswerContent? second) => second is null ? first : new()
    {
        Verdict = [.. first.Verdict, .. second.Verdict],
        Evidence = [.. first.Evidence, .. second.Evidence],
        Outcomes = [.. first.Outcomes, .. second.Outcomes],
        Reasons = [.. first.Reasons, .. second.Reasons],
        Assumptions = [.. first.Assumptions, .. second.Assumptions],
        Details = [.. first.Details, .. second.Details],
        Drawbacks = [.. first.Drawbacks, .. second.Drawbacks],
        Notes = [.. first.Notes, .. second.Notes],
        Recommended = first.Recommended is [] ? second.Recommended : first.Recommended,
        CountedProblems = [.. first.CountedProblems, .. second.CountedProblems],
        Tables = [.. first.Tables, .. second.Tables],
        KeyTableSource = first.KeyTableSource ?? second.KeyTableSource,
        Values = [.. first.Values, .. second.Values],
        Size = first.Size ?? second.Size,
    };

    /// <summary>Every sentence, in the order of the sections.</summary>
    public IEnumerable<AnswerClaim> ListClaims() =>
    [
        .. ClaimsIn(Section.Verdict, Verdict), .. ClaimsIn(Section.Evidence, Evidence),
        .. ClaimsIn(Section.Outcomes, Outcomes),
        .. ClaimsIn(Section.Reasons, Reasons),
        .. Assumptions.SelectMany(row => ClaimsIn(Section.Assumptions, [row.Text], row.Label)),
        .. ClaimsIn(Section.Details, Details), .. ClaimsIn(Section.Drawbacks, Drawbacks),
        .. ClaimsIn(Section.Notes, Notes),
    ];

    private static IEnumerable<AnswerClaim> ClaimsIn(Section section,
        IEnumerable<RichText?> sentences, string? label = null) =>
        sentences.Where(sentence => sentence?.Text is [_, ..]).Select(text => new AnswerClaim(section, text!, label));
}
