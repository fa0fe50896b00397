using System.Text.RegularExpressions;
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
        Assert.That(
            steps.Select(step => step.Command)
                .Where(command => command is NodeScripts.SaveSettingsCommand or "sh settings.sh"),
            Is.EqualTo([NodeScripts.SaveSettingsCommand, "sh settings.sh"]));
        Assert.That(steps.Where(step => step.Expected.StartsWith("HEALTHY", StringComparison.Ordinal))
            .Select(step => step.Command), Has.All.EqualTo(NodeScripts.StateCommand));
        string[] places = [.. steps.Select(step => step.Name), .. sheet.Parts.Select(part => part.Question)];
        Assert.That(places, Is.Unique);
        Assert.That(steps.SelectMany(step => Regex.Matches(step.Text, "(?<=([Gg]o to|Order|have|until) ')[^']+"))
            .Select(match => match.Value).Except(places), Is.Empty);
        Assert.That(sheet.Parts.Select(part => part.Answer), Has.One.Contains("no real node has run it"));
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
    [TestCase("0.49.0", ""), TestCase("0.51.0",
        "Check every execution node, Fetch the tool, Check the older version, Choose the root state")]
    public void A_spork_needs_an_empty_database_and_leaves_the_steps_to_the_guide(string version, string steps)
    {
        using RunbookFleet fleet = FleetOn("spork", version);
        Sheet sheet = fleet.Sheet;
        using StringWriter markdown = new();
        SheetText.Write(markdown, sheet);
        Assert.That(string.Join(", ", sheet.Steps().Select(step => step.Name)), Is.EqualTo(steps));
        Assert.That(markdown.ToString(), Does.Contain("This runbook is a draft").And.Contain("needs an empty database")
            .And.Contain(" https://developers.flow.com/protocol/node-ops/node-operation/network-upgrade\n"));
    }

    /// <summary>The epoch's DKG begins an hour after the spork.</summary>
    [Test]
    public void A_spork_has_no_text_of_a_rollout([Values("0.49.0", "0.51.0")] string version, [Values] bool isDated)
    {
        using RunbookFleet fleet = FleetOn("spork", version);
        DateTime at = new(2999, 1, 13, 14, 0, 0, DateTimeKind.Utc);
        EpochAhead epoch = new(at.AddHours(1), at.AddHours(3), at.AddHours(9));
        if (isDated) fleet.Order = fleet.Order with { At = at, Epoch = epoch };
        using StringWriter markdown = new();
        SheetText.Write(markdown, fleet.Sheet);
        Assert.That(markdown.ToString(), Does.Not.Match("DKG|Live settings|Reinstalling|backups|open the data")
            .And.Contain(isDated ? "Stop at 14:00." : "Stop at the announced time.")
            .And.Contain("Have operators copy them first").And.Contain("copy the node's data before you clear it"));
    }

    /// <summary>A run that ends while the network waits for an operator would count as a halt.</summary>
    [TestCase("as-planned"), TestCase("slow-operators")]
    public void A_simulated_spork_outlasts_its_slowest_operators(string scenario)
    {
        using RunbookFleet fleet = FleetOn("spork", "0.49.0");
        RunbookScenario rehearsal = fleet.Scenario(scenario);
        UpgradeSpec upgrade = fleet.Planned(rehearsal).Spec.Upgrade!;
        SimDuration delay = new(upgrade.Operators.SwapDelay.Value(ulong.MaxValue / 1_000 * 999));
        SimTime lastStart = upgrade.Strategy.Spork!.At + upgrade.Strategy.Spork.Preparation + delay;
        Assert.That((SimTime.Zero + rehearsal.Length - lastStart).TotalSeconds, Is.GreaterThan(290));
    }

    [Test]
    public void A_spork_gives_its_longest_downtime_beside_the_median() => Assert.That(
        HaltAnswer.DescribePlannedStop([1200, 2400, 1200]),
        Does.EndWith("for about 20 min (median), and for 40 min in the slowest of 3 runs."));

    [Test]
    public void A_cause_is_given_for_all_runs_only_if_they_share_it([Values] bool isShared)
    {
        Measurement run = new(new RunKey("s", "a", 1), [], new DurationHistogram(), new ViewSeries(1, []));
        StallCause other = isShared ? StallCause.LostQuorum : StallCause.NotIdentified;
        SharedSymptom stalls = new(SymptomKind.CollectionStall,
            [Stall(200, StallCause.LostQuorum), Stall(100, other)], 2);

        Assert.That(SymptomSentences.Clause(stalls),
            Does.EndWith(isShared ? "(cause: a lost quorum)" : "(cause in the worst run: a lost quorum)"));

        RunSymptom Stall(double seconds, StallCause cause) =>
            new(SymptomKind.CollectionStall, run, new CensoredValue(seconds, CensoringKind.None))
            { Cause = new(cause, 0, []) };
    }

    [Test, Long]
    public void A_spork_warns_of_unsealed_transactions_but_not_of_its_planned_stop()
    {
        using RunbookFleet fleet = new("spork", 5, [4, 1, 2, 3, 1]);
        fleet.Order = fleet.Order with { StateLoadTime = SimDuration.FromSeconds(1200) };
        RunbookResult planned = fleet.Run(fleet.Scenario()).Outcome;

        Assert.That(planned.FinalizationStallSeconds.Single(), Is.GreaterThan(60));
        Assert.That(new BriefVerdict(fleet.Order, [planned]).Text,
            Does.Contain("no new blocks for about").And.Not.Contain("finalization stalled")
                .And.Contain("of transactions were not sealed"));
    }

    /// <summary>The old chain is HEALTHY too.</summary>
    [Test]
    public void The_script_does_not_confirm_the_spork_of_a_repair()
    {
        using RunbookFleet fleet = FleetOn("rolling", "0.49.0");
        Assert.That(fleet.Sheet.Step("Spork").Text,
            Does.Not.Match("HEALTHY|check-node").And.Contain(BySpork.SuccessCheck));
    }

    [Test]
    public void A_downgrade_in_a_stall_leads_to_a_rollback()
    {
        using RunbookFleet fleet = FleetOn("rolling", "0.51.0");
        Sheet sheet = fleet.Sheet;
        Assert.That(sheet.Step("Judge the reports").Otherwise,
            Does.StartWith($"If nodes print STALLED or STUCK, reinstall nothing, and go to '{StallSteps.Heading}'"));
        Assert.That(sheet.Parts.SelectMany(part => part.Table)
                .Single(row => row[0].Contains("DISAGREES"))[1],
            Does.EndWith("After a stall: roll back, re-verify, clear the fork, re-execute and finish."));
        Assert.That(sheet.Step("Roll back: stop").Action, Does.Contain("In a stall, also stop all that ran 0.51.0"));
    }

    /// <summary>Two of three nodes diverge at a block, which stays unsealed as verifiers reject it.</summary>
    [TestCase(false), TestCase(true), Long]
    public void Those_steps_end_the_stall_and_reinstalling_does_not(bool followsRunbook)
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
        Assert.That(RunbookResult.IsStuck(world.Measured), Is.EqualTo(!followsRunbook));
        if (!followsRunbook) return;
        Assert.That(world.Causes, Is.EqualTo([new FaultyVersion().Diagnosis]));
        Assert.That(Harm.IncorrectSeal.IsIn(world.Measured), Is.False);
        world.AssertRecovered();
    }

    private static RunbookFleet FleetOn(string strategy, string version) =>
        new(strategy, 10, [7, 7, 3, 3, 2], edit: row => row.Replace("0.49.0", version));
}
