namespace FlowSim.Tests.Rules;

/// <summary>Runs and scenarios with other consensus rules.</summary>
internal static class SomeRules
{
    public static readonly string[] Names =
        ["broadcast-qc", "finalize-on-qc", "early", "reputation", "unforgiving", "build-late", "all"];

    public static RunSpec Under(this RunSpec spec, string name) => spec.Under(new ConsensusRules
    {
        BroadcastsQc = name is "broadcast-qc" or "early" or "all",
        FinalizesOnQc = name is "finalize-on-qc" or "early" or "all",
        LeaderPenalty = name is "reputation" or "unforgiving" or "all" ? 50UL : 0,
        PenaltyOutlastsVotes = name is "unforgiving" or "all",
        BuildLead = SimDuration.FromMilliseconds(name is "build-late" or "all" ? 25 : 0),
    });

    public static RunSpec Under(this RunSpec spec, ConsensusRules rules) => spec with
    {
        Parameters = spec.Parameters with { Rules = rules },
        ImageParameters = [.. spec.ImageParameters.Select(parameters => parameters with { Rules = rules })],
    };

    /// <summary>The same with nodes that are offline throughout.</summary>
    public static RunSpec Without(this RunSpec spec, params int[] nodes) => spec with
    {
        NodeFaults =
            [new NodeFault.Crash(new Window(SimTime.Zero, SimTime.Never), new NodeSet(spec.Nodes.Count, nodes))],
    };

    /// <summary>All notices of a run that passes every invariant check.</summary>
    public static List<TraceEvent> Trace(this RunSpec spec)
    {
        List<TraceEvent> trace = [];
        Simulation.Run(spec, [new Listener(trace.Add), .. OracleCatalogue.All(spec)]);
        return trace;
    }

    /// <summary>The metrics of a run, after ten views.</summary>
    public static Measurement Measure(this RunSpec spec)
    {
        var observer = new RunObserver(new RunKey("rules", "set", spec.Seed), spec, 10);
        return observer.Measure(Simulation.Run(spec, [observer]));
    }

    /// <summary>The blocks that a node finalizes, with the time of each.</summary>
    public static (Block Block, SimTime At)[] FinalizedBy(this List<TraceEvent> trace, int node) =>
    [
        .. trace.Where(entry => entry.Node.Index == node && entry.Notice is Notice.Finalized)
            .Select(entry => (((Notice.Finalized)entry.Notice).Block, entry.At)),
    ];

    /// <summary>A small scenario with one node offline, and some more keys.</summary>
    public static string Scenario(string keys) => $$"""
        format: 2
        scenarios:
          - name: tiny
            question: Is it better?
            profile: mainnet-2026
            nodes: { consensus: 7, collection: 0, execution: 0, verification: 0, access: 0 }
            epoch: { views: 200, target-view-time: 800ms }
            faults: [ { crash: { nodes: [consensus-007] }, during: 0s.. } ]
            seeds: 1..2
            duration: { epochs: 1 }
            warmup-views: 5
            {{keys}}
        """;
}
