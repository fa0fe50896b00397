namespace FlowSim.Scenarios.Tuning;

/// <summary>
/// Searches for parameter sets to propose: first varying only node flags, then also the constants that only a flow-go
/// release can change.
/// </summary>
/// <remarks>The flags-only search keeps every constant at the reference set's value. Its proposals are found
/// separately, never by taking the flags of a set that also changes a constant.</remarks>
internal sealed class Proposer(TunedScenario tuned, TrialRuns runs)
{
    private readonly TuneBudget budget = new(tuned.Scenario);

    /// <summary>
    /// Called after each generation with the leading set and its mean differences from the reference set, in
    /// equivalence margins.
    /// </summary>
    public Action<Point, IReadOnlyList<double>>? Leading { get; init; }

    private Point Home => tuned.Space.Home;

    private int Left => budget.Trials - runs.Spent;

    /// <summary>The proposals with their names, the flags-only ones first.</summary>
    /// <exception cref="ScenarioException">Nodes reject every set in the ranges.</exception>
    public IReadOnlyList<(string Name, Point Set)> Find()
    {
        List<Point[]> tracks = [];
        Search search = null!;
        foreach ((int track, int varied) in budget.Tracks.Index())
        {
            int later = budget.Tracks.Skip(track + 1).Sum(), left = Left - budget.Pruning;
            int share = later == 0 ? left : Math.Min(left * varied / (varied + later), left - budget.Generation);
            int[] free = varied == tuned.Space.Levels.Count ? [.. Enumerable.Range(0, varied)] : [.. tuned.Flags];
            (search, Point[] found) = SearchIn(free, share, [.. tracks.SelectMany(before => before.Take(1))]);
            tracks.Add(found);
        }

        if (tracks.TrueForAll(found => found.Length == 0))
        {
            return tuned.Refusal is not { } refusal ? [] : throw tuned.Scenario.Tune!.At.Error(
                $"a node refuses every parameter set in these ranges: {refusal.Message}");
        }

        return [.. tuned.NamesOf("tuned").Zip(Pruned(tracks, search))];
    }

    /// <summary>Searches the given parameters, keeping the others at the reference set's values.</summary>
    private (Search Search, Point[] Found) SearchIn(int[] free, int trials, Point[] start)
    {
        Point Whole(Point part) => new([.. Home.Levels.Select((level, at) =>
            Array.IndexOf(free, at) is >= 0 and var i ? part.Levels[i] : level)]);
        Point Part(Point whole) => new([.. free.Select(at => whole.Levels[at])]);
        Space space = new([.. free.Select(at => tuned.Space.Levels[at])], Part(Home),
            part => tuned.IsAllowed(Whole(part), free));
        Search search = null!;
        search = new Search(space,
            requested => runs.Make([.. requested.Select(entry => (Whole(entry.Set), entry.Seed))]),
            left => Leading?.Invoke(Whole(left[0]), search.Means(left[0])))
        {
            Start = [.. start.Select(Part)],
        };
        IReadOnlyList<Point> found = search.Find(Math.Max(Search.Smallest, budget.WithoutReferences(trials)));
        return (search, [.. found.Select(Whole).Where(set => !set.Equals(Home))]);
    }

    /// <summary>
    /// Reverts unnecessary parameter changes in the sets found, as far as the budget allows. Each search's best set
    /// goes first.
    /// </summary>
    private IEnumerable<Point> Pruned(List<Point[]> tracks, Search search)
    {
        int sets = budget.Tracks.Sum(varied => varied + 1) + budget.References;
        IReadOnlyList<(int Seed, double Weight)> sample =
            search.Sample(Math.Max(TuneBudget.StepSeeds, Left / sets));
        int[] order = [.. Enumerable.Range(0, Home.Levels.Count).OrderBy(at => tuned.Flags.Contains(at))];
        Pruner pruner = new(Home, order, tuned.Starts, runs.Make, sample);
        List<Point> pruned = [];
        foreach ((int rank, Point set) in tracks.SelectMany(found => found.Index()).OrderBy(entry => entry.Index)
            .DistinctBy(entry => entry.Item))
        {
            if (rank == 0 || Left >= (pruner.Changes(set) + 1) * sample.Count)
                pruned.Add(pruner.Pruned(set, () => Left >= sample.Count));
        }

        // Keep both flags-only proposals and those that change constants. The later runs with fresh seeds decide
        // whether a flow-go release pays off.
        return pruned.Distinct().GroupBy(tuned.NeedsRelease).OrderBy(track => track.Key).SelectMany(track =>
            pruner.Merged(track.OrderBy(pruner.Changes)).OrderBy(pruned.IndexOf).Take(TuneBudget.Found / tracks.Count));
    }
}
