namespace FlowSim.Tests.Oracles;

/// <summary>Each oracle about liveness ends a run with the bug that it is there for.</summary>
public sealed class LivenessOracleTests
{
    private static readonly RunSpec OneDown = Some.World(7, views: 300) with
    {
        NodeFaults = [new NodeFault.Crash(CorrectRuns.From(10), CorrectRuns.Of(7, 2))],
    };

    /// <summary>A block tree in which nothing ever becomes final.</summary>
    private static readonly TestHooks NeverFinal = Plant.Saying(notice => notice is Notice.Finalized ? [] : [notice]);

    [Test]
    public void FinalizationAdvances_is_broken_by_replicas_to_which_nothing_is_final() =>
        Assert.That(Watched.Break<FinalizationAdvances>(
            Some.World(4, views: 300), NeverFinal), Does.Contain("no block was finalized"));

    [Test]
    public void TimeoutsAreDue_is_broken_by_replicas_that_give_up_early() =>
        Assert.That(Watched.Break<TimeoutsAreDue>(OneDown, Plant.Everywhere((now, effect, into) =>
        {
            if (effect.Kind == EffectKind.SetTimer) into.SetTimer(effect.At - SimDuration.FromMilliseconds(1));
            else into.Add(effect);
        })), Does.Contain("its timeout is at"));

    [Test]
    public void TimeoutsAreDue_is_broken_by_replicas_that_give_up_late() =>
        Assert.That(Watched.Break<TimeoutsAreDue>(OneDown, Plant.Everywhere((now, effect, into) =>
        {
            if (effect.Kind == EffectKind.SetTimer) into.SetTimer(effect.At + SimDuration.FromMilliseconds(1));
            else into.Add(effect);
        })), Does.Contain("its timeout was at"));

    [Test]
    public void TimeoutsFollowFailures_is_broken_by_a_timeout_outside_the_limits() =>
        Assert.That(Watched.Break<TimeoutsFollowFailures>(OneDown, Plant.Starting(start => start with
        {
            Parameters = Some.Set(
                PacemakerConfig.ConsensusDefault with { MinTimeout = SimDuration.FromMilliseconds(1044) }),
        })), Does.Contain("the limits are"));

    [Test]
    public void TimeoutsFollowFailures_is_broken_by_timeouts_that_grow_too_soon() =>
        Assert.That(Watched.Break<TimeoutsFollowFailures>(OneDown, Plant.Starting(start => start with
        {
            Parameters = Some.Set(PacemakerConfig.ConsensusDefault with { HappyPathMaxRoundFailures = 0 }),
        })), Does.Contain("failed rounds"));

    [Test]
    public void FinalizationGap_is_broken_by_a_thousand_views_without_finality() =>
        Assert.That(Watched.Break<FinalizationGap>(Some.World(4, views: 1100), NeverFinal), Does.Contain("view 1001"));

    [Test, Long]
    public void FinalizationGap_is_broken_once_a_short_timeout_has_backed_off() => Assert.That(
        Watched.Break<FinalizationGap>(Some.World(4, views: 3000) with
        {
            Parameters =
                Some.Set(PacemakerConfig.ConsensusDefault with { MinTimeout = SimDuration.FromMilliseconds(1) }),
        }, NeverFinal), Does.Contain("the limit is 1000 views"));

    [Test, Long]
    public void FinalizationGap_does_not_excuse_the_views_of_offline_leaders() => Assert.That(
        Watched.Break<FinalizationGap>(Some.World(7, views: 1200) with { NodeFaults = OneDown.NodeFaults }, NeverFinal),
        Does.Contain("the limit is 1000 views"));

    [Test]
    public void ViewsAdvance_is_broken_by_replicas_that_never_give_up() =>
        Assert.That(Watched.Break<ViewsAdvance>(OneDown,
            Plant.Everywhere((_, effect, into) => into.Add(effect), input => input.Kind != InputKind.TimerFired)),
            Does.Contain("a quorum has been healthy"));

    [Test]
    public void LaggardsCatchUp_is_broken_by_a_node_that_stops_taking_proposals()
    {
        TestHooks planted = TestHooks.Default with
        {
            MakeCore = start => start.Self.Index != 3 ? new Replica(start)
                : new Planted(new Replica(start), (_, effect, into) => into.Add(effect),
                    input => input.Payload is not Message.Proposal { Block.View.Value: > 50 }),
        };
        Assert.That(Watched.Break<LaggardsCatchUp>(Some.World(7, views: 400), planted), Does.Contain("consensus-004"));
    }
}
