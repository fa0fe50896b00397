using System.Threading.Tasks;
using FlowSim.Tests.Released;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The Replay tab, from the command line to a browser at 1280 by 720.</summary>
[Long]
public sealed class RunTabTests
{
    private const string Eventful = """
        format: 2
        scenarios:
          - name: tiny
            question: What does each node do?
            profile: mainnet-2025
            nodes: { consensus: 7, collection: 1, execution: 4, verification: 4, access: 3 }
            pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }
            epoch: { views: 150, target-view-time: 800ms }
            protocol:
              staking-views: 20
              dkg-phase-views: 20
              safety-threshold: 20
              extension-views: 100
              members:
                - { of: { nodes: [consensus-007] }, joins: 1 }
                - { of: { nodes: [consensus-001] }, leaves-after: 0 }
            upgrade:
              images:
                - { name: old, version: 0.41.0 }
                - { name: new, version: 0.42.0, behaviours: [ { name: metering, sensitivity: 1 } ] }
              operators: { downtime: 5s }
              mistakes: [ { act: swap, of: { nodes: [execution-002, access-003] }, at: 40s, image: new } ]
            faults:
              - { crash: { nodes: [verification-002] }, during: 10s..50s }
              - { partition: [ { nodes: [execution-004] }, rest ], during: 60s..110s }
              - { pause: { nodes: [access-002] }, during: 120s..160s }
            seeds: [1]
            duration: { time: 180s }
            warmup-views: 5
            sets: [ { name: base }, { name: other, epoch: { target-view-time: 900ms } } ]
        """;

    private const string Split = """
        format: 2
        scenarios:
          - name: tiny
            question: Does it halt?
            profile: mainnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 100, target-view-time: 800ms }
            seeds: 1..4
            duration: { time: 60s }
            warmup-views: 5
            sets: [ { name: base }, { name: other, hotstuff-min-timeout: 3s } ]
            conditions:
              - name: split
                faults: [ { partition: [ { nodes: [consensus-002, consensus-005] }, rest ], during: 20s.. } ]
        """;

    private const string Mainnet = """
        format: 2
        scenarios:
          - name: tiny
            question: Does it fit?
            profile: mainnet-2025
            pipeline: { workload: { rate: 0.5 } }
            seeds: [1]
            duration: { time: 12s }
            warmup-views: 2
            faults: [ { crash: { role: access, share: 50% }, during: 5s..9s } ]
            sets: [ { name: base }, { name: same } ]
        """;

    private const string Cells = ".node title, .height", Time = "byId('time').valueAsNumber";

    private readonly Tiny eventful = new(Eventful);
    private IBrowser browser = null!;

    [OneTimeSetUp]
    public async Task Start() => browser = await Chromium.Start();

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
        eventful.Dispose();
    }

    [Test]
    public void A_partial_partition_names_the_sides_that_cannot_communicate()
    {
        RunSpec spec = Plan.Of(ScenarioFile.Of("s.yaml", Tiny.Text.Replace("seeds: 1..2", "seeds: 1..2\n    faults: "
            + "[ { partition: [ { nodes: [consensus-001] }, { nodes: [consensus-002] } ], during: 5s..9s } ]")))[0]
            .Spec;
        Assert.That(PartitionPeriod.FindAll(spec, SimTime.FromSeconds(20)).Single().Names,
            Is.EqualTo(["A", "B × C", "C × B"]));
    }

    [Test]
    public async Task All_nodes_of_both_sets_are_as_in_the_trace_at_ten_moments_forwards_and_backwards()
    {
        await using OpenReport report = await Open(eventful);
        await report.Page.SelectAsync("[aria-label=set]", "base");
        TracedStates[] traces =
            [.. Plan.Of(ScenarioFile.Load(eventful.Scenario)).Select(run => new TracedStates(run.Spec))];
        Random random = new(82);
        (int At, string[] Lines)[] moments = [.. Enumerable.Range(0, 10).Select(i => 18_000 * i + random.Next(18_000))
            .Select(at => (at, traces.SelectMany(trace => trace.At(StepSeries.FromMilliseconds(at))).ToArray()))];
        foreach ((int at, string[] lines) in moments.Concat(Enumerable.Reverse(moments)))
        {
            await report.Page.EvaluateFunctionAsync(
                "at => { byId('time').value = at / 1000; byId('time').dispatchEvent(new Event('input')); }", at);
            Assert.That(await report.Texts(Cells), Is.EqualTo(lines), $"{at} ms");
            Assert.That(await report.Texts(".glyph.diverged:is(.node *)"),
                Has.Length.EqualTo(lines.Count(line => line.Contains("diverged"))));
            Assert.That(await report.Texts(".side"), Has.Length.EqualTo(at is >= 60_000 and < 110_000 ? 4 : 0));
        }

        foreach (string state in (string[])[.. await report.Value<string[]>("flagNames"), "image new", "leader"])
            Assert.That(moments.SelectMany(moment => moment.Lines), Has.Some.Contain(state),
                "the moments cover each state");
    }

    [Test]
    public async Task Each_description_is_in_the_pane_of_its_set()
    {
        using Tiny tiny = new(Split.Replace("name: base", "name: base, description: as today")
            .Replace("name: other", "name: other, description: more patient"));
        await using OpenReport report = await Open(tiny);
        string[] captions = ["base: as today", "other: more patient"];
        Assert.That(await report.Texts(".stage .set-notes"), Is.EqualTo(captions));
        await report.Page.SelectAsync("[aria-label=set]", "other");
        await report.Settle();
        Assert.That(await report.Texts(".stage .set-notes"), Is.EqualTo(Enumerable.Reverse(captions)));
    }

    [Test]
    public async Task One_click_on_a_count_shows_the_block_the_nodes_and_the_cause()
    {
        using Tiny tiny = new(Split);
        await using OpenReport report = await Open(tiny);
        await report.ChooseTab("Answer");
        await report.Page.ClickAsync("#table td button");
        string caption = (await report.Texts(".captions .current"))[0];
        Assert.That(caption, Does.Match(@"before block \d+, because consensus lost its quorum.*002 and -005"));
        Assert.That(await report.Texts(".stage:first-child .node:has(.involved) title"), Has.Length.EqualTo(2)
            .And.ItemAt(0).StartWith("consensus-002").And.ItemAt(1).StartWith("consensus-005"));
        Assert.That(await report.Texts(".stage:first-child .side"), Is.EqualTo((string[])["side A: 3", "side B: 2"]));
        string[] command = (await report.Text("#chapters code")).Split(' ');
        string told = tiny.Call("explain", ["--scenario", "tiny@split",
            .. command.SkipWhile(word => word is not "--set").Take(4)]).Output;
        Assert.That(string.Join(' ', told.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)),
            Does.Contain(string.Join(' ', await report.Texts(".chapter"))));
    }

    [Test]
    public async Task The_clock_of_a_compressed_run_shows_the_times_of_its_story()
    {
        using Tiny tiny = new("""
            format: 2
            scenarios:
              - name: tiny
                question: When does sealing resume?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 3, verification: 4, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                seeds: [1]
                upgrade-study:
                  strategies: [hcu]
                  change: { chunks-affected: 0.01% }
                  rollout: { over: 48h }
                  real-time: around-height
                  verifiers: by-operator
                  drain: { window: 1m }
            """);
        await using OpenReport report = await Open(tiny);
        foreach (string text in (string[])["Wave 3", "Sealing resumes", "The run ends"])
        {
            string chapter = await report.Value<string>("(one => (one.click(), one.textContent))([...document"
                + $".querySelectorAll('.chapter')].find(one => one.textContent.includes('{text}')))");
            Assert.That(chapter, Does.StartWith(await report.Text("#clock")).And.Match(@"^\d\d:\d\d:\d\d h"));
        }
    }

    [Test]
    public async Task The_keyboard_reaches_a_nodes_history_and_the_address_restores_it()
    {
        await using OpenReport report = await Open(eventful);
        await report.Press("Home", "PageDown");
        Assert.That(await report.Value<double>(Time), Is.EqualTo(10));
        await report.Press("Space");
        await report.Until($"{Time} > 11");
        await report.Press("Space");
        await report.Page.FocusAsync(".nodes svg");
        await report.Press("Enter", "ArrowDown", "ArrowDown", "ArrowRight");
        Assert.That(await report.Text(".lists [aria-pressed=true]"), Is.EqualTo("execution-002"));
        Assert.That(await report.Texts(".chapter"), Has.ItemAt(1).EqualTo("40 s offline (stopped by its operator)")
            .And.One.Contain("first wrong block"));
        await report.Until("location.hash.includes('node=execution-002')");
        string[] shown = await report.Texts($"{Cells}, .chapter, #clock");
        await report.Page.ReloadAsync();
        await report.Until("document.documentElement.dataset.ready");
        Assert.That(await report.Texts($"{Cells}, .chapter, #clock"), Is.EqualTo(shown));
    }

    [Test]
    public async Task With_reduced_motion_it_plays_from_chapter_to_chapter()
    {
        await using OpenReport report = await Open(eventful, hasAxe: true);
        await report.Page.EmulateMediaFeaturesAsync(
            [new MediaFeatureValue { MediaFeature = MediaFeature.PrefersReducedMotion, Value = "reduce" }]);
        Assert.That(await report.AxeViolations(), Is.Empty);
        await report.Page.SelectAsync("[aria-label=Speed]", "4×");
        Assert.That(await report.Value<double>($$"""
            new Promise(done => {
              byId('play').click();
              new MutationObserver(() => done({{Time}})).observe(byId('clock'), { childList: true });
            })
            """), Is.EqualTo(10));
    }

    [Test]
    public async Task Two_runs_of_409_nodes_fit_the_screen()
    {
        using Tiny tiny = new(Mainnet);
        await using OpenReport report = await Open(tiny);
        Assert.That(await report.Scrolling("html, main, .player, .nodes, .plot"), Is.Empty);
        Assert.That(await report.Value<double[]>(
                "[...document.querySelectorAll('.node')].map(one => one.getBoundingClientRect().width)"),
            Has.Length.EqualTo(2 * 409).And.All.AtLeast(11));
    }

    /// <summary>Every step has a random time, which compresses worse than a real run's.</summary>
    [TestCase(600, 300_000), TestCase(6_000, 1_000_000), TestCase(600_000, 1_000_000)]
    public void A_run_of_409_nodes_adds_little_to_the_page(int seconds, int mostBytes)
    {
        using Tiny tiny = new(Mainnet);
        RunSpec spec = Plan.Of(ScenarioFile.Load(tiny.Scenario))[0].Spec;
        (RecordedTimeline course, Random random) = (new() { EndedAt = SimTime.FromSeconds(seconds) }, new(1));
        for (long view = 0; view < seconds * 1.25; view++)
        {
            foreach (StepSeries series in course.Series)
                series.Add(StepSeries.FromMilliseconds(800 * view + random.Next(800)),
                    series == course.Leaders ? random.Next(94) : view);
            // A node changes its state in each of the first views.
            if (view < 7_500)
                course.Events.Add(new TimelineEvent(StepSeries.FromMilliseconds(800 * view + random.Next(800)),
                    view / 409 % 2 == 0 ? TimelineEventKind.Started : TimelineEventKind.Stopped,
                    (int)(view % 409), 0, 0));
        }

        Measurement run = new(new RunKey("tiny", "base", 1), [], new DurationHistogram(), new ViewSeries(1, []));
        Assert.That(PageOf(new PlayedRun(run with { PackedTimeline = course.Pack() }, spec)).Length - SomePage
            .Of([]).Length,
            Is.InRange(10_000, mostBytes));
    }

    [Test]
    public async Task Names_of_nodes_images_and_sets_stay_text()
    {
        RunSpec spec = Plan.Of(ScenarioFile.Load(eventful.Scenario))[0].Spec;
        spec = spec with
        {
            Nodes = [.. spec.Nodes.Select(node => node with { Name = SomePage.Hostile + node.Name })],
            Upgrade = spec.Upgrade! with
            {
                Images = [.. spec.Upgrade.Images.Select(image => image with { Name = SomePage.Hostile + image.Name })],
            },
        };
        RunObserver observer = new(new RunKey("tiny", SomePage.Hostile, 1), spec, 0);
        PlayedRun played = new(observer.Measure(Simulation.Run(spec, [observer])), spec);
        await File.WriteAllBytesAsync(eventful.PathOf("names.html"), PageOf(played));
        await using OpenReport report = await OpenReport.Open(browser, eventful.PathOf("names.html"));
        await report.ChooseTab("Replay");
        await report.Page.ClickAsync(".node");
        Assert.That(await report.Texts(".node title, .stage h2, .lists [aria-pressed=true]"),
            Is.Not.Empty.And.All.Contain(SomePage.Hostile));
        Assert.That(await report.Texts("img"), Is.Empty);
        string svg = Generated.ExportedFigure.Of(new RunPlot(played)).Svg;
        Assert.That(System.Xml.Linq.XElement.Parse(svg).Descendants().Select(element => element.Name.LocalName),
            Is.Not.Empty.And.None.EqualTo("img"));
    }

    [Test]
    public async Task Runs_that_040_stored_open_and_the_page_says_what_they_lack()
    {
        using Released.Release then = new("d061462e-studies");
        string folder = StoredStudyTests.Opened(then, "results", StoredStudyTests.Build040);
        foreach ((string name, bool isUpgrade) in new[] { ("swaps", true), ("flags", false) })
        {
            await using OpenReport report = await OpenReport.Open(browser, Path.Combine(folder, name, "report.html"));
            await report.ChooseTab("Replay");
            Assert.That(await report.Texts(".lack"), Is.Not.Empty.And.All.StartWith("Not stored: the run's story"));
            Assert.That((await report.Texts(".node")).Length > 0, Is.EqualTo(isUpgrade), name);
        }
    }

    private static byte[] PageOf(PlayedRun run) => SomePage.Of(
        [SomePage.Empty("tiny") with { Replay = ReplayChart.Of([run], [run.Run.Key.Set], ["set"], set => [set]) }]);

    private async Task<OpenReport> Open(Tiny tiny, bool hasAxe = false)
    {
        string path = Path.Combine(tiny.Results, "s.html"), error = File.Exists(path) ? "" : tiny.Run().Error;
        Assert.That(path, Does.Exist, error);
        OpenReport report = await OpenReport.Open(browser, path, hasAxe);
        await report.ChooseTab("Replay");
        return report;
    }
}
