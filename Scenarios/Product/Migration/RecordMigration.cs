using System.Text.Json.Nodes;
using FlowSim.Analysis.Measures;
using FlowSim.Analysis.Metrics;
using FlowSim.Analysis.Statistics;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios;

/// <summary>Reads the run records of every release as today's, each with a list of what it lacks.</summary>
/// <remarks>Releases up to 0.12.0 added members without changing the format's number. So only here does a missing
/// member tell which release wrote a record.</remarks>
internal static class RecordMigration
{
    /// <summary>The formats of shard files with the rows of record formats 3, 4 and 5.</summary>
    public const string ShardFormat1 = "flowsim-shard/1", ShardFormat2 = "flowsim-shard/2",
        ShardFormat3 = "flowsim-shard/3";

    private const string Format1 = "flowsim-run/1", Format3 = "flowsim-run/3", Format4 = "flowsim-run/4",
        Format5 = "flowsim-run/5";

    /// <summary>Parses a record file.</summary>
    /// <param name="key">The scenario, set and seed for a record that does not store its own.</param>
    /// <exception cref="InvalidDataException">The bytes are damaged or of an unknown format.</exception>
    public static RunRecord Read(byte[] bytes, RunKey key) => RecordText.Read(bytes, key, format => format switch
    {
        Format1 => Complete(FirstRecord.Read(JsonNode.Parse(bytes)!.AsObject()), format),
        Format3 or Format4 or Format5 => Complete(
            MigrateRows(JsonNode.Parse(bytes)!, format).Deserialize(RecordJson.Default.RunJson)!.ToRecord(key), format),
        _ => null,
    });

    /// <summary>Decodes a run of a shard file.</summary>
    public static RunRecord Read(StoredRun run, RunKey key)
    {
        string? format = run.FileFormat switch
        {
            ShardFormat1 => Format3,
            ShardFormat2 => Format4,
            ShardFormat3 => Format5,
            _ => null,
        };
        if (format is null) return run.Decoder.Read(run.Id, run.Packed, key);
        JsonNode json = MigrateRows(JsonNode.Parse(PackedRun.Decompress(run.Packed))!, format);
        return Complete(run.Decoder.Read(run.Id, json.Deserialize(RecordJson.Default.JsonElement), key), format);
    }

    /// <summary>The text of a record with today's rows, so that it can be compared with one of this build.</summary>
    public static string MigrateText(string record)
    {
        JsonNode json = JsonNode.Parse(record)!;
        return (string?)json["format"] is (Format3 or Format4 or Format5) and var format
            ? MigrateRows(json, format).ToJsonString()
            : record;
    }

    /// <summary>Gives a run of a format before 5 today's values and health, and lists its gaps.</summary>
    public static Measurement Complete(Measurement stored, SimTime end)
    {
        Measurement run = stored;
        // Releases before 0.9.0 stored this 0 for a schedule that they did not judge.
        if (run[ScheduleDrift.OffSchedule.Name] is 0 && run[ScheduleDrift.Drift.Name] is null)
            run = run with { Values = [.. run.Values.Where(value => value.Name != ScheduleDrift.OffSchedule.Name)] };
        run = run.WithUnobservedZerosCensored();
        return NodeMigration.Migrate(StallMigration.Migrate(run with
        {
            Health = HealthMigration.Migrate(run, end),
            NotStoredParts = [.. FindGaps(run), .. HealthMigration.FindGaps(run)],
        }));
    }

    private static RunRecord Complete(RunRecord record, string format) => format is Format5
        ? record with
        {
            Measurement = NodeMigration.Migrate(WithoutClientWaits(StallMigration.Migrate(record.Measurement))),
        }
        : record with { Measurement = Complete(record.Measurement, new SimTime(record.EndedAtNanoseconds)) };

    /// <summary>0.13.0 ended a wait when the chain sealed it, although its client could learn that much later, and
    /// counted no refused or lost transaction as slow.</summary>
    private static Measurement WithoutClientWaits(Measurement run) => run.Health?.LongestWaits is null
        ? run
        : run with { NotStoredParts = [.. run.NotStoredParts, NotStored.LongestWaits] };

    private static JsonNode MigrateRows(JsonNode run, string format)
    {
        if (format is Format3) MigrateToFormat4(run);
        if (format is Format3 or Format4) MigrateToFormat5(run);
        StallMigration.MigrateRows(run);
        // The longest waits gained the flag for one that is still open.
        (run["health"]?["longestWaits"] as JsonArray)?.Add((JsonNode)false);
        return run;
    }

    private static void MigrateToFormat5(JsonNode run)
    {
        // The row of periods gained a final list.
        (run["periods"] as JsonArray)?.Add((JsonNode)new JsonArray());
        if (run["health"] is not JsonObject health || health["worstLoss"] is not JsonArray loss) return;

        // These formats stored the worst two minutes as their first second, and their failed and submitted
        // transactions.
        (long fromSecond, long failed, long submitted) = ((long)loss[0]!, (long)loss[1]!, (long)loss[2]!);
        health["worstLoss"] = failed == 0 ? new JsonArray((JsonNode)0.0) : new JsonArray(failed / (double)submitted,
            SimTime.FromSeconds(fromSecond).Nanoseconds,
            SimTime.FromSeconds(fromSecond + SecondRange.WindowSeconds).Nanoseconds);
    }

    private static void MigrateToFormat4(JsonNode run)
    {
        PadDisruptions(run["disruptions"]);
        // The load's seventh number was only for releases before 0.11.0.
        const int ObsoleteCell = 6;
        if (run["health"]?["load"] is JsonArray load) load.RemoveAt(ObsoleteCell);
        if (run["periods"] is not JsonArray periods) return;

        // The seventh cell here is a flag that ordered columns. The last one, the seconds to catch up, was optional.
        const int CellsWithoutCatchUp = 7;
        periods.RemoveAt(ObsoleteCell);
        if (periods.Count == CellsWithoutCatchUp) periods.Add((JsonNode?)null);
    }

    /// <summary>Pads rows of disruptions to today's 15 cells. Before 0.11.0 they had 12, without the faults and the
    /// nested disruptions of execution. Later ones lack only the final flag.</summary>
    private static void PadDisruptions(JsonNode? disruptions)
    {
        const int OldestCellCount = 12, NestedDisruptionsCell = 13;
        foreach (JsonArray row in disruptions?.AsArray().Select(json => json!.AsArray()) ?? [])
        {
            JsonNode?[] missingCells = [nameof(FaultKinds.None), null, false];
            foreach (JsonNode? cell in missingCells[(row.Count - OldestCellCount)..]) row.Add(cell);
            PadDisruptions(row[NestedDisruptionsCell]);
        }
    }

    private static IEnumerable<NotStored> FindGaps(Measurement run)
    {
        if (run is { Upgrade: not null, Divergence: null }) yield return NotStored.DivergenceCases;
        if (run.Divergence?.Cases.Any(nodeCase => nodeCase.Group is null) is true) yield return NotStored.CaseStates;
        if (run.Views.Rows is [_, ..] rows && rows.All(row => row.Timeouts is null))
            yield return NotStored.ControllerTerms;
        if (run.Disruptions is null) yield return NotStored.Causes;
        if (run.Disruptions is null && run[BlockShares.LowestShare.Name] is null) yield return NotStored.BlockShares;
        if (run.Budget is null && run[PipelineMetrics.Unsealed.Name] is not null) yield return NotStored.LatencyBudget;
        if (run.Periods is null) yield return NotStored.Periods;
        if (run.IsDisturbed) yield return NotStored.WorstPeriod;
        if (CountsUnfinishedAsLatency(run)) yield return NotStored.UnfinishedWaits;
    }

    /// <summary>Whether the run's latency curves include unfinished transactions at their age, as they did before
    /// 0.11.0.</summary>
    private static bool CountsUnfinishedAsLatency(Measurement run)
    {
        if (WaitCurve.Of(run.Periods?.PackedCurves, LatencyKind.ToFinality) is not { UnfinishedShares: null })
            return false;
        return run[PipelineMetrics.Unsealed.Name] > 0
            || run.Periods!.Values.Any(
                value => value is { Censoring: not CensoringKind.None, Name: not RunPeriods.RecoveryLength });
    }
}
