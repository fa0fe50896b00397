using FlowSim.Access;
using FlowSim.Faults;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>The parsed <c>pipeline</c> section, with node selectors not yet resolved.</summary>
/// <param name="Spec">The pipeline without the deviating nodes.</param>
/// <param name="Behaviours">Nodes that execute or verify differently.</param>
internal sealed record WrittenPipeline(PipelineSpec Spec, IReadOnlyList<WrittenBehaviour> Behaviours, SourcePosition At)
{
    /// <summary>The consensus nodes with emergency sealing; null if all or none have it.</summary>
    public WrittenSelector? EmergencySealers { get; init; }

    /// <summary>The nodes with switches of their own.</summary>
    internal IReadOnlyList<WrittenNodeSwitches> NodeSwitches { get; init; } = [];

    /// <summary>Whether <c>switches</c> gives all consensus nodes their required approvals.</summary>
    internal bool StatesApprovals { get; init; }

    /// <summary>The consensus nodes that usually require no approvals, in millionths; 0 if
    /// <see cref="StatesApprovals"/>.</summary>
    internal long ShareWithoutApprovals { get; init; }
}

/// <summary>Nodes whose execution or verification deviates from the specification.</summary>
/// <param name="Name">Nodes with the same behaviour name deviate on the same chunks.</param>
/// <param name="Nodes">The deviating nodes.</param>
/// <param name="SensitivityPerBillion">Probability that a chunk's result differs.</param>
/// <param name="Written">The selector's source YAML.</param>
internal sealed record WrittenBehaviour(string Name, WrittenSelector Nodes,
    long SensitivityPerBillion, YamlNode Written)
{
    /// <summary>What differs in an affected chunk: state, events or registers.</summary>
    public Difference Difference { get; init; }

    /// <summary>The behaviour in the simulator's representation.</summary>
    public Behaviour Behaviour => new(Mix64.OfText(Name), SensitivityPerBillion) { Difference = Difference };
}

/// <summary>The <c>pipeline</c> section: transactions from clients to seals.</summary>
internal static class PipelineFormat
{
    private const double Billion = 1_000_000_000;

    private static readonly Field<long> Clusters = new("clusters", Applies.Always, Scalars.WholeNumberIn(1, 1_000),
        "Collection clusters per epoch.", isRequired: true);

    private static readonly Field<Workload> WorkloadKey = new("workload", Applies.Always, WorkloadFormat.Section,
        "The client requests that access nodes receive.", isRequired: true);

    private static readonly Field<string> BehaviourName = new("name", Applies.Always, Scalars.Name,
        "Nodes with the same behaviour name deviate from the others on the same chunks.", isRequired: true);

    private static readonly Field<WrittenSelector> BehaviourNodes = new("of", Applies.Always, SelectorFormat.Section,
        "The execution or verification nodes with this behaviour.", isRequired: true);

    private static readonly Field<double> Sensitivity = new("sensitivity", Applies.Always, Scalars.Real(0, 1),
        "Probability that a chunk gets a different result: 0 never, 1 always.", isRequired: true)
    {
        Synonyms = ["chunks-affected", "chance"],
    };

    private static readonly Field<IReadOnlyList<WrittenBehaviour>> Behaviours = new("behaviours", Applies.Always,
        new ListShape<WrittenBehaviour>("a list of behaviours",
            new Section<WrittenBehaviour>("a behaviour",
                [BehaviourName, BehaviourNodes, Sensitivity, DifferenceFormat.Key],
                ReadBehaviour), minItems: 0, maxItems: 100),
        "Nodes that execute or verify differently from the specification. If two entries select a node, the first "
        + "applies.");

    private static readonly Field<WrittenSwitches> Switches = new("switches", Applies.Always, PipelineSwitches.Section,
        "Protocol variants: rules that changed in flow-go, that operators configure, or that the model infers.");

    public static readonly Section<WrittenPipeline> Section = new("pipeline",
        [Clusters, WorkloadKey, Behaviours, Switches, OwnSwitchesFormat.Key, ApprovalsFormat.UsualShare], Build);

    private static WrittenBehaviour ReadBehaviour(SectionReader section) =>
        new(section.Get(BehaviourName), section.Get(BehaviourNodes),
            (long)Math.Round(section.Get(Sensitivity) * Billion), section.Node(BehaviourNodes)!)
        {
            Difference = section.GetOrDefault(DifferenceFormat.Key, default),
        };

    private static WrittenPipeline Build(SectionReader section)
    {
        WrittenSwitches defaultSwitches = PipelineSwitches.Section.Read(new YamlMapping(section.At, []));
        WrittenSwitches switches = section.GetOrDefault(Switches, defaultSwitches);
        PipelineSpec spec = switches.Spec with
        {
            Workload = section.Get(WorkloadKey),
            Clusters = switches.Spec.Clusters with { Count = (int)section.Get(Clusters) },
        };
        bool statesApprovals = ApprovalsFormat.RequiredBy(section.Node(Switches)) is not null;
        long share = section.GetOrDefault(ApprovalsFormat.UsualShare, 0);
        return new WrittenPipeline(spec, section.GetOrDefault(Behaviours, []), section.At)
        {
            EmergencySealers = switches.EmergencySealers,
            NodeSwitches = section.GetOrDefault(OwnSwitchesFormat.Key, []),
            StatesApprovals = statesApprovals,
            ShareWithoutApprovals = statesApprovals ? 0 : share,
        };
    }
}

/// <summary>The parsed protocol <c>switches</c> of a pipeline, with node selectors not yet resolved.</summary>
/// <param name="Spec">The pipeline with the switches applied.</param>
/// <param name="EmergencySealers">
/// The consensus nodes with emergency sealing; null if the spec enables it for all or none.
/// </param>
internal sealed record WrittenSwitches(PipelineSpec Spec, WrittenSelector? EmergencySealers);

/// <summary>The <c>workload</c> section of a pipeline: client requests.</summary>
internal static class WorkloadFormat
{
    private const double Thousand = 1_000;
    private const double Million = 1_000_000;

    private static readonly (string Name, ArrivalShape Shape)[] Shapes =
    [
        ("constant", ArrivalShape.Constant), ("poisson", ArrivalShape.Poisson), ("bursts", ArrivalShape.Bursts),
    ];

    private static readonly Settings<Workload> Settings = new(new Workload { CallsPerThousandSeconds = 0 });

    /// <summary>Its condition, <c>WithBursts</c>, does not demand bursts. It only warns if <c>arrivals: bursts</c> has
    /// no effect, because bursts of one request are Poisson arrivals.</summary>
    private static readonly Setting<Workload> Arrivals = Settings.Optional("arrivals", Applies.WithBursts,
        Choices.Define("an arrival process", Shapes), "The arrival process of client requests.",
        work => work.Shape, (work, shape) => work with { Shape = shape });

    /// <summary>Its condition need not test for <c>arrivals: bursts</c>, as <see cref="Build"/> rejects the key without
    /// that.</summary>
    private static readonly Setting<Workload> Burst = Settings.Optional("burst", Applies.WithRequests,
        Scalars.WholeNumberIn(1, 100_000),
        "Requests per burst, with 'arrivals: bursts'.",
        work => work.BurstSize, (work, calls) => work with { BurstSize = (int)calls });

    private static readonly IReadOnlyList<Setting<Workload>> AllSettings =
    [
        Settings.Required("rate", Applies.Always, Scalars.Real(0, 1_000_000),
            "Requests per second, summed over all access nodes.", work => work.CallsPerThousandSeconds / Thousand,
            (work, rate) => work with { CallsPerThousandSeconds = (long)Math.Round(rate * Thousand) }, Assumes.Load),
        Arrivals, Burst,
        Settings.Optional("size", Applies.WithClientTransactions, Scalars.Size,
            "Size of a transaction. Access nodes refuse more than 1.5 MB.",
            work => work.Bytes.Min, (work, bytes) => work with { Bytes = Distributions.Constant(bytes) }),
        Settings.Optional("gas", Applies.WithClientTransactions, Scalars.WholeNumberIn(0, 9_999),
            "Computation limit of a transaction. Access nodes refuse 0.",
            work => work.Gas.Min, (work, limit) => work with { Gas = Distributions.Constant(limit) }),
        Settings.Optional("scripts", Applies.WithRequests, Scalars.Real(0, 1),
            "Fraction of requests that are scripts rather than transactions.", work => work.ScriptsPerMillion / Million,
            (work, share) => work with { ScriptsPerMillion = (long)Math.Round(share * Million) }),
    ];

    private static readonly Field<double> StepRate = new("rate", Applies.Always, Scalars.Real(0, 1_000_000),
        "Requests per second in this period, instead of the workload's rate.", isRequired: true);

    private static readonly Field<Window> During = new("during", Applies.Always, WindowFormat.Shape,
        "The period, such as 60s..360s, or 60s.. for the rest of the run.", isRequired: true);

    private static readonly Field<IReadOnlyList<LoadStep>> Steps = new("steps", Applies.Always,
        new ListShape<LoadStep>("a list of load steps", new Section<LoadStep>("a load step", [StepRate, During],
            section => new LoadStep(section.Get(During), (long)Math.Round(section.Get(StepRate) * Thousand))), 0, 100),
        "Periods with another rate, such as a burst. They must not overlap, and rule out time compression.");

    public static readonly Section<Workload> Section = new("workload", [.. AllSettings.Fields(), Steps], Build);

    private static LoadStep[] ReadSteps(SectionReader section)
    {
        LoadStep[] steps = [.. section.GetOrDefault(Steps, []).OrderBy(step => step.During.From)];
        foreach ((LoadStep first, LoadStep next) in steps.Zip(steps.Skip(1)))
        {
            if (next.During.From >= first.During.Until) continue;
            throw section.Error($"the steps during {WindowFormat.Format(first.During)} and "
                + $"{WindowFormat.Format(next.During)} overlap; let each end before the next begins", Steps);
        }

        return steps;
    }

    private static Workload Build(SectionReader section)
    {
        Workload work = Settings.Read(AllSettings, section);
        if (ReadSteps(section) is [_, ..] steps) work = work with { Steps = steps };
        return section.Has(Burst.Field) && work.Shape != ArrivalShape.Bursts
            ? throw section.Error("'burst' requires 'arrivals: bursts'", Burst.Field, Arrivals.Field)
            : work;
    }
}
