using System.Text.Json;
using System.Threading.Tasks;
using FlowSim.Tests.Browser;
using PuppeteerSharp;
using static FlowSim.Tests.Pictures.PictureStudies;

namespace FlowSim.Tests.Pictures;

/// <summary>The main pictures as a browser lays them out, and their response to the pointer and the keyboard.</summary>
[Long]
public sealed class PictureInBrowserTests
{
    private IBrowser browser = null!;

    [OneTimeSetUp]
    public async Task Start() => browser = await Chromium.Start();

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
    }

    [Test]
    public async Task The_first_screen_has_the_whole_picture_with_every_label(
        [Values(Gains, EightSets, Rejoining, OneUpgrade)] string study)
    {
        await using OpenReport report = await Open(study);
        Assert.That(await report.Value<double[]>("""
            ['#answer', '.main'].map(one => document.querySelector(one).getBoundingClientRect().bottom)
            """), Is.All.InRange(50, 720));
        foreach (int width in (int[])[1280, 390])
        {
            await report.Page.SetViewportAsync(new ViewPortOptions { Width = width, Height = 720 });
            await report.Settle();
            Assert.That(await report.Texts(".main .callout"), Is.Not.Empty.And.None.Empty);
        }

        Assert.That(await LayoutTests.Faults(report), Is.Empty);
    }

    [Test]
    public async Task The_nodes_have_the_time_that_is_drawn()
    {
        await using OpenReport report = await Open(OneUpgrade);
        double drawn = await report.Value<double>(
            "(({ chapters, opens }) => chapters[opens].at)(runsOf(page.scenarios[0])[0].played)");
        Assert.That(Number((await report.Text(".main h2")).Split(' ')[3]), Is.EqualTo(drawn).Within(0.5));
    }

    [Test]
    public async Task A_chart_over_time_gives_its_values([Values] bool byKeyboard)
    {
        await using OpenReport report = await Open(Gains);
        await (byKeyboard ? report.Page.FocusAsync(".main .reads") : report.Page.HoverAsync(".main .reads"));
        await report.Press(byKeyboard ? ["Home", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight"] : []);
        string[] rows = await report.Texts(".readout text");
        double at = Number(rows[0].Split(' ')[1]);
        TimeLine[] lines = Named(Gains).Html().GetProperty("main").All("conditions")[0].GetProperty("lines")
            .Deserialize<TimeLine[]>(JsonSerializerOptions.Web)!;

        Assert.That(rows[1..].Select(row => row.Split(':')[0]), Is.EqualTo(lines.Select(line => line.Name)));
        Assert.That(rows[1..].Select(row => Number(row.Split(' ')[1].Replace('−', '-'))),
            Is.EqualTo(lines.Select(line => line.ValueAt(at))).Within(0.051));
        await report.ChooseTab("Over time");
        await report.Page.FocusAsync(".reads");
        Assert.That(await report.Texts(".readout text"), Has.Some.StartWith("low-gain: "));
    }

    [Test]
    public async Task A_square_opens_its_replay_or_else_gives_its_command()
    {
        await using OpenReport report = await Open(Rejoining);
        // This small report has room for every run, so take one out.
        await report.Page.EvaluateExpressionAsync(
            "delete replayOf(page.scenarios[0], { set: 'careful', seed: 3 }).played");
        await report.Page.ClickAsync(".square[aria-label^='careful (not in flow-go), seed 3:']");
        Assert.That(await report.Text("#command"),
            Does.StartWith("flowsim explain").And.Contain("--set careful --seed 3"));

        string diverged = await report.Value<string>("document.querySelector('.square:has(.diverged)').ariaLabel");
        await report.Page.ClickAsync(".square:has(.diverged)");
        await report.Until("document.querySelector('#chapters code')");
        Assert.That(await report.Text("#chapters code"),
            Does.Contain($"--set {diverged.Split(':')[0].Replace(" (not in flow-go), seed", " --seed")}"));
    }

    private Task<OpenReport> Open(string study) =>
        OpenReport.Open(browser, Path.Combine(Named(study).Results, "s.html"));
}
