using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Networking;

/// <summary>flow-go sends no unicast message above 10 MiB, except chunk data packs.</summary>
public sealed class UnicastLimitTests
{
    /// <remarks>64 blocks of 163,840 bytes are exactly 10 MiB.</remarks>
    [TestCase("gossip", 163_840, true)]
    [TestCase("gossip", 163_841, false)]
    [TestCase("direct", 163_841, false)]
    public void A_node_catches_up_only_if_a_range_of_blocks_fits_a_message(string broadcast, int bytes, bool fits)
    {
        using Tiny tiny = new(Text(
            $"network: {{ broadcast: {broadcast}, uplink: unlimited, sizes: {{ proposal: {bytes}B }} }}",
            "faults: [ { crash: { nodes: [access-002] }, during: 5s..70s } ]", "duration: 150s",
            "expect: [ { metric: catch-up-time, max: 60 } ]"));
        (int code, string output, string error) = tiny.Run();
        Assert.That(code, Is.EqualTo(fits ? ExitCode.Ok : ExitCode.ExpectationMissed));
        Assert.That(IsRefused(tiny), Is.EqualTo(!fits));
        if (fits) return;
        Assert.That(output, Does.Match(@"cannot\s+send\s+a\s+block\s+response\s+\(10.01\s+MiB\)"));
        Assert.That(output + error, Does.Not.Contain("no effect").And.Not.Contain("invariant"));
    }

    [Test, Long]
    public void A_clusters_blocks_count_with_their_collections([Values] bool hasLargeCollections)
    {
        using Tiny tiny = new(Text("duration: 130s", "may-halt: true",
            "faults: [ { crash: { role: collection, count: 1 }, during: 5s..100s } ]", hasLargeCollections
                ? "pipeline: { workload: { rate: 2, size: 400kB } }"
                : "network: { sizes: { proposal: 200kB } }",
            "parameters: { cruise-ctl-enabled: false, cruise-ctl-fallback-proposal-duration: 2s }"));
        tiny.Run();
        Assert.That(IsRefused(tiny), Is.EqualTo(hasLargeCollections));
    }

    [Test, Long]
    public void Large_collections_are_fetched_in_several_responses()
    {
        using Tiny tiny = new(Text("duration: 120s", "pipeline: { workload: { rate: 2, size: 900kB } }",
            "network: { uplink: 10Gbps }", "faults: [ { crash: { role: execution, count: 1 }, during: 5s..45s } ]",
            "expect: [ { metric: catch-up-time, max: 60 } ]"));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(IsRefused(tiny), Is.False);
    }

    [TestCase(MessageKind.ChunkDataResponse)]
    [TestCase(MessageKind.SnapshotResponse)]
    public void Chunk_data_packs_and_calls_by_grpc_are_exempt(MessageKind kind) =>
        Assert.That(Unicast.IsLimited(kind), Is.False);

    private static bool IsRefused(Tiny tiny) => tiny.Problems().Any(problem => problem.Kind == "message-too-large");

    private static string Text(params string[] keys) => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Does the node catch up?
            profile: mainnet-2026
            nodes: { consensus: 3, collection: 4, execution: 2, verification: 3, access: 2 }
            seeds: [1]
            {{string.Join("\n    ", keys)}}
        """;
}
