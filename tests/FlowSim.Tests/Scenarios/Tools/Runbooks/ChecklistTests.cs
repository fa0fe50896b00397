using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Scenarios;

/// <summary>Every runbook is a checklist whose steps lead somewhere.</summary>
public sealed class ChecklistTests
{
    [TestCase("hcu", "0.49.0", true), TestCase("hcu", "0.49.0", false), TestCase("protocol-version", "0.49.0", false)]
    [TestCase("rolling", "0.49.0", false), TestCase("rolling", "0.51.0", false)]
    public void Steps_are_complete_and_keep_the_live_settings(string strategy, string version, bool drains)
    {
        using RunbookFleet fleet = FleetOn(strategy, version);
        if (drains) fleet.Order = fleet.Order with { ChosenTiming = VerifierTiming.Drain };
        Sheet sheet = fleet.Sheet;
        SheetStep[] steps = [.. sheet.Steps()];
        Assert.That(steps.SelectMany(step => (string[])[step.Who, step.Action, step.Expected, step.Otherwise]),
            Has.None.Empty);
        Assert.That(steps.Select(step => step.Command), Has.One.EqualTo(NodeScripts.SaveSettingsCommand));
        Assert.That(sheet.Parts[^1].Answer, Does.Contain("'sh settings.sh'"));
        Assert.That(sheet.Step(PreparationSteps.WatchStep).Command, Is.EqualTo(NodeScripts.StateCommand));
        Assert.That(sheet.Markdown().Split("\n\n")[1], Does.Contain("This runbook is a draft"));
    }

    [Test]
    public void The_backup_opens_the_port_on_which_sealing_is_watched()
    {
        using RunbookFleet fleet = FleetOn("rolling", "0.49.0");
        string[] inOrder = ["Back up", "Watch sealing"];
        Assert.That(fleet.Sheet.Steps().Select(step => step.Name).Intersect(inOrder), Is.EqualTo(inOrder));
    }

    /// <summary>flow-go ignores a root snapshot if its database has a state. A downgrade first chooses the root state.
    /// </summary>
    [TestCase("0.49.0", "Replay sealed blocks, Spork"), TestCase("0.51.0", "Find diverged nodes, Spork")]
    public void A_spork_needs_an_empty_database_and_leaves_the_steps_to_the_guide(string version, string steps)
    {
        using RunbookFleet fleet = FleetOn("spork", version);
        Sheet sheet = fleet.Sheet;
        Assert.That(string.Join(", ", sheet.Steps().Select(step => step.Name)), Is.EqualTo(steps));
        Assert.That(sheet.Step("Spork").Text,
            Does.Contain("began with an empty database").And.Contain(UpgradeSteps.SporkGuide));
    }

    /// <summary>The epoch's DKG begins an hour after the spork.</summary>
    [Test]
    public void A_spork_has_no_text_of_a_rollout([Values("0.49.0", "0.51.0")] string version, [Values] bool isDated)
    {
        using RunbookFleet fleet = FleetOn("spork", version);
        DateTime at = new(2999, 1, 13, 14, 0, 0, DateTimeKind.Utc);
        EpochAhead epoch = new(at.AddHours(1), at.AddHours(3), at.AddHours(9));
        if (isDated) fleet.Order = fleet.Order with { Occasion = fleet.Order.Occasion with { At = at, Epoch = epoch } };
        Assert.That(fleet.Sheet.Markdown(), Does.Not.Match("DKG|live settings|Back up")
            .And.Contain(isDated ? "Stop at 14:00." : "Stop at the announced time.")
            .And.Contain("if operators copied their data").And.Contain("copy the node's data before you clear it"));
    }

    /// <summary>A run that ends while the network waits for an operator would count as a halt.</summary>
    [Test]
    public void A_simulated_spork_outlasts_its_slowest_operators()
    {
        using RunbookFleet fleet = FleetOn("spork", "0.49.0");
        RunbookScenario rehearsal = fleet.Scenario;
        UpgradeSpec upgrade = fleet.Planned(rehearsal).Spec.Upgrade!;
        SimDuration delay = new(upgrade.Operators.SwapDelay.Value(ulong.MaxValue / 1_000 * 999));
        SimTime lastStart = upgrade.Strategy.Spork!.At + upgrade.Strategy.Spork.Preparation + delay;
        Assert.That((SimTime.Zero + rehearsal.Length - lastStart).TotalSeconds, Is.GreaterThan(290));
    }

    [Test, Long]
    public void A_spork_warns_of_lost_transactions_and_its_planned_stop_is_no_halt()
    {
        using RunbookFleet fleet = new("spork", 5, [4, 1, 2, 3, 1]);
        fleet.Order = fleet.Order with { StateLoadTime = SimDuration.FromSeconds(1200) };
        Assert.That(fleet.SheetAfter(fleet.Run(fleet.Scenario).Run).Lead,
            Does.StartWith("As planned").And.Contain("without finalization").And.Contain("transactions"));
    }

    /// <summary>Two of three nodes diverge at a block, which stays unsealed as verifiers reject it.</summary>
    [TestCase(false), TestCase(true), Long]
    public void A_full_repair_ends_the_stall_and_reinstalling_does_not(bool followsRunbook)
    {
        const string Two = "of: { nodes: [execution-001, execution-002] }";
        RunbookWorld world = new(RunbookWorld.Script("duration: 6m",
            "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }",
            "pipeline: { workload: { rate: 0.5 }, switches: { required-construction-seal-approvals: 1 } }",
            "upgrade: { images: [ { name: old, version: 0.49.0 }, { name: faulty, version: 0.50.0, bugs: [ { name: "
                + $"bug, chance: 1, from-height: 30, below-height: 31 }} ] }} ], initial: [ {{ image: faulty, {Two} }} "
                + $"], rollouts: [ {{ image: old, {Two}, from: 2m, window: 1m, max-offline: 34% }} ], operators: "
                + "{ downtime: 10s, swap-delay: 10s }, "
                + $"{(followsRunbook ? RunbookWorld.Quick : "recovery: none")} }}"));
        Assert.That(Harm.EndsHalted(world.Measured), Is.EqualTo(!followsRunbook));
        if (!followsRunbook) return;
        Assert.That(world.Causes, Is.EqualTo([IncidentCause.FaultyRelease]));
        Assert.That(Harm.IncorrectSeal.IsIn(world.Measured), Is.False);
        world.AssertRecovered();
    }

    /// <summary>All verifiers reject the chunks of one block.</summary>
    [TestCase("", true), TestCase(", { act: verify-again, after: 20s }", false), Long]
    public void Verifying_again_ends_the_stall_and_reinstalling_does_not(string step, bool isStuck)
    {
        RunbookWorld world = new(RunbookWorld.Script("duration: 4m",
            "nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }",
            "pipeline: { workload: { rate: 0.5 }, switches: { required-construction-seal-approvals: 1 } }",
            "upgrade: { images: [ { name: old, version: 0.49.0 }, { name: new, version: 0.50.0, bugs: [ { name: bug, "
                + "chance: 1, from-height: 30, below-height: 31 } ] } ], initial: [ { image: new, of: { role: "
                + "verification } } ], operators: { downtime: 10s, swap-delay: 5s }, recovery: [ { when: no-seal, "
                + $"for: 30s, diagnosis: 1s, steps: [ {{ act: install, image: old }}{step} ] }} ] }}"));
        Assert.That(Harm.EndsHalted(world.Measured), Is.EqualTo(isStuck));
    }

    private static RunbookFleet FleetOn(string strategy, string version) =>
        new(strategy, 10, [7, 7, 3, 3, 2], edit: row => row.Replace("0.49.0", version));
}
