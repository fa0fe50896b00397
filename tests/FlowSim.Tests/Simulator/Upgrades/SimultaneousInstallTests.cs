using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Upgrades;

/// <summary>An install in the instant of another operator action counts like one just before it.</summary>
public sealed class SimultaneousInstallTests
{
    [TestCase(1, 49_999, true)]
    [TestCase(1, 50_000, true)]
    [TestCase(2, 49_999, false)]
    [TestCase(2, 50_000, false)]
    public void Only_staging_another_image_supersedes_a_step(int staged, long atMilliseconds, bool restarts)
    {
        RunSpec spec = Plan.Of(Scenarios.Written.Load(OperatorWorld.Text(string.Create(CultureInfo.InvariantCulture,
            $$"""
            images: [ { name: v0, version: 0.41.0 }, { name: v1, version: 0.41.1 }, { name: v2, version: 0.41.2 } ],
            operators: { downtime: 10s }, rollouts: [
            { image: v1, of: { role: execution }, from: 40s, waves: [ { canaries: 1, soak: 0s }, { rest: true } ] },
            { image: v{{staged}}, of: { role: execution }, from: {{atMilliseconds}}ms, restart: false } ]
            """).ReplaceLineEndings(" "), 100, "")))[0].Spec;
        Operated run = new Operated(spec.Upgrade!, spec.Nodes).Until(SimTime.FromSeconds(100));
        Assert.That(run.Stops, Has.Count.EqualTo(restarts ? spec.Nodes.Count(node => node.Role == Role.Execution) : 1));
    }

    [Test]
    public void Every_node_of_a_study_restarts_in_its_wave_although_the_image_is_staged([Range(1, 2)] int seed)
    {
        RunSpec spec = SomeStudy.Runs("strategies: protocol-version, rollout: { over: 1m, staged: 1m }",
            "nodes: { consensus: 5, collection: 1, execution: 4, verification: 4, access: 1 }", "seeds: 1..2")[seed - 1]
            .Spec;
        SimTime staged = spec.Upgrade!.Rollouts[^1].From;
        Assert.That(SomeStudy.Steps(spec).Where(step => step.Back > step.Down).Select(step => step.Down),
            Does.Contain(staged), "a step coincides with the staging");
        Operated run = new Operated(spec.Upgrade, spec.Nodes, spec.Seed).Until(SimTime.FromSeconds(1_000));
        Assert.That(run.Starts.Where(start => start.Image == 1).Select(start => start.Node),
            Is.EquivalentTo(Enumerable.Range(0, spec.Nodes.Count)));
    }
}
