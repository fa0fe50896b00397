using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Generated;

/// <summary>Small studies with several deciding metrics, in which different sets lead or lose.</summary>
[Long]
public sealed class ReadoutCaseTests
{
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";
    private const string Outage = "every: upgrade, for: 1m, of: { role: execution, count: 1 }";

    [Test]
    public void A_rival_is_named_with_the_count_in_which_it_lost_and_not_with_a_tie()
    {
        Answered answer = Rejoin("50%", seeds: 12);

        Assert.That(answer.Parts.Answer[0],
            Is.EqualTo("Nodes diverged with upgrade-first, but not with catch-up-first."));
        Assert.That(answer.Parts.Answer[1],
            Does.StartWith("upgrade-first: nodes diverged in 12 of 12 runs (12 of 12 rejoins)"));

        Assert.That(answer.Table.RowOf("diverged-per-rejoin").Verdicts()[1], Is.EqualTo("worse"));
        Assert.That(answer.Parts.Answer, Has.None.Match("halted|cannot separate"));
    }

    [Test]
    public void A_small_risk_stands_beside_its_count_of_zero()
    {
        Answered answer = Rejoin("0.01%", seeds: 2);
        string risk = answer.Result.Screen().RowOf("diverged-per-rejoin:calculated").Cells[1].Text;

        Assert.That(answer.Table.RowOf("diverged-per-rejoin").Cells[1].Text, Is.EqualTo("0 of 2"));
        // A minute has 75 blocks, each with only its system chunk.
        Assert.That(PrintedNumber.In(risk)[0].Value, Is.EqualTo(1 - Math.Pow(1 - 0.0001, 75)).Within(25).Percent);
        Assert.That(answer.Parts.Answer, Has.One.EndsWith($"risk per rejoin is {risk} with upgrade-first."));
    }

    private static Answered Rejoin(string share, int seeds) => Run(Network, $"seeds: 1..{Choices.Text(seeds)}",
        "pipeline: { workload: { rate: 0 } }", "decides: [halted, diverged-per-rejoin]",
        $"upgrade-study: {{ strategies: [hcu], change: {{ chunks-affected: {share} }}, "
            + "rollout: { waves: 1, over: 1m }, drain: { window: 10s } }",
        "sets: [{ name: catch-up-first, "
            + $"upgrade-study: {{ restarts: {{ {Outage}, returns-with: image-on-disk }} }} }}, "
            + $"{{ name: upgrade-first, upgrade-study: {{ restarts: {{ {Outage}, returns-with: new-image }} }} }}]");

    private static Answered Run(params string[] keys) => Answered.Of(AnyStudy.FileOf(keys));
}
