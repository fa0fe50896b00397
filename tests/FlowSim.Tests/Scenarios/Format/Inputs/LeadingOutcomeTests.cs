using System.Text.Json;
using static FlowSim.Tests.Scenarios.Inputs.SomeInputs;

namespace FlowSim.Tests.Scenarios.Inputs;

/// <summary>A sweep without a metric opens with the outcome that differs between its levels, and plots that.</summary>
public sealed class LeadingOutcomeTests
{
    private const string Outages = "faults: [{ crash: { role: consensus }, during: 20s..25s }], duration: 4m, "
        + "sweep: { crash.during: [20s..90s, 20s..25s, 20s..40s] }";

    [Test]
    public void The_stall_is_told_and_drawn_by_level()
    {
        (string[] answer, string title, double[] drawn) = Run(Outages);

        Assert.That(answer[0], Does.StartWith("Finalization stalled").And.Contain("at outage length 20s and above"));
        Assert.That(answer,
            Has.One.Match(@"^  70s: finalization stalled for 7\d s").And.None.StartWith("  5s: finalization"));
        Assert.That(title, Does.StartWith("Longest gap in finalization"));
        // Without a stall, the gap is drawn as its bound of 10 s.
        Assert.That(drawn, Is.EqualTo([10, 20, 70]).Within(3));
    }

    [Test]
    public void A_halt_is_told_from_the_level_at_which_it_begins()
    {
        (string[] answer, _, double[] drawn) =
            Run($"faults: [{Crash}], duration: 90s, may-halt: true, sweep: {{ crash.share: [60%, 0%, 40%] }}");

        Assert.That(answer[0],
            Does.StartWith("Finalization halted").And.Contain("at 2 of 5 offline nodes (40%) and above"));
        Assert.That(drawn, Is.EqualTo([0, 100, 100]));
    }

    [Test]
    public void Without_an_outcome_the_wait_leads()
    {
        (string[] answer, string title, double[] drawn) = Run("sweep: { target-view-time: [800ms, 400ms] }");

        Assert.That(answer[0], Does.Match("^Median finality latency was .* at target view time 800ms, vs .* at 400ms"));
        Assert.That(title, Does.StartWith("Median finality latency"));
        Assert.That(drawn[1], Is.GreaterThan(1.5 * drawn[0]));
    }

    [Test]
    public void With_a_deciding_metric_each_symptom_follows_its_curve()
    {
        (string[] answer, string title, _) = Run(Outages, "decides: [longest-finality-gap]");

        Assert.That(answer[0],
            Does.Match("^Longest finalization stall.*, by outage length: from .* at 5s to .* at 70s"));
        Assert.That(answer[1], Does.Match("^Finalization stalled .* 70s"));
        Assert.That(title, Does.StartWith("Longest finalization stall"));
    }

    /// <summary>No execution node can diverge, so their line would be zero by construction.</summary>
    [Test, Long]
    public void Late_operators_lengthen_the_pause()
    {
        (string[] answer, string title, double[] drawn) = Run(
            "nodes: { consensus: 4, collection: 2, execution: 7, verification: 6, access: 1 }, seeds: 1..2",
            "upgrade-study: { strategies: [hcu], change: { chunks-affected: 0.001% }, verifiers: by-operator, "
                + "rollout: { roles: execution-and-verification, late: { share: 30%, by: 3m } }, "
                + "drain: { window: 10s } }",
            Written.AllRequireApprovals, "sweep: { late: [0%, 90%] }");

        Assert.That(answer[0], Does.EndWith("longest at late operators 90%."));
        Assert.That(answer, Has.One.Match(@" 0%: .*paused for .*4\d s").And.One.Match(@"90%: .*stalled .*3\.\d min"));
        Assert.That(title, Does.StartWith("Longest gap in sealable execution"));
        Assert.That(drawn.Select(minutes => 60 * minutes).ToArray(), Is.EqualTo([44, 210]).Within(15));
    }

    [Test, Long]
    public void Each_share_of_ready_nodes_has_its_activation()
    {
        (string[] answer, _, _) = Run(
            "nodes: { consensus: 10, collection: 2, execution: 2, verification: 3, access: 1 }, duration: 6m",
            "protocol: { safety-threshold: 20 }, sweep: { upgrade.strategy.share: [67%, 90%] }",
            """
            upgrade: { strategy: { name: when-ready, share: 90%, within: 100 },
              images: [{ name: old, version: 0.42.0, protocol-versions: [0, 2] },
                { name: new, version: 0.43.0, protocol-versions: [0, 3] }],
              operators: { downtime: 5s, swap-delay: 10s }, releases: [{ at: 0s, image: new }],
              rollouts: [{ image: new, of: { except: [slow] }, from: 10s, window: 1m, max-offline: 10% },
                { image: new, of: { group: slow, role: consensus, count: 3 }, from: 4m, window: 30s,
                  max-offline: 10% }] }
            """);

        Assert.That(answer, Has.One.Match(@"activated at [45]\.\d min at 90%, vs \d+ s at 67%"));
    }

    private static (string[] Answer, string Title, double[] Drawn) Run(params string[] keys)
    {
        using Tiny tiny = new(Text(keys));
        string error = tiny.AsTyped("run").Error;
        Assert.That(tiny.LastResult, Is.Not.Null, error);
        JsonElement main = tiny.Html().GetProperty("main");
        IEnumerable<JsonElement> marks = main.All("facets")[0].All("rows").SelectMany(row => row.All("marks"));
        return (tiny.LastResult.Answer.Split('\n'), main.Text("title")!,
            [.. marks.Select(mark => mark.GetProperty("value").GetDouble())]);
    }
}
