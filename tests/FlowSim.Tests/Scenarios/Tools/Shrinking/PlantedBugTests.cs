using System.Threading;
using FlowSim.Tests.Oracles;
using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Shrinking;

/// <summary>What a bug of the protocol breaks in a large world, it breaks in a small one.</summary>
[Long]
public sealed class PlantedBugTests
{
    /// <summary>Leaders leave out the certificate for the view that was lost.</summary>
    private static readonly TestHooks Silent = Plant.Everywhere((_, effect, into) =>
    {
        if (effect is { Kind: EffectKind.Publish, Payload: Message.Proposal whole })
            into.Publish(whole with { LastViewTc = null }, effect.At);
        else into.Add(effect);
    });

    [TestCase(1, """
        # To reproduce: flowsim run small.yaml
        # invariant violated: views-have-evidence at 6.947652360 s: consensus-001, view 8: proposes with the
        # QC of view 6, but it has neither the QC nor the TC of the previous view
        format: 2
        scenarios:
          - name: world-1
            question: Why does world-1 in s.yaml fail with set shipped and seed 2?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            faults: [ { crash: { role: consensus, count: 1 }, during: 0s..2s } ]
            seeds: [2]
            duration: { time: 7s }
            sets: [ { name: shipped } ]

        """)]
    [TestCase(3, """
        # To reproduce: flowsim run small.yaml
        # invariant violated: views-have-evidence at 7.368356922 s: consensus-004, view 9: proposes with the
        # QC of view 5, but it has neither the QC nor the TC of the previous view
        format: 2
        scenarios:
          - name: world-3
            question: Why does world-3 in s.yaml fail with set shipped and seed 4?
            profile: mainnet-2024
            nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }
            faults: [ { partition: [ { region: us-east-1 }, rest ], during: 0s..4s } ]
            seeds: [4]
            duration: { time: 10s }
            sets: [ { name: shipped } ]

        """)]
    public void A_broken_invariant_is_shown_by_a_few_nodes(int world, string small)
    {
        using Tiny tiny = new(RandomScenario.Text(world));
        (int code, string output) = Shrink(tiny, CancellationToken.None, Silent);
        Assert.That(code, Is.EqualTo(ExitCode.Ok));
        Assert.That(output, Does.StartWith("invariant violated: views-have-evidence at "));
        Assert.That(File.ReadAllText(tiny.PathOf("small.yaml")), Is.EqualTo(small));
    }

    [Test]
    public void Who_interrupts_it_has_the_smallest_so_far()
    {
        using Tiny tiny = new(RandomScenario.Text(1));
        using CancellationTokenSource enough = new();
        int started = 0;
        (int code, string output) = Shrink(tiny, enough.Token, Silent with
        {
            MakeCore = start =>
            {
                if (++started == 60) enough.Cancel();
                return Silent.MakeCore(start);
            },
        });
        Assert.That(code, Is.EqualTo(ExitCode.Interrupted));
        Assert.That(output, Does.EndWith(" s and was interrupted, so a smaller scenario may exist\n"));
        Assert.That(Plan.Of(ScenarioFile.Load(tiny.PathOf("small.yaml"))), Has.Count.EqualTo(1));
    }

    private static (int Code, string Output) Shrink(Tiny tiny, CancellationToken cancel, TestHooks planted)
    {
        PlannedRun run = Plan.Of(ScenarioFile.Load(tiny.Scenario))[1];
        using StringWriter output = new();
        ShrinkCommand command = new(tiny.Scenario, run, tiny.PathOf("small.yaml"), output, false) { Hooks = planted };
        return (command.Run(cancel), output.ToString());
    }
}
