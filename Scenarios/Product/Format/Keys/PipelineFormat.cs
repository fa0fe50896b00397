using FlowSim.Access;
using FlowSim.Executing;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Sealing;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>The parsed <c>pipeline</c> section, with node selectors not yet resolved.</summary>
/// <param name="Spec">The pipeline without the deviating nodes.</param>
/// <param name="Behaviours">Nodes that execute or verify differently.</param>
public sealed record WrittenPipeline(PipelineSpec Spec, IReadOnlyList<WrittenBehaviour> Behaviours, Place At)
{
    /// <summary>The consensus nodes with emergency sealing; null if all or none have it.</summary>
    public WrittenChoice? EmergencySealers { get; init; }

    /// <summary>The nodes with switches of their own.</summary>
    internal IReadOnlyList<WrittenNodeSwitches> NodeSwitches { get; init; } = [];
}

/// <summary>Nodes whose execution or verification deviates from the specification.</summary>
/// <param name="Name">Nodes with the same behaviour name deviate on the same chunks.</param>
/// <param name="Of">The deviating nodes.</param>
/// <param name="SensitivityPerBillion">Probability that a chunk's result differs.</param>
/// <param name="Written">The selector's source YAML.</param>
public sealed record WrittenBehaviour(string Name, WrittenChoice Of, long SensitivityPerBillion, YamlNode Written)
{
    /// <summary>What differs in an affected chunk: state, events or registers.</summary>
    public Difference Difference { get; init; }

    /// <summary>The behaviour in the simulator's representation.</summary>
    public Behaviour Behaviour => new(Mix64.OfText(Name), SensitivityPerBillion) { Difference = Difference };
}

/// <summary>The <c>pipeline</c> section: transactions from clients to seals.</summary>
public static class PipelineFormat
{
    private const double Billion = 1_000_000_000;

    private static readonly Field<long> Clusters = new("clusters", Applies.Always, Scalars.Whole(1, 1_000),
        "Collection clusters per epoch.", true);

    private static readonly Field<Workload> Work = new("workload", Applies.Always, WorkloadFormat.Section,
        "The client requests that access nodes receive.", true);

    private static readonly Field<string> Name = new("name", Applies.Always, Scalars.Name,
        "Nodes with the same behaviour name deviate from the others on the same chunks.", true);

    private static readonly Field<WrittenChoice> Of = new("of", Applies.Always, ChoiceFormat.Section,
        "The execution or verification nodes with this behaviour.", true);

    private static readonly Field<double> Sensitivity = new("sensitivity", Applies.Always, Scalars.Real(0, 1),
        "Probability that a chunk gets a different result: 0 never, 1 always.", true)
    {
        Synonyms = ["chunks-affected", "chance"],
    };

    private static readonly Field<IReadOnlyList<WrittenBehaviour>> Behaviours = new("behaviours", Applies.Always,
        new ListShape<WrittenBehaviour>("a list of behaviours", new Section<WrittenBehaviour>(
            "a behaviour", [Name, Of, Sensitivity, DifferenceFormat.Key], at => new WrittenBehaviour(
                at.Get(Name), at.Get(Of), (long)Math.Round(at.Get(Sensitivity) * Billion), at.Node(Of)!)
            { Difference = at.Or(DifferenceFormat.Key, default) }), 0, 100),
        "Nodes that execute or verify differently from the specification. If two entries select a node, the first "
        + "applies.");

    private static readonly Field<WrittenSwitches> Switches = new("switches", Applies.Always, PipelineSwitches.Section,
        "Protocol variants: rules that changed in flow-go, that operators configure, or that the model infers.");

    public static readonly Section<WrittenPipeline> Section = new("pipeline",
        [Clusters, Work, Behaviours, Switches, OwnSwitchesFormat.Key], at =>
        {
            WrittenSwitches switches = at.Or(Switches, PipelineSwitches.Section.Read(new YamlMapping(at.At, [])));
            PipelineSpec spec = switches.Spec with
            {
                Workload = at.Get(Work),
                Clusters = switches.Spec.Clusters with { Count = (int)at.Get(Clusters) },
            };
            return new WrittenPipeline(spec, at.Or(Behaviours, []), at.At)
            {
                EmergencySealers = switches.Emergency,
                NodeSwitches = at.Or(OwnSwitchesFormat.Key, []),
            };
        });
}

/// <summary>The parsed protocol <c>switches</c> of a pipeline, with node selectors not yet resolved.</summary>
/// <param name="Spec">The pipeline with the switches applied.</param>
/// <param name="Emergency">
/// The consensus nodes with emergency sealing; null if the spec enables it for all or none.
/// </param>
public sealed record WrittenSwitches(PipelineSpec Spec, WrittenChoice? Emergency);

/// <summary>
/// The <c>switches</c> of a pipeline: selectable protocol rules. Each one changed between flow-go versions, is
/// configured by operators, or is inferred by the model.
/// </summary>
public static class PipelineSwitches
{
    internal const string WhenCertified = "verify-when-certified";

    private static readonly PipelineSpec Usual = RoleSettings.Usual;

    private static readonly Settings<PipelineSpec> Settings = new(Usual);

    private static readonly Field<(bool All, WrittenChoice? Some)> Emergency = new("emergency-sealing",
        Applies.WithApprovals,
        new EitherShape<(bool All, WrittenChoice? Some)>("true, false or a selector of consensus nodes",
            new MappedShape<bool, (bool All, WrittenChoice? Some)>(Scalars.Truth, (isOn, _) => (isOn, null)), null,
            new MappedShape<WrittenChoice, (bool All, WrittenChoice? Some)>(
                ChoiceFormat.Section, (some, _) => (false, some))),
        "The consensus nodes that seal old results without approvals when sealing lags by 100 blocks: all, none, or a "
        + "selector such as { share: 10% }. In flow-go each operator sets this by a flag.", "false");

    private static readonly IReadOnlyList<Setting<PipelineSpec>> OfSealing =
    [
        Settings.Of("fork-rule", Applies.Always, Choices.Of("a fork rule",
                [("post-fix", ForkRule.PostFix), ("pre-fix", ForkRule.PreFix)]),
            "Which seals count as conflicting in execution fork detection; pre-fix is flow-go before 2026-02-26.",
            spec => spec.Sealing.ForkRule,
            (spec, rule) => spec with { Sealing = spec.Sealing with { ForkRule = rule } }),
        Settings.Of("after-fork", Applies.Always, Choices.Of("a reaction",
                [("exits-again", AfterFork.ExitsAgain), ("refuses-seals", AfterFork.RefusesSeals)]),
            "What a consensus node does when it starts with stored evidence of an execution fork.",
            spec => spec.Sealing.AfterFork,
            (spec, reaction) => spec with { Sealing = spec.Sealing with { AfterFork = reaction } }),
    ];

    internal static readonly IReadOnlyList<Setting<PipelineSpec>> OfOthers =
    [
        Settings.Of("descendant-approval", Applies.Always, Scalars.Truth,
            "Whether verifiers approve chunks of a result whose parent result may be incorrect, as in flow-go.",
            spec => spec.Sealing.DescendantApproval, (spec, isSo) => spec with
            {
                Sealing = spec.Sealing with { DescendantApproval = isSo },
                Verification = spec.Verification with { DescendantApproval = isSo },
            }),
        Settings.Of("repeat-all-approval-requests", Applies.Always, Scalars.Truth,
            "Whether every unanswered approval request is repeated, as in flow-go. Slow in a long sealing stall.",
            spec => spec.Sealing.RepeatsAllRequests,
            (spec, isSo) => spec with { Sealing = spec.Sealing with { RepeatsAllRequests = isSo } }),
        Settings.Of("own-approval-suffices", Applies.WithoutDescendantApproval, Scalars.Truth,
            "Without descendant-approval: whether a verifier trusts its own approval of the parent result.",
            spec => spec.Verification.OwnApprovalSuffices,
            (spec, isSo) => spec with { Verification = spec.Verification with { OwnApprovalSuffices = isSo } }),
        Settings.Of(WhenCertified, Applies.Always, Scalars.Truth,
            "Not in flow-go: verifiers start on a result once the block that includes it is certified, not finalized.",
            spec => spec.Verification.StartsWhenCertified,
            (spec, isSo) => spec with { Verification = spec.Verification with { StartsWhenCertified = isSo } }),
        Settings.Of("ledger", Applies.WithExecutionRestart, Choices.Of("a ledger location",
                [("in-process", LedgerPlace.InProcess), ("service", LedgerPlace.Service)]),
            "Where an execution node keeps its state; this determines how long a restart takes.",
            spec => spec.Execution.Ledger,
            (spec, place) => spec with { Execution = spec.Execution with { Ledger = place } }),
        Settings.Of("script-heights", Applies.WithAnyScripts, Scalars.Whole(1, 1_000_000),
            "How many heights below the latest sealed block scripts can read contract state: about 100 on an execution "
            + "node, any number on an indexing access node.",
            spec => (long)spec.Execution.ScriptHeights,
            (spec, heights) => spec with { Execution = spec.Execution with { ScriptHeights = (ulong)heights } }),
        Settings.Of("script-execution", Applies.WithScripts, Choices.Of("a mode",
                [("execution-nodes-only", ScriptExecution.ExecutionNodesOnly),
                    ("local-only", ScriptExecution.LocalOnly), ("failover", ScriptExecution.Failover)]),
            "Where client scripts run: on execution nodes, as in flow-go, or on access nodes if their version control "
            + "allows it. With failover, execution nodes run the remaining scripts.",
            spec => spec.Access.Scripts, (spec, mode) => spec with { Access = spec.Access with { Scripts = mode } }),
        Settings.Of("reference-block", Applies.Always, Choices.Of("a block status",
                [("sealed", ReferenceChoice.LatestSealed), ("finalized", ReferenceChoice.LatestFinalized)]),
            "Which latest block clients use as the reference block.",
            spec => spec.Access.Reference,
            (spec, block) => spec with { Access = spec.Access with { Reference = block } }),
        Settings.Of("access-fetch-interval", Applies.Always,
            Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(3600)),
            "Interval between an access node's collection requests to one collection node: 1s in flow-go until autumn "
            + "2025. 0s requests all at once, as flow-go has done since.",
            spec => spec.Access.FetchInterval,
            (spec, pause) => spec with { Access = spec.Access with { FetchInterval = pause } }),
        Settings.Of("stop-control-enabled", Applies.WithBoundary, Scalars.Truth,
            "Whether access nodes exit after indexing the last block before a version boundary that their image is too "
            + "old for. Matches the flow-go flag of this name.",
            spec => spec.Access.StopControl,
            (spec, isOn) => spec with { Access = spec.Access with { StopControl = isOn } }),
    ];

    /// <summary>Every switch but emergency sealing, whose value may be a selector.</summary>
    internal static readonly IReadOnlyList<Setting<PipelineSpec>> All =
        [.. OfSealing, .. OfOthers, .. RoleSettings.Switches, RoleSettings.ClusterTimeout, .. RoleSettings.Throttle];

    public static readonly Section<WrittenSwitches> Section = new("switches",
        [.. OfSealing.Fields(), Emergency, .. All.Except(OfSealing).Select(one => one.Field)], Build);

    /// <summary>Describes which nodes use emergency sealing.</summary>
    public static string EmergencyText(WrittenPipeline pipeline) => EmergencyText(pipeline, upgrade: null);

    /// <summary>Describes which nodes use emergency sealing, under any of an upgrade's images.</summary>
    internal static string EmergencyText(WrittenPipeline pipeline, WrittenUpgrade? upgrade)
    {
        bool isOn = pipeline.Spec.Sealing.EmergencySealing;
        bool Differs(YamlMapping? own) => own?.Find(Emergency.Key) is { } value && Scalars.Truth.Read(value) != isOn;
        if (upgrade?.ImageTexts.Any(image => Differs(image.Switches)) is true) return "on with some images";
        if (pipeline.EmergencySealers is not null || pipeline.NodeSwitches.Any(entry => Differs(entry.Switches)))
            return "on at some consensus nodes";
        return isOn ? "on" : "off, as flow-go has it by default";
    }

    private static WrittenSwitches Build(Values at)
    {
        PipelineSpec spec = RoleSettings.Read(at, OfOthers.Read(at, OfSealing.Read(at, Usual)));
        (bool isEmergency, WrittenChoice? some) = at.Or(Emergency, (Usual.Sealing.EmergencySealing, null));
        return new WrittenSwitches(
            spec with { Sealing = spec.Sealing with { EmergencySealing = isEmergency } },
            some is { Names: null, Role: null } ? some with { Role = Role.Consensus } : some);
    }
}

/// <summary>The <c>workload</c> section of a pipeline: client requests.</summary>
public static class WorkloadFormat
{
    private const double Thousand = 1_000;
    private const double Million = 1_000_000;

    private static readonly (string Name, ArrivalShape Shape)[] Shapes =
    [
        ("constant", ArrivalShape.Constant), ("poisson", ArrivalShape.Poisson), ("bursts", ArrivalShape.Bursts),
    ];

    private static readonly Settings<Workload> Settings = new(new Workload { CallsPerThousandSeconds = 0 });

    private static readonly Setting<Workload> Arrivals = Settings.Of("arrivals", Applies.WithBursts,
        Choices.Of("an arrival process", Shapes), "The arrival process of client requests.",
        work => work.Shape, (work, shape) => work with { Shape = shape });

    private static readonly Setting<Workload> Burst = Settings.Of("burst", Applies.WithRequests,
        Scalars.Whole(1, 100_000),
        "Requests per burst, with 'arrivals: bursts'.",
        work => work.BurstSize, (work, calls) => work with { BurstSize = (int)calls });

    private static readonly IReadOnlyList<Setting<Workload>> All =
    [
        Settings.Needed("rate", Applies.Always, Scalars.Real(0, 1_000_000),
            "Requests per second, summed over all access nodes.", work => work.CallsPerThousandSeconds / Thousand,
            (work, rate) => work with { CallsPerThousandSeconds = (long)Math.Round(rate * Thousand) }),
        Arrivals, Burst,
        Settings.Of("size", Applies.WithClientTransactions, Scalars.Size,
            "Size of a transaction. Access nodes refuse more than 1.5 MB.",
            work => work.Bytes.Least, (work, bytes) => work with { Bytes = Distributions.Constant(bytes) }),
        Settings.Of("gas", Applies.WithClientTransactions, Scalars.Whole(0, 9_999),
            "Computation limit of a transaction. Access nodes refuse 0.",
            work => work.Gas.Least, (work, limit) => work with { Gas = Distributions.Constant(limit) }),
        Settings.Of("scripts", Applies.WithRequests, Scalars.Real(0, 1),
            "Fraction of requests that are scripts rather than transactions.", work => work.ScriptsPerMillion / Million,
            (work, share) => work with { ScriptsPerMillion = (long)Math.Round(share * Million) }),
    ];

    private static readonly Field<double> StepRate = new("rate", Applies.Always, Scalars.Real(0, 1_000_000),
        "Requests per second in this period, instead of the workload's rate.", true);

    private static readonly Field<Window> During = new("during", Applies.Always, WindowFormat.Shape,
        "The period, such as 60s..360s, or 60s.. for the rest of the run.", true);

    private static readonly Field<IReadOnlyList<LoadStep>> Steps = new("steps", Applies.Always,
        new ListShape<LoadStep>("a list of load steps", new Section<LoadStep>("a load step", [StepRate, During],
            at => new LoadStep(at.Get(During), (long)Math.Round(at.Get(StepRate) * Thousand))), 0, 100),
        "Periods with another rate, such as a burst. They must not overlap, and rule out time compression.");

    public static readonly Section<Workload> Section = new("workload", [.. All.Fields(), Steps], Build);

    private static LoadStep[] StepsIn(Values at)
    {
        LoadStep[] steps = [.. at.Or(Steps, []).OrderBy(step => step.During.From)];
        foreach ((LoadStep first, LoadStep next) in steps.Zip(steps.Skip(1)))
        {
            if (next.During.From >= first.During.Until) continue;
            throw at.Error($"the steps during {WindowFormat.Format(first.During)} and "
                + $"{WindowFormat.Format(next.During)} overlap; let each end before the next begins", Steps);
        }

        return steps;
    }

    private static Workload Build(Values at)
    {
        Workload work = Settings.Read(All, at);
        if (StepsIn(at) is [_, ..] steps) work = work with { Steps = steps };
        return at.Has(Burst.Field) && work.Shape != ArrivalShape.Bursts
            ? throw at.Error("'burst' requires 'arrivals: bursts'", Burst.Field, Arrivals.Field)
            : work;
    }
}
