using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Calibration;

/// <summary>The verb <c>fit</c> on ten simulated networks in each of which one fact is hidden from it. It is given
/// their flags and gains.</summary>
public sealed class HiddenFactTests
{
    private const string World = """
        format: 2
        profile: small
        description: A few nodes.
        nodes: { consensus: 8, weight: 100 }
        network:
          rtt: aws
          placement: { us-east-1: 2, us-west-2: 1, eu-central-1: 2 }
          jitter: { lognormal: { median: 0.02, sigma: 1 } }
          spike: { chance: 0, extra: 0 }
          uplink: 1Gbps
          sizes: { proposal: 20kB, vote: 200B, timeout: 1kB }
        processing: { build: 10ms, validate: 10ms, verify-vote: 20ms, verify-timeout: 1ms, persist: 2ms }
        epoch: { views: 1120, target-view-time: 800ms }
        parameters: { hotstuff-min-timeout: 1045ms, cruise-ctl-max-view-duration: 910ms }
        assumed:
          - name: runtime
            because: nobody has measured it
            instead:
              - { name: validation, processing: { verify-vote: 1ms, validate: 130ms } }
          - name: placement
            because: nobody publishes it
            instead:
              - { name: one-region, network: { placement: { us-east-1: 5 } } }
        """;

    /// <summary>What is hidden, and the assumptions that do not hold there with what does; a dash for none of both.
    /// </summary>
    private static readonly (string Hidden, string Truth)[] Facts =
    [
        ("processing: { verify-vote: 1ms, validate: 130ms }", "runtime: validation"),
        ("processing: { verify-vote: 10ms, validate: 70ms }", "runtime: -"),
        ("network: { placement: { us-east-1: 5 } }", "placement: one-region"),
        ("network: { jitter: { lognormal: { median: 0.06, sigma: 1 } } }", ""),
        ("processing: { persist: 10ms }", ""),
        ("faults: [ { clock-skew: 400ms, of: { nodes: [consensus-003] }, during: 0s.. } ]", ""),
        ("faults: [ { slow-link: { extra: 200ms }, from: { nodes: [consensus-003] }, during: 0s.. } ]", ""),
        ("faults: [ { slow-node: { factor: 5 }, of: { nodes: [consensus-003] }, during: 0s.. } ]", ""),
        ("faults: [ { crash: { nodes: [consensus-003] }, during: 200s..500s } ]", ""),
        ("faults: [ { loss: 1%, during: 0s.. } ]", ""),
    ];

    [Test, Long]
    public void Nothing_wrong_is_ever_sure_and_what_matters_is_found()
    {
        using Written files = new Written().With("world.yaml", World).With("s.yaml", "format: 2\nscenarios:\n"
            + string.Concat(Facts.Select((fact, i) => $$"""
                  - name: fact-{{i}}
                    question: What is hidden here?
                    profile: world.yaml
                    {{fact.Hidden}}
                    seeds: [{{i + 31}}]
                    duration: { epochs: 1 }
                    sets: [ { name: shipped } ]

                """)));
        List<string> found = [];
        for (int i = 0; i < Facts.Length; i++)
        {
            string headers = files.PathOf($"{i}.csv");
            Run("replay", files.PathOf("s.yaml"), "--scenario", $"fact-{i}", "--headers", headers);
            string[] lines = File.ReadAllLines(headers);
            // The first hundred blocks are those of a network that has just begun.
            File.WriteAllText(headers, string.Join('\n', [lines[0], .. lines[101..], ""]));
            string output = Run("fit", headers, "--profile", files.PathOf("world.yaml"), "--seeds", "2",
                "--flags", "profile", "--gains", "profile");
            foreach (Match said in Regex.Matches(output, "^  (?<name>\\w+): (?<left>.*?)(, not (?<out>.*?))?(;.*)?$",
                RegexOptions.Multiline))
            {
                string name = said.Groups["name"].Value;
                string truth = Facts[i].Truth.StartsWith(name, StringComparison.Ordinal)
                    ? Facts[i].Truth[(name.Length + 2)..] : "as assumed";
                Assert.That(said.Groups["out"].Value, Does.Not.Contain(truth), $"{Facts[i].Hidden}\n{output}");
                if (said.Groups["left"].Value.Equals(truth, StringComparison.Ordinal) && truth is not "as assumed")
                    found.Add(name);
            }
        }

        Assert.That(found, Is.EqualTo((string[])["runtime", "placement"]));

        string Run(params string[] words)
        {
            using StringWriter output = new();
            using StringWriter error = new();
            int code = CommandLine.Run([.. words, "--out", files.PathOf("results")], output, error);
            Assert.That(code, Is.EqualTo(ExitCode.Ok), error.ToString());
            return output.ToString();
        }
    }
}
