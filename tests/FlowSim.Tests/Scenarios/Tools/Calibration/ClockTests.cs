using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Calibration;

/// <summary>The verb <c>fit</c> on the headers of simulated networks in which clocks are wrong, or leaders early and
/// late for other reasons.</summary>
public sealed class ClockTests
{
    /// <summary>It assumes nothing that could be otherwise, so that nothing is simulated beside the headers.</summary>
    private const string World = """
        format: 2
        profile: half-asian
        description: A few nodes, some of them far from the others.
        nodes: { consensus: 30, weight: 100 }
        network:
          rtt: aws
          placement: { us-east-1: 20, eu-central-1: 6, ap-southeast-1: 4 }
          jitter: { lognormal: { median: 0.02, sigma: 1 } }
          spike: { chance: 0, extra: 0 }
          uplink: 1Gbps
          sizes: { proposal: 20kB, vote: 200B, timeout: 1kB }
        processing: { build: 10ms, validate: 10ms, verify-vote: 5ms, verify-timeout: 1ms, persist: 2ms }
        epoch: { views: 800, target-view-time: 800ms }
        parameters: { hotstuff-min-timeout: 1045ms, cruise-ctl-max-view-duration: 910ms }
        """;

    private const string Always = "during: 0s..";

    [TestCase("{ loss: 1%, " + Always + " }")]
    [TestCase("{ slow-link: { extra: 300ms }, from: { nodes: [consensus-005, consensus-006] }, " + Always + " }")]
    [TestCase("{ slow-link: { extra: 300ms }, to: { nodes: [consensus-005, consensus-006] }, " + Always + " }")]
    [TestCase("{ slow-node: { factor: 9 }, of: { nodes: [consensus-005, consensus-006] }, " + Always + " }")]
    [TestCase("{ crash: { nodes: [consensus-005, consensus-006] }, during: 100s..400s }")]
    [TestCase("{ clock-skew: 300ms, of: { nodes: [consensus-005] }, " + Always + " }", 0.3)]
    [TestCase("{ clock-skew: -300ms, of: { nodes: [consensus-005] }, " + Always + " }", -0.3)]
    [TestCase("{ clock-skew: 10s, of: { nodes: [consensus-005] }, " + Always + " }", 10)]
    [TestCase("{ clock-skew: 500ms, of: { nodes: [consensus-002, consensus-019] }, " + Always + " }, "
        + "{ clock-skew: -400ms, of: { nodes: [consensus-011] }, " + Always + " }", 0.5, -0.4, 0.5)]
    public void Only_wrong_clocks_are_called_wrong(string faults, params double[] ahead)
    {
        using Written files = new Written().With("world.yaml", World).With("s.yaml", $$"""
            format: 2
            scenarios:
              - name: real
                question: Whose clock is wrong?
                profile: world.yaml
                faults: [ {{faults}} ]
                seeds: [3]
                duration: { epochs: 1 }
                sets: [ { name: shipped } ]
            """);
        string headers = files.PathOf("real.csv");
        Assert.That(Run("replay", files.PathOf("s.yaml"), "--headers", headers).Code, Is.EqualTo(ExitCode.Ok));
        (int code, string output, string error) = Run("fit", headers, "--profile", files.PathOf("world.yaml"));
        Assert.That((code, error), Is.EqualTo((ExitCode.BadInput, error)));
        Assert.That(output, Does.Contain("Consensus nodes: 30 (proposers"));
        Match[] wrong = Regex.Matches(error, @"clock of (?<node>\S+) is about (?<off>\S+) s (?<side>\w+)").ToArray();
        Assert.That(wrong.Select(one => one.Groups["node"].Value), Is.EqualTo(Regex.Matches(
            faults, @"clock-skew.*?\}").SelectMany(skew => Regex.Matches(skew.Value, @"consensus-\d+"))
            .Select(node => node.Value).Order(StringComparer.Ordinal)), error);
        Assert.That(wrong.Select(one => double.Parse(one.Groups["off"].Value, CultureInfo.InvariantCulture)
            * (one.Groups["side"].Value is "ahead" ? 1 : -1)), Is.EqualTo(ahead).Within(0.101), error);

        (int Code, string Output, string Error) Run(params string[] words)
        {
            using StringWriter told = new();
            using StringWriter wrongs = new();
            int done = CommandLine.Run([.. words, "--out", files.PathOf("results")], told, wrongs);
            return (done, told.ToString(), wrongs.ToString());
        }
    }
}
