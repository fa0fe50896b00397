using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Scenarios.Rules;

/// <summary>A bound that cannot fail is accepted, and named.</summary>
public sealed class BoundRuleTests
{
    [TestCase("expect: [ { metric: diverged-execution-share, max: 20 } ]", "for 20%, write 'max: 20%'")]
    [TestCase("limits: [ { metric: halted, max: 1 } ]", "halted is at most 1; write a lower 'max'")]
    [TestCase("limits: [ { metric: halted, within: 5 } ]", "for 5%, write 'within: 5%'")]
    [TestCase("limits: [ { metric: halted, than: hcu, min: -1 } ]", "a difference in halted is never below -1")]
    [TestCase("expect: [ { metric: lost-views, max: 1000 } ]", "lost-views is at most 1000")]
    [TestCase("expect: [ { metric: wait-to-finality-p50, min: 0 } ]", "is never below 0; write a higher 'min'")]
    [TestCase("limits: [ { metric: diverged-per-upgrade, min: 0, max: 4 } ]", "diverged-per-upgrade is at most 4")]
    public void It_is_named_with_what_to_write(string key, string words) =>
        Assert.That(Notes(key), Has.One.Contains("in line 7 cannot fail").And.One.Contains(words));

    [TestCase("expect: [ { metric: diverged-execution-share, max: 20% } ]")]
    [TestCase("expect: [ { metric: dkg-success, min: 0.5, max: 1 } ]")]
    [TestCase("expect: [ { metric: execution-load, max: 1 } ]")]
    [TestCase("expect: [ { metric: epoch-end-error, min: 0 } ]")]
    [TestCase("limits: [ { metric: halted, than: hcu, min: 0 } ]")]
    [TestCase("limits: [ { metric: diverged-per-upgrade, max: 3 } ]")]
    public void One_that_can_fail_is_not(string key) => Assert.That(Notes(key), Has.None.Contains("cannot fail"));

    [Test]
    public void A_metric_whose_meaning_allows_more_has_no_such_bound()
    {
        foreach (MetricDefinition metric in MetricCatalogue.Nameable)
        {
            (double least, double most) = BoundRules.RangeOf(metric, []);
            if (metric.Meaning.Contains("negative"))
                Assert.That(least, Is.Negative, metric.Name);
            if (metric.Meaning.Contains("Above 1"))
                Assert.That(most, Is.GreaterThan(1), metric.Name);
        }
    }

    private static IReadOnlyList<string> Notes(string key) =>
        PlanNotes.Describe(SomeStudy.Runs("strategies: [hcu, rolling], rollout: { across: epoch-switchover }", key));
}
