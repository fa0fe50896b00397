using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>One or a few sentences of an answer, with their figures. No topic can change those of another.</summary>
internal sealed record AnswerClaim(Topic Topic, ClaimRank Rank, Prose Content)
{
    public string Sentence => Content.Text;

    public ClaimPlace Place { get; init; } = Rank switch
    {
        ClaimRank.Conclusion or ClaimRank.Qualifier => ClaimPlace.Conclusion,
        ClaimRank.Detail or ClaimRank.Outline => ClaimPlace.Answer,
        _ => ClaimPlace.Details,
    };

    /// <inheritdoc cref="ResultClaim.Label"/>
    public string? Label { get; init; }

    /// <inheritdoc cref="ResultClaim.Sets"/>
    public IReadOnlyList<string> Sets { get; init; } = [];

    /// <inheritdoc cref="ResultClaim.Code"/>
    public string? Code { get; init; }

    /// <summary>Whether it only quotes the values behind the conclusion.</summary>
    public bool IsEvidence { get; init; }

    /// <summary>Whether it names the set for those who cannot take the leader.</summary>
    public bool IsAlternative { get; init; }
}

/// <summary>What one topic says about a result. Its sentences can be added, but only the composer reads them.</summary>
internal sealed record Claims(Topic Topic)
{
    public IReadOnlyList<AnswerClaim> All { get; private init; } = [];

    /// <summary>Finished claims, which may have other topics.</summary>
    public IEnumerable<AnswerClaim> Prepended { init => All = [.. value, .. All]; }

    /// <summary>The topic's own conclusion; null for none. Unless the topic leads, it becomes a detail.</summary>
    public Prose? Conclusion { init => All = With(ClaimRank.Conclusion, [value]); }

    public IEnumerable<Prose?> Qualifiers { init => All = With(ClaimRank.Qualifier, value); }

    /// <summary>Qualifiers that only quote the values behind the conclusion.</summary>
    public IEnumerable<Prose> Evidence
    {
        init => All =
            [.. All, .. value.Select(one => new AnswerClaim(Topic, ClaimRank.Qualifier, one) { IsEvidence = true })];
    }

    public IEnumerable<Prose?> Details { init => All = With(ClaimRank.Detail, value); }

    /// <summary>Details that name the set for those who cannot take the leader.</summary>
    public IEnumerable<Prose?> Alternatives
    {
        init => All = [.. All, .. value.OfType<Prose>()
            .Select(one => new AnswerClaim(Topic, ClaimRank.Detail, one) { IsAlternative = true })];
    }

    public IEnumerable<Prose?> Minor { init => All = With(ClaimRank.Minor, value); }

    /// <inheritdoc cref="ClaimPlace.Opening"/>
    public Prose? Opening { init => All = With(ClaimRank.Qualifier, [value], ClaimPlace.Opening); }

    /// <summary>A detail that is printed before the conclusion.</summary>
    public Prose? Preface { init => All = With(ClaimRank.Detail, [value], ClaimPlace.Opening); }

    /// <summary>Sentences that repeat Results, but complete the conclusion.</summary>
    public IEnumerable<Prose?> Sequels { init => All = With(ClaimRank.Minor, value, ClaimPlace.Conclusion); }

    /// <summary>Details that tell why, or how a value was computed.</summary>
    public IEnumerable<Prose?> Explanations { init => All = With(ClaimRank.Detail, value, ClaimPlace.Details); }

    /// <summary>Details that limit a figure, as rows of Assumptions.</summary>
    public IEnumerable<(string Label, Prose? Text)> Provisos { init => All = Assuming(ClaimRank.Detail, value); }

    /// <summary>Rows of Assumptions.</summary>
    public IEnumerable<(string Label, Prose? Text)> Caveats { init => All = Assuming(ClaimRank.Caveat, value); }

    /// <summary>What speaks against the leaders, in short.</summary>
    public Prose? Outline { init => All = With(ClaimRank.Outline, [value]); }

    /// <summary>Assumptions that the file states itself, which only the details repeat.</summary>
    public IEnumerable<(string Label, Prose? Text)> Stated
    {
        init => All = Assuming(ClaimRank.Caveat, value, ClaimPlace.Details);
    }

    public IEnumerable<Prose?> Drawbacks { init => All = With(ClaimRank.Drawback, value); }

    public IEnumerable<Prose?> Notes { init => All = With(ClaimRank.Note, value); }

    /// <summary>Whether its conclusion answers the scenario's question, if no earlier topic's does.</summary>
    public bool MayLead { get; init; } = true;

    /// <summary>Whether it calls something absent, or has a verdict that more seeds could qualify.</summary>
    public bool DependsOnSeeds { get; init; }

    /// <summary>The sets that the conclusion speaks well of.</summary>
    public IReadOnlyList<string> Favoured { get; init; } = [];

    /// <summary>Further sets that look good in the Answer, as those without a divergence do.</summary>
    public IReadOnlyList<string> Praised { get; init; } = [];

    /// <summary>The codes of the findings whose counts the conclusion gives.</summary>
    public IReadOnlyList<string> ToldProblems { get; init; } = [];

    /// <summary>The code of the finding that it is about. If that is told as a problem, its details are not repeated.
    /// </summary>
    public string? Finding { get; init; }

    public IReadOnlyList<SummaryTable> Tables { get; init; } = [];

    /// <summary>The source of the <see cref="KeyTable"/>; null for the usual one.</summary>
    public SummaryTable? Key { get; init; }

    /// <summary>Rows for Results with the values that it quotes, if the table there is about something else.</summary>
    public IReadOnlyList<Prose> Values { get; init; } = [];

    /// <summary>The size of the study; null for the usual wording.</summary>
    public string? Size { get; init; }

    public bool Has(ClaimRank rank) => All.Any(claim => claim.Rank == rank);

    private AnswerClaim[] With(ClaimRank rank, IEnumerable<Prose?> sentences, ClaimPlace? place = null) =>
    [
        .. All,
        .. sentences.Where(one => one?.Text is [_, ..]).Select(one => new AnswerClaim(Topic, rank, one!))
            .Select(claim => claim with { Place = place ?? claim.Place }),
    ];

    private AnswerClaim[] Assuming(
        ClaimRank rank, IEnumerable<(string Label, Prose? Text)> rows, ClaimPlace place = ClaimPlace.Assumptions) =>
    [
        .. All,
        .. rows.Where(row => row.Text is not null).Select(row =>
            new AnswerClaim(Topic, rank, row.Text!) { Place = place, Label = row.Label }),
    ];
}
