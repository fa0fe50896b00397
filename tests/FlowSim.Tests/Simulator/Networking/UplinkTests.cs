using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Networking;

/// <summary>The bandwidth that gossip needs, and the overload if the uplink has less.</summary>
public sealed class UplinkTests
{
    private const string Twenty = "nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }";

    /// <remarks>In a full mesh of five, the leader sends four copies, and each other node three.</remarks>
    [Test]
    public void The_need_is_the_published_bytes_times_the_copies_per_node()
    {
        RunSpec spec = Some.World(5).WithGossip();
        spec = spec with { Network = spec.Network with { Sizes = new MessageSizes(1_000_000, 200, 1_000) } };
        Assert.That(Simulation.Run(spec, []).Relayed?.BitsPerSecond,
            Is.EqualTo(8e6 / 0.8 * (4 + (4 * 3)) / 5).Within(2).Percent);
    }

    [Test]
    public void Calm_time_does_not_dilute_the_need_of_an_outage()
    {
        RelayRate? shorter = Need("3m");
        Assert.That(shorter?.Since, Is.EqualTo(SimTime.FromSeconds(60)));
        Assert.That(Need("10m"), Is.EqualTo(shorter));

        static RelayRate? Need(string duration) => Simulation.Run(Runs(
            $"duration: {duration}", "network: { sizes: { proposal: 1kB, timeout: 20kB } }",
            "faults: [{ crash: { role: consensus, count: 1 }, during: 1m..2m }]")[0].Spec, []).Relayed;
    }

    [Test]
    public void A_curve_counts_the_overload_which_fails_nothing_and_is_stored()
    {
        using Tiny tiny = new(Text(Twenty, "network: { sizes: { proposal: 1kB } }", "duration: 4m",
            "faults: [{ crash: { role: consensus, share: 10% }, during: 0s.. }]",
            "sweep: { uplink: [1Gbps, 300kbps] }"));
        (int code, string output, _) = tiny.Run();
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.Contain("[overload]"));
        Assert.That(tiny.Run().Output, Does.Contain("[overload]").And.Contain("0 runs simulated"));
    }

    /// <remarks>In a lost view, 16 nodes publish 5 kB once or twice. With six copies, each sends 4 to 8 Mbit, every two
    /// or three seconds.</remarks>
    [TestCase("uplink: 1Mbps", true)]
    [TestCase("uplink: 10Mbps", false)]
    [TestCase("uplink: unlimited", false)]
    [TestCase("uplink: 1Mbps, broadcast: direct", false)]
    public void Only_relays_beyond_the_uplink_are_an_overload(string network, bool isOverloaded)
    {
        ScenarioResult result = Simulate.Yaml(Text(Twenty, $"faults: [{Crash}]", "duration: 2m",
            "expect: [{ metric: wait-to-finality-p50, max: 1m }]",
            $"network: {{ {network}, sizes: {{ proposal: 1kB, timeout: 5kB }} }}")).Scenarios[0];
        Assert.That(result.Findings.Any(finding => finding.Code is "overload"), Is.EqualTo(isOverloaded));
        Assert.That(result.Samples[0].Symptoms.Any(symptom => symptom.Kind is SymptomKind.Overload),
            Is.EqualTo(isOverloaded));
        Assert.That($"{result.Bounds[0].Verdict} {result.Bounds[0].Cause}",
            Is.EqualTo(isOverloaded ? "Unknown ExceededUplink" : "Met "));
    }

    [TestCase(1_002_000, "1.002")]
    [TestCase(1_040_000, "1.04")]
    [TestCase(30_400_000, "30.4")]
    public void A_need_never_reads_as_if_the_uplink_met_it(long rate, string megabits) => Assert.That(
        OverloadText.Rates(new Overload(LoadedStage.Gossip, StallCause.ExceededUplink, default, rate / 1e6, 1,
            WorkUnit.Megabits)).Text, Does.StartWith($"nodes need at least {megabits} Mbit/s, and have 1"));
}
