namespace FlowSim.Tests.Scenarios;

/// <summary>The verb <c>brief</c>: from a node list to a page for operators.</summary>
public sealed class BriefTests
{
    private const string Nodes = """
        id,role,weight,region,operator,version
        c1,consensus,100,us-east-1,a,0.49.0
        c2,consensus,100,us-east-2,b,0.49.0
        c3,consensus,100,us-west-2,c,v0.49.0
        c4,consensus,100,eu-west-1,d,registry/consensus:v0.49.0
        l1,collection,100,us-east-1,a,0.49.0
        l2,collection,100,us-east-2,b,0.49.0
        l3,collection,100,us-west-2,c,0.49.0
        l4,collection,100,eu-west-1,d,0.48.0
        e1,execution,100,us-east-1,a,0.49.0
        e2,execution,100,us-east-2,a,0.49.0
        e3,execution,100,us-west-2,c,0.49.0
        v1,verification,100,us-east-1,a,0.49.0
        v2,verification,100,us-east-2,b,0.49.0
        v3,verification,100,us-west-2,c,0.49.0
        v4,verification,100,eu-west-1,d,0.49.0
        r1,access,100,us-east-1,a,0.49.0
        """;

    /// <summary>The list without some nodes.</summary>
    private static string Without(string ids) =>
        string.Join('\n', Nodes.Split('\n').Where(line => !ids.Contains(line[..2], StringComparison.Ordinal)));

    private static IEnumerable<string> Playbooks => StrategyRunbook.All.Select(playbook => playbook.Name);

    private static StrategyRunbook Named(string name) =>
        StrategyRunbook.All.Single(one => one.Name.Equals(name, StringComparison.Ordinal));

    [TestCaseSource(nameof(Playbooks))]
    public void Each_way_to_upgrade_is_an_ordinary_scenario(string name)
    {
        using Written files = new Written().With("nodes.csv", Nodes);
        string list = files.PathOf("nodes.csv");
        foreach (int minutes in (int[])[1, 30, 240, 300, 14 * 24 * 60])
        {
            string world = minutes is 30 ? "testnet-2026" : "mainnet-2025";
            RunbookRequest order = new(Inventory.Read(list, "0.50.0"), Named(name),
                SimDuration.FromSeconds(60 * minutes), world, 3);
            Assert.That(order.Plan.Steps.All(step => step.From <= step.Until), name);
            IReadOnlyList<PlannedRun> runs = Plan.Of(files.WritePlan(order));
            Assert.That(runs.Count(run => run.Scenario.Name is "as-planned"), Is.EqualTo(3));
            Assert.That(runs.Select(run => run.Id), Is.Unique, "what is otherwise makes other runs");
        }
    }

    [TestCase("c3,consensus,100,us-west-2,c,v0.49.0", "c3,consensus,100,us-west-2,c,latest",
        "nodes.csv:4:30: 'latest' is not a version; write for instance 0.49.0, or an image such as execution:v0.49.0")]
    [TestCase("c3,consensus,100,us-west-2,c,v0.49.0", "c3,consensus,100,mars,c,0.49.0",
        "nodes.csv:4:18: region 'mars'")]
    [TestCase("c3,consensus,100,us-west-2,c,v0.49.0", "c3,consensus,100,us-west-2,,0.49.0",
        "nodes.csv:4:28: c3 has no operator; write who runs it")]
    [TestCase("e2,execution,100,us-east-2,a,0.49.0\ne3,execution,100,us-west-2,c,0.49.0\n", "",
        "nodes.csv:1:1: a network needs at least 2 execution nodes for the receipts of a seal; the list has 1")]
    public void A_mistake_in_the_list_is_one_line(string from, string to, string message)
    {
        using Written files = new Written().With("nodes.csv", Nodes.Replace(from, to, StringComparison.Ordinal));
        (int code, string output, string error) = Brief(files, "--strategy", "hcu");
        Assert.That(error.Replace(files.Root + Path.DirectorySeparatorChar, "", StringComparison.Ordinal),
            Does.StartWith(message));
        Assert.That((code, output, error.Count(letter => letter == '\n')), Is.EqualTo((ExitCode.BadInput, "", 1)));
        Assert.That(Directory.Exists(files.PathOf("results")), Is.False, "nothing was written");
    }

    [Test]
    public void The_bootstrap_configuration_of_flow_go_is_a_node_list()
    {
        string list = Without("c2 c3 c4 l1 l2 l3 e3 v4");
        IEnumerable<string> nodes = list.Split('\n').Skip(1).Select((line, i) => FormattableString.Invariant(
            $$"""{ "Role": "{{line.Split(',')[1]}}", "Address": "10.0.0.{{i}}:3569", "Weight": 100 }"""));
        using Written files = new Written().With("nodes.csv", $"[{string.Join(",\n", nodes)}]");
        string[] options = ["--strategy", "rolling"];

        Assert.That(Brief(files, options).Error, Does.Contain("give one for all nodes with --from"));
        Assert.That(Brief(files, [.. options, "--from", "latest"]).Error, Does.Contain("--from: 'latest' is not"));
        TestedPlan plan = files.ResultOf(files.ReadOptions([.. options, "--from", "0.49.0"])).Plan;
        Assert.That(plan.Nodes.Select(node => node.Name), Has.Member("10.0.0.7:3569"));
        Assert.That(plan.Old.Version!.ToString(), Is.EqualTo("0.49.0"));
    }

    [Test]
    public void The_epoch_ends_after_the_upgrade()
    {
        using Written files = new Written().With("nodes.csv", Nodes);
        (int code, _, string error) = Brief(files, "--strategy", "hcu", "--at", "2999-01-13 14:00", "--epoch-ends",
            "2999-01-13 13:00");
        Assert.That((code, error), Is.EqualTo((ExitCode.BadInput, "--epoch-ends: the epoch ends before the upgrade "
            + "(--at); give the end of the epoch in which the upgrade takes place\n")));
    }

    [TestCase("--strategy", "hcuu",
        "--strategy: unknown strategy 'hcuu'; allowed: hcu, protocol-version, rolling, spork")]
    [TestCase("--window", "10s", "--window: 10s is out of range; allowed: 1m to 60 days")]
    [TestCase("--window", "2000", "--window: '2000' has no unit; write 2000m or 2000s")]
    [TestCase("--window", "0", "--window: '0' has no unit; write a duration from 1m to 60 days")]
    [TestCase("--window", "30", "--window: '30' has no unit; write 30m or 30h")]
    [TestCase("--window", "3 years", "--window: ")]
    [TestCase("--snapshot", "state.json", "--snapshot requires --at, the time of the upgrade")]
    [TestCase("--at", "2020-01-13 14:00", "--at: 2020-01-13 14:00 UTC is in the past; give the planned time")]
    [TestCase("--at", "14:00", "--at: '14:00' is not a UTC date and time such as \"2027-01-13 14:00\"")]
    [TestCase("--epoch-ends", "2027-01-13 14:00", "--epoch-ends requires --at, the time of the upgrade")]
    [TestCase("--chunks-affected", "1", "--chunks-affected: '1' has no unit; write 1% or 100%")]
    [TestCase("--chunks-affected", "101%", "--chunks-affected: ")]
    [TestCase("--replay-log", "none.log", "--replay-log: there is no file 'none.log'")]
    [TestCase("--emergency-sealing", "of", "--emergency-sealing: 'of' is neither on nor off")]
    [TestCase("--load-state", "2h", "--load-state: 2h is out of range; allowed: 1s to 1h")]
    [TestCase("--find-share", "1%", "--find-share sets the soak of execution nodes")]
    [TestCase("--height", "x", "--height: 'x' is not a whole number")]
    [TestCase("--profile", "mainnet-2024", "--profile: 'mainnet-2024' is not a built-in profile with all five roles; ")]
    public void A_mistake_in_an_option_is_one_line(string option, string value, string message)
    {
        using Written files = new Written().With("nodes.csv", Nodes);
        string[] strategy = option is "--strategy" ? [] : ["--strategy", "hcu"];
        (int code, string output, string error) = Brief(files, [.. strategy, option, value]);
        Assert.That(error, Does.StartWith(message).And.EndWith("\n"));
        Assert.That((code, output), Is.EqualTo((ExitCode.BadInput, "")));
    }

    /// <summary>Who is in no entry of 'initial' starts with the first image.</summary>
    [Test]
    public void Nodes_start_with_what_they_run_even_if_most_are_changed_already()
    {
        string changed = Nodes.Replace("v0.49.0", "0.50.0", StringComparison.Ordinal)
            .Replace("0.49.0", "0.50.0", StringComparison.Ordinal)
            .Replace("l1,collection,100,us-east-1,a,0.50.0", "l1,collection,100,us-east-1,a,0.49.0",
                StringComparison.Ordinal);
        using Written files = new Written().With("nodes.csv", changed);
        RunbookRequest order = new(Inventory.Read(files.PathOf("nodes.csv"), "0.50.0"), StrategyRunbook.All[0],
            SimDuration.FromSeconds(60), "mainnet-2025", 1);
        RunSpec spec = Plan.Of(files.WritePlan(order))[0].Spec;
        string[] runs = [.. spec.Nodes.Select((node, i) =>
            $"{node.Name} {spec.Upgrade!.Images[spec.Upgrade.Initial[i]].Version}")];
        Assert.That(runs, Has.Exactly(1).EqualTo("l1 0.49.0").And.Exactly(1).EqualTo("l4 0.48.0")
            .And.Exactly(14).EndsWith(" 0.50.0"));
    }

    [Test]
    public void Who_may_be_late_follows_from_quorums_and_draws()
    {
        string list = File.ReadAllText(Path.Combine(SchemaTests.Repository(), "docs", "examples", "next-upgrade.csv"));
        using Written files = new Written().With("nodes.csv", list);
        RunbookRequest order = new(Inventory.Read(files.PathOf("nodes.csv"), "0.50.0"), Named("protocol-version"),
            SimDuration.FromSeconds(14 * 86_400), "mainnet-2025", 1);
        LateNodes ready = new(order);
        Assert.That(((Role[])[Role.Consensus, Role.Execution, Role.Verification]).Select(ready.MaxOutdated),
            Is.EqualTo((int[])[14, 5, 2]));
        Assert.That(ready.MaxOutdated(Role.Collection), Is.InRange(6, 15), "between 15% of one cluster and of three");
        Assert.That(ready.Verdict, Does.StartWith("No. First "));
    }

    /// <summary>A saved protocol state tells of the epoch that the upgrade falls into, if that is a later one, too.
    /// </summary>
    [Test]
    public void The_epoch_is_that_of_the_day()
    {
        DateTime read = new(2027, 1, 13, 0, 0, 0);
        long seconds = (long)(read - DateTime.UnixEpoch).TotalSeconds;
        EpochLengths week =
            new(756_000, 604_800, 3_000, 1_000, 100_000) { StakingViews = 720_000, FatalShareWithoutKeys = 0.3 };
        // A day before its end, of which the keys take two hours.
        SavedState saved = new(1_648_000, seconds, 7, 1_719_999, 0,
            new EpochTiming(new View(1_000_000), new View(1_755_999), 604_800, (ulong)seconds + 86_400), false)
        { DkgPhaseViews = 3_000 };
        EpochAhead soon = EpochAhead.At(read.AddHours(1), saved, week);
        Assert.That((soon.DkgStart, soon.DkgEnd, soon.End),
            Is.EqualTo((read.AddHours(16), read.AddHours(18), read.AddDays(1))));
        EpochAhead later = EpochAhead.At(read.AddDays(2), saved, week);
        Assert.That((later.DkgStart, later.End), Is.EqualTo((read.AddDays(8).AddHours(-8), read.AddDays(8))));

        // In fallback the epoch is extended a threshold before its end, and again and again.
        EpochAhead fallback = EpochAhead.At(read.AddDays(2), saved with { IsFallback = true }, week);
        DateTime first = read.AddSeconds(86_400 - 800);
        Assert.That((fallback.IsFallback, fallback.End), Is.EqualTo((true, first.AddSeconds(2 * 80_000))));
        Assert.That(StateAt(soon, read.AddHours(15)), Is.EqualTo("{ view: 0, final-view: 40500, staking-ends: 4500 }"));
        Assert.That((StateAt(fallback, fallback.End.AddHours(-1)), StateAt(soon, read)),
            Is.EqualTo(("{ view: 0, final-view: 5500, phase: fallback }", (string?)null)));
        string? StateAt(EpochAhead epoch, DateTime begin) =>
            epoch.FirstState(begin, SimDuration.FromSeconds(7200), week) is { } state ? BlockText.FormatInline(state)
                : null;
    }

    [Test]
    public void Governance_may_set_the_view_once_enough_have_changed()
    {
        string done = Nodes.Replace("0.49.0", "0.50.0", StringComparison.Ordinal);
        foreach ((string list, string verdict) in ((string, string)[])
        [
            (done, "No. First upgrade 1 more collection node."),
            (done.Replace("0.48.0", "0.50.0", StringComparison.Ordinal),
                "Yes, after the last checks. All nodes are upgraded."),
            (done.Replace("0.48.0", "0.50.0", StringComparison.Ordinal)
                .Replace("c1,consensus,100,us-east-1,a,0.50.0", "c1,consensus,100,us-east-1,a,0.49.0",
                    StringComparison.Ordinal), "No. First upgrade 1 more consensus node."),
            (done.Replace("a,0.50.0", "a,0.49.0", StringComparison.Ordinal),
                "No. First upgrade 2 more collection nodes, 1 more consensus node, 1 more execution node and "
                    + "1 more access node."),
            (done.Replace("0.48.0", "0.50.0", StringComparison.Ordinal)
                .Replace("a,0.50.0", "a,0.49.0", StringComparison.Ordinal),
                "No. First upgrade 1 more collection node, 1 more consensus node, 1 more execution node and "
                    + "1 more access node."),
        ])
        {
            using Written files = new Written().With("nodes.csv", list);
            RunbookRequest order = new(Inventory.Read(files.PathOf("nodes.csv"), "0.50.0"), Named("protocol-version"),
                SimDuration.FromSeconds(14 * 86_400), "mainnet-2025", 1);
            Assert.That(new LateNodes(order).Verdict, Is.EqualTo(verdict));
        }
    }

    [Test]
    public void Times_are_those_of_the_day_if_it_is_known()
    {
        SimDuration minute = SimDuration.FromSeconds(60);
        Clock day = new("the height", new DateTime(2027, 1, 13, 14, 0, 0)), any = new("the height", null);
        Assert.That((day.Phrase(SimDuration.Zero - minute), any.Phrase(SimDuration.Zero - minute)),
            Is.EqualTo(("at 13:59", "1 min before the height")));
        Assert.That(day.Phrase(SimDuration.FromSeconds(3 * 86_400)), Is.EqualTo("at 2027-01-16 14:00"));
        Assert.That((day.Phrase(SimDuration.Zero), any.Phrase(SimDuration.Zero), any.Phrase(minute)),
            Is.EqualTo(("at 14:00", "at the height", "1 min after the height")));
    }

    private static (int Code, string Output, string Error) Brief(Written files, params string[] more)
    {
        using StringWriter output = new();
        using StringWriter error = new();
        int code = CommandLine.Run(["brief", files.PathOf("nodes.csv"), "--to", "0.50.0", "--workers", "1",
            "--out", files.PathOf("results"), .. more], output, error);
        return (code, output.ToString(), error.ToString());
    }
}
