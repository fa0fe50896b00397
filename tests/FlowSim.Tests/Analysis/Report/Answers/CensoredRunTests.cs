using System.Text.Json;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>A run that ends during an ordinary stall is no halt, and erases no verdict.</summary>
[Long]
public sealed class CensoredRunTests
{
    /// <summary>With the defaults, seed 111 ends during a stall.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Does a longer timeout raise the tail with a node offline?
            profile: mainnet-2026
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
            duration: 2m
            seeds: 105..111
            decides: [wait-to-finality-p99]
            sets: [{ name: defaults }, { name: longer, hotstuff-min-timeout: 2s }]
        """;

    [Test]
    public void Added_seeds_give_a_verdict_on_typical_runs()
    {
        using Tiny tiny = new(Text);
        string output = tiny.Call("compare", "--until-decided", "20").Output;
        JsonElement contrast = tiny.Result().All("contrasts").First(json => json.Text("set") is "longer");
        Assert.That(contrast.Text("verdict"), Is.EqualTo("worse"));
        Assert.That(contrast.GetProperty("higher").GetInt32(), Is.EqualTo(19));
        Assert.That(output, Does.Contain("1 of 20 seeds did not confirm").And.Not.Contain(" --seeds 40"));
    }

    [Test]
    public void An_unfinished_recovery_is_told_and_ends_within_the_suggested_duration()
    {
        const string Unrecovered = "Return to the epoch's schedule +≥", Advice = "too short: write 'duration";
        const string Outage = """
            format: 2
            scenarios:
              - name: tiny
                question: What happens if consensus loses its quorum?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
                faults: [{ crash: { role: consensus, count: 2 }, during: 20s..60s }]
                seeds: [1]
            """;
        using Tiny tooShort = new($"{Outage}\n    duration: 2m");
        string output = tooShort.Run().Output;
        Assert.That(output, Does.Match(Unrecovered).And.Contain(Advice));

        using Tiny longer = new($"{Outage}\n    {output.Split("too short: write '")[1].Split('\'')[0]}");
        Assert.That(longer.Run().Output, Does.Not.Match($"{Unrecovered}|not recovered").And.Not.Contain(Advice));
    }

    /// <summary>The crash leaves transactions unsealed. With one of the seeds, it also halts sealing.</summary>
    [TestCase(1, "too short: write 'duration")]
    [TestCase(2, "halted or ended first; remove the cause")]
    public void An_upgrade_study_blames_halts_only_if_it_has_some(int seed, string advice)
    {
        using Tiny tiny = new(FormattableString.Invariant($$"""
            format: 2
            scenarios:
              - name: tiny
                question: Does a longer timeout delay seals?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                seeds: [{{seed}}]
                faults: [{ crash: { role: collection, count: 1 }, during: 30s.. }]
                decides: [tx-seal-p99]
                upgrade-study: { change: { switches: {} }, rollout: { roles: [execution], waves: 2, over: 1m } }
                sets: [{ name: defaults }, { name: longer, hotstuff-min-timeout: 2s }]
            """));
        Assert.That(tiny.Run().Output, Does.Contain(advice));
    }
}
