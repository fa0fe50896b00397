using FlowSim.Access;
using FlowSim.Clusters;
using FlowSim.Executing;
using FlowSim.Scenarios.Reading;
using FlowSim.Sealing;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>The pipeline as written, before anyone knows which nodes behave otherwise.</summary>
/// <param name="Spec">The pipeline without deviations.</param>
/// <param name="Behaviours">Who executes or verifies by another behaviour.</param>
/// <param name="At">Where it is written.</param>
public sealed record WrittenPipeline(PipelineSpec Spec, IReadOnlyList<WrittenBehaviour> Behaviours, Place At)
{
    /// <summary>The consensus nodes that seal without approvals in an emergency; null for all or none.</summary>
    public WrittenChoice? EmergencySealers { get; init; }
}

/// <summary>A behaviour that is not the specified one.</summary>
/// <param name="Name">Names it: nodes under one name differ on the same chunks.</param>
/// <param name="Of">Who has it.</param>
/// <param name="SensitivityPerBillion">Chance that a chunk comes out otherwise.</param>
/// <param name="Written">The choice as it is written.</param>
public sealed record WrittenBehaviour(string Name, WrittenChoice Of, long SensitivityPerBillion, YamlNode Written)
{
    /// <summary>The behaviour as the simulator knows it.</summary>
    public Behaviour Behaviour => new(Mix64.OfText(Name), SensitivityPerBillion);
}

/// <summary>The <c>pipeline</c> section: transactions from clients to seals.</summary>
public static class PipelineFormat
{
    private const double Billion = 1_000_000_000;

    private static readonly Field<long> Clusters = new("clusters", Scalars.Whole(1, 1_000),
        "Collection clusters per epoch.", true);

    private static readonly Field<Workload> Work = new("workload", WorkloadFormat.Section,
        "What clients ask of the access nodes.", true);

    private static readonly Field<string> Name = new("name", Scalars.Name,
        "Nodes under one name differ from the others on the same chunks.", true);

    private static readonly Field<WrittenChoice> Of = new("of", ChoiceFormat.Section,
        "Execution or verification nodes that have it.", true);

    private static readonly Field<double> Sensitivity = new("sensitivity", Scalars.Real(0, 1),
        "Chance that a chunk comes out otherwise; 0 never, 1 always.", true)
    {
        Synonyms = ["chunks-affected", "chance"],
    };

    private static readonly Field<IReadOnlyList<WrittenBehaviour>> Behaviours = new("behaviours",
        new ListShape<WrittenBehaviour>("a list of behaviours", new Section<WrittenBehaviour>(
            "a behaviour", [Name, Of, Sensitivity], at => new WrittenBehaviour(
                at.Get(Name), at.Get(Of), (long)Math.Round(at.Get(Sensitivity) * Billion), at.Node(Of)!)), 0, 100),
        "Who executes or verifies otherwise than specified; of two entries for a node the first counts.");

    private static readonly Field<WrittenSwitches> Switches = new("switches", PipelineSwitches.Section,
        "Rules that changed, that operators choose, or that are inferred.");

    public static readonly Section<WrittenPipeline> Section = new("pipeline", [Clusters, Work, Behaviours, Switches],
        at =>
        {
            WrittenSwitches switches = at.Or(Switches, PipelineSwitches.Section.Read(new YamlMapping(at.At, [])));
            PipelineSpec spec = switches.Spec with
            {
                Workload = at.Get(Work),
                Clusters = ClusterSpec.FlowGo with { Count = (int)at.Get(Clusters) },
            };
            return new WrittenPipeline(spec, at.Or(Behaviours, []), at.At) { EmergencySealers = switches.Emergency };
        });
}

/// <summary>The switches as written, before anyone knows which nodes are meant.</summary>
/// <param name="Spec">The pipeline with them.</param>
/// <param name="Emergency">The consensus nodes that seal without approvals in an emergency; null for all or none, as
/// the pipeline says.</param>
public sealed record WrittenSwitches(PipelineSpec Spec, WrittenChoice? Emergency);

/// <summary>The <c>switches</c> of a pipeline: rules that changed, that operators choose, or that are inferred.
/// </summary>
public static class PipelineSwitches
{
    private static readonly PipelineSpec Usual = new() { Workload = new Workload { CallsPerThousandSeconds = 0 } };

    private static readonly Settings<PipelineSpec> Settings = new(Usual);

    private static readonly Field<(bool All, WrittenChoice? Some)> Emergency = new("emergency-sealing",
        new EitherShape<(bool All, WrittenChoice? Some)>("true, false or a choice of consensus nodes",
            new MappedShape<bool, (bool All, WrittenChoice? Some)>(Scalars.Truth, (isOn, _) => (isOn, null)), null,
            new MappedShape<WrittenChoice, (bool All, WrittenChoice? Some)>(
                ChoiceFormat.Section, (some, _) => (false, some))),
        "Which consensus nodes seal old results without approvals, when sealing is 100 blocks behind: all, none, or "
            + "some, such as { share: 10% }. Each operator decides, by flow-go's flag. Default false.");

    private static readonly IReadOnlyList<Setting<PipelineSpec>> OfSealing =
    [
        Settings.Of("fork-rule", Choices.Of("a fork rule",
                [("post-fix", ForkRule.PostFix), ("pre-fix", ForkRule.PreFix)]),
            "Which seals count as a side of an execution fork; pre-fix is flow-go before 2026-02-26.",
            spec => spec.Sealing.ForkRule,
            (spec, rule) => spec with { Sealing = spec.Sealing with { ForkRule = rule } }),
        Settings.Of("after-fork", Choices.Of("a reaction",
                [("exits-again", AfterFork.ExitsAgain), ("refuses-seals", AfterFork.RefusesSeals)]),
            "What a consensus node does that starts with evidence of an execution fork.",
            spec => spec.Sealing.AfterFork,
            (spec, reaction) => spec with { Sealing = spec.Sealing with { AfterFork = reaction } }),
    ];

    private static readonly IReadOnlyList<Setting<PipelineSpec>> OfOthers =
    [
        Settings.Of("descendant-approval", Scalars.Truth,
            "Whether chunks of a result are approved although the result before may be wrong: so in flow-go.",
            spec => spec.Sealing.DescendantApproval, (spec, isSo) => spec with
            {
                Sealing = spec.Sealing with { DescendantApproval = isSo },
                Verification = spec.Verification with { DescendantApproval = isSo },
            }),
        Settings.Of("own-approval-suffices", Scalars.Truth,
            "Without descendant-approval: whether a verifier trusts its own approval of the result before.",
            spec => spec.Verification.OwnApprovalSuffices,
            (spec, isSo) => spec with { Verification = spec.Verification with { OwnApprovalSuffices = isSo } }),
        Settings.Of("ledger", Choices.Of("a place",
                [("in-process", LedgerPlace.InProcess), ("service", LedgerPlace.Service)]),
            "Where an execution node keeps its state: decides what a restart costs.",
            spec => spec.Execution.Ledger,
            (spec, place) => spec with { Execution = spec.Execution with { Ledger = place } }),
        Settings.Of("script-heights", Scalars.Whole(1, 1_000_000),
            "Heights below the sealed one as of which contracts can be read: some 100 at an execution node, any at an "
                + "access node that indexes.",
            spec => (long)spec.Execution.ScriptHeights,
            (spec, heights) => spec with { Execution = spec.Execution with { ScriptHeights = (ulong)heights } }),
        Settings.Of("script-execution", Choices.Of("a mode",
                [("execution-nodes-only", ScriptExecution.ExecutionNodesOnly),
                    ("local-only", ScriptExecution.LocalOnly), ("failover", ScriptExecution.Failover)]),
            "Who executes clients' scripts: execution nodes, as flow-go has it, or access nodes where their version "
                + "control allows it. With failover execution nodes do the rest.",
            spec => spec.Access.Scripts, (spec, mode) => spec with { Access = spec.Access with { Scripts = mode } }),
        Settings.Of("reference-block", Choices.Of("a block",
                [("sealed", ReferenceChoice.LatestSealed), ("finalized", ReferenceChoice.LatestFinalized)]),
            "Which latest block clients refer to.",
            spec => spec.Access.Reference,
            (spec, block) => spec with { Access = spec.Access with { Reference = block } }),
        Settings.Of("access-fetch-interval", Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(3600)),
            "How often an access node asks one collection node for collections: 1s until autumn 2025. 0s asks for all "
                + "at once, as since then.",
            spec => spec.Access.FetchInterval,
            (spec, pause) => spec with { Access = spec.Access with { FetchInterval = pause } }),
        Settings.Of("stop-control-enabled", Scalars.Truth,
            "Whether a version beacon ends access nodes once they have indexed the last block before a boundary for "
                + "which their image is too old: flow-go's flag of that name.",
            spec => spec.Access.StopControl,
            (spec, isOn) => spec with { Access = spec.Access with { StopControl = isOn } }),
    ];

    public static readonly Section<WrittenSwitches> Section = new("switches",
        [.. OfSealing.Fields(), Emergency, .. OfOthers.Fields()], Build);

    /// <summary>Who seals without approvals in an emergency, in words.</summary>
    public static string EmergencyText(WrittenPipeline pipeline) =>
        pipeline.EmergencySealers is not null ? "on at some consensus nodes"
        : pipeline.Spec.Sealing.EmergencySealing ? "on" : "off, as flow-go has it by default";

    /// <summary>A pipeline with the switches of a section.</summary>
    private static WrittenSwitches Build(Values at)
    {
        PipelineSpec spec = OfOthers.Read(at, OfSealing.Read(at, Usual));
        (bool isEmergency, WrittenChoice? some) = at.Or(Emergency, (Usual.Sealing.EmergencySealing, null));
        return new WrittenSwitches(
            spec with { Sealing = spec.Sealing with { EmergencySealing = isEmergency } },
            some is { Names: null, Role: null } ? some with { Role = Role.Consensus } : some);
    }
}

/// <summary>The <c>workload</c> section of a pipeline: what clients ask for.</summary>
public static class WorkloadFormat
{
    private const double Thousand = 1_000;
    private const double Million = 1_000_000;

    private static readonly (string Name, ArrivalShape Shape)[] Shapes =
    [
        ("constant", ArrivalShape.Constant), ("poisson", ArrivalShape.Poisson), ("bursts", ArrivalShape.Bursts),
    ];

    private static readonly Settings<Workload> Settings = new(new Workload { CallsPerThousandSeconds = 0 });

    private static readonly Setting<Workload> Arrivals = Settings.Of("arrivals",
        Choices.Of("a kind of arrivals", Shapes), "How calls are spread over time.",
        work => work.Shape, (work, shape) => work with { Shape = shape });

    private static readonly Setting<Workload> Burst = Settings.Of("burst", Scalars.Whole(1, 100_000),
        "Calls that come at once when arrivals are bursts.",
        work => work.BurstSize, (work, calls) => work with { BurstSize = (int)calls });

    private static readonly IReadOnlyList<Setting<Workload>> All =
    [
        Settings.Needed("rate", Scalars.Real(0, 1_000_000), "Calls per second, over all access nodes.",
            work => work.CallsPerThousandSeconds / Thousand,
            (work, rate) => work with { CallsPerThousandSeconds = (long)Math.Round(rate * Thousand) }),
        Arrivals, Burst,
        Settings.Of("size", Scalars.Size, "Bytes of a transaction.",
            work => work.Bytes.Least, (work, bytes) => work with { Bytes = Quantiles.Constant(bytes) }),
        Settings.Of("gas", Scalars.Whole(0, 9_999), "Computation limit of a transaction.",
            work => work.Gas.Least, (work, limit) => work with { Gas = Quantiles.Constant(limit) }),
        Settings.Of("scripts", Scalars.Real(0, 1), "Share of the calls that are scripts and no transactions.",
            work => work.ScriptsPerMillion / Million,
            (work, share) => work with { ScriptsPerMillion = (long)Math.Round(share * Million) }),
    ];

    public static readonly Section<Workload> Section = new("workload", All.Fields(), Build);

    private static Workload Build(Values at)
    {
        Workload work = Settings.Read(All, at);
        return at.Has(Burst.Field) && work.Shape != ArrivalShape.Bursts
            ? throw at.Error("'burst' is for arrivals: bursts", Burst.Field, Arrivals.Field)
            : work;
    }
}
