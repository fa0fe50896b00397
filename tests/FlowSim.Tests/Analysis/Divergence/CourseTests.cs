using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Divergence;

/// <summary>What a record says of an upgrade beside its counts: who ran what when, and what stood still.</summary>
public sealed class CourseTests
{
    /// <summary>Execution nodes stop at the boundary and come back with the new image; one had it too early.</summary>
    [Test]
    public void A_height_coordinated_update_can_be_told_from_its_record()
    {
        RunSpec spec = StrategyWorld.Spec(new HeightCoordinatedUpgrade(), StrategyWorld.TheBoundary,
            StrategyWorld.Upgrade with
            {
                Acts = [new OperatorAct.Swap(StrategyWorld.Only(8), SimTime.FromSeconds(20), 1)],
            });
        var observer = new RunObserver(new RunKey("course", "one", spec.Seed), spec, 0);
        List<TraceEvent> run = StrategyWorld.Run(spec, observer);
        Measurement measured = observer.Measure(null);
        RuleChange change = measured.Upgrade!.Changes.Single();
        StageTimeline execution = measured.Upgrade.Stages.Single(layer => layer.Name is "execution");
        SimTime lastBefore = run.Where(
            e => e.Notice is Notice.Executed { Result.Height.Value: StrategyWorld.Boundary - 1 }).ElementAt(1).At;
        Assert.Multiple(() =>
        {
            Assert.That((change.Image, change.Height), Is.EqualTo(("new", StrategyWorld.Boundary)));
            Assert.That(change.AnnouncedAt, Is.InRange(SimTime.FromSeconds(3), change.SealedAt!.Value));
            Assert.That(change.ActivatedAt, Is.EqualTo(run.First(
                e => e.Notice is Notice.Finalized { Block.Height.Value: StrategyWorld.Boundary }).At));
            Assert.That(execution.Stalls[0].From, Is.EqualTo(lastBefore));
            Assert.That(execution.DegradedPeriods[^1].Until > execution.Stalls[^1].Until, "it has yet to catch up");
            Assert.That(measured["execution-normal-after"] > measured["execution-lost"] + 10);
            foreach (ProcessStart stopped in OfNode(9).SkipLast(1))
                Assert.That(stopped.EndedBy, Is.EqualTo(StopCause.Outdated));
            Assert.That(OfNode(9).Last() is { Image: "new", EndedBy: null });
        });

        ProcessStart early = OfNode(8).First(start => start.IncorrectBlocks.Count > 0);
        Assert.Multiple(() =>
        {
            Assert.That(early.WorksSinceSeconds, Is.InRange(early.StartedAtSeconds, early.EndedAtSeconds));
            Assert.That(early.EndedBy, Is.EqualTo(StopCause.Failure), "its own checker ends it");
            Assert.That(early.IncorrectBlocks.Single().First, Is.EqualTo(early.DivergenceHeight));
            Assert.That(early.IncorrectBlocks[0].Last - early.IncorrectBlocks[0].First,
                Is.EqualTo((ulong)early.InheritedResults));
            Assert.That(early.Detections.Select(found => found.By), Does.Contain(Detector.Checker).And.Unique);
            Assert.That(early.Detections.Single(found => found.By == Detector.Checker).Node, Is.EqualTo(early.Node));
            Assert.That(early.Detections.Select(found => found.AtSeconds), Is.Ordered);
        });

        IEnumerable<ProcessStart> OfNode(int node) => measured.Starts.Where(
            start => string.Equals(start.Node, spec.Nodes[node].Name, StringComparison.Ordinal));
    }

    [Test]
    public void The_page_has_words_for_every_end_and_every_way_to_find_out()
    {
        string text = string.Concat(((string[])["Page/timeline.js", "Page/cases.js"]).Select(name =>
        {
            using StreamReader script = new(typeof(ReplayChart).Assembly.GetManifestResourceStream(name)!);
            return script.ReadToEnd();
        }));
        foreach (StopCause cause in Enum.GetValues<StopCause>())
            Assert.That(text, Does.Contain($"{cause.ToString().ToLowerInvariant()}: '"));
        foreach (Detector by in Enum.GetValues<Detector>()[1..])
            Assert.That(text, Does.Match($"{DivergenceCsv.NameOf(by)}'?: '"));
    }

    /// <summary>One executes again, one is up and has yet to, one is down, and one never started.</summary>
    [Test]
    public void Who_has_executed_nothing_since_its_restart_is_not_back()
    {
        ToldUpgrade run = new();
        run.Start((8, 0), (9, 0), (10, 0));
        Block block = run.Finalize();
        foreach (int node in (int[])[8, 9, 10]) run.Execute(node, 0, block).Stop(node);
        run.Start(8, 1, isRestart: true).Start(9, 1, isRestart: true).Execute(8, 1, run.Finalize());
        MetricSheet sheet = new();
        run.End().Report(sheet);
        Assert.That(sheet.Measured(DivergenceMetrics.All).Single(value => value.Name is "executors-not-back").Value,
            Is.EqualTo(3));
    }

    /// <summary>Node 9 is wrong on two blocks in a row, and again eleven heights later; 12 finds the first.</summary>
    [Test]
    public void Wrong_blocks_near_each_other_are_one_entry()
    {
        ToldUpgrade run = new();
        run.Start((8, 0), (9, 1), (12, 0));
        for (int height = 1; height <= 14; height++)
        {
            Block block = run.Finalize();
            run.Execute(8, 0, block);
            run.Execute(9, height is 1 or 2 or 14 ? 1 : 0, block, history: height is 1 or 2 ? 9 : 8);
            if (height == 1) run.FindFault(12, 9, block).FindFault(13, 9, block);
        }

        ProcessStart start = run.End().Starts[1];
        Assert.That(start.IncorrectBlocks.Select(wrong => (wrong.First, wrong.Last)),
            Is.EqualTo(new[] { (1UL, 2UL), (14UL, 14UL) }));
        Assert.That(start.Detections.Single().Node, Is.EqualTo("Verification-1"), "of each kind the first");
    }
}
