namespace FlowSim.Scenarios.Evidence.Benching;

/// <summary>The terminal's wording of a benchmark report. The JSON report keeps its released values.</summary>
internal static class BenchText
{
    public static readonly IReadOnlyList<string> Method =
    [
        "Network: profile mainnet-2024 (default latency, jitter and processing times), consensus nodes only.",
        "  The timeout is 2.5 s without faults, so that no node times out; otherwise flow-go's default.",
        "A message is one proposal, vote or timeout object delivered to one other node.",
        "  A decision is a finalized block. Oracles are the invariant checks.",
        "CPU time is user plus system time of the process, including JIT compilation, garbage collection",
        "  and setup. Every run collects metrics.",
        "Values are the median (min..max) of interleaved repeats; repeat r uses seed r.",
        "Heap and RSS are sampled every 64 decisions; live heap is measured after a final full collection.",
        "  RSS includes memory left from earlier runs in the process.",
    ];

    public static string TitleOf(BenchTable table) => table.Name switch
    {
        "healthy" => "Consensus nodes only, no faults",
        "offline" => "Consensus nodes only, 15 % offline",
        "shipped" => "No faults, flow-go's default flags: some distant nodes time out in the longest views",
        "memory" => "Memory use by run length, oracles on",
        "hold" => "Event queue only (one dequeue and one enqueue per event); ratios are to 1,000 pending events",
        "answers" => "End to end: 'flowsim run' on a template with one worker, including process start",
        "whole-week" => "A full week of mainnet, oracles on",
        "parallel" => "Two parallel runs (94 nodes, oracles on), and two bare event loops",
        _ => table.Title,
    };
}
