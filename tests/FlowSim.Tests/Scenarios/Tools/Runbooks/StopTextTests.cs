using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Scenarios;

/// <summary>No step stops a node that the network needs without saying so, and a stopped node can return.</summary>
public sealed class StopTextTests
{
    private const string TwoOthers = "execution node stops only while two others work";

    [TestCase("hcu"), TestCase("rolling"), TestCase("protocol-version")]
    public void The_verdict_has_the_cost_of_a_backup(string strategy)
    {
        using RunbookFleet two = new(strategy, 10, [7, 7, 2, 3, 2]), three = new(strategy, 10, [7, 7, 3, 3, 2]);
        Assert.That(two.Sheet.Lead, Does.Contain("during each execution node's backup, sealing stops"));
        Assert.That(two.Sheet.Step("Call each backup").Action, Does.Contain("sealing stops until it is back"));
        Assert.That(three.Sheet.Lead, Does.Not.Contain("Warning"));
        Assert.That(three.Sheet.Step("Call each backup").Action, Does.Contain(TwoOthers));
    }

    [Test]
    public void A_node_without_weight_is_no_spare_and_need_not_vote()
    {
        using RunbookFleet fleet = new("hcu", 10, [8, 7, 3, 3, 2], edit: row => row
            .Replace("-0,execution,100", "-0,execution,0").Replace("-0,consensus,100", "-0,consensus,0"));
        Assert.That(fleet.Sheet.Lead, Does.Contain("2 execution nodes with a weight above 0, and needs 3"));
        Assert.That(fleet.Sheet.Step(CommonSteps.CheckNodeStep).Action,
            Does.Contain($"check of consensus-0, add '{NodeScripts.ChainOnly}'"));
    }

    [TestCase("spork", "0.49.0"), TestCase("rolling", "0.51.0")]
    public void A_plan_without_backups_has_no_such_cost(string strategy, string version)
    {
        using RunbookFleet fleet = new(strategy, 10, [7, 7, 2, 3, 2], edit: row => row.Replace("0.49.0", version));
        Assert.That(fleet.Sheet.Lead, Does.Not.Contain("backup"));
    }

    [Test]
    public void An_HCU_has_the_cost_of_its_other_stops()
    {
        using RunbookFleet fleet = new("hcu", 10, [4, 1, 3, 3, 1]);
        Assert.That(fleet.Sheet.Lead, Does.Contain("1 access node, and needs 2").And.Not.Contain("consensus"));
        Assert.That(fleet.Sheet.Summary.Single(line => line.Name is "Cost of a repair").Text,
            Does.Match("4 consensus nodes, and needs 7.*finalization can stall"));
    }

    [TestCase("Call each backup", "At most 2 verification nodes"), TestCase("Repair in turn", TwoOthers)]
    [TestCase("Revert", TwoOthers), TestCase("Check every execution node", TwoOthers)]
    [TestCase("Clear the fork", "At most 3 consensus nodes"), TestCase("Finish", "At most 2 verification nodes")]
    [TestCase("Seal without approvals", "At most 3 consensus nodes")]
    [TestCase("Call off the restarts", "At most 2 verification nodes")]
    public void A_step_that_stops_a_node_has_the_rule(string step, string rule)
    {
        using RunbookFleet fleet = new("hcu", 10, [20, 7, 3, 9, 2],
            edit: row => row.Replace("execution-0,execution,100,0.49.0", "execution-0,execution,100,0.50.0"));
        Assert.That(fleet.Sheet.Step(step).Text, Does.Contain(rule));
    }

    [TestCase("rolling", CommonSteps.StartWithoutKeyStep), TestCase("rolling", "Call each batch")]
    [TestCase("rolling", "Clear the fork"), TestCase("hcu", "Seal without approvals")]
    public void A_key_holder_stops_only_if_enough_others_run(string strategy, string step)
    {
        using RunbookFleet fleet = new(strategy, 10, [7, 7, 3, 3, 2]);
        Assert.That(fleet.Sheet.Step(step).Text, Does.Contain("beacon key stops only if 4 others with one keep"));
    }

    [Test]
    public void A_node_that_cannot_return_hides_no_cost()
    {
        using RunbookFleet fleet = new("rolling", 10, [4, 7, 3, 3, 2]);
        Assert.That(fleet.Sheet.Step("Call each backup").Otherwise, Does.Match("still assigned chunks.*stall sealing"));
        Assert.That(fleet.Sheet.Step("Call each batch").Otherwise, Does.Contain("two thirds of the consensus weight"));
    }

    [Test]
    public void A_downgrade_asks_for_the_backup_that_its_repairs_need()
    {
        using RunbookFleet fleet = new("rolling", 10, [7, 7, 3, 3, 2], edit: row => row.Replace("0.49.0", "0.51.0"));
        Assert.That(fleet.Sheet.Step("Find your backup").Expected, Does.Contain("before the node ran 0.51.0"));
    }

    [Test]
    public void The_answer_has_its_own_paragraph_after_a_warning()
    {
        using RunbookFleet fleet = new("rolling", 10, [7, 7, 2, 3, 2]);
        Measurement run = new(new RunKey("s", "a", 1), [], new DurationHistogram(), new ViewSeries(1, []));
        Sheet sheet = new("Title", new BriefVerdict(fleet.Order, [new(fleet.Scenario(), [run])]).Text, [], []);
        using StringWriter markdown = new(), terminal = new();
        using MemoryStream page = new();
        SheetText.Write(markdown, sheet);
        SheetText.WriteOpening(terminal, sheet, null);
        SheetHtml.Write(page, sheet);
        Assert.That(markdown.ToString(), Does.Match("\nWarning: .*\n\nWill the network halt"));
        Assert.That(terminal.ToString(), Does.Match("^Warning: .*\n\nWill the network halt"));
        Assert.That(System.Text.Encoding.UTF8.GetString(page.ToArray()), Does.Contain("</p>\n<p>Will the network"));
    }

    /// <summary>The last case has no node left to upgrade.</summary>
    [TestCase("hcu", "0.49.0"), TestCase("rolling", "0.49.0"), TestCase("rolling", "0.51.0")]
    [TestCase("protocol-version", "0.50.0")]
    public void Every_runbook_is_a_draft_and_prepares_its_repairs(string strategy, string version)
    {
        using RunbookFleet fleet = new(strategy, 10, [10, 7, 3, 3, 2], edit: row => row.Replace("0.49.0", version));
        Sheet sheet = fleet.Sheet;
        Assert.That(sheet.Step(CommonSteps.CheckNodeStep).Otherwise, Does.Contain("failed to find a valid beacon key"));
        Assert.That(sheet.Step(CommonSteps.StartWithoutKeyStep).Expected,
            Does.Match("At least 6 of 10.*--require-beacon-key=false"));
        Assert.That(sheet.Steps().First(step => step.Command?.Split(' ')[0] is "util").Name,
            Is.EqualTo(NodeScripts.FetchToolStep));
        using StringWriter markdown = new(), terminal = new();
        using MemoryStream page = new();
        SheetText.Write(markdown, sheet);
        SheetText.WriteOpening(terminal, sheet, null);
        SheetHtml.Write(page, sheet);
        const string Draft = "This runbook is a draft: rehearse it on a test network";
        Assert.That(markdown.ToString().Split("\n\n")[1], Does.Contain(Draft));
        Assert.That(terminal.ToString(), Does.Contain(Draft));
        Assert.That(System.Text.Encoding.UTF8.GetString(page.ToArray()), Does.Match($"</h1>\n<p[^>]*>{Draft}"));
    }

    [TestCase("rolling"), TestCase("protocol-version")]
    public void A_rollout_checks_again_and_has_a_repair_for_each_failure(string strategy)
    {
        using RunbookFleet fleet = new(strategy, 10, [7, 7, 3, 3, 2]);
        Sheet sheet = fleet.Sheet;
        Assert.That(sheet.Step(RestartText.RecheckStep).Who, Is.EqualTo("consensus and verification operators"));
        IReadOnlyList<IReadOnlyList<string>> repairs =
            sheet.Parts.Single(part => part.Question is "Which repair?").Table;
        Assert.That(repairs.Single(row => row[0].Contains(NodeScripts.NotVotingPhrase))[1],
            Does.Contain("does not vote to 0.49.0"));
        Assert.That(string.Join('|', repairs.Single(row => row[0].Contains("'chunk fault'"))),
            Does.Match(@"results agree\. .*\|.*After a stall: re-verify and finish"));
    }

    /// <summary>The script passes a node whose messages nobody can read, and a busy verifier never passes it.</summary>
    [TestCase("rolling"), TestCase("protocol-version")]
    public void The_chain_and_the_log_decide_what_the_script_cannot_see(string strategy)
    {
        using RunbookFleet fleet = new(strategy, 10, [7, 7, 3, 3, 2]);
        Sheet sheet = fleet.Sheet;
        Assert.That(sheet.Parts.Select(part => part.Answer), Has.One.Contains("cannot see whether other nodes accept"));
        Assert.That(sheet.Step("Call each batch").Text,
            Does.Match("Expect: The chain progresses.*does not progress.*reports a chunk fault, stop the restarts"));
        Assert.That(NodeScripts.AnswersSection.Table.Single(row => row[0].Contains(NodeScripts.UnapprovedPhrase))[2],
            Does.Match("'chunk fault'.*counts as HEALTHY"));
        Assert.That(sheet.Step("Configure the node").Action, Does.Contain("--loglevel info"));
    }

    [TestCase("rolling", "0.49.0", 2, "access, collection and consensus nodes to 0.49.0")]
    [TestCase("rolling", "0.51.0", 2, "If that began before the downgrade, continue")]
    [TestCase("protocol-version", "0.49.0", 2, "once the view is set, 0.50.0 or its fix")]
    [TestCase("hcu", "0.49.0", 0, "Restart no access node that still runs")]
    public void Every_rollout_watches_new_transactions(string strategy, string version, int calls, string repair)
    {
        using RunbookFleet fleet = new(strategy, 10, [7, 7, 3, 3, 2], edit: row => row.Replace("0.49.0", version));
        Sheet sheet = fleet.Sheet;
        Assert.That(sheet.Step(CommonSteps.WatchSealingStep).Text,
            Does.Match("send a few.*Expect: .*transactions are sealed.*unsealed transaction lasts 2 min"));
        Assert.That(sheet.Steps().Where(step => step.Name is "Call the next turn" or "Call each batch")
                .Select(step => step.Text).ToArray(),
            Has.Length.EqualTo(calls).And.All.Contain(CommonSteps.ProgressCondition).And.All
                .Contain(CommonSteps.StallCondition));
        Assert.That(sheet.Parts.SelectMany(part => part.Table)
            .Single(row => row[0] is StallSteps.NoTransactionsSymptom)[1],
            Does.Contain(repair));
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
        Assert.That(RunbookResult.IsStuck(world.Measured), Is.EqualTo(isStuck));
    }
}
