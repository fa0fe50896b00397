using static FlowSim.Chain.DrainStep;

namespace FlowSim.Tests.Upgrades;

/// <summary>A drain whose boundary governance moves or deletes, with every chunk changed.</summary>
public sealed class MovedDrainTests
{
    private const string Delete = "{ at: 35s, delete-boundary: 120 }", Restarts = "restarts-on-change: 4";

    [Long]
    [TestCase(160, 35)]
    [TestCase(100, 35)]
    [TestCase(160, 55)]
    public void The_stop_follows_a_moved_boundary_without_a_restart(int height, int setAt)
    {
        OperatorWorld run = Run($"{Delete}, {Set(height, setAt)}");
        Assert.That(Heights(run, StopResent), Is.EqualTo(Enumerable.Repeat(height, 4)));
        Assert.That(Heights(run, Stopped), Is.EqualTo(Enumerable.Repeat(height, 4)));
        Assert.That(run.All<Notice.StoppedAtBoundary>(), Is.Empty, "no node exits");
        Assert.That(run.Times(notice => notice is Notice.Ending).Min(), Is.GreaterThan(Times(run, Stopped).Max()));
        Assert.That((run.IsSealing, run.All<Notice.ChunkFault>().Count()), Is.EqualTo((true, 0)));
        Assert.That(run.Measured["upgrades-passed"], Is.EqualTo(1));
        Assert.That(Symptoms.Detect(run.Measured), Is.Empty);
    }

    [Test, Long]
    public void Restarts_after_a_postponement_lose_every_stop_and_lengthen_the_pause()
    {
        OperatorWorld resent = Run($"{Delete}, {Set(200)}"), restarted = Run($"{Delete}, {Set(200)}", Restarts);
        Assert.That((Heights(restarted, StopLost).Length, Heights(restarted, Stopped).Length), Is.EqualTo((4, 0)));
        Assert.That(restarted.All<Notice.StoppedAtBoundary>().Select(exit => exit.Boundary.Value),
            Is.EqualTo(Enumerable.Repeat(200, 4)));
        Assert.That(restarted.Measured["sealing-lost"], Is.GreaterThan(resent.Measured["sealing-lost"]!.Value + 10));
    }

    [Test, Long]
    public void A_cancellation_costs_nothing()
    {
        OperatorWorld run = Run(Delete);
        Assert.That(run.All<Notice.Draining>().Select(drain => drain.Step).Distinct(),
            Is.EqualTo([StopSet, Cancelled, StopLifted]));
        Assert.That(run.All<Notice.Ending>(), Is.Empty);
        Assert.That((run.IsSealing, run.Measured["sealing-lost"]), Is.EqualTo((true, 0)));
    }

    [Test, Long]
    public void Slow_restarts_after_a_cancellation_stall_sealing()
    {
        OperatorWorld run = Run(Delete, Restarts, downtime: "60s");
        Assert.That(Heights(run, Restarted), Has.Length.EqualTo(4));
        Assert.That((run.IsSealing, run.Measured["sealing-lost"] > 10), Is.EqualTo((true, true)));
    }

    [Long]
    [TestCase(null)]
    [TestCase(200)]
    public void A_node_that_has_stopped_at_the_old_height_is_restarted_and_then_gets_the_stop(int? height)
    {
        OperatorWorld run = Run(height is { } later ? $"{Delete}, {Set(later)}" : Delete, "missed-changes: 1");
        Assert.That(Heights(run, Restarted), Has.Length.EqualTo(1));
        Assert.That(Times(run, height is null ? StopLifted : StopResent).Select(at => at > Times(run, Restarted)[0]),
            Is.EqualTo([false, false, false, true]));
        Assert.That(Heights(run, Stopped), Is.EqualTo((int[])(height is null ? [120] : [120, 200, 200, 200, 200])));
        Assert.That(run.IsSealing);
    }

    [Test, Long]
    public void A_node_that_waits_for_its_operator_is_not_stuck()
    {
        OperatorWorld run = Run("{ at: 35s, delete-boundary: 250 }", "missed-changes: 1", swap: "2m", first: "250");
        Assert.That((Heights(run, Stopped).Length, Heights(run, Restarted).Length), Is.EqualTo((1, 0)));
        Assert.That(run.Measured.Divergence!.Cases.Where(nodeCase => nodeCase.IsStuck), Is.Empty);
    }

    [Test, Long]
    public void A_deletion_that_the_contract_rejects_leaves_the_stops()
    {
        OperatorWorld run = Run("{ at: 30s, freeze-period: 40 }, { at: 75s, delete-boundary: 120 }");
        Assert.That(run.All<Notice.Draining>().Select(drain => drain.Step).Distinct(),
            Is.EqualTo([StopSet, Stopped, Sealed, VerifiersDown]));
    }

    [Test]
    public void Two_standing_boundaries_are_refused() => Assert.That(() => Run(Set(160)),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("add a 'delete-boundary'"));

    /// <summary>After a manual stop and a boundary at 100. A boundary of 0 is deleted.</summary>
    [TestCase(200, true, new[] { 200 }, "refused: exits at 200")]
    [TestCase(200, false, new[] { 200 }, "ok: stays up at 200")]
    [TestCase(0, false, new[] { 9_999 }, "ok: stays up at 9999")]
    [TestCase(100, false, new[] { 101 }, "ok: stays up at 101")]
    [TestCase(50, false, new[] { 50 }, "refused: exits at 50")]
    [TestCase(50, false, new[] { 49, 50 }, "ok: stays up at 50")]
    [TestCase(100, true, new[] { 99, 100 }, "ok: stays up at 100")]
    public void Stop_control_answers_as_in_flow_go(int boundary, bool restarts, int[] commands, string expected)
    {
        StopControl fresh = new(SemanticVersion.Parse("0.41.0"));
        StopControl control = Seeing(fresh.Set(new Height(100), exits: false)!, 100, sealedIn: 10);
        control = Seeing(restarts ? fresh : control, boundary, sealedIn: 20);
        StopControl? commanded =
            commands.Aggregate((StopControl?)control,
                (stopControl, stop) => stopControl?.Set(new Height((ulong)stop), exits: false));
        StopBoundary stop = (commanded ?? control).Boundary;
        Assert.That(FormattableString.Invariant($"{(commanded is null ? "refused" : "ok")}: ")
            + FormattableString.Invariant($"{(stop.Exits ? "exits" : "stays up")} at {stop.BeforeHeight?.Value}"),
            Is.EqualTo(expected));
    }

    private static StopControl Seeing(StopControl control, int boundary, ulong sealedIn)
    {
        VersionTable table = VersionTable.Empty(0).Set(new VersionBoundary(new Height(7), "0.41.0"), default);
        if (boundary > 0) table = table.Set(new VersionBoundary(new Height((ulong)boundary), "0.42.0"), default);
        Known known = new(new SealedBeacon(table.Heartbeat(default)!.Value.Beacon!, new Height(sealedIn)));
        return control.OnFinalized(new Height(sealedIn), default, known).Control;
    }

    private static string Set(int height, int at = 35) =>
        FormattableString.Invariant($"{{ at: {at}s, version-boundary: {{ height: {height}, version: 0.42.0 }} }}");

    private static OperatorWorld Run(
        string governance, string hazard = "", string downtime = "5s", string swap = "15s", string first = "120") =>
        new("strategy: { name: hcu }, releases: [ { image: new, at: 0s } ], images: [ { name: old, version: 0.41.0 }, "
            + "{ name: new, version: 0.42.0, behaviours: [ { name: fees, sensitivity: 1 } ] } ], "
            + $"operators: {{ downtime: {downtime}, swap-delay: {swap} }}, drain: {{ window: 10s, {hazard} }}", 300,
            OperatorWorld.Boundary.Replace("120", first)
                .Replace(" ] }", $", {governance} ] }}"));

    private static int[] Heights(OperatorWorld run, DrainStep step) =>
        [.. run.All<Notice.Draining>().Where(drain => drain.Step == step).Select(drain => (int)drain.Boundary.Value)];

    private static double[] Times(OperatorWorld run, DrainStep step) =>
        run.Times(notice => notice is Notice.Draining drain && drain.Step == step);

    private sealed class Known(SealedBeacon beacon) : IExecutionKnowledge
    {
        public SealedBeacon? Highest(Height height) => beacon;

        public BlockId? FinalizedAt(Height height) => null;

        public bool IsExecuted(BlockId block) => false;
    }
}
