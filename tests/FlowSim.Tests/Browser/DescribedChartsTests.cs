using System.Text.RegularExpressions;
using System.Threading.Tasks;
using System.Xml.Linq;
using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>Every chart and plot that names a set shows its description.</summary>
[Long]
public sealed class DescribedChartsTests
{
    private const string Brief = "<b> & $1", Lengthy = "far more words than any label or legend of a chart can hold";

    private const string Head = """
        format: 2
        scenarios:
          - name: tiny
            question: What happens?
            profile: mainnet-2025
            seeds: [1]

        """;

    private const string Compared = Head + $$"""
            nodes: { consensus: 5, collection: 3, execution: 2, verification: 3, access: 1 }
            epoch: { views: 60, target-view-time: 800ms }
            duration: { epochs: 1 }
            warmup-views: 2
            sets:
              - { name: ant, description: '{{Brief}}' }
              - { name: bee, description: {{Lengthy}}, hotstuff-min-timeout: 2s }

        """;

    private const string Upgraded = Head + $$"""
            sets:
              - { name: ant, description: '{{Brief}}', upgrade-study: { verifiers: by-operator } }
              - { name: bee, description: {{Lengthy}}, upgrade-study: { max-version: exact } }

        """;

    /// <summary>The text of each card with a chart, without options that are not chosen.</summary>
    private const string Charts = """
        [...document.querySelectorAll('.card:has(svg)')].map(card =>
          [...card.querySelectorAll('h2, text, option:checked, .set-notes > *')]
            .map(one => one.textContent).join(' '))
        """;

    [Test]
    public async Task No_chart_names_a_set_without_it([Values("sets", "map", "upgrade", "orderings")] string kind)
    {
        using Tiny tiny = kind is "orderings" ? SmallStudies.WithRunsOf(kind, TextOf(kind)) : new(TextOf(kind));
        (int code, _, string error) = tiny.Run("--figures");
        Assert.That(code, Is.Zero, error);
        List<(string Where, string Text)> charts = [.. Directory.GetFiles(tiny.Derived, "*.svg")
            .Select(path => (Path.GetFileName(path), XElement.Load(path).Value))];
        await using IBrowser browser = await Chromium.Start();
        await Walk();
        if (kind is "sets")
        {
            tiny.Call("check", "--workers", "1", "--new-seeds", "1", "--night", "2026-12-27");
            tiny.Call("check", "--workers", "1", "--new-seeds", "1", "--night", "2026-12-28");
            await Walk();
            Assert.That(charts.Select(chart => chart.Where),
                Is.SupersetOf(["Over time", "By set", "Replay", "History"]));
        }

        var named = (from chart in charts
                     from set in new[] { (Name: "ant", Text: Brief), (Name: "bee", Text: Lengthy) }
                     where Regex.IsMatch(chart.Text, $@"\b{set.Name}\b")
                     select (chart.Where, set.Name, IsShown: chart.Text.Contains(set.Text)))
            .ToArray();
        Assert.That(named.Select(entry => entry.Name), Does.Contain("ant").And.Contain("bee"));
        Assert.That(named.Where(entry => !entry.IsShown), Is.Empty);

        async Task Walk()
        {
            await using OpenReport report = await OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"));
            foreach (string tab in await report.Pages())
            {
                await report.ChooseTab(tab);
                charts.AddRange((await report.Value<string[]>(Charts)).Select(text => (tab, text)));
                Assert.That(await report.Scrolling("html, main"), Is.Empty, tab);
            }
        }
    }

    private static string TextOf(string kind) => kind switch
    {
        "sets" => Compared + """
                decides: [wait-to-finality-p50]
                conditions: [ { name: offline, faults: [ { crash: { role: consensus, count: 1 }, during: 0s.. } ] } ]
            """,
        "map" => Compared + """
                map:
                  x: { name: offline, share: [0%, 20%], fault: { crash: { role: consensus }, during: 0s.. } }
                  y: { name: timeout, sets: [ant, bee] }
                  outcome: { metric: epoch-end-error, within: 1s }
            """,
        "upgrade" => Upgraded + """
                nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                upgrade-study: { strategies: [hcu], rollout: { over: 1m }, halt-risk: by-critical-chunks }
            """,
        _ => OrderingTests.Text(SmallStudies.Orderings,
            $$"""sets: [ { name: ant, description: '{{Brief}}' }, { name: bee, description: {{Lengthy}} } ]"""),
    };
}
