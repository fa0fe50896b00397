using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;

namespace FlowSim.Analysis.Result;

/// <summary>Ties findings to the runs that they affect.</summary>
internal static class FindingRuns
{
    /// <summary>A finding for each set and condition in which some run passes a test.</summary>
    /// <param name="sizeOf">The finding's size in an affected run. The largest is the evidence's value.</param>
    public static IEnumerable<Finding> FindInRuns(ScenarioResult result, Func<Measurement, bool> isAffected,
        Func<Measurement, Statistics.CensoredValue>? sizeOf = null) =>
        from sample in result.Samples
        let runs = sample.Runs.Where(isAffected)
            .Select(run => AffectedRun.Of(run) with { Size = sizeOf?.Invoke(run) }).ToArray()
        where runs.Length > 0
        select Of(sample, runs, new() { Value = runs.Max(run => run.Size?.Value) });

    /// <param name="evidence">The evidence apart from the counts of runs.</param>
    public static Finding Of(ScopedRuns sample, IReadOnlyList<AffectedRun> runs, FindingEvidence evidence) =>
        new(sample.Scope, evidence with { Runs = runs.Count, OfRuns = sample.Runs.Count }) { Runs = runs };

    /// <summary>Selects the affected runs of a finding's scope. One without a set covers all sets.</summary>
    /// <param name="describe">Adds the finding's size or cause to a run; null if it has neither.</param>
    public static Finding WithRuns(this Finding found, ScenarioResult result, Func<Measurement, bool> isAffected,
        Func<Measurement, AffectedRun>? describe = null) => found with
        {
            Runs =
            [
                .. from sample in result.Samples
                   where sample.Scope == result.ScopeInSamples(found.Scope)
                       || sample.Scope with { Set = null } == found.Scope
                   from run in sample.Runs
                   where isAffected(run)
                   select describe is null ? AffectedRun.Of(run) : describe(run),
            ],
        };

    /// <summary>Splits a finding that pools several sets, as those of a map do, into one for each set.</summary>
    public static IEnumerable<T> SplitBySet<T>(ScenarioResult result, T pooled)
        where T : Finding
    {
        // Only the keys of the affected runs tell their sets, so every run that the evidence counts needs one.
        bool namesAllRuns = pooled.AffectedKeys is not [] && pooled.AffectedKeys.Length == pooled.Evidence.Runs;
        if (pooled.Scope.Set is not null || !namesAllRuns) return [pooled];
        var labelsBySet = result.Samples.ToLookup(sample => sample.Runs[0].Key.Set, sample => sample.Scope.Set);
        var affectedBySet = pooled.AffectedKeys.ToLookup(run => labelsBySet[run.Set].FirstOrDefault() ?? run.Set);
        var described = pooled.Runs.ToLookup(run => run.Key);
        return
            from set in affectedBySet
            let scope = pooled.Scope with { Set = set.Key }
            let runs =
                result.SamplesOf(set.Key).FirstOrDefault(entry => entry.Scope == result.ScopeInSamples(scope))?.Runs
                ?? []
            select pooled with
            {
                Scope = scope,
                Evidence = pooled.Evidence with
                {
                    Runs = set.Count(),
                    OfRuns = set.Union(runs.Select(run => run.Key)).Count(),
                    // The earliest onset is known only for all sets together.
                    FirstSeconds = affectedBySet.Count == 1 ? pooled.Evidence.FirstSeconds : null,
                },
                Runs = [.. runs.Where(run => set.Contains(run.Key))
                    .Select(run => described[run.Key].FirstOrDefault() ?? AffectedRun.Of(run))],
                AffectedKeys = [.. set],
                UnmeasuredRun = pooled.UnmeasuredRun is null ? null : set.First(),
            };
    }

    /// <summary>The worst run with a symptom or one of some findings, as <c>explain</c> ranks them; null if none of
    /// those is about runs.</summary>
    public static RunKey? FindWorstRun(ScenarioResult result, IReadOnlyList<Finding> findings)
    {
        // A run that violated an invariant has no measurement, and is worse than any that has one.
        if (findings.FirstOrDefault(found => found.UnmeasuredRun is not null) is { } broken)
            return broken.UnmeasuredRun;
        HashSet<RunKey> affected = [.. findings.SelectMany(found => found.RunKeys)];
        if (affected.Count == 0) return null;
        return result.Samples.SelectMany(sample => sample.Runs)
            .Where(run => affected.Contains(run.Key) || Symptoms.Label(run) is not null)
            .MaxBy(Symptoms.StoryRank)?.Key;
    }
}
