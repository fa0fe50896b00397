using FlowSim.Tests.Scenarios;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Bounds;

/// <summary>A bound that passes large regressions gets a warning with the entry to write instead.</summary>
public sealed class MisleadingBoundTests
{
    private const string Latency = "wait-to-finality-p50";
    private const string Gate = $"metric: {Latency}, max: 5%";
    private const string Sets = "sets: [{ name: a }, { name: b, KI: 1 }]";
    private const string Outage = "faults: [{ crash: { count: 1 }, during: 10s..20s }]";
    private const string Loss = "faults: [{ crash: { count: 1 }, during: 10s.. }]";

    [TestCase(Gate, Outage, "whole-run", $"metric: {Latency}:during, max: 5%")]
    [TestCase(Gate, Loss, "whole-run", $"metric: {Latency}:after, max: 5%")]
    [TestCase(Gate, $"sets: [{{ name: a }}, {{ name: b, {Outage} }}]", "whole-run",
        $"metric: {Latency}:during, max: 5%")]
    [TestCase(Gate, $"sets: [{{ name: a, {Outage} }}, {{ name: b }}]", "whole-run",
        $"metric: {Latency}:after, max: 5%")]
    [TestCase($"metric: {Latency}, min: -40ms", Outage, "whole-run better-side",
        $"metric: {Latency}:during, max: 40ms")]
    [TestCase("metric: block-rate, max: 5%", Sets, "better-side", "metric: block-rate, min: -5%")]
    [TestCase("metric: block-rate, max: -5%", Sets, "better-side", "metric: block-rate, min: -5%")]
    [TestCase("metric: block-rate, max: 0", Sets, "better-side", "metric: block-rate, min: 0")]
    [TestCase("metric: lost-views, max: 10%", Sets, "percentage-points", "metric: lost-views, max: 10% relative")]
    [TestCase("metric: lost-views, within: 1%", Sets, "percentage-points", "metric: lost-views, within: 1% relative")]
    [TestCase("metric: lost-views, min: -3, max: 1%", Sets, "percentage-points",
        "metric: lost-views, min: -3, max: 1pp")]
    [TestCase("metric: wait-over-10s, min: -5%", Sets, "better-side percentage-points",
        "metric: wait-over-10s, max: 5% relative")]
    public void The_entry_to_write_has_no_warning(string bound, string keys, string causes, string meant)
    {
        foreach (string key in (string[])["expect", "limits"])
        {
            IReadOnlyList<BoundWarning> warnings = Warnings(keys, $"{key}: [{{ {bound}, than: a }}]");
            string entry = $"{{ {meant}, than: a }}";
            Assert.That(warnings.Select(one => one.Cause), Is.EqualTo(causes.Split(' ')));
            Assert.That(warnings.Select(one => one.Write.Single()), Is.All.EqualTo(entry));
            Assert.That(warnings.Select(one => one.Message), Is.All.Contains($"Write {entry} instead"));
            Assert.That(Warnings(keys, $"{key}: [{entry}]"), Is.Empty);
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
            .Select(one => Load(Sets, $"limits: [{{ {one}, than: a }}]").Scenarios[0].Limits[0].AsSetLimit.Text)];
        Assert.That(both[0], Is.EqualTo(both[1]));
    }

    [TestCase(Gate, $"metric: '{Latency}:run', max: 5%")]
    [TestCase("metric: block-rate, max: 5%", "metric: block-rate, max: 5%, min: none")]
    [TestCase("metric: lost-views, max: 10%", "metric: lost-views, max: 10pp")]
    [TestCase("metric: wait-over-10s, within: 2.5%", "metric: wait-over-10s, within: 2.5 pp")]
    public void A_spelling_keeps_the_meaning_without_the_warning(string warned, string literal)
    {
        Scenario[] both = [.. ((string[])[warned, literal])
            .Select(bound => Load(Sets, Outage, $"limits: [{{ {bound}, than: a }}]").Scenarios[0])];
        Assert.That(both.Select(one => one.BoundWarnings.Value.Count), Is.EqualTo([1, 0]));
        Assert.That(both[1].Limits[0].AsSetLimit.Text, Is.EqualTo(both[0].Limits[0].AsSetLimit.Text));
    }

    [TestCase($"{Gate}, than: a", Sets)]
    [TestCase($"{Gate}, than: a", $"faults: [{Crash}]")]
    [TestCase($"{Gate}, than: a", $"conditions: [{{ name: bad, {Outage} }}]")]
    [TestCase($"{Gate}, set: b, than: a", $"sets: [{{ name: a }}, {{ name: b, KI: 1 }}, {{ name: c, {Outage} }}]")]
    [TestCase($"metric: {Latency}, max: 5s", Outage)]
    [TestCase($"metric: {Latency}, max: -5%, than: a", Sets)]
    [TestCase("metric: mean-view-time, min: -5%, than: a", Sets)]
    [TestCase("metric: lost-views, max: 5%", Sets)]
    [TestCase("metric: lost-views, max: 0%, than: a", Sets)]
    [TestCase("metric: block-rate, max: 5%, than: a }, { metric: block-rate, min: -0.1, than: a", Sets)]
    public void A_sound_expectation_has_none(string bound, string keys) =>
        Assert.That(Warnings(keys, $"expect: [{{ {bound} }}]"), Is.Empty);

    [Test]
    public void Each_condition_gets_a_period_that_it_has()
    {
        const string Conditions = $"conditions: [{{ name: out, {Outage} }}, {{ name: lost, {Loss} }}]";
        IReadOnlyList<string> entries = Warnings(Conditions, $"limits: [{{ {Gate}, than: a }}]").Single().Write;
        Assert.That(entries, Is.EqualTo([$"{{ metric: {Latency}:during, max: 5%, than: a, in: [calm, out] }}",
            $"{{ metric: {Latency}:after, max: 5%, than: a, in: [lost] }}"]));
        Assert.That(Warnings(Conditions, $"limits: [{string.Join(", ", entries)}]"), Is.Empty);
    }

    [Test]
    public void A_brief_fault_does_not_hide_a_lasting_one()
    {
        const string Both = "faults: [{ slow-link: { extra: 1ms }, during: 5s..8s }, "
            + "{ crash: { count: 1 }, during: 10s.. }]";
        const string Limit = $"limits: [{{ {Gate}, than: a }}]";
        const string During = $"{{ metric: {Latency}:during, max: 5%, than: a }}";
        Assert.That(Warnings(Both, Limit).Single().Write,
            Is.EqualTo([During, $"{{ metric: {Latency}:after, max: 5%, than: a }}"]));
        Assert.That(Warnings($"conditions: [{{ name: bad, {Both} }}]", Limit).Single().Write,
            Is.EqualTo([During, $"{{ metric: {Latency}:after, max: 5%, than: a, in: [bad] }}"]));
    }

    [Test]
    public void An_upgrade_disturbs_its_runs()
    {
        ScenarioFile file = Load(AllRoles, "upgrade-study: { strategies: [hcu, rolling] }",
            "expect: [{ metric: wait-to-finality-p99, max: 5%, than: hcu }]");
        Assert.That(file.Scenarios[0].BoundWarnings.Value.Single().Write,
            Is.EqualTo(["{ metric: wait-to-finality-p99:during, max: 5%, than: hcu }",
                "{ metric: wait-to-finality-p99:after, max: 5%, than: hcu }"]));
    }

    [TestCase("metric: block-rate, min: -5pp, than: a", "block-rate has the unit 1/s")]
    [TestCase("metric: lost-views, max: 5pp", "is a change; name a set")]
    [TestCase("metric: lost-views, max: 5% relative", "is a change; name a set")]
    [TestCase("metric: lost-views, min: -1pp, max: 5% relative, than: a", "different units")]
    [TestCase("metric: lost-views, max: none", "needs either")]
    public void A_spelling_that_does_not_fit_is_refused(string bound, string words) => Assert.That(
        () => Load(Sets, $"expect: [{{ {bound} }}]"), Throws.TypeOf<ScenarioException>().With.Message.Contains(words));

    [TestCase(Gate, "hotstuff-min-timeout: 3s", "8m", "{ crash: { count: 1 }, during: 30s..90s }")]
    [TestCase("metric: block-rate, max: 5%", "epoch: { target-view-time: 900ms }", "1m", "")]
    [TestCase("metric: views-left-by-tc, max: 40%", "faults: [{ crash: { count: 1 }, during: 0s.. }]", "2m",
        "{ crash: { count: 1 }, during: 20s..60s }")]
    [Long]
    public void The_entry_to_write_catches_the_regression(string bound, string change, string length, string fault)
    {
        string entry = $"{{ {bound}, than: a }}";
        using Tiny job = Job.Of(Job.Committee.Replace("4", "7"), "seeds: 1..3", $"duration: {length}",
            $"faults: [{fault}]", $"sets: [{{ name: a }}, {{ name: b, {change} }}]", $"expect: [{entry}]");
        Assert.That(job.Run().Code, Is.Zero);
        string meant = job.Bounds()[0].GetProperty("warnings")[0].GetProperty("write")[0].GetString()!;

        File.WriteAllText(job.Scenario, File.ReadAllText(job.Scenario).Replace(entry, meant));
        Assert.That(job.Run().Code, Is.EqualTo(ExitCode.ExpectationMissed));
        Assert.That(job.Bounds().Fields("verdict", "warnings"), Is.EqualTo(["missed []"]));
    }

    [Test, Long]
    public void The_plan_the_answer_and_a_passing_check_have_the_warning()
    {
        const string Meant = "{ metric: block-rate, min: -5%, than: a }";
        using Tiny job = Job.Of(Job.Committee, "seeds: [1]", "duration: 20s", Sets,
            "expect: [{ metric: block-rate, max: 5%, than: a }]");
        using StringWriter plan = new();
        PlanText.Write(plan, Plan.Of(ScenarioFile.Load(job.Scenario)));
        Assert.That(plan.ToString(), Does.Contain(Meant));
        Assert.That(job.AsTyped("run").Output, Does.Match(@"\nBounds\n.*\n(.*\n)?  warning ").And.Contain(Meant));

        job.Call("check", "--accept", "first");
        (int code, string output, _) = job.Call("check");
        Assert.That(code, Is.Zero);
        Assert.That(output, Does.Contain(Meant).And.Contain("1 bound may pass a regression"));
        foreach (string ending in (string[])["md", "xml", "json"])
            Assert.That(File.ReadAllText(job.CheckFile(ending)), Does.Contain(Meant), ending);
    }

    private static IReadOnlyList<BoundWarning> Warnings(params string[] keys) =>
        Runs([Sets, .. keys])[0].Scenario.BoundWarnings.Value;
}
