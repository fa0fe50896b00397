using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using FlowSim.Specs;

namespace FlowSim.Scenarios.Format;

/// <summary>A parsed governance action whose node selector is not yet resolved.</summary>
/// <param name="Time">When it is submitted to an access node.</param>
/// <param name="Call">The contract call; null for an ejection.</param>
/// <param name="Ejects">The nodes to eject; null for other actions.</param>
/// <param name="Written">The source YAML.</param>
internal sealed record WrittenGovernance(SimTime Time, ContractCall? Call, WrittenSelector? Ejects, YamlNode Written)
{
    /// <summary>The consensus parameters to set; null for other actions.</summary>
    public WrittenParameter? Parameters { get; init; }

    /// <summary>Whether the action also waits until the upgrade's rollouts have finished.</summary>
    internal bool AwaitsRollouts { get; init; }

    /// <summary>The activation view; null if the action has none.</summary>
    public ulong? ActiveView => Call switch
    {
        ContractCall.Emit { Event: ServiceEvent.Activation requested } => requested.ActiveView.Value,
        ContractCall.Emit { Event: ServiceEvent.SetParameters set } => set.ActiveView.Value,
        _ => null,
    };

    /// <summary>The first height or view that requires new software; null for other actions.</summary>
    public ulong? NewSoftwareFrom => Call switch
    {
        ContractCall.SetBoundary { Boundary.Height.Value: var height } => height,
        ContractCall.Emit { Event: ServiceEvent.Activation requested } => requested.ActiveView.Value,
        _ => null,
    };
}

/// <summary>An entry of a protocol's <c>governance</c>: a transaction of the service account. It has a time and exactly
/// one of <see cref="ActionKeys"/>. An action's nested keys are declared before the action.</summary>
internal static class GovernanceFormat
{
    private const long MaxViewOrHeight = 1_000_000_000;

    private static readonly Field<SimDuration> At = new("at", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
        "When the transaction is submitted to an access node.", isRequired: true);

    internal static readonly Field<bool> AfterRollouts = new("after-rollouts", Applies.WithRollouts, Scalars.Truth,
        "Whether a 'protocol-version' or 'execution-version' also waits until all rollouts have finished, and their "
        + "gates pass once more. It is never sent if a rollout is stopped, or if a later one rolls its nodes back "
        + "to an earlier image. The view does not move, so leave room for a slow rollout.")
    { DefaultInWords = "false" };

    private static readonly Field<WrittenSelector> Eject = new("eject", Applies.Always, SelectorFormat.Section,
        "Ejects nodes. No contract of Flow emits this event.");

    private static readonly Field<long> CounterAhead = new("counter-ahead", Applies.Always,
        Scalars.WholeNumberIn(0, 1_000),
        "Error added to the epoch counter of the recovery. The contract reverts a counter that is neither its "
        + "current nor its next one.")
    { DefaultInWords = "0 (correct)" };

    private static readonly Field<long> FirstViewAhead = new("first-view-ahead", Applies.Always,
        Scalars.WholeNumberIn(0, MaxViewOrHeight),
        "Error added to the first view of the recovery.")
    { DefaultInWords = "0 (correct)" };

    private static readonly Field<long> Views = new("views", Applies.Always, Scalars.WholeNumberIn(20, MaxViewOrHeight),
        "Views in the recovery epoch.")
    { DefaultInWords = "the length of a regular epoch" };

    private static readonly Field<long> StakingViews = new("staking-views", Applies.Always,
        Scalars.WholeNumberIn(1, MaxViewOrHeight),
        "Views in its staking phase. Required with 'views'.");

    private static readonly Field<SimDuration> TargetDuration = new("target-duration", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), SimDuration.FromSeconds(366 * 86_400)),
        "Its target duration, in whole seconds. Required with 'views'.");

    private static readonly Field<bool> KeepsSchedule = new("keeps-schedule", Applies.Always, Scalars.Truth,
        "Whether later epochs keep the target end times that they had before epoch fallback mode, as on Flow until "
        + "governance updates the contract's schedule.")
    { DefaultInWords = "false" };

    private static readonly Field<ContractCall> Recover = new("recover", Applies.Always, new Section<ContractCall>(
        "an incident recovery",
        [CounterAhead, FirstViewAhead, Views, StakingViews, TargetDuration, KeepsSchedule], ReadRecovery),
        "Recovers from epoch fallback mode (EFM) by specifying the next epoch; { } takes the counter and first view "
        + "from the chain at that time. It has the current epoch's participants, without ejected or unstaked nodes.");

    private static readonly Field<long> ExtensionViews = new("extension-views", Applies.Always,
        Scalars.WholeNumberIn(1, MaxViewOrHeight),
        "Sets an epoch extension's length in views. No contract of Flow emits this event.");

    private static readonly Field<long> Version = new("version", Applies.Always, Scalars.Version(1_000),
        "The new version.", isRequired: true);

    private static readonly Field<long> View = new("view", Applies.Always, Scalars.WholeNumberIn(0, MaxViewOrHeight),
        "The activation view.", isRequired: true);

    private static readonly Field<ContractCall> ProtocolVersion = new("protocol-version", Applies.Always,
        new Section<ContractCall>("a protocol version", [Version, View], section => CallThatEmits(
            new ServiceEvent.ProtocolStateVersionUpgrade((ulong)section.Get(Version),
                new View((ulong)section.Get(View))))),
        "Schedules a protocol state version upgrade at a view.");

    private static readonly Field<ContractCall> ExecutionVersion = new("execution-version", Applies.Always,
        new Section<ContractCall>("an execution version", [Version, View], section => CallThatEmits(
            new ServiceEvent.ExecutionVersionUpgrade((ulong)section.Get(Version), new View((ulong)section.Get(View))))),
        "Schedules an upgrade of the execution version alone at a view. The chain starts at execution version 0.")
    { Gaps = ImageFormat.ForExecution.Gaps };

    private static readonly Field<long> Height = new("height", Applies.Always,
        Scalars.WholeNumberIn(0, MaxViewOrHeight),
        "The first height that requires the version.", isRequired: true);

    private static readonly Field<string> SoftwareVersion = new("version", Applies.Always, Scalars.Text,
        "A semantic version.",
        isRequired: true);

    private static readonly Field<ContractCall> Boundary = new("version-boundary", Applies.Always,
        new Section<ContractCall>("a version boundary", [Height, SoftwareVersion, MaxVersionFormat.BoundaryKey],
            ReadBoundary),
        "Sets a version boundary: the minimum execution node version from a height on.");

    private static readonly Field<long> DeleteBoundary = new("delete-boundary", Applies.Always,
        Scalars.WholeNumberIn(0, MaxViewOrHeight),
        "Deletes the version boundary at this height.");

    private static readonly Field<long> FreezePeriod = new("freeze-period", Applies.Always,
        Scalars.WholeNumberIn(0, MaxViewOrHeight),
        "Sets the freeze period: the number of blocks before a boundary in which it can no longer be changed.");

    private static readonly Field<(ulong View, Func<Parameters, Parameters> Apply)> Parameters = new("parameters",
        Applies.Always,
        new Section<(ulong, Func<Parameters, Parameters>)>("a parameter change",
            [View, .. ParameterFormat.LiveSettings.Fields()], ReadParameters),
        "Changes parameters on all consensus nodes from a view on, overriding their flags. Parameters that no action "
        + "has changed keep the set's values.")
    { Gaps = [new("governance.parameters", "which has no such transaction", run => run.AgreedParameters.Count > 0)] };

    private static readonly IReadOnlyList<Field> ActionKeys =
        [Eject, Recover, ExtensionViews, ProtocolVersion, ExecutionVersion, Parameters, Boundary, DeleteBoundary,
            FreezePeriod];

    public static readonly YamlShape<WrittenGovernance> Shape = new MappedShape<WrittenGovernance, WrittenGovernance>(
        new Section<WrittenGovernance>("a governance action", [At, .. ActionKeys, AfterRollouts], Build,
            exactlyOne: ActionKeys),
        (action, node) => action with { Written = node });

    /// <summary>Reads an action. <see cref="Shape"/> then sets its source YAML to the whole entry.</summary>
    private static WrittenGovernance Build(SectionReader section) =>
        new(SimTime.Zero + section.Get(At), ReadCall(section), section.GetOrDefault(Eject, null!), section.Node(At)!)
        {
            Parameters = section.Has(Parameters)
                ? new WrittenParameter(section.Node(Parameters)!.At, section.Get(Parameters).Apply)
                : null,
            AwaitsRollouts = ReadAfterRollouts(section),
        };

    private static bool ReadAfterRollouts(SectionReader section)
    {
        bool awaits = section.GetOrDefault(AfterRollouts, false);
        if (awaits && !section.Has(ProtocolVersion) && !section.Has(ExecutionVersion))
            throw section
                .Error($"only '{ProtocolVersion.Key}' and '{ExecutionVersion.Key}' can wait for the rollouts; remove "
                + $"'{AfterRollouts.Key}'", AfterRollouts);
        return awaits;
    }

    /// <summary>The action's contract call; null for an ejection, whose nodes are selected later.</summary>
    private static ContractCall? ReadCall(SectionReader section)
    {
        if (section.Has(Recover)) return section.Get(Recover);
        if (section.Has(ExtensionViews))
            return CallThatEmits(new ServiceEvent.SetEpochExtensionViewCount((ulong)section.Get(ExtensionViews)));
        if (section.Has(ProtocolVersion)) return section.Get(ProtocolVersion);
        if (section.Has(ExecutionVersion)) return section.Get(ExecutionVersion);
        if (section.Has(Parameters))
            return CallThatEmits(new ServiceEvent.SetParameters(0, new View(section.Get(Parameters).View)));
        if (section.Has(Boundary)) return section.Get(Boundary);
        if (section.Has(DeleteBoundary))
            return new ContractCall.DeleteBoundary(new Height((ulong)section.Get(DeleteBoundary)));
        if (section.Has(FreezePeriod)) return new ContractCall.SetFreezePeriod((ulong)section.Get(FreezePeriod));
        return null;
    }

    private static (ulong View, Func<Parameters, Parameters> Apply) ReadParameters(SectionReader section) =>
        ParameterFormat.LiveSettings.Any(setting => section.Has(setting.Field))
            ? ((ulong)section.Get(View), parameters => ParameterFormat.LiveSettings.Read(section, parameters))
            : throw section
                .Error("this sets no parameter; add one next to 'view', such as 'hotstuff-min-timeout: 1500ms'");

    private static ContractCall ReadRecovery(SectionReader section)
    {
        Field[] epochShapeKeys = [Views, StakingViews, TargetDuration];
        if (epochShapeKeys.Any(section.Has) && !epochShapeKeys.All(section.Has))
            throw section.Error("'views', 'staking-views' and 'target-duration' go together; write all three, or none");
        if (section.Has(TargetDuration)
            && section.Get(TargetDuration).Nanoseconds % SimDuration.NanosecondsPerSecond != 0)
            throw section.Error("an epoch must last a whole number of seconds", TargetDuration);
        return new ContractCall.Recover((ulong)section.GetOrDefault(CounterAhead, 0),
            (ulong)section.GetOrDefault(FirstViewAhead, 0))
        {
            Shape = section.Has(Views)
                ? new EpochShape((ulong)section.Get(Views), (ulong)section.Get(StakingViews),
                    (ulong)(section.Get(TargetDuration).Nanoseconds / SimDuration.NanosecondsPerSecond))
                : null,
            KeepsSchedule = section.GetOrDefault(KeepsSchedule, false),
        };
    }

    private static ContractCall ReadBoundary(SectionReader section)
    {
        string versionText = section.Get(SoftwareVersion);
        SemanticVersion version = ImageFormat.ParseVersion(versionText)
            ?? throw section.Error($"'{versionText}' is not a semantic version such as 0.42.1", SoftwareVersion);
        return new ContractCall.SetBoundary(new VersionBoundary(new Height((ulong)section.Get(Height)),
            version.ToString())
        {
            MaxVersion = MaxVersionFormat.Resolve(section, version),
        });
    }

    private static ContractCall CallThatEmits(ServiceEvent serviceEvent) => new ContractCall.Emit(serviceEvent);
}

/// <summary>The parsed <c>protocol</c> section, with node selectors not yet resolved.</summary>
/// <param name="Spec">The protocol specification without governance.</param>
/// <param name="Members">Nodes that join or leave.</param>
internal sealed record WrittenProtocol(
    ProtocolSpec Spec, IReadOnlyList<WrittenMembership> Members,
    IReadOnlyList<WrittenGovernance> Governance, SourcePosition At);
