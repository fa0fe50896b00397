using static FlowSim.Tests.Divergence.SmallUpgrade;

namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>Plans that diverge by how they are written get a note, and what the note advises ends that.</summary>
public sealed class BehaviourNoteTests
{
    private const string Boundary =
        "{ at: 1s, freeze-period: 10 }, { at: 10s, version-boundary: { height: 100, version: 0.42.0 } }";

    private const string Protocol = "{ at: 10s, protocol-version: { version: 3, view: 100 } }";
    private const string Execution = "{ at: 10s, execution-version: { version: 1, view: 100 } }";
    private const string Everybody = "rollouts: [ { image: new, from: 30s, window: 30s } ]";
    private const string Stop = "hcu, verifiers: like-execution";

    private static string Plan(string governance, string strategy, string image, string rest = Everybody,
        string old = Old) => Text(governance, $"strategy: {{ name: {strategy} }}, images: [ {old}, "
            + $"{{ name: new, version: 0.42.0, {image} }} ], operators: {{ downtime: 3s, swap-delay: 5s }}, {rest}");

    private static string Behaviour(string condition) =>
        $"behaviours: [ {{ name: metering, sensitivity: 1, {condition} }} ]";

    private static string[] NotesOn(string text) => [.. Notes(text).Split('\n').Where(note =>
        note.Contains("diverge")
            || note.Contains("never applies"))];

    private static void AssertMistake(string wrong, string advice, string right)
    {
        Assert.That(NotesOn(wrong), Has.Exactly(1).Items.And.All.Contain(advice));
        Assert.That(Measured(wrong)["manifest-restarts"], Is.GreaterThan(0));
        Assert.That(NotesOn(right), Is.Empty);
        Measurement run = Measured(right);
        Assert.That((run["manifest-restarts"], run["upgrades-passed"]), Is.EqualTo((0, 1)));
    }

    [TestCase("", "execution and verification nodes get 'new' from 30s on, before height 100 (planned for 1m20s)")]
    [TestCase("of: { role: execution },", "with 'releases: [ { image: new, at: 0s } ]'")]
    [TestCase("of: { nodes: [verification-001] },", "and 'verifiers: like-execution'")]
    public void Nodes_that_execute_or_verify_are_rolled_out_before_the_height(string of, string advice) =>
        AssertMistake(
        Plan(Boundary, Stop, Metering, $"rollouts: [ {{ image: new, {of} from: 30s, window: 30s }} ]"), advice,
        Plan(Boundary, Stop, Metering, "rollouts: [ { image: new, of: { role: consensus }, from: 30s, window: 30s } ], "
            + "releases: [ { image: new, at: 0s } ]"));

    [Test]
    public void An_old_image_executes_the_first_block_of_the_next_version()
    {
        string image = $"protocol-versions: [0, 3], {Behaviour("protocol-version: 3")}";
        const string consensus = "rollouts: [ { image: new, of: { role: consensus }, from: 30s, window: 30s } ], "
            + "releases: [ { image: new, at: 0s } ]";
        AssertMistake(Plan(Protocol, "protocol-version", image, consensus, "{ name: old, version: 0.41.0 }"),
            "'protocol-versions: [0, 2]'", Plan(Protocol, "protocol-version", image, consensus,
                "{ name: old, version: 0.41.0, protocol-versions: [0, 2] }"));
    }

    [TestCase(Protocol, "protocol-version", "protocol-versions: [0, 3], ", "protocol-version: 3")]
    [TestCase("", "when-ready, share: 100%, within: 30", "protocol-versions: [0, 3], ", "protocol-version: 3")]
    [TestCase(Execution, "component-versions", "execution-versions: [0, 1], ", "execution-version: 1")]
    [TestCase(Boundary, "beacon-flag, flips: at-height", "", "from-version: 0.42.0")]
    public void A_behaviour_is_not_tied_to_the_activation(
        string governance, string strategy, string handles, string tie) =>
        AssertMistake(Plan(governance, strategy, handles + Metering), $"write '{tie}' in the behaviour",
            Plan(governance, strategy, handles + Behaviour(tie)));

    [Test]
    public void An_image_that_drops_the_old_behaviour_needs_it_for_old_blocks()
    {
        const string Legacy = "{ name: legacy, sensitivity: 1 }";
        const string First = $"{{ name: old, version: 0.41.0, behaviours: [ {Legacy} ] }}";
        AssertMistake(Plan(Protocol, "protocol-version", "protocol-versions: [0, 3]", old: First),
            "list that behaviour last, after one with 'protocol-version: 3'",
            Plan(Protocol, "protocol-version", "protocol-versions: [0, 3], behaviours: [ { name: metering, "
                + $"sensitivity: 1, protocol-version: 3 }}, {Legacy} ]", old: First));
    }

    [TestCase(Protocol, "protocol-version", "protocol-versions: [0, 4], ",
        "protocol-version: 4", "protocol-version: 3")]
    [TestCase(Boundary, "beacon-flag", "", "from-version: 0.42.1", "from-version: 0.42.0")]
    public void A_behaviour_is_tied_to_a_version_that_never_comes(
        string governance, string strategy, string handles, string tie, string right) => Assert.That(
        NotesOn(Plan(governance, strategy, handles + Behaviour(tie))),
        Has.Exactly(1).Items.And.All.EndWith($"governance never activates its version; write '{right}'"));

    [TestCase(Boundary, "hcu", "schema: 0", Everybody)]
    [TestCase(Boundary, "hcu", "behaviours: [ { name: metering, sensitivity: 0 } ]", Everybody)]
    [TestCase(Boundary, "hcu", Metering, "rollouts: [ { image: new, from: 80s } ]")]
    [TestCase(Boundary, "hcu", Metering,
        "rollouts: [ { image: new, of: { role: verification }, from: 75s, window: 10s } ]")]
    [TestCase(Boundary, "hcu", Metering, "rollouts: [ { image: new, from: 30s, restart: false } ]")]
    [TestCase("", "rolling", Metering, Everybody)]
    [TestCase("", "rolling", "behaviours: [ { name: metering, sensitivity: 0 } ]", Everybody)]
    [TestCase("", "rolling", "bugs: [ { name: slip, chance: 0.1 } ]", Everybody)]
    [TestCase("", "rolling", Metering, "rollouts: [ { image: new, of: { role: consensus }, from: 30s } ]")]
    public void A_plan_without_such_a_mistake_has_no_such_note(
        string governance, string strategy, string image, string rest) =>
        Assert.That(NotesOn(Plan(governance, strategy, image, rest)), Is.Empty);

    [Test]
    public void A_grid_that_shares_one_image_and_rollout_gets_a_note_for_each_coordinated_strategy()
    {
        string text = Text("", $"images: [ {Old}, {{ name: new, version: 0.42.0, {Metering} }} ], {Everybody}") + $$"""

                grid:
                  strategies:
                    - { name: hcu, upgrade: { strategy: { name: hcu } }, protocol: { governance: [ {{Boundary}} ] } }
                    - { name: version, upgrade: { strategy: { name: protocol-version } },
                        protocol: { governance: [ {{Protocol}} ] } }
                    - { name: rolling }
            """;
        string[] notes = NotesOn(text);
        Assert.That(notes.Select(note => note.Split('+')[0]), Is.EqualTo(new[] { "hcu", "version" }));
        Assert.That(notes[1], Does.EndWith("in the behaviour, and 'protocol-versions: [0, 3]' in the image"));
    }
}
