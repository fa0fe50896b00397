namespace FlowSim.Tests.Metamorphic;

/// <summary>The same parameters in a world with more trouble never win, and never meet what they missed without it.
/// </summary>
public sealed class WorseWorldTests
{
    private const string World = """
        format: 2
        scenarios:
          - name: tiny
            question: Is more trouble ever better?
            profile: mainnet-2024
            nodes: { consensus: NODES, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 500, target-view-time: TARGETms }
            seeds: 1..6
            duration: { time: 100s }
            faults: [ FAULT ]
            sets: [ { name: a } ]
        """;

    /// <summary>What a world costs its users in time, with what would be well.</summary>
    private static readonly Limit[] Asked =
    [
        new(ArrivalObserver.FinalP99, null, 10), new(ArrivalObserver.LongWaits, null, 0.01),
        new(FinalizedChain.LongestGap, null, 6),
    ];

    /// <summary>What views and blocks tell of it.</summary>
    private static readonly MetricDefinition[] Counted =
    [
        BlockRate.Rate, FinalizedChain.LostViews, FinalityTimes.P50, FinalityTimes.P99, FinalityTimes.FirstMean,
        ViewTimes.P99, ViewTimes.LeftByTc,
    ];

    /// <summary>Worlds of 4 to 10 nodes with some away for a while, drawn once and for all.</summary>
    private static IEnumerable<TestCaseData> Worlds()
    {
        var luck = new Random(16);
        for (int i = 0; i < 6; i++)
        {
            (int nodes, int away, int from) = (luck.Next(4, 11), luck.Next(1, 3), luck.Next(10, 40));
            yield return new TestCaseData(nodes, 2 * luck.Next(350, 500), away, from, from + luck.Next(5, 30));
        }
    }

    [TestCaseSource(nameof(Worlds))]
    public void More_trouble_is_never_better(int nodes, int target, int away, int from, int until)
    {
        Measurement[] mild = Runs(nodes, target, Crash(away, from, $"{until}s"));
        (string Name, string Fault)[] worse =
        [
            ("more nodes", Crash(away + 1, from, $"{until}s")), ("longer", Crash(away, from, $"{until + 30}s")),
            ("for good", Crash(away, from, "")), ("half of them for good", Crash(nodes / 2, from, "")),
            ("cut in two for good", $"{{ partition: [ {{ nodes: [{Names(nodes / 2)}] }}, rest ], during: {from}s.. }}"),
        ];
        using (Assert.EnterMultipleScope())
        {
            foreach ((string name, string fault) in worse)
            {
                Measurement[] severe = [.. Runs(nodes, target, fault).Select(run =>
                    run with { Key = run.Key with { Set = name } })];
                Dictionary<string, VerdictKind> claims = MeasuredRuns.Claims([.. mild, .. severe]);
                foreach (MetricDefinition metric in Asked.Select(asked => asked.Metric).Concat(Counted))
                    Assert.That(claims[metric.Name], Is.Not.EqualTo(VerdictKind.Better), $"{name}: {metric.Name}");
                foreach (Limit asked in Asked)
                {
                    Assert.That(IsMet(asked, severe) && !IsMet(asked, mild), Is.False, $"{name}: {asked.Text}");
                }
            }
        }
    }

    /// <summary>Who stays away keeps a set from every expectation that it missed when they came back.</summary>
    /// <remarks>
    /// Of outages that end this holds only for waits. After a standstill the controller hurries, to end the epoch on
    /// time: a run of 100 s can then have more blocks, a smaller share of lost views and quicker finality than after a
    /// shorter standstill, since all of these count blocks and views and not the time without any.
    /// </remarks>
    [TestCaseSource(nameof(Worlds))]
    public void What_was_missed_is_missed_if_nobody_comes_back(int nodes, int target, int away, int from, int until)
    {
        Measurement[] mild = Runs(nodes, target, Crash(away, from, $"{until}s"));
        Limit[] missed =
            [.. Counted.Concat(Asked.Select(asked => asked.Metric)).Select(metric => JustMissed(metric, mild))];
        using (Assert.EnterMultipleScope())
        {
            foreach (int gone in (int[])[away, away + 1, nodes / 2])
            {
                Measurement[] severe = Runs(nodes, target, Crash(gone, from, ""));
                foreach (Limit asked in missed)
                {
                    Assert.That(IsMet(asked, severe) && !IsMet(asked, mild), Is.False,
                        $"{gone} for good: {asked.Text}");
                }
            }
        }
    }

    /// <summary>One per cent more than the worst of some runs gives.</summary>
    private static Limit JustMissed(MetricDefinition metric, Measurement[] runs)
    {
        IEnumerable<double> figures = runs.Select(run => run[metric.Name] ?? 0);
        return metric.Criterion.Preferred == PreferredDirection.Higher
            ? new Limit(metric, 1.01 * figures.Min(), null)
            : new Limit(metric, null, 0.99 * figures.Max());
    }

    private static bool IsMet(Limit asked, Measurement[] runs) =>
        Array.TrueForAll(runs, run => asked.IsMet(run.Find(asked.Metric.Name)));

    private static string Crash(int count, int from, string until) =>
        $"{{ crash: {{ nodes: [{Names(count)}] }}, during: {from}s..{until} }}";

    private static string Names(int count) =>
        string.Join(", ", Enumerable.Range(1, count).Select(node => $"consensus-{node:000}"));

    private static Measurement[] Runs(int nodes, int target, string fault) => MeasuredRuns.Of(World
        .Replace("NODES", $"{nodes}", StringComparison.Ordinal).Replace("TARGET", $"{target}", StringComparison.Ordinal)
        .Replace("FAULT", fault, StringComparison.Ordinal));
}
