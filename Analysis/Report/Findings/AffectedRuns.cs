using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Text.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Words the causes in the runs behind a finding, and picks runs for <c>flowsim explain</c>. A run's blocker
/// is the cause of its stall, with the block and the nodes involved.</summary>
internal static class AffectedRuns
{
    private const string Unknown = "not identified";

    /// <summary>A sentence on the causes of stalls, after a space; empty for other findings. It counts runs only
    /// within one set and condition.</summary>
    public static string CauseSentence(FindingRule rule, IReadOnlyList<Occurrence> occurrences)
    {
        (string Name, RunKey[] Runs)[] causes = GroupRunsByCause(occurrences);
        if (causes is [])
        {
            bool lacksCauses = rule.Rank is OutcomeRank.Halt
                && occurrences.Any(occurrence => occurrence.Runs.Any(run => !run.HasStoredCauses));
            return lacksCauses ? " The build that simulated these runs stored no causes." : "";
        }

        bool explainsAllRuns = !occurrences.SelectMany(occurrence => occurrence.RunKeys).Except(causes[0].Runs).Any();
        if (causes is [var only] && explainsAllRuns)
            return only.Name is Unknown ? $" Cause {Unknown}." : $" Cause: {only.Name}.";
        if (occurrences.Any(occurrence => occurrence.Scope != occurrences[0].Scope)) return "";
        return $" Causes: "
            + $"{string.Join(", ", causes.Select(cause => $"{cause.Name} ({Count(cause.Runs.Length, "run")})"))}.";
    }

    /// <summary>A clause on the commonest cause in the affected runs, which begins with a comma; null if it is not
    /// known.</summary>
    public static string? CauseClause(Occurrence[] occurrences)
    {
        string?[] clauses = [.. occurrences.SelectMany(BlockersOf)
            .GroupBy(found => CauseText.BecauseInGeneral(found.Blocker))
            .OrderByDescending(sameCause => sameCause.Count())
            .Select(sameCause => sameCause.Key)];
        if (clauses is not [{ } commonest, _, ..]) return clauses.FirstOrDefault();
        string withoutComma = commonest[1..];
        return $", mostly{withoutComma}";
    }

    /// <summary>The runs that have each cause, the most frequent first.</summary>
    public static (string Name, RunKey[] Runs)[] GroupRunsByCause(IEnumerable<Occurrence> occurrences) =>
    [
        .. occurrences.SelectMany(BlockersOf)
            .GroupBy(found => found.Blocker.Cause is StallCause.NotIdentified ? Unknown : found.Blocker.Row().Name,
                found => found.Run)
            .Select(sameCause => (Name: sameCause.Key, Runs: sameCause.Distinct().ToArray()))
            .OrderByDescending(cause => cause.Runs.Length).ThenBy(cause => cause.Name is Unknown),
    ];

    /// <summary>Lines with the command that explains each warning.</summary>
    /// <param name="command">The command that tells a run's story.</param>
    public static IEnumerable<string> ListExplainCommands(IEnumerable<FindingGroup> findings,
        Func<RunKey, string> command) =>
        ChooseExamples(findings).Select(example =>
            $"Story of a run ({string.Join(", ", example.Of.Select(finding => finding.Code))}): "
                + $"{command(example.Run)}");

    /// <summary>The worst run with a symptom or a finding, as <c>explain</c> ranks them; null if no finding is about
    /// runs.</summary>
    public static RunKey? FindWorstRun(ScenarioResult result, IEnumerable<FindingGroup> findings) =>
        FindingRuns.FindWorstRun(result, [.. ProblemRows.InOrder(findings).SelectMany(finding => finding.Occurrences)]);

    /// <summary>An affected run for each warning about runs. Warnings share a run where they can.</summary>
    private static IEnumerable<(RunKey Run, FindingGroup[] Of)> ChooseExamples(IEnumerable<FindingGroup> findings)
    {
        List<(FindingGroup Warning, RunKey[] Runs)> remaining = [.. findings
            .Select(finding => (finding, Runs: finding.Occurrences.Where(found => !found.FollowsDivergence)
                .SelectMany(found => found.RunKeys).ToArray()))
            .Where(entry => entry.Runs.Length > 0)];
        while (remaining.Count > 0)
        {
            Dictionary<RunKey, int> warningsByRun =
                new(remaining.SelectMany(entry => entry.Runs.Distinct()).CountBy(run => run));
            RunKey shown = remaining[0].Runs.MaxBy(run => warningsByRun[run]);
            yield return (shown,
                [.. remaining.Where(entry => entry.Runs.Contains(shown)).Select(entry => entry.Warning)]);
            remaining.RemoveAll(entry => entry.Runs.Contains(shown));
        }
    }

    private static IEnumerable<(RunKey Run, Blocker Blocker)> BlockersOf(Occurrence occurrence) =>
        occurrence.Runs.Where(run => run.Blocker is not null).Select(run => (run.Key, run.Blocker!));
}
