using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Scenarios.Planning;
using static System.FormattableString;

namespace FlowSim.Scenarios.Regression;

/// <summary>How many of a set's pooled runs halted. The pool has the runs with new seeds of all comparable
/// checks.</summary>
internal sealed record PooledHalts(string Scenario, string Set, int Count, int Runs)
{
    public string Text => Invariant($"{Count} of {Words.Count(Runs, "pooled run")} halted");
}

/// <summary>The halts with which a check's verdict opens, in every format.</summary>
internal static class HaltSummary
{
    private const int MaxNamedSets = 3;

    /// <summary>The clauses on halts, each followed by a semicolon; empty without any.</summary>
    public static string OpeningClauses(Check check) =>
        string.Concat(DescribeFileSeedHalts(check).Concat(DescribeNewSeedHalts(check)).Select(clause => $"{clause}; "));

    /// <summary>The sets whose pools have halts, the largest share first.</summary>
    public static IEnumerable<PooledHalts> SetsWithPooledHalts(Check check)
    {
        IEnumerable<PooledHalts> sets = check.History.SelectMany(scenario => scenario.Halts,
            (scenario, rate) => new PooledHalts(scenario.Name, rate.Set, rate.Count, rate.Runs));
        // If the history could not be saved, only the runs of this check are known.
        if (check.History.Count == 0)
        {
            sets = check.NewSeedRuns.GroupBy(run => (run.Key.Scenario, run.Key.Set), run => run.HistoryRecord)
                .Select(set =>
                new PooledHalts(set.Key.Scenario, set.Key.Set, set.Count(run => run.Has(RunEvent.Halt)), set.Count()));
        }

        return sets.Where(set => set.Count > 0).OrderByDescending(set => (double)set.Count / set.Runs);
    }

    /// <summary>A clause for each of the first sets. Sets share their seeds, so their counts are never summed.
    /// </summary>
    private static IEnumerable<string> DescribeNewSeedHalts(Check check)
    {
        PooledHalts[] sets = [.. SetsWithPooledHalts(check)];
        RunKey[] checkedSets =
            [.. check.Runs.Where(run => run.Now is not null).Select(run => run.Key.WithoutSeed()).Distinct()];
        bool isOneScenario = checkedSets.DistinctBy(set => set.Origin.NameInFile).Count() == 1;
        foreach (PooledHalts set in sets.Take(MaxNamedSets))
        {
            if (checkedSets.Length == 1) yield return set.Text;
            else yield return $"{set.Text} in {(isOneScenario ? "" : $"{set.Scenario}, ")}set {set.Set}";
        }

        if (sets.Length > MaxNamedSets)
            yield return $"pooled runs halted in {Words.Count(sets.Length - MaxNamedSets, "more set")}";
    }

    /// <summary>A clause such as "2 of 10 runs with the file's seeds halted", if any of these halts is new or misses an
    /// expectation.</summary>
    private static IEnumerable<string> DescribeFileSeedHalts(Check check)
    {
        // If a rise in halts is the first safety change, the verdict's headline already reports it.
        if (check.SafetyChanges is [{ IsRise: true, Measure.Metric: var metric }, ..]
            && (metric == WindowMetrics.Halted || metric == SafetyMeasure.HaltedAtEnd)) yield break;
        ComparedRun[] runs = [.. check.Runs.Where(run => run.Now is not null)];
        ComparedRun[] halted = [.. runs.Where(run => run.Now!.EndsHalted is true || HasUnexpectedHalt(run))];
        if (halted.Any(run => HasUnexpectedHalt(run) || IsNew(run)))
            yield return Invariant($"{halted.Length} of {Words.Count(runs.Length, "run")} ")
                + "with the file's seeds halted";

        static bool HasUnexpectedHalt(ComparedRun run) =>
            run.Now!.UnexpectedSymptoms.Any(symptom => symptom.Kind is SymptomKind.Halt);

        static bool IsNew(ComparedRun run) => !run.IsUnchanged && run.Before?.EndsHalted is not true;
    }
}
