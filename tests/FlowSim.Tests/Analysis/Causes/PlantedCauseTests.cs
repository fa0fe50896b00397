using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Timeline;

/// <summary>Injects each cause, finds its block and nodes in the story, and repeats the run without it.</summary>
[Long]
public sealed class PlantedCauseTests
{
    private const string Upgrade = """
        upgrade:
              images:
                - { name: old, version: 0.41.0 }
                - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
              operators: { downtime: 1s, swap-delay: 2s }
        """ + "\n      ";

    private const string Epochs = "staking-views: 20, dkg-phase-views: 20, safety-threshold: 20, extension-views: 100";
    private const string Protocol = $"protocol: {{ {Epochs}, require-beacon-key: false }}\n    ";

    [TestCase("lost-quorum", "consensus-002, consensus-004", "faults: [ { crash: NODES, during: 20s.. } ]")]
    [TestCase("lost-quorum", "consensus-001, consensus-003", "faults: [ { pause: NODES, during: 20s.. } ]")]
    [TestCase("lost-quorum", "consensus-001, consensus-002", "faults: [ { partition: [NODES, rest], during: 20s.. } ]")]
    [TestCase("missing-beacon-keys", "consensus-001, consensus-002, consensus-005",
        Protocol + "faults: [ { crash: NODES, during: 10s..12s, loses: keys } ]")]
    public void A_halt_of_finalization(string cause, string nodes, string keys)
    {
        Told told = new(keys, nodes);

        told.AssertHalt(cause, told.Last.Height.Next, nodes);
        Assert.That(new Told(keys, AllButOne(nodes)).IsHalted, Is.False);
    }

    [TestCase("too-few-execution-nodes", "execution-001, execution-002, execution-004",
        "faults: [ { crash: NODES, during: 20s.. } ]")]
    [TestCase("too-few-execution-nodes", "execution-001, execution-003, execution-004",
        "faults: [ { partition: [NODES, rest], during: 20s.. } ]")]
    [TestCase("unavailable-verifiers", "verification-001, verification-003, verification-004",
        "faults: [ { crash: NODES, during: 20s.. } ]")]
    [TestCase("refused-chunk", "verification-001, verification-002, verification-004",
        Protocol + Upgrade + "mistakes: [ { act: swap, of: NODES, at: 20s, image: new } ]")]
    [TestCase("missing-chunk-data", "execution-001, execution-002, execution-003, execution-004",
        "faults: [ { partition: [NODES, { role: verification }], during: 20s.. } ]")]
    [TestCase("missing-collection", "collection-001",
        "faults: [ { partition: [NODES, { role: execution }], during: 20s.. } ]")]
    [TestCase("message-format", "consensus-001, consensus-002, consensus-003, consensus-004, consensus-005",
        Protocol + "upgrade: { initial: [ { image: old, of: NODES } ], images: [ { name: new, version: 0.41.1, "
        + "messages: [ { kind: approval, sends: 2 } ] }, { name: old, version: 0.41.0 } ] }")]
    public void A_halt_of_sealing(string cause, string nodes, string keys)
    {
        Told told = new(keys, nodes);

        told.AssertHalt(cause, ((Payload.Main)told.Last.Payload!).LastSeal.Height.Next, nodes);
        Assert.That(new Told(AllButOne(nodes) is "" ? "" : keys, AllButOne(nodes)).IsHalted, Is.False);
    }

    [TestCase("{ crash: { role: execution }, during: 20s..22s }, { partition: [{ role: collection }, "
        + "{ role: execution }], during: 21s.. }", "no node could serve a collection")]
    [TestCase("{ crash: { role: verification }, during: 20s..22s }, { slow-link: { extra: 30m }, "
        + "from: { role: execution }, to: { role: verification }, during: 18s.. }", "verification.*slow links")]
    [TestCase("{ crash: { role: verification }, during: 20s.. }, { crash: { role: consensus }, during: 160s.. }",
        "^Sealing halted[^.]*verifiers")]
    public void The_headline_blames_no_bystander(string faults, string headline) =>
        Assert.That(new Told($"faults: [ {faults} ]", "", seconds: 200).Story.Headline, Does.Match(headline));

    /// <remarks>All executors of the unsealed block are in a crash loop, as is one verifier that its chunk can spare.
    /// </remarks>
    [Test]
    public void A_spare_verifier_that_is_down_does_not_hide_the_cause()
    {
        Procedures.Performed run = new(Plan.Of(ScenarioFile.Of("s.yaml", """
            format: 2
            scenarios:
              - name: crashes
                question: Why?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 4, verification: 6, access: 1 }
                pipeline: { workload: { rate: 0 } }
                seeds: [2]
                upgrade-study:
                  strategies: [rolling]
                  change: { chunks-affected: 0%, bug: { chunks-affected: 3%, effect: crash } }
                  rollout: { roles: [verification, execution], waves: 4, over: 4m }
            """))[0]);

        Assert.That(RunStalls.HaltOf(run.Measured)!.Cause!.Cause, Is.EqualTo(StallCause.TooFewExecutionNodes));
    }

    [Test]
    public void A_halt_names_the_nodes_that_sustain_it()
    {
        const string nodes = "consensus-003, consensus-004";
        Told told = new("faults: [ { crash: { nodes: [consensus-001, consensus-002] }, during: 20s..40s }, "
            + "{ crash: NODES, during: 35s.. } ]", nodes);

        told.AssertHalt("lost-quorum", told.Last.Height.Next, nodes);
    }

    [Test]
    public void An_execution_fork_names_both_sides()
    {
        const string keys = Protocol + Upgrade + "initial: [ { image: new, of: NODES } ]";
        Told told = new(keys, "execution-002, execution-003, verification-001, verification-002");
        Blocker fork = RunStalls.HaltOf(told.Run)!.Cause!;

        Assert.That((fork.Cause, fork.Height), Is.EqualTo((StallCause.ExecutionFork, 1UL)));
        Assert.That(fork.Nodes.GroupBy(node => node.How, node => node.Name).Select(side => string.Join(' ', side)),
            Is.EquivalentTo((string[])["execution-001 execution-004", "execution-002 execution-003"]));
        Assert.That(told.Story.Headline, Does.Contain("an execution fork at block 1."));
        Assert.That(new Told(keys, "verification-001, verification-002").IsHalted, Is.False);
    }

    [Test]
    public void Timeout_back_off_names_the_offline_leader()
    {
        const string keys = "faults: [ { crash: NODES, during: 20s.. } ]\n    parameters: { "
            + "hotstuff-timeout-adjustment-factor: 10, hotstuff-happy-path-max-round-failures: ";
        Told told = new(keys + "0 }", "consensus-003");
        Disruption stall = told.Run.Disruptions!.MaxBy(disruption => disruption.Held)!;

        told.AssertTold(stall, "timeout-back-off",
            told.Chain.Last(entry => entry.At <= stall.During.From).Block.Height.Next, "consensus-003");
        Assert.That(stall.Held.TotalSeconds, Is.GreaterThan(40));
        Assert.That(new Told(keys + "100 }", "consensus-003").Run["longest-finality-gap"], Is.LessThan(20));
        Assert.That(new Told(keys + "100, hotstuff-min-timeout: 12s }", "consensus-003").Story.Headline,
            Does.EndWith("because leaders were unavailable."));
        Assert.That(told.Story.Events.Select(storyEvent => storyEvent.Text), Has.Some.Contains(". When due to lead, "));
    }

    [Test]
    public void A_cluster_without_a_quorum()
    {
        const string keys = "faults: [ { crash: NODES, during: 20s..90s } ]";
        Told told = new(keys, "collection-002, collection-004", collectors: 4);
        Disruption lost = told.Run.Disruptions!.Single(disruption => disruption.Stage is StalledStage.Collection);

        Assert.That(lost.During, Is.EqualTo(new Outage(SimTime.FromSeconds(20), SimTime.FromSeconds(90))));
        told.AssertTold(lost, "lost-cluster-quorum",
            told.Chain.First(entry => entry.At > lost.During.From).Block.Height, "collection-002, collection-004");
        Assert.That(new Told(keys, "collection-002", collectors: 4).Run.Disruptions!
            .Select(disruption => disruption.Obstacle.Cause),
            Is.Not.Empty.And.All.AnyOf(StallCause.UnavailableLeaders, StallCause.TimeoutBackOff));
    }

    [Test]
    public void Epoch_fallback_names_the_nodes_that_dropped_out_of_the_DKG()
    {
        const string keys = Protocol + "faults: [ { crash: NODES, during: 40s..42s } ]";
        const string nodes = "consensus-001, consensus-003, consensus-004";
        Told told = new(keys, nodes, seconds: 130);

        told.AssertTold(told.Run.Disruptions!.Single(disruption => disruption.Stage is StalledStage.Epochs),
            "failed-dkg",
            told.Chain.First(entry => entry.Block.View.Value + 20 >= told.FinalView).Block.Height, nodes);
        Told healthy = new(keys, "consensus-001", seconds: 130);
        Assert.That(healthy.Run.Disruptions, Is.Empty);
        Assert.That(string.Join(' ', healthy.Story.Lines(20)),
            Does.Match("did not halt.*Epoch 1 is set up.*Epoch 1 is committed.*Switchover: epoch 1"));
    }

    [Test]
    public void An_offline_node_is_not_blamed_for_a_halt_with_another_cause()
    {
        Told told = new("faults: [ { crash: NODES, during: 10s.. }, { slow-link: { extra: 10m }, during: 20s.. } ]",
            "consensus-002");

        told.AssertHalt("timed-out-views", told.Last.Height.Next, "");
        Assert.That(told.Story.Headline, Does.Match("^Finalization halted[^.]* timed out.* with slow links"));
    }

    [Test]
    public void An_invalid_epoch_event()
    {
        Told told = new(
            $"protocol: {{ {Epochs}, governance: [ {{ at: 30s, recover: {{ first-view-ahead: 5 }} }} ] }}", "");

        told.AssertTold(told.Run.Disruptions!.Single(), "invalid-epoch-event",
            told.Chain.First(entry => ((Payload.Main)entry.Block.Payload!).Seals
                .Any(seal => seal.Result.ServiceEvents.OfType<ServiceEvent.EpochRecover>().Any())).Block.Height, "");
        Assert.That(new Told(Protocol, "").Run.Disruptions, Is.Empty);
    }

    [Test]
    public void An_invalid_version_beacon()
    {
        Told told = new($"protocol: {{ {Epochs} }}", "");
        RunSpec spec = told.Spec;
        Told failing = new(spec with
        {
            Protocol = spec.Protocol! with { Governance = [Boundary(2_000, "0.43.0"), Boundary(3_000, "0.42.5")] },
            Stop = spec.Stop with { Time = SimTime.FromSeconds(120) },
        });

        Assert.That(failing.Run.Disruptions!.Single().Obstacle.Cause, Is.EqualTo(StallCause.InvalidVersionBeacon));
        Assert.That(told.Run.Disruptions, Is.Empty);

        static GovernanceAct Boundary(ulong height, string version) =>
            new(SimTime.Zero, new ContractCall.SetBoundary(new VersionBoundary(new Height(height), version)));
    }

    [Test]
    public void An_extension_that_comes_too_late()
    {
        const string keys = Protocol + "faults: [ { crash: NODES, during: 40s..42s } ]";
        const string nodes = "consensus-001, consensus-003, consensus-004";
        Told told = new(keys.Replace("threshold: 20", "threshold: 1"), nodes, seconds: 170);

        told.AssertHalt("no-committed-epoch", told.Last.Height.Next, "");
        Assert.That(new Told(keys, nodes, seconds: 170).IsHalted, Is.False);
    }

    [Test]
    public void Oversized_proposals()
    {
        RunSpec spec = Some.World(views: 40).WithGossip();

        new Told(spec with { Network = spec.Network with { Sizes = new MessageSizes(6_000_000, 200, 1_000) } })
            .AssertHalt("oversized-proposal", new Height(1), "");
        Assert.That(new Told(spec).IsHalted, Is.False);
    }

    [TestCase("mistakes: [ { act: swap, of: NODES, at: 10s, image: new } ]", "after a switch to image new")]
    [TestCase("mistakes: [ { act: stage, of: NODES, at: 5s, image: new }, { act: crash, of: NODES, at: 10s } ]",
        "after a restart on image new")]
    [TestCase("mistakes: [ { act: restore-backup, of: NODES, at: 70s, backup: 20s, image: new } ]",
        "after a restore from a backup, on image new")]
    [TestCase("mistakes: [ { act: clone-database, of: NODES, at: 20s, from: execution-001, image: new } ]",
        "after copying another node's database, on image new")]
    [TestCase("initial: [ { image: new, of: NODES } ]", "on the initial image new")]
    [TestCase("initial: [ { image: new, of: NODES } ]", "after joining on image new",
        ", members: [ { of: NODES, joins: 1 } ]")]
    public void A_divergence_has_its_cause_block_and_node(string mistake, string cause, string members = "")
    {
        string keys = "processing: { load-state: 8s }\n    " + AtHeight60("like-execution", members);
        Told told = new(keys + mistake, "execution-003");
        StoryEvent storyEvent = told.Story.Events.First(entry => entry.Text.Contains(" diverges "));

        Assert.That(storyEvent.Text, Does.Contain(cause));
        Assert.That(storyEvent.Nodes, Is.EqualTo((string[])["execution-003"]));
        Assert.That(storyEvent.Block, Is.EqualTo(told.Results.GroupBy(result => result.BlockId)
            .Where(same => same.DistinctBy(result => result.Id).Count() > 1).Min(same => same.First().Height.Value)));
        Assert.That(new Told(keys, "execution-003").Run.Divergence!.DivergedNodes, Is.Zero);
    }

    [Test]
    public void Verifiers_that_stay_on_the_old_version_diverge()
    {
        Told told = new(AtHeight60("none"), "");
        StoryEvent storyEvent = told.Story.Events.First(entry => entry.Text.Contains(" diverge"));

        Assert.That(storyEvent.Text, Does.Contain("by passing the activation on image old"));
        Assert.That(storyEvent.Nodes, Has.Exactly(4).StartsWith("verification-"));
        Assert.That(told.Story.Headline, Does.Match("^Sealing halted[^.]*refused chunk 0 of block 60\\."));
        Assert.That(new Told(AtHeight60("like-execution"), "").IsHalted, Is.False);
    }

    private static string AtHeight60(string verifiers, string members = "") =>
        $"protocol: {{ {Epochs}{members}, governance: [ {{ at: 1s, freeze-period: 10 }}, "
        + "{ at: 10s, version-boundary: { height: 60, version: 0.42.0 } } ] }\n    "
        + Upgrade + "releases: [ { image: new, at: 0s } ]\n      "
        + $"strategy: {{ name: hcu, verifiers: {verifiers} }}\n      ";

    private static string AllButOne(string nodes) => string.Join(", ", nodes.Split(", ").Skip(1));

    private sealed class Told : IProbe
    {
        public Told(string keys, string nodes, int collectors = 1, int seconds = 100)
            : this(Plan.Of(Written.Load(FormattableString.Invariant($$"""
                format: 2
                scenarios:
                  - name: planted
                    question: Why?
                    profile: mainnet-2025
                    nodes: { consensus: 5, collection: {{collectors}}, execution: 4, verification: 4, access: 1 }
                    pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
                    epoch: { views: 150, target-view-time: 800ms }
                    seeds: [1]
                    duration: { time: {{seconds}}s }
                    warmup-views: 5
                    sets: [ { name: base } ]
                    may-halt: true
                    {{keys.Replace("NODES", $"{{ nodes: [{nodes}] }}")}}
                """))).Single().Spec)
        {
        }

        public Told(RunSpec spec)
        {
            Spec = spec;
            RunObserver observer = new(default, spec, 0);
            Run = observer.Measure(Simulation.Run(spec, [observer, this]));
            Story = RunStory.Of(spec, Run, RecordedTimeline.Of(Run.PackedTimeline)!);
            FinalView = spec.Epochs[0].FinalView.Value;
            TestContext.Out.WriteLine(string.Join('\n', Story.Lines(18)));
        }

        /// <summary>The first finalization of each height.</summary>
        public List<(SimTime At, Block Block)> Chain { get; } = [];

        public List<ExecutionResult> Results { get; } = [];

        public RunSpec Spec { get; }

        public Measurement Run { get; }

        public RunStory Story { get; }

        public ulong FinalView { get; }

        public Block Last => Chain[^1].Block;

        public bool IsHalted => Harm.Halt.IsIn(Run);

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Executed executed) Results.Add(executed.Result);
            if (entry.Notice is Notice.Finalized { Block: var block } && (Chain is [] || block.Height > Last.Height))
                Chain.Add((entry.At, block));
        }

        public void AssertHalt(string cause, Height block, string nodes)
        {
            Assert.That(IsHalted, Is.True);
            AssertTold(RunStalls.HaltOf(Run)!.Disruption!, cause, block, nodes);
        }

        public void AssertTold(Disruption found, string cause, Height block, string nodes)
        {
            StoryEvent storyEvent = Story.Events.Single(entry => entry.Kind is StoryEventKind.Cause
                && entry.Text.Contains(CauseText.Because(found.Obstacle)));
            IEnumerable<string> bystanders =
                found.Obstacle.Nodes.Where(node => node.How is NodeStallState.Result).Select(node => node.Name);
            Assert.That((Strings.NameOf(found.Obstacle.Cause), storyEvent.Block!.Value,
                    string.Join(", ", storyEvent.Nodes.Except(bystanders))),
                Is.EqualTo((cause, block.Value, nodes)));
            foreach (string node in storyEvent.Nodes)
                Assert.That(storyEvent.Text, Does.Match($"{node[^4..]}|[Aa]ll [45] "));
        }
    }
}
