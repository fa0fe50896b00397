using FlowSim.Tests.Divergence;

namespace FlowSim.Tests.Generated;

/// <summary>Small studies with several deciding metrics, in which different sets lead or lose.</summary>
[Long]
public sealed class ReadoutCaseTests
{
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";
    private const string Outage = "every: upgrade, for: 1m, of: { role: execution, count: 1 }";

    [Test]
    public void The_fastest_set_and_the_first_to_recover_have_their_cells_read_out()
    {
        Answered answer = Run("nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }",
            "epoch: { behind-schedule: 20s }", "seeds: 1..10", "duration: 5m",
            "decides: [wait-to-finality-p50, recovery-time]",
            "sets: [{ name: defaults }, { name: low-gain, KI: 0.06 }, "
                + "{ name: fast, target-view-time: 500ms, cruise-ctl-max-view-duration: 610ms }]");
        (IReadOnlyList<BlockRow> latency, IReadOnlyList<BlockRow> recovery) =
            (answer.Table.Blocks[0].Rows, answer.Table.Blocks[1].Rows);

        Assert.That(answer.Parts.Answer.Take(5), Is.EqualTo(
        [
            "It is a trade-off between fast and low-gain.",
            "For fast:",
            $"  median finality after the recovery: {latency[2].Value}, vs {latency[0].Value} with defaults",
            "For low-gain:",
            $"  recovery time: {recovery[1].Value}, vs {recovery[0].Value} with defaults",
        ]));
    }

    [Test]
    public void A_rival_is_named_with_the_count_in_which_it_lost_and_not_with_a_tie()
    {
        Answered answer = Rejoin("50%", seeds: 12);

        Assert.That(answer.Parts.Answer[0],
            Is.EqualTo("Nodes diverged in 12 of 12 runs with upgrade-first, and in none with catch-up-first."));
        Assert.That(answer.Parts.Answer[1], Does.Contain("in 12 of 12 rejoins with upgrade-first")
            .And.StartWith("catch-up-first diverges in significantly fewer runs than upgrade-first."));
        Assert.That(answer.Parts.Answer, Has.None.Match("halts in|cannot separate"));
    }

    [Test]
    public void A_small_risk_stands_beside_its_count_of_zero()
    {
        Answered answer = Rejoin("0.01%", seeds: 2);
        int risk = answer.Table.Columns.Index().Single(one => one.Item.Heading.Says("^calculated")).Index;
        KeyCell cell = answer.Table.Columns[risk].Cells[1];

        Assert.That(answer.Table.Columns[risk - 1].Cells[1].Text, Does.StartWith("0 of 2"));
        // A minute has 75 blocks, each with only its system chunk.
        Assert.That(cell.Figure!.Value, Is.EqualTo(1 - Math.Pow(1 - 0.0001, 75)).Within(25).Percent);
        Assert.That(answer.Parts.Answer, Has.One.Contains($"risk per rejoin is {cell.Text} with upgrade-first."));
    }

    private static Answered Rejoin(string share, int seeds) => Run(Network, $"seeds: 1..{Choices.Text(seeds)}",
        "pipeline: { workload: { rate: 0 } }", "decides: [halted, diverged-per-rejoin]",
        $"upgrade-study: {{ strategies: [hcu], change: {{ chunks-affected: {share} }}, "
            + "rollout: { waves: 1, over: 1m } }",
        "sets: [{ name: catch-up-first, "
            + $"upgrade-study: {{ restarts: {{ {Outage}, returns-with: image-on-disk }} }} }}, "
            + $"{{ name: upgrade-first, upgrade-study: {{ restarts: {{ {Outage} }} }} }}]");

    private static Answered Run(params string[] keys) => Answered.Of(AnyStudy.FileOf(keys));
}
