using System.Text.Json.Nodes;

namespace FlowSim.Tests.Released;

/// <summary>Records of earlier releases, as they are stored and as they are read.</summary>
internal static class MigratedRecord
{
    /// <summary>A record file's JSON, with today's rows.</summary>
    /// <remarks>It also gets the worst two minutes that its whole run implies.</remarks>
    public static JsonNode Stored(string file)
    {
        JsonNode record = JsonNode.Parse(RecordMigration.MigrateText(File.ReadAllText(file)))!;
        if (record["health"] is not { } health) return record;
        if ((double?)health["unsealedShare"] is > 0.1 and var share && !((double?)health["worstLoss"]?[0] > 0.1))
            health["worstLoss"] = new JsonArray(share);
        return record;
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
