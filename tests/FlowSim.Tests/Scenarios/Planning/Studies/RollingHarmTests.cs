using FlowSim.Tests.Architecture;
using FlowSim.Tests.Upgrades;
using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Scenarios.Studies;

/// <summary>Each part of the recommended rolling upgrade prevents a harm that the other parts do not.</summary>
/// <remarks>The bugs are ten times as common as in <c>rolling-plan.yaml</c>, so that the waits can be short.</remarks>
public sealed class RollingHarmTests
{
    private const string Nodes = "nodes: { consensus: 4, collection: 1, execution: 5, verification: 3, access: 1 }";

    /// <summary>Strikes from 96 s after a start, by when a rollout without a wait has reached most nodes.</summary>
    private const string StaleCache = "chunks-affected: 10%, when: warm, memory: 120";

    private const string Events = "chunks-affected: 10%, difference: events";

    [TestCase(StaleCache, "soak: 150s, gate: own-result", false)]
    [TestCase(StaleCache, "soak: 0s, gate: own-result", true, Description = "no wait")]
    [TestCase(StaleCache, "soak: 150s, gate: own-result, together: 2", true, Description = "two nodes together")]
    [TestCase("chunks-affected: 10%", "soak: 90s, gate: exit", false)]
    [TestCase("chunks-affected: 10%", "soak: 90s, gate: none", true, Description = "nobody reacts")]
    [TestCase(Events, "soak: 40s, gate: own-result", false)]
    [TestCase(Events, "soak: 90s, gate: exit", true, Description = "no comparison")]
    [Long]
    public void A_bug_does_harm_if_a_part_of_the_plan_is_missing(string bug, string rollout, bool isHarmed)
    {
        Measurement run = Run($"bug: {{ {bug} }}", $"wait-for: caught-up, {rollout}", "ledger: service");

        Assert.That(Harm.Halt.IsIn(run), Is.EqualTo(isHarmed));
        Assert.That(run["diverged-nodes"], isHarmed ? Is.GreaterThan(1) : Is.EqualTo(1));
    }

    [TestCase("wait-for: caught-up, ", false), TestCase("wait-for: started, ", true), Long]
    public void Sealing_stalls_without_a_bug_unless_operators_wait_for_the_loading(string wait, bool stalls)
    {
        Measurement run = Run("", $"{wait}soak: 5s, gate: exit", "ledger: in-process",
            "processing: { load-state: 80s }");

        Assert.That(run["sealing-lost"] > 0, Is.EqualTo(stalls));
    }

    [TestCase("false", false), TestCase("{ role: consensus, count: 1 }", true), Long]
    public void Old_verifiers_prevent_an_incorrect_seal_only_without_emergency_sealing(string nodes, bool isSealed)
    {
        Measurement run = Run($"bug: {{ {Events}, from-height: 100 }}", "together: 5, soak: 3m",
            $"emergency-sealing: {nodes}");

        Assert.That(Harm.IncorrectSeal.IsIn(run), Is.EqualTo(isSealed));
        Assert.That(Harm.Halt.IsIn(run), Is.EqualTo(!isSealed));
    }

    [TestCase("Library/Studies/rolling-plan.yaml", 5), TestCase("Library/Studies/bug-plans.yaml", 7)]
    [TestCase("Templates/bugs.yaml", 5), Long]
    public void The_published_plan_gives_each_execution_node_its_own_wave_and_wait(string file, int nodes)
    {
        RunSpec spec = Plan.Of(ShippedFile.Load(Path.Combine(Repository.Root, "Scenarios", file)))
            .First(run => run.Set.Name is "one-by-one").Spec;
        var steps = Steps(spec).ToArray();

        Assert.That(steps.Select(step => step.Wave), Is.EqualTo(Enumerable.Range(0, nodes)));
        Assert.That(steps.Zip(steps.Skip(1), (step, next) => (next.Down - step.Down).TotalSeconds),
            Has.All.InRange(300, 335));
    }

    private static Measurement Run(string change, string rollout, string switches, params string[] keys) =>
        new RunbookWorld(Runs(
            $"strategies: rolling, change: {{ chunks-affected: 0%, {change} }}, "
                + $"rollout: {{ roles: [execution], waves: one-by-one, {rollout} }}",
            [.. keys, Nodes, $"pipeline: {{ workload: {{ rate: 0 }}, switches: {{ {switches} }} }}"])[0]).Measured;
}
