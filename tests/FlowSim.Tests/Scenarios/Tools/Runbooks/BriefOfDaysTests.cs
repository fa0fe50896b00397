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
        StrategyRunbook.All.Single(one => one.Name.Equals(strategy, StringComparison.Ordinal)), Days, null, null,
        "mainnet-2025", 1);

    private const string SixNew = " 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0";

    /// <summary>Of 1,100, at most 165 may be outdated. The random beacon needs four of seven shares.</summary>
    [TestCase("500@0.49.0" + SixNew, "No. First upgrade consensus nodes with a total weight of at least 335.")]
    [TestCase("100@0.49.0" + SixNew,
        "Yes, after the last check. Outdated nodes stop at that view, and the network stays live.")]
    [TestCase("100@0.50.1" + SixNew, "Yes, after the last check. All nodes are upgraded.")]
    [TestCase("10@0.49.0 10@0.49.0 10@0.49.0 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0",
        "Yes, after the last check. Outdated nodes stop at that view, and the network stays live.")]
    [TestCase("10@0.49.0 10@0.49.0 10@0.49.0 10@0.49.0 100@0.50.0 100@0.50.0 100@0.50.0",
        "No. First upgrade 1 more consensus node.")]
    public void Quorums_go_by_weight_and_newer_nodes_are_ready(string consensus, string verdict)
    {
        using Written files = new Written().With("nodes.csv", ListOf(consensus, "0.50.0"));
        RunbookRequest order = OrderOf(files, "protocol-version");
        Assert.That(new LateNodes(order, order.Clusters).Verdict, Is.EqualTo(verdict));
    }

    /// <summary>Nothing that minutes show is said of days.</summary>
    [TestCase("rolling", "Unlikely, if all goes as planned. The limit on offline consensus nodes keeps their quorum.")]
    [TestCase("protocol-version", "Unlikely, if all goes as planned. The limit on offline consensus nodes")]
    [TestCase("spork", "Yes, as planned: no new blocks for about 14 days.")]
    public void Days_are_answered_by_closed_forms(string strategy, string answer)
    {
        using Written files = new Written().With("nodes.csv",
            ListOf("100@0.49.0 100@0.49.0 100@0.49.0 100@0.49.0 100@0.49.0 100@0.49.0 100@0.49.0", "0.49.0"));
        RunbookRequest order = OrderOf(files, strategy);
        Measurement run = new(new RunKey("s", "a", 1),
            [new MetricValue(DivergenceMetrics.FinalityDowntime.Name, 1.21e6)],
            new DurationHistogram(), new ViewSeries(1, []));
        RunbookResult planned = new(new RunbookScenario("as-planned", "") { Length = SimDuration.Zero }, [run]);
        Preparations checks = new(order, order.Clusters);
        Assert.That(new CompressedHaltAnswer(order, planned, checks).Text, Does.StartWith(answer));
        RunbookResult stuck = planned with { Runs = [run with { UnsealedSince = SimTime.Zero }] };
        if (strategy is "spork")
            Assert.That(new CompressedHaltAnswer(order, stuck, checks).Text,
                Does.StartWith(HaltAnswer.NoRecoveryAnswer));
        else
            Assert.That(new CompressedHaltAnswer(order, stuck, checks).Text,
                Does.StartWith("Possibly, and without recovering: "
                + "that happened in 1 of 1 run.").And.Not.Contain("Unlikely"));
    }

    [TestCase("500@0.50.0 100@0.49.0 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0 100@0.50.0", 0)]
    [TestCase("500@0.49.0" + SixNew, 1)]
    public void Only_nodes_that_still_restart_can_stop_blocks(string consensus, double chance)
    {
        using Written files = new Written().With("nodes.csv", ListOf(consensus, "0.49.0"));
        RunbookRequest order = OrderOf(files, "rolling");
        Assert.That(new Preparations(order, order.Clusters).StallChance, Is.EqualTo(chance).Within(1e-9));
    }

    [Test]
    public void On_the_last_day_everybody_has_changed()
    {
        using Written files = new Written().With("nodes.csv", ListOf("100@0.50.0" + SixNew, "0.50.0"));
        string yesterday = DateTime.UtcNow.AddDays(-1).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        (int code, string output, string error) = Brief(files, "protocol-version", yesterday);
        Assert.That((code, error), Is.EqualTo((ExitCode.Ok, "")));
        Assert.That(output,
            Does.StartWith("May governance set the view today? Yes, after the last check. All nodes are upgraded."));
        Assert.That(File.ReadAllText(files.PathOf("results/nodes-protocol-version/brief.md")),
            Does.Contain("Yes, after the last check. All nodes are upgraded."));
        Assert.That(Brief(files, "hcu", yesterday).Error, Does.EndWith("all nodes run 0.50.0 already; name another "
            + "version with --to\n"));

        string before = DateTime.UtcNow.AddDays(-20).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        Assert.That(Brief(files, "protocol-version", before).Error, Does.Contain(" UTC is in the past; "));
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
        RunbookRequest order = OrderOf(files, "rolling") with { At = read.AddHours(1) };
        order = order with { Epoch = EpochAhead.At(order.At!.Value, saved, order.ProfileLengths) };
        Assert.That(order.Epoch!.EpochsUntil(read.AddDays(14), order.ProfileLengths).Select(epoch =>
            (epoch.End - epoch.DkgStart, epoch.DkgEnd - epoch.DkgStart)), Is.EqualTo(Enumerable.Repeat(
                (TimeSpan.FromSeconds(32_000), TimeSpan.FromSeconds(24_000)), 2)));
        Assert.That((order.HasProfileDkgLength, order.FirstState(Days)), Is.EqualTo((false, (YamlMapping?)null)));
    }

    private static (int Code, string Output, string Error) Brief(Written files, string strategy, string at)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(["brief", files.PathOf("nodes.csv"), "--to", "0.50.0", "--strategy", strategy,
            "--window", "14 days", "--at", at, "--out", files.PathOf("results")], output, error);
        return (code, output.ToString(), error.ToString());
    }
}
