using System.Text;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using System.Xml.Linq;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>Charts agree with the Answer and with each other: on a screen, in a download and on paper.</summary>
[Long]
public sealed class ChartTests
{
    /// <summary>Presses each download button, and returns the names and the contents of the files.</summary>
    private const string Downloads = """
        (async () => {
          const names = [], blobs = [];
          URL.createObjectURL = blob => `blob:${blobs.push(blob)}`;
          HTMLAnchorElement.prototype.click = function () { names.push(this.download); };
          for (const button of document.querySelectorAll('.download:not([hidden])')) button.click();
          return Promise.all(blobs.map(async (blob, i) => [names[i], await blob.text()]));
        })()
        """;

    private static readonly XNamespace Svg = "http://www.w3.org/2000/svg";

    private IBrowser browser = null!;

    private Tiny studies = null!;

    [OneTimeSetUp]
    public async Task Start()
    {
        browser = await Chromium.Start();
        studies = ChartStudies.Simulate();
    }

    [OneTimeTearDown]
    public async Task Stop()
    {
        studies?.Dispose();
        if (browser is not null) await browser.DisposeAsync();
    }

    [TestCase("ranked", "finality latency"), TestCase("threshold", "finality latency")]
    [TestCase("recovery", "schedule error")]
    public async Task The_main_picture_shows_the_deciding_metric(string scenario, string metric)
    {
        await using OpenReport report = await Open(scenario);
        Assert.That(await report.Texts(".main .axis-label"), Has.Some.Contain(metric));
    }

    [Test]
    public async Task A_sweep_shades_what_meets_its_limit()
    {
        await using OpenReport report = await Open("threshold");
        await report.ChooseTab("Sweep");
        Assert.That(await report.Texts(".panel:has(.zone.allowed) h2"), Has.One.Contain("view time"));
    }

    [Test]
    public async Task Labels_keep_the_order_of_their_lines([Values(1280, 900, 390)] int width)
    {
        await using OpenReport report = await Open("lines", width);
        Assert.That(await report.Value<string[]>("""
            [...document.querySelectorAll('.main .callout text')]
              .sort((upper, lower) => upper.getBBox().y - lower.getBBox().y).map(label => label.textContent)
            """), Is.EqualTo(["defaults", "nearer", "near", "fast"]));
    }

    [TestCase("ranked", "fast", 1), TestCase("lines", "defaults", 3)]
    public async Task A_set_has_one_colour_and_dash(string scenario, string set, int charts)
    {
        await using OpenReport report = await Open(scenario);
        List<string[]> styles = [];
        foreach (string page in await report.Pages())
        {
            await report.ChooseTab(page);
            // A label has the colour of its line.
            styles.Add(await report.Value<string[]>($$"""
                [...document.querySelectorAll('svg :is(.callout, .name)')]
                  .filter(label => label.textContent.startsWith('{{set}}'))
                  .flatMap(label => [...label.closest('svg').querySelectorAll('.curve')]
                    .map(line => getComputedStyle(line)).filter(line => line.stroke === getComputedStyle(label).color))
                  .map(line => `${line.stroke} ${line.strokeDasharray}`)
                """));
        }

        Assert.That(styles.Count(lines => lines is not []), Is.AtLeast(charts));
        Assert.That(styles.SelectMany(lines => lines).Distinct(), Has.Exactly(1).Items);
    }

    [Test]
    public async Task Worse_stands_out_in_the_table_and_in_charts()
    {
        await using OpenReport report = await Open("ranked");
        const string Weights = """
            [...document.querySelectorAll('#table td, tspan')]
              .filter(verdict => /(^|, )worse$/.test(verdict.textContent))
              .map(verdict => getComputedStyle(verdict).fontWeight)
            """;
        Assert.That(await report.Value<string[]>(Weights), Is.Not.Empty.And.All.EqualTo("700"));
        await report.ChooseTab("By set");
        Assert.That(await report.Value<string[]>(Weights), Is.Not.Empty.And.All.EqualTo("700"));
    }

    [Test]
    public async Task On_a_phone_each_value_is_below_its_heading([Values("Answer", "Details")] string tab)
    {
        await using OpenReport report = await Open("ranked", 390);
        await report.ChooseTab(tab);
        string[][] edges = await report.Value<string[][]>("""
            [...document.querySelectorAll('table')].map(table => [...table.rows]
              .filter(row => row.parentNode !== table.tHead || !row.nextSibling)
              .map(row => [...row.cells].slice(1).map(cell => cell.getBoundingClientRect().left).join()))
            """);
        Assert.That(edges.Select(rows => rows.Distinct()), Is.Not.Empty.And.All.Exactly(1).Items);
    }

    [Test]
    public async Task A_chart_of_some_sets_does_not_number_them()
    {
        await using OpenReport report = await Open("recovery");
        Assert.That(await report.Texts(".main option"), Is.EqualTo(["8 of 10 sets (part 1)", "2 of 10 sets (part 2)"]));
    }

    [Test]
    public async Task The_main_chart_zooms([Values("recovery", "waves")] string scenario, [Values] bool byKeyboard)
    {
        await using OpenReport report = await Open(scenario);
        const string Length = "(({ ariaValueMin, ariaValueMax }) => ariaValueMax - ariaValueMin)"
            + "(document.querySelector('.main .reads'))";
        double whole = await report.Value<double>(Length);
        if (byKeyboard)
        {
            await report.Page.FocusAsync(".main .reads");
            await report.Press("+", "+");
        }
        else
        {
            BoundingBox box = await (await report.Page.QuerySelectorAsync(".main .reads")).BoundingBoxAsync();
            await report.Page.Mouse.MoveAsync(box.X + box.Width / 4, box.Y + 20);
            await report.Page.Mouse.DownAsync();
            await report.Page.Mouse.MoveAsync(box.X + box.Width / 2, box.Y + 20);
            await report.Page.Mouse.UpAsync();
        }

        Assert.That(await report.Value<double>(Length), Is.EqualTo(whole / 4).Within(3).Percent);
        Assert.That(await report.Texts(".main .callout"), Is.Not.Empty.And.None.Empty);
        await report.Page.ClickAsync(".main h2 + button");
        Assert.That(await report.Value<double>(Length), Is.EqualTo(whole));
    }

    [Test]
    public async Task A_download_has_all_of_its_card_and_is_light_in_dark_mode()
    {
        await using OpenReport report = await Open("");
        string[][] light = await report.Value<string[][]>(Downloads);
        await report.Page.EmulateMediaFeaturesAsync(
            [new MediaFeatureValue { MediaFeature = MediaFeature.PrefersColorScheme, Value = "dark" }]);
        string[][] files = await report.Value<string[][]>(Downloads);
        string[] scenarios = await report.Texts(".scenarios .note > .name");
        string[] questions = await report.Texts(".scenarios h2 .link");

        Assert.That(files, Has.Length.EqualTo(5).And.EqualTo(light));
        foreach ((int i, string[] file) in files.Index())
        {
            XElement svg = XElement.Parse(file[1]);
            string[] shown = await report.Texts(
                FormattableString.Invariant($".scenarios > :nth-child({i + 1}) .panel :is(h2, text, .note)"));
            Assert.That(file[0], Does.StartWith($"{scenarios[i]}-"));
            Assert.That(shown.Append(questions[i]).Where(text => !svg.Value.Contains(text)), Is.Empty);
            Assert.That(svg.Element(Svg + "rect")!.Attribute("fill")!.Value, Is.EqualTo("#fff"));
        }
    }

    [Test]
    public async Task No_two_downloads_share_a_name()
    {
        await using OpenReport report = await Open("");
        List<string[]> files = [.. await report.Value<string[][]>(Downloads)];
        foreach (string scenario in (string[])["lines", "recovery"])
        {
            await report.ChooseScenario(scenario);
            foreach (string page in await report.Pages())
            {
                await report.ChooseTab(page);
                files.AddRange(await report.Value<string[][]>(Downloads));
            }
        }

        await report.ChooseTab("Answer");
        await report.Page.SelectAsync(".main select", "2 of 10 sets (part 2)");
        files.AddRange(await report.Value<string[][]>(Downloads));
        Assert.That(files.Select(file => file[0]).ToArray(), Is.Unique.And.Length.GreaterThan(10));
    }

    [Test]
    public async Task Print_has_no_blank_sheet_and_does_not_depend_on_the_window(
        [Values("", "ranked", "lines")] string scenario)
    {
        await using OpenReport report = await Open(scenario, 1920);
        string[] sheets = await Print(report);
        Assert.That(sheets, Is.Not.Empty.And.All.Contain("Font"));
        Assert.That(await report.Value<int>("document.body.offsetWidth"), Is.EqualTo(1500), "back on the screen");
        await report.Page.SetViewportAsync(new ViewPortOptions { Width = 390, Height = 844 });
        Assert.That(await Print(report), Has.Length.EqualTo(sheets.Length));
    }

    [Test]
    public async Task On_paper_panes_keep_their_size_and_rows_stay_whole()
    {
        await using OpenReport report =
            await OpenReport.Open(browser, Path.Combine(SmallStudies.Of("divergence").Results, "s.html"));
        await report.Page.EvaluateExpressionAsync("dispatchEvent(new Event('beforeprint'))");
        await report.Page.EmulateMediaTypeAsync(PuppeteerSharp.Media.MediaType.Print);
        await report.Settle();
        const double Centimetre = 96 / 2.54;
        Assert.That(await report.Value<double[]>(
                "[...document.querySelectorAll('.main .reads')].map(pane => pane.getBoundingClientRect().height)"),
            Is.Not.Empty.And.All.GreaterThan(6 * Centimetre));
        await report.ChooseTab("Details");
        Assert.That(await report.Value<string[]>(
                "[...document.querySelectorAll('tr')].map(row => getComputedStyle(row).breakInside)"),
            Is.Not.Empty.And.All.EqualTo("avoid"));
    }

    /// <summary>The resources of each sheet. Only one with text has a font.</summary>
    private static async Task<string[]> Print(OpenReport report)
    {
        byte[] pdf = await report.Page.PdfDataAsync(new PdfOptions { PreferCSSPageSize = true });
        return [.. Regex.Matches(Encoding.Latin1.GetString(pdf), @"Type .Page\n.*?MediaBox", RegexOptions.Singleline)
            .Select(sheet => sheet.Value)];
    }

    /// <param name="scenario">Empty for the front page.</param>
    private async Task<OpenReport> Open(string scenario, int width = 1280)
    {
        OpenReport report = await OpenReport.Open(browser, Path.Combine(studies.Results, "s.html"));
        if (scenario is not "") await report.ChooseScenario(scenario);
        await report.Page.SetViewportAsync(new ViewPortOptions { Width = width, Height = 1000 });
        await report.Settle();
        return report;
    }
}
