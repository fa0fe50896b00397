namespace FlowSim.Tests.Scenarios;

/// <summary>Runs and upgrade runbooks that begin from a snapshot.</summary>
public sealed class SnapshotStateTests
{
    private static Written Files(SomeSnapshot snapshot, string more = "protocol: {}", int seconds = 20) => new Written()
        .With("snapshot.json", snapshot.Json).With("s.yaml", $$"""
            format: 2
            scenarios:
              - name: begun
                question: What comes next?
                profile: testnet-2026
                state: snapshot.json
                {{more}}
                seeds: 1..1
                duration: { time: {{seconds}}s }
                sets: [ { name: base } ]
            """);

    /// <summary>The last finalized block of a run under all oracles.</summary>
    private static Block LastOf(RunSpec spec)
    {
        Block? last = null;
        Simulation.Run(spec, [new Listener(entry =>
        {
            if (entry is { Node.Index: 0, Notice: Notice.Finalized { Block: var block } }) last = block;
        }), .. OracleCatalogue.All(spec)]);
        return last!;
    }

    [Test]
    public void Lengths_thresholds_and_members_come_from_the_file_and_conflicts_are_noted()
    {
        using Written files = Files(SomeSnapshot.Small);
        PlannedRun run = Plan.Of(files.Load())[0];
        ProtocolSpec protocol = run.Spec.Protocol!;
        Assert.That((protocol.SafetyThreshold, protocol.ExtensionViews, protocol.StakingViews, protocol.DkgPhaseViews),
            Is.EqualTo((40UL, 600UL, 150UL, 30UL)));
        Assert.That((run.Spec.Epochs[1].Views, run.Spec.Epochs[1].TargetDurationSeconds), Is.EqualTo((400UL, 200UL)));
        Assert.That((run.Spec.Nodes.Count, run.Spec.Pipeline!.Clusters.Count), Is.EqualTo((11, 1)));
        Assert.That(run.Scenario.Notes.Remarks, Has.One.Contains("conflicts with profile testnet-2026")
            .And.One.Contains("safety threshold 40 vs 1,000 views"));
    }

    [Test]
    public void The_scenario_overrides_the_file_and_gaps_are_named_as_assumed()
    {
        using Written files = Files(SomeSnapshot.Testnet.Healthy with
        {
            Layout = SnapshotLayout.Mid2024,
            Counts = [1, 4, 2, 2, 1],
        }, "protocol: { safety-threshold: 500 }");
        PlannedRun run = Plan.Of(files.Load())[0];
        Assert.That(run.Spec.Protocol!.SafetyThreshold, Is.EqualTo(500));
        Assert.That(run.Scenario.Notes.Remarks,
            Has.One.EndsWith("override the snapshot's: safety threshold 500 vs 1,000 views")
            .And.One.Match("assumed.*extension length 100,000 views.*3 verification nodes"));
    }

    [Test]
    public void A_network_past_its_target_end_catches_up()
    {
        using Written files = Files(SomeSnapshot.Testnet with { ViewsLeft = 4_999, SecondsBehind = 7_200 });
        RunSpec spec = Plan.Of(files.Load())[0].Spec;
        Assert.That(spec.Epochs[0].TargetEnd, Is.EqualTo(2_500 - 7_200));
        Assert.That(LastOf(spec).View.Value, Is.GreaterThan(110), "40 views pass on schedule");
    }

    /// <summary>The switchover comes without a DKG, and the epoch after it is prepared as usual.</summary>
    [TestCase(0, 300)]
    [TestCase(7_200, 100)]
    public void A_run_begins_in_the_committed_phase(long behind, int seconds)
    {
        using Written files = Files(SomeSnapshot.Small.Healthy with
        {
            IsCommitted = true,
            ViewsLeft = 60,
            SecondsBehind = behind,
            Staking = 20,
            Dkg = 90,
        }, seconds: seconds);
        var state = (KeyValueSnapshot)LastOf(Plan.Of(files.Load())[0].Spec).State!;
        Assert.That((state.EpochCounter, state.Epochs.IsFallback), Is.EqualTo((2UL, false)));
    }

    [Test]
    public void A_snapshot_from_the_dkg_is_refused_with_a_state_that_works()
    {
        using Written files = Files(SomeSnapshot.Testnet.Healthy with { IsSetUp = true, ViewsLeft = 5_000 });
        const string State = "state: { view: 7637999, final-view: 7646399, staking-ends: 7637999 }";
        Assert.That(() => Plan.Of(files.Load()), Throws.TypeOf<ScenarioException>().With.Message.Contains(State));
        files.With("s.yaml", File.ReadAllText(files.PathOf("s.yaml")).Replace("state: snapshot.json", State));
        Assert.That(Plan.Of(files.Load())[0].Spec.Protocol!.FirstStakingViews, Is.EqualTo(1));
    }

    /// <summary>A root block can be years older than its epoch's target end.</summary>
    [TestCase(-200_000_000)]
    [TestCase(200_000_000)]
    public void A_network_that_is_years_off_schedule_gets_a_report(long behind)
    {
        using Written files = Files(SomeSnapshot.Testnet.Healthy with { SecondsBehind = behind }, seconds: 40);
        using StringWriter output = new(), error = new();
        int code = CommandLine.Run(
            ["run", files.PathOf("s.yaml"), "--workers", "1", "--out", files.PathOf("results")], output, error);
        Assert.That(code, Is.EqualTo(ExitCode.Ok), error.ToString());
        Assert.That(Directory.GetFiles(files.PathOf("results"), "*.html", SearchOption.AllDirectories), Is.Not.Empty);
    }

    /// <summary>Views take 25 times their target of 36 ms, so the run ends within its warm-up.</summary>
    [Test]
    public void A_live_chain_with_an_unreachable_target_does_not_get_a_block_rate_of_zero()
    {
        using Written files = Files(SomeSnapshot.Testnet.Healthy with { Seconds = 3_110, SecondsBehind = -100_000 },
            "", seconds: 60);
        PlannedRun run = Plan.Of(files.Load())[0];
        RunObserver metrics = new(run.Key, run.Spec, run.Scenario.WarmupViews);
        Assert.That(metrics.Measure(Simulation.Run(run.Spec, [metrics]))["block-rate"], Is.Null);
    }

    [Test]
    public void An_upgrade_runbook_takes_the_threshold_from_the_file_and_notes_other_members()
    {
        using Written files = Files(SomeSnapshot.Small);
        DateTime read = DateTime.UnixEpoch.AddSeconds(SomeSnapshot.Small.Now);
        EpochAhead epoch = EpochAhead.Read(read, files.PathOf("snapshot.json"), "mainnet-2025",
            [new NodeSpec("a", Role.Consensus, 100, 0, "a")]);
        Assert.That((epoch.End - read).TotalSeconds, Is.EqualTo((201 - 40) * 0.5).Within(1));
        Assert.That(epoch.Notes, Has.One.Contains("differ from the node list (1 consensus)")
            .And.One.Contains("conflicts with profile mainnet-2025"));
    }

    [Test]
    public void No_DKG_is_predicted_once_EFM_is_triggered_in_the_committed_phase([Values(0, 1, 30)] int days)
    {
        SomeSnapshot saved = SomeSnapshot.Testnet.Healthy with { IsCommitted = true, IsFallback = true };
        using Written files = Files(saved);
        string path = files.PathOf("snapshot.json");
        DateTime at = DateTime.UnixEpoch.AddSeconds(saved.Now).AddDays(days);
        EpochAhead epoch = EpochAhead.Read(at, path, "testnet-2026", []);
        Assert.That(epoch.IsFallback);
        Assert.That(epoch.Notes, Has.One.Contains("committed phase with epoch fallback mode (EFM) triggered"));
        // The first extension comes a safety threshold, 500 s, before the committed epoch's end.
        DateTime first = DateTime.UnixEpoch.AddSeconds(SnapshotReader.Read(path).Next!.Timing.TargetEnd - 500);
        Assert.That(epoch.End, days == 0 ? Is.EqualTo(first).Within(TimeSpan.FromSeconds(5)) : Is.GreaterThan(at));
    }

    [Test]
    public void An_upgrade_runbook_keeps_a_late_network_in_its_current_epoch()
    {
        SomeSnapshot late = SomeSnapshot.Testnet.Healthy with { ViewsLeft = 15_999, SecondsBehind = 21_600 };
        using Written files = Files(late);
        DateTime read = DateTime.UnixEpoch.AddSeconds(late.Now);
        EpochAhead epoch = EpochAhead.Read(read, files.PathOf("snapshot.json"), "testnet-2026", []);
        Assert.That((epoch.DkgStart, epoch.End),
            Is.EqualTo((read.AddSeconds(7_600 / 8), read.AddSeconds(16_000 / 8))));
    }
}
