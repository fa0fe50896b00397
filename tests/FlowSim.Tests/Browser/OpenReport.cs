using System.Threading.Tasks;
using Deque.AxeCore.Commons;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>A report in a tab of the browser. Disposing of it fails the test if the page wrote to the console or
/// requested anything but itself.</summary>
internal sealed class OpenReport : IAsyncDisposable
{
    private readonly List<string> complaints = [];

    private OpenReport(IPage page) => Page = page;

    public IPage Page { get; }

    public static async Task<OpenReport> Open(IBrowser browser, string path, bool hasAxe = false, bool hasData = true)
    {
        OpenReport report = new(await browser.NewPageAsync());
        IPage page = report.Page;
        await page.SetBypassCSPAsync(hasAxe);
        await page.SetViewportAsync(new ViewPortOptions { Width = 1280, Height = 720 });
        string address = new Uri(path).AbsoluteUri;
        page.PageError += (_, e) => report.complaints.Add(e.Message);
        page.Console += (_, e) => report.complaints.Add(e.Message.Text);
        page.Request += (_, e) =>
        {
            if (!e.Request.Url.StartsWith(address, StringComparison.Ordinal)) report.complaints.Add(e.Request.Url);
        };
        await page.GoToAsync(address);
        if (hasData) await report.Until("document.documentElement.dataset.ready");
        if (hasAxe) await page.EvaluateExpressionAsync(new BundledAxeScriptProvider().GetScript());
        return report;
    }

    /// <summary>The text of each element that matches.</summary>
    public Task<string[]> Texts(string selector) => Page.EvaluateFunctionAsync<string[]>(
        "selector => [...document.querySelectorAll(selector)].map(one => one.textContent)", selector);

    public async Task<string> Text(string selector) => (await Texts(selector)).Single();

    /// <summary>The lines of the Answers that match, with their items indented as in the terminal.</summary>
    public Task<string[]> Lines(string selector) => Page.EvaluateFunctionAsync<string[]>("""
        selector => [...document.querySelectorAll(`${selector} :is(p, li)`)]
          .map(one => (one.tagName === 'LI' ? '  ' : '') + one.textContent)
        """, selector);

    public Task<T> Value<T>(string expression) => Page.EvaluateExpressionAsync<T>(expression);

    /// <remarks>It polls by time: a tab in the background gets no animation frames.</remarks>
    public Task Until(string expression) =>
        Page.WaitForFunctionAsync($"() => Boolean({expression})", new WaitForFunctionOptions { PollingInterval = 20 });

    /// <summary>Presses keys, and lets the page settle after each.</summary>
    public async Task Press(params string[] keys)
    {
        foreach (string key in keys)
        {
            await Page.Keyboard.PressAsync(key);
            await Settle();
        }
    }

    public Task Settle() => Page.EvaluateExpressionAsync("new Promise(requestAnimationFrame)");

    /// <summary>The titles of all pages, also of those that share a tab.</summary>
    public Task<string[]> Pages() => Value<string[]>("page.tabs.map(tab => tab.title)");

    /// <summary>Opens a page as a reader does: by its tab, and then by its button if it shares the tab.</summary>
    public Task ChooseTab(string title) => Page.EvaluateFunctionAsync("""
        title => {
          const { group } = page.tabs.find(tab => tab.title === title);
          const press = (selector, text) =>
            [...document.querySelectorAll(selector)].find(one => one.textContent === text).click();
          press('[role=tab]', group ?? title);
          if (group) press('#views button', title);
        }
        """, title);

    public async Task ChooseScenario(string name)
    {
        await Page.EvaluateExpressionAsync("delete document.documentElement.dataset.ready");
        await Page.SelectAsync("#choice", name);
        await Until("document.documentElement.dataset.ready");
    }

    /// <summary>The elements whose content is larger than they are. Only the page may be taller.</summary>
    public Task<string[]> Scrolling(string selector = "html, main, .plot") => Page.EvaluateFunctionAsync<string[]>("""
        selector => [...document.querySelectorAll(selector)]
          .filter(box => (box.scrollHeight > box.clientHeight + 1 && box.tagName !== 'HTML')
            || box.scrollWidth > box.clientWidth + 1)
          .map(box => `${box.tagName} ${box.className}: ${box.scrollWidth} x ${box.scrollHeight}`)
        """, selector);

    public Task<string[]> AxeViolations() => Page.EvaluateFunctionAsync<string[]>("""
        async () => (await axe.run()).violations
          .map(found => `${found.id}: ${found.nodes[0].html} ${found.nodes[0].failureSummary}`)
        """);

    public async ValueTask DisposeAsync()
    {
        await Page.DisposeAsync();
        Assert.That(complaints, Is.Empty);
    }
}
