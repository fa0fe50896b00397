using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The report of a check shows the metrics over the nights, the pools and the findings.</summary>
[Long]
public sealed class HistoryInBrowserTests
{
    [Test]
    public async Task The_first_screen_shows_a_change_of_the_scenario_and_the_seeds_that_miss()
    {
        using Tiny tiny = new();
        tiny.Call("check", "--workers", "1", "--new-seeds", "2", "--night", "2026-12-27");
        File.WriteAllText(tiny.Scenario,
            Tiny.Text.Replace("max: 1.5", "max: 0.6").Replace("warmup-views: 5", "warmup-views: 6"));
        tiny.Call("check", "--workers", "1", "--new-seeds", "1", "--night", "2026-12-28", "--accept", "stricter");
        await using IBrowser browser = await Chromium.Start();
        await using OpenReport report =
            await OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"), hasAxe: true);
        Assert.That(await report.Texts("[role=tab]"),
            Is.EqualTo((string[])["Overview", "History", "New seeds", "Scenarios"]));
        Assert.That(await report.Texts(".plot option"), Has.Length.EqualTo(2));
        Assert.That(await report.Texts(".chart .mark"),
            Has.Length.EqualTo(4).And.One.Match("^2026-12-28, set slow: .*; 1 missed an expectation"));
        Assert.That(await report.Texts(".chart text"), Has.Member("scenario changed"));
        Assert.That(await report.Texts(".prose h3"), Has.One.Contain("the scenario changed, which started a new pool"));
        Assert.That(await report.Text(".prose code"), Does.Contain("--set slow --seed 20261228001"));
        Assert.That(await report.AxeViolations(), Is.Empty);
    }
}
