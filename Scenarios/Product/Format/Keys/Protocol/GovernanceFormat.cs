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
/// one of <see cref="Kinds"/>. An action's nested keys are declared before the action.</summary>
internal static class GovernanceFormat
{
    private const long Max = 1_000_000_000;

    private static readonly Field<SimDuration> At = new("at", Applies.Always,
        Scalars.Duration(SimDuration.Zero, SimDuration.FromSeconds(366 * 86_400)),
        "When the transaction is submitted to an access node.", isRequired: true);

    internal static readonly Field<bool> AfterRollouts = new("after-rollouts", Applies.WithRollouts, Scalars.Truth,
        "Whether a 'protocol-version' or 'execution-version' also waits until all rollouts have finished, and their "
        + "gates pass once more. It is never sent if a rollout is stopped, or if a later one rolls its nodes back to "
        + "an earlier image. The view does not move, so leave room for a slow rollout. Default false.");

    private static readonly Field<WrittenSelector> Eject = new("eject", Applies.Always, SelectorFormat.Section,
        "Ejects nodes. No contract of Flow emits this event.");

    private static readonly Field<long> CounterAhead = new("counter-ahead", Applies.Always, Scalars.Whole(0, 1_000),
        "Error added to the epoch counter of the recovery. The contract reverts a counter that is neither its current "
        + "nor its next one. Default 0 (correct).");

    private static readonly Field<long> ViewAhead = new("first-view-ahead", Applies.Always, Scalars.Whole(0, Max),
        "Error added to the first view of the recovery. Default 0 (correct).");

    private static readonly Field<long> Views = new("views", Applies.Always, Scalars.Whole(20, Max),
        "Views in the recovery epoch. Default the length of a regular epoch.");

    private static readonly Field<long> Staking = new("staking-views", Applies.Always, Scalars.Whole(1, Max),
        "Views in its staking phase. Required with 'views'.");

    private static readonly Field<SimDuration> Duration = new("target-duration", Applies.Always,
        Scalars.Duration(SimDuration.FromSeconds(1), SimDuration.FromSeconds(366 * 86_400)),
        "Its target duration, in whole seconds. Required with 'views'.");

    private static readonly Field<bool> KeepsSchedule = new("keeps-schedule", Applies.Always, Scalars.Truth,
        "Whether later epochs keep the target end times that they had before epoch fallback mode, as on Flow until "
        + "governance updates the contract's schedule. Default false.");

    private static readonly Field<ContractCall> Recover = new("recover", Applies.Always, new Section<ContractCall>(
        "an incident recovery",
        [CounterAhead, ViewAhead, Views, Staking, Duration, KeepsSchedule], RecoveryOf),
        "Recovers from epoch fallback mode (EFM) by specifying the next epoch; { } takes the counter and first view "
        + "from the chain at that time. It has the current epoch's participants, without ejected or unstaked nodes.");

    private static readonly Field<long> Extension = new("extension-views", Applies.Always, Scalars.Whole(1, Max),
        "Sets an epoch extension's length in views. No contract of Flow emits this event.");

    private static readonly Field<long> Version = new("version", Applies.Always, Scalars.Version(1_000),
        "The new version.", isRequired: true);

    private static readonly Field<long> View = new("view", Applies.Always, Scalars.Whole(0, Max),
        "The activation view.", isRequired: true);

    private static readonly Field<ContractCall> Protocol = new("protocol-version", Applies.Always,
        new Section<ContractCall>("a protocol version", [Version, View], at => Emitted(
            new ServiceEvent.ProtocolStateVersionUpgrade((ulong)at.Get(Version), new View((ulong)at.Get(View))))),
        "Schedules a protocol state version upgrade at a view.");

    private static readonly Field<ContractCall> Execution = new("execution-version", Applies.Always,
        new Section<ContractCall>("an execution version", [Version, View], at => Emitted(
            new ServiceEvent.ExecutionVersionUpgrade((ulong)at.Get(Version), new View((ulong)at.Get(View))))),
        "Schedules an upgrade of the execution version alone at a view. The chain starts at execution version 0.");

    private static readonly Field<long> Height = new("height", Applies.Always, Scalars.Whole(0, Max),
        "The first height that requires the version.", isRequired: true);

    private static readonly Field<string> Software = new("version", Applies.Always, Scalars.Text, "A semantic version.",
        isRequired: true);

    private static readonly Field<ContractCall> Boundary = new("version-boundary", Applies.Always,
        new Section<ContractCall>("a version boundary", [Height, Software, MaxVersionFormat.OfBoundary],
            BoundaryOf),
        "Sets a version boundary: the minimum execution node version from a height on.");

    private static readonly Field<long> Delete = new("delete-boundary", Applies.Always, Scalars.Whole(0, Max),
        "Deletes the version boundary at this height.");

    private static readonly Field<long> Freeze = new("freeze-period", Applies.Always, Scalars.Whole(0, Max),
        "Sets the freeze period: the number of blocks before a boundary in which it can no longer be changed.");

    private static readonly Field<(ulong View, Func<Parameters, Parameters> Apply)> Parameters = new("parameters",
        Applies.Always,
        new Section<(ulong, Func<Parameters, Parameters>)>("a parameter change",
            [View, .. ParameterFormat.LiveSettings.Fields()], ParametersOf),
        "Changes parameters on all consensus nodes from a view on, overriding their flags. Parameters that no action "
        + "has changed keep the set's values. flow-go has no such transaction.");

    private static readonly IReadOnlyList<Field> Kinds =
        [Eject, Recover, Extension, Protocol, Execution, Parameters, Boundary, Delete, Freeze];

    public static readonly YamlShape<WrittenGovernance> Shape = new MappedShape<WrittenGovernance, WrittenGovernance>(
        new Section<WrittenGovernance>("a governance action", [At, .. Kinds, AfterRollouts], Build,
            exactlyOne: Kinds),
        (action, node) => action with { Written = node });

    /// <summary>Reads an action. <see cref="Shape"/> then sets its source YAML to the whole entry.</summary>
    private static WrittenGovernance Build(SectionReader at) =>
        new(SimTime.Zero + at.Get(At), CallOf(at), at.Or(Eject, null!), at.Node(At)!)
        {
            Parameters = at.Has(Parameters)
                ? new WrittenParameter(at.Node(Parameters)!.At, at.Get(Parameters).Apply)
                : null,
            AwaitsRollouts = AwaitsRollouts(at),
        };

    private static bool AwaitsRollouts(SectionReader at)
    {
        bool awaits = at.Or(AfterRollouts, false);
        if (awaits && !at.Has(Protocol) && !at.Has(Execution))
            throw at.Error($"only '{Protocol.Key}' and '{Execution.Key}' can wait for the rollouts; remove "
                + $"'{AfterRollouts.Key}'", AfterRollouts);
        return awaits;
    }

    /// <summary>The action's contract call; null for an ejection, whose nodes are selected later.</summary>
    private static ContractCall? CallOf(SectionReader at)
    {
        if (at.Has(Recover)) return at.Get(Recover);
        if (at.Has(Extension)) return Emitted(new ServiceEvent.SetEpochExtensionViewCount((ulong)at.Get(Extension)));
        if (at.Has(Protocol)) return at.Get(Protocol);
        if (at.Has(Execution)) return at.Get(Execution);
        if (at.Has(Parameters)) return Emitted(new ServiceEvent.SetParameters(0, new View(at.Get(Parameters).View)));
        if (at.Has(Boundary)) return at.Get(Boundary);
        if (at.Has(Delete)) return new ContractCall.DeleteBoundary(new Height((ulong)at.Get(Delete)));
        if (at.Has(Freeze)) return new ContractCall.SetFreezePeriod((ulong)at.Get(Freeze));
        return null;
    }

    private static (ulong View, Func<Parameters, Parameters> Apply) ParametersOf(SectionReader at) =>
        ParameterFormat.LiveSettings.Any(setting => at.Has(setting.Field))
            ? ((ulong)at.Get(View), parameters => ParameterFormat.LiveSettings.Read(at, parameters))
            : throw at.Error("this sets no parameter; add one next to 'view', such as 'hotstuff-min-timeout: 1500ms'");

    private static ContractCall RecoveryOf(SectionReader at)
    {
        Field[] fields = [Views, Staking, Duration];
        if (fields.Any(at.Has) && !fields.All(at.Has))
            throw at.Error("'views', 'staking-views' and 'target-duration' go together; write all three, or none");
        if (at.Has(Duration) && at.Get(Duration).Nanoseconds % SimDuration.NanosecondsPerSecond != 0)
            throw at.Error("an epoch must last a whole number of seconds", Duration);
        return new ContractCall.Recover((ulong)at.Or(CounterAhead, 0), (ulong)at.Or(ViewAhead, 0))
        {
            Shape = at.Has(Views)
                ? new EpochShape((ulong)at.Get(Views), (ulong)at.Get(Staking),
                    (ulong)(at.Get(Duration).Nanoseconds / SimDuration.NanosecondsPerSecond))
                : null,
            KeepsSchedule = at.Or(KeepsSchedule, false),
        };
    }

    private static ContractCall BoundaryOf(SectionReader at)
    {
        string versionText = at.Get(Software);
        SemanticVersion version = ImageFormat.VersionIn(versionText)
            ?? throw at.Error($"'{versionText}' is not a semantic version such as 0.42.1", Software);
        return new ContractCall.SetBoundary(new VersionBoundary(new Height((ulong)at.Get(Height)), version.ToString())
        {
            MaxVersion = MaxVersionFormat.Resolve(at, version),
        });
    }

    private static ContractCall Emitted(ServiceEvent emitted) => new ContractCall.Emit(emitted);
}

/// <summary>The parsed <c>protocol</c> section, with node selectors not yet resolved.</summary>
/// <param name="Spec">The protocol specification without governance.</param>
/// <param name="Members">Nodes that join or leave.</param>
internal sealed record WrittenProtocol(
    ProtocolSpec Spec, IReadOnlyList<WrittenMembership> Members,
    IReadOnlyList<WrittenGovernance> Governance, SourcePosition At);
