namespace FlowSim.Tests.Scenarios;

/// <summary>What cannot work is said before it runs.</summary>
public sealed class HopelessPlanTests
{
    private const string ThreeSets = """
        format: 2
        scenarios:
          - name: hopeless
            question: Can these sets work?
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 500, target-view-time: 800ms }
            seeds: 1..3
            duration: { time: 300s }
            sets:
              - { name: shipped }
              - { name: other, hotstuff-min-timeout: 1045ms }
              - { name: third }
        """;

    private const string TooLong =
        "the target view time is 1000ms, but cruise control limits views to at most 910ms, so epochs can end early; "
        + "write 'cruise-ctl-max-view-duration: 1110ms' and 'hotstuff-min-timeout: 1245ms' or more, or a shorter "
        + "target";

    private const string NoQuorum =
        "from 1m0s to the end of the run at most 57.1 % of the consensus weight can vote together, and a QC needs more "
        + "than two thirds: finalization halts; ";

    private const string TooFew = NoQuorum + "write an end for the fault, as in 'during: 1m0s..2m0s', or fewer nodes";

    /// <summary>Three honest nodes of seven, and the leader of its own block.</summary>
    private const string Silent =
        "from 0s to the end of the run at most 57.1 % of the consensus weight can vote together, and a QC needs more "
        + "than two thirds: finalization halts; write fewer vote-withholders, or fewer nodes with faults";

    private const string TwoSilent = "liars: [ { vote-withholder: { nodes: [consensus-001, consensus-002] } } ]\n    ";

    [TestCase("name: third", "name: third", null)]
    [TestCase("target-view-time: 800ms", "target-view-time: 1s", TooLong)]
    [TestCase("name: third", "name: third, epoch: { target-view-time: 1s }", "third: " + TooLong)]
    [TestCase("target-view-time: 800ms", "target-view-time: 910ms", null)]
    [TestCase("target-view-time: 800ms", "target-view-time: 80s", "the target view time is 1m20s, but views time out "
        + "after 1m0s at the latest; write 'target-view-time: 80ms' if you mean milliseconds")]
    [TestCase("seeds: 1..3", "seeds: 3",
        "'seeds: 3' means one run per set, with seed number 3; write 'seeds: 1..3' for 3 runs, or [3] for one")]
    [TestCase("seeds: 1..3", "seeds: [3]", null)]
    [TestCase("seeds: 1..3", "seeds: 1", null)]
    [TestCase("seeds: 1..3", "seeds: 20261217", null)]
    [TestCase("target-view-time: 800ms", "target-view-time: 100ms",
        "the target view time is 100ms, but cruise control keeps views to at least 125ms, so epochs end late; write a "
        + "shorter 'cruise-ctl-min-view-duration', or a longer target")]
    [TestCase("hotstuff-min-timeout: 1045ms", "hotstuff-min-timeout: 910ms",
        "other: views time out after 910ms, no later than cruise control's maximum view duration, 910ms, so healthy "
        + "views can fail; write 'hotstuff-min-timeout: 1045ms' or more")]
    [TestCase("hotstuff-min-timeout: 1045ms", "hotstuff-min-timeout: 911ms", null)]
    [TestCase("name: third", "name: third, cruise-ctl-enabled: false, cruise-ctl-fallback-proposal-duration: 2s",
        "third: views time out after 1045ms, no later than the proposal delay (cruise-ctl-fallback-proposal-duration), "
        + "2000ms, so healthy views can fail; write 'hotstuff-min-timeout: 2135ms' or more")]
    [TestCase("name: third", "name: third, cruise-ctl-enabled: false, epoch: { target-view-time: 1s }", null)]
    [TestCase("seeds:", "faults: [ { crash: { role: consensus, count: 3 }, during: 60s.. } ]\n    seeds:", TooFew)]
    [TestCase("seeds:", "faults: [ { pause: { role: consensus, count: 3 }, during: 60s..300s } ]\n    seeds:",
        NoQuorum + "the fault outlasts the run, so write an earlier end, or a longer run")]
    [TestCase("seeds:", "faults: [ { crash: { role: consensus, count: 3 }, during: 60s..299s } ]\n    seeds:", null)]
    [TestCase("seeds:", "faults: [ { crash: { role: consensus, count: 2 }, during: 60s.. } ]\n    seeds:", null)]
    [TestCase("seeds:", "faults: [ { partition: [ { nodes: [consensus-001, consensus-002, consensus-003] }, rest ], "
        + "during: 60s.. } ]\n    seeds:", TooFew)]
    [TestCase("seeds:", "faults: [ { crash: { nodes: [consensus-001] }, during: 20s.. }, { partition: [ { nodes: "
        + "[consensus-002, consensus-003] }, rest ], during: 60s.. } ]\n    seeds:", TooFew)]
    [TestCase("seeds:", "faults: [ { partition: [ { nodes: [consensus-001, consensus-002] }, rest ], during: 60s.. } ]"
        + "\n    seeds:", null)]
    [TestCase("seeds:", "liars: [ { vote-withholder: { role: consensus, count: 4 } } ]\n    seeds:", Silent)]
    [TestCase("seeds:", "liars: [ { vote-withholder: { role: consensus, count: 3 } } ]\n    seeds:", null)]
    [TestCase("seeds:", TwoSilent + "faults: [ { crash: { nodes: [consensus-003, consensus-004] }, during: 0s.. } ]\n"
        + "    seeds:", Silent)]
    [TestCase("seeds:", TwoSilent + "faults: [ { crash: { nodes: [consensus-001, consensus-003] }, during: 0s.. } ]\n"
        + "    seeds:", null)]
    [TestCase("name: third", "name: third, cruise-ctl-max-view-duration: 24h", "third: views time out after 1045ms, no "
        + "later than cruise control's maximum view duration, 86400000ms, so healthy views can fail; write "
        + "'cruise-ctl-max-view-duration: 910ms', which fits the target view time of 800ms")]
    [TestCase("target-view-time: 800ms }", "target-view-time: 600ms }\n    parameters: { hotstuff-min-timeout: 845ms }",
        "shipped: views time out after 845ms, no later than cruise control's maximum view duration, 910ms, so healthy "
        + "views can fail; write 'cruise-ctl-max-view-duration: 710ms', which fits the target view time of 600ms "
        + "(also third)")]
    [TestCase("name: third", "name: third, epoch: { target-view-time: 600ms }, hotstuff-min-timeout: 745ms",
        "third: views time out after 745ms, no later than cruise control's maximum view duration, 910ms, so healthy "
        + "views can fail; write 'cruise-ctl-max-view-duration: 710ms' and 'hotstuff-min-timeout: 845ms' or more, "
        + "which fit the target view time of 600ms")]
    [TestCase("name: third", "name: third, epoch: { target-view-time: 600ms }, hotstuff-min-timeout: 845ms, "
        + "cruise-ctl-max-view-duration: 710ms", null)]
    [TestCase("seeds:", "faults: [ { loss: 1%, during: 20s..60s } ]\n    warmup-views: 26\n    seeds:",
        "the loss in line 8 begins at 20s, in the first 26 views, which are warm-up and excluded from means; write "
        + "'warmup-views: 12', or a later fault")]
    [TestCase("seeds:", "faults: [ { loss: 1%, during: 20s..60s } ]\n    warmup-views: 25\n    seeds:", null)]
    [TestCase("seeds:", "faults: [ { loss: 1%, during: 0s.. } ]\n    warmup-views: 25\n    seeds:", null)]
    public void Each_thing_is_said_once(string from, string to, string? note)
    {
        string text = ThreeSets.Replace(from, to, StringComparison.Ordinal);
        Assert.That(NotesOf(text), Is.EqualTo(note is null ? [] : new[] { note }).NoClip);
    }

    [Test]
    public void Several_sets_share_a_sentence()
    {
        string text = ThreeSets.Replace("{ name: other,", "{ name: other, epoch: { target-view-time: 1s },",
            StringComparison.Ordinal).Replace("name: third", "name: third, epoch: { target-view-time: 2s }",
            StringComparison.Ordinal);
        Assert.That(NotesOf(text), Is.EqualTo(new[] { $"other: {TooLong} (also with other values: third)" }).NoClip);
    }

    [Test]
    public void Cells_of_a_map_are_looked_at_with_their_own_faults()
    {
        string text = ThreeSets + "\n" + """
                map:
                  x: { name: away, share: [0%, 20%, 43%], fault: { crash: { role: consensus }, during: 60s.. } }
                  y: { name: set, sets: [shipped, other, third] }
                  outcome: { metric: finality-p99, max: 2.5 }
            """;
        Assert.That(NotesOf(text),
            Is.EqualTo(new[] { $"shipped+away-43: {TooFew} (also other+away-43, third+away-43)" }).NoClip);
    }

    private const string Faster = "{ target-view-time: 400ms }";

    /// <summary>A standstill of 20 s is a tenth of 200 s, and a twentieth of 400 s.</summary>
    [TestCase("20s..40s", "epochs: 1", Faster, "the runs of other are planned to last 3m19.6s and those of shipped "
        + "6m39.2s, so the same fault covers a larger share of the shorter runs; write 'duration: { time: 400s }'")]
    [TestCase("20s..40s", "time: 400s", Faster, null)]
    [TestCase("20s..40s", "epochs: 1", "{ target-view-time: 790ms }", null)]
    [TestCase("0s..", "epochs: 1", Faster, null)]
    public void The_same_fault_in_runs_of_two_lengths(string during, string duration, string epoch, string? note)
    {
        string text = ThreeSets.Replace("time: 300s", duration, StringComparison.Ordinal)
            .Replace("name: other,", $"name: other, epoch: {epoch},", StringComparison.Ordinal)
            .Replace("seeds:", $"faults: [ {{ loss: 100%, from: {{ role: consensus, count: 1 }}, during: {during} }} ]"
                + "\n    seeds:", StringComparison.Ordinal);
        Assert.That(NotesOf(text), Is.EqualTo(note is null ? [] : new[] { note }).NoClip);
    }

    /// <summary>Three of the verifiers are drawn for each chunk: with 6 of 12 away, 1 in 11 has none that is there.
    /// </summary>
    [TestCase("crash: { role: execution, count: 2 }, during: 60s..", 1,
        "from 1m0s to the end of the run 1 of 3 execution nodes are online, and a seal needs receipts from 2: sealing "
        + "halts; write an end for the fault, or fewer nodes")]
    [TestCase("crash: { role: execution, count: 2 }, during: 60s..299s", 1, null)]
    [TestCase("crash: { role: execution, count: 1 }, during: 60s..", 1, null)]
    [TestCase("slow-node: { factor: 2 }, of: { role: execution }, during: 60s..", 1, null)]
    [TestCase("pause: { role: verification, count: 6 }, during: 0s..", 1,
        "from 0s to the end of the run 6 of 12 verification nodes are offline, including all verifiers of one chunk in "
        + "11: sealing halts at the first such chunk; write an end for the fault, or fewer nodes")]
    [TestCase("pause: { role: verification, count: 2 }, during: 0s..", 1, null)]
    [TestCase("loss: 1%, during: 0s..", 3,
        "the ejection at 1m0s leaves 4 consensus nodes, and a QC needs 5 votes: finalization halts")]
    [TestCase("loss: 1%, during: 0s..", 5,
        "the ejection at 1m0s leaves 2 consensus nodes, and a QC needs 5 votes: finalization halts")]
    [TestCase("loss: 1%, during: 0s..", 2, null)]
    public void Too_few_nodes_to_seal(string fault, int ejected, string? note)
    {
        string text = $$"""
            format: 2
            scenarios:
              - name: few
                question: Are these enough?
                profile: mainnet-2025
                nodes: { consensus: 7, collection: 4, execution: 3, verification: 12, access: 3 }
                pipeline: { clusters: 1, workload: { rate: 0.5 } }
                epoch: { views: 5000, target-view-time: 800ms }
                protocol:
                  staking-views: 1000
                  dkg-phase-views: 500
                  governance: [ { at: 60s, eject: { role: consensus, count: {{ejected}} } } ]
                faults: [ { {{fault}} } ]
                seeds: 1..5
                duration: { time: 300s }
                sets: [ { name: base } ]
            """;
        Assert.That(NotesOf(text), Is.EqualTo(note is null ? [] : new[] { note }).NoClip);
    }

    /// <remarks>The first key generation lasts from 240 s to 432 s by the targets. More than 14 of 20 must come to one
    /// key.</remarks>
    [TestCase("from: 250s", "25%", "5 of 20 consensus nodes restart during the DKG for epoch 1 and get no beacon key: "
        + "they start that epoch without one; restart them before 4m0s or after 7m12s")]
    [TestCase("from: 250s", "30%",
        "6 of 20 consensus nodes restart during the DKG for epoch 1 and get no beacon key: fewer than the required 15 "
        + "remain, so the network enters epoch fallback mode; restart them before 4m0s or after 7m12s")]
    [TestCase("from: 70s", "60%", null)]
    [TestCase("from: 433s", "60%", null)]
    public void Restarts_in_a_key_generation(string from, string share, string? note)
    {
        string text = $$"""
            format: 2
            scenarios:
              - name: rolled
                question: May consensus nodes restart now?
                profile: mainnet-2025
                nodes: { consensus: 20, collection: 4, execution: 4, verification: 6, access: 3 }
                pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
                epoch: { views: 700, target-view-time: 800ms }
                protocol: { staking-views: 300, dkg-phase-views: 80, safety-threshold: 60, extension-views: 200 }
                upgrade:
                  images: [ { name: old, version: 0.41.0 }, { name: patch, version: 0.41.1 } ]
                  rollouts:
                    - { image: patch, of: { role: consensus, share: {{share}} }, {{from}}, window: 160s }
                  operators: { downtime: 10s }
                seeds: 1..5
                duration: { time: 700s }
                sets: [ { name: base } ]
            """;
        Assert.That(NotesOf(text), Is.EqualTo(note is null ? [] : new[] { note }).NoClip);
    }

    /// <summary>A note is no noise.</summary>
    [Test]
    public void What_is_shipped_first_can_work()
    {
        Assert.That(NotesIn("scenarios.yaml"), Has.All.Contain("is not implemented in flow-go"),
            "what flow-go lacks is told with every such run");
        Assert.That(NotesIn("docs", "examples", "one-second.yaml"), Is.EqualTo(new[] { $"flags-of-800ms: {TooLong}" }),
            "the example shows what these flags do");
    }

    private static string[] NotesOf(string text) => NotesOf(Written.Load(text));

    private static string[] NotesIn(params string[] path) =>
        NotesOf(ShippedFile.Load(Path.Combine([SchemaTests.Repository(), .. path])));

    private static string[] NotesOf(ScenarioFile file)
    {
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(file));
        const string Note = "  note: ";
        return [.. plan.ToString().Split('\n').Where(line => line.StartsWith(Note, StringComparison.Ordinal))
            .Select(line => line[Note.Length..])];
    }
}
