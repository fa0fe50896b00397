using static FlowSim.Tests.Upgrades.SmallUpgrade;

namespace FlowSim.Tests.Upgrades;

/// <summary>Rules that activate at a block timestamp. They change every chunk, so each result shows its rules.
/// </summary>
public sealed class TimestampForkTests
{
    private const string Fork = """
        strategy: { name: compiled-time }, operators: { downtime: 2s },
        images: [ { name: old, version: 0.41.0 },
          { name: new, version: 0.42.0, behaviours: [ { name: fork, sensitivity: 1, from-time: 30s } ] } ]
        """;

    private const string Everybody = $"{Fork}, rollouts: [ {{ image: new, from: 2s, window: 2s }} ]";

    private static readonly SimTime Activation = SimTime.FromSeconds(30);

    [TestCase(10_000_700_000, 10_000_000_000, 10_000_000_000 + 1_000_000, TestName = "{m}(too early)")]
    [TestCase(10_800_700_000, 10_000_000_000, 10_800_000_000, TestName = "{m}(whole milliseconds)")]
    [TestCase(500_000_000_000, 10_000_000_000, 100_000_000_000, TestName = "{m}(after a stall)")]
    [TestCase(-5_000_000_000, 0, 1_000_000, TestName = "{m}(clock before the root)")]
    public void A_timestamp_is_the_clock_clamped_to_the_parents_interval(long clock, long parent, long expected)
    {
        Block before = Block.Root(default) with { Timestamp = new SimTime(parent) };
        Block child = Block.ChildOf(new View(1), before, before.Qc, new NodeId(0));
        Block stamped = child.WithProposerTimestamp(new SimTime(clock), before);
        Assert.That(stamped.Timestamp, Is.EqualTo(new SimTime(expected)));
        Assert.That(new[] { child.Id, stamped.Id, stamped.ConflictingVersion(1).Id, child.ConflictingVersion(1).Id },
            Is.Unique);
    }

    [Test]
    public void The_blocks_timestamp_selects_the_rules_whenever_and_by_whatever_clock_a_node_executes_it()
    {
        PlannedRun run = Planned(Text(
            $"{Everybody}, mistakes: [ {{ act: restore-backup, of: {{ nodes: [execution-002] }}, at: 50s, "
                + "backup: 22s } ]", 80, RunbookWorld.QuickLoad,
            "faults: [ { crash: { nodes: [execution-001] }, during: 20s..35s }, "
                + "{ clock-skew: 20s, of: { nodes: [execution-003, verification-001] }, during: 0s.. } ]"));
        (Measurement measured, List<TraceEvent> trace) = Run(run);
        Dictionary<BlockId, Block> blocks = trace.Select(entry => entry.Notice).OfType<Notice.Built>()
            .ToDictionary(built => built.Block.Id, built => built.Block);
        KeyedRandom.Purpose chance = new KeyedRandom(run.Spec.Seed).For("sensitive chunk");
        var executed = (from entry in trace
                        where entry.Notice is Notice.Executed
                        let result = ((Notice.Executed)entry.Notice).Result
                        let chunk = result.Chunks[0]
                        select (entry.Node.Index, entry.At, blocks[result.BlockId].Timestamp,
                            IsOld: chunk.End == Behaviour.Specified.Execute(chance, chunk.Start, chunk.Content)))
            .ToArray();
        Assert.Multiple(() =>
        {
            Assert.That(executed.Select(entry => entry.IsOld),
                Is.EqualTo(executed.Select(entry => entry.Timestamp < Activation)));
            Assert.That(executed.Where(entry => entry.IsOld && entry.At > SimTime.FromSeconds(35))
                .Select(entry => entry.Index)
                .Distinct(), Is.SupersetOf([run.IndexOf("execution-001"), run.IndexOf("execution-002")]));
            Assert.That((measured["diverged-nodes"], measured["missing-approvals"]), Is.EqualTo((0, 0)));
            Assert.That(measured.Upgrade!.Changes.Single().Height, Is.EqualTo(FirstHeight(trace)));
        });
    }

    [Test]
    public void An_old_node_does_not_stop_and_diverges_at_the_first_block_with_that_timestamp()
    {
        (Measurement measured, List<TraceEvent> trace) = Run(Planned(Text($"{Fork}, initial: [ {{ image: new, of: "
            + "{ nodes: [execution-001, execution-002, verification-001, verification-002, verification-003] } } ]",
            45)));
        DivergenceCase diverged = measured.Divergence!.Cases.Single(nodeCase => nodeCase.Divergence is not null);
        Assert.That((diverged.Node, diverged.Kind, diverged.Divergence!.Height),
            Is.EqualTo(("execution-003", CaseKind.OldVersion, FirstHeight(trace))));
        Assert.That(measured["outdated-stops"], Is.Zero);
    }

    [Test]
    public void Leaders_whose_clocks_are_ahead_bring_the_fork_forward_for_everybody()
    {
        (Measurement measured, _) = Run(Planned(Text(Everybody, 40,
            "faults: [ { clock-skew: 10s, of: { role: consensus }, during: 0s.. } ]")));
        Assert.That(measured.Upgrade!.Changes.Single().ActivatedAt!.Value.TotalSeconds, Is.InRange(20, 25));
        Assert.That(measured["diverged-nodes"], Is.Zero);
    }

    [Test]
    public void TimestampsRise_is_broken_by_a_block_that_is_not_later_than_its_parent()
    {
        RunSpec spec = Planned(Text(Everybody, 40)).Spec;
        Block root = Block.Root(spec.Epochs[0].FirstView);
        Block child = Block.ChildOf(root.View.Next, root, QuorumCertificate.Trusted(root.View, root.Id), new NodeId(0));
        var checkedNodes = new CheckedNodes(spec);
        TimestampsRise oracle = new(checkedNodes, new KnownBlocks(checkedNodes));
        void Build(Block block) => oracle.On(new TraceEvent(default, block.Proposer, new Notice.Built(block, default)));
        Build(child.WithProposerTimestamp(Activation, root));
        Assert.That(() => Build(child), Throws.InstanceOf<InvariantViolation>());
    }

    [Test]
    public void Timeline_and_explanation_name_the_activation()
    {
        PlannedRun run = Planned(Text(Everybody, 40));
        using StringWriter timeline = new();
        (_, List<TraceEvent> trace) = Run(run);
        RunTimeline writer = new(timeline, new NodeDirectory(run.Spec), new ViewRange(default, new View(1_000)));
        foreach (TraceEvent entry in trace) writer.On(entry);
        Assert.That(timeline.ToString().Split('\n')
            .Single(line => line.Contains("ACTIVATED")),
            Does.Contain(FormattableString.Invariant($"height {FirstHeight(trace)} ")));
        ActivationText text = new(run.Spec);
        Block block = Block.Root(default);
        Assert.That(text.Describe(block with { Timestamp = Activation }), Does.Contain("by the rules of image new"));
        Assert.That(text.Describe(block with { Timestamp = Activation - Block.MinInterval }),
            Does.Contain("the old rules"));
    }

    [TestCase("from-time: 30s", "from-time: 5m", "the run is planned to end at 40s")]
    [TestCase("from-time: 30s", "from-time: 1764784800", "a run has no calendar")]
    [TestCase("from-time: 30s", "from-time: 2026-12-31T18:00:00Z", "a run has no calendar")]
    [TestCase("compiled-time", "compiled-height", "use the strategy 'compiled-time'")]
    [TestCase("from-time: 30s", "from-time: 30s, from-height: 9", "mutually exclusive")]
    public void A_time_that_cannot_apply_is_refused(string from, string to, string message) =>
        Assert.That(() => Planned(Text(Everybody.Replace(from, to), 40)),
            Throws.InstanceOf<ScenarioException>().With.Message.Contains(message));

    private static ulong FirstHeight(List<TraceEvent> trace) => trace.Select(entry => entry.Notice)
        .OfType<Notice.Finalized>().First(final => final.Block.Timestamp >= Activation).Block.Height.Value;
}
