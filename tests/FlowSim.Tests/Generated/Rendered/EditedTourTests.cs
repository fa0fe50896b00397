using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Generated;

/// <summary>Small copies of the tour's studies, with edits that leave a primary metric without an answer.</summary>
[Long]
public sealed class EditedTourTests
{
    private const string Outage =
        "restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 }, returns-with: new-image }";

    [TestCase("1m", false), TestCase("5m", true)]
    public void A_set_is_best_and_on_time_only_if_the_runs_outlast_its_recovery(string duration, bool hasRecovered)
    {
        Answered answer = Delayed($"duration: {duration}", "seeds: 1..10", "sets: [{ name: slow }, { name: same }, "
            + "{ name: fast, epoch: { target-view-time: 600ms }, cruise-ctl-max-view-duration: 710ms }]");

        Assert.That(answer.Parts.Answer[0], Does.StartWith(hasRecovered ? "fast is best" : "No verdict"));
        Assert.That(answer.Parts.Answer, Has.Exactly(hasRecovered ? 0 : 1).Match("too early.*after the recovery"));
        Assert.That(answer.Parts.Next.Single().Text.Contains(" --seeds 40"), Is.EqualTo(hasRecovered));
        Assert.That(Schedules(answer), Is.All.EqualTo(hasRecovered ? "on time" : "unrecovered in 10 of 10"));
    }

    [Test]
    public void Seeds_that_show_the_gain_of_shorter_views_also_show_their_extra_blocks()
    {
        Answered answer = Answered.Of(AnyStudy.FileOf(
        [
            "nodes: { consensus: 20, collection: 0, execution: 0, verification: 0, access: 0 }", "seeds: 1..8",
            "duration: 2m", "decides: [wait-to-finality-p50]",
            "faults: [{ crash: { role: consensus, share: 10% }, during: 0s.. }]",
            "sets: [{ name: slow }, { name: calm, constants: { KI: 0.06 } }, "
                + "{ name: fast, epoch: { target-view-time: 600ms }, cruise-ctl-max-view-duration: 710ms }]",
        ]));

        Assert.That(answer.Result.Find("block-rate", "fast")!.VersusBaseline!.IsSignificant, Is.False);
        Assert.That(answer.Parts.Answer, Has.One.Contains("more blocks to execute"));
    }

    [Test]
    public void A_controller_that_steers_the_wrong_way_is_not_on_time()
    {
        Answered answer = Delayed("duration: 4m", "seeds: 1..2",
            "sets: [{ name: usual }, { name: wrong, constants: { KI: -1 } }]");

        Assert.That(Schedules(answer), Is.EqualTo((string[])["on time", "late in 2 of 2"]));
    }

    [Test]
    public void A_set_without_a_rejoin_is_not_blamed_on_halts()
    {
        Answered answer = Upgraded("diverged-per-rejoin",
            $"[{{ name: stays }}, {{ name: leaves, upgrade-study: {{ {Outage} }} }}]");

        Assert.That(answer.Parts.Answer, Has.One.Contains("stays has no start").And.None.Contains("halt"));
    }

    [Test]
    public void An_open_comparison_names_the_set_in_which_a_problem_was_more_frequent()
    {
        Answered answer = Upgraded("sealing-lost",
            $"[{{ name: seldom, upgrade-study: {{ {Outage}, change: {{ chunks-affected: 1% }} }} }}, "
            + $"{{ name: often, upgrade-study: {{ {Outage} }} }}, "
            + "{ name: halts, upgrade-study: { strategies: [rolling], change: { chunks-affected: 100% } } }]");

        Assert.That(answer.Parts.Answer, Has.Some.Match("often[^:]*: nodes diverged|nodes diverged with .*often"));
        Assert.That(answer.Parts.Table!.Rows.First(row => row.Code is "divergence" or "diverged-run").Cells[1].Text,
            Is.EqualTo("3 of 3"));
        Assert.That(answer.Table.RowOf("sealing-lost").Kind, Is.EqualTo(RowKind.Asked));
    }

    [Test]
    public void A_heading_of_the_results_leads_to_its_metric()
    {
        string text = AnyStudy.FileOf(["seeds: [1]", "duration: 1m", "decides: [median-finality]"]);
        using Written files = new Written().With("s.yaml", text);

        Assert.That(files.Mistake(), Does.Contain("write wait-to-finality-p50"));
    }

    private static Answered Delayed(params string[] keys) => Answered.Of(AnyStudy.FileOf(
    [
        "nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }",
        "epoch: { behind-schedule: 20s }", "decides: [wait-to-finality-p50, recovery-time]", .. keys,
    ]));

    private static Answered Upgraded(string metric, string sets) => Answered.Of(AnyStudy.FileOf(
    [
        "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }", "seeds: 1..3",
        "pipeline: { workload: { rate: 0 } }", $"decides: [{metric}]", $"sets: {sets}",
        "upgrade-study: { strategies: [hcu], verifiers: like-execution, change: { chunks-affected: 5% }, "
            + "rollout: { waves: 1, over: 1m } }",
    ]));

    private static string[] Schedules(Answered answer) =>
        answer.Table.RowOf("schedule-drift").Texts();
}
