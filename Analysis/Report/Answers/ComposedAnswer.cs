using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>A result's summary in words and tables, as <see cref="ResultText"/> builds it. Every report format prints
/// from it.</summary>
public sealed record ComposedAnswer
{
    private static readonly Section[] AnswerSections =
        [Section.Verdict, Section.Evidence, Section.Outcomes, Section.Reasons];

    /// <summary>Every sentence. The other properties are views of this list.</summary>
    internal IReadOnlyList<AnswerClaim> Claims { get; init; } = [];

    /// <summary>The Answer as running text: the verdict, the outcomes and the reasons.</summary>
    public string Answer => string.Join(' ', ListSentences(AnswerSections));

    /// <summary>The Answer as the reports print it.</summary>
    internal string[] Lines => ListLines(AnswerSections);

    /// <summary>The outcomes that the Answer tells.</summary>
    internal IReadOnlyList<Fact> Facts { get; init; } = [];

    /// <summary>The scenario and its question.</summary>
    internal string Title { get; init; } = "";

    /// <summary>The size of the study, such as <c>94 nodes, 4 sets x 10 seeds</c>.</summary>
    internal string SizeText { get; init; } = "";

    /// <summary>The findings, most severe first.</summary>
    internal IReadOnlyList<FindingGroup> Findings { get; init; } = [];

    /// <summary>The result that it describes.</summary>
    internal ScenarioResult? Source { get; init; }

    internal AnswerContext Context { get; init; } = new();

    /// <summary>What every format prints first, on one screen.</summary>
    internal AnswerParts Parts => ScreenFit.Fit(Composer.PartsOf(this), Context.Story);

    /// <summary>What <c>--details</c> adds.</summary>
    internal AnswerDetails DetailParts => Composer.DetailsOf(this);

    /// <summary>The labels of the sets that the verdict favours.</summary>
    internal IReadOnlyList<string> Recommended { get; init; } = [];

    /// <summary>Sentences that complete the Answer.</summary>
    public IReadOnlyList<string> Details => ListSentences(Section.Details);

    internal IReadOnlyList<SummaryTable> Tables { get; init; } = [];

    /// <summary>Whether a command prints its own tables instead of those of the details.</summary>
    internal bool OmitsTables { get; init; }

    /// <summary>Further values in words, for the details.</summary>
    internal IReadOnlyList<RichText> Values { get; init; } = [];

    /// <summary>Trade-offs of the verdict, each naming its set.</summary>
    public IReadOnlyList<string> Drawbacks => ListSentences(Section.Drawbacks);

    internal IEnumerable<AnswerClaim> ClaimsIn(params Section[] sections) =>
        Claims.Where(claim => sections.Contains(claim.Section));

    internal string[] ListLines(params Section[] sections) =>
        [.. ClaimsIn(sections).SelectMany(claim => AnswerLines.Split(claim.Sentence))];

    internal string[] ListSentences(params Section[] sections) =>
        [.. ClaimsIn(sections).Select(claim => AnswerLines.InOneLine(claim.Sentence))];
}
