namespace FlowSim.Tests.Restarting;

/// <summary>Collection nodes leave after epoch 0, at 160 s, and drop out of the identity table 55 s later.</summary>
public sealed class FormerMemberTests
{
    private const string CutOff = "partition: [{ nodes: [execution-003] }, { role: collection }]";
    private const string Offline = "crash: { nodes: [execution-003] }";

    [TestCase(CutOff, 4, 240, false)]
    [TestCase(Offline, 4, 240, false)]
    [TestCase(Offline, 4, 170, true)]
    [TestCase(CutOff, 2, 240, true)]
    public void An_execution_node_catches_up_only_while_a_guarantor_is_in_the_identity_table(
        string fault, int leaving, int until, bool catchesUp)
    {
        RestartedNetwork run = new(
            "nodes: { consensus: 4, collection: 8, execution: 3, verification: 3, access: 1 }",
            "pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }",
            "epoch: { views: 200, target-view-time: 800ms }, seeds: [1], duration: 320s",
            "protocol: { staking-views: 60, dkg-phase-views: 25, safety-threshold: 10, extension-views: 100, members: "
            + $"[{{ of: {Collectors(1, leaving)}, leaves-after: 0 }}, {{ of: {Collectors(5, 4)}, joins: 1 }}] }}",
            $"faults: [{{ {fault}, during: 140s..{until}s }}]");

        Assert.That(LastExecuted("execution-001"), Is.GreaterThan(350));
        Assert.That(LastExecuted("execution-003"), catchesUp ? Is.GreaterThan(350) : Is.LessThan(200));

        ulong LastExecuted(string node) =>
            run.Heard<Notice.Executed>().Where(entry => entry.Node == node)
                .Max(entry => entry.Notice.Result.Height.Value);
    }

    private static string Collectors(int first, int count) =>
        $"{{ nodes: [{string.Join(", ", Enumerable.Range(first, count).Select(node => $"collection-00{node}"))}] }}";
}
