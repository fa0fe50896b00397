using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Another set's longer lead gives a set no more restarts or restores before the activation.</summary>
public sealed class IndependentSetsTests
{
    private const string Study = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }, "
        + "upgrade-study: { strategies: [hcu], rollout: { over: 2m }, observe: 16m, restarts: { every: 20m }, "
        + "restores: { every: 8m, backup-age: 90s } }";

    [TestCase("restores: { backup-age: 15m }")]
    [TestCase("rollout: { over: 15m }")]
    [TestCase("rollout: { staged: 12m }")]
    [TestCase("restarts: { for: 5m }")]
    public void Random_events_begin_as_long_before_the_activation_as_alone(string other)
    {
        PlannedRun alone = Runs(Study).Single();
        PlannedRun beside =
            Runs(Study, $"sets: [{{ name: mine }}, {{ name: other, upgrade-study: {{ {other} }} }}]")[0];
        OperatorSpec operators = beside.Spec.Upgrade!.Operators;
        SimDuration extraLead = beside.Scenario.Study!.Activation - alone.Scenario.Study!.Activation;

        Assert.That(extraLead.TotalSeconds, Is.GreaterThan(200));
        Assert.That(alone.Spec.Upgrade!.Operators.Restores!.During.From, Is.EqualTo(SimTime.Zero));
        Assert.That(operators.Restores!.During.From, Is.EqualTo(SimTime.Zero + extraLead));
        Assert.That(operators.Restarts!.During.From, Is.EqualTo(SimTime.Zero + extraLead));
    }
}
