using FlowSim.Scenarios.Format;
using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios;

/// <summary>Restores the values and assumptions that a profile had in the release whose runs are being read.</summary>
internal static class ProfileMigration
{
    /// <param name="isUserProfile">Whether it is a user's file, which is stored with the plan.</param>
    /// <param name="isForStudy">Whether an <c>upgrade-study</c> uses it.</param>
    public static Profile Migrate(Profile profile, bool isUserProfile, bool isForStudy) =>
        RestoreBroadcast(isUserProfile ? profile : RestoreApprovals(profile), isUserProfile, isForStudy);

    private static Profile RestoreApprovals(Profile profile)
    {
        if (!OldPlanning.RequiresApprovalsEverywhere) return profile;
        string key = ModelFormat.Pipeline.Key;
        if (profile.Model.Find(key) is not YamlMapping pipeline) return profile;
        return profile with
        {
            Model = profile.Model.With(key, pipeline.With(ApprovalsFormat.UsualShare.Key, null)),
            Assumed = [.. profile.Assumed.Select(assumption => assumption.Name is { Text: "approvals", At: var at }
                ? assumption with { Instead = [NoneOnSomeNodes(at)] }
                : assumption)],
        };

        ModelVariant NoneOnSomeNodes(SourcePosition at)
        {
            YamlMapping entry = Yaml.Mapping(("of", Yaml.Mapping(("role", "consensus"), ("share", "30%"))),
                ("switches", ApprovalsFormat.RequiringNone(at)));
            YamlMapping keys = Yaml.Mapping((key, Yaml.Mapping((OwnSwitchesFormat.Key.Key, Yaml.List(entry)))));
            return new ModelVariant(new YamlScalar(at, "none-on-some-nodes", IsQuoted: false),
                (YamlMapping)Yaml.At(at, keys)!, Faults: [], Liars: []);
        }
    }

    /// <summary>Releases before 0.13.0 delivered messages directly, but by gossip in upgrade studies and in
    /// <c>mainnet-2026</c>.</summary>
    private static Profile RestoreBroadcast(Profile profile, bool isUserProfile, bool isForStudy)
    {
        if (!OldPlanning.BroadcastsDirectly) return profile;
        string[] broadcastPath = [ModelFormat.Network.Key, NetworkFormat.Broadcast.Key];
        // Of the built-in profiles, only mainnet-2026 set the key itself.
        bool setsBroadcast = isUserProfile ? KeyPath.Values(profile.Model, string.Join('.', broadcastPath)).Any()
            : profile.Name is "mainnet-2026";
        if (setsBroadcast) return profile;
        return profile with
        {
            Model = profile.Model.Put(Yaml.At(profile.Model.At, isForStudy ? "gossip" : "direct"), broadcastPath),
            Assumed = isUserProfile ? profile.Assumed : [.. profile.Assumed.Select(MigrateAssumption)],
        };

        // The variants of a profile with direct delivery switched gossip on.
        Assumption MigrateAssumption(Assumption assumption) => assumption.Name.Text switch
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

        ModelVariant WithGossip(ModelVariant variant, string name) => new(
            new YamlScalar(variant.Name.At, name, IsQuoted: false),
            variant.Model.Put(Yaml.At(variant.Model.At, "gossip"), broadcastPath), Faults: [], Liars: []);
    }
}
