using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Divergence.SmallUpgrade;

namespace FlowSim.Tests.Divergence;

/// <summary>What is specified follows what the chain granted, and a version boundary is a minimum.</summary>
public sealed class GrantedChangeTests
{
    private const string Operators = "operators: { downtime: 5s, swap-delay: 5s }";
    private const string Freeze = "{ at: 1s, freeze-period: 30 }";

    private static string Boundary(int at, int height, string version = "0.42.0") =>
        $"{{ at: {at}s, version-boundary: {{ height: {height}, version: {version} }} }}";

    private static string Image(string name, string version, string more = Metering) =>
        $"{{ name: {name}, version: {version}, {more} }}";

    private static string Hcu(string images, string releases = "{ image: new, at: 0s }") =>
        $"strategy: {{ name: hcu, verifiers: like-execution }}, images: [ {Old}, {images} ], "
        + $"releases: [ {releases} ], {Operators}";

    /// <summary>Nobody is exposed or wrong, and the changes take effect at these heights.</summary>
    private static Measurement AssertFlawless(string text, params ulong[] heights)
    {
        Measurement run = Measured(text);
        using (Assert.EnterMultipleScope())
        {
            Assert.That((run["exposed-restarts"], run["manifest-restarts"], run["undetected"]), Is.EqualTo((0, 0, 0)));
            Assert.That(run.Starts.Where(start => start.IsExposed), Is.Empty);
            Assert.That(run["upgrades-passed"], Is.EqualTo(heights.Length));
            Assert.That(run.Upgrade!.Changes.Where(change => change.ActivatedAt is not null)
                .Select(change => change.Height), Is.EqualTo(heights));
            Assert.That(run["sealing-lost"], Is.LessThan(70));
        }

        return run;
    }

    [TestCase("0.42.0", "0.42.0")]
    [TestCase("0.42.0", "0.42.1")]
    [TestCase("0.42.0", "2.0.0")]
    [TestCase("0.42.0-rc.1", "0.42.0-rc.10")]
    [TestCase("0.42.0-rc.1", "0.42.0")]
    [TestCase("0.42.0", "0.42.1-rc.1")]
    public void An_image_that_meets_a_boundary_is_specified_from_its_height(string boundary, string image)
    {
        Measurement run = AssertFlawless(
            Text($"{Freeze}, {Boundary(10, 80, boundary)}", Hcu(Image("new", image))), 80);
        Assert.That(run.Starts.Count(start => start.Class == RejoinClass.UpgradedAfterStop), Is.EqualTo(6));
    }

    [Test]
    public void Each_boundary_specifies_the_oldest_image_that_meets_it()
    {
        Measurement run = AssertFlawless(Text($"{Freeze}, {Boundary(10, 60)}, {Boundary(10, 140, "0.43.0")}",
            Hcu($"{Image("newest", "0.43.2", "behaviours: [ { name: fees, sensitivity: 1 } ]")}, "
                + $"{Image("candidate", "0.42.0-rc.1", "schema: 0")}, {Image("new", "0.42.7")}",
                "{ image: new, at: 0s }, { image: newest, at: 100s }"), 190), 60, 140);
        Assert.That(run.Upgrade!.Changes.Select(change => change.Image), Is.EqualTo(new[] { "new", "newest" }));
    }

    [Test]
    public void One_image_can_meet_two_boundaries() => AssertFlawless(
        Text($"{Freeze}, {Boundary(10, 60)}, {Boundary(10, 120, "0.43.0")}", Hcu(Image("new", "0.43.0"))), 60, 120);

    [Test]
    public void A_boundary_that_the_first_image_meets_does_not_take_its_rules_back() => AssertFlawless(
        Text($"{Freeze}, {Boundary(10, 80, "0.40.0")}", Hcu(
            $"{Image("between", "0.40.0")}, {Image("oldest", "0.39.0", "schema: 0")}", "{ image: old, at: 0s }")
            + ", initial: [ { image: oldest, of: { nodes: [execution-001] } } ]"), 80);

    [Test]
    public void Later_processing_is_told_the_image_that_meets_the_boundary()
    {
        double?[] told = [.. ((string[])["0.42.0", "0.42.1"]).Select(version => Measured(
            Text($"{Freeze}, {Boundary(10, 80)}", Hcu(Image("new", version))))["history-wrong-told"])];
        Assert.That(told[0], Is.Not.Null.And.EqualTo(told[1]));
    }

    [Test]
    public void A_flag_goes_by_the_version_of_the_boundary_and_not_of_the_image() => AssertFlawless(
        Text($"{Freeze}, {Boundary(10, 80)}", "strategy: { name: beacon-flag, flips: at-height }, images: [ "
            + $"{Old}, {Image("new", "0.43.0", "behaviours: [ { name: fees, sensitivity: 1, from-version: 0.43.0 }, "
                + "{ name: metering, sensitivity: 1, from-version: 0.42.0 } ]")} ], "
            + $"rollouts: [ {{ image: new, from: 5s, window: 20s }} ], {Operators}"), 80);

    [TestCase("{ at: 50s, delete-boundary: 80 }", 80, "will reject the deletion of the boundary at height 80")]
    [TestCase("{ at: 20s, delete-boundary: 80 }", 0, null)]
    [TestCase("{ at: 20s, delete-boundary: 80 }, { at: 25s, version-boundary: { height: 100, version: 0.42.0 } }",
        100, null)]
    [TestCase("{ at: 50s, version-boundary: { height: 80, version: 0.43.0 } }", 80,
        "will reject the boundary for 0.43.0 at height 80")]
    [TestCase("{ at: 45s, freeze-period: 5 }, { at: 50s, delete-boundary: 80 }", 80,
        "will reject a freeze period of 5 blocks")]
    public void A_boundary_stands_unless_the_contract_grants_its_change(string later, int height, string? note)
    {
        string text = Text($"{later}, {Freeze}, {Boundary(10, 80)}",
            Hcu($"{Image("new", "0.42.0")}, {Image("spare", "0.43.0", "schema: 0")}"));
        AssertFlawless(text, height == 0 ? [] : [(ulong)height]);
        Assert.That(Notes(text), note is null ? Does.Not.Contain("the transaction") : Does.Contain(note));
    }

    [Test]
    public void A_refused_boundary_never_passes_and_a_second_attempt_does()
    {
        string late = $"{Freeze}, {Boundary(40, 80)}";
        string upgrade = Hcu(Image("new", "0.42.0"));
        Measurement run = AssertFlawless(Text(late, upgrade));
        Assert.That(run.Upgrade!.Changes.Single(), Is.EqualTo(new RuleChange("new", null, null, null, null)));
        Assert.That(Notes(Text(late, upgrade)), Does.Contain("will reject the boundary for 0.42.0 at height 80"));
        run = AssertFlawless(Text($"{late}, {Boundary(50, 110)}", upgrade), 110);
        Assert.That(run.Starts.Count(start => start.Class == RejoinClass.UpgradedAfterStop), Is.EqualTo(6));
    }

    [Test]
    public void Nodes_that_change_for_a_refused_boundary_diverge()
    {
        Measurement run = Measured(Text($"{Freeze}, {Boundary(40, 80)}", Hcu(Image("new", "0.42.0"))
            + ", mistakes: [ { act: swap, of: { nodes: [execution-003] }, at: 90s, image: new } ]"));
        Assert.That(run.Starts.Where(start => start.HasDiverged).Select(start => start.Node)
            .Distinct(),
            Is.EqualTo(new[] { "execution-003" }));
    }

    [Test]
    public void Replay_says_what_the_contract_refused()
    {
        using Tiny tiny = new(Text($"{Freeze}, {Boundary(10, 80)}, {{ at: 50s, delete-boundary: 80 }}",
            Hcu(Image("new", "0.42.0")), 70));
        Assert.That(tiny.Call("replay").Output.Split('\n')
            .Where(line => line.Contains("the contract rejects")),
            Has.Exactly(1).Items.And.All.Match("at height 6[0-9] the contract rejects the deletion of the boundary at "
                + "height 80: it is not more than the freeze period of 30 blocks ahead$"));
    }

    private static string Asks(string kind, int at, int version, int view) =>
        $"{{ at: {at}s, {kind}-version: {{ version: {version}, view: {view} }} }}";

    private static string ByVersion(string kind, int version, string old = Old, string? strategy = null) =>
        $"strategy: {{ name: {strategy ?? (kind is "protocol" ? "protocol-version" : "component-versions")} }}, "
        + $"images: [ {old}, {Image("new", "0.42.0", $"{kind}-versions: [0, 5], behaviours: [ {{ name: metering, "
            + $"sensitivity: 1, {kind}-version: {version} }} ]")} ], "
        + "initial: [ { image: new, of: { share: 100% } } ]";

    [TestCase("protocol", 3)]
    [TestCase("execution", 1)]
    public void A_version_within_the_safety_threshold_never_passes_and_a_second_attempt_does(string kind, int version)
    {
        string late = Asks(kind, 40, version, 75);
        Measurement run = AssertFlawless(Text(late, ByVersion(kind, version)));
        Assert.That(run.Upgrade!.Changes.Single(), Has.Property("SealedAt").Null.And.Property("Height").Null);
        Assert.That(Notes(Text(late, ByVersion(kind, version))), Does.Contain("nodes will reject view 75"));
        run = Measured(Text($"{late}, {Asks(kind, 60, version, 130)}", ByVersion(kind, version)));
        Assert.That((run["manifest-restarts"], run["upgrades-passed"]), Is.EqualTo((0, 1)));
        Assert.That(run.Upgrade!.Changes.Single().SealedAt, Is.GreaterThan(SimTime.FromSeconds(60)));
    }

    [Test]
    public void A_version_that_is_asked_for_before_the_last_is_active_is_rejected()
    {
        string text = Text($"{Asks("protocol", 20, 3, 90)}, {Asks("protocol", 30, 4, 130)}", ByVersion("protocol", 3));
        Measurement run = Measured(text);
        Assert.That((run["manifest-restarts"], run["upgrades-passed"], run["history-wrong"]), Is.EqualTo((0, 1, 0)));
        Assert.That(Notes(text), Does.Contain("nodes will reject version 4, as the chain has version 2 then; send it "
            + "once version 3 is active, after view 90"));
    }

    [Test]
    public void The_rules_of_a_version_are_those_of_the_image_that_has_any_for_it()
    {
        Measurement run = Measured(Text(Asks("protocol", 20, 3, 90),
            ByVersion("protocol", 3, "{ name: old, version: 0.41.0, protocol-versions: [0, 3] }")));
        Assert.That((run["manifest-restarts"], run["upgrades-passed"]), Is.EqualTo((0, 1)));
    }

    [Test]
    public void Readiness_activates_each_version_that_an_image_handles()
    {
        Measurement run = Measured(Text("", ByVersion("protocol", 3, strategy: "when-ready, share: 100%, within: 30")));
        Assert.That((run["manifest-restarts"], run["upgrades-passed"]), Is.EqualTo((0, 1)));
    }

    /// <summary>What <c>plan</c> calls certain happens, and so does what it has no note on.</summary>
    [Test]
    public void The_note_allows_for_the_blocks_until_execution_and_seal(
        [Values] bool isBoundary, [Values(1UL, 2UL, 3UL)] ulong seed)
    {
        string At(int mark) => isBoundary
            ? Text($"{Freeze}, {Boundary(40, mark)}", Hcu(Image("new", "0.42.0")), 90, seed)
            : Text(Asks("protocol", 40, 3, mark), ByVersion("protocol", 3), 90, seed);
        int[] marks = [.. Enumerable.Range(70, 25)];
        int certain = marks.Last(mark => Notes(At(mark)).Contains(" will re"));
        int safe = marks.First(mark => !Notes(At(mark)).Contains("the transaction"));
        Assert.That(safe - certain, Is.InRange(2, 12));
        Assert.That((Measured(At(certain))["upgrades-passed"], Measured(At(safe))["upgrades-passed"]),
            Is.EqualTo((0, 1)));
    }
}
