using System.Text.Json;
using System.Xml.Linq;

namespace FlowSim.Tests.Scenarios;

/// <summary>What a check says where people and their tools look.</summary>
public sealed class CheckFilesTests
{
    private Tiny tiny = null!;

    [SetUp]
    public void AcceptTheFirstNight()
    {
        tiny = new Tiny();
        Assert.That(Check("--accept", "first night"), Is.EqualTo(ExitCode.Ok));
    }

    [TearDown]
    public void Delete() => tiny.Dispose();

    [Test]
    public void An_unchanged_night_is_green()
    {
        Assert.That(Check(), Is.EqualTo(ExitCode.Ok));
        XElement suites = XDocument.Parse(Text("check.xml")).Root!;
        Assert.That(suites.Descendants("testcase").Select(test => $"{test.Attribute("classname")!.Value} "
            + test.Attribute("name")!.Value), Is.EqualTo(new[] { "tiny base", "tiny slow" }));
        Assert.That(suites.Descendants("failure").Concat(suites.Descendants("error")), Is.Empty);
        Assert.That(Text("check.md"), Does.Match(
            "^### s.yaml: unchanged: 4 runs match s.baseline\n\nBounds:\n\n- tiny, set slow: met: .*\n$"));
        Assert.That(Json("unchanged").GetBoolean(), Is.True);
        Assert.That(Page, Does.Match(@"<p id=""news"">Check of \d{4}-\d\d-\d\d: unchanged: 4 runs match ")
            .And.Not.Contain("<ul id=\"changes\""));
    }

    [Test]
    public void A_change_is_red_and_says_what_moved()
    {
        Edit("hotstuff-min-timeout: 3s", "hotstuff-min-timeout: 500ms");
        Edit("max: 1.5", "max: 0.6");
        Assert.That(Check("--night", "2026-12-24"), Is.EqualTo(ExitCode.ExpectationMissed));
        XElement suites = XDocument.Parse(Text("check.xml")).Root!;
        Assert.That((suites.Attribute("tests")!.Value, suites.Attribute("failures")!.Value), Is.EqualTo(("2", "1")));
        XElement failure = suites.Descendants("failure").Single();
        Assert.That(failure.Parent!.Attribute("name")!.Value, Is.EqualTo("slow"));
        Assert.That(failure.Value, Does.StartWith(failure.Attribute("message")!.Value)
            .And.Contain("lost-views [per 1000]: baseline ").And.Contain("expectation missed: mean-view-time"));
        Assert.That(Text("check.md"), Does.StartWith("### s.yaml: 2 of 4 runs differ from s.baseline; did not meet ")
            .And.Contain("\n- tiny, set slow: traces differ in 2 of 2 runs").And.Contain("| lost-views [per 1000] ")
            .And.Contain("expectation missed: mean-view-time").And.Contain("--accept"));
        Assert.That(Json("runs").EnumerateArray().Select(run => run.GetProperty("state").GetString()),
            Is.EqualTo(new[] { "unchanged", "unchanged", "changed", "changed" }));
        Assert.That(Json("moved").EnumerateArray().Select(figure => figure.GetProperty("metric").GetString()),
            Has.Member("local-timeouts"));
        Assert.That(Page, Does.Contain("""<p id="news" class="worse">Check of 2026-12-24: 2 of 4 runs differ """)
            .And.Match("<ul id=\"changes\" data-opens=\"tiny\"><li>tiny, set slow: did not meet the expected "
                + "mean-view-time ≥ 0.5 ≤ 0.6 in \\d runs?</li>"
                + "<li>s.yaml:14 is now &#39;hotstuff-min-timeout: 500ms&#39; \\(was &#39;hotstuff-min-timeout: "));
        JsonElement overview = Answers.Reported.Unpacked(Page.Split("id=\"check\">")[1].Split('<')[0]);
        Assert.That(overview.GetProperty("numbers")[0].GetProperty("value").GetString(), Is.EqualTo("2 of 4"));
        JsonElement facet = overview.GetProperty("charts")[0].GetProperty("facets")[0];
        Assert.That(facet.GetProperty("title").GetString(), Does.EndWith("(set slow)"));
        Assert.That(facet.GetProperty("rows").EnumerateArray().Select(row =>
            (row.GetProperty("label").GetString(), row.GetProperty("marks")[0].GetProperty("runs").GetArrayLength())),
            Is.EqualTo(new[] { ("before", 2), ("now", 2) }));
    }

    [Test]
    public void The_page_says_once_that_more_is_expected()
    {
        Edit("max: 1.5", "max: 0.6");
        Check();
        Assert.That(Page, Does.Contain("data-opens=\"tiny\"><li>tiny, set slow: did not meet the expected "
            + "mean-view-time ≥ 0.5 ≤ 0.6 in 2 runs</li><li>s.yaml:16 is now &#39;- { metric: mean-view-time"));
    }

    [Test]
    public void A_night_that_is_not_finished_is_never_green()
    {
        Edit("seeds: 1..2", "seeds: 1..40");
        Assert.That(Check("--budget", "1ns"), Is.EqualTo(ExitCode.InputOutputFailure));
        Assert.That(XDocument.Parse(Text("check.xml")).Descendants("error").Single().Value,
            Is.EqualTo("check incomplete: some runs were not simulated"));
        Assert.That(Text("check.md"), Does.Contain("**check incomplete: some runs were not simulated**"));
        Assert.That((Json("unchanged").GetBoolean(), Json("unjudged").GetString()),
            Is.EqualTo((false, "not all runs were made, so this night is not judged")));
    }

    [Test]
    public void A_run_that_broke_a_check_of_the_protocol_is_named()
    {
        RunNote broken = new(new RunKey("s", "set", 1), "s, set set, seed 1: invariant violated: agreement");
        Check check = new("s.yaml", new DateOnly(2026, 12, 24), Baseline.None, [], [], [])
        {
            RunsWithoutResult = [broken],
            WhyIncomplete = "FlowSim is wrong",
        };
        using MemoryStream xml = new();
        CheckXml.Write(xml, check);
        Assert.That(XDocument.Parse(System.Text.Encoding.UTF8.GetString(xml.ToArray())).Descendants("error")
            .Single().Value, Is.EqualTo($"FlowSim is wrong\n{broken.Line}"));
        Assert.That(CheckMarkdown.Text(check), Does.Contain($"\n**FlowSim is wrong**\n\n- {broken.Line}\n"));
    }

    [Test]
    public void A_mistake_leaves_no_answer_of_the_night_before()
    {
        Edit("seeds: 1..2", "seeds: none");
        Assert.That(Check(), Is.EqualTo(ExitCode.BadInput));
        Assert.That(Directory.GetFiles(Path.Combine(tiny.Results, "s"), "check.*"), Is.Empty);
    }

    [Test]
    public void A_figure_that_is_gone_is_no_figure_that_stayed()
    {
        BaselineRun Line(string digest, params string[] metrics) => new(new RunKey("s", "set", 1), "", digest, [], [],
            metrics.ToDictionary(metric => metric, _ => new CensoredValue(1), StringComparer.Ordinal), []);
        string Answer(params string[] now) => CheckText.Answer(new Check("s.yaml", new DateOnly(2026, 12, 24),
            Baseline.None with { Runs = [Line("a", "block-rate")] },
            [new ComparedRun(Line("a", "block-rate"), Line("b", now), now.Length == 0 ? ["block-rate"] : [], false)],
            [], []));
        Assert.That(Answer("block-rate"), Does.EndWith("; no metric changed by more than its margin"));
        Assert.That(Answer(), Does.EndWith("; no longer measured: 1 metric"));
    }

    [Test]
    public void A_summary_keeps_to_the_limit_and_says_what_it_leaves_out()
    {
        RunNote[] many = [.. Enumerable.Range(1, 50_000).Select(seed => new RunNote(new RunKey("s", "set", (ulong)seed),
            $"expectation missed: number {seed} of <many>"))];
        BaselineRun run = new(many[0].Run, "", "", [], [],
            new Dictionary<string, CensoredValue>(StringComparer.Ordinal), []);
        string text = CheckMarkdown.Text(new Check("s.yaml", new DateOnly(2026, 12, 24), Baseline.None,
            [new ComparedRun(null, run, [], HasOtherInputs: false)], [], many));
        Assert.That(System.Text.Encoding.UTF8.GetByteCount(text), Is.InRange(800_000, 900_100));
        Assert.That(text, Does.Contain("number 1 of \\<many\\>")
            .And.Match(@"\n\n\d+ more lines: see check\.json\.\n$"));
    }

    private string Page => File.ReadAllText(Path.Combine(tiny.Results, "s.html"));

    private int Check(params string[] more) => tiny.Call("check", ["--workers", "1", .. more]).Code;

    private string Text(string name) => File.ReadAllText(Path.Combine(tiny.Results, "s", name));

    private JsonElement Json(string field) =>
        JsonDocument.Parse(Text("check.json")).RootElement.GetProperty(field);

    private void Edit(string before, string after)
    {
        string text = File.ReadAllText(tiny.Scenario);
        Assert.That(text, Does.Contain(before));
        File.WriteAllText(tiny.Scenario, text.Replace(before, after, StringComparison.Ordinal));
    }
}
