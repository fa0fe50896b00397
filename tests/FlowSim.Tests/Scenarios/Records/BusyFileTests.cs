namespace FlowSim.Tests.Scenarios;

/// <summary>On Windows, a file that somebody reads cannot be replaced.</summary>
public sealed class BusyFileTests
{
    private static readonly Exception[] Busy =
        [new UnauthorizedAccessException("open target"), new IOException("open source", BusyFile.SharingViolation)];

    [TestCaseSource(nameof(Busy))]
    public void A_move_succeeds_once_the_reader_is_done(Exception busy)
    {
        int pauses = 0;
        int moves = 0;
        BusyFile.Retry(() => moves += pauses < 3 ? throw busy : 1, () => pauses++);
        Assert.That((pauses, moves), Is.EqualTo((3, 1)));
    }

    [TestCaseSource(nameof(Busy))]
    public void A_file_that_stays_open_fails_the_write(Exception busy)
    {
        int pauses = 0;
        Assert.That(() => BusyFile.Retry(() => throw busy, () => pauses++), Throws.Exception.SameAs(busy));
        Assert.That(pauses, Is.EqualTo(BusyFile.MaxTries - 1));
    }

    [Test]
    public void Another_failure_is_reported_at_once()
    {
        int pauses = 0;
        Assert.That(() => BusyFile.Retry(() => throw new IOException("disk full"), () => pauses++),
            Throws.TypeOf<IOException>());
        Assert.That(pauses, Is.Zero);
    }
}
