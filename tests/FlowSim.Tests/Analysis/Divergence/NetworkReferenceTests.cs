using FlowSim.Tests.Scenarios;
using FlowSim.Tests.Scenarios.Studies;
using static System.FormattableString;

namespace FlowSim.Tests.Divergence;

/// <summary>In a rolling upgrade, nodes are compared with the sealed chain or with their largest group.
/// </summary>
public sealed class NetworkReferenceTests
{
    private const string NewRules = "behaviours: [ { name: new-rules, sensitivity: 1 } ]";
    private const string Bug = "bugs: [ { name: bug, chance: 1 } ]";

    private const string Rolling = "change: { chunks-affected: 1% }, rollout: { waves: 2, over: 80s }, "
        + "restores: { every: 10m, backup-age: 10s..40s }";

    private const string Network = "nodes: { consensus: 4, collection: 1, execution: 4, verification: 3, access: 1 }";

    /// <summary>A letter per node: o has the old image and n the new one. In the answer, x marks a diverged node.
    /// </summary>
    [TestCase("oonnn", "ooo", "--xxx ---", null, TestName = "The sealed result outranks a larger group")]
    [TestCase("ooonn", "nnn", "xxx-- ---", 1, TestName = "A minority can change the rules")]
    [TestCase("nnn", "nnn", "--- ---", 1, TestName = "Nodes that all agree have not diverged")]
    [TestCase("nnn", "nno", "--- --x", 1, TestName = "A verifier is compared with the sealed result")]
    [TestCase("onn", "ooo", "x-- xxx", null, TestName = "Without a seal the largest group is the reference")]
    [TestCase("no", "ooo", "x- ---", null, TestName = "A tie goes to the old rules")]
    public void Reference(string executors, string verifiers, string diverged, int? changedAt)
    {
        DivergenceLog log = LogOf(Text(executors, verifiers, NewRules));
        Assert.That(Marks(log, executors.Length, verifiers.Length), Is.EqualTo(diverged));
        Assert.That((log.Heights!.UnplannedChange, log.WrongSealAt), Is.EqualTo(((ulong?)changedAt, (SimTime?)null)));
    }

    [Test]
    public void Results_that_differ_only_in_events_are_compared_too()
    {
        DivergenceLog log = LogOf(Text("onn", "nnn", NewRules.Replace(" }", ", difference: events }")));
        Assert.That((Marks(log, 3, 3), log.Heights!.UnplannedChange), Is.EqualTo(("x-- ---", 1)));
    }

    [Test]
    public void A_sealed_bug_stays_incorrect()
    {
        DivergenceLog log = LogOf(Text("onn", "nnn", Bug));
        Assert.That(Marks(log, 3, 3), Is.EqualTo("-xx xxx"));
        Assert.That((log.Heights!.FirstIncorrectSeal, log.Heights.UnplannedChange), Is.EqualTo((1, (ulong?)null)));
    }

    [Test]
    public void A_larger_group_with_a_bug_does_not_set_the_rules() =>
        Assert.That(Marks(LogOf(Text("onn", "ooo", $"{NewRules}, {Bug}")), 3, 3), Is.EqualTo("-xx ---"));

    [Test]
    public void A_written_reference_keeps_the_rules_of_the_first_image() => Assert.That(
        Marks(LogOf($"{Text("nnn", "nnn", NewRules)}\n      reference: specified"), 3, 3), Does.StartWith("xxx"));

    [TestCase("strategy: { name: compiled-height }", "'rolling' only")]
    [TestCase("specified: [ { image: new, from-height: 5 } ]", "remove one")]
    public void A_second_definition_of_the_correct_result_is_refused(string key, string words) => Assert.That(
        () => Plan.Of(ScenarioFile.Of("s.yaml", $"{Text("on", "ooo", Bug)}\n      reference: network\n      {key}")),
        Throws.InstanceOf<ScenarioException>().With.Message.Contain(words));

    [Test]
    public void Every_format_reports_the_unplanned_change_and_replay_marks_the_divergence_in_its_place()
    {
        using Tiny tiny = new(Text("onn", "nnn", NewRules));
        Assert.That(tiny.Run().Output, Does.Contain("changed at an unplanned height in 1 of 1 run"));
        Assert.That(File.ReadAllText(Path.Combine(tiny.Derived, "divergence-rates.csv")),
            Does.Contain("runs-with-unplanned-change,,,1,1,"));
        Assert.That(tiny.Run("--json").Output, Does.Match(@"""unplannedChangeHeights"":\s*\[\s*1\s*\]"));
        string[] lines = tiny.Call("replay").Output.Split('\n');
        int mark = Array.FindIndex(lines, line => line.Contains("DIVERGED execution-001"));
        Assert.That(mark, Is.InRange(1, lines.Length / 4), "the node diverges at the first block");
        Assert.That(lines, Has.Some.Contain("new rules from height 1, which nobody chose"));
    }

    /// <summary>The recount uses only the results and seals of the trace.</summary>
    [Test]
    [Long]
    public void In_a_study_exactly_the_nodes_that_contradict_the_sealed_chain_diverge()
    {
        (int unanimous, int split) = (0, 0);
        string seeds = Sizes.Of("seeds: 1..20", full: "seeds: 1..40");
        foreach (PlannedRun run in SomeStudy.Runs($"strategies: rolling, {Rolling}", Network, seeds))
        {
            RunObserver observer = new(run.Key, run.Spec, 0);
            Results trace = new();
            DivergenceLog log = observer.Measure(Simulation.Run(run.Spec, [observer, trace])).Divergence!;
            DivergenceCase[] diverged =
                [.. log.Cases.Where(nodeCase => nodeCase is { Role: Role.Execution, Divergence: not null })];
            Assert.That(log.WrongSealAt, Is.Null, run.Name);
            if (trace.Executed.GroupBy(entry => entry.Result.BlockId)
                .All(block => block.DistinctBy(entry => entry.Result.Id).Count() == 1))
            {
                Assert.That(diverged, Is.Empty, run.Name);
                unanimous += log.Heights!.UnplannedChange is null ? 0 : 1;
            }

            string[] contradicting = [.. trace.Executed
                .Where(entry => trace.Sealed.TryGetValue(entry.Result.BlockId, out ResultId id)
                    && id != entry.Result.Id)
                .Select(entry => run.Spec.Nodes[entry.Node].Name).Distinct()];
            Assert.That(diverged.Where(nodeCase => nodeCase.Divergence!.Height <= log.Heights!.Sealed)
                .Select(nodeCase => nodeCase.Node).Distinct(), Is.EquivalentTo(contradicting), run.Name);
            Assert.That(diverged.Where(nodeCase => nodeCase is { Kind: CaseKind.Restore, Group.IsImageNew: true })
                .Select(nodeCase => nodeCase.Group!.Value.IsStateOld), Has.All.True, run.Name);
            split += contradicting.Length > 0 ? 1 : 0;
        }

        Assert.That((int[])[unanimous, split], Has.All.AtLeast(3), "the seeds cover both situations");
    }

    [Test]
    [Long]
    public void The_order_of_strategies_changes_no_rate()
    {
        using Tiny tiny = new();
        string[] Rates(string strategies)
        {
            File.WriteAllText(tiny.Scenario, SomeStudy
                .Text($"strategies: [{strategies}], {Rolling}", Network, "seeds: 1..2")
                .Replace("name: study", "name: tiny"));
            Assert.That(tiny.Run().Code, Is.Zero);
            return File.ReadAllLines(Path.Combine(tiny.Derived, "divergence-rates.csv"));
        }

        string[] rates = Rates("hcu, compiled-time, rolling");
        Assert.That(rates, Has.Some.Match("rolling,nodes,execution,,[1-9]"));
        Assert.That(Rates("rolling, compiled-time, hcu"), Is.EquivalentTo(rates));
    }

    private static string Text(string executors, string verifiers, string newImage)
    {
        IEnumerable<string> On(string role, string images) =>
            images.Index().Where(entry => entry.Item == 'n')
                .Select(entry => Invariant($"{role}-{entry.Index + 1:000}"));
        string nodes = string.Join(", ", On("execution", executors).Concat(On("verification", verifiers)));
        return Invariant($$"""
            format: 2
            scenarios:
              - name: tiny
                question: Who diverges?
                profile: mainnet-2026
                nodes: { consensus: 4, collection: 1, execution: {{executors.Length}}, verification: 3, access: 1 }
                pipeline: { workload: { rate: 0.5 }, switches: { {{Written.ApprovalRequired}} } }
                epoch: { views: 1000, target-view-time: 800ms }
                seeds: [1]
                duration: { time: 40s }
                may-halt: true
                upgrade:
                  images: [ { name: old, version: 0.41.0 }, { name: new, version: 0.42.0, {{newImage}} } ]
                  initial: [ { image: new, of: { nodes: [{{nodes}}] } } ]
            """);
    }

    private static DivergenceLog LogOf(string text)
    {
        PlannedRun run = Plan.Of(ScenarioFile.Of("s.yaml", text))[0];
        RunObserver observer = new(run.Key, run.Spec, 0);
        return observer.Measure(Simulation.Run(run.Spec, [observer])).Divergence!;
    }

    private static string Marks(DivergenceLog log, int executors, int verifiers)
    {
        string Of(string role, int count) => string.Concat(Enumerable.Range(1, count).Select(node => log.Cases.Any(
            nodeCase => nodeCase.Divergence is not null && nodeCase.Node == Invariant($"{role}-{node:000}"))
                ? 'x' : '-'));
        return $"{Of("execution", executors)} {Of("verification", verifiers)}";
    }

    private sealed class Results : IProbe
    {
        public List<(int Node, ExecutionResult Result)> Executed { get; } = [];

        public Dictionary<BlockId, ResultId> Sealed { get; } = [];

        public void On(in TraceEvent entry)
        {
            if (entry.Notice is Notice.Executed { Result: var result }) Executed.Add((entry.Node.Index, result));
            if (entry.Notice is not Notice.Finalized { Block.Payload: Payload.Main payload }) return;
            foreach (Seal seal in payload.Seals) Sealed[seal.BlockId] = seal.Result.Id;
        }
    }
}
