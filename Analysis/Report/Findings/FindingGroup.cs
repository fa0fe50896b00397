using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report;

/// <summary>All occurrences of one kind of finding in a result, such as the halts in every set and condition, with the
/// sentence that every format prints for them.</summary>
/// <param name="Code">The finding's code; empty for free text from the caller.</param>
/// <param name="Severity">Determines where the finding is printed.</param>
/// <param name="Content">One plain sentence, or a few.</param>
internal sealed record FindingGroup(string Code, FindingSeverity Severity, RichText Content)
{
    public string Text => Content.Text;

    /// <summary>The rule that detected it. Free text gets an empty rule.</summary>
    public FindingRule Rule { get; private init; } =
        new(Code, label: null, Severity, detect: _ => [], say: text => text.JoinDetailSentences(), meaning: "");

    public IReadOnlyList<Occurrence> Occurrences { get; init; } = [];

    /// <summary>Whether it affects the exit code.</summary>
    public bool FailsCheck => Occurrences.Any(occurrence => occurrence.Status is not ResultStatus.Ok);

    /// <summary>Whether the report's conclusion already states this finding.</summary>
    public bool IsInAnswer => Occurrences.Any(occurrence => occurrence.IsInAnswer);

    /// <summary>Whether some of its runs had the problem only after an upgrade's observation window.</summary>
    public bool IsLate => Occurrences.Any(occurrence => occurrence.IsAfterWindow);

    /// <summary>Whether the table counts its runs by set. Otherwise it is a sentence below the table.</summary>
    public bool HasRunCounts => Occurrences.Count > 0 && Rule.Label is not null
        && Occurrences.All(occurrence => occurrence is { Scope.Set: not null, Evidence: { Runs: > 0, OfRuns: > 0 } });

    public string SeverityLabel => Severity switch
    {
        FindingSeverity.Error => "Error",
        FindingSeverity.Note => "Note",
        _ => "Warning",
    };

    /// <summary>The printed line, such as <c>Warning: Sealing stopped in 2 of 3 runs, at 99 s. [halt]</c></summary>
    public string Line => Code.Length == 0 ? Text : $"{SeverityLabel}: {Text} [{Code}]";

    public static FindingGroup Of(FindingRule rule, Occurrence[] occurrences, ScenarioResult result, bool isShort) =>
        new(rule.Code, IsNote(occurrences) ? FindingSeverity.Note : rule.Severity,
            rule.Say(new FindingText(result, occurrences, isShort)) + AffectedRuns.CauseSentence(rule, occurrences))
        {
            Rule = rule,
            Occurrences = occurrences,
        };

    /// <summary>A line for each set and condition in which the table counts it.</summary>
    public IEnumerable<string> LinesByScope(ScenarioResult result) => Occurrences.Where(_ => HasRunCounts)
        .GroupBy(occurrence => occurrence.Scope)
        .Select(sameScope => Of(Rule, [.. sameScope], result, isShort: false).Line);

    /// <summary>Whether the finding is only a note, as the Answer states it already, or it merely follows from a
    /// divergence.</summary>
    private static bool IsNote(Occurrence[] occurrences) =>
        occurrences.Any(occurrence => occurrence.IsInAnswer)
            || occurrences.All(occurrence => occurrence.FollowsDivergence);

    /// <summary>The findings of result.json, one per occurrence.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    /// <param name="setOf">Maps a label to its set.</param>
    public IEnumerable<ResultFinding> ToResultFindings(ScenarioResult result, Func<string?, string?> setOf) =>
        from occurrence in Occurrences
        select new ResultFinding(Code, Severity, occurrence.Scope with { Set = setOf(occurrence.Scope.Set) },
            occurrence.Evidence)
        {
            Status = occurrence.Status,
            Message = Rule.Say(new FindingText(result, [occurrence], isShort: false)).Text,
            Example = occurrence.RunKeys is [var first, ..] ? first : null,
            Causes = occurrence.ListCauses(),
        };
}
