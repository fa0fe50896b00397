using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Sharding;

/// <summary>Plans and shard scripts allow for the outage that a run may have to simulate.</summary>
public sealed class LongOutageTests
{
    internal static string Study(string diagnosis, string consensus = "5") => $$"""
        format: 2
        scenarios:
          - name: long-diagnosis
            question: How long is the outage?
            profile: mainnet-2026
            nodes: { consensus: {{consensus}}, collection: 1, execution: 5, access: 1 }
            pipeline: { switches: { required-construction-seal-approvals: 1 } }
            seeds: [1]
            upgrade-study:
              strategies: [hcu]
              change: { chunks-affected: 30%, release: patch }
              verifiers: by-operator
              recovery: { diagnosis: {{diagnosis}} }
        """;

    [TestCase("400m", "5", "1G")]
    [TestCase("40m", "94", "1G")]
    [TestCase("400m", "94", "5G")]
    public void A_script_requests_more_memory_for_more_unsealed_blocks(string diagnosis, string nodes, string memory)
    {
        using Tiny tiny = new(Study(diagnosis, nodes));
        using StringWriter scripts = new();
        foreach (string scheduler in (string[])["slurm", "kubernetes"])
            CommandLine.Run(["shards", scheduler, tiny.Scenario, "--out", tiny.Results], scripts, scripts);
        Assert.That(scripts.ToString(), Does.Contain($"--mem={memory}\n").And.Contain($"{{ memory: {memory}i }}"));
    }

    [Test]
    public void The_estimated_time_grows_with_the_diagnosis()
    {
        Assert.That(LikelyTime.Text(Plan.Of(Written.Load(Study("4m"))), 1), Does.Not.Contain("recovery"));
        Assert.That(LikelyTime.Text(Plan.Of(Written.Load(Study("20h", "94"))), 1),
            Does.Match("or about [2-4] min if every run needs a recovery"));
    }
}
