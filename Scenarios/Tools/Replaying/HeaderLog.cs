using System.Text;
using FlowSim.Oracles;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios.Replaying;

/// <summary>A run's block headers, in the format that real access nodes return.</summary>
/// <remarks>A header's timestamp is the leader's local clock when it built the block, not when the controller published
/// it. Nodes accept only timestamps 1 ms to 90 s after the parent's, so the leader clamps its reading to that range.
/// </remarks>
/// <param name="directory">The run's nodes.</param>
internal sealed class HeaderLog(NodeDirectory directory) : IProbe
{
    private static readonly SimDuration MinAfterParent = SimDuration.FromMilliseconds(1);
    private static readonly SimDuration MaxAfterParent = SimDuration.FromSeconds(90);

    /// <summary>The calendar date of simulated time zero.</summary>
    private static readonly DateTime StartDate = new(2026, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private readonly Clocks clocks = new(directory.Spec.NodeFaults);
    private readonly Dictionary<BlockId, SimTime> builtAt = [];
    private readonly List<(Block Block, SimTime Timestamp)> finalized = [];

    /// <summary>The number of blocks finalized so far.</summary>
    public int Count => finalized.Count;

    public void On(in TraceEvent entry)
    {
        if (entry.Notice is Notice.Published published) builtAt.TryAdd(published.Block.Id, published.Ready);
        // Nodes finalize in order and agree, so a block is new exactly when it is higher than all before.
        if (entry.Notice is Notice.Finalized { Block: var block } && builtAt.TryGetValue(block.Id, out SimTime at)
            && (finalized.Count == 0 || block.Height > finalized[^1].Block.Height))
            finalized.Add((block, ComputeTimestamp(block.Proposer, at)));
    }

    /// <summary>Writes CSV with views and leaders, or the REST API's JSON with only heights and times.</summary>
    public void Write(string path) => NewFile.Replace(path, stream =>
    {
        using StreamWriter text = new(stream, new UTF8Encoding(false), leaveOpen: true);
        if (IsCsv(path)) WriteCsv(text);
        else WriteJson(text);
    });

    /// <summary>Rejects a path that ends in neither .csv nor .json.</summary>
    /// <exception cref="ScenarioException">The extension is unsupported.</exception>
    public static void RequireSupportedExtension(string path)
    {
        if (!IsCsv(path) && !path.EndsWith(".json", StringComparison.OrdinalIgnoreCase))
            throw new ScenarioException($"--headers: '{path}' must end in .csv, for heights, times, views and leaders, "
                + "or in .json, for heights and times in the format of the REST API");
    }

    private SimTime ComputeTimestamp(NodeId leader, SimTime at)
    {
        SimTime clockReading = at + clocks.OffsetOf(leader.Index, at);
        return finalized is [.., { Timestamp: var parent }]
            ? SimTime.Min(SimTime.Max(clockReading, parent + MinAfterParent), parent + MaxAfterParent)
            : clockReading;
    }

    private static bool IsCsv(string path) => path.EndsWith(".csv", StringComparison.OrdinalIgnoreCase);

    private void WriteCsv(StreamWriter text)
    {
        text.Write("height,timestamp,view,proposer\n");
        foreach ((Block block, SimTime at) in finalized)
            text.Write(FormattableString.Invariant(
                $"{block.Height.Value},{FormatTimestamp(at)},{block.View.Value},")
                + $"{Quote.Csv(directory.NameOf(block.Proposer))}\n");
    }

    private void WriteJson(StreamWriter text)
    {
        text.Write('[');
        for (int i = 0; i < finalized.Count; i++)
            text.Write(FormattableString.Invariant($"{(i == 0 ? "" : ",")}\n{{\"header\":{{\"height\":\"")
                + FormattableString.Invariant($"{finalized[i].Block.Height.Value}\",\"timestamp\":\"")
                + $"{FormatTimestamp(finalized[i].Timestamp)}\"}}}}");
        text.Write("\n]\n");
    }

    /// <summary>Formats a timestamp in whole milliseconds, as Flow's headers have.</summary>
    private static string FormatTimestamp(SimTime at) => StartDate.AddMilliseconds(at.Nanoseconds / 1_000_000)
        .ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);
}
