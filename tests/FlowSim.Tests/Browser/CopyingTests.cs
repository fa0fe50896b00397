using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The report's buttons that copy the Answer and its tables.</summary>
[Long]
public sealed class CopyingTests
{
    private const string Text = """
        format: 2
        scenarios:
          - name: tiny
            question: Which <b>timeout</b>?
            profile: testnet-2024
            nodes: { consensus: 5, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 60, target-view-time: 800ms }
            seeds: SEEDS
            duration: { epochs: 1 }
            warmup-views: 2
            decides: [wait-to-finality-p50]
            sets:
              - { name: mar-1, epoch: { target-view-time: 1s } }
              - { name: fast, hotstuff-min-timeout: 1500ms CHANGE }
        """;

    private IBrowser browser = null!;

    [OneTimeSetUp]
    public async Task Start() => browser = await Chromium.Start();

    [OneTimeTearDown]
    public async Task Stop()
    {
        if (browser is not null) await browser.DisposeAsync();
    }

    [TestCase("", "These changes need no flow-go release.")]
    [TestCase(", KI: 0.5", "# Constants that need a flow-go release: KI=0.5")]
    public async Task The_answer_is_the_head_of_the_summary_with_the_winners_flags(string change, string release)
    {
        using Tiny tiny = Simulate("1..10", change);
        await using OpenReport report = await Open(tiny);
        string copied = await Copy(report, ".of-answer");
        string[] parts = copied.Split("Scenario tiny of s.yaml, simulated by ");
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "summary.md")), Does.Contain(parts[0]));
        Assert.That(parts[1], Does.StartWith(Build.Name));
        Assert.That(copied, Does.StartWith(@"tiny: Which \<b\>timeout").And.Contain("## Answer\n\n**fast")
            .And.Match(@"\| fast +\|").And.Contain("5 nodes").And.Contain("Assumed: ").And.Not.Contain("## Details"));
        Assert.That(copied, Does.Contain("## Flags of fast").And.Contain("\n--hotstuff-min-timeout=1500ms\n")
            .And.Contain(release));
        Assert.That(copied.Contains("This set needs a flow-go release."), Is.EqualTo(change is not ""));
        Assert.That(await report.Text("#copied"), Is.EqualTo("Copied"));
        Assert.That(await report.Text(".adoption"), Does.StartWith("To adopt fast").And.Contain(release));
    }

    [Test]
    public async Task A_set_that_is_only_ahead_gets_no_flags()
    {
        using Tiny tiny = Simulate("1..2");
        await using OpenReport report = await Open(tiny);
        Assert.That(await Copy(report, ".of-answer"), Does.Contain("## Answer").And.Not.Contain("## Flags"));
        Assert.That(await report.Texts(".adoption"), Is.Empty);
    }

    [Test]
    public async Task A_table_has_its_headings_baseline_size_and_version([Values("Answer", "Details")] string tab)
    {
        using Tiny tiny = Simulate("1..10");
        ComposedAnswer answer = ResultText.Of(tiny.LastResult!);
        TableLayout layout = TableLayout.Of((tab is "Answer" ? answer.Parts.Table : answer.DetailParts.Table)!);
        await using OpenReport report = await Open(tiny);
        await report.ChooseTab(tab);
        (string sheet, string markdown) = (await Copy(report, ".for-sheet"), await Copy(report, ".of-table"));

        Assert.That(Split(sheet)[1][1..], Is.EqualTo(["'mar-1", "fast"]), "a spreadsheet would read a date");
        Assert.That(Split(sheet)[2..(2 + layout.Lines.Count)].Select(row => row.Select(cell => cell.TrimStart('\''))),
            Is.EqualTo(layout.Lines.Select(line => line.Cells.Select(cell => cell.Text).Prepend(line.Label))));
        Assert.That(markdown, Does.Contain("| mar-1 | fast |").And.Not.Match(@"\B'"));
        Assert.That((string[])[sheet, markdown], Has.All.Contain("vs mar-1").And.All.Contain("5 nodes")
            .And.All.Contain(Build.Name));
    }

    [TestCase("halt"), TestCase("sweep"), TestCase("divergence"), TestCase("tune")]
    public async Task Every_table_has_a_button_and_keeps_its_columns_and_bounds(string kind)
    {
        await using OpenReport report = await Open(SmallStudies.Of(kind));
        List<string> all = [];
        foreach (string page in await report.Pages())
        {
            await report.ChooseTab(page);
            string[] tables = await report.Texts("table");
            Assert.That(await report.Texts(".for-sheet"), Has.Length.EqualTo(tables.Length), page);
            foreach ((int index, string shown) in tables.Index())
            {
                string copied = await Copy(report, ".for-sheet", index);
                Assert.That(Split(copied).Select(row => row.Length).Where(length => length > 1).Distinct(),
                    Has.One.Items, copied);
                Assert.That(copied.Count('≥'), Is.AtLeast(shown.Count('≥')), copied);
                Assert.That(copied, Does.Not.Match(@"(?m)(^|\t)([=@]|[+-][^\t\n]* )"));
                all.Add(copied);
            }
        }

        Assert.That(all, kind is "halt" ? Has.Some.Contain("\t≥") : Is.Not.Empty);
    }

    [Test]
    public async Task Text_stays_text_and_only_plain_values_become_numbers()
    {
        string[] guarded = ["=1+1", "+A1", "-2+3", "@SUM(A1)", "\"a", "007", "1e3", "7/10", "12:30", "(0.5)", "TRUE"];
        (string Shown, string Copied)[] cells =
        [
            .. guarded.Select(text => (text, $"'{text}")), (" \t=1\n=2", "'=1 =2"), ("≥ 22.6", "≥ 22.6"),
            ("3 of 10", "3 of 10"), ("-", "-"), ("-0.5", "-0.5"), ("1,234", "1234"), ("12%", "12%"),
        ];
        await using OpenReport report = await Open(SmallStudies.Of("halt"));
        await report.Page.EvaluateFunctionAsync("""
            cells => {
              const table = { title: '=T', header: ['', '=H'], rows: cells.map(cell => ['1.10', cell]), notes: ['=N'] };
              byId('picture').replaceChildren(tableOf(layoutOf(table), page.scenarios[0]));
            }
            """, (object)cells.Select(cell => cell.Shown).ToArray());
        Assert.That(await Copy(report, ".for-sheet"),
            Does.StartWith($"'=T\n\t'=H\n{string.Concat(cells.Select(cell => $"'1.10\t{cell.Copied}\n"))}'=N\n"));
    }

    [TestCase("{ writeText: () => Promise.reject(new Error('denied')) }"), TestCase("undefined")]
    public async Task A_refused_copy_claims_no_success_and_offers_the_text(string clipboard)
    {
        await using OpenReport report = await Open(SmallStudies.Of("halt"));
        string copied = await Copy(report, ".of-answer");
        await report.Value<bool>($"Object.defineProperty(navigator, 'clipboard', {{ value: {clipboard} }}), true");
        await report.Page.ClickAsync(".of-answer");
        await report.Until("document.querySelector('dialog[open]')");
        Assert.That(await report.Texts(".copied, #copied:not(:empty)"), Is.Empty);
        Assert.That(await report.Value<string>(
                "(field => field.value.slice(field.selectionStart, field.selectionEnd))(document.activeElement)"),
            Is.EqualTo(copied));
    }

    private static Tiny Simulate(string seeds, string change = "")
    {
        Tiny tiny = new(Text.Replace("SEEDS", seeds).Replace(" CHANGE", change));
        tiny.Run();
        return tiny;
    }

    private static string[][] Split(string sheet) =>
        [.. sheet.TrimEnd('\n').Split('\n').Select(row => row.Split('\t'))];

    /// <summary>Clicks a button, and returns the text that the browser's clipboard accepted.</summary>
    private static async Task<string> Copy(OpenReport report, string selector, int index = 0)
    {
        await report.Page.EvaluateFunctionAsync("""
            () => {
              window.accepted = '';
              navigator.clipboard.writeText = async text => {
                await Clipboard.prototype.writeText.call(navigator.clipboard, text);
                window.accepted = text;
              };
            }
            """);
        await (await report.Page.QuerySelectorAllAsync(selector))[index].ClickAsync();
        await report.Until("window.accepted");
        return await report.Value<string>("window.accepted");
    }

    private Task<OpenReport> Open(Tiny tiny) => OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"));
}
