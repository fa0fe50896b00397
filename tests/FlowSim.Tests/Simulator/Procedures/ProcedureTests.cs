using FlowSim.Tests.Divergence;
using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;
using static FlowSim.Tests.Procedures.SomeProcedure;
using Steps = System.Collections.Generic.IEnumerable<SimSharp.Event>;

namespace FlowSim.Tests.Procedures;

/// <summary>What a user's procedure can do, and how its run is judged.</summary>
public sealed class ProcedureTests
{
    private const string Overrun = "procedure-overrun", Left = "nodes-left-by-procedure";
    private const string Faulty = Rolling + ", change: { chunks-affected: 0%, bug: { chunks-affected: 100% } }";

    /// <summary>Few nodes and no transactions, for runs of half an hour.</summary>
    private static readonly string[] Sparse =
    [
        "nodes: { consensus: 1, collection: 1, execution: 3, verification: 3, access: 1 }",
        "pipeline: { clusters: 1, workload: { rate: 0 } }",
    ];

    [TestCase(1)]
    [TestCase(2)]
    [Long]
    public void The_drains_happy_path_has_the_pause_of_the_built_in_drain(int seed)
    {
        Performed performed = InStudy($"{Hcu}, procedure: {{ name: own-drain, within: 2m }}", $"seeds: [{seed}]");
        Performed builtIn = InStudy($"{Hcu}, drain: {{ window: 1m }}", $"seeds: [{seed}]");
        Assert.That(Pause(performed), Is.EqualTo(Pause(builtIn)).And.GreaterThan(30));
        foreach (Role role in (Role[])[Role.Execution, Role.Verification])
            Assert.That(performed.Times<Notice.Started>(role), Is.EqualTo(builtIn.Times<Notice.Started>(role)));
        Assert.That(performed.Symptoms, Is.Empty);
        Assert.That((performed.Measured[Overrun], performed.Measured[Left]), Is.EqualTo((0d, 0d)));

        static double Pause(Performed run) => run.Measured.Health!.Stalls.Concat(
            run.Measured.Upgrade!.Stages.SelectMany(layer => layer.Stalls).Select(outage =>
                new Stall(StalledStage.Sealing, outage.From, outage.Until!.Value - outage.From, false)))
            .Max(stall => stall.Length.TotalSeconds);
    }

    [Test]
    public void Simsharps_times_and_resources_decide_the_restarts()
    {
        Performed run = InScript(OnePerson);
        Assert.That(run.Times<Notice.Stopped>(Role.Execution), Is.EqualTo([10, 17.25, 24.5]));
        Assert.That(run.Times<Notice.Started>(Role.Execution)[3..], Is.EqualTo([13, 20.25, 27.5]));
        Assert.That((run.Measured[Overrun], run.Measured["skipped-operator-actions"]), Is.EqualTo((0d, 0d)));

        static Steps OnePerson(Operators operators)
        {
            SimSharp.Resource person = new(operators);
            yield return operators.Begin;
            foreach (OperatedNode node in operators.Nodes) operators.Process(Attend(node));

            Steps Attend(OperatedNode node)
            {
                using SimSharp.Request turn = person.Request();
                yield return turn;
                node.Upgrade(TimeSpan.FromSeconds(3));
                yield return operators.Timeout(TimeSpan.FromSeconds(7.25));
            }
        }
    }

    [Test]
    public void An_overrun_extends_the_run_and_is_no_halt()
    {
        Performed run = InScript(Slow);
        Assert.That(run.Result.EndedAt.TotalSeconds, Is.GreaterThan(210));
        Assert.That(run.Symptoms, Does.Not.Contain(SymptomKind.Halt).And.Not.Empty);
        // The nodes are down from 10 s to 210 s, and the rollout has until 40 s.
        Assert.That(run.Measured[Overrun], Is.InRange(170, 180));
        Assert.That(run.Story, Does.Contain("40 s  Procedure 'mine' has used up the time"));

        using Tiny tiny = new(Scripted());
        Assert.That(Wording.Flat(With(Slow, () => tiny.AsTyped("run", "--workers", "1")).Output),
            Does.Match(@"procedure overran \(by up to 17\d s\)").And.Not.Match("did not resume|the halt"));

        static Steps Slow(Operators operators)
        {
            yield return operators.Begin;
            foreach (OperatedNode node in operators.Nodes) node.Upgrade(TimeSpan.FromSeconds(200));
        }
    }

    [TestCase(200, Role.Execution, false)]
    [TestCase(20, Role.Execution, true)]
    [TestCase(200, Role.Collection, true)]
    public void A_planned_pause_excuses_only_its_length_and_role(int seconds, Role role, bool isSymptom)
    {
        Assert.That(InScript(Paused).Symptoms.Any(), Is.EqualTo(isSymptom));

        Steps Paused(Operators operators)
        {
            yield return operators.Begin;
            operators.PlanPause(TimeSpan.FromSeconds(seconds), role);
            foreach (OperatedNode node in operators.Nodes) node.Upgrade(TimeSpan.FromSeconds(150));
        }
    }

    [TestCase(true, 0)]
    [TestCase(false, 1)]
    [Long]
    public void A_planned_pause_raises_no_alert(bool isPlanned, int alerts)
    {
        Performed run =
            InStudy(Paused, $"{Rolling}, change: {{ chunks-affected: 0% }}, recovery: {{ for: 30s, diagnosis: 10s }}");
        Assert.That(run.Trace.Count(entry => entry.Notice is Notice.IncidentNoticed), Is.EqualTo(alerts));

        Steps Paused(Operators operators)
        {
            yield return operators.Begin;
            if (isPlanned) operators.PlanPause(TimeSpan.FromMinutes(5));
            foreach (OperatedNode node in operators.Nodes) node.Upgrade(TimeSpan.FromSeconds(70));
        }
    }

    [Test, Long]
    public void A_repair_suspends_the_procedure()
    {
        Performed run = InStudy(Careless, $"{Faulty}, recovery: {{ for: 30s, diagnosis: 10s }}",
            Upgrades.RunbookWorld.QuickLoad);
        SimTime diagnosed = run.Trace.First(entry => entry.Notice is Notice.Diagnosed).At;
        SimTime step = run.Trace.Where(entry => entry.Notice is Notice.StepTaken).Skip(1).First().At;
        SimTime[] notes = [.. run.Trace.Where(entry => entry.Notice is Notice.ProcedureNote).Select(entry => entry.At)];
        Assert.That(notes.Where(at => at < diagnosed), Is.Not.Empty);
        Assert.That(notes.Where(at => at > diagnosed && at < step), Is.Empty);
        Assert.That(step - diagnosed, Is.GreaterThan(SimDuration.FromSeconds(2)));

        static Steps Careless(Operators operators)
        {
            yield return operators.Begin;
            foreach (OperatedNode node in operators.Nodes) node.Upgrade();
            for (int i = 0; i < 300; i++)
            {
                yield return operators.Timeout(TimeSpan.FromSeconds(1));
                operators.Note("awake");
            }
        }
    }

    [Test]
    public void A_canary_that_contradicts_the_seal_is_rolled_back_and_agrees_again()
    {
        Performed run = InStudy(Canary, Faulty, Upgrades.RunbookWorld.QuickLoad);
        Assert.That(run.Story, Does.Contain("Procedure 'mine': back on 0.41.0 <b>, and agrees."));
        Assert.That(run.Story, Does.Contain("s  execution-001 is rolled back to the sealed state"));
        Assert.That(run.Measured[Left], Is.EqualTo(3));
        Assert.That(run.Symptoms, Is.Empty);

        static Steps Canary(Operators operators)
        {
            yield return operators.Begin;
            OperatedNode canary = operators.Nodes[0];
            yield return canary.Upgrade();
            yield return operators.Until(() => canary.ContradictsSeal);
            long matched = canary.Matched;
            yield return canary.RollBack();
            yield return operators.Until(() => canary.Matched > matched + 20);
            if (!canary.ContradictsSeal) operators.Note($"back on {canary.Version}\n<b>, and agrees");
        }
    }

    [TestCase(true, 3)]
    [TestCase(false, 0)]
    public void A_procedure_decides_what_happens_after_an_exit(bool isAutomatic, int upgraded)
    {
        List<NodeExit?> exits = [];
        Performed run = InStudy(Watch, Hcu);
        Assert.That(exits, Is.EqualTo(Enumerable.Repeat(NodeExit.Version, 3)));
        Assert.That(run.Times<Notice.Installed>(Role.Execution), Has.Length.EqualTo(upgraded));
        // Paused nodes stay up on the old image, so the old blocks are sealed.
        Assert.That(run.Times<Notice.Stopped>(Role.Execution), Has.Length.EqualTo(3));
        Assert.That(run.Times<Notice.Started>(Role.Execution), Has.Length.EqualTo(6));

        Steps Watch(Operators operators)
        {
            OperatedNode[] nodes = [.. operators.Nodes.Where(node => node.Role is Role.Execution)];
            foreach (OperatedNode node in nodes) node.AutoRestart = isAutomatic;
            yield return operators.Begin;
            yield return operators.Timeout(TimeSpan.FromSeconds(15));
            exits.AddRange(nodes.Select(node => node.Exit));
            foreach (OperatedNode node in nodes.Where(node => node.State is NodeState.Down))
                node.Restart(pauseExecution: true);
        }
    }

    [Test]
    public void A_manual_stop_works_under_any_strategy()
    {
        long[] executed = [];
        InScript(Stop);
        Assert.That(executed[0], Is.EqualTo(19));
        Assert.That(executed[1..], Is.All.GreaterThan(30));

        Steps Stop(Operators operators)
        {
            yield return operators.Begin;
            operators.Nodes[0].StopAt(20);
            yield return operators.Timeout(TimeSpan.FromSeconds(25));
            executed = [.. operators.Nodes.Select(node => node.Executed)];
        }
    }

    [Test, Long]
    public void A_procedure_that_only_waits_is_given_up_after_half_an_hour()
    {
        Performed run = InScript(Forever, Sparse);
        Assert.That(run.Result.EndedAt.TotalSeconds, Is.EqualTo(10 + 1_800));
        Assert.That((run.Measured[Overrun], run.Measured["skipped-operator-actions"]), Is.EqualTo((1_770d, 3d)));

        static Steps Forever(Operators operators)
        {
            yield return operators.Until(() => false);
        }
    }

    [Test, Long]
    public void A_wait_that_no_run_can_outlast_does_not_extend_it([Values] bool isDowntime)
    {
        Assert.That(InScript(TwoDays, Sparse).Result.EndedAt.TotalSeconds, Is.EqualTo(10 + 1_800));

        Steps TwoDays(Operators operators)
        {
            var days = TimeSpan.FromDays(2);
            yield return operators.Begin;
            yield return isDowntime ? operators.Nodes[0].Upgrade(days) : operators.Timeout(days);
        }
    }

    [Test]
    public void The_story_keeps_restarts_and_notes_in_their_order()
    {
        Assert.That(InScript(Noted).Story,
            Does.Match(@"(?s)execution-001 restarts.*first is back.*execution-002 and -003 restart"));

        static Steps Noted(Operators operators)
        {
            yield return operators.Begin;
            yield return operators.Nodes[0].Upgrade();
            operators.Note("the first is back");
            foreach (OperatedNode node in operators.Nodes.Skip(1)) node.Upgrade();
        }
    }

    [TestCase(true, "the contract rejects the boundary for 0.42.0")]
    [TestCase(false, "Procedure 'mine-sends': it never called SendBoundary")]
    [Long]
    public void The_story_says_why_nothing_was_announced(bool sendsLate, string said)
    {
        Assert.That(With(Late, () => InStudy($"{Hcu}, procedure: mine-sends")).Story, Does.Contain(said));

        Steps Late(Operators operators)
        {
            yield return operators.Begin;
            if (sendsLate) operators.SendBoundary();
        }
    }

    [Test]
    public void The_warning_counts_the_nodes_that_a_run_has_left()
    {
        using Tiny tiny = new(SomeStudy.Text($"{Rolling}, procedure: mine", Nodes, "seeds: 1..2"));
        ResultFinding left = With(_ => [], () => Answered.Of(tiny)).Result.Findings
            .Single(finding => finding.Code is "plan-deviation");
        Assert.That((left.Evidence.Runs, left.Evidence.OfRuns), Is.EqualTo((2, 2)));
        Assert.That(left.Message, Does.Contain("on the old image").And.Contain("up to 3 nodes"));
    }

    [Test]
    public void A_process_that_only_watches_is_no_overrun()
    {
        Assert.That(InScript(Watched).Measured[Overrun], Is.Zero);

        static Steps Watched(Operators operators)
        {
            yield return operators.Begin;
            operators.Process(Watcher());
            yield return new SimSharp.AllOf(operators, operators.Nodes.Select(node => node.Upgrade()));

            Steps Watcher()
            {
                while (true) yield return operators.Timeout(TimeSpan.FromSeconds(1));
            }
        }
    }

    [Test, Long]
    public void Every_strategy_takes_a_procedure([Values("protocol-version", "when-ready", "rolling",
        "component-versions", "beacon-flag", "compiled-height", "compiled-time")] string strategy)
    {
        Performed run = InStudy($"strategies: {strategy}, change: {{ chunks-affected: 0% }}, {Quick}, "
            + "procedure: { name: one-at-a-time, within: 4m }");
        Assert.That(run.Trace.Where(entry => entry.Notice is Notice.Installed).DistinctBy(entry => entry.Node).Count(),
            Is.EqualTo(13));
        Assert.That((run.Measured[Overrun], run.Measured["skipped-operator-actions"]), Is.EqualTo((0d, 0d)));
        Assert.That(run.Symptoms, Is.Empty);
    }

    [Test]
    public void A_late_operators_node_restarts_when_the_operator_returns()
    {
        Performed run = InStudy(All, Rolling.Replace("waves: 1", "waves: 1, late: { share: 34%, by: 30s }")
            + ", change: { chunks-affected: 0% }");
        double[] stops = run.Times<Notice.Stopped>(Role.Execution);
        Assert.That(stops.Select(at => at - stops[0]), Is.EqualTo([0, 0, 60 + 30]));

        static Steps All(Operators operators)
        {
            yield return operators.Begin;
            foreach (OperatedNode node in operators.Nodes) node.Upgrade();
        }
    }
}
