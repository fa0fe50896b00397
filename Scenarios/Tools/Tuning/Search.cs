namespace FlowSim.Scenarios.Tuning;

/// <summary>A candidate parameter set: one level (value index) per parameter.</summary>
internal sealed class Point(IReadOnlyList<int> levels) : IEquatable<Point>
{
    private readonly string name = string.Join(',', levels);

    public IReadOnlyList<int> Levels { get; } = levels;

    public bool Equals(Point? other) => name == other?.name;

    public override bool Equals(object? obj) => Equals(obj as Point);

    public override int GetHashCode() => name.GetHashCode();

    public override string ToString() => name;
}

/// <summary>The search space.</summary>
/// <param name="Levels">How many levels each parameter has.</param>
/// <param name="Reference">The reference set, with which all candidates are compared.</param>
/// <param name="IsAllowed">Whether a node accepts a set at startup.</param>
internal sealed record Space(IReadOnlyList<int> Levels, Point Reference, Predicate<Point> IsAllowed);

/// <summary>The result of one set with one seed, in the base case and under every condition.</summary>
/// <param name="IsDisqualified">Whether the set violated a limit, halted or forked.</param>
/// <param name="Objectives">The value of each objective, in equivalence margins; lower is better.</param>
internal sealed record Trial(bool IsDisqualified, IReadOnlyList<double> Objectives)
{
    /// <summary>
    /// The objective values for each scenario condition; <see cref="Objectives"/> averages over the conditions.
    /// </summary>
    internal IReadOnlyList<double> ByCondition { get; init; } = Objectives;

    /// <summary>Whether every objective is a measured value rather than the penalty of a failed run.</summary>
    internal bool IsMeasured { get; init; } = true;
}

/// <summary>An evolutionary search with racing, which selects candidate sets for confirmation.</summary>
/// <remarks>
/// <para>Each generation is a race: all its sets run with one new seed, the better ones advance to more seeds, and the
/// next generation is sampled around the survivors. Sets are compared by their paired differences from the reference
/// set, so that noise from the seed cancels.</para>
/// <para>Rare events may dominate the mean, and a few seeds miss them. So every generation draws new seeds, and seeds
/// that gave an outlier are kept. All later sets run with some of these, weighted by their share of all seeds.</para>
/// </remarks>
/// <param name="simulate">Simulates trials, each a set with a zero-based seed index.</param>
/// <param name="onGeneration">Called after each generation with the surviving sets, best first.</param>
internal sealed class Search(Space space, Func<IReadOnlyList<(Point Set, int Seed)>, IReadOnlyList<Trial>> simulate,
    Action<IReadOnlyList<Point>>? onGeneration = null)
{
    public const int MinTrials = 200;

    internal const int SmallestGenerationTrials = 90;

    /// <summary>Sets per generation; the first has twice as many.</summary>
    private const int GenerationSize = 40;

    internal const int SeedsPerGeneration = 10;

    /// <summary>The maximum number of outlier seeds in a race.</summary>
    private const int MaxOutlierSeeds = 6;

    /// <summary>The outlier threshold, in median absolute deviations.</summary>
    private const double OutlierThreshold = 8;

    /// <summary>
    /// For each stage of a generation's selection: the numbers of new seeds, outlier seeds and surviving sets.
    /// </summary>
    private static readonly (int New, int Outliers, int Survivors)[] Stages =
        [(1, 1, 12), (4, 2, 5), (SeedsPerGeneration, MaxOutlierSeeds, 4)];

    private readonly KeyedRandom.Purpose draws = new KeyedRandom(0).For("tune");
    private readonly Dictionary<(Point Set, int Seed), Trial> results = [];
    private readonly SortedSet<int> outlierSeeds = [];
    private int seedsUsed;
    private ulong drawCount;

    /// <summary>Sets that join the reference set in the first generation, such as the best of an earlier search.
    /// </summary>
    internal IReadOnlyList<Point> InitialSets { get; init; } = [];

    private int ObjectiveCount => results[(space.Reference, 0)].Objectives.Count;

    /// <summary>Runs the search and returns the surviving sets, best first.</summary>
    /// <param name="maxTrials">The budget of trials.</param>
    public IReadOnlyList<Point> Find(int maxTrials)
    {
        IReadOnlyList<Point> survivors = [space.Reference, .. InitialSets];
        HashSet<Point> tried = [.. survivors];
        for (int generation = 0; ; generation++)
        {
            int size = MaxGenerationSize(maxTrials - results.Count);
            if (size <= GenerationSize / 4) break;
            List<Point> next = generation == 0
                ? SampleHypercube(Math.Min(2 * GenerationSize, size), tried)
                : BreedOffspring(survivors, Math.Min(GenerationSize, size), generation, tried);
            if (next.Count == 0) break;
            survivors = [.. survivors, .. next];
            int[] outliers = [.. outlierSeeds.Take(MaxOutlierSeeds)];
            foreach ((int newSeedCount, int outlierCount, int survivorCount) in Stages)
            {
                int[] seeds = [.. Enumerable.Range(seedsUsed, newSeedCount), .. outliers.Take(outlierCount)];
                SimulateMissing([.. survivors.Append(space.Reference).Distinct()], seeds);
                if (newSeedCount == SeedsPerGeneration) RecordOutlierSeeds(survivors);
                survivors = [.. Rank(survivors, seeds).Take(survivorCount)];
            }

            seedsUsed += SeedsPerGeneration;
            onGeneration?.Invoke(survivors);
        }

        return survivors;
    }

    /// <summary>A set's mean difference from the reference set in each objective, over their common seeds.</summary>
    public IReadOnlyList<double> MeanDifferences(Point set) => MeanDifferences(set,
        [.. results.Keys.Where(key => key.Set.Equals(set)).Select(key => key.Seed).Order()]);

    /// <summary>
    /// Seeds on which the last surviving parameter sets were run, each with its weight in a mean. Outlier seeds are
    /// included, weighted by their share of all seeds.
    /// </summary>
    internal IReadOnlyList<(int Seed, double Weight)> WeightedSeeds(int maxSeeds)
    {
        int[] outliers = [.. outlierSeeds.Take(Math.Min(MaxOutlierSeeds, maxSeeds / 3))];
        int[] ordinary = [.. Enumerable.Range(Math.Max(0, seedsUsed - SeedsPerGeneration), SeedsPerGeneration)
            .Except(outlierSeeds)
            .Take(maxSeeds - outliers.Length)];
        if (ordinary.Length < 2) (outliers, ordinary) = ([], [.. outlierSeeds.Take(maxSeeds)]);
        double outlierShare = outliers.Length == 0 ? 0 : (double)outlierSeeds.Count / seedsUsed;
        return
        [
            .. outliers.Select(seed => (seed, outlierShare / outliers.Length)),
            .. ordinary.Select(seed => (seed, (1 - outlierShare) / ordinary.Length)),
        ];
    }

    /// <summary>How many new sets a generation may have, so that all its stages fit the budget.</summary>
    private int MaxGenerationSize(int trials)
    {
        int outliers = Math.Min(outlierSeeds.Count, MaxOutlierSeeds), laterTrials = Stages[^1].Survivors;
        for (int i = 1; i < Stages.Length; i++)
        {
            (int before, int now) =
                (Math.Min(outliers, Stages[i - 1].Outliers), Math.Min(outliers, Stages[i].Outliers));
            // The previous stage's survivors and the reference set run with the seeds that this stage adds.
            laterTrials += (Stages[i - 1].Survivors + 1) * (Stages[i].New - Stages[i - 1].New + now - before);
        }

        // In the first stage, each new set runs with one new seed, and with an outlier seed if there is one.
        return (trials - laterTrials) / (1 + Math.Min(outliers, 1));
    }

    private void SimulateMissing(IReadOnlyList<Point> sets, IReadOnlyList<int> seeds)
    {
        (Point, int)[] missing =
            [.. sets.SelectMany(set => seeds.Select(seed => (set, seed))).Where(entry => !results.ContainsKey(entry))];
        IReadOnlyList<Trial> trials = simulate(missing);
        for (int i = 0; i < missing.Length; i++) results.Add(missing[i], trials[i]);
    }

    /// <summary>A set's objective minus the reference set's, with one seed.</summary>
    private double Difference(Point set, int seed, int objective) =>
        results[(set, seed)].Objectives[objective] - results[(space.Reference, seed)].Objectives[objective];

    /// <summary>The mean difference from the reference set in each objective. Outlier seeds are weighted by their share
    /// of all seeds.</summary>
    private double[] MeanDifferences(Point set, IReadOnlyList<int> seeds)
    {
        double outlierShare = (double)outlierSeeds.Count / Math.Max(seedsUsed + SeedsPerGeneration, 1);
        int[] outliers = [.. seeds.Where(outlierSeeds.Contains)], ordinary = [.. seeds.Except(outliers)];
        return [.. Enumerable.Range(0, ObjectiveCount).Select(objective =>
        {
            double Mean(IReadOnlyList<int> someSeeds) => someSeeds.Average(seed => Difference(set, seed, objective));
            return outliers.Length == 0 || ordinary.Length == 0 ? Mean(seeds)
                : outlierShare * Mean(outliers) + (1 - outlierShare) * Mean(ordinary);
        })];
    }

    /// <summary>
    /// Ranks parameter sets by taking the next best from several rankings in turn: one by Pareto dominance, and one per
    /// objective.
    /// </summary>
    private List<Point> Rank(IReadOnlyList<Point> sets, int[] seeds)
    {
        (Point Set, bool IsDisqualified, double[] Means)[] all =
            [.. sets.Select(set => (set, IsMostlyDisqualified(set), MeanDifferences(set, seeds)))];
        all = [.. all.OrderBy(entry => entry.IsDisqualified).ThenBy(entry => CountDominating(entry.Means))
            .ThenBy(entry => SumOfRanks(entry.Means))];
        Queue<Point>[] rankings =
        [
            new(all.Select(entry => entry.Set)),
            .. Enumerable.Range(0, ObjectiveCount).Select(objective => new Queue<Point>(
                all.OrderBy(entry => entry.IsDisqualified).ThenBy(entry => Math.Round(entry.Means[objective]))
                    .Select(entry => entry.Set))),
        ];
        List<Point> ranked = [];
        for (int turn = 0; ranked.Count < all.Length; turn = (turn + 1) % rankings.Length)
        {
            Point next = rankings[turn].Dequeue();
            while (ranked.Contains(next)) next = rankings[turn].Dequeue();
            ranked.Add(next);
        }

        return ranked;

        bool IsMostlyDisqualified(Point set) =>
            2 * seeds.Count(seed => results[(set, seed)].IsDisqualified) > seeds.Length;

        int CountDominating(double[] means) => all.Count(other => Dominates(other.Means, means));

        int SumOfRanks(double[] means) =>
            means.Select((mean, objective) => all.Count(other => other.Means[objective] < mean)).Sum();
    }

    private static bool Dominates(double[] values, double[] other) =>
        values.Zip(other).All(objective => objective.First <= objective.Second)
            && values.Zip(other).Any(objective => objective.First < objective.Second);

    /// <summary>Records the seeds for which a set's difference from the reference set is an outlier.</summary>
    private void RecordOutlierSeeds(IReadOnlyList<Point> survivors)
    {
        foreach (Point set in survivors)
        {
            int[] seeds = [.. Enumerable.Range(0, seedsUsed + SeedsPerGeneration)
                .Where(seed => results.ContainsKey((set, seed)))];
            for (int objective = 0; objective < ObjectiveCount; objective++)
            {
                double[] differences = [.. seeds.Select(seed => Difference(set, seed, objective))];
                double median = MedianOf(differences);
                double medianDeviation = MedianOf([.. differences.Select(difference => Math.Abs(difference - median))]);
                outlierSeeds.UnionWith(seeds.Where((_, i) =>
                    Math.Abs(differences[i] - median) > Math.Max(1, OutlierThreshold * medianDeviation)));
            }
        }
    }

    private static double MedianOf(double[] numbers) => numbers.Order().ElementAt(numbers.Length / 2);

    /// <summary>A Latin hypercube sample of the search space.</summary>
    private List<Point> SampleHypercube(int count, HashSet<Point> tried)
    {
        int[][] columns = [.. space.Levels.Select(levels =>
            Shuffled(count).Select(place => (2 * place + 1) * levels / (2 * count)).ToArray())];
        return
        [
            .. Enumerable.Range(0, count).Select(i => new Point([.. columns.Select(column => column[i])]))
                .Where(set => tried.Add(set) && space.IsAllowed(set)),
        ];
    }

    /// <summary>Offspring of the survivors: a crossover of two, usually mutated in some parameter. The step size
    /// shrinks with each generation.</summary>
    private List<Point> BreedOffspring(IReadOnlyList<Point> survivors, int count, int generation, HashSet<Point> tried)
    {
        List<Point> next = [];
        for (int i = 0; next.Count < count && i < 100 * count; i++)
        {
            (Point parent, Point other) = (survivors[i % survivors.Count], survivors[DrawBelow(survivors.Count)]);
            Point set = new([.. space.Levels.Select((levels, parameter) =>
            {
                // Take the other parent's level in a third of the cases, and mutate about two parameters per set.
                int level = (DrawBelow(3) == 0 ? other : parent).Levels[parameter];
                if (DrawBelow(space.Levels.Count) > 1) return level;
                // One mutation in ten reverts to the reference set's level.
                if (DrawBelow(10) == 0) return space.Reference.Levels[parameter];
                int step = 1 + DrawBelow(Math.Max(1, levels >> Math.Min(generation + 1, 8)));
                return Math.Clamp(level + (DrawBelow(2) == 0 ? step : -step), 0, levels - 1);
            })]);
            if (tried.Add(set) && space.IsAllowed(set)) next.Add(set);
        }

        return next;
    }

    private int[] Shuffled(int count)
    {
        int[] order = [.. Enumerable.Range(0, count)];
        for (int i = count - 1; i > 0; i--)
        {
            int other = DrawBelow(i + 1);
            (order[i], order[other]) = (order[other], order[i]);
        }

        return order;
    }

    private int DrawBelow(int count) => (int)KeyedRandom.Below(draws.Draw(drawCount++), count);
}
