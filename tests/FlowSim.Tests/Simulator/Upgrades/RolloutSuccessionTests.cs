namespace FlowSim.Tests.Upgrades;

/// <summary>How a rollout follows or ends an earlier one. Restarts take ten seconds.</summary>
public sealed class RolloutSuccessionTests
{
    private static readonly SimDuration Minute = SimDuration.FromSeconds(60);

    /// <summary>It upgrades one of four nodes at 100 s, and the others at 170 s.</summary>
    private static readonly Rollout Release = new(1, SomeUpgrade.Only(0, 1, 2, 3), SimTime.FromSeconds(100))
    {
        Waves = [new Wave.Canaries(1, Minute), new Wave.Rest(Minute)],
    };

    [TestCase(0, 1, Description = "the release is withdrawn")]
    [TestCase(1, 4, Description = "the same image ends nothing")]
    public void A_later_rollout_ends_an_earlier_one_before_it_reaches_the_nodes(int image, int upgraded)
    {
        Rollout slow = new(image, Release.Nodes, SimTime.FromSeconds(150))
        {
            Waves = [new Wave.Canaries(1, Minute.Times(10)), new Wave.Rest(Minute)],
        };

        Assert.That(NodesWithRelease(Run(500, Release, slow)), Has.Length.EqualTo(upgraded));
    }

    [Test]
    public void The_earlier_rollout_goes_on_for_its_other_nodes()
    {
        int canary = NodesWithRelease(Run(120, Release)).Single(), spared = (canary + 1) % 4;
        Rollout back = new(0, SomeUpgrade.Only(spared), SimTime.FromSeconds(150))
        {
            Pace = new Pace.Window(Minute.Times(1_000)),
        };

        Assert.That(NodesWithRelease(Run(500, Release, back)), Has.Length.EqualTo(3).And.No.Member(spared));
    }

    [Test]
    public void The_offline_limit_counts_the_nodes_that_the_earlier_rollout_took_down()
    {
        for (ulong seed = 1; seed <= 5; seed++)
        {
            Rollout back = new(0, Release.Nodes, SimTime.FromSeconds(105)) { MaxOfflinePerMillion = 250_000 };
            Operated run = SomeUpgrade.Run(SomeUpgrade.Spec with { Rollouts = [Release, back] }, 500, seed);
            int canary = run.Stops[0].Node;
            SimTime returned = run.Starts.First(start => start.Node == canary && start.At > SimTime.Zero).At;

            Assert.That(run.Stops.Where(stop => stop.Node != canary).Select(stop => stop.At),
                Has.Exactly(3).Items.And.All.AtLeast(returned));
        }
    }

    [TestCase(false, 240), TestCase(true, null)]
    public void A_rollout_after_the_previous_one_waits_for_its_last_gate(bool fails, int? beginsAt)
    {
        Rollout after = new(1, SomeUpgrade.Only(12), SimTime.FromSeconds(120)) { AwaitsPrevious = true };
        Operated run = new(SomeUpgrade.Spec with { Rollouts = [Release with { IsGated = true }, after] },
            Pipeline.SomeChain.Nodes);
        if (fails) run.Ending(SimTime.FromSeconds(230), 0, StopCause.Failure);
        double? stop = run.Until(SimTime.FromSeconds(1_000)).Stops.Where(entry => entry.Node == 12)
            .Min(entry => (double?)entry.At.TotalSeconds);

        Assert.That(stop, beginsAt is null ? Is.Null : Is.EqualTo(beginsAt).Within(0.5));
    }

    /// <summary>The first rollout is held up by nodes that are slow to catch up, and by late operators.</summary>
    [Test, Long]
    public void A_withdrawn_release_is_not_installed_and_keeps_the_quorum()
    {
        RunbookWorld world = new(Plan.Of(ScenarioFile.Of("s.yaml", """
            format: 2
            scenarios:
              - name: downgrade
                question: Does going back restore the block rate?
                profile: mainnet-2026
                nodes: { consensus: 8, collection: 0, execution: 0, verification: 0, access: 0 }
                epoch: { views: 2000, target-view-time: 800ms }
                upgrade:
                  images:
                    - { name: old, version: 0.42.0 }
                    - { name: new, version: 0.43.0, processing: { validate: 900ms } }
                  rollouts:
                    - { image: new, from: 30s, window: 60s, max-offline: 13%, wait-for: caught-up }
                    - { image: old, from: 240s, window: 60s, max-offline: 13%, wait-for: caught-up }
                  late: { share: 25%, by: 8m }
                  operators: { downtime: 10s }
                seeds: [2]
                duration: 12m
            """)).Single());

        Assert.That(world.Deeds.Where(entry => entry.Notice is Notice.Runs { Image: 1 })
            .Select(entry => entry.At.TotalSeconds), Is.Not.Empty.And.All.LessThan(250));
        Assert.That(world.Measured.Disruptions!.Select(disruption => disruption.Obstacle.Cause),
            Has.None.EqualTo(StallCause.LostQuorum));
    }

    private static Operated Run(long seconds, params Rollout[] rollouts) =>
        SomeUpgrade.Run(SomeUpgrade.Spec with { Rollouts = rollouts }, seconds);

    private static int[] NodesWithRelease(Operated run) =>
        [.. run.Starts.Where(start => start.Image == 1).Select(start => start.Node).Distinct()];
}
