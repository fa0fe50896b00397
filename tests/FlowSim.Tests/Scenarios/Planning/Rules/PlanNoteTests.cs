namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>What a plan notes about what contradicts nothing.</summary>
public sealed class PlanNoteTests
{
    private const string Operators = "      operators: {";
    private const string Quick = "workload: { rate: 0.5 }, switches: { ledger: service } }";

    [Test]
    public void A_spork_gives_everybody_its_image()
    {
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(ShippedFile.Load(Path.Combine(
            SchemaTests.Repository(), "Scenarios", "Library", "upgrades-spork.yaml"))));
        Assert.That(plan.ToString(), Does.Contain("strategy: spork").And.Not.Contain("no node gets image"));
    }

    [TestCase("height: 80, version", "height: 79, version", "")]
    [TestCase("height: 80, version", "height: 44, version", "")]
    [TestCase("height: 80, version", "height: 43, version", "  note: line 19: the transaction sent at 20s is sealed "
        + "near height 43, so nodes may learn of it only when execution has reached height 43; write a height above "
        + "43, or send it earlier\n")]
    [TestCase("height: 80, version", "height: 36, version", "  note: line 19: the transaction sent at 20s is executed "
        + "near height 32, so the contract will reject the boundary for 0.42.0 at height 36: it is not more than the "
        + "freeze period of 10 blocks ahead; write a height above 43, or send it earlier\n")]
    [TestCase("- { at: 1s,", "- { at: 2s, extension-views: 59 }\n        - { at: 1s,", "  note: line 18: the "
        + "transaction sent at 2s is sealed near view 21, so nodes will reject extensions of 59 views, less than twice "
        + "the safety threshold; write 60 or more\n")]
    [TestCase(Quick, "workload: { rate: 0.5 } }",
        "  note: the first execution node restarts at 0s at the earliest; it typically needs 10s to restart and 10m0s "
        + "to load its state, but the run ends at 5m0s; write a longer 'duration', or the switch 'ledger: service'\n")]
    [TestCase(", execution-crash-every: 10h", ", execution-downtime: 4m2s",
        "  note: the first execution node restarts at 50s at the earliest; it typically needs 4m2s to restart and 8s "
        + "to load its state, but the run ends at 5m0s; write a longer 'duration', or the switch 'ledger: service'\n")]
    [TestCase(", execution-crash-every: 10h", ", execution-downtime: 4m1s", "")]
    [TestCase("version: 0.42.0, behaviours", "version: 0.42.0, schema: 1, behaviours", "")]
    [TestCase(Operators, "      recovery: [ { when: no-seal, steps: [ { act: verify-again } ] } ]\n" + Operators,
        "  note: operators typically resolve an incident after 40m10s, but the run ends at 5m0s; write a longer "
        + "'duration'\n")]
    [TestCase(Operators,
        "      recovery: [ { when: node-failure, diagnosis: 1s, steps: [ { act: verify-again } ] } ]\n"
        + Operators + " swap-delay: 4m48s,", "")]
    public void At_a_height(string from, string to, string notes) =>
        AssertNoted(Contradictory.AtHeight, from, to, notes);

    [TestCase("verifiers: flag, stop-height: 80", "also-stop: { consensus: 20 }", "  note: after height 80, 7 of 7 "
        + "consensus nodes are offline at once if a swap takes the median 20s; a QC needs more than two thirds, so "
        + "finalization stalls until enough are back; stagger their stops, as in 'consensus: 0..156'\n")]
    [TestCase("verifiers: flag, stop-height: 80", "also-stop: { consensus: 0..80 }", "")]
    [TestCase("verifiers: flag, stop-height: 80", "also-stop: { consensus: 0..200 }",
        "  note: 2 of 7 consensus nodes restart during the DKG for epoch 1 and get no beacon key: they start that "
        + "epoch without one; restart them before 2m16s or after 2m52s\n")]
    public void With_consensus_nodes_that_stop(string from, string to, string notes) =>
        AssertNoted(Contradictory.AtHeight.Replace("downtime: 10s,", "downtime: 10s, swap-delay: 20s,",
            StringComparison.Ordinal), from, to, notes);

    /// <summary>Its rollouts leave out three roles, which need the release.</summary>
    private static string WithRelease => Contradictory.Edited(Contradictory.ByVersion, "      specified:",
        "      releases: [ { image: new, at: 0s } ]\n      specified:");

    [TestCase("within: 20", "")]
    [TestCase("within: 9",
        "  note: within 9 views only about 5 of 7 consensus nodes propose a block, but 6 must signal readiness, so the "
        + "version will rarely activate; write for instance 'within: 18'\n")]
    public void When_enough_are_ready(string within, string notes) => AssertNoted(WithRelease,
        "strategy: { name: protocol-version }", $"strategy: {{ name: when-ready, share: 80%, {within} }}", notes);

    [TestCase("view: 120", "view: 74", "")]
    [TestCase("view: 120", "view: 73", "  note: line 15: the transaction sent at 20s is sealed near view 43, so nodes "
        + "may reject view 73, which is within the safety threshold of 30 views; write a view above 73, or send it "
        + "earlier\n")]
    [TestCase("      rollouts:", "        - { name: spare, version: 0.43.0 }\n      rollouts:",
        "  note: no node gets image 'spare'; write a rollout or release for it, or remove it\n")]
    [TestCase("          protocol-versions: [0, 3]", "          protocol-versions: [0, 3]\n          schema: 1",
        "  note: at 50s execution-001 gets image 'old', which cannot start once 'new' has migrated the database, so "
        + "the node stays offline; to downgrade, use the action 'restore-backup'\n")]
    public void By_version(string from, string to, string notes) => AssertNoted(WithRelease, from, to, notes);

    /// <summary>Whoever runs it need not have planned it; what is read by machines has nothing of it.</summary>
    [TestCase("run")]
    [TestCase("compare")]
    public void A_run_begins_with_the_notes(string verb)
    {
        using Tiny tiny = new(Short);
        (int code, string output, string error) = tiny.Call(verb, "--workers", "1");
        using Tiny meant = new(Short.Replace(", { name: spare, version: 0.42.0 }", "", StringComparison.Ordinal));
        (int meantCode, _, string nothing) = meant.Call(verb, "--workers", "1");
        using (Assert.EnterMultipleScope())
        {
            Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "tiny: note: no node gets image 'spare'; write a "
                + "rollout or release for it, or remove it\n")));
            Assert.That((meantCode, nothing), Is.EqualTo((ExitCode.Ok, "")));
            Assert.That(output, Does.Contain("2 runs simulated").And.Not.Contain("note"));
            foreach (string file in Directory.EnumerateFiles(tiny.Results, "*", SearchOption.AllDirectories))
                Assert.That(File.ReadAllText(file), Does.Not.Contain("no node gets"), file);
        }
    }

    private const string Short = """
        format: 2
        scenarios:
          - name: tiny
            question: Why?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 1000, target-view-time: 800ms }
            upgrade:
              images: [ { name: old, version: 0.41.0 }, { name: spare, version: 0.42.0 } ]
            seeds: 1
            duration: { time: 5s }
            sets:
              - name: base
              - name: slow
                hotstuff-min-timeout: 3s
        """;

    [TestCase(14, "  note: each DKG phase lasts 11.2s at the target view time; below 12s, DKG messages may not reach "
        + "the chain in time, and the network may enter epoch fallback mode; write 'dkg-phase-views: 15' or more\n")]
    [TestCase(15, "")]
    public void Phases_too_short_for_transactions(int views, string notes)
    {
        string text = $$"""
            format: 2
            scenarios:
              - name: short
                question: Do phases suffice?
                profile: mainnet-2025
                nodes: { consensus: 23, collection: 4, execution: 2, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.5 } }
                epoch: { views: 750, target-view-time: 800ms }
                protocol:
                  staking-views: 60
                  dkg-phase-views: {{views}}
                  safety-threshold: 100
                  extension-views: 600
                  members: [ { of: { role: consensus, count: 2 }, leaves-after: 0 } ]
                seeds: 1
                duration: { epochs: 1 }
                sets: [ { name: one } ]
            """;
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(Written.Load(text)));
        Assert.That(NotesOf(plan), Is.EqualTo(notes).NoClip);
    }

    private static void AssertNoted(string text, string from, string to, string notes)
    {
        // These worlds change rules in ways that have notes of their own.
        text = System.Text.RegularExpressions.Regex.Replace(text, "sensitivity: [0-9.]+", "sensitivity: 0");
        using StringWriter plan = new();
        PlanText.Write(plan, Contradictory.Planned(
            text.Replace("workload: { rate: 0.5 } }", Quick, StringComparison.Ordinal), from, to));
        Assert.That(NotesOf(plan), Is.EqualTo(notes).NoClip);
    }

    private static string NotesOf(StringWriter plan)
    {
        using StringWriter noted = new();
        foreach (string line in plan.ToString().Split('\n'))
        {
            // These plans are deliberately short. ScriptLengthTests covers that note.
            if (line.StartsWith("  note: the runs end at", StringComparison.Ordinal)) continue;
            // FlowGoGapTests covers what flow-go lacks.
            if (line.Contains("is not implemented in flow-go", StringComparison.Ordinal)) continue;
            if (line.StartsWith("  note: ", StringComparison.Ordinal)) noted.Write(line + "\n");
        }

        return noted.ToString();
    }
}
