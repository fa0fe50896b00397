namespace FlowSim.Tests.Restarting;

/// <summary>A run of a small network of all roles, with its metrics and its trace.</summary>
internal sealed class RestartedNetwork : IProbe
{
    public const string Usual = """
        nodes: { consensus: 4, collection: 4, execution: 3, verification: 4, access: 2 },
        pipeline: { clusters: 1, workload: { rate: 4 }, switches: { ledger: service } }
        """;

    private readonly List<TraceEvent> trace = [];

    public RestartedNetwork(params string[] keys)
    {
        Yaml = "{ format: 2, scenarios: [{ name: restart, profile: mainnet-2026, may-halt: true, "
            + $"question: What does a restart cost,\n{string.Join(",\n", keys)} }}] }}";
        PlannedRun run = Plan.Of(ScenarioFile.Of("restart.yaml", Yaml))[0];
        var observer = new RunObserver(run.Key, run.Spec, run.Scenario.WarmupViews);
        (Spec, Result) = (run.Spec, Simulation.Run(run.Spec, [observer, this]));
        Metrics = observer.Measure(Result);
    }

    public string Yaml { get; }

    public RunSpec Spec { get; }

    public RunResult Result { get; }

    public Measurement Metrics { get; }

    public void On(in TraceEvent entry) => trace.Add(entry);

    public IEnumerable<(double At, string Node, T Notice)> Heard<T>()
        where T : Notice =>
        trace.Where(entry => entry.Notice is T)
            .Select(entry => (entry.At.TotalSeconds, Spec.Nodes[entry.Node.Index].Name, (T)entry.Notice));

    /// <summary>The clients' transactions in the blocks that are sealed by some time.</summary>
    public TransactionId[] SealedOnChain(double seconds)
    {
        Block[] blocks = [.. Heard<Notice.Finalized>().Where(entry => entry.At <= seconds)
            .Select(entry => entry.Notice.Block).DistinctBy(block => block.Id)];
        Height lastSealed = blocks.Max(block => ((Payload.Main)block.Payload!).LastSeal.Height);
        return [.. blocks.Where(block => block.Height <= lastSealed)
            .SelectMany(block => ((Payload.Main)block.Payload!).Guarantees)
            .SelectMany(guarantee => guarantee.Collection.Transactions)
            .Where(transaction => transaction.Call is null).Select(transaction => transaction.Id)];
    }
}
