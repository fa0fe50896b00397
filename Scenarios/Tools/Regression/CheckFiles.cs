using System.Text;
using FlowSim.Scenarios.Output;
using FlowSim.Scenarios.Running;

namespace FlowSim.Scenarios.Regression;

/// <summary>The report files of a check, for CI systems and other tools.</summary>
internal static class CheckFiles
{
    /// <summary>Deletes the previous check's files, so that they are not mistaken for current ones if this check
    /// aborts.</summary>
    internal static void Delete(RunOptions run) => ResultsFolder.Remove(run.Out, run.File, CheckReports.All);

    /// <summary>Writes the reports into the scenario file's results folder.</summary>
    /// <param name="source">See <see cref="CheckReports.SourceOf"/>.</param>
    /// <returns>The check, changed from passed to incomplete if a file could not be written.</returns>
    internal static Check Write(RunOptions run, Check check, PageReport page, string source, Action<string> reportError)
    {
        ResultsFolder folder = new(run.Out, reportError, hasFigures: false);
        page.News = CheckSummary.ValuesOf(check);
        // Write the HTML report first, so that the other files can report its absence.
        if (!page.IsEmpty) folder.Write(check.File, page);
        check = WithWriteFailure();
        folder.Write(check.File, CheckReports.Json, stream => CheckJson.Write(stream, check), source);
        folder.Write(check.File, CheckReports.Xml, stream => CheckXml.Write(stream, check), source);
        folder.Write(check.File, CheckReports.Markdown,
            stream => stream.Write(Encoding.UTF8.GetBytes(CheckMarkdown.Text(check))), source);
        return WithWriteFailure();

        Check WithWriteFailure() =>
            folder.HasFailed && check.HasPassed
                ? check with { WhyIncomplete = IncompleteReason.ReportsMissing } : check;
    }
}

/// <summary>The check's result for one parameter set, which CI tools show as a test case.</summary>
/// <param name="Lines">The differences from the baseline, most important first; empty if there are none.</param>
internal sealed record CheckedSet(string Scenario, string Set, IReadOnlyList<string> Lines)
{
    /// <summary>Limits the metrics listed per set; check.json has all of them.</summary>
    private const int MaxListedMetrics = 12;

    /// <summary>All sets, in the order of the plan.</summary>
    public static IReadOnlyList<CheckedSet> List(Check check)
    {
        ILookup<(string, string), ChangedMetric> changedMetrics =
            check.ChangedMetrics.ToLookup(change => (change.Scenario, change.Set));
        ILookup<(string, string), RunNote> missed =
            check.NewlyMissed.ToLookup(note => (note.Run.Scenario, note.Run.Set));
        return [.. check.Runs.GroupBy(run => (run.Key.Scenario, run.Key.Set))
            .Select(runs => Describe(runs.Key.Scenario, runs.Key.Set, [.. runs]))];

        CheckedSet Describe(string scenario, string set, ComparedRun[] runs)
        {
            List<string> lines =
            [
                .. CheckText.DescribeSet(check, runs, includeSafety: true),
                .. CheckText.DescribeUnexpectedSymptoms(runs),
                .. CheckText.DescribeViolations(check.Bounds.Where(bound => bound.BelongsTo(scenario, set))),
            ];
            if (check.Story is { } story && runs.Any(run => run.Key == story.Run))
                lines.AddRange(story.LinesAtWidth(null));
            if (runs.Contains(check.RunToReplay)) lines.AddRange(check.FirstDifferenceLines);
            lines
                .AddRange(changedMetrics[(scenario, set)].Where((change, i) => change.IsPrimary || i < MaxListedMetrics)
                .Select(CheckText.DescribeMetric));
            lines.AddRange(missed[(scenario, set)].Select(note => note.Line));
            lines.AddRange(check.ReversalsByScenario?[scenario] ?? []);
            return new CheckedSet(scenario, set, lines);
        }
    }
}

/// <summary>A check as Markdown, for a CI job summary.</summary>
internal static class CheckMarkdown
{
    /// <summary>The summary's size limit. GitHub drops one above 1 MiB, and other job steps add to it.</summary>
    public const int MaxBytes = 900_000;

    private const int MaxChangedMetrics = 100;

    /// <summary>Formats a check, most important lines first, because long text is truncated.</summary>
    public static string Text(Check check)
    {
        StringBuilder text = new();
        int bytes = 0, omitted = 0;
        IEnumerable<string> findings =
            check.Findings.Select(entry => $"{entry.Scenario}: {CheckText.DescribeFinding(entry.Finding)}");
        foreach (string line in ComparisonLines(check).Concat(NewSeedText.MarkdownLines(check))
            .Concat(BulletList("Bounds:", CheckText.Bounds(check)))
            .Concat(BulletList("Findings, accepted or not:", findings)))
        {
            int lineBytes = Encoding.UTF8.GetByteCount(line) + 1;
            if (omitted > 0 || bytes + lineBytes > MaxBytes)
            {
                omitted++;
                continue;
            }

            bytes += lineBytes;
            text.Append(line).Append('\n');
        }

        if (omitted > 0)
            text.Append(CultureInfo.InvariantCulture, $"\n{omitted} more lines: see {CheckReports.Json}.\n");
        return text.ToString();
    }

    private static IEnumerable<string> ComparisonLines(Check check)
    {
        yield return "### " + Quote.Markdown($"{Path.GetFileName(check.File)}: {CheckText.Answer(check)}");
        if (check.WhyIncomplete is { } why) yield return $"\n**{Quote.Markdown(IncompleteReason.Text(why))}**";
        foreach (string line in BulletList("", check.RunsWithoutResult.Select(note => note.Line))) yield return line;
        if (check.HasPassed) yield break;
        foreach (string line in BulletList("", CheckText.Changes(check))) yield return line;
        foreach (string line in BulletList("Changed in the file:", check.Edits)) yield return line;
        foreach (string line in BulletList("Failures with new seeds:", check.NewSeedFailures.Select(note => note.Line)))
            yield return line;
        if (check.Story is { } story)
            yield return $"\nWhat happened:\n\n    {string.Join("\n    ", story.LinesAtWidth(null))}";
        if (check.FirstDifferenceLines.Count > 0)
            yield return $"\nFirst difference:\n\n```text\n{string.Join('\n', check.FirstDifferenceLines)}\n```";
        else if (CheckText.DiffCommandFor(check) is { } command)
            yield return $"\nTo find the first difference: {Quote.Markdown(command, MarkdownPlace.Code)}";
        foreach (string line in BulletList("Reversed verdicts:", check.ReversedVerdicts)) yield return line;
        if (check is { WhyIncomplete: null, HasChanged: true })
            yield return "\nTo accept the change: "
                + Quote.Markdown(CheckText.AcceptCommand(check), MarkdownPlace.Code);
        if (CheckText.TabulateChanges(check, MaxChangedMetrics) is { } changedMetrics)
        {
            yield return "\nMetrics that changed by more than their margin:\n";
            using StringWriter table = new();
            changedMetrics.WriteMarkdown(table);
            foreach (string line in table.ToString().TrimEnd().Split('\n')) yield return line;
        }

        foreach (string line in BulletList("Missed expectations:", check.NewlyMissed.Select(note => note.Line)))
            yield return line;
    }

    /// <summary>A list under its title, if that is not empty; nothing at all without lines.</summary>
    private static IEnumerable<string> BulletList(string title, IEnumerable<string> lines)
    {
        string heading = title.Length > 0 ? $"\n{title}\n\n" : "\n";
        return lines.Select((line, i) => (i == 0 ? heading : "") + $"- {Quote.Markdown(line)}");
    }
}
