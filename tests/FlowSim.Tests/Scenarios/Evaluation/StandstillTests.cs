using FlowSim.Tests.Metamorphic;

namespace FlowSim.Tests.Scenarios;

/// <summary>A standstill is few views, and must not look good by that.</summary>
public sealed class StandstillTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Does a steeper back-off cost anything while 2 of 7 nodes are down?
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 300, target-view-time: 800ms }
            seeds: 1..20
            duration: { views: 150 }
            decides: [wait-over-10s]
            faults:
              - { crash: { role: consensus, count: 2 }, during: 20s..80s }
            sets:
              - name: shipped
              - name: steep
                hotstuff-timeout-adjustment-factor: 3
        """;

    /// <summary>Five seeds, of which none may meet what is rare.</summary>
    [Test, Long]
    public void A_few_seeds_call_nothing_equivalent()
    {
        using Tiny tiny = new(Text.Replace("1..20", "1..5", StringComparison.Ordinal));
        Assert.That(tiny.Call("compare", "--all-metrics").Output, Does.Not.Match(@"\| equivalent +\|"));
    }

    /// <summary>After half a minute without one of seven nodes most runs are back on schedule after 160 s or so. Runs
    /// that end before that say so, instead of giving the figure of the few that were quick.</summary>
    [Test]
    public void The_time_to_recovery_does_not_depend_on_how_long_one_looks()
    {
        CensoredValue Recovery(int views) => MeasuredRuns.Median("recovery-time", $"""
            format: 2
            scenarios:
              - name: tiny
                question: How long does it take to get back on schedule?
                profile: mainnet-2024
                nodes: {"{"} consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 {"}"}
                epoch: {"{"} views: 2000, target-view-time: 800ms {"}"}
                seeds: 1..15
                duration: {"{"} views: {views} {"}"}
                faults: [ {"{"} crash: {"{"} role: consensus, count: 1 {"}"}, during: 20s..50s {"}"} ]
                sets: [ {"{"} name: shipped {"}"} ]
            """);

        CensoredValue late = Recovery(800);
        Assert.That(Recovery(500), Is.EqualTo(late));
        Assert.That(late.Censoring, Is.EqualTo(CensoringKind.None));
        CensoredValue early = Recovery(100);
        Assert.That(early.Censoring, Is.EqualTo(CensoringKind.AtLeast));
        Assert.That(early.Value, Is.LessThan(late.Value));
    }

    private const string Dead = """
        format: 2
        scenarios:
          - name: tiny
            question: Is a chain that is dead from the start told, whatever its timeouts?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 300, target-view-time: 800ms }
            seeds: 1..2
            duration: { time: 110s }

        """;

    /// <summary>No message arrives, and nobody gives up on a view before the run ends.</summary>
    [TestCase("40s..")]
    [TestCase("0s..")]
    public void A_chain_without_messages_has_stopped_however_long_its_timeouts_are(string during)
    {
        using Tiny tiny = new(Dead + $"""
                faults: [ {"{"} loss: 100%, during: {during} {"}"} ]
                sets: [ {"{"} name: patient, hotstuff-min-timeout: 80s, constants: {"{"} max-timeout: 80s {"}"} {"}"} ]

            """);
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.Problems().Select(one => (one.Kind, one.Set)), Does.Contain(("halt", "patient")));
    }

    /// <summary>What else is on record changes no exit code: the same command gives the same answer.</summary>
    [Test]
    public void The_exit_code_is_that_of_the_sets_asked_for()
    {
        using Tiny tiny = new(Dead + """
                faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
                sets: [ { name: dead, hotstuff-min-timeout: 30s }, { name: alive } ]
                expect: [ { metric: block-rate, min: 0.5 } ]

            """);
        Assert.That(tiny.Run("--set", "dead").Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(tiny.Run("--set", "alive").Code, Is.EqualTo(ExitCode.Ok));
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.ExpectationMissed));
    }

    /// <summary>Half of the nodes are away from the start or soon after: no block comes for a minute, which is certain.
    /// </summary>
    [TestCase("0s..", "time: 200s")]
    [TestCase("30s..", "time: 200s")]
    [TestCase("30s..", "epochs: 1")]
    [Long]
    public void A_map_counts_what_a_dead_chain_is_certain_to_meet(string during, string duration)
    {
        using Tiny tiny = new(Dead.Replace("time: 110s", duration, StringComparison.Ordinal) + $"""
                sets: [ {"{"} name: a {"}"} ]
                map:
                  x:
                    name: offline
                    share: [0%, 50%]
                    fault: {"{"} crash: {"{"} role: consensus {"}"}, during: {during} {"}"}
                  y: {"{"} name: flags, sets: [a] {"}"}
                  outcome: {"{"} metric: longest-finality-gap, min: 60 {"}"}

            """);
        tiny.Call("compare");
        Assert.That(tiny.Result().Text("answer"), Does.Match("0/2 runs at 0% offline, but 2/2 at 50%"));
    }

    /// <summary>With the steep back-off the longest gap is three times as long, and fewer views are lost.</summary>
    [Test, Long]
    public void The_back_off_that_stops_the_network_longer_is_worse()
    {
        using Tiny tiny = new(Text);
        string output = tiny.Call("compare", "--metrics", "wait-over-10s,wait-to-finality-p50").Output;
        Assert.That(output, Does.Match(@"\| wait-over-10s .*\n.*\n\|   steep .*\| worse in "));
        Assert.That(output, Does.Match(@"\| wait-to-finality-p50 ").And.Not.Match(@"\| better "));
    }
}
