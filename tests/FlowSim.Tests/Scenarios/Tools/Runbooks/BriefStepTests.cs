using System.Threading.Tasks;
using FlowSim.Tests.Browser;
using PuppeteerSharp;

namespace FlowSim.Tests.Scenarios;

/// <summary>A drain's steps can be followed in their order, and agree with each other.</summary>
public sealed class BriefStepTests
{
    private static RunbookRequest Drain => new(
        Inventory.Read(Path.Combine(SchemaTests.Repository(), "docs", "examples", "nodes.csv"), "0.50.0"),
        StrategyRunbook.All[0], SimDuration.FromSeconds(600), new DateTime(2027, 1, 13, 14, 0, 0),
        null, "mainnet-2025", 1)
    {
        Height = 140_000_000,
        ChosenTiming = VerifierTiming.Drain,
    };

    [Test]
    public void A_change_of_plan_first_ends_the_scripts_of_verification_nodes()
    {
        SheetPart change = Draft(Drain).Parts.Single(part => part.Question is ChangeSteps.Heading);
        Assert.That(change.Steps[1].Text, Does.StartWith("End watch-height.sh")
            .And.Contain("return it to 0.49.0. If it is cancelled, also return verification-5 (Epsilon)"));
        Assert.That(change.Steps[^1].Text, Does.Contain("every verification node and every execution node"));
    }

    [Test]
    public void No_remedy_upgrades_an_execution_node_before_the_signal() => Assert.That(
        new OutdatedNodes().Remedy(Drain),
        Does.Match("^Before the coordinator's signal.* 0.49.0 and --pause-execution. After the signal.* 0.50.0"));

    [TestCase("Finish", "in a drain only on the coordinator's signal: until then.*--pause-execution")]
    [TestCase("Restore an execution node", "then start 0.50.0, but not before the signal")]
    [TestCase("Back up", "day before, one node at a time, on the coordinator's word.*HEALTHY")]
    [TestCase("Re-execute", "HEALTHY, or a node on the old version stops at the height")]
    [TestCase("Finish the upgrade", "while LAGGING improves, or else go to")]
    [TestCase("Seal without approvals", "verification nodes upgrade. Remove the flag only when all have")]
    [TestCase("Decide", "Name a consensus operator who stands by")]
    [TestCase("Clear the fork", "governance's consent.*Stop every consensus node")]
    [TestCase("Bypass old verifiers", "Give the signal.*two execution nodes on 0.50.0.*stands by seal")]
    [TestCase("Check the stop", "Unless this height was moved or cancelled[^.]*last check at 13:50")]
    public void A_step_has_its_conditions_in_order(string step, string pattern) =>
        Assert.That(Step(Drain, step), Does.Match(pattern));

    [Test]
    public void Nobody_stands_by_to_set_a_flag_that_is_set()
    {
        RunbookRequest request = Drain with { EmergencySealing = true };
        Assert.That(Step(request, "Decide") + Step(request, "Bypass old verifiers"),
            Does.Not.Contain("stands by"));
    }

    /// <summary>1,100 blocks of 0.8 s take 14 min 40 s.</summary>
    [Test]
    public void The_deadline_for_cancelling_is_a_height()
    {
        Assert.That(StrategyRunbook.All[0].CallOff(Drain), Does.Contain("until height 139998900 (about 13:45)"));
        Assert.That(StrategyRunbook.All[0].CallOff(Drain with { At = null, Height = null }),
            Does.Contain("until 1,100 blocks before the height (about 15 min)"));
    }

    [Test, Long]
    public async Task The_card_on_cancelling_has_at_most_four_lines_at_any_width()
    {
        using Written files = new();
        using (FileStream page = File.Create(files.PathOf("brief.html"))) SheetHtml.Write(page, Draft(Drain));
        await using IBrowser browser = await Chromium.Start();
        await using OpenReport open = await OpenReport.Open(browser, files.PathOf("brief.html"), hasData: false);
        foreach (int width in (int[])[480, 820, 1000, 1280])
        {
            await open.Page.SetViewportAsync(new ViewPortOptions { Width = width, Height = 720 });
            int lines = await open.Value<int>("""
                {
                  const text = document.createRange();
                  text.selectNodeContents(document.querySelector('dl div:last-child dd'));
                  text.getClientRects().length;
                }
                """);
            Assert.That(lines, Is.InRange(1, 4), FormattableString.Invariant($"at {width} px"));
        }
    }

    private static Sheet Draft(RunbookRequest request) =>
        new BriefSheet(request, []).Make();

    private static string Step(RunbookRequest request, string name) => Draft(request).Step(name).Text;
}
