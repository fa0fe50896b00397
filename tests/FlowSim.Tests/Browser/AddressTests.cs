using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>Back, Forward, reload and the links within a report that is opened as a lone file.</summary>
[Long]
public sealed class AddressTests
{
    /// <summary>The first scenario has a long stall of sealing, and then a shorter one of finalization.</summary>
    private const string Text = """
        format: 2
        scenarios:
          - name: stalls
            question: What stalls?
            profile: mainnet-2025
            nodes: { consensus: 4, collection: 1, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.5 } }
            seeds: 1..2
            duration: { time: 220s }
            warmup-views: 2
            faults:
              - { crash: { role: verification, count: 3 }, during: 20s..100s }
              - { crash: { role: consensus, count: 2 }, during: 150s..175s }
            sets: [ { name: base }, { name: slow, hotstuff-min-timeout: 2s } ]
          - name: tiny
            question: Which timeout?
            profile: testnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 60, target-view-time: 800ms }
            seeds: 1..2
            duration: { epochs: 1 }
            warmup-views: 2
            faults: [ { crash: { role: consensus, count: 1 }, during: 10s..30s } ]
            decides: [wait-to-finality-p50]
            sets: [ { name: a }, { name: b, KI: 0.1 }, { name: c, KI: 0.2 }, { name: d, KI: 0.3 } ]
        """;

    /// <summary>What a reader sees of the view: the scenario, tab, page, menus and time.</summary>
    private const string View = """
        [...document.querySelectorAll('#question, [aria-selected=true], [aria-pressed=true], select, #clock')]
          .map(shown => shown.value || shown.textContent).join('|')
        """;

    private readonly Tiny study = new(Text);
    private IBrowser browser = null!;

    private string Lone => Path.Combine(study.Results, "s.html");

    [OneTimeSetUp]
    public async Task Start()
    {
        browser = await Chromium.Start();
        (int code, _, string error) = study.Run();
        Assert.That(code, Is.Zero, error);
    }

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
        study.Dispose();
    }

    [Test]
    public async Task Back_forward_and_reload_keep_the_scenario_tab_chart_run_and_time()
    {
        await using OpenReport report = await OpenReport.Open(browser, Lone);
        Func<Task>[] steps =
        [
            () => report.ChooseScenario("tiny"),
            () => report.Page.ClickAsync("[role=tab]:nth-child(2)"),
            () => report.ChooseTab("Details"),
            () => report.ChooseTab("By set"),
            () => report.ChooseScenario("stalls"),
            async () =>
            {
                await report.Page.ClickAsync("#table td button");
                await report.Press("End", "ArrowLeft", "ArrowLeft");
            },
            async () =>
            {
                await report.Page.SelectAsync("[aria-label=seed]", (await report.Texts(
                    "[aria-label=seed] option:not(:checked)"))[0]);
                await report.Page.SelectAsync("[aria-label=Show]", "Nodes");
            },
        ];
        List<string> views = [await report.Value<string>(View)];
        foreach (Func<Task> step in steps)
        {
            await step();
            views.Add(await report.Value<string>(View));
        }

        Assert.That(views, Is.Unique);
        await report.Until("!visit.unsaved");
        foreach (string view in Enumerable.Reverse(views).Skip(1))
            Assert.That(await Navigate(report, "back"), Is.EqualTo(view));
        foreach (string view in views.Skip(1))
        {
            Assert.That(await Navigate(report, "forward"), Is.EqualTo(view));
            await report.Page.ReloadAsync();
            await report.Until("document.documentElement.dataset.ready");
            Assert.That(await report.Value<string>(View), Is.EqualTo(view), "after a reload");
        }
    }

    [Test]
    public async Task Back_from_a_replay_returns_to_its_row_of_the_front_page()
    {
        await using OpenReport report = await OpenReport.Open(browser, Lone);
        await report.Value<bool>("scrollTo(0, 1e4), true");
        int scroll = await report.Value<int>("scrollY");
        Assert.That(scroll, Is.Positive);
        await report.Page.ClickAsync(".scenarios > :last-child .to-run");
        await report.Until("document.getElementById('clock')");
        await Navigate(report, "back");
        Assert.That(await report.Texts(".scenarios > li"), Has.Length.EqualTo(2));
        Assert.That(await report.Value<int>("scrollY"), Is.EqualTo(scroll));
    }

    [TestCase("#tiny?tab=Details", "Details")]
    [TestCase("#tiny?tab=Gone&tiny/metric={", "Answer")]
    [TestCase("#tiny?tab=Details&tiny/shown=7", "Details")]
    public async Task A_link_opens_its_page_without_what_the_report_lacks(string link, string tab)
    {
        await using OpenReport report = await OpenReport.Open(browser, Lone);
        await report.Value<string>($"location.hash = '{link}'");
        await report.Until("page.name === 'tiny' && !page.isLoading");
        Assert.That(await report.Text("[aria-selected=true]"), Is.EqualTo(tab));
    }

    [TestCase("Longest gap in finalization", 145, 175, "Finalization st")]
    [TestCase("Longest gap in sealing", 10, 100, "Sealing st")]
    [TestCase("Transactions unsealed after 30 s", 10, 100, "Sealing st")]
    public async Task A_cell_opens_its_own_event(string row, int from, int until, string caption)
    {
        await using OpenReport report = await OpenReport.Open(browser, Lone);
        await report.ChooseScenario("stalls");
        await report.Page.EvaluateFunctionAsync("""
            label => [...document.querySelectorAll('#table tr')].find(row => row.textContent.startsWith(label))
              .querySelector('button').click()
            """, row);
        Assert.That(await report.Value<double>("byId('time').valueAsNumber"), Is.InRange(from, until));
        Assert.That((await report.Texts(".captions .current"))[0], Does.Contain(caption));
    }

    [Test]
    public async Task A_crash_without_a_chapter_opens_in_the_history_of_its_node()
    {
        await using OpenReport report =
            await OpenReport.Open(browser, Path.Combine(SmallStudies.Of("divergence").Results, "s.html"));
        await report.Page.EvaluateExpressionAsync("[...document.querySelectorAll('#table tr')]"
            + ".find(row => row.textContent.includes('crashed repeatedly')).querySelector('button').click()");
        Assert.That(await report.Text(".lists [aria-pressed=true]"), Does.StartWith("execution-"));
        Assert.That(await report.Text(".chapter[aria-current]"), Does.Contain("offline"));
    }

    /// <summary>Goes back or forward, and returns the view.</summary>
    private static async Task<string> Navigate(OpenReport report, string direction)
    {
        await report.Value<bool>($"delete document.documentElement.dataset.ready, history.{direction}(), true");
        await report.Until("document.documentElement.dataset.ready");
        return await report.Value<string>(View);
    }
}
