namespace FlowSim.Tests.Upgrades;

/// <summary>No operator action is dropped silently.</summary>
public sealed class SkippedActionTests
{
    private const int Seconds = 90;
    private const int Nodes = 21;
    private const int Released = 1;
    private const int FirstRolledOut = 2;
    private const int Acted = 5;

    private static readonly SimDuration Downtime = SimDuration.FromSeconds(3);

    [TestCase("mistakes: [ { act: swap, of: { role: access }, at: 9s, image: new }, "
        + "{ act: crash, of: { nodes: [access-001] }, at: 10s } ]", "",
        "entry 2 of 'mistakes', because the node is already offline")]
    [TestCase("mistakes: [ { act: swap, of: { nodes: [access-001] }, at: 9s, image: new } ]",
        "faults: [ { crash: { role: access }, during: 10s.. } ]",
        "its restart, because an injected fault keeps the node offline")]
    [TestCase("mistakes: [ { act: clone-database, of: { nodes: [access-001] }, at: 9s, from: access-002 } ]",
        "faults: [ { crash: { nodes: [access-002] }, during: 0s.. } ]",
        "entry 1 of 'mistakes', because the node, or the source of the copy, has no database yet")]
    [TestCase("mistakes: [ { act: forget-migration, of: { nodes: [access-001] }, at: 0s, image: raw } ]", "",
        "entry 1 of 'mistakes', because no migration followed that the operator could have missed")]
    [TestCase("rollouts: [ { image: new, of: { role: access }, from: 9s, "
        + "waves: [ { canaries: 1, soak: 1h }, { rest: true } ] } ]", "",
        "its step in wave 2 of rollout 1, because the run ends first")]
    public void A_skipped_action_is_counted_and_the_timeline_says_why(string plan, string faults, string reason)
    {
        OperatorWorld run = Run(plan, faults);
        var text = new StringWriter();
        var timeline = new RunTimeline(text, new NodeDirectory(run.Spec), ViewRange.All);
        foreach (TraceEvent entry in run.Trace) timeline.On(entry);
        Assert.That(run.Measured["skipped-operator-actions"], Is.EqualTo(1));
        Assert.That(text.ToString(), Does.Contain($"skips an operator action: {reason}\n"));
    }

    [Test]
    public void A_plan_that_is_carried_out_skips_nothing_whatever_random_crashes_and_restores_hit() => Assert.That(
        Run("rollouts: [ { image: new, of: { role: access }, from: 9s } ], "
            + "mistakes: [ { act: forget-migration, of: { role: access }, at: 0s, image: raw } ]", "",
            ", access-crash-every: 2s, restores: { every: 2s, backup-age: 1s, of: { role: access } }")
            .Measured["skipped-operator-actions"], Is.Zero);

    [TestCase(SkipReason.RunEnded, 0), TestCase(SkipReason.NoSuitableImage, 1)]
    public void A_swap_into_the_version_range_is_not_skipped_just_because_the_run_ends(SkipReason reason, int count)
    {
        SkippedActions meter = new();
        MetricSheet sheet = new();
        meter.On(new TraceEvent(SimTime.Zero, default,
            new Notice.Skipped(new OperatorAction(ActionKind.VersionSwap), reason)));
        meter.Report(sheet, SimTime.Zero, null);
        Assert.That(sheet.Measured([SkippedActions.Count]).Single().Value, Is.EqualTo(count));
    }

    /// <summary>Each rollout has an image of its own, so that the trace alone tells what was carried out.</summary>
    [Test]
    public void Every_action_of_a_random_plan_is_either_carried_out_or_reported()
    {
        HashSet<SkipReason> reasons = [];
        for (int seed = 1; seed <= 12; seed++)
        {
            RunSpec spec = RandomPlan(new Random(seed)) with { Seed = (ulong)seed };
            List<TraceEvent> run = StrategyWorld.Run(spec);
            reasons.UnionWith(run.Select(e => e.Notice).OfType<Notice.Skipped>().Select(skipped => skipped.Reason));
            for (int node = 0; node < Nodes; node++)
            {
                string where = FormattableString.Invariant($"seed {seed}, node {node}");
                List<TraceEvent> entries = run.FindAll(e => e.Node.Index == node);
                CheckActs(spec.Upgrade!, node, entries, where);
                CheckRollouts(spec.Upgrade!, node, entries, where);
                CheckRecovery(spec.Upgrade!, node, entries, run, where);
                CheckComeback(entries, where);
            }
        }

        Assert.That(reasons, Has.Count.GreaterThanOrEqualTo(9), string.Join(", ", reasons));
    }

    private static void CheckActs(UpgradeSpec spec, int node, List<TraceEvent> entries, string where)
    {
        foreach ((int entry, OperatorAct act) in spec.Acts.Index().Where(act => act.Item.Nodes.Contains(node)))
        {
            int done = entries.Count(e => e.At == act.At && (act, e.Notice) is
                (OperatorAct.Swap or OperatorAct.Stage, Notice.Installed { Image: Acted })
                or (OperatorAct.Crash, Notice.Ending { Cause: StopCause.Crash })
                or (OperatorAct.Restore, Notice.Restored { Lost.Value: > 0 })
                or (OperatorAct.CopyDisk, Notice.Cloned));
            Assert.That(done + Skips(entries, ActionKind.Act, entry), Is.EqualTo(1), $"{where}: {act}");
        }
    }

    private static void CheckRollouts(UpgradeSpec spec, int node, List<TraceEvent> entries, string where)
    {
        foreach ((int entry, Rollout rollout) in spec.Rollouts.Index())
        {
            int done = entries.Count(e => e.Notice is Notice.Installed installed && installed.Image == rollout.Image);
            Assert.That(done + Skips(entries, ActionKind.RolloutStep, entry),
                Is.EqualTo(rollout.Nodes.Contains(node) ? 1 : 0), $"{where}: {rollout}");
        }
    }

    private static void CheckRecovery(
        UpgradeSpec spec, int node, List<TraceEvent> entries, List<TraceEvent> run, string where)
    {
        int diagnosed = run.Count(e => e.Notice is Notice.IncidentNoticed) - Skips(run, ActionKind.Recovery, 0);
        foreach ((int index, RecoveryStep step) in spec.Recoveries[0].Steps.Index())
        {
            if (step.What is null || !step.Nodes.Contains(node)) continue;
            int done = entries.Count(e => e.Notice is Notice.Mended mended && mended.What == step.What);
            int skipped = entries.Count(e => e.Notice is Notice.Skipped { Action.Kind: ActionKind.RecoveryStep } skip
                && skip.Action.Step == index);
            Assert.That(done + skipped, Is.EqualTo(diagnosed), $"{where}: {step}");
        }
    }

    /// <summary>A node that is down at the end is restarting, or a notice says why it is not.</summary>
    private static void CheckComeback(List<TraceEvent> entries, string where)
    {
        int last = entries.FindLastIndex(e => e.Notice is Notice.Ending or Notice.Runs);
        if (last < 0 || entries[last].Notice is Notice.Runs or Notice.Ending { Cause: StopCause.Fault }) return;
        Assert.That(entries.Skip(last).Any(e => e.At + Downtime >= SimTime.FromSeconds(Seconds) && e.Notice is
                not Notice.Skipped { Reason: SkipReason.RunEnded }
            || e.Notice is Notice.RefusedToStart
                or Notice.Skipped { Action.Kind: ActionKind.Start or ActionKind.Release }), where);
    }

    private static int Skips(List<TraceEvent> events, ActionKind kind, int entry) => events.Count(e =>
        e.Notice is Notice.Skipped { Action: var action } && (action.Kind, action.Entry) == (kind, entry));

    /// <summary>An upgrade by height in the world of <see cref="StrategyWorld"/>, with its joiner, node 20.</summary>
    private static RunSpec RandomPlan(Random random)
    {
        SimDuration Span(int most) => SimDuration.FromSeconds(random.Next(most));
        NodeSet Some(int first, int count) =>
            StrategyWorld.Only([.. Enumerable.Range(first, count).Where(node => node == first || random.Next(2) == 0)]);
        OperatorAct Act(int index)
        {
            SimTime at = SimTime.FromSeconds(random.Next(10, Seconds + 10)) + SimDuration.FromMilliseconds(index + 1);
            return random.Next(5) switch
            {
                0 => new OperatorAct.Swap(Some(8, 13), at, Acted),
                1 => new OperatorAct.Stage(Some(8, 13), at, Acted),
                2 => new OperatorAct.Crash(Some(8, 13), at),
                3 => new OperatorAct.Restore(Some(8, 13), at, at - SimDuration.FromSeconds(3), null),
                _ => new OperatorAct.CopyDisk(Some(8, 3), at, random.Next(2) == 0 ? 11 : StrategyWorld.Joiner, null),
            };
        }

        Image Variant(string name, string version) => StrategyWorld.Old with
        {
            Name = name,
            Version = SemanticVersion.Parse(version),
            Schema = random.Next(2),
        };
        UpgradeSpec upgrade = new()
        {
            Images = [StrategyWorld.Old, StrategyWorld.New, Variant("a", "0.41.1"), Variant("b", "0.41.2"),
                Variant("c", "0.42.1"), Variant("d", "0.41.3")],
            Releases = [new Release(SimTime.Zero, Released)],
            Operators = OperatorSpec.Assumed with
            {
                Downtime = Quantiles.Constant(Downtime.Nanoseconds),
                SwapDelay = Quantiles.Constant(Span(15).Nanoseconds),
            },
            Acts = [.. Enumerable.Range(0, 5).Select(Act)],
            Rollouts = [.. Enumerable.Range(FirstRolledOut, 3).Select(image =>
                new Rollout(image, Some(8, 13), SimTime.FromSeconds(random.Next(5, Seconds)))
                {
                    Pace = new Pace.Window(Span(20)),
                    Waves = [new Wave.Canaries(1, Span(15)), new Wave.Rest(SimDuration.Zero)],
                    IsGated = random.Next(2) == 0,
                    MaxOfflinePerMillion = random.Next(2) == 0 ? 500_000 : null,
                    Restarts = random.Next(4) > 0,
                })],
            Recoveries = [new RecoveryPlan(Alarm.NoSeal,
            [
                new RecoveryStep(Some(8, 10), Span(8), 0, null),
                new RecoveryStep(Some(8, 4), Span(8), null, Remedy.RollBack),
                new RecoveryStep(Some(12, 6), Span(8), null, Remedy.VerifyAgain),
            ])
            { For = SimDuration.FromSeconds(10), Diagnosis = Quantiles.Constant(Span(15).Nanoseconds) }],
        };
        RunSpec spec = StrategyWorld.Spec(new HeightCoordinatedUpgrade(), StrategyWorld.TheBoundary, upgrade)
            .WithJoiner();
        SimTime from = SimTime.FromSeconds(random.Next(5, 60));
        return spec with
        {
            Stop = new StopCondition(new View(1_000), SimTime.FromSeconds(Seconds)),
            NodeFaults = [.. spec.NodeFaults, new NodeFault.Crash(new Window(from, SimTime.Never), Some(17, 3))],
        };
    }

    private static OperatorWorld Run(string plan, string faults, string operators = "") => new(
        "images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.41.1, schema: 1 }, "
        + $"{{ name: raw, version: 0.41.1 }} ], operators: {{ downtime: 3s{operators} }}, {plan}", 30, faults);
}
