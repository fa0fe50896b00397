namespace FlowSim.Tests.Divergence;

/// <summary>The height from which a case resumes, its group, and whether its node is stuck. The new rules of image 1
/// apply from height 4.</summary>
public sealed class CaseStateTests
{
    private const int Executor = 8, Other = 9, Verifier = 12;

    private ToldUpgrade run = null!;

    private DivergenceCase Last => Of(Executor)[^1];

    [SetUp]
    public void Begin()
    {
        run = new ToldUpgrade(specified: new SpecifiedChange.FromHeight(new Height(4), 1));
        foreach (int node in (int[])[Executor, Other, Verifier])
            run.SayNow(node, new Notice.Started(false)).SayNow(node, new Notice.Runs(0, default));
    }

    [TestCase(2, 0, false, true)]
    [TestCase(2, 1, true, true)]
    [TestCase(3, 0, false, false)]
    [TestCase(3, 1, true, false)]
    public void A_restart_resumes_from_the_executed_height_not_the_finalized_one(
        int executed, int image, bool isImageNew, bool isStateOld)
    {
        Block[] blocks = [.. Enumerable.Range(0, 6).Select(_ => run.Finalize())];
        foreach (Block block in blocks[..executed]) run.Execute(Executor, 0, block);
        run.Stop(Executor, StopCause.Crash).Start(Executor, image, head: 6, isRestart: true);
        Assert.That((Last.Kind, Last.StateHeight, Last.Group),
            Is.EqualTo((CaseKind.Restart, (ulong)executed, new CaseGroup(isImageNew, isStateOld))));
    }

    [Test]
    public void A_restore_resumes_from_its_backup_and_a_copy_from_its_source()
    {
        Block[] blocks = [run.Finalize(), run.Finalize(), run.Finalize()];
        run.Execute(Executor, 0, blocks[0]).Say(Executor, new Notice.BackedUp(7)).Execute(Executor, 0, blocks[1]);
        run.Stop(Executor).Say(Executor, new Notice.Restored(new Height(3), new Height(3)) { Backup = 7 });
        run.Start(Executor, 0, head: 3, isRestart: true);
        foreach (Block block in blocks) run.Execute(Other, 0, block);
        run.Stop(Executor).Say(Executor, new Notice.Restored(new Height(3), new Height(3)));
        run.Say(Executor, new Notice.Cloned(new NodeId(Other))).Start(Executor, 0, head: 3, isRestart: true);
        Assert.That(Of(Executor)[1..].Select(nodeCase => (nodeCase.Kind, nodeCase.StateHeight)),
            Is.EqualTo(((CaseKind, ulong?)[])[(CaseKind.Restore, 1), (CaseKind.Copy, 3)]));
    }

    [Test]
    public void A_joiner_and_a_verifier_resume_from_the_last_seal()
    {
        Block[] blocks = [run.Finalize(), run.Finalize()];
        foreach (Block block in blocks) run.Execute(Other, 0, block);
        run.Finalize();
        Block head = run.Finalize(Other, blocks[1]);
        run.Say(Executor, new Notice.Bootstrapped(head));
        run.Stop(Verifier, StopCause.Crash).Start(Verifier, 0, head: 4, isRestart: true);
        Assert.That((Last.Kind, Last.StateHeight, Of(Verifier)[^1].StateHeight), Is.EqualTo((CaseKind.Join, 2, 2)));
    }

    [Test]
    public void A_node_that_waits_for_its_operator_is_idle_and_not_stuck([Values] bool comesBack)
    {
        Block next = StopAtBoundary();
        GoOn(seconds: 100);
        if (comesBack) run.Start(Executor, 1, head: 4, isRestart: true).Execute(Executor, 1, next);
        DivergenceCase old = Of(Executor).Single(nodeCase => nodeCase.Kind == CaseKind.OldVersion);
        Assert.That((old.IsStuck, old.Idle!.Value.Until), Is.EqualTo((false, comesBack ? run.Now : (SimTime?)null)));
    }

    [TestCase(100, true)]
    [TestCase(10, false)]
    [TestCase(0, false)]
    public void A_node_that_exits_again_is_stuck_only_if_the_network_goes_on(int seconds, bool isStuck)
    {
        StopAtBoundary();
        run.Start(Executor, 0, head: 4, isRestart: true).Stop(Executor, StopCause.Outdated);
        GoOn(seconds);
        run.Wait(100).Finalize();
        Assert.That(Of(Executor).Where(nodeCase => nodeCase.IsStuck).Select(nodeCase => nodeCase.Kind),
            Is.EqualTo(isStuck ? [CaseKind.OldVersion] : (CaseKind[])[]));
    }

    [Test]
    public void A_node_with_another_image_is_not_stuck_before_it_has_tried()
    {
        StopAtBoundary();
        run.Start(Executor, 0, head: 4, isRestart: true).Stop(Executor, StopCause.Outdated);
        GoOn(seconds: 100);
        run.Start(Executor, 1, head: 4, isRestart: true);
        Assert.That(Of(Executor).Select(nodeCase => nodeCase.IsStuck), Is.All.False);
    }

    /// <summary>Both execution nodes execute the old blocks, and one stops. Returns the first new block.</summary>
    private Block StopAtBoundary()
    {
        for (int height = 1; height < 4; height++) run.Execute(Executor, 0, run.Finalize()).Execute(Other, 0, run.Head);
        Block next = run.Finalize();
        run.Stop(Executor, StopCause.Outdated).Stop(Other).Start(Other, 1, head: 4, isRestart: true);
        run.Execute(Other, 1, next);
        return next;
    }

    private void GoOn(int seconds)
    {
        for (int i = 0; i < seconds; i += 10) run.Wait(10).Execute(Other, 1, run.Finalize());
    }

    private DivergenceCase[] Of(int node) => [.. run.Log.Cases.Where(nodeCase =>
        nodeCase.Node == Networks.FiveRoles.Spec.Nodes[node].Name)];
}
