using System.Threading.Tasks;
using FlowSim.Tests.Scenarios;
using PuppeteerSharp;

namespace FlowSim.Tests.Browser;

/// <summary>The overview of a file ranks failures, halts, divergence and exposure, in the terminal and the report.
/// </summary>
[Long]
public sealed class FileOverviewTests
{
    [Test]
    public async Task Divergence_ranks_above_exposure_and_a_counted_halt_is_no_failure()
    {
        string text = RestoreStudy.Head + RestoreStudy.Scenario("none-diverge", "4m", "[1]", chunks: "0.001%")
            + RestoreStudy.Scenario("many-diverge", "4m", "[1]");
        using Tiny tiny = new(text);
        await using IBrowser browser = await Chromium.Start();
        await Shows(ExitCode.Ok, "Nodes diverged in 1 of 2 scenarios: many-diverge.", "many-diverge", "none-diverge");
        File.WriteAllText(tiny.Scenario, text += Halting("counted", "true"));
        await Shows(ExitCode.Ok, "The chain halted, as a measured result, in 1 of 3 scenarios: counted.",
            "counted", "many-diverge", "none-diverge");
        File.WriteAllText(tiny.Scenario, text + Halting("failed", "false"));
        await Shows(ExitCode.ExpectationMissed, "A check failed in 1 of 4 scenarios: failed.",
            "failed", "counted", "many-diverge", "none-diverge");

        async Task Shows(int exit, string answer, params string[] order)
        {
            (int code, string output, _) = tiny.Run();
            Assert.That(code, Is.EqualTo(exit));
            string[] summary = output.Split("\nSummary\n")[1].Split('\n')[..order.Length];
            Assert.That(summary.Select(line => line.Split(' ')[0]), Is.EqualTo(order));
            Assert.That(summary[^2], Does.Contain("  DIVERGED in 1 of 1 run; 2 of 6 execution nodes diverged"));
            await using OpenReport report = await OpenReport.Open(browser, Path.Combine(tiny.Results, "s.html"));
            Assert.That(await report.Text("#answer"), Is.EqualTo(answer));
            Assert.That(await report.Texts(".scenarios button"), Is.EqualTo(order));
            Assert.That(await report.Texts(".scenarios li:last-child .tag"), Is.EqualTo((string[])["WRONG RULES"]));
            Assert.That(await report.Texts(".scenarios li:last-child .tag:not(.minor)"), Is.Empty);
        }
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
