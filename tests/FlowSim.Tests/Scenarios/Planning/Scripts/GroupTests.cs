using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;
using static FlowSim.Tests.Scenarios.Scripts.SomeScript;

namespace FlowSim.Tests.Scenarios.Scripts;

/// <summary>Named selectors, and random crashes that overlap.</summary>
public sealed class GroupTests
{
    private const string Seeds = "seeds: 1..30";

    private static IEnumerable<int> Cases => Enumerable.Range(1, Sizes.Of(6, full: 60));

    [TestCaseSource(nameof(Cases))]
    public void A_script_with_groups_has_the_events_of_one_that_names_their_nodes(int seed)
    {
        Random draw = new(seed);
        string role = draw.GetItems(["execution", "verification"], 1)[0];
        string size = draw.GetItems(["count: 1", "count: 2", "share: 50%"], 1)[0];
        string[] a = ["{ group: a }", "{ group: a }", "{ group: a }", $"{{ group: a, role: {role}, {size} }}"];
        string[] b = ["{ group: b }", "{ group: b }", "{ group: b, role: consensus, count: 1 }"];
        draw.Shuffle(a);
        draw.Shuffle(b);
        RunSpec grouped = Script(a, b, "[a]");
        string first = Names(grouped.Upgrade!.Rollouts[0].Nodes), second = Names(grouped.LiveChanges[0].Nodes);
        RunSpec named = Script([.. a.Select(_ => $"{{ nodes: {first} }}")],
            [.. b.Select(_ => $"{{ nodes: {second} }}")], first);
        Assert.That(Members(grouped.Upgrade.Rollouts[0].Nodes), Has.Length.EqualTo(size is "count: 1" ? 1 : 2));
        Assert.That(Simulation.Run(grouped, []).Digest, Is.EqualTo(Simulation.Run(named, []).Digest));

        string Names(NodeSet nodes) => $"[{string.Join(", ", Members(nodes).Select(i => grouped.Nodes[i].Name))}]";

        RunSpec Script(string[] texts, string[] other, string except) => Runs($"seeds: [{seed}]",
            Upgrade(
                $"rollouts: [{{ image: v2, from: 5s, of: {texts[0]} }}, {{ image: v1, from: 30s, of: {texts[1]} }}, "
                + $"{{ image: v2, from: 12s, of: {{ role: {role}, except: {except} }} }}], "
                + $"mistakes: [{{ act: stage, image: v2.1, at: 20s, of: {texts[2]} }}]"),
            $"faults: [{{ crash: {texts[3]}, during: 18s..22s }}, {{ partition: [{other[0]}, rest], during: 3s..6s }}]",
            $"liars: [{{ vote-withholder: {other[1]} }}]",
            $"set-config: [{{ at: 9s, of: {other[2]}, values: {{ cruise-ctl-enabled: false }} }}]")[0].Spec;
    }

    [Test]
    public void A_rollback_reaches_the_canaries_which_differ_by_seed()
    {
        IReadOnlyList<Rollout>[] all = [.. Runs(Seeds, Upgrade(Rollback)).Select(run => run.Spec.Upgrade!.Rollouts)];
        Assert.That(all.Select(rollouts => Members(rollouts[1].Nodes)),
            Is.EqualTo(all.Select(rollouts => Members(rollouts[0].Nodes))));
        Assert.That(all.DistinctBy(rollouts => string.Join(' ', Members(rollouts[0].Nodes))).Count(),
            Is.GreaterThan(3));
    }

    [Test, Long]
    public void A_node_that_misses_the_height_and_returns_with_the_new_image_always_diverges()
    {
        ScenarioResult result = Simulate.Yaml(Untimed(AllRoles, "seeds: 1..3",
            "pipeline: { switches: { ledger: service } }, protocol: { governance: [{ at: 1s, freeze-period: 2 }, "
                + "{ at: 5s, version-boundary: { height: 40, version: 0.42.0 } }] }",
            "upgrade: { images: [{ name: old, version: 0.41.0 }, { name: new, version: 0.42.0, behaviours: "
                + "[{ name: b, sensitivity: 1 }] }], strategy: { name: hcu }, drain: { window: 10s }, "
                + "releases: [{ image: new, at: 0s }], operators: { downtime: 5s, swap-delay: 5s }, "
                + "mistakes: [{ act: stage, image: new, of: { group: absent }, at: 85s }] }",
            "faults: [{ crash: { group: absent, role: execution, count: 1 }, during: 20s..90s }]")).Scenarios[0];
        Assert.That(result.Divergence!.Arms[0].Cases.Count(windowed => windowed.DivergedInWindow), Is.EqualTo(3));
    }

    [TestCase("role: execution, count: 1", true)]
    [TestCase("role: execution, count: 4", false)]
    [TestCase("group: a, role: execution, count: 1", false)]
    public void A_repeated_selector_without_a_name_is_a_caveat(string keys, bool isNoted) => Assert.That(
        PlanCaveats.FindAll([Runs($"faults: [{{ crash: {{ {keys} }}, during: 20s..30s }}]",
                Upgrade($"mistakes: [{{ act: stage, image: v2, at: 25s, of: {{ {keys} }} }}]"))])
            .Any(caveat => caveat.Cause is "repeated-selector"), Is.EqualTo(isNoted));

    [TestCase("share: 40%", "count: 3", 5)]
    [TestCase("count: 2", "nodes: [consensus-001]", 3)]
    [TestCase("count: 2", "group: a, count: 2", 4)]
    [TestCase("group: a, count: 2", "group: b, count: 3", 5)]
    [TestCase("group: a, count: 2", "nodes: [consensus-001]", 3)]
    [TestCase("except: [a]", "group: a, count: 2", 5)]
    public void Overlapping_crashes_take_different_nodes(string text, string other, int offline) => Assert.That(
        Runs(Seeds, Crashes(text, other)).Select(run => Offline(run).Distinct().Count()), Has.All.EqualTo(offline));

    [Test]
    public void Crashes_that_do_not_collide_keep_their_draws()
    {
        string faults = Crashes("count: 1", "count: 1");
        var pairs = Runs(Seeds, faults.Replace("0s..,", "0s..5s,")).Zip(Runs(Seeds, faults))
            .Where(pair => Offline(pair.First).Distinct().Count() == 2).ToArray();
        Assert.That(pairs, Has.Length.InRange(1, 29));
        Assert.That(pairs.Select(pair => Offline(pair.Second)), Is.EqualTo(pairs.Select(pair => Offline(pair.First))));
    }

    [Test]
    public void The_crash_of_a_condition_adds_to_a_swept_one() => Assert.That(
        Runs(Seeds, $"faults: [{Crash}]", "sweep: { crash.share: [0%, 40%] }",
                $"conditions: [{{ name: bad-day, faults: [{Crash}] }}]")
            .Select(run => Offline(run).Distinct().Count()).Distinct(), Is.EqualTo([0, 2, 1, 3]));

    [TestCase("count: 3", "count: 3", "too few of these nodes are online")]
    [TestCase("group: a, count: 1", "group: a", "is already offline")]
    [TestCase("group: a, count: 1", "group: a, count: 2", "selects other nodes for the group 'a'")]
    [TestCase("group: canaries, count: 1", "group: canarys", "did you mean 'canaries'?")]
    [TestCase("group: a, count: 1, except: [b]", "group: b, count: 1, except: [a]", "excludes itself")]
    [TestCase("group: a, count: 1", "group: a, except: [consensus-002]", "a group is used whole")]
    [TestCase("group: a, count: 1", "nodes: [a]", "write '{ group: a }'")]
    [TestCase("group: a, count: 1", "except: { group: a }", "write 'except: [a]'")]
    [TestCase("group: a, count: 1", "except: [b]", "no node or group 'b'")]
    [TestCase("group: consensus-001, count: 1", "count: 1", "is the name of a node")]
    public void A_refusal_names_its_cause(string text, string other, string words) => Assert.That(
        () => Runs(Crashes(text, other)), Throws.TypeOf<ScenarioException>().With.Message.Contains(words));

    private static string Crashes(string text, string other) =>
        $"faults: [{{ during: 0s.., crash: {{ {text} }} }}, {{ during: 20s..30s, crash: {{ {other} }} }}]";

    private static int[] Offline(PlannedRun run) => [.. run.Spec.NodeFaults.SelectMany(fault => Members(fault.Nodes))];
}
