using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores how a run's latency behaved before, during and after a change, such as an upgrade, in its record. To
/// keep records small, each object is a JSON array of its fields in order.</summary>
internal static class ChangeJson
{
    public static JsonArray? ToJson(LatencyAroundChange? latency) => latency is null ? null : new(
        new JsonArray([.. latency.Steps.Select(ToRow)]),
        new JsonArray(ToRow(latency.Phases.Before), ToRow(latency.Phases.During), ToRow(latency.Phases.After)),
        new JsonArray([.. latency.Measures.Select(ToRow)]),
        latency.SecondsPerPoint,
        new JsonArray([.. latency.Curves.Select(ToRow)]),
        latency.ParametersChangedAt);

    public static LatencyAroundChange? Read(JsonElement? stored)
    {
        if (stored is not { } row) return null;
        JsonElement phases = row[1];
        return new LatencyAroundChange(
            Steps: [.. row[0].EnumerateArray().Select(ReadPeriod).OfType<RunPeriod>()],
            Phases: new ChangePhases(ReadPeriod(phases[0]), ReadPeriod(phases[1]), ReadPeriod(phases[2])),
            Measures: [.. row[2].EnumerateArray().Select(ReadPhaseValues)],
            SecondsPerPoint: row[3].GetInt32(),
            Curves: [.. row[4].EnumerateArray().Select(ReadCurve)])
        { ParametersChangedAt = IsNull(row[5]) ? null : row[5].GetDouble() };
    }

    private static JsonArray? ToRow(RunPeriod? period) => period is null ? null : new(period.From, period.Until);

    private static JsonArray ToRow(PhaseValues values) =>
        new((int)values.Measure, ToRow(values.Before), ToRow(values.During), ToRow(values.Peak), ToRow(values.After));

    private static JsonArray? ToRow(CensoredValue? mean) =>
        mean is { } known ? new(known.Value, (int)known.Censoring) : null;

    private static JsonArray ToRow(MeasureCurve curve) =>
        new((int)curve.Measure, new JsonArray([.. curve.Thousandths.Select(point => (JsonNode?)point)]));

    private static RunPeriod? ReadPeriod(JsonElement row) =>
        IsNull(row) ? null : new RunPeriod(row[0].GetDouble(), row[1].GetDouble());

    private static PhaseValues ReadPhaseValues(JsonElement row) =>
        new((ChangeMeasure)row[0].GetInt32(), ReadMean(row[1]), ReadMean(row[2]), ReadMean(row[3]), ReadMean(row[4]));

    private static CensoredValue? ReadMean(JsonElement row) =>
        IsNull(row) ? null : new CensoredValue(row[0].GetDouble(), (CensoringKind)row[1].GetByte());

    private static MeasureCurve ReadCurve(JsonElement row) => new((ChangeMeasure)row[0].GetInt32(),
        [.. row[1].EnumerateArray().Select(point => IsNull(point) ? (int?)null : point.GetInt32())]);

    private static bool IsNull(JsonElement value) => value.ValueKind is JsonValueKind.Null;
}
