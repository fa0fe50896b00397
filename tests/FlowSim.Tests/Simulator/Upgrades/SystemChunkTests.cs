using static FlowSim.Tests.Scenarios.Studies.SomeStudy;

namespace FlowSim.Tests.Upgrades;

/// <summary>A release that changes every block's system chunk.</summary>
public sealed class SystemChunkTests
{
    private const string Study =
        "strategies: hcu, change: { chunks-affected: 0%, system-chunk: true }, rollout: { over: 1m }";

    [Test, Long]
    public void An_early_verifier_refuses_exactly_the_old_system_chunks_and_alone_diverges()
    {
        PlannedRun run = Runs($"{Study}, early: {{ verification: 1, before: 30s }}, verifiers: like-execution")[0];
        (List<TraceEvent> trace, RunObserver observer) = ([], new(default, run.Spec, 0));
        Measurement measured = observer.Measure(
            Simulation.Run(run.Spec, [.. OracleCatalogue.All(run.Spec), observer, new Listener(trace.Add)]));
        Dictionary<ResultId, ExecutionResult> results = trace.Select(entry => entry.Notice).OfType<Notice.Executed>()
            .Select(executed => executed.Result).DistinctBy(result => result.Id).ToDictionary(result => result.Id);
        int early = trace.Who<Notice.ChunkFault>().Single();
        List<TraceEvent> since = [.. trace.SkipWhile(entry => entry.Notice is not Notice.ChunkFault)];
        (bool IsOld, bool IsSystem) KindOf(ResultId result, int chunk) =>
            (results[result].Height.Value < ActivationOf(run), chunk == results[result].Chunks.Count - 1);

        Assert.That(since.At<Notice.ChunkFault>(early).Select(fault => KindOf(fault.ResultId, fault.Chunk.Index)),
            Is.All.EqualTo((true, true)));
        Assert.That(since.At<Notice.Approved>(early)
            .Select(approved => KindOf(approved.Approval.ResultId, approved.Approval.Chunk))
            .Distinct(), Is.EquivalentTo([(true, false), (false, false), (false, true)]));
        Assert.That(
            measured.Starts.Where(start => start.HasDiverged).Select(start => (start.Node, start.DivergenceChance)),
            Is.EqualTo([("verification-001", 1d)]));
    }

    [Test]
    public void It_is_a_change_of_rules_that_the_schedule_does_not_estimate()
    {
        PlannedRun run = Runs($"{Study}, restores: {{}}")[0];
        Assert.That(StructuralZeros.Find([run.Spec], Role.Execution, null, null), Is.Null);
        Assert.That(run.Scenario.Study!.EstimatedArms, Is.Empty);
    }

    [Test]
    public void It_survives_a_combination_of_forks([Values(1UL, 3UL)] ulong key)
    {
        Behaviour both = new Behaviour(2, 0) { ChangesSystemChunk = true }.Plus(new Behaviour(key, 0));
        Assert.That(((bool[])[false, true]).Select(isSystem =>
            both.ForChunk(isSystem).Differs(new KeyedRandom(1).For("chunks"), 7)), Is.EqualTo([false, true]));
    }
}
