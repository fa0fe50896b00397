namespace FlowSim.Tests.Scenarios;

/// <summary>What a runbook says about an upgrade near a DKG, which runs from 8 h to 6 h before the epoch's end.
/// </summary>
public sealed class BriefTimingTests
{
    private static readonly DateTime At = new(2027, 1, 13, 14, 0, 0);

    [TestCase(24, false), TestCase(11, true), TestCase(7.5, true), TestCase(6, true), TestCase(5.5, true)]
    [TestCase(1, false)]
    public void An_upgrade_in_or_shortly_before_the_DKG_gets_a_warning(double hoursToEpochEnd, bool warns)
    {
        using RunbookFleet fleet = new("hcu", 1, [4, 1, 3, 3, 1]);
        Assert.That(NoteOf(fleet, hoursToEpochEnd),
            Does.Match(warns ? "'committed'. A repair could .* Reschedule.$" : "which the plan avoids.$"));
    }

    /// <summary>The two restarts are spread over half an hour.</summary>
    [Test, Long]
    public void The_warning_follows_the_restarts_of_the_run()
    {
        using RunbookFleet fleet = new("rolling", 30, [7, 1, 2, 3, 1],
            edit: row => row[..11] is "consensus-0" or "consensus-1" ? row : row.Replace("0.49.0", "0.50.0"));
        fleet.Order = fleet.Order with { Profile = "mainnet-2026" };
        Measurement run = fleet.Run(fleet.Scenario).Run;
        Assert.That(NoteOf(fleet, 8.125, run), Does.StartWith("It runs from 2027-01-13 14:07 to 16:07")
            .And.Contain("The plan restarts consensus nodes then. If 30% of the consensus nodes restart during it"));
        Assert.That(NoteOf(fleet, 9, run), Does.Contain("A repair could restart all consensus nodes then"));
        Assert.That(NoteOf(fleet, 24, run), Does.EndWith("which the plan avoids."));
    }

    private static string NoteOf(RunbookFleet fleet, double hoursToEpochEnd, params Measurement[] runs)
    {
        EpochAhead epoch = EpochAhead.FromEnd(At.AddHours(hoursToEpochEnd), fleet.Order.ProfileLengths);
        fleet.Order = fleet.Order with { Occasion = fleet.Order.Occasion with { At = At, Epoch = epoch } };
        return fleet.SheetAfter(runs).Notes("DKG").Single();
    }
}
