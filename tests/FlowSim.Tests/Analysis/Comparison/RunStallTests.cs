using static FlowSim.Tests.Divergence.MadeUpRuns;

namespace FlowSim.Tests.Analysis;

/// <summary>A run's list of stalls, on made-up runs.</summary>
public sealed class RunStallTests
{
    [Test]
    public void A_stall_that_four_observers_saw_is_one_entry()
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
            Health = new() { End = At(1_000), Repairs = [first, second] },
        };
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
        };
        Assert.That(RunStalls.HaltOf(Released.MigratedRecord.Complete(run))?.Start, Is.EqualTo(At(500)));
    }

    [TestCase(369, true)]
    [TestCase(370, false)]
    public void The_metric_counts_a_stall_of_over_30_s_at_the_close_which_is_no_halt(long from, bool isCounted)
    {
        Measurement run = Sealing(new Outage(At(from), At(410)));
        Assert.That(RunHalt.Of(run, Divergence.MadeUpRuns.Window) is { IsInWindow: true }, Is.EqualTo(isCounted));
        Assert.That(RunStalls.HasHalt(run), Is.False);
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

    private static Measurement Sealing(params Outage[] stalls) =>
        Run([]) with { Upgrade = new UpgradeTimeline(At(1_000), [], [new StageTimeline("sealing", stalls, stalls)]) };
}
