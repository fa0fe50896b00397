using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>Reports get the parts of names as data.</summary>
public sealed class NameTests
{
    [Test]
    public void A_stored_key_equals_the_planned_one_and_has_its_parts()
    {
        ScenarioFile file = Load("conditions: [{ name: slow, persist: 80ms }]");
        RunKey planned = Plan.Of(file.With(file.Scenarios[0], ["slow,KI=0.1"]))[^1].Key;
        RunKey stored = new($"{file.Scenarios[0].Name}@slow,KI=0.1", planned.Set, planned.Seed);
        Assert.That((stored, stored.GetHashCode()), Is.EqualTo((planned, planned.GetHashCode())));
        Assert.That(stored.Origin.Conditions, Is.EqualTo(["slow"]));
        Assert.That(stored.Origin.Alternatives, Is.EqualTo(["KI=0.1"]));
        Assert.That((stored with { Scenario = "other" }).Origin.Parts, Is.Empty);
    }

    [Test]
    public void A_plus_in_a_listed_name_is_no_factor()
    {
        ScenarioResult result = Simulate.Yaml(
            Text("sets: [{ name: a+b+c }]", "sweep-each-set: true", "sweep: { persist: [2ms] }")).Scenarios[0];
        Assert.That(SweepLabels.PartsOf(result, "a+b+c+2ms"), Is.EqualTo(["a+b+c", "persist=2ms"]));
    }
}
