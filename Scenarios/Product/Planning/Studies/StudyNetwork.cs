using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Planning;

/// <summary>The delivery mode of an upgrade study.</summary>
internal static class StudyNetwork
{
    /// <summary>Selects gossip unless the scenario or its profile names a mode.</summary>
    public static YamlMapping WithGossip(YamlMapping scenario, Profile profile, Place at)
    {
        string network = WorldFormat.Network.Key;
        if (NamesMode(scenario.Find(network)) || NamesMode(profile.World.Find(network))) return scenario;
        YamlNode gossip = StudyExpansion.Parse(at, $"{{ {NetworkFormat.Broadcast.Key}: gossip }}");
        return scenario.With(network, Layers.Merged(NetworkFormat.Section, at, gossip, scenario.Find(network)));
    }

    private static bool NamesMode(YamlNode? network) =>
        (network as YamlMapping)?.Find(NetworkFormat.Broadcast.Key) is not null;
}
