using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;

namespace FlowSim.Scenarios.Records;

/// <summary>JSON form of a run's disruptions, as positional arrays.</summary>
internal static class DisruptionJson
{
    public static JsonArray? ToJson(IReadOnlyList<Disruption>? all) => all is null
        ? null : new([.. all.Select(disruption =>
        new JsonArray(disruption.Stage.ToString(), disruption.During.From.Nanoseconds,
            disruption.During.Until?.Nanoseconds, disruption.View,
            disruption.Held.Nanoseconds, disruption.Obstacle.Cause.ToString(), disruption.Obstacle.Height,
            disruption.Obstacle.Index,
            disruption.Obstacle.Timeout.Nanoseconds, new JsonArray([.. disruption.Obstacle.Nodes.Select(node =>
                new JsonArray(node.Name, node.How.ToString(), node.Image))]),
            disruption.WasDiagnosed, disruption.SeenAt.Nanoseconds, disruption.Obstacle.Faults.ToString(),
            ToJson(disruption.OfExecution), disruption.Obstacle.IsExecuted))]);

    public static IReadOnlyList<Disruption>? Read(JsonElement? rows) =>
        rows is { } known ? [.. known.EnumerateArray().Select(One)] : null;

    private static Disruption One(JsonElement row)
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
