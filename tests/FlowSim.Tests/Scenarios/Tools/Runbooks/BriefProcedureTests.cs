using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Scenarios;

/// <summary>What an HCU's runbook prescribes holds in its own scenarios, even if every chunk changes.</summary>
public sealed class BriefProcedureTests
{
    private static readonly string Examples = Path.Combine(SchemaTests.Repository(), "docs", "examples");

    [TestCase("at-height", "as-planned", true)]
    [TestCase("at-height", "backlog", false)]
    [TestCase("drain", "as-planned", false)]
    [TestCase("drain", "backlog", false)]
    [TestCase("drain", "lost-stop", false)]
    [TestCase("drain", "auto-upgrade", false)]
    [TestCase("drain", "postponed", false)]
    [Long]
    public void A_drain_holds_whether_planned_or_begun_on_a_backlog(string procedure, string variant, bool halts)
    {
        Measurement run = Run(procedure, variant);
        Assert.That(RunbookResult.IsStuck(run), Is.EqualTo(halts));
        if (!halts) Assert.That(run["upgrades-passed"], Is.EqualTo(1));
    }

    [Test, Long]
    public void A_drain_seals_the_results_of_a_shared_bug_without_a_halt()
    {
        Measurement run = Run("drain", "shared-bug");
        Assert.That(Harm.FindAll(run).Select(harm => harm.Code), Is.EqualTo(["incorrect-seal"]));
        Assert.That(RunbookResult.DivergedExecutorsIn(run).Select(start => start.DetectedBy),
            Is.Not.Empty.And.All.EqualTo(Detector.Nobody));
    }

    [Test, Long]
    public void A_cancelled_drain_delays_nothing()
    {
        Measurement run = Run("drain", "cancelled");
        Assert.That((run["upgrades-passed"], run["sealing-lost"]), Is.EqualTo((0, 0)));
        Assert.That(Symptoms.Detect(run), Is.Empty);
    }

    [TestCase("as-planned", false)]
    [TestCase("left-behind", true)]
    [Long]
    public void Verifiers_that_missed_the_last_upgrade_take_part_in_a_drain(string variant, bool fallsBack)
    {
        Measurement run = Run("drain", variant, verifiers: "0.48.0");
        Assert.That((RunbookResult.IsStuck(run), RunbookResult.HasUnverifiedSeal(run)), Is.EqualTo((false, fallsBack)));
    }

    [Test, Long]
    public void A_plan_that_halts_gets_a_warning_and_a_tested_remedy()
    {
        using Written files = Fleet("0.49.0");
        RunbookRequest request = Order(files.PathOf("nodes.csv"), "at-height");
        RunbookResult[] halted = [new(request.Strategy.Rehearsals(request)[0], [Run("at-height", "as-planned")])];
        Assert.That(new BriefVerdict(request, halted).Warning,
            Does.StartWith("Warning: this plan halted in 1 of 1 run; try --procedure drain"));
        FailureCause trouble =
            FailureCause.FindAll(request, halted).Single(cause => cause.RecoveryTrial(request) is not null);
        RunbookScenario trial = trouble.RecoveryTrial(request)!;
        files.With("s.yaml", RunbookScenario.FileOf(request, "flowsim brief", "nodes.csv", [trial]));
        Assert.That(
            trouble.Row(request, new RunbookResult(trial, [new RunbookWorld(Plan.Of(files.Load())[0]).Measured]))[^1],
            Does.Match("With the repair after a diagnosis of 10 min, sealing was down for [0-9]+ min.* unverified"));
    }

    [Test]
    public void The_comparison_keeps_its_released_scenario_and_sets()
    {
        string text = "";
        new ProcedureStudy(Order(Path.Combine(Examples, "nodes.csv"), "drain") with { ChosenTiming = null })
            .Run(scenarios =>
        {
            text = BlockText.FormatGeneratedFile("flowsim brief", "", scenarios.Take(1));
            return null;
        });
        Assert.That(Plan.Of(Written.Load(text)).Where(run => run.Key is { Scenario: "procedures", Seed: 1 })
            .Select(run => run.Key.Set), Is.EqualTo(["spread", "together", "at-height", "drain"]));
    }

    [TestCase("every-chunk-emergency", "")]
    [TestCase("all-early", "halt")]
    [TestCase("all-early-emergency", "incorrect-seal")]
    [Long]
    public void Emergency_sealing_trades_halts_for_unverified_seals(string variant, string harms)
    {
        Measurement run = Run("at-height", variant);
        Assert.That(string.Join(' ', Harm.FindAll(run).Select(harm => harm.Code)), Is.EqualTo(harms));
        Assert.That(run["emergency-seals"] > 0, Is.EqualTo(harms is not "halt"));
    }

    [Test]
    public void A_drain_stops_at_the_height_and_waits_for_the_block_before_it()
    {
        Sheet sheet = Draft(Order(Path.Combine(Examples, "nodes.csv"), "drain"));
        string commands = string.Join('\n', sheet.Steps().Select(step => step.Command));
        Assert.That(commands, Does.Match("""(?s)"height": 1500, "crash": false.*set-log-level"""
            + ".*sealed 1499 && RESTART.*executed 1499 && RESTART"));
    }

    [Test]
    public void A_drain_is_checked_moved_and_cancelled_by_its_stop()
    {
        Sheet sheet = Draft(Order(Path.Combine(Examples, "nodes.csv"), "drain"));
        Assert.That(sheet.Step("Check the boundary").Expected,
            Does.Match(@"'cannot set stopHeight'.*stop@1500\[manual\].*'Cannot change stop boundary"));
        Assert.That(sheet.Step("Check the stop").Otherwise, Does.Match("1499, and at once with 1500"));
        Assert.That(sheet.Step("Move the stop").Text,
            Does.Match("""cancelled, NEW_HEIGHT is 999999999999.*"height": NEW_HEIGHT, "crash": false"""));
        Assert.That(sheet.Summary.Skip(1), Is.EqualTo(
        [
            (Headlines.IncorrectSealLabel, Headlines.DrainTradeOff),
            ("Already on 0.50.0", "access-2 (Beta) and verification-5 (Epsilon): no upgrade needed."),
        ]));
    }

    [TestCase(24, false)]
    [TestCase(11, true)]
    [TestCase(7.5, true)]
    [TestCase(6, true)]
    [TestCase(5.5, true)]
    [TestCase(1, false)]
    public void An_upgrade_in_or_shortly_before_the_DKG_gets_a_warning(double hoursToEpochEnd, bool warns)
    {
        DateTime at = new(2027, 1, 13, 14, 0, 0);
        RunbookRequest request = Order(Path.Combine(Examples, "nodes.csv"), "drain") with { Profile = "mainnet-2025" };
        request =
            request with { At = at, Epoch = EpochAhead.FromEnd(at.AddHours(hoursToEpochEnd), request.ProfileLengths) };
        Assert.That(Draft(request).Summary.Any(line => line.Text.Contains("'committed'")), Is.EqualTo(warns));
    }

    [Test]
    public void Many_operators_do_not_push_the_steps_off_the_first_page()
    {
        RunbookRequest request = Order(Path.Combine(Examples, "next-upgrade.csv"), "drain");
        IReadOnlyList<SheetPart> parts = Draft(request).Parts;
        SheetPart sheetPart = parts.Single(part => part.Question is "Which nodes are yours?");
        Assert.That((parts[0].Table.Count, sheetPart.IsOnNewSheet), Is.EqualTo((Duties.HeaderRowCount, true)));
        Assert.That(sheetPart.Table.Skip(1), Is.EqualTo(Duties.BuildTable(request).Skip(Duties.HeaderRowCount)));
    }

    private static Sheet Draft(RunbookRequest request) =>
        new BriefSheet(request, []).Make();

    private static RunbookRequest Order(string list, string procedure)
    {
        RunbookRequest request = new(Inventory.Read(list, "0.50.0"), StrategyRunbook.All[0],
            SimDuration.FromSeconds(60), null, null, "testnet-2026", 1);
        return request.WithChangedShare("", "100%") with
        {
            Height = 1500,
            ChosenTiming =
                VerifierTiming.Candidates(request).Single(timing => Suggestions.IsSame(timing.Name, procedure)),
        };
    }

    private static Written Fleet(string verifiers) =>
        new Written().With("nodes.csv", "id,role,operator,version\n" + string.Concat(
            from role in NodesFormat.Roles
            from owner in role.Role is Role.Collection or Role.Access ? "a" : "abcd"
            select $"{role.Name}-{owner},{role.Name},{owner},"
                + $"{(role.Role == Role.Verification && owner > 'a' ? verifiers : "0.49.0")}\n"));

    private static Measurement Run(string procedure, string variant, string verifiers = "0.49.0")
    {
        using Written files = Fleet(verifiers);
        RunbookRequest request = Order(files.PathOf("nodes.csv"), procedure);
        IReadOnlyList<RunbookScenario> all =
            [.. request.Strategy.Rehearsals(request), .. EmergencyCases.Rehearsals(request)];
        files.With("s.yaml", RunbookScenario.FileOf(request, "flowsim brief", "nodes.csv", all));
        return new RunbookWorld(Plan.Of(files.Load()).Single(run => run.Scenario.Name == variant)).Measured;
    }
}
