using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>When the new rules apply in a study's <c>beacon-flag</c>.</summary>
public sealed class StudyBeaconFlagTests
{
    private const string Study = "strategies: [beacon-flag]";
    private const string AtHeight = "upgrade: { strategy: { flips: at-height } }";

    [TestCase("")]
    [TestCase(", orderings: all")]
    public void The_rule_is_that_of_flow_go_unless_another_is_written(string orderings)
    {
        Assert.That(FlipOf(Runs(Study + orderings, Keys(orderings))), Is.EqualTo(FlagFlip.WhenKnown));
        Assert.That(FlipOf(Runs(Study + orderings, [AtHeight, .. Keys(orderings)])), Is.EqualTo(FlagFlip.AtHeight));

        // Orderings have their own nodes.
        static string[] Keys(string orderings) => orderings is "" ? [] : ["nodes:"];
    }

    [Test]
    public void Stored_studies_keep_the_rule_that_they_ran_with() => Assert.That(
        StoredReading.ReadAs("", () => FlipOf(Runs(Study)), new Version(0, 13, 0)), Is.EqualTo(FlagFlip.AtHeight));

    [Test]
    public void Only_a_switch_at_the_height_is_safe([Values] bool isAtHeight)
    {
        PlannedRun run = Runs($"{Study}, change: {{ chunks-affected: 100% }}, rollout: {{ over: 90s }}",
            isAtHeight ? [AtHeight] : [])[0];
        RunObserver observer = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        Measurement measured = observer.Measure(Simulation.Run(run.Spec, [observer]));
        Assert.That(measured.Divergence!.Cases.Any(nodeCase => nodeCase.Divergence is not null),
            Is.EqualTo(!isAtHeight));
    }

    [TestCase("strategies: [hcu]", AtHeight, "only 'beacon-flag' supports flips")]
    [TestCase(Study, "upgrade: { strategy: { flips: never } }", "when-known")]
    [TestCase(Study, "upgrade: { strategy: { flips: at-height, name: hcu } }", "write 'strategies'")]
    public void Other_uses_of_the_key_are_refused(string study, string upgrade, string error) =>
        Assert.That(() => Runs(study, upgrade), Throws.TypeOf<ScenarioException>().With.Message.Contains(error));

    private static FlagFlip FlipOf(IReadOnlyList<PlannedRun> runs) =>
        ((BeaconFlagUpgrade)runs[0].Spec.Upgrade!.Strategy).Flip;
}
