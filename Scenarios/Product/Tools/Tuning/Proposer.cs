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
    public Action<Point, IReadOnlyList<double>>? Leading { get; init; }

    private Point Reference => tuned.Space.Home;

    private int TrialsLeft => budget.Trials - runs.Spent;

    /// <summary>The proposals with their names, the flags-only ones first.</summary>
    /// <exception cref="ScenarioException">Nodes reject every set in the ranges.</exception>
    public IReadOnlyList<(string Name, Point Set)> Find()
    {
        List<Point[]> tracks = [];
        Search search = null!;
        foreach ((int track, int varied) in budget.Tracks.Index())
        {
            int variedLater = budget.Tracks.Skip(track + 1).Sum(), available = TrialsLeft - budget.Pruning;
            // Leave at least one generation for a later track.
            int share = variedLater == 0 ? available
                : Math.Min(available * varied / (varied + variedLater), available - budget.Generation);
            int[] free = varied == tuned.Space.Levels.Count ? [.. Enumerable.Range(0, varied)] : [.. tuned.Flags];
            Point[] earlierWinners = [.. tracks.SelectMany(earlier => earlier.Take(1))];
            (search, Point[] found) = SearchIn(free, share, earlierWinners);
            tracks.Add(found);
        }

        if (tracks.TrueForAll(found => found.Length == 0))
        {
            if (tuned.Refusal is not { } refusal) return [];
            throw tuned.Scenario.Tune!.At.Error(
                $"a node refuses every parameter set in these ranges: {refusal.Message}");
        }

        return [.. tuned.NamesOf("tuned").Zip(Pruned(tracks, search))];
    }

    /// <summary>Searches the given parameters, keeping the others at the reference set's values.</summary>
    private (Search Search, Point[] Found) SearchIn(int[] free, int trials, Point[] start)
    {
        // The search sees only the varied parameters. These two functions convert its points to whole sets, and back.
        Point Expand(Point part) => new([.. Reference.Levels.Select((level, parameter) =>
            free.Contains(parameter) ? part.Levels[Array.IndexOf(free, parameter)] : level)]);
        Point Project(Point whole) => new([.. free.Select(parameter => whole.Levels[parameter])]);
        Space space = new([.. free.Select(parameter => tuned.Space.Levels[parameter])], Project(Reference),
            part => tuned.IsAllowed(Expand(part), free));
        Search search = null!;
        search = new Search(space,
            requested => runs.Make([.. requested.Select(entry => (Expand(entry.Set), entry.Seed))]),
            survivors => Leading?.Invoke(Expand(survivors[0]), search.Means(survivors[0])))
        {
            Start = [.. start.Select(Project)],
        };
        IReadOnlyList<Point> found = search.Find(Math.Max(Search.Smallest, budget.WithoutReferences(trials)));
        return (search, [.. found.Select(Expand).Where(set => !set.Equals(Reference))]);
    }

    /// <summary>
    /// Reverts unnecessary parameter changes in the sets found, as far as the budget allows. Each search's best set
    /// goes first.
    /// </summary>
    private IEnumerable<Point> Pruned(List<Point[]> tracks, Search search)
    {
        int sets = budget.Tracks.Sum(varied => varied + 1) + budget.References;
        IReadOnlyList<(int Seed, double Weight)> sample =
            search.Sample(Math.Max(TuneBudget.StepSeeds, TrialsLeft / sets));
        int[] order =
            [.. Enumerable.Range(0, Reference.Levels.Count).OrderBy(parameter => tuned.Flags.Contains(parameter))];
        Pruner pruner = new(Reference, order, tuned.Starts, runs.Make, sample);
        List<Point> pruned = [];
        foreach ((int rank, Point set) in tracks.SelectMany(found => found.Index()).OrderBy(entry => entry.Index)
            .DistinctBy(entry => entry.Item))
        {
            if (rank == 0 || TrialsLeft >= (pruner.Changes(set) + 1) * sample.Count)
                pruned.Add(pruner.Pruned(set, () => TrialsLeft >= sample.Count));
        }

        // Keep both flags-only proposals and those that change constants. The later runs with fresh seeds decide
        // whether a flow-go release pays off.
        return pruned.Distinct().GroupBy(tuned.NeedsRelease).OrderBy(track => track.Key).SelectMany(track =>
            pruner.Merged(track.OrderBy(pruner.Changes)).OrderBy(pruned.IndexOf)
                .Take(TuneBudget.MaxProposals / tracks.Count));
    }
}
