using FlowSim.Tests.Pipeline;

namespace FlowSim.Tests.Upgrades;

/// <summary>What late operators do and omit. Restarts take ten seconds, and they return at 1,000 s.</summary>
public sealed class LateOperatorTests
{
    private static readonly SimDuration Minute = SimDuration.FromSeconds(60);

    private static readonly int[] Consensus = [.. Enumerable.Range(0, SomeChain.Nodes.Length)
        .Where(node => SomeChain.Nodes[node].Role == Role.Consensus)];

    private static readonly int[] Late = Consensus[..2];

    private static readonly Rollout OneAtATime = SomeUpgrade.Rollout() with
    {
        Nodes = SomeUpgrade.Only(Consensus),
        MaxOfflinePerMillion = 1_000_000 / Consensus.Length + 1,
    };

    [Test]
    public void Running_nodes_are_upgraded_on_the_return_within_the_offline_limit()
    {
        Operated run = Begin(SomeUpgrade.Spec with { Rollouts = [OneAtATime] }).Until(At(2_000));
        Assert.That(run.Stops.Where(stop => Late.Contains(stop.Node)).Select(stop => stop.At),
            Is.EqualTo([At(1_000), At(1_010)]));
        Assert.That(Consensus.Select(run.Installations.Running), Has.All.EqualTo(1));
    }

    [TestCase(StopCause.Outdated)]
    [TestCase(StopCause.Failure)]
    public void Nodes_that_exit_stay_down_and_then_return_together(StopCause cause)
    {
        Operated run = Begin(SomeUpgrade.Spec with { Rollouts = [OneAtATime], Releases = [new(SimTime.Zero, 1)] })
            .Ending(At(300), Late[0], cause).Ending(At(300), Late[1], cause).Until(At(2_000));
        Assert.That(StartsOfLate(run), Is.EqualTo([(At(1_010), 1), (At(1_010), 1)]));
    }

    [Test]
    public void A_node_in_no_rollout_gets_the_release_a_swap_delay_after_the_return() => Assert.That(
        StartsOfLate(Begin(SomeUpgrade.Spec with { Releases = [new(SimTime.Zero, 1)] })
            .Ending(At(300), Late[0], StopCause.Outdated).Until(At(2_000))), Is.EqualTo([(At(1_300), 1)]));

    [Test]
    public void A_crashed_node_restarts_without_its_operator_and_without_the_staged_image()
    {
        Operated run = Begin(SomeUpgrade.Spec with
        {
            Rollouts = [SomeUpgrade.Rollout() with { Restarts = false }],
            Acts = [new OperatorAct.Crash(SomeUpgrade.Only(Late[0]), At(300))],
        }).Until(At(2_000));
        Assert.That(StartsOfLate(run), Is.EqualTo([(At(310), 0)]));
        Assert.That(run.Installations.OnDisk(Late[0]), Is.EqualTo(1));
    }

    [Test]
    public void The_other_nodes_keep_their_waves_and_times_and_the_gate_does_not_miss_late_ones()
    {
        UpgradeSpec spec = SomeUpgrade.Spec with
        {
            Rollouts =
            [
                SomeUpgrade.Rollout(new Wave.Share(500_000, Minute), new Wave.Rest(Minute)) with
                {
                    IsGated = true,
                    Pace = new Pace.Window(Minute),
                },
            ],
        };
        Operated run = Begin(spec).Until(At(999));
        Assert.That(run.Stops, Is.EqualTo(SomeUpgrade.Run(spec).Stops.Where(stop => !Late.Contains(stop.Node))));
        Assert.That(run.Reviews.Select(review => review.GoesOn), Is.EqualTo([true, true]));
    }

    [Test]
    public void A_spork_stops_late_nodes_and_starts_them_on_the_return() => Assert.That(StartsOfLate(
            Begin(SomeUpgrade.Spec with { Strategy = new SporkUpgrade(new SporkPlan(1, At(100), Minute)) })
                .Until(At(2_000))),
        Is.EqualTo([(At(1_010), 1), (At(1_010), 1)]));

    private static SimTime At(long seconds) => SimTime.FromSeconds(seconds);

    private static (SimTime, int)[] StartsOfLate(Operated run) => [.. run.Starts
        .Where(start => start.At > SimTime.Zero && Late.Contains(start.Node)).Select(start => (start.At, start.Image))];

    private static Operated Begin(UpgradeSpec spec) => new(
        spec with { Late = new Lateness(SomeUpgrade.Only(Late), SimDuration.FromSeconds(800)) { After = At(200) } },
        SomeChain.Nodes);
}
