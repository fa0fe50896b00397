using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;
using Choices = FlowSim.Tests.Generated.Choices;

namespace FlowSim.Tests.Bounds;

/// <summary>The sets and conditions that a bound judges, whatever the command selects.</summary>
[Long]
public sealed class BoundScopeTests
{
    private const string Slower = "epoch.target-view-time=880ms";

    private static readonly string[] Conditions = ["calm", "bad", "far"];

    /// <summary>Under <c>bad</c>, views take over 900 ms, except with the set that cancels it.</summary>
    private static readonly string[] Network =
    [
        Job.Committee, "seeds: 1..2", "duration: 40s", "warmup-views: 5",
        "conditions: [ { name: bad, parameters: { cruise-ctl-min-view-duration: 900ms } }, "
        + "{ name: far, network.extra-rtt.eu-central-1: 50ms } ]",
    ];

    private static readonly string[] Listed =
        ["sets: [ { name: a }, { name: b, KI: 0.06 }, { name: own, cruise-ctl-min-view-duration: 130ms } ]"];

    private static readonly string[] Swept =
    [
        "sets: [ { name: a }, { name: b, KI: 0.06 } ]", "sweep: { hotstuff-min-timeout: [1045ms, 2s] }",
    ];

    private static IEnumerable<int> Numbers => Enumerable.Range(0, Sizes.Of(8, full: 80));

    [TestCaseSource(nameof(Numbers))]
    public void A_wider_bound_keeps_a_job_failing_and_all_reports_agree(int number)
    {
        Choices draw = new(number);
        bool isSwept = draw.Chance(25);
        string[] keys = [.. Network, .. isSwept ? Swept : Listed];
        // The variants take turns, so that a few cases have them all.
        string?[] variants = [null, Slower, "bad", $"bad,{Slower}", null, "far", "bad,far", $"far,{Slower}"];
        string? variant = variants[number % variants.Length];
        string[] scenario = variant is null ? [] : ["--scenario", $"tiny@{variant}"];
        string[] subset = draw.Pick<string[]>([], ["--seed", "2"], isSwept ? [] : ["--set", draw.Pick("b", "own")]);
        string range = draw.Pick("metric: block-rate, min: 1.18", "metric: mean-view-time, max: 840ms",
            "metric: block-rate, min: 100", "metric: mean-view-time, max: -5%, than: a");
        string? set = draw.Maybe(60, "set", isSwept ? ["b"] : ["b", "own"]);
        string first = draw.Pick(Conditions);
        string[] more = [.. Conditions.Where(condition => condition == first || draw.Chance(50))];
        string[] widening =
        [
            Choices.Map(range, set, $"in: [{first}]"),
            Choices.Map(range, draw.Chance(50) ? set : null, $"in: {Choices.List(more)}"),
            Choices.Map(range, draw.Pick<string?>(null, "in: all")),
        ];

        using Tiny job = Job.Of(keys);
        Assert.That(job.Call("check", [.. scenario, "--accept", "first"]).Code, Is.Zero);
        (int Code, string[] Verdicts) narrower = (0, []);
        foreach (string bound in widening)
        {
            File.WriteAllText(job.Scenario, Job.Text([.. keys, $"expect: [ {bound} ]"]));
            string context = $"case {number}: {bound} with {string.Join(' ', [.. scenario, .. subset])}";
            (int code, _, string error) = job.AsTyped("run", [.. scenario, .. subset]);
            JsonElement[] bounds = BoundsOf(job);
            string[] verdicts = bounds.Fields("set", "condition", "verdict", "value");
            Assert.That(code, Is.InRange(narrower.Code, 1), $"{context}: {error}");
            Assert.That(verdicts, Is.SupersetOf(narrower.Verdicts), context);
            if (subset is []) Assert.That(code, Is.EqualTo(CodeOf(bounds)), context);
            AssertCheckAgrees(job, scenario, bounds, context);
            narrower = (code, verdicts);
        }

        Assert.That(narrower.Verdicts, Is.Not.Empty, $"case {number}: a bound without 'in' judges every selection");
    }

    [TestCase(null, ", in: [calm]", "calm met")]
    [TestCase(Slower, "", "calm missed")]
    [TestCase(Slower, ", in: all", "calm missed")]
    [TestCase(Slower, ", in: [calm, far]", "calm missed")]
    [TestCase(Slower, ", in: [far]", "")]
    [TestCase($"far,{Slower}", ", in: [far]", "far missed")]
    [TestCase($"far,{Slower}", ", in: [calm]", "")]
    [TestCase($"far,{Slower}", "", "far missed")]
    [TestCase("bad", "", "bad missed")]
    [TestCase("bad,far", "", "bad,far missed")]
    public void An_override_keeps_the_condition_and_others_are_skipped(string? variant, string where, string expected)
    {
        using Tiny job = Job.Of([.. Network, $"expect: [ {{ metric: mean-view-time, max: 840ms{where} }} ]"]);
        int code = job.AsTyped("run", variant is null ? [] : ["--scenario", $"tiny@{variant}"]).Code;
        Assert.That(string.Join(',', BoundsOf(job).Fields("condition", "verdict")), Is.EqualTo(expected));
        Assert.That(code, Is.EqualTo(expected.EndsWith("missed", StringComparison.Ordinal) ? 1 : 0));
    }

    [TestCase(null, "The scenario passes: both expectations are met.")]
    [TestCase("far", "The scenario passes: 1 expectation is met, and 1 was skipped.")]
    [TestCase("bad", "No expectation applies")]
    public void The_answer_counts_the_skipped_expectations(string? variant, string answer)
    {
        using Tiny job = Job.Of([.. Network,
            "expect: [ { metric: mean-view-time, max: 2s, in: [calm] }, "
            + "{ metric: block-rate, min: 0.1, in: [far] } ]"]);
        (int code, string output, _) = job.AsTyped("run", variant is null ? [] : ["--scenario", $"tiny@{variant}"]);
        Assert.That((code, output.Contains(answer)), Is.EqualTo((0, true)), output);
    }

    [Test]
    public void Robustness_says_that_an_expectation_is_judged_only_in_the_base_case()
    {
        using Tiny job = Job.Of([Job.Committee, "seeds: 1..2", "duration: 40s", "warmup-views: 5",
            "decides: [wait-to-finality-p50]", "sets: [ { name: a }, { name: b, KI: 0.06 } ]",
            "expect: [ { metric: mean-view-time, max: 2s } ]"]);
        string output = Wording.Flat(job.AsTyped("robustness", "--workers", "1").Output);
        Assert.That(output, Does.Contain("its expectation is met (judged only in the base case)"));
    }

    [TestCase("metric: symptoms, max: 0, set: own")]
    [TestCase("metric: block-rate, min: 100, set: own")]
    [TestCase("metric: block-rate, min: -90%, set: b, than: own")]
    public void A_condition_that_a_set_cancels_leaves_both_keys_unknown(string range)
    {
        string bound = $"[ {{ {range}, in: [bad] }} ]";
        using Tiny job = Job.Of([.. Network, .. Listed, $"expect: {bound}", $"limits: {bound}"]);
        (int code, _, string error) = job.AsTyped("run");
        Assert.That(job.Bounds().Fields("key", "verdict", "cause", "value"),
            Is.EqualTo((string[])["expect unknown untested", "limits unknown untested"]));
        Assert.That(code, Is.EqualTo(1));
        Assert.That(error, Does.Contain("overrides the condition"));
    }

    [Test]
    public void A_challenge_that_is_checked_alone_shares_the_baseline_of_its_scenario()
    {
        using Tiny job = Job.Of(Job.Committee, "seeds: [1]", "duration: 1m", $"challenge: [{Slower}]",
            "sets: [ { name: a }, { name: b, KI: 0.06 } ]", "decides: [lost-views]",
            "expect: [ { metric: mean-view-time, max: 840ms } ]");
        string[] alone = ["--scenario", $"tiny@{Slower}"];
        job.Call("check", "--accept", "first");
        Assert.That(job.Call("check", alone).Code, Is.EqualTo(1));
        job.Call("check", [.. alone, "--accept", "slower"]);
        Assert.That((job.Call("check").Code, job.Call("check", alone).Code), Is.EqualTo((0, 0)));
    }

    /// <summary>The baseline was accepted without the bound, so only its verdicts can fail the check.</summary>
    private static void AssertCheckAgrees(Tiny job, string[] scenario, JsonElement[] bounds, string context)
    {
        int code = job.Call("check", scenario).Code;
        string[] fields = ["set", "verdict", "value"];
        Assert.That(job.CheckedBounds().Fields(fields), Is.EqualTo(bounds.Fields(fields)), context);
        Assert.That(code, Is.EqualTo(CodeOf(bounds)), context);

        (string Set, string Verdict, bool Fails)[] cases =
        [
            .. from test in job.JUnit().Descendants("testcase")
               let line = Regex.Match(test.Element("system-out")?.Value ?? "", "(met|missed|unknown): expect")
               select (test.Attribute("name")!.Value, line.Groups[1].Value, test.Element("failure") is not null),
        ];
        Assert.That(cases.Where(test => test.Verdict is not "").Select(test => $"{test.Set} {test.Verdict}"),
            Is.EquivalentTo(bounds.Fields("set", "verdict")), context);
        Assert.That(cases.Where(test => test.Fails != (test.Verdict is "missed" or "unknown")), Is.Empty, context);
    }

    private static int CodeOf(JsonElement[] bounds) => bounds.Fields("verdict").All(text => text is "met") ? 0 : 1;

    /// <summary>The bounds of the one scenario or variant that was run.</summary>
    private static JsonElement[] BoundsOf(Tiny job)
    {
        string file = Directory.GetFiles(job.Results, "result.json", SearchOption.AllDirectories).Single();
        JsonElement scenario = JsonElement.Parse(File.ReadAllText(file)).GetProperty("scenarios")[0];
        return [.. scenario.GetProperty("bounds").EnumerateArray()];
    }
}
