using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Network;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores a run's gossip failures in its record: a partitioned mesh, a message too large to publish, and
/// relaying that exceeded a node's uplink. Each is an array that begins with its time.</summary>
internal static class GossipJson
{
    private const string SplitMeshKey = "split";
    private const string OversizedKey = "oversized";
    private const string UplinkKey = "uplink";

    /// <summary>Returns null if the run had no gossip failure.</summary>
    public static JsonObject? ToJson(Measurement run)
    {
        JsonObject failures = [];
        if (run.SplitMesh is { } mesh) failures[SplitMeshKey] = new JsonArray(mesh.Since.Nanoseconds, mesh.Topic);
        if (run.Oversized is { } message)
            failures[OversizedKey] = new JsonArray(message.Since.Nanoseconds, message.Kind.ToString(), message.Bytes);
        if (run.ExceededUplink is { } rate)
            failures[UplinkKey] = new JsonArray(rate.Since.Nanoseconds, rate.BitsPerSecond);
        return failures.Count > 0 ? failures : null;
    }

    public static SplitMesh? ReadSplitMesh(JsonElement? failures) => FindRow(failures, SplitMeshKey) is { } row
        ? new SplitMesh(new SimTime(row[0].GetInt64()), row[1].GetString()!)
        : null;

    public static OversizedMessage? ReadOversizedMessage(
        JsonElement? failures) => FindRow(failures, OversizedKey) is { } row
        ? new OversizedMessage(
            new SimTime(row[0].GetInt64()), Enum.Parse<MessageKind>(row[1].GetString()!), row[2].GetInt64())
        : null;

    public static RelayRate? ReadExceededUplink(JsonElement? failures) =>
        FindRow(failures, UplinkKey) is { } row ? new RelayRate(new SimTime(row[0].GetInt64()), row[1].GetInt64())
            : null;

    private static JsonElement? FindRow(JsonElement? failures, string name) =>
        failures is { } json && json.TryGetProperty(name, out JsonElement row) ? row : null;
}
