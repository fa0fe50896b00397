namespace FlowSim.Tests.Scenarios;

/// <summary>A chain that nobody remembers is built a second time. Without payloads the same leaders build the same
/// blocks again, so that both have the same ids.</summary>
public sealed class ForkTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Does it remember?
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 60, target-view-time: 800ms }
            faults: [ { FAULT } ]
            seeds: 1..2
            duration: { epochs: 1 }
            sets: [ { name: shipped } ]

        """;

    private const string Map = """
            map:
              x: { name: slow, share: [0%, 20%], fault: { pause: { role: consensus }, during: 0s..1s } }
              y: { name: set, sets: [ shipped ] }
              outcome: { metric: longest-finality-gap, max: 30 }
        """;

    [TestCase("crash: { role: consensus }, during: 20s..21s, loses: everything", true)]
    [TestCase("crash: { nodes: [consensus-001, consensus-002] }, during: 20s..21s, loses: everything", false)]
    [TestCase("crash: { role: consensus }, during: 20s..21s", false)]
    public void It_is_told_first(string fault, bool isFork)
    {
        AssertTold("", "shipped", 2);
        AssertTold(Map, null, 4);

        void AssertTold(string map, string? set, int runs)
        {
            using Tiny tiny = new(Text.Replace("FAULT", fault, StringComparison.Ordinal) + map);
            int code = tiny.Run().Code;
            Assert.That(tiny.Problems().Where(one => one.Kind is "fork").Select(one => (one.Set, one.Runs, one.OfRuns)),
                isFork ? Is.EqualTo(new[] { (set, runs, runs) }) : Is.Empty);
            Assert.That(code, Is.EqualTo(isFork ? ExitCode.ExpectationMissed : ExitCode.Ok));
        }
    }
}
