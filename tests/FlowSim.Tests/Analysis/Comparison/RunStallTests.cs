using static FlowSim.Tests.Divergence.MadeUpRuns;

namespace FlowSim.Tests.Analysis;

/// <summary>A run's list of stalls, on made-up runs.</summary>
public sealed class RunStallTests
{
    [Test]
    public void A_halt_is_one_entry_with_its_cause()
    {
        Outage later = new(At(200) + SimDuration.FromMilliseconds(40), null);
        Measurement run = Run([], haltedAt: 200) with
        {
            Health = new() { End = At(500), Stalls = [new(StalledStage.Finalization, At(200), Seconds(300), true)] },
            Disruptions = [new(StalledStage.Finalization, later, 1, new(StallCause.LostQuorum, 9, []), Seconds(290))],
        };
        RunStall only = RunStalls.FindAll(run).Single();
        Assert.That((only.Start, only.Length.Seconds),
            Is.EqualTo((At(200), new CensoredValue(300, CensoringKind.AtLeast))));
        Assert.That((only.Cause?.Cause, only.Ending, only.IsHalt),
            Is.EqualTo((StallCause.LostQuorum, StallEnding.Open, true)));
    }

    [Test]
    public void The_record_says_which_stalls_were_repaired_even_if_another_has_their_mean_length()
    {
        Outage pause = new(At(100), At(300)), first = new(At(500), At(600)), second = new(At(650), At(950));
        Measurement run = Sealing(pause, first, second) with
        {
            Values = [new("recovered-outages", 2), new("outage-time", 400)],
        };
        run = run with { Health = run.Health! with { Repairs = [first, second] } };
        Assert.That(RunStalls.FindAll(run).Select(stall => (stall.Ending, stall.IsHalt)),
            Is.EqualTo([(StallEnding.Resumed, false), (StallEnding.Repaired, true), (StallEnding.Repaired, true)]));
        RunHalt halt = RunHalt.Of(run, Divergence.MadeUpRuns.Window)!;
        Assert.That((halt.Kind, halt.Since, halt.IsInWindow), Is.EqualTo((HaltKind.Recovered, At(650), false)));
    }

    [Test]
    public void An_older_record_has_its_repair_by_length()
    {
        Measurement run = Sealing(new(At(100), At(300)), new(At(500), At(600))) with
        {
            Values = [new("recovered-outages", 1), new("outage-time", 100), new("sealing-lost", 280)],
            Health = null,
        };
        Assert.That(RunStalls.HaltOf(Released.MigratedRecord.Complete(run))?.Start, Is.EqualTo(At(500)));
    }

    [TestCase(40, 39, null)]
    [TestCase(40, 40, 60.0)]
    [TestCase(51, 51, 82.0)]
    public void Short_stalls_are_a_symptom_from_a_minute_within_two(long first, long second, double? seconds)
    {
        Measurement run = With(new(StalledStage.Finalization, At(100), Seconds(first), false),
            new(StalledStage.Finalization, At(165), Seconds(second), false));
        Assert.That(Symptoms.Detect(run).SingleOrDefault()?.Size?.Value, Is.EqualTo(seconds));
    }

    [TestCase(0, 1)]
    [TestCase(1, 0)]
    public void Stalls_add_up_only_within_one_cluster(int secondCluster, int symptoms)
    {
        Stall first = new(StalledStage.Collection, At(100), Seconds(50), false) { Cluster = 0 };
        Measurement run = With(first, first with { From = At(160), Cluster = secondCluster });
        Assert.That(Symptoms.Detect(run), Has.Count.EqualTo(symptoms));
    }

    [Test]
    public void A_record_of_0_13_has_one_list_and_todays_verdict()
    {
        Measurement stored = Run([], end: 1_000) with
        {
            Health = new() { End = At(1_000), Stalls = [new(StalledStage.Sealing, At(935), Seconds(65), true)] },
            Disruptions =
            [
                new(StalledStage.Finalization, new(At(100), At(120)), 1, new(StallCause.LostQuorum, 9, []), default),
                new(StalledStage.Sealing, new(At(935), null), 1, new(StallCause.RefusedChunk, 9, []), default),
            ],
        };
        Assert.That(RunStalls.FindAll(StallMigration.Migrate(stored)).Select(stall => (stall.Stage, stall.IsHalt)),
            Is.EqualTo([(StalledStage.Finalization, false), (StalledStage.Sealing, true)]));
    }

    [Test]
    public void A_record_without_a_course_has_the_real_time_around_the_height()
    {
        Measurement run = Run([], haltedAt: 290) with
        {
            Health = new() { End = At(500), RealTimeBlocks = new(At(200), At(300), At(400)) },
        };
        run = Symptoms.WithSymptomCount(run, new RealClock(100, 1, 1));
        Assert.That(RunStalls.HaltOf(run)!.Start, Is.EqualTo(At((300 * 100) - 10)));
    }

    private static SimDuration Seconds(long seconds) => SimDuration.FromSeconds(seconds);

    private static Measurement With(params Stall[] stalls) =>
        Run([]) with { Health = new() { End = At(1_000), Stalls = stalls } };

    private static Measurement Sealing(params Outage[] stalls) => StallMigration.Migrate(With() with
    {
        Upgrade = new UpgradeTimeline(At(1_000), [], [new StageTimeline("sealing", stalls, stalls)]),
    });
}
