using System.Threading;
using FlowSim.Analysis.Comparison;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Report;
using FlowSim.Scenarios.Evaluation;
using FlowSim.Scenarios.Planning;
using FlowSim.Scenarios.Records;
using FlowSim.Scenarios.Running;
using static System.FormattableString;

namespace FlowSim.Scenarios.Replaying;

/// <summary>The run that the <c>explain</c> command describes: the one with the worst symptoms among those
/// selected.</summary>
/// <param name="ChoiceNote">Says how it was chosen, as in " (the worst of 10 runs)". It is printed after the run's
/// name.
/// </param>
internal sealed record WorstRun(PlannedRun Run, string ChoiceNote = "")
{
    /// <summary>The kinds of harm in which another run is worse than this one, each with its worst run.</summary>
    public IReadOnlyList<(PlannedRun Run, SizedOutcome Outcome)> WorseInOtherHarms { get; private init; } = [];

    /// <summary>The worst of the selected runs that are cached. If none is, all are simulated first.</summary>
    public static WorstRun Of(RunOptions options, TextWriter error, CancellationToken cancel)
    {
        Selection requested = options.Selection;
        var file = ScenarioFile.Load(options.File, requested);
        if (SelectRuns(Plan.Sample(file, requested.Seed)) is [var only]) return new(only);
        RunLimits.ValidateReport(file, requested);
        IReadOnlyList<PlannedRun> runs = SelectRuns(Plan.Of(file));
        var store = RecordStore.In(options.Out, line => error.Write(line + "\n"));
        // Runs without invariant checks have other ids, and may be the ones that are cached.
        if (!runs.Any(IsCached) && SelectRuns(Plan.Of(file, checksInvariants: false)) is var uncheckedRuns
            && uncheckedRuns.Any(IsCached)) runs = uncheckedRuns;
        if (runs.Any(IsCached))
        {
            int cached = runs.Count(IsCached);
            string choice = Invariant($" (the worst of {cached} ")
                + (cached == runs.Count ? "runs)" : Invariant($"cached, out of {runs.Count} runs)"));
            if (runs.FirstOrDefault(run => store.HasViolation(run.Id)) is { } violating) return new(violating, choice);
            return Among(runs.Where(IsCached), store.Find) with { ChoiceNote = choice };
        }

        error.Write(Invariant($"simulating {runs.Count} runs to find the worst; after 'run', they would be cached\n"));
        MemoryRuns memory = new(options.Workers);
        Dictionary<RunKey, RunRecord?> records = [];
        // Simulate in chunks, and keep only compact records, to limit memory.
        foreach (PlannedRun[] chunk in runs.Chunk(16 * options.Workers))
        {
            memory.Simulate(file, chunk, _ => { }, cancel);
            // A violated protocol invariant is worse than any symptom.
            if (Array.Find(chunk, run => memory.FailureOf(run) is { IsResult: true }) is { } violatingRun)
                return new(violatingRun);
            foreach (PlannedRun run in chunk) records[run.Key] = memory.Find(run)?.Compact();
        }

        return Among(runs, run => records[run.Key]) with
        {
            ChoiceNote = Invariant($" (the worst of {runs.Count} runs)")
        };

        bool IsCached(PlannedRun run) => store.Has(run.Id) || store.HasViolation(run.Id);

        // With a set and a seed, the scenario's name selects one run. Otherwise, it includes its conditions.
        IReadOnlyList<PlannedRun> SelectRuns(IReadOnlyList<PlannedRun> plan) =>
            requested is { Set: not null, Seed: not null }
                ? requested.Filter(plan)
                : [.. requested.Filter(plan),
                    .. ScenarioVariants.FindRepeatsUnderVariants(requested.Filter(plan), plan)];
    }

    /// <summary>The worst of some runs. A run without a record has failed, so it is chosen only if all have.</summary>
    public static WorstRun Among(IEnumerable<PlannedRun> runs, Func<PlannedRun, RunRecord?> find)
    {
        var all = (
            from run in runs
            let record = find(run)
            let measured = record is null ? null : RunCompletion.CompleteAlone(run, record).Measurement
            // Tuples compare by their first element, so the default, with false, ranks below every measured run.
            let rank = measured is null ? default : (HasRecord: true, Symptoms.StoryRank(measured))
            let outcomes = measured is null ? [] : SizedOutcome.Find(measured)
            select (Run: run, Rank: rank, Outcomes: outcomes)).ToArray();
        var worst = all.MaxBy(entry => entry.Rank);
        return new WorstRun(worst.Run)
        {
            WorseInOtherHarms =
                [.. SizedOutcome.FindWorse(all.Select(entry => (entry.Run, entry.Outcomes)), worst.Outcomes)],
        };
    }
}
