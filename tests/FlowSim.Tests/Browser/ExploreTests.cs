using System.Text.Json;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The sliders and the controller chart of a sweep, opened as a file. <see cref="OpenReport"/> fails a test
/// on any request or console message.</summary>
[Long]
public sealed class ExploreTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Which values are best?
            profile: mainnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 100 }
            faults: [ { crash: { role: consensus, count: 1 }, during: 20s..40s } ]
            seeds: 1..2
            duration: { epochs: 1 }
            warmup-views: 5
            decides: [wait-to-finality-p50]
            sweep: { target-view-time: [800ms, 500ms, 650ms], KI: [0.6, 0.06] }
        """;

    private const string LastLine = ".column:last-child [data-quantity='0']";

    private readonly Tiny tiny = new(Text);
    private IBrowser browser = null!;

    [OneTimeSetUp]
    public async Task Start()
    {
        browser = await Chromium.Start();
        Assert.That(tiny.Run().Code, Is.EqualTo(ExitCode.Ok));
    }

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
        tiny.Dispose();
    }

    [Test]
    public async Task Numbers_and_charts_follow_the_sliders()
    {
        await using OpenReport report = await Open("Explore");
        HashSet<string> drawn = [];
        await report.Page.FocusAsync("#factor-1-slider");
        await report.Press("Home");
        foreach ((string key, string time) in new[] { ("Home", "500ms"), ("ArrowRight", "650ms"), ("End", "800ms") })
        {
            await report.Page.FocusAsync("#factor-0-slider");
            await report.Press(key);
            string set = $"{time}+KI=0.06";
            JsonElement estimate = tiny.Result().All("estimates").Single(json =>
                (json.Text("set"), json.Text("metric")) == (set, "wait-to-finality-p50:during"))
                    .GetProperty("estimate");
            Assert.That(await report.Value<string>("document.getElementById('factor-0-field').value"),
                Is.EqualTo(time));
            string shown = (await report.Texts(".stat-value"))[0];
            Assert.That(double.Parse(shown.Split(' ')[0], CultureInfo.InvariantCulture),
                Is.EqualTo(estimate.GetProperty("value").GetDouble()).Within(0.0051));
            Assert.That(await report.Texts(".stat-note"), Is.All.Contain("800ms+KI=0.6"), "one baseline for all");
            Assert.That(string.Join(' ', await report.Texts(".panel:first-child .callout text")),
                Does.Contain("target view time " + set.Replace("+KI=", ", KI ")));
            Assert.That(await report.Texts(".column .name"), Is.EqualTo(new[] { "800ms+KI=0.6 (baseline)", set }));
            Assert.That(drawn.Add(await Line(report)));
            Assert.That(await report.Scrolling(), Is.Empty);
        }

        // One drag passes several values.
        BoundingBox slider = await (await report.Page.QuerySelectorAsync("#factor-0-slider")).BoundingBoxAsync();
        await report.Page.Mouse.MoveAsync(slider.X + slider.Width - 8, slider.Y + 10);
        await report.Page.Mouse.DownAsync();
        await report.Page.Mouse.MoveAsync(slider.X + slider.Width / 2, slider.Y + 10);
        await report.Page.Mouse.MoveAsync(slider.X + 8, slider.Y + 10);
        await report.Page.Mouse.UpAsync();
        Assert.That(await report.Texts(".column .name"), Has.ItemAt(1).EqualTo("500ms+KI=0.06"));

        await report.Page.FocusAsync("#factor-1-field");
        await report.Page.Keyboard.TypeAsync("1\n");
        Assert.That(await report.Text("#factor-1-error"), Is.EqualTo("Simulated values: 0.06, 0.6"));
    }

    [Test]
    public async Task Every_view_is_drawn_and_leads_to_its_leader_and_to_explain()
    {
        await using OpenReport report = await Open("Controller");
        await report.Page.SelectAsync("select[aria-label=Seed]", "Seed 2");
        string[][] csv = [.. File.ReadLines(Path.Combine(tiny.Derived, "views.csv")).Select(line => line.Split(','))];
        string last = (await report.Texts(".column .name"))[^1];
        Assert.That((await Line(report)).Split('L'), Has.Length.EqualTo(
            csv.Count(row => (row[1], row[2]) == (last, "2") && Cell(row, "duration [s]").Length > 0)));
        Assert.That(await report.Texts("svg text"), Has.Some.StartWith("crash of 1 node"));

        string[] slow = csv.Skip(1).First(row => (row[1], row[2]) == ("800ms+KI=0.6", "2")
            && Cell(row, "timeouts") is "4" && Cell(row, "i-term [s]").Length > 0);
        await report.Page.FocusAsync("svg[role=application]");
        await report.Press(
            [.. Enumerable.Repeat("ArrowRight", int.Parse(Cell(slow, "view"), CultureInfo.InvariantCulture) - 1)]);
        await report.Press("+", "Enter");
        string story = await report.Text("#story");
        Assert.That(story, Does.Contain($"led by {Cell(slow, "leader")}").And.Contain("4 nodes timed out"));
        Assert.That(double.Parse(Regex.Match(story, @", I (\S+) s").Groups[1].Value.Replace('−', '-'),
                CultureInfo.InvariantCulture),
            Is.EqualTo(double.Parse(Cell(slow, "i-term [s]"), CultureInfo.InvariantCulture)).Within(0.051));
        Assert.That(await report.Text("#command"), Does.StartWith("flowsim explain ")
            .And.Contain($" {Cell(slow, "view")} --scenario tiny --set 800ms+KI=0.6 --seed 2"));
        Assert.That((await Line(report)).Split('L'), Has.Length.InRange(20, 60), "zoomed in");

        string Cell(string[] row, string column) => row[Array.IndexOf(csv[0], column)];
    }

    [Test]
    public async Task Rows_are_in_the_order_of_the_values_and_axe_finds_no_fault()
    {
        JsonElement rows = tiny.Html().GetProperty("overview").All("charts")
            .Where(chart => chart.TryGetProperty("facets", out _)).SelectMany(chart => chart.All("facets"))
            .First(facet => facet.TryGetProperty("rows", out _));
        Assert.That(rows.All("rows").Select(row => row.Text("label")), Is.Ordered.Using<string>(string.CompareOrdinal));
        await using OpenReport report = await Open("Explore", hasAxe: true);
        Assert.That(await report.AxeViolations(), Is.Empty);
        await report.ChooseTab("Controller");
        Assert.That(await report.AxeViolations(), Is.Empty);
    }

    private static Task<string> Line(OpenReport report) =>
        report.Value<string>($"document.querySelector(\"{LastLine}\").getAttribute('d')");

    private async Task<OpenReport> Open(string tab, bool hasAxe = false)
    {
        OpenReport report = await OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"), hasAxe);
        await report.ChooseTab(tab);
        return report;
    }
}
