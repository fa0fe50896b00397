using FlowSim.Scenarios.Reading;

namespace FlowSim.Scenarios.Format;

/// <summary>How operators upgrade a study's execution and verification nodes: by hand, early or not at all.</summary>
internal sealed record StudyProcedure
{
    /// <summary>Whether operators restart the verification nodes, which otherwise stop by themselves.</summary>
    public bool OperatorsRestartVerifiers { get; init; }

    /// <summary>Where <c>verifiers: by-operator</c> is written; null if it is not.</summary>
    public SourcePosition? ByOperatorAt { get; init; }

    /// <summary>Where <c>verifiers: like-execution</c> is written; null if it is not.</summary>
    public SourcePosition? SelfStopAt { get; init; }

    /// <summary>The period around the upgrade height in which operators restart verification nodes, in real time.
    /// Without an end, it lasts for each node's own swap delay.</summary>
    public required (SimDuration Before, SimDuration? After) Restarts { get; init; }

    /// <summary>The drain, which replaces <see cref="Restarts"/>; null for none.</summary>
    public WrittenDrain? Drain { get; init; }

    /// <summary>The user's procedure, which replaces <see cref="Restarts"/>, or the waves; null for none.</summary>
    public WrittenProcedure? UserProcedure { get; init; }

    /// <summary>The value of <c>procedure-settings</c>; null for none.</summary>
    public YamlNode? UserProcedureSettings { get; init; }

    /// <summary>The nodes that run the new image before the height; null for none.</summary>
    public NodeCounts? Early { get; init; }

    /// <summary>How long before the upgrade height the early nodes run the new image.</summary>
    public SimDuration EarlyBy { get; init; }

    /// <summary>The nodes that run an older release and miss the upgrade; null for none.</summary>
    public NodeCounts? Outdated { get; init; }
}

/// <summary>Numbers of execution and verification nodes, and where they are written.</summary>
internal sealed record NodeCounts(int Execution, int Verification, SourcePosition At)
{
    public static readonly IReadOnlyList<Role> Roles = [Role.Execution, Role.Verification];

    public int Get(Role role) => role switch
    {
        Role.Execution => Execution,
        Role.Verification => Verification,
        _ => 0,
    };
}

/// <summary>The keys <c>verifiers</c>, <c>verifier-restarts</c>, <c>early</c> and <c>outdated</c> of a study.</summary>
internal static class ProcedureFormat
{
    /// <summary>Parses <c>verifiers</c>; true means that operators restart verification nodes.</summary>
    public static readonly MappedShape<string, bool> VerifiersShape =
        Choices.Define("a way to upgrade verifiers", [("like-execution", false), ("by-operator", true)]);

    public static readonly Field<bool> Verifiers = new("verifiers", Applies.UnderHcu, VerifiersShape,
        "Under hcu. by-operator: as in flow-go, verification nodes do not stop, and their operators restart them "
            + "around the height. like-execution: they stop at the height. That is the default only with "
            + "'max-version'.", defaultText: "by-operator")
    { AppliesToOrderings = true, Gaps = StrategyFormat.Verifiers.Gaps };

    private static readonly SimDuration DefaultEarlyBy = SimDuration.FromSeconds(300);
    private static readonly SimDuration Month = SimDuration.FromSeconds(30 * 86_400);

    private static readonly Field<SimDuration> RestartsBefore = new("before", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Month),
        "How long before the upgrade height the period begins.", defaultText: "0s");

    private static readonly Field<SimDuration> RestartsAfter = new("after", Applies.Always,
        Scalars.Duration(SimDuration.Zero, Month),
        "How long after the upgrade height it ends. ASSUMPTION.")
    { DefaultInWords = "each node's own draw of 'swap-delay'" };

    private static readonly Field<(SimDuration, SimDuration?)> Restarts = new("verifier-restarts",
        Applies.WithTimedVerifiers,
        new Section<(SimDuration, SimDuration?)>("the restarts of verification nodes", [RestartsBefore, RestartsAfter],
            section => (section.GetOrDefault(RestartsBefore, DefaultRestarts.Before), section.Has(RestartsAfter)
                ? section.Get(RestartsAfter) : DefaultRestarts.After))
        {
            Advice = AdviceOnRestarts,
        },
        "Under hcu, each verification node restarts with the new image at a random time in this period. It is real "
            + "time, and never compressed.")
    {
        Assumption = Assumes.VerifierRestarts,
        Range = new("verifier-restarts", "the period of the verifiers' restarts", Factor: 3, Order: 10,
            RangeKind.VerifierPeriod),
    };

    private static readonly Field<long> Execution = new("execution", Applies.Always, Scalars.WholeNumberIn(0, 10_000),
        "This many execution nodes.", defaultText: "0");

    private static readonly Field<long> Verification = new("verification", Applies.Always,
        Scalars.WholeNumberIn(0, 10_000),
        "This many verification nodes.", defaultText: "0");

    private static readonly Field<SimDuration> EarlyBy = new("before", Applies.WithEarlyNodes,
        Scalars.Duration(SimDuration.Zero, Month),
        "How long before the upgrade height they are up with the new image.", defaultText: "5m")
    { CompressionFloor = SimDuration.Zero };

    private static readonly Field<(NodeCounts? Nodes, SimDuration EarlyBy)> Early = new("early", Applies.UnderHcu,
        StudyFormat.OrNone("{ execution: 2 }", new Section<(NodeCounts?, SimDuration)>("the early nodes",
            [Execution, Verification, EarlyBy],
            section => (ReadCounts(section), section.GetOrDefault(EarlyBy, DefaultEarlyBy)))),
        "Under hcu, nodes that run the new image before the upgrade height.", defaultText: "none")
    { NoEstimateIf = early => early.Nodes is not null };

    private static readonly Field<NodeCounts?> Outdated = new("outdated", Applies.Always,
        StudyFormat.OrNone("{ verification: 1 }",
            new Section<NodeCounts?>("the outdated nodes", [Execution, Verification], ReadCounts)),
        "Nodes that run an older release, and get the new image only if they stop. That release differs from the "
            + "current one as the new one does, so it approves the results of early nodes.", defaultText: "none")
    { NoEstimateIf = nodes => nodes is not null };

    public static readonly IReadOnlyList<Field> Keys =
    [
        Verifiers, Restarts, DrainFormat.Key, OwnProcedureFormat.InStudy, OwnProcedureFormat.Settings, Early, Outdated,
    ];

    /// <summary>From the height until each node's swap delay ends, unless the runs of an earlier release are
    /// read.</summary>
    private static (SimDuration Before, SimDuration? After) DefaultRestarts =>
        (OldPlanning.VerifierRestarts ?? SimDuration.Zero, OldPlanning.VerifierRestarts);

    public static StudyProcedure Read(SectionReader study)
    {
        (NodeCounts? early, SimDuration earlyBy) = study.GetOrDefault(Early, default);
        WrittenDrain? drain = study.GetOrDefault(DrainFormat.Key, null);
        if (drain is not null) RejectDrainConflicts(study, drain);
        bool defaultByOperator =
            study.GetOrDefault(MaxVersionFormat.InStudy, VersionCap.None) is VersionCap.None
                && !OldPlanning.StopsVerifiers;
        bool? writtenByOperator = study.Has(Verifiers) ? study.Get(Verifiers) : null;
        return new StudyProcedure
        {
            OperatorsRestartVerifiers = writtenByOperator ?? defaultByOperator,
            ByOperatorAt = writtenByOperator is true ? study.Node(Verifiers)!.At : null,
            Restarts = study.GetOrDefault(Restarts, DefaultRestarts),
            Drain = drain,
            UserProcedure = study.GetOrDefault(OwnProcedureFormat.InStudy, null),
            UserProcedureSettings = study.GetOrDefault(OwnProcedureFormat.Settings, []).Count > 0
                ? study.Node(OwnProcedureFormat.Settings)
                : null,
            SelfStopAt = writtenByOperator is false ? study.Node(Verifiers)!.At : null,
            Early = early,
            EarlyBy = early is null ? SimDuration.Zero : earlyBy,
            Outdated = study.GetOrDefault(Outdated, null),
        };
    }

    private static void RejectDrainConflicts(SectionReader study, WrittenDrain drain)
    {
        if (study.Has(Verifiers) && !study.Get(Verifiers))
            throw study.Error("in a drain, operators restart the verification nodes; write 'verifiers: by-operator', "
                + "or 'drain: none'", Verifiers);
        foreach (Field hazard in DrainFormat.BoundaryChangeHazards)
        {
            if (drain.Written.Find(hazard.Key) is { } count and not YamlScalar { Text: "0" })
                throw count.At.Error(DrainFormat.NeverInStudyMessage);
        }
    }

    /// <summary>The advice if <c>verifier-restarts</c> is no mapping, such as a single duration.</summary>
    private static string AdviceOnRestarts(YamlNode node)
    {
        if (node is not YamlScalar time || !RestartsBefore.Shape.Accepts(time))
            return KeyHints.ForEmptySection(node) ?? "write both ends, as in '{ before: 0s, after: 10s }'";
        string length = Scalars.DropZeroUnits(GoDuration.Format(TypedDuration.Parse(time.Text)));
        return $"write '{{ before: 0s, after: {length} }}' or '{{ before: {length}, after: 0s }}'";
    }

    private static NodeCounts? ReadCounts(SectionReader section)
    {
        (long execution, long verification) =
            (section.GetOrDefault(Execution, 0), section.GetOrDefault(Verification, 0));
        return execution + verification == 0 ? null : new NodeCounts((int)execution, (int)verification, section.At);
    }
}
