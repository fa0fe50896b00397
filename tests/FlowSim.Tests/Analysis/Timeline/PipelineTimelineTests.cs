using FlowSim.Tests.Networks;

namespace FlowSim.Tests.Timeline;

/// <summary>A node of any role can be followed through a run with transactions.</summary>
public sealed class PipelineTimelineTests
{
    [TestCase(Role.Collection, "guarantees collection", "receives a transaction from", "builds the QC")]
    [TestCase(Role.Consensus, "can seal height", "receives a collection guarantee from",
        "receives a result approval from")]
    [TestCase(Role.Execution, "executes height", "receives collections from",
        "receives a request for a chunk data pack")]
    [TestCase(Role.Verification, "approves chunk", "receives a chunk data pack from", "finalizes the block")]
    [TestCase(Role.Access, "receives transaction", " is sealed", "receives a transaction acknowledgement")]
    public void Its_own_work_and_its_messages_are_told(Role role, params string[] lines)
    {
        string text = Timeline(FiveRoles.Spec, role);
        foreach (string line in lines) Assert.That(text, Does.Contain(line));
    }

    [Test]
    public void A_wrong_executor_and_who_finds_it_out_are_told()
    {
        RunSpec spec = FiveRoles.Wrong(1, 0, 1_000_000_000);
        Assert.That(Timeline(spec, Role.Execution),
            Does.Contain("differs from the sealed state").And.Contain("is offline"));
        Assert.That(Timeline(spec, Role.Verification), Does.Contain("it computes a different end state"));
    }

    private static string Timeline(RunSpec spec, Role role)
    {
        using StringWriter text = new();
        int node = spec.Nodes.Select((n, i) => (n, i)).First(entry => entry.n.Role == role).i;
        Simulation.Run(spec, [new NodeTimeline(text, new NodeDirectory(spec), ViewRange.All, node)]);
        return text.ToString();
    }
}
