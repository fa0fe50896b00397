using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios;

/// <summary>Gives a profile as the release whose runs are being read had it.</summary>
internal static class ProfileMigration
{
    /// <param name="isOwn">Whether it is a user's file, which is stored with the plan.</param>
    /// <param name="isForStudy">Whether an <c>upgrade-study</c> uses it.</param>
    public static Profile Migrate(Profile profile, bool isOwn, bool isForStudy)
    {
        if (!OldPlanning.BroadcastsDirectly) return profile;
        string[] path = [ModelFormat.Network.Key, NetworkFormat.Broadcast.Key];
        bool namedMode = isOwn ? KeyPath.Values(profile.Model, string.Join('.', path)).Any()
            : profile.Name is "mainnet-2026";
        if (namedMode) return profile;
        return profile with
        {
            Model = profile.Model.Put(Yaml.At(profile.Model.At, isForStudy ? "gossip" : "direct"), path),
            Assumed = isOwn ? profile.Assumed : [.. profile.Assumed.Select(Migrate)],
        };

        // The variants of a profile with direct delivery switched gossip on.
        Assumption Migrate(Assumption assumption) => assumption.Name.Text switch
        {
            "broadcast" => assumption with
            {
                Because = "this profile delivered directly, and flow-go relays through GossipSub",
                Instead = [.. assumption.Instead.Select(variant => WithGossip(variant, "gossip"))],
            },
            "gossip-hop" => assumption with
            {
                Instead = [.. assumption.Instead.Select(variant => WithGossip(variant, variant.Name.Text))],
            },
            _ => assumption,
        };

        ModelVariant WithGossip(ModelVariant variant, string name) => new(new YamlScalar(variant.Name.At, name, false),
            variant.Model.Put(Yaml.At(variant.Model.At, "gossip"), path), [], []);
    }
}
