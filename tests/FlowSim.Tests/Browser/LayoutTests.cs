using System.Text.RegularExpressions;
using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The tabs, axis titles and labels of every kind of report and figure, as a browser lays them out.</summary>
[Long]
public sealed class LayoutTests
{
    /// <summary>The labels that cover each other, and those on a stall's bar.</summary>
    /// <remarks>A text's box includes the space between lines, which may overlap.</remarks>
    private const string Collisions = """
        [...document.querySelectorAll('svg.chart, svg:root')].flatMap(chart => {
          const ink = one => {
            const { left, right, top, bottom, width, height } = one.getBoundingClientRect();
            const isUpright = Math.abs(one.getCTM().b) < 0.5, size = parseFloat(getComputedStyle(one).fontSize);
            const [x, y] = isUpright ? [0.5, (height - 0.85 * size) / 2] : [(width - 0.85 * size) / 2, 0.5];
            return { left: left + x, right: right - x, top: top + y, bottom: bottom - y };
          };
          const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
          const labels = [...chart.querySelectorAll('text')].filter(one => one.textContent.trim())
            .map(one => ({ text: one.textContent.trim(), box: ink(one), isOnBar: one.matches('.on-dark') }));
          const bars = [...chart.querySelectorAll('rect.still')].map(one => one.getBoundingClientRect());
          return labels.flatMap((one, i) => [
            ...labels.slice(i + 1).filter(other => meet(one.box, other.box)).map(other => `${one.text}/${other.text}`),
            ...!one.isOnBar && bars.some(bar => meet(one.box, bar)) ? [`${one.text}/a bar`] : []]);
        })
        """;

    /// <summary>Labels that are cut off, boxes that hide their content, and a page that scrolls sideways.</summary>
    private const string Hidden = """
        [
          ...[...document.querySelectorAll('svg text')].filter(one => {
            const own = one.getBoundingClientRect(), box = one.ownerSVGElement.getBoundingClientRect();
            return one.textContent.includes('…') || (own.width > 0 && (own.left < box.left - 2
              || own.right > box.right + 2 || own.top < box.top - 3 || own.bottom > box.bottom + 3));
          }).map(one => `clipped: ${one.textContent}`),
          ...[...document.querySelectorAll('body :not(svg, svg *, .spoken)')].filter(one => {
            const { overflowX, overflowY } = getComputedStyle(one);
            return (overflowY !== 'visible' && one.scrollHeight > one.clientHeight + 1)
              || ((overflowX === 'hidden' || one.matches('.wide')) && one.scrollWidth > one.clientWidth + 1);
          }).map(one => `hides content: ${one.tagName} ${one.className}`),
          ...document.documentElement.scrollWidth > document.documentElement.clientWidth ? ['scrolls sideways'] : [],
        ]
        """;

    /// <summary>Each chart's axis titles; a chart with ticks and without a title gives an empty one.</summary>
    private const string AxisTitles = """
        [...document.querySelectorAll('svg.chart')].flatMap(chart => {
          const titles = [...chart.querySelectorAll('.axis-label')].map(one => one.textContent);
          return titles.length === 0 && chart.querySelector('.axis') ? [''] : titles;
        })
        """;

    /// <summary>A quantity, and then its unit in brackets.</summary>
    private const string WithUnit = @"^(?!(rate|share|value) \()[\w ,'-]{6,} \([\w%/* ]+[,;)]";

    /// <summary>The titles of axes that count something, or list a factor's values with their units.</summary>
    private static readonly Regex WithoutUnit = new("^(View|block height|percentile|offline|timeout|strategy|criterion"
        + "|risk per .+|min timeout|(refused|lost) transactions.*|transactions (unsealed|overdue) .+"
        + "|seals without approvals.*"
        + "|(difference in )?(operator actions|local timeouts|diverged .*nodes per upgrade).*)$");

    /// <summary>The axis titles that each figure must have.</summary>
    private static readonly Dictionary<string, string[]> OfFigures = new()
    {
        // The main picture differs by study, so its own tests check its titles.
        [MainPicture.Name] = [],
        ["run"] = ["simulated time (s)", "block height"],
        ["decides"] = ["median finality latency (s)"],
        ["finality"] = ["finality latency (s)", "percentile"],
        ["view-duration"] = ["simulated time (s)", "mean view time (s)"],
        ["controller-error"] = ["simulated time (s)", "schedule error (s)"],
        ["controller"] = ["View time (s", "Schedule error (s", "Controller terms (s"],
        ["compare"] = ["change in median finality latency (s)"],
        ["divergence"] = ["nodes per upgrade"],
        ["trade-off"] = ["nodes per upgrade", "halted runs (%)"],
        ["rollout-impact"] = ["simulated time (s)", "finality"],
        ["latency-stages"] = ["Mean time to seal by stage", "Seconds in"],
        ["map"] = ["offline", "timeout"],
        ["sweep"] = ["finality latency (s)", "timeout"],
    };

    private IBrowser browser = null!;

    private static string[] Kinds => [.. SmallStudies.Kinds, "cruise", "fork", "orderings"];

    [OneTimeSetUp]
    public async Task Start() => browser = await Chromium.Start();

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
    }

    [TestCaseSource(nameof(Kinds))]
    public async Task A_report_has_full_axis_titles_and_nothing_clipped_hidden_or_overlapping(string kind)
    {
        await using OpenReport report = await Open(kind);
        List<string> wrong = await Faults(report);
        if (kind is "check")
        {
            await report.ChooseScenario("tiny");
            wrong.AddRange(await Faults(report));
        }

        Assert.That(wrong.Distinct(), Is.Empty);
    }

    [Test]
    public async Task The_cruise_report_has_two_pages_of_charts_and_remembers_the_last()
    {
        await using OpenReport report = await Open("cruise");
        Assert.That(await report.Texts("[role=tab]"),
            Is.EqualTo((string[])["Answer", "Charts", "Replay", "Details"]));
        Assert.That(await report.Pages(), Is.EqualTo(["Answer", "Over time", "By set", "Replay", "Details"]));
        await report.ChooseTab("By set");
        await report.ChooseTab("Answer");
        await report.Page.ClickAsync("[role=tab]:nth-child(2)");
        Assert.That(await report.Text("#views [aria-pressed=true]"), Is.EqualTo("By set"));
    }

    /// <summary>Releases up to 0.5.0 link to a scenario, or to a moment of one of its runs.</summary>
    [Test]
    public async Task A_released_link_opens_the_same_content()
    {
        const string Moment = "#tiny?set=low-gains&seed=1&in=tiny%40outage&beside=shipped&node=consensus-002&t=42.5";
        await using OpenReport report = await Open("cruise");
        await report.Value<string>("location.hash = '#tiny'");
        await report.Page.ReloadAsync();
        await report.Until("document.documentElement.dataset.ready");
        Assert.That(await report.Text("[aria-selected=true]"), Is.EqualTo("Answer"));
        await report.Value<string>($"location.hash = '{Moment}'");
        await report.Until("document.getElementById('clock')");
        Assert.That(await report.Text("[aria-selected=true]"), Is.EqualTo("Replay"));
        Assert.That(await report.Value<string>("document.getElementById('time').value"), Is.EqualTo("42.5"));
        Assert.That(await report.Text(".lists [aria-pressed=true]"), Is.EqualTo("consensus-002"));
        Assert.That(await report.Text("#chapters code"), Does.Contain("tiny@outage --set low-gains --seed 1"));
    }

    /// <summary>A short stall leaves no room before the long one, whose label once lay across its bar.</summary>
    [TestCase(400, false), TestCase(60, true)]
    public async Task A_stalls_label_takes_free_room_or_goes_inside_its_bar(int start, bool isInside)
    {
        await using OpenReport report = await Open("single");
        Assert.That(await report.Value<bool>($$"""
            labelPlace(['stalled to the end'], { from: {{start + 8}}, to: 700 },
              [[{{start}}, {{start + 5}}], [{{start + 8}}, 700]], { from: 0, to: 700 }, true).isInside
            """), Is.EqualTo(isInside));
    }

    [Test]
    public async Task A_figure_has_full_axis_titles_and_no_overlapping_labels(
        [Values("halt", "comparison", "sweep", "map", "divergence", "cruise", "fork")] string kind)
    {
        using Tiny tiny = SmallStudies.WithRunsOf(kind);
        tiny.Call(kind is "comparison" ? "compare" : "run", "--workers", "1", "--figures");
        string[] figures = Directory.GetFiles(tiny.Results, "*.svg", SearchOption.AllDirectories);
        Assert.That(figures, Is.Not.Empty);
        List<string> wrong = [];
        await using IPage page = await browser.NewPageAsync();
        foreach (string path in figures)
        {
            string name = Path.GetFileNameWithoutExtension(path);
            await page.GoToAsync(new Uri(path).AbsoluteUri);
            string text = await page.EvaluateExpressionAsync<string>(
                "[...document.querySelectorAll('text')].map(one => one.textContent.trim()).join(' ')");
            text = text.Replace(" after the recovery (", " (");
            string[] titles = (kind, name) switch
            {
                // The outage of the cruise study gives a trade-off between two periods of its latency.
                ("cruise", "trade-off") => OfFigures["decides"],

                // An upgrade study that names no metric is about its harms.
                ("divergence", "decides") => ["runs with a divergence (%)"],
                ("fork", "decides") => ["finalization halted (%)", "nodes diverged (%)"],
                _ => OfFigures.GetValueOrDefault(name, ["its titles in this test"]),
            };
            wrong.AddRange(titles.Where(title => !text.Contains(title))
                .Concat(Regex.Matches(text, @"\b(calm|NaN)\b").Select(word => word.Value))
                .Concat(await page.EvaluateExpressionAsync<string[]>(Collisions))
                .Select(candidate => $"{name}: {candidate}"));
        }

        Assert.That(wrong, Is.Empty);
    }

    internal static async Task<List<string>> Faults(OpenReport report)
    {
        Assert.That(await report.Texts("[role=tab]"), Has.Length.InRange(1, 4));
        Assert.That(await report.Value<int>("page.tabs.filter(tab => tab.group === 'Charts').length"), Is.AtMost(3));
        List<string> wrong = [];
        foreach (int width in (int[])[1280, 900, 390])
        {
            await report.Page.SetViewportAsync(new ViewPortOptions { Width = width, Height = 720 });
            await report.Settle();
            foreach (string title in await report.Pages())
            {
                await report.ChooseTab(title);
                string[] titles = await report.Value<string[]>(AxisTitles);
                wrong.AddRange(titles.Where(text => !Regex.IsMatch(text, WithUnit) && !WithoutUnit.IsMatch(text))
                    .Concat(await report.Value<string[]>(Hidden))
                    .Concat(await report.Value<string[]>(Collisions)).Select(text => $"{title}, {width} px: {text}"));
            }
        }

        return wrong;
    }

    private Task<OpenReport> Open(string kind) =>
        OpenReport.Open(browser, Path.Combine(SmallStudies.Of(kind).Results, "s.html"));
}
