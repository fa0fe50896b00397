using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Result;
using static FlowSim.Analysis.Report.Strings;

namespace FlowSim.Analysis.Report;

/// <summary>Finds the runs behind a finding, counts their causes, and picks runs for <c>flowsim explain</c>. An
/// occurrence is a finding in one scope: a set and condition, or the whole study. A run's blocker is the cause of its
/// stall, with the block and the nodes involved.</summary>
internal static class AffectedRuns
{
    private const string Unknown = "not identified";

    /// <summary>Fills in the runs that an occurrence affects. A finding that is not about single runs is returned
    /// unchanged.</summary>
    public static Occurrence WithRuns(FindingRule rule, Occurrence occurrence, ScenarioResult result)
    {
        if ((occurrence.AffectsRun ?? rule.AffectsRun) is not { } isAffected) return occurrence;
        IEnumerable<Measurement> runs = result.Samples.Where(IsInScope).SelectMany(sample => sample.Runs);
        return occurrence with { Runs = [.. runs.Where(isAffected)] };

        // An occurrence without a set covers all sets.
        bool IsInScope(ScopedRuns sample) =>
            sample.Scope == result.ScopeInSamples(occurrence.Scope)
                || sample.Scope with { Set = null } == occurrence.Scope;
    }

    /// <summary>An occurrence's causes, the most frequent first; null if it has none, or none were stored.</summary>
    public static FindingCause[]? ListCauses(FindingRule rule, Occurrence occurrence)
    {
        IEnumerable<FindingCause> perRun = rule.CausesInRun is { } ownCauses
            ? occurrence.Runs.SelectMany(ownCauses)
            : BlockersOf(rule, occurrence).Select(found => ToCause(found.Run, found.Blocker));
        FindingCause[] causes = [.. perRun.GroupBy(found => found.Cause)
            .Select(sameCause => sameCause.First() with { Runs = sameCause.Count() })
            .OrderByDescending(found => found.Runs)];
        return causes is [] ? null : causes;
    }

    private static FindingCause ToCause(RunKey run, Blocker blocker) =>
        new(NameOf(blocker.Cause), Runs: 1, run, Block: blocker.Height > 0 ? blocker.Height : null,
            [.. blocker.Nodes.Select(node => new CauseNode(node.Name, NameOf(node.How), node.Image))]);

    /// <summary>A sentence on the causes of stalls, after a space; empty for other findings. It counts runs only
    /// within one set and condition.</summary>
    public static string CauseSentence(FindingRule rule, IReadOnlyList<Occurrence> occurrences)
    {
        (string Name, RunKey[] Runs)[] causes = GroupRunsByCause(rule, occurrences);
        if (causes is [])
        {
            bool lacksCauses = rule.Rank is OutcomeRank.Halt
                && occurrences.Any(occurrence => occurrence.Runs.Any(run => run.Digest is not null));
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
    public static string? CauseClause(FindingRule rule, Occurrence[] occurrences)
    {
        string?[] clauses = [.. occurrences.SelectMany(occurrence => BlockersOf(rule, occurrence))
            .GroupBy(found => CauseText.BecauseInGeneral(found.Blocker))
            .OrderByDescending(sameCause => sameCause.Count())
            .Select(sameCause => sameCause.Key)];
        if (clauses is not [{ } commonest, _, ..]) return clauses.FirstOrDefault();
        string withoutComma = commonest[1..];
        return $", mostly{withoutComma}";
    }

    /// <summary>The runs that have each cause, the most frequent first.</summary>
    public static (string Name, RunKey[] Runs)[] GroupRunsByCause(FindingRule rule,
        IEnumerable<Occurrence> occurrences) =>
    [
        .. occurrences.SelectMany(occurrence => BlockersOf(rule, occurrence))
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
    public static RunKey? FindWorstRun(ScenarioResult result, IEnumerable<FindingGroup> findings)
    {
        Occurrence[] occurrences = [.. ProblemRows.InOrder(findings).SelectMany(finding => finding.Occurrences)];

        // A run that violated an invariant has no measurement, and is worse than any that has one.
        if (occurrences.FirstOrDefault(occurrence => occurrence.UnmeasuredRun is not null) is { } broken)
            return broken.UnmeasuredRun;
        HashSet<RunKey> affected = [.. occurrences.SelectMany(occurrence => occurrence.RunKeys)];
        if (affected.Count == 0) return null;
        return result.Samples.SelectMany(sample => sample.Runs)
            .Where(run => affected.Contains(run.Key) || Symptoms.Label(run) is not null)
            .MaxBy(Symptoms.StoryRank)?.Key;
    }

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

    /// <summary>The blocker of each affected run whose record has causes; none if the finding has no
    /// blockers.</summary>
    private static IEnumerable<(RunKey Run, Blocker Blocker)> BlockersOf(FindingRule rule, Occurrence occurrence)
    {
        if ((occurrence.BlockerIn ?? rule.BlockerIn) is not { } causeIn) return [];
        return occurrence.Runs.Where(run => !run.Lacks(NotStored.Causes))
            .Select(run => (run.Key, causeIn(run) ?? new Blocker(StallCause.NotIdentified, Height: 0, Nodes: [])));
    }
}
