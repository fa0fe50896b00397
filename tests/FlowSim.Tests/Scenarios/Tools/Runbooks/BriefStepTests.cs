namespace FlowSim.Tests.Scenarios;

/// <summary>An HCU's steps have the real chain's heights and times, in the order in which they are taken.</summary>
public sealed class BriefStepTests
{
    private static readonly string[] Real = ["--height", "140000000", "--at", "2999-01-13 14:00"];

    [Test]
    public void A_drain_stops_at_the_height_and_waits_for_the_block_before_it()
    {
        Sheet sheet = Drain(Real);
        Assert.That(string.Join('\n', sheet.Steps().Select(step => step.Command)), Does.Match(
            """(?s)"height": 140000000, "crash": false.*sealed 139999999 && RESTART.*executed 139999999 && RESTART"""));
        Assert.That(sheet.Step("Set the stop").Otherwise, Does.Contain("139999999, and at once with 140000000"));
        Assert.That(sheet.Step("Set the boundary").Action, Does.Contain("from block 140000000 on"));
        string[] inOrder = ["Set the stop", "Set the boundary", "Give the signal", "Upgrade on the signal"];
        Assert.That(sheet.Steps().Select(step => step.Name).Intersect(inOrder), Is.EqualTo(inOrder));
    }

    /// <summary>1,100 blocks of 0.8 s take 14 min 40 s.</summary>
    [Test]
    public void The_deadline_for_cancelling_is_a_height()
    {
        Assert.That(Drain(Real).Notes("Deadline").Single(), Does.Contain("until block 139998900 (at 13:45),"));
        Assert.That(Drain([]).Notes("Deadline").Single(),
            Does.Contain("until 1,100 blocks before the height (15 min)"));
    }

    private static Sheet Drain(string[] options)
    {
        using Written files = BriefFiles.WithExample("nodes.csv");
        return files.SheetOf(files.ReadOptions(["--strategy", "hcu", "--procedure", "drain", .. options]));
    }
}
