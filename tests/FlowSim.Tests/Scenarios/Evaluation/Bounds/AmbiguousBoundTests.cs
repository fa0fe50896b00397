using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Bounds;

/// <summary>A bound that would pass large regressions is unknown, and gets the entry to write instead.</summary>
public sealed class AmbiguousBoundTests
{
    private const string Latency = "wait-to-finality-p50";
    private const string Sets = "sets: [{ name: a }, { name: b, KI: 1 }]";

    [TestCase($"metric: {Latency}, min: -40ms", "better-side", $"metric: {Latency}, max: 40ms")]
    [TestCase("metric: block-rate, max: 5%", "better-side", "metric: block-rate, min: -5%")]
    [TestCase("metric: block-rate, max: -5%", "better-side", "metric: block-rate, min: -5%")]
    [TestCase("metric: block-rate, max: 0", "better-side", "metric: block-rate, min: 0")]
    [TestCase("metric: lost-views, max: 10%", "percentage-points", "metric: lost-views, max: 10% relative")]
    [TestCase("metric: lost-views, within: 1%", "percentage-points", "metric: lost-views, within: 1% relative")]
    [TestCase("metric: lost-views, min: -3, max: 1%", "percentage-points",
        "metric: lost-views, min: -3, max: 1pp")]
    [TestCase("metric: wait-over-10s, min: -5%", "better-side percentage-points",
        "metric: wait-over-10s, max: 5% relative")]
    public void The_entry_to_write_has_no_warning(string bound, string causes, string meant)
    {
        foreach (string key in (string[])["expect", "limits"])
        {
            IReadOnlyList<BoundWarning> warnings = Warnings($"{key}: [{{ {bound}, than: a }}]");
            string entry = $"{{ {meant}, than: a }}";
            Assert.That(warnings.Select(warning => warning.Cause), Is.EqualTo(causes.Split(' ')));
            Assert.That(warnings.Select(warning => warning.Write.Single()), Is.All.EqualTo(entry));
            Assert.That(warnings.Select(warning => warning.Message), Is.All.Contains($"write {entry}"));
            Assert.That(Warnings($"{key}: [{entry}]"), Is.Empty);
        }
    }

    [TestCase("metric: block-rate, min: −5%")]
    [TestCase("metric: block-rate, min: –5% relative")]
    [TestCase("metric: lost-views, min: −5%, max: 1%")]
    [TestCase("metric: mean-view-time, min: −40ms, max: 1s")]
    public void A_typographic_minus_is_a_minus(string bound)
    {
        string plain = bound.Replace('−', '-').Replace('–', '-');
        string[] both = [.. ((string[])[bound, plain])
            .Select(text => Load(Sets, $"limits: [{{ {text}, than: a }}]").Scenarios[0].Limits[0].Text)];
        Assert.That(both[0], Is.EqualTo(both[1]));
    }

    [TestCase("metric: block-rate, max: 5%", "metric: block-rate, max: 5%, min: none")]
    [TestCase("metric: lost-views, max: 10%", "metric: lost-views, max: 10pp")]
    [TestCase("metric: wait-over-10s, within: 2.5%", "metric: wait-over-10s, within: 2.5 pp")]
    public void A_spelling_keeps_the_meaning_without_the_warning(string warned, string literal)
    {
        Scenario[] both = [.. ((string[])[warned, literal])
            .Select(bound => Load(Sets, $"limits: [{{ {bound}, than: a }}]").Scenarios[0])];
        Assert.That(both.Select(scenario => scenario.Limits[0].Warnings.Count), Is.EqualTo([1, 0]));
        Assert.That(both[1].Limits[0].Text, Is.EqualTo(both[0].Limits[0].Text));
    }

    [TestCase($"metric: {Latency}, max: 5%, than: a")]
    [TestCase($"metric: {Latency}, max: -5%, than: a")]
    [TestCase("metric: mean-view-time, min: -5%, than: a")]
    [TestCase("metric: lost-views, max: 5%")]
    [TestCase("metric: lost-views, max: 0%, than: a")]
    [TestCase("metric: block-rate, max: 5%, than: a }, { metric: block-rate, min: -0.1, than: a")]
    public void A_sound_expectation_has_none(string bound) =>
        Assert.That(Warnings($"expect: [{{ {bound} }}]"), Is.Empty);

    [TestCase("metric: block-rate, min: -5pp, than: a", "block-rate has the unit 1/s")]
    [TestCase("metric: lost-views, max: 5pp", "is a change; name a set")]
    [TestCase("metric: lost-views, max: 5% relative", "is a change; name a set")]
    [TestCase("metric: lost-views, min: -1pp, max: 5% relative, than: a", "different units")]
    [TestCase("metric: lost-views, max: none", "needs either")]
    public void A_spelling_that_does_not_fit_is_refused(string bound, string words) => Assert.That(
        () => Load(Sets, $"expect: [{{ {bound} }}]"), Throws.TypeOf<ScenarioException>().With.Message.Contains(words));

    [TestCase("metric: block-rate, max: 5%", "epoch: { target-view-time: 900ms }", "1m", "")]
    [TestCase("metric: views-left-by-tc, max: 40%", "faults: [{ crash: { count: 1 }, during: 0s.. }]", "2m",
        "{ crash: { count: 1 }, during: 20s..60s }")]
    [Long]
    public void The_entry_to_write_catches_the_regression(string bound, string change, string length, string fault)
    {
        string entry = $"{{ {bound}, than: a }}";
        using Tiny job = Job.Of(Job.Committee.Replace("4", "7"), "seeds: 1..3", $"duration: {length}",
            $"faults: [{fault}]", $"sets: [{{ name: a }}, {{ name: b, {change} }}]", $"expect: [{entry}]");
        Assert.That(job.Run().Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(job.Bounds().Fields("verdict", "cause"), Is.EqualTo(["unknown ambiguous"]));
        string meant = job.Bounds()[0].GetProperty("warnings")[0].GetProperty("write")[0].GetString()!;

        File.WriteAllText(job.Scenario, File.ReadAllText(job.Scenario).Replace(entry, meant));
        Assert.That(job.Run().Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(job.Bounds().Fields("verdict", "warnings"), Is.EqualTo(["missed []"]));
    }

    [Test, Long]
    public void The_plan_the_answer_and_a_check_have_the_entry()
    {
        const string Meant = "{ metric: block-rate, min: -5%, than: a }";
        using Tiny job = Job.Of(Job.Committee, "seeds: [1]", "duration: 20s", Sets,
            "expect: [{ metric: block-rate, max: 5%, than: a }]");
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(ScenarioFile.Load(job.Scenario)));
        Assert.That(plan.ToString(), Does.Contain(Meant));
        Assert.That(job.Run().Output, Does.Contain("\nunknown: ").And.Contain(Meant));

        job.Call("check", "--accept", "first");
        (int code, string output, _) = job.Call("check");
        Assert.That(code, Is.Zero);
        Assert.That(output, Does.Contain(Meant));
        foreach (string ending in (string[])["md", "xml", "json"])
            Assert.That(File.ReadAllText(job.CheckFile(ending)), Does.Contain(Meant), ending);
    }

    [Test]
    public void Such_a_limit_confirms_no_set()
    {
        ScenarioResult result = Simulate.Yaml(Text(Sets, "seeds: 1..5", "duration: 20s",
            "limits: [{ metric: block-rate, max: 5%, than: a }]")).Scenarios[0];
        Assert.That(result.Limits.Select(limit => (limit.Set, limit.State)),
            Is.EqualTo([("b", LimitState.Unconfirmed)]));
    }

    private static BoundWarning[] Warnings(string bounds)
    {
        Scenario scenario = Load(Sets, bounds).Scenarios[0];
        return [.. scenario.Bounds.SelectMany(bound => bound.Warnings)];
    }
}
