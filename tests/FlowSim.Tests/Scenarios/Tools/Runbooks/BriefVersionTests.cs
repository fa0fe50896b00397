using System.Text.Json.Nodes;
using FlowSim.Tests.Upgrades;

namespace FlowSim.Tests.Scenarios;

/// <summary>A runbook guesses no protocol version, and respects the snapshot's version boundaries.</summary>
public sealed class BriefVersionTests
{
    private static readonly int[] Counts = [7, 7, 3, 3, 2];

    [Test, Long]
    public void An_unsupported_protocol_version_halts_finalization() => Assert.That(
        Harm.EndsHalted(new RunbookWorld(
        RunbookWorld.Script("duration: 3m", "upgrade: { images: [ { name: release, version: 0.50.0 } ], strategy: "
            + "{ name: protocol-version } }", "protocol: { staking-views: 720000, safety-threshold: 20, governance: "
            + "[ { at: 10s, protocol-version: { version: 3, view: 80 } } ] }")).Measured));

    [TestCase(null, BriefSheet.Blank, 10), TestCase(3L, "3", 14 * 24 * 60)]
    public void The_version_is_the_users_and_the_view_depends_on_its_test(long? version, string shown, int minutes)
    {
        using RunbookFleet fleet = new("protocol-version", minutes, Counts);
        fleet.Order = fleet.Order with { Occasion = fleet.Order.Occasion with { ProtocolVersion = version } };
        Sheet sheet = fleet.Sheet;
        Assert.That(sheet.Step("Set the view").Action, Does.Contain($"activate version {shown} at least"));
        Assert.That(sheet.Step("Check the build").Text, Does.Match($"test network .* version {shown}.*Set no view"));
    }

    /// <summary>The target is 0.50.0, and the snapshot's newest block has height 1,000.</summary>
    [TestCase("rolling", "0.51.0", "0.51.0-rc.1", 1_000, "Do not begin: 0.50.0 is below")]
    [TestCase("rolling", "0.51.0", "0.51.0", 1_001, "Conflict: 0.50.0 is below")]
    [TestCase("rolling", "0.49.0-arm", "0.50.0-rc.1", 900, "Do not begin: 0.50.0-arm is below")]
    [TestCase("protocol-version", "0.50.0", "0.50.1", 900, "Do not begin")]
    [TestCase("protocol-version", "0.49.0", "0.50.1", 9_000, "Conflict: 0.50.0 is below")]
    [TestCase("hcu", "0.49.0-arm", "0.50.0", 9_000, "Conflict: 0.50.0-arm is below")]
    [TestCase("spork", "0.51.0", "0.51.0", 900, "Conflict: 0.50.0 is below")]
    [TestCase("hcu", "0.49.0", "0.50.0", 9_000, null)]
    [TestCase("rolling", "0.51.0", "0.50.0", 900, null)]
    public void A_conflict_is_in_the_runbook_and_a_certain_one_replaces_it(
        string strategy, string current, string least, int height, string? said)
    {
        using RunbookFleet fleet = new(strategy, 10, Counts, edit: row => row.Replace("0.49.0", current));
        using Written files = new Written().With("state.json", Snapshot(least, height));
        SnapshotVersions snapshot = SnapshotReader.ReadVersions(files.PathOf("state.json"));
        fleet.Order = fleet.Order with { Occasion = fleet.Order.Occasion with { Snapshot = snapshot } };
        Sheet sheet = fleet.Sheet;
        bool isBlocked = said?.StartsWith("Do not", StringComparison.Ordinal) is true;
        Assert.That(sheet.Lead, Does.StartWith(said ?? "As planned"));
        Assert.That(sheet.Steps().Any(), Is.EqualTo(!isBlocked));
    }

    [TestCase("0.51.0-rc.1", "rolling", @"^0 .*\nDo not begin: .* boundary 0.51.0-rc.1 of height 900")]
    [TestCase("new", "rolling", @"^2 .*VersionBoundaries\[1\].Version must be a version")]
    [TestCase("0.49.0", "rolling --protocol-version 3", "^2 --protocol-version requires")]
    [TestCase("0.49.0", "protocol-version --protocol-version 2", "^2 .*the snapshot has version 2")]
    [TestCase("0.49.0", "protocol-version --protocol-version 4", "^2 .*nodes would ignore 4")]
    public void The_command_reads_the_snapshot(string least, string options, string said)
    {
        using RunbookFleet fleet = new("rolling", 10, Counts);
        using Written files = new Written().With("state.json", Snapshot(least, 900));
        using StringWriter text = new();
        int code = CommandLine.Run(["brief", fleet.Order.Inventory.File, "--to", "0.50.0", "--at", "2199-01-13 14:00",
            "--snapshot", files.PathOf("state.json"), "--out", files.PathOf("results"), "--strategy",
            .. options.Split(' ')], text, text);
        Assert.That(FormattableString.Invariant($"{code} {text}"), Does.Match(said));
    }

    /// <summary>A snapshot at height 1,000 with one version boundary.</summary>
    internal static string Snapshot(string least, int height)
    {
        JsonNode root = JsonNode.Parse(SomeSnapshot.Mainnet.Healthy.Json)!;
        root["SealingSegment"]!["Blocks"]![1]!["Block"]!["Height"] = 1_000;
        root["SealedVersionBeacon"] = new JsonObject
        {
            ["VersionBoundaries"] = new JsonArray(new JsonObject { ["BlockHeight"] = 0, ["Version"] = "0.0.0" },
                new JsonObject { ["BlockHeight"] = height, ["Version"] = least }),
        };
        return root.ToJsonString();
    }
}
