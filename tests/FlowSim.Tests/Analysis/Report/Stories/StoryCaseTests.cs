using FlowSim.Tests.Scenarios;

namespace FlowSim.Tests.Timeline;

/// <summary>Stories lead with the gravest event, and say nothing false about it.</summary>
[Long]
public sealed class StoryCaseTests
{
    private const string Epoch = "epoch: { views: 3000, target-view-time: 800ms }";
    private const string OneCluster = Epoch + "; pipeline: { clusters: 1, workload: { rate: 1 } }; duration: 200s";
    private const string Approvals = $"switches: {{ {Written.ApprovalRequired} }}";
    private const string Drain = "verifiers: by-operator, strategies: [hcu], change: { chunks-affected: 0.01% }";

    [Test]
    public void A_stall_of_the_chain_outranks_a_longer_one_of_a_cluster()
    {
        Told told = new("20 8 4 8 4", Epoch + "; duration: 400s; "
            + "network: { placement: { eu-central-1: 40, us-east-1: 30, us-west-2: 30 } }; "
            + "faults: [ { crash: { region: eu-central-1 }, during: 100s..280s } ]");

        Assert.That(told.Story.Headline, Does.StartWith("Finalization stalled for 3 min, because consensus lost its"));
        Assert.That(told.Text,
            Does.Contain("all 18 nodes in eu-central-1 are offline").And.Contain("Finalization resumes"));
    }

    [Test]
    public void The_longest_stall_leads_and_names_a_node_that_is_catching_up()
    {
        Told told = new("7 0 0 0 0", Epoch + "; duration: 600s; "
            + "outages: { of: { nodes: [consensus-001, consensus-002, consensus-003] }, every: 20s, for: 20s }");

        Assert.That(told.Story.Headline, Does.Contain(
            FormattableString.Invariant($"stalled repeatedly, for up to {told.Run["longest-finality-gap"]:0} s")));
        Assert.That(told.Text, Does.Not.Contain("not identified"));
        Assert.That(told.Text, Does.Contain("go offline at random").And.Contain("has not caught up with the main"));
    }

    [Test]
    public void A_short_stall_without_a_faulty_node_is_told()
    {
        Told told = new("4 0 0 0 0", Epoch + "; duration: 150s; "
            + "faults: [ { slow-link: { extra: 30s }, during: 40s..60s } ]");

        Assert.That(told.Run["longest-finality-gap"], Is.InRange(10, 60));
        Assert.That(told.Story.Headline,
            Does.Match(@"^Finalization stalled for \d\d s, because views timed out in a network with slow links\.$"));
        Assert.That(told.Text, Does.Contain("messages among all 4 consensus nodes take 30 s longer"));
    }

    [Test]
    public void The_wait_for_the_first_seal_is_no_stall()
    {
        Told told = new("4 1 2 3 1", OneCluster.Replace("clusters: 1", $"clusters: 1, {Approvals}")
            + "; faults: [ { slow-link: { extra: 4s }, to: { role: verification }, during: 0s..20s } ]");

        Assert.That(told.Course.Sealed.Steps[0].At, Is.InRange(11_000, 29_000));
        Assert.That(told.Run.Disruptions!.Where(disruption => disruption.During.From == SimTime.Zero), Is.Empty);
    }

    [TestCase("loss: 100%, from: ONE, to: TWO", "from consensus-001 to consensus-002 are lost")]
    [TestCase("packet-loss: 10%, from: ONE, to: TWO",
        "from consensus-001 to consensus-002 lose 10% of their packets")]
    [TestCase("slow-link: { factor: 3 }, from: TWO, to: ONE",
        "from consensus-002 to consensus-001 take 3 times as long")]
    [TestCase("partition: [ONE, rest]", "from consensus-001 to all other nodes and back are lost")]
    public void A_link_fault_has_its_nodes_and_direction(string fault, string text)
    {
        fault = fault.Replace("ONE", "{ nodes: [consensus-001] }").Replace("TWO", "{ nodes: [consensus-002] }");
        Told told = new("4 0 0 0 0", $"{Epoch}; duration: 40s; faults: [ {{ {fault}, during: 10s..20s }} ]");

        Assert.That(told.Text, Does.Contain($"Injected fault, until 20 s: messages {text}."));
    }

    [TestCase("crash: { role: access }", "UnavailableAccessNodes", "access-001 and -002 are offline")]
    [TestCase("pause: { role: access }", "UnavailableAccessNodes", "access-001 and -002 are paused")]
    [TestCase("partition: [{ role: access }, rest]", "UnavailableAccessNodes", "access-001 and -002 are cut off")]
    [TestCase("partition: [{ role: collection }, rest]", "UnreachableCluster", "collection-001 is cut off")]
    public void A_stall_of_collection_names_its_nodes(string fault, string cause, string nodes)
    {
        Told told = new("4 1 2 3 2", $"{OneCluster}; faults: [ {{ {fault}, during: 60s.. }} ]");
        Disruption stall = told.Run.Disruptions!.Single(disruption => disruption.Stage is StalledStage.Collection);

        Assert.That((stall.Obstacle.Cause.ToString(), stall.During),
            Is.EqualTo((cause, new Outage(SimTime.FromSeconds(60), null))));
        Assert.That(told.Story.Headline,
            Does.Contain("Collection stalled for at least").And.Contain(CauseText.Because(stall.Obstacle)));
        Assert.That(told.Story.KeyEvent.Text, Does.Contain(nodes));
    }

    [Test]
    public void One_of_two_access_nodes_stalls_only_its_clients()
    {
        Told told = new("4 1 2 3 2", OneCluster + "; faults: [ { crash: { nodes: [access-002] }, during: 20s.. } ]");

        Assert.That(told.Run.Disruptions!.Single().Stage, Is.EqualTo(StalledStage.Clients));
        Assert.That(told.Story.Headline, Does.Match("of transactions were not sealed, because access nodes were"));
        Assert.That(told.Text, Does.Match("Some clients are not served.*access-002 is offline"));
    }

    [TestCase(1)]
    [TestCase(2)]
    public void Refusals_for_an_old_reference_block_name_the_restored_access_node(int accessNodes)
    {
        Told told = new($"4 1 2 3 {accessNodes}", Epoch + "; duration: 260s; "
            + "pipeline: { clusters: 1, workload: { rate: 4 } }; parameters: { flags: --ingest-expiry-buffer=450 }; "
            + "upgrade: { images: [{ name: old, version: 0.42.0 }], operators: { downtime: 5s }, "
            + "mistakes: [{ act: restore-backup, of: { nodes: [access-001] }, at: 200s, backup: 5s }] }");

        Assert.That(told.Story.Headline, Does.Contain("the reference block was too old"));
        Assert.That(told.Story.KeyEvent.Text,
            Does.Match(@"^access-001 trails the chain until 2\d\d s, after a restore from a backup"));
    }

    [TestCase("ingest-max-gas-limit")]
    [TestCase("ingest-max-tx-byte-size")]
    public void Refused_transactions_have_their_reason(string flag)
    {
        Assert.That(new Told("4 1 2 3 1", $"{OneCluster}; parameters: {{ flags: --{flag}=500 }}").Story.Headline,
            Does.Match($"^Collection stalled .* collection nodes refused transactions that exceed {flag}"));
        Assert.That(new Told("4 1 2 3 1", $"{OneCluster}; parameters: {{ flags: --{flag}=5000 }}").Run.Disruptions,
            Is.Empty);
    }

    [TestCase("size: 2MB", "exceed 1.5 MB")]
    [TestCase("gas: 0", "have a computation limit outside")]
    public void Refusals_by_access_nodes_blame_no_flag(string workload, string reason) => Assert.That(
        new Told("4 1 2 3 1", $"{Epoch}; pipeline: {{ workload: {{ rate: 1, {workload} }} }}; duration: 200s")
            .Story.Headline, Does.Contain($"access nodes refused transactions that {reason}"));

    [Test]
    public void Slow_execution_is_one_disruption_from_its_onset()
    {
        Told told = new("4 1 3 3 1", "pipeline: { clusters: 1, workload: { rate: 0.5 } }; duration: 300s; "
            + "faults: [ { slow-node: { factor: 100 }, of: { role: execution }, during: 70s.. } ]");
        Disruption slow = told.Run.Disruptions!.Single();

        Assert.That((slow.Stage, slow.Obstacle.Cause), Is.EqualTo((StalledStage.Execution, StallCause.SlowExecution)));
        Assert.That(told.Story.Headline, Does.Match("sealed late or not at all, because blocks were executed"));
        Assert.That(slow.During.From.TotalSeconds, Is.InRange(70, 80));
    }

    [Test]
    public void A_drain_that_waits_for_late_verifiers_names_them()
    {
        const string keys = Written.AllRequireApprovals + "; upgrade-study: { " + Drain
            + ", rollout: { roles: execution-and-verification }, drain: ";
        Told told = new("4 1 3 5 1", keys + "{ absent-verifiers: 3, absent-for: 4m } }");
        Disruption wait = told.Run.Disruptions!.MaxBy(disruption => disruption.Held)!;

        Assert.That(wait.Obstacle.Nodes.Select(node => node.Name),
            Is.EqualTo((string[])["verification-003", "verification-004", "verification-005"]));
        Assert.That(told.Story.Headline, Does.Match("^Execution stalled for .*the drain waited for late verifiers"));
        Assert.That((wait.SeenAt - wait.During.From).TotalSeconds, Is.InRange(60, 70), "the window is a minute");
        Assert.That(told.Text, Does.Not.Contain("switch images"));
        Assert.That(new Told("4 1 3 5 1", keys + "{ window: 2m } }").Text,
            Does.Contain("wait while verification nodes switch images").And.Not.Contain("late verifiers"));
    }

    [TestCase("drain: { window: 10s }", "verification"), TestCase("verifiers: like-execution", "execution")]
    public void A_planned_pause_names_and_marks_the_nodes_that_restart_first(string procedure, string role)
    {
        Told told = new("4 1 3 5 1", "upgrade-study: { strategies: hcu, change: { chunks-affected: 5% }, "
            + $"rollout: {{ roles: execution-and-verification, over: 1m }}, {procedure} }}");
        StoryEvent pause = told.Story.KeyEvent;

        Assert.That(pause.Text, Does.Match($"^Sealing stops, as planned.* while {role} nodes switch images"));
        Assert.That(pause.HighlightedNodes, Is.Not.Empty.And.All.StartWith(role));
        Assert.That(pause.IsTrouble, Is.False);
    }

    [TestCase("drain: { window: 10s }"), TestCase("verifiers: like-execution")]
    public void A_timeline_tells_the_upgrade_and_its_planned_pause_beside_a_diverged_node(string procedure)
    {
        Told told = new("8 1 7 4 2", "upgrade-study: { strategies: [hcu], change: { chunks-affected: 5% }, "
            + $"rollout: {{ waves: [25%, 25%, 25%, rest], over: 2m, across: epoch-switchover }}, {procedure}, "
            + "restarts: { every: upgrade, for: 1m, of: { role: execution, count: 1 }, returns-with: new-image } }");
        var rows = told.Story.MainEvents.ToLookup(storyEvent => storyEvent.Series?.Plural);
        DivergenceCase rejoin = told.Run.Divergence!.Cases.Single(nodeCase => nodeCase.Divergence is not null);
        StoryEvent outage = rows["injected faults"].Single();

        Assert.That((rows["waves"].Count(), rows["switchovers"].Count(), rows["activations"].Count()),
            Is.EqualTo((4, 1, 1)));
        Assert.That(outage.Nodes.Single(), Is.EqualTo(rejoin.Node));
        Assert.That((rejoin.BeganAt - outage.At).TotalSeconds, Is.EqualTo(60).Within(1));
        Assert.That(told.Story.MainEvents.Select(storyEvent => storyEvent.At), Has.None.EqualTo(SimTime.Zero));
        object? pause = told.Chapter("Sealing stops, as planned").Episode;
        Assert.That(told.Story.MainEvents.Count(storyEvent => storyEvent.Episode == pause),
            Is.EqualTo(2), "its start and end");
    }

    [TestCase(0, true), TestCase(45, false)]
    public void A_pause_that_overruns_is_not_planned(int overrun, bool isPlanned)
    {
        Told told = new("4 1 3 3 1", "upgrade-study: { " + Drain + ", drain: { window: 1m } }");
        Stall Shortened(Stall stall) => stall.Planned is not { } plan ? stall
            : stall with
            {
                Planned = plan with { FixedPart = stall.Length - plan.Wait - SimDuration.FromSeconds(overrun) },
            };
        Measurement run = told.Run with
        {
            Health = told.Run.Health! with { Stalls = [.. told.Run.Health.Stalls.Select(Shortened)] },
        };

        Assert.That(RunStory.Of(told.Spec, run, told.Course).Timeline()
            .Any(row => row.Text.Contains("as planned")), Is.EqualTo(isPlanned));
    }

    [Test]
    public void A_story_has_the_symptoms_of_its_run_alone()
    {
        const string crash = "{ crash: { role: collection, count: 2 }, during: ";
        Told told = new("4 2 3 6 1", "pipeline: { workload: { rate: 2 } }; "
            + $"faults: [ {crash}60s..90s }}, {crash}250s..280s }} ]; upgrade-study: "
            + "{ strategies: [rolling], change: { chunks-affected: 0% }, rollout: { roles: [verification] } }");

        Assert.That(told.Run.Health!.UnsealedShare, Is.InRange(0.1, 0.2));
        Assert.That(told.Story.Headline, Does.StartWith(SymptomText.Clause(Symptoms.Detect([told.Run]).Single()).Text));
    }

    [Test]
    public void A_timeline_merges_repeats()
    {
        IEnumerable<string> faults = Enumerable.Range(1, 20).Select(minute =>
            FormattableString.Invariant($"{{ crash: {{ count: 2 }}, during: {minute}m..{minute}m20s }}"));
        Told told = new("4 0 0 0 0", $"{Epoch}; duration: 22m; faults: [ {string.Join(", ", faults)} ]");
        string[] rows = [.. told.Story.Timeline().Select(row => row.Text)];

        Assert.That(rows, Has.Length.InRange(6, 14).And.Some.Contain("17 more injected faults, the last at 1,200 s"));
        Assert.That(rows, Has.Some.Match(@"at least \d+ more stalls"), "only the longest are recorded");
    }

    [Test]
    public void Leaders_exit_one_by_one()
    {
        Told told = new("30 1 7 12 1", "upgrade-study: { strategies: [rolling], change: { chunks-affected: 2% }, "
            + "rollout: { waves: [40%, rest], over: 2m } }", seed: 4);
        TimelineEvent[] exits = [.. told.Course.Events.Where(entry => entry.Kind is TimelineEventKind.ExecutionFork)
            .DistinctBy(entry => entry.Node)];
        StoryEvent storyEvent = told.Chapter("each leader exits when it builds a block");

        Assert.That(storyEvent.At, Is.EqualTo(exits[0].At));
        Assert.That(storyEvent.Text, Does.EndWith(FormattableString.Invariant(
            $"{exits.Length} of 30 consensus nodes by {exits[^1].At.TotalSeconds:0} s.")));
        Assert.That(told.Story.Timeline().Select(row => row.Text), Does.Contain(storyEvent.Text));
        Assert.That(told.Text, Does.Contain("the network still follows the old rules").And.Not.Contain("pre-act"));
    }

    [Test]
    public void A_few_blocks_between_a_fork_and_its_halt_are_explained_once()
    {
        Told told = new("40 1 7 6 1", "pipeline: { workload: { rate: 0.5 } }; "
            + "upgrade-study: { strategies: [rolling], change: { chunks-affected: 2% }, "
            + "rollout: { waves: [40%, rest], over: 2m } }");
        string[] at = [.. told.Course.Finalized.Stalls(told.Course.EndedAt).TakeLast(2)
            .Select(stall => StoryWords.Time(stall.From, clock: null))];

        Assert.That(told.Story.Headline, Does.StartWith($"Finalization stalled at {at[0]} and halted at {at[1]}"));
        Assert.That(told.Chapter("Leaders that still run").Text,
            Does.Contain(FormattableString.Invariant($"up to block {told.Course.Finalized.LastValue}, ")));
        Assert.That(told.Text, Does.Not.Contain("resumes"));
    }

    [Test]
    public void A_role_that_skips_a_wave_keeps_the_numbers_of_the_study()
    {
        Told told = new("4 2 2 3 2",
            "upgrade-study: { strategies: [hcu], rollout: { waves: [25%, 40%, rest], over: 3m } }");
        StoryEvent[] waves = [told.Chapter("Wave 1:"), told.Chapter("Wave 2:"), told.Chapter("Wave 3:")];
        SimTime Restart(string node) =>
            told.Course.Events.First(entry => entry is { Kind: TimelineEventKind.Runs, Value: 1 }
                && told.Spec.Nodes[entry.Node].Name == node).At;

        Assert.That(waves.SelectMany(wave => wave.Nodes.Select(Restart).Order()), Is.Ordered.And.Exactly(8).Items);
        Assert.That(waves[2].Nodes, Does.Contain("access-002").And.Contain("consensus-002"));
        Assert.That(told.Chapter("All 3 verification nodes restart").Text, Does.Not.Contain("Wave"));
    }

    [TestCase("parameters: { cruise-ctl-enabled: false }", "too short, and cruise control is disabled")]
    [TestCase("faults: [ { slow-link: { extra: 400ms }, during: 0s.. } ]",
        "too long, and cruise control could do no more")]
    public void A_run_off_schedule_says_what_cruise_control_did(string keys, string text) =>
        Assert.That(new Told("4 0 0 0 0", $"{Epoch}; duration: 400 views; {keys}").Story.Headline, Does.Contain(text));

    [TestCase("4 4 3 3 1", "duration: 900s; faults: [ { crash: ONE, during: 60s..360s }, "
        + "{ slow-node: { factor: 10 }, of: ONE, during: 0s.. } ]",
        @"^Nodes fell \d{3} blocks behind \(execution-001\)\.")]
    [TestCase("7 0 0 0 0",
        "duration: 600s; faults: [ { clock-skew: 10m, of: { role: consensus }, during: 100s..200s } ]",
        @"^The epoch ran off schedule: it was still [56]\.\d min early at the end\.")]
    [TestCase("4 3 2 3 2", "duration: 600s; faults: [ { crash: { role: access }, during: 60s.. } ]",
        @"^Collection stalled .* access nodes .* 9\d% of transactions were not sealed\.")]
    public void The_headline_names_every_symptom(string nodes, string keys, string headline) => Assert.That(
        new Told(nodes, $"{Epoch}; {keys.Replace("ONE", "{ nodes: [execution-001] }")}")
            .Story.Headline, Does.Match(headline).And.Not.Contain("did not halt"));

    [Test]
    public void A_stall_that_waits_a_day_for_operators_lasts_a_day()
    {
        Told told = new("12 1 3 3 1", "upgrade-study: { strategies: [protocol-version], operators: { swap-delay: 1d }, "
            + "change: { chunks-affected: 0% }, rollout: { over: 2d, across: epoch-switchover, never: 25% } }");
        double length = told.Real("Finalization resumes") - told.Real("consensus lost its quorum");

        Assert.That(told.Story.Headline, Does.StartWith("Finalization stalled for ").And.Contain(" 24 h, because"));
        Assert.That(length, Is.EqualTo(24 * 3_600).Within(120));
        Assert.That(length, Is.EqualTo(Symptoms.Detect(told.Run)[0].Size!.Value.Value).Within(1));
    }

    [Test]
    public void The_time_around_the_height_is_not_stretched()
    {
        Told told = new("4 1 3 4 1", Written.AllRequireApprovals + "; upgrade-study: { " + Drain
            + ", rollout: { over: 48h }, real-time: around-height, drain: { window: 1m } }");
        (StoryEvent stop, StoryEvent resume) =
            (told.Chapter("Sealing stops, as planned"), told.Chapter("Sealing resumes"));

        Assert.That(told.Story.Headline, Does.Contain("Sealing paused for 74 s"));
        Assert.That(told.Real(resume.Text) - told.Real(stop.Text), Is.EqualTo(74).Within(0.5));
        Assert.That(told.Real(stop.Text) - told.Real("Activation:"), Is.InRange(0, 10));
        foreach (string text in (string[])["Wave 3:", "Activation:", "The run ends"])
            Assert.That(told.Real(text), Is.EqualTo(96 * told.Chapter(text).At.TotalSeconds).Within(1), text);
    }

    [TestCase("0s..1ms", false)]
    [TestCase("15s..25s", true)]
    public void The_headline_counts_failed_scripts_if_there_are_any(string outage, bool hasFailures)
    {
        Told told = new("4 1 2 3 1", Epoch + "; duration: 60s; pipeline: { workload: { rate: 4, scripts: 0.8 } }; "
            + $"faults: [ {{ partition: [{{ role: access }}, {{ role: execution }}], during: {outage} }} ]");
        string count = FormattableString.Invariant($" {told.Run["scripts-refused"]:0} scripts failed, as no node");

        Assert.That(told.Run["scripts-refused"] > 1, Is.EqualTo(hasFailures));
        Assert.That(told.Story.Headline, hasFailures ? Does.Contain(count) : Does.Not.Contain("script"));
    }

    [Test]
    public void The_headline_says_that_a_run_never_left_fallback_mode()
    {
        Told told = new("4 1 2 3 1", "epoch: { views: 300, target-view-time: 800ms }; duration: 20s; "
            + "protocol: { staking-views: 100, dkg-phase-views: 40, safety-threshold: 20, extension-views: 100 }; "
            + "state: { view: 1000, final-view: 1100, phase: fallback }");

        Assert.That(told.Story.Headline, Is.EqualTo("Epoch fallback mode did not end."));
    }

    private sealed class Told
    {
        /// <param name="nodes">The numbers of consensus, collection, execution, verification and access nodes.</param>
        /// <param name="keys">The scenario's other keys, separated by semicolons.</param>
        public Told(string nodes, string keys, int seed = 1)
        {
            string[] roles = ["consensus", "collection", "execution", "verification", "access"];
            PlannedRun run = Plan.Of(Written.Load(FormattableString.Invariant($$"""
                format: 2
                scenarios:
                  - name: told
                    question: What happens?
                    profile: mainnet-2026
                    nodes: { {{string.Join(", ", roles.Zip(nodes.Split(' '), (role, count) => $"{role}: {count}"))}} }
                    seeds: [{{seed}}]
                    {{keys.Replace("; ", "\n    ")}}
                """))).Single();
            RunObserver observer = new(run.Key, Spec = run.Spec, run.Scenario.WarmupViews);
            Run = RunCompletion.CompleteAlone(run, observer.Measure(Simulation.Run(Spec, [observer])));
            Course = RecordedTimeline.Of(Run.PackedTimeline)!;
            Story = RunStory.Of(Spec, Run, Course);
            TestContext.Out.WriteLine(string.Join('\n', Story.Lines(40)));
        }

        public RunSpec Spec { get; }

        public Measurement Run { get; }

        public RecordedTimeline Course { get; }

        public RunStory Story { get; }

        public string Text => string.Join(' ', Story.Events.Select(storyEvent => storyEvent.Text));

        public double Real(string text) => Story.Clock!.Real(Chapter(text).At.TotalSeconds);

        public StoryEvent Chapter(string text) => Story.Events.Single(storyEvent => storyEvent.Text.Contains(text));
    }
}
