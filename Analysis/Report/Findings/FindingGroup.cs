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
        new(Code, label: null, Severity, detect: _ => [], say: text => text.Each(), meaning: "");

    public IReadOnlyList<Occurrence> Occurrences { get; init; } = [];

    /// <summary>Whether it affects the exit code.</summary>
    public bool Fails => Occurrences.Any(occurrence => occurrence.Status is not ResultStatus.Ok);

    /// <summary>Whether the report's conclusion already states this finding.</summary>
    public bool IsInAnswer => Occurrences.Any(occurrence => occurrence.IsInAnswer);

    /// <summary>Whether some of its runs had the problem only after an upgrade's observation window.</summary>
    public bool IsLate => Occurrences.Any(occurrence => occurrence.IsLate);

    /// <summary>Whether the table "What happened" counts its runs by set. Otherwise its row there is just its
    /// sentence.</summary>
    public bool CountsRuns => Occurrences.Count > 0 && Rule.Label is not null
        && Occurrences.All(occurrence => occurrence is { Scope.Set: not null, Evidence: { Runs: > 0, OfRuns: > 0 } });

    public string Kind => Severity switch
    {
        FindingSeverity.Error => "Error",
        FindingSeverity.Note => "Note",
        _ => "Warning",
    };

    /// <summary>The printed line, such as <c>Warning: Sealing stopped in 2 of 3 runs, at 99 s. [halt]</c></summary>
    public string Line => Code.Length == 0 ? Text : $"{Kind}: {Text} [{Code}]";

    public static FindingGroup Of(FindingRule rule, Occurrence[] found, ScenarioResult result, bool isShort) =>
        new(rule.Code, IsNote(found) ? FindingSeverity.Note : rule.Severity,
            rule.Say(new FindingText(result, found, isShort)) + AffectedRuns.CauseSentence(rule, found))
        {
            Rule = rule,
            Occurrences = found,
        };

    /// <summary>A line for each set and condition in which "What happened" counts it.</summary>
    public IEnumerable<string> LinesByScope(ScenarioResult result) => Occurrences.Where(_ => CountsRuns)
        .GroupBy(occurrence => occurrence.Scope)
        .Select(same => Of(Rule, [.. same], result, isShort: false).Line);

    /// <summary>Whether the finding is only a note, as the Answer states it already, or it merely follows from a
    /// divergence.</summary>
    private static bool IsNote(Occurrence[] found) =>
        found.Any(occurrence => occurrence.IsInAnswer) || found.All(occurrence => occurrence.FollowsDivergence);

    /// <summary>The findings of result.json, one per occurrence.</summary>
    /// <param name="result">The result, with the labels of its arms.</param>
    /// <param name="setOf">Maps a label to its set.</param>
    public IEnumerable<ResultFinding> Findings(ScenarioResult result, Func<string?, string?> setOf) =>
        from occurrence in Occurrences
        select new ResultFinding(Code, Severity, occurrence.Scope with { Set = setOf(occurrence.Scope.Set) },
            occurrence.Evidence)
        {
            Status = occurrence.Status,
            Message = Rule.Say(new FindingText(result, [occurrence], isShort: false)).Text,
            Example = occurrence.Keys is [var first, ..] ? first : null,
            Causes = AffectedRuns.Causes(Rule, occurrence),
        };
}
