using static FlowSim.Tests.Upgrades.RunbookWorld;

namespace FlowSim.Tests.Upgrades;

/// <summary>While sealing goes on, a repair keeps it going.</summary>
public sealed class LiveRepairTests
{
    private const string OneFaulty =
        "change: { chunks-affected: 0%, bug: { chunks-affected: 10%, of: { nodes: [execution-001] } } }";

    private const string Idle = "pipeline: { clusters: 1, workload: { rate: 0 }, switches: { ledger: service } }";

    [TestCase("rolling", "old"), TestCase("protocol-version", "new-fixed"), TestCase("compiled-height", "new-fixed")]
    [Long]
    public void One_faulty_node_of_five_is_repaired_without_a_stall(string strategy, string image)
    {
        RunbookWorld world = OfStudy($"strategies: {strategy}, {OneFaulty}, rollout: {{ over: 3m }}, "
            + $"operators: {{ downtime: 20s }}, {Quick}", Idle);

        Assert.That(world.Causes, Is.EqualTo([IncidentCause.FaultyRelease]));
        Assert.That(Stalls(world, StalledStage.Sealing)
            .Where(disruption => disruption.During.From > DiagnosedAt(world)), Is.Empty);
        Assert.That(NamesOf(world, new Notice.Mended(Remedy.RollBack)), Is.Not.Empty.And.All.EqualTo("execution-001"));
        Assert.That(NamesOf(world, new Notice.Mended(Remedy.ClearForkEvidence)), Is.Empty);
        Assert.That(LastImages(world), Has.Length.EqualTo(9).And.All.EqualTo(image));
        world.AssertRecovered();
    }

    /// <summary>A start-up bug makes one or two of seven execution nodes diverge, and operators take minutes.</summary>
    [Test, Long]
    public void A_recovery_halts_no_run_that_survives_without_it()
    {
        const string Study = "strategies: rolling, rollout: { waves: 7, over: 4m }, operators: { swap-delay: 2m }, "
            + "change: { chunks-affected: 0%, bug: { chunks-affected: 2%, when: cold, memory: 20 } }, "
            + "recovery: { diagnosis: 5m }";
        IEnumerable<PlannedRun> runs = Scenarios.Studies.SomeStudy.Runs(Study, "seeds: 1..3", Idle, QuickLoad,
            "nodes: { consensus: 4, collection: 1, execution: 7, verification: 6, access: 1 }");
        RunbookWorld[] repaired = [.. runs.Select(run => new RunbookWorld(run)).Where(world => world.Causes.Any())];

        Assert.That(repaired, Has.Length.AtLeast(2));
        Assert.That(repaired.Select(world => world.Measured["recovered-outages"]), Has.All.Zero);
        Assert.That(repaired.SelectMany(world => Stalls(world, StalledStage.Sealing))
            .Where(stall => stall.Obstacle.Cause is not StallCause.TimeoutBackOff), Is.Empty,
            "only the rollout's restarts of consensus nodes hold up sealing");
    }

    [Test, Long]
    public void Each_execution_node_is_reverted_after_the_one_before_has_loaded_its_state()
    {
        RunbookWorld world = Scripted(executors: 4, "processing: { load-state: 90s }",
            Idle.Replace("service", "in-process"), "duration: 12m");
        double[] stops = [.. world.Deeds.Where(entry => entry.At > DiagnosedAt(world)
            && entry.Notice is Notice.Ending { Cause: StopCause.Plan }
            && world.Spec.Nodes[entry.Node.Index].Role is Role.Execution).Select(entry => entry.At.TotalSeconds)];

        Assert.That(stops, Has.Length.EqualTo(3));
        Assert.That(stops.Zip(stops.Skip(1), (stop, next) => next - stop), Has.All.GreaterThan(90));
        Assert.That(Stalls(world, StalledStage.Sealing), Is.Empty);
    }

    /// <summary>The faulty node is lost for good, and a seal needs both of the others.</summary>
    [Test, Long]
    public void A_stall_that_a_repair_cannot_avoid_names_the_repair()
    {
        RunbookWorld world = Scripted(executors: 3, "duration: 8m",
            "faults: [ { crash: { nodes: [execution-001] }, during: 260s.. } ]");
        Disruption[] stalls =
            [.. Stalls(world, StalledStage.Sealing).Where(disruption => disruption.During.From.TotalSeconds > 260)];

        Assert.That(stalls.Select(disruption => disruption.Obstacle.Cause),
            Is.Not.Empty.And.All.EqualTo(StallCause.Repair));
        Assert.That(world.Causes, Is.EqualTo([IncidentCause.FaultyRelease]));
        Assert.That(world.Measured["recovered-outages"], Is.Zero);
    }

    [Test, Long]
    public void An_outage_during_the_turns_is_diagnosed_at_once_and_not_blamed_on_them()
    {
        RunbookWorld world = Scripted(executors: 4, "duration: 10m", Verified(Idle),
            "faults: [ { crash: { role: verification }, during: 370s..520s } ]");
        TraceEvent[] diagnoses = [.. world.Deeds.Where(entry => entry.Notice is Notice.Diagnosed)];

        Assert.That(diagnoses.Take(2).Select(entry => ((Notice.Diagnosed)entry.Notice).IsOutage),
            Is.EqualTo([false, true]));
        Assert.That(diagnoses[1].At.TotalSeconds, Is.InRange(430, 460), "the alert takes a minute");
        Assert.That(Stalls(world, StalledStage.Sealing).Select(disruption => disruption.Obstacle.Cause),
            Is.Not.Empty.And.None.EqualTo(StallCause.Repair));
    }

    /// <summary>Nodes that were reverted would stop at an activation that comes before the fix.</summary>
    [TestCase(600, false), TestCase(5_600, true), Long]
    public void Nodes_are_reverted_only_if_the_fix_comes_before_the_activation(int view, bool areReverted)
    {
        RunbookWorld world = new(Script(Idle, FormattableString.Invariant($"duration: {{ time: {view}s }}"),
            "protocol: { staking-views: 720000, safety-threshold: 20, governance: [ "
                + FormattableString.Invariant($"{{ at: 5s, protocol-version: {{ version: 3, view: {view} }} }} ] }}"),
            "upgrade: { strategy: { name: protocol-version }, images: [ { name: old, version: 0.49.0, "
                + "protocol-versions: [0, 2] }, { name: new, version: 0.50.0, protocol-versions: [0, 3], bugs: [ { "
                + "name: slip, chance: 0.1, of: { nodes: [execution-001] } } ] } ], rollouts: [ { image: new, from: "
                + "10s, window: 2m, max-offline: 100% } ], operators: { downtime: 2s, swap-delay: 20s }, "
                + "recovery: { for: 1m, diagnosis: 2m, fix-after: 6m } }"));
        bool isOldAgain = world.Deeds.Any(entry => entry.At > DiagnosedAt(world)
            && entry.Notice is Notice.Runs { Image: 0 });

        Assert.That(isOldAgain, Is.EqualTo(areReverted));
        Assert.That(LastImages(world), Has.All.EqualTo("new-fixed"));
        Assert.That(Stalls(world, StalledStage.Sealing)
            .Where(disruption => disruption.During.From > DiagnosedAt(world)), Is.Empty);
    }

    /// <summary>All execution nodes but the last run a release that has a bug on the first of them.</summary>
    private static RunbookWorld Scripted(int executors, params string[] keys) => new(Script(
    [
        .. keys, Idle,
        FormattableString.Invariant(
            $"nodes: {{ consensus: 4, collection: 1, execution: {executors}, verification: 3, access: 1 }}"),
        "upgrade: { images: [ { name: old, version: 0.49.0 }, { name: new, version: 0.49.1, bugs: [ { name: slip, "
            + "chance: 0.2, from-height: 200, of: { nodes: [execution-001] } } ] } ], initial: [ { image: new, of: { "
            + FormattableString.Invariant($"role: execution, except: [execution-00{executors}] }} }} ], ")
            + "rollouts: [ { image: new, of: { role: access }, from: 10s } ], operators: { downtime: 30s, "
            + "swap-delay: 10s }, recovery: { for: 1m, diagnosis: 2m } }",
    ]));

    private static SimTime DiagnosedAt(RunbookWorld world) =>
        world.Deeds.First(entry => entry.Notice is Notice.Diagnosed).At;

    private static IEnumerable<Disruption> Stalls(RunbookWorld world, StalledStage stage) =>
        world.Measured.Disruptions!.Where(disruption => disruption.Stage == stage);

    private static IEnumerable<string> NamesOf(RunbookWorld world, Notice deed) =>
        world.Deeds.Where(entry => entry.Notice == deed).Select(entry => world.Spec.Nodes[entry.Node.Index].Name);

    /// <summary>The images that the execution and verification nodes run in the end.</summary>
    private static string[] LastImages(RunbookWorld world) =>
    [
        .. from entry in world.Deeds
           where entry.Notice is Notice.Runs
           where world.Spec.Nodes[entry.Node.Index].Role is Role.Execution or Role.Verification
           group ((Notice.Runs)entry.Notice).Image by entry.Node into images
           select world.Spec.Upgrade!.Images[images.Last()].Name,
    ];
}
