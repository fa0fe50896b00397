using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>A study's inputs are described once, and its evaluation does not depend on that text.</summary>
public sealed class StudyDescriptionTests
{
    private const string Few = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }";

    [TestCase("change: { release: patch }", "change.release = patch")]
    [TestCase("change: { start-up: 40s }", "change.start-up = 40s")]
    [TestCase("rollout: { never: 5% }", "rollout.never = 5%")]
    [TestCase("rollout: { canary: 1 }", "rollout.gate = true")]
    [TestCase("rollout: { late: { share: 25%, by: 2m } }", "rollout.late.share = 25%")]
    [TestCase("early: { execution: 1, before: 45s }", "early.before = 45 s")]
    public void An_input_without_a_premise_is_listed_with_its_value(string study, string value) =>
        Assert.That(Runs(study)[0].Scenario.Study!.Assumptions, Has.One.Contains(value));

    [Test]
    public void A_stored_plan_is_of_a_study_whatever_text_it_has()
    {
        ScenarioFile file = ScenarioFile.Of("s.yaml", Text("strategies: hcu"));
        StoredDesign silent = StoredDesign.Of(file, file.Scenarios[0]) with { Assumptions = [] };
        Assert.That(silent.ApplyTo(file.Scenarios[0]).IsStudy, Is.True);
        ScenarioFile expanded = ScenarioFile.Of("e.yaml", ExpandedFile.TextOf(file, file.Scenarios));
        Assert.That(expanded.Scenarios[0].IsStudy, Is.False);
    }

    [Test]
    [Long]
    public void The_details_give_each_input_once()
    {
        ScenarioResult result = Simulate.Yaml(Text("strategies: hcu, rollout: { over: 60s }, restarts: { every: 47m }",
            Few)).Scenarios[0];
        foreach (string fact in (string[])["47 min", "1% of chunks", "0.5 requests", "Activation: height"])
            Assert.That(result.InDetails(), Has.One.Contains(fact));
    }
}
