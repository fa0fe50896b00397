using System.Diagnostics;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;
using PuppeteerSharp.Input;

namespace FlowSim.Tests.Browser;

/// <summary>A meeting around <c>watch</c>, which is a process of its own.</summary>
[Long]
public sealed class WatchSessionInBrowserTests
{
    private const string Loaded = """
        format: 2
        scenarios:
          - name: tiny
            question: Which is faster?
            profile: mainnet-2026
            nodes: { consensus: 7, collection: 1, execution: 2, verification: 3, access: 1 }
            epoch: { views: 30, target-view-time: 800ms }
            seeds: 1..2
            duration: { epochs: 1 }
            warmup-views: 2
            decides: [finality-p50]
            sets:
              - { name: shipped }
              - { name: own, pipeline: { workload: { rate: 4 } }, faults: [] }
        """;

    private const string Study = """
        format: 2
        scenarios:
          - name: tiny
            question: How often do nodes diverge?
            profile: mainnet-2026
            nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
            pipeline: { workload: { rate: 0.2 } }
            seeds: [1]
            upgrade-study: { strategies: [hcu, rolling], change: { chunks-affected: 10% }, rollout: { over: 1m } }
        """;

    private static readonly WaitForFunctionOptions Patient = new() { Timeout = 180_000, PollingInterval = 50 };

    [Test]
    public async Task The_environment_reaches_every_set_and_the_downloads_keep_the_question()
    {
        await using Meeting meeting = await Meeting.Start(Loaded);
        await meeting.Type("KD", "2.9");
        await meeting.Type("pipeline.workload.rate", "1");
        await meeting.Type("offline", "1");
        await meeting.Type("delay", "20ms");
        await meeting.Type("seeds", "1");
        Scenario saved = ScenarioFile.Load(await meeting.Download("#download", "s-live.yaml")).Scenarios[0];
        InputPath load = InputList.FindByName("pipeline.workload.rate")!;
        Assert.That(saved.Sets.Select(set => (load.TextIn(set), saved.WithSet(set).Faults.Count)),
            Is.EqualTo(Enumerable.Repeat(("1", 2), 3)));
        Assert.That(saved.Seeds, Has.Count.EqualTo(1));

        await meeting.Page.GoToAsync(new Uri(await meeting.Download("#save-report", "s-live.html")).AbsoluteUri);
        await meeting.Until("document.documentElement.dataset.ready");
        Assert.That(await meeting.Text("#question"), Does.StartWith("Which is faster?").And.EqualTo(saved.Question));
        Assert.That(await meeting.Text("#table"), Does.Contain("candidate"));
    }

    [Test]
    public async Task The_work_survives_a_saved_file_a_wrong_click_and_a_kill()
    {
        await using Meeting meeting = await Meeting.Start(Loaded);
        await meeting.Type("cruise-ctl-max-view-duration", "900ms");
        await meeting.Type("hotstuff-min-timeout", "2s");
        await meeting.Click("#pin");
        string pin = await meeting.Text("#pins");
        Assert.That(pin, Does.Contain("900ms").And.Contain("2s"));
        await meeting.Type("KD", "2");
        await meeting.Page.SelectAsync("#from", "own");
        await meeting.Click("#undo");
        await meeting.Click("#confirm");

        meeting.Save("format: 2");
        await meeting.Until("!byId('error').hidden");
        await meeting.Download("#download", "s-live.yaml");
        await meeting.Page.ClickAsync("#confirm");
        await meeting.Until("byId('said').textContent === fixFirst");
        meeting.Save(Loaded.Replace("name: tiny", "name: renamed"));
        await meeting.Until("byId('notices').textContent.includes('renamed')");
        await meeting.Settle();
        Assert.That(await meeting.Text("#status"), Does.Contain("1001..1002"));
        Assert.That(await meeting.Text("#said"), Is.Empty);

        await meeting.Page.EvaluateExpressionAsync("send({ action: 'set', name: 'KP', value: '1.25' })");
        await meeting.Kill();
        await meeting.Page.ClickAsync("#download");
        await meeting.Until("byId('said').textContent.startsWith('Not downloaded')");

        await meeting.Open();
        await meeting.Click("#resume");
        Assert.That(await meeting.Text("#pins"), Is.EqualTo(pin));
        Assert.That(await meeting.Page.EvaluateExpressionAsync<string>(
            "byId('KP-field').value + ' ' + byId('KD-field').value"), Is.EqualTo("1.25 2"));
        Assert.That(Directory.GetFileSystemEntries(Path.GetDirectoryName(meeting.Files.Scenario)!)
            .Select(Path.GetFileName), Is.EquivalentTo((string[])["s.yaml", "results"]), "it writes nowhere else");
        if (OperatingSystem.IsWindows()) return;
        Assert.That(await meeting.Interrupt(), Does.Contain($"saved in {Path.Combine("results", "s-session-2.yaml")}"));
    }

    [Test]
    public async Task A_study_has_one_baseline_and_all_of_its_answer_on_the_first_screen()
    {
        await using Meeting meeting = await Meeting.Start(Study);
        await meeting.Type("chunks-affected", "0.1%");
        Assert.That(await meeting.Text("#baseline"), Does.EndWith("base+hcu"));
        IFrame report = meeting.Page.MainFrame.ChildFrames.Single();
        Assert.That(await report.EvaluateExpressionAsync<string[]>(
            "[...document.querySelectorAll('#edit p')].map(line => line.textContent)"),
            Has.Length.EqualTo(2).And.One.Contain("vs base+hcu").And.One.Contain("vs base+rolling"));
        Assert.That(await report.EvaluateExpressionAsync<double>(
            "byId('screen').getBoundingClientRect().bottom - innerHeight"), Is.AtMost(0));

        await meeting.Click("#more-title");
        await meeting.Type("over", "2m");
        await meeting.Click("#pin");
        Assert.That(await meeting.Page.EvaluateExpressionAsync<bool[]>("""
            ['#pins li', '#notes li', '#confirm'].map(selector => document.querySelector(selector)).map(one => {
              const { x, y, height } = one.getBoundingClientRect();
              return one.contains(document.elementFromPoint(x + 10, y + height / 2));
            })
            """), Is.All.True, "pins, notes and actions are in sight");
    }

    [Test]
    public async Task A_double_click_counts_once_and_every_start_offers_to_resume()
    {
        await using Meeting meeting = await Meeting.Start(Tiny.Text);
        await meeting.Type("KD", "2");
        await meeting.Page.HoverAsync("#confirm");
        // The result arrives between the two clicks, as it can for a small scenario.
        foreach (int count in (int[])[1, 2])
        {
            await meeting.Page.Mouse.DownAsync(new ClickOptions { Count = count });
            await meeting.Page.Mouse.UpAsync(new ClickOptions { Count = count });
            await meeting.Settle();
            await meeting.Page.HoverAsync("#confirm");
        }

        Assert.That(await meeting.Text("#status"), Does.Contain("confirmation 1,"));

        await meeting.Restart();
        await meeting.Until("!byId('offer').hidden");
        await meeting.Page.ClickAsync("#decline");
        await meeting.Until("byId('offer').hidden");
        meeting.Save("format: 2");
        await meeting.Restart();
        await meeting.Until("!byId('offer').hidden && !byId('error').hidden");
        await meeting.Page.ClickAsync("#resume");
        await meeting.Until("byId('not-resumed').textContent.includes('has an error')");
        meeting.Save(Tiny.Text.Replace("3s", "4s"));
        await meeting.Click("#resume");
        Assert.That(await meeting.Text("#notices"), Does.Contain("has changed since"));
    }

    [Test]
    public async Task A_network_without_nodes_can_be_drawn_on_every_page()
    {
        await using Meeting meeting = await Meeting.Start(Tiny.Text);
        await meeting.Type("offline", "5");
        IFrame report = meeting.Page.MainFrame.ChildFrames.Single();
        Assert.That(await report.EvaluateExpressionAsync<string>("byId('screen').textContent"),
            Does.Match("halted.*2 of 2"));
        Assert.That(await report.EvaluateExpressionAsync<string[]>(
                "page.tabs.map(tab => { chooseTab(tab.title); return byId('picture').innerHTML; })"),
            Has.None.Contain("NaN"));
    }

    /// <summary>A file, the program that watches it from its folder, and a page of 1280 by 800.</summary>
    private sealed class Meeting(Tiny files, IBrowser browser, IPage page) : IAsyncDisposable
    {
        private readonly Tiny downloads = new();
        private Process? watch;

        public Tiny Files => files;

        public IPage Page => page;

        public static async Task<Meeting> Start(string text)
        {
            IBrowser browser = await Chromium.Start();
            Meeting meeting = new(new Tiny(text), browser, await browser.NewPageAsync());
            try
            {
                await meeting.Open();
                return meeting;
            }
            catch
            {
                await meeting.DisposeAsync();
                throw;
            }
        }

        public async Task Open()
        {
            string address = await Serve();
            await page.SetViewportAsync(new ViewPortOptions { Width = 1280, Height = 800 });
            await page.Client.SendAsync("Page.setDownloadBehavior",
                new { behavior = "allow", downloadPath = Path.GetDirectoryName(downloads.Scenario) });
            await page.GoToAsync(address);
            await Settle();
        }

        /// <summary>Starts the program again at the same address, while the page stays open.</summary>
        public async Task Restart()
        {
            await Kill();
            await Serve("--port", new Uri(page.Url).Port.ToString(CultureInfo.InvariantCulture));
        }

        public Task Until(string condition) => page.WaitForFunctionAsync($"() => {condition}", Patient);

        public Task Settle() => Until("isSettled() && document.querySelector('#bar.final')");

        public Task<string> Text(string selector) =>
            page.EvaluateFunctionAsync<string>("selector => document.querySelector(selector).textContent", selector);

        public void Save(string text) => File.WriteAllText(files.Scenario, text);

        public async Task Type(string control, string value)
        {
            await page.EvaluateFunctionAsync("id => { byId(id).focus(); byId(id).select(); }", $"{control}-field");
            await page.Keyboard.TypeAsync($"{value}\n");
            await Settle();
        }

        public async Task Click(string button)
        {
            await Settle();
            await page.ClickAsync(button);
            await Settle();
        }

        public async Task<string> Download(string button, string name)
        {
            await page.ClickAsync(button);
            Assert.That(() => File.Exists(downloads.PathOf(name)), Is.True.After(Patient.Timeout!.Value, 20));
            return downloads.PathOf(name);
        }

        /// <summary>Sends SIGKILL.</summary>
        public async Task Kill()
        {
            if (watch is null) return;
            watch.Kill(entireProcessTree: true);
            await watch.WaitForExitAsync();
            watch.Dispose();
            watch = null;
        }

        /// <summary>Asks the program to stop, and returns its output.</summary>
        public async Task<string> Interrupt()
        {
            using var signal = Process.Start("sh", ["-c", FormattableString.Invariant($"kill -TERM {watch!.Id}")]);
            return await watch.StandardOutput.ReadToEndAsync();
        }

        public async ValueTask DisposeAsync()
        {
            await Kill();
            await browser.DisposeAsync();
            files.Dispose();
            downloads.Dispose();
        }

        /// <summary>Starts the program, and returns its address.</summary>
        private async Task<string> Serve(params string[] options)
        {
            ProcessStartInfo start = TestedProgram.StartInfo(["watch", "s.yaml", "--workers", "1", .. options]);
            (start.WorkingDirectory, start.RedirectStandardOutput) = (Path.GetDirectoryName(files.Scenario), true);
            watch = Process.Start(start)!;
            return Regex.Match(await watch.StandardOutput.ReadLineAsync() ?? "", @"http\S+").Value;
        }
    }
}
