namespace FlowSim.Tests.Scenarios;

/// <summary>The arguments and deadlines that <c>recover</c> derives from a snapshot, and whether they work.</summary>
public sealed class RecoverRunbookTests
{
    private static RecoveryRequest OrderOf(Written files, SomeSnapshot snapshot, string? profile = null)
    {
        string path = files.With("snapshot.json", snapshot.Json).PathOf("snapshot.json");
        return new RecoverInput { Snapshot = path, Profile = profile, Seeds = 1 }.ToRequest();
    }

    private static (Deadlines Deadlines, string Text) Runbook(Written files, RecoveryRequest request)
    {
        using StringWriter output = new(), error = new();
        RunOptions options = new("recover.yaml", new Selection(null, null, null), files.PathOf("results"), 1,
            IsFresh: false, ChecksInvariants: false);
        RecoverCommand command = new(request, options, output, error, null);
        Assert.That(command.Run("flowsim recover", default), Is.EqualTo(ExitCode.Ok), error.ToString());
        return (command.Forecast!.Deadlines, File.ReadAllText(files.PathOf("results/recover/recover.md")));
    }

    [TestCase(null, false)]
    [TestCase("testnet-2026", true)]
    public void A_mainnet_snapshot_gives_mainnets_lengths_with_any_profile(string? profile, bool conflicts)
    {
        using Written files = new();
        RecoveryRequest request = OrderOf(files, SomeSnapshot.Mainnet, profile);
        Assert.That(request.Recovery,
            Is.EqualTo(new RecoveryEpoch(8_516_000, 756_000, 739_500, 604_800, 1_800_160_000 + 604_800)));
        Assert.That(request.Sources.Conflicts.Contains("epoch length 756,000 vs 86,400 views"), Is.EqualTo(conflicts));
    }

    [Test]
    public void A_view_or_a_time_alone_is_completed_from_the_snapshot()
    {
        SomeSnapshot saved = SomeSnapshot.Testnet;
        using Written files = new Written().With("snapshot.json", saved.Json);
        RecoverInput input = new() { Snapshot = files.PathOf("snapshot.json") };
        RecoveryRequest later = (input with { At = saved.Now + 20 }).ToRequest();
        Assert.That(later.RequestedAt, Is.EqualTo(saved.Now));
        Assert.That(later.Sources.Note, Does.Contain("20 s before --at"));
        RecoveryRequest estimated = (input with { View = saved.View + 1_200 }).ToRequest();
        Assert.That(estimated.RequestedAt, Is.EqualTo(saved.Now + estimated.Observed!.Lengths.SecondsOf(1_200)));
        Assert.That(estimated.Sources.Note, Does.Contain("is estimated"));
        Assert.That(() => (input with { At = saved.Now - 60 }).ToRequest(),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("--at is before"));
        Assert.That(() => (input with { View = saved.View - 1 }).ToRequest(),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("--view is before"));
        Assert.That((input with { At = saved.Now + 600, View = saved.View + 1_200 }).ToRequest().RequestedAt,
            Is.EqualTo(saved.Now + 600));
        Assert.That((input with { At = saved.Now }).ToRequest().RequestedAt, Is.EqualTo(saved.Now));
    }

    /// <summary>The extensions so far had 300 views; governance has since set 600.</summary>
    [Test]
    public void A_small_network_has_its_own_threshold_and_extension_length()
    {
        using Written files = new();
        RecoveryRequest request = OrderOf(files, SomeSnapshot.Small);
        Assert.That((request.At.LastViewToSubmit, request.Recovery.FirstView, request.RecoveryIfMissed.FirstView),
            Is.EqualTo((7_560_919UL, 7_561_000UL, 7_561_600UL)));
        Assert.That(request.Recovery.AheadOfSchedule(request.At), Is.EqualTo(300));
    }

    private static TestCaseData[] Networks => Sizes.Of<TestCaseData[]>([new(true, 0), new(false, 21_600)],
        full: [new(true, 0), new(true, 21_600), new(false, 0), new(false, 21_600)]);

    /// <summary>Submits the runbook's arguments at its deadline, with unchanged flags.</summary>
    [TestCaseSource(nameof(Networks)), Long]
    public void Following_the_runbook_recovers_the_network(bool isMainnet, int behind)
    {
        using Written files = new();
        SomeSnapshot snapshot = (isMainnet ? SomeSnapshot.Mainnet : SomeSnapshot.Testnet) with
        {
            ViewsLeft = behind == 0 ? 2_300UL : 3_500UL,
            SecondsBehind = behind,
        };
        RecoveryRequest request = OrderOf(files, snapshot);
        RecoveryEpoch printed = request.Recovery;
        long deadline = Runbook(files, request).Deadlines.Earliest(request.At.LastViewToSubmit) - snapshot.Now;
        RunSpec spec = Plan.Of(files.With("s.yaml", FormattableString.Invariant($$"""
            format: 2
            scenarios:
              - name: recovery
                question: Does it recover?
                profile: {{(isMainnet ? "mainnet-2025" : "testnet-2026")}}
                state: snapshot.json
                pipeline: { workload: { rate: 0.1 } }
                protocol:
                  governance:
                    - at: {{deadline}}s
                      recover:
                        views: {{printed.Views}}
                        staking-views: {{printed.StakingViews}}
                        target-duration: {{printed.Seconds}}s
                seeds: 1..1
                duration: { views: {{snapshot.ViewsLeft + 20}} }
                sets: [ { name: base } ]
            """)).Load())[0].Spec;
        double reached = 0;
        EpochState? epochs = null;
        Simulation.Run(spec, [new Listener(entry =>
        {
            if (entry is not { Node.Index: 0, Notice: Notice.Finalized { Block: var block } }) return;
            if (snapshot.View + block.View.Value <= request.At.LastViewToSubmit) reached = entry.At.TotalSeconds;
            epochs = ((KeyValueSnapshot)block.State!).Epochs;
        }), .. OracleCatalogue.All(spec)]);
        EpochTiming entered = epochs!.Current.Timing;
        Assert.That((epochs.Current.Counter, epochs.IsFallback), Is.EqualTo((1UL, false)));
        Assert.That((snapshot.View + entered.FirstView.Value, snapshot.View + entered.FinalView.Value,
            snapshot.Now + entered.TargetEnd), Is.EqualTo((printed.FirstView, printed.FinalView, printed.TargetEnd)));
        Assert.That(deadline, Is.InRange(0.8 * reached - 70, reached), "early, but not by much");
    }

    /// <summary>A full simulation of this network reaches the view after 16,190 s.</summary>
    [TestCase(null, 16_100, 16_190)]
    [TestCase(1.0, 16_100, 16_190)]
    [TestCase(7.0, 10_700, 10_798)]
    public void A_late_network_reaches_the_deadline_when_its_schedule_says(double? rate, int least, int most)
    {
        RecoveryRequest request = new RecoverInput
        {
            View = 137_142_984,
            FinalView = 137_220_565,
            At = 1_795_636_800,
            TargetEnd = 1_795_653_991,
            ViewTime = rate is { } views ? new SimDuration((long)(1e9 / views)) : null,
        }.ToRequest();
        Deadlines deadlines = new(request, CruiseControlConfig.Default, 1 / 7.0);
        Assert.That(deadlines.Earliest(request.At.LastViewToSubmit) - request.RequestedAt, Is.InRange(least, most));
    }

    [Test]
    public void After_a_missed_deadline_the_times_still_count_from_the_reading()
    {
        using Written files = new();
        RecoveryRequest request =
            OrderOf(files, SomeSnapshot.Testnet with { ViewsLeft = 1_500, SecondsBehind = 21_600 });
        Deadlines deadlines = new(request, CruiseControlConfig.Default, 1 / 7.0);
        Assert.That(request.IsTooLate);
        Assert.That(deadlines.Earliest(request.At.LastViewToSubmit) - request.RequestedAt,
            Is.InRange(99_500 / 2 - 21_600 - 70, 99_500 / 2 - 21_600));
    }

    [TestCase(1_500UL, true), TestCase(20_000UL, false), Long]
    public void Only_after_a_missed_deadline_the_steps_wait_for_the_extension(ulong viewsLeft, bool waits)
    {
        using Written files = new();
        string text = Runbook(files, OrderOf(files, SomeSnapshot.Testnet with { ViewsLeft = viewsLeft })).Text;
        string before = text[..text.IndexOf("Generate the arguments", StringComparison.Ordinal)];
        Assert.That(before.Contains("Wait for the extension", StringComparison.Ordinal), Is.EqualTo(waits));
    }

    [Test]
    public void A_root_snapshot_in_fallback_gets_a_forecast_from_view_0()
    {
        EpochLengths lengths = new(4_000, 4_000, 200, 100, 600);
        FallbackState at = new(lengths, 0, 0, 3_999, lengths.ViewTime, 4_000, 0);
        Forecast forecast = Forecast.Of(at, RecoveryEpoch.TryEndingAt(at, 8_000, 1_200)!, CruiseControlConfig.Default,
            SimDuration.FromMilliseconds(90), [CruiseControlConfig.Default.MinViewDuration], isScheduleMoved: true);
        Assert.That(forecast.Surge, Is.Null);
    }

    [Test]
    public void The_runbook_covers_a_retry_and_a_committee_that_needs_every_node()
    {
        using Written files = new();
        string text = Runbook(files, OrderOf(files, SomeSnapshot.Small with { Ejected = ["1a1"] })).Text;
        Assert.That(text, Does.Contain("Keep recoveryEpochCounter at 201, and set unsafeAllowOverwrite to true")
            .And.Contain("efm-recover-tx-args").And.Contain("Add --exclude-node-ids ID for each such member")
            .And.Contain("more than two thirds of each cluster").And.Contain("keep running until the recovery epoch")
            .And.Contain("Expect: recoveryEpochCounter 201, startView 7561600")
            .And.Contain("members 1 collection, 3 consensus"));
        Assert.That(File.ReadAllText(files.PathOf("results/recover/recover.md")), Does.Contain("no quorum"));
    }

    /// <summary>Three DKG phases take 6,000 views and the threshold 1,000.</summary>
    [TestCase(0UL, 79_399UL, null)]
    [TestCase(0UL, 79_400UL, "commit deadline")]
    [TestCase(0UL, 80_399UL, "commit deadline")]
    [TestCase(0UL, 80_400UL, "isValidPhaseConfiguration")]
    [TestCase(0UL, 0UL, "stakingEndView")]
    [TestCase(1UL, 70_000UL, "startView to be")]
    public void Arguments_that_break_a_rule_are_not_printed(ulong shifted, ulong staking, string? rule)
    {
        using Written files = new();
        RecoveryRequest request = OrderOf(files, SomeSnapshot.Testnet);
        RecoveryEpoch epoch =
            request.Recovery with { FirstView = request.Recovery.FirstView + shifted, StakingViews = staking };
        if (rule is null) Assert.That(RecoveryRules.FirstViolation(request.At, epoch), Is.Null);
        else
        {
            Assert.That(() => Runbook(files, request with { Recovery = epoch }),
                Throws.TypeOf<ScenarioException>().With.Message.Contains(rule));
        }
    }

    [TestCase("1a1 1a2", null)]
    [TestCase("1a1 1a2 1a3", "1 of the 4 holders of a random beacon key are left, and 2 are required")]
    [TestCase("2a1", "one execution node is left, and a seal needs receipts from two")]
    [TestCase("2a1 2a2", "no execution node is left")]
    public void Members_that_nodes_would_reject_are_reported(string ejected, string? problem) => Assert.That(
        RecoveryRules.MemberProblems(SnapshotReader.Read(
            (SomeSnapshot.Testnet with { Ejected = ejected.Split(' ') }).File)).SingleOrDefault(), Is.EqualTo(problem));

    [TestCase(false, "nothing to recover")]
    [TestCase(true, "save a new snapshot after view 7,646,399")]
    public void A_committed_next_epoch_cannot_be_recovered(bool isFallback, string message)
    {
        using Written files = new();
        SomeSnapshot snapshot = SomeSnapshot.Testnet.Healthy with { IsCommitted = true, IsFallback = isFallback };
        Assert.That(() => OrderOf(files, snapshot), Throws.TypeOf<ScenarioException>().With.Message.Contains(message));
    }
}
