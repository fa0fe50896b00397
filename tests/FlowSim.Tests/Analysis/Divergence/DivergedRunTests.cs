namespace FlowSim.Tests.Divergence;

/// <summary>The share of diverged runs has its own verdict, and intervals allow only for nodes that can diverge.
/// </summary>
public sealed class DivergedRunTests
{
    [Test]
    public void Two_of_12_runs_differ_from_all_12_whatever_other_strategies_show()
    {
        (string, int)[] hcu = [("hcu", 2), ("hcu", 3), ("hcu", 8), ("hcu", 12)];
        ComparedMetric alone = Judge(hcu), beside = Judge([.. hcu, ("rolling", 11), ("rolling", 9), ("rolling", 0)]);

        Assert.That(alone.Others.Select(verdict => verdict.Verdict),
            Is.EqualTo((VerdictKind[])[VerdictKind.Undecided, VerdictKind.Undecided, VerdictKind.Worse]));
        Assert.That(beside.Others[2].AdjustedP, Is.EqualTo(alone.Others[2].AdjustedP));
        Assert.That(beside.Others[2].Difference, Is.EqualTo(alone.Others[2].Difference));
        Assert.That(beside.VerdictOf(3, 6), Is.EqualTo(VerdictKind.Better));
    }

    [Test]
    public void One_exposable_node_of_five_has_the_interval_of_its_runs()
    {
        Measurement[] runs =
            [.. Arm("a", 2).Select(run => run with { WindowExtent = (60, 14, 5), ExposableNodes = 1 })];
        Measurement[] unequal = [runs[0] with { ExposableNodes = 2 }, .. runs[1..]];
        Estimate exact = Proportion.Exact(2, 12);

        Assert.That(5 * ShareOf(runs).Low, Is.EqualTo(exact.Low).Within(1e-6));
        Assert.That(5 * ShareOf(runs).High, Is.EqualTo(exact.High).Within(1e-6));
        Assert.That(ShareOf(unequal), Is.EqualTo(ShareOf(Arm("a", 2))));

        static Estimate ShareOf(Measurement[] selectedRuns) =>
            SetEstimate.Of(new SetSample("a", selectedRuns), WindowMetrics.DivergedExecutionShare).Estimate!;
    }

    private static Measurement[] Arm(string set, int diverged) =>
        MadeUpArms.Arm(set, Enumerable.Range(0, 12).Select(seed => (seed < diverged ? 0.2 : 0, 0.0)));

    private static ComparedMetric Judge((string Strategy, int Diverged)[] arms)
    {
        StudyComparison study = MadeUpArms.Judge([.. arms.Select(arm => Arm(arm.ToString(), arm.Diverged))]);
        var counts = study.Runs.ToDictionary(
            run => run.Key, run => new RateCount(run[WindowMetrics.DivergedExecutionShare.Name] > 0 ? 1 : 0, 1, 0));
        return study.CompareDivergedRuns(counts, [.. arms.Select(arm => arm.Strategy)]);
    }
}
