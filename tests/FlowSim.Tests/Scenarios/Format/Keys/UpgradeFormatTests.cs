namespace FlowSim.Tests.Scenarios;

/// <summary>Upgrades in scenario files: what they mean, and what is refused.</summary>
public sealed class UpgradeFormatTests
{
    internal const string Good = """
        format: 2
        scenarios:
          - name: first
            question: Why?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 4, execution: 4, verification: 6, access: 2 }
            pipeline:
              clusters: 1
              workload: { rate: 0.5 }
            upgrade:
              images:
                - { name: old, version: 0.41.4 }
                - name: new
                  version: 0.42.0-rc.1
                  protocol-versions: [1, 3]
                  behaviours:
                    - { name: metering, sensitivity: 0.01, protocol-version: 3 }
                    - { name: cheaper, sensitivity: 1 }
                  bugs:
                    - { name: slip, chance: 0.002, protocol-version: 2, from-height: 5, below-height: 90 }
                    - { name: race, chance: 0.1, effect: random-result }
                    - { name: panic, chance: 1, effect: crash }
                  schema: 1
              initial:
                - { image: new, of: { nodes: [access-002] } }
              releases:
                - { image: new, at: 60s }
              rollouts:
                - image: new
                  of: { role: verification }
                  from: 100s
                  window: 20m
                  waves: [ { canaries: 1, soak: 60s }, { share: 50% }, { rest: true, soak: 5s } ]
                  gate: true
                  max-offline: 20%
                  never: 2%
                  wrong: { share: 1%, image: old }
                  lead: 1m
                - { image: new, of: { role: access }, from: 200s, by: node, habits: { prompt: 60%, laggard: 30% } }
                - { image: new, of: { role: execution }, from: 10s, restart: false, waves: [ { role: execution } ] }
              mistakes:
                - { act: swap, of: { role: execution, count: 1 }, at: 50s, image: new }
                - { act: stage, of: { role: execution }, at: 60s, image: new }
                - { act: crash, of: { nodes: [execution-002] }, at: 70s }
                - { act: restore-backup, of: { nodes: [execution-003] }, at: 80s, backup: 20s, image: new }
                - { act: clone-database, of: { nodes: [execution-004] }, at: 90s, from: execution-001 }
              operators:
                downtime: 1m
                execution-downtime: { lognormal: { median: 5m, sigma: 0.6 } }
                swap-delay: 4m
                asleep: 10%
                asleep-delay: 8h
                restart-after-failure: false
                execution-crash-every: 24h
              recovery:
                - when: no-seal
                  for: 10m
                  diagnosis: 1h
                  steps:
                    - { act: install, image: old, of: { role: execution }, after: 5m }
                    - { act: verify-again }
                - { when: node-failure, steps: [ { act: roll-back, of: { nodes: [execution-002] } } ] }
            epoch: { views: 1000, target-view-time: 800ms }
            protocol:
              staking-views: 500
              dkg-phase-views: 20
              safety-threshold: 20
              extension-views: 100
              governance: [ { at: 10s, protocol-version: { version: 3, view: 700 } } ]
            seeds: 1..2
            duration: { time: 10m }
            sets: [ { name: one } ]
        """;

    [Test]
    public void Images_and_operators_mean_what_they_say()
    {
        UpgradeSpec spec = Spec();
        Image image = spec.Images[1];
        Assert.That((image.Name, image.Version!.ToString(), image.Protocol, image.Schema),
            Is.EqualTo(("new", "0.42.0-rc.1", new VersionSupport(1, 3, 3), 1)));
        Assert.That(image.BehaviourFor(3), Is.EqualTo(new Behaviour(Mix64.OfText("metering"), 10_000_000)));
        Assert.That(image.BehaviourFor(2), Is.EqualTo(new Behaviour(Mix64.OfText("cheaper"), 1_000_000_000)));
        Assert.That(spec.Images[0].BehaviourFor(3), Is.EqualTo(Behaviour.Specified));
        Assert.That(image.Bugs, Is.EqualTo(new Bug[]
        {
            new Bug.WrongResult(Mix64.OfText("bug slip"), 2_000_000)
                { ProtocolVersion = 2, From = new Height(5), Below = new Height(90) },
            new Bug.RandomResult(Mix64.OfText("bug race"), 100_000_000),
            new Bug.Crash(Mix64.OfText("bug panic"), 1_000_000_000),
        }));
        Assert.That(spec.Initial.Count(image => image == 1), Is.EqualTo(1));
        Assert.That(spec.Releases, Is.EqualTo(new[] { new Release(SimTime.FromSeconds(60), 1) }));
        OperatorSpec operators = spec.Operators;
        Assert.That((operators.AsleepPerMillion, operators.RestartsAfterFailure), Is.EqualTo((100_000, false)));
        Assert.That(operators.DowntimeOf(Role.Execution),
            Is.EqualTo(Quantiles.Lognormal(300 * SimDuration.NanosecondsPerSecond, 0.6)));
        Assert.That(operators.DowntimeOf(Role.Access),
            Is.EqualTo(Quantiles.Constant(60 * SimDuration.NanosecondsPerSecond)));
        Assert.That(operators.SwapDelay, Is.EqualTo(Quantiles.Constant(240 * SimDuration.NanosecondsPerSecond)));
        Assert.That(operators.Asleep, Is.EqualTo(Quantiles.Constant(8 * 3_600 * SimDuration.NanosecondsPerSecond)));
        Assert.That(operators.Crashes,
            Is.EqualTo(new[] { new CrashRate(Role.Execution, SimDuration.FromSeconds(86_400)) }));
    }

    [Test]
    public void Rollouts_mean_what_they_say()
    {
        UpgradeSpec spec = Spec();
        Rollout first = spec.Rollouts[0];
        Assert.That((first.Image, first.Nodes.Members.Length, first.From, first.Pace),
            Is.EqualTo((1, 6, SimTime.FromSeconds(100), new Pace.Window(SimDuration.FromSeconds(1_200)))));
        Assert.That(first.Waves, Is.EqualTo(new Wave[]
        {
            new Wave.Canaries(1, SimDuration.FromSeconds(60)), new Wave.Share(500_000, SimDuration.Zero),
            new Wave.Rest(SimDuration.FromSeconds(5)),
        }));
        Assert.That((first.IsGated, first.MaxOfflinePerMillion, first.NeverPerMillion, first.WrongPerMillion,
            first.WrongImage, first.Lead, first.Restarts), Is.EqualTo(
            (true, 200_000L, 20_000L, 10_000L, 0, SimDuration.FromSeconds(60), true)));
        Assert.That(((Pace.Habits)spec.Rollouts[1].Pace).Shares,
            Is.EqualTo(
                new[]
                    { new AdoptionClass(600_000, AdoptionClass.Prompt),
                        new AdoptionClass(300_000, AdoptionClass.Laggard) }));
        Assert.That((spec.Rollouts[1].IsByOperator, spec.Rollouts[2].IsByOperator, spec.Rollouts[2].Restarts),
            Is.EqualTo((false, false, false)));
        Assert.That(spec.Rollouts[2].Waves, Is.EqualTo(new[] { new Wave.OfRole(Role.Execution, SimDuration.Zero) }));
    }

    [Test]
    public void Mistakes_mean_what_they_say()
    {
        Assert.That(Spec().Acts.Select(act => (act.GetType().Name, act.Nodes.Members.Length, act.At.TotalSeconds)),
            Is.EqualTo(new[]
            {
                ("Swap", 1, 50.0), ("Stage", 4, 60), ("Crash", 1, 70), ("Restore", 1, 80), ("CopyDisk", 1, 90),
            }));
        var restore = (OperatorAct.Restore)Spec().Acts[3];
        Assert.That((restore.Backup, restore.Image), Is.EqualTo((SimTime.FromSeconds(20), 1)));
        var clone = (OperatorAct.CopyDisk)Spec().Acts[4];
        IReadOnlyList<NodeSpec> nodes = Plan.Of(Written.Load(Good))[0].Spec.Nodes;
        Assert.That((nodes[clone.Nodes.Members[0]].Name, nodes[clone.From].Name, clone.Image),
            Is.EqualTo(("execution-004", "execution-001", (int?)null)));
    }

    [Test]
    public void Recoveries_mean_what_they_say()
    {
        UpgradeSpec spec = Spec();
        RecoveryPlan first = spec.Recoveries[0];
        Assert.That((first.When, first.For, first.Diagnosis), Is.EqualTo((Alarm.NoSeal, SimDuration.FromSeconds(600),
            Quantiles.Constant(3_600 * SimDuration.NanosecondsPerSecond))));
        RecoveryStep install = first.Steps[0];
        Assert.That((install.Image, install.Nodes.Members.Length, install.After),
            Is.EqualTo((0, 4, SimDuration.FromSeconds(300))));
        Assert.That(first.Steps[1], Is.EqualTo(new RecoveryStep(first.Steps[1].Nodes, SimDuration.Zero,
            null, Remedy.VerifyAgain)));
        Assert.That(first.Steps[1].Nodes.Members.Length, Is.EqualTo(6), "all verification nodes");
        Assert.That((spec.Recoveries[1].When, spec.Recoveries[1].Steps[0].Nodes.Members.Length),
            Is.EqualTo((Alarm.NodeFailure, 1)));
    }

    [Test]
    public void A_world_without_an_upgrade_has_none() =>
        Assert.That(Plan.Of(Written.Load(Written.Good))[0].Spec.Upgrade, Is.Null);

    [TestCase("from-height: 400", 400UL, null)]
    [TestCase("from-protocol-version: 3", null, 3UL)]
    public void What_is_specified_is_for_recorders(string from, ulong? height, ulong? version)
    {
        string text = Edited("      operators:\n",
            $"      specified: [ {{ image: new, {from} }} ]\n      operators:\n");
        SpecifiedChange change = Plan.Of(Written.Load(text))[0].Spec.Upgrade!.Specified.Single();
        Assert.That(change, Is.EqualTo(height is { } at
            ? new SpecifiedChange.FromHeight(new Height(at), 1)
            : (SpecifiedChange)new SpecifiedChange.FromVersion(version!.Value, 1)));
        Assert.That(Hash(text), Is.Not.EqualTo(Hash(Good)), "what is measured differs");
    }

    [TestCase("version: 0.41.4", "version: 0.41.5")]
    [TestCase("sensitivity: 0.01", "sensitivity: 0.02")]
    [TestCase("protocol-versions: [1, 3]", "protocol-versions: [0, 3]")]
    [TestCase("act: swap", "act: stage")]
    [TestCase("canaries: 1", "canaries: 2")]
    [TestCase("{ role: execution } ]", "{ rest: true } ]")]
    [TestCase("swap-delay: 4m", "swap-delay: 5m")]
    [TestCase("crash-every: 24h", "crash-every: 25h")]
    [TestCase("from: execution-001", "from: execution-002")]
    public void Another_upgrade_is_another_set_of_parameters(string from, string to) =>
        Assert.That(Hash(Edited(from, to)), Is.Not.EqualTo(Hash(Good)));

    [TestCase("- image: new\n", "- image: newer\n",
        "s.yaml:29:18: there is no image 'newer'; allowed: old, new (did you mean 'new'?)")]
    [TestCase("by: node,", "by: operator, max-offline: 50%,",
        "s.yaml:39:86: with 'by: operator' all nodes of an operator restart together; remove 'max-offline', or write "
        + "'by: node'")]
    [TestCase("{ share: 50% }, {", "{ share: 50% }, { share: 60% }, {",
        "s.yaml:33:64: with this wave the shares add up to 110% of the nodes; at most 100%")]
    [TestCase("laggard: 30%", "laggard: 50%", "s.yaml:39:101: the habits add up to 110% of the nodes; at most 100%")]
    [TestCase("{ image: new, of: { role: access }", "{ image: old, of: { nodes: [access-001] }",
        "s.yaml:39:20: all these nodes already have image 'old'; there is nothing to roll out")]
    [TestCase("at: 70s }", "at: 70s }\n        - { act: swap, of: { role: execution }, at: 70s, image: new }",
        "s.yaml:45:53: execution-002 is taken offline at the same time by line 44; choose another time")]
    [TestCase("backup: 20s", "backup: 90s",
        "s.yaml:45:83: 'backup' must be earlier than 'at', the time of the restore")]
    [TestCase("nodes: [execution-003]", "nodes: [consensus-003]",
        "s.yaml:45:38: consensus-003 could equivocate after a restore; choose execution, verification or access nodes")]
    [TestCase("nodes: [execution-004]", "nodes: [collection-004]", "s.yaml:46:38: collection-004 could equivocate with "
        + "another node's safety data; choose execution or access nodes")]
    [TestCase("nodes: [execution-004]", "nodes: [verification-004]", "s.yaml:46:38: verification-004 would verify the "
        + "other node's chunks instead of its own; choose execution or access nodes")]
    [TestCase("nodes: [execution-004]", "nodes: [access-001]",
        "s.yaml:46:78: execution-001 and access-001 have different roles; name one of the access nodes")]
    [TestCase("from: execution-001", "from: execution-004",
        "s.yaml:46:81: execution-004 cannot clone its own disk; name another node")]
    [TestCase("from: execution-001", "from: execution-01", "s.yaml:46:81: there is no node 'execution-01'; allowed: "
        + "access-001, access-002, collection-001, collection-002, collection-003, collection-004, consensus-001, "
        + "consensus-002, consensus-003, consensus-004, execution-001, execution-002, execution-003, execution-004, "
        + "verification-001, verification-002, verification-003, verification-004, verification-005, verification-006 "
        + "(did you mean 'execution-001'?)")]
    [TestCase(", from: execution-001", "", "s.yaml:46:18: 'clone-database' lacks the key 'from'")]
    [TestCase("at: 70s }", "at: 70s, from: execution-001 }",
        "s.yaml:44:72: 'from' does not apply to 'crash'; remove it")]
    [TestCase("at: 90s", "at: 90s, backup: 5s", "s.yaml:46:83: 'backup' does not apply to 'clone-database'; remove it")]
    [TestCase("      operators:\n", "      specified: [ { image: new } ]\n      operators:\n",
        "s.yaml:47:20: write either 'from-height' or 'from-protocol-version'")]
    [TestCase("when: node-failure,", "when: no-seal,",
        "s.yaml:62:11: the recovery in line 56 handles the same alert; merge their steps")]
    [TestCase("nodes: [execution-002] } } ]", "nodes: [access-002] } } ]",
        "s.yaml:62:42: this step applies to execution nodes, and none is selected; remove the step, or select other "
        + "nodes")]
    [TestCase("{ act: verify-again }", "{ act: verify-again, image: old }",
        "s.yaml:61:43: 'image' does not apply to 'verify-again'; remove it")]
    [TestCase("act: install, image: old,", "act: install,", "s.yaml:60:22: 'install' lacks the key 'image'")]
    [TestCase("act: crash", "act: crush",
        "s.yaml:44:18: 'crush' is not an operator action; allowed: swap, stage, forget-migration, crash, "
        + "restore-backup, "
            + "clone-database (did you mean 'crash'?)")]
    [TestCase("version: 0.41.4", "version: 0.41",
        "s.yaml:12:33: '0.41' is not a version such as 0.42.1 or 0.42.1-rc.3")]
    [TestCase("image: old }\n          lead", "image: new }\n          lead",
        "s.yaml:37:38: 'new' is the intended image of this rollout; name a different one under 'wrong'")]
    [TestCase("      workload: { rate: 0.5 }\n", "      workload: { rate: 0.5 }\n      behaviours:\n"
        + "        - { name: early, of: { role: execution, count: 1 }, sensitivity: 1 }\n",
        "s.yaml:13:7: with an 'upgrade' the images determine how nodes execute; remove 'behaviours' from 'pipeline', "
        + "or move them to 'images'")]
    public void A_mistake_is_one_line_with_its_place(string from, string to, string message)
    {
        using Written files = new Written().With("s.yaml", Edited(from, to));
        Assert.That(files.Mistake(), Is.EqualTo(message).NoClip);
    }

    [Test]
    public void A_plan_tells_of_the_upgrade()
    {
        using StringWriter text = new();
        PlanText.Write(text, Plan.Of(Written.Load(Good)));
        Assert.That(text.ToString(), Does.Contain("  image: old, version 0.41.4\n")
            .And.Contain("  image: new, version 0.42.0-rc.1, schema 1\n")
            .And.Contain("  upgrade: 3 rollouts, 5 operator actions under 'mistakes'\n")
            .And.Contain("  operators: all response times are assumptions"));
    }

    private static UpgradeSpec Spec() => Plan.Of(Written.Load(Good))[0].Spec.Upgrade!;

    private static string Hash(string text) => Plan.Of(Written.Load(text))[0].Id;

    private static string Edited(string from, string to)
    {
        string edited = Good.Replace(from, to, StringComparison.Ordinal);
        Assert.That(edited, Is.Not.EqualTo(Good));
        return edited;
    }
}
