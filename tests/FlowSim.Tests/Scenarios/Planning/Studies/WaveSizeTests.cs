using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

public sealed class WaveSizeTests
{
    private const string Sweep = "sweep: { waves: [1, 4] }";

    [Test]
    public void The_suggested_time_fits_every_level()
    {
        const string Study = "strategies: rolling, rollout: { over: 8s, max-offline: 100% }";

        Assert.That(() => Runs(Study, Sweep), Throws.Exception.Message.Contains("write 'over: 40s'"));
        Assert.That(Runs(Study.Replace("8s", "40s"), Sweep), Has.Count.EqualTo(2));
    }

    [TestCase("over: 4m", "4 min. Without a 'soak'"), TestCase("over: 4m, soak: 1m", "5 min or 8 min.$")]
    public void The_assumptions_give_the_sizes_and_the_time(string rollout, string rest)
    {
        IEnumerable<string> sentences = Runs($"strategies: rolling, rollout: {{ {rollout} }}", Sweep)[0].Scenario
            .Study!.Assumptions;

        Assert.That(sentences,
            Has.One.Match($"has 1 or 4 of the execution nodes, and the waves together take {rest}"));
    }
}
