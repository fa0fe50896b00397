using FlowSim.Tests.Restarting;

namespace FlowSim.Tests.Timeline;

/// <summary>An upgrade's stall, refused start or loss is attributed to what caused it.</summary>
public sealed class UpgradeCauseTests
{
    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 6, access: 1 }, "
        + "seeds: [1], pipeline: { workload: { rate: 0.2 }, switches: { " + Scenarios.Written.ApprovalRequired + " } }";

    private const string Migrating =
        "nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }, "
        + "seeds: [1], duration: 200s, upgrade: { operators: { downtime: 2s }, "
        + "images: [{ name: old, version: 0.42.0 }, { name: new, version: 0.43.0, schema: 1 }], "
        + "rollouts: [{ image: new, from: 10s, window: 30s, max-offline: 15% }";

    [TestCase("window: 10s, absent-verifiers: 1, absent-for: 30s",
        ", late: { of: { role: execution, count: 2 }, by: 3m }", "too-few-execution-nodes")]
    [TestCase("window: 2m, absent-verifiers: 1, absent-for: 4m", "", "late-verifiers")]
    [TestCase("window: 2m", "", "too-few-execution-nodes")]
    [Long]
    public void A_drains_stall_has_its_longest_cause_outside_the_planned_window(string drain, string late, string cause)
    {
        RestartedNetwork run = Hcu($"drain: {{ {drain} }}, verifiers: by-operator", late);

        Assert.That(Strings.NameOf(LongestStall(run).Cause), Is.EqualTo(cause));
    }

    [Test]
    [Long]
    public void An_executed_block_lacks_its_chunk_data_and_not_its_result()
    {
        RestartedNetwork run = Hcu("drain: { window: 10s }, verifiers: by-operator",
            ", late: { of: { role: execution }, by: 3m }");
        Blocker found = LongestStall(run);

        Assert.That(run.Heard<Notice.Executed>().First(entry => entry.Notice.Result.Height.Value == found.Height).At,
            Is.LessThan(run.Metrics.Disruptions!.MaxBy(disruption => disruption.Held)!.SeenAt.TotalSeconds));
        Assert.That(found.Row().Reason, Does.StartWith("too few execution nodes could supply chunk data"));
    }

    [TestCase(", { image: old, from: 80s, window: 30s, max-offline: 15% }] }", "old")]
    [TestCase(", { image: old, from: 80s, of: { nodes: [consensus-003] } }] }", "old")]
    [TestCase("], mistakes: [{ act: swap, of: { nodes: [consensus-003] }, at: 80s, image: old }] }", "")]
    public void A_refused_start_belongs_to_the_step_that_ordered_it(string later, string held)
    {
        RestartedNetwork run = new(Migrating + later);
        RunStory story = RunStory.Of(run.Spec, run.Metrics, RecordedTimeline.Of(run.Metrics.PackedTimeline)!);

        Assert.That(string.Join(' ', run.Metrics.HeldRollouts.Select(rollout => rollout.Image)), Is.EqualTo(held));
        Assert.That(story.Events.Single(storyEvent => storyEvent.Text.Contains("stuck", StringComparison.Ordinal)).Text,
            Does.EndWith("after a switch to image old."));
    }

    [Test]
    public void A_loss_through_an_old_reference_block_names_the_assumption(
        [Values("Expired", "OldReference")] string reason)
    {
        TransactionFates fates = new(97, 0, [new(Enum.Parse<LossReason>(reason), 3)]);
        Measurement run = new(default, [], null!, null!) { Health = new() { Fates = fates } };

        Assert.That(LossText.Clause([AffectedRun.Of(run)]), Does.Contain("assumption reference-block"));
    }

    private static RestartedNetwork Hcu(string keys, string late) => new(Network,
        $"upgrade-study: {{ strategies: [hcu], change: {{ chunks-affected: 0.01% }}, {keys}, "
        + $"rollout: {{ over: 1m, roles: execution-and-verification{late} }} }}");

    private static Blocker LongestStall(RestartedNetwork run) =>
        run.Metrics.Disruptions!.Where(disruption => disruption.IsStall).MaxBy(disruption => disruption.Held)!.Obstacle;
}
