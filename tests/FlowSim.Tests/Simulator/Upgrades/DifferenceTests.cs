using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Upgrades.SmallUpgrade;

namespace FlowSim.Tests.Upgrades;

/// <summary>Results that differ only in their events, and rules that touch other registers.</summary>
/// <remarks>There are four execution nodes. Rules differ on every chunk, and bugs on those of height 20.</remarks>
public sealed class DifferenceTests
{
    private const string Two = "nodes: [execution-001, execution-002]";
    private const string Executors = "role: execution";

    private static readonly string[] Causes = ["bug", "behaviour"];

    [Test]
    public void Other_events_are_no_execution_fork_and_no_node_notices_its_own([ValueSource(nameof(Causes))] string by)
    {
        (Measurement measured, List<TraceEvent> trace) = Run(Planned(Of(by, "events", Two, 100)));
        ExecutionResult[] results = [.. trace.Select(entry => entry.Notice).OfType<Notice.Executed>()
            .Select(executed => executed.Result).Where(result => result.Height.Value == 21)
            .DistinctBy(result => result.Id)];
        Assert.Multiple(() =>
        {
            Assert.That((results.Length, results.DistinctBy(result => result.End).Count()), Is.EqualTo((2, 1)));
            Assert.That((measured["execution-forks"], measured["diverged-executors"]), Is.EqualTo((0, 0)));
            Assert.That(measured.UnsealedSince ?? measured.Divergence!.WrongSealAt, Is.Null);
            Assert.That(
                Diverged(measured).Select(
                    nodeCase => (nodeCase.Node, nodeCase.Divergence!.DetectedBy, nodeCase.Divergence.RepairedAt)),
                Is.EquivalentTo(new (string, Detector?, SimTime?)[]
                {
                    ("execution-001", Detector.ChunkFault, null), ("execution-002", Detector.ChunkFault, null),
                }));
        });
    }

    [TestCase("state")]
    [TestCase("register")]
    public void Another_state_at_two_nodes_is_an_execution_fork(string difference) =>
        Assert.That(Measured(Of("bug", difference, Two))["execution-forks"], Is.Positive);

    [Test]
    public void Verifiers_reject_other_events_and_other_states_of_all_executors(
        [ValueSource(nameof(Causes))] string by, [Values("state", "events")] string difference)
    {
        Measurement measured = Measured(Of(by, difference, Executors));
        Assert.That(measured.Divergence!.WrongSealAt, Is.Null);
        Assert.That(measured["all-executors-wrong"], Is.Positive);
    }

    [Test]
    public void Verifiers_approve_a_wrong_chunk_whose_data_lacks_a_register([ValueSource(nameof(Causes))] string by)
    {
        Measurement measured = Measured(Of(by, "register", Executors));
        Assert.Multiple(() =>
        {
            Assert.That(measured.Divergence!.WrongSealAt, Is.Not.Null);
            Assert.That(measured["chunk-faults"], Is.Zero);
            Assert.That(measured["wrong-approvals"], Is.Positive);
            Assert.That(Diverged(measured).Select(nodeCase => nodeCase.Role),
                Is.EqualTo(Enumerable.Repeat(Role.Execution, 4)),
                "the verifiers did what the correct rules make them do");
        });
    }

    [Test]
    public void Verifiers_that_touch_other_registers_approve_correct_chunks_and_are_at_no_risk()
    {
        Measurement measured = Measured(Of("behaviour", "register", "role: verification"));
        Assert.That((measured["chunk-faults"], measured["diverged-nodes"]), Is.EqualTo((0, 0)));
        Assert.That(measured.Starts.Where(start => start.IsExposed).Select(start => start.DivergenceChance),
            Is.Not.Empty.And.All.Zero);
    }

    [Test]
    public void Sealed_events_that_differ_are_an_incorrect_seal([ValueSource(nameof(Causes))] string by)
    {
        Measurement measured = Measured(Of(by, "events", "except: [access-001]"));
        Assert.That(measured.Divergence!.WrongSealAt, Is.Not.Null);
        Assert.That(measured["unnoticed-wrong-seals"], Is.Positive);
    }

    [Test]
    public void Random_events_differ_at_every_node_and_leave_nothing_to_seal()
    {
        (_, List<TraceEvent> trace) = Run(Planned(Of("bug", "events, effect: random-result", Executors)));
        ExecutionResult[] results = [.. trace.Select(entry => entry.Notice).OfType<Notice.Executed>()
            .Select(executed => executed.Result).Where(result => result.Height.Value == 20)
            .DistinctBy(result => result.Id)];
        Assert.That((results.Length, results.DistinctBy(result => result.End).Count()), Is.EqualTo((4, 1)));
    }

    [Test]
    public void A_roll_back_ends_a_stall_over_other_events()
    {
        Measurement measured = Measured(Of("bug", "events", Executors, 150).Replace("upgrade: { ",
            $"{RunbookWorld.QuickLoad}\n    upgrade: {{ "
            + "operators: { downtime: 2s, swap-delay: 2s }, recovery: [ { when: no-seal, for: 30s, diagnosis: 1s, "
            + "steps: [ { act: install, image: right }, { act: roll-back } ] } ], "));
        Assert.That(Diverged(measured).Select(nodeCase => nodeCase.Divergence!.RepairedAt),
            Is.Not.Empty.And.All.Not.Null);
        Assert.That(measured.UnsealedSince ?? measured.Divergence!.WrongSealAt, Is.Null);
    }

    [Test]
    public void A_missing_register_hides_the_other_faults_of_its_chunk()
    {
        ChunkOutcome right = new(new Commitment(1));
        ChunkOutcome wrong = right.Altered(Difference.Events, 2).Altered(Difference.State, 3);
        Assert.That(right.Approves(wrong), Is.False);
        Assert.That(right.Approves(wrong.Altered(Difference.Register, 4)));
    }

    [Test]
    public void The_default_names_the_same_run_and_each_other_kind_another([ValueSource(nameof(Causes))] string by)
    {
        string plain = IdOf(Of(by, "state", Two).Replace(", difference: state", ""));
        Assert.That(IdOf(Of(by, "state", Two)), Is.EqualTo(plain));
        Assert.That(new[] { plain, IdOf(Of(by, "events", Two)), IdOf(Of(by, "register", Two)) }, Is.Unique);

        static string IdOf(string text) => RunId.HashInputs(Planned(text).Spec, 0);
    }

    [TestCase("events, effect: crash", "a crash produces no result")]
    [TestCase("event", "events")]
    [TestCase("events }, { name: x, chance: 1", "'x' has another 'difference'")]
    public void A_difference_that_cannot_apply_is_refused(string difference, string message) =>
        Assert.That(() => Planned(Of("bug", difference, Two)),
            Throws.InstanceOf<ScenarioException>().With.Message.Contains(message));

    [Test]
    public void A_study_gives_its_kinds_to_every_strategy_and_states_them()
    {
        IReadOnlyList<PlannedRun> runs = Plan.Of(Written.Load(Scenarios.Studies.SomeStudy.Text(
            "change: { difference: events, bug: { chunks-affected: 1%, difference: register } }")));
        Assert.That(runs.Select(run => run.Spec.Upgrade!.Images[1])
            .Select(image => (image.Behaviours.Single().Behaviour.Difference, image.Bugs.Single().Difference)),
            Is.All.EqualTo((Difference.Events, Difference.Register)));
        Assert.That(runs[0].Scenario.Study!.Assumptions,
            Has.One.Contains("difference = events (events only, same state)")
            .And.One.Match(@"^A bug .*\(other registers"));
    }

    private static Measurement Measured(string text) => Run(Planned(text)).Measured;

    private static IEnumerable<DivergenceCase> Diverged(Measurement measured) =>
        measured.Divergence!.Cases.Where(nodeCase => nodeCase.Divergence is not null);

    private static string Of(string by, string difference, string nodes, int seconds = 30) => Text(
        $"reference: specified, initial: [ {{ image: other, of: {{ {nodes} }} }} ], "
        + "images: [ { name: right, version: 0.41.0 }, { name: other, version: 0.41.0, " + (by is "bug"
            ? "bugs: [ { name: x, chance: 1, from-height: 20, below-height: 21"
            : "behaviours: [ { name: x, sensitivity: 1") + $", difference: {difference} }} ] }} ]", seconds)
        .Replace("execution: 3", "execution: 4");
}
