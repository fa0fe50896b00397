using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>Every mark in a table has a legend, and every legend a mark. No bound has an asterisk.</summary>
internal static class MarkLegends
{
    /// <summary>Any symbol but those of numbers, comparisons and punctuation, and the words that qualify a figure.
    /// </summary>
    private const string Mark = @"(?!(?<=[a-z\d] )[≤≥] )[^\w\s.,:;%/()\[\]+='@\\-]"
        + @"|until halt|(?<=\()n(?==)|(?<=. )inconclusive"
        + "|(?<=verdict: )(likely|small|ahead|behind|censored|mixed)";

    public static IEnumerable<string> Violations(RenderedStudy study) =>
    [
        .. InTable(study.Parts.Results), .. InTable(study.Parts.Problems),
        .. from cell in study.Figures.Concat(study.DetailCells)
           where cell.Text.Says(@"\*") && !study.Details.Says(@"(?m)^\*(?!.*(bound|at least|censored))")
           select $"an asterisk for a bound, or without a legend: {cell}",
        .. from cell in study.Figures.Where(shownCell => shownCell.InBlock is null)
           where cell.Text.Says(@"\([\d.+-]+(-| to )[\d.+-]+%?\)") && !$"{cell.Caption} {cell.Heading}".Says(@"\d% CI")
           select $"an interval without its level: {cell}",
    ];

    private static string TextOf(ShownCell cell) =>
        $"{cell.Row}\n{cell.Heading}\n{cell.Text}\n{cell.InBlock?.Change}\nverdict: {cell.InBlock?.Verdict}";

    private static IEnumerable<string> InTable(KeyTable? table)
    {
        if (table is null) return [];
        string shown = string.Join('\n',
            ShownCell.In(table).Select(TextOf).Concat(table.Blocks.SelectMany(block => block.Notes)));
        HashSet<string> marks = [.. Pattern(Mark).Matches($"{table.Caption}\n{shown}").Select(mark => mark.Value)];
        string[] explained = [.. table.Notes.Select(note => Pattern(@"^[^\w']|^[a-z ]+(?=:)").Match(note).Value)];
        return marks.Except([.. explained, "…"]).Select(mark => $"no legend for '{mark}'")
            .Concat(explained.Where(mark => mark.Says(@"^\W") && !marks.Contains(mark))
                .Select(mark => $"a legend for the unused '{mark}'"));
    }
}
