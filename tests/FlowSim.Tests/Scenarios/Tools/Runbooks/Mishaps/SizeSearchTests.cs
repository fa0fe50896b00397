namespace FlowSim.Tests.Scenarios;

/// <summary>The search finds what trying every size finds.</summary>
internal sealed class SizeSearchTests
{
    [Test]
    public void It_finds_the_first_harmful_size_and_the_first_gravest_one([Range(1, 40)] int seed)
    {
        Random random = new(seed);
        int count = random.Next(1, 41), harmless = random.Next(count + 1);
        int[] severities =
            [.. Enumerable.Range(0, count).Select(size => size < harmless ? 0 : random.Next(1, 4)).Order()];
        int[] firstTries = [.. Enumerable.Range(0, random.Next(3)).Select(_ => random.Next(-1, count + 1))];

        Dictionary<int, int> tried = Search(severities, firstTries);

        int gravest = tried.Values.Max();
        Assert.That(gravest > 0, Is.EqualTo(harmless < count));
        foreach (int severity in (int[])[1, Math.Max(1, gravest)])
        {
            Assert.That(tried.Where(size => size.Value >= severity).Select(size => size.Key).DefaultIfEmpty(-1).Min(),
                Is.EqualTo(Array.FindIndex(severities, found => found >= severity)));
        }

        // The size that a row says the plan bears has run.
        if (harmless > 0) Assert.That(tried.Keys, Does.Contain(harmless - 1));
        Assert.That(tried, Has.Count.LessThanOrEqualTo(3 + (2 * (int)Math.Ceiling(Math.Log2(count)))));
    }

    [Test]
    public void A_first_try_finds_a_harm_that_the_largest_size_lacks() =>
        Assert.That(Search([0, 2, 2, 0, 0], firstTries: [2]).Where(size => size.Value > 0).Min(size => size.Key),
            Is.EqualTo(1));

    private static Dictionary<int, int> Search(int[] severities, int[] firstTries)
    {
        Dictionary<int, int> tried = [];
        while (SizeSearch.Next(severities.Length, firstTries, tried) is [_, ..] next)
        {
            foreach (int size in next) tried.Add(size, severities[size]);
        }

        return tried;
    }
}
