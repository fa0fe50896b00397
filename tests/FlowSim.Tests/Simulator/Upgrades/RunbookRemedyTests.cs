using static FlowSim.Tests.Upgrades.RunbookWorld;

namespace FlowSim.Tests.Upgrades;

/// <summary>Every remedy that a runbook prints ends the trouble that it is printed for.</summary>
public sealed class RunbookRemedyTests
{
    private const string Fast = "rollout: { over: 1m }, " + Quick;
    private const string Operators = "operators: { downtime: 10s, swap-delay: 20s }";
    private const string Early = "strategies: hcu, change: { chunks-affected: 10% }, rollout: { over: 1m }, "
        + "early: { execution: 4, before: 2m }, recovery: { for: 1m, diagnosis: 4m }";

    private const string Bug = "change: { bug: { chunks-affected: 10%, effect: random-result } }";

    private const string VerifierBug = "change: { chunks-affected: 0%, "
        + "bug: { chunks-affected: 50%, of: { role: verification } } }";

    /// <summary>A run for each playbook and each cause that threatens it.</summary>
    private static readonly Dictionary<string, Func<RunbookWorld>> Troubles = new()
    {
        ["hcu early-execution"] = () =>
            OfStudy($"{Early}, verifiers: by-operator, verifier-restarts: {{ before: 10s, after: 0s }}"),
        ["hcu refusing-verifiers"] = () => OfStudy("strategies: hcu, change: { chunks-affected: 100% }, verifiers: "
            + $"by-operator, verifier-restarts: {{ before: 1m, after: 0s }}, {Fast}"),
        ["hcu diverged-node"] = () => OfStudy(
            $"strategies: hcu, change: {{ chunks-affected: 20% }}, early: {{ execution: 1, before: 1m }}, {Fast}"),
        ["hcu faulty-version"] = () => OfStudy($"strategies: hcu, {Bug}, {Fast}"),
        ["hcu outdated-nodes"] = () => Unreleased("{ name: hcu }", "version-boundary: { height: 150, version: 0.50.0 }",
            "", "", "{ role: access }"),
        ["protocol-version faulty-version"] = () => OfStudy($"strategies: protocol-version, {Bug}, {Fast}"),
        ["protocol-version outdated-nodes"] = () => Unreleased("{ name: protocol-version }",
            "protocol-version: { version: 3, view: 150 }", ", protocol-versions: [0, 2]", ", protocol-versions: [0, 3]",
            "{ role: execution }"),
        ["protocol-version refusing-verifiers"] = () => OfStudy($"strategies: protocol-version, {VerifierBug}, {Fast}"),
        ["rolling refusing-verifiers"] = () => OfStudy($"strategies: rolling, {VerifierBug}, {Fast}"),
        ["rolling faulty-version"] = () => OfStudy($"strategies: rolling, {Bug}, {Fast}"),
        ["spork faulty-version"] = () => new RunbookWorld(Script("upgrade: { strategy: { name: spork, image: new, at: "
            + "30s }, images: [ { name: old, version: 0.49.0 }, { name: new, version: 0.50.0, bugs: [ { name: slip, "
            + $"chance: 0.1, effect: random-result }} ] }} ], {Operators}, {Quick} }}")),
    };

    private static readonly Dictionary<string, IncidentCause> Diagnoses = new()
    {
        ["early-execution"] = IncidentCause.WrongVersion,
        ["refusing-verifiers"] = IncidentCause.RefusingVerifiers,
        ["diverged-node"] = IncidentCause.DivergedNode,
        ["faulty-version"] = IncidentCause.FaultyRelease,
        ["outdated-nodes"] = IncidentCause.OfflineNodes,
    };

    private static IEnumerable<TestCaseData> Printed =>
        Troubles.Keys.Select(key => new TestCaseData(key.Split(' ')[0], key.Split(' ')[1]));

    [TestCaseSource(nameof(Printed)), Long]
    public void A_printed_remedy_works_with_one_diagnosis(string playbook, string cause)
    {
        RunbookWorld world = Troubles[$"{playbook} {cause}"]();
        // Simulated operators treat a bug of the verifiers like any other bug of the release, and repair all nodes.
        string diagnosed = cause is "refusing-verifiers" && playbook is not "hcu" ? "faulty-version" : cause;
        Assert.That(world.Causes, Is.EqualTo([Diagnoses[diagnosed]]));
        world.AssertRecovered();
        Assert.That(world.Measured["called-off"], Is.EqualTo(playbook is "rolling" ? 1 : 0));
        Assert.That(world.Measured["executors-not-back"], Is.Zero);
        Assert.That(world.Measured["recovered-outages"], Is.EqualTo(cause is "diverged-node" ? 0 : 1));
    }

    [TestCase("", true)]
    [TestCase("early: { execution: 4, before: 1m }, ", false)]
    [Long]
    public void Emergency_sealing_ends_a_refusal_only_if_the_versions_were_right(string nodes, bool isUsed)
    {
        RunbookWorld world = OfStudy("strategies: hcu, change: { chunks-affected: 30% }, verifiers: by-operator, "
            + $"verifier-restarts: {{ before: 30s, after: 0s }}, rollout: {{ over: 1m }}, {nodes}"
            + "recovery: { for: 1m, diagnosis: 90s, seal-without-approvals: true }");
        world.AssertRecovered();
        Assert.That(world.Causes, Is.EqualTo([isUsed ? IncidentCause.RefusingVerifiers : IncidentCause.WrongVersion]));
        Assert.That(world.Deeds.Count(entry => entry.Notice is Notice.Mended { What: Remedy.EmergencySealing }),
            Is.EqualTo(isUsed ? 1 : 0));
        Assert.That((world.Measured["emergency-seals"] > 0, Harm.IncorrectSeal.IsIn(world.Measured)),
            Is.EqualTo((isUsed, false)));
    }

    [Test, Long]
    public void Each_step_ends_on_all_nodes_before_the_next_begins()
    {
        RunbookWorld world = OfStudy($"{Early}, verifiers: like-execution, "
            + "operators: { swap-delay: { lognormal: { median: 10s, sigma: 0.5 } } }");
        TraceEvent[] repair = [.. world.Deeds.SkipWhile(entry => entry.Notice is not Notice.Diagnosed)];
        SimTime[] When(Remedy what) =>
            [.. repair.Where(entry => entry.Notice == new Notice.Mended(what)).Select(entry => entry.At)];
        SimTime[] reexecuted = [.. repair.Where(entry => entry.Notice is Notice.Runs { Image: 0 }
            && world.Spec.Nodes[entry.Node.Index].Role == Role.Execution).Select(entry => entry.At)];
        SimTime[][] steps =
            [When(Remedy.RollBack), When(Remedy.VerifyAgain), When(Remedy.ClearForkEvidence), reexecuted];
        Assert.That(steps.Select(step => step.Length), Is.EqualTo([4, 4, 4, 4]));
        Assert.That(steps.SelectMany(step => step), Is.Ordered);
    }

    /// <summary>The others cannot reproduce a seal of the wrong version's result.</summary>
    [Test, Long]
    public void A_node_that_diverges_again_gets_a_copy()
    {
        RunbookWorld world = OfStudy("strategies: hcu, change: { chunks-affected: 20% }, "
            + $"early: {{ execution: 4, verification: 4, before: 1m }}, {Fast}");
        Assert.That(world.Deeds.Where(entry => entry.Notice is Notice.Cloned)
            .Select(entry => world.Spec.Nodes[entry.Node.Index].Name), Is.EqualTo(["execution-005"]));
        world.AssertRecovered();
    }

    [Test, Long]
    public void A_faulty_release_is_down_until_its_fix()
    {
        double Outage(string wait) => OfStudy($"strategies: hcu, {Bug}, "
            + Fast.Replace("3m", wait)).Measured["outage-time"]!.Value;
        Assert.That(Outage("8m") - Outage("3m"), Is.EqualTo(300).Within(45));
    }

    /// <summary>Nothing can be sealed once most consensus nodes have lost their beacon keys.</summary>
    [Test, Long]
    public void A_spork_follows_two_repairs_that_seal_nothing()
    {
        RunbookWorld world = Faulty("during: 40s..45s, loses: keys");
        Assert.That(world.Causes.ToArray(), Has.Length.EqualTo(3).And.ItemAt(2).EqualTo(IncidentCause.RepairFailed));
        Assert.That(world.Measured.Find("sealing-lost")!.Value.Censoring, Is.EqualTo(CensoringKind.None));
        Assert.That((world.Measured["recovery-sporks"], world.Measured["recovered-outages"]), Is.EqualTo((1, 1)));
    }

    [Test, Long]
    public void Nodes_that_a_fault_keeps_offline_cause_no_spork()
    {
        RunbookWorld world = Faulty("during: 40s..15m", "duration: 16m");
        Assert.That(world.Causes.ToArray(), Has.Length.GreaterThan(2).And.All.EqualTo(IncidentCause.OfflineNodes));
        Assert.That(world.Measured.Find("sealing-lost")!.Value.Censoring, Is.EqualTo(CensoringKind.None));
        Assert.That(world.Measured["recovered-outages"], Is.Zero, "the fault's end brought them back");
    }

    [Test, Long]
    public void A_run_does_not_wait_for_nodes_that_never_return() =>
        Assert.That(Faulty("during: 40s..").Measured.Upgrade!.End.TotalSeconds, Is.EqualTo(300));

    /// <summary>The outdated nodes fork the chain before the version boundary is executed.</summary>
    [Test, Long]
    public void An_announcement_that_an_outage_lost_is_repeated()
    {
        RunbookWorld world =
            OfStudy($"strategies: hcu, change: {{ chunks-affected: 10% }}, outdated: {{ execution: 3 }}, {Quick}");
        Assert.That(world.Deeds.First(entry => entry.Notice is Notice.IncidentNoticed).At.TotalSeconds, Is.AtMost(30));
        Assert.That((world.Measured["upgrades-passed"], world.Measured["called-off"]), Is.EqualTo((1, 0)));
    }

    private static RunbookWorld Faulty(string fault, string duration = "duration: 5m") => new(Script(duration,
        $"faults: [ {{ crash: {{ role: consensus, count: 3 }}, {fault} }} ]",
        "upgrade: { images: [ { name: old, version: 0.49.0 }, { name: new, version: 0.50.0 } ], rollouts: [ { image: "
            + $"new, of: {{ role: access }}, from: 10s, window: 1s }} ], {Operators}, {Quick} }}"));

    /// <summary>No release is announced, so the nodes that stop are not upgraded.</summary>
    private static RunbookWorld Unreleased(string strategy, string call, string old, string @new, string upgraded) =>
        new(Script("protocol: { staking-views: 720000, safety-threshold: 20, governance: [ "
            + $"{{ at: 1s, freeze-period: 10 }}, {{ at: 20s, {call} }} ] }}",
            $"upgrade: {{ strategy: {strategy}, images: [ {{ name: old, version: 0.49.0{old} }}, "
            + $"{{ name: new, version: 0.50.0{@new} }} ], "
            + $"rollouts: [ {{ image: new, of: {upgraded}, from: 10s, window: 10s }} ], {Operators}, {Quick} }}"));
}
