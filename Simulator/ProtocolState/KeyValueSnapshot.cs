namespace FlowSim.ProtocolState;

/// <summary>A version and its activation view (protocol_state ViewBasedActivator).</summary>
internal readonly record struct VersionUpgrade(ulong Version, View ActivationView);

/// <summary>The protocol state's key-value store (KV store) as of a block, which the block commits to.</summary>
/// <remarks>flow-go kvstore/models.go. Versions 0 to 2 have the same fields. Version 3 adds execution parameters that
/// nothing writes or reads; they are omitted here.</remarks>
/// <param name="Version">The protocol version.</param>
/// <param name="Upgrade">The last accepted upgrade, pending or activated; null before the first.</param>
/// <param name="Epochs">The previous, current and next epoch.</param>
/// <param name="EpochExtensionViewCount">Views by which epoch fallback mode extends an epoch.</param>
/// <param name="FinalizationSafetyThreshold">The number of views within which a block is assumed to be
/// finalized.</param>
internal sealed record KeyValueSnapshot(
    ulong Version, VersionUpgrade? Upgrade, EpochState Epochs, ulong EpochExtensionViewCount,
    ulong FinalizationSafetyThreshold) : CommittedState
{
    /// <summary>A new chain's default version (kvstore/models.go, NewDefaultKVStore).</summary>
    public const ulong DefaultVersion = 2;

    /// <summary>The execution version. flow-go has a field for it that nothing writes.</summary>
    public ComponentVersion Execution { get; init; }

    /// <summary>Readiness signals for the next version; null without signalling, as in flow-go.</summary>
    public Readiness? Readiness { get; init; }

    /// <summary>Scheduled changes of the consensus parameters; null until one is accepted.</summary>
    public ParameterChange? Parameters { get; init; }

    /// <summary>A hash of the content, modelling flow-go's hash over version and fields. Its first word is an arbitrary
    /// tag of the type.</summary>
    public override ulong Id
    {
        get
        {
            ulong key = Mix64.Then(Mix64.Then(60, Version), Epochs.Id);
            if (Upgrade is { } upgrade)
                key = Mix64.Then(Mix64.Then(key, upgrade.Version), upgrade.ActivationView.Value);
            if (Parameters is { } changes) key = changes.Into(key);
            key = Mix64.Then(Mix64.Then(key, EpochExtensionViewCount), FinalizationSafetyThreshold);
            if (Execution != default) key = Execution.Into(key);
            return Readiness is null ? key : Mix64.Then(key, Readiness.Id);
        }
    }

    public override ulong EpochCounter => Epochs.Current.Counter;

    public override IReadOnlyList<NodeId> Active(Role role) => Epochs.Current.Active(role);

    public override IReadOnlyList<IReadOnlyList<NodeId>> Clusters => Epochs.Current.Setup.Clusters;

    public override bool IsEjected(NodeId node) => Epochs.Current.HasEjected(node);

    internal override bool IsActive(NodeId node, Role role) => Epochs.Current.IsActive(node, role);

    /// <summary>A chain's root state.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The software cannot read that version, or extensions are too
    /// short.</exception>
    public static KeyValueSnapshot Bootstrap(
        VersionSupport support, ulong version, EpochState epochs, ulong extensionViewCount, ulong safetyThreshold)
    {
        if (!support.Reads(version))
            throw new ArgumentOutOfRangeException(nameof(version), version, "no such version to start with");
        if (extensionViewCount < ShortestExtension(safetyThreshold))
            throw new ArgumentOutOfRangeException(nameof(extensionViewCount), extensionViewCount, "too few views");
        return new KeyValueSnapshot(version, Upgrade: null, epochs, extensionViewCount, safetyThreshold);
    }

    /// <summary>The fewest views by which an epoch may be extended.</summary>
    public static ulong ShortestExtension(ulong safetyThreshold) => 2 * safetyThreshold;

    /// <summary>The version of a child block in the given view.</summary>
    public ulong VersionAt(View view) => new ComponentVersion(Version, Upgrade).VersionAt(view);

    /// <summary>The same state at the current or the next version (kvstore/models.go, Replicate).</summary>
    /// <exception cref="ProtocolStateException">Any other version, or one that the software does not
    /// support.</exception>
    public KeyValueSnapshot Replicate(ulong version, VersionSupport support)
    {
        if (version == Version) return this;
        if (version == Version + 1 && version <= support.NewestMade)
            return this with { Version = version };
        throw new ProtocolStateException(ProtocolStateFault.IncompatibleVersionChange, string.Create(
            CultureInfo.InvariantCulture, $"cannot take protocol state version {Version} to {version}"));
    }
}

/// <summary>Applies value changes that take effect immediately (kvstore/set_value_statemachine.go).</summary>
internal static class SetValueMachine
{
    /// <summary>The epoch extension length after a block, in views.</summary>
    public static ulong Evolve(
        KeyValueSnapshot parent, IReadOnlyList<ServiceEvent> events, ICollection<EventOutcome> outcomes)
    {
        ulong value = parent.EpochExtensionViewCount;
        for (int i = 0; i < events.Count; i++)
        {
            if (events[i] is not ServiceEvent.SetEpochExtensionViewCount requested) continue;
            bool isValid = requested.Value >= KeyValueSnapshot.ShortestExtension(parent.FinalizationSafetyThreshold);
            if (isValid) value = requested.Value;
            outcomes.Add(new EventOutcome(StateMachineKind.SetValue, i,
                isValid ? EventVerdict.Processed : EventVerdict.InvalidValue));
        }

        return value;
    }
}

/// <summary>Validates and schedules version upgrades (kvstore/upgrade_statemachine.go).</summary>
/// <remarks>
/// <para>It does not check that this software supports the version: a node fails at the activation view, separately on
/// each fork.</para>
/// <para>Only the new activation view must be beyond the safety threshold. An upgrade rescheduled shortly before its
/// old activation view still activates there on forks without the new event.</para>
/// </remarks>
internal static class VersionUpgradeMachine
{
    /// <summary>The last accepted upgrade after a block.</summary>
    /// <typeparam name="T">The event type that requests an upgrade.</typeparam>
    /// <param name="before">The version as of the parent.</param>
    /// <param name="threshold">The finalization safety threshold, in views.</param>
    /// <param name="events">The service events of its seals.</param>
    /// <param name="outcomes">Collects the events' outcomes.</param>
    public static VersionUpgrade? Evolve<T>(ComponentVersion before, ulong threshold, View view,
        IReadOnlyList<ServiceEvent> events, ICollection<EventOutcome> outcomes)
        where T : ServiceEvent.Activation
    {
        VersionUpgrade? upgrade = before.Upgrade;
        for (int i = 0; i < events.Count; i++)
        {
            if (events[i] is not T requested) continue;
            EventVerdict verdict = Judge(requested, before, threshold, view);
            if (verdict == EventVerdict.Processed)
                upgrade = new VersionUpgrade(requested.NewVersion, requested.ActiveView);
            outcomes.Add(new EventOutcome(StateMachineKind.VersionUpgrade, i, verdict));
        }

        return upgrade;
    }

    /// <summary>Validates an upgrade event against the parent's state. Upgrades accepted earlier in this block cannot
    /// conflict with it, as all valid ones name the same next version.</summary>
    private static EventVerdict Judge(
        ServiceEvent.Activation requested, ComponentVersion before, ulong threshold, View view)
    {
        if (view.Value + threshold >= requested.ActiveView.Value) return EventVerdict.InvalidActivationView;
        bool isContradicted = before.Upgrade is { } pending && pending.ActivationView >= view
            && pending.Version != requested.NewVersion;
        return requested.NewVersion != before.Version + 1 || isContradicted
            ? EventVerdict.InvalidUpgradeVersion
            : EventVerdict.Processed;
    }
}

/// <summary>A schedule of parameter sets for all consensus nodes, by view.</summary>
/// <param name="Number">The parameter set's index in the run.</param>
/// <param name="Before">The earlier changes; null if each node uses its own flags until then.</param>
internal sealed record ParameterChange(int Number, View ActivationView, ParameterChange? Before = null)
{
    /// <summary>The index of the parameter set in force in a view.</summary>
    public int? NumberAt(View view) => view >= ActivationView ? Number : Before?.NumberAt(view);

    /// <summary>Adds a change; of two with the same activation view, the one added last wins.</summary>
    internal ParameterChange With(int number, View activationView)
    {
        if (activationView > ActivationView) return new ParameterChange(number, activationView, this);
        if (activationView == ActivationView) return this with { Number = number };
        return this with
        {
            Before = Before?.With(number, activationView) ?? new ParameterChange(number, activationView),
        };
    }

    /// <summary>Mixes the schedule into a hash.</summary>
    internal ulong Into(ulong key)
    {
        key = Mix64.Then(Mix64.Then(key, (ulong)Number), ActivationView.Value);
        return Before?.Into(key) ?? Mix64.Then(key, 0);
    }
}

/// <summary>Accepts parameter changes that are scheduled far enough ahead. flow-go has no such state machine; the
/// required lead time is the same as for version upgrades.</summary>
internal static class ParameterMachine
{
    /// <summary>The schedule of parameter changes after a block.</summary>
    public static ParameterChange? Evolve(
        KeyValueSnapshot parent, View view, IReadOnlyList<ServiceEvent> events, ICollection<EventOutcome> outcomes)
    {
        ParameterChange? changes = parent.Parameters;
        for (int i = 0; i < events.Count; i++)
        {
            if (events[i] is not ServiceEvent.SetParameters requested) continue;
            bool isInTime = view.Value + parent.FinalizationSafetyThreshold < requested.ActiveView.Value;
            if (isInTime)
                changes = changes?.With(requested.Number, requested.ActiveView)
                    ?? new ParameterChange(requested.Number, requested.ActiveView);
            outcomes.Add(new EventOutcome(StateMachineKind.Parameters, i,
                isInTime ? EventVerdict.Processed : EventVerdict.InvalidActivationView));
        }

        return changes;
    }
}

/// <summary>The protocol state versions that a node's software supports.</summary>
/// <remarks>Decoding a version does not imply following its rules.</remarks>
/// <param name="Oldest">Oldest version that it reads.</param>
/// <param name="NewestRead">Newest version that it reads, and that a chain can start with.</param>
/// <param name="NewestMade">Newest version to which it can upgrade the preceding one.</param>
internal readonly record struct VersionSupport(ulong Oldest, ulong NewestRead, ulong NewestMade)
{
    /// <summary>The versions that flow-go supports: it upgrades version 2 to 3, but cannot read 3 (kvstore/encoding.go,
    /// kvstore/models.go).</summary>
    public static readonly VersionSupport FlowGo = new(Oldest: 0, NewestRead: 2, NewestMade: 3);

    public bool Reads(ulong version) => version >= Oldest && version <= NewestRead;
}

/// <summary>The version of a software component that a block requires.</summary>
/// <param name="Upgrade">The last accepted upgrade, pending or activated; null before the first.</param>
internal readonly record struct ComponentVersion(ulong Version, VersionUpgrade? Upgrade)
{
    /// <summary>The version of a child block in the given view.</summary>
    /// <remarks>The upgrade activates in the first block at or after its activation view (protocol_state.go).</remarks>
    public ulong VersionAt(View view) =>
        Upgrade is { } upgrade && view >= upgrade.ActivationView ? upgrade.Version : Version;

    /// <summary>Mixes the version and its upgrade into a hash.</summary>
    public ulong Into(ulong key)
    {
        key = Mix64.Then(key, Version);
        return Upgrade is { } upgrade ? Mix64.Then(Mix64.Then(key, upgrade.Version), upgrade.ActivationView.Value)
            : key;
    }
}
