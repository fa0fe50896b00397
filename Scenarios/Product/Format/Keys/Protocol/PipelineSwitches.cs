using FlowSim.Access;
using FlowSim.Execution;
using FlowSim.Scenarios.Reading;
using FlowSim.Sealing;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>
/// The <c>switches</c> of a pipeline: selectable protocol rules. Each one changed between flow-go versions, is
/// configured by operators, or is inferred by the model.
/// </summary>
internal static class PipelineSwitches
{
    internal const string VerifyWhenCertifiedKey = "verify-when-certified";

    private static readonly PipelineSpec Default = RoleSettings.Default;

    private static readonly Settings<PipelineSpec> Settings = new(Default);

    private static readonly Field<(bool IsOnForAll, WrittenSelector? Selected)> EmergencySealing =
        new("emergency-sealing",
        Applies.WithApprovals,
        new EitherShape<(bool, WrittenSelector?)>("true, false or a selector of consensus nodes",
            scalar: new MappedShape<bool, (bool, WrittenSelector?)>(Scalars.Truth, (isOn, _) => (isOn, null)),
            list: null,
            mapping: new MappedShape<WrittenSelector, (bool, WrittenSelector?)>(
                SelectorFormat.Section, (selector, _) => (false, selector))),
        "The consensus nodes that seal old results without approvals when sealing lags by 100 blocks: all, none, or a "
        + "selector such as { share: 10% }. In flow-go each operator sets this by a flag.", defaultText: "false");

    private static readonly IReadOnlyList<Setting<PipelineSpec>> ForkSwitches =
    [
        Settings.Optional("fork-rule", Applies.Always, Choices.Define("a fork rule",
                [("post-fix", ForkRule.PostFix), ("pre-fix", ForkRule.PreFix)]),
            "Which seals count as conflicting in execution fork detection; pre-fix is flow-go before 2026-02-26.",
            spec => spec.Sealing.ForkRule,
            (spec, rule) => spec with { Sealing = spec.Sealing with { ForkRule = rule } }),
        Settings.Optional("after-fork", Applies.Always, Choices.Define("a reaction",
                [("exits-again", AfterFork.ExitsAgain), ("refuses-seals", AfterFork.RefusesSeals)]),
            "What a consensus node does when it starts with stored evidence of an execution fork.",
            spec => spec.Sealing.AfterFork,
            (spec, reaction) => spec with { Sealing = spec.Sealing with { AfterFork = reaction } },
            gap: SwitchGap("after-fork: refuses-seals", "whose consensus nodes exit again", Role.Consensus,
                spec => spec.Sealing.AfterFork is AfterFork.RefusesSeals)),
    ];

    internal static readonly IReadOnlyList<Setting<PipelineSpec>> OtherSwitches =
    [
        Settings.Optional("descendant-approval", Applies.Always, Scalars.Truth,
            "Whether verifiers approve chunks of a result whose parent result may be incorrect, as in flow-go.",
            spec => spec.Sealing.DescendantApproval, (spec, isOn) => spec with
            {
                Sealing = spec.Sealing with { DescendantApproval = isOn },
                Verification = spec.Verification with { DescendantApproval = isOn },
            },
            gap: SwitchGap("descendant-approval: false", "whose verifiers check each result on its own",
                Role.Verification, spec => !spec.Sealing.DescendantApproval)),
        Settings.Optional("repeat-all-approval-requests", Applies.Always, Scalars.Truth,
            "Whether every unanswered approval request is repeated, as in flow-go. Slow in a long sealing stall.",
            spec => spec.Sealing.RepeatsAllRequests,
            (spec, isOn) => spec with { Sealing = spec.Sealing with { RepeatsAllRequests = isOn } }),
        Settings.Optional("own-approval-suffices", Applies.WithoutDescendantApproval, Scalars.Truth,
            "Without descendant-approval: whether a verifier trusts its own approval of the parent result.",
            spec => spec.Verification.OwnApprovalSuffices,
            (spec, isOn) => spec with { Verification = spec.Verification with { OwnApprovalSuffices = isOn } }),
        Settings.Optional(VerifyWhenCertifiedKey, Applies.Always, Scalars.Truth,
            "Whether verifiers start on a result once the block that includes it is certified, not finalized.",
            spec => spec.Verification.StartsWhenCertified,
            (spec, isOn) => spec with { Verification = spec.Verification with { StartsWhenCertified = isOn } },
            gap: SwitchGap(VerifyWhenCertifiedKey, "whose verifiers wait for finality", Role.Verification,
                spec => spec.Verification.StartsWhenCertified)),
        Settings.Optional("ledger", Applies.WithExecutionRestart, Choices.Define("a ledger location",
                [("in-process", LedgerPlace.InProcess), ("service", LedgerPlace.Service)]),
            "Where an execution node keeps its state; this determines how long a restart takes.",
            spec => spec.Execution.Ledger,
            (spec, place) => spec with { Execution = spec.Execution with { Ledger = place } },
            assumption: Assumes.Ledger),
        Settings.Optional("script-heights", Applies.WithAnyScripts, Scalars.WholeNumberIn(1, 1_000_000),
            "How many heights below the latest sealed block a script can read the state, for clients and for the DKG: "
            + "about 100 on an execution node, any number on an indexing access node.",
            spec => (long)spec.Execution.ScriptHeights,
            (spec, heights) => spec with { Execution = spec.Execution with { ScriptHeights = (ulong)heights } }),
        Settings.Optional("script-execution", Applies.WithScripts, Choices.Define("a mode",
                [("execution-nodes-only", ScriptExecution.ExecutionNodesOnly),
                    ("local-only", ScriptExecution.LocalOnly), ("failover", ScriptExecution.Failover)]),
            "Where client scripts run: on execution nodes, as in flow-go, or on access nodes if their version control "
            + "allows it. With failover, execution nodes run the remaining scripts.",
            spec => spec.Access.Scripts, (spec, mode) => spec with { Access = spec.Access with { Scripts = mode } }),
        Settings.Optional("reference-block", Applies.Always, Choices.Define("a block status",
                [("sealed", ReferenceChoice.LatestSealed), ("finalized", ReferenceChoice.LatestFinalized)]),
            "Which latest block clients use as the reference block.",
            spec => spec.Access.Reference,
            (spec, block) => spec with { Access = spec.Access with { Reference = block } }),
        Settings.Optional("access-fetch-interval", Applies.Always,
            Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(3600)),
            "Interval between an access node's collection requests to one collection node: 1s in flow-go until autumn "
            + "2025. 0s requests all at once, as flow-go has done since.",
            spec => spec.Access.FetchInterval,
            (spec, pause) => spec with { Access = spec.Access with { FetchInterval = pause } }),
        Settings.Optional("stop-control-enabled", Applies.WithBoundary, Scalars.Truth,
            "Whether access nodes exit after indexing the last block before a version boundary that their image is too "
            + "old for. Matches the flow-go flag of this name.",
            spec => spec.Access.StopControl,
            (spec, isOn) => spec with { Access = spec.Access with { StopControl = isOn } }),
    ];

    /// <summary>Every switch but emergency sealing, whose value may be a selector.</summary>
    internal static readonly IReadOnlyList<Setting<PipelineSpec>> All =
        [.. ForkSwitches, .. OtherSwitches, .. RoleSettings.Switches, RoleSettings.ClusterTimeout,
            .. RoleSettings.Throttle];

    public static readonly Section<WrittenSwitches> Section = new("switches",
        [.. ForkSwitches.Fields(), EmergencySealing, .. All.Except(ForkSwitches).Select(setting => setting.Field)],
        Build);

    /// <summary>Describes which nodes use emergency sealing.</summary>
    public static string EmergencyText(WrittenPipeline pipeline) => EmergencyText(pipeline, upgrade: null);

    /// <summary>Describes which nodes use emergency sealing, under any of an upgrade's images.</summary>
    internal static string EmergencyText(WrittenPipeline pipeline, WrittenUpgrade? upgrade)
    {
        bool isOn = pipeline.Spec.Sealing.EmergencySealing;
        bool OverridesEmergencySealing(YamlMapping? mapping) =>
            mapping?.Find(EmergencySealing.Key) is { } value && Scalars.Truth.Read(value) != isOn;
        if (upgrade?.WrittenImages.Any(image => OverridesEmergencySealing(image.Switches)) is true)
            return "on with some images";
        if (pipeline.EmergencySealers is not null
            || pipeline.NodeSwitches.Any(entry => OverridesEmergencySealing(entry.Switches)))
            return "on at some consensus nodes";
        return isOn ? "on" : "off, as flow-go has it by default";
    }

    private static WrittenSwitches Build(SectionReader section)
    {
        PipelineSpec spec = ForkSwitches.Read(section, Default);
        spec = OtherSwitches.Read(section, spec);
        spec = RoleSettings.Read(section, spec);
        (bool isOnForAll, WrittenSelector? selector) =
            section.GetOrDefault(EmergencySealing, (Default.Sealing.EmergencySealing, null));
        if (selector is { Names: null, Role: null }) selector = selector with { Role = Role.Consensus };
        return new WrittenSwitches(
            spec with { Sealing = spec.Sealing with { EmergencySealing = isOnForAll } }, selector);
    }

    /// <summary>The switches' values that flow-go lacks.</summary>
    public static IEnumerable<FlowGoGap> Gaps => ForkSwitches.Concat(OtherSwitches).SelectMany(key => key.Field.Gaps);

    /// <summary>The gap of a switch, which any node of the role that reads it may have, with any image.</summary>
    private static FlowGoGap SwitchGap(string name, string clause, Role reader, Func<PipelineSpec, bool> isOn) =>
        new(name, clause, run => run.SwitchesOf(reader).Any(isOn));
}
