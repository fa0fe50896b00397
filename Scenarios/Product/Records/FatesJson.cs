using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores what became of a run's transactions in its record: how many were sealed, are under way or were lost,
/// and how many latencies never ended because of a refusal or loss. To keep records small, each object is a JSON array
/// of its fields in order.</summary>
internal static class FatesJson
{
    public static JsonArray ToJson(TransactionFates fates) => new(fates.Sealed, fates.UnderWay,
        new JsonArray([.. fates.Losses.Select(ToRow)]), new JsonArray([.. fates.EndlessLatencies.Select(ToRow)]));

    public static TransactionFates Read(JsonElement row) =>
        new(row[0].GetInt64(), row[1].GetInt64(), [.. row[2].EnumerateArray().Select(ReadLoss)])
        {
            EndlessLatencies = [.. row[3].EnumerateArray().Select(ReadLatency)],
        };

    private static JsonArray ToRow(Loss loss) => new(loss.Reason.ToString(), loss.Count);

    private static JsonArray ToRow(EndlessLatency latency) =>
        new((int)latency.Kind, (int?)latency.Period, latency.Waits.Total, latency.Waits.Refused, latency.Waits.Lost);

    private static Loss ReadLoss(JsonElement row) =>
        new(Enum.Parse<LossReason>(row[0].GetString()!), row[1].GetInt64());

    private static EndlessLatency ReadLatency(JsonElement row) => new((LatencyKind)row[0].GetByte(),
        row[1].ValueKind is JsonValueKind.Null ? null : (Period)row[1].GetByte(),
        new EndlessWaits(row[2].GetInt64(), row[3].GetInt64(), row[4].GetInt64()));
}
