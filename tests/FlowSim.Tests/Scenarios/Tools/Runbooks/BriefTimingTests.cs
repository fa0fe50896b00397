namespace FlowSim.Tests.Scenarios;

/// <summary>What a runbook says about restarts near a DKG.</summary>
public sealed class BriefTimingTests
{
    [Test]
    public void The_timing_agrees_with_the_schedule_of_restarts()
    {
        DateTime at = new(2027, 1, 13, 14, 0, 0);
        Preparations soon = Of(1_800, at.AddHours(8.75)), spanning = Of(14 * 86_400, at.AddDays(7));
        // The collection nodes outlast the window.
        DateTime latest = at.AddMinutes(45).AddSeconds(-OrderOf(1_800).Plan.End.TotalSeconds)
            .AddSeconds(-ProcedureStudy.MainnetHaltLength.TotalSeconds);
        Assert.That(soon.RepairInDkgWarning, Does.Contain(FormattableString.Invariant(
            $"Reschedule the upgrade to start before {latest:yyyy-MM-dd HH:mm}, or once the epoch phase")));
        Assert.That(soon.RestartsInDkgWarning, Is.Null);
        Assert.That(spanning.RestartsInDkgWarning, Does.StartWith(
            "Restart no consensus node during the DKG, which runs from 2027-01-20 06:00 to 08:00 and 2027-01-27"));

        RunbookRequest OrderOf(int window) => new(
            Inventory.Read(Path.Combine(SchemaTests.Repository(), "docs", "examples", "next-upgrade.csv"), "0.50.0"),
            new NodeByNode(), SimDuration.FromSeconds(window), at, null, "mainnet-2025", 1);

        Preparations Of(int window, DateTime epochEnd)
        {
            RunbookRequest request = OrderOf(window);
            return new Preparations(request with { Epoch = EpochAhead.FromEnd(epochEnd, request.ProfileLengths) },
                request.Clusters);
        }
    }
}
