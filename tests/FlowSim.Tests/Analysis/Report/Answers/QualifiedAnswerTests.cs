using System.Text.Json;
using System.Text.RegularExpressions;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Answers;

/// <summary>The scenarios in <c>cases</c>, whose answers mislead without a warning, a condition or a bound.</summary>
[Long]
public sealed partial class QualifiedAnswerTests
{
    [Test]
    public void Arms_that_always_halt_have_no_winner()
    {
        using Tiny tiny = Case("both-arms-halt");
        string output = Flat(tiny.Run().Output);
        JsonElement result = tiny.Result();
        Assert.That(result.GetProperty("decision").Texts("winners"), Is.Empty);
        Assert.That(result.All("contrasts").Select(json => json.Text("verdict")), Has.None.EqualTo("better"));
        Assert.That(Qualifiers(result, "diverged-execution-share"),
            Has.Length.EqualTo(2).And.All.Contain("lower-bound"));
        Assert.That(output, Does.Not.Match("is best|by construction"));
        Assert.That(tiny.PartsShown().AffectedBy("halt"), Is.EqualTo(["plain: 8", "crashing: 8"]));
    }

    [Test]
    public void A_pause_that_a_halt_cut_short_confirms_no_limit()
    {
        using Tiny tiny = Case("halted-arm-with-limit");
        Assert.That(Flat(tiny.Run().Output), Does.Contain("no set is shown to meet the limits")
            .And.Match(@"rolling may break execution-paused ≤ 25 s: at least \d"));
        Assert.That(tiny.Result().All("limits").Select(json => json.Text("state")), Has.None.EqualTo("met"));
    }

    [Test]
    public void A_halt_helps_no_latency_and_meets_no_expectation_of_a_pause()
    {
        using Tiny tiny = Case("release-that-crashes");
        _ = tiny.Run();
        JsonElement result = tiny.Result();
        Assert.That(result.GetProperty("decision").All("ranking")[0].Text("set"), Is.EqualTo("plain"));
        Assert.That(Qualifiers(result, "seal-after-execution-p50"), Is.EqualTo((string[][])[[], ["lower-bound"]]));
        Assert.That(result.All("limits").Select(json => (json.Text("set"), json.Text("state"))),
            Is.EqualTo([("crashing", "unconfirmed")]));
        Assert.That(tiny.Problems().Where(entry => entry.Kind is "expectation-missed"),
            Is.EqualTo([("expectation-missed", "crashing", 5, 5)]));
    }

    [Test]
    public void Five_runs_without_a_pause_confirm_no_limit()
    {
        using Tiny tiny = Case("no-pause-seen");
        _ = tiny.Run();
        JsonElement limit = tiny.Result().All("limits")
            .Single(json => json.Text("set")!.StartsWith("protocol-version", StringComparison.Ordinal));
        Assert.That((limit.Text("state"), Number(limit, "value")), Is.EqualTo(("unconfirmed", 0.0)));
        Assert.That(Number(limit, "high"), Is.GreaterThan(5));
        Assert.That(Qualifiers(tiny.Result(), "execution-paused"), Is.EqualTo((string[][])[[], ["not-in-flow-go"]]));
        Assert.That(Csv(tiny, "arms.csv"), Does.Contain(",not-in-flow-go"));

        static double Number(JsonElement limit, string name) =>
            limit.GetProperty("estimate").GetProperty(name).GetDouble();
    }

    [Test]
    public void A_lower_bound_is_marked_in_every_format()
    {
        using Tiny tiny = Case("sweep-with-halts");
        Assert.That(Flat(tiny.Run().Output),
            Does.Match(@"\[diverged-execution-share\] 0 ≥[\d.]+, inconclusive 95% CI 0-[\d.]+ [\d.]+-[\d.]+ "));
        Assert.That((string?[])[tiny.Result().Text("answer"), string.Concat(tiny.Html().Sentences())],
            Has.All.Match(@"to at least [\d.]+ at"));
        Assert.That(Qualifiers(tiny.Result(), "diverged-execution-share"),
            Is.EqualTo((string[][])[[], ["lower-bound"]]));
        Assert.That((string[])[Csv(tiny, "arms.csv"), Csv(tiny, "divergence-rates.csv")],
            Has.All.Contain(",lower-bound"));
    }

    [Test]
    public void The_answer_names_the_condition_of_a_gain()
    {
        using Tiny tiny = Case("better-under-a-condition");
        _ = tiny.Run();
        Assert.That(tiny.Result().Text("answer"),
            Does.StartWith("short is best").And.Match(@"For short: p99 finality latency.* \(away\) \d"));
        Assert.That(Qualifiers(tiny.Result(), "wait-to-finality-p99").Count(texts => texts is ["condition"]),
            Is.EqualTo(2));
    }

    [Test]
    public void An_outage_that_ends_is_reported_and_is_no_halt()
    {
        using Tiny tiny = Case("outage-that-ends");
        (int code, string output, _) = tiny.Run();
        Assert.That((code, tiny.Problems().Length), Is.EqualTo((ExitCode.Ok, 0)));
        Assert.That(tiny.Result().Text("answer"), Does.StartWith("Finalization stalled for 10 min"));
        Assert.That(Evidence(tiny, "outage").GetProperty("value").GetDouble(), Is.InRange(600, 620));
        Assert.That(Flat(output), Does.Contain("halted 0/1").And.Contain("[outage]"));
        // The second command reads the cached record.
        Assert.That(Wording.Of(tiny.Run().Output), Is.EqualTo(Wording.Of(output)));
    }

    [Test]
    public void Seals_without_approvals_are_reported_by_run_and_check()
    {
        using Tiny tiny = Case("emergency-seals");
        Assert.That(Flat(tiny.Run().Output), Does.Match(@"Blocks were sealed without the approvals "
            + @"of verification nodes in 2 of 2 runs \(\d{3} blocks per run"));
        Assert.That(Evidence(tiny, "unapproved-seals").GetProperty("count").GetInt32(), Is.GreaterThan(1000));
        _ = tiny.Call("check", "--workers", "1", "--accept", "first");
        Assert.That(tiny.Call("check", "--workers", "1").Code, Is.EqualTo(ExitCode.Ok));
        foreach (string file in (string[])["check.json", "check.md", "check.xml"])
        {
            Assert.That(File.ReadAllText(Path.Combine(tiny.Results, "s", file)), Does.Contain("unapproved-seals"),
                file);
        }
    }

    [Test]
    public void Six_candidates_beat_today_and_none_is_called_best()
    {
        using Tiny tiny = Case("six-candidates");
        string output = Flat(tiny.Run().Output);
        JsonElement decision = tiny.Result().GetProperty("decision");
        Assert.That(decision.Texts("best"), Is.Empty);
        Assert.That(decision.GetProperty("reason").GetString(), Is.EqualTo("needs-seeds"));
        Assert.That(decision.Texts("winners"), Is.EqualTo(["650ms+KI=0.06", .. decision.Texts("notRuledOut")])
            .And.Length.EqualTo(6));
        Assert.That(output, Does.Match(@" beats \S+; it is .* 5 other sets also beat ").And.Not.Contain("is best")
            .And.Match(@"Next: flowsim .* --(until-decided|seeds) \d+"));
        Assert.That(output, Does.Match(@"For \S+ median finality latency ([\d.]+) s, vs .* \1 s, better "));
    }

    [Test]
    public void A_nightly_summary_names_a_likely_loss_before_a_gain()
    {
        using Tiny tiny = Case("likely-regression");
        _ = tiny.Call("check", "--workers", "1", "--accept", "first");
        File.WriteAllText(tiny.Scenario, File.ReadAllText(tiny.Scenario).Replace("745ms", "1045ms"));
        Assert.That(Flat(tiny.Call("check", "--workers", "1").Error),
            Does.Match(@"likely worse: [^;]*p99 finality latency \(5\.\d+ to 6\.\d+ s\)")
                .And.Not.Contain("; better: "));
    }

    [Test]
    public void Errors_are_compared_and_printed_as_absolute_values()
    {
        using Tiny tiny = Case("signed-medians");
        Assert.That(Flat(tiny.Run().Output),
            Does.Match(@"Absolute epoch end error 0\.091 s 0\.026 s, inconclusive vs shipped \(90% CI\) -0\.066 s "));
    }

    private static Tiny Case(string name) => new(AnswerCases.Text(name));

    private static string[][] Qualifiers(JsonElement result, string metric) => [.. result.All("estimates")
        .Where(json => json.GetProperty("metric").ValueEquals(metric)).Select(json => json.Texts("qualifiers"))];

    private static JsonElement Evidence(Tiny tiny, string code) =>
        tiny.Result().All("findings").Single(json => json.GetProperty("code").ValueEquals(code))
            .GetProperty("evidence");

    private static string Csv(Tiny tiny, string name) => File.ReadAllText(Path.Combine(tiny.Derived, name));

    private static string Flat(string text) => Blanks().Replace(text, " ");

    [GeneratedRegex(@"\s+")]
    private static partial Regex Blanks();
}
