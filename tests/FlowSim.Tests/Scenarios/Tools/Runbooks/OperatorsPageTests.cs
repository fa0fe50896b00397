namespace FlowSim.Tests.Scenarios;

/// <summary>Whoever does what the operators' page says does the right thing.</summary>
public sealed class OperatorsPageTests
{
    /// <summary>Three of five verification nodes missed the last change.</summary>
    private const string Nodes = """
        id,role,weight,region,operator,version
        consensus-1,consensus,100,us-east-1,Ada,0.49.0
        consensus-2,consensus,100,us-east-2,Ben,0.49.0
        consensus-3,consensus,100,us-west-2,Cleo,0.49.0
        consensus-4,consensus,100,eu-west-1,Dario,0.49.0
        collection-1,collection,100,us-east-1,Ada,0.49.0
        execution-1,execution,100,us-east-1,Ada,0.49.0
        execution-2,execution,100,us-east-2,Ben,0.49.0
        execution-3,execution,100,us-west-2,Cleo,0.49.0
        verification-1,verification,100,us-east-1,Ada,0.49.0
        verification-2,verification,100,us-east-2,Ada,0.49.0
        verification-3,verification,100,us-west-2,Cleo,0.48.2
        verification-4,verification,100,eu-west-1,Dario,0.48.2
        verification-5,verification,100,eu-west-1,Eve,0.48.2
        access-1,access,100,us-east-1,Ada,0.49.0
        """;

    /// <summary>The three miss this one too. The drain waits, and then falls back on emergency sealing.</summary>
    /// <remarks>Sealing stalls only if an affected chunk is assigned to exactly those three, as in most runs.</remarks>
    [Test, Long]
    public void What_it_says_of_refusing_verifiers_brings_seals_back()
    {
        using Written files = new Written().With("nodes.csv", Nodes);
        using StringWriter output = new();
        using StringWriter error = new();
        // Comparing the procedures takes most of the time. HaltRiskTests checks the choice on given runs.
        string[] procedure = Sizes.Of<string[]>(["--procedure", "drain"], full: []);
        int code = CommandLine.Run(["brief", files.PathOf("nodes.csv"), "--to", "0.50.0", "--strategy", "hcu",
            "--window", "2m", "--seeds", "1", "--workers", "1", "--out", files.PathOf("results"),
            "--chunks-affected", "10%", "--emergency-sealing", "off", "--profile", "testnet-2026",
            "--height", "1500", "--at", "2999-01-13 14:00", "--call", "Grace", "--announced", "the forum",
            .. procedure], output, error);
        Assert.That((code, error.ToString()), Is.EqualTo((ExitCode.Ok, "")));
        string[] page = File.ReadAllLines(files.PathOf("results/nodes-hcu/brief.md"));
        Assert.That(page, Has
            .Member("| Ada | execution-1 | verification-1 and 2 | access-1 |")
            .And.Member("| Eve |  | verification-5 |  |")
            .And.Member("- **If something goes wrong, call:** Grace").And.Member("- **Announced in:** the forum"));
        Assert.That(page, Has.One.Match("Never start 0.50.0 on a backup from before the height.* Start 0.49.0, wait"));
        Assert.That(page, Has.One.Match("Will the network halt.* If the release changes 10 % of chunks")
            .And.Some.Contains("no chunk in 4 runs could have halted sealing")
            .And.One.Contains(" sealed 1499 && RESTART"), "the table follows the comparison");
        Assert.That(files.PathOf("results/nodes-hcu/watch-height.sh"), Does.Exist);
        string row = page.Single(line => line.Contains("nodes report a chunk fault", StringComparison.Ordinal));
        Assert.That(row, Does.Contain("Do not roll back the upgrade."));
        string[] evidence = File.ReadAllLines(files.PathOf("results/nodes-hcu/brief-evidence.md"));
        Assert.That(evidence, Has.One.Contains(Sizes.Of("'drain' was set with", full: "drain (this plan)")));
        Assert.That(evidence, Has.One.Match(
            @"If verification-3, 4 and 5 miss this upgrade too((?!\. If ).)* sealed without verification"));
        Assert.That(output.ToString(), Does.Not.Contain("to fill in").And.Contain(Headlines.DrainTradeOff));
        Assert.That(evidence,
            Has.One.Match(@"^\| If 0.50.0 has a bug that all nodes share.*\| 0 of 1 .*\| 1 of 1 \|$"));
        Assert.That(page,
            Has.One.Match("Expected downtime.*ledger service, and a script restarts them on an instant signal"));
    }

    /// <summary>What operators see differs with the cause, and so does what they do.</summary>
    [TestCase(Role.Verification, true, "Do not roll back the upgrade")]
    [TestCase(Role.Execution, true, "Revert these nodes to 0.49.0")]
    [TestCase(Role.Execution, false, "0.50.0 has a bug")]
    [TestCase(Role.Consensus, false, "Start them with 0.50.0")]
    public void A_remedy_follows_from_the_cause(Role role, bool isExposed, string remedy)
    {
        using Written files = new Written().With("nodes.csv", Nodes);
        RunbookRequest order = new(Inventory.Read(files.PathOf("nodes.csv"), "0.50.0"), StrategyRunbook.All[0],
            SimDuration.FromSeconds(600), null, null, "mainnet-2025", 1);
        bool isWrong = role != Role.Consensus;
        Measurement run = new(new RunKey("s", "a", 1), [new MetricValue(MissingApproval.Kind.Name, 1)],
            new DurationHistogram(), new ViewSeries(1, []))
        {
            UnsealedSince = SimTime.Zero,
            Starts =
            [
                new ProcessStart(RejoinClass.First, "some-1", role, "v0-49-0", 0, 0, false)
                {
                    DivergenceHeight = isWrong ? 90UL : null, ExposedBlocks = isExposed ? 1 : 0,
                    EndedBy = isWrong ? null : StopCause.Outdated,
                },
            ],
        };
        Cause cause = Cause.Of(run)!;
        Assert.That(cause.Remedy(order), Does.StartWith(remedy));
        Assert.That(Cause.All.Select(one => one.DescribeSymptom(order)), Is.Unique);
        Assert.That(Cause.Of(run with { Starts = [] }), Is.Null, "what runs do not show is not guessed");
    }
}
