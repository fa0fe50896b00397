using System.Threading.Tasks;
using System.Xml.Linq;
using FlowSim.Tests.Analysis;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>What the report does in a browser at 1280 by 720, with made-up runs.</summary>
public sealed class PageInBrowserTests
{
    private readonly string folder = Directory.CreateTempSubdirectory("flowsim-test-").FullName;
    private IBrowser browser = null!;

    [OneTimeSetUp]
    public async Task Start()
    {
        browser = await Chromium.Start();
        File.WriteAllBytes(PathOf("comparison"), SomePage.Of([SomePage.Comparison]));
        File.WriteAllBytes(PathOf("all"), SomePage.Of(SomePage.All, isOfCheck: true));
        File.WriteAllBytes(PathOf("empty"), SomePage.Of([]));
    }

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Test]
    public async Task Commands_are_quoted_as_in_the_terminal()
    {
        await using OpenReport report = await Open("comparison");
        string[] words = ShellQuotingTests.Words();
        Task<string[]> Quoted() => report.Page.EvaluateFunctionAsync<string[]>("all => all.map(quoted)", [words]);
        Assert.That(await Quoted(), Is.EqualTo(words.Select(Quote.Argument)));
        foreach ((string name, ShellQuoting shell) in ShellQuotingTests.Shells)
        {
            await report.Page.EvaluateFunctionAsync("rules => { byId('command').dataset.quoting = rules; }",
                PageJson.Serialize(shell));
            Assert.That(await Quoted(), Is.EqualTo(words.Select(shell.Spell)), name);
        }
    }

    [Test]
    public async Task Markup_stays_text_in_every_tab()
    {
        await using OpenReport report = await Open("all");
        foreach (PageScenario scenario in SomePage.All)
        {
            await report.ChooseScenario(scenario.Name);
            Assert.That(await report.Value<string>("document.querySelector('header').innerText"),
                Does.Contain(SomePage.Hostile));
            foreach (string tab in await report.Pages())
            {
                await report.ChooseTab(tab);
                Assert.That(await report.Texts("img, iframe, link"), Is.Empty);
            }
        }

        await report.ChooseScenario("many");
        await report.ChooseTab("Details");
        Assert.That(await report.Texts("th"), Has.Some.Contain(SomePage.Hostile));
    }

    [Test]
    public async Task A_file_opens_on_its_overview_with_the_changed_scenario_first()
    {
        await using OpenReport report = await Open("all");
        Assert.That(await report.Text("#question"), Does.StartWith("Night of 2026-12-24"));
        await report.ChooseTab("Scenarios");
        Assert.That(await report.Texts(".scenarios .note > .name"),
            Has.Length.EqualTo(SomePage.All.Count).And.ItemAt(0).EqualTo("map"));
        await report.Page.ClickAsync(".scenarios h2 button");
        await report.Until("document.querySelector('#screen svg')");
        await report.Page.EvaluateExpressionAsync("history.back()");
        await report.Until("document.getElementById('question').textContent.startsWith('Night')");
    }

    [Test, Long]
    public async Task Axe_finds_no_fault([Values("light", "dark")] string scheme)
    {
        await using OpenReport report = await OpenReport.Open(browser, PathOf("all"), hasAxe: true);
        await report.Page.EmulateMediaFeaturesAsync(
            [new MediaFeatureValue { MediaFeature = MediaFeature.PrefersColorScheme, Value = scheme }]);
        Assert.That(await report.AxeViolations(), Is.Empty);
        foreach (string name in scheme is "dark" ? ["many"] : (string[])["many", "fleet", "map"])
        {
            await report.ChooseScenario(name);
            foreach (string tab in await report.Pages())
            {
                await report.ChooseTab(tab);
                Assert.That(await report.AxeViolations(), Is.Empty, $"{name}, {tab}");
            }
        }
    }

    [Test]
    public async Task A_keyboard_is_enough_to_get_the_command_of_a_mark()
    {
        await using OpenReport report = await Open("comparison");
        await report.Page.FocusAsync("[role=tab]");
        // The button that downloads the chart comes before its marks.
        await report.Press("ArrowRight", "Tab", "Tab", "Enter");
        Assert.That(await report.Text("#command"), Is.EqualTo("flowsim run some.yaml --scenario some --set base"));
    }

    [Test]
    public async Task A_node_says_what_it_ran_and_who_found_it_wrong()
    {
        await using OpenReport report = await Open("all");
        await report.ChooseScenario("fleet");
        await report.ChooseTab("Replay");
        await report.Page.FocusAsync("#picture svg.chart");
        // Two layers, and the nodes of two roles and the other execution nodes, stand above it.
        await report.Press([.. Enumerable.Repeat("ArrowDown", 2 + 7 + 7 + 6 + 1)]);
        await report.Press([.. Enumerable.Repeat("ArrowRight", 25)]);
        Assert.That(await report.Text("#story"), Does
            .StartWith("Execution-1 at 50.0 s: runs " + SomePage.Hostile + " since 31.0 s")
            .And.EndWith("Incorrect results for blocks 60 to 80 from 45.0 s. Detected at 50.0 s by Verification-3 "
                + "(chunk fault)."));
        Assert.That(await report.Text("#command"),
            Is.EqualTo("flowsim replay some.yaml --scenario fleet --set hcu --seed 1 --node Execution-1"));
    }

    [Test]
    public async Task The_timeline_of_a_thousand_nodes_has_a_band_for_each_role()
    {
        await using OpenReport report = await Open("all");
        await report.ChooseScenario("thousand");
        await report.ChooseTab("Replay");
        Assert.That(await report.Scrolling(), Is.Empty);
        Assert.That(await report.Texts("svg text"), Does.Contain("200 consensus").And.Contain("Execution-1"));
    }

    [Test]
    public async Task A_chart_downloads_as_an_SVG_file_that_needs_no_stylesheet()
    {
        await using OpenReport report = await Open("all");
        await report.ChooseScenario("many");
        await report.ChooseTab("By set");
        string downloads = Directory.CreateDirectory(Path.Combine(folder, "downloads")).FullName;
        await report.Page.Client.SendAsync("Page.setDownloadBehavior",
            new { behavior = "allow", downloadPath = downloads });
        await report.Page.ClickAsync(".download");
        Assert.That(() => Directory.GetFiles(downloads, "*.svg"), Has.Length.EqualTo(1).After(30_000, 50));
        XElement svg = XElement.Load(Directory.GetFiles(downloads, "*.svg")[0]);
        XNamespace names = "http://www.w3.org/2000/svg";
        Assert.That(svg.Name, Is.EqualTo(names + "svg"));
        Assert.That(svg.Element(names + "title")!.Value, Is.EqualTo((await report.Texts("h2"))[0]));
        Assert.That(svg.Descendants(names + "title").Select(title => title.Value), Has.Some.Contain(SomePage.Hostile));
        Assert.That(svg.Descendants(names + "path").Select(path => (string?)path.Attribute("stroke")),
            Has.Some.StartWith("rgb(").And.None.Null);
        Assert.That(svg.Descendants().Attributes("class"), Is.Empty);
    }

    [Test]
    public async Task New_data_keeps_the_tab_and_the_scroll_position()
    {
        await using OpenReport report = await OpenReport.Open(browser, PathOf("empty"), hasData: false);
        Assert.That(await report.Text("#question"), Is.EqualTo("Loading…"));
        await Show(SomePage.Comparison);
        await report.ChooseTab("Details");
        await report.Page.SetViewportAsync(new ViewPortOptions { Width = 1280, Height = 300 });
        await report.Settle();
        await report.Page.EvaluateExpressionAsync("scrollTo(0, 200)");
        await Show(
            SomePage.Comparison with { Parts = SomePage.Comparison.Parts with { Answer = ["It takes 1.5 s."] } });
        Assert.That(await report.Text("[aria-selected=true]"), Is.EqualTo("Details"));
        Assert.That(await report.Value<int>("scrollY"), Is.EqualTo(200));
        await report.ChooseTab("Answer");
        Assert.That(await report.Text("#answer .whole"), Is.EqualTo("1.5 s"), "no line breaks before a unit");

        Task Show(PageScenario scenario) => report.Page.EvaluateFunctionAsync("data => FlowSim.show(JSON.parse(data))",
            ResultPage.ToJson([PageBlock.Of(scenario, "key")]));
    }

    [Test]
    public async Task A_comparison_prints_on_one_sheet()
    {
        await using OpenReport report = await Open("comparison");
        byte[] printed = await report.Page.PdfDataAsync(new PdfOptions { PreferCSSPageSize = true });
        Assert.That(System.Text.Encoding.Latin1.GetString(printed).Split("MediaBox"), Has.Length.EqualTo(2),
            await report.Text("main"));
    }

    private string PathOf(string name) => Path.Combine(folder, $"{name}.html");

    private Task<OpenReport> Open(string name) => OpenReport.Open(browser, PathOf(name));
}
