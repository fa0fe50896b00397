using System.Text.Json.Nodes;

namespace FlowSim.Tests.Released;

/// <summary>Records of earlier releases, as they are stored and as they are read.</summary>
internal static class MigratedRecord
{
    /// <summary>A record file's JSON, with today's rows.</summary>
    /// <remarks>It also gets the worst two minutes that its whole run implies, and the stalls and the halt that its
    /// other members hold.</remarks>
    public static JsonNode Stored(string file)
    {
        JsonNode record = JsonNode.Parse(RecordMigration.MigrateText(File.ReadAllText(file)))!;
        if (record["health"] is not { } health) return record;
        if ((double?)health["unsealedShare"] is > 0.1 and var share && !((double?)health["worstLoss"]?[0] > 0.1))
            health["worstLoss"] = new JsonArray(share);
        AddMergedStalls(record, Written(Read(file)));
        return record;
    }

    /// <summary>Takes today's list only if that has every stored stall. An upgrade's timeline replaces those of
    /// execution.</summary>
    private static void AddMergedStalls(JsonNode record, JsonNode today)
    {
        if (today["health"]?["stalls"] is not JsonArray merged) return;
        bool keepsAll = (record["health"]!["stalls"]?.AsArray() ?? []).All(stored => (string)stored![0]! is "Execution"
            || merged.Any(row => stored.AsArray().Zip(row!.AsArray(), JsonNode.DeepEquals).All(isEqual => isEqual)));
        if (keepsAll) record["health"]!["stalls"] = merged.DeepClone();
        foreach (string member in (string[])["haltedSince_ns", "awaitedTimeout_ns", "unsealedSince_ns"])
        {
            if (record[member] is null && today[member] is { } value) record[member] = value.DeepClone();
        }
    }

    public static RunRecord Read(string file) => RecordMigration.Read(File.ReadAllBytes(file), default);

    /// <summary>Gives a made-up run the health that its values imply, as if a release without one had stored it.
    /// </summary>
    public static Measurement Complete(Measurement run) => RecordMigration.Complete(run, SimTime.FromSeconds(1_000));

    /// <summary>What was read, as JSON. A health that the migration derived was not stored, and is left out.</summary>
    public static JsonNode Written(RunRecord read)
    {
        Measurement run = read.Measurement;
        if (run.Lacks(NotStored.Symptoms)) read = read with { Measurement = run with { Health = null } };
        return JsonNode.Parse(RecordText.Write(read))!;
    }
}
