using System.Buffers.Binary;
using System.Text.Json.Nodes;

namespace FlowSim.Tests.Scenarios;

/// <summary>A plan from 0.49.0 to 0.50.0 against a snapshot at height 100,000. The upgrade is due four hours later,
/// which is 18,000 blocks.</summary>
public sealed class ActivationConflictTests
{
    private static readonly SomeSnapshot Mainnet = SomeSnapshot.Mainnet.Healthy;

    [TestCase("0.49.5@200000", 118_000, "^Do not begin: .*0.49.5 at height 200000. The beacon would be invalid")]
    [TestCase("0.49.5@200000", null, "^Conflict: .*about height 118000.*The beacon would be invalid")]
    [TestCase("0.49.5@105000", 118_000, "^Conflict: The current build 0.49.0 .* 13,000 blocks before the plan's")]
    [TestCase("0.50.0@105000", null, "^Conflict: The current build .*2 h 53 min before.* about 13,000 blocks")]
    [TestCase("0.49.5@99000", 118_000, "^Conflict: The current build .* have stopped")]
    [TestCase("0.51.0@118000", 118_000, "^Conflict: .*replaces the boundary of a newer release, 0.51.0")]
    [TestCase("0.51.0@200000", 118_000, "^Conflict: 0.50.0 is below the version boundary 0.51.0")]
    [TestCase("", 95_000, "^Do not begin: .*The contract rejects")]
    [TestCase("", 101_001, "^Do not begin: .*freeze period of 1000 blocks")]
    [TestCase("0.49.5@100500", 100_500, "^Conflict: .*The contract rejects")]
    public void An_hcu_conflicts(string boundaries, long? height, string text) =>
        Assert.That(Conflicts("hcu", boundaries, height), Has.Exactly(1).Items.And.All.Match(text));

    [TestCase("hcu", "", 101_002)]
    [TestCase("hcu", "0.50.0@118000", 118_000, Description = "governance has set the plan's boundary")]
    [TestCase("hcu", "0.50.0@100500", 100_500, Description = "and it is frozen by now")]
    [TestCase("hcu", "0.50.0@117000", null, Description = "at about the upgrade's time")]
    [TestCase("hcu", "0.49.5@118000", 118_000, Description = "a fixed release replaces its boundary")]
    [TestCase("hcu", "0.50.0@200000", 118_000, Description = "the upgrade is brought forward")]
    [TestCase("rolling", "", null)]
    [TestCase("spork", "0.50.0@200000", null)]
    public void No_conflict(string strategy, string boundaries, long? height) =>
        Assert.That(Conflicts(strategy, boundaries, height), Is.Empty);

    [TestCase("rolling", "0.50.0@105000", "Use --strategy hcu")]
    [TestCase("protocol-version", "0.50.0@200000", "Use --strategy hcu")]
    [TestCase("spork", "0.50.0@105000", "spork earlier")]
    public void Other_plans_have_no_stop_of_the_current_builds(string strategy, string boundaries, string advice) =>
        Assert.That(Conflicts(strategy, boundaries).Single(),
            Does.StartWith("Conflict: The current build 0.49.0").And.Contain(advice));

    [Test]
    public void A_pending_protocol_version_conflicts([Values("hcu", "rolling", "protocol-version", "spork")] string how)
    {
        Assert.That(Conflicts(how, "", activatesIn: 5_000).Single(),
            Does.Match("^Conflict: Protocol version 3 .*2 h 53 min before the upgrade's time.* exit there"));
        Assert.That(Conflicts(how, "", activatesIn: 0), Is.Empty, "the store keeps an upgrade that has activated");
    }

    [Test]
    public void A_spork_drops_a_version_that_would_activate_later() =>
        Assert.That(Conflicts("spork", "", activatesIn: 50_000).Single(), Does.Contain("will not take place"));

    [Test]
    public void Every_conflict_is_told_and_those_that_block_the_plan_come_first() => Assert.That(
        Conflicts("hcu", "0.49.5@105000 0.51.0@110000", 118_000, activatesIn: 5_000).Select(text => text[..22]),
        Is.EqualTo(["Do not begin: The plan", "Conflict: 0.50.0 is be", "Conflict: The current ",
            "Conflict: Protocol ver"]));

    /// <param name="boundaries">Those after 0.49.0, as in <c>0.50.0@9000</c>.</param>
    /// <param name="activatesIn">The views from the snapshot until protocol version 3; null for no upgrade.</param>
    private static string[] Conflicts(string strategy, string boundaries, long? height = null, int? activatesIn = null)
    {
        JsonNode root = JsonNode.Parse(Mainnet.Json)!, segment = root["SealingSegment"]!;
        segment["Blocks"]![1]!["Block"]!["Height"] = 100_000;
        root["SealedVersionBeacon"] = new JsonObject
        {
            ["VersionBoundaries"] = new JsonArray([.. $"0.49.0@50000 {boundaries}".Trim().Split(' ')
                .Select(boundary => boundary.Split('@'))
                .Select(parts => new JsonObject { ["Version"] = parts[0], ["BlockHeight"] = parts[1] })]),
        };
        if (activatesIn is { } views)
            segment["ProtocolStateEntries"]!["bb"]!["KVStore"]!["Data"] = PendingStore(Mainnet.View + (ulong)views);

        using RunbookFleet fleet = new(strategy, 10, [7, 7, 3, 3, 2]);
        using Written files = new Written().With("state.json", root.ToJsonString());
        Occasion occasion = fleet.Order.Occasion with
        {
            At = DateTime.UnixEpoch.AddSeconds(Mainnet.Now).AddHours(4),
            Height = height,
            Snapshot = SnapshotReader.ReadVersions(files.PathOf("state.json")),
        };
        return [.. ActivationConflicts.FindAll(occasion, fleet.Order.Plan, isSpork: strategy is "spork")
            .Select(conflict => conflict.Text)];
    }

    private static string PendingStore(ulong view)
    {
        byte[] number = new byte[8];
        BinaryPrimitives.WriteUInt64BigEndian(number, view);
        return Convert.ToBase64String(
        [
            0x81, 0xae, .. "VersionUpgrade"u8, 0x82, 0xa4, .. "Data"u8, 3, 0xae, .. "ActivationView"u8, 0xcf, .. number,
        ]);
    }
}
