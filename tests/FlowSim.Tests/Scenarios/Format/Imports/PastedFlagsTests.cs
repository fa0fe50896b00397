namespace FlowSim.Tests.Scenarios;

/// <summary>Flags of all five roles become keys, and never make a file invalid.</summary>
public sealed class PastedFlagsTests
{
    private const string Nodes = "nodes: { consensus: 4, collection: 1, execution: 3, verification: 5, access: 1 }";
    private const string Plain = $"{Nodes}, duration: 1m";
    private const string WithProtocol = $"{Plain}, protocol: {{ safety-threshold: 100 }}";
    private const string Study = $"{Nodes}, upgrade-study: {{ strategies: [hcu] }}";

    private static IEnumerable<string> Names => RoleFlag.All.Select(flag => flag.Name);

    [TestCaseSource(nameof(Names))]
    public void A_flag_changes_the_run_as_its_key_does(string name)
    {
        RoleFlag flag = RoleFlag.FindByName(name)!;
        (string pasted, string? meant) = name switch
        {
            "ledger-service-addr" => ("", "in-process"),
            "dynamic-startup-epoch-phase" => ("EpochPhaseCommitted", "committed"),
            "script-execution-mode" => ("failover", null),
            "require-beacon-key" => ("false", null),
            "request-targets" => ("1", null),
            _ => (flag.IsBoolean ? "true" : flag.Field.Shape is YamlShape<SimDuration> ? "1500ms" : "2", (string?)null),
        };
        string key = Enumerable.Reverse(flag.Section)
            .Aggregate($"{flag.Field.Key}: {meant ?? pasted}", (inner, outer) => $"{outer}: {{ {inner} }}");
        string line = $"flags: --{name}={pasted}";
        IReadOnlyList<PlannedRun> runs =
            Runs($"{WithProtocol}, sets: [{{ name: a }}, {{ name: b, {key} }}, {{ name: c, {line} }}]");
        Assert.That(runs[2].Id, Is.EqualTo(runs[1].Id).And.Not.EqualTo(runs[0].Id));
        Assert.That(Runs($"{WithProtocol}, parameters: {{ {line} }}")[0].Id, Is.EqualTo(runs[1].Id));
        Assert.That(flag.FormatIfChanged(runs[1].EffectiveScenario, runs[1].Set),
            Is.Not.EqualTo(flag.FormatIfChanged(runs[0].EffectiveScenario, runs[0].Set)));
        // In flow-go, the in-process ledger needs no flag.
        if (pasted.Length == 0) return;
        string copied = Quote.Yaml(CopiedFlags.Format(runs[1].Scenario, runs[1].Set));
        Assert.That(Runs($"{WithProtocol}, parameters: {{ flags: {copied} }}")[0].Id, Is.EqualTo(runs[1].Id));
    }

    [Test]
    public void Copied_flags_go_to_the_roles_that_define_them()
    {
        PlannedRun run = Runs($"{Plain}, parameters: {{ flags: --chunk-alpha=4 --chunk-workers=7 --tx-limit=9 "
            + "--required-construction-seal-approvals=5 --emergency-sealing-active }")[0];
        Assert.That(CopiedFlags.Format(run.Scenario, run.Set),
            Does.StartWith("# For consensus nodes\n--chunk-alpha=4 --emergency-sealing-active=true\n#")
                .And.Contain("# For collection nodes\n--tx-limit=9\n")
                .And.Contain("# For verification nodes\n--chunk-alpha=4 --chunk-workers=7\n"));
    }

    [TestCase("0", true), TestCase("1", false), Long]
    public void Seals_that_need_no_approvals_are_reported(string approvals, bool isReported)
    {
        ScenarioResult result = Simulate.Yaml(TextOf(
            $"{Plain}, parameters: {{ flags: --required-construction-seal-approvals={approvals} }}")).Scenarios[0];
        Assert.That(result.Findings.Where(finding => finding.Code is "unapproved-seals")
            .Select(finding => finding.Evidence.Count),
            isReported ? Has.One.InRange(50, 80) : Is.Empty);
        Assert.That(result.Samples[0].Runs[0]["emergency-seals"], Is.Zero);
    }

    [Test]
    public void Every_profile_that_a_runbook_accepts_has_the_verifiers_that_it_assumes() => Assert.That(
        Profile.BuiltIn.Where(name => Profile.Named(name).Model.Find("pipeline") is not null)
            .Select(name => ScenarioFile.Of("s.yaml", TextOf(Study).Replace("mainnet-2026", name)).Scenarios[0]
                .Pipeline!.Spec)
            .Select(spec => (spec.Verification.PerChunk, spec.Sealing.RequiredApprovals)).Distinct(),
        Is.EqualTo([(RestartRule.VerifiersPerChunk, 1)]));

    [Test]
    public void Flags_reach_the_roles_that_flow_go_gives_them()
    {
        PipelineSpec spec = Runs($"{Plain}, parameters: {{ flags: --required-construction-seal-approvals 4 "
            + "--emergency-sealing-active --chunk-alpha=5 --chunk-workers=7 --request-interval=9s }")[0].Spec.Pipeline!;
        Assert.That((spec.Sealing.RequiredApprovals, spec.Sealing.EmergencySealing, spec.Verification.PerChunk,
            spec.Verification.ChunkWorkers, spec.Execution.RequestInterval.TotalSeconds),
            Is.EqualTo((4, true, 5, 7, 9d)));
    }

    [TestCase(Plain, "--chunk-alpha=6", "--chunk-alpha is not applied: the pipeline needs 6 verification nodes")]
    [TestCase(Study, "--chunk-alpha=6", "needs at least 6 verification nodes")]
    [TestCase(Plain, "--required-construction-seal-approvals=4", "must not exceed chunk-alpha (3)")]
    [TestCase(Plain, "--chunk-workers=$WORKERS", "--chunk-workers is not applied")]
    [TestCase(Plain, "--chunk-workers", "it has no value")]
    [TestCase(Plain, "--chunk-alpha=2 --chunk-alpha=3", "several values")]
    [TestCase(Plain, "--chunk-alfa=2", "did you mean --chunk-alpha?")]
    [TestCase(Plain, "--require-beacon-key=false", "no 'protocol' section")]
    [TestCase(Plain, "--required-verification-seal-approvals=1 --loglevel=info", "change the protocol")]
    [TestCase(Plain, "--tx-limit=50000 --hotstuff-happy-path-max-round-failures=6", "cluster-min-timeout")]
    [TestCase($"{Plain}, pipeline: {{ switches: {{ emergency-sealing: false }} }}", "--emergency-sealing-active",
        "pipeline.switches.emergency-sealing is written as false")]
    [TestCase("nodes: { consensus: 4, collection: 0, execution: 0, verification: 0, access: 0 }, duration: 1m",
        "--chunk-alpha=1 --chunk-workers=2", "are not applied: the scenario has no transactions")]
    public void A_flag_that_cannot_apply_gets_a_warning_and_changes_nothing(string keys, string flags, string warning)
    {
        PlannedRun run = Runs($"{keys}, parameters: {{ flags: {flags} }}")[0];
        Assert.That(run.Scenario.Notes.Remarks, Has.One.Contain(warning));
        Assert.That(run.Id, Is.EqualTo(Runs(keys)[0].Id));
    }

    [TestCase(Plain)]
    [TestCase(Study)]
    public void A_flag_is_left_out_only_in_the_sets_that_it_does_not_fit(string keys)
    {
        IReadOnlyList<PlannedRun> runs = Runs($"{keys}, sweep: {{ pipeline.switches.chunk-alpha: [1, 3, 4] }}, "
            + "parameters: { flags: --required-construction-seal-approvals=2 }");
        Assert.That(runs.Select(run => run.Spec.Pipeline!.Sealing.RequiredApprovals), Is.EqualTo([1, 2, 2]));
        Assert.That(runs[0].Scenario.Notes.IgnoredFlags, Has.One.Contain("is not applied to chunk-alpha=1: "));
    }

    [Test, Long]
    public void Results_warn_of_the_flags_that_matter_and_were_not_simulated()
    {
        ScenarioResult result = Simulate.Yaml(TextOf($"{Plain}, sets: [{{ name: a, flags: --loglevel=info }}, "
            + "{ name: b, flags: --chunk-alpha=9 --required-verification-seal-approvals=1 }]")).Scenarios[0];
        Assert.That(result.Findings.Count(finding => finding.Code is "ignored-flag"), Is.EqualTo(2));
        Assert.That(result.IgnoredFlags, Has.All.StartWith("In b, "));
        Assert.That(result.Status, Is.EqualTo(ResultStatus.Ok));
    }

    [Test]
    public void A_flag_that_agrees_with_its_key_or_the_default_changes_nothing()
    {
        const string Keys = $"{Plain}, pipeline: {{ switches: {{ chunk-request-interval: 2s }} }}";
        PlannedRun run =
            Runs($"{Keys}, parameters: {{ flags: --chunk-request-interval=2000ms --sync-max-size=64 }}")[0];
        Assert.That(run.Scenario.Notes.Remarks, Is.EqualTo(Runs(Keys)[0].Scenario.Notes.Remarks));
        Assert.That(run.Id, Is.EqualTo(Runs(Keys)[0].Id));
    }

    [TestCase(Plain)]
    [TestCase(Study)]
    public void A_set_overrides_the_scenario_and_a_misfit_leaves_the_other_flags_in_force(string keys) => Assert.That(
        Runs($"{keys}, parameters: {{ flags: --required-construction-seal-approvals=4 --chunk-alpha=4 }}, sets: ["
                + "{ name: a }, { name: b, flags: --chunk-alpha=5 }, { name: c, flags: --chunk-alpha=9 }]")
            .Select(run => (run.Spec.Pipeline!.Verification.PerChunk, run.Spec.Pipeline.Sealing.RequiredApprovals)),
        Is.EqualTo([(4, 4), (5, 4), (4, 4)]));

    [TestCase("")]
    [TestCase(", sweep: { chunks-affected: [1%, 10%] }")]
    public void The_only_set_of_a_study_keeps_its_flags(string more) => Assert.That(
        Runs($"{Study}, sets: [{{ name: a, flags: --chunk-workers=7 --sync-max-size=8 }}]{more}")
            .Select(run => (run.Spec.Pipeline!.Verification.ChunkWorkers, run.Spec.Sync!.MaxSize)),
        Has.All.EqualTo((7, 8)));

    [TestCase(Plain)]
    [TestCase(Study)]
    public void Runs_that_release_040_stored_are_planned_without_these_flags(string keys) => Assert.That(
        StoredReading.ReadAs("264b45", () => Runs($"{keys}, sets: [{{ name: a, flags: --chunk-alpha=4 }}]")[0].Id),
        Is.EqualTo(StoredReading.ReadAs("264b45", () => Runs($"{keys}, sets: [{{ name: a }}]")[0].Id)));

    [Test]
    public void A_profile_takes_flags_too()
    {
        using Tiny tiny = new(TextOf(Plain).Replace("mainnet-2026", "own.yaml"));
        YamlMapping profile = (YamlMapping)YamlText.Parse(InputFile.BuiltIn("Profiles", "mainnet-2026.yaml"));
        File.WriteAllText(tiny.PathOf("own.yaml"),
            BlockText.Format(profile.With("parameters", Yaml.Mapping(("flags", "--chunk-workers=7")))));
        Assert.That(Plan.Of(ScenarioFile.Load(tiny.Scenario))[0].Spec.Pipeline!.Verification.ChunkWorkers,
            Is.EqualTo(7));
    }

    [Test]
    public void A_set_that_is_written_out_again_keeps_its_flags()
    {
        var file = ScenarioFile.Of("s.yaml", TextOf($"{Plain}, sets: [{{ name: a, flags: --chunk-workers 7 }}]"));
        string again = LoneScenario.TextOf(ShrinkInput.Build(file.Files.Root, Plan.Of(file)[0], "Why?"));
        Assert.That(Plan.Of(ScenarioFile.Of("s.yaml", again))[0].Spec.Pipeline!.Verification.ChunkWorkers,
            Is.EqualTo(7));
    }

    [TestCase(0, 5, false)]
    [TestCase(1, 2, false)]
    [TestCase(2, 2, true)]
    public void The_warning_about_offline_verifiers_counts_the_required_approvals(int approvals, int off, bool halts) =>
        Assert.That(PlanRules.Notes(Runs(FormattableString.Invariant(
                $"{Plain}, parameters: {{ flags: --required-construction-seal-approvals={approvals} }}, faults: ")
                + FormattableString.Invariant(
                    $"[{{ crash: {{ role: verification, count: {off} }}, during: 1s.. }}]"))[0])
            .Any(note => note.Topic is "too few to verify"), Is.EqualTo(halts));

    [TestCase("true", ResultStatus.Ok), TestCase("false", ResultStatus.CheckFailed), Long]
    public void Pasted_emergency_sealing_keeps_sealing_live(string value, ResultStatus status) => Assert.That(
        Simulate.Yaml($$"""
            format: 2
            scenarios:
              - name: pasted
                question: Does sealing go on with three verifiers offline and our consensus flags?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: 3, verification: 5, access: 1 }
                seeds: 1..2
                duration: 8m
                parameters: { flags: "--hotstuff-min-timeout=2s --loglevel=INFO --emergency-sealing-active={{value}}" }
                {{Written.AllRequireApprovals}}
                faults: [ { crash: { role: verification, count: 3 }, during: 60s.. } ]
            """).Status, Is.EqualTo(status));

    [Test, Long]
    public void Faster_cluster_proposals_and_chunk_requests_shorten_a_transaction()
    {
        ScenarioResult result = Simulate.Yaml("""
            format: 2
            scenarios:
              - name: user
                question: What do two flags gain for a client?
                profile: mainnet-2026
                nodes: { consensus: 94, collection: 10, execution: 5, verification: 19, access: 5 }
                epoch: { views: 1000, target-view-time: 800ms }
                duration: { views: 300 }
                warmup-views: 40
                decides: [tx-finality-p50, tx-seal-p50]
                seeds: [1]
                sets:
                  - { name: shipped }
                  - { name: fast, flags: --hotstuff-proposal-duration=100ms --chunk-request-interval=100ms }
            """).Scenarios[0];
        Assert.That(Gain("tx-finality-p50"), Is.EqualTo(3.5 * 0.15).Within(0.15),
            "a transaction waits half a cluster view, and three more until its collection is final");
        Assert.That(Gain("tx-seal-p50"), Is.GreaterThan(Gain("tx-finality-p50")));

        double Gain(string metric) =>
            result.Find(metric, "shipped")!.Estimate!.Value - result.Find(metric, "fast")!.Estimate!.Value;
    }

    private static string TextOf(string keys) =>
        $"format: 2\nscenarios:\n  - {{ name: tiny, question: Why, profile: mainnet-2026, seeds: [1], {keys} }}\n";

    private static IReadOnlyList<PlannedRun> Runs(string keys) => Plan.Of(ScenarioFile.Of("s.yaml", TextOf(keys)));
}
