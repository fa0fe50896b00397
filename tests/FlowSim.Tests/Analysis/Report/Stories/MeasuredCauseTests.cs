using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Timeline;

/// <summary>A figure or cause is the measured one, and <c>explain</c> leads to it.</summary>
[Long]
public sealed class MeasuredCauseTests
{
    [TestCase("150s")]
    [TestCase("")]
    public void A_stall_that_began_first_is_no_result_of_a_later_one(string until)
    {
        Measurement run = StalledRun.Simulate($$"""
            faults:
              - { crash: { role: verification }, during: 20s..100s }
              - { crash: { role: consensus, count: 2 }, during: 50s..{{until}} }
            """, 200);

        RunStall sealing = RunStalls.LongestByStage(run).Single(stall => stall.Stage is StalledStage.Sealing);
        Assert.That(sealing.Cause!.Cause, Is.EqualTo(StallCause.UnavailableVerifiers));
        Assert.That(sealing.Length.Seconds.Value, Is.GreaterThan(120));
    }

    [Test]
    public void Leaving_collection_nodes_that_stop_too_soon_are_the_cause_of_the_stall_and_the_loss()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 4, execution: 2, verification: 3, access: 1 }
            epoch: { views: 400, target-view-time: 800ms }
            protocol:
              staking-views: 50
              dkg-phase-views: 70
              safety-threshold: 40
              extension-views: 200
              members: [ { of: { group: leavers, nodes: [collection-001, collection-002] }, leaves-after: 0 } ]
            faults: [ { crash: { group: leavers }, during: 326s.. } ]
            seeds: [2]
            duration: 900s
            """);
        tiny.Run();
        Measurement run = tiny.LastResult!.Samples[0].Runs[0];

        Blocker cause = RunStalls.Longest(run, isPlanned: false)!.Cause!;
        Assert.That(cause.Cause, Is.EqualTo(StallCause.UnavailableGuarantors));
        Assert.That(cause.Nodes.Select(node => node.Name), Is.EqualTo(["collection-001", "collection-002"]));
        Assert.That(run.Health!.Fates!.Losses.Select(loss => loss.Reason), Is.EqualTo([LossReason.LostClusterQuorum]));
    }

    [Test]
    public void An_epoch_that_ended_is_told_with_its_measured_error()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 600, target-view-time: 800ms }
            faults: [ { crash: { role: consensus, count: 2 }, during: 1m..2m } ]
            duration: { epochs: 1 }
            seeds: 1..2
            sets: [ { name: zero, KP: 0, KI: 0, KD: 0 } ]
            """);
        tiny.Run();
        string error = Figure.Duration(tiny.LastResult!.Samples[0].Runs.Max(run => run["epoch-end-error"]!.Value))
            .Words.Text;

        Assert.That(tiny.LastResult.Answer, Does.Match($"ended (up to )?{error} late"));
        Assert.That(Wording.Flat(tiny.AsTyped("explain").Output), Does.Contain($"ended {error} late"));
    }

    [Test]
    public void Explain_takes_the_run_with_the_answers_loss_and_names_the_worst_by_another_outcome()
    {
        using Tiny tiny = Scenario("""
            nodes: { consensus: 4, collection: 1, execution: 3, verification: 3, access: 1 }
            seeds: 1..3
            duration: 100s
            sets:
              - { name: collector, faults: [ { crash: { role: collection }, during: 20s..25s } ] }
              - { name: executor, faults: [ { crash: { nodes: [execution-001] }, during: 10s..50s } ] }
            """);
        tiny.Run();
        Measurement[] runs = [.. tiny.LastResult!.Samples.SelectMany(sample => sample.Runs)];
        string story = Wording.Flat(tiny.AsTyped("explain").Output);

        RunKey slowest = runs.MaxBy(run => run["catch-up-time"])!.Key;
        Assert.That(story, Does.Contain(LossText.Amount([runs.MaxBy(run => run.Health!.Fates!.Failed)!])));
        Assert.That(story, Does.Match($"In another run, a node caught up in .* --set executor --seed {slowest.Seed}"));
    }

    private static Tiny Scenario(string keys) => new($"""
        format: 2
        scenarios:
          - name: tiny
            question: What happens?
            profile: mainnet-2026
            {keys.ReplaceLineEndings("\n    ")}
        """);
}
