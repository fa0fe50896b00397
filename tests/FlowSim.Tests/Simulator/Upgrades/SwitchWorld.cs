using FlowSim.Tests.Scenarios.Inputs;

namespace FlowSim.Tests.Scenarios;

/// <summary>A measured run of a small network, with all invariants checked.</summary>
internal sealed class SwitchWorld : IProbe
{
    public const string Nodes = "nodes: { consensus: 7, collection: 3, execution: 3, verification: 5, access: 1 }";

    /// <param name="keys">Keys of a scenario, separated by semicolons.</param>
    public SwitchWorld(string keys)
    {
        Spec = Planned(keys).Spec;
        RunObserver observer = new(default, Spec, 5);
        RunResult result = Simulation.Run(Spec, [observer, this, .. OracleCatalogue.All(Spec)]);
        (Digest, Run) = (result.Digest, observer.Measure(result));
    }

    public RunSpec Spec { get; }

    public string Digest { get; }

    public Measurement Run { get; }

    /// <summary>The finalized blocks.</summary>
    public List<Block> Chain { get; } = [];

    /// <summary>The blocks that a verifier saw certified.</summary>
    public HashSet<BlockId> Certified { get; } = [];

    public List<ResultApproval> Approvals { get; } = [];

    public ulong LastLag => Chain[^1].Height.Value - ((Payload.Main)Chain[^1].Payload!).LastSeal.Height.Value;

    public static string Text(string keys) => ConditionCases.File($"{keys}; {Nodes}; {Piped("switches: {}")}; "
        + "duration: { time: 60s }; epoch: { views: 2000, target-view-time: 800ms }; warmup-views: 5; may-halt: true");

    public static PlannedRun Planned(string keys) => Plan.Of(ScenarioFile.Of("s.yaml", Text(keys)))[0];

    /// <summary>All nodes start with the same switches, so that each difference is the test's own.</summary>
    public static string Piped(string keys) =>
        $"pipeline: {{ clusters: 1, workload: {{ rate: 2 }}, without-approvals: 0%, {keys} }}";

    public static string On(string nodes, string switches) =>
        $"node-switches: [ {{ of: {{ {nodes} }}, switches: {{ {switches} }} }} ]";

    /// <summary>A rollout from 30 s to 50 s of an image with some keys.</summary>
    public static string Rollout(string role, string keys) => "upgrade: { operators: { downtime: 1s }, images: [ "
        + $"{{ name: old, version: 0.51.0 }}, {{ name: new, version: 0.51.0, {keys} }} ], "
        + $"rollouts: [ {{ image: new, of: {{ role: {role} }}, from: 30s, window: 20s }} ] }}";

    public void On(in TraceEvent entry)
    {
        switch (entry.Notice)
        {
            case Notice.Finalized { Block: var block } when block.Height.Value > (ulong)Chain.Count:
                Chain.Add(block);
                break;
            case Notice.Incorporated { Block: var block } when Spec.Nodes[entry.Node.Index].Role is Role.Verification:
                Certified.Add(block.Id);
                break;
            case Notice.Approved approved:
                Approvals.Add(approved.Approval);
                break;
        }
    }
}
