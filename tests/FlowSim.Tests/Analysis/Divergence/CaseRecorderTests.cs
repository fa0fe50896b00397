namespace FlowSim.Tests.Divergence;

/// <summary>Which events are cases, and which case a divergence belongs to. Image 1 differs from image 0 on every
/// chunk, and image 2 has other rules that change none.</summary>
public sealed class CaseRecorderTests
{
    private const int Executor = 8, Other = 9, Verifier = 12;

    private ToldUpgrade run = null!;

    [SetUp]
    public void Begin() => Begin([]);

    [Test]
    public void A_crash_loop_is_neither_a_case_nor_another_divergence()
    {
        run.Stop(Executor).Start(Executor, 1, isRestart: true).Execute(Executor, 1, run.Finalize());
        for (int round = 0; round < 5; round++)
        {
            run.Stop(Executor, StopCause.Failure).Start(Executor, 1, head: 1, isRestart: true)
                .Execute(Executor, 1, run.Finalize());
        }

        Assert.That(Cases(Executor), Is.EqualTo("Upgrade@1"));
        Assert.That(run.Log.DivergedNodes, Is.EqualTo(1));
    }

    [Test]
    public void A_divergence_belongs_to_the_upgrade_that_exposed_the_node_not_to_a_later_restart()
    {
        run.Stop(Executor).Start(Executor, 1, isRestart: true);
        run.Stop(Executor, StopCause.Crash).Start(Executor, 1, isRestart: true).Execute(Executor, 1, run.Finalize());
        Assert.That(Cases(Executor), Is.EqualTo("Upgrade@1 Restart"));
    }

    [Test]
    public void Without_exposure_it_belongs_to_the_latest_case()
    {
        run.Stop(Executor, StopCause.Crash).Start(Executor, 0, isRestart: true);
        // The node claims the specified rules and computes something else: a bug.
        run.Execute(Executor, 1, run.Finalize());
        Assert.That(Cases(Executor), Is.EqualTo("Restart@1"));
    }

    [Test]
    public void A_crash_that_brings_up_a_staged_image_is_a_restart()
    {
        run.Say(Executor, new Notice.Installed(1)).Stop(Executor, StopCause.Crash).Start(Executor, 1, isRestart: true);
        run.Execute(Executor, 1, run.Finalize());
        Assert.That(Cases(Executor), Is.EqualTo("Restart@1"));
    }

    [Test]
    public void An_image_that_is_installed_while_a_crashed_node_is_down_is_an_upgrade()
    {
        run.Stop(Executor, StopCause.Crash).Say(Executor, new Notice.Installed(2)).Start(Executor, 2, isRestart: true);
        Assert.That(Cases(Executor), Is.EqualTo("Upgrade"));
    }

    [Test]
    public void A_restore_that_rewinds_an_exposed_node_owns_the_blocks_before_the_exposure()
    {
        Block block = run.Finalize();
        run.Execute(Executor, 0, block).Stop(Executor).Start(Executor, 2, head: 1, isRestart: true);
        run.Execute(Executor, 2, run.Finalize()).Stop(Executor);
        run.Say(Executor, new Notice.Restored(default, new Height(2))).Start(Executor, 2, isRestart: true);
        run.Execute(Executor, 1, block);
        Assert.That(Cases(Executor), Is.EqualTo("Upgrade Restore@1"));
    }

    [TestCase(true, "Restore@1")]
    [TestCase(false, "Restore Upgrade@1")]
    public void An_image_is_part_of_a_restore_only_if_one_act_does_both(bool isOneAct, string cases)
    {
        run.Stop(Executor).Say(Executor, new Notice.Restored(default, default)).Wait(isOneAct ? 0 : 3);
        run.SayNow(Executor, new Notice.Installed(1)).Start(Executor, 1, isRestart: true);
        run.Execute(Executor, 1, run.Finalize());
        Assert.That(Cases(Executor), Is.EqualTo(cases));
    }

    [Test]
    public void A_node_counts_again_only_after_its_repair()
    {
        Block block = run.Finalize();
        run.Stop(Executor).Start(Executor, 1, isRestart: true).Execute(Executor, 1, block);
        run.Stop(Executor, StopCause.Crash).Start(Executor, 1, head: 1, isRestart: true);
        run.Stop(Executor).Say(Executor, new Notice.Mended(Remedy.RollBack)).Start(Executor, 0, isRestart: true);
        run.Execute(Executor, 0, block);
        SimTime repaired = run.Now;
        run.Stop(Executor).Start(Executor, 1, head: 1, isRestart: true).Execute(Executor, 1, run.Finalize());
        Assert.That(Cases(Executor), Is.EqualTo("Upgrade@1 (Restart) (Upgrade) Upgrade@2"));
        Assert.That(Of(Executor)[0].Divergence!.RepairedAt, Is.EqualTo(repaired));
        Assert.That(run.Log.DivergedNodes, Is.EqualTo(1));
    }

    [Test]
    public void A_copy_of_a_wrong_state_diverges_when_it_starts()
    {
        run.Stop(Other).Start(Other, 1, isRestart: true).Execute(Other, 1, run.Finalize());
        run.Stop(Executor).Say(Executor, new Notice.Restored(new Height(1), default));
        run.Say(Executor, new Notice.Cloned(new NodeId(Other))).Start(Executor, 0, head: 1, isRestart: true);
        Assert.That(Cases(Executor), Is.EqualTo("Copy@1"));
    }

    [Test]
    public void Only_nodes_on_the_old_version_have_a_case_at_activation()
    {
        Begin([new SpecifiedChange.FromHeight(new Height(2), 1)]);
        run.Execute(Executor, 0, run.Finalize()).Stop(Other).Start(Other, 1, head: 1, isRestart: true);
        run.Execute(Executor, 0, run.Finalize());
        Assert.That((Cases(Executor), Cases(Other), Cases(Verifier)),
            Is.EqualTo(("OldVersion@2", "Upgrade", "OldVersion")));
    }

    [Test]
    public void A_verifier_with_many_wrong_verdicts_diverges_once()
    {
        run.Stop(Verifier).Start(Verifier, 1, isRestart: true);
        for (int block = 0; block < 6; block++)
        {
            Block next = run.Finalize();
            run.Execute(Executor, 0, next);
            if (block % 2 == 0) run.FindFault(Verifier, Executor, next);
            else run.Approve(Verifier, Executor, next);
            if (block == 3) run.Stop(Verifier, StopCause.Crash).Start(Verifier, 1, head: 4, isRestart: true);
        }

        Assert.That(Cases(Verifier), Is.EqualTo("Upgrade@1 (Restart)"));
        Assert.That(Of(Verifier)[0].Divergence!.RepairedAt, Is.Null);
    }

    [Test]
    public void A_verifier_that_finds_a_wrong_chunk_detects_the_executor_and_is_itself_correct()
    {
        Block block = run.Finalize();
        run.Stop(Executor).Start(Executor, 1, isRestart: true).Execute(Executor, 1, block).Wait(5);
        run.FindFault(Verifier, Executor, block);
        NodeDivergence divergence = Of(Executor)[0].Divergence!;
        Assert.That((divergence.DetectedAt, divergence.DetectedBy), Is.EqualTo((run.Now, Detector.ChunkFault)));
        Assert.That(run.Log.DivergedNodes, Is.EqualTo(1));
    }

    [Test]
    public void A_consensus_node_diverges_only_if_the_block_that_it_rejected_is_finalized()
    {
        run.Start((1, 0), (2, 0));
        Block proposed = Pipeline.SomeChain.On(run.Head, new Payload.Main([], [], [], Pipeline.SomeChain.RootSeal));
        run.Say(1, new Notice.StateMismatch(proposed, 7));
        Assert.That(run.Log.DivergedNodes, Is.Zero);
        run.Say(2, new Notice.Finalized(proposed));
        Assert.That(run.Log.Cases.Single(nodeCase => nodeCase.Divergence is not null),
            Has.Property("Role").EqualTo(Role.Consensus)
                .And.Property("Divergence").Property("DetectedBy").EqualTo(Detector.StateMismatch));
    }

    private void Begin(SpecifiedChange[] changes)
    {
        run = new ToldUpgrade(specified: changes);
        foreach (int node in (int[])[Executor, Other, Verifier])
            run.SayNow(node, new Notice.Started(false)).SayNow(node, new Notice.Runs(0, default));
    }

    private DivergenceCase[] Of(int node) => [.. run.Log.Cases.Where(nodeCase => nodeCase.Kind != CaseKind.FirstStart
        && nodeCase.Node == Networks.FiveRoles.Spec.Nodes[node].Name)];

    /// <summary>Each kind, with its first wrong height; in brackets if the node had diverged before.</summary>
    private string Cases(int node) =>
        string.Join(' ', Of(node).Select(nodeCase => nodeCase.WasDiverged ? $"({nodeCase.Kind})"
            : nodeCase.Divergence is { } wrong ? FormattableString.Invariant($"{nodeCase.Kind}@{wrong.Height}")
            : $"{nodeCase.Kind}"));
}
