namespace FlowSim.Scenarios.Runbooks;

/// <summary>Prints what <c>brief</c> found: the plan's own harms, the table of mishaps, and the warnings.</summary>
internal static class BriefScreen
{
    private const string Gap = "  ";

    /// <summary>In a narrower terminal, the table's lines are left to the terminal to wrap.</summary>
    private const int MinTableWidth = 72;

    public static void Write(TextWriter output, BriefResult result, int width)
    {
        TerminalLines.WriteLine(output, BriefText.Title(result), Tone.Strong, width, Gap);
        foreach (string line in BriefText.Opening(result)) WriteLine(line);
        if (result.IsBlocked) return;

        output.Write("\n");
        foreach (string line in FormatTable([.. MishapRows.Of(result.Mishaps)], Math.Max(width, MinTableWidth)))
            output.Write($"{line.TrimEnd()}\n");
        foreach ((string name, string text) in
            BriefText.AfterTable(result).Concat(result.Fails ? [] : BriefText.Warnings(result))
                .Concat(BriefText.Assumptions(result)))
            WriteLine($"{name}: {text}");

        void WriteLine(string line) => TerminalLines.WriteLine(output, line, Tone.Plain, width, Gap);
    }

    /// <summary>A row's advice stands below its title, and only once for neighbours that share it.</summary>
    private static IEnumerable<string> FormatTable(MishapRow[] rows, int width)
    {
        if (rows.Length == 0) yield break;
        int bearsWidth = rows.Select(row => row.Bears).Append(MishapRows.Headings[1]).Max(text => text.Length);
        int titleWidth = Math.Min(rows.Max(row => row.Title.Length), (width - bearsWidth) * 53 / 100);
        int harmWidth = width - titleWidth - bearsWidth - (2 * Gap.Length);
        yield return Join(MishapRows.Headings[0], MishapRows.Headings[1], MishapRows.Headings[2]);
        foreach ((int index, MishapRow row) in rows.Index())
        {
            bool hasAdvice = row.Advice.Length > 0 && row.Advice != rows.ElementAtOrDefault(index + 1)?.Advice;
            int sharing = rows[..(index + 1)].Reverse().TakeWhile(other => other.Advice == row.Advice).Count();
            string advice =
                sharing == 1 ? row.Advice : FormattableString.Invariant($"For these {sharing}: {row.Advice}");
            string[] left = [.. TerminalLines.Wrapped(row.Title, titleWidth, " "),
                .. hasAdvice ? TerminalLines.Wrapped(Gap + advice, titleWidth, Gap) : []];
            string[] right = [.. row.Harms.SelectMany(harm => TerminalLines.Wrapped(harm, harmWidth, Gap))];
            for (int line = 0; line < Math.Max(left.Length, right.Length); line++)
                yield return Join(left.ElementAtOrDefault(line), line == 0 ? row.Bears : "",
                    right.ElementAtOrDefault(line));
        }

        string Join(string? title, string bears, string? harm) =>
            $"{(title ?? "").PadRight(titleWidth)}{Gap}{bears.PadRight(bearsWidth)}{Gap}{harm}";
    }
}
