namespace FlowSim.Tests.Scenarios;

/// <summary>The key <c>state</c>: a run begins where a network stands.</summary>
public sealed class StateTests
{
    private const string Short = """
        epoch: { views: 400, target-duration: 200s }
            protocol:
              staking-views: 200
              dkg-phase-views: 30
              safety-threshold: 40
              extension-views: 300
        """;

    private static PlannedRun Planned(Written files, string state, string more = "", int seconds = 60)
    {
        files.With("s.yaml", $$"""
            format: 2
            scenarios:
              - name: begun
                question: What comes next?
                profile: testnet-2026
                state: {{state}}
                {{more}}
                seeds: 1..1
                duration: { time: {{seconds}}s }
                may-halt: true
                sets: [ { name: base } ]
            """);
        return Plan.Of(files.Load())[0];
    }

    [TestCase("{ view: 1000, final-view: 1199 }", 199UL, 100UL, 100UL)]
    [TestCase("{ view: 1000, final-view: 1199, ends-in: 90s }", 199UL, 100UL, 90UL)]
    [TestCase("{ view: 86399, final-view: 172799 }", 86_400UL, 43_201UL, 43_201UL)]
    public void The_first_epoch_is_what_is_left_of_the_current_one(
        string state, ulong final, ulong duration, ulong end)
    {
        using Written files = new();
        IReadOnlyList<EpochTiming> epochs = Planned(files, state).Spec.Epochs;
        Assert.That(epochs[0], Is.EqualTo(new EpochTiming(default, new View(final), duration, end)));
        Assert.That(epochs[1], Is.EqualTo(
            new EpochTiming(new View(final + 1), new View(final + 86_400), 43_200, end + 43_200)));
    }

    /// <summary>Testnet's January in small. An extension comes, governance recovers the network, and the epoch after
    /// the recovered one is to end by a schedule that knows of no extension.</summary>
    [TestCase(false, 2.0)]
    [TestCase(true, 6.9)]
    public void Blocks_run_away_after_a_recovery_if_the_schedule_stays(bool keepsSchedule, double expected)
    {
        using Written files = new();
        RunSpec spec = Planned(files, "{ view: 1000, final-view: 1099, phase: fallback }", Short + $$"""

                  governance:
                    - at: 60s
                      recover:
                        { views: 400, staking-views: 200, target-duration: 200s, keeps-schedule: {{keepsSchedule}} }
            """.ToLowerInvariant(), 430).Spec;
        List<(SimTime At, ulong View)> finals = [];
        ulong epoch = 0;
        Simulation.Run(spec, [new Listener(entry =>
        {
            if (entry.Notice is not Notice.Finalized { Block: var block } || entry.Node.Index != 0) return;
            finals.Add((entry.At, block.View.Value));
            epoch = block.State!.EpochCounter;
        }), .. FlowSim.Oracles.OracleCatalogue.All(spec)]);
        (SimTime At, ulong View)[] last = [.. finals.Where(final => final.At >= SimTime.FromSeconds(410))];
        double rate = (last[^1].View - last[0].View) / (last[^1].At - last[0].At).TotalSeconds;
        Assert.That((epoch, rate), Is.EqualTo((2UL, expected)).Using<(ulong, double)>(
            (a, b) => a.Item1 == b.Item1 && Math.Abs(a.Item2 - b.Item2) < 0.3));
    }

    private static string Saved(string extensions) => $$"""
        { "SealingSegment": {
            "Blocks": [
              { "Header": { "View": 90990, "Timestamp": "2026-11-25T19:59:59Z" },
                "Payload": { "ProtocolStateID": "a" } },
              { "Header": { "View": 91000, "Timestamp": "2026-11-25T20:00:00.5Z" },
                "Payload": { "ProtocolStateID": "b" } }
            ],
            "ProtocolStateEntries": { "a": {}, "b": { "KVStore": { "Version": 2 }, "EpochEntry": {
              "CurrentEpoch": { "EpochExtensions": {{extensions}} }, "NextEpochCommit": null,
              "EpochFallbackTriggered": {{(extensions is "null" ? "false" : "true")}},
              "CurrentEpochSetup": { "Counter": 7, "FirstView": 10000, "FinalView": 96399, "DKGPhase1FinalView": 89999,
                "DKGPhase2FinalView": 91999, "TargetDuration": 43200, "TargetEndTime": 1795640000 } } } } } }
        """;

    [Test]
    public void A_saved_protocol_state_has_all_figures()
    {
        using Written files = new Written()
            .With("fallback.json", Saved("""[ { "FirstView": 96400, "FinalView": 196399 } ]"""))
            .With("usual.json", Saved("null")).With("other.json", "[]");
        SavedState saved = SavedState.Of(
            SnapshotReader.Read(InputFile.Read(files.PathOf("fallback.json"), "f", _ => null!)));
        Assert.That(saved, Is.EqualTo(new SavedState(91_000, 1_795_636_800, 7, 87_999, 1, new EpochTiming(
            new View(10_000), new View(196_399), 43_200 + 50_000, 1_795_640_000 + 50_000), true)
        {
            Planned = new EpochTiming(new View(10_000), new View(96_399), 43_200, 1_795_640_000),
            DkgPhaseViews = 2_000,
            ExtensionViews = 100_000,
        }));
        Assert.That(Planned(files, "fallback.json", Short).Spec.Epochs[0],
            Is.EqualTo(new EpochTiming(default, new View(105_399), 52_700, 53_200)));
        Assert.That(() => Planned(files, "usual.json", Short), Throws.TypeOf<ScenarioException>()
            .With.Message.Contains("a run cannot begin during the DKG"));
        Assert.That(() => Planned(files, "other.json"), Throws.TypeOf<ScenarioException>()
            .With.Message.Contains("other.json: not a protocol snapshot"));
    }

    [TestCase("{ view: 9, final-view: 9 }", "the final view must be after 'view'")]
    [TestCase("{ view: 9, final-view: 99, phase: setup }", "'setup' is not a phase")]
    [TestCase("{ view: 9, final-view: 99, phase: fallback }", "epoch fallback mode needs a protocol section")]
    [TestCase("{ view: 9, final-view: 99, phase: fallback, staking-ends: 50 }", "applies only to the staking phase")]
    [TestCase("{ view: 9, final-view: 99, staking-ends: 99 }", "staking must end between 'view' and 'final-view'")]
    [TestCase("{ view: 9, final-view: 99, ends-in: 1.5s }", "'ends-in' must be whole seconds")]
    [TestCase("{ view: 9, final-view: 1000000000000 }", "the current epoch lasts more than 100 years")]
    [TestCase("testnet.csv", "'testnet.csv' is not a state; write the path of a snapshot")]
    public void A_mistake_is_told(string state, string message)
    {
        using Written files = new();
        Assert.That(() => Planned(files, state), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));
    }
}
