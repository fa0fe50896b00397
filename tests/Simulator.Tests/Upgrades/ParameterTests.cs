using FlowSim.Tests.ProtocolState;

namespace FlowSim.Tests.Upgrades;

/// <summary>Consensus nodes that are set otherwise than others, or otherwise from a view on. All oracles watch.
/// </summary>
public sealed class ParameterTests
{
    private static readonly Parameters Slow = Parameters.Shipped with
    {
        Pacemaker = PacemakerConfig.ConsensusDefault with { MinTimeout = SimDuration.FromSeconds(2) },
        CruiseControl = CruiseControlConfig.Default with { MaxViewDuration = SimDuration.FromMilliseconds(1_500) },
    };

    [Test]
    public void A_node_is_set_as_the_image_that_it_runs()
    {
        RunSpec spec = StrategyWorld.Spec(new RollingUpgrade(), StrategyWorld.TheBoundary, StrategyWorld.Upgrade with
        {
            Initial = [0, 1],
            Acts = [new OperatorAct.Swap(StrategyWorld.Only(2), SimTime.FromSeconds(30), 1)],
            Releases = [],
        });
        Parameters own = spec.ParametersOf(0);
        List<TraceEvent> run = StrategyWorld.Run(spec with { ImageParameters = [own, Slow, own, own] });
        Assert.That(TimeoutsOf(run, 0), Is.EqualTo(new[] { own.Pacemaker.MinTimeout.TotalSeconds }));
        Assert.That(TimeoutsOf(run, 1), Is.EqualTo(new[] { 2.0 }));
        Assert.That(TimeoutsOf(run, 2), Is.EqualTo(new[] { own.Pacemaker.MinTimeout.TotalSeconds, 2 }));
    }

    [Test]
    public void From_a_view_on_all_are_set_as_the_protocol_state_says()
    {
        RunSpec spec = StrategyWorld.Spec(new RollingUpgrade(), Set(80)) with { AgreedParameters = [Slow] };
        List<TraceEvent> run = StrategyWorld.Run(spec);
        int[] voters = [.. Enumerable.Range(0, 4)];
        Assert.That(run.Who<Notice.ParametersAgreed>(), Is.EqualTo(voters));
        foreach (int node in voters)
        {
            List<Notice.EnteredView> entered = run.At<Notice.EnteredView>(node);
            Assert.That(entered.Where(view => view.View.Value < 80).Select(view => view.Timeout.TotalSeconds),
                Is.Not.Empty.And.All.LessThan(2));
            Assert.That(entered.Where(view => view.View.Value >= 80).Select(view => view.Timeout.TotalSeconds),
                Is.Not.Empty.And.All.EqualTo(2));
        }
    }

    [Test]
    public void A_change_that_comes_too_late_is_turned_down()
    {
        RunSpec spec = StrategyWorld.Spec(new RollingUpgrade(), Set(15)) with { AgreedParameters = [Slow] };
        List<TraceEvent> run = StrategyWorld.Run(spec);
        Assert.That(run.Who<Notice.ParametersAgreed>(), Is.Empty);
        Assert.That(run.At<Notice.ServiceEventJudged>(0).Select(judged => judged.Verdict),
            Does.Contain((byte)EventVerdict.InvalidActivationView));
    }

    /// <summary>Whichever is asked for first.</summary>
    [TestCase(0, 1)]
    [TestCase(1, 0)]
    public void Each_change_holds_from_its_view_until_that_of_the_next(int first, int second)
    {
        View[] from = [new(150), new(190)];
        KeyValueSnapshot state = SomeEpochs.In(EpochPhase.Staking) with { FinalizationSafetyThreshold = 20 };
        foreach (int number in (int[])[first, second])
            state = StateTransition.Next(state, new View(110), [new ServiceEvent.SetParameters(number, from[number])],
                VersionSupport.FlowGo).Snapshot;
        Assert.That(new ulong[] { 149, 150, 189, 190 }.Select(view => state.Parameters!.NumberAt(new View(view))),
            Is.EqualTo(new int?[] { null, 0, 0, 1 }));
    }

    private static ContractCall Set(ulong view) =>
        new ContractCall.Emit(new ServiceEvent.SetParameters(0, new View(view)));

    private static double[] TimeoutsOf(List<TraceEvent> run, int node) =>
        [.. run.At<Notice.EnteredView>(node).Select(view => view.Timeout.TotalSeconds).Distinct()];
}
