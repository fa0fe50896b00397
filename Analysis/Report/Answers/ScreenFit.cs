using System.IO;

namespace FlowSim.Analysis.Report;

/// <summary>Cuts an answer to one screen. The Answer, the errors, the assumptions and the next command stay whole. The
/// warnings, a run's timeline and the table share the rest, and count what they leave out.</summary>
internal static class ScreenFit
{
    /// <summary>The lines that an answer may fill. With the command's own, such as a path, they make 30.</summary>
    public const int MaxLines = 26;

    /// <summary>Further warnings, and a timeline, leave the table so many lines.</summary>
    private const int MinTableLines = 8;

    /// <summary>Fewer events of a longer story tell nothing that the Answer does not.</summary>
    private const int MinEvents = 3;

    /// <param name="answer">With its whole table and all warnings.</param>
    /// <param name="story">The story of the only run; null for none.</param>
    public static AnswerParts Fit(AnswerParts answer, RunStory? story)
    {
        AnswerParts spaced = Cut(answer, story);
        if (spaced.Table is not { } table || (table.CutRows + table.CutColumns == 0 && HeightOf(spaced) <= MaxLines))
            return spaced;

        // The empty lines are worth more than rows that only differ.
        AnswerParts compact = Cut(answer with { IsCompact = true }, story);
        bool showsMore = CountEssentialRows(compact.Table!) > CountEssentialRows(table)
            || Worth(compact.Table!).CompareTo(Worth(table)) > 0;
        return HeightOf(spaced) > MaxLines || showsMore ? compact : spaced;

        static int CountEssentialRows(Table table) => table.Rows.Count(row => row.Kind <= RowKind.Harm);

        static (int, int, int, bool) Worth(Table table) =>
            (-table.CutMisses, table.Columns.Count, CountEssentialRows(table), table.Notes > TableNotes.None);
    }

    private static AnswerParts Cut(AnswerParts answer, RunStory? story)
    {
        int gap = answer.IsCompact ? 0 : 1;
        Table? whole = answer.Table;
        int reserved = whole is null ? 0 : gap + HeightOf(TableFit.Fit(whole, MinTableLines));
        AnswerParts rest = answer with { Table = null };
        for (int count = answer.Warnings.Count - 1; count > 0 && HeightOf(rest) + reserved > MaxLines; count--)
        {
            string more = $" (--details has {Strings.Count(answer.Warnings.Count - count, "more finding")})";
            rest = rest with { Warnings = [.. answer.Warnings.Take(count - 1), answer.Warnings[count - 1] + more] };
        }

        int events = story?.MainEvents.Count ?? 0;
        for (int count = events; count >= Math.Clamp(events, 1, MinEvents) && rest.Timeline is []; count--)
        {
            AnswerParts told = rest with { Timeline = ListEvents(story!, count) };
            if (HeightOf(told) + reserved <= MaxLines) rest = told;
        }

        return rest with { Table = whole is null ? null : TableFit.Fit(whole, MaxLines - HeightOf(rest) - gap) };
    }

    /// <summary>So many of a story's most important events, in their order.</summary>
    public static LabelledLine[] ListEvents(RunStory story, int count)
    {
        IEnumerable<LabelledLine> events = story.MainEvents.Index().OrderBy(entry => entry.Item.Kind).Take(count)
            .OrderBy(entry => entry.Index)
            .Select(entry => new LabelledLine(StoryWords.Time(entry.Item.At, story.Clock), entry.Item.Gist));
        int cut = story.MainEvents.Count - count;
        return cut == 0 ? [.. events] : [.. events, new("", $"(--details has {Strings.Count(cut, "more event")})")];
    }

    public static int HeightOf(AnswerParts answer)
    {
        using StringWriter text = new(CultureInfo.InvariantCulture);
        new AnswerWriter(text, columns: null).Write(answer);
        return text.ToString().Count('\n');
    }

    private static int HeightOf(Table? table) =>
        table is null ? 0 : TableWriter.HeightOf(TableLayout.Of(table), TerminalLines.MaxColumns) ?? MinTableLines;
}
