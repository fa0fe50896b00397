using FlowSim.Tests.Networks;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Gossiping;

/// <summary>Messages that are too large for gossip, and meshes that stay split. The result names both.</summary>
public sealed class GossipFailureTests
{
    private const string Halves = "partition: [ { share: 50% }, rest ]";

    [TestCase(0, true)]
    [TestCase(1, false)]
    public void A_proposal_of_five_mebibytes_is_the_largest(long excess, bool isPublished)
    {
        RunSpec spec = Some.World(views: 40).WithGossip();
        spec = spec with { Network = spec.Network with { Sizes = new MessageSizes(5_242_880 + excess, 200, 1_000) } };
        NodeProgress run = NodeProgress.Of(spec);
        Assert.That(run.Of<Notice.Finalized>().Any(), Is.EqualTo(isPublished));
        Assert.That(run.Of<Notice.Oversized>().Count(),
            Is.EqualTo(isPublished ? 0 : run.Of<Notice.Published>().Count()));
        Assert.That(run.Of<Notice.Incorporated>().All(entry => entry.Node == entry.Notice.Block.Proposer.Index),
            Is.EqualTo(!isPublished), "a leader takes its own proposal in any case");
    }

    [Test]
    public void Proposals_that_are_too_large_halt_the_chain_and_the_result_says_why()
    {
        using Tiny tiny = new(Scenario(7, 50, "network: { uplink: 10Gbps, sizes: { proposal: 6MB } }"));
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(error, Does.Contain("note: nodes cannot publish the proposal (5.73 MiB)"));
        Assert.That(tiny.Problems(), Is.EqualTo(new[] { ("halt", "base", 1, 1), ("message-too-large", "base", 1, 1) }));
        AssertIsToldEverywhere(tiny, output, "Warning: Messages were too large");
    }

    [Test]
    public void Direct_delivery_has_no_size_limit()
    {
        using Tiny tiny = new(
            Scenario(7, 50, "network: { broadcast: direct, uplink: 10Gbps, sizes: { proposal: 6MB } }"));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(tiny.Problems(), Is.Empty);
    }

    [TestCase($"{{ {Halves}, during: 0s..1s }}", true)]
    [TestCase($"{{ {Halves}, during: 2s..3s }}", false)]
    [TestCase($"{{ {Halves}, during: 2s..12s }}, {{ crash: {{ role: consensus }}, during: 4s..5s }}", true)]
    [TestCase("{ crash: { role: consensus }, during: 4s..5s }", false)]
    public void A_mesh_that_forms_during_a_partition_stays_split(string faults, bool isSplit)
    {
        using Tiny tiny = new(Scenario(20, 200, $"faults: [ {faults} ]", "warmup-views: 100",
            "parameters: { cruise-ctl-enabled: false, cruise-ctl-fallback-proposal-duration: 0s }"));
        (int code, string output, _) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(tiny.Problems(), isSplit ? Is.EqualTo(new[] { ("mesh-split", "base", 1, 1) }) : Is.Empty);
        if (isSplit) AssertIsToldEverywhere(tiny, output, "Warning: A gossip mesh stayed split");
    }

    /// <remarks>The first proposal is published after the partition has begun, but nodes subscribed before.</remarks>
    [Test]
    public void A_topic_that_is_first_used_during_a_partition_is_whole_after_it()
    {
        using Tiny tiny = new(Scenario(20, 60, $"faults: [ {{ {Halves}, during: 1ms..20s }} ]"));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(tiny.Problems(), Is.Empty);
    }

    private static void AssertIsToldEverywhere(Tiny tiny, string output, string label)
    {
        Assert.That(output, Does.Contain(label));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")), Does.Contain(label));
        Assert.That(tiny.Html().Findings(), Has.Some.StartWith(label));
        Assert.That(tiny.Run().Output, Does.Contain(label).And.Contain("0 runs simulated"), "the record has it");
    }

    private static string Scenario(int nodes, int views, params string[] keys) => FormattableString.Invariant($$"""
        format: 2
        scenarios:
          - name: tiny
            question: Does gossip work?
            profile: mainnet-2026
            nodes: { consensus: {{nodes}}, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 2000, target-view-time: 800ms }
            seeds: 1
            duration: { views: {{views}} }
            {{string.Join("\n    ", keys)}}
        """);
}
