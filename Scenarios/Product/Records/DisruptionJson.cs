using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores a run's disruptions, which are its stalls with what blocked progress, in its record. To keep records
/// small, each is a JSON array of its fields.</summary>
internal static class DisruptionJson
{
    public static JsonArray? ToJson(IReadOnlyList<Disruption>? disruptions) =>
        disruptions is null ? null : new([.. disruptions.Select(ToRow)]);

    private static JsonArray ToRow(Disruption disruption)
    {
        Blocker blocker = disruption.Obstacle;
        return new JsonArray(
            /* 0 */ disruption.Stage.ToString(), disruption.During.From.Nanoseconds,
            /* 2 */ disruption.During.Until?.Nanoseconds, disruption.View, disruption.Held.Nanoseconds,
            /* 5 */ blocker.Cause.ToString(), blocker.Height, blocker.Index, blocker.Timeout.Nanoseconds,
            /* 9 */ new JsonArray([.. blocker.Nodes.Select(node =>
                new JsonArray(node.Name, node.How.ToString(), node.Image))]),
            /* 10 */ disruption.WasDiagnosed, disruption.SeenAt.Nanoseconds, blocker.Faults.ToString(),
            /* 13 */ ToJson(disruption.OfExecution), blocker.IsExecuted);
    }

    public static IReadOnlyList<Disruption>? Read(JsonElement? rows) =>
        rows is { } array ? [.. array.EnumerateArray().Select(ReadRow)] : null;

    private static Disruption ReadRow(JsonElement row)
    {
        SimTime? until = row[2].ValueKind is JsonValueKind.Null ? null : new SimTime(row[2].GetInt64());
        Blocker blocker = new(Enum.Parse<StallCause>(row[5].GetString()!), row[6].GetUInt64(),
            [.. row[9].EnumerateArray().Select(node => new InvolvedNode(string.Intern(node[0].GetString()!),
                Enum.Parse<NodeStallState>(node[1].GetString()!), node[2].GetString()))])
        {
            Index = row[7].GetInt32(),
            Timeout = new SimDuration(row[8].GetInt64()),
            Faults = Enum.Parse<FaultKinds>(row[12].GetString()!),
            IsExecuted = row[14].GetBoolean(),
        };
        return new Disruption(Enum.Parse<StalledStage>(row[0].GetString()!),
            new Outage(new SimTime(row[1].GetInt64()), until), row[3].GetUInt64(), blocker,
            new SimDuration(row[4].GetInt64()))
        {
            WasDiagnosed = row[10].GetBoolean(),
            SeenAt = new SimTime(row[11].GetInt64()),
            OfExecution = row[13].ValueKind is JsonValueKind.Array ? Read(row[13]) : null,
        };
    }
}
