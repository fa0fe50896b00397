using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using System.Threading;
using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The controls of <c>watch</c> in a browser of 1280 by 720.</summary>
[Long]
public sealed class WatchInBrowserTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: gains
            question: Does a smaller integral gain help?
            profile: mainnet-2024
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 100, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ]
            seeds: 1..5
            duration: { epochs: 1 }
            decides: [wait-to-finality-p99]
        """;

    private const string Numbers =
        "[...document.querySelectorAll('#answer, #table td')].map(one => one.textContent)";

    /// <summary>The lines of the Answer that are on the screen, below the question and above the table.</summary>
    private const string LinesUnderQuestion = """
        [...document.querySelectorAll('#answer :is(p, li)')].filter(line => {
          const [own, question, table] = [line, byId('question'), byId('table')]
            .map(one => one.getBoundingClientRect());
          return own.height > 0 && question.height > 0 && own.top >= question.bottom
            && own.bottom <= Math.min(table.top, innerHeight);
        }).map(line => line.textContent)
        """;

    private static readonly WaitForFunctionOptions Patient = new() { Timeout = 120_000, PollingInterval = 50 };

    [Test]
    public async Task Running_the_download_gives_the_numbers_on_the_screen()
    {
        await using IBrowser browser = await Chromium.Start();
        using Tiny watched = new(Text);
        using Tiny elsewhere = new();
        using CancellationTokenSource end = new(TimeSpan.FromMinutes(5));
        using FirstAddress output = new();
        RunOptions options = new(watched.Scenario, new Selection(null, null, null), watched.Results, 1, IsFresh: false,
            ChecksInvariants: true);
        Task<int> watching = Task.Run(() => new WatchCommand(options, null, output, TextWriter.Null).Run(end.Token));
        try
        {
            string address = await output.Address.WaitAsync(end.Token);
            await using IPage page = await browser.NewPageAsync();
            ConcurrentQueue<string> complaints = Complaints(page, address);
            await page.SetViewportAsync(new ViewPortOptions { Width = 1280, Height = 720 });
            await page.Client.SendAsync("Page.setDownloadBehavior",
                new { behavior = "allow", downloadPath = Path.GetDirectoryName(elsewhere.Scenario) });
            await page.GoToAsync(address);
            await Final(page, "#KI-field", "0.6");
            IFrame report = page.MainFrame.ChildFrames.Single();
            string[] before = await report.EvaluateExpressionAsync<string[]>(Numbers);
            Assert.That(await report.QuerySelectorAllAsync("#table td"), Is.Not.Empty);

            await page.FocusAsync("#KI-slider");
            await page.Keyboard.PressAsync("Home");
            for (int i = 0; i < 6; i++) await page.Keyboard.PressAsync("ArrowRight");
            await Final(page, "#KI-field", "0.06");
            await page.ClickAsync("#pin");
            await page.WaitForFunctionAsync("() => document.querySelector('#pins li')", Patient);
            await Final(page, "#KI-field", "0.06");
            string[] onScreen = await report.EvaluateExpressionAsync<string[]>(Numbers);
            string[] answer = await report.EvaluateExpressionAsync<string[]>(LinesUnderQuestion);
            Assert.That(onScreen, Has.Length.GreaterThan(2).And.Not.EqualTo(before));
            Assert.That(await page.EvaluateExpressionAsync<string[]>("""
                [document.documentElement, document.querySelector('#panel')]
                  .filter(box => box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth)
                  .map(box => box.tagName)
                """), Is.Empty, "nothing needs scrolling");

            await report.EvaluateExpressionAsync("chooseTab('Replay')");
            Assert.That(await report.QuerySelectorAllAsync(".node .idle"), Has.Length.EqualTo(2), "one in each set");
            await page.WaitForFunctionAsync("() => location.hash.includes('&seed=')", Patient);

            await page.ClickAsync("#download");
            string download = elsewhere.PathOf("s-live.yaml");
            while (!File.Exists(download)) await Task.Delay(20, end.Token);
            Assert.That(ScenarioFile.Load(download).Scenarios[0].Sets.Select(set => set.Parameters.CruiseControl.Ki),
                Is.EqualTo((double[])[0.6, 0.06]));
            Assert.That(CommandLine.Run(["run", download, "--out", elsewhere.Results, "--workers", "1"],
                TextWriter.Null, TextWriter.Null), Is.EqualTo(ExitCode.Ok));

            await page.FocusAsync("#KP-field");
            await page.Keyboard.TypeAsync("x\n");
            await page.WaitForFunctionAsync("() => document.querySelector('#KP-error').textContent "
                + "&& document.querySelector('#results.stale')", Patient);
            Assert.That(complaints, Is.Empty);

            await page.GoToAsync(new Uri(Path.Combine(elsewhere.Results, "s-live.html")).AbsoluteUri);
            await page.WaitForFunctionAsync("() => document.documentElement.dataset.ready", Patient);
            Assert.That(await page.EvaluateExpressionAsync<string[]>(Numbers), Is.EqualTo(onScreen));
            Assert.That(answer, Is.Not.Empty.And.EqualTo(await page.EvaluateExpressionAsync<string[]>(
                "page.scenarios[0].parts.answer.map(line => line.trim())")));
            Assert.That(File.ReadAllText(watched.Scenario), Is.EqualTo(Text));
        }
        finally
        {
            await end.CancelAsync();
            await watching;
        }
    }

    /// <summary>Console errors, exceptions, and requests to anything but the server.</summary>
    private static ConcurrentQueue<string> Complaints(IPage page, string address)
    {
        ConcurrentQueue<string> all = [];
        page.PageError += (_, error) => all.Enqueue(error.Message);
        page.Console += (_, line) =>
        {
            if (line.Message.Type is ConsoleType.Error or ConsoleType.Warning) all.Enqueue(line.Message.Text);
        };
        page.Request += (_, sent) =>
        {
            if (!sent.Request.Url.Replace("blob:", "").StartsWith(address, StringComparison.Ordinal)
                && !sent.Request.Url.StartsWith("data:", StringComparison.Ordinal)) all.Enqueue(sent.Request.Url);
        };
        return all;
    }

    /// <summary>Waits until a field has a value and all seeds are on the screen.</summary>
    private static Task<IJSHandle> Final(IPage page, string field, string value) => page.WaitForFunctionAsync(
        "(field, value) => document.querySelector(field)?.value === value "
        + "&& document.querySelector('#bar.final #status')?.textContent === '5 of 5 seeds'", Patient, field, value);

    /// <summary>Takes the server's address from the command's output.</summary>
    private sealed class FirstAddress : StringWriter
    {
        private readonly TaskCompletionSource<string> address = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<string> Address => address.Task;

        public override void Write(string? value) => address.TrySetResult(Regex.Match(value ?? "", @"http\S+").Value);
    }
}
