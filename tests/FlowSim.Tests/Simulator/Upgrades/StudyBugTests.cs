using static FlowSim.Tests.Upgrades.BugWorld;

namespace FlowSim.Tests.Upgrades;

/// <summary>Bugs with conditions in an upgrade study: blame, compression, recovery and what answers say.</summary>
public sealed class StudyBugTests
{
    private const string Cold = "chunks-affected: 2%, when: cold, memory: 20";
    private const string TwoDays = "rollout: { over: 48h }";

    private static readonly string[] Strategies = ["hcu", "protocol-version", "rolling"];

    private static readonly string[] Bugs =
    [
        "when: cold, memory: 30", "when: warm, memory: 10", "share: 50%", "effect: random-result, in: both",
        "effect: crash, in: both", "of: { role: execution, count: 2 }, in: both", "when: cold, in: both",
    ];

    /// <summary>Each bug under one strategy, or under all of them at the full size.</summary>
    private static IEnumerable<TestCaseData> Outages =>
        from strategy in Strategies.Index()
        from bug in Bugs.Index()
        where Sizes.AreFull || bug.Index % Strategies.Length == strategy.Index
        select new TestCaseData(strategy.Item, bug.Item);

    [Test, Long]
    public void A_cold_bug_belongs_to_the_latest_start()
    {
        Measurement[] runs = [.. Runs(Study("chunks-affected: 10%, when: cold, memory: 5", Sizes.Of("1..3", "1..8"),
            "rollout: { over: 2m }, restarts: { every: 4m }")).Select(Measured)];
        foreach (Measurement run in runs)
        {
            foreach (DivergenceCase nodeCase in Diverged(run))
            {
                Assert.That(
                    nodeCase, Is.SameAs(run.Divergence!.Cases.Last(other => other.BeganAt <= nodeCase.Divergence!.At
                    && other.Kind.Traits().IsStart && other.Node == nodeCase.Node)));
            }
        }

        Assert.That(runs.SelectMany(run => Diverged(run)).Select(nodeCase => nodeCase.Kind).Distinct(),
            Is.EquivalentTo([CaseKind.Upgrade, CaseKind.Restart]));
    }

    [TestCase("in: new", CaseKind.Upgrade, "with a warm cache, after a switch to image new"), Long]
    [TestCase("in: both", CaseKind.FirstStart, "with a warm cache, on image new, whose bug image old had too")]
    public void A_warm_bug_belongs_to_the_event_that_brought_it(string images, CaseKind kind, string story)
    {
        string yaml = Study($"chunks-affected: 100%, when: warm, memory: 5, from-height: 200, {images}", "[1]",
            "rollout: { over: 1m }");

        Assert.That(Diverged(Measured(Runs(yaml)[0])).Select(nodeCase => (nodeCase.Kind, nodeCase.Divergence!.Height)),
            Is.Not.Empty.And.All.EqualTo((kind, 200UL)));
        Assert.That(Story(yaml), Does.Contain(story));
    }

    [Test, Long]
    public void A_warm_bug_strikes_however_long_its_memory_is() => Assert.That(
        Result(Study("chunks-affected: 20%, when: warm, memory: 1000", "[1]", "rollout: { over: 1m }"))
            .Divergence!.Arms[0].RunsWithDivergence.Events, Is.EqualTo(1));

    /// <summary>One node has the bug, so that no halt cuts the observation short.</summary>
    [TestCase(2, 1), TestCase(60, 6), Long]
    public void A_cold_bug_has_its_closed_form_with_any_length_and_compression(int minutes, int factor)
    {
        // With fewer than 11 seeds, a divergence in every run would pass. Half the memory allows half the length.
        (int seeds, int percent, int memory) = Sizes.Of((11, 51, 1), full: (16, 30, 2));
        DivergenceArm arm = Result(Study(
            $"chunks-affected: {percent}%, when: cold, memory: {memory}, of: {{ nodes: [execution-001] }}",
            $"1..{seeds}", $"rollout: {{ waves: 1, over: {minutes * memory / 2}m }}, time-compression: {factor}",
            executors: 3)).Divergence!.Arms[0];
        BugConditionTests.AssertBinomial(
            arm.Find(Role.Execution)!.Nodes.Events, seeds, 1 - Math.Pow(1 - percent / 100.0, memory));
    }

    [Test]
    public void Compression_raises_the_share_of_a_warm_bug_and_not_of_a_cold_one()
    {
        Assert.That(BugOf(Cold).ChancePerBillion, Is.EqualTo(20_000_000));
        Bug warm = BugOf("chunks-affected: 0.01%, when: warm, memory: 20, from-height: 1000");
        Assert.That(warm.ChancePerBillion, Is.EqualTo(1e9 * (1 - Math.Pow(0.9999, 10))).Within(1));
        Assert.That((warm.Conditions!.Memory, warm.From.Value), Is.EqualTo((20UL, 100UL)));

        static Bug BugOf(string bug) =>
            Runs(Study(bug, "[1]", $"{TwoDays}, time-compression: 10"))[0].Spec.Upgrade!.Images[1].Bugs[0];
    }

    /// <summary>Five upgrades in 48 h are 34,560 s apart, and 20 blocks take 16 s.</summary>
    [TestCase(Cold, 21, "the bug's memory")]
    [TestCase("chunks-affected: 2%, when: warm, memory: 1000", 1, "the bug's memory")]
    [TestCase("chunks-affected: 1%, share: 50%", 5, "can go either way")]
    [TestCase("chunks-affected: 100%, share: 0.01%", 1, "can go either way")]
    public void Compression_stops_where_it_would_change_a_rate(string bug, int factor, string why)
    {
        Scenario planned = Runs(Study(bug, "[1]", TwoDays))[0].Scenario;
        Assert.That(planned.Compression?.Factor ?? 1, Is.EqualTo(factor));
        Assert.That(planned.Study!.Assumptions, Has.Some.Contain(why));
        Assert.That(() => Runs(Study(bug, "[1]", $"{TwoDays}, time-compression: {factor + 1}")),
            Throws.TypeOf<ScenarioException>().With.Message.Contain(why).And.Message.Contain($"at most {factor},"));
    }

    [Long]
    [TestCaseSource(nameof(Outages))]
    public void The_runbook_ends_every_outage(string strategy, string bug)
    {
        Measurement run = Measured(Runs(Study($"chunks-affected: 10%, from-height: 30, {bug}", "[1]",
            "rollout: { over: 1m }, recovery: { diagnosis: 1m, fix-after: 3m, spork-after: 3m }", strategy))[0]);

        Assert.That(run.Divergence!.DivergedNodes + run[ChunkCrash.Kind.Name], Is.Positive);
        Assert.That((run.Halted, run.UnsealedSince), Is.EqualTo((default(object), default(SimTime?))));
        Assert.That(run.Upgrade!.End.TotalSeconds, Is.LessThan(3 * 3_600));
    }

    /// <summary>Most of 19 verifiers get no chunk of the first blocks after a drain, and must age all the same.
    /// </summary>
    [Test, Long]
    public void After_a_drain_verifiers_are_cold_for_the_same_blocks_as_execution_nodes()
    {
        DivergenceArm arm = Result(Study("chunks-affected: 100%, when: cold, memory: 5", "[1]",
                "rollout: { roles: execution-and-verification, waves: 1, over: 1m }, drain: { window: 20s }", "hcu")
            .Replace("verification: 4", "verification: 19")).Divergence!.Arms[0];

        Assert.That((arm.RunsWithWrongSeal.Events, arm.Halts.Count), Is.EqualTo((1, 0)));
    }

    [TestCase("{ role: execution }", 5)]
    [TestCase("{ count: 2 }", 2)]
    [TestCase("{ nodes: [verification-001] }", 1)]
    public void A_set_replaces_the_selector_or_only_its_count(string of, int nodes) => Assert.That(
        Runs(Study("chunks-affected: 1%, of: { role: execution, count: 1 }", "[1]", "rollout: { over: 1m }")
            + $"    sets: [ {{ name: own, upgrade-study: {{ change: {{ bug: {{ of: {of} }} }} }} }} ]\n")[0]
            .Spec.Upgrade!.Images[1].Bugs[0].Conditions!.Nodes!.Members.Length, Is.EqualTo(nodes));

    [Test, Long]
    public void The_table_and_the_report_show_each_plan_under_each_bug()
    {
        ScenarioResult result = Result(Study(null, "1..2", "rollout: { over: 1m }", "rolling") + """
                decides: [halt-or-incorrect-seal]
                conditions:
                  - { name: change, upgrade-study: { change: { bug: { chunks-affected: 100% } } } }
                  - name: cache
                    upgrade-study: { change: { bug: { chunks-affected: 100%, when: warm, memory: 9 } } }
                sets: [ { name: plain }, { name: canary, upgrade-study: { rollout: { canary: { soak: 2m } } } } ]
            """);
        ComposedAnswer answer = ResultText.Of(result);

        Table table = answer.DetailParts.Table!;
        Assert.That(table.Places(), Is.EqualTo(
            ["plain no bug", "canary no bug", "plain change", "canary change", "plain cache", "canary cache"]));
        Assert.That(table.RowOf("halt-or-incorrect-seal").Cells.Select(cell => cell.Value!.Value),
            Is.EqualTo([0, 0, 1, 0, 1, 0]));
        Assert.That(result.Divergence!.Arms.Where(arm => arm.Set is "canary")
            .Select(arm => arm.Exposure!.DivergedPerUpgrade.Value), Is.EqualTo([0, 1, 1]));
        Assert.That(((DivergencePicture)result.Picture()!).Groups.Select(group => group.Rows.Count),
            Is.EqualTo([2, 2, 2]));
        Assert.That(answer.Failures, Has.Some.Contain("so the health gate stopped the rollout in 2 of 2 runs"));
        Assert.That(result.InDetails(), Has.One.Match("^Under 'cache': .* 7.2 s").And.One.Match("^Under 'change': "));
    }

    /// <summary>Both plans fail in every run: one halts before it can seal anything, and the other seals.</summary>
    [TestCase("halt-or-incorrect-seal", false), Long]
    [TestCase("diverged-execution-share", true)]
    public void Incorrect_seals_rule_a_plan_out_unless_they_count_with_halts(string metric, bool isRuledOut) =>
        Assert.That(Result(RunbookWorld.Verified(Study("chunks-affected: 100%", "1..5",
            "drain: { window: 20s }, rollout: { roles: execution-and-verification, over: 10s }", "hcu", 2)) + $$"""
                decides: [{{metric}}]
                sets:
                  - { name: refused, upgrade-study: { change: { bug: { of: { role: execution } } } } }
                  - { name: drain }
            """).Decision!.PlaceOf("drain").Place is SetPlace.SealsIncorrectly, Is.EqualTo(isRuledOut));

    [Test, Long]
    public void Operators_do_not_revert_to_an_image_that_has_failed() => Assert.That(
        Measured(Runs(Study("chunks-affected: 100%, when: warm, from-height: 30, in: both", "[1]",
            "rollout: { over: 1m }, recovery: { diagnosis: 1m, fix-after: 3m }", "rolling"))[0]).Divergence!.Cases
            .Where(nodeCase => nodeCase.Role is Role.Execution && nodeCase.BeganAt.TotalSeconds > 300)
            .Select(nodeCase => nodeCase.Image),
        Is.Not.Empty.And.All.EqualTo("old-fixed"));

    /// <summary>All nodes are wrong at block 30. Their restarts then make some of them cold, which forks later blocks.
    /// </summary>
    [Test, Long]
    public void A_later_fork_is_not_blamed_for_a_halt_of_sealing() => Assert.That(
        Story(RunbookWorld.Verified(Study("chunks-affected: 100%, when: warm, memory: 200, from-height: 30, in: both",
            "[1]", "rollout: { over: 6m }", "rolling"))),
        Does.Match(@"Sealing (stops|halted)[^.]*because verifiers refused chunk 0 of block 30\."));

    [Test, Long]
    public void A_bug_is_not_told_as_a_change_of_rules() => Assert.That(
        Story(Study("chunks-affected: 20%", "[1]", "rollout: { over: 1m }", "rolling")),
        Does.Contain("image new, which has a bug").And.Not.Contain("rules"));

    [TestCase(Cold, "2% of chunks for 20 blocks after a start (verifiers share it)")]
    [TestCase(Cold + ", of: { role: execution }", "the execution nodes (verifiers do not share it)")]
    [TestCase(Cold + ", of: { count: 3 }", "(some verifiers may share it)")]
    [TestCase("chunks-affected: 1%, when: warm, in: both",
        "once a process has run for 100 blocks, in both images (verifiers do not share it)")]
    [TestCase("chunks-affected: 1%, share: 0.4", "with a 40% chance per node and chunk")]
    public void The_answer_states_the_bug(string bug, string expected) =>
        Assert.That(Runs(Study(bug, "[1]", "rollout: { over: 1m }"))[0].Scenario.Study!.Assumptions,
            Has.One.Contains(expected));

    [TestCase("memory: 20", "add 'when: cold' or 'when: warm'")]
    [TestCase("when: hot", "cold")]
    [TestCase("share: 1.5", "write 1.5%")]
    [TestCase("from-height: 100000", "would never strike")]
    [TestCase("when: warm, of: { role: verification }", "keep no cache")]
    [TestCase("of: { role: access }", "execute nothing")]
    [TestCase("of: { role: consensus }", "matches no node that executes")]
    public void A_bug_that_cannot_strike_is_refused(string keys, string why) => Assert.That(
        () => Runs(Study($"chunks-affected: 1%, {keys}", "[1]", "rollout: { over: 1m }")),
        Throws.TypeOf<ScenarioException>().With.Message.Contain(why));

    [TestCase("bug-memory: [10, 30]")]
    [TestCase("bug-when: [cold, warm]")]
    [TestCase("bug-share: [10%, 50%]")]
    [TestCase("bug-in: [new, both]")]
    public void Every_condition_sweeps(string factor) => Assert.That(
        Runs(Study(Cold, "[1]", "rollout: { over: 1m }") + $"    sweep: {{ {factor} }}\n").Select(run => run.Id)
            .Distinct().Count(), Is.EqualTo(2));

    [Test]
    public void A_written_window_lengthens_the_run_by_the_memory()
    {
        double Seconds(int memory) => Runs(Study($"chunks-affected: 1%, when: warm, memory: {memory}", "[1]",
            "rollout: { over: 1m }") + "    divergence-window: 0s..1h\n")[0].Scenario.Length.Time!.Value.TotalSeconds;

        Assert.That(Seconds(1_100) - Seconds(100), Is.EqualTo(800));
    }

    [Test]
    public void A_canarys_soak_begins_once_it_has_loaded_its_state_and_caught_up()
    {
        RunSpec spec = Runs(Study("chunks-affected: 1%", "[1]", "rollout: { over: 1m, canary: { soak: 1m } }",
            "rolling") + "    sets: [ { name: slow, processing: { reach-ledger: 10m, load-state: 10m } } ]\n")[0].Spec;
        Assert.That(spec.Upgrade!.Rollouts
            .Where(rollout => rollout.Nodes.Members.ToArray().Any(node => spec.Nodes[node].Role == Role.Execution))
            .Select(rollout => rollout.WaitsForCatchUp), Is.Not.Empty.And.All.True);
    }

    [Test]
    public void Defaults_that_are_written_out_keep_the_run_id() => Assert.That(
        Runs(Study("chunks-affected: 1%, when: always, share: 100%, in: new", "[1]", "rollout: { over: 1m }"))[0].Id,
        Is.EqualTo(Runs(Study("chunks-affected: 1%", "[1]", "rollout: { over: 1m }"))[0].Id));

    [Test, Long]
    public void A_zero_by_construction_says_that_it_assumes_no_bug()
    {
        ScenarioResult result = Result(Study(null, "1..3", "rollout: { over: 1m }, restarts: { every: 5m }"));

        Assert.That(ResultText.Of(result).Parts.Assumptions.Single().Text, Does.Contain("no bug"));
        Assert.That(DivergenceTable.Build(result.Divergence!).Notes, Has.Some.Contain("assuming no bug"));
    }

    private static string Study(
        string? bug, string seeds, string keys, string strategy = "protocol-version", int executors = 5) => Text(
        executors, seeds, $"upgrade-study: {{ strategies: [{strategy}], {keys}, "
            + $"change: {{ chunks-affected: 0%{(bug is null ? "" : $", bug: {{ {bug} }}")} }} }}");
}
