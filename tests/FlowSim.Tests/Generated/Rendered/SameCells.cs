using System.Text.RegularExpressions;
using static FlowSim.Tests.Generated.TextSearch;

namespace FlowSim.Tests.Generated;

/// <summary>The terminal at every width, Markdown and the report's first tab have the same parts and cells, and
/// result.json has their Answer.</summary>
/// <remarks>Each format is reduced to a list of texts: one for each part, and one for each column of its table.
/// </remarks>
internal static class SameCells
{
    private static readonly int[] Widths = [60, 80, 120];

    public static IEnumerable<string> Violations(RenderedStudy study)
    {
        string answer = string.Join("\n\n", TerminalParts(study.Terminal));
        List<string> violations =
        [
            .. Differences("the terminal", study.Parts, OfTerminal(answer, study.Parts)),
            .. Differences("Markdown", study.Parts, OfMarkdown(study.Markdown, study.Parts)),
            .. Widths.SelectMany(width => AtWidth(study.Parts, width)),
        ];
        if (!FromQuestion(study.Details).StartsWith($"{answer}\n\nDetails\n", StringComparison.Ordinal))
            violations.Add("--details does not begin with the default answer");
        if (!study.Data.Result.Text("answer")!.Equals(string.Join('\n', study.Parts.Answer), StringComparison.Ordinal))
            violations.Add($"result.json has another Answer: {study.Data.Result.Text("answer")}");
        return violations.Concat(InDetails(study));
    }

    /// <summary>A text without what differs by layout: white space, and the colons after labels.</summary>
    public static string Bare(string text) =>
        string.Concat(text.Where(letter => !char.IsWhiteSpace(letter) && letter != ':'));

    private static IEnumerable<string> InDetails(RenderedStudy study)
    {
        string blocks = Bare(BlockText.Of(study.DetailBlocks));
        if (!Bare(BlockText.OfTerminal(study.Details.Split("\nDetails\n")[^1])).Contains(blocks))
            yield return "the details have other blocks in the terminal than in the report";
        if (!Bare(BlockText.OfMarkdown(WithoutMarkup(study.Markdown.Split("\n## Details")[^1]))).Contains(blocks))
            yield return "the details have other blocks in Markdown than in the report";
    }

    private static string WithoutMarkup(string markdown) => Regex.Replace(markdown, @"(?m)^- |\*\*|\\(.)", "$1");

    private static IEnumerable<string> AtWidth(AnswerParts parts, int width)
    {
        using StringWriter output = new();
        new AnswerWriter(output, width).Write(parts);
        string text = output.ToString(), format = $"a terminal of {Choices.Text(width)} columns";
        return Differences(format, parts, OfTerminal(text, parts)).Concat(text.Split("\nNext\n")[0].Split('\n')
            .Where(line => line.Length > width && line.Trim().Contains(' '))
            .Select(line => $"too wide for {format}: {line}"));
    }

    private static IEnumerable<string> Differences(string format, AnswerParts parts, IEnumerable<string> read) =>
        read.Select(Bare).Append("its end").Zip(OfPage(parts).Select(Bare).Append("its end"))
            .Where(pair => pair.First != pair.Second).Take(1)
            .Select(pair => $"{format} has {pair.First} where the report has {pair.Second}");

    private static IEnumerable<string> OfPage(AnswerParts parts) =>
    [
        parts.Question + string.Concat(parts.Errors), .. Part("Answer", parts.Answer),
        .. Part("Sets", [.. parts.Sets.Select(row => row.Label + row.Text)]),
        .. OfPage("Results", parts.Results), .. OfPage("Problems", parts.Problems),
        .. Part("Bounds", [.. parts.Bounds.Select(row => row.Label + row.Text)]),
        .. Part("Assumptions", [.. parts.Assumptions.Select(row => row.Label + row.Text)]),
        .. Part("Next", [.. parts.Next.Select(row => WithoutPaths($"{row.Label} {row.Text}"))]),
    ];

    private static string[] Part(string name, IReadOnlyList<string> lines) =>
        lines is [] ? [] : [name + string.Concat(lines)];

    private static string[] OfPage(string name, KeyTable? table)
    {
        if (table is null) return [];
        string prose =
            table.Heading(name) + BlockText.Of(table.Blocks) + string.Concat(table.Sentences.Concat(table.Notes));
        if (table.Rows is []) return [prose];
        return
        [
            prose,
            string.Join('|', [table.Corner, .. table.Rows.Select(row => (row.IsSubRow ? "…" : row.Group) + row.Label)]),
            .. table.Columns.Select(column =>
                string.Join('|', [column.Group + column.Heading, .. column.Cells.Select(cell => cell.Text)])),
        ];
    }

    /// <summary>Only the terminal's commands have the paths of this machine.</summary>
    private static string WithoutPaths(string commands) =>
        Pattern(@"(?<=flowsim \w+ ).*?(?= --scenario)| --out .*?(?= --|\n|$)").Replace(commands, "");

    private static IEnumerable<string> OfMarkdown(string file, AnswerParts page)
    {
        // Only Markdown has the winner's flags, which CopyingTests checks.
        foreach (string part in file.Split("\n## Details")[0].Split("\n## ").Where(part => !part.Says("^Flags of ")))
        {
            if (part.Says("^Results") && page.Results is { Blocks: [_, ..] })
            {
                yield return BlockText.OfMarkdown(WithoutMarkup(part));
                continue;
            }

            ILookup<bool, string> isRow = part.Split('\n').ToLookup(line => line.StartsWith('|'));
            string prose = WithoutMarkup(string.Join('\n', isRow[false]));
            yield return part.Says("^Next") ? WithoutPaths(prose) : prose;
            string[][] rows = [.. isRow[true].Where((_, i) => i != 1).Select(line => line.Split('|')[1..^1])];
            foreach (int column in Enumerable.Range(0, rows.FirstOrDefault([]).Length))
                yield return string.Join('|', rows.Select(row => WithoutMarkup(row[column])));
        }
    }

    private static string FromQuestion(string output) => output[Pattern(@"(?m)^tiny: .*\?$").Match(output).Index..];

    /// <summary>The parts of an answer, without the closing lines.</summary>
    private static IEnumerable<string> TerminalParts(string output) =>
        Pattern(@"\n\n(?=\S)").Split(
            Pattern(@"\n(?=\d+ runs? simulated|Results: |Report: )").Split(FromQuestion(output))[0].TrimEnd());

    private static IEnumerable<string> OfTerminal(string output, AnswerParts page) => TerminalParts(output)
        .SelectMany(part => Pattern(@"^\w+").Match(part).Value switch
        {
            "Results" when page.Results is { Blocks: [_, ..] } => [BlockText.OfTerminal(part)],
            "Results" when page.Results is { Rows: [_, ..] } table => new TerminalTable(part, table).Read("Results"),
            "What" or "Other" when page.Problems is { Rows: [_, ..] } table =>
                new TerminalTable(part, table).Read("Problems"),
            "Next" => [WithoutPaths(part)],
            _ => [part],
        });
}
