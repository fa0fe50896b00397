using FlowSim.Epochs;
using FlowSim.ProtocolState;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// The <c>protocol</c> section: blocks commit to a protocol state, and on-chain events define the epochs.
/// </summary>
internal static class ProtocolFormat
{
    private const long MaxViews = 100_000_000;

    private static readonly Settings<ProtocolSpec> Settings =
        new(new ProtocolSpec { StakingViews = 0, DkgPhaseViews = 0 });

    private static readonly Setting<ProtocolSpec> DkgAgreement = Settings.Optional("dkg-agreement", Applies.WithDkg,
        Scalars.Percent,
        "DKG success threshold: more than this share of the participants, and always more than half, must submit the "
        + "same result, or the network enters epoch fallback mode. Mainnet uses 70% (85% before November 2023).",
        spec => spec.DkgAgreementPerMillion, (spec, share) => spec with { DkgAgreementPerMillion = share });

    private static readonly Setting<ProtocolSpec> SafetyThreshold = Settings
        .Optional("safety-threshold", Applies.Always,
        Scalars.WholeNumberIn(1, MaxViews),
        "Finalization safety threshold: the next epoch must be committed this many views before the current one ends. "
        + "Mainnet uses the default.",
        spec => (long)spec.SafetyThreshold, (spec, views) => spec with { SafetyThreshold = (ulong)views });

    private static readonly Setting<ProtocolSpec> ExtensionViews = Settings.Optional("extension-views", Applies.Always,
        Scalars.WholeNumberIn(1, MaxViews),
        "Length of an epoch extension in epoch fallback mode, in views; at least twice the safety threshold. Mainnet "
        + "uses the default.",
        spec => (long)spec.ExtensionViews, (spec, views) => spec with { ExtensionViews = (ulong)views });

    private static readonly Setting<ProtocolSpec> AccessFailover = Settings.Optional("access-failover", Applies.WithDkg,
        Choices.Define("a failover rule", [("in-order", false), ("alternate", true)]),
        "Which access node a DKG or root QC call takes after two failures: alternate, only the one that worked last "
        + "and its successor, as in flow-go; or in-order, each in turn.",
        spec => spec.Dkg.Posting.Alternates, WithFailover,
        gap: new("access-failover: in-order", Clause: null,
            run => run.Protocol is { Dkg.Posting.Alternates: false } && !OldPlanning.FailsOverInOrder));

    internal static readonly IReadOnlyList<Setting<ProtocolSpec>> ScalarSettings =
    [
        Settings.Required("staking-views", Applies.Always, Scalars.WholeNumberIn(1, MaxViews),
            "Views in the staking phase, after which the setup of the next epoch starts.",
            spec => (long)spec.StakingViews, (spec, views) => spec with { StakingViews = (ulong)views }),
        Settings.Required("dkg-phase-views", Applies.Always, Scalars.WholeNumberIn(1, MaxViews),
            "Views in each of the three DKG phases.",
            spec => (long)spec.DkgPhaseViews, (spec, views) => spec with { DkgPhaseViews = (ulong)views }),
        DkgAgreement, SafetyThreshold, ExtensionViews,
        Settings.Optional("ejection", Applies.WithEjection, Choices.Define("an activation rule",
            [
                ("at-next-phase", EjectionRule.AtNextPhase), ("at-seal", EjectionRule.AtSeal),
                ("at-switchover", EjectionRule.AtSwitchover),
            ]),
            "When nodes start to drop all messages from an ejected node: at-next-phase, at the next epoch phase, as in "
            + "flow-go; at-seal, once the ejection is finalized; or at-switchover, as before the dynamic protocol "
            + "state.",
            spec => spec.Ejection, (spec, rule) => spec with { Ejection = rule },
            gap: new("ejection: at-seal", Clause: null, run => run.Protocol?.Ejection is EjectionRule.AtSeal)),
        Settings.Optional("join-phase", Applies.WithJoiners, Choices.Define("an epoch phase",
                [("at-once", JoinPhase.AtOnce), ("setup", JoinPhase.Setup), ("committed", JoinPhase.Committed)]),
            "The earliest phase of the preceding epoch from which a joining node accepts a snapshot. Epoch fallback "
            + "mode counts as the latest. Except with at-once, a node exits if its snapshot does not list it.",
            spec => spec.Joining.Phase, (spec, phase) => spec with { Joining = spec.Joining with { Phase = phase } }),
        Settings.Optional("join-poll-interval", Applies.WithJoiners,
            Scalars.Duration(SimDuration.FromSeconds(1), SimDuration.FromSeconds(3600)),
            "How often a joining node polls for a snapshot until it gets one from that phase.",
            spec => spec.Joining.PollInterval,
            (spec, interval) => spec with { Joining = spec.Joining with { PollInterval = interval } }),
        Settings.Optional("require-beacon-key", Applies.Always, Scalars.Truth,
            "Whether a consensus node refuses to start without its random beacon key for the current epoch.",
            spec => spec.Dkg.RequireBeaconKey,
            (spec, isOn) => spec with { Dkg = spec.Dkg with { RequireBeaconKey = isOn } }),
        AccessFailover,
        Settings.Optional("dkg-retries", Applies.WithDkg, Scalars.WholeNumberIn(0, 100),
            "How often a private DKG message is resent.", spec => spec.Dkg.Shares.Retries ?? 0,
            (spec, count) => WithShareBackoff(spec, spec.Dkg.Shares with { Retries = (int)count })),
        Settings.Optional("dkg-retry-wait", Applies.WithDkg,
            Scalars.Duration(SimDuration.FromMilliseconds(1), SimDuration.FromSeconds(600)),
            "First retry delay of a private DKG message.", spec => spec.Dkg.Shares.FirstWait,
            (spec, wait) => WithShareBackoff(spec, spec.Dkg.Shares with { FirstWait = wait })),
        Settings.Optional("dkg-retry-jitter-percent", Applies.WithDkg, Scalars.WholeNumberIn(1, 100),
            "Jitter of the retry delays, in percent.", spec => spec.Dkg.Shares.JitterPercent,
            (spec, percent) => WithShareBackoff(spec, spec.Dkg.Shares with { JitterPercent = (int)percent })),
    ];

    /// <summary>The protocol keys that take a single value.</summary>
    public static readonly IReadOnlyList<Field> ScalarFields = ScalarSettings.Fields();

    private static readonly Field<IReadOnlyList<WrittenMembership>> Members = new("members", Applies.Always,
        new ListShape<WrittenMembership>("a list of membership changes", MembershipFormat.Shape, 0, 1_000),
        "Nodes that join or leave; all other nodes participate in every epoch.");

    private static readonly Field<IReadOnlyList<WrittenGovernance>> Governance = new("governance", Applies.Always,
        new ListShape<WrittenGovernance>("a list of actions", GovernanceFormat.Shape, 0, 1_000),
        "Governance transactions of the service account, with their times.");

    public static readonly Section<WrittenProtocol> Section = new("protocol",
        [.. ScalarFields, Members, Governance], Build);

    /// <summary>Sets the <c>access-failover</c> rule for both DKG calls and root QC votes.</summary>
    public static ProtocolSpec WithFailover(ProtocolSpec spec, bool alternates) => spec with
    {
        Dkg = spec.Dkg with { Posting = spec.Dkg.Posting with { Alternates = alternates } },
        RootVotes = spec.RootVotes with { Voting = spec.RootVotes.Voting with { Alternates = alternates } },
    };

    /// <summary>Sets the retries of private DKG messages, which carry the secret shares.</summary>
    private static ProtocolSpec WithShareBackoff(ProtocolSpec spec, Backoff shares) =>
        spec with { Dkg = spec.Dkg with { Shares = shares } };

    private static WrittenProtocol Build(SectionReader section)
    {
        ProtocolSpec spec = Settings.Read(ScalarSettings, section);
        // The runs of an earlier release keep its default.
        if (OldPlanning.FailsOverInOrder && section.Node(AccessFailover.Field) is null)
            spec = WithFailover(spec, alternates: false);
        if (spec.DkgAgreementPerMillion == 1_000_000)
            throw section.Error("the DKG needs more than this share, so it could never succeed; write less than 100%",
                DkgAgreement.Field);
        ulong shortestExtension = KeyValueSnapshot.ShortestExtension(spec.SafetyThreshold);
        if (spec.ExtensionViews < shortestExtension)
            throw section.Error(System.FormattableString.Invariant(
                $"extension-views is {spec.ExtensionViews}; it must be at least twice the safety-threshold, ")
                + System.FormattableString.Invariant($"{shortestExtension}"),
                WrittenLater(ExtensionViews.Field, SafetyThreshold.Field));
        return new WrittenProtocol(spec, section.GetOrDefault(Members, []), section.GetOrDefault(Governance, []),
            section.At);

        // Report the error at the later key, which is probably a set's or condition's override.
        Field WrittenLater(Field field, Field other) =>
            section.Node(other)?.At.Line > (section.Node(field)?.At.Line ?? 0) ? other : field;
    }
}
