namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>brief</c> where operators have days, and ask every day.</summary>
public sealed class BriefOfDaysTests
{
    private static readonly SimDuration Days = SimDuration.FromSeconds(14 * 86_400);

    /// <summary>Seven consensus nodes, and enough of the others.</summary>
    /// <param name="consensus">Weight and version of each.</param>
    /// <param name="others">What all others run.</param>
    private static string ListOf(string consensus, string others) => string.Join('\n',
    [
        "id,role,weight,region,operator,version",
        .. consensus.Split(' ').Select((node, i) => FormattableString.Invariant(
            $"c{i},consensus,{node.Split('@')[0]},us-east-1,a{i},{node.Split('@')[1]}")),
        .. "collection collection collection collection execution execution execution verification verification "
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Concat(["verification", "verification", "verification", "verification", "access"])
            .Select((role, i) => FormattableString.Invariant($"o{i},{role},100,us-east-1,b{i},{others}")),
    ]);

    private static RunbookRequest OrderOf(Written files, string strategy) => new(
        Inventory.Read(files.PathOf("nodes.csv"), "0.50.0"),
        StrategyRunbook.All.Single(one => one.Name.Equals(strategy, StringComparison.Ordinal)), Days,
        "mainnet-2025", 1);

    private const string SixNew = " 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0";

    /// <summary>Of 1,100, at most 165 may be outdated. The random beacon needs four of seven shares.</summary>
    [TestCase("500@0.49.0" + SixNew, "No. First upgrade consensus nodes with a total weight of at least 335.")]
    [TestCase("100@0.49.0" + SixNew,
        "Yes, after the last checks, if no other node is offline. Outdated nodes stop at that view.")]
    [TestCase("100@0.50.1" + SixNew, "Yes, after the last checks. All nodes are upgraded.")]
    [TestCase("10@0.49.0 10@0.49.0 10@0.49.0 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0",
        "Yes, after the last checks, if no other node is offline. Outdated nodes stop at that view.")]
    [TestCase("10@0.49.0 10@0.49.0 10@0.49.0 10@0.49.0 100@0.50.0 100@0.50.0 100@0.50.0",
        "No. First upgrade 1 more consensus node.")]
    public void Quorums_go_by_weight_and_newer_nodes_are_ready(string consensus, string verdict)
    {
        using Written files = new Written().With("nodes.csv", ListOf(consensus, "0.50.0"));
        RunbookRequest order = OrderOf(files, "protocol-version");
        Assert.That(new LateNodes(order).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void On_the_last_day_everybody_has_changed()
    {
        using Written files = new Written().With("nodes.csv", ListOf("100@0.50.0" + SixNew, "0.50.0"));
        Sheet sheet = files.SheetOf(Read("protocol-version", daysAgo: 1));
        Assert.That(sheet.Notes("May governance set the view today"),
            Is.EqualTo(["Yes, after the last checks. All nodes are upgraded."]));
        Assert.That(sheet.Steps().Select(step => step.Name), Has.Member("Set the view").And.No.Member("Restart"));
        Assert.That(() => Read("hcu", daysAgo: 1), Throws.TypeOf<ScenarioException>()
            .With.Message.EndsWith("all nodes run 0.50.0 already; name another version with --to"));
        Assert.That(() => Read("protocol-version", daysAgo: 20),
            Throws.TypeOf<ScenarioException>().With.Message.Contains(" UTC is in the past; "));

        RunbookRequest Read(string strategy, int daysAgo) => files.ReadOptions("--strategy", strategy, "--window",
            "14 days", "--at", FormattableString.Invariant($"{DateTime.UtcNow.AddDays(-daysAgo):yyyy-MM-dd HH:mm}"));
    }

    /// <summary>A list and a version that do not go together are no reason to say yes.</summary>
    [Test]
    public void Not_all_nodes_are_newer_than_what_is_asked_for()
    {
        using Written files = new Written().With("nodes.csv", ListOf("100@0.51.0", "0.51.0"));
        Assert.That(() => OrderOf(files, "protocol-version").Plan,
            Throws.TypeOf<ScenarioException>().With.Message.Contains("all nodes run versions newer than 0.50.0"));
    }

    /// <summary>Three phases of 10,000 views at 0.8 s, and not those of the simulated world.</summary>
    [Test]
    public void A_saved_state_says_how_long_keys_take()
    {
        DateTime read = new(2027, 1, 13, 0, 0, 0);
        ulong seconds = (ulong)(read - DateTime.UnixEpoch).TotalSeconds;
        SavedState saved = new(1_000_000, (long)seconds, 7, 1_715_999, 0,
            new EpochTiming(new View(1_000_000), new View(1_755_999), 604_800, seconds + 604_800), false)
        {
            DkgPhaseViews = 10_000,
        };
        using Written files = new Written().With("nodes.csv", ListOf("100@0.49.0" + SixNew, "0.49.0"));
        RunbookRequest order = OrderOf(files, "rolling");
        EpochAhead ahead = EpochAhead.At(read.AddHours(1), saved, order.ProfileLengths);
        order = order with { Occasion = order.Occasion with { At = read.AddHours(1), Epoch = ahead } };
        Assert.That(ahead.EpochsUntil(read.AddDays(14), order.ProfileLengths).Select(epoch =>
            (epoch.End - epoch.DkgStart, epoch.DkgEnd - epoch.DkgStart)), Is.EqualTo(Enumerable.Repeat(
                (TimeSpan.FromSeconds(32_000), TimeSpan.FromSeconds(24_000)), 2)));
        Assert.That(order.FirstState(Days), Is.Null);
    }
}
