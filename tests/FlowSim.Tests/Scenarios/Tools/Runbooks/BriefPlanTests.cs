namespace FlowSim.Tests.Scenarios;

/// <summary>The runbook of <c>brief</c> and its simulation describe the same plan, from each node's current version.
/// </summary>
public sealed class BriefPlanTests
{
    private const string Digest = "@sha256:abababababababababababababababababababababababababababababababab";

    private static readonly string[] Versions = ["0.48.2", "0.49.0", "0.50.0-rc.1", "0.50.0", "0.50.1", "0.51.0"];
    private static readonly string[] Flavours = ["", "", "", "-arm", "-without-adx", "-without-netgo-without-adx"];

    /// <summary>Every such plan has a runbook, too.</summary>
    [Test, Long]
    public void The_schedule_and_the_scenario_agree_for_random_fleets()
    {
        Random random = new(41);
        using Written files = new();
        HashSet<string> seen = [];
        for (int round = 0; round < Sizes.Of(40, full: 160); round++)
        {
            Node[] fleet = RandomFleet(random);
            RunbookRequest request = OrderOf(files, fleet, StrategyRunbook.All[round % StrategyRunbook.All.Count].Name);
            FleetSchedule plan;
            try
            {
                plan = request.Plan;
            }
            catch (ScenarioException)
            {
                Assert.That(request.Strategy.Name, Is.AnyOf("hcu", "protocol-version"), "others take every fleet");
                continue;
            }

            if (plan.Steps.Count == 0) continue;
            AssertAgreement(fleet, plan, files.ResultOf(request), $"round {round}");
            seen.UnionWith(plan.Steps.Select(step => step.Kind.ToString()));
            if (plan.IsDowngrade) seen.Add("downgrade");
            if (plan.KeptNewer.Any()) seen.Add("newer");
            if (plan.Steps.Any(step => step.OperatorLimits.Count > 0)) seen.Add("limit");
            if (plan.Steps.Any(step => step.Batches.Count > 0)) seen.Add("batches");
        }

        Assert.That(seen, Is.EquivalentTo(
            (string[])["Restart", "Revert", "AtHeight", "Spork", "downgrade", "newer", "limit", "batches"]));
    }

    [TestCase(5, 1), TestCase(8, 2), TestCase(9, 2), TestCase(19, 2)]
    public void One_operator_never_takes_all_verifiers_of_a_chunk_offline(int verifiers, int most)
    {
        using Written files = new();
        Node[] fleet = [.. NodesOf(4, 3, 3, verifiers, 1).Select(node => node with
        {
            Version = "0.49.0", Operator = node.Role == Role.Verification ? "one" : node.Operator,
        })];
        Assert.That(OrderOf(files, fleet, "rolling").Plan.Steps.SelectMany(step => step.Batches)
            .Single(batches => batches.Role == Role.Verification).MaxBatchSize, Is.EqualTo(most));
    }

    [TestCase("verificationB=0.50.0", "Upgraded too early", null)]
    [TestCase("executionB=0.50.0", "Upgraded too early", "^executionB .op1. must return to 0.49.0 now")]
    [TestCase("accessA=0.51.0", "Newer", "^The plan keeps accessA .op0.,")]
    [TestCase("consensusC=0.48.2", "Missed the last upgrade", "reach consensusC .op2..$")]
    [TestCase("executionA=0.49.0-arm", "Build suffixes", "the boundary is 0.50.0-arm, not 0.50.0")]
    public void An_HCU_names_the_nodes_with_unusual_versions(string others, string note, string? said)
    {
        using Written files = new();
        Assert.That(files.SheetOf(OrderOf(files, FleetOf("0.49.0", others), "hcu")).Notes(note).SingleOrDefault(),
            said is null ? Is.Null : Does.Match(said));
    }

    [TestCase("hcu"), TestCase("protocol-version"), TestCase("rolling")]
    public void A_runbook_asks_for_backups_and_an_alarm_before_a_recovery_needs_them(string strategy)
    {
        using Written files = new();
        Sheet sheet = files.SheetOf(OrderOf(files, FleetOf("0.49.0", ""), strategy));
        Assert.That(sheet.Step("Back up").Who, Does.Contain("execution and verification"));
        Assert.That(sheet.Step("Watch sealing").Otherwise, Does.Contain("2 min"));
    }

    /// <summary>The versions that each node starts in a run, after its current one.</summary>
    [TestCase("protocol-version", "0.50.0", "accessA=0.49.0", "accessA: 0.50.0")]
    [TestCase("hcu", "0.50.0", "accessA=0.49.0 consensusA=0.48.2", "accessA: 0.50.0")]
    [TestCase("rolling", "0.50.0", "consensusA=0.51.0 executionB=0.51.0", "consensusA: 0.50.0; executionB: 0.50.0")]
    [TestCase("rolling", "0.50.0", "consensusA=0.51.0 executionB=0.49.0", "executionB: 0.50.0")]
    [TestCase("hcu", "0.50.0", "executionB=0.51.0 executionC=0.49.0 consensusA=0.48.2 consensusB=0.48.2",
        "executionA: 0.49.0 0.50.0; executionB: 0.49.0 0.50.0; executionC: 0.50.0; "
            + "verificationA: 0.49.0 0.50.0; verificationB: 0.49.0 0.50.0; verificationC: 0.49.0 0.50.0")]
    [TestCase("hcu", "0.49.0", "verificationA=0.50.0 verificationB=0.50.0",
        "accessA: 0.50.0; executionA: 0.50.0; executionB: 0.50.0; executionC: 0.50.0; verificationC: 0.50.0")]
    public void Only_the_nodes_in_the_schedule_restart(string strategy, string usual, string others, string expected)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, FleetOf(usual, others), strategy, minutes: 2);
        RunSpec spec = Plan.Of(files.WritePlan(request))[0].Spec;
        Starts starts = new();
        Simulation.Run(spec, [starts]);
        Assert.That(string.Join("; ", starts.Seen.GroupBy(start => start.Node).Where(group => group.Count() > 1)
            .Select(group => $"{spec.Nodes[group.Key].Name}: "
                + string.Join(' ', group.Skip(1).Select(start => spec.Upgrade!.Images[start.Image].Version)))
            .Order(StringComparer.Ordinal)), Is.EqualTo(expected));
    }

    /// <summary>Ten seconds are 12 blocks of 0.8 s.</summary>
    [TestCase("together", -12)]
    [TestCase("at-height", 0)]
    public void A_script_waits_for_the_same_block_in_the_runbook_and_the_scenario(string name, int offset)
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, FleetOf("0.49.0", ""), "hcu");
        BriefResult result = files.ResultOf(request with
        {
            Occasion = request.Occasion with { Height = 9_000 },
            Timing = VerifierTiming.Candidates(request).Single(timing => timing.Name == name),
        });
        Assert.That(BriefSheet.Of(result).Steps().Single(step => step.Who is Actor.Verification).Command,
            Does.EndWith($" finalized {9_000 + offset} && RESTART"));
        Assert.That((long)result.Plan.Upgrade.Rollouts[0].NotBefore!.Value.Value - (long)result.Plan.Height!.Value,
            Is.EqualTo(offset));
    }

    [TestCase("registry.example/consensus:v0.50.0-without-adx", "0.50.0", "-without-adx")]
    [TestCase("v0.50.0-without-netgo-without-adx", "0.50.0", "-without-netgo-without-adx")]
    [TestCase("0.33.1-without-netgo", "0.33.1", "-without-netgo")]
    [TestCase(" registry.example:5000/access:v0.50.0-rc.1-arm" + Digest, "0.50.0-rc.1", "-arm")]
    [TestCase("v0.50.0-warm", "0.50.0-warm", "")]
    [TestCase("registry.example:5000/access" + Digest, null, "")]
    [TestCase("sha256:0123", null, "")]
    public void An_image_has_a_version_and_a_flavour(string text, string? version, string flavour)
    {
        var image = NodeImage.Parse(text);
        Assert.That((image.Version?.ToString(), image.BuildSuffix), Is.EqualTo((version, flavour)));
    }

    [Test]
    public void Any_text_is_an_image_or_has_no_version()
    {
        Random random = new(7);
        string[] pieces = ["v", "0.50.0", "-", "+", ".", ":", "@", "/", " ", "-arm", "-without-adx", "sha256:ab", "\n"];
        int read = 0;
        for (int i = 0; i < 5_000; i++)
        {
            string text = string.Concat(random.GetItems(pieces, random.Next(5)));
            if (NodeImage.Parse(text) is not { Version: { } version } image) continue;
            Assert.That(NodeImage.ReportedVersion(version, "-arm"), Is.Not.Null, text);
            Assert.That(text, Does.Contain(version + image.BuildSuffix).Or.Contain(" ").Or.Contain("\n"));
            read++;
        }

        Assert.That(read, Is.GreaterThan(100));
    }

    [Test]
    public void Flavours_of_the_target_are_upgraded()
    {
        using Written files = new();
        RunbookRequest request = OrderOf(files, FleetOf("0.50.0",
            "consensusA=v0.50.0-without-adx consensusB=v0.50.0-arm"), "protocol-version");
        Assert.That((request.Plan.Steps.Count, request.Inventory.HasNoOlderNodes), Is.EqualTo((0, true)));
    }

    [TestCase("executionA=0.49.0", "0.50.0")]
    [TestCase("consensusA=0.49.0-arm", "0.50.0")]
    [TestCase("executionA=0.49.0-without-adx", "0.50.0-without-adx")]
    [TestCase("executionA=0.49.0-without-adx accessA=0.49.0-arm", "0.50.0-arm")]
    [TestCase("executionA=0.50.0-rc.1-without-adx accessA=0.49.0-arm", "0.50.0-without-adx")]
    public void The_boundary_admits_every_new_build(string others, string boundary)
    {
        using Written files = new();
        Assert.That(OrderOf(files, FleetOf("0.49.0", others), "hcu").Plan.Boundary!.ToString(), Is.EqualTo(boundary));
    }

    [Test]
    public void A_release_candidate_that_the_boundary_admits_is_not_the_release()
    {
        using Written files = new();
        Node[] fleet = FleetOf("0.49.0", "executionA=0.49.0-arm consensusA=0.50.0-rc.1");
        Assert.That(files.SheetOf(OrderOf(files, fleet, "hcu")).Title, Does.EndWith("to 0.50.0"));
    }

    [Test]
    public void A_bare_digest_takes_its_tag_from_another_node_or_the_target()
    {
        using Written files = new();
        Inventory inventory = OrderOf(files, FleetOf("0.49.0", $"consensusA=consensus:v0.48.2-arm{Digest} "
            + $"consensusB=consensus{Digest} accessA=access@sha256:cd"), "rolling", to: "access:v0.50.0@sha256:CD")
            .Inventory;
        Assert.That(inventory.Nodes.Where(node => node.Name is "accessA" or "consensusB")
            .Select(node => $"{inventory.CurrentVersionOf(node)}{inventory.BuildSuffixOf(node)}"),
            Is.EqualTo((string[])["0.50.0", "0.48.2-arm"]));
    }

    [TestCase("rolling", "0.49.0", "accessA=access" + Digest, "an image digest does not name a version")]
    [TestCase("rolling", "0.49.0" + Digest, "accessA=0.48.2" + Digest, "is tagged 0.49.0 here and 0.48.2 elsewhere")]
    [TestCase("rolling", "49.00.00", "", "made by a spreadsheet")]
    [TestCase("hcu", "0.51.0", "", "0.50.0 is a downgrade from 0.51.0")]
    [TestCase("hcu", "0.51.0", "verificationA=0.48.2", "0.50.0 is a downgrade from 0.51.0")]
    [TestCase("hcu", "0.50.0", "accessA=0.51.0", "0.50.0 is a downgrade from 0.51.0")]
    [TestCase("hcu", "0.50.0", "consensusA=0.49.0", "an HCU restarts no others")]
    [TestCase("hcu", "0.50.0-rc.1-arm", "", "no version boundary stops 0.50.0-rc.1-arm and admits 0.50.0-arm")]
    public void A_plan_that_cannot_work_is_refused(string strategy, string usual, string others, string cause)
    {
        using Written files = new();
        Assert.That(() => OrderOf(files, FleetOf(usual, others), strategy).Plan,
            Throws.TypeOf<ScenarioException>().With.Message.Contains(cause));
    }

    private static void AssertAgreement(Node[] fleet, FleetSchedule plan, BriefResult result, string round)
    {
        RunSpec spec = result.Plan.Run.Spec;
        UpgradeSpec upgrade = spec.Upgrade!;
        Assert.That(spec.Nodes.Select((node, i) => (node.Name, upgrade.InitialImageOf(i).Version!.ToString())),
            Is.EquivalentTo(fleet.Select(node => (node.Name, InitialVersion(node)))), round);
        Assert.That(Simulated(spec), Is.EquivalentTo(
            from step in plan.Steps
            from node in step.Nodes
            let batches = step.Batches.SingleOrDefault(one => one.BatchCount > 1 && one.Nodes.Contains(node))
            let limit = step.OperatorLimits.SingleOrDefault(one => one.Nodes.Contains(node))
            select $"{node.Name} {step.Version} {batches?.MaxBatchSize ?? limit?.MaxOffline}"), round);

        Sheet sheet = BriefSheet.Of(result);
        Assert.That(sheet.Title, Does.StartWith(plan.IsDowngrade ? "Downgrade" : "Upgrade").And.EndWith("to 0.50.0"),
            round);
        Assert.That(sheet.Steps().Count(step => step.Name is "Restart"), Is.EqualTo(upgrade.Rollouts.Count), round);
        if (upgrade.Strategy is not HeightCoordinatedUpgrade) return;

        // Real nodes compare their whole tag with the boundary that the page names.
        var boundary = SemanticVersion.Parse(sheet.Step("Set the boundary").Action.Split("require ")[1].Split(' ')[0]);
        foreach (Node node in fleet.Where(node => node.Role == Role.Execution))
        {
            string before = plan.NodesIn(StepKind.Revert).Any(early => early.Name == node.Name)
                ? plan.PreviousVersion.ToString() : node.Version;
            Assert.That(SemanticVersion.Parse(before + node.Flavour)!.CompareTo(boundary), Is.Negative, round);
            Assert.That(SemanticVersion.Parse("0.50.0" + node.Flavour)!.CompareTo(boundary), Is.Not.Negative, round);
        }

        // The boundary 0.50.0-arm admits a release candidate, which must not pass for the release.
        string InitialVersion(Node node) => node.Version is "0.50.0-rc.1" && plan.Boundary?.ToString() is "0.50.0-arm"
            ? plan.PreviousVersion.ToString() : node.Version;
    }

    /// <summary>Each start that a scenario plans: node, version, and how many may be offline.</summary>
    private static IEnumerable<string> Simulated(RunSpec spec)
    {
        UpgradeSpec upgrade = spec.Upgrade!;
        foreach (Rollout rollout in upgrade.Rollouts)
        {
            int[] members = rollout.Nodes.Members.ToArray();
            long? most = rollout.Waves is [Wave.Canaries first, ..] ? first.PerRole : rollout.MaxOfflinePerMillion
                * spec.Nodes.Count(node => node.Role == spec.Nodes[members[0]].Role) / 1_000_000;
            foreach (int node in members) yield return Line(node, rollout.Image, most);
        }

        for (int node = 0; node < spec.Nodes.Count; node++)
        {
            if (upgrade.Strategy.Spork is { } spork)
                yield return Line(node, spork.Image, null);
            if (upgrade.Strategy is HeightCoordinatedUpgrade && spec.Nodes[node].Role == Role.Execution)
                yield return Line(node, upgrade.Releases[0].Image, null);
        }

        string Line(int node, int image, long? most) =>
            $"{spec.Nodes[node].Name} {upgrade.Images[image].Version} {most}";
    }

    private static Node[] RandomFleet(Random random)
    {
        string usual = random.GetItems(["0.49.0", "0.49.0", "0.50.0", "0.51.0"], 1)[0];
        double mixed = random.GetItems([0, 0.1, 0.5], 1)[0];
        return
        [
            .. NodesOf(4 + random.Next(4), 3 + random.Next(4), 2 + random.Next(4), 3 + random.Next(4), 2).Select(node =>
                node with
                {
                    Operator = $"op{random.Next(4)}",
                    Version = random.NextDouble() < mixed ? Versions[random.Next(Versions.Length)] : usual,
                    Flavour = Flavours[random.Next(Flavours.Length)],
                }),
        ];
    }

    /// <summary>A small fleet on one version, but for some nodes given as <c>name=version</c>.</summary>
    private static Node[] FleetOf(string usual, string others) =>
    [
        .. NodesOf(4, 3, 3, 3, 1).Select(node => node with
        {
            Version = others.Split(' ').Select(other => other.Split('='))
                .FirstOrDefault(other => other[0] == node.Name)?[1] ?? usual,
        }),
    ];

    private static IEnumerable<Node> NodesOf(params int[] counts) =>
        ((Role[])[Role.Consensus, Role.Collection, Role.Execution, Role.Verification, Role.Access]).Zip(counts)
            .SelectMany(role => Enumerable.Range(0, role.Second).Select(i =>
                new Node($"{NodesFormat.NameOf(role.First)}{(char)('A' + i)}", role.First, $"op{i}", "", "")));

    private static RunbookRequest OrderOf(
        Written files, Node[] fleet, string strategy, int minutes = 10, string to = "0.50.0")
    {
        files.With("nodes.csv", "id,role,weight,region,operator,version\n" + string.Concat(fleet.Select(node =>
            $"{node.Name},{NodesFormat.NameOf(node.Role)},100,us-east-1,{node.Operator},"
                + $"{node.Version}{node.Flavour}\n")));
        var inventory = Inventory.Read(files.PathOf("nodes.csv"), to);
        StrategyRunbook runbook = StrategyRunbook.All.Single(candidate => candidate.Name == strategy);
        return new RunbookRequest(inventory, runbook.For(inventory), SimDuration.FromSeconds(60 * minutes),
            "mainnet-2025", 1);
    }

    private sealed record Node(string Name, Role Role, string Operator, string Version, string Flavour);

    private sealed class Starts : IProbe
    {
        public List<(int Node, int Image)> Seen { get; } = [];

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Runs runs) Seen.Add((entry.Node.Index, runs.Image));
        }
    }
}
