using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios;

/// <summary>The values that stored studies of earlier releases imposed on their profile.</summary>
internal static class StudyMigration
{
    /// <summary>The <c>pipeline</c> sections that such a study merged below the scenario's own, the lowest first: a
    /// fixed load and ledger, and then a user's profile. Null for a study of this release.</summary>
    /// <param name="userProfilePipeline">The <c>pipeline</c> of a user's profile; null for a built-in one.</param>
    public static YamlNode?[]? OldPipelineLayers(SourcePosition position, long clusters, YamlNode? userProfilePipeline)
    {
        if (!OldPlanning.OverridesPipeline) return null;
        YamlMapping imposed = Yaml.Mapping(("clusters", clusters), ("workload", Yaml.Mapping(("rate", 0.5))),
            ("switches", Yaml.Mapping(("ledger", "service"))));
        return [Yaml.At(position, imposed), userProfilePipeline];
    }
}
