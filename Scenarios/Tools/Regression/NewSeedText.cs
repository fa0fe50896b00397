using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Regression;

/// <summary>Describes a check's runs with new (date-derived) seeds, and the rates of adverse events in their pool,
/// which also has the new seeds of earlier checks.</summary>
internal static class NewSeedText
{
    /// <summary>Counts runs by adverse event, as in <c>1 halted, 3 missed an expectation</c>; empty for none.</summary>
    public static string CountEvents(IReadOnlyList<HistoryEntry.Run> runs) => string.Join(", ",
        from kind in RunEvent.All
        let count = runs.Count(run => run.Has(kind))
        where count > 0
        select Invariant($"{count} {kind.Verb}"));

    /// <summary>The verdict's clause on new seeds; empty without any.</summary>
    public static string VerdictClause(Check check)
    {
        int unfinished = check.UnfinishedNewSeeds.Count;
        if (check.NewSeedRuns.Count == 0) return unfinished == 0 ? "" : "; no run with a new seed finished";
        string events = CountEvents([.. check.NewSeedRuns.Select(run => run.HistoryRecord)]);
        if (events.Length == 0) events = "none halted, diverged or missed an expectation";
        return $"; of {Words.Count(check.NewSeedRuns.Count, "run")} with new seeds, {events}"
            + (unfinished == 0 ? "" : Invariant($"; {unfinished} more did not finish"));
    }

    /// <summary>The heading, as in <c>New seeds 20261227001..20261227010</c>; null without new seeds.</summary>
    public static string? Heading(Check check) =>
        check.NewSeedRuns.Select(run => run.Key.Seed).Distinct().Order().ToArray() switch
        {
            [] => null,
            [var only] => Invariant($"New seed {only}"),
            var seeds => Invariant($"New seeds {seeds[0]}..{seeds[^1]}"),
        };

    /// <summary>The runs in which something went wrong, the gravest first.</summary>
    public static IReadOnlyList<NewSeedRun> RunsWithFindings(IEnumerable<NewSeedRun> runs) =>
        [.. runs.Where(run => run.Finding is not null).OrderBy(RankOfGravestEvent)];

    /// <summary>The scenarios that had new seeds in any check.</summary>
    public static IEnumerable<ScenarioHistory> ScenariosWithPools(Check check) =>
        check.History.Where(history => history.HasPool);

    /// <summary>The terminal output; without new seeds, only the pools with halts and the history notes.</summary>
    public static IEnumerable<string> TerminalLines(Check check)
    {
        if (Heading(check) is { } heading)
        {
            IReadOnlyList<NewSeedRun> findings = RunsWithFindings(check.NewSeedRuns);
            yield return $"\n{heading}:{(findings.Count == 0 ? " no findings" : "")}";
            foreach (NewSeedRun run in findings) yield return $"  {run.Finding}\n    {run.SuggestedCommand}";
        }

        bool hasNewSeeds = check.NewSeedRuns.Count + check.UnfinishedNewSeeds.Count > 0;
        foreach (ScenarioHistory pool in ScenariosWithPools(check).Where(pool => hasNewSeeds || pool.Halts.Any()))
        {
            yield return pool.Heading;
            foreach (PooledRate rate in pool.Rates) yield return $"  {pool.Line(rate)}";
        }

        foreach (string note in check.HistoryNotes) yield return $"note: {note}";
    }

    public static IEnumerable<string> MarkdownLines(Check check)
    {
        foreach (string note in check.HistoryNotes) yield return $"\n**Note:** {Quote.Markdown(note)}";
        foreach (ScenarioHistory pool in ScenariosWithPools(check))
        {
            yield return $"\n{Quote.Markdown(pool.Heading)}\n";
            foreach (PooledRate rate in pool.Rates) yield return $"- {Quote.Markdown(pool.Line(rate))}";
        }

        if (Heading(check) is not { } heading) yield break;
        IReadOnlyList<NewSeedRun> findings = RunsWithFindings(check.NewSeedRuns);
        yield return $"\n{heading}:{(findings.Count == 0 ? " no findings" : "\n")}";
        foreach (NewSeedRun run in findings)
            yield return $"- {Quote.Markdown(run.Finding!)}. See: "
                + $"{Quote.Markdown(run.SuggestedCommand, MarkdownPlace.Code)}";
    }

    /// <summary>The halts, findings and pooled rates of one set, for the output of its JUnit test case.</summary>
    public static IEnumerable<string> JUnitLines(Check check, string scenario, string set) =>
    [
        .. HaltSummary.SetsWithPooledHalts(check).Where(halts => (halts.Scenario, halts.Set) == (scenario, set))
            .Select(halts => halts.Text),
        .. RunsWithFindings(check.NewSeedRuns.Where(run => (run.Key.Scenario, run.Key.Set) == (scenario, set)))
            .Select(run => $"{run.Finding}\n  {run.SuggestedCommand}"),
        .. ScenariosWithPools(check).Where(pool => pool.Name == scenario)
            .SelectMany(pool => pool.Rates.Where(rate => rate.Set == set)
                .Select(pool.Line).Prepend(pool.Heading).Concat(pool.Notes)),
    ];

    private static int RankOfGravestEvent(NewSeedRun run) =>
        RunEvent.All.TakeWhile(kind => !run.HistoryRecord.Has(kind)).Count();
}
