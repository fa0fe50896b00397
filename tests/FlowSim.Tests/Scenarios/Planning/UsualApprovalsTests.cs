namespace FlowSim.Tests.Scenarios;

/// <summary>The consensus nodes that usually require no approvals, as in <c>mainnet-2026</c>.</summary>
public sealed class UsualApprovalsTests
{
    private const string AllRoles = "collection: 1, execution: 3, verification: 4, access: 1";
    private const string Required = "required-construction-seal-approvals";
    private const string AllRequire = Written.AllRequireApprovals;

    private const string RequireFromStart =
        "set-config: [ { at: 0s, values: { consensus-required-approvals-for-sealing: 1 } } ]";

    /// <summary>With a count and a value in between, these make an entry of <c>node-switches</c>.</summary>
    private const string On = "pipeline: { node-switches: [ { of: { count:", Set = $"}}, switches: {{ {Required}:",
        End = "} } ] }";

    [TestCase(1, 1), TestCase(4, 1), TestCase(13, 1), TestCase(14, 2), TestCase(27, 3), TestCase(94, 10)]
    public void The_share_is_rounded_to_the_nearest_node_and_is_at_least_one(int nodes, int expected) =>
        Assert.That(Runs("", nodes).Select(run => Approvals(run).Count(0)), Is.All.EqualTo(expected));

    [TestCase("", "011111111")]
    [TestCase(AllRequire, "111111111")]
    [TestCase($"parameters: {{ flags: --{Required}=1 }}", "111111111")]
    [TestCase($"sets: [ {{ name: two, flags: --{Required}=2 }} ]", "222222222")]
    [TestCase($"sets: [ {{ name: one, {AllRequire} }} ]", "111111111")]
    [TestCase("pipeline: { without-approvals: 0% }", "111111111")]
    [TestCase("pipeline: { without-approvals: 30% }", "000111111")]
    [TestCase("pipeline: { node-switches: [ { of: { count: 2 }, switches: { chunk-workers: 1 } } ] }", "011111111")]
    [TestCase($"{On} 2 {Set} 0 {End}", "001111111")]
    [TestCase($"{On} 7 {Set} 2 {End}", "012222222")]
    [TestCase($"{On} 9 {Set} 1 {End}", "111111111")]
    [TestCase("set-config: [ { at: 9s, values: { consensus-required-approvals-for-sealing: 1 } } ]", "011111111")]
    public void A_written_value_applies_to_the_nodes_that_it_names_or_to_all(string keys, string sorted) =>
        Assert.That(Runs(keys).Select(run => string.Concat(Approvals(run).Order())), Is.All.EqualTo(sorted));

    [Test]
    public void A_condition_that_writes_the_approvals_has_them_on_all_nodes() => Assert.That(
        Runs($"conditions: [ {{ name: strict, {AllRequire} }} ]").Select(run =>
            (run.Scenario.Variant, Approvals(run).Count(0))).Distinct(),
        Is.EquivalentTo(new (string?, int)[] { (null, 1), ("strict", 0) }));

    [Test]
    public void Sets_share_the_nodes_whatever_their_other_switches()
    {
        IReadOnlyList<PlannedRun> runs = Runs("sets: [ { name: a }, { name: b, pipeline: { node-switches: "
            + "[ { of: { count: 3 }, switches: { seal-limit: 999 } } ] } } ]");
        ILookup<ulong, int> drawn = runs.ToLookup(run => run.Spec.Seed, run => Approvals(run).IndexOf(0));
        Assert.That(drawn.Select(nodes => nodes.Distinct().Count()), Is.All.EqualTo(1));
        Assert.That(drawn.Select(nodes => nodes.First()).Distinct().Count(), Is.GreaterThan(2));
    }

    [Test]
    public void A_node_that_joins_or_leaves_is_not_drawn()
    {
        IReadOnlyList<PlannedRun> runs = Runs("upgrade-study: { strategies: [rolling], joiners: { share: 50% } }",
            duration: "");
        Assert.That(runs.Select(run => run.Spec.Nodes.Count(node => node is { IsParticipant: true, FirstEpoch: > 0 })),
            Is.All.GreaterThan(2));
        Assert.That(runs.Select(run => Committee(run).ElementAt(Approvals(run).IndexOf(0)).Item.FirstEpoch),
            Is.All.Zero);
    }

    [TestCase("", 1), TestCase(AllRequire, 0)]
    public void Orderings_take_the_approvals_but_no_other_switch(string keys, int expected)
    {
        const string Study = """
            format: 2
            scenarios:
              - name: orderings
                question: Which are unsafe?
                profile: mainnet-2026
                seeds: [1]
                upgrade-study: { strategies: [hcu], orderings: all }
            """;
        Assert.That(Approvals(Plan.Of(Written.Load($"{Study}\n    {keys}"))[0]).Count(0), Is.EqualTo(expected));
        Assert.That(() => Written.Load($"{Study}\n    pipeline: {{ switches: {{ chunk-workers: 1 }} }}"),
            Throws.InstanceOf<ScenarioException>().With.Message.Contain("'chunk-workers' does not apply"));
    }

    [TestCase("mainnet-2025", "approvals=none-on-some-nodes", 0, 1)]
    [TestCase("mainnet-2026", "approvals=all-require", 1, 0)]
    public void The_variant_has_the_other_setting(string profile, string variant, int asAssumed, int varied)
    {
        ScenarioFile file = Written.Load(Text("pipeline: { clusters: 1 }", nodes: 4, profile));
        Assert.That(Plan.Of(file.With(file.Scenarios[0], [variant])).Select(run => Approvals(run).Count(0)).Distinct(),
            Is.EqualTo((int[])[asAssumed, varied]));
    }

    [TestCase("pipeline: { switches: { chunk-workers: 5 } }", false)]
    [TestCase(AllRequire, true)]
    [TestCase($"parameters: {{ flags: --{Required}=2 }}", true)]
    [TestCase($"{On} 1 {Set} 0 {End}", true)]
    public void A_scenario_that_states_its_approvals_overrides_the_variant(string keys, bool isOverridden)
    {
        ScenarioFile file = Written.Load(Text(keys, seeds: "[1]"));
        IReadOnlyList<PlannedRun> runs = Plan.Of(file.With(file.Scenarios[0], ["approvals=all-require"]));
        Assert.That(runs[0].Id == runs[1].Id, Is.EqualTo(isOverridden));
    }

    [TestCase(AllRoles, 2)]
    [TestCase("collection: 0, execution: 0, verification: 0, access: 0", 0)]
    public void A_search_needs_no_larger_budget_and_reserves_runs_only_with_sealing(string roles, int runs)
    {
        const string Search = "tune: { runs: 3000, ranges: { KI: 0.01..1 } }\n    decides: [wait-to-finality-p50]";
        Scenario scenario = Written.Load(Text(Search, seeds: "[1]").Replace(AllRoles, roles)).Scenarios[0];
        TuneBudget now = new(scenario);
        TuneBudget released = new(scenario with
        {
            Assumed = [.. scenario.Assumed.Where(assumption => assumption.Name.Text is not "approvals")],
        });
        Assert.That((now.MinRuns, now.RobustnessRuns), Is.EqualTo((released.MinRuns, released.RobustnessRuns + runs)));
    }

    [TestCase("", false)]
    [TestCase($"{On} 1 {Set} 0 {End}", false)]
    [TestCase($"{On} 2 {Set} 0 {End}", true)]
    [TestCase($"pipeline: {{ switches: {{ {Required}: 0 }} }}", true)]
    [TestCase("set-config: [ { at: 1s, of: { count: 3 }, values: { consensus-required-approvals-for-sealing: 0 } } ]",
        true)]
    public void Unverified_seals_are_a_symptom_only_with_more_nodes_than_usual(string keys, bool isSymptom)
    {
        ScenarioResult result = Result(Text(keys, nodes: 4, seeds: "[1]"));
        Assert.That(result.Samples[0].Runs[0]["unverified-seals"], Is.GreaterThan(0));
        Assert.That(result.Samples[0].Runs[0]["symptoms"], Is.EqualTo(isSymptom ? 1 : 0));
        Assert.That(result.Findings.Any(finding => finding.Code is "unapproved-seals"), Is.EqualTo(isSymptom));
        Assert.That(PlanNotes.Describe(Runs(keys, nodes: 4)).Any(note => note.Contains("no approvals")),
            Is.EqualTo(isSymptom));
    }

    [Test]
    public void Emergency_seals_stay_a_symptom()
    {
        const string Keys = """
            pipeline: { workload: { rate: 0 }, switches: { emergency-sealing: true } }
                faults: [ { crash: { role: verification }, during: 0s.. } ]
                set-config: [ { at: 20s, values: { consensus-required-approvals-for-sealing: 1 } } ]
            """;
        Measurement run = Result(Text(Keys, nodes: 4, seeds: "[1]", duration: "duration: 140s")).Samples[0].Runs[0];
        Assert.That(run["unverified-seals"], Is.GreaterThan(run["emergency-seals"]!));
        Assert.That(Symptoms.Detect(run).Single(symptom => symptom.Kind is SymptomKind.UnverifiedSeals).Size?.Value,
            Is.EqualTo(run["emergency-seals"]));
    }

    private static IEnumerable<string> Profiles => Profile.BuiltIn;

    [TestCaseSource(nameof(Profiles))]
    public void A_healthy_run_of_every_profile_has_no_symptom(string profile)
    {
        bool hasPipeline = Profile.Named(profile).Model.Find("pipeline") is not null;
        string text = Text(hasPipeline ? "pipeline: { clusters: 1 }" : "", nodes: 7, profile, seeds: "[1]");
        Assert.That(Result(hasPipeline ? text : text.Replace($", {AllRoles}", "")).Samples[0].Runs[0]["symptoms"],
            Is.Zero);
    }

    [TestCase("", true)]
    [TestCase(RequireFromStart, false)]
    [TestCase(AllRequire, false)]
    [TestCase($"sets: [ {{ name: a }}, {{ name: b, {AllRequire} }} ]", true)]
    public void The_assumptions_count_the_nodes(string keys, bool hasAny) => Assert.That(
        AssumedValues.In(Plan.Of(Written.Load(Text(keys) + "\n    decides: [tx-seal-p50]\n")))
            .Select(value => value.Clause),
        Has.Exactly(hasAny ? 1 : 0).Contains("but 1 of 9 consensus nodes seals without"));

    [Test]
    public void Adopting_approvals_takes_their_flag()
    {
        Scenario scenario = Written.Load(Text($"sets: [ {{ name: a }}, {{ name: b, {AllRequire} }} ]")).Scenarios[0];
        Assert.That(scenario.Sets.Select(set => CopiedFlags.Format(scenario, set).Contains($"--{Required}=1")),
            Is.EqualTo((bool[])[false, true]));
    }

    [Long]
    [TestCase($"{{ name: first, {AllRequire} }}, {{ name: fast }}", false)]
    [TestCase("{ name: first }, { name: fast, pipeline: { without-approvals: 100% } }", true)]
    [TestCase($"{{ name: first, {RequireFromStart} }}, {{ name: fast }}", false)]
    [TestCase("{ name: first, pipeline: { without-approvals: 100%, node-switches: [ { of: { count: 1 }, switches: "
        + $"{{ {Required}: 0 }} }} ] }} }}, {{ name: fast, pipeline: {{ without-approvals: 100% }} }}", true)]
    [TestCase($"{{ name: fast }}, {{ name: strict, {AllRequire} }}", true)]
    public void A_set_with_clearly_more_unverified_seals_than_its_baseline_only_leads(string sets, bool mayBeBest)
    {
        ScenarioResult result = Result(Text($"sets: [ {sets} ]\n    decides: [tx-seal-p50]\n"
            + "    processing: { verify-chunk: 4s }\n    pipeline: { switches: { chunk-workers: 50 } }", nodes: 4,
            duration: "duration: 90s"));
        Assert.That(result.Decision!.Leader, Is.EqualTo("fast"));
        Assert.That(result.MayBeBest("fast"), Is.EqualTo(mayBeBest));
        Assert.That(result.Samples.SelectMany(sample => sample.Symptoms), Is.Empty);
    }

    [TestCase("", true), TestCase(AllRequire, false)]
    public void Old_verifiers_stop_a_faulty_release_only_if_all_nodes_require_approvals(string keys, bool isSealed)
    {
        ScenarioResult result = Result(Text($$"""
            {{keys}}
                upgrade:
                  images:
                    - { name: old, version: 0.51.0 }
                    - { name: new, version: 0.51.1, bugs: [ { name: bug, chance: 1, from-height: 30 } ] }
                  operators: { downtime: 2s }
                  rollouts: [ { image: new, of: { role: execution }, from: 2s, window: 5s } ]
            """, nodes: 4, seeds: "[1]"));
        Assert.That(Harm.IncorrectSeal.IsIn(result.Samples[0].Runs[0]), Is.EqualTo(isSealed));
    }

    [TestCase("", false), TestCase(AllRequire, true)]
    public void Offline_verifiers_halt_sealing_only_if_all_nodes_require_approvals(string keys, bool halts)
    {
        const string Offline = "faults: [ { crash: { role: verification }, during: 5s.. } ]";
        ScenarioResult result =
            Result(Text($"{keys}\n    {Offline}", nodes: 4, seeds: "[1]", duration: "duration: 90s"));
        Assert.That(Harm.Halt.IsIn(result.Samples[0].Runs[0]), Is.EqualTo(halts));
    }

    [Test, Long]
    public void A_cleared_fork_stays_cleared_and_the_node_then_requires_no_approvals_again()
    {
        var world = Upgrades.RunbookWorld.OfStudy("strategies: hcu, change: { chunks-affected: 1% }, "
            + $"early: {{ execution: 2 }}, {Upgrades.RunbookWorld.Quick}", "pipeline: { without-approvals: 11% }");
        Assert.That(world.Measured["execution-forks"], Is.Positive);
        Assert.That(world.Causes.Count(), Is.EqualTo(1));
        Assert.That(world.Measured["recovery-sporks"], Is.Zero);
        world.AssertRecovered();
        SealsAfterRepair seals = new();
        Simulation.Run(world.Spec, [seals]);
        Assert.That(seals.Unverified, Is.Positive);
    }

    private sealed class SealsAfterRepair : IProbe
    {
        public int Unverified { get; private set; }

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Mended { What: Remedy.ClearForkEvidence }) Unverified = 0;
            if (entry.Notice is Notice.Built { Block.Payload: Payload.Main payload })
                Unverified += payload.Seals.Count(seal => seal.NeedsNoApprovals);
        }
    }

    private static ScenarioResult Result(string text) => Simulate.Yaml(text).Scenarios[0];

    private static IReadOnlyList<PlannedRun> Runs(string keys, int nodes = 9, string duration = "duration: 50s") =>
        Plan.Of(Written.Load(Text(keys, nodes, duration: duration)));

    private static IEnumerable<(int Index, NodeSpec Item)> Committee(PlannedRun run) =>
        run.Spec.Nodes.Index().Where(node => node.Item.IsParticipant);

    private static int[] Approvals(PlannedRun run) => [.. Committee(run).Select(node =>
        run.Spec.Pipeline!.ForNode(node.Index, run.Spec.Upgrade?.Images[0].Name).Sealing.RequiredApprovals)];

    private static string Text(string keys, int nodes = 9, string profile = "mainnet-2026", string seeds = "1..8",
        string duration = "duration: 50s") => $$"""
        format: 2
        scenarios:
          - name: sealing
            question: Do seals need approvals?
            profile: {{profile}}
            nodes: { consensus: {{nodes}}, {{AllRoles}} }
            seeds: {{seeds}}
            {{duration}}
            {{keys}}
        """;
}
