namespace FlowSim.Tests.Upgrades;

/// <summary>For which heights access nodes execute scripts themselves.</summary>
public sealed class VersionControlTests
{
    /// <summary>Sealed at 10: version 2 from 100 on. Sealed at 104, after the boundary was passed: version 3 from 200.
    /// </summary>
    private static readonly SealedBeacon[] Known =
    [
        Beacon(10, (0, "0.0.0"), (100, "2.0.0")), Beacon(104, (100, "2.0.0"), (200, "3.0.0")),
    ];

    [TestCase("1.0.0", 9UL, 0UL, null)]
    [TestCase("1.0.0", 10UL, 0UL, 99UL)]
    [TestCase("1.0.0", 110UL, 0UL, 99UL)]
    [TestCase("2.0.0", 50UL, 100UL, null)]
    [TestCase("2.0.0", 110UL, 100UL, 199UL)]
    [TestCase("3.0.0", 110UL, 200UL, null)]
    [TestCase(null, 110UL, 0UL, null)]
    public void A_process_begins_with_the_range_that_beacons_tell(
        string? version, ulong finalized, ulong first, ulong? last)
    {
        var control = new VersionControl(Of(version), Indexed(Known), new Height(finalized));
        AssertRange(control, first, last);
    }

    [Test]
    public void The_end_follows_beacons_and_the_begin_does_not()
    {
        SealedBeacons beacons = new();
        var early = new VersionControl(Of("2.0.0"), beacons, new Height(5));
        var old = new VersionControl(Of("1.0.0"), beacons, new Height(5));
        beacons.Add(Known[0]);
        early.OnFinalized(new Height(10));
        old.OnFinalized(new Height(10));
        AssertRange(early, 0, null);
        AssertRange(old, 0, 99);
        beacons.Add(Beacon(12, (0, "0.0.0")));
        old.OnFinalized(new Height(12));
        AssertRange(old, 0, null);
    }

    /// <summary>The boundary of version 2 at 100 is as if it were not there.</summary>
    [TestCase("1.0.0", 50UL, 0UL, null)]
    [TestCase("2.0.0", 50UL, 0UL, null)]
    [TestCase("2.0.0", 110UL, 0UL, 199UL)]
    [TestCase("3.0.0", 110UL, 200UL, null)]
    public void Versions_on_the_built_in_list_are_passed_over(
        string version, ulong finalized, ulong first, ulong? last)
    {
        Image image = Of(version) with { PassesOver = [SemanticVersion.Parse("2.0.0-rc.1")!] };
        AssertRange(new VersionControl(image, Indexed(Known), new Height(finalized)), first, last);
        SealedBeacons beacons = new();
        var running = new VersionControl(image, beacons, new Height(5));
        beacons.Add(Known[0]);
        running.OnFinalized(new Height(10));
        AssertRange(running, 0, null);
    }

    /// <summary>What makes an access node stop: only what it hears while it runs and is below the height.</summary>
    [Test]
    public void A_process_that_starts_beyond_its_last_height_hears_of_no_end()
    {
        var below = new VersionControl(Of("1.0.0"), Indexed(Known), new Height(98));
        below.OnFinalized(new Height(99));
        Assert.That(below.AnnouncedEnd, Is.EqualTo(new Height(100)));
        var beyond = new VersionControl(Of("1.0.0"), Indexed(Known), new Height(110));
        beyond.OnFinalized(new Height(111));
        Assert.That(beyond.AnnouncedEnd, Is.Null);
    }

    private static Image Of(string? version) =>
        new("image", version is null ? null : SemanticVersion.Parse(version), VersionSupport.FlowGo, []);

    private static void AssertRange(VersionControl control, ulong first, ulong? last)
    {
        Assert.That(control.Covers(new Height(first)), Is.True);
        if (first > 0) Assert.That(control.Covers(new Height(first - 1)), Is.False);
        Assert.That(control.Covers(new Height(last ?? 1_000_000)), Is.True);
        if (last is { } end) Assert.That(control.Covers(new Height(end + 1)), Is.False);
    }

    private static SealedBeacons Indexed(SealedBeacon[] known)
    {
        SealedBeacons beacons = new();
        foreach (SealedBeacon beacon in known) beacons.Add(beacon);
        return beacons;
    }

    private static SealedBeacon Beacon(ulong sealedAt, params (ulong Height, string Version)[] boundaries) => new(
        new ServiceEvent.VersionBeacon(
            [.. boundaries.Select(one => new VersionBoundary(new Height(one.Height), one.Version))], 0),
        new Height(sealedAt));
}
