using System.Text.Json.Nodes;
using FlowSim.Scenarios.Records;

namespace FlowSim.Scenarios;

/// <summary>Reads the stored plans of every release as today's.</summary>
internal static class PlanMigration
{
    /// <summary>A plan's JSON in today's format; null for an unknown format.</summary>
    public static string? Migrate(string format, string json)
    {
        if (format is StoredPlan.Format) return json;
        if (format is not "flowsim-plan/1") return null;

        // Format 1 names no release, so assume the last one that wrote it. StoredReading recognizes the earlier ones by
        // their build hashes.
        JsonNode plan = JsonNode.Parse(json)!;
        plan["release"] = "0.12.0";
        return plan.ToJsonString();
    }
}
