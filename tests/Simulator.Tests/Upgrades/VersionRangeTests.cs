using static FlowSim.Tests.Upgrades.StrategyWorld;

namespace FlowSim.Tests.Upgrades;

/// <summary>The rule of the maximum version, and the operator's choice of an image.</summary>
public sealed class VersionRangeTests
{
    private static readonly VersionBoundary NoVersion = new(default, "0.0.0");
    private static readonly VersionBoundary Start = NoVersion with { MaxVersion = "0.41" };
    private static readonly VersionBoundary First = new(new Height(100), "0.42.0") { MaxVersion = "0.42" };
    private static readonly VersionBoundary Second = new(new Height(200), "0.43.0");

    [TestCase("0.41.9", 99, "fits")]
    [TestCase("0.41.9", 100, "old")]
    [TestCase("0.42.0", 99, "new")]
    [TestCase("0.42.0-rc.1", 99, "new")]
    [TestCase("0.42.0-rc.1", 100, "old")]
    [TestCase("0.42.7", 100, "fits")]
    [TestCase("0.42.7", 199, "fits")]
    [TestCase("0.42.7", 200, "old")]
    [TestCase("0.100.0", 199, "new")]
    [TestCase("1.0.0", 199, "new")]
    [TestCase("1.0.0", 200, "fits")]
    public void The_boundary_in_force_decides_even_if_the_newest_beacon_lacks_it(
        string version, int height, string verdict)
    {
        SealedBeacons known = new();
        Seal(known, 20, NoVersion, First, Second);
        Seal(known, 110, First, Second);
        Seal(known, 210, Second);
        Notice.OutsideVersionRange? refusal =
            new VersionRanges(Of(version), Start, known).Refusal(new Height((ulong)height));
        Assert.That(refusal is null ? "fits" : refusal.IsTooNew ? "new" : "old", Is.EqualTo(verdict));
    }

    [Test]
    public void The_initial_maximum_holds_until_a_boundary_is_announced_and_after_it_is_deleted()
    {
        SealedBeacons known = new();
        VersionRanges ranges = new(New, Start, known);
        Notice.OutsideVersionRange tooNew = new(First.Height, Start, IsTooNew: true);
        Assert.That(ranges.Refusal(First.Height), Is.EqualTo(tooNew));
        Seal(known, 20, NoVersion, First);
        Assert.That(ranges.Refusal(First.Height), Is.Null);
        Seal(known, 40, NoVersion);
        Assert.That(ranges.Refusal(First.Height), Is.EqualTo(tooNew));
    }

    [Test]
    public void An_operator_takes_the_suitable_image_that_came_last_or_waits_for_a_release()
    {
        AvailableImages available = new(new UpgradeSpec
        {
            Images = [Old, New, Of("0.42.1"), Of("0.43.0")],
            Releases = [new Release(SimTime.Zero, 1), new Release(SimTime.FromSeconds(90), 3)],
        });
        available.OnInstalled(SimTime.FromSeconds(10), node: 0, image: 2);
        SimTime now = SimTime.FromSeconds(50);
        Assert.That(available.Choose(0, Start, now)!.Image, Is.Zero);
        Assert.That(available.Choose(0, First, now)!.Image, Is.EqualTo(2));
        Assert.That(available.Choose(1, First, SimTime.FromSeconds(99))!.Image, Is.EqualTo(1));
        Assert.That(available.Choose(0, Second, now)!.Since, Is.EqualTo(SimTime.FromSeconds(90)));
        Assert.That(available.Choose(0, Second with { Version = "0.44.0" }, now), Is.Null);
    }

    private static Image Of(string version) => Old with { Version = SemanticVersion.Parse(version) };

    private static void Seal(SealedBeacons known, ulong height, params VersionBoundary[] boundaries) =>
        known.Add(new SealedBeacon(new ServiceEvent.VersionBeacon(boundaries, height), new Height(height)));
}
