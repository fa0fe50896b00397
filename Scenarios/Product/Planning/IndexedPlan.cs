using FlowSim.Scenarios.Format;

namespace FlowSim.Scenarios.Planning;

/// <summary>The selected runs of a file by their index, planned on demand. Memory does not grow with the number of
/// runs, so a shard of a large study plans only its own.</summary>
internal sealed class IndexedPlan
{
    private readonly ScenarioFile file;
    private readonly List<SetRuns> blocks = [];
    private readonly List<int> firstIndexOfBlock = [];

    /// <summary>Indexes a file's selected runs.</summary>
    /// <exception cref="ScenarioException">The file has an error or too many runs, or nothing is selected.</exception>
    public IndexedPlan(ScenarioFile file, Selection selection, bool checksInvariants)
    {
        this.file = file;
        IReadOnlyList<PlannedRun> sampledRuns = Plan.Sample(file, selection.Seed, checksInvariants);
        IReadOnlyList<PlannedRun> chosen = selection.Filter(sampledRuns);
        IReadOnlyList<PlannedRun> variantRuns = ScenarioVariants.FindRepeatsUnderVariants(chosen, sampledRuns);
        Sample = [.. chosen, .. variantRuns];
        ILookup<(string, string), PlannedRun> variants =
            OnePerSet(variantRuns).ToLookup(run => (run.Scenario.NameInFile, run.Set.Name));
        foreach ((Scenario scenario, ParameterSet set) in OnePerSet(chosen).Select(run => (run.Scenario, run.Set)))
        {
            IReadOnlyList<ulong> seeds = SelectSeeds(scenario, selection);
            blocks.Add(new SetRuns(seeds, [Plan.CreatePlannerForSet(scenario, set, checksInvariants),
                .. variants[(scenario.Name, set.Name)].Select(
                    run => Plan.CreatePlannerForSet(run.Scenario, run.Set, checksInvariants))]));
            firstIndexOfBlock.Add(Count);
            Count += seeds.Count;
            CountWithVariants += seeds.Count * blocks[^1].Variants.Length;
        }
    }

    /// <summary>The number of selected runs, excluding their repeats under conditions and model variants.</summary>
    public int Count { get; }

    /// <summary>The number of selected runs, including their repeats under conditions and model variants.</summary>
    public int CountWithVariants { get; }

    /// <summary>A sample of runs that covers every selected set.</summary>
    public IReadOnlyList<PlannedRun> Sample { get; }

    /// <summary>All runs with their indexes, one at a time.</summary>
    public IEnumerable<(int Index, PlannedRun Run)> All =>
        Enumerable.Range(0, Count).SelectMany(RunsAt, (index, run) => (index, run));

    /// <summary>A selected run, followed by the same set and seed under each condition and model variant.</summary>
    public PlannedRun[] RunsAt(int index)
    {
        int found = firstIndexOfBlock.BinarySearch(index);
        int block = found >= 0 ? found : ~found - 1;
        ulong seed = blocks[block].Seeds[index - firstIndexOfBlock[block]];
        return Array.ConvertAll(blocks[block].Variants, plan => plan(seed));
    }

    /// <summary>The runs of a shard, grouped with their counterparts in the model variants.</summary>
    /// <exception cref="ScenarioException">The runs do not fit in memory.</exception>
    public PlannedRun[][] RunsOf(Shard shard)
    {
        RunLimits.ValidateShard(file, CountWithVariants / shard.Count);
        return [.. Enumerable.Range(0, Count).Where(index => Shard.NumberOf(index, shard.Count) == shard.Number)
            .Select(RunsAt)];
    }

    private static IReadOnlyList<ulong> SelectSeeds(Scenario scenario, Selection selection)
    {
        if (selection.Seed is { } only) return [only];
        return selection.FirstSeeds is { } max ? [.. scenario.Seeds.Take(max)] : scenario.Seeds;
    }

    private static IEnumerable<PlannedRun> OnePerSet(IEnumerable<PlannedRun> runs) =>
        runs.DistinctBy(run => (run.Scenario.Name, run.Set.Name));

    /// <summary>The runs of one set, which have consecutive indexes, one per seed.</summary>
    /// <param name="Variants">Plans a seed's run: first in the base case, then under each variant.</param>
    private sealed record SetRuns(IReadOnlyList<ulong> Seeds, Func<ulong, PlannedRun>[] Variants);
}
