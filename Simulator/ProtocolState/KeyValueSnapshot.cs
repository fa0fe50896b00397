namespace FlowSim.ProtocolState;

/// <summary>A version and the first view under it (protocol_state ViewBasedActivator).</summary>
public readonly record struct VersionUpgrade(ulong Version, View ActivationView);

/// <summary>The protocol's parameters as of a block: what every block commits to.</summary>
/// <remarks>
/// flow-go kvstore/models.go. Versions 0 to 2 have the same fields; version 3 adds parameters of execution that nothing
/// writes or reads, and which are left out here.
/// </remarks>
/// <param name="Version">Version of the protocol.</param>
/// <param name="Upgrade">The last accepted upgrade, to come or done; none before the first.</param>
/// <param name="Epochs">The previous, current and next epoch.</param>
/// <param name="EpochExtensionViewCount">Views by which fallback mode extends an epoch.</param>
/// <param name="FinalizationSafetyThreshold">Views within which a block is taken to be finalized.</param>
public sealed record KeyValueSnapshot(
    ulong Version, VersionUpgrade? Upgrade, EpochState Epochs, ulong EpochExtensionViewCount,
    ulong FinalizationSafetyThreshold) : CommittedState
{
    /// <summary>The version of a new chain unless it says otherwise (kvstore/models.go, NewDefaultKVStore).</summary>
    public const ulong DefaultVersion = 2;

    /// <summary>The version by which blocks are executed. flow-go has a field for it that nothing writes.</summary>
    public ComponentVersion Execution { get; init; }

    /// <summary>Who is ready for the next version; null where nobody asks, as in flow-go.</summary>
    public Readiness? Readiness { get; init; }

    /// <summary>What consensus nodes are set to from a view on; null as long as nobody asked.</summary>
    public ParameterChange? Parameters { get; init; }

    /// <summary>The key of the content: stands for flow-go's hash over version and fields.</summary>
    public override ulong Id
    {
        get
        {
            ulong key = Mix64.Then(Mix64.Then(60, Version), Epochs.Id);
            if (Upgrade is { } known) key = Mix64.Then(Mix64.Then(key, known.Version), known.ActivationView.Value);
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

    /// <summary>The state that a chain starts with.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The software cannot read that version, or extensions are too
    /// short.</exception>
    public static KeyValueSnapshot Bootstrap(
        VersionSupport support, ulong version, EpochState epochs, ulong extensionViewCount, ulong safetyThreshold)
    {
        if (!support.Reads(version))
            throw new ArgumentOutOfRangeException(nameof(version), version, "no such version to start with");
        if (extensionViewCount < ShortestExtension(safetyThreshold))
            throw new ArgumentOutOfRangeException(nameof(extensionViewCount), extensionViewCount, "too few views");
        return new KeyValueSnapshot(version, null, epochs, extensionViewCount, safetyThreshold);
    }

    /// <summary>The fewest views by which an epoch may be extended.</summary>
    public static ulong ShortestExtension(ulong safetyThreshold) => 2 * safetyThreshold;

    /// <summary>The version that a child has.</summary>
    public ulong VersionAt(View view) => new ComponentVersion(Version, Upgrade).At(view);

    /// <summary>The same fields under a version: this one or the next (kvstore/models.go, Replicate).</summary>
    /// <exception cref="ProtocolStateException">Another version, or one that the software does not know.</exception>
    public KeyValueSnapshot Replicate(ulong version, VersionSupport support)
    {
        if (version == Version) return this;
        if (version == Version + 1 && version <= support.NewestMade)
            return this with { Version = version };
        throw new ProtocolStateException(ProtocolStateFault.IncompatibleVersionChange, string.Create(
            CultureInfo.InvariantCulture, $"cannot take protocol state version {Version} to {version}"));
    }
}

/// <summary>Sets what may be set at once (kvstore/set_value_statemachine.go).</summary>
internal static class SetValueMachine
{
    /// <summary>The views by which epochs are extended, after a block.</summary>
    public static ulong Evolve(
        KeyValueSnapshot parent, IReadOnlyList<ServiceEvent> events, ICollection<EventOutcome> outcomes)
    {
        ulong value = parent.EpochExtensionViewCount;
        for (int i = 0; i < events.Count; i++)
        {
            if (events[i] is not ServiceEvent.SetEpochExtensionViewCount asked) continue;
            bool isValid = asked.Value >= KeyValueSnapshot.ShortestExtension(parent.FinalizationSafetyThreshold);
            if (isValid) value = asked.Value;
            outcomes.Add(new EventOutcome(StateMachineKind.SetValue, i,
                isValid ? EventVerdict.Processed : EventVerdict.InvalidValue));
        }

        return value;
    }
}

/// <summary>Decides which upgrade of a version is due (kvstore/upgrade_statemachine.go).</summary>
/// <remarks>
/// <para>Whether this software can go along is not asked: it fails at the activation view, on each fork for
/// itself.</para>
/// <para>Only the new activation view must be far enough. An upgrade that is moved away shortly before its old
/// activation view still activates there on forks that have not heard of it.</para>
/// </remarks>
internal static class VersionUpgradeMachine
{
    /// <summary>The upgrade on record after a block.</summary>
    /// <typeparam name="T">The event that asks for one.</typeparam>
    /// <param name="before">The version as of the parent.</param>
    /// <param name="threshold">Views within which a block is taken to be finalized.</param>
    /// <param name="view">The block's view.</param>
    /// <param name="events">The service events of its seals.</param>
    /// <param name="outcomes">Takes what became of them.</param>
    public static VersionUpgrade? Evolve<T>(ComponentVersion before, ulong threshold, View view,
        IReadOnlyList<ServiceEvent> events, ICollection<EventOutcome> outcomes)
        where T : ServiceEvent.Activation
    {
        VersionUpgrade? upgrade = before.Upgrade;
        for (int i = 0; i < events.Count; i++)
        {
            if (events[i] is not T asked) continue;
            EventVerdict verdict = Judge(asked, before, threshold, view);
            if (verdict == EventVerdict.Processed) upgrade = new VersionUpgrade(asked.NewVersion, asked.ActiveView);
            outcomes.Add(new EventOutcome(StateMachineKind.VersionUpgrade, i, verdict));
        }

        return upgrade;
    }

    /// <remarks>What the block itself accepted so far is of the same version and contradicts nothing.</remarks>
    private static EventVerdict Judge(
        ServiceEvent.Activation asked, ComponentVersion before, ulong threshold, View view)
    {
        if (view.Value + threshold >= asked.ActiveView.Value) return EventVerdict.InvalidActivationView;
        bool isContradicted = before.Upgrade is { } pending && pending.ActivationView >= view
            && pending.Version != asked.NewVersion;
        return asked.NewVersion != before.Version + 1 || isContradicted
            ? EventVerdict.InvalidUpgradeVersion
            : EventVerdict.Processed;
    }
}

/// <summary>Which parameters hold for all consensus nodes in which views.</summary>
/// <param name="Number">Their number in the run.</param>
/// <param name="ActivationView">The first view under them.</param>
/// <param name="Before">Those until then; null where each node goes by its own flags.</param>
public sealed record ParameterChange(int Number, View ActivationView, ParameterChange? Before = null)
{
    /// <summary>The number of those that hold in a view.</summary>
    public int? In(View view) => view >= ActivationView ? Number : Before?.In(view);

    /// <summary>These changes and one more, each from its own view on; of two from one view on the last one holds.
    /// </summary>
    internal ParameterChange With(int number, View from) =>
        from > ActivationView ? new ParameterChange(number, from, this)
        : from == ActivationView ? this with { Number = number }
        : this with { Before = Before?.With(number, from) ?? new ParameterChange(number, from) };

    /// <summary>Adds them to a key.</summary>
    internal ulong Into(ulong key)
    {
        key = Mix64.Then(Mix64.Then(key, (ulong)Number), ActivationView.Value);
        return Before?.Into(key) ?? Mix64.Then(key, 0);
    }
}

/// <summary>Takes up changes of parameters that come in time. flow-go has no such machine: the rule is that of its
/// version upgrades.</summary>
internal static class ParameterMachine
{
    /// <summary>The changes on record after a block.</summary>
    public static ParameterChange? Evolve(
        KeyValueSnapshot parent, View view, IReadOnlyList<ServiceEvent> events, ICollection<EventOutcome> outcomes)
    {
        ParameterChange? changes = parent.Parameters;
        for (int i = 0; i < events.Count; i++)
        {
            if (events[i] is not ServiceEvent.SetParameters asked) continue;
            bool isInTime = view.Value + parent.FinalizationSafetyThreshold < asked.ActiveView.Value;
            if (isInTime)
                changes = changes?.With(asked.Number, asked.ActiveView)
                    ?? new ParameterChange(asked.Number, asked.ActiveView);
            outcomes.Add(new EventOutcome(StateMachineKind.Parameters, i,
                isInTime ? EventVerdict.Processed : EventVerdict.InvalidActivationView));
        }

        return changes;
    }
}

/// <summary>Which versions of the protocol state a node's software can handle.</summary>
/// <remarks>Reading a version does not mean behaving as it demands.</remarks>
/// <param name="Oldest">Oldest version that it reads.</param>
/// <param name="NewestRead">Newest version that it reads, and that a chain can start with.</param>
/// <param name="NewestMade">Newest version to which it takes a state one version below.</param>
public readonly record struct VersionSupport(ulong Oldest, ulong NewestRead, ulong NewestMade)
{
    /// <summary>flow-go's: it takes version 2 to 3, but cannot read 3 (kvstore/encoding.go, kvstore/models.go).
    /// </summary>
    public static readonly VersionSupport FlowGo = new(0, 2, 3);

    public bool Reads(ulong version) => version >= Oldest && version <= NewestRead;
}

/// <summary>The version of a part of the software that a block requires.</summary>
/// <param name="Version">The version.</param>
/// <param name="Upgrade">The last accepted upgrade, to come or done; none before the first.</param>
public readonly record struct ComponentVersion(ulong Version, VersionUpgrade? Upgrade)
{
    /// <summary>The version that a child has: the upgrade's from its activation view on.</summary>
    /// <remarks>protocol_state.go. The first block at or after that view counts.</remarks>
    public ulong At(View view) =>
        Upgrade is { } upgrade && view >= upgrade.ActivationView ? upgrade.Version : Version;

    /// <summary>Adds it to a key.</summary>
    public ulong Into(ulong key)
    {
        key = Mix64.Then(key, Version);
        return Upgrade is { } known ? Mix64.Then(Mix64.Then(key, known.Version), known.ActivationView.Value) : key;
    }
}
