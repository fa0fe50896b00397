using System.Text.Json;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The first screen of each kind of study, from the command line to the browser.</summary>
[Long]
public sealed class FirstScreenTests
{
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
        Assert.That(await report.Texts("#table tbody tr > * + *"), Is.Not.Empty.And.EqualTo(parts.GetProperty("table")
            .All("lines").SelectMany(line => line.All("cells")).Select(cell => cell.Text("text"))));
        await report.Page.SetViewportAsync(new ViewPortOptions { Width = 1280, Height = 800 });
        await report.Settle();
        Assert.That(await report.Value<double>("byId('screen').getBoundingClientRect().bottom"), Is.AtMost(800));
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

    [TestCase("divergence"), TestCase("comparison")]
    public async Task The_screen_and_the_details_are_those_of_the_composer(string kind)
    {
        ComposedAnswer said = ResultText.Of(ResultOf(kind));
        await using OpenReport report = await Open(kind);
        Assert.That(await report.Lines("#answer"), Is.EqualTo(said.Parts.Answer));
        Assert.That(await report.Text("#absent"), Is.EqualTo(said.Parts.Absent));
        Assert.That(await report.Text("#assumed"), Does.StartWith("Assumed: "));
        await Shows(said.Parts.Table!);
        await report.ChooseTab("Details");
        await Shows(said.DetailParts.Table!);

        async Task Shows(Table table)
        {
            TableLayout layout = TableLayout.Of(table);
            Assert.That(await report.Texts(".table:first-of-type :is(h2, thead tr > * + *, tbody tr > * + *)"),
                Is.EqualTo((string[])
                [
                    layout.Caption, .. layout.Headings.SelectMany(line => line).Select(heading => heading.Text),
                    .. layout.Lines.SelectMany(line => line.Cells).Select(cell => cell.Text),
                ]));
        }
    }

    [TestCase("divergence", "crashed repeatedly", "diverge")]
    [TestCase("cruise", "Longest gap in finalization", "Finalization st")]
    public async Task Each_count_opens_a_run_of_its_set_with_that_problem(string kind, string label, string told)
    {
        await using OpenReport report = await Open(kind);

        // The sets head either the columns or, after their condition, the rows.
        const string Heading = "one.closest('table').tHead.lastChild.cells[one.parentNode.cellIndex].textContent";
        const string Line = "one.closest('tr')";
        string counts = "[...document.querySelectorAll('#table td button')]"
            + $".filter(one => ({Heading} + {Line}.textContent).includes('{label}'))";
        string[] sets = await report.Value<string[]>(
            $"{counts}.map(one => {Heading}.includes('{label}') ? {Line}.cells[1].textContent : {Heading})");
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
    public async Task A_halt_and_its_control_are_in_the_table_and_in_the_picture()
    {
        await using OpenReport report = await Open("halt");
        string[] headings = await report.Texts("#table thead tr > * + *");
        Assert.That(await report.Texts("#table tr:has(.bad)"), Has.Some.EndWith("10 of 10" + "0 of 10"));
        Assert.That(await report.Texts(".main svg :is(text, tspan)"),
            Is.SupersetOf(headings).And.Some.Contain("halted"));
        Assert.That(headings, Has.Length.EqualTo(2));
    }

    [Test]
    public async Task A_square_leads_to_a_run_a_node_and_its_first_wrong_block([Values] bool byKeyboard)
    {
        await using OpenReport report = await Open("divergence");
        await Activate(".square:has(.diverged)");
        await Activate(".lists .keys button:nth-child(2)");
        int diverged = ResultOf("divergence").Divergence!.Arms
            .Single(arm => arm.Set is "rolling+all+1").Cases.Count(windowed => windowed.DivergedInWindow);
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
    public async Task A_search_shows_the_flags_that_it_recommends()
    {
        JsonElement tune = SmallStudies.Of("tune").Result().GetProperty("tune");
        JsonElement change = tune.All("proposals").Single(json => json.Text("set")
            == tune.GetProperty("overall").Text("set")).All("changes")[0];
        await using OpenReport report = await Open("tune");
        Assert.That(await report.Texts(".adoption pre"),
            Has.Some.Contain($"--hotstuff-min-timeout={change.Text("value")}"));
    }

    [TestCase("wait-to-finality-p50", 0.5), TestCase("wait-to-finality-p99", 0.99)]
    public void The_latency_curve_passes_through_the_reported_quantile(string metric, double share)
    {
        ScenarioResult result = ResultOf("single");
        Distribution chart = Distribution.Of(result, result.Charts().Table)!;
        Assert.That(chart.Curves.Single().Seconds[chart.Shares.ToList().IndexOf(share)],
            Is.EqualTo(result.Find(metric, "base")!.Estimate!.Value).Within(0.001));
    }

    [Test]
    public void The_chart_of_a_limit_has_the_values_that_the_limit_is_judged_by()
    {
        ScenarioResult result = ResultOf("sweep");
        IEnumerable<Mark> marks = result.SweepCharts().SelectMany(chart => chart.Facets)
            .Where(facet => facet.Band is not null).SelectMany(facet => facet.Marks);
        Assert.That(marks.Select(mark => (mark.Set, mark.Condition ?? "calm", mark.Value)), Is.Not.Empty
            .And.EquivalentTo(result.Bounds.Select(bound => (bound.Set, bound.Condition, bound.Estimate!.Value))));
    }

    [Test]
    public void A_rare_cause_shows_its_weighted_risk()
    {
        ScenarioResult result = ResultOf("rare");
        StratumRisk risk = result.RareCause!.Risks
            .Single(entry => entry is { Stratum: Stratum.WithCause, Outcome: RiskOutcome.Divergence });
        Assert.That(((Intervals)result.Picture()!).Facets[0].Marks.Select(mark => mark.High),
            Has.Some.EqualTo(100 * risk.Risk.High).Within(1e-9));
    }

    private static ScenarioResult ResultOf(string kind) =>
        Simulate.Yaml(File.ReadAllText(SmallStudies.Of(kind).Scenario)).Scenarios.Single();

    private Task<OpenReport> Open(string kind) =>
        OpenReport.Open(browser, Path.Combine(SmallStudies.Of(kind).Results, "s.html"));
}
