using static System.FormattableString;

namespace FlowSim.Tests.Upgrades;

/// <summary>The repair in docs/script-an-upgrade.md works where the runbook's does.</summary>
public sealed class ScriptedRepairTests
{
    private const string Old = "{ act: install, image: old }", RollBack = "{ act: roll-back }";
    private const string AllNew = "{ image: new, from: 20s, of: { role: execution } }";
    private const string TwoNew = "{ image: new, from: 20s, of: { group: canaries, role: execution, count: 2 } }";
    private const string Alert = "for: 1m, diagnosis: 10s";
    private const string Operators = "downtime: 5s, swap-delay: 5s";

    [Test, Long]
    public void The_guides_steps_end_each_fork_that_the_runbook_ends()
    {
        int seeds = Sizes.Of(8, full: 100), forks = 0;
        List<string> unrepaired = [];
        for (int seed = 1; seed <= seeds; seed++)
        {
            string[] scripted = RandomFork(seed, Script(GuideSteps(gap: 60)));
            List<TraceEvent> run = Run(scripted);
            if (run.Who<Notice.ExecutionFork>().Length > 0) forks++;
            if (IsSealing(run)) continue;
            if (IsSealing(Run(RandomFork(seed, $"{{ {Alert}, spork-after: 1m }}"))))
                unrepaired.Add(string.Join('\n', scripted));
        }

        Assert.That(unrepaired, Is.Empty);
        Assert.That(forks, Is.GreaterThanOrEqualTo(seeds / 4), "too few runs fork to test the repair");
    }

    /// <summary>Only events differ, so no node fails its own check against the seals.</summary>
    [TestCase(Old + ", "), TestCase(""), Long]
    public void Nodes_are_rolled_back_after_a_rollout_has_brought_the_old_image_back(string install)
    {
        List<TraceEvent> run = Run(Upgrade("chance: 1, difference: events",
            AllNew + ", { image: old, from: 50s, of: { role: execution } }",
            Script(install + RollBack + ", { act: verify-again }, { act: clear-fork-evidence }")));
        Assert.That(run.Who<Notice.Diverged>(), Is.Empty);
        Assert.That(RolledBack(run), Has.Length.EqualTo(5));
        Assert.That(IsSealing(run));
    }

    [Test, Long]
    public void A_halt_that_a_script_repairs_counts_as_one()
    {
        PlannedRun planned = Planned("divergence-window: 0s..290s", "decides: [halted]",
            Upgrade("chance: 1, difference: events", AllNew + ", { image: old, from: 50s, of: { role: execution } }",
                Script(RollBack + ", { act: verify-again }, { act: clear-fork-evidence }")));
        RunObserver observer = new(planned.Key, planned.Spec, 0);
        Measurement run =
            RunCompletion.CompleteAlone(planned, observer.Measure(Simulation.Run(planned.Spec, [observer])));

        Assert.That(RunHalt.Of(run, EvaluationPlan.For(planned.Scenario).Window)?.Kind, Is.EqualTo(HaltKind.Recovered));
        Assert.That(run["halted"], Is.EqualTo(1));
    }

    /// <summary>Each node has its own results, whose deleted chunks outnumber the verifiers' workers.</summary>
    [Test, Long]
    public void Verifying_again_is_not_blocked_by_the_chunks_of_deleted_results()
    {
        List<TraceEvent> run = Run("duration: 6m", Upgrade("chance: 0.3",
            "{ image: new, from: 20s, of: { role: execution }, max-offline: 33% }",
            Script(GuideSteps(gap: 0), "for: 3m, diagnosis: 10s")));
        Assert.That(RolledBack(run), Has.Length.EqualTo(5));
        Assert.That(IsSealing(run));
    }

    /// <summary>Nobody requests the new receipts again, as the incorrect results have two each.</summary>
    [Test, Long]
    public void Clearing_the_fork_keeps_the_receipts_of_the_repaired_nodes()
    {
        List<TraceEvent> run = Run("duration: 6m", Upgrade("chance: 0.05", AllNew, Script(GuideSteps(gap: 60))));
        Assert.That(run.Who<Notice.ExecutionFork>(), Is.Not.Empty);
        Assert.That(IsSealing(run));
    }

    [Test, Long]
    public void A_node_with_a_copy_of_a_diverged_disk_is_rolled_back()
    {
        const string Copy = ", mistakes: [ { act: clone-database, of: { nodes: [execution-005] }, "
            + "from: execution-001, at: 40s } ]";
        List<TraceEvent> run = Run("duration: 2m", Upgrade("chance: 1",
            "{ image: new, from: 20s, of: { nodes: [execution-001, execution-002, execution-003, execution-004] } }",
            Script(GuideSteps(gap: 0)) + Copy));
        Assert.That(run.Who<Notice.Diverged>(), Is.Empty, "no failure gives the node away");
        Assert.That(RolledBack(run), Does.Contain(run.Who<Notice.Cloned>().Single()));
    }

    /// <summary>Verifiers upgrade early, so the last old blocks are unsealed when execution nodes upgrade.</summary>
    [TestCase(""), Long]
    [TestCase(", mistakes: [ { act: restore-backup, of: { role: execution }, backup: 110s, at: 112s } ]")]
    public void Blocks_before_an_hcu_are_not_executed_again_by_the_new_rules(string mistakes)
    {
        OperatorWorld run = new("strategy: { name: hcu }, images: [ { name: old, version: 0.41.0 }, "
            + "{ name: new, version: 0.42.0, behaviours: [ { name: fees, sensitivity: 1 } ] } ], "
            + "releases: [ { image: new, at: 0s } ], rollouts: [ { image: new, of: { role: verification }, from: 70s } "
            + $"], operators: {{ {Operators} }}, recovery: {Script(RollBack)}{mistakes}", 180, OperatorWorld.Boundary);
        Assert.That(run.Skipped, Is.EqualTo(Enumerable.Repeat(SkipReason.NothingToRollBack, 4)));
    }

    /// <summary>The keys of a scenario in which two canaries, and perhaps other nodes, get a faulty release.</summary>
    private static string[] RandomFork(int seed, string recovery)
    {
        Random random = new(seed);
        string bug = $"chance: {Any("0.02", "0.05", "0.3")}"
            + Any("", "", "", ", difference: events", ", effect: random-result");
        string rest = "{ image: new, from: 40s, of: { role: execution, except: [canaries] }"
            + Any(" }", ", max-offline: 33% }");
        string rollouts = TwoNew
            + Any("", $", {rest}", $", {rest}, {{ image: old, from: 80s, of: {{ role: execution }} }}")
            + Any("", ", { image: new, from: 20s, of: { role: verification, count: 1 } }");
        string operators = $"downtime: {Any("5s", "20s")}, "
            + $"swap-delay: {Any("5s", "{ lognormal: { median: 10s, sigma: 0.5 } }")}";
        return
        [
            Invariant($"seeds: [{seed}]"), "duration: 9m", $"processing: {{ load-state: {Any("8s", "30s")} }}",
            $"nodes: {{ consensus: {Any("3", "4", "5")}, collection: 1, execution: {Any("4", "5")}, "
                + $"verification: {Any("3", "4")}, access: 1 }}",
            Upgrade(bug, rollouts, recovery, operators),
        ];

        string Any(params string[] choices) => choices[random.Next(choices.Length)];
    }

    /// <param name="gap">The seconds between the steps.</param>
    private static string GuideSteps(int gap) => $"{Old}, {RollBack}, "
        + Invariant($"{{ act: verify-again, after: {gap}s }}, {{ act: clear-fork-evidence, after: {2 * gap}s }}");

    private static string Script(string steps, string alert = Alert) =>
        $"[ {{ when: no-seal, {alert}, steps: [ {steps} ] }} ]";

    private static string Upgrade(string bug, string rollouts, string recovery, string operators = Operators) =>
        "upgrade: { images: [ { name: old, version: 0.42.0 }, "
        + $"{{ name: new, version: 0.42.1, bugs: [ {{ name: metering, {bug} }} ] }} ], "
        + $"operators: {{ {operators} }}, rollouts: [ {rollouts} ], recovery: {recovery} }}";

    /// <summary>Verifiers stop the faulty release, so that there is a halt to repair.</summary>
    private static PlannedRun Planned(params string[] keys) =>
        RunbookWorld.Script([.. keys, RunbookWorld.Verified(RunbookWorld.Pipeline)]);

    private static List<TraceEvent> Run(params string[] keys) => StrategyWorld.Run(Planned(keys).Spec);

    private static int[] RolledBack(List<TraceEvent> run) =>
        [.. run.Where(entry => entry.Notice is Notice.Mended { What: Remedy.RollBack })
            .Select(entry => entry.Node.Index)];

    /// <summary>Whether blocks are finalized until the end, and sealing has caught up with them.</summary>
    private static bool IsSealing(List<TraceEvent> run)
    {
        (ulong final, ulong lastSealed) = run.Reached();
        SimTime finalAt =
            run.First(entry => entry.Notice is Notice.Finalized last && last.Block.Height.Value == final).At;
        return lastSealed + 40 > final && run[^1].At - finalAt < SimDuration.FromSeconds(10);
    }
}
