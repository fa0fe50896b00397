namespace FlowSim.Scenarios.Evidence.Benching;

/// <summary>
/// The terminal's wording of a benchmark report. The JSON report keeps the wording of earlier releases.
/// </summary>
internal static class BenchText
{
    public static readonly IReadOnlyList<string> Method =
    [
        "Network: profile mainnet-2024 (default latency, jitter and processing times), consensus nodes only.",
        "  The timeout is 2.5 s without faults, so that no node times out; otherwise flow-go's default.",
        "A message is one proposal, vote or timeout object delivered to one other node.",
        "  Blocks are finalized blocks; checks are the invariant checks. Broadcasts use direct delivery.",
        "CPU time is user plus system time of the process, including JIT compilation, garbage collection",
        "  and setup. Every run collects metrics.",
        "Values are the median (min..max) of interleaved repeats; repeat r uses seed r.",
        "Heap and RSS are sampled every 64 blocks; live heap is measured after a final full collection.",
        "  RSS includes memory left from earlier runs in the process.",
    ];

    public static string TitleOf(BenchTable table) => table.Name switch
    {
        "healthy" => "Consensus nodes only, no faults",
        "offline" => "Consensus nodes only, 15 % offline",
        "shipped" => "No faults, flow-go's default flags: some distant nodes time out in the longest views",
        "memory" => "Memory use by run length, checks on",
        "hold" => "Event queue only (one dequeue and one enqueue per event); ratios are to 1,000 pending events",
        "roles" => "All five roles with each profile's transaction load, checks on",
        "answers" => "End to end: 'flowsim run' on a template with one worker, including process start",
        "whole-week" => "A full week of mainnet, checks on",
        "parallel" => "Two parallel runs (94 nodes, checks on), and two bare event loops",
        _ => table.Title,
    };

    public static string HeadingOf(string column) => column switch
    {
        "oracles" => "checks",
        "decisions" => "blocks",
        "CPU us/decision" => "CPU us/block",
        "world" => "profile",
        "file" => "template",
        "CPU-s/answer" => "CPU-s",
        "pending" => "pending events",
        "views run" => "views simulated",
        "at once" => "in parallel",
        _ => column,
    };
}
