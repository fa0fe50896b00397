using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Statistics;

namespace FlowSim.Scenarios.Records;

/// <summary>Stores how a run's latency behaved before, during and after a change, such as an upgrade, in its record. To
/// keep records small, each object is a JSON array of its fields in order.</summary>
internal static class ChangeJson
{
    public static JsonArray? ToJson(LatencyAroundChange? latency) => latency is null ? null : new(
        new JsonArray([.. latency.Steps.Select(Row)]),
        new JsonArray(Row(latency.Phases.Before), Row(latency.Phases.During), Row(latency.Phases.After)),
        new JsonArray([.. latency.Measures.Select(Row)]),
        latency.Seconds,
        new JsonArray([.. latency.Curves.Select(Row)]),
        latency.ParametersChangedAt);

    public static LatencyAroundChange? Read(JsonElement? stored)
    {
        if (stored is not { } row) return null;
        JsonElement phases = row[1];
        return new LatencyAroundChange(
            Steps: [.. row[0].EnumerateArray().Select(PeriodOf).OfType<RunPeriod>()],
            Phases: new ChangePhases(PeriodOf(phases[0]), PeriodOf(phases[1]), PeriodOf(phases[2])),
            Measures: [.. row[2].EnumerateArray().Select(ValuesOf)],
            Seconds: row[3].GetInt32(),
            Curves: [.. row[4].EnumerateArray().Select(CurveOf)])
        { ParametersChangedAt = IsNull(row[5]) ? null : row[5].GetDouble() };
    }

    private static JsonArray? Row(RunPeriod? period) => period is null ? null : new(period.From, period.Until);

    private static JsonArray Row(PhaseValues values) =>
        new((int)values.Measure, Row(values.Before), Row(values.During), Row(values.Peak), Row(values.After));

    private static JsonArray? Row(CensoredValue? mean) =>
        mean is { } known ? new(known.Value, (int)known.Censoring) : null;

    private static JsonArray Row(MeasureCurve curve) =>
        new((int)curve.Measure, new JsonArray([.. curve.Thousandths.Select(point => (JsonNode?)point)]));

    private static RunPeriod? PeriodOf(JsonElement row) =>
        IsNull(row) ? null : new RunPeriod(row[0].GetDouble(), row[1].GetDouble());

    private static PhaseValues ValuesOf(JsonElement row) =>
        new((ChangeMeasure)row[0].GetInt32(), MeanOf(row[1]), MeanOf(row[2]), MeanOf(row[3]), MeanOf(row[4]));

    private static CensoredValue? MeanOf(JsonElement row) =>
        IsNull(row) ? null : new CensoredValue(row[0].GetDouble(), (CensoringKind)row[1].GetByte());

    private static MeasureCurve CurveOf(JsonElement row) => new((ChangeMeasure)row[0].GetInt32(),
        [.. row[1].EnumerateArray().Select(point => IsNull(point) ? (int?)null : point.GetInt32())]);

    private static bool IsNull(JsonElement value) => value.ValueKind is JsonValueKind.Null;
}
