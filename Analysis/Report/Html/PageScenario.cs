using FlowSim.Analysis.Result;

namespace FlowSim.Analysis.Report.Html;

/// <summary>A scenario's data in the HTML report, as the script reads it.</summary>
/// <param name="Repeat">The arguments shared by all replay commands.</param>
/// <param name="Parts">The Answer tab.</param>
internal sealed record PageScenario(string Name, string Question, PageCommand Repeat, PageAnswer Parts)
{
    /// <summary>The text of "Copy answer".</summary>
    public string Markdown { get; init; } = "";

    /// <summary>The codes of all problems, for the file's overview.</summary>
    public IReadOnlyList<string> Codes { get; init; } = [];

    /// <summary>The scenario's urgency rank and labels in the file's overview.</summary>
    public Triage? Triage { get; init; }

    /// <summary>The picture of the Answer tab and of the file's overview; null if nothing was measured.</summary>
    public Chart? Main { get; init; }

    /// <summary>The Charts tab.</summary>
    public IReadOnlyList<ChartPage> Pages { get; init; } = [];

    /// <summary>The Replay tab; null if nothing happens in any run.</summary>
    public ReplayChart? Replay { get; init; }

    /// <summary>The Details tab.</summary>
    public PageDetails? Details { get; init; }

    /// <summary>The divergences behind the rates; null without an upgrade.</summary>
    public DivergenceList? Divergences { get; init; }

    /// <summary>The description of each set and condition, by name. A set without one has the values in which it
    /// differs.</summary>
    public IReadOnlyDictionary<string, string> Descriptions { get; init; } = new Dictionary<string, string>();

    /// <summary>The sets in their order, which gives their colours in the history of a check.</summary>
    public IReadOnlyList<string> Sets { get; init; } = [];

    /// <summary>The page of an answer, without its charts and its replay.</summary>
    public static PageScenario Of(ComposedAnswer answer, AnswerParts parts, AnswerDetails details, PageCommand repeat)
    {
        ScenarioResult result = answer.Source!;
        string[] recommended = [.. answer.Recommended.Select(new ArmLabels(result).SetOf).OfType<string>()];
        WinnerFlags[] winners = [.. WinnerFlags.List(answer)];
        SetDescriptions sets = new(result);
        return new PageScenario(result.Scenario, result.Question, repeat, PageAnswer.Of(parts, winners))
        {
            Markdown = MarkdownAnswer.FormatAnswer(parts, winners),
            Codes = [.. ProblemRows.InOrder(answer.Findings).Select(finding => finding.Code)],
            Triage = Triage.Of(result, answer.Findings, recommended is [] ? result.Sets : recommended),
            Details = PageDetails.Of(details),
            Divergences = (result.Divergence ?? result.RareCause?.RiskiestSample?.Result) is { } divergence
                ? DivergenceList.Of(divergence)
                : null,
            Descriptions = sets.WithConditions().UnionBy(sets.Values?.AsEnumerable() ?? [], set => set.Key)
                .ToDictionary(),
            Sets = result.Sets,
        };
    }

    /// <summary>Adds what an answer from <c>watch</c> needs besides: what the edit did, and what a reader of its copy
    /// cannot find in the scenario file.</summary>
    /// <param name="edit">Sentences that compare the edited sets with the same sets unedited.</param>
    /// <param name="freshSeeds">The seeds of a confirmation; null for other results.</param>
    public PageScenario WithSession(ScenarioResult result, IReadOnlyList<string> edit, string? freshSeeds)
    {
        List<string> lines =
            [.. edit, .. new SetDescriptions(result).Values?.Select(set => $"{set.Key}: {set.Value}") ?? []];
        if (freshSeeds is not null)
            lines.Add($"These results are of fresh seeds ({freshSeeds}), on which no set was chosen.");
        return this with
        {
            Parts = Parts with { Edit = edit },
            Markdown = Markdown + string.Concat(lines.Select(line => $"{MarkdownAnswer.Escape(line)}\n\n")),
        };
    }
}
