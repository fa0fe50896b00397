namespace FlowSim.Tests.Scenarios;

/// <summary>How many participants of a key generation have to agree: in the plan, and in the run.</summary>
public sealed class KeyAgreementTests
{
    /// <summary>Mainnet needs more than 70 % of ten, which is eight; half of them is six.</summary>
    [TestCase("", 2, false)]
    [TestCase("", 3, true)]
    [TestCase("dkg-agreement: 85%, ", 1, false)]
    [TestCase("dkg-agreement: 85%, ", 2, true)]
    [TestCase("dkg-agreement: 0%, ", 5, false)]
    [TestCase("dkg-agreement: 0%, ", 6, true)]
    public void The_plan_says_what_the_run_comes_to(string agreement, int restarts, bool fallsBack)
    {
        string nodes = string.Join(", ", Enumerable.Range(1, restarts).Select(i => $"consensus-{i:D3}"));
        IReadOnlyList<PlannedRun> plan = Plan.Of(Written.Load($$"""
            format: 2
            scenarios:
              - name: restarts
                question: Does the next epoch begin?
                profile: mainnet-2025
                nodes: { consensus: 10, collection: 2, execution: 2, verification: 3, access: 1 }
                pipeline: { clusters: 1, workload: { rate: 0.2 } }
                epoch: { views: 200, target-view-time: 800ms }
                protocol: { {{agreement}}staking-views: 20, dkg-phase-views: 30, safety-threshold: 50,
                  extension-views: 100 }
                upgrade:
                  images: [ { name: old, version: 0.41.0 }, { name: patch, version: 0.41.1 } ]
                  rollouts: [ { image: patch, of: { nodes: [{{nodes}}] }, from: 25s, window: 50s } ]
                  operators: { downtime: 3s }
                seeds: 1
                duration: { time: 155s }
                sets: [ { name: one } ]
            """));
        using StringWriter text = new();
        PlanText.Write(text, plan);
        Assert.That(text.ToString(), Does.Contain($"{restarts} of 10 consensus nodes restart during the DKG"));
        Assert.That(text.ToString().Contains("enters epoch fallback mode",
            StringComparison.Ordinal), Is.EqualTo(fallsBack));

        bool isCommitted = false;
        Simulation.Run(plan[0].Spec, [new Listener(entry => isCommitted |=
            entry.Notice is Notice.StateChanged { After: KeyValueSnapshot { Epochs.Phase: EpochPhase.Committed } })]);
        Assert.That(isCommitted, Is.EqualTo(!fallsBack));
    }

    [TestCase("mainnet-2023", 850_000)]
    [TestCase("mainnet-2024", 700_000)]
    [TestCase("mainnet-2025", 700_000)]
    public void Mainnet_asks_for_as_many_as_it_did_then(string profile, long agreement) => Assert.That(
        Plan.Of(Written.Load(Undisturbed(profile, 10)))[0].Spec.Protocol!.DkgAgreementPerMillion,
        Is.EqualTo(agreement));

    /// <summary>Nobody waits before it deals or reads, however many take part.</summary>
    [Test]
    public void Phases_of_twelve_seconds_suffice_for_forty_participants()
    {
        int shares = 0;
        Simulation.Run(Plan.Of(Written.Load(Undisturbed("mainnet-2025", 40)))[0].Spec, [new Listener(entry =>
        {
            if (entry.Notice is Notice.DkgEnded { HasShare: true }) shares++;
        })]);
        Assert.That(shares, Is.EqualTo(40));
    }

    private static string Undisturbed(string profile, int participants) => $$"""
        format: 2
        scenarios:
          - name: undisturbed
            question: Does everybody get a key?
            profile: {{profile}}
            nodes: { consensus: {{participants}}, collection: 2, execution: 2, verification: 3, access: 1 }
            pipeline: { clusters: 1, workload: { rate: 0.2 } }
            epoch: { views: 200, target-view-time: 800ms }
            protocol: { staking-views: 20, dkg-phase-views: 15, safety-threshold: 50, extension-views: 100 }
            seeds: 1
            duration: { time: 80s }
            sets: [ { name: one } ]
        """;

    [Test]
    public void Nobody_can_ask_for_more_than_all() => Assert.That(
        () => Plan.Of(Written.Load(Written.Good.Replace("    seeds: 1..3", """
                pipeline: { clusters: 1, workload: { rate: 0.2 } }
                protocol: { staking-views: 20, dkg-phase-views: 30, dkg-agreement: 100% }
                seeds: 1..3
            """, StringComparison.Ordinal))),
        Throws.InstanceOf<ScenarioException>().With.Message.Contains("write less than 100%"));
}
