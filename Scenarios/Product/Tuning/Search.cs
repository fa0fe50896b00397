namespace FlowSim.Scenarios.Tuning;

/// <summary>A set of values, as a level of each parameter.</summary>
/// <param name="levels">The levels, parameter by parameter.</param>
public sealed class Point(IReadOnlyList<int> levels) : IEquatable<Point>
{
    private readonly string name = string.Join(',', levels);

    /// <summary>The levels, parameter by parameter.</summary>
    public IReadOnlyList<int> Levels { get; } = levels;

    public bool Equals(Point? other) => string.Equals(name, other?.name, StringComparison.Ordinal);

    public override bool Equals(object? obj) => Equals(obj as Point);

    public override int GetHashCode() => StringComparer.Ordinal.GetHashCode(name);

    public override string ToString() => name;
}

/// <summary>Where a search looks.</summary>
/// <param name="Levels">How many levels each parameter has.</param>
/// <param name="Home">The set that the others are held against.</param>
/// <param name="IsAllowed">Whether a node would start with a set.</param>
public sealed record Space(IReadOnlyList<int> Levels, Point Home, Predicate<Point> IsAllowed);

/// <summary>What a set came to under one seed, in calm and under every condition.</summary>
/// <param name="IsOut">Whether it broke a limit.</param>
/// <param name="Aims">By each aim, in margins: the less, the better.</param>
public sealed record Trial(bool IsOut, IReadOnlyList<double> Aims)
{
    /// <summary>The aims under each condition in turn, of which <see cref="Aims"/> are the means.</summary>
    internal IReadOnlyList<double> ByCondition { get; init; } = Aims;

    /// <summary>Whether every aim is a measured value, and not the penalty of a halted run.</summary>
    internal bool IsMeasured { get; init; } = true;
}

/// <summary>Finds the sets that are worth a closer look.</summary>
/// <remarks>
/// <para>Each generation is a race. All of its sets meet one seed, the better ones go on to more, and the next
/// generation stands around the last ones. Sets are compared by how much they differ from home under the same seeds, so
/// that what these have in common cancels.</para>
/// <para>Something rare may outweigh what most seeds say, and a few seeds miss it. So every generation has new seeds,
/// and those under which a set fared quite otherwise than usual stay: all later sets meet some of them, and they count
/// for as many as they are of all.</para>
/// </remarks>
/// <param name="space">Where to look.</param>
/// <param name="make">Makes trials: a set under a seed, counted from 0.</param>
/// <param name="told">Hears after each generation of the sets that are left, the best first.</param>
public sealed class Search(Space space, Func<IReadOnlyList<(Point Set, int Seed)>, IReadOnlyList<Trial>> make,
    Action<IReadOnlyList<Point>>? told = null)
{
    /// <summary>Fewer trials are no search.</summary>
    public const int Fewest = 200;

    /// <summary>Trials of the smallest generation.</summary>
    internal const int Smallest = 90;

    /// <summary>Sets of a generation; the first has twice as many.</summary>
    private const int Size = 40;

    /// <summary>New seeds of a generation.</summary>
    internal const int Block = 10;

    /// <summary>So many seeds at most that tell something rare.</summary>
    private const int MostTelling = 6;

    /// <summary>From so many deviations on a difference is quite another one than usual.</summary>
    private const double Otherwise = 8;

    /// <summary>How many new seeds a stage has, how many telling ones, and how many sets go on.</summary>
    private static readonly (int New, int Telling, int Left)[] Stages =
        [(1, 1, 12), (4, 2, 5), (Block, MostTelling, 4)];

    private readonly Luck.Purpose luck = new Luck(0).For("tune");
    private readonly Dictionary<(Point Set, int Seed), Trial> known = [];
    private readonly SortedSet<int> telling = [];
    private int seen;
    private ulong drawn;

    /// <summary>Sets that enter the first generation beside home, such as the best of an earlier search.</summary>
    internal IReadOnlyList<Point> Start { get; init; } = [];

    private int Aims => known[(space.Home, 0)].Aims.Count;

    /// <summary>The sets that are left when the trials are used up, the best first.</summary>
    /// <param name="most">So many trials at most.</param>
    public IReadOnlyList<Point> Find(int most)
    {
        IReadOnlyList<Point> left = [space.Home, .. Start];
        HashSet<Point> tried = [.. left];
        for (int generation = 0; SizeWithin(most - known.Count) is > Size / 4 and var size; generation++)
        {
            List<Point> next = generation == 0
                ? Spread(Math.Min(2 * Size, size), tried)
                : Around(left, Math.Min(Size, size), generation, tried);
            if (next.Count == 0) break;
            left = [.. left, .. next];
            int[] rare = [.. telling.Take(MostTelling)];
            foreach ((int fresh, int old, int go) in Stages)
            {
                int[] seeds = [.. Enumerable.Range(seen, fresh), .. rare.Take(old)];
                Try([.. left.Append(space.Home).Distinct()], seeds);
                if (fresh == Block) Learn(left);
                left = [.. InOrder(left, seeds).Take(go)];
            }

            seen += Block;
            told?.Invoke(left);
        }

        return left;
    }

    /// <summary>By how much a set differs from home by each aim, over the seeds that both met.</summary>
    public IReadOnlyList<double> Means(Point set) => Means(set,
        [.. known.Keys.Where(one => one.Set.Equals(set)).Select(one => one.Seed).Order()]);

    /// <summary>Seeds on which the finalists were run, with the weight of each in a mean. Those that showed something
    /// rare are among them, and weigh as much as their share of all seeds.</summary>
    /// <param name="most">At most so many seeds.</param>
    internal IReadOnlyList<(int Seed, double Weight)> Sample(int most)
    {
        int[] rare = [.. telling.Take(Math.Min(MostTelling, most / 3))];
        int[] usual = [.. Enumerable.Range(Math.Max(0, seen - Block), Block).Except(telling).Take(most - rare.Length)];
        if (usual.Length < 2) (rare, usual) = ([], [.. telling.Take(most)]);
        double share = rare.Length == 0 ? 0 : (double)telling.Count / seen;
        return
        [
            .. rare.Select(seed => (seed, share / rare.Length)),
            .. usual.Select(seed => (seed, (1 - share) / usual.Length)),
        ];
    }

    /// <summary>How many new sets a generation may have, so that all of its stages fit in.</summary>
    private int SizeWithin(int trials)
    {
        int rare = Math.Min(telling.Count, MostTelling), later = Stages[^1].Left;
        for (int i = 1; i < Stages.Length; i++)
        {
            (int before, int now) = (Math.Min(rare, Stages[i - 1].Telling), Math.Min(rare, Stages[i].Telling));
            later += (Stages[i - 1].Left + 1) * (Stages[i].New - Stages[i - 1].New + now - before);
        }

        return (trials - later) / (1 + Math.Min(rare, 1));
    }

    private void Try(IReadOnlyList<Point> sets, IReadOnlyList<int> seeds)
    {
        (Point, int)[] missing =
            [.. sets.SelectMany(set => seeds.Select(seed => (set, seed))).Where(one => !known.ContainsKey(one))];
        IReadOnlyList<Trial> made = make(missing);
        for (int i = 0; i < missing.Length; i++) known.Add(missing[i], made[i]);
    }

    /// <summary>By an aim, a set less home under one seed.</summary>
    private double Difference(Point set, int seed, int aim) =>
        known[(set, seed)].Aims[aim] - known[(space.Home, seed)].Aims[aim];

    /// <summary>The mean difference from home by each aim. Telling seeds count for as many as they are of all.
    /// </summary>
    private double[] Means(Point set, IReadOnlyList<int> seeds)
    {
        double share = (double)telling.Count / Math.Max(seen + Block, 1);
        int[] rare = [.. seeds.Where(telling.Contains)], usual = [.. seeds.Except(rare)];
        return [.. Enumerable.Range(0, Aims).Select(aim =>
        {
            double Mean(IReadOnlyList<int> of) => of.Average(seed => Difference(set, seed, aim));
            return rare.Length == 0 || usual.Length == 0 ? Mean(seeds) : share * Mean(rare) + (1 - share) * Mean(usual);
        })];
    }

    /// <summary>Takes turns: the best all round, which the fewest others beat, then the best by each aim.</summary>
    private List<Point> InOrder(IReadOnlyList<Point> sets, int[] seeds)
    {
        (Point Set, bool IsOut, double[] Means)[] all = [.. sets.Select(set =>
            (set, 2 * seeds.Count(seed => known[(set, seed)].IsOut) > seeds.Length, Means(set, seeds)))];
        all =
        [
            .. all.OrderBy(one => one.IsOut).ThenBy(one => all.Count(other => Beats(other.Means, one.Means)))
                .ThenBy(one => one.Means.Index().Sum(aim => all.Count(other => other.Means[aim.Index] < aim.Item))),
        ];
        Queue<Point>[] turns =
        [
            new(all.Select(one => one.Set)),
            .. Enumerable.Range(0, Aims).Select(aim => new Queue<Point>(
                all.OrderBy(one => one.IsOut).ThenBy(one => Math.Round(one.Means[aim])).Select(one => one.Set))),
        ];
        List<Point> taken = [];
        for (int turn = 0; taken.Count < all.Length; turn = (turn + 1) % turns.Length)
        {
            Point next = turns[turn].Dequeue();
            while (taken.Contains(next)) next = turns[turn].Dequeue();
            taken.Add(next);
        }

        return taken;
    }

    private static bool Beats(double[] one, double[] other) =>
        one.Zip(other).All(aim => aim.First <= aim.Second) && one.Zip(other).Any(aim => aim.First < aim.Second);

    /// <summary>Finds the seeds under which a set fared quite otherwise than usual.</summary>
    private void Learn(IReadOnlyList<Point> left)
    {
        foreach (Point set in left)
        {
            int[] seeds = [.. Enumerable.Range(0, seen + Block).Where(seed => known.ContainsKey((set, seed)))];
            for (int aim = 0; aim < Aims; aim++)
            {
                double[] differences = [.. seeds.Select(seed => Difference(set, seed, aim))];
                double usual = Middle(differences);
                double spread = Middle([.. differences.Select(one => Math.Abs(one - usual))]);
                telling.UnionWith(seeds.Where((_, i) =>
                    Math.Abs(differences[i] - usual) > Math.Max(1, Otherwise * spread)));
            }
        }
    }

    private static double Middle(double[] numbers) => numbers.Order().ElementAt(numbers.Length / 2);

    /// <summary>Sets all over the space: each parameter takes each part of its range as often.</summary>
    private List<Point> Spread(int count, HashSet<Point> tried)
    {
        int[][] columns = [.. space.Levels.Select(levels =>
            Shuffled(count).Select(place => (2 * place + 1) * levels / (2 * count)).ToArray())];
        return
        [
            .. Enumerable.Range(0, count).Select(i => new Point([.. columns.Select(column => column[i])]))
                .Where(set => tried.Add(set) && space.IsAllowed(set)),
        ];
    }

    /// <summary>Sets around others: a mix of two, mostly with a step in some parameter. Steps get shorter.</summary>
    private List<Point> Around(IReadOnlyList<Point> left, int count, int generation, HashSet<Point> tried)
    {
        List<Point> next = [];
        for (int i = 0; next.Count < count && i < 100 * count; i++)
        {
            (Point one, Point other) = (left[i % left.Count], left[Below(left.Count)]);
            Point set = new([.. space.Levels.Select((levels, at) =>
            {
                int level = (Below(3) == 0 ? other : one).Levels[at];
                if (Below(space.Levels.Count) > 1) return level;
                if (Below(10) == 0) return space.Home.Levels[at];
                int step = 1 + Below(Math.Max(1, levels >> Math.Min(generation + 1, 8)));
                return Math.Clamp(level + (Below(2) == 0 ? step : -step), 0, levels - 1);
            })]);
            if (tried.Add(set) && space.IsAllowed(set)) next.Add(set);
        }

        return next;
    }

    private int[] Shuffled(int count)
    {
        int[] places = [.. Enumerable.Range(0, count)];
        for (int i = count - 1; i > 0; i--)
        {
            int other = Below(i + 1);
            (places[i], places[other]) = (places[other], places[i]);
        }

        return places;
    }

    private int Below(int count) => (int)Luck.Below(luck.Draw(drawn++), count);
}
