using FlowSim.Access;
using FlowSim.Clusters;
using FlowSim.HotStuff;
using FlowSim.Scenarios.Reading;
using FlowSim.Sealing;
using FlowSim.Specs;
using FlowSim.Sync;
using FlowSim.Verification;

namespace FlowSim.Scenarios.Format;

/// <summary>The keys for flow-go's flags of the transaction pipeline and of block synchronization.</summary>
internal static class RoleSettings
{
    private const string ThrottlePrefix = "collection-builder-rate-limiter-";

    private static readonly SimDuration Millisecond = SimDuration.FromMilliseconds(1);
    private static readonly YamlShape<SimDuration> Interval =
        Scalars.Duration(Millisecond, SimDuration.FromSeconds(3600));
    private static readonly YamlShape<long> Count = Scalars.WholeNumberIn(1, 1_000_000_000);
    private static readonly YamlShape<long> BytesOrGas = Scalars.WholeNumberIn(1, 1_000_000_000_000);
    private static readonly YamlShape<long> ExpiryBuffer =
        Scalars.WholeNumberIn(0, (long)ClusterSpec.FlowGo.TransactionExpiry - 1);

    public static readonly PipelineSpec Default = new() { Workload = new Workload { CallsPerThousandSeconds = 0 } };

    private static readonly Settings<PipelineSpec> Settings = new(Default);

    /// <summary>The pipeline's switches that have the name of their flag.</summary>
    public static readonly IReadOnlyList<Setting<PipelineSpec>> Switches =
    [
        VerifierSetting("chunk-alpha", Applies.Always, Scalars.WholeNumberIn(1, 1_000),
            "Verifiers assigned to each chunk.",
            spec => spec.PerChunk, (spec, value) => spec with { PerChunk = (int)value }),
        SealingSetting(ApprovalsFormat.RequiredKey, Applies.Always, Scalars.WholeNumberIn(0, 1_000),
            "Approvals that each chunk needs for a seal; at most chunk-alpha. Any written value, even 1, overrides "
            + "'without-approvals'.",
            spec => spec.RequiredApprovals, (spec, value) => spec with { RequiredApprovals = (int)value },
            Assumes.Approvals),
        SealingSetting("max-seal-per-block", Applies.Always, Count, "Most seals in a block.",
            spec => spec.MaxSeals, (spec, value) => spec with { MaxSeals = (int)value }),
        SealingSetting("max-guarantee-per-block", Applies.Always, Count, "Most collection guarantees in a block.",
            spec => spec.MaxGuarantees, (spec, value) => spec with { MaxGuarantees = (int)value }),
        SealingSetting("guarantee-limit", Applies.Always, Count, "Capacity of a consensus node's guarantee pool.",
            spec => spec.GuaranteePool, (spec, value) => spec with { GuaranteePool = (int)value }),
        SealingSetting("seal-limit", Applies.Always, Count,
            "Capacity of a consensus node's seal pool; the node exits on overflow.",
            spec => spec.SealPool, (spec, value) => spec with { SealPool = (int)value }),
        SealingSetting("pending-receipts-limit", Applies.Always, Count,
            "Capacity of the pool of receipts with an unknown previous result.",
            spec => spec.PendingReceipts, (spec, value) => spec with { PendingReceipts = (int)value }),
        VerifierSetting("chunk-workers", Applies.Always, Count, "Chunks that a verifier processes concurrently.",
            spec => spec.ChunkWorkers, (spec, value) => spec with { ChunkWorkers = (int)value }),
        VerifierSetting("chunk-request-interval", Applies.Always, Interval,
            "How often a verifier sends its due chunk data requests.",
            spec => spec.RequestInterval, (spec, value) => spec with { RequestInterval = value }),
        VerifierSetting("backoff-min-interval", Applies.Always, Interval, "First retry delay of a chunk data request.",
            spec => spec.RequestRetry, (spec, value) => spec with { RequestRetry = value }),
        VerifierSetting("backoff-max-interval", Applies.Always, Interval,
            "Longest retry delay of a chunk data request.",
            spec => spec.LongestRequestRetry, (spec, value) => spec with { LongestRequestRetry = value }),
        VerifierSetting("request-targets", Applies.Always, Scalars.WholeNumberIn(1, 1_000),
            "Execution nodes per chunk data request.",
            spec => spec.RequestTargets, (spec, value) => spec with { RequestTargets = (int)value }),
        ClusterSetting("hotstuff-proposal-duration", Applies.Always, Interval,
            "Time from entering a view to proposing, in a cluster.",
            spec => spec.ProposalDelay, (spec, value) => spec with { ProposalDelay = value }),
        ClusterSetting("tx-limit", Applies.Always, Count, "Capacity of a collection node's transaction pool.",
            spec => spec.MempoolLimit, (spec, value) => spec with { MempoolLimit = (int)value }),
        ClusterSetting("ingest-max-gas-limit", Applies.Always, BytesOrGas,
            "Largest computation limit that collection nodes accept. Access nodes refuse more than the default.",
            spec => spec.MaxTransactionGas, (spec, value) => spec with { MaxTransactionGas = value }),
        ClusterSetting("ingest-max-tx-byte-size", Applies.Always, BytesOrGas,
            "Most bytes of a transaction that collection nodes accept. Access nodes refuse more than the default.",
            spec => spec.MaxTransactionBytes, (spec, value) => spec with { MaxTransactionBytes = value }),
        ClusterSetting("ingest-expiry-buffer", Applies.Always, ExpiryBuffer,
            "Blocks before its expiry from which collection nodes reject a transaction. Access nodes keep the default.",
            spec => (long)spec.IngestExpiryBuffer, (spec, value) => spec with { IngestExpiryBuffer = (ulong)value }),
        ClusterSetting("ingest-tx-propagation-redundancy", Applies.WithClusterPeers, Scalars.WholeNumberIn(0, 1_000),
            "Additional cluster members to which a transaction is forwarded.",
            spec => spec.PropagationRedundancy, (spec, value) => spec with { PropagationRedundancy = (int)value }),
        ClusterSetting("builder-expiry-buffer", Applies.Always, ExpiryBuffer,
            "Blocks before its expiry from which collections omit a transaction.",
            spec => (long)spec.BuilderExpiryBuffer, (spec, value) => spec with { BuilderExpiryBuffer = (ulong)value }),
        ClusterSetting("builder-max-collection-size", Applies.Always, Count, "Most transactions in a collection.",
            spec => spec.MaxCollectionSize, (spec, value) => spec with { MaxCollectionSize = (int)value }),
        ClusterSetting("builder-max-collection-byte-size", Applies.Always, BytesOrGas, "Most bytes of a collection.",
            spec => spec.MaxCollectionBytes, (spec, value) => spec with { MaxCollectionBytes = value }),
        ClusterSetting("builder-max-collection-total-gas", Applies.Always, BytesOrGas,
            "Largest computation limit of a collection.",
            spec => spec.MaxCollectionGas, (spec, value) => spec with { MaxCollectionGas = value }),
        AccessSetting("execution-client-timeout", Applies.WithRemoteScripts, Interval,
            "An access node's timeout for a script, per execution node.",
            spec => spec.ScriptTimeout, (spec, value) => spec with { ScriptTimeout = value }),
        AccessSetting("collection-client-timeout", Applies.BelowClientCap, Interval,
            "An access node's timeout for submitting a transaction. As in flow-go, more than 2s has no effect.",
            spec => spec.NodeTimeout,
            (spec, value) => spec with { NodeTimeout = SimDuration.Min(value, AccessSpec.FlowGo.NodeTimeout) }),
        Settings.Optional("request-interval", Applies.Always, Interval,
            "Longest delay before an execution node requests a collection again.",
            spec => spec.Execution.RequestInterval,
            (spec, value) => spec with { Execution = spec.Execution with { RequestInterval = value } }),
    ];

    /// <summary>The collection nodes' <c>--hotstuff-min-timeout</c>. Its key has another name, since consensus nodes
    /// have the same flag.</summary>
    public static readonly Setting<PipelineSpec> ClusterTimeout = ClusterSetting("cluster-min-timeout", Applies.Always,
        Scalars.Duration(SimDuration.FromMilliseconds(100), ClusterSpec.FlowGo.Pacemaker.MaxTimeout),
        "The hotstuff-min-timeout of collection nodes.", spec => spec.Pacemaker.MinTimeout,
        (spec, value) => spec with { Pacemaker = spec.Pacemaker with { MinTimeout = value } });

    /// <summary>The keys of the throttle that shrinks collections when sealing lags. flow-go has no flags for them,
    /// only the admin command set-config.</summary>
    public static readonly IReadOnlyList<Setting<PipelineSpec>> Throttle =
    [
        ThrottleSetting("min-sealing-lag", 0, "Sealing lag in blocks up to which collections have their full size.",
            spec => (long)spec.MinLag, (spec, value) => spec with { MinLag = (ulong)value }),
        ThrottleSetting("max-sealing-lag", 0, "Sealing lag in blocks from which collections have their minimum size.",
            spec => (long)spec.MaxLag, (spec, value) => spec with { MaxLag = (ulong)value }),
        ThrottleSetting("halving-interval", 1,
            "Blocks of sealing lag above the minimum that halve the collection size.",
            spec => (long)spec.HalvingInterval, (spec, value) => spec with { HalvingInterval = (ulong)value }),
        ThrottleSetting("min-collection-size", 0, "Most transactions in a collection at the maximum sealing lag.",
            spec => spec.MinSize, (spec, value) => spec with { MinSize = (int)value }),
    ];

    private static readonly Settings<SyncConfig> SyncSettingFactory = new(SyncConfig.FlowGo);

    public static readonly IReadOnlyList<Setting<SyncConfig>> SyncSettings =
    [
        SyncSettingFactory
            .Optional("retry-interval", Applies.Always, Scalars.Duration(Millisecond, SimDuration.FromSeconds(60)),
            "Base retry delay of a block request.",
            spec => spec.RetryInterval, (spec, value) => spec with { RetryInterval = value }),
        SyncSettingFactory.Optional("tolerance", Applies.Always, Scalars.WholeNumberIn(0, 1_000),
            "Largest height difference that triggers no request.",
            spec => spec.Tolerance, (spec, value) => spec with { Tolerance = (int)value }),
        SyncSettingFactory.Optional("max-attempts", Applies.Always, Scalars.WholeNumberIn(1, 20),
            "Attempts after which a request is dropped.",
            spec => spec.MaxAttempts, (spec, value) => spec with { MaxAttempts = (int)value }),
        SyncSettingFactory.Optional("max-size", Applies.Always, Scalars.WholeNumberIn(1, 10_000), "Blocks per request.",
            spec => spec.MaxSize, (spec, value) => spec with { MaxSize = (int)value }),
        SyncSettingFactory.Optional("max-requests", Applies.Always, Scalars.WholeNumberIn(1, 1_000),
            "Requests per scan.",
            spec => spec.MaxRequests, (spec, value) => spec with { MaxRequests = (int)value }),
    ];

    public static readonly Field<SyncConfig> Sync = new("sync", Applies.Always,
        SyncSettingFactory.Section("sync", SyncSettings),
        "Block synchronization on all nodes: flow-go's flags --sync-*.");

    /// <summary>The settings that differ from their defaults, as in <c>--chunk-alpha=5
    /// --sync-tolerance=20</c>.</summary>
    public static string NonDefaultFlags(PipelineSpec? pipeline, Parameters parameters) => string.Join(' ',
        NonDefaultFlags(Switches, pipeline ?? Default, Default, prefix: "")
            .Concat(NonDefaultFlags(SyncSettings, parameters.Sync
                ?? SyncConfig.FlowGo, SyncConfig.FlowGo, prefix: "sync-")));

    /// <summary>Applies a <c>switches</c> section, and rejects values that contradict each other.</summary>
    public static PipelineSpec Read(SectionReader section, PipelineSpec spec)
    {
        spec = Switches.Read(section, spec);
        spec = ClusterTimeout.Read(section, spec);
        spec = Throttle.Read(section, spec);
        if (spec.Clusters.Throttle.MinLag > spec.Clusters.Throttle.MaxLag)
            throw ExceedsError($"{ThrottlePrefix}min-sealing-lag", $"{ThrottlePrefix}max-sealing-lag");
        if (spec.Clusters.Throttle.MinSize > spec.Clusters.MaxCollectionSize)
            throw ExceedsError($"{ThrottlePrefix}min-collection-size", "builder-max-collection-size");
        if (spec.Sealing.RequiredApprovals > spec.Verification.PerChunk)
            throw ExceedsError(ApprovalsFormat.RequiredKey, "chunk-alpha");
        if (spec.Verification.RequestRetry > spec.Verification.LongestRequestRetry)
            throw ExceedsError("backoff-min-interval", "backoff-max-interval");
        return spec;

        ScenarioException ExceedsError(string key, string limit) => section.Error(
            $"{key} ({SettingNamed(key).TextIn(spec)}) must not exceed {limit} ({SettingNamed(limit).TextIn(spec)})",
            SettingNamed(key).Field, SettingNamed(limit).Field);

        static Setting<PipelineSpec> SettingNamed(string key) =>
            Switches.Concat(Throttle).First(setting => setting.Field.Key == key);
    }

    private static IEnumerable<string> NonDefaultFlags<T>(IEnumerable<Setting<T>> settings, T spec, T defaults,
        string prefix) =>
        settings.Where(setting => setting.TextIn(spec) != setting.TextIn(defaults))
            .Select(setting => $"--{prefix}{setting.Field.Key}={setting.TextIn(spec)}");

    private static Setting<PipelineSpec, T> SealingSetting<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<SealingSpec, T> get, Func<SealingSpec, T, SealingSpec> set,
        KeyAssumption? assumption = null) =>
        Settings.Optional(key, applies, shape, description, spec => get(spec.Sealing),
            (spec, value) => spec with { Sealing = set(spec.Sealing, value) }, assumption: assumption);

    private static Setting<PipelineSpec, T> VerifierSetting<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<VerificationSpec, T> get, Func<VerificationSpec, T, VerificationSpec> set) =>
        Settings.Optional(key, applies, shape, description, spec => get(spec.Verification),
            (spec, value) => spec with { Verification = set(spec.Verification, value) });

    private static Setting<PipelineSpec, T> ClusterSetting<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<ClusterSpec, T> get, Func<ClusterSpec, T, ClusterSpec> set) =>
        Settings.Optional(key, applies, shape, description, spec => get(spec.Clusters),
            (spec, value) => spec with { Clusters = set(spec.Clusters, value) });

    private static Setting<PipelineSpec, long> ThrottleSetting(string key, long min, string description,
        Func<SealingThrottle, long> get, Func<SealingThrottle, long, SealingThrottle> set) =>
        ClusterSetting(ThrottlePrefix + key, Applies.Always, Scalars.WholeNumberIn(min, 1_000_000_000), description,
            spec => get(spec.Throttle), (spec, value) => spec with { Throttle = set(spec.Throttle, value) });

    private static Setting<PipelineSpec, T> AccessSetting<T>(string key, KeyCondition applies, YamlShape<T> shape,
        string description, Func<AccessSpec, T> get, Func<AccessSpec, T, AccessSpec> set) =>
        Settings.Optional(key, applies, shape, description, spec => get(spec.Access),
            (spec, value) => spec with { Access = set(spec.Access, value) });
}
