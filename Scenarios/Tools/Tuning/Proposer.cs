namespace FlowSim.Scenarios.Tuning;

/// <summary>
/// Searches for parameter sets to propose: first varying only node flags, then also the constants that only a flow-go
/// release can change.
/// </summary>
/// <remarks>Each of the two searches is a track, which gets trials in proportion to its parameters. The flags-only
/// track keeps every constant at the value of the reference set (the scenario's first). Its proposals are found
/// separately, never by taking the flags of a set that also changes a constant.</remarks>
internal sealed class Proposer(TunedScenario tuned, TrialRuns runs)
{
    private readonly TuneBudget budget = new(tuned.Scenario);

    /// <summary>
    /// Called after each generation with the leading set and its mean differences from the reference set, in
    /// equivalence margins.
    /// </summary>
    public Action<Point, IReadOnlyList<double>>? OnGeneration { get; init; }

    private Point Reference => tuned.Space.Reference;

    private int RemainingTrials => budget.SearchTrials - runs.SpentTrials;

    /// <summary>The proposals with their names, the flags-only ones first.</summary>
    /// <exception cref="ScenarioException">Nodes reject every set in the ranges.</exception>
    public IReadOnlyList<(string Name, Point Set)> Find()
    {
        List<Point[]> foundByTrack = [];
        Search search = null!;
        foreach ((int track, int variedCount) in budget.ParametersPerTrack.Index())
        {
            int variedLater = budget.ParametersPerTrack.Skip(track + 1).Sum(), available =
                RemainingTrials - budget.PruningTrials;
            // Leave at least one generation for a later track.
            int trackTrials = variedLater == 0 ? available
                : Math.Min(available * variedCount / (variedCount + variedLater),
                    available - budget.MinGenerationTrials);
            int[] variedParameters = variedCount == tuned.Space.Levels.Count ? [.. Enumerable.Range(0, variedCount)]
                : [.. tuned.FlagIndexes];
            Point[] earlierWinners = [.. foundByTrack.SelectMany(earlier => earlier.Take(1))];
            (search, Point[] found) = SearchIn(variedParameters, trackTrials, earlierWinners);
            foundByTrack.Add(found);
        }

        if (foundByTrack.TrueForAll(found => found.Length == 0))
        {
            if (tuned.LastRefusal is not { } refusal) return [];
            throw tuned.Scenario.Tune!.At.Error(
                $"a node refuses every parameter set in these ranges: {refusal.Message}");
        }

        return [.. tuned.UnusedSetNames("tuned").Zip(PruneAndSelect(foundByTrack, search))];
    }

    /// <summary>Searches the given parameters, keeping the others at the reference set's values.</summary>
    private (Search Search, Point[] Found) SearchIn(int[] variedParameters, int trials, Point[] start)
    {
        // The search sees only the varied parameters. These two functions convert its points to whole sets, and back.
        Point Expand(Point partial) => new([.. Reference.Levels.Select((level, parameter) =>
            variedParameters.Contains(parameter) ? partial.Levels[Array.IndexOf(variedParameters, parameter)]
                : level)]);
        Point Project(Point full) => new([.. variedParameters.Select(parameter => full.Levels[parameter])]);
        Space space = new([.. variedParameters.Select(parameter => tuned.Space.Levels[parameter])], Project(Reference),
            partial => tuned.IsAllowed(Expand(partial), variedParameters));
        Search search = null!;
        search = new Search(space,
            requested => runs.RunTrials([.. requested.Select(entry => (Expand(entry.Set), entry.Seed))]),
            survivors => OnGeneration?.Invoke(Expand(survivors[0]), search.MeanDifferences(survivors[0])))
        {
            InitialSets = [.. start.Select(Project)],
        };
        IReadOnlyList<Point> found =
            search.Find(Math.Max(Search.SmallestGenerationTrials, budget.WithoutReferences(trials)));
        return (search, [.. found.Select(Expand).Where(set => !set.Equals(Reference))]);
    }

    /// <summary>
    /// Reverts unnecessary parameter changes in the sets found, as far as the budget allows. Each search's best set
    /// goes first.
    /// </summary>
    private IEnumerable<Point> PruneAndSelect(List<Point[]> foundByTrack, Search search)
    {
        int setsToCompare = budget.ParametersPerTrack.Sum(variedCount => variedCount + 1) + budget.ReferenceSetCount;
        IReadOnlyList<(int Seed, double Weight)> sample =
            search.WeightedSeeds(Math.Max(TuneBudget.StepSeeds, RemainingTrials / setsToCompare));
        int[] revertOrder =
            [.. Enumerable.Range(0, Reference.Levels.Count)
                .OrderBy(parameter => tuned.FlagIndexes.Contains(parameter))];
        Pruner pruner = new(Reference, revertOrder, tuned.IsAcceptedByNode, runs.RunTrials, sample);
        List<Point> pruned = [];
        foreach ((int rank, Point set) in foundByTrack.SelectMany(found => found.Index()).OrderBy(entry => entry.Index)
            .DistinctBy(entry => entry.Item))
        {
            if (rank == 0 || RemainingTrials >= (pruner.CountChanges(set) + 1) * sample.Count)
                pruned.Add(pruner.Prune(set, () => RemainingTrials >= sample.Count));
        }

        // Keep both flags-only proposals and those that change constants. The later runs with fresh seeds decide
        // whether a flow-go release pays off.
        return pruned.Distinct().GroupBy(tuned.NeedsRelease).OrderBy(track => track.Key).SelectMany(track =>
            pruner.DropEquivalent(track.OrderBy(pruner.CountChanges)).OrderBy(pruned.IndexOf)
                .Take(TuneBudget.MaxProposals / foundByTrack.Count));
    }
}
