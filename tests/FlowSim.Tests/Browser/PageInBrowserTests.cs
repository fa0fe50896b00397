using System.Diagnostics;
using System.Text.RegularExpressions;
using System.Threading.Tasks;
using Deque.AxeCore.Commons;
using NUnit.Framework.Constraints;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The page as its readers meet it: in a browser, on a projector of 1280 by 720.</summary>
public sealed class PageInBrowserTests
{
    private const string IsReady = "() => document.documentElement.dataset.ready";
    private static readonly TimeSpan patience = TimeSpan.FromSeconds(30);

    private readonly string folder = Directory.CreateTempSubdirectory("flowsim-test-").FullName;
    private readonly List<string> told = [];
    private IBrowser browser = null!;

    [OneTimeSetUp]
    public async Task Start()
    {
        browser = await Chromium.Start();
        File.WriteAllBytes(PathOf("comparison"), SomePage.Of(SomePage.Comparison));
        File.WriteAllBytes(PathOf("all"), SomePage.Of(SomePage.All));
    }

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Test]
    public async Task It_asks_for_nothing_and_keeps_markup_as_text()
    {
        await using IPage page = await Open("all");
        int scenarios = SomePage.All.Count;
        for (int i = 0; i < scenarios; i++)
        {
            await Show(page, i);
            Assert.That(await page.EvaluateExpressionAsync<string>("document.querySelector('header').innerText"),
                Does.Contain(SomePage.Hostile));
        }

        Assert.That(await page.EvaluateExpressionAsync<int>("document.querySelectorAll('img, iframe, link').length"),
            Is.Zero);
        Assert.That(told, Is.Empty);
    }

    [Test]
    public async Task It_opens_on_the_scenario_that_changed()
    {
        await using IPage page = await Open("all");
        await Until(page, "document.getElementById('choice').value", Is.EqualTo("tables"));
    }

    [Test]
    public async Task A_comparison_of_three_sets_needs_no_scrolling()
    {
        await using IPage page = await Open("comparison");
        Assert.That(await page.EvaluateExpressionAsync<string[]>("""
            [...document.querySelectorAll('html, main, section, #picture')]
              .filter(box => box.scrollHeight > box.clientHeight || box.scrollWidth > box.clientWidth)
              .map(box => `${box.tagName} ${box.id}: ${box.scrollWidth} x ${box.scrollHeight}`)
            """), Is.Empty);
    }

    [Test]
    public async Task It_has_no_fault_that_axe_finds()
    {
        await using IPage page = await Open("all", bypassPolicy: true);
        await page.EvaluateExpressionAsync(new BundledAxeScriptProvider().GetScript());
        int scenarios = SomePage.All.Count;
        for (int i = 0; i < scenarios; i++)
        {
            await Show(page, i);
            int tabs = await page.EvaluateExpressionAsync<int>("document.querySelectorAll('[role=tab]').length");
            for (int tab = 0; tab < tabs; tab++)
            {
                await page.EvaluateExpressionAsync($"document.querySelectorAll('[role=tab]')[{tab}].click()");
                Assert.That(await page.EvaluateFunctionAsync<string[]>("""
                    async () => (await axe.run()).violations
                      .map(found => `${found.id}: ${found.nodes[0].html} ${found.nodes[0].failureSummary}`)
                    """), Is.Empty, $"scenario {i}, tab {tab}");
            }
        }
    }

    [Test]
    public async Task A_keyboard_is_enough()
    {
        await using IPage page = await Open("comparison");
        await page.FocusAsync("[role=tab]");
        await page.Keyboard.PressAsync("ArrowRight");
        await Until(page, "document.activeElement.textContent", Is.EqualTo("Finality"));
        await page.Keyboard.PressAsync("Tab");
        foreach (string key in (string[])["ArrowRight", "+", "Enter"]) await page.Keyboard.PressAsync(key);
        await Until(page, TextOf("#command"),
            Does.Match(@"^flowsim explain some\.yaml \d+ --scenario some --set base --seed \d+$"));
        await Until(page, "String(document.getElementById('whole').hidden)", Is.EqualTo("false"));
    }

    [Test]
    public async Task A_lost_view_says_why()
    {
        await using IPage page = await Open("comparison");
        decimal top = await page.EvaluateExpressionAsync<decimal>(
            "document.querySelector('#picture svg').getBoundingClientRect().top");
        string said = "";
        for (int x = 100; x < 600 && !said.Contains("Failed", StringComparison.Ordinal); x += 20)
        {
            await page.Mouse.ClickAsync(x, top + 70);
            said = await Until(page, TextOf("#story"), Is.Not.Empty);
        }

        Assert.That(said, Does.Contain("Failed: the leader consensus-001 published no block."));
    }

    [Test]
    public async Task A_node_says_what_it_ran_and_who_found_it_wrong()
    {
        await using IPage page = await Open("all");
        await Show(page, SomePage.All.ToList().FindIndex(scenario => scenario.Name is "fleet"));
        string said = await GoTo(page, seconds: 80);
        while (!said.Contains("Incorrect", StringComparison.Ordinal))
        {
            await page.Keyboard.PressAsync("ArrowDown");
            said = await Until(page, TextOf("#story"), Is.Not.EqualTo(said));
        }

        Assert.That(said, Does.StartWith("Execution-1 at 80 s: runs " + SomePage.Hostile + " since 31.0 s")
            .And.EndWith("Incorrect results for blocks 60 to 80 from 45.0 s. Detected at 50.0 s by Verification-3 "
                + "(chunk fault). "));
        await Until(page, TextOf("#command"),
            Is.EqualTo("flowsim replay some.yaml --scenario fleet --set hcu --seed 1 --node Execution-1"));
        await page.SelectAsync("#picture select", "rolling");
        await Until(page, TextOf("#command"), Does.Contain("--set rolling --seed 1"));
    }

    [Test]
    public async Task A_comparison_prints_on_one_sheet()
    {
        await using IPage page = await Open("comparison");
        byte[] printed = await page.PdfDataAsync(new PdfOptions { PreferCSSPageSize = true });
        Assert.That(System.Text.Encoding.Latin1.GetString(printed).Split("MediaBox"), Has.Length.EqualTo(2));
    }

    [Test]
    public void Two_hundred_thousand_values_are_less_than_two_megabytes() =>
        Assert.That(new FileInfo(PathOf("comparison")).Length, Is.LessThan(2_000_000));

    private string PathOf(string name) => Path.Combine(folder, $"{name}.html");

    private async Task<IPage> Open(string name, bool bypassPolicy = false)
    {
        told.Clear();
        IPage page = await browser.NewPageAsync();
        await page.SetBypassCSPAsync(bypassPolicy);
        await page.SetViewportAsync(new ViewPortOptions { Width = 1280, Height = 720 });
        string address = new Uri(PathOf(name)).AbsoluteUri;
        page.PageError += (_, e) => told.Add(e.Message);
        page.Console += (_, e) => told.Add(e.Message.Text);
        page.Request += (_, e) =>
        {
            if (!e.Request.Url.StartsWith(address, StringComparison.Ordinal)) told.Add(e.Request.Url);
        };
        await page.GoToAsync(address);
        await page.WaitForFunctionAsync(IsReady);
        return page;
    }

    /// <summary>Chooses a scenario.</summary>
    private static async Task Show(IPage page, int scenario)
    {
        await page.EvaluateFunctionAsync("""
            i => {
              delete document.documentElement.dataset.ready;
              const choice = document.getElementById('choice');
              choice.selectedIndex = i;
              choice.dispatchEvent(new Event('change'));
            }
            """, scenario);
        await page.WaitForFunctionAsync(IsReady);
    }

    private static string TextOf(string selector) => $"document.querySelector('{selector}').textContent";

    /// <summary>Goes along a picture to a time, key by key: a busy machine may miss one, or show it late.</summary>
    private static async Task<string> GoTo(IPage page, int seconds)
    {
        var waited = Stopwatch.StartNew();
        while (waited.Elapsed < patience)
        {
            string said = await page.EvaluateExpressionAsync<string>(TextOf("#story"));
            Match at = Regex.Match(said, " at ([0-9.]+) s: ");
            double now = at.Success ? double.Parse(at.Groups[1].Value, CultureInfo.InvariantCulture) : 0;
            if (at.Success && now == seconds) return said;
            await page.FocusAsync("#picture svg[tabindex]");
            // The first rows are about the whole run and say no time.
            await page.Keyboard.PressAsync(!at.Success ? "ArrowDown" : now < seconds ? "ArrowRight" : "ArrowLeft");
            await Task.Delay(20);
        }

        throw new AssertionException($"the picture does not go to {seconds} s");
    }

    /// <summary>Waits until an expression has the value that is expected: a busy browser answers a key late.</summary>
    /// <returns>The value.</returns>
    private static async Task<string> Until(IPage page, string expression, IResolveConstraint expected)
    {
        IConstraint constraint = expected.Resolve();
        var waited = Stopwatch.StartNew();
        string value = await page.EvaluateExpressionAsync<string>(expression);
        while (!constraint.ApplyTo(value).IsSuccess && waited.Elapsed < patience)
        {
            await Task.Delay(20);
            value = await page.EvaluateExpressionAsync<string>(expression);
        }

        Assert.That(value, constraint);
        return value;
    }
}
