using FlowSim.Tests.Scenarios.Studies;

namespace FlowSim.Tests.Upgrades;

/// <summary>A run in which operators follow the runbook, with what they did.</summary>
internal sealed class RunbookWorld : IProbe
{
    /// <summary>Operators who are quick, so that runs are short.</summary>
    public const string Quick = "recovery: { for: 1m, diagnosis: 90s, fix-after: 3m, spork-after: 1m }";

    /// <summary>A rollback or restore that takes no longer than a restart, for the same reason.</summary>
    public const string QuickLoad = "processing: { load-state: 8s }";

    public const string Nodes = "nodes: { consensus: 4, collection: 1, execution: 5, verification: 4, access: 1 }";

    public const string Pipeline = "pipeline: { clusters: 1, workload: { rate: 0.5 }, switches: { ledger: service } }";

    private readonly Dictionary<BlockId, ResultId> seals = [];
    private readonly Dictionary<int, List<ExecutionResult>> sinceRepair = [];

    public RunbookWorld(PlannedRun run)
    {
        Spec = run.Spec;
        RunObserver observer = new(run.Key, Spec, run.Scenario.WarmupViews);
        Measured = observer.Measure(Simulation.Run(Spec, [observer, this, .. OracleCatalogue.All(Spec)]));
    }

    public RunSpec Spec { get; }

    public Measurement Measured { get; }

    /// <summary>Diagnoses, repairs, installations, starts and stops.</summary>
    public List<TraceEvent> Deeds { get; } = [];

    public IEnumerable<IncidentCause> Causes =>
        Deeds.Select(entry => entry.Notice).OfType<Notice.Diagnosed>().Select(found => found.Cause);

    public static RunbookWorld OfStudy(string study, params string[] keys) =>
        new(SomeStudy.Runs(study, [.. keys, Nodes, QuickLoad, SomeStudy.LightLoad])[0]);

    /// <summary>A scenario with these keys beside a small network with a pipeline.</summary>
    public static PlannedRun Script(params string[] keys) => Plan.Of(ScenarioFile.Of("s.yaml",
        "format: 2\nscenarios:\n  - name: s\n    question: Why?\n    profile: mainnet-2026\n    "
            + string.Join("\n    ", keys.Concat([
                Nodes, "seeds: [1]", "may-halt: true", "duration: 5m", "protocol: { staking-views: 720000 }",
                Pipeline, QuickLoad,
            ]).DistinctBy(key => key.Split(':')[0])) + "\n"))[0];

    /// <summary>Makes all consensus nodes wait for verifiers, in a text that sets the ledger.</summary>
    public static string Verified(string keys) =>
        keys.Replace("ledger: service", $"ledger: service, {Scenarios.Written.ApprovalRequired}");

    /// <summary>The network seals, the upgrade is in effect or called off, and every repaired node matches the seals,
    /// unless a restore has undone its repair.</summary>
    public void AssertRecovered(string? message = null)
    {
        Assert.That(Measured.Find("sealing-lost")!.Value.Censoring, Is.EqualTo(CensoringKind.None), message);
        Assert.That(Measured["upgrades-passed"] + Measured["called-off"], Is.Positive, message);
        foreach ((int node, List<ExecutionResult> results) in sinceRepair)
        {
            ExecutionResult? last = results.FindLast(result => seals.ContainsKey(result.BlockId));
            Assert.That(last is not null && seals[last.BlockId] == last.Id, $"{Spec.Nodes[node].Name} {message}");
        }
    }

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block.Payload: Payload.Main payload }:
                foreach (Seal seal in payload.Seals) seals[seal.BlockId] = seal.Result.Id;
                break;
            case Notice.Executed { Result: var result }:
                sinceRepair.GetValueOrDefault(entry.Node.Index)?.Add(result);
                break;
            case Notice.Restored { Backup: not null }:
                sinceRepair.Remove(entry.Node.Index);
                break;
            case Notice.Diagnosed or Notice.Mended or Notice.Runs or Notice.Ending or Notice.Cloned or Notice.Sporked
                or Notice.IncidentNoticed:
                if (entry.Notice is Notice.Mended { What: Remedy.RollBack }) sinceRepair[entry.Node.Index] = [];
                Deeds.Add(entry);
                break;
        }
    }

    public void End(SimTime at)
    {
    }
}
