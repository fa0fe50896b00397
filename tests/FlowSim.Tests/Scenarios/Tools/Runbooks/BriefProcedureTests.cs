namespace FlowSim.Tests.Scenarios;

/// <summary>What an HCU's runbook prescribes holds in its own scenario, even if every chunk changes.</summary>
public sealed class BriefProcedureTests
{
    [TestCase("at-height", true)]
    [TestCase("drain", false)]
    [Long]
    public void A_drain_holds_and_a_plan_that_halts_is_not_to_be_begun(string procedure, bool halts)
    {
        using RunbookFleet fleet = Fleet(procedure);
        Measurement run = fleet.Run(fleet.Scenario).Run;
        Assert.That(Harm.EndsHalted(run), Is.EqualTo(halts));
        Assert.That(fleet.SheetAfter(run).Lead,
            Does.Match(halts ? "(?s)^Do not begin: .*halt in 1 run" : "^As planned"));
        if (!halts) Assert.That(run["upgrades-passed"], Is.EqualTo(1));
    }

    [Test, Long]
    public void Verifiers_that_missed_the_last_upgrade_take_part_in_a_drain()
    {
        using RunbookFleet fleet = Fleet("drain", row =>
            row.Contains("verification") && !row.Contains("-0,") ? row.Replace("0.49.0", "0.48.0") : row);
        Measurement run = fleet.Run(fleet.Scenario).Run;
        Assert.That((Harm.EndsHalted(run), run["emergency-seals"] > 0), Is.EqualTo((false, false)));
    }

    [Test, Long]
    public void Emergency_sealing_trades_halts_for_unverified_seals()
    {
        using RunbookFleet fleet = Fleet("at-height");
        fleet.Order = fleet.Order with { EmergencySealing = true };
        Measurement run = fleet.Run(fleet.Scenario).Run;
        Assert.That(Harm.FindAll(run), Is.Empty);
        Assert.That(fleet.SheetAfter(run).Lead, Does.StartWith("As planned").And.Contain("unverified seals"));
    }

    private static RunbookFleet Fleet(string procedure, Func<string, string>? edit = null)
    {
        RunbookFleet fleet = new("hcu", 1, [4, 1, 4, 4, 1], edit: edit);
        fleet.Order = fleet.Order.WithChangedShare("", "100%") with
        {
            Profile = "testnet-2026",
            ChosenTiming = VerifierTiming.Candidates(fleet.Order).Single(timing => timing.Name == procedure),
        };
        return fleet;
    }
}
