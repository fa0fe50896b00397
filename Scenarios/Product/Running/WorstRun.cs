using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using static System.FormattableString;

namespace FlowSim.Scenarios.Running;

/// <summary>Chooses the run whose story <c>explain</c> tells.</summary>
internal static class WorstRun
{
    /// <summary>The worst of the selected runs that are cached. If none is, all are simulated first.</summary>
    /// <returns>The run, and how it was chosen, to follow its name.</returns>
    public static (PlannedRun Run, string Choice) Of(RunOptions options, TextWriter error, CancellationToken cancel)
    {
        Selection asked = options.Selection;
        var file = ScenarioFile.Load(options.File, asked);
        if (Selected(Plan.Sample(file, asked.Seed)) is [var only]) return (only, "");
        RunLimits.RefuseReport(file, asked);
        IReadOnlyList<PlannedRun> runs = Selected(Plan.Of(file));
        var store = RecordStore.In(options.Out, line => error.Write(line + "\n"));
        if (!runs.Any(IsCached) && Selected(Plan.Of(file, isWatched: false)) is var unwatched
            && unwatched.Any(IsCached)) runs = unwatched;
        if (runs.Any(IsCached))
        {
            int cached = runs.Count(IsCached);
            PlannedRun worst = runs.FirstOrDefault(run => store.HasViolation(run.Id))
                ?? Among(runs.Where(IsCached), store.Find);
            return (worst, Invariant($" (the worst of {cached} ")
                + (cached == runs.Count ? "runs)" : Invariant($"cached, out of {runs.Count} runs)")));
        }

        error.Write(Invariant($"simulating {runs.Count} runs to find the worst; after 'run', they would be cached\n"));
        MemoryRuns memory = new(options.Workers);
        Dictionary<RunKey, RunRecord?> records = [];
        foreach (PlannedRun[] some in runs.Chunk(16 * options.Workers))
        {
            memory.Simulate(file, some, _ => { }, cancel);
            if (Array.Find(some, run => memory.FailureOf(run) is { IsResult: true }) is { } broken) return (broken, "");
            foreach (PlannedRun run in some) records[run.Key] = memory.Find(run)?.Compact();
        }

        return (Among(runs, run => records[run.Key]), Invariant($" (the worst of {runs.Count} runs)"));

        bool IsCached(PlannedRun run) => store.Has(run.Id) || store.HasViolation(run.Id);

        // With a set and a seed, the scenario's name selects one run. Otherwise, it includes its conditions.
        IReadOnlyList<PlannedRun> Selected(IReadOnlyList<PlannedRun> plan) => asked is { Set: not null, Seed: not null }
            ? asked.Of(plan)
            : [.. asked.Of(plan), .. OtherWorlds.Of(asked.Of(plan), plan)];
    }

    /// <summary>The worst of some runs. One without a record has failed, and has no story.</summary>
    public static PlannedRun Among(IEnumerable<PlannedRun> runs, Func<PlannedRun, RunRecord?> find) =>
        runs.MaxBy(run => find(run) is { } record
            ? (true, Symptoms.StoryRank(RunCompletion.CompleteAlone(run, record).Measurement))
            : (false, default))!;
}
