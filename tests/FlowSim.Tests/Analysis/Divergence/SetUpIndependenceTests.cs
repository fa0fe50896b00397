using FlowSim.Tests.Scenarios;
using static System.FormattableString;

namespace FlowSim.Tests.Divergence;

/// <summary>No figure of the default answer depends on what should not matter, unless it names its period.</summary>
[Long]
public sealed class SetUpIndependenceTests
{
    /// <summary>The standard errors beyond which a difference is no sampling error.</summary>
    private const double Beyond = 3.5;

    private const string Mine = "{ name: mine }";

    private static readonly string[] OnlyMine = ["--set", "mine"];

    private static readonly string[] Changes = ["another-set", "order", "window", "duration"];

    private static IEnumerable<int> Studies => GeneratedCases.Selected ?? [0, 1];

    [TestCaseSource(nameof(Studies))]
    public void Only_figures_that_name_their_period_move(int number)
    {
        using Tiny tiny = new(Study(number));
        var alone = Answered.Of(tiny, "--scenario", "alone");
        Assert.That(Only(alone).Exposure!.Risk?.Diverged.Events, Is.Positive, Study(number));
        foreach (string change in Changes)
        {
            string[] options = change is "window" or "duration" ? [] : OnlyMine;
            var changed = Answered.Of(tiny, ["--scenario", change, .. options]);
            Assert.That(Moved(alone, changed), Is.Empty, $"{change} in {Study(number)}");
            if (change is not "window" || number % 2 == 1) continue;
            Assert.That(Distance(Only(alone), Only(changed), run => run.Count(RateMetrics.Rejoin)),
                Is.GreaterThan(Beyond), "the pooled rate per rejoin fails this test");
        }
    }

    [TestCase("rate-depends-on-window", "alone", "window", "hcu")]
    [TestCase("rate-depends-on-window", "alone", "beside-slow", "mine")]
    [TestCase("rate-depends-on-other-set", "divergence", "beside", "hcu")]
    public void A_longer_window_moves_no_figure(string file, string first, string second, string set)
    {
        using Tiny tiny = new(Answered.Case(file));
        Answered[] both =
        [
            Answered.Of(tiny, "--scenario", first, "--seeds", "3"),
            Answered.Of(tiny, "--scenario", second, "--set", set, "--seeds", "3"),
        ];
        Assert.That(both[1].Result.Divergence!.Window.Until, Is.GreaterThan(both[0].Result.Divergence!.Window.Until));
        Assert.That(Moved(both[0], both[1]), Is.Empty);
        Assert.That(both.Select(answered => answered.Text), Has.None.Contain("rejoin"));
        Assert.That(both.Select(answered => answered.Result.InDetails()),
            Has.All.One.Match(@"^The observation ends [\d.]+ \w+ after the \w+\.$"));
    }

    [Test]
    public void A_set_that_makes_nodes_join_earlier_is_named_with_that_time()
    {
        using Tiny tiny = new(Study(0).Replace("restores:", "joiners: { share: 10% }, restores:")
            .Replace("duration: 10m", "duration: 15m")
            .But(("execution: 8", "execution: 4")));
        string[] alone = Answered.Of(tiny, "--scenario", "alone", "--seeds", "1").Result.InDetails();
        string[] beside =
            Answered.Of(tiny, ["--scenario", "another-set", "--seeds", "1", .. OnlyMine]).Result.InDetails();
        Assert.That(alone, Has.Some.Match(@"join up to [2-5][\d.]* min before the activation\."));
        Assert.That(beside, Has.Some.Match(
            @"join up to [6-9][\d.]* min before the activation, as the longest rollout \(slower\) decides for all"));
    }

    /// <summary>The headings of the printed figures that differ, and do not name their period.</summary>
    private static IEnumerable<string> Moved(Answered first, Answered second)
    {
        bool namesPeriod = second.Table.Caption.Contains($"for {PeriodText.Length(second.Result.Divergence!)}");
        IEnumerable<string> headings =
            from row in second.Table.MetricRows()
            where MetricCatalogue.Nameable.Any(metric => metric.Name == row.Code)
            where row.Cells[0].Value is not null
                && !(namesPeriod && PeriodText.Over(second.Result, row.Code) is not "")
            select MetricCatalogue.Named(ExposureValues.ForDisplay(second.Result, row.Code)).DisplayName;

        // Under a bug, only the details print the risk.
        return headings.Union([ExposureTable.RiskHeading])
            .Where(heading => Distance(Only(first), Only(second), CountBehind(heading)) > Beyond);
    }

    private static DivergenceArm Only(Answered answer) => answer.Result.Divergence!.Arms
        .MinBy(arm => arm.Set is not "mine")!;

    private static Func<CountedRun, RateCount> CountBehind(string heading) => heading switch
    {
        "diverged execution nodes per upgrade" => run => new RateCount(run.DivergedNodes(Role.Execution), 1, 0),
        "exposed starts per upgrade" => run => new RateCount(run.Count(ExposureMetrics.Risk).Total, 1, 0),
        "runs with a divergence" => run => run.DivergenceCount,
        "halted runs" => run => new RateCount(run.IsHalted ? 1 : 0, 1, 0),
        "risk per exposed start" => run => run.Count(ExposureMetrics.Risk),
        _ when heading == RateMetrics.Upgrade.Metric.DisplayName => run => run.Count(RateMetrics.Upgrade),
        _ => throw new AssertionException($"add the column '{heading}' to this test"),
    };

    /// <summary>The difference between two ratios of sums, in standard errors (by the delta method).</summary>
    private static double Distance(DivergenceArm first, DivergenceArm second, Func<CountedRun, RateCount> count)
    {
        (double Value, double Variance)[] both =
            [.. new[] { first, second }.Select(arm => Ratio([.. arm.CountedRuns.Select(count)]))];
        double difference = Math.Abs(both[0].Value - both[1].Value);
        return difference > 0 ? difference / Math.Sqrt(both[0].Variance + both[1].Variance) : 0;
    }

    /// <remarks>One more observation enters the variance, as a few equal runs would give none.</remarks>
    private static (double Value, double Variance) Ratio(RateCount[] runs)
    {
        double total = runs.Sum(run => run.Total), ratio = runs.Sum(run => run.Events) / total;
        return (ratio, (0.25 + runs.Sum(run => Math.Pow(run.Events - ratio * run.Total, 2))) / (total * total));
    }

    /// <summary>A random study, and its variations. Even numbers have an HCU, and odd ones a cold bug.</summary>
    private static string Study(int number)
    {
        Random draw = new(number);
        string change = number % 2 == 0
            ? "strategies: [hcu], verifiers: like-execution, "
                + Invariant($"change: {{ chunks-affected: {draw.Next(2, 6)}% }}")
            : "strategies: [protocol-version], change: { chunks-affected: 0%, bug: "
                + Invariant($"{{ chunks-affected: 1%, when: cold, memory: {draw.Next(5, 15)} }} }}");
        const string Slower = "{ name: slower, upgrade-study: { rollout: { over: 6m } } }";
        // Only the pooled rate of an HCU in a longer window must differ significantly, which takes more seeds.
        string few = Seeds(2), many = number % 2 == 0 ? Seeds(6) : few;
        return $$"""
            format: 2
            scenarios:
              - &study
                name: alone
                question: What should not matter?
                profile: mainnet-2026
                nodes: { consensus: 3, collection: 1, execution: 8, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                processing: { load-state: 8s }
                seeds: {{many}}
                upgrade-study: { {{change}}, rollout: { over: 90s },
                  restores: { every: {{Invariant($"{draw.Next(5, 8)}m, backup-age: {draw.Next(90, 105)}s")}} } }
                sets: [ {{Mine}} ]
              - { <<: *study, name: another-set, seeds: {{few}}, sets: [ {{Mine}}, {{Slower}} ] }
              - { <<: *study, name: order, seeds: {{few}}, sets: [ {{Slower}}, {{Mine}} ] }
              - { <<: *study, name: window, divergence-window: 0s..15m }
              - { <<: *study, name: duration, seeds: {{few}}, duration: 10m }
            """;

        string Seeds(int usual) => Invariant($"{100 * number + 1}..{100 * number + Sizes.Of(usual, full: 10)}");
    }
}
