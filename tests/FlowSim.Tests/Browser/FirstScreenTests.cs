using System.Text.Json;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The first screen of each kind of study, from the command line to the browser.</summary>
[Long]
public sealed class FirstScreenTests
{
    private const string BlockParts = ".block :is(caption, [scope=row], [data-field], .note)";

    private IBrowser browser = null!;

    [OneTimeSetUp]
    public async Task Start() => browser = await Chromium.Start();

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
    }

    [TestCaseSource(typeof(SmallStudies), nameof(SmallStudies.Kinds))]
    public async Task The_first_tab_has_every_part_and_cell_of_the_answer(string kind)
    {
        await using OpenReport report = await Open(kind);
        if (kind is "check") await report.ChooseScenario("tiny");
        JsonElement parts = SmallStudies.Of(kind).Html().GetProperty("parts");
        Assert.That(await report.Lines("#answer"), Is.Not.Empty.And.EqualTo(parts.Texts("answer")));
        foreach (string name in (string[])["results", "problems"])
        {
            Assert.That(await report.Texts($"#{name} tbody :is(.value, .words)"),
                Is.EqualTo(parts.Part(name)?.All("rows").SelectMany(row => row.All("cells"))
                    .Select(cell => cell.Text("text")) ?? []));
        }

        IEnumerable<ResultBlock> blocks = (parts.Part("results")?.All("blocks") ?? [])
            .Select(block => block.Deserialize<ResultBlock>(JsonSerializerOptions.Web)!);
        Assert.That(await report.Texts($"#results {BlockParts}"), Is.EqualTo(blocks.SelectMany(TextsOf)));
        Assert.That(await report.Texts(".stat"), Is.Empty);
        await report.Page.SetViewportAsync(new ViewPortOptions { Width = 390, Height = 800 });
        await report.Settle();
        foreach (string tab in await report.Pages())
        {
            await report.ChooseTab(tab);
            Assert.That(await report.Value<int>("document.documentElement.scrollWidth"), Is.AtMost(390), tab);
            Assert.That(await report.Value<string>("document.querySelector('main').innerHTML"),
                Does.Not.Match(@"\b(NaN|undefined|Infinity|null|calm)\b"), tab);
        }
    }

    [Test]
    public async Task The_tables_and_lists_are_those_of_the_composer()
    {
        ComposedAnswer said = ResultText.Of(ResultOf("divergence"));
        (AnswerParts parts, KeyTable problems) = (said.Parts, said.Parts.Problems!);
        await using OpenReport report = await Open("divergence");
        Assert.That(await report.Lines("#answer"), Is.EqualTo(parts.Answer));
        Assert.That(await report.Texts("#assumptions dd"), Is.EqualTo(parts.Assumptions.Select(line => line.Text)));
        Assert.That(await report.Texts("#next dt"), Is.EqualTo(parts.Next.Select(line => line.Label)));
        Assert.That(await report.Texts($"#results {BlockParts}"), Is.Empty, "the study names no metric");
        Assert.That(await report.Texts("#problems :is([scope=row], tbody td)"), Is.Not.Empty.And.EqualTo(problems.Rows
            .SelectMany((row, i) => problems.Columns.Select(column => column.Cells[i].Text).Prepend(row.Label))));
        Assert.That(await report.Texts("#problems thead tr:last-child > * + *"),
            Is.EqualTo(problems.Columns.Select(column => column.Heading)));
        Assert.That(await report.Texts("#problems h2 small, #problems > p"),
            Is.EqualTo((string[])[problems.Caption, .. problems.Sentences, .. problems.Notes]));

        await report.ChooseTab("Details");
        Assert.That(await report.Texts(BlockParts),
            Is.Not.Empty.And.EqualTo(said.DetailParts.Blocks.SelectMany(TextsOf)));
    }

    [Test]
    public async Task The_blocks_of_Results_are_those_of_the_composer()
    {
        KeyTable results = ResultText.Of(ResultOf("comparison")).Parts.Results!;
        await using OpenReport report = await Open("comparison");
        Assert.That(await report.Texts($"#results {BlockParts}"),
            Is.Not.Empty.And.EqualTo(results.Blocks.SelectMany(TextsOf)));
        Assert.That(await report.Texts("#results h2 small, #results > p"),
            Is.EqualTo((string[])[results.Caption, .. results.Sentences, .. results.Notes]));
    }

    [TestCase("divergence", "[crash-loop]", "diverge")]
    [TestCase("cruise", "Longest stall of finalization", "Finalization st")]
    public async Task Each_count_opens_a_run_of_its_set_with_that_problem(string kind, string code, string told)
    {
        await using OpenReport report = await Open(kind);
        string counts = "[...[...document.querySelectorAll('#problems tr')]"
            + $".find(row => row.textContent.includes('{code}')).querySelectorAll('button')]";
        string[] sets = await report.Value<string[]>(counts
            + ".map(one => one.closest('table').tHead.lastChild.cells[one.parentNode.cellIndex].textContent)");
        Assert.That(sets, Is.Not.Empty);
        foreach ((int index, string set) in sets.Index())
        {
            await report.Page.EvaluateExpressionAsync(FormattableString.Invariant($"{counts}[{index}].click()"));
            Assert.That(await report.Texts(".chapter.trouble"), Has.Some.Contain(told));
            Assert.That(await report.Text("#chapters code"), Does.Match($"(--set |@){set}"));
            await report.ChooseTab("Answer");
        }
    }

    [Test]
    public async Task A_halt_is_in_the_table_and_in_the_chart()
    {
        await using OpenReport report = await Open("halt");
        Assert.That(await report.Texts("#problems tr:has(.bad)"), Has.One.EndWith("[halt]10 of 10" + "0 of 10"));
        Assert.That(await report.Texts("svg.chart:has(.halt) text.bad"), Has.One.StartWith("halted in 10 of 10"));
    }

    [Test]
    public async Task A_rate_leads_to_a_run_a_node_and_its_first_wrong_block([Values] bool byKeyboard)
    {
        await using OpenReport report = await Open("divergence");
        await report.ChooseTab("Divergence");
        string rate = await report.Value<string>("document.querySelector('.opens').ariaLabel");
        int diverged = int.Parse(Regex.Match(rate, @"^rolling: (\d+) of \d+ execution nodes \(by upgrade")
            .Groups[1].Value, CultureInfo.InvariantCulture);
        await Activate(".opens");
        Assert.That(await report.Texts(".case"), Has.Length.EqualTo(diverged));
        await Activate(".case:last-child");
        string command = await report.Text("#command");
        GroupCollection run = Regex.Match(command, @"--set (\S+) --seed (\d+) --node (\S+)").Groups;
        string height = Regex.Match(await report.Text("#story"), @"First wrong block: height (\d+)").Groups[1].Value;
        Assert.That(await report.Texts("svg text.bad"), Does.Contain(run[3].Value));
        Assert.That(await report.Value<string>("document.querySelector('svg.chart').dataset.subject"),
            Is.EqualTo($"{run[1].Value}, seed {run[2].Value}"));
        Assert.That(await report.Texts("svg.chart :is(text, title)"),
            Is.SupersetOf((string[])["switchover", "Rollout, wave 1", "setup"]));
        Assert.That(await report.Scrolling("html, .plot"), Is.Empty);
        Assert.That(SmallStudies.Of("divergence").Call("replay", "--set", run[1].Value, "--seed", run[2].Value).Output,
            Does.Contain($"DIVERGED {run[3].Value}: first incorrect result at height {height} "));

        async Task Activate(string selector)
        {
            await (byKeyboard ? report.Page.FocusAsync(selector) : report.Page.ClickAsync(selector));
            await report.Press(byKeyboard ? ["Enter"] : []);
            await report.Settle();
        }
    }

    [Test]
    public async Task A_search_shows_the_recommended_values_beside_todays()
    {
        JsonElement tune = SmallStudies.Of("tune").Result().GetProperty("tune");
        JsonElement change = tune.All("proposals").Single(json => json.Text("set")
            == tune.GetProperty("overall").Text("set")).All("changes")[0];
        await using OpenReport report = await Open("tune");
        await report.ChooseTab("Parameters");
        Assert.That((await report.Texts(".settings td"))[..2],
            Is.EqualTo(new[] { change.Text("today"), change.Text("value") }));
        Assert.That(await report.Texts("td.taken"), Has.ItemAt(0).EqualTo(change.Text("value")));
    }

    [Test]
    public void The_latency_curves_pass_through_the_reported_quantiles()
    {
        Tiny tiny = SmallStudies.Of("single");
        JsonElement chart = Charts(tiny)[1];
        double[] shares = [.. chart.All("shares").Select(share => share.GetDouble())];
        foreach ((string metric, double share) in
            new[] { ("wait-to-finality-p50", 0.5), ("wait-to-finality-p99", 0.99) })
        {
            Assert.That(
                chart.All("curves").Select(json => json.All("seconds")[Array.IndexOf(shares, share)].GetDouble()),
                Is.EqualTo(tiny.Result().All("estimates").Where(json => Says(json, "metric", metric))
                    .Select(json => ValueOf(json.GetProperty("estimate")))).Within(0.001).And.Not.Empty);
        }
    }

    [Test]
    public void The_chart_of_a_limit_has_the_values_that_the_limit_is_judged_by()
    {
        Tiny tiny = SmallStudies.Of("sweep");
        JsonElement[] limits = [.. tiny.Result().All("limits").Where(json => json.Part("estimate") is not null)];
        JsonElement[] rows = Charts(tiny)[1].All("facets")[0].All("rows");
        Assert.That(limits, Is.Not.Empty);
        foreach (JsonElement limit in limits)
        {
            JsonElement[] marks = rows.Single(row => Says(row, "label", limit.Text("set"))).All("marks");
            Assert.That(ValueOf(marks[Says(limit, "condition", "calm") ? 0 : 1]),
                Is.EqualTo(ValueOf(limit.GetProperty("estimate"))));
        }

        Assert.That(rows.Where(row => Says(row, "badge", "★ best")).Select(row => row.Text("label")),
            Is.Not.Empty.And.EqualTo(tiny.Result().GetProperty("decision").Texts("winners")));
        Assert.That(rows.SelectMany(row => row.All("marks")).Select(ValueOf), Is.All.Positive, "absolute values");
    }

    [Test]
    public void A_rare_cause_shows_its_weighted_risk()
    {
        Tiny tiny = SmallStudies.Of("rare");
        JsonElement risk = tiny.Result().GetProperty("rareCause").All("risks")
            .Single(json => Says(json, "stratum", "with-cause") && Says(json, "outcome", "divergence"));
        JsonElement facet = Charts(tiny)[0].All("facets")[0];
        Assert.That(facet.Text("axis"), Is.EqualTo("risk per 100,000 upgrades"));
        Assert.That(facet.All("rows")[0].All("marks")[0].GetProperty("high").GetDouble(),
            Is.EqualTo(100_000 * risk.GetProperty("risk").GetProperty("high").GetDouble()).Within(1e-9));
        Assert.That(tiny.Html().GetProperty("parts").Texts("answer"), Has.Some.Contain("1 in "));
    }

    private static IEnumerable<string> TextsOf(ResultBlock block)
    {
        int[] filled = ResultBlock.FilledColumns([block]);
        return
        [
            block.Caption, .. filled.Select(at => block.Headings[at]),
            .. block.Rows.SelectMany(row => filled.Select(at => row.Cells[at]).Prepend(row.Label)), .. block.Notes,
        ];
    }

    private static ScenarioResult ResultOf(string kind) =>
        Simulate.Yaml(File.ReadAllText(SmallStudies.Of(kind).Scenario)).Scenarios.Single();

    private static JsonElement[] Charts(Tiny tiny) => tiny.Html().GetProperty("overview").All("charts");

    private static double ValueOf(JsonElement estimate) => estimate.GetProperty("value").GetDouble();

    private static bool Says(JsonElement json, string name, string? value) => json.Text(name) == value;

    private Task<OpenReport> Open(string kind) =>
        OpenReport.Open(browser, Path.Combine(SmallStudies.Of(kind).Results, "s.html"));
}
