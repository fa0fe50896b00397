namespace FlowSim.Tests.Additions;

/// <summary>A key of the network is added by the steps that CONTRIBUTING.md gives, in three files.</summary>
[Long]
public sealed class AddedDelayTests
{
    /// <summary>Without the key's delay, this network is fast enough that its epochs must end on time.</summary>
    private const string Delayed = """
        format: 2
        scenarios:
          - name: delayed
            question: What if every message is slow?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            network: { placement: { a: 100% }, broadcast: direct, rtt: near.csv, stack-delay: 600ms }
            processing: { build: 1ms, validate: 1ms, verify-vote: 1ms, verify-timeout: 1ms, persist: 1ms,
              check-signature: 0ms }
            epoch: { views: 1000, target-view-time: 800ms }
            seeds: [1]
            duration: { epochs: 3 }
            expect: [ { metric: finality-p50, min: 2 } ]
        """;

    /// <summary>Takes the steps.</summary>
    public static void AddTo(ChangedSources sources)
    {
        const string Format = "Scenarios/Product/Format/Keys/Network/NetworkFormat.cs";
        const string Property = " internal SimDuration StackDelay { get; init; }";
        sources.Extend("Simulator/Network/NetworkSpec.cs", "GossipSpec? Gossip { get; init; }", Property);
        sources.Extend("Simulator/Network/Links.cs", "spec.OneWay[i]",
            ".Select(time => time < 0 ? time : time + spec.StackDelay.Nanoseconds)");
        sources.Extend(Format, "internal static class NetworkFormat\n{", """
            private static readonly Field<SimDuration> StackDelay = new("stack-delay", Applies.Always,
                Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(60)), "Delay of every message.", "0s");
            """);
        sources.Extend(Format, "[Rtt,", " StackDelay,");
        sources.Extend(Format, "GossipHop { get; init; }", Property);
        sources.Extend(Format, "RolePlacement = ReadRolePlacement(reader),",
            " StackDelay = reader.GetOrDefault(StackDelay, SimDuration.Zero),");
        sources.Extend(Format, "Sizes = Sizes,", " StackDelay = StackDelay,");
    }

    [Test]
    public void The_invariant_checks_allow_for_a_new_delay_of_the_links()
    {
        ChangedSources sources = AdditionsBuild.Sources;
        sources.Add("near.csv", "from,a\na,2\n");
        sources.Add("delayed.yaml", Delayed);
        (int code, string output) = sources.Run("run", "delayed.yaml", "--workers", "1");
        Assert.That(code, Is.Zero, output);
    }
}
