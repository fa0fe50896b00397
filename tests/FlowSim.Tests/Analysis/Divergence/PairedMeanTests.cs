using FlowSim.Tests.Architecture;
using static FlowSim.Tests.Divergence.MadeUpArms;

namespace FlowSim.Tests.Divergence;

/// <summary>The intervals and verdicts of an upgrade study keep their nominal rates, for counts that are mostly 0.
/// </summary>
public sealed class PairedMeanTests
{
    private static readonly int[] Sizes = [10, 20, 40];

    private static readonly Dictionary<string, Pair[]> Pools = ReadPools();

    [TestCase(0, 10)]
    [TestCase(3, 10)]
    [TestCase(20, 20)]
    [TestCase(7, 400)]
    public void For_zeros_and_ones_the_interval_is_Clopper_Pearson(int ones, int all)
    {
        Estimate mean = CensoredMean.Compute([.. Enumerable.Range(0, all).Select(i => i < ones ? 1.0 : 0)], 0, 1, "")!;
        Estimate exact = Proportion.Exact(ones, all);
        Assert.That((double[])[mean.Value, mean.Low, mean.High],
            Is.EqualTo((double[])[exact.Value, exact.Low, exact.High]).Within(1e-6));
    }

    [Test]
    public void Paired_intervals_cover([ValueSource(nameof(PoolNames))] string name,
        [ValueSource(nameof(Sizes))] int seeds)
    {
        const int Studies = 400;
        Pair[] pool = Pools[name];
        Random random = new(seeds);
        foreach (MetricDefinition metric in (MetricDefinition[])[WindowMetrics.DivergedExecutionShare,
            WindowMetrics.Halted])
        {
            double truth = pool.Average(pair => metric == WindowMetrics.Halted
                ? pair.Second.Halted - pair.First.Halted
                : pair.Second.Diverged - pair.First.Diverged);
            int covered = Enumerable.Range(0, Studies).Count(_ =>
            {
                Pair[] sample = random.GetItems(pool, seeds);
                Estimate interval = Difference(Arm("a", sample.Select(pair => pair.First)),
                    Arm("b", sample.Select(pair => pair.Second)), metric);
                return interval.Low <= truth && truth <= interval.High;
            });
            TestContext.Out.WriteLine(FormattableString.Invariant($"{metric.Name}: {covered} of {Studies}"));
            Assert.That(covered, Is.AtLeast(0.93 * Studies), metric.Name);
        }
    }

    /// <remarks>Each study is looked at three times, as <c>--until-decided</c> would.</remarks>
    [Test]
    [Long]
    public void With_swapped_labels_few_studies_have_a_verdict([ValueSource(nameof(PoolNames))] string name)
    {
        int studies = Tests.Sizes.Of(40, full: 100);
        Random random = new(1);
        int wrong = Enumerable.Range(0, studies).Count(_ =>
        {
            Pair[] sample = [.. random.GetItems(Pools[name], Sizes[^1])
                .Select(pair => random.Next(2) == 0 ? pair : new Pair(pair.Second, pair.First))];
            return Sizes.Any(seeds => HasVerdict(sample[..seeds]));
        });
        TestContext.Out.WriteLine(FormattableString.Invariant($"{wrong} of {studies}"));
        Assert.That(wrong, Is.AtMost(0.05 * studies));
    }

    /// <remarks>Swapped labels make differences symmetric. Here most pairs gain, and a rare loss evens that out.
    /// </remarks>
    [Test]
    public void A_common_gain_that_a_rare_loss_cancels_is_seldom_significant_however_often_one_looks()
    {
        const int Studies = 200;
        Random random = new(1);
        int wrong = Enumerable.Range(0, Studies).Count(_ =>
        {
            bool[] losses = [.. Enumerable.Range(0, 100).Select(_ => random.Next(9) < 2)];
            Measurement[] first = Arm("a", losses.Select(loses => (loses ? 0 : 2 / 7.0, 0.0)));
            Measurement[] second = Arm("b", losses.Select(loses => (loses ? 1 : 0.0, 0.0)));
            return Enumerable.Range(1, 10).Any(look => Differences.Of(new SetSample("b", second[..(10 * look)]),
                new SetSample("a", first[..(10 * look)]), 10 * look, WindowMetrics.DivergedExecutionShare,
                0.01).PValue <= 0.01);
        });
        Assert.That(wrong, Is.AtMost(0.03 * Studies));
    }

    [Test]
    public void Arms_without_any_event_are_not_equivalent()
    {
        IEnumerable<(double, double)> none = Enumerable.Repeat((0.0, 0.0), 4);
        Assert.That(Decision.Of(Judge(Arm("a", none), Arm("b", none))).Outcome,
            Is.EqualTo(DecisionOutcome.Inconclusive));
    }

    [Test]
    public void Without_the_swap_a_real_difference_has_one() => Assert.That(HasVerdict(Pools["rolling"][..40]));

    [Test]
    public void A_halt_eliminates_no_arm_and_a_rare_one_does_not_prolong_the_study()
    {
        StudyComparison comparison = Judge(Arm("today", Enumerable.Repeat((0.75, 0.0), 20)),
            Arm("safe", Enumerable.Range(0, 20).Select(i => (0.0, i == 0 ? 1.0 : 0))));
        ScenarioResult result = SetEvaluation.Evaluate(comparison);
        Assert.That(result.Decision!.SetsAt(SetPlace.Leads), Is.EqualTo((string[])["safe"]));
        Assert.That(result.Drawbacks.Select(drawback => drawback.Contrast.Metric), Is.EqualTo((string[])["halted"]));
        Assert.That(comparison.NextSeeds(500), Is.Null);
    }

    [Test]
    public void An_arm_that_always_halts_has_no_gain_to_trade() => Assert.That(
        Decision.Of(Judge(Arm("today", Enumerable.Repeat((0.75, 0.0), 20)),
            Arm("stops", Enumerable.Repeat((0.0, 1.0), 20)))).Winners, Is.EqualTo((string[])["today"]));

    [Test]
    public void Undecided_frequent_halts_do_prolong_it() => Assert.That(
        Judge(Arm("today", Enumerable.Repeat((0.75, 0.0), 20)),
            Arm("safe", Enumerable.Range(0, 20).Select(i => (0.0, i < 4 ? 1.0 : 0)))).NextSeeds(500),
        Is.GreaterThan(20));

    [Test]
    public void A_zero_that_was_only_observed_leaves_room_for_rare_harm()
    {
        Measurement[] today = Arm("today", Enumerable.Repeat((0.1, 0.0), 12));
        IEnumerable<(double, double)> none = Enumerable.Repeat((0.0, 0.0), 12);
        Assert.That(Judge(today, Arm("lucky", none)).Metrics[0].Others[0].Verdict, Is.EqualTo(VerdictKind.Undecided));
        Assert.That(Judge(today, Arm("proven", none, isRuledOut: true)).Metrics[0].Others[0].Verdict,
            Is.EqualTo(VerdictKind.Better));
    }

    private static IEnumerable<string> PoolNames() => Pools.Keys;

    private static bool HasVerdict(Pair[] sample) => Judge(Arm("a", sample.Select(pair => pair.First)),
            Arm("b", sample.Select(pair => pair.Second))).Metrics.Take(2)
        .Any(metric => metric.Others[0].Verdict is VerdictKind.Better or VerdictKind.Worse);

    /// <summary>Simulated pairs of each arm with the first, and a made-up pool in which a rare disaster outweighs a
    /// common gain.</summary>
    private static Dictionary<string, Pair[]> ReadPools()
    {
        var arms = Repository.Text("tests/FlowSim.Tests/Golden/study-pool.txt").Split('\n')
            .Where(line => line is [not '#', ..]).Select(line => line.Split(' '))
            .Select(cells => (Name: cells[0], Runs: cells.Skip(1).Select(run => ((run[0] - '0') / 6.0,
                run.EndsWith('H') ? 1.0 : 0)).ToArray())).ToArray();
        Dictionary<string, Pair[]> pools = arms.Skip(1).ToDictionary(arm => arm.Name,
            arm => arms[0].Runs.Zip(arm.Runs, (first, second) => new Pair(first, second)).ToArray());
        pools.Add("rare-disaster", [.. Enumerable.Range(0, 100).Select(i =>
            i < 8 ? new Pair((0, 0), (1, 1)) : new Pair((i % 2 / 6.0, 0), (0, 0)))]);
        return pools;
    }

    private sealed record Pair((double Diverged, double Halted) First, (double Diverged, double Halted) Second);
}
