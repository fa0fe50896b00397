using System.Threading.Tasks;
using FlowSim.Tests.Architecture;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The report of a file opens on its answers, unless something unexpected happened. The terminal's summary
/// ranks failures, halts, divergence and exposure.</summary>
[Long]
public sealed class FileOverviewTests
{
    [Test]
    public async Task Only_an_unexpected_finding_leads()
    {
        string text = RestoreStudy.Head + RestoreStudy.Scenario("none-diverge", "4m", "[1]", chunks: "0.001%")
            + RestoreStudy.Scenario("many-diverge", "4m", "[1]") + Halting("counted", "true");
        using Tiny tiny = new(text);
        await using IBrowser browser = await Chromium.Start();
        await Shows(ExitCode.Ok, "Answers to 3 questions", "none-diverge", "many-diverge", "counted");
        File.WriteAllText(tiny.Scenario, text + Halting("failed", "false"));
        await Shows(ExitCode.ExpectationMissed, "A check failed in 1 of 4 scenarios: failed.",
            "failed", "none-diverge", "many-diverge", "counted");

        async Task Shows(int exit, string answer, params string[] order)
        {
            (int code, string output, _) = tiny.Run("--details");
            Assert.That(code, Is.EqualTo(exit));
            string[] summary = output.Split("\nSummary\n")[1].Split('\n')[..order.Length];
            Assert.That(summary.Select(line => line.Split(' ')[0]),
                Is.EqualTo(((string[])["failed", "counted", "many-diverge", "none-diverge"])[^order.Length..]));
            await using OpenReport report = await OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"));
            Assert.That(await report.Text("#question"), Is.EqualTo(answer));
            Assert.That(await report.Text("#findings"),
                Does.Match("symptoms in .*counted").And.Contain("Nodes diverged in 1 of"));
            Assert.That(await report.Texts(".scenarios .note > .name"), Is.EqualTo(order));
            Assert.That(await report.Texts(".figure:has(svg, table)"), Has.Length.EqualTo(order.Length));
            Assert.That((await report.Texts(".problems"))[^3..], Has.ItemAt(0).Contain("wrong rules")
                .And.ItemAt(1).Contain("divergence").And.ItemAt(1).Contain("crash loop").And.ItemAt(2).Contain("halt"));
            await report.Page.ClickAsync(".scenarios > :last-child .to-run");
            await report.Until("document.querySelector('.player .node')");
            Assert.That(await report.Text(".stage h2"), Does.Contain("Finalization halted"));
        }
    }

    [Test]
    public async Task Rows_are_whole_and_mark_what_flow_go_lacks()
    {
        using Tiny tiny = SmallStudies.WithRunsOf("orderings", $$"""
            format: 2
            scenarios:
              - &table
                name: table
                question: Why?
                profile: mainnet-2026
                seeds: [1]
                upgrade-study: { {{SmallStudies.Orderings}} }
              - <<: *table
                name: story
                nodes: &few { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 } }
                upgrade-study:
                  strategies: [hcu]
                  max-version: exact
                  change: { bug: { chunks-affected: 100% } }
                  rollout: { over: 1m }
              - <<: *table
                name: rates
                nodes: *few
                pipeline: { workload: { rate: 0.5 } }
                seeds: 1..3
                upgrade-study: { strategies: [hcu, rolling], change: { chunks-affected: 100% }, rollout: { over: 1m } }
            """);
        tiny.Run();
        await using IBrowser browser = await Chromium.Start();
        await using OpenReport report = await OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"));
        Assert.That(await report.Text(".lead:has(.nodes) .said"), Does.Contain("not in flow-go"));
        Assert.That(await report.Texts(".figure:has(table, .square)"), Has.Length.EqualTo(2));
        Assert.That(await LayoutTests.Faults(report), Is.Empty);
    }

    /// <summary>The usual size has the tour's pictures, from smaller networks and fewer runs.</summary>
    [Test]
    public async Task Each_answer_of_the_tour_has_a_row_with_its_picture_at_full_size()
    {
        string tour = Repository.Text("scenarios.yaml");
        using Tiny tiny = new(Sizes.Of(full: tour, usual: tour
            .Replace("nodes: { collection: 0,", "nodes: { consensus: 7, collection: 0,")
            .Replace("{ clusters: 4 }", "{ clusters: 1, workload: { rate: 0.5 } }")
            .Replace("seeds: 1..16", "seeds: 1..3\n    pipeline: { workload: { rate: 0.5 } }")
            .Replace("consensus: 100, collection: 100, execution: 100, verification: 100, access: 120",
                "consensus: 8, collection: 7, execution: 3, verification: 4, access: 2")));
        string output = tiny.AsTyped("run", "--tag", "tour").Output;
        Assert.That(output, Does.Contain("(data: */all-runs.csv, */estimates.csv; --details"));
        await using IBrowser browser = await Chromium.Start();
        await using OpenReport report = await OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"));

        // Left, top, width and height.
        double[][] pictures = await Boxes(".figure"), answers = await Boxes(".said");
        Assert.That(pictures.Select(box => box[1]), Is.Unique);
        Assert.That(pictures, Has.Length.EqualTo(3));
        Assert.That(pictures.Select(box => box[0]), Has.All.GreaterThan(answers.Max(box => box[0] + box[2])));
        Assert.That(await report.Lines(".said"),
            Is.EqualTo(await report.Value<string[]>("page.scenarios.flatMap(one => one.parts.answer)")));
        Assert.That(await report.Value<string[]>("page.scenarios.map(one => one.main.kind)"),
            Is.EqualTo((string[])["timecharts", "divergencepicture", "runpicture"]));
        Assert.That(await report.Texts(".figure:has(svg.chart):not(:has(table))"), Has.Length.EqualTo(3));
        Assert.That(await LayoutTests.Faults(report), Is.Empty);

        await report.ChooseScenario("upgrade-strategies");
        Assert.That(pictures[1][2], Is.GreaterThan(700));
        Assert.That(await report.Pages(), Has.No.Member("Trade-off"));
        await report.ChooseTab("Replay");
        await report.Page.SelectAsync("[aria-label=set]", "hcu-mistake");
        Assert.That(await report.Texts("[aria-label='Second set'] :checked"), Is.EqualTo(["hcu"]), "the baseline");

        Task<double[][]> Boxes(string selector) => report.Value<double[][]>(
            $"[...document.querySelectorAll('{selector}')]"
            + ".map(one => one.getBoundingClientRect()).map(box => [box.x, box.y, box.width, box.height])");
    }

    private static string Halting(string name, string mayHalt) => $$"""
          - name: {{name}}
            question: Does it halt?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 20, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, count: 2 }, during: 5s.. } ]
            seeds: [1]
            duration: { epochs: 1 }
            may-halt: {{mayHalt}}

        """;
}
