namespace FlowSim.Tests.Tuning;

/// <summary>The search finds what is best, though runs are noisy and rare harm hides.</summary>
[Long]
public sealed class SearchTests
{
    private const ulong Fresh = 1_000_000;

    /// <summary>docs/evidence.md quotes the same for 200 searches.</summary>
    private const int Searches = 20;

    private const int Trials = 400;

    [Test]
    public void Finds_a_set_within_a_margin_of_the_best()
    {
        int[] levels = [13, 12, 10];
        (int near, int covered, int intervals) = (0, 0, 0);
        for (ulong seed = 1; seed <= Searches; seed++)
        {
            Problem problem = new(seed, levels);
            IReadOnlyList<Point> found = new Search(problem.Space, problem.Make).Find(Trials);
            Assert.That(problem.Made, Is.LessThanOrEqualTo(Trials));
            // Fresh seeds tell which of them to take.
            Point taken = found.MinBy(set => Enumerable.Range(0, 40).Average(i =>
                problem.Run(set, Fresh + (ulong)i, 0) + problem.Run(set, Fresh + (ulong)i, 1)))!;
            near += problem.Behind(taken) <= 1 ? 1 : 0;
            for (int aim = 0; aim < 2; aim++)
            {
                double[] Runs(ulong from, int count) =>
                    [.. Enumerable.Range(0, count).Select(i => problem.Run(taken, from + (ulong)i, aim))];
                Estimate printed = Median.Compute(Runs(Fresh, 40), "")!;
                double truth = Runs(2 * Fresh, 1_001).Order().ElementAt(500);
                intervals++;
                covered += printed.Low <= truth && truth <= printed.High ? 1 : 0;
            }
        }

        using (Assert.EnterMultipleScope())
        {
            Assert.That(near, Is.GreaterThanOrEqualTo(0.95 * Searches));
            Assert.That(covered, Is.GreaterThanOrEqualTo(0.9 * intervals));
        }
    }

    [Test]
    public void The_same_search_takes_the_same_course()
    {
        string Found()
        {
            Problem problem = new(5, [9, 9]);
            return string.Join(' ', new Search(problem.Space, problem.Make).Find(300));
        }

        Assert.That(Found(), Is.EqualTo(Found()));
    }

    [Test]
    public void No_set_is_tried_that_no_node_would_start_with()
    {
        Problem problem = new(3, [9, 9, 9]);
        HashSet<Point> tried = [];
        new Search(problem.Space with { IsAllowed = set => set.Levels[0] <= set.Levels[1] }, asked =>
        {
            tried.UnionWith(asked.Select(one => one.Set));
            return problem.Make(asked);
        }).Find(400);
        Assert.That(tried.Where(set => set.Levels[0] > set.Levels[1]), Is.SubsetOf(new[] { problem.Space.Reference }));
    }
}
